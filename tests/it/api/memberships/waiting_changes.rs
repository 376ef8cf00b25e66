//! A booking's quote includes what the decision on its member's other changes may add.
//!
//! A desk costs 25 a day.

use serde_json::{Value, json};

use super::id;
use super::priced_club::{PricedClub, place};
use crate::api::club::{days, email, succeeded, with_overage};
use crate::api::fixture::{Response, get, post};

const MORNING: (i64, i64) = (9, 12);
const AFTERNOON: (i64, i64) = (13, 17);

async fn with_desk_rate() -> PricedClub {
    let priced = PricedClub::new().await;
    priced.club.price("DESK", "25").await;
    let rates = json!([{"kinds": ["desk"], "unit": "days", "code": "DESK"}]);
    priced.club.change("invoicing", json!({"rates": rates})).await;
    priced
}

impl PricedClub {
    /// Anna asks to move a booking. Only this needs approval.
    async fn ask_to_move(&self, booking: &str, to: &Value) {
        self.club.edit_space(|space| space["rules"]["approval"] = true.into()).await;
        assert_eq!(succeeded(self.change(booking, to).await)["approval"], "pending");
        self.club.edit_space(|space| space["rules"]["approval"] = false.into()).await;
    }

    /// Anna books a morning at the desk, and asks to move it.
    async fn waiting_morning(&self, date: &str, moved_to: &str, hours: (i64, i64)) -> String {
        let booking = self.club.book("anna", &self.club.desk, date, MORNING).await;
        self.ask_to_move(&booking, &place(&self.club.desk, moved_to, hours)).await;
        booking
    }

    async fn book_for_at_most(&self, wanted: &Value, amount: &str) -> Response {
        let mut body = wanted.clone();
        body["max_amount"] = amount.into();
        self.club.call("anna", post("/api/v1/bookings").json(&body)).await
    }

    /// Books for exactly 25, which both the check and a refusal must name.
    async fn book_for_25(&self, wanted: &Value) {
        let time = json!({"starts_at": wanted["starts_at"], "ends_at": wanted["ends_at"]});
        let question = json!({"desk": wanted["desk"], "intervals": [time]});
        let check = self.club.call("anna", post("/api/v1/bookings/check").json(&question)).await;
        assert_eq!(succeeded(check)["amount"], "25.00", "{wanted}");

        self.book_for_at_most(wanted, "24.99").await.is_problem(409, "amount_exceeded");
        succeeded(self.book_for_at_most(wanted, "25.00").await);
    }
}

#[tokio::test]
async fn a_day_that_only_a_waiting_change_pays_for_is_quoted_again() {
    for (moved_to, afternoon, decision) in [
        ("03-11", "03-10", "approve"),
        ("04-02", "03-10", "approve"),
        ("04-02", "04-02", "decline"),
    ] {
        let priced = with_desk_rate().await;
        let morning = priced.waiting_morning("03-10", moved_to, MORNING).await;

        priced.book_for_25(&place(&priced.club.desk, afternoon, AFTERNOON)).await;

        priced.act("desk", &morning, decision).await;
        let april: i64 = priced.club.totals("2026-04").await.values().sum();
        assert_eq!(priced.total().await + april, 5_000, "{moved_to} {decision}");
    }
}

#[tokio::test]
async fn another_day_is_quoted_as_always() {
    let priced = with_desk_rate().await;
    priced.waiting_morning("03-10", "03-11", MORNING).await;

    priced.book_for_25(&place(&priced.club.desk, "03-12", AFTERNOON)).await;
}

#[tokio::test]
async fn one_change_may_be_approved_and_another_declined() {
    let priced = with_desk_rate().await;
    let leaving = priced.waiting_morning("03-09", "03-10", MORNING).await;
    let coming = priced.waiting_morning("03-11", "03-09", (13, 16)).await;

    priced.book_for_25(&place(&priced.club.desk, "03-09", (18, 20))).await;

    priced.act("desk", &leaving, "approve").await;
    priced.act("desk", &coming, "decline").await;
    assert_eq!(priced.total().await, 7_500);
}

#[tokio::test]
async fn a_change_counts_in_a_month_without_charges() {
    let priced = with_desk_rate().await;
    let club = &priced.club;
    let other = club.add_desks(1).await.remove(0);
    club.plan("anna", &[with_overage(days(1, "desk"))]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    let at_own_desk = club.book("anna", &club.desk, "03-10", MORNING).await;
    priced.ask_to_move(&at_own_desk, &place(&other, "03-10", MORNING)).await;

    priced.book_for_25(&place(&other, "03-12", MORNING)).await;
}

#[tokio::test]
async fn the_check_of_a_change_is_enough_for_it() {
    let priced = with_desk_rate().await;
    let leaving = priced.waiting_morning("03-09", "04-02", MORNING).await;
    priced.waiting_morning("03-11", "03-09", (13, 16)).await;
    priced.club.rules(json!({"approval": true})).await;

    let mut to = place(&priced.club.desk, "04-03", MORNING);
    to["max_amount"] = priced.quote(&leaving, &to).await;

    succeeded(priced.change(&leaving, &to).await);
}

#[tokio::test]
async fn a_series_that_accepts_no_costs_skips_a_day_that_a_waiting_change_leaves() {
    let priced = with_desk_rate().await;
    let club = &priced.club;
    club.plan("anna", &[with_overage(days(3, "desk"))]).await;
    club.edit_space(|space| space["rules"]["days_ahead"] = 10.into()).await;
    let mut weekly = place(&club.desk, "03-03", AFTERNOON);
    weekly["every"] = "week".into();
    weekly["rolling"] = true.into();
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&weekly)).await);
    club.go_to("03-09", 9).await;
    priced.waiting_morning("03-17", "03-18", MORNING).await;

    while club.app.service.roll_series().await {}

    let series = get(&format!("/api/v1/bookings/series/{}", id(&series)));
    let series = succeeded(club.call("anna", series).await);
    assert_eq!(series["bookings"].as_array().map(Vec::len), Some(2), "{series}");
}

#[tokio::test]
async fn hours_that_a_waiting_change_needs_on_its_new_date_are_quoted() {
    // Lite includes nothing, and Flex 4 hours from the 16th on.
    let priced = PricedClub::new().await;
    let club = &priced.club;
    club.set("anna", json!({"plan": "Lite", "plan_from": "2026-03-01"})).await;
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-03-16"})).await;
    let booking = priced.book_before_approvals().await;
    let to = place(&club.room, "03-20", (9, 11));
    assert_eq!(priced.quote(&booking, &to).await, "-40.00");
    succeeded(priced.change(&booking, &to).await);

    let mut later = place(&club.room, "03-23", (9, 13));
    later["max_amount"] = "0.00".into();
    let refused = club.call("anna", post("/api/v1/bookings").json(&later)).await;

    refused.is_problem(409, "amount_exceeded");
    assert_eq!(refused.body["amount"], "40.00");
}
