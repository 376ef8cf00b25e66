//! Sends the commit index with the next entries, if those come soon.

use std::sync::Arc;
use std::time::Duration;

use futures_util::stream::{self, Stream, StreamExt};
use openraft::raft::AppendEntriesRequest;
use tokio::sync::Notify;
use tokio::time::Instant;

use crate::types::Types;

/// How long the commit index may wait for entries to travel with, unless a follower needs it for a
/// read.
const COMMIT_DELAY: Duration = Duration::from_millis(1);

/// Briefly delays a request that carries only the commit index, because the next entries carry it
/// as well. A client that writes bookings in sequence then costs each follower one message per
/// booking instead of two.
pub(super) fn merge_commits<S>(
    input: S,
    wanted: Arc<Notify>,
) -> impl Stream<Item = AppendEntriesRequest<Types>> + Send
where
    S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
{
    stream::unfold((input.fuse(), wanted), |(mut input, wanted)| async move {
        let mut request = input.next().await?;
        let until = Instant::now() + COMMIT_DELAY;

        while request.entries.is_empty() {
            // The next request replaces this one. Its answer says at least as much about the
            // follower's log.
            tokio::select! {
                biased;
                next = input.next() => match next {
                    Some(next) => request = next,
                    None => break,
                },
                () = wanted.notified() => break,
                () = tokio::time::sleep_until(until) => break,
            }
        }

        Some((request, (input, wanted)))
    })
}

#[cfg(test)]
mod tests {
    use openraft::EntryPayload;
    use tokio::sync::mpsc;

    use super::*;
    use crate::types::{Entry, LogId, StoredLogId, Vote};

    const SECOND: u64 = 1000;

    fn log_id(index: u64) -> LogId {
        StoredLogId { term: 1, index }.into()
    }

    /// Builds a request with `entries` entries and the commit index `committed`.
    fn request(entries: u64, committed: u64) -> AppendEntriesRequest<Types> {
        let entry = |index| Entry { log_id: log_id(index), payload: EntryPayload::Blank };
        AppendEntriesRequest {
            vote: Vote::new_committed(1, 1),
            prev_log_id: None,
            entries: (0..entries).map(entry).collect(),
            leader_commit: Some(log_id(committed)),
        }
    }

    /// Puts requests in at the given milliseconds and tells when each came out, and up to where it
    /// commits. A follower asks what to read at `wanted_ms`.
    async fn merged(
        requests: impl IntoIterator<Item = (u64, AppendEntriesRequest<Types>)>,
        wanted_ms: u64,
    ) -> Vec<(u64, u64)> {
        let began = Instant::now();
        let at = move |ms| tokio::time::sleep_until(began + Duration::from_millis(ms));
        let wanted = Arc::new(Notify::new());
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
        let waits = Arc::clone(&wanted);
        tokio::spawn(async move {
            at(wanted_ms).await;
            // After the requests of that moment have arrived.
            for _ in 0..8 {
                tokio::task::yield_now().await;
            }
            waits.notify_waiters();
        });
        let input = stream::poll_fn(move |context| receiver.poll_recv(context));
        merge_commits(input, wanted)
            .map(|request| {
                let ms = began.elapsed().as_millis().try_into().expect("a second at most");
                (ms, request.leader_commit.map_or(0, |id| id.index))
            })
            .collect()
            .await
    }

    #[tokio::test(start_paused = true)]
    async fn commit_index_is_sent_with_the_next_entries() {
        let both = merged([(0, request(0, 1)), (0, request(2, 1))], SECOND).await;
        assert_eq!(both, [(0, 1)], "one request for the two");
        let entries = merged([(0, request(1, 1)), (0, request(1, 2))], SECOND).await;
        assert_eq!(entries, [(0, 1), (0, 2)], "nothing that carries entries is left out");
    }

    #[tokio::test(start_paused = true)]
    async fn commit_index_without_entries_is_sent_soon_and_once() {
        let delay = u64::try_from(COMMIT_DELAY.as_millis()).expect("short");
        let alone = merged([(10, request(0, 1))], SECOND).await;
        assert_eq!(alone, [(10 + delay, 1)]);
        let newest = merged([(10, request(0, 1)), (10, request(0, 2))], SECOND).await;
        assert_eq!(newest, [(10 + delay, 2)]);
    }

    #[tokio::test(start_paused = true)]
    async fn commit_index_is_not_delayed_when_wanted_or_at_stream_end() {
        let wanted = merged([(10, request(0, 1)), (10, request(0, 2))], 10).await;
        assert_eq!(wanted, [(10, 2)]);
        let last = merged([(SECOND, request(0, 1))], 2 * SECOND).await;
        assert_eq!(last, [(SECOND, 1)]);
    }
}
