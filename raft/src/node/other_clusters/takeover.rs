//! Decides whether a cluster gives way to a restore that has taken over at other addresses.
//!
//! The restore cannot tell a dead ancestor from one that it cannot reach, so it may be a drill
//! that lacks its flag. The ancestor can tell. If it was down at the takeover, and nobody has used
//! it since, it gives way. Otherwise it serves on with an alarm, until the operator decides.
//!
//! The record is log metadata that members pass on in their reports, like the cluster's history.

use std::cmp::Reverse;
use std::net::SocketAddr;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use mesto_storage::Log;
use openraft::EntryPayload;

use super::{ANCESTOR_INTERVAL, PAUSE_TIME, ROUND_INTERVAL};
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::node::Inner;
use crate::peer::announcement::{
    Announcement, SUCCESSOR_PRECEDENCE, Standing, Superseded, Takeover,
};

const TAKEOVER_META: &str = "takeover";
const SERVED_AT_META: &str = "hint.served_at";
/// How often a node records that it serves.
const SERVED_INTERVAL_MS: u64 = 60_000;
/// No restore takes over in less time.
const MIN_TAKEOVER_MS: u64 = 3_000;
/// How many restores are remembered, so that they fit one metadata value.
const MAX_SERVED_BESIDE: usize = 64;
/// How many downtimes a process remembers. It keeps the longest.
const MAX_DOWNTIMES: usize = 16;

impl Takeover {
    pub(crate) fn load(log: &Log) -> Result<Self, MetaError> {
        let text: Option<String> = get_meta(log, TAKEOVER_META)?;
        Ok(text.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default())
    }

    /// Stores it as JSON, so that builds with more or fewer fields read it.
    pub(crate) async fn store(&self, log: &Log) -> Result<(), MetaError> {
        let json = serde_json::to_string(self).expect("a takeover is plain data");
        put_meta(log, TAKEOVER_META, &json).await
    }
}

/// When this node's cluster was down: before the process started, and while it was suspended.
pub(super) struct Downtimes {
    known: Vec<Downtime>,
    /// When this process last looked for a successor, and its applied index then.
    looked_at_ms: u64,
    looked_at_index: u64,
}

struct Downtime {
    time_ms: Range<u64>,
    /// The last entry that was written before it.
    last_index: u64,
}

impl Downtime {
    fn length_ms(&self) -> u64 {
        self.time_ms.end.saturating_sub(self.time_ms.start)
    }
}

impl Downtimes {
    fn add(&mut self, downtime: Downtime) {
        self.known.push(downtime);
        self.known.sort_by_key(|known| Reverse(known.length_ms()));
        self.known.truncate(MAX_DOWNTIMES);
    }
}

/// Whether an address of the form `host:port` is a loopback address.
fn is_loopback(address: &str) -> bool {
    let is_named = address.starts_with("localhost:");
    is_named || address.parse::<SocketAddr>().is_ok_and(|address| address.ip().is_loopback())
}

/// Records now and then that this node serves. An idle cluster writes nothing, so after a restart
/// it could not otherwise tell since when it was down.
pub(in crate::node) async fn record_serving(inner: Arc<Inner>) {
    let mut recorded_ms = None;
    loop {
        inner.tick(ROUND_INTERVAL).await;

        let now_ms = inner.monitor.now_ms();
        let is_due = recorded_ms.is_none_or(|at_ms| now_ms.abs_diff(at_ms) >= SERVED_INTERVAL_MS);
        let has_read_record = inner.knows_downtimes();
        if !is_due || !has_read_record || inner.own_standing() != Standing::Serving {
            continue;
        }

        if inner.directory.is_lost() || put_meta(&inner.log, SERVED_AT_META, &now_ms).await.is_err()
        {
            // The disk has failed, which the node reports.
            return;
        }
        recorded_ms = Some(now_ms);
    }
}

impl Inner {
    fn is_used_after(&self, index: u64) -> bool {
        self.state.read(|view| self.app.is_used_after(view, index))
    }

    pub(in crate::node) fn takeover(&self) -> Takeover {
        self.others.lock().takeover.clone()
    }

    /// Stores what this node's record lacks.
    pub(in crate::node) async fn learn_takeover(&self, new: &Takeover) {
        let record = {
            let known = &mut self.others.lock().takeover;
            let before = known.clone();
            let room = MAX_SERVED_BESIDE.saturating_sub(before.served_beside.len());
            known.at_ms = before.at_ms.into_iter().chain(new.at_ms).min();
            known.decision = before.decision.or(new.decision);
            known
                .served_beside
                .extend(new.served_beside.difference(&before.served_beside).take(room));
            if *known == before {
                return;
            }
            known.clone()
        };

        if let Err(error) = record.store(&self.log).await {
            tracing::warn!(%error, "cannot store which cluster has taken over");
        }
    }

    /// To be called once the members have been asked, and before this node serves.
    pub(super) fn note_start(&self) {
        let mut seen = self.members().into_keys().filter_map(|id| self.observed_status(id));
        let was_serving = seen.any(|member| member.standing == Standing::Serving);
        let recorded_ms: Option<u64> = get_meta(&self.log, SERVED_AT_META).unwrap_or_default();
        let now_ms = self.monitor.now_ms();
        let applied = *self.progress.applied.borrow();

        let mut downtimes =
            Downtimes { known: Vec::new(), looked_at_ms: now_ms, looked_at_index: applied };

        // A disk of an earlier release has no record, and its cluster may only have been idle.
        if let Some(recorded_ms) = recorded_ms
            && !was_serving
        {
            let served_at_ms = recorded_ms.max(self.last_write_ms());
            let last_index = self.report().last_index;
            downtimes.add(Downtime { time_ms: served_at_ms..now_ms, last_index });
        }
        self.others.lock().downtimes.get_or_insert(downtimes);
    }

    /// The time of the last write. After a crash, that may be only in the log.
    fn last_write_ms(&self) -> u64 {
        let applied = *self.progress.applied.borrow();
        let last_index = self.log.last().map_or(0, |record| record.index);
        let logged_ms = (applied + 1..=last_index).rev().find_map(|index| {
            match self.entry_at(index)?.payload {
                // This package's own entries have no time.
                EntryPayload::Normal(command) if command.time_ms() > 0 => Some(command.time_ms()),
                _ => None,
            }
        });
        self.progress.now_ms.load(Ordering::Relaxed).max(logged_ms.unwrap_or(0))
    }

    /// How long a starting node listens for the call of a restore that has taken over meanwhile. One
    /// booking before that call would keep both clusters serving.
    pub(super) fn time_to_hear_successor(&self) -> Duration {
        // No other machine can call a loopback address.
        let own_address = self.own_peer_address();
        if self.is_alone() && own_address.is_some_and(|address| is_loopback(&address)) {
            return Duration::ZERO;
        }

        // Several nodes take longer to restore, and a quick restart of all should stay quick.
        let least_ms = if self.is_alone() { MIN_TAKEOVER_MS } else { 2 * SERVED_INTERVAL_MS };

        let was_down = self.others.lock().downtimes.as_ref().is_some_and(|downtimes| {
            downtimes.known.iter().any(|downtime| downtime.length_ms() >= least_ms)
        });
        if was_down { ANCESTOR_INTERVAL + 2 * ROUND_INTERVAL } else { Duration::ZERO }
    }

    /// Counts a suspension of a single server as downtime. Only the wall clock may show it.
    fn note_suspension(&self) {
        let now_ms = self.monitor.now_ms();
        let is_alone = self.is_alone();
        let applied = *self.progress.applied.borrow();
        let written_at_ms = self.progress.now_ms.load(Ordering::Relaxed);

        let mut others = self.others.lock();
        let was_taken = others.serving_state.is_taken();
        let Some(downtimes) = &mut others.downtimes else {
            return;
        };
        let looked_at_ms = std::mem::replace(&mut downtimes.looked_at_ms, now_ms);
        let looked_at_index = std::mem::replace(&mut downtimes.looked_at_index, applied);
        let is_after_gap =
            |ms: u64| Duration::from_millis(ms.saturating_sub(looked_at_ms)) > PAUSE_TIME;
        if is_alone && was_taken && is_after_gap(now_ms) {
            // A client may have been served between waking and this check, which counts as use.
            let last_index = if is_after_gap(written_at_ms) { looked_at_index } else { applied };
            downtimes.add(Downtime { time_ms: looked_at_ms..now_ms, last_index });
        }
    }

    fn knows_downtimes(&self) -> bool {
        self.others.lock().downtimes.is_some()
    }

    /// Whether this node is known not to give way to a relative that claims its place.
    pub(super) fn serves_beside(&self, own: &Announcement, theirs: &Announcement) -> bool {
        self.knows_downtimes() && !self.must_give_way(own, theirs)
    }

    /// Gives way to a relative that claims this cluster's place, if that is safe.
    pub(super) async fn heed_successors(&self) {
        self.note_suspension();
        if !self.knows_downtimes() {
            return;
        }
        let Some((own, mut claimants)) = self.relatives() else {
            self.others.lock().replaced_by = None;
            return;
        };
        claimants.retain(|relative| relative.claims_place_of(&own));

        let mut claims = claimants.iter().map(|claimant| &claimant.announcement);
        let winner = claims.find(|theirs| self.must_give_way(&own, theirs));
        self.others.lock().replaced_by = winner.map(|theirs| theirs.cluster);

        match winner {
            // The record stops all members. A node that is cut off may be the only one that was down.
            Some(theirs) if self.knows_majority() => {
                let written_at_ms = theirs.precedence_over(&own);
                self.learn_superseded(Superseded { by: theirs.cluster, written_at_ms }).await;
            }
            // After its next restart, an idle cluster would otherwise seem to have been down.
            None if self.own_standing() == Standing::Serving => {
                let clusters = claimants.iter().map(|claimant| claimant.announcement.cluster);
                let record = Takeover { served_beside: clusters.collect(), ..Takeover::default() };
                self.learn_takeover(&record).await;
            }
            _ => {}
        }
    }

    /// A cluster that was serving gives way only to a decision that was made in that knowledge.
    fn must_give_way(&self, own: &Announcement, theirs: &Announcement) -> bool {
        let mut decisions =
            theirs.overruled.iter().filter(|decision| decision.cluster == own.cluster);
        let is_overruled = decisions.any(|decision| {
            let decided_at_ms = decision.precedence() - SUCCESSOR_PRECEDENCE;
            decision.accepts_double_bookings || self.was_down_at(decided_at_ms)
        });

        let is_replaced = !self.takeover().served_beside.contains(&theirs.cluster)
            && theirs.took_over_at_ms.is_some_and(|at_ms| self.was_down_at(at_ms));
        is_overruled || is_replaced
    }

    /// Whether this cluster was down at that time, and has not been used since.
    fn was_down_at(&self, at_ms: u64) -> bool {
        let last_index = self.others.lock().downtimes.as_ref().and_then(|downtimes| {
            let downtime = downtimes.known.iter().find(|known| known.time_ms.contains(&at_ms))?;
            Some(downtime.last_index)
        });
        last_index.is_some_and(|index| !self.is_used_after(index))
    }

    /// Whether this node has the state and the reports of a majority.
    fn knows_majority(&self) -> bool {
        let (heard, silent): (Vec<_>, Vec<_>) =
            self.membership().voter_ids().partition(|id| *id == self.id() || self.answers_now(*id));
        heard.len() > silent.len() && self.is_in_step()
    }
}
