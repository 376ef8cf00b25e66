//! History benchmark: the processor time of one page of a member's bookings by date.
//!
//! It is measured at 5,000 bookings and at ten times as many.
//!
//! One node runs as a process. The member has an hour's booking in every hour, of which a tenth of
//! the upcoming ones are cancelled. It fails if a page takes 20 ms.
//!
//! ```text
//! cargo bench --bench history -- --requests 500
//! ```

#![expect(clippy::print_stdout, reason = "a report is what this is for")]

use jiff::{SignedDuration, Timestamp};
use mesto_testing::api::Person;
use mesto_testing::processes::{Cluster, OPERATOR};
use serde_json::{Value, json};

const MAX_PAGE_MS: f64 = 20.0;
const UPCOMING_HOURS: i64 = 1_000;

/// Gives a new member this many bookings, at a desk of their own.
async fn member_with(cluster: &Cluster, bookings: i64) -> Person {
    let name = format!("member{bookings}");
    let member = cluster.person(&name).await;
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours = Value::from_iter(days.map(|day| (day, json!([["00:00", "24:00"]]))));
    let hall = json!({"name": "Hall", "plan": {"width": 500, "height": 500}, "desks": [{"label": "D", "x": 200, "y": 200}]});
    let space = json!({"slug": name, "name": name, "time_zone": "UTC", "opening_hours": hours, "rules": {"days_ahead": 366}, "halls": [hall]});
    let space = cluster.post(1, "/admin/spaces", OPERATOR, &space).await.body;
    let me = cluster.get(1, "/me", &member.token).await.body;
    let created: Timestamp = me["created_at"].as_str().expect("a time").parse().expect("a time");
    let hour = |number: i64| {
        Timestamp::UNIX_EPOCH
            + SignedDuration::from_hours(created.as_second() / 3_600 + UPCOMING_HOURS - number)
    };
    let row = |number| json!({"user": member.email, "desk": space["halls"][0]["desks"][0]["id"], "starts_at": hour(number).to_string()});
    for rows in Vec::from_iter((0..bookings).map(row)).chunks(500) {
        let import = json!({"space": name, "bookings": rows});
        let imported = cluster.post(1, "/admin/bookings/import", OPERATOR, &import).await;
        assert_eq!(imported.body["accepted"], rows.len(), "{imported:?}");
    }
    let cancel = json!({"space": name, "starts_at": hour(UPCOMING_HOURS / 10).to_string(), "ends_at": hour(0).to_string()});
    assert_eq!(cluster.post(1, "/admin/bookings/cancel", OPERATOR, &cancel).await.status, 200);
    member
}

async fn run(requests: u32) {
    let cluster = Cluster::prepare(1, "").begin().await;
    println!("| bookings | page of 50 | processor, ms |");
    println!("|---|---|---|");
    for bookings in [5_000, 50_000] {
        let member = member_with(&cluster, bookings).await;
        let first = cluster.get(1, "/bookings?order=start&limit=100", &member.token).await.body;
        let to = first["items"][99]["starts_at"].as_str().expect("a time").replace('+', "%2B");
        for (name, query) in [
            ("latest", "order=-start".to_owned()),
            ("past", "order=-start&status=past".to_owned()),
            ("cancelled", "order=-start&status=cancelled".to_owned()),
            ("long ago", format!("order=-start&to={to}")),
        ] {
            let before = cluster.cpu_ms(1);
            for _ in 0..requests {
                let page =
                    cluster.get(1, &format!("/bookings?{query}&limit=50"), &member.token).await;
                assert_eq!(page.body["items"].as_array().map(Vec::len), Some(50), "{page:?}");
            }
            let page_ms = (cluster.cpu_ms(1) - before) / f64::from(requests);
            println!("| {bookings} | {name} | {page_ms:.2} |");
            assert!(page_ms < MAX_PAGE_MS, "a page of history is too slow");
        }
    }
}

fn main() {
    let mut words = std::env::args().skip_while(|word| word != "--requests");
    // Among all benchmarks it has nothing to say.
    let Some(requests) = words.nth(1) else { return };
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(Box::pin(run(requests.parse().expect("--requests takes a number"))));
}
