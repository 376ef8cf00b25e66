//! Delays the appends that nobody waits for, so that they share messages.
//!
//! - A request with only the commit index waits briefly, because the next entries carry it as well.
//!   A client that books in sequence then costs each follower one message per booking, and not two.
//! - No commit waits for a read-only member, so under load it gets its entries in large batches.
//!
//! Both delays end as soon as a client of that member waits for an index.

use std::time::Duration;

use futures_util::stream::{self, Fuse, Stream, StreamExt};
use openraft::raft::AppendEntriesRequest;
use tokio::sync::watch;
use tokio::time::{Instant, timeout_at};

use crate::peer::consensus::AppendRange;
use crate::types::Types;

/// How long the commit index may wait for entries to travel with.
const COMMIT_DELAY: Duration = Duration::from_millis(1);
/// The time between two appends to a read-only member under load.
const BATCH_INTERVAL: Duration = Duration::from_millis(100);
/// How many appends it gets at once after a quiet time, so that single writes are not delayed.
const BURST_APPENDS: u32 = 4;

type AppendRequest = AppendEntriesRequest<Types>;

struct Pacer<S, F> {
    requests: Fuse<S>,
    /// The highest index for which a client of the member has waited.
    wanted: watch::Receiver<u64>,
    is_read_only: F,
    /// The commit index of the last request.
    sent_commit: u64,
    /// Whether the last request had no room for all committed entries.
    is_behind: bool,
    /// When the member may have a whole burst again.
    refilled_at: Instant,
}

/// Passes `requests` on, later and in fewer messages.
pub(super) fn pace(
    requests: impl Stream<Item = AppendRequest> + Send + Unpin,
    wanted: watch::Receiver<u64>,
    is_read_only: impl Fn() -> bool + Send,
) -> impl Stream<Item = AppendRequest> + Send {
    let pacer = Pacer {
        requests: requests.fuse(),
        wanted,
        is_read_only,
        sent_commit: 0,
        is_behind: false,
        refilled_at: Instant::now(),
    };

    stream::unfold(pacer, |mut pacer| async {
        let request = pacer.next_request().await?;
        Some((request, pacer))
    })
}

impl<S: Stream<Item = AppendRequest> + Unpin, F: Fn() -> bool> Pacer<S, F> {
    async fn next_request(&mut self) -> Option<AppendRequest> {
        // openraft reads the log only when it is asked for a request, so entries gather meanwhile.
        let burst_time = BATCH_INTERVAL * BURST_APPENDS;
        let refill_time = self.refilled_at.saturating_duration_since(Instant::now());
        let pause = (refill_time + BATCH_INTERVAL).saturating_sub(burst_time);
        if !pause.is_zero() && !self.is_behind && (self.is_read_only)() {
            sleep_unless_wanted(Instant::now() + pause, &mut self.wanted, self.sent_commit).await;
        }

        let request = self.merge_commits().await?;

        let now = Instant::now();
        self.refilled_at = (self.refilled_at.max(now) + BATCH_INTERVAL).min(now + burst_time);
        self.sent_commit = request.leader_commit.map_or(0, |id| id.index);
        self.is_behind = AppendRange::of(&request).last < request.leader_commit;
        Some(request)
    }

    /// Takes the next request. One without entries is replaced by a later one, if that comes soon.
    /// Its answer says at least as much about the follower's log.
    async fn merge_commits(&mut self) -> Option<AppendRequest> {
        let mut request = self.requests.next().await?;
        let until = Instant::now() + COMMIT_DELAY;

        while request.entries.is_empty() {
            tokio::select! {
                biased;
                next = self.requests.next() => match next {
                    Some(next) => request = next,
                    None => break,
                },
                () = sleep_unless_wanted(until, &mut self.wanted, self.sent_commit) => break,
            }
        }
        Some(request)
    }
}

async fn sleep_unless_wanted(until: Instant, wanted: &mut watch::Receiver<u64>, sent_commit: u64) {
    let _ = timeout_at(until, wanted.wait_for(|wanted| *wanted > sent_commit)).await;
}

#[cfg(test)]
mod tests {
    use openraft::EntryPayload;
    use tokio::sync::mpsc;

    use super::*;
    use crate::types::{Entry, LogId, StoredLogId, Vote};

    const SECOND: u64 = 1000;

    #[derive(Clone, Copy, PartialEq)]
    enum Role {
        Voter,
        ReadOnly,
    }

    fn log_id(index: u64) -> LogId {
        StoredLogId { term: 1, index }.into()
    }

    /// Builds a request with `entries` entries and the commit index `committed`.
    fn request(entries: u64, committed: u64) -> AppendRequest {
        let entry = |index| Entry { log_id: log_id(index), payload: EntryPayload::Blank };
        AppendEntriesRequest {
            vote: Vote::new_committed(1, 1),
            prev_log_id: None,
            entries: (0..entries).map(entry).collect(),
            leader_commit: Some(log_id(committed)),
        }
    }

    /// Puts requests in at the given milliseconds and tells when each came out, and up to where it
    /// commits. From `wanted_ms` on, a client waits for index 6.
    async fn paced(
        role: Role,
        requests: impl IntoIterator<Item = (u64, AppendRequest)>,
        wanted_ms: u64,
    ) -> Vec<(u64, u64)> {
        let began = Instant::now();
        let at = move |ms| tokio::time::sleep_until(began + Duration::from_millis(ms));

        let (sender, mut receiver) = mpsc::channel(8);
        let requests: Vec<_> = requests.into_iter().collect();
        tokio::spawn(async move {
            for (ms, request) in requests {
                at(ms).await;
                sender.try_send(request).expect("it is read to its end");
            }
            // While it leads, a leader's stream stays open.
            at(SECOND).await;
        });

        let wanted = watch::Sender::new(0);
        let client = wanted.clone();
        tokio::spawn(async move {
            at(wanted_ms).await;
            client.send_replace(6);
        });

        let input = stream::poll_fn(move |context| receiver.poll_recv(context));
        pace(input, wanted.subscribe(), || role == Role::ReadOnly)
            .map(|request| {
                let ms = began.elapsed().as_millis().try_into().expect("a second at most");
                (ms, request.leader_commit.map_or(0, |id| id.index))
            })
            .collect()
            .await
    }

    /// When each of seven requests is sent, which are all ready at once.
    async fn times_under_load(role: Role, entries: u64, wanted_ms: u64) -> Vec<u64> {
        let requests = (1..=7).map(|committed| (0, request(entries, committed)));
        let sent = paced(role, requests, wanted_ms).await;
        sent.into_iter().map(|(ms, _)| ms).collect()
    }

    #[tokio::test(start_paused = true)]
    async fn commit_index_is_sent_with_the_next_entries() {
        let both = paced(Role::Voter, [(0, request(0, 1)), (0, request(2, 1))], SECOND).await;
        assert_eq!(both, [(0, 1)], "one request for the two");
        let entries = paced(Role::Voter, [(0, request(1, 1)), (0, request(1, 2))], SECOND).await;
        assert_eq!(entries, [(0, 1), (0, 2)], "nothing that carries entries is left out");
    }

    #[tokio::test(start_paused = true)]
    async fn commit_index_without_entries_is_sent_soon_and_once() {
        let delay = u64::try_from(COMMIT_DELAY.as_millis()).expect("short");
        let alone = paced(Role::Voter, [(10, request(0, 1))], SECOND).await;
        assert_eq!(alone, [(10 + delay, 1)]);
        let newest = paced(Role::Voter, [(10, request(0, 1)), (10, request(0, 2))], SECOND).await;
        assert_eq!(newest, [(10 + delay, 2)]);
    }

    #[tokio::test(start_paused = true)]
    async fn commit_index_is_not_delayed_when_wanted_or_at_stream_end() {
        let wanted = paced(Role::Voter, [(10, request(0, 1)), (10, request(0, 2))], 10).await;
        assert_eq!(wanted, [(10, 2)]);
        let last = paced(Role::Voter, [(SECOND, request(0, 1))], 2 * SECOND).await;
        assert_eq!(last, [(SECOND, 1)]);
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_read_only_member_waits_for_entries_and_only_after_a_burst() {
        assert_eq!(times_under_load(Role::Voter, 10, SECOND).await, [0; 7]);
        assert_eq!(times_under_load(Role::ReadOnly, 10, SECOND).await, [0, 0, 0, 0, 100, 200, 300]);
    }

    #[tokio::test(start_paused = true)]
    async fn entries_are_sent_at_once_up_to_the_wanted_index() {
        assert_eq!(times_under_load(Role::ReadOnly, 10, 30).await, [0, 0, 0, 0, 30, 30, 130]);
    }

    #[tokio::test(start_paused = true)]
    async fn a_read_only_member_that_is_behind_catches_up_without_pauses() {
        assert_eq!(times_under_load(Role::ReadOnly, 1, SECOND).await, [0; 7]);
    }
}
