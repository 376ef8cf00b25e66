//! A change that waits for approval is quoted at what it costs once approved.

use serde_json::{Value, json};

use super::priced_club::{PricedClub, place};
use crate::api::club::succeeded;
use crate::api::fixture::post;

impl PricedClub {
    /// Anna books the room from 9 to 11 on the 10th. After that, bookings need approval.
    pub(super) async fn book_before_approvals(&self) -> String {
        let booking = self.club.book("anna", &self.club.room, "03-10", (9, 11)).await;
        self.club.rules(json!({"approval": true})).await;
        booking
    }

    pub(super) async fn quote(&self, booking: &str, to: &Value) -> Value {
        let time = json!({"starts_at": to["starts_at"], "ends_at": to["ends_at"]});
        let question = json!({"booking": booking, "desk": to["desk"], "intervals": [time]});
        let check = post("/api/v1/bookings/check").json(&question);
        succeeded(self.club.call("anna", check).await)["amount"].take()
    }
}

#[tokio::test]
async fn a_check_shows_what_the_approved_change_adds() {
    for (date, hours, shown, total) in [
        ("03-10", (14, 16), "60.00", 10_000),
        ("03-11", (14, 15), "10.00", 5_000),
        ("03-11", (9, 12), "110.00", 15_000),
        ("04-02", (9, 11), "60.00", 0),
    ] {
        let priced = PricedClub::new().await;
        let booking = priced.book_before_approvals().await;
        let to = place(&priced.board, date, hours);

        assert_eq!(priced.quote(&booking, &to).await, shown, "{to}");

        assert_eq!(succeeded(priced.change(&booking, &to).await)["approval"], "pending");
        priced.act("desk", &booking, "approve").await;
        assert_eq!(priced.total().await, total, "{to}");
    }
}

#[tokio::test]
async fn max_amount_limits_what_the_approved_change_adds() {
    let priced = PricedClub::new().await;
    let booking = priced.book_before_approvals().await;
    let mut to = place(&priced.board, "03-11", (14, 16));

    to["max_amount"] = "59.99".into();
    let refused = priced.change(&booking, &to).await;
    refused.is_problem(409, "amount_exceeded");
    assert_eq!(refused.body["amount"], "60.00");

    to["max_amount"] = "60.00".into();
    assert_eq!(succeeded(priced.change(&booking, &to).await)["approval"], "pending");
}

#[tokio::test]
async fn a_new_title_of_a_waiting_change_adds_nothing() {
    let priced = PricedClub::new().await;
    let booking = priced.book_before_approvals().await;
    succeeded(priced.change(&booking, &place(&priced.board, "03-11", (14, 16))).await);

    succeeded(priced.change(&booking, &json!({"title": "Review", "max_amount": "0.00"})).await);
}

#[tokio::test]
async fn a_later_booking_does_not_take_the_hours_that_a_waiting_change_was_quoted_with() {
    for date in ["03-10", "03-11"] {
        let priced = PricedClub::with_flex().await;
        let booking = priced.book_before_approvals().await;
        let to = place(&priced.board, date, (14, 16));
        assert_eq!(priced.quote(&booking, &to).await, "0.00");
        succeeded(priced.change(&booking, &to).await);

        let later = priced.club.book("anna", &priced.club.room, "03-12", (9, 11)).await;
        assert_eq!(priced.amount(&later).await, "40.00");

        priced.act("desk", &booking, "approve").await;
        assert_eq!(priced.amount(&booking).await, "0.00");
    }
}
