//! The extras of a booking are owed only if it takes place, and its customer sees them.
//!
//! The room costs 20 an hour, and a lunch 12.

use mesto_booking::values::format::NEWEST;
use serde_json::{Value, json};

use super::customer_links::{self, new_token, page, pass_check_in_window, press, rent};
use super::{path, to};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::post;

const LUNCHES: &str = "anna LUNCH 4 12.00";

async fn club() -> Club {
    let club = customer_links::club().await;
    club.price("LUNCH", "12").await;
    club
}

async fn add_lunches(club: &Club, booking: &Value) {
    club.sell(json!({"code": "LUNCH", "quantity": 4, "booking": booking["id"]})).await;
}

/// Anna has the room on 10 March from 9:00 to 11:00, with four lunches.
async fn meeting_with_lunches(club: &Club) -> Value {
    let booking = club.meeting("anna", ("03-10", 9, 11), json!({})).await;
    add_lunches(club, &booking).await;
    booking
}

async fn act(club: &Club, name: &str, booking: &Value, verb: &str) {
    succeeded(club.call(name, post(&path(booking, verb))).await);
}

async fn lunches_in(club: &Club, month: &str) -> Vec<String> {
    let mut lines = club.invoices(month).await;
    lines.retain(|line| line.contains("LUNCH"));
    lines
}

#[tokio::test]
async fn extras_lapse_with_their_booking_and_return_with_it() {
    let club = club().await;
    let booking = meeting_with_lunches(&club).await;
    let sales = format!("sales?user={}", email("anna"));

    act(&club, "anna", &booking, "/cancel").await;
    assert_eq!(club.invoices("03").await, [""; 0]);
    assert_eq!(club.read(&sales).await["items"][0]["lapsed"], true);

    act(&club, "anna", &booking, "/restore").await;
    assert_eq!(lunches_in(&club, "03").await, [LUNCHES]);
    assert_eq!(club.read(&sales).await["items"][0]["lapsed"], false);
}

#[tokio::test]
async fn extras_lapse_with_a_request_that_is_declined_or_expires() {
    for is_declined in [true, false] {
        let club = club().await;
        club.rules(json!({"approval": true})).await;
        let booking = meeting_with_lunches(&club).await;

        if is_declined {
            act(&club, "desk", &booking, "/decline").await;
        }
        club.go_to("03-11", 9).await;

        assert_eq!(club.invoices("03").await, [""; 0], "{is_declined}");
    }
}

#[tokio::test]
async fn a_no_show_owes_its_extras_only_if_it_is_charged_even_once_it_is_anonymous() {
    for (is_charged, owed) in [(true, &[LUNCHES][..]), (false, &[])] {
        let club = club().await;
        club.edit_space(|space| space["rules"]["charge_no_shows"] = is_charged.into()).await;
        meeting_with_lunches(&club).await;

        pass_check_in_window(&club).await;
        assert_eq!(lunches_in(&club, "03").await, owed);

        club.change("settings", json!({"anonymize_after_days": 32})).await;
        club.go_to("04-20", 9).await;
        club.fire_all_timers().await;
        let sales = club.read(&format!("sales?user={}", email("anna"))).await;
        assert!(sales["items"][0]["booking"].is_null(), "{sales}");
        assert_eq!(lunches_in(&club, "03").await, owed);
    }
}

#[tokio::test]
async fn a_charge_and_what_is_sold_after_the_cancellation_stay() {
    let club = club().await;
    let booking = club.meeting("anna", ("03-10", 9, 11), json!({})).await;
    club.sell(json!({"unit_amount": "30", "description": "Set-up", "booking": booking["id"]}))
        .await;

    act(&club, "anna", &booking, "/cancel").await;
    add_lunches(&club, &booking).await;

    assert_eq!(club.invoices("03").await, ["anna CHARGE 1 30.00", LUNCHES]);
}

#[tokio::test]
async fn an_extra_in_a_closed_month_is_credited_when_its_booking_is_cancelled() {
    let club = club().await;
    let booking = club.meeting("anna", ("04-10", 9, 11), json!({})).await;
    let lunches =
        json!({"code": "LUNCH", "quantity": 4, "booking": booking["id"], "date": "2026-03-20"});
    club.sell(lunches).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    act(&club, "anna", &booking, "/cancel").await;

    assert_eq!(club.invoices("03").await, [LUNCHES]);
    assert_eq!(club.invoices("04").await, ["anna LUNCH -4 12.00"]);
}

#[tokio::test]
async fn an_extra_from_before_the_upgrade_lapses_only_with_a_later_cancellation() {
    let club = Club::in_format(12, &["anna"]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    club.price("LUNCH", "12").await;
    let earlier = meeting_with_lunches(&club).await;
    act(&club, "anna", &earlier, "/cancel").await;
    let later = meeting_with_lunches(&club).await;

    club.app.replica.set_format(NEWEST);
    act(&club, "anna", &later, "/cancel").await;

    assert_eq!(lunches_in(&club, "03").await, [LUNCHES]);
}

#[tokio::test]
async fn a_customer_sees_her_extras_and_the_total_until_she_cancels() {
    let club = club().await;
    add_lunches(&club, &rent(&club, "03-10", "karin").await).await;
    let token = new_token(&club, "karin").await;

    let words = page(&club, &token).await.words();
    for wanted in ["€40.00", "4 × LUNCH", "€48.00", "€88.00"] {
        assert!(words.contains(wanted), "{wanted}: {words}");
    }

    let words = press(&club, &token, "/requests/withdraw").await.words();
    assert!(!words.contains("LUNCH"), "{words}");
    assert_eq!(club.invoices("03").await, [""; 0]);
}

#[tokio::test]
async fn only_the_customers_email_has_her_extras_and_the_total() {
    let club = club().await;
    let guest = json!({"name": "Karin Vogt", "email": email("karin")});
    let body = json!({"guest": guest, "without_host": true, "attendees": super::people(&["out"])});
    add_lunches(&club, &club.meeting("desk", ("03-10", 9, 11), body).await).await;

    let emails = club.emails().await;

    let own = &to(&emails, "karin")[0].text;
    for wanted in ["€40.00", "4 × LUNCH", "€48.00", "€88.00"] {
        assert!(own.contains(wanted), "{wanted}: {own}");
    }
    assert!(!to(&emails, "out")[0].text.contains("LUNCH"));
}
