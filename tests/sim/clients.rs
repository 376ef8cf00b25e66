//! Simulated clients that book, move, cancel, read, and sign in and out, on any node, with retries.
//!
//! All clients share a few users, desks and slots, so that nearly every write competes with
//! another.

mod accounts;
mod admin;
mod annex;
mod begun_day;
mod bookings;
pub(crate) mod check_in;
mod config;
mod customers;
mod groups;
mod guests;
mod identity;
mod images;
mod imports;
mod invoices;
mod leaving;
mod maintenance;
mod meetings;
pub(crate) mod memberships;
mod placement;
mod prices;
mod removal;
mod requests;
mod responses;
pub(crate) mod retention;
mod rotation;
pub(crate) mod rules;
mod sso;
pub(crate) mod state;
mod statements;
mod teams;
mod tour;
mod waitlist;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use mesto_raft::NodeId;
use serde_json::{Value, json};

use self::responses::{instant, instant_ms, view};
use crate::checker::history::Id;
use crate::clients::state::Clients;
use crate::http::Response;
use crate::rng::Rng;

pub(crate) const SPACE: &str = "nevsky";
/// The day that clients fight for, and its first slot, in hours since the epoch.
pub(crate) const DAY: &str = "2026-03-05";
pub(crate) const FIRST_SLOT: u64 = 492_416;
/// How long a patient client waits for an answer, in milliseconds.
const PATIENCE_MS: u64 = 7_000;
const TRIES: u64 = 6;

/// How long the one who looks back waits before it asks again.
const ASK_AGAIN: Duration = Duration::from_millis(50);

/// The password of a user, at first.
fn password(user: u64) -> String {
    format!("password of user {user}")
}

pub(crate) fn email(user: u64) -> String {
    format!("u{user}@example.com")
}

/// A user's name in histories.
pub(crate) fn user_name(user: u64) -> Id {
    Id::from(format!("u{user}"))
}

pub(crate) struct Client {
    number: u64,
    clients: Arc<Clients>,
    rng: Rng,
    keys: u64,
    node: NodeId,
    sessions: BTreeMap<u64, Session>,
    /// The highest index of any answer that it got.
    seen_index: u64,
}

#[derive(Clone)]
struct Session {
    access: String,
    refresh: String,
}

/// How a request ended for who made it.
enum Ended {
    /// It was answered, and that settles it.
    Answered(Arc<Response>),
    /// The outcome is unknown, or nothing was done and the client has given up.
    Open,
}

impl Client {
    pub(crate) fn new(clients: &Arc<Clients>, number: u64) -> Self {
        let mut rng = Rng::new(clients.plan.seed, &format!("client {number}"));
        let node = *rng.pick(&clients.nodes.lock());
        Self {
            number,
            clients: Arc::clone(clients),
            rng,
            keys: 0,
            node,
            sessions: BTreeMap::new(),
            seen_index: 0,
        }
    }

    pub(crate) async fn run(mut self) {
        while !self.clients.is_closing() {
            let think_ms = self.rng.between(0, 2 * self.clients.plan.load.think_ms);
            tokio::time::sleep(Duration::from_millis(think_ms)).await;
            if self.rng.chance(0.1) {
                self.switch();
            }
            if self.rng.chance(self.clients.plan.load.check_in) {
                if self.rng.chance(0.5) {
                    self.use_check_in_hall().await;
                } else {
                    self.use_waitlist().await;
                }
                continue;
            }
            match self.rng.below(100) {
                0..23 => self.create().await,
                23 => self.change_config().await.unwrap_or(()),
                24..28 => self.group_or_series().await,
                28..39 => self.cancel().await,
                39..48 => self.move_booking().await,
                48..54 => self.look_around().await,
                54..56 => {
                    let is_booked = self.rng.chance(0.7);
                    self.remove_a_private_space(is_booked).await;
                }
                56..58 => self.use_memberships().await,
                58..65 => self.use_rules_hall().await,
                65..69 => self.use_check_in_hall().await,
                69..73 => self.use_waitlist().await,
                73..78 => self.list().await,
                78..86 => self.look_at_one().await,
                86..93 => {
                    let story = self.rng.below(accounts::STORIES);
                    self.account(story).await;
                }
                93..96 => {
                    let story = self.rng.below(maintenance::STORIES);
                    self.maintenance(story).await;
                }
                _ => self.administer().await,
            }
        }
        *self.clients.left.lock() += 1;
    }

    /// After the fault phase is over: asks everything once more until it is answered, so that what
    /// was lost shows.
    pub(crate) async fn final_reads(mut self) {
        for _ in 0..3 {
            while !self.availability(false, None).await {
                self.ask_elsewhere().await;
            }
        }
        for user in 0..self.clients.plan.load.users {
            while !self.bookings_of(user, false, None).await {
                self.ask_elsewhere().await;
            }
        }
        let known = self.clients.bookings.lock().clone();
        for (user, booking) in known {
            while !self.booking_of(user, booking.clone(), false).await {
                self.ask_elsewhere().await;
            }
        }
    }

    /// A node whose disk is lost may never answer.
    async fn ask_elsewhere(&mut self) {
        self.switch();
        tokio::time::sleep(ASK_AGAIN).await;
    }

    fn switch(&mut self) {
        self.node = *self.rng.pick(&self.clients.nodes.lock());
    }

    fn key(&mut self) -> Id {
        self.keys += 1;
        Id::from(format!("c{}-{}", self.number, self.keys))
    }

    fn user(&mut self) -> u64 {
        self.rng.below(self.clients.plan.load.users)
    }

    fn patience_ms(&mut self) -> u64 {
        if self.rng.chance(self.clients.plan.load.impatience) {
            self.rng.between(5, 400)
        } else {
            self.clients.plan.load.patience_ms
        }
    }

    fn wanted(&mut self) -> (Id, Vec<u64>) {
        let desk = self.rng.pick(&self.clients.desks.lock()).clone();
        let all = self.clients.plan.load.slots;
        let first = self.rng.below(all);
        let length = self.rng.between(1, 3).min(all - first);
        let slots = (0..length).map(|number| FIRST_SLOT + first + number).collect();
        (desk, slots)
    }
}

/// The one space: a hall with `desks` desks, and one with rules.
pub(crate) fn space_document(desks: u64, days_ahead: u64) -> Value {
    let day = json!([["08:00", "22:00"]]);
    let desks: Vec<Value> = (0..desks)
        .map(|number| json!({"label": format!("A-{number}"), "x": 10 + number, "y": 10}))
        .collect();
    json!({
        "slug": SPACE, "name": "Nevsky", "time_zone": "UTC", "slot_minutes": 60,
        "visibility": "public",
        "opening_hours": {"mon": day, "tue": day, "wed": day, "thu": day, "fri": day},
        "rules": {"days_ahead": days_ahead, "open_bookings_per_user": null},
        "halls": [{"name": "Main", "plan": {"width": 400, "height": 200}, "zones": [], "desks": desks}, rules::hall(), check_in::hall()]
    })
}
