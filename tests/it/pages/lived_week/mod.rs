//! A lived week: thirty members share twenty desks and two rooms, on a moved clock.
//!
//! They come early, late or never, stay longer, leave and wait, and act only on what pages and
//! emails offer.
//!
//! `members.rs` has what they do, and `checks.rs` what must hold after every step.

mod checks;
mod members;

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::{
    Instant, query,
    values::{DAY_MS, HOUR_MS, MINUTE_MS},
};
use mesto_testing::rng::Rng;
use serde_json::{Value, json};

use super::browser::Browser;
use crate::api::{
    club::{Club, email, hours, local, succeeded},
    fixture::{OPERATOR, put},
};

const MEMBERS: usize = 30;
const DESKS: usize = 20;
const WORKDAYS: u64 = 5;
const OPENS_HOUR: u64 = 8;
const CLOSES_HOUR: u64 = 18;

/// A desk or a room.
struct Place {
    id: String,
    is_room: bool,
}

/// A booking as the test knows it, from what a member did or was told.
#[derive(Clone, Debug)]
struct Stay {
    member: usize,
    place: usize,
    /// The whole slots that it is to be charged for.
    from: u64,
    to: u64,
    /// Whether its member has checked in, and has not left.
    is_present: bool,
}

/// A waitlist entry as its member knows it.
#[derive(Clone, Debug)]
struct Wish {
    member: usize,
    /// `None` for any desk.
    place: Option<usize>,
    from: u64,
    to: u64,
    knows_of_free_desk: bool,
}

/// Something that a member does. The texts are ids of bookings.
#[derive(Clone, Debug)]
enum Step {
    Plan(usize),
    Cancel(String),
    ComeEarly(String),
    Come(String),
    StayLonger(String),
    Leave(String),
    WalkIn(usize),
    Answer { offer: String, stay: Stay, confirms: bool },
}

struct Week<'a> {
    club: &'a Club,
    rng: Rng,
    /// Whether desks are booked by the whole day. Rooms always have hours.
    has_whole_days: bool,
    hall: String,
    places: Vec<Place>,
    browsers: Vec<Browser<'a>>,
    /// Midnight before the day that is being lived.
    midnight: u64,
    /// The steps to come, by their time and their number.
    agenda: BTreeMap<(u64, usize), Step>,
    steps_planned: usize,
    stays: BTreeMap<String, Stay>,
    wishes: Vec<Wish>,
    /// The kinds of things that have happened.
    seen: BTreeSet<&'static str>,
}

fn name(member: usize) -> String {
    format!("member{member}")
}

fn timestamp(ms: u64) -> String {
    let ms = i64::try_from(ms).expect("a time");
    jiff::Timestamp::from_millisecond(ms).expect("a time").to_string()
}

fn ms_of(text: &str) -> u64 {
    text.parse::<jiff::Timestamp>().expect("a time").as_millisecond().unsigned_abs()
}

/// Makes the space `house`, and returns it.
async fn build_house(club: &Club, has_whole_days: bool) -> Value {
    let desk = |number| json!({"label": format!("D-{number}"), "x": 20 + 40 * number, "y": 50});
    let room = |number| json!({"label": format!("R-{number}"), "x": 100 + 200 * number, "y": 400, "kind": "room", "zone": "Rooms"});
    let places = Value::from_iter((0..DESKS).map(desk).chain((0..2).map(room)));
    let days = ["mon", "tue", "wed", "thu", "fri"];

    let house = json!({
        "slug": "house", "name": "House", "time_zone": "Europe/Berlin",
        "slot_minutes": if has_whole_days { 1440 } else { 60 },
        "opening_hours": Value::from_iter(days.map(|day| (day, json!([["08:00", "18:00"]])))),
        "rules": {
            "days_ahead": 30, "book_running_slot": true, "charge_no_shows": true,
            "check_in": {"opens_minutes_before": 30, "release_minutes_after": 15},
        },
        "halls": [{
            "name": "Hall", "plan": {"width": 900, "height": 600}, "desks": places,
            "zones": [{"name": "Rooms", "kind": "meeting", "rules": {"slot_minutes": 60}}],
        }],
    });
    club.app.succeeds(put("/api/v1/admin/spaces/house").token(OPERATOR).json(&house)).await
}

impl<'a> Week<'a> {
    async fn begin(club: &'a Club, seed: u64, has_whole_days: bool) -> Self {
        let house = build_house(club, has_whole_days).await;
        let hall = &house["halls"][0];
        let id_of = |record: &Value| record["id"].as_str().expect("an id").to_owned();
        let mut places = Vec::from_iter(
            hall["desks"]
                .as_array()
                .expect("desks")
                .iter()
                .map(|desk| Place { id: id_of(desk), is_room: desk["kind"] == "room" }),
        );
        places.sort_by_key(|place| place.is_room);

        let allowances = [hours(700, "desk"), hours(700, "room")];
        succeeded(
            club.admin_post("plans", &json!({"name": "All", "allowances": allowances})).await,
        );
        let mut browsers = Vec::new();
        for member in 0..MEMBERS {
            browsers.push(Browser::signed_in(&club.app, &email(&name(member))).await);
            club.set(&name(member), json!({"plan": "All"})).await;
        }

        Self {
            club,
            rng: Rng::new(seed, "week"),
            has_whole_days,
            hall: id_of(hall),
            places,
            browsers,
            midnight: ms_of(&local("03-09", 0)),
            agenda: BTreeMap::new(),
            steps_planned: 0,
            stays: BTreeMap::new(),
            wishes: Vec::new(),
            seen: BTreeSet::new(),
        }
    }

    fn now(&self) -> u64 {
        self.club.app.service.now_ms()
    }

    fn at_hour(&self, hour: u64) -> u64 {
        self.midnight + hour * HOUR_MS
    }

    fn schedule(&mut self, at: u64, step: Step) {
        self.steps_planned += 1;
        self.agenda.insert((at.max(self.now()), self.steps_planned), step);
    }

    /// The slot of a place in which a moment lies, as its start and end.
    fn slot_at(&self, place: usize, at: u64) -> (u64, u64) {
        if self.has_whole_days && !self.places[place].is_room {
            return (self.at_hour(OPENS_HOUR), self.at_hour(CLOSES_HOUR));
        }
        let starts = at - at % HOUR_MS;
        (starts, starts + HOUR_MS)
    }

    /// Takes the members' steps and fires the timers, in order of time, until the day is over.
    async fn live_day(&mut self) {
        let mut members = Vec::from_iter(0..MEMBERS);
        self.rng.shuffle(&mut members);
        for member in members {
            self.schedule(self.at_hour(6), Step::Plan(member));
        }

        let app = &self.club.app;
        loop {
            let step_at = self.agenda.keys().next().map(|(at, _)| *at);
            let timer_at = app.look(|store| query::head(store).next_due).map(Instant::as_ms);
            let timer_at = timer_at.filter(|at| *at < self.midnight + DAY_MS);
            let Some(next) = step_at.into_iter().chain(timer_at).min() else {
                break;
            };

            app.clock.advance_ms(next.saturating_sub(self.now()));
            if timer_at == Some(next) {
                app.service.fire_due_timers().await;
            } else if let Some((_, step)) = self.agenda.pop_first() {
                Box::pin(self.take(step)).await;
            }
            self.read_emails().await;
            self.check_places();
        }

        self.wishes.clear();
        self.midnight += DAY_MS;
    }

    fn minutes(&mut self, least: u64, most: u64) -> u64 {
        self.rng.between(least, most) * MINUTE_MS
    }
}

async fn live_week(has_whole_days: bool, expected: &[&str]) {
    let seed = std::env::var("MESTO_WEEK_SEED").map_or(2026, |seed| seed.parse().expect("a seed"));
    eprintln!("MESTO_WEEK_SEED={seed}");

    let club = Club::new(&[]).await;
    let mut week = Week::begin(&club, seed, has_whole_days).await;
    for _ in 0..WORKDAYS {
        week.live_day().await;
    }
    week.check_charges().await;

    let always = [
        "a latecomer has the place back",
        "a latecomer's place is gone",
        "somebody leaves early",
        "begun time is offered",
        "an offer is confirmed",
        "an offer is declined",
        "a fallback is moved",
        "a free desk is told of",
    ];
    for kind in always.iter().chain(expected) {
        assert!(week.seen.contains(kind), "it never happens that {kind}");
    }
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn a_week_with_hourly_slots() {
    let expected = ["a check-in is carried over", "somebody stays longer", "somebody walks in"];
    live_week(false, &expected).await;
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn a_week_with_whole_days() {
    live_week(true, &["somebody walks in"]).await;
}
