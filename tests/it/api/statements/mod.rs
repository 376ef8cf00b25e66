//! Statements: sales, closing, waivers, and who pays after new terms.

mod advance;
mod agreed;
mod amounts;
mod billing;
mod booked_prices;
mod closed_invoices;
mod closing;
mod credits;
mod customers;
mod date_events;
mod dates;
mod draft_invoices;
mod dry_runs;
mod exceptions;
mod extras;
mod former_members;
mod invited_plans;
mod invoicing;
pub(crate) mod issuing;
mod known_customers;
mod large;
mod last_day;
mod late_changes;
mod late_prices;
mod leaving;
mod lived_year;
mod moving_in;
mod new_terms;
mod notice;
mod numbers;
mod offices;
mod one_payer;
mod one_price;
mod past;
mod pauses;
pub(crate) mod price_list;
mod prices;
mod programs;
mod recipients;
mod sales;
mod team_ending;
mod upgrade;

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, Response, get, patch, post, put},
};
use mesto_booking::values::UserId;

/// A row of a CSV file, by the names of its columns.
pub(crate) type Row = BTreeMap<String, String>;

pub(crate) fn rows(file: &str) -> Vec<Row> {
    let mut reader = csv::Reader::from_reader(file.as_bytes());
    reader.deserialize().map(|row| row.expect("a row")).collect()
}

/// Some cells of each row, with spaces between those that are not empty.
pub(crate) fn cells(file: &str, columns: &[&str]) -> Vec<String> {
    let show = |row: &Row| {
        let cells = columns.iter().map(|column| row[*column].as_str());
        Vec::from_iter(cells.filter(|cell| !cell.is_empty())).join(" ")
    };
    rows(file).iter().map(show).collect()
}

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

    /// An export such as `charges?month=2026-03`.
    pub(crate) async fn file(&self, name: &str) -> String {
        let file =
            self.app.send(get(&format!("/api/v1/admin/exports/{name}")).token(OPERATOR)).await;
        assert_eq!(file.status, 200, "{file:?}");
        file.text
    }

    pub(crate) async fn try_price(&self, code: &str, body: Value) -> Response {
        self.app
            .send(put(&format!("/api/v1/admin/prices/{code}")).token(OPERATOR).json(&body))
            .await
    }

    pub(crate) async fn price(&self, code: &str, amount: &str) {
        succeeded(self.try_price(code, json!({"amount": amount})).await);
    }

    /// Adds a plan without allowances, whose name is also its code.
    pub(crate) async fn add_priced_plan(&self, name: &str, amount: &str) {
        succeeded(self.admin_post("plans", &json!({"name": name, "code": name})).await);
        self.price(name, amount).await;
    }

    /// Records an extra, and returns its id.
    pub(crate) async fn sell(&self, body: Value) -> String {
        succeeded(self.admin_post("sales", &body).await)["id"].as_str().expect("an id").to_owned()
    }

    /// A month's draft invoices as `who code quantity unit-amount`.
    pub(crate) async fn invoices(&self, month: &str) -> Vec<String> {
        let file = self.file(&format!("invoices?month=2026-{month}")).await;
        let rows = cells(&file, &["ContactName", "Code", "Quantity", "UnitAmount"]);
        rows.iter().map(|row| row.replace("@example.com", "")).collect()
    }

    pub(crate) async fn end(&self, name: &str, until: &str, cancel_bookings: bool) -> Response {
        let body = json!({"until": format!("2026-{until}"), "cancel_bookings": cancel_bookings});
        self.admin_post(&format!("users/{}/membership/end", email(name)), &body).await
    }

    pub(crate) async fn undo_dates(&self, name: &str) -> Response {
        let path = format!("/api/v1/admin/users/{}/membership/undo", email(name));
        self.app.send(post(&path).token(OPERATOR)).await
    }

    pub(crate) async fn set_desk(&self, desk: &str, body: Value) -> Value {
        self.change(&format!("desks/{desk}"), body).await
    }

    pub(crate) async fn add_plan(&self, name: &str, allowances: &[Value]) {
        succeeded(self.admin_post("plans", &json!({"name": name, "allowances": allowances})).await);
    }

    pub(crate) async fn id_of(&self, name: &str) -> Value {
        self.read(&format!("users/{}", email(name))).await["id"].take()
    }

    /// A change of a booking by the front desk `desk`.
    pub(crate) async fn correct(&self, booking: &str, body: Value) -> Response {
        self.call("desk", patch(&format!("/api/v1/bookings/{booking}")).json(&body)).await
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
        let nobody = UserId::NOBODY.to_string();
        let body = json!({"user": nobody, "guest": {"name": name, "email": email(name)}});
        let booking = succeeded(self.staff_books(&self.room, date, hours, body).await);
        booking["id"].as_str().expect("an id").to_owned()
    }
}
