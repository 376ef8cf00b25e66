//! A month is closed on three nodes, while the leader is killed.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::{join, join4};
use jiff::{SignedDuration, Timestamp, ToSpan, civil::Date, tz::TimeZone};
use reqwest::Method;
use serde_json::{Value, json};

use super::processes::{Cluster, OPERATOR};

/// Enough for a month to take several steps.
const MEMBERS: usize = 300;
const ROUNDS: i64 = 4;

/// Repeats a write through one node after another, from `first` on, until it has succeeded.
async fn surely(
    cluster: &Cluster,
    first: u64,
    path: &str,
    key: &str,
    body: Option<Value>,
) -> Value {
    for attempt in 0..600 {
        let sent = cluster.call(
            (first + attempt) % 3 + 1,
            Method::POST,
            path,
            Some(OPERATOR),
            Some(key),
            body.as_ref(),
        );
        match sent.await {
            Ok(response) if response.status.is_success() => return response.body,
            Ok(response) => assert!(response.status.is_server_error(), "{path}: {response:?}"),
            Err(_) => {}
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    panic!("{path} never succeeded");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_waiver_and_an_import_that_race_with_closing_are_each_counted_once() {
    let mut cluster = Cluster::start("").await;
    let desk = cluster.try_space("house", 1).await.expect("a space").remove(0);
    let file = String::from_iter((0..MEMBERS).map(|it| format!("m{it}@example.org\n")));
    let import = cluster.endpoint(1).request(
        Method::POST,
        "/admin/imports/members",
        Some(OPERATOR),
        None,
        None,
    );
    let imported =
        import.header("content-type", "text/csv").body(format!("email\n{file}")).send().await;
    assert_eq!(imported.expect("a response").status(), 200);
    let created =
        cluster.get(1, "/admin/users/m0@example.org", OPERATOR).await.body["created_at"].take();
    let now: Timestamp = created.as_str().expect("a time").parse().expect("a time");
    let first_of = |round: i64| {
        (now.to_zoned_datetime(TimeZone::UTC)
            .first_of_month()
            .expect("a date")
            .start_of_day()
            .expect("a time")
            - (ROUNDS + 1 - round).months())
        .timestamp()
    };
    let month_of = |round| first_of(round).strftime("%Y-%m").to_string();

    for round in 0..ROUNDS {
        // The first member is stored before the race is decided, and the last one after it.
        let rows = |hours: [i64; 2]| {
            let row = |(member, hour)| json!({"user": format!("m{member}@example.org"), "desk": desk, "starts_at": (first_of(round) + SignedDuration::from_hours(hour)).to_string()});
            Some(
                json!({"space": "house", "bookings": Vec::from_iter([0, MEMBERS - 1].into_iter().zip(hours).map(row))}),
            )
        };
        surely(&cluster, 0, "/admin/bookings/import", &format!("before-{round}"), rows([1, 2]))
            .await;
        let newest = cluster.get(1, "/admin/bookings?limit=2", OPERATOR).await.body;
        let waived = newest["items"][usize::from(round % 2 == 0)]["id"].as_str().expect("an id");
        let leader = cluster.leader().await;
        let node = round.unsigned_abs();
        let pid = cluster.pid(leader);
        let keys = ["close", "waive", "import"].map(|it| format!("{it}-{round}"));
        let paths = [
            format!("/admin/statements/{}/close", month_of(round)),
            format!("/bookings/{waived}/waive"),
        ];
        let (closed, ..) = join4(
            surely(&cluster, node, &paths[0], &keys[0], None),
            surely(&cluster, node + 1, &paths[1], &keys[1], Some(json!({"reason": "Noise"}))),
            surely(&cluster, node + 2, "/admin/bookings/import", &keys[2], rows([3, 4])),
            async {
                tokio::time::sleep(Duration::from_millis(15 * node)).await;
                Cluster::kill_pid(pid);
            },
        )
        .await;
        cluster.reap(leader);
        cluster.spawn(leader);
        cluster.ready().await;

        let read = async |node, round| {
            cluster
                .get(node, &format!("/admin/statements/{}", month_of(round)), OPERATOR)
                .await
                .body
        };
        for node in cluster.ids() {
            assert_eq!(read(node, round).await, closed);
        }
        let next = read(leader, round + 1).await;
        let own =
            closed["lines"].as_array().expect("lines").iter().filter(|it| it["corrects"].is_null());
        let corrections = next["lines"].as_array().expect("lines").iter();
        let hours: i64 = own.chain(corrections).map(|it| it["used"].as_i64().expect("hours")).sum();
        assert_eq!(hours, 2 - 1 + 2, "{closed} {next}");
    }
}

/// Adds members who have had a plan with a fee since a day, and begins a sequence of numbers.
async fn add_paying_members(cluster: &Cluster, count: usize, since: Date) {
    surely(cluster, 0, "/admin/plans", "plan", Some(json!({"name": "Flex", "code": "FLEX"}))).await;
    for (method, path, body) in [
        (Method::PUT, "/admin/prices/FLEX", json!({"amount": "190"})),
        (Method::PATCH, "/admin/invoicing", json!({"fees_in_advance": true, "next_number": 1})),
    ] {
        let response = cluster.call(1, method, path, Some(OPERATOR), None, Some(&body)).await;
        assert_eq!(response.expect("a response").status, 200);
    }

    let rows: Vec<_> =
        (0..count).map(|number| format!("m{number}@example.org,Flex,{since}")).collect();
    let file = format!("email,plan,plan_from\n{}", rows.join("\n"));
    let import = cluster.endpoint(1).request(
        Method::POST,
        "/admin/imports/members",
        Some(OPERATOR),
        None,
        None,
    );
    let imported = import.header("content-type", "text/csv").body(file).send().await;
    assert_eq!(imported.expect("a response").status(), 200);
}

/// Waits until closing has numbered some invoices after `last`.
async fn numbering_has_begun(cluster: &Cluster, node: u64, last: u64) {
    for _ in 0..20_000 {
        let settings = cluster.get(node, "/admin/invoicing?consistency=local", OPERATOR).await.body;
        if settings["next_number"].as_u64() > Some(last + 1) {
            return;
        }
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    panic!("closing never began");
}

/// `MESTO_CLOSING_MEMBERS` chooses the number of members.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn invoice_numbers_survive_the_loss_of_the_leader() {
    let members = std::env::var("MESTO_CLOSING_MEMBERS")
        .map_or(640, |text| text.parse().expect("a valid value"));
    let mut cluster = Cluster::start("").await;
    let person = &cluster.people("first", 1).await[0];
    let now = cluster.get(1, "/me", &person.token).await.body["created_at"].take();
    let now: Timestamp = now.as_str().expect("a text").parse().expect("a valid value");
    let first = now.to_zoned_datetime(TimeZone::UTC).date().first_of_month() - 3.months();
    add_paying_members(&cluster, members, first).await;

    let mut numbers = BTreeMap::new();
    for round in 0..2 {
        let month = (first + round.months()).strftime("%Y-%m").to_string();
        let leader = cluster.leader().await;
        let path = format!("/admin/statements/{month}/close");
        let kill = async {
            numbering_has_begun(&cluster, leader, numbers.len() as u64).await;
            Cluster::kill_pid(cluster.pid(leader));
        };
        let (closed, ()) = join(surely(&cluster, leader, &path, &month, None), kill).await;
        cluster.reap(leader);
        cluster.spawn(leader);
        cluster.ready().await;

        for line in closed["lines"].as_array().expect("a list") {
            let number: usize =
                line["invoice_number"].as_str().expect("a text").parse().expect("a valid value");
            let invoice = (month.clone(), line["payer"].clone());
            assert_eq!(*numbers.entry(number).or_insert_with(|| invoice.clone()), invoice);
        }
    }

    assert!(numbers.into_keys().eq(1..=2 * members));
}
