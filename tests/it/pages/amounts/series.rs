//! A series shows what its dates cost, and spends only what was agreed.

use serde_json::json;

use super::{BOOK, amounts_of, does_not_say, priced_club, room_sheet, says};
use crate::api::club::{email, local, succeeded};
use crate::api::fixture::post;
use crate::pages::{calendar::browser, later_dates::weekly_meeting};

#[tokio::test]
async fn the_sheet_adds_up_the_dates_of_a_series() {
    let club = priced_club().await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.open(&room_sheet(&club, 9, 11)).await.form(BOOK);

    let page = anna.submit(&form.fill("every", "week").fill("until", "2026-03-24")).await;
    says(&page, "4 h included · 4 h × €20.00");
    says(&page, "Book 4 dates for €80.00");

    anna.submit(&page.form(BOOK)).await;
    assert_eq!(amounts_of(&club, "anna").await, ["0.00", "0.00", "40.00", "40.00"]);
}

#[tokio::test]
async fn a_change_of_later_dates_shows_its_amount() {
    let club = priced_club().await;
    let series = weekly_meeting(&club).await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.series_sheet(&series).await.fill("ends_at", "11:00");

    let page = anna.submit(&form.clone().fill("apply", "yes")).await;
    says(&page, "4 h included · 2 h × €20.00");
    anna.submit(&page.form(&form.action)).await;

    // The three hours that were included stay so, and the oldest date gets the fourth.
    assert_eq!(amounts_of(&club, "anna").await, ["0.00", "20.00", "20.00"]);
}

#[tokio::test]
async fn the_amount_of_later_dates_leaves_out_the_earlier_ones() {
    let club = priced_club().await;
    club.book("anna", &club.room, "03-04", (9, 13)).await;
    let weekly = json!({"desk": club.room, "starts_at": local("03-03", 9), "ends_at": local("03-03", 10), "rrule": "FREQ=WEEKLY;COUNT=3"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&weekly)).await);
    let second = format!("/bookings/{}", series["bookings"][1]["id"].as_str().expect("an id"));

    let mut anna = browser(&club, "anna").await;
    let form =
        anna.open(&format!("{second}/edit?scope=later")).await.form(&format!("{second}/move"));
    let page = anna.submit(&form.fill("ends_at", "11:00").fill("apply", "yes")).await;

    says(&page, "Save 2 dates for €80.00");
}

#[tokio::test]
async fn a_handover_by_staff_shows_what_the_successor_pays() {
    let club = priced_club().await;
    let series = weekly_meeting(&club).await;
    let action = format!("{series}/hand-over");
    let mut desk = browser(&club, "desk").await;
    let form = desk.open(&series).await.form(&action);

    let asked = desk.submit(&form.fill("user", "boris@example.com")).await;
    says(&asked, "3 h × €20.00");
    desk.submit(&asked.form(&action)).await;
    assert_eq!(amounts_of(&club, "boris").await, ["20.00"; 3]);
}

#[tokio::test]
async fn a_series_goes_on_at_a_higher_price_once_that_is_agreed() {
    let club = priced_club().await;
    club.two_weeks_ahead(json!({})).await;
    club.book("anna", &club.room, "03-04", (9, 13)).await;
    let series = club.rolling(json!({"allow_overage": true})).await;
    let path = format!("/series/{}", series["id"].as_str().expect("an id"));
    club.price("ROOM", "25").await;
    club.roll_to("03-03").await;

    let mut anna = browser(&club, "anna").await;
    let page = anna.open(&path).await;
    says(&page, "17 Mar: 1 h × €25.00");
    says(&page, "Go on at the new price");

    let agreed = anna.submit(&page.form_with(&format!("{path}/change"), "max_amount")).await;
    assert_eq!(agreed.status, 303, "{}", agreed.words());
    does_not_say(&anna.follow(&agreed).await, "Go on at the new price");

    club.roll_to("03-04").await;
    assert_eq!(amounts_of(&club, "anna").await, ["0.00", "20.00", "25.00"]);
}

#[tokio::test]
async fn a_price_that_rises_again_before_the_consent_is_shown() {
    let club = priced_club().await;
    club.two_weeks_ahead(json!({})).await;
    club.book("anna", &club.room, "03-04", (9, 13)).await;
    let series = club.rolling(json!({"allow_overage": true})).await;
    let path = format!("/series/{}", series["id"].as_str().expect("an id"));
    club.price("ROOM", "25").await;
    club.roll_to("03-03").await;

    let mut anna = browser(&club, "anna").await;
    let form = anna.open(&path).await.form_with(&format!("{path}/change"), "max_amount");
    club.price("ROOM", "30").await;
    says(&anna.submit(&form).await, "Confirm for €30.00");
}

#[tokio::test]
async fn a_date_over_a_limit_is_not_blamed_on_a_price() {
    let club = priced_club().await;
    club.two_weeks_ahead(json!({})).await;
    club.app.give_plan(&email("anna"), &json!({"name": "Capped", "hours_per_month": 2})).await;
    let series = club.rolling(json!({"allow_overage": true})).await;
    club.roll_to("03-03").await;

    let path = format!("/series/{}", series["id"].as_str().expect("an id"));
    let page = browser(&club, "anna").await.open(&path).await;
    says(&page, "Booking limit reached");
    does_not_say(&page, "A price has risen");
}
