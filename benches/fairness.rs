//! Fairness benchmark: one member's latency while another account sends 100 large series at once.
//!
//! Each series has 28 dates and 19 attendees, and its last date is taken, so all of it is decided
//! before it is refused. The bursts go to the leader, to a follower, and to all three nodes. The
//! benchmark fails if the member's p99 reaches 200 ms in any of these. `MESTO_BIN` names another
//! binary than the one that is built with it.
//!
//! ```text
//! cargo bench --bench fairness
//! ```

#![expect(clippy::print_stdout, reason = "a report is what this is for")]

use std::time::Duration;

use futures_util::{StreamExt, future::join_all, stream};
use mesto_testing::{
    api::{Cell, Person},
    processes::{Cluster, OPERATOR},
};
use reqwest::Method;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep_until};

const MAX_P99: Duration = Duration::from_millis(200);
const SERIES: usize = 100;
const DATES: i64 = 28;
const ATTENDEES: usize = 19;
const MIN_BOOKING_INTERVAL: Duration = Duration::from_millis(20);
/// Bursts are repeated until the member has booked so often.
const MIN_SAMPLES: usize = 200;
/// The days of hourly cells that the member can book in one burst.
const DAYS: i64 = 40;

/// Makes a room, takes it on the last date, and returns the request for the series.
async fn large_series(cluster: &Cluster) -> Value {
    cluster.space("rooms", 1).await;
    let mut space = cluster.get(1, "/admin/spaces/rooms/export", OPERATOR).await.body;
    space["halls"][0]["desks"][0]["kind"] = "room".into();
    let saved =
        cluster.call(1, Method::PUT, "/admin/spaces/rooms", Some(OPERATOR), None, Some(&space));
    assert_eq!(saved.await.expect("a response").status, 200);

    let holder = cluster.person("holder").await;
    let first = &cluster.cells("rooms", 0, &holder.token).await[0];
    let last = &cluster.cells("rooms", DATES - 1, &holder.token).await[0];
    book(cluster, 1, &holder, last).await;

    let attendees =
        (0..ATTENDEES).map(|number| json!({"email": format!("guest{number}@example.org")}));
    json!({
        "desk": first.desk,
        "starts_at": first.starts_at,
        "rrule": format!("FREQ=DAILY;COUNT={DATES}"),
        "attendees": Value::from_iter(attendees),
    })
}

async fn book(cluster: &Cluster, node: u64, person: &Person, cell: &Cell) {
    let response = cluster.book(node, person, cell, None).await.expect("a response");
    assert_eq!(response.status, 201, "{response:?}");
}

/// Sends all series at once, spread over `nodes`.
async fn burst(cluster: &Cluster, nodes: &[u64], sender: &Person, series: &Value) {
    let targets = nodes.iter().cycle().take(SERIES);
    let requests =
        targets.map(|node| cluster.post(*node, "/bookings/series", &sender.token, series));

    // A slow build does not get through the queue in time. Any other refusal would make the burst
    // cheap.
    for response in join_all(requests).await {
        let is_late = response.body["account_limit"] == "queue";
        assert!(response.code() == "conflicts" || is_late, "{response:?}");
    }
}

/// Returns the member's latencies during one burst. Both accounts are new, so the sender has its
/// whole budget.
async fn round(cluster: &Cluster, nodes: &[u64], series: &Value, name: &str) -> Vec<Duration> {
    let sender = cluster.person(&format!("{name}-sender")).await;
    let member = &cluster.person(&format!("{name}-member")).await;
    cluster.space(name, 1).await;
    let days = join_all((0..DAYS).map(|day| cluster.cells(name, day, &member.token))).await;

    // On a slow build, the member's own bookings must not overload the nodes: they get a fifth of
    // the time.
    let mut cells = days.iter().flatten();
    let idle = Instant::now();
    for cell in cells.by_ref().take(5) {
        book(cluster, nodes[0], member, cell).await;
    }
    let interval = idle.elapsed().max(MIN_BOOKING_INTERVAL);

    // The member books on a schedule, without waiting for responses, so that a stall counts for
    // every booking that it delays.
    let start = Instant::now();
    let schedule = stream::iter(cells.zip(0..)).then(|(cell, number)| async move {
        let due = start + interval * number;
        sleep_until(due).await;
        (cell, due)
    });

    let during_burst = schedule.take_until(burst(cluster, nodes, &sender, series));
    let latencies = during_burst.map(|(cell, due)| async move {
        book(cluster, nodes[0], member, cell).await;
        due.elapsed()
    });
    latencies.buffer_unordered(usize::MAX).collect().await
}

#[tokio::main]
async fn main() {
    let cluster = Cluster::start("").await;
    let series = large_series(&cluster).await;
    let leader = cluster.leader().await;
    let targets =
        [("leader", vec![leader]), ("follower", vec![leader % 3 + 1]), ("all", cluster.ids())];

    let mut worst = Duration::ZERO;
    for (target, nodes) in targets {
        let mut latencies = Vec::new();
        let mut bursts = 0;
        while latencies.len() < MIN_SAMPLES {
            bursts += 1;
            latencies.extend(round(&cluster, &nodes, &series, &format!("{target}-{bursts}")).await);
        }

        latencies.sort();
        let count = latencies.len();
        let median = latencies[count / 2];
        let p99 = latencies[count * 99 / 100];
        println!(
            "{target}: {count} bookings during {bursts} bursts, median {median:.1?}, p99 {p99:.1?}"
        );
        worst = worst.max(p99);
    }

    assert!(worst < MAX_P99, "the other member's p99 is {worst:.1?}");
}
