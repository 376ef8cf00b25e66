//! Series benchmark: one node's processor time to change a series at its limits.
//!
//! These are 106 dates and 50 attendees.
//!
//! It measures the leader of three processes, which also serves the requests and sends no email. It fails at 50 ms for a change.
//!
//! ```text
//! cargo bench --bench series
//! ```

#![expect(clippy::disallowed_methods, reason = "real nodes keep real time")]
#![expect(clippy::print_stdout, reason = "a report is what this is for")]

use jiff::{Timestamp, ToSpan, tz::TimeZone};
use mesto_testing::processes::{Cluster, OPERATOR};
use reqwest::Method;
use serde_json::{Value, json};

const MAX_CHANGE_MS: f64 = 50.0;
const ROUNDS: u32 = 40;

/// The body of a change in one round.
type Change = fn(u32) -> Value;

fn people(first: u32) -> Value {
    Value::from_iter((first..first + 50).map(
        |it| json!({"email": format!("guest{it}@example.org"), "name": format!("Guest {it}")}),
    ))
}

#[tokio::main]
async fn main() {
    // The rounds exceed the default write budget.
    let cluster = Cluster::start("[http]\nwrites_per_account = 0").await;
    let rooms = cluster.try_space("house", 1).await.expect("a space");
    let mut space = cluster.get(1, "/admin/spaces/house/export", OPERATOR).await.body;
    (space["rules"], space["halls"][0]["desks"][0]["kind"]) =
        (json!({"days_ahead": 366}), "room".into());
    let call = async |node, method, path: &str, token: &str, body: &Value| {
        let response = cluster
            .call(node, method, path, Some(token), None, Some(body))
            .await
            .expect("a response");
        assert!(response.status.is_success(), "{response:?}");
        response.body
    };
    call(1, Method::PUT, "/admin/spaces/house", OPERATOR, &space).await;
    let (anna, leader) = (cluster.person("anna").await.token, cluster.leader().await);
    let first = Timestamp::now().to_zoned_datetime(TimeZone::UTC).date() + 1.day();
    let series = json!({"desk": rooms[0], "starts_at": format!("{first}T09:00:00Z"), "rrule": "FREQ=DAILY;COUNT=106", "attendees": people(0)});
    let series = call(leader, Method::POST, "/bookings/series", &anna, &series).await;
    let path = format!("/bookings/series/{}", series["id"].as_str().expect("an id"));
    let changes: [(&str, Change); 4] = [
        ("time", |round| json!({"start_time": format!("{}:00", 10 + round % 2)})),
        (
            "title and description",
            |round| json!({"title": format!("Sync {round}"), "description": format!("Agenda {round}")}),
        ),
        ("one attendee", |round| json!({"attendees": people((round + 1) % 2)})),
        ("the same attendees", |_| json!({"attendees": people(0)})),
    ];
    let mut slowest: f64 = 0.0;
    for (name, change) in changes {
        let before = cluster.cpu_ms(leader);
        for round in 0..ROUNDS {
            call(leader, Method::PATCH, &path, &anna, &change(round)).await;
        }
        let each_ms = (cluster.cpu_ms(leader) - before) / f64::from(ROUNDS);
        println!("{name}: {each_ms:.1} ms");
        slowest = slowest.max(each_ms);
    }

    // Removing everybody and listing them again take turns, and are measured apart.
    let mut turns = [("no attendees", json!([]), 0.0), ("all attendees again", people(0), 0.0)];
    for _ in 0..ROUNDS {
        for (_, attendees, total_ms) in &mut turns {
            let before = cluster.cpu_ms(leader);
            call(leader, Method::PATCH, &path, &anna, &json!({"attendees": attendees})).await;
            *total_ms += cluster.cpu_ms(leader) - before;
        }
    }
    for (name, _, total_ms) in turns {
        let each_ms = total_ms / f64::from(ROUNDS);
        println!("{name}: {each_ms:.1} ms");
        slowest = slowest.max(each_ms);
    }
    assert!(slowest < MAX_CHANGE_MS, "a change takes {slowest:.1} ms");
}
