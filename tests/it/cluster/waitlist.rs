//! Waitlist promotion under failover.
//!
//! 200 users wait for a desk that is cancelled 50 times while leaders die.

use std::time::Duration;

use futures_util::stream::{StreamExt as _, iter};
use reqwest::Method;
use serde_json::{Value, json};

use super::api::Person;
use super::processes::{Cluster, OPERATOR};

/// How many wait, and how often the desk is given up.
const WAITING: usize = 200;
const CANCELLATIONS: usize = 50;

/// Retries a write under one key, on one node after another, until its outcome is known.
async fn surely(cluster: &Cluster, person: &Person, path: &str, key: &str, body: &Value) -> Value {
    for attempt in 0..200u64 {
        let node = cluster.ids()[usize::try_from(attempt % 3).expect("a small number")];
        let token = Some(person.token.as_str());
        let call = cluster.call(node, Method::POST, path, token, Some(key), Some(body));
        if let Ok(response) = call.await
            && !response.status.is_server_error()
        {
            assert!(response.status.is_success(), "{path}: {response:?}");
            return response.body;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("nobody answered {path}");
}

/// Returns the id of the person's only active booking. Returns `None` if there is none, or while
/// the cluster has no leader.
async fn booking_of(cluster: &Cluster, node: u64, person: &Person) -> Option<String> {
    let path = "/bookings?status=active";
    let token = Some(person.token.as_str());
    let list = cluster.call(node, Method::GET, path, token, None, None);
    let list = list.await.ok()?;
    let bookings = list.body["items"].as_array()?;
    assert!(bookings.len() <= 1, "{bookings:?}");
    let id = bookings.first()?["id"].as_str();
    Some(id.expect("an id").to_owned())
}

/// The entries of the waiting list that were served, in the order of the ledger.
async fn promoted(cluster: &Cluster) -> Vec<String> {
    let mut promoted = Vec::new();
    let mut cursor = String::new();
    loop {
        let path = format!("/admin/audit?kind=promoted&limit=100{cursor}");
        let page = cluster.get(1, &path, OPERATOR).await;
        assert_eq!(page.status, 200, "{page:?}");
        for record in page.body["items"].as_array().expect("items") {
            let at = (record["index"].as_u64(), record["ordinal"].as_u64());
            let wait = record["what"]["wait"].as_str().expect("an entry").to_owned();
            promoted.push((at, wait));
        }
        match page.body["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    promoted.sort();
    promoted.into_iter().map(|(_, wait)| wait).collect()
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn two_hundred_wait_for_one_desk_that_is_given_up_fifty_times_while_leaders_die() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    // Hashing a password takes its time, so they register in groups.
    let mut people = Vec::new();
    while people.len() <= WAITING {
        let some = 20.min(WAITING + 1 - people.len());
        let prefix = format!("queue-{}", people.len());
        people.extend(cluster.people(&prefix, some).await);
    }
    let cell = cluster.cells("house", 2, &people[0].token).await[0].clone();
    let first = cluster.book(1, &people[0], &cell, None).await.expect("a response");
    assert_eq!(first.status, 201, "{first:?}");
    let wish = json!({"space": "house", "desk": cell.desk, "starts_at": cell.starts_at});
    // One after the other, so that the order is known.
    let mut queue = Vec::new();
    for (number, person) in people.iter().enumerate().skip(1) {
        let key = format!("join-{number}");
        let wait = surely(&cluster, person, "/waitlist", &key, &wish).await;
        assert_eq!(wait["position"], number, "{wait}");
        queue.push(wait["id"].as_str().expect("an id").to_owned());
    }

    for round in 0..5 {
        let leader = cluster.leader().await;
        let pid = cluster.pid(leader);
        let shared = &cluster;
        let killer = async {
            tokio::time::sleep(Duration::from_millis(150)).await;
            Cluster::kill_pid(pid);
        };
        let giving_up = async {
            let from = round * CANCELLATIONS / 5;
            let to = (round + 1) * CANCELLATIONS / 5;
            for (turn, person) in people.iter().enumerate().take(to).skip(from) {
                let key = format!("cancel-{turn}");
                let node = shared.ids().into_iter().find(|id| *id != leader);
                let node = node.expect("three nodes");
                let mut booking = None;
                for _ in 0..600 {
                    booking = booking_of(shared, node, person).await;
                    if booking.is_some() {
                        break;
                    }
                    tokio::time::sleep(Duration::from_millis(50)).await;
                }
                let id = booking.expect("it is their turn");
                let path = format!("/bookings/{id}/cancel");
                let cancelled = surely(shared, person, &path, &key, &json!({})).await;
                assert_eq!(cancelled["status"], "cancelled", "{cancelled}");
            }
        };
        tokio::join!(killer, giving_up);
        cluster.reap(leader);
        cluster.spawn(leader);
        cluster.ready().await;
    }
    cluster.converge().await;

    // Those who came first had it one after the other and once each; the next has it; the others
    // wait on.
    let shared = &cluster;
    let ends: Vec<(usize, usize, usize)> = iter(people.iter().enumerate())
        .map(|(number, person)| async move {
            let list = |path: &'static str| shared.get(1, path, &person.token);
            let (all, waits) = tokio::join!(list("/bookings"), list("/waitlist"));
            let count = |body: &Value| body["items"].as_array().expect("items").len();
            (number, count(&all.body), count(&waits.body))
        })
        .buffered(8)
        .collect()
        .await;
    for (number, bookings, waits) in ends {
        let promoted = number <= CANCELLATIONS;
        let expected = if promoted { (1, 0) } else { (0, 1) };
        assert_eq!((bookings, waits), expected, "number {number} in the queue");
    }
    let holder = booking_of(&cluster, 1, &people[CANCELLATIONS]).await;
    assert!(holder.is_some(), "the fifty-first has it");
    // One record each, in the order in which they came.
    assert_eq!(promoted(&cluster).await, queue[..CANCELLATIONS]);
}
