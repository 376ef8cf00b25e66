//! Tests of rooms and meetings.

mod absent_customers;
mod approval;
mod arrival;
mod attendees;
mod consent;
mod customer_links;
mod customer_series;
mod devices;
mod extras;
mod far_dates;
mod handover;
mod handover_texts;
mod invitation_preview;
mod invitations;
mod latecomers;
mod lived_years;
mod named_addresses;
mod obstacle_years;
mod obstacles;
mod public_requests;
mod questions;
mod replies;
mod rolling;
mod rolling_limits;
mod room_feeds;
mod series;
mod series_dates;
mod series_emails;
mod series_of_its_own;
mod series_rights;
mod time_zone_rules;
mod told_once;
mod undo;
mod waiting_changes;
mod waitlist;
mod waitlist_news;
mod weekly;

use std::{sync::Arc, time::Duration};

use mesto_booking::query;
use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use super::{
    club::{Club, email, local, succeeded},
    fixture::{Call, OPERATOR, Response, delete, post, put},
    mail::{Leader, MockTransport},
};

impl Club {
    /// Sends a call as the member with this name.
    pub(crate) async fn call(&self, name: &str, call: Call) -> Response {
        self.app.send(call.token(&self.token(name).await)).await
    }

    pub(crate) async fn rules(&self, mut rules: Value) {
        rules["days_ahead"] = 366.into();
        self.change("spaces/berlin", json!({"rules": rules})).await;
    }

    /// Books the room on a date from one hour to another, with more fields.
    async fn try_meeting(
        &self,
        name: &str,
        (date, from, to): (&str, i64, i64),
        mut body: Value,
    ) -> Response {
        (body["desk"], body["starts_at"], body["ends_at"]) =
            (self.room.clone().into(), local(date, from).into(), local(date, to).into());
        self.call(name, post("/api/v1/bookings").json(&body)).await
    }

    pub(crate) async fn meeting(&self, name: &str, when: (&str, i64, i64), body: Value) -> Value {
        succeeded(self.try_meeting(name, when, body).await)
    }

    pub(crate) async fn set_capacity(&self, capacity: u16) {
        let mut space = self.read("spaces/berlin/export").await;
        let desks = space["halls"][0]["desks"].as_array_mut().expect("desks");
        desks.iter_mut().find(|it| it["label"] == "R").expect("the room")["capacity"] =
            capacity.into();
        self.app.succeeds(put("/api/v1/admin/spaces/berlin").token(OPERATOR).json(&space)).await;
    }

    pub(crate) async fn verify(&self, name: &str) {
        succeeded(self.call(name, post("/api/v1/me/email/verification")).await);
        let (_, token) = self.app.take_email().expect("a link");
        self.app
            .succeeds(post("/api/v1/email-verifications/confirm").json(&json!({"token": token})))
            .await;
    }

    /// Sends the emails that are due, and returns them.
    pub(crate) async fn emails(&self) -> Vec<Email> {
        let transport = Arc::new(MockTransport::default());
        let leader = Leader::begin(&self.app, Arc::clone(&transport) as _);
        tokio::time::pause();
        tokio::time::sleep(Duration::from_secs(5)).await;
        leader.end().await;
        tokio::time::resume();
        transport.taken.lock().clone()
    }

    pub(crate) async fn fire_all_timers(&self) {
        let next_due = || self.app.look(|store| query::head(store).next_due);
        while next_due().is_some_and(|it| it.as_ms() <= self.app.service.now_ms()) {
            self.app.service.fire_due_timers().await;
        }
    }

    pub(crate) async fn erase(&self, name: &str) {
        self.app
            .succeeds(delete(&format!("/api/v1/admin/users/{}", email(name))).token(OPERATOR))
            .await;
        self.app.clock.advance_ms(60_000);
        self.fire_all_timers().await;
    }

    /// Whether this text is anywhere in the state.
    pub(crate) fn stores(&self, text: &str) -> bool {
        super::accounts::erasure::holds(&self.app, text)
    }
}

/// The path of a booking, with a suffix.
pub(crate) fn path(booking: &Value, suffix: &str) -> String {
    format!("/api/v1/bookings/{}{suffix}", booking["id"].as_str().expect("an id"))
}

/// Invites these people, by the names of their addresses.
fn people(names: &[&str]) -> Value {
    Value::from_iter(names.iter().map(|it| json!({"email": email(it)})))
}

/// The emails to one person.
fn to<'a>(emails: &'a [Email], name: &str) -> Vec<&'a Email> {
    emails.iter().filter(|it| it.to == email(name)).collect()
}

/// The token of the link in a person's last email.
fn token_of(emails: &[Email], name: &str) -> String {
    let text = &to(emails, name).last().expect("an email").text;
    let (_, rest) = text.split_once("token=").expect("a link");
    rest.split_whitespace().next().expect("a token").to_owned()
}

/// The local starts of the dates in a person's calendar.
fn calendar_of(emails: &[Email], name: &str) -> Vec<String> {
    let dates = super::mail::calendar_app::CalendarApp::of(&email(name), emails).occurrences();
    let local = |it: jiff::Timestamp| {
        it.in_tz("Europe/Berlin").expect("a zone").strftime("%m-%d %H:%M").to_string()
    };
    dates.into_iter().map(|it| local(it.starts)).collect()
}
