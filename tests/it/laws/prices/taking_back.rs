//! The steps of a year that wait for approval, or are taken back at once.

use std::collections::BTreeMap;

use jiff::ToSpan;
use serde_json::{Value, json};

use super::year::{Year, instant};
use crate::api::club::{email, succeeded};
use crate::api::fixture::{OPERATOR, delete, patch, post};
use crate::api::memberships::id;
use crate::api::statements::price_list::hundredths;

impl Year {
    /// What each booking costs now, in cents.
    pub(super) async fn cents(&mut self) -> BTreeMap<String, i64> {
        self.read_amounts().await;
        self.bookings.iter().map(|(id, booked)| (id.clone(), booked.cents)).collect()
    }

    pub(super) async fn act(&self, name: &str, booking: &str, action: &str) {
        succeeded(
            self.club.call(name, post(&format!("/api/v1/bookings/{booking}/{action}"))).await,
        );
    }

    /// Law 5: every amount is as it was `before`.
    async fn check_restored(&mut self, before: &BTreeMap<String, i64>) {
        let mut changed = self.cents().await;
        changed.retain(|id, cents| before[id] != *cents);
        self.require(changed.is_empty(), "an Undo restores every amount", (changed, before));
    }

    /// Laws 2 and 5 for a change that waits: staff approve it or decline it.
    pub(super) async fn request_change(&mut self, member: &'static str) {
        let Some(booking) = self.coming_booking(member) else { return };
        let desk = (*self.rng.pick(&[&self.club.room, &self.boardroom])).clone();
        let date = self.day_within(20) + 1.day();
        let first = self.rng.between(8, 16);
        let last = first + self.rng.between(1, 4);
        let mut change = json!({"starts_at": instant(date, first), "ends_at": instant(date, last)});
        let question = json!({"booking": booking, "desk": desk, "intervals": [change]});
        change["desk"] = desk.into();

        let before = self.cents().await;
        self.club.rules(json!({"approval": true})).await;
        let shown = self.request(member, &booking, &question, &change).await;
        self.club.rules(json!({"approval": false})).await;
        let Some((shown, is_pending)) = shown else { return };

        if is_pending && self.rng.one_in(2) {
            self.note("declined change", (member, &question));
            self.act("desk", &booking, "decline").await;
            return self.check_restored(&before).await;
        }

        if is_pending {
            self.note("approved change", (member, &question));
            self.act("desk", &booking, "approve").await;
        }
        self.bookings.get_mut(&booking).expect("it is known").date = date;

        // Time that goes back to a team may cover more than the check shows.
        let added = self.cents().await.values().sum::<i64>() - before.values().sum::<i64>();
        self.require(added <= shown, "a change adds at most what was shown", (added, shown));
    }

    /// Law 2 for a booking that changes only its room.
    pub(super) async fn change_room(&mut self, member: &'static str) {
        let Some(booking) = self.coming_booking(member) else { return };
        let old = self.club.booking(member, &booking).await;
        let desk = if old["desk"] == self.club.room { &self.small_room } else { &self.club.room };
        let time = json!({"starts_at": old["starts_at"], "ends_at": old["ends_at"]});
        let question = json!({"booking": booking, "desk": desk, "intervals": [time]});
        let change = json!({"desk": desk});

        let before = self.cents().await;
        let Some((shown, _)) = self.request(member, &booking, &question, &change).await else {
            return;
        };
        self.note("other room", (member, &question));

        let added = self.cents().await.values().sum::<i64>() - before.values().sum::<i64>();
        self.require(added <= shown, "a change adds at most what was shown", (added, shown));
    }

    /// Checks a change and sends it. Returns the cents that were shown, and whether it waits.
    async fn request(
        &self,
        member: &str,
        booking: &str,
        question: &Value,
        change: &Value,
    ) -> Option<(i64, bool)> {
        let check = post("/api/v1/bookings/check").json(question);
        let answer = succeeded(self.club.call(member, check).await);
        let shown = hundredths(answer["amount"].as_str()?);

        let call = patch(&format!("/api/v1/bookings/{booking}")).json(change);
        Some((shown, succeeded(self.club.call(member, call).await)["approval"] == "pending"))
    }

    /// A member gets a pass for later bookings, cancels an earlier one, and restores it.
    pub(super) async fn cancel_and_restore(&mut self, member: &'static str) {
        let Some(booking) = self.coming_booking(member) else { return };
        self.note("restored booking", (member, &booking));

        let before = self.cents().await;
        let pass = json!({"unit": "hours", "amount": 3, "kinds": ["room"]});
        let pass = self.club.pass(member, pass).await;
        self.club.cancel(member, &booking).await;
        self.act(member, &booking, "restore").await;
        self.check_restored(&before).await;

        // Law 3 knows only passes with dates.
        let path = format!("/api/v1/admin/users/{}/passes/{}", email(member), id(&pass));
        self.club.app.succeeds(delete(&path).token(OPERATOR)).await;
    }

    /// Laws 5 and 6: staff pause a member, with or without their bookings, and undo that.
    pub(super) async fn pause_and_undo(&mut self, member: &'static str) {
        let from = self.day_within(10) + 1.day();
        let until = from + 9.days();
        let cancels = self.rng.one_in(2);
        self.note("undone pause", (member, from, cancels));

        let before = self.cents().await;
        let pause = json!({"from": from.to_string(), "until": until.to_string(), "cancel_bookings": cancels});
        let path = format!("users/{}/membership/pause", email(member));
        succeeded(self.club.admin_post(&path, &pause).await);

        self.read_amounts().await;
        let mut shut_out = self.bookings.values().filter(|booked| {
            booked.member == member && (from..=until).contains(&booked.date) && booked.cents > 0
        });
        let charged = shut_out.next();
        self.require(charged.is_none(), "nobody pays behind a shut door", charged);

        succeeded(self.club.undo_dates(member).await);
        self.check_restored(&before).await;
    }
}
