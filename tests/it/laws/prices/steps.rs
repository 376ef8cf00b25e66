//! The random steps of a year, each followed by the laws that it could break.

use jiff::{ToSpan, civil::Date};
use serde_json::json;

use super::year::{Booked, MEMBERS, PLANS, TEAMS, Terms, Year, instant, month_text};
use crate::api::club::{email, succeeded};
use crate::api::fixture::{delete, patch, post};
use crate::api::memberships::id;
use crate::api::statements::price_list::hundredths;

/// What every year must have done.
pub(super) const NAMES: [&str; 21] = [
    "book for free",
    "book for money",
    "cancel",
    "move",
    "new price",
    "pass",
    "plan from a date",
    "plan at once",
    "team from a date",
    "invitation",
    "removal",
    "approved change",
    "declined change",
    "restored booking",
    "undone pause",
    "other room",
    "seat",
    "extra",
    "two guests",
    "customer",
    "first of a day",
];

#[derive(Clone, Copy, Debug)]
pub(super) enum Step {
    Book,
    Cancel,
    Move,
    ChangePrice,
    GivePass,
    ChangePlan,
    ChangeTeam,
    RequestChange,
    CancelAndRestore,
    PauseAndUndo,
    ChangeRoom,
    GiveSeat,
    CancelWithExtra,
    HostTwoGuests,
    SellTwoDesks,
    CancelFirstOfDay,
}

impl Year {
    pub(super) async fn step(&mut self) {
        let step = match self.rng.below(31) {
            0..9 => Step::Book,
            9 | 10 => Step::Cancel,
            11 | 12 => Step::Move,
            13 => Step::ChangePrice,
            14 => Step::GivePass,
            15 | 16 => Step::ChangePlan,
            17..20 => Step::ChangeTeam,
            20..23 => Step::RequestChange,
            23 => Step::CancelAndRestore,
            24 => Step::PauseAndUndo,
            25 => Step::ChangeRoom,
            26 => Step::GiveSeat,
            27 => Step::CancelWithExtra,
            28 => Step::HostTwoGuests,
            29 => Step::SellTwoDesks,
            _ => Step::CancelFirstOfDay,
        };
        let member = *self.rng.pick(&MEMBERS);
        self.take(step, member).await;
        self.check_unused_allowances().await;
    }

    pub(super) async fn take(&mut self, step: Step, member: &'static str) {
        match step {
            Step::Book => self.book(member).await,
            Step::Cancel => self.cancel(member).await,
            Step::Move => self.move_booking(member).await,
            Step::ChangePrice => self.change_price().await,
            Step::GivePass => self.give_pass(member).await,
            Step::ChangePlan => self.change_plan(member).await,
            Step::ChangeTeam => self.change_team(member).await,
            Step::RequestChange => self.request_change(member).await,
            Step::CancelAndRestore => self.cancel_and_restore(member).await,
            Step::PauseAndUndo => self.pause_and_undo(member).await,
            Step::ChangeRoom => self.change_room(member).await,
            Step::GiveSeat => self.give_seat(member).await,
            Step::CancelWithExtra => self.cancel_with_extra(member).await,
            Step::HostTwoGuests => self.host_two_guests(member).await,
            Step::SellTwoDesks => self.sell_two_desks().await,
            Step::CancelFirstOfDay => self.cancel_first_of_day(member).await,
        }
    }

    pub(super) fn note(&mut self, name: &'static str, detail: impl std::fmt::Debug) {
        self.done.insert(name);
        self.log.push(format!("{}: {name} {detail:?}", self.today));
    }

    pub(super) fn day_within(&mut self, days: u64) -> Date {
        self.today + i64::try_from(self.rng.below(days)).expect("a few days").days()
    }

    pub(super) fn coming_booking(&mut self, member: &str) -> Option<String> {
        let mut own = self.bookings.clone();
        own.retain(|_, booked| booked.member == member && booked.date > self.today);
        let ids: Vec<String> = own.into_keys().collect();
        (!ids.is_empty()).then(|| self.rng.pick(&ids).clone())
    }

    pub(super) async fn month_total(&self, date: Date) -> i64 {
        self.club.totals(&month_text(date)).await.values().sum()
    }

    /// Law 2: a booking adds exactly the amount that was shown, and raises no other.
    async fn book(&mut self, member: &'static str) {
        let places = [&self.club.room, &self.club.room, &self.boardroom, &self.club.desk];
        let desk = (*self.rng.pick(&places)).clone();
        let date = self.day_within(20);
        let first = self.rng.between(8, 16);
        let last = first + self.rng.between(1, 4);
        let time = json!({"starts_at": instant(date, first), "ends_at": instant(date, last)});

        let question = json!({"desk": desk, "intervals": [time]});
        let check = post("/api/v1/bookings/check").json(&question);
        let answer = succeeded(self.club.call(member, check).await);
        let Some(shown) = answer["amount"].as_str().map(hundredths) else {
            // The time is taken.
            return;
        };
        self.note(if shown > 0 { "book for money" } else { "book for free" }, (member, &question));

        let request = |cents: i64| {
            let mut body = time.clone();
            body["desk"] = desk.clone().into();
            body["max_amount"] = format!("{}.{:02}", cents / 100, cents % 100).into();
            post("/api/v1/bookings").json(&body)
        };
        let total = self.month_total(date).await;
        if shown > 0 {
            self.club.call(member, request(shown - 1)).await.is_problem(409, "amount_exceeded");
        }
        let booking = succeeded(self.club.call(member, request(shown)).await);

        let added = self.month_total(date).await - total;
        self.require(added == shown, "a booking adds what was shown", (added, shown));
        let booked = Booked { member, date, cents: shown, paid_by: booking["paid_by"].clone() };
        self.bookings.insert(id(&booking).to_owned(), booked);
        self.check_none_rises(|_| true).await;
    }

    /// A desk's day is paid for by its first booking, so the member's own next one may rise. The
    /// month's total does not.
    async fn cancel(&mut self, member: &'static str) {
        let Some(booking) = self.coming_booking(member) else { return };
        self.note("cancel", (member, &booking));

        let date = self.bookings.remove(&booking).expect("it is known").date;
        let total = self.month_total(date).await;
        self.club.cancel(member, &booking).await;

        let added = self.month_total(date).await - total;
        self.require(added <= 0, "a cancellation raises no total", added);
        self.check_none_rises(|other| (other.member, other.date) != (member, date)).await;
    }

    async fn move_booking(&mut self, member: &'static str) {
        let Some(booking) = self.coming_booking(member) else { return };
        let date = self.day_within(20);
        let first = self.rng.between(8, 16);
        let last = first + self.rng.between(1, 4);
        let time = json!({"starts_at": instant(date, first), "ends_at": instant(date, last)});

        let call = patch(&format!("/api/v1/bookings/{booking}")).json(&time);
        if self.club.call(member, call).await.status == 409 {
            return;
        }
        self.note("move", (member, &booking, &time));

        let booked = self.bookings.get_mut(&booking).expect("it is known");
        let dates = [std::mem::replace(&mut booked.date, date), date];
        self.check_none_rises(|other| other.member != member || !dates.contains(&other.date)).await;
    }

    async fn change_price(&mut self) {
        let code = *self.rng.pick(&["ROOM", "DESK", "BOARD", "LITE-HOUR", "ACME-HOUR"]);
        let amount = format!("{}.{:02}", self.rng.between(10, 60), self.rng.below(100));
        self.note("new price", (code, &amount));

        self.club.price(code, &amount).await;
        if code == "DESK" {
            self.desk_cents = hundredths(&amount);
        }
        self.check_none_rises(|_| true).await;
    }

    async fn give_pass(&mut self, member: &'static str) {
        let pass = json!({
            "unit": "hours", "amount": self.rng.between(1, 5), "kinds": ["room"],
            "covers_from": self.today.to_string(), "expires_on": self.day_within(40).to_string(),
        });
        self.note("pass", (member, &pass));

        self.club.pass(member, pass).await;
        self.check_none_rises(|_| true).await;
    }

    /// Whether all of a member's changes so far have taken effect before today.
    fn has_settled_terms(&self, member: &str) -> bool {
        self.terms[member].iter().all(|terms| terms.from < self.today)
    }

    async fn change_plan(&mut self, member: &'static str) {
        if !self.has_settled_terms(member) {
            return;
        }

        // A date for the present plan or team would correct its start.
        let (plan, ..) = *self.rng.pick(&PLANS);
        if plan == self.terms_on(member, self.today).plan {
            return;
        }

        let is_dated = self.rng.one_in(2);
        let from = if is_dated { self.day_within(15) } else { self.today };
        self.note(if is_dated { "plan from a date" } else { "plan at once" }, (member, plan, from));

        let mut change = json!({"plan": plan});
        if is_dated {
            change["plan_from"] = from.to_string().into();
        }
        self.club.set(member, change).await;
        self.follow(member, Terms { from, plan, ..self.terms_on(member, from) }).await;
    }

    async fn change_team(&mut self, member: &'static str) {
        if !self.has_settled_terms(member) {
            return;
        }

        let present = self.terms_on(member, self.today);
        let (team, manager, _) = *self.rng.pick(&TEAMS);
        let (from, team) = if self.rng.one_in(3) && present.team != Some(team) {
            let from = self.day_within(15) + 1.day();
            self.note("team from a date", (member, team, from));
            self.club.set(member, json!({"team": team, "team_from": from.to_string()})).await;
            (from, Some(team))
        } else if let Some((_, manager, _)) = TEAMS.iter().find(|own| Some(own.0) == present.team) {
            self.note("removal", member);
            let removal = delete(&format!("/api/v1/me/team/members/{}", email(member)));
            succeeded(self.club.call(manager, removal).await);
            // The day has begun, so it is still the team's.
            (self.today + 1.day(), None)
        } else {
            self.note("invitation", (member, team));
            let invite = post("/api/v1/me/team/invitations").json(&json!({"email": email(member)}));
            let invitation = succeeded(self.club.call(manager, invite).await);
            let accept = post(&format!("/api/v1/me/team/invitations/{}/accept", id(&invitation)));
            succeeded(self.club.call(member, accept).await);
            (self.today, Some(team))
        };
        self.follow(member, Terms { from, team, ..present }).await;
    }

    /// Law 1: new terms make no earlier day dearer, and no other member's booking.
    async fn follow(&mut self, member: &'static str, terms: Terms) {
        self.terms.get_mut(member).expect("a member").push(terms);
        self.check_none_rises(|booked| booked.member != member || booked.date < terms.from).await;
        self.check_invoices(terms.from.first_of_month()).await;
    }
}
