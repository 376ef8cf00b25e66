//! An outside customer owes what was agreed, whether she comes on time, late or not at all.
//!
//! The room costs 20 an hour, and the space does not charge its members' no-shows.

use serde_json::json;

use super::customer_links::{club, new_token, pass_check_in_window, press};
use crate::api::club::{Club, email};

/// Karin has the room from 9:00 to 12:00, and has not checked in. Returns her link's token.
async fn miss_check_in(club: &Club) -> String {
    let guest = json!({"name": "Karin", "email": email("karin")});
    club.meeting("desk", ("03-10", 9, 12), json!({"guest": guest, "without_host": true})).await;
    let token = new_token(club, "karin").await;
    pass_check_in_window(club).await;
    token
}

#[tokio::test]
async fn a_customer_who_does_not_check_in_owes_the_whole_amount() {
    let club = club().await;

    miss_check_in(&club).await;

    assert_eq!(club.totals("2026-03").await.get("Karin"), Some(&6_000));
}

#[tokio::test]
async fn a_customer_who_checks_in_late_owes_the_whole_amount() {
    let club = club().await;
    let token = miss_check_in(&club).await;
    club.app.clock.advance_ms(50 * 60_000);

    press(&club, &token, "/requests/check-in").await;

    assert_eq!(club.totals("2026-03").await.get("Karin"), Some(&6_000));
}
