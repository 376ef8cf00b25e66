//! Statements: sales, closing, waivers, and who pays after new terms.

mod closing;
mod exceptions;
mod late_changes;
mod new_terms;
mod sales;
mod upgrade;

use serde_json::{Value, json};

use super::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, Response, post},
};

impl Club {
    /// A month's lines as `who item included used+overage from..until note corrects`, without the
    /// parts that are empty.
    pub(crate) async fn lines(&self, month: &str) -> Vec<String> {
        let show = |line: &Value| {
            let text = |name: &str| {
                line[name]
                    .as_str()
                    .unwrap_or_default()
                    .replace("2026-", "")
                    .replace("@example.com", "")
            };
            let number = |name: &str, mark: &str| match &line[name] {
                Value::Null => String::new(),
                zero if *zero == 0 && name == "overage" => String::new(),
                number => format!("{mark}{number}"),
            };
            let is_team = text("payer").starts_with("tem_");
            let who =
                [if is_team { text("team") } else { text("email") }, text("name"), "?".to_owned()];
            let dates =
                Some(format!("{}..{}", text("from"), text("until"))).filter(|it| it != "..");
            let parts = [
                who.into_iter().find(|it| !it.is_empty()).unwrap_or_default(),
                text("item"),
                number("used", "") + &number("included", "/"),
                number("overage", "over "),
                dates.unwrap_or_default(),
                text("note"),
                text("corrects"),
            ];
            Vec::from_iter(parts.into_iter().filter(|it| !it.is_empty())).join(" ")
        };
        let statement = self.read(&format!("statements/2026-{month}")).await;
        statement["lines"].as_array().expect("lines").iter().map(show).collect()
    }

    /// The lines of a month that contain a word.
    pub(crate) async fn lines_with(&self, month: &str, word: &str) -> Vec<String> {
        let mut lines = self.lines(month).await;
        lines.retain(|it| it.contains(word));
        lines
    }

    pub(crate) async fn close(&self, month: &str) -> Response {
        self.app
            .send(post(&format!("/api/v1/admin/statements/2026-{month}/close")).token(OPERATOR))
            .await
    }

    pub(crate) async fn waive(&self, booking: &str) -> Value {
        let call = post(&format!("/api/v1/bookings/{booking}/waive")).token(OPERATOR);
        self.app.succeeds(call.json(&json!({"reason": "The projector was broken"}))).await
    }

    /// A booking by the front desk `desk`, with more fields.
    pub(crate) async fn staff_books(
        &self,
        place: &str,
        date: &str,
        (from, to): (i64, i64),
        mut body: Value,
    ) -> Response {
        (body["desk"], body["starts_at"], body["ends_at"]) =
            (place.into(), local(date, from).into(), local(date, to).into());
        self.call("desk", post("/api/v1/bookings").json(&body)).await
    }

    pub(crate) async fn with_front_desk(members: &[&str]) -> Self {
        let club = Self::new(members).await;
        club.app.front_desk(&email("desk"), "berlin").await;
        club
    }

    /// Books the room for a guest without a host, and returns the booking's id.
    pub(crate) async fn walk_in(&self, name: &str, date: &str, hours: (i64, i64)) -> String {
        let nobody = mesto_booking::ids::UserId::NOBODY.to_string();
        let body = json!({"user": nobody, "guest": {"name": name, "email": email(name)}});
        let booking = succeeded(self.staff_books(&self.room, date, hours, body).await);
        booking["id"].as_str().expect("an id").to_owned()
    }
}
