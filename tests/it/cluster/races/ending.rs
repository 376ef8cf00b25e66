//! A desk changes hands within its slot through all nodes, while the leader is killed.
//!
//! The history checker judges what the clients saw.

use std::{
    assert_matches,
    sync::atomic::{AtomicU64, Ordering},
    time::Duration,
};

use futures_util::future::{join_all, join3};
use jiff::Timestamp;
use mesto_testing::{
    api::Person,
    checker::{
        self, BUDGET, Verdict,
        history::{Action, Answer, BookingView, History, Id, Outcome, Record, Refusal},
    },
};
use parking_lot::Mutex;
use reqwest::Method;
use serde_json::{Value, json};

use super::{
    processes::{Cluster, OPERATOR},
    running_bookings::slots_of_a_day,
};

const ROUNDS: u64 = 4;
/// The name of the running slot in the history.
const TODAY: u64 = 0;
const PAUSE: Duration = Duration::from_millis(10);

/// The requests about one desk in its running slot.
struct Race {
    desk: Id,
    starts_at: String,
    ticks: AtomicU64,
    history: Mutex<History>,
    /// The person who got the desk in this round, and their booking.
    winner: Mutex<Option<(usize, Id)>>,
}

impl Race {
    fn tick(&self) -> u64 {
        self.ticks.fetch_add(1, Ordering::SeqCst)
    }

    /// Sends a write through one node after another, under one key, until it is decided.
    async fn decide(
        &self,
        cluster: &Cluster,
        first_node: u64,
        person: &Person,
        action: Action,
    ) -> Outcome {
        let (path, body) = match action.booking() {
            Some(booking) => (format!("/bookings/{booking}/end"), json!({"at_once": true})),
            None => {
                ("/bookings".to_owned(), json!({"desk": &*self.desk, "starts_at": self.starts_at}))
            }
        };
        let token = Some(person.token.as_str());
        let key = action.key().map(|key| &**key);

        let call = self.tick();
        for attempt in 0..3_000 {
            let node = (first_node + attempt) % 3 + 1;
            let sent = cluster.call(node, Method::POST, &path, token, key, Some(&body)).await;
            let Some(response) = sent.ok().filter(|sent| !sent.status.is_server_error()) else {
                tokio::time::sleep(PAUSE).await;
                continue;
            };

            let outcome = if response.status.is_success() {
                Outcome::Booking(self.view(&response.body))
            } else {
                assert_eq!(response.code(), "slot_taken", "{response:?}");
                Outcome::Refused(Refusal::SlotTaken(vec![TODAY]))
            };
            let index = response.body["index"].as_u64();
            let answer = Some(Answer { at: self.tick(), index, outcome: outcome.clone() });
            let record = Record { client: first_node, call, min_index: None, action, answer };
            self.history.lock().records.push(record);
            return outcome;
        }
        panic!("{path} was never decided");
    }

    fn view(&self, booking: &Value) -> BookingView {
        BookingView {
            booking: booking["id"].as_str().expect("an id").into(),
            desk: self.desk.clone(),
            slots: vec![TODAY],
            active: booking["status"] == "active",
            version: booking["version"].as_u64().expect("a version"),
        }
    }

    fn key(&self) -> Option<Id> {
        Some(format!("key-{}", self.tick()).into())
    }

    /// Asks for the desk again and again, until somebody has it.
    async fn compete(&self, cluster: &Cluster, people: &[Person], number: usize) {
        let person = &people[number];
        for _ in 0..1_000 {
            if self.winner.lock().is_some() {
                return;
            }

            let user = person.id.as_str().into();
            let desk = self.desk.clone();
            let action = Action::Create { user, desk, slots: vec![TODAY], key: self.key() };
            let outcome = self.decide(cluster, number as u64, person, action).await;
            if let Outcome::Booking(view) = outcome {
                let other = self.winner.lock().replace((number, view.booking));
                assert_eq!(other, None, "two people have got the desk");
            }
            tokio::time::sleep(PAUSE).await;
        }
        panic!("the desk never became free");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_desk_that_is_given_back_has_one_winner_while_the_leader_is_killed() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let people = cluster.people("racer", 4).await;
    let cells = cluster.cells("house", 0, &people[0].token).await;
    let [starts_at, ..] = slots_of_a_day(&cluster).await;
    let race = Race {
        desk: cells[0].desk.as_str().into(),
        starts_at,
        ticks: AtomicU64::default(),
        history: Mutex::default(),
        winner: Mutex::default(),
    };
    race.compete(&cluster, &people, 0).await;

    for round in 0..ROUNDS {
        // A booking has its desk for a second at least.
        tokio::time::sleep(Duration::from_secs(1)).await;
        let (owner, booking) = race.winner.lock().take().expect("a winner");
        let leader = cluster.leader().await;
        let pid = cluster.pid(leader);

        let user = people[owner].id.as_str().into();
        let end = Action::Cancel { user, booking, key: race.key() };
        let rivals = (0..people.len()).filter(|number| *number != owner);
        let kill = async {
            tokio::time::sleep(Duration::from_millis(8 * round)).await;
            Cluster::kill_pid(pid);
        };
        join3(
            race.decide(&cluster, round, &people[owner], end),
            join_all(rivals.map(|number| race.compete(&cluster, &people, number))),
            kill,
        )
        .await;

        cluster.reap(leader);
        cluster.spawn(leader);
        cluster.ready().await;
    }

    let verdict = checker::check(&race.history.lock(), BUDGET);
    assert_matches!(verdict, Verdict::Linearizable { .. });

    // Each booking begins where the one before it ended.
    for node in cluster.ids() {
        let all = cluster.get(node, "/admin/bookings", OPERATOR).await.body["items"].take();
        let time = |value: &Value| value.as_str()?.parse::<Timestamp>().ok();
        let span = |booking: &Value| time(&booking["starts_at"]).zip(time(&booking["ends_at"]));
        let mut spans = Vec::from_iter(all.as_array().into_iter().flatten().filter_map(span));
        spans.sort();
        assert_eq!(spans.len() as u64, ROUNDS + 1, "{all}");
        assert!(spans.windows(2).all(|pair| pair[0].1 == pair[1].0), "{spans:?}");
    }
    cluster.converge().await;
}
