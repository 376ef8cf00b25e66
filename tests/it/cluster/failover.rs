//! Tests of failover: nodes are killed, stopped and paused while clients book.
//!
//! They count bookings and measure no time. The pause in service is bounded in simulated time by
//! `raft/src/tests/`, and for real nodes by `benches/failover.rs`.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::join_all;
use tokio::sync::Barrier;

use super::api::{Cell, Person};
use super::processes::Cluster;

/// Between an answer and the next booking of a stream. With it the slots of `DAYS` last for many
/// seconds, however quick bookings are.
const PAUSE: Duration = Duration::from_millis(2);
const DAYS: i64 = 170;

/// How many bookings a stream makes before its leader is signalled, and after that has ended.
const ENOUGH: usize = 50;

/// Ends a leader's process while streams of bookings run.
struct Outage<'a> {
    cluster: &'a Cluster,
    leader: u64,
    /// Passed when every stream has booked enough.
    under_way: Barrier,
}

impl<'a> Outage<'a> {
    fn new(cluster: &'a Cluster, leader: u64, streams: usize) -> Self {
        Self { cluster, leader, under_way: Barrier::new(streams + 1) }
    }

    async fn signal_leader(&self, signal: &str) {
        self.under_way.wait().await;
        // So that the signal meets the next requests in flight.
        tokio::time::sleep(10 * PAUSE).await;
        Cluster::signal_pid(self.cluster.pid(self.leader), signal);
    }

    /// Books one cell after another until well after the leader's end, each at node `first` if that
    /// answers. Returns the ids and starts of the acknowledged bookings.
    async fn book(&self, person: &Person, cells: &[Cell], first: u64) -> Vec<(String, String)> {
        let mut acknowledged = Vec::new();
        let mut since_end = 0;
        for cell in cells {
            let key = format!("{}-{}", person.email, cell.starts_at);
            let response = self.cluster.book_surely(person, cell, &key, first).await;
            assert_eq!(
                response.status, 201,
                "a careful client is never told that it conflicts with itself: {response:?}"
            );
            let id = response.body["id"].as_str().expect("an id").to_owned();
            acknowledged.push((id, cell.starts_at.clone()));

            if acknowledged.len() == ENOUGH {
                self.under_way.wait().await;
            }

            // A slow shutdown must not use up the cells.
            let has_ended = async || self.cluster.exit_status(self.leader).is_some();
            if cells.len() - acknowledged.len() == ENOUGH {
                self.cluster.until("the leader ends", has_ended).await;
            }
            if has_ended().await {
                since_end += 1;
            }
            if since_end == ENOUGH {
                return acknowledged;
            }
            tokio::time::sleep(PAUSE).await;
        }
        panic!("the cells were used up before the leader had ended");
    }
}

/// Returns the free cells of each desk in a space, day after day.
async fn cells_of_desks(cluster: &Cluster, slug: &str, person: &Person) -> Vec<Vec<Cell>> {
    let mut desks: BTreeMap<String, Vec<Cell>> = BTreeMap::new();
    for day in 1..=DAYS {
        for cell in cluster.cells(slug, day, &person.token).await {
            desks.entry(cell.desk.clone()).or_default().push(cell);
        }
    }
    desks.into_values().collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn bookings_go_on_while_leaders_are_killed_and_none_is_lost_or_doubled() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 2).await;
    let people = cluster.people("steady", 2).await;
    let cells = cells_of_desks(&cluster, "house", &people[0]).await;
    let mut all: Vec<Vec<(String, String)>> = vec![Vec::new(); people.len()];

    for _ in 0..4 {
        let leader = cluster.leader().await;
        let through = cluster.ids().into_iter().filter(|id| *id != leader).collect::<Vec<_>>();
        let outage = Outage::new(&cluster, leader, people.len());
        let streams = people.iter().enumerate().map(|(number, person)| {
            let free = &cells[number][all[number].len()..];
            outage.book(person, free, through[number])
        });
        let (booked, ()) = tokio::join!(join_all(streams), outage.signal_leader("KILL"));
        for (acknowledged, booked) in all.iter_mut().zip(booked) {
            acknowledged.extend(booked);
        }

        cluster.reap(leader);
        cluster.spawn(leader);
        cluster.ready().await;
    }

    for (person, acknowledged) in people.iter().zip(&all) {
        let active = cluster.active(1, person).await;
        let held: Vec<&str> = active.iter().filter_map(|booking| booking["id"].as_str()).collect();
        assert_eq!(held.len(), acknowledged.len(), "as many bookings as acknowledgements");
        for (id, starts_at) in acknowledged {
            assert!(
                held.contains(&id.as_str()),
                "the booking at {starts_at} was acknowledged and is lost"
            );
        }
    }
    cluster.converge().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_stopped_leader_hands_over_and_no_careful_client_notices() {
    // So that no election comes by itself while the leader stops.
    let slow = "election_min_ms = 4_000\nelection_max_ms = 5_000\nquorum_loss_probe_ms = 10_000";
    let mut cluster = Cluster::start(slow).await;
    cluster.space("house", 1).await;
    let person = cluster.person("steady").await;
    let cells = cells_of_desks(&cluster, "house", &person).await.remove(0);
    let leader = cluster.leader().await;
    let through = cluster.ids().into_iter().find(|id| *id != leader).expect("a follower");
    let logged_before = cluster.logged(leader).len();

    let outage = Outage::new(&cluster, leader, 1);
    let (acknowledged, ()) =
        tokio::join!(outage.book(&person, &cells, leader), outage.signal_leader("TERM"));
    assert_eq!(cluster.active(through, &person).await.len(), acknowledged.len());

    // Only a leader that hands over sees its successor.
    let logged = cluster.logged(leader).split_off(logged_before);
    assert!(logged.contains("a leader was elected"), "no handover:\n{logged}");
    assert!(cluster.reap(leader).success(), "a clean end:\n{logged}");

    cluster.leader_but(Some(leader)).await;
    cluster.spawn(leader);
    cluster.ready().await;
    cluster.converge().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_is_told_to_stop_logs_no_error() {
    let mut cluster = Cluster::start("").await;
    for _ in 0..3 {
        for id in cluster.ids() {
            cluster.terminate(id);
            let logged = cluster.logged(id);
            assert!(!logged.contains("ERROR"), "node {id}:\n{logged}");
            cluster.spawn(id);
            cluster.ready().await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_is_told_to_stop_as_soon_as_it_is_up_ends_well() {
    let mut cluster = Cluster::start("").await;
    for _ in 0..5 {
        cluster.terminate(3);
        cluster.spawn(3);
        let address = cluster.address(3);
        cluster
            .until("it listens", async || tokio::net::TcpStream::connect(&address).await.is_ok())
            .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_node_alone_does_not_serve_and_says_so() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let anna = cluster.person("anna").await;
    let cells = cluster.cells("house", 1, &anna.token).await;
    let leader = cluster.leader().await;
    for id in cluster.ids() {
        if id != leader {
            cluster.kill(id);
        }
    }
    let status = |path: &'static str| {
        let request = cluster.http.get(cluster.url(leader, path)).bearer_auth(&anna.token);
        async { request.send().await.expect("a response").status().as_u16() }
    };
    cluster.until("it is not ready", || async { status("/readyz").await == 503 }).await;
    assert_eq!(status("/livez").await, 200);
    assert_eq!(status("/api/v1/spaces?consistency=local").await, 200);
    assert_eq!(status("/api/v1/spaces?consistency=local&max_staleness_ms=1").await, 503);
    assert_eq!(status("/api/v1/spaces").await, 503);
    let written = cluster.book(leader, &anna, &cells[0], Some("alone")).await.expect("a response");
    assert_eq!(written.status, 503, "{written:?}");
    let outcome = written.body["outcome"].as_str().expect("an outcome");
    assert!(["not_applied", "unknown"].contains(&outcome), "{written:?}");
    for id in cluster.ids() {
        if id != leader {
            cluster.spawn(id);
        }
    }
    cluster.ready().await;
    let settled = cluster.book_surely(&anna, &cells[0], "alone", leader).await;
    assert_eq!(settled.status, 201, "{settled:?}");
    assert_eq!(cluster.active(leader, &anna).await.len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_leader_that_slept_wakes_up_as_a_follower_and_answers_nothing_stale() {
    let cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let anna = cluster.person("anna").await;
    let cells = cluster.cells("house", 1, &anna.token).await;
    let leader = cluster.leader().await;
    let others: Vec<u64> = cluster.ids().into_iter().filter(|id| *id != leader).collect();
    cluster.pause(leader, true);
    // The others must notice by themselves; the client goes to one of them.
    cluster
        .until("the others elect a leader and book", || async {
            cluster
                .book(others[0], &anna, &cells[0], Some("while-asleep"))
                .await
                .is_ok_and(|it| it.status == 201)
        })
        .await;
    // A read that reached the sleeper before it slept is answered after it woke: it must see the
    // booking.
    let asked = cluster.get(leader, "/bookings?status=active", &anna.token);
    let wake = async {
        tokio::time::sleep(Duration::from_millis(200)).await;
        cluster.pause(leader, false);
    };
    let (seen, ()) = tokio::join!(asked, wake);
    let count = seen.body["items"].as_array().map_or(0, Vec::len);
    assert!(seen.status == 503 || count == 1, "a stale read was answered: {seen:?}");
    cluster.leader_but(Some(leader)).await;
    cluster.ready().await;
    cluster.converge().await;

    // On a busy machine, leadership may change once more, and a read meanwhile gets 503.
    let is_served = || async {
        let page = cluster.get(leader, "/bookings?status=active", &anna.token).await;
        let count = page.body["items"].as_array().map(Vec::len);
        assert!(page.status == 503 || count == Some(1), "a stale read was answered: {page:?}");
        page.status == 200
    };
    cluster.until("the sleeper serves reads again", is_served).await;
}
