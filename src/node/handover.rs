//! Hands leadership over when the leader cannot reach the mail server or the backup archive.
//!
//! Only the leader sends booking emails and ships the log, so its own resolver, firewall or mount
//! can stop both. It cannot tell that from an outage at the other end. A hand-over takes some
//! milliseconds, so it lets the next voter try.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use mesto_booking::model::OutageCause;
use mesto_raft::Node;
use mesto_service::Service;
use mesto_service::shared::ClusterView;
use mesto_service::shared::ticks::tick;
use mesto_service::use_cases::doctor::{MAIL_OUTAGE, is_sound};
use tokio::time::Instant;

use super::supervisor::CHECK_INTERVAL;
use crate::archive::BackupMetrics;

/// How long a failure must last under one leader.
const FAILURE_TIME: Duration = Duration::from_secs(20);
/// How long a voter that has had its turn gets no other, while the leaders fail. In a real outage
/// each voter tries once, and then the leader stays.
const REPEAT_PAUSE: Duration = Duration::from_secs(60 * 60);
/// A voter that lacks the archive for less time may only be listing it anew.
const MIN_OUTAGE: Duration = Duration::from_secs(10);

/// Hands over to the next voter whenever mail or backup has failed under this leader for
/// [`FAILURE_TIME`].
pub(super) async fn watch(node: Node, service: Arc<Service>, backup: BackupMetrics) {
    let mut worked_at = Instant::now();
    let mut turns = Turns::new();
    loop {
        tick(CHECK_INTERVAL).await;
        if !turns.taken.is_empty() {
            turns.observe(&backup.voters_with_access(), leader_fails(&service));
        }

        let is_failing = service.replica().leads()
            && (backup.is_shipping_failing() || is_mail_unreachable(&service));
        if !is_failing {
            worked_at = Instant::now();
        }
        if worked_at.elapsed() < FAILURE_TIME {
            continue;
        }

        let voters = next_voters(&service.replica().cluster());
        if let Some(to) = turns.next(&voters, &backup.voters_with_access()) {
            tracing::warn!(
                to,
                "this leader cannot send emails or ship the backup, so it lets another node try"
            );
            match node.transfer_leader(Some(to)).await {
                Ok(()) => turns.note_handover(&voters),
                Err(error) => tracing::warn!(%error, "cannot hand over"),
            }
            worked_at = Instant::now();
        }
    }
}

/// Remembers which of the other voters have had their turn in this outage.
struct Turns {
    taken: BTreeMap<u64, Turn>,
    /// When a leader was last seen to fail.
    failed_at: Instant,
}

struct Turn {
    at: Instant,
    /// When the voter last found the archive, or else the time of the turn.
    had_access_at: Instant,
}

impl Turns {
    fn new() -> Self {
        Self { taken: BTreeMap::new(), failed_at: Instant::now() }
    }

    /// The first of `voters` that has not had its turn. Those that find the archive come first.
    fn next(&self, voters: &[u64], with_access: &BTreeSet<u64>) -> Option<u64> {
        let waiting = voters.iter().copied().filter(|id| !self.taken.contains_key(id));
        waiting.min_by_key(|id| !with_access.contains(id))
    }

    /// One hand-over is a turn for all `voters`, because each that fails passes it on.
    fn note_handover(&mut self, voters: &[u64]) {
        let now = Instant::now();
        self.failed_at = now;
        self.taken.extend(voters.iter().map(|id| (*id, Turn { at: now, had_access_at: now })));
    }

    /// Gives a voter another turn if it has regained the archive, or after [`REPEAT_PAUSE`].
    ///
    /// Having access is not enough: every voter can list an archive that is full.
    fn observe(&mut self, with_access: &BTreeSet<u64>, leader_fails: bool) {
        let now = Instant::now();
        if leader_fails {
            self.failed_at = now;
        }
        // A new leader takes some time to notice that it fails too.
        let is_over = now - self.failed_at >= 3 * FAILURE_TIME;

        self.taken.retain(|id, turn| {
            let has_access = with_access.contains(id);
            let has_regained = has_access && now - turn.had_access_at >= MIN_OUTAGE;
            if has_access {
                turn.had_access_at = now;
            }
            !is_over && !has_regained && now - turn.at < REPEAT_PAUSE
        });
    }
}

/// Whether the leader reports that its emails or its backup fail, or reports nothing.
fn leader_fails(service: &Service) -> bool {
    let leader = service.replica().cluster().leader;
    let report = leader.and_then(|leader| service.node_reports().remove(&leader));
    let is_failure = |(kind, _): &(String, String)| kind == MAIL_OUTAGE || kind == "backup";
    report.is_none_or(|report| report.problems.iter().any(is_failure))
}

/// Whether emails wait because this node cannot reach the mail server. A server that refuses the
/// login or the emails would refuse them from any node.
fn is_mail_unreachable(service: &Service) -> bool {
    let Ok(status) = service.read_local(|view| service.mail_status(view)) else {
        return false;
    };

    let cause = status.value.outage.map(|outage| outage.reason.cause);
    let is_unreachable = matches!(
        cause,
        Some(
            OutageCause::Connection
                | OutageCause::Timeout
                | OutageCause::Tls
                | OutageCause::Greeting
        )
    );
    is_unreachable && status.value.outbox.waiting > 0
}

/// The other sound voters, beginning with the next higher id.
fn next_voters(view: &ClusterView) -> Vec<u64> {
    let others = view.nodes.iter().filter(|node| node.id != view.node);
    let sound = others.filter(|node| node.voter && is_sound(node));
    let mut ids: Vec<u64> = sound.map(|node| node.id).collect();
    ids.sort_by_key(|id| (*id < view.node, *id));
    ids
}

#[cfg(test)]
mod tests {
    use super::*;

    const VOTERS: [u64; 2] = [2, 3];

    /// Hands over, and returns after how many seconds this node would do so again, and to whom.
    /// `access` gives the voters that find the archive at a second, and `fails` whether the leader
    /// fails then.
    async fn next_turn(
        access: impl Fn(u64) -> Vec<u64>,
        fails: impl Fn(u64) -> bool,
    ) -> (u64, u64) {
        let mut turns = Turns::new();
        turns.note_handover(&VOTERS);
        let mut second = 0;
        loop {
            tokio::time::advance(Duration::from_secs(1)).await;
            second += 1;
            let with_access = access(second).into_iter().collect();
            turns.observe(&with_access, fails(second));
            if let Some(to) = turns.next(&VOTERS, &with_access) {
                return (second, to);
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_hands_over_again_once_another_leader_has_worked_or_after_an_hour() {
        for (failing_s, pause_s) in [(0..0, 60), (30..100, 159), (30..u64::MAX, 3_600)] {
            let turn = next_turn(|_| Vec::new(), |second| failing_s.contains(&second)).await;
            assert_eq!(turn, (pause_s, 2), "{failing_s:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_voter_that_regains_the_archive_gets_a_turn_at_once() {
        let access = |second| if second < 80 { Vec::new() } else { vec![3] };
        assert_eq!(next_turn(access, |_| true).await, (80, 3));
    }

    #[tokio::test(start_paused = true)]
    async fn voters_that_can_list_a_full_archive_wait_for_an_hour() {
        // Each lists the archive anew when it begins to lead.
        let access = |second| if second % 20 < 2 { Vec::new() } else { VOTERS.to_vec() };
        assert_eq!(next_turn(access, |_| true).await, (3_600, 2));
    }

    #[tokio::test]
    async fn the_first_turn_goes_to_a_voter_that_finds_the_archive() {
        assert_eq!(Turns::new().next(&VOTERS, &[3].into()), Some(3));
    }
}
