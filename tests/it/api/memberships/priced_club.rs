//! A club whose rooms have different prices, for the tests of approval, shut doors and Undo.

use serde_json::{Value, json};

use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{Response, patch, post};

/// The club of [`Club::with_price_list`], whose room costs 20 an hour.
pub(super) struct PricedClub {
    pub(super) club: Club,
    /// It costs 50 an hour, and its hours count twice.
    pub(super) board: String,
}

impl PricedClub {
    pub(super) async fn new() -> Self {
        let club = Club::with_price_list(&["anna", "boris"]).await;
        let board = club.add_boardroom().await;
        Self { club, board }
    }

    /// Anna has Flex all March: it costs 190, and includes 4 room hours.
    pub(super) async fn with_flex() -> Self {
        let priced = Self::new().await;
        priced.club.set("anna", json!({"plan": "Flex", "plan_from": "2026-03-01"})).await;
        priced
    }

    /// Anna books two hours of the boardroom for the 25th, which use up Flex. Then she books four
    /// hours of the room for the 10th, which cost 80.
    pub(super) async fn with_flex_used_up() -> (Self, [String; 2]) {
        let priced = Self::with_flex().await;
        let club = &priced.club;
        let included = club.book("anna", &priced.board, "03-25", (9, 11)).await;
        let paid = club.book("anna", &club.room, "03-10", (9, 13)).await;
        (priced, [included, paid])
    }

    /// What is invoiced for March, in cents.
    pub(super) async fn total(&self) -> i64 {
        self.club.totals("2026-03").await.values().sum()
    }

    pub(super) async fn amount(&self, booking: &str) -> Value {
        self.club.booking("desk", booking).await["amount"].take()
    }

    /// Sends an action such as `restore` for a booking.
    pub(super) async fn act(&self, name: &str, booking: &str, action: &str) -> Value {
        succeeded(self.club.call(name, post(&format!("/api/v1/bookings/{booking}/{action}"))).await)
    }

    pub(super) async fn change(&self, booking: &str, body: &Value) -> Response {
        self.club.call("anna", patch(&format!("/api/v1/bookings/{booking}")).json(body)).await
    }

    /// Sends an action such as `pause` for Anna's membership.
    pub(super) async fn membership(&self, action: &str, body: Value) -> Value {
        let path = format!("users/{}/membership/{action}", email("anna"));
        succeeded(self.club.admin_post(&path, &body).await)
    }

    /// Gives Anna a pass that pays only for later bookings.
    pub(super) async fn give_three_hours(&self) {
        let pass = json!({"unit": "hours", "amount": 3, "kinds": ["room"]});
        self.club.pass("anna", pass).await;
    }
}

pub(super) fn place(desk: &str, date: &str, (from, to): (i64, i64)) -> Value {
    json!({"desk": desk, "starts_at": local(date, from), "ends_at": local(date, to)})
}
