//! A year at a club with prices, and the test's own record of who had which terms on each day.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use jiff::{ToSpan, civil::Date, civil::date};

use mesto_booking::values::format::NEWEST;
use serde_json::{Value, json};

use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, get, post};
use crate::api::statements::price_list::{hundredths, room_hours};
use crate::rng::Rng;

pub(super) const FIRST_DAY: Date = date(2026, 3, 2);
pub(super) const MEMBERS: [&str; 5] = ["anna", "boris", "carl", "dora", "emil"];
/// Each with its fee in cents, and its room hours.
pub(super) const PLANS: [(&str, i64, u32); 3] =
    [("Resident", 31_000, 8), ("Lite", 3_100, 0), ("Flex", 19_000, 4)];
/// Each with its manager, and its room hours. Only Acme pays for its people.
pub(super) const TEAMS: [(&str, &str, u32); 2] = [("Acme", "boss", 4), ("Guild", "chair", 3)];

/// A member's plan and team from some day on.
#[derive(Clone, Copy, Debug)]
pub(super) struct Terms {
    pub(super) from: Date,
    pub(super) plan: &'static str,
    pub(super) team: Option<&'static str>,
}

/// A booking, as its holder sees it.
#[derive(Clone, Debug)]
pub(super) struct Booked {
    pub(super) member: &'static str,
    pub(super) date: Date,
    pub(super) cents: i64,
    pub(super) paid_by: Value,
}

pub(super) struct Year {
    pub(super) club: Club,
    pub(super) boardroom: String,
    /// It costs 9 an hour, and its hours count as those of the club's room do.
    pub(super) small_room: String,
    pub(super) spare_desk: String,
    /// The present price of a desk's day.
    pub(super) desk_cents: i64,
    pub(super) rng: Rng,
    pub(super) today: Date,
    /// Oldest first.
    pub(super) terms: BTreeMap<&'static str, Vec<Terms>>,
    /// The bookings of the open months, by id.
    pub(super) bookings: BTreeMap<String, Booked>,
    /// The kinds of steps that have had an effect.
    pub(super) done: BTreeSet<&'static str>,
    /// The seed, and each step so far.
    pub(super) log: Vec<String>,
    /// The laws that an earlier format has broken. In the newest one, a broken law ends the test.
    pub(super) broken: Option<RefCell<BTreeSet<String>>>,
}

pub(super) fn instant(date: Date, hour: u64) -> String {
    let at = date.at(hour.try_into().expect("an hour"), 0, 0, 0);
    at.in_tz("Europe/Berlin").expect("a time zone").timestamp().to_string()
}

pub(super) fn month_text(date: Date) -> String {
    date.strftime("%Y-%m").to_string()
}

impl Year {
    pub(super) async fn begin(seed: u64, format: u32) -> Self {
        let people = [&MEMBERS[..], &["boss", "chair", "loner"]].concat();
        let club = Club::in_format(format, &people).await;
        club.app.front_desk(&email("desk"), "berlin").await;
        club.enter_price_list().await;
        club.rules(json!({"guests_per_member": 2})).await;
        let boardroom = club.add_boardroom().await;
        let spare_desk = club.add_desks(1).await.remove(0);
        let small_room = club.add_room("Small", "9").await;

        club.price("LUNCH", "12").await;
        club.price("DESK", "25").await;
        let rates = json!([
            {"kinds": ["room"], "unit": "hours", "code": "ROOM"},
            {"kinds": ["desk"], "unit": "days", "code": "DESK"},
        ]);
        club.change("invoicing", json!({"rates": rates})).await;

        let guild = json!({"name": "Guild", "allowances": [room_hours(3, None)]});
        succeeded(club.admin_post("teams", &guild).await);
        for (team, manager, _) in TEAMS {
            club.set(manager, json!({"team": team, "manages_team": true})).await;
        }

        let mut terms = BTreeMap::new();
        for (member, (plan, ..)) in MEMBERS.into_iter().zip(PLANS.into_iter().cycle()) {
            let from = FIRST_DAY.first_of_month();
            club.set(member, json!({"plan": plan, "plan_from": from.to_string()})).await;
            terms.insert(member, vec![Terms { from, plan, team: None }]);
        }

        Self {
            club,
            boardroom,
            small_room,
            spare_desk,
            desk_cents: 2_500,
            rng: Rng::new(seed, "prices"),
            today: FIRST_DAY,
            terms,
            bookings: BTreeMap::new(),
            done: BTreeSet::new(),
            log: vec![format!("MESTO_PRICES_SEED={seed}")],
            broken: (format < NEWEST).then(RefCell::default),
        }
    }

    /// Goes to the early morning of a day. On the third, it checks and closes the month before.
    pub(super) async fn go_to(&mut self, day: Date) {
        let then: jiff::Timestamp = instant(day, 6).parse().expect("a time");
        let app = &self.club.app;
        app.clock.advance_ms(then.as_millisecond().unsigned_abs() - app.service.now_ms());
        app.service.fire_due_timers().await;
        self.today = day;

        let last_month = day.first_of_month() - 1.month();
        if day.day() == 3 && last_month >= FIRST_DAY.first_of_month() {
            self.check_invoices(last_month).await;
            let path = format!("/api/v1/admin/statements/{}/close", month_text(last_month));
            self.club.app.succeeds(post(&path).token(OPERATOR)).await;
            self.bookings.retain(|_, booked| booked.date >= day.first_of_month());
        }
    }

    pub(super) fn terms_on(&self, member: &str, date: Date) -> Terms {
        let all = &self.terms[member];
        *all.iter().rfind(|terms| terms.from <= date).unwrap_or(&all[0])
    }

    /// Reads the amount and the payer of every booking again, and returns the former ones.
    pub(super) async fn read_amounts(&mut self) -> BTreeMap<String, Booked> {
        // Changes for a whole team go on in entries of their own.
        self.club.app.service.fire_due_timers().await;

        let before = self.bookings.clone();
        let front_desk = self.club.token("desk").await;
        for (id, booked) in &mut self.bookings {
            let call = get(&format!("/api/v1/bookings/{id}")).token(&front_desk);
            let mut booking = self.club.app.succeeds(call).await;
            booked.cents = hundredths(booking["amount"].as_str().expect("an amount"));
            booked.paid_by = booking["paid_by"].take();
        }
        before
    }

    /// Fails with the last steps, unless a law holds.
    #[track_caller]
    pub(super) fn require(&self, holds: bool, law: &str, detail: impl std::fmt::Debug) {
        if let Some(broken) = &self.broken {
            broken.borrow_mut().extend((!holds).then(|| law.to_owned()));
            return;
        }

        let recent = &self.log[self.log.len().saturating_sub(40)..];
        assert!(holds, "{law}: {detail:#?}\n{}\n{}", self.log[0], recent.join("\n"));
    }
}
