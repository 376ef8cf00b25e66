//! A space in Berlin with a desk and a room, and short calls for tests of allowances and meetings.
//!
//! It is Monday, 2 March 2026.

use serde_json::{Value, json};

use super::memberships::{berlin, book, id};
use crate::api::{
    fixture::{Fixture, OPERATOR, Response, get, patch, post, put},
    imports,
};
use mesto_booking::values::format::NEWEST;

pub(crate) struct Club {
    pub(crate) app: Fixture,
    pub(crate) desk: String,
    pub(crate) room: String,
}

pub(crate) fn days(amount: u32, kind: &str) -> Value {
    json!({"unit": "days", "amount": amount, "kinds": [kind]})
}

pub(crate) fn hours(amount: u32, kind: &str) -> Value {
    json!({"unit": "hours", "amount": amount, "kinds": [kind]})
}

pub(crate) fn with_overage(mut allowance: Value) -> Value {
    allowance["overage"] = true.into();
    allowance
}

pub(crate) fn email(name: &str) -> String {
    format!("{name}@example.com")
}

/// A local date of 2026 such as `03-10`, and an hour after its midnight by the clock.
pub(crate) fn local(date: &str, hour: i64) -> String {
    let midnight: jiff::civil::DateTime = format!("2026-{date}T00:00").parse().expect("a date");
    let at = midnight + jiff::SignedDuration::from_hours(hour);
    at.in_tz("Europe/Berlin").expect("a zone").timestamp().to_string()
}

impl Club {
    pub(crate) async fn new(members: &[&str]) -> Self {
        Self::in_format(NEWEST, members).await
    }

    pub(crate) async fn in_format(format: u32, members: &[&str]) -> Self {
        let app = Fixture::new();
        app.replica.set_format(format);
        let (desk, room) = berlin(&app).await;
        for name in members {
            app.register(&email(name)).await;
        }
        Self { app, desk, room }
    }

    pub(crate) async fn token(&self, name: &str) -> String {
        self.app.access(&email(name)).await
    }

    pub(crate) async fn admin_post(&self, path: &str, body: &Value) -> Response {
        self.app.send(post(&format!("/api/v1/admin/{path}")).token(OPERATOR).json(body)).await
    }

    pub(crate) async fn admin_patch(&self, path: &str, body: &Value) -> Response {
        self.app.send(patch(&format!("/api/v1/admin/{path}")).token(OPERATOR).json(body)).await
    }

    pub(crate) async fn change(&self, path: &str, body: Value) -> Value {
        succeeded(self.admin_patch(path, &body).await)
    }

    pub(crate) async fn read(&self, path: &str) -> Value {
        self.app.succeeds(get(&format!("/api/v1/admin/{path}")).token(OPERATOR)).await
    }

    /// Saves the space's document after an edit.
    pub(crate) async fn edit_space(&self, edit: impl FnOnce(&mut Value)) -> Value {
        let mut space = self.read("spaces/berlin/export").await;
        edit(&mut space);
        let call = put("/api/v1/admin/spaces/berlin").token(OPERATOR);
        self.app.succeeds(call.json(&space)).await
    }

    /// Adds desks to the hall, and returns their ids.
    pub(crate) async fn add_desks(&self, count: usize) -> Vec<String> {
        let new = (0..count).map(|it| json!({"label": format!("N-{it}"), "x": 10 + it, "y": 10}));
        let space = self
            .edit_space(|it| {
                it["halls"][0]["desks"].as_array_mut().expect("desks").extend(new);
            })
            .await;
        let desks = space["halls"][0]["desks"].as_array().expect("desks").iter();
        let new = desks.filter(|it| it["label"].as_str().is_some_and(|it| it.starts_with("N-")));
        new.map(|it| id(it).to_owned()).collect()
    }

    /// Changes a field of the desk through its hall, as the floor plan editor does.
    pub(crate) async fn edit_desk(&self, field: &str, value: Value) {
        let mut hall = self.read("spaces/berlin/halls/Loft").await;
        let mut desks = hall["desks"].as_array().expect("desks").iter();
        let old = desks.find(|it| it["id"] == self.desk).expect("the desk");
        let mut desk = Value::from_iter(
            ["id", "label", "x", "y", "zone", "kind", "active"].map(|it| (it, old[it].clone())),
        );
        desk[field] = value;
        let zones = hall["zones"].take();
        let floor = json!({"name": "Loft", "plan": hall["plan"], "zones": zones, "desks": [desk]});
        let call = put("/api/v1/admin/spaces/berlin/halls/Loft").token(OPERATOR);
        self.app.succeeds(call.json(&floor)).await;
    }

    pub(crate) async fn open_daily(&self, from: &str, to: &str) {
        let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
        let hours = Value::from_iter(days.map(|day| (day, json!([[from, to]]))));
        self.change("spaces/berlin", json!({"opening_hours": hours})).await;
    }

    /// Joins the waitlist for a desk from 9:00 to 12:00. Returns the entry's id.
    pub(crate) async fn wait(&self, name: &str, desk: &str, date: &str, is_hold: bool) -> String {
        let body = json!({"desk": desk, "starts_at": local(date, 9), "ends_at": local(date, 12), "hold": is_hold});
        id(&succeeded(self.call(name, post("/api/v1/waitlist").json(&body)).await)).to_owned()
    }

    pub(crate) async fn booking(&self, name: &str, id: &str) -> Value {
        succeeded(self.call(name, get(&format!("/api/v1/bookings/{id}"))).await)
    }

    pub(crate) async fn active(&self, name: &str) -> Vec<Value> {
        let page = succeeded(self.call(name, get("/api/v1/bookings?status=active")).await);
        page["items"].as_array().expect("items").clone()
    }

    pub(crate) async fn set(&self, name: &str, body: Value) -> Value {
        self.change(&format!("users/{}", email(name)), body).await
    }

    /// Gives a member a plan of their own, which has their name.
    pub(crate) async fn plan(&self, name: &str, allowances: &[Value]) {
        self.app.give_plan(&email(name), &json!({"name": name, "allowances": allowances})).await;
    }

    /// Creates the team Acme, which its first member manages.
    pub(crate) async fn team(&self, members: &[&str], allowances: &[Value]) {
        succeeded(
            self.admin_post("teams", &json!({"name": "Acme", "allowances": allowances})).await,
        );
        for (at, name) in members.iter().enumerate() {
            self.set(name, json!({"team": "acme", "manages_team": at == 0})).await;
        }
    }

    pub(crate) async fn pass(&self, name: &str, pass: Value) -> Value {
        succeeded(self.admin_post(&format!("users/{}/passes", email(name)), &pass).await)
    }

    pub(crate) async fn try_book(
        &self,
        name: &str,
        place: &str,
        date: &str,
        (from, to): (i64, i64),
    ) -> Response {
        let call = book(&self.token(name).await, place, &local(date, from), &local(date, to));
        self.app.send(call).await
    }

    /// Returns the booking's id.
    pub(crate) async fn book(
        &self,
        name: &str,
        place: &str,
        date: &str,
        hours: (i64, i64),
    ) -> String {
        id(&succeeded(self.try_book(name, place, date, hours).await)).to_owned()
    }

    pub(crate) async fn is_refused(
        &self,
        name: &str,
        place: &str,
        date: &str,
        hours: (i64, i64),
    ) -> Value {
        let response = self.try_book(name, place, date, hours).await;
        response.is_problem(409, "quota_exceeded");
        response.body["quota"].clone()
    }

    pub(crate) async fn try_move(
        &self,
        name: &str,
        booking: &str,
        date: &str,
        (from, to): (i64, i64),
    ) -> Response {
        let body = json!({"starts_at": local(date, from), "ends_at": local(date, to)});
        let call = patch(&format!("/api/v1/bookings/{booking}")).token(&self.token(name).await);
        self.app.send(call.json(&body)).await
    }

    pub(crate) async fn cancel(&self, name: &str, booking: &str) {
        let call = post(&format!("/api/v1/bookings/{booking}/cancel"));
        self.app.succeeds(call.token(&self.token(name).await)).await;
    }

    /// Imports bookings of 9:00 to 11:00.
    pub(crate) async fn import(&self, name: &str, label: &str, dates: &[&str]) {
        let row = |date: &&str| {
            format!("{},{label},{},{}\n", email(name), local(date, 9), local(date, 11))
        };
        let file = "email,desk,start,end\n".to_owned() + &dates.iter().map(row).collect::<String>();
        let report = imports::send(&self.app, OPERATOR, "bookings", file.as_bytes()).await;
        assert_eq!(report.body["created"], dates.len(), "{report:?}");
    }

    /// Each allowance of a month as `source used/amount`, with `+overage` if there is any.
    pub(crate) async fn balances(&self, name: &str, month: &str) -> String {
        let call =
            get(&format!("/api/v1/me/plan?month=2026-{month}")).token(&self.token(name).await);
        let body = self.app.succeeds(call).await;
        let show = |it: &Value| {
            let used = &it["used"];
            let amount = &it["amount"];
            assert_eq!(
                it["left"].as_f64(),
                amount.as_f64().map(|all| all - used.as_f64().expect("a number")),
                "{it}"
            );
            let over = if it["overage_used"] == 0 {
                String::new()
            } else {
                format!("+{}", it["overage_used"])
            };
            format!("{} {used}/{amount}{over}", it["source"].as_str().expect("a source"))
        };
        Vec::from_iter(body["allowances"].as_array().expect("allowances").iter().map(show))
            .join(", ")
    }

    /// Sets the clock, and lets the timers fire.
    pub(crate) async fn go_to(&self, date: &str, hour: i64) {
        let then: jiff::Timestamp = local(date, hour).parse().expect("a time");
        self.app.clock.advance_ms(then.as_millisecond().unsigned_abs() - self.app.service.now_ms());
        self.app.service.fire_due_timers().await;
    }

    /// The lines of the statement's CSV file, from `team` to `overage`.
    pub(crate) async fn statement(&self, month: &str) -> Vec<String> {
        let call =
            get(&format!("/api/v1/admin/exports/statement?month=2026-{month}")).token(OPERATOR);
        let file = self.app.send(call).await;
        assert_eq!(file.status, 200, "{file:?}");
        let without_month = |line: &str| {
            let cells = Vec::from_iter(line.split(','));
            cells[1..cells.len() - 9].join(",").replace("@example.com", "")
        };
        file.text.lines().skip(1).map(without_month).collect()
    }
}

#[track_caller]
pub(crate) fn succeeded(response: Response) -> Value {
    assert!(response.status.is_success(), "{response:?}");
    response.body
}
