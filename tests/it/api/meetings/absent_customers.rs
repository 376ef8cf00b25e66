//! An outside customer owes what was agreed, whether she comes on time, late or not at all.
//!
//! The room costs 20 an hour, and the space does not charge its members' no-shows.

use serde_json::json;

use super::customer_links::{club, new_token, pass_check_in_window, press};
use crate::api::club::{Club, email, succeeded};
use crate::api::memberships::id;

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

#[tokio::test]
async fn a_late_check_in_across_the_end_of_a_month_keeps_each_days_cap() {
    let club = club().await;
    succeeded(club.try_price("ROOM", json!({"amount": "30", "day_amount": "180"})).await);
    let karin = json!({"without_host": true, "guest": {"name": "Karin", "email": email("karin")}});
    let booking = club.meeting("desk", ("03-31", 9, 26), karin).await;
    let token = new_token(&club, "karin").await;
    club.go_to("03-31", 9).await;
    club.app.clock.advance_ms(15 * 60_000);
    club.fire_all_timers().await;
    club.go_to("03-31", 14).await;

    press(&club, &token, "/requests/check-in").await;

    let totals = [club.totals("2026-03").await["Karin"], club.totals("2026-04").await["Karin"]];
    assert_eq!(totals, [18_000, 6_000]);
    assert_eq!(club.booking("desk", id(&booking)).await["starts_at"], "2026-03-31T14:00:00+02:00");
}
