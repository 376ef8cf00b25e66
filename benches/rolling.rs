//! Rolling benchmark: the latency of a member's bookings while 2,000 series roll on at once.
//!
//! Each series is a daily meeting with five attendees, and has a date that a closure refuses. The
//! booking window grows by a day, as it does at midnight. The benchmark fails if the member's p99
//! reaches 200 ms, a date is missing, or retrying the refused dates takes 1 % of a core.
//!
//! ```text
//! cargo bench --bench rolling
//! ```

#![expect(clippy::disallowed_methods, reason = "real nodes keep real time")]
#![expect(clippy::print_stdout, reason = "a report is what this is for")]

use std::time::Duration;

use futures_util::{StreamExt, future::join_all, stream};
use jiff::{Timestamp, ToSpan, civil::Date, tz::TimeZone};
use mesto_testing::processes::{Cluster, OPERATOR};
use reqwest::Method;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, sleep_until};

const MAX_P99: Duration = Duration::from_millis(200);
const MAX_RETRY_PERCENT: f64 = 1.0;
/// Longer than the pause between two passes over all refused dates.
const RETRY_SECONDS: u32 = 110;
const SETTLE_SECONDS: u32 = 20;
const ROOMS: usize = 100;
const HOURS: usize = 20;
const ATTENDEES: usize = 5;
const BOOKING_INTERVAL: Duration = Duration::from_millis(50);
/// The days of hourly cells that the member can book.
const DAYS: i64 = 60;

async fn call(cluster: &Cluster, method: Method, path: &str, token: &str, body: &Value) -> Value {
    let response = cluster.call(1, method, path, Some(token), None, Some(body)).await;
    let response = response.expect("a response");
    assert!(response.status.is_success(), "{response:?}");
    response.body
}

async fn set_window(cluster: &Cluster, days: u16) {
    let rules = json!({"rules": {"days_ahead": days}});
    call(cluster, Method::PATCH, "/admin/spaces/rooms", OPERATOR, &rules).await;
}

/// Makes the rooms and their series. Returns the path of each series with its user's token.
async fn make_series(cluster: &Cluster, first: Date) -> Vec<(String, String)> {
    let rooms = cluster.try_space("rooms", ROOMS).await.expect("a space");
    let mut space = cluster.get(1, "/admin/spaces/rooms/export", OPERATOR).await.body;
    for desk in space["halls"][0]["desks"].as_array_mut().expect("desks") {
        desk["kind"] = "room".into();
    }
    call(cluster, Method::PUT, "/admin/spaces/rooms", OPERATOR, &space).await;
    set_window(cluster, 2).await;

    let guests =
        (0..ATTENDEES).map(|number| json!({"email": format!("guest{number}@example.org")}));
    let attendees = Value::from_iter(guests);
    let mut all = Vec::new();
    for (number, room) in rooms.iter().enumerate() {
        let token = cluster.person(&format!("organiser{number}")).await.token;
        for hour in 0..HOURS {
            let body = json!({
                "desk": room, "starts_at": format!("{first}T{hour:02}:00:00Z"), "every": "day",
                "rolling": true, "title": "Stand-up", "attendees": attendees,
            });
            let series = call(cluster, Method::POST, "/bookings/series", &token, &body).await;
            let id = series["id"].as_str().expect("an id");
            all.push((format!("/bookings/series/{id}"), token.clone()));
        }
    }
    all
}

/// Waits until every series is booked until a date.
async fn all_booked_until(cluster: &Cluster, series: &[(String, String)], date: Date) {
    for (path, token) in series.iter().rev() {
        while cluster.get(1, path, token).await.body["booked_until"] != date.to_string() {
            sleep(Duration::from_millis(200)).await;
        }
    }
}

/// The leader's share of a core, while somebody writes every five seconds. Any write may have
/// removed an obstacle, so it lets a pass of retries begin.
async fn leader_percent(cluster: &Cluster, seconds: u32) -> f64 {
    let leader = cluster.leader().await;
    let start = Instant::now();
    let before_ms = cluster.cpu_ms(leader);

    for number in 0..seconds / 5 {
        let name = json!({"name": format!("Desks {number}")});
        call(cluster, Method::PATCH, "/admin/spaces/desks", OPERATOR, &name).await;
        sleep(Duration::from_secs(5)).await;
    }

    let used_seconds = (cluster.cpu_ms(leader) - before_ms) / 1000.0;
    100.0 * used_seconds / start.elapsed().as_secs_f64()
}

/// As [`leader_percent`], once the work that follows many writes is done.
async fn settled_percent(cluster: &Cluster) -> f64 {
    let mut lowest = leader_percent(cluster, SETTLE_SECONDS).await;
    loop {
        let next = leader_percent(cluster, SETTLE_SECONDS).await;
        if next > lowest - MAX_RETRY_PERCENT / 4.0 {
            return lowest.min(next);
        }
        lowest = next;
    }
}

/// Lets every series have a refused date.
async fn refuse(cluster: &Cluster, series: &[(String, String)], date: Date) {
    let closed = json!({"rules": {"days_ahead": 3}, "closures": [{"date": date.to_string()}]});
    call(cluster, Method::PATCH, "/admin/spaces/rooms", OPERATOR, &closed).await;
    all_booked_until(cluster, series, date).await;

    let (path, token) = &series[0];
    let skipped = cluster.get(1, path, token).await.body["skipped"].take();
    assert_eq!(skipped[0]["date"], date.to_string());
}

#[tokio::main]
async fn main() {
    let cluster = &Cluster::start("[http]\nwrites_per_account = 0").await;
    let first = Timestamp::now().to_zoned_datetime(TimeZone::UTC).date() + 2.days();
    let series = make_series(cluster, first).await;

    let member = &cluster.person("member").await;
    cluster.space("desks", 4).await;
    let days = join_all((0..DAYS).map(|day| cluster.cells("desks", day, &member.token))).await;
    let mut cells = Vec::from_iter(days.iter().flatten());
    cells.sort_by_key(|cell| cell.starts_at.clone());
    cells.dedup_by_key(|cell| cell.starts_at.clone());

    let usual_percent = settled_percent(cluster).await;
    refuse(cluster, &series, first + 1.day()).await;
    settled_percent(cluster).await;
    let retry_percent = leader_percent(cluster, RETRY_SECONDS).await - usual_percent;
    println!(
        "retrying takes {retry_percent:.2} % of a core, beside the usual {usual_percent:.2} %"
    );

    // The member books on a schedule, without waiting for responses, so that a stall counts for
    // every booking that it delays.
    let start = Instant::now();
    let night = async {
        set_window(cluster, 4).await;
        all_booked_until(cluster, &series, first + 2.days()).await;
        println!("{} series have rolled on in {:.1?}", series.len(), start.elapsed());
    };
    let schedule = stream::iter(cells.into_iter().zip(0..)).then(|(cell, number)| async move {
        let due = start + BOOKING_INTERVAL * number;
        sleep_until(due).await;
        (cell, due)
    });
    let bookings = schedule.take_until(night).map(|(cell, due)| async move {
        let response = cluster.book(2, member, cell, None).await.expect("a response");
        assert_eq!(response.status, 201, "{response:?}");
        due.elapsed()
    });
    let mut latencies: Vec<Duration> = bookings.buffer_unordered(usize::MAX).collect().await;

    latencies.sort();
    let count = latencies.len();
    let p99 = latencies[count * 99 / 100];
    println!("{count} bookings meanwhile, median {:.1?}, p99 {p99:.1?}", latencies[count / 2]);
    assert!(p99 < MAX_P99, "the member's p99 is {p99:.1?}");
    assert!(retry_percent > -MAX_RETRY_PERCENT / 2.0, "the usual share was measured too high");
    assert!(retry_percent < MAX_RETRY_PERCENT, "retrying takes {retry_percent:.2} % of a core");

    let all_there = all_booked_until(cluster, &series, first + 2.days());
    tokio::time::timeout(Duration::from_secs(60), all_there)
        .await
        .expect("every series has rolled on");
}
