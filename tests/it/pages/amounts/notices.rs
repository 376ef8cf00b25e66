//! Prices and charges are announced: those of rooms, of no-shows, and of a member without a plan.

use serde_json::json;

use super::{customers_page, does_not_say, priced_club, room_sheet, says};
use crate::api::club::Club;
use crate::pages::{browser::Browser, calendar::browser};

const CHARGED: &str = "A missed booking is charged all the same.";

async fn require_check_in(club: &Club, charges_no_shows: bool) {
    let check_in = json!({"opens_minutes_before": 15, "release_minutes_after": 10});
    club.rules(json!({"check_in": check_in, "charge_no_shows": charges_no_shows})).await;
}

/// Lets the check-in of 3 March at 9:00 pass.
async fn miss_check_in(club: &Club) {
    club.go_to("03-03", 9).await;
    club.app.clock.advance_ms(10 * 60_000);
    club.fire_all_timers().await;
}

#[tokio::test]
async fn a_charged_no_show_is_announced_before_and_after() {
    let club = priced_club().await;
    require_check_in(&club, true).await;
    let mut boris = browser(&club, "boris").await;
    says(&boris.open(&room_sheet(&club, 9, 11)).await, CHARGED);

    let path = format!("/bookings/{}", club.book("boris", &club.room, "03-03", (9, 11)).await);
    says(&boris.open(&path).await, CHARGED);

    miss_check_in(&club).await;
    let mut boris = browser(&club, "boris").await;
    for page in [&path, "/bookings?show=all", "/"] {
        says(&boris.open(page).await, "The missed booking is charged: €40.00 net.");
    }
}

#[tokio::test]
async fn a_no_show_that_is_not_charged_threatens_nothing() {
    let club = priced_club().await;
    require_check_in(&club, false).await;
    let mut boris = browser(&club, "boris").await;
    does_not_say(&boris.open(&room_sheet(&club, 9, 11)).await, "missed booking");

    let path = format!("/bookings/{}", club.book("boris", &club.room, "03-03", (9, 11)).await);
    does_not_say(&boris.open(&path).await, "missed booking");

    miss_check_in(&club).await;
    does_not_say(&browser(&club, "boris").await.open(&path).await, "missed booking");
}

#[tokio::test]
async fn without_prices_a_no_show_counts_against_the_allowance() {
    let club = Club::new(&["anna"]).await;
    require_check_in(&club, true).await;
    let sheet = browser(&club, "anna").await.open(&room_sheet(&club, 9, 11)).await;
    says(&sheet, "A missed booking still counts against the allowance.");

    let path = format!("/bookings/{}", club.book("anna", &club.room, "03-03", (9, 11)).await);
    miss_check_in(&club).await;
    let page = browser(&club, "anna").await.open(&path).await;
    says(&page, "A missed booking still counts against the allowance.");
}

#[tokio::test]
async fn a_customer_is_warned_even_where_members_are_not_charged() {
    let club = priced_club().await;
    require_check_in(&club, false).await;
    club.walk_in("clara", "03-03", (9, 11)).await;
    let (mut clara, path) = customers_page(&club, "clara").await;

    says(&clara.open(&path).await, CHARGED);
}

#[tokio::test]
async fn a_member_without_a_plan_finds_the_membership_page_where_there_are_prices() {
    for (club, has_link) in [(priced_club().await, true), (Club::new(&["boris"]).await, false)] {
        let mut boris = browser(&club, "boris").await;
        for path in ["/", "/bookings"] {
            assert_eq!(!boris.open(path).await.links("/membership").is_empty(), has_link, "{path}");
        }
    }
}

#[tokio::test]
async fn the_public_list_of_rooms_has_their_prices() {
    let club = priced_club().await;
    club.rules(json!({"public_requests": true})).await;

    let list = Browser::new(&club.app).open("/spaces/berlin/request?date=2026-03-03").await;
    says(&list, "€20.00 an hour net");
}
