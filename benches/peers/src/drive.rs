//! Sends bookings in a closed loop, and counts what comes back.
//!
//! Each client sends its next booking when the last was answered. Rates and latencies are of a
//! window after the warm-up; acknowledged bookings are recorded from the first request on, since
//! all of them must be found afterwards.

use std::future::Future;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use tokio::task::JoinSet;

use crate::plan::{Booking, Cell, Fixture};

/// Longer than any answer may take; what hits it is of unknown outcome.
const ANSWER_LIMIT: Duration = Duration::from_secs(20);
/// How long a client stays away after it was told that the server is busy, or after a failure.
const BACK_OFF: Duration = Duration::from_millis(50);
/// A client that has failed so often in one cell gives up.
const MAX_FAILURES: u64 = 50;
/// How many kinds of failures are kept as text.
const MAX_EXAMPLES: usize = 3;

/// The outcome of a booking request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Answer {
    Booked,
    /// The desk or the user has something in that slot.
    Refused,
    /// The server is busy; nothing has happened.
    Busy,
    /// The server cannot say whether it was written.
    Unknown,
}

/// A client of a peer, with its connection.
pub(crate) trait Client: Send + 'static {
    /// Sends one booking and waits for its answer. An error is a failure of unknown outcome. A
    /// read-only client ignores the booking, and reports it as made.
    fn book(&mut self, booking: Booking) -> impl Future<Output = anyhow::Result<Answer>> + Send;
}

/// How long a cell takes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Spans {
    pub(crate) warmup: Duration,
    pub(crate) window: Duration,
    /// A client waits up to this long, at random, before each request.
    pub(crate) max_pause: Duration,
}

#[derive(Debug, Default)]
pub(crate) struct Driven {
    /// Bookings acknowledged and refused within the window.
    pub(crate) booked: u64,
    pub(crate) refused: u64,
    /// Totals for the whole cell: requests told to retry, requests with an unknown outcome, and
    /// decided requests.
    pub(crate) busy: u64,
    pub(crate) unknown: u64,
    pub(crate) decided_in_all: u64,
    /// How long the window was.
    pub(crate) window: Duration,
    /// Processor time within the window: of the servers, of this process.
    pub(crate) server_cpu: Duration,
    pub(crate) client_cpu: Duration,
    /// The sorted latencies, in microseconds, of the requests that completed in the window or were
    /// in flight at its end. Without the latter, a server too slow to respond at all would appear
    /// to have no latency.
    pub(crate) latencies_us: Vec<u32>,
    pub(crate) acknowledged: Vec<Booking>,
    pub(crate) failures: Vec<String>,
}

/// Runs one cell. `cpu` tells the processor time of the servers and of this process so far.
pub(crate) async fn drive<C: Client>(
    clients: Vec<C>,
    cell: Cell,
    fixture: &Arc<Fixture>,
    spans: Spans,
    cpu: impl Fn() -> anyhow::Result<(Duration, Duration)>,
) -> anyhow::Result<Driven> {
    let warm = Instant::now() + spans.warmup;
    let until = warm + spans.window;
    let mut tasks = JoinSet::new();
    for (number, client) in (0..).zip(clients) {
        let fixture = Arc::clone(fixture);
        tasks.spawn(one(client, cell, number, fixture, warm, spans));
    }
    tokio::time::sleep_until(warm.into()).await;
    let before = cpu()?;
    tokio::time::sleep_until(until.into()).await;
    let after = cpu()?;
    let mut sum = Driven::default();
    while let Some(done) = tasks.join_next().await {
        sum.add(done.context("a client panicked")??);
    }
    sum.latencies_us.sort_unstable();
    sum.window = spans.window;
    sum.server_cpu = after.0.saturating_sub(before.0);
    sum.client_cpu = after.1.saturating_sub(before.1);
    Ok(sum)
}

async fn one<C: Client>(
    mut client: C,
    cell: Cell,
    number: u32,
    fixture: Arc<Fixture>,
    warm: Instant,
    spans: Spans,
) -> anyhow::Result<Driven> {
    let until = warm + spans.window;
    let mut seen = Driven::default();
    for turn in 0.. {
        if !spans.max_pause.is_zero() {
            tokio::time::sleep(random_pause(spans.max_pause, number, turn)).await;
        }

        let began = Instant::now();
        if began >= until || seen.unknown > MAX_FAILURES {
            break;
        }
        // A client that stopped early would make its peer look slow.
        let booking = fixture.next(cell, number, turn);
        let booking = booking.context("the calendar is used up; send for fewer seconds")?;
        let answer = match tokio::time::timeout(ANSWER_LIMIT, client.book(booking)).await {
            Ok(Ok(answer)) => answer,
            Ok(Err(error)) => {
                seen.failed(format!("{error:#}"));
                Answer::Unknown
            }
            Err(_) => {
                // The connection may still bring the old answer, so this client cannot go on.
                seen.failed(format!("no answer within {} s", ANSWER_LIMIT.as_secs()));
                seen.unknown += 1;
                break;
            }
        };
        let ended = Instant::now();
        seen.count(booking, answer, began, ended, warm, until);
        if matches!(answer, Answer::Busy | Answer::Unknown) {
            tokio::time::sleep(BACK_OFF).await;
        }
    }
    Ok(seen)
}

/// The same for every store, so that all get the same load.
fn random_pause(longest: Duration, client: u32, turn: u32) -> Duration {
    let mut hasher = DefaultHasher::new();
    (client, turn).hash(&mut hasher);
    let [share, ..] = hasher.finish().to_le_bytes();
    longest * u32::from(share) / u32::from(u8::MAX)
}

impl Driven {
    fn count(
        &mut self,
        booking: Booking,
        answer: Answer,
        began: Instant,
        ended: Instant,
        warm: Instant,
        until: Instant,
    ) {
        match answer {
            Answer::Booked => self.acknowledged.push(booking),
            Answer::Refused => {}
            Answer::Busy => self.busy += 1,
            Answer::Unknown => self.unknown += 1,
        }
        if !matches!(answer, Answer::Booked | Answer::Refused) {
            return;
        }
        self.decided_in_all += 1;
        if ended < warm {
            return;
        }
        let us = u32::try_from((ended - began).as_micros()).unwrap_or(u32::MAX);
        self.latencies_us.push(us);
        if ended <= until {
            self.booked += u64::from(answer == Answer::Booked);
            self.refused += u64::from(answer == Answer::Refused);
        }
    }

    fn failed(&mut self, text: String) {
        if self.failures.len() < MAX_EXAMPLES && !self.failures.contains(&text) {
            self.failures.push(text);
        }
    }

    fn add(&mut self, other: Self) {
        self.booked += other.booked;
        self.refused += other.refused;
        self.busy += other.busy;
        self.unknown += other.unknown;
        self.decided_in_all += other.decided_in_all;
        self.latencies_us.extend(other.latencies_us);
        self.acknowledged.extend(other.acknowledged);
        for text in other.failures {
            self.failed(text);
        }
    }
}

/// The smallest latency that at least this share of all are not above, in microseconds ("nearest
/// rank"); nothing of none.
pub(crate) fn quantile_us(sorted: &[u32], share: f64) -> Option<u32> {
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        clippy::cast_precision_loss,
        reason = "a share of a count is a count"
    )]
    let rank = (share * sorted.len() as f64).ceil() as usize;
    let at = rank.clamp(1, sorted.len().max(1)) - 1;
    sorted.get(at).copied()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::{Pattern, Way};

    #[test]
    fn quantiles_are_of_the_nearest_rank() {
        let sorted: Vec<u32> = (1..=1_000).collect();
        assert_eq!(quantile_us(&sorted, 0.5), Some(500));
        assert_eq!(quantile_us(&sorted, 0.99), Some(990));
        assert_eq!(quantile_us(&sorted, 0.999), Some(999));
        assert_eq!(quantile_us(&sorted, 1.0), Some(1_000));
        assert_eq!(quantile_us(&[7], 0.5), Some(7));
        assert_eq!(quantile_us(&[7], 0.0), Some(7));
        assert_eq!(quantile_us(&[3, 9], 0.51), Some(9));
        assert_eq!(quantile_us(&[], 0.99), None);
    }

    /// Books what is free, refuses the rest, and is busy or fails now and then.
    struct FakeClient {
        taken: Arc<std::sync::Mutex<std::collections::BTreeSet<(u32, u32)>>>,
        asked: u32,
    }

    impl Client for FakeClient {
        async fn book(&mut self, booking: Booking) -> anyhow::Result<Answer> {
            self.asked += 1;
            tokio::time::sleep(Duration::from_millis(1)).await;
            if self.asked == 3 {
                return Ok(Answer::Busy);
            }
            anyhow::ensure!(self.asked != 5, "the connection broke");
            let mut taken = self.taken.lock().expect("nobody panics with it");
            let free = taken.insert((booking.desk, booking.slot));
            Ok(if free { Answer::Booked } else { Answer::Refused })
        }
    }

    #[tokio::test]
    async fn answers_are_counted_in_the_window_and_remembered_from_the_start() {
        let taken = Arc::default();
        let clients: Vec<FakeClient> =
            (0..4).map(|_| FakeClient { taken: Arc::clone(&taken), asked: 0 }).collect();
        let cell = Cell { clients: 4, pattern: Pattern::Hot, way: Way::All };
        let spans = Spans {
            warmup: Duration::from_millis(500),
            window: Duration::from_millis(500),
            max_pause: Duration::ZERO,
        };
        let fixture = Arc::new(Fixture::new(16));
        let began = Instant::now();
        let cpu = || Ok((began.elapsed() * 2, began.elapsed()));
        let driven = drive(clients, cell, &fixture, spans, cpu).await.expect("it runs");
        assert_eq!((driven.busy, driven.unknown), (4, 4));
        assert_eq!(driven.failures, ["the connection broke"]);
        assert_eq!(
            driven.acknowledged.len(),
            taken.lock().expect("free").len(),
            "everything acknowledged is remembered"
        );
        assert!(driven.decided_in_all > driven.booked + driven.refused);
        assert!(driven.booked > 0 && driven.refused > 0);
        // Each client has one request under way when the window ends.
        let answered = u64::try_from(driven.latencies_us.len()).expect("a few");
        let late = answered - driven.booked - driven.refused;
        assert!(late <= 4, "{late} were answered after the window");
        assert!(driven.latencies_us.is_sorted() && driven.latencies_us[0] >= 1_000);
        assert_eq!(driven.window, spans.window);
        assert!(driven.server_cpu > driven.client_cpu);
    }
}
