//! A day that has begun, case by case. The lived week mixes them.

mod being_there;
mod closing;
mod ending;
mod suggestions;
mod waiting;

use mesto_booking::{Instant, query, values::MINUTE_MS};
use serde_json::{Value, json};

use super::{browser::Browser, calendar::browser};
use crate::api::{
    club::{Club, email, hours, local, succeeded},
    fixture::{Response, get, post},
};

const DAY: &str = "03-03";

/// A club that is open from 8 to 18 and requires check-in. All three members have an allowance.
async fn club_with(slot_minutes: u16) -> Club {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    club.open_daily("08:00", "18:00").await;
    club.change("spaces/berlin", json!({"slot_minutes": slot_minutes})).await;
    club.rules(rules()).await;
    for name in ["anna", "boris", "carl"] {
        club.plan(name, &[hours(100, "desk")]).await;
    }
    club
}

fn rules() -> Value {
    let check_in = json!({"opens_minutes_before": 30, "release_minutes_after": 15});
    json!({"book_running_slot": true, "check_in": check_in, "charge_no_shows": true})
}

/// The start and the end of a booking or an entry, as `09:00-10:20`.
fn span(record: &Value) -> String {
    let clock = |name: &str| &record[name].as_str().expect("a time")[11..16];
    format!("{}-{}", clock("starts_at"), clock("ends_at"))
}

impl Club {
    /// Lets time pass until a time of [`DAY`], and fires each timer when it is due.
    async fn pass_until(&self, hour: i64, minute: u64) {
        let then: jiff::Timestamp = local(DAY, hour).parse().expect("a time");
        let then = then.as_millisecond().unsigned_abs() + minute * MINUTE_MS;

        loop {
            let due = self.app.look(|store| query::head(store).next_due).map(Instant::as_ms);
            let next = due.map_or(then, |due| due.min(then));
            self.app.clock.advance_ms(next.saturating_sub(self.app.service.now_ms()));
            if due.is_none_or(|due| due > then) {
                return;
            }
            self.app.service.fire_due_timers().await;
        }
    }

    /// Books a desk on [`DAY`], comes at its start, and checks in.
    async fn sit(&self, name: &str, desk: &str, hours: (i64, i64)) -> String {
        let id = self.book(name, desk, DAY, hours).await;
        self.pass_until(hours.0, 0).await;
        succeeded(self.call(name, post(&format!("/api/v1/bookings/{id}/check-in"))).await);
        id
    }

    async fn end_at_once(&self, name: &str, id: &str) -> Response {
        let call = post(&format!("/api/v1/bookings/{id}/end")).json(&json!({"at_once": true}));
        self.call(name, call).await
    }

    /// Waits for the club's desk on [`DAY`]. Returns the entry's id.
    async fn wait_for_desk(&self, name: &str, (from, to): (i64, i64), mut body: Value) -> String {
        body["desk"] = self.desk.clone().into();
        body["starts_at"] = local(DAY, from).into();
        body["ends_at"] = local(DAY, to).into();
        let entry = succeeded(self.call(name, post("/api/v1/waitlist").json(&body)).await);
        entry["id"].as_str().expect("an id").to_owned()
    }

    async fn waits(&self, name: &str) -> Vec<Value> {
        let list = succeeded(self.call(name, get("/api/v1/waitlist")).await);
        list["items"].as_array().expect("items").clone()
    }

    /// The subject and the text of each email that is due for a member. All others are sent too.
    async fn news_for(&self, name: &str) -> Vec<String> {
        let own = self.emails().await.into_iter().filter(|sent| sent.to == email(name));
        own.map(|sent| format!("{}\n{}", sent.subject, sent.text)).collect()
    }

    async fn staff(&self) -> Browser<'_> {
        self.app.admin(&email("ada")).await;
        browser(self, "ada").await
    }
}

#[track_caller]
fn says(page: &Response, text: &str) {
    assert!(page.text.contains(text), "{text}: {}", page.text);
}
