//! Hands leadership over when the leader cannot reach the mail server or the backup archive.
//!
//! Only the leader sends booking emails and ships the log, so its own resolver, firewall or mount
//! can stop both. It cannot tell that from an outage at the other end. A hand-over takes some
//! milliseconds, so it lets the next voter try.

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
/// The least time between two hand-overs of one node, while the other leaders fail too. In a real
/// outage each voter tries once, and then the leader stays.
const REPEAT_PAUSE: Duration = Duration::from_secs(60 * 60);

/// Hands over to the next voter whenever mail or backup has failed under this leader for
/// [`FAILURE_TIME`].
pub(super) async fn watch(node: Node, service: Arc<Service>, backup: BackupMetrics) {
    let mut worked_at = Instant::now();
    loop {
        tick(CHECK_INTERVAL).await;
        let is_failing = service.replica().leads()
            && (backup.is_shipping_failing() || is_mail_unreachable(&service));
        if !is_failing {
            worked_at = Instant::now();
        }
        if worked_at.elapsed() < FAILURE_TIME {
            continue;
        }

        if let Some(to) = next_voter(&service.replica().cluster()) {
            tracing::warn!(
                to,
                "this leader cannot send emails or ship the backup, so it lets another node try"
            );
            match node.transfer_leader(Some(to)).await {
                Ok(()) => pause_after_handover(|| leader_fails(&service)).await,
                Err(error) => tracing::warn!(%error, "cannot hand over"),
            }
        }
        worked_at = Instant::now();
    }
}

/// Waits until the leaders have reported no failure for longer than it takes to notice one, and at
/// most for [`REPEAT_PAUSE`].
async fn pause_after_handover(leader_fails: impl Fn() -> bool) {
    let began = Instant::now();
    let mut failed_at = began;
    while failed_at.elapsed() < 3 * FAILURE_TIME && began.elapsed() < REPEAT_PAUSE {
        tick(CHECK_INTERVAL).await;
        if leader_fails() {
            failed_at = Instant::now();
        }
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

/// The sound voter with the next higher id, or else the one with the lowest.
fn next_voter(view: &ClusterView) -> Option<u64> {
    let others = view.nodes.iter().filter(|node| node.id != view.node);
    let sound = others.filter(|node| node.voter && is_sound(node));
    sound.map(|node| node.id).min_by_key(|id| (*id < view.node, *id))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_node_hands_over_again_once_another_leader_has_worked_or_after_an_hour() {
        // A new leader takes some time to notice that it fails too.
        for (failing_s, pause_s) in [(0..0, 60), (30..100, 159), (30..u64::MAX, 3_600)] {
            let began = Instant::now();
            pause_after_handover(|| failing_s.contains(&began.elapsed().as_secs())).await;
            assert_eq!(began.elapsed().as_secs(), pause_s, "{failing_s:?}");
        }
    }
}
