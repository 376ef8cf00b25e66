//! The steps of a year that make bookings of their own: for others, with an extra, or two on a day.
//!
//! They use the evening, which is free in all other steps, and cancel what they have booked.

use jiff::civil::Date;
use serde_json::{Value, json};

use super::year::{Year, instant, month_text};
use crate::api::club::{email, succeeded};
use crate::api::fixture::{get, post};
use crate::api::memberships::id;

fn in_the_evening(place: &str, date: Date, hour: u64, mut body: Value) -> Value {
    body["desk"] = place.into();
    body["starts_at"] = instant(date, hour).into();
    body["ends_at"] = instant(date, hour + 1).into();
    body
}

impl Year {
    async fn book_as(&self, name: &str, body: &Value) -> String {
        id(&succeeded(self.club.call(name, post("/api/v1/bookings").json(body)).await)).to_owned()
    }

    async fn allowances(&self, member: &str, date: Date) -> Value {
        let plan = get(&format!("/api/v1/me/plan?month={}", month_text(date)));
        succeeded(self.club.call(member, plan).await)["allowances"].take()
    }

    /// Law 7: a member of no team gives another one the room.
    pub(super) async fn give_seat(&mut self, member: &'static str) {
        let date = self.day_within(20);
        self.note("seat", (member, date));

        let before = (self.month_total(date).await, self.allowances(member, date).await);
        let seats = [json!({"desk": self.club.room, "email": email(member)})];
        let group =
            json!({"starts_at": instant(date, 21), "ends_at": instant(date, 22), "seats": seats});
        let given = self.club.call("loner", post("/api/v1/bookings/group").json(&group)).await;

        let after = (self.month_total(date).await, self.allowances(member, date).await);
        self.require(after == before, "another member spends nothing", (&before, &after));
        if given.status.is_success() {
            self.club.cancel(member, id(&given.body["bookings"][0])).await;
        }
    }

    /// Law 5: the extra of a cancelled booking is owed no more than the booking.
    pub(super) async fn cancel_with_extra(&mut self, member: &'static str) {
        let date = self.day_within(20);
        self.note("extra", (member, date));

        // A guest uses none of the member's allowances.
        let before = self.month_total(date).await;
        let guest = json!({"guest": {"name": "Gil"}});
        let booking = self.book_as(member, &in_the_evening(&self.club.room, date, 21, guest)).await;
        self.club.sell(json!({"code": "LUNCH", "quantity": 2, "booking": booking})).await;
        self.club.cancel(member, &booking).await;

        let added = self.month_total(date).await - before;
        self.require(added == 0, "a cancellation takes its extras along", added);
    }

    /// Law 2: the desk's price rises between two bookings of a day, and the first is cancelled.
    pub(super) async fn cancel_first_of_day(&mut self, member: &'static str) {
        let date = self.day_within(20);
        self.note("first of a day", (member, date));

        let [first, second] =
            [21, 22].map(|hour| in_the_evening(&self.club.desk, date, hour, json!({})));
        let first = self.book_as(member, &first).await;
        self.club.price("DESK", "99").await;
        self.desk_cents = 9_900;
        let second = self.book_as(member, &second).await;

        let before = self.month_total(date).await;
        self.club.cancel(member, &first).await;
        let added = self.month_total(date).await - before;
        self.require(added <= 0, "a cancellation raises no total", added);
        self.club.cancel(member, &second).await;
    }

    /// Law 8: two guests come one after the other.
    pub(super) async fn host_two_guests(&mut self, member: &'static str) {
        let date = self.day_within(20);
        self.note("two guests", (member, date));

        let visits = [("Gil", 21), ("Hal", 22)].map(|(name, hour)| {
            in_the_evening(&self.club.desk, date, hour, json!({"guest": {"name": name}}))
        });
        self.check_two_days(member, date, &visits).await;
    }

    /// Law 8: an outside customer takes two desks at one time.
    pub(super) async fn sell_two_desks(&mut self) {
        let date = self.day_within(20);
        self.note("customer", date);

        let karin = json!({"name": "Karin", "email": email("karin")});
        let visits = [&self.club.desk, &self.spare_desk].map(|desk| {
            in_the_evening(desk, date, 21, json!({"without_host": true, "guest": karin}))
        });
        self.check_two_days("desk", date, &visits).await;
    }

    async fn check_two_days(&self, name: &str, date: Date, visits: &[Value; 2]) {
        let before = self.month_total(date).await;
        let mut bookings = Vec::new();
        for visit in visits {
            bookings.push(self.book_as(name, visit).await);
        }

        let added = self.month_total(date).await - before;
        self.require(added == 2 * self.desk_cents, "each person pays a day", added);
        for booking in bookings {
            self.act(name, &booking, "cancel").await;
        }
    }
}
