//! Open-loop load: bookings start on schedule.
//!
//! Each is retried on the next node under its `Idempotency-Key`.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use tokio::sync::oneshot;
use tokio::task::{JoinHandle, JoinSet};
use tokio::time::{Instant, interval, sleep};

use crate::cluster::api::Person;
use crate::cluster::processes::Cluster;

const BOOKINGS_PER_SECOND: u32 = 50;
/// Longer than a node waits for a write, so that a busy machine causes no storm of retries.
const TRY_TIMEOUT: Duration = Duration::from_secs(6);
const RETRY_PAUSE: Duration = Duration::from_millis(20);
const GIVE_UP_AFTER: Duration = Duration::from_secs(20);

/// An acknowledged booking.
pub(super) struct Booked {
    pub(super) id: String,
    pub(super) tries: usize,
    pub(super) sent: Instant,
    pub(super) acknowledged: Instant,
}

pub(super) struct Load {
    stop: oneshot::Sender<()>,
    task: JoinHandle<Vec<Result<Booked, String>>>,
}

impl Load {
    /// Each person books one desk of the space hour after hour, so no booking conflicts with
    /// another.
    pub(super) async fn start(cluster: &Cluster, space: &str, people: &[Person]) -> Self {
        let cells = cluster.cells(space, 0, &people[0].token).await;
        let first_hour: Timestamp = cells[0].starts_at.parse().expect("a timestamp");
        let mut desks: Vec<String> = cells.into_iter().map(|cell| cell.desk).collect();
        desks.dedup();
        let tokens = people.iter().map(|person| person.token.clone());
        let seats: Vec<(String, String)> = tokens.zip(desks).collect();
        let nodes = cluster.ids().into_iter();
        let mut urls: Vec<String> = nodes.map(|id| cluster.url(id, "/api/v1/bookings")).collect();
        let http = cluster.http.clone();

        let (stop, mut stopped) = oneshot::channel();
        let task = tokio::spawn(async move {
            let mut schedule = interval(Duration::from_secs(1) / BOOKINGS_PER_SECOND);
            let mut bookings = JoinSet::new();
            let per_hour = i64::try_from(seats.len()).expect("a few");
            for ((token, desk), number) in seats.iter().cycle().zip(0..) {
                let hour = number / per_hour;
                tokio::select! {
                    _ = &mut stopped => break,
                    _ = schedule.tick() => {}
                }
                let starts_at = first_hour + SignedDuration::from_hours(hour);
                let body = json!({ "desk": desk, "starts_at": starts_at.to_string() });
                let request = |url| {
                    let request = http.post(url).bearer_auth(token).json(&body);
                    let request = request.header("Idempotency-Key", format!("hour-{hour}"));
                    request.timeout(TRY_TIMEOUT)
                };
                bookings.spawn(book(urls.iter().map(request).collect()));
                urls.rotate_left(1);
            }
            bookings.join_all().await
        });
        Self { stop, task }
    }

    /// Waits for the bookings in flight, and asserts that none has failed.
    pub(super) async fn finish(self) -> Vec<Booked> {
        drop(self.stop);
        let outcomes = self.task.await.expect("the load does not panic");
        let failures: Vec<_> = outcomes.iter().filter_map(|it| it.as_ref().err()).collect();
        assert!(failures.is_empty(), "bookings failed: {failures:#?}");
        outcomes.into_iter().flatten().collect()
    }
}

/// Sends the same request to one node after the other, until one accepts it or refuses it for good.
async fn book(requests: Vec<reqwest::RequestBuilder>) -> Result<Booked, String> {
    let sent = Instant::now();
    let mut tries = 0;
    loop {
        let request = requests[tries % requests.len()].try_clone();
        let request = request.expect("the body is no stream");
        tries += 1;
        let response = async { request.send().await?.json::<Value>().await };
        let failure = match response.await {
            Ok(body) if body["status"] == "active" => {
                return Ok(Booked {
                    id: body["id"].as_str().expect("an id").to_owned(),
                    tries,
                    sent,
                    acknowledged: Instant::now(),
                });
            }
            Ok(problem) if problem["retryable"] == true => problem.to_string(),
            Ok(problem) => return Err(format!("try {tries}: {problem}")),
            Err(error) => error.to_string(),
        };
        if sent.elapsed() > GIVE_UP_AFTER {
            return Err(format!("gave up after {tries} tries: {failure}"));
        }
        sleep(RETRY_PAUSE).await;
    }
}
