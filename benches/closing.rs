//! Closing benchmark: the time to close a month, and the latency of other bookings meanwhile.
//!
//! Three nodes run as processes. Each member has a plan, a team and twelve days in each of three
//! past months, which are closed in turn through a follower, with fees in advance and numbers.
//! It fails if closing takes 2 s, if the 99th percentile of the bookings is 200 ms, or if a month's
//! draft invoices take 2 s or 100 MiB.
//!
//! ```text
//! cargo bench --bench closing -- --members 3000
//! ```

#![expect(clippy::print_stdout, reason = "a report is what this is for")]

use std::cell::Cell;
use std::fs;
use std::time::{Duration, Instant};

use futures_util::future::{join, join_all};
use jiff::civil::Date;
use jiff::{SignedDuration, Timestamp, ToSpan, tz::TimeZone};
use mesto_testing::api::Person;
use mesto_testing::processes::{Cluster, OPERATOR};
use reqwest::Method;
use serde_json::json;

const MAX_CLOSING: Duration = Duration::from_secs(2);
const MAX_P99: Duration = Duration::from_millis(200);
const MAX_EXPORT: Duration = Duration::from_secs(2);
const MAX_EXPORT_MIB: u64 = 100;
const MONTHS: i64 = 3;
const DAYS: usize = 12;
const DESKS: usize = 200;
const CLIENTS: usize = 8;

async fn add_members(cluster: &Cluster, members: usize, first: Date) {
    let allowances =
        json!([{"unit": "days", "amount": 10, "kinds": ["desk"], "overage": true, "code": "DAY"}]);
    let plan = json!({"name": "Flex", "code": "FLEX", "allowances": allowances});
    assert_eq!(cluster.post(1, "/admin/plans", OPERATOR, &plan).await.status, 201);
    for (code, amount) in [("FLEX", "190"), ("DAY", "25")] {
        let price = json!({"amount": amount});
        let path = format!("/admin/prices/{code}");
        let set = cluster.call(1, Method::PUT, &path, Some(OPERATOR), None, Some(&price)).await;
        assert_eq!(set.expect("a response").status, 200);
    }

    let settings = json!({"fees_in_advance": true, "prorate": true, "next_number": 1});
    let set =
        cluster.call(1, Method::PATCH, "/admin/invoicing", Some(OPERATOR), None, Some(&settings));
    assert_eq!(set.await.expect("a response").status, 200);

    // No fee is owed for the months before a member's first day.
    let row = |it| format!("m{it}@example.org,Member {it},Flex,Team {},{first},{first}\n", it / 10);
    let rows: String = (0..members).map(row).collect();
    let import = cluster.endpoint(1).request(
        Method::POST,
        "/admin/imports/members",
        Some(OPERATOR),
        None,
        None,
    );
    let import = import
        .header("content-type", "text/csv")
        .body(format!("email,name,plan,team,plan_from,team_from\n{rows}"));
    assert_eq!(import.send().await.expect("a response").status(), 200);
}

async fn fill_month(cluster: &Cluster, desks: &[String], members: usize, first: Timestamp) {
    let row = |number: usize| {
        let member = number / DAYS;
        let day = number % DAYS;
        let hour = i64::try_from((day * 2 + member / DESKS / 24) * 24 + member / DESKS % 24)
            .expect("an hour");
        json!({"user": format!("m{member}@example.org"), "desk": desks[member % DESKS], "starts_at": (first + SignedDuration::from_hours(hour)).to_string()})
    };
    for rows in Vec::from_iter((0..members * DAYS).map(row)).chunks(500) {
        let import = json!({"space": "house", "bookings": rows});
        let imported = cluster.post(1, "/admin/bookings/import", OPERATOR, &import).await;
        assert_eq!(imported.body["accepted"], rows.len(), "{imported:?}");
    }
}

/// Books one hour after another until `is_done`, and returns how long each took.
async fn keep_booking(
    cluster: &Cluster,
    person: &Person,
    desk: &str,
    next: &mut Timestamp,
    is_done: &Cell<bool>,
) -> Vec<Duration> {
    let mut times = Vec::new();
    while !is_done.get() {
        *next += SignedDuration::from_hours(1);
        let body = json!({"desk": desk, "starts_at": next.to_string()});
        let began = Instant::now();
        let booked =
            cluster.post(times.len() as u64 % 3 + 1, "/bookings", &person.token, &body).await;
        assert_eq!(booked.status, 201, "{booked:?}");
        times.push(began.elapsed());
    }
    times
}

fn status_kib(pid: u32, name: &str) -> u64 {
    let text = fs::read_to_string(format!("/proc/{pid}/status")).expect("it runs");
    let line = text.lines().find_map(|line| line.strip_prefix(name));
    line.and_then(|line| line.split_whitespace().next()?.parse().ok()).expect("a size")
}

/// Exports a month's invoices. Returns the time, and by how many MiB the node grew.
async fn export_invoices(cluster: &Cluster, node: u64, month: &str) -> (Duration, u64) {
    let pid = cluster.pid(node);
    // This sets the process's peak back to its present size.
    fs::write(format!("/proc/{pid}/clear_refs"), "5").expect("it is our own child");
    let before_kib = status_kib(pid, "VmRSS:");

    let began = Instant::now();
    let path = format!("/admin/exports/invoices?month={month}&program=xero");
    let request = cluster.endpoint(node).request(Method::GET, &path, Some(OPERATOR), None, None);
    let file = request.send().await.expect("a response").text().await.expect("a file");
    let took = began.elapsed();

    assert!(file.contains(",2,25.00,"), "the file has no overage");
    (took, status_kib(pid, "VmHWM:").saturating_sub(before_kib) / 1_024)
}

async fn run(members: usize) {
    let cluster = Cluster::start("").await;
    let desks = cluster.try_space("house", DESKS).await.expect("a space");
    let people = cluster.people("booker", CLIENTS).await;
    let me = cluster.get(1, "/me", &people[0].token).await.body;
    let now: Timestamp = me["created_at"].as_str().expect("a time").parse().expect("a time");
    let today = now.to_zoned_datetime(TimeZone::UTC).start_of_day().expect("a time");
    let first_of = |ago: i64| (today.first_of_month().expect("a date") - ago.months()).timestamp();
    add_members(&cluster, members, today.date().first_of_month() - MONTHS.months()).await;
    for ago in (1..=MONTHS).rev() {
        fill_month(&cluster, &desks, members, first_of(ago)).await;
    }
    let mut hours = [(&today + 2.days()).timestamp(); CLIENTS];
    println!("| lines | closing, ms | bookings meanwhile | their p99, ms | invoices, ms | MiB |");
    println!("|---|---|---|---|---|---|");
    for ago in (1..=MONTHS).rev() {
        let follower = cluster.leader().await % 3 + 1;
        let is_done = Cell::new(false);
        let month = first_of(ago).strftime("%Y-%m").to_string();
        let path = format!("/admin/statements/{month}/close");
        let close = async {
            let began = Instant::now();
            let closed =
                cluster.call(follower, Method::POST, &path, Some(OPERATOR), None, None).await;
            is_done.set(true);
            (closed.expect("a response").body, began.elapsed())
        };
        let clients = people.iter().zip(&desks).zip(&mut hours);
        let load = clients
            .map(|((person, desk), next)| keep_booking(&cluster, person, desk, next, &is_done));
        let ((closed, took), times) = join(close, join_all(load)).await;
        let mut times = times.concat();
        times.sort_unstable();
        let lines = closed["lines"].as_array().expect("lines").len();
        let p99 = times[times.len() * 99 / 100];
        let (export, mib) = export_invoices(&cluster, follower, &month).await;
        let [closing_ms, p99_ms, export_ms] = [took, p99, export].map(|time| time.as_millis());
        println!("| {lines} | {closing_ms} | {} | {p99_ms} | {export_ms} | {mib} |", times.len());
        assert!(lines >= 2 * members, "the month is not complete");
        assert!(took < MAX_CLOSING && p99 < MAX_P99, "closing is too slow");
        assert!(export < MAX_EXPORT && mib < MAX_EXPORT_MIB, "the invoices cost too much");
    }
}

fn main() {
    let mut words = std::env::args().skip_while(|word| word != "--members");
    // Among all benchmarks it has nothing to say.
    let Some(members) = words.nth(1) else { return };
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(Box::pin(run(members.parse().expect("--members takes a number"))));
}
