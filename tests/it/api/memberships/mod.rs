//! Tests of memberships: plans, allowances, passes, teams, assigned desks, and usage by member.

mod allowances;
mod approved_quotes;
mod assignments;
mod months;
mod passes;
mod plans;
mod priced_club;
mod restored_charges;
mod shut_out;
mod statement;
mod teams;
mod terms;
mod usage;
mod waiting_changes;

use super::club;
use serde_json::{Value, json};

use super::fixture::{Call, Fixture, OPERATOR, Response, get, nevsky, patch, post, put};

const PLANS: &str = "/api/v1/admin/plans";

impl Fixture {
    /// The body of a call that must succeed.
    pub(crate) async fn succeeds(&self, call: Call) -> Value {
        let response = self.send(call).await;
        assert!(response.status.is_success(), "{response:?}");
        response.body
    }

    /// Creates a plan and gives it to a user.
    pub(crate) async fn give_plan(&self, email: &str, plan: &Value) {
        self.succeeds(post(PLANS).token(OPERATOR).json(plan)).await;
        self.succeeds(set_plan(email, &plan["name"])).await;
    }
}

fn set_plan(email: &str, plan: &Value) -> Call {
    let call = patch(&format!("/api/v1/admin/users/{email}")).token(OPERATOR);
    call.json(&json!({"plan": plan}))
}

pub(crate) fn id(body: &Value) -> &str {
    body["id"].as_str().expect("an id")
}

#[track_caller]
fn is_bad_field(response: &Response, pointer: &str) {
    response.is_problem(422, "invalid_fields");
    assert_eq!(response.body["errors"][0]["pointer"], pointer, "{response:?}");
}

/// A second space, which never closes, in Berlin. Returns its desk and its room.
pub(super) async fn berlin(app: &Fixture) -> (String, String) {
    let mut space = nevsky();
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours = days.map(|day| (day.to_owned(), json!([["00:00", "24:00"]])));
    space["slug"] = json!("berlin");
    space["time_zone"] = json!("Europe/Berlin");
    space["opening_hours"] = Value::Object(hours.into_iter().collect());
    space["rules"] = json!({"days_ahead": 366});
    space["halls"] = json!([{"name": "Loft", "plan": {"width": 900, "height": 900}, "zones": [], "desks": [
        {"label": "D", "x": 100, "y": 100}, {"label": "R", "x": 500, "y": 500, "kind": "room"}]}]);
    let call = put("/api/v1/admin/spaces/berlin").token(OPERATOR);
    let space = app.succeeds(call.json(&space)).await;
    let desks = &space["halls"][0]["desks"];
    (id(&desks[0]).to_owned(), id(&desks[1]).to_owned())
}

pub(super) fn book(token: &str, desk: &str, starts_at: &str, ends_at: &str) -> Call {
    let body = json!({"desk": desk, "starts_at": starts_at, "ends_at": ends_at});
    post("/api/v1/bookings").token(token).json(&body)
}

async fn active_bookings(app: &Fixture, token: &str) -> usize {
    let list = get("/api/v1/bookings?status=active").token(token);
    let list = app.succeeds(list).await;
    list["items"].as_array().expect("items").len()
}
