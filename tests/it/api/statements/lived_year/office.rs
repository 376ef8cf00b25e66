//! Two spaces, and staff who enter each fact early, late, or wrongly and then correct it.

use std::collections::BTreeMap;

use jiff::{ToSpan, civil::Date};
use mesto_booking::values::UserId;
use mesto_testing::rng::Rng;
use serde_json::{Value, json};

use super::facts::{
    Change, FIRST_DAY, Facts, MEMBERS, PASS_DAYS, PLANS, ROOMS, Stay, TEAM_HOURS, customer,
};
use crate::api::{
    club::{Club, email, succeeded},
    fixture::{Call, OPERATOR, patch, post, put},
};

const SPACES: [(&str, &str); 2] = [("porto", "Europe/Lisbon"), ("riga", "Europe/Riga")];

#[derive(Debug, Clone, Copy)]
pub(super) enum Task {
    Change {
        member: usize,
        from: Date,
        change: Change,
    },
    /// Takes a member's last change back.
    Undo(usize),
    Pass {
        member: usize,
        from: Date,
        days: usize,
    },
    TakeBackPass(usize),
    /// The member books, unless staff have not entered their membership yet.
    Book(usize),
    /// Staff record the stay with this number, as they believe it was.
    Record(usize, Stay),
    Correct(usize, Stay),
}

/// The tasks of each evening.
pub(super) type Diary = BTreeMap<Date, Vec<Task>>;

/// The last evening before the month of a date is closed.
fn deadline(date: Date) -> Date {
    date.last_of_month() + 2.days()
}

fn day_between(rng: &mut Rng, first: Date, last: Date) -> Date {
    let days = Vec::from_iter(first.max(FIRST_DAY).series(1.day()).take_while(|day| *day <= last));
    *rng.pick(&days)
}

pub(super) fn diary(facts: &Facts, rng: &mut Rng) -> Diary {
    let mut diary = Diary::new();
    add_changes(&mut diary, facts, rng);
    add_stays(&mut diary, facts, rng);

    for &(member, from) in &facts.passes {
        // A member has one pass in a month, which is entered after the last month's.
        let day = day_between(rng, from.first_of_month() + 2.days(), deadline(from));
        let right = Task::Pass { member, from, days: PASS_DAYS };
        if rng.one_in(3) {
            diary.entry(day).or_default().push(Task::Pass { member, from, days: 100 });
            let later = day_between(rng, day, deadline(from));
            diary.entry(later).or_default().extend([Task::TakeBackPass(member), right]);
        } else {
            diary.entry(day).or_default().push(right);
        }
    }
    diary
}

fn add_changes(diary: &mut Diary, facts: &Facts, rng: &mut Rng) {
    // Staff learn of one member's changes in their order.
    let mut last_entered = [FIRST_DAY; MEMBERS];
    for &(member, from, change) in &facts.changes {
        // A change on the first is also the end of something in the month before.
        let last_day = deadline(from - 1.day());
        let mut day = day_between(rng, last_entered[member].max(from - 20.days()), last_day);

        if rng.one_in(3) {
            let wrong = match change {
                Change::Plan(plan) => {
                    let other = PLANS
                        .into_iter()
                        .filter(|other| other.room_hours.is_some() != plan.room_hours.is_some());
                    Task::Change {
                        member,
                        from,
                        change: Change::Plan(*rng.pick(&Vec::from_iter(other))),
                    }
                }
                _ => Task::Change { member, from: from + 3.days(), change },
            };
            diary.entry(day).or_default().push(wrong);
            day = day_between(rng, day, last_day);
            if !matches!(change, Change::Desk(_)) && rng.one_in(2) {
                diary.entry(day).or_default().push(Task::Undo(member));
            }
        }
        diary.entry(day).or_default().push(Task::Change { member, from, change });
        last_entered[member] = day;
    }
}

fn add_stays(diary: &mut Diary, facts: &Facts, rng: &mut Rng) {
    for (number, &stay) in facts.stays.iter().enumerate() {
        if stay.member.is_some() && stay.date > FIRST_DAY && rng.one_in(2) {
            let day = day_between(rng, stay.date - 14.days(), stay.date - 1.day());
            diary.entry(day).or_default().push(Task::Book(number));
        }

        let believed = match rng.below(8) {
            0 => Stay { hours: 3 - stay.hours, ..stay },
            1 => Stay { room: Some(rng.index(ROOMS.len())), ..stay },
            2 => Stay { member: stay.member.map(|member| (member + 1) % MEMBERS), ..stay },
            _ => stay,
        };
        let day = day_between(rng, stay.date, deadline(stay.date));
        diary.entry(day).or_default().push(Task::Record(number, believed));
        let day = day_between(rng, day, deadline(stay.date));
        diary.entry(day).or_default().push(Task::Correct(number, stay));

        if stay.is_disputed {
            let day = deadline(stay.date) + 5.days();
            diary.entry(day).or_default().push(Task::Correct(number, Stay { hours: 1, ..stay }));
        }
    }
}

/// How an office enters changes of terms.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Way {
    Api,
    Pages,
}

pub(super) struct Office<'a> {
    pub(super) club: Club,
    facts: &'a Facts,
    way: Way,
    pub(super) today: Date,
    pub(super) users: Vec<Value>,
    /// Ids by label.
    pub(super) places: BTreeMap<String, String>,
    /// Ids by the number of the stay.
    pub(super) bookings: BTreeMap<usize, String>,
    last_passes: BTreeMap<usize, String>,
    waiting: Vec<Task>,
}

fn name(member: usize) -> String {
    format!("member{member}")
}

fn id(body: &Value) -> String {
    body["id"].as_str().expect("an id").to_owned()
}

fn allowance(unit: &str, amount: impl Into<Value>, kind: &str, code: &str) -> Value {
    json!({"unit": unit, "amount": amount.into(), "kinds": [kind], "overage": true, "code": code})
}

impl<'a> Office<'a> {
    pub(super) async fn open(facts: &'a Facts, way: Way) -> Self {
        let names = Vec::from_iter((0..MEMBERS).map(name));
        let club = Club::new(&Vec::from_iter(names.iter().map(String::as_str))).await;
        club.app.admin(&email("owner")).await;
        let mut users = Vec::new();
        for (member, name) in names.iter().enumerate() {
            users
                .push(club.set(name, json!({"customer_ref": customer(member)})).await["id"].take());
        }

        for plan in PLANS {
            let mut allowances = vec![allowance("days", plan.days, "desk", "DAY")];
            allowances
                .extend(plan.room_hours.map(|hours| allowance("hours", hours, "room", "ROOM")));
            let body = json!({"name": plan.code, "code": plan.code, "allowances": allowances});
            succeeded(club.admin_post("plans", &body).await);
        }
        let shared = allowance("hours", TEAM_HOURS, "room", "ROOM");
        let team = json!({"name": "Acme", "code": "TEAM", "customer_ref": "C-ACME", "allowances": [shared]});
        succeeded(club.admin_post("teams", &team).await);

        let places = add_spaces(&club).await;
        Self {
            club,
            facts,
            way,
            today: FIRST_DAY,
            users,
            places,
            bookings: BTreeMap::new(),
            last_passes: BTreeMap::new(),
            waiting: Vec::new(),
        }
    }

    /// Goes to 23:00 in the eastern space, when all stays of the day are over in both.
    pub(super) async fn go_to(&mut self, day: Date) {
        self.today = day;
        let evening = day.at(23, 0, 0, 0).in_tz(SPACES[1].1).expect("a time zone").timestamp();
        self.club.app.clock.set_ms(evening.as_millisecond().unsigned_abs());
        self.club.fire_all_timers().await;
    }

    /// Does an evening's tasks, and then tries again those that had to wait.
    pub(super) async fn work(&mut self, tasks: &[Task]) {
        for task in tasks {
            self.perform(*task).await;
        }
        for task in std::mem::take(&mut self.waiting) {
            self.perform(task).await;
        }
    }

    async fn perform(&mut self, task: Task) {
        eprintln!("{task:?}");
        match task {
            Task::Change { member, from, change } if self.way == Way::Pages => {
                self.change_on_page(member, from, change).await;
            }
            Task::Change { member, from, change } => self.change(member, from, change).await,
            Task::Undo(member) => drop(succeeded(self.club.undo_dates(&name(member)).await)),
            Task::Pass { member, from, days } => match self.give_pass(member, from, days).await {
                Some(pass) => drop(self.last_passes.insert(member, pass)),
                None if days == PASS_DAYS => self.waiting.push(task),
                None => drop(self.last_passes.remove(&member)),
            },
            Task::TakeBackPass(member) => {
                if let Some(pass) = self.last_passes.remove(&member) {
                    let path = format!(
                        "/api/v1/admin/users/{}/passes/{pass}/take-back",
                        email(&name(member))
                    );
                    self.as_staff(post(&path)).await;
                }
            }
            Task::Book(number) => self.book(number).await,
            Task::Record(number, _) if self.bookings.contains_key(&number) => {}
            Task::Record(number, stay) => drop(self.record(number, stay).await),
            Task::Correct(number, stay) => {
                if self.record(number, stay).await.is_none() {
                    self.waiting.push(task);
                }
            }
        }
    }

    async fn give_pass(&self, member: usize, from: Date, days: usize) -> Option<String> {
        let body = json!({"unit": "days", "amount": days, "kinds": ["desk"], "code": "PASS",
            "covers_from": from.to_string(), "expires_on": from.last_of_month().to_string()});
        let path = format!("/api/v1/admin/users/{}/passes", email(&name(member)));
        self.unless_away(post(&path).json(&body)).await
    }

    /// Records a stay, or corrects its booking.
    async fn record(&mut self, number: usize, stay: Stay) -> Option<()> {
        let mut body = self.body(number, stay);
        if let Some(booking) = self.bookings.get(&number) {
            let call = patch(&format!("/api/v1/bookings/{booking}")).json(&body);
            return self.unless_away(call).await.map(drop);
        }

        body["record_visit"] = true.into();
        if stay.member.is_none() {
            body["user"] = UserId::NOBODY.to_string().into();
            body["guest"] = json!({"name": "Vic Lang", "email": "vic@example.org"});
        }
        let booking = self.unless_away(post("/api/v1/bookings").json(&body)).await?;
        self.bookings.insert(number, booking);
        Some(())
    }

    /// Returns the id of what a call makes, or `None` if its member's return is not entered yet.
    async fn unless_away(&self, call: Call) -> Option<String> {
        let response = self.club.call("owner", call).await;
        if response.text.contains("the membership has ended") {
            return None;
        }
        Some(id(&succeeded(response)))
    }

    async fn as_staff(&self, call: Call) -> Value {
        succeeded(self.club.call("owner", call).await)
    }

    async fn change(&self, member: usize, from: Date, change: Change) {
        let user = format!("/api/v1/admin/users/{}", email(&name(member)));
        let desk = format!("/api/v1/admin/desks/{}", self.places[&format!("D{member}")]);
        let eve = (from - 1.day()).to_string();
        let from = from.to_string();

        let (call, body) = match change {
            Change::Plan(plan) => (patch(&user), json!({"plan": plan.code, "plan_from": from})),
            Change::Leave => (post(&format!("{user}/membership/end")), json!({"until": eve})),
            Change::Team(true) => (patch(&user), json!({"team": "Acme", "team_from": from})),
            Change::Team(false) => (patch(&user), json!({"team_until": eve})),
            Change::Desk(true) => {
                (patch(&desk), json!({"assigned_to": self.users[member], "assigned_from": from}))
            }
            Change::Desk(false) => (patch(&desk), json!({"assigned_until": eve})),
        };
        self.as_staff(call.json(&body)).await;
    }

    async fn book(&mut self, number: usize) {
        let stay = self.facts.stays[number];
        let call = post("/api/v1/bookings").json(&self.body(number, stay));
        let response = self.club.call(&name(stay.member.expect("a member")), call).await;
        if response.body["code"] != "not_in_plan" {
            self.bookings.insert(number, id(&succeeded(response)));
        }
    }

    /// Each person comes at hours of their own, so no two stays are in each other's way.
    fn body(&self, number: usize, stay: Stay) -> Value {
        let person = self.facts.stays[number].member.unwrap_or(MEMBERS);
        let label = stay.room.map_or_else(|| format!("D{person}"), |room| format!("R{room}"));
        let start = stay.date.at(5, 0, 0, 0).in_tz(SPACES[1].1).expect("a time zone").timestamp();
        let start = start + (2 * i64::try_from(person).expect("a small number")).hours();

        let mut body = json!({"desk": self.places[&label], "starts_at": start.to_string(),
            "ends_at": (start + stay.hours.hours()).to_string()});
        if let Some(member) = stay.member {
            body["user"] = self.users[member].clone();
        }
        body
    }
}

/// Puts every other desk and room into each space. Returns their ids by label.
async fn add_spaces(club: &Club) -> BTreeMap<String, String> {
    let desks = (0..MEMBERS)
        .map(|member| json!({"label": format!("D{member}"), "x": 60 * member, "y": 50}));
    let rooms = ROOMS.iter().enumerate().map(|(room, percent)| {
        json!({"label": format!("R{room}"), "kind": "room", "charge_percent": percent, "x": 200 * room, "y": 500})
    });
    let all = Vec::from_iter(desks.chain(rooms));
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours = Value::from_iter(days.map(|day| (day, json!([["00:00", "24:00"]]))));

    let mut places = BTreeMap::new();
    for (number, (slug, zone)) in SPACES.into_iter().enumerate() {
        let own = Vec::from_iter(all.iter().skip(number).step_by(2));
        let hall = json!({"name": "Loft", "plan": {"width": 900, "height": 900}, "zones": [], "desks": own});
        let body = json!({"slug": slug, "name": slug, "time_zone": zone, "slot_minutes": 60,
            "opening_hours": hours, "halls": [hall]});
        let call = put(&format!("/api/v1/admin/spaces/{slug}")).token(OPERATOR).json(&body);
        let space = club.app.succeeds(call).await;

        for desk in space["halls"][0]["desks"].as_array().expect("desks") {
            let code = if desk["kind"] == "room" { "RENT" } else { "DESK" };
            club.set_desk(&id(desk), json!({"code": code})).await;
            places.insert(desk["label"].as_str().expect("a label").to_owned(), id(desk));
        }
    }
    places
}
