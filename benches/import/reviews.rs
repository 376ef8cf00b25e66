//! The cost of reviewing a change of terms: an import of all members, and one member's pause.
//!
//! The import page makes one dry run for its preview, and another before it imports.

#![expect(clippy::disallowed_methods, reason = "real nodes keep real time")]

use std::time::Duration;

use jiff::{Timestamp, ToSpan, civil::Date, tz::TimeZone};
use mesto_testing::processes::{Cluster, OPERATOR};
use reqwest::Method;
use serde_json::json;

use super::{DESKS, MAX_MEMORY_MIB, MAX_P99, csv, meanwhile, start, upload};

const MEMBERS: usize = 3_000;
const BOOKINGS_OF_MEMBER: usize = 20;
const IMPORT: &str = "imports/members";
const REVIEW: &str = "imports/members?dry_run=true";
const MAX_IMPORT_TIME: Duration = Duration::from_secs(5);
const MAX_MEMBER_REVIEW_CPU_MS: f64 = 100.0;
/// Processor time is counted in ticks, so one review is too short to measure.
const MEMBER_REVIEWS: u32 = 50;

/// Members in teams of ten, who have had a plan since a day.
fn members(plan: &str, from: Date) -> Vec<u8> {
    csv("email,name,plan,plan_from,team", MEMBERS, |n| {
        format!("member{n}@example.org,Member {n},{plan},{from},Team {}", n / 10)
    })
}

/// Every desk on each of 150 days, from three months ago.
fn bookings(today: Date) -> Vec<u8> {
    csv("email,desk,start,end", MEMBERS * BOOKINGS_OF_MEMBER, |n| {
        let day = today - 90.days() + i64::try_from(n / DESKS).expect("it is small").days();
        format!("member{}@example.org,D-{},{day} 09:00,{day} 17:00", n % MEMBERS, n % DESKS)
    })
}

pub(super) async fn run() {
    let (cluster, person, mut cells) = start().await;
    let node = cluster.leader().await;
    let today = TimeZone::UTC.to_datetime(Timestamp::now()).date();
    for (name, days) in [("Flex", 10), ("Lite", 2)] {
        let allowances = json!([{"unit": "days", "amount": days, "overage": true}]);
        let plan = json!({"name": name, "allowances": allowances});
        assert_eq!(cluster.post(node, "/admin/plans", OPERATOR, &plan).await.status, 201);
    }

    println!("| {MEMBERS} members | seconds | more memory, MiB | p99 of other bookings, ms |");
    println!("|---|---|---|---|");
    let mut measure = async |what: &str, path: &str, file: Vec<u8>| {
        let work = upload(&cluster, node, Method::POST, path, file);
        let (done, p99) = meanwhile((&cluster, node, &person), &mut cells, work).await;
        assert_eq!(done.body["problems"], json!([]), "{what}: {}", done.status);
        if path == REVIEW {
            let lines = done.body["review"]["months"][0]["after"].as_array().map_or(0, Vec::len);
            assert!(lines >= MEMBERS, "{what}: {lines} lines");
        }

        let seconds = done.time.as_secs_f64();
        println!("| {what} | {seconds:.1} | {} | {} |", done.memory_mib, p99.as_millis());
        done.time < MAX_IMPORT_TIME && done.memory_mib < MAX_MEMORY_MIB && p99 < MAX_P99
    };

    let veterans = members("Flex", today - 5.years());
    let mut are_kept = measure("review: new, who began years ago", REVIEW, veterans).await;

    let first_file = members("Flex", today - 90.days());
    are_kept &= measure("review: new, who began 90 days ago", REVIEW, first_file.clone()).await;
    are_kept &= measure("import of those", IMPORT, first_file).await;

    let path = "imports/bookings?space=house";
    let booked = upload(&cluster, node, Method::POST, path, bookings(today)).await;
    assert_eq!(booked.body["problems"], json!([]));

    let second_file = members("Lite", today);
    are_kept &= measure("review: another plan for all", REVIEW, second_file.clone()).await;
    are_kept &= measure("import of that", IMPORT, second_file).await;

    let cpu_ms = member_review_cpu_ms(&cluster, node, today).await;
    println!("\nOne member's pause: {cpu_ms:.1} ms of processor time");
    assert!(are_kept && cpu_ms < MAX_MEMBER_REVIEW_CPU_MS, "a bound was missed");
}

async fn member_review_cpu_ms(cluster: &Cluster, node: u64, today: Date) -> f64 {
    let until = today + 60.days();
    let pause =
        json!({"from": today.to_string(), "until": until.to_string(), "cancel_bookings": true});

    let before_ms = cluster.cpu_ms(node);
    for n in 0..MEMBER_REVIEWS {
        let path = format!("/admin/users/member{n}@example.org/membership/pause?dry_run=true");
        let review = cluster.post(node, &path, OPERATOR, &pause).await.body;

        // Today's booking stays if it has begun.
        let bookings = review["bookings"].as_array().expect("bookings");
        assert!(bookings.iter().any(|booking| booking["effect"] == "cancelled"), "{review}");
    }
    (cluster.cpu_ms(node) - before_ms) / f64::from(MEMBER_REVIEWS)
}
