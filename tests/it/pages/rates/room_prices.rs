//! The owner enters the most that a day costs, and a percentage off for a plan or a team.

use serde_json::{Value, json};

use super::{PLANS, ROOM_RATE, assert_says, in_euros, owner_of, page_of_plan, page_of_room};
use crate::api::club::{Club, hours, succeeded, with_overage};
use crate::api::fixture::Response;
use crate::pages::{admin::admin, review::undo_of, statements::id_of};

/// Rooms cost 30 an hour and at most 180 a day, and Anna has a plan that includes nothing.
async fn with_capped_rate() -> Club {
    let club = in_euros().await;
    club.plan("anna", &[]).await;
    save(&club, (PLANS, ROOM_RATE), &[("amount", "30"), ("day_amount", "180")]).await;
    club
}

/// Fills in the form of a page that has the first of these fields, and confirms its review.
async fn save(club: &Club, (page, action): (&str, &str), fields: &[(&str, &str)]) -> Response {
    let mut owner = owner_of(club).await;
    let mut form = owner.open(page).await.form_with(action, fields[0].0);
    for (name, value) in fields {
        form = form.fill(name, value);
    }
    owner.save(&form).await
}

async fn save_plan(club: &Club, fields: &[(&str, &str)]) -> Response {
    let page = page_of_plan(club, "anna").await;
    save(club, (&page, &page), fields).await
}

async fn words_of(club: &Club, page: &str) -> String {
    owner_of(club).await.open(page).await.words()
}

async fn amount_of(club: &Club, booking: &str) -> Value {
    club.booking("anna", booking).await["amount"].clone()
}

fn percent_off(percent: impl Into<Value>) -> Value {
    let mut allowance = with_overage(hours(0, "room"));
    allowance["percent_off"] = percent.into();
    json!({"allowances": [allowance]})
}

#[track_caller]
fn assert_refused(response: &Response, pointer: &str) {
    assert_eq!(response.status, 422, "{}", response.text);
    assert_eq!(response.body["errors"][0]["pointer"], pointer);
}

#[tokio::test]
async fn a_cap_and_a_percentage_read_as_sentences() {
    let club = with_capped_rate().await;
    save_plan(&club, &[("allowances/1/percent_off", "20")]).await;

    let words = words_of(&club, PLANS).await;
    assert_says(&words, "Rooms cost €30 an hour, at most €180 a day for one booking.");
    assert_says(&words, "20% off each room");
    assert_says(&words_of(&club, &page_of_plan(&club, "anna").await).await, "20% off each room.");
}

#[tokio::test]
async fn a_cap_and_a_percentage_are_charged() {
    let club = with_capped_rate().await;
    save_plan(&club, &[("allowances/1/percent_off", "20")]).await;

    let short = club.book("anna", &club.room, "03-10", (9, 12)).await;
    let long = club.book("anna", &club.room, "03-11", (9, 17)).await;
    assert_eq!(amount_of(&club, &short).await, "72.00");
    assert_eq!(amount_of(&club, &long).await, "144.00");
}

#[tokio::test]
async fn removing_either_spares_what_is_booked() {
    let club = with_capped_rate().await;
    club.change("plans/anna", percent_off(20)).await;
    let earlier = club.book("anna", &club.room, "03-10", (9, 17)).await;

    save(&club, (PLANS, ROOM_RATE), &[("day_amount", "")]).await;
    save_plan(&club, &[("allowances/0/percent_off", "")]).await;
    let later = club.book("anna", &club.room, "03-11", (9, 17)).await;

    assert_eq!(amount_of(&club, &earlier).await, "144.00");
    assert_eq!(amount_of(&club, &later).await, "240.00");
}

#[tokio::test]
async fn undoing_a_cap_spares_what_is_booked() {
    let club = with_capped_rate().await;
    let mut owner = owner_of(&club).await;
    let form = owner.open(PLANS).await.form(ROOM_RATE);
    let saved = owner.save(&form.fill("day_amount", "150")).await;
    let undo = undo_of(&mut owner, &saved).await;

    let earlier = club.book("anna", &club.room, "03-10", (9, 17)).await;
    owner.submit(&undo).await;
    let later = club.book("anna", &club.room, "03-11", (9, 17)).await;

    assert_eq!(amount_of(&club, &earlier).await, "150.00");
    assert_eq!(amount_of(&club, &later).await, "180.00");
}

#[tokio::test]
async fn undoing_a_percentage_spares_what_is_booked() {
    let club = with_capped_rate().await;
    club.change("plans/anna", percent_off(10)).await;
    let mut owner = owner_of(&club).await;
    let page = page_of_plan(&club, "anna").await;
    let form = owner.open(&page).await.form_with(&page, "allowances/0/kinds");
    let saved = owner.save(&form.fill("allowances/0/percent_off", "20")).await;
    let undo = undo_of(&mut owner, &saved).await;

    let earlier = club.book("anna", &club.room, "03-10", (9, 12)).await;
    owner.submit(&undo).await;
    let later = club.book("anna", &club.room, "03-11", (9, 12)).await;

    assert_eq!(amount_of(&club, &earlier).await, "72.00");
    assert_eq!(amount_of(&club, &later).await, "81.00");
}

#[tokio::test]
async fn a_rooms_cap_outlasts_edits_that_do_not_name_it() {
    let club = in_euros().await;
    let room = page_of_room(&club);
    let form = (room.as_str(), &*format!("{room}/price"));
    save(&club, form, &[("price", "30"), ("day_amount", "180")]).await;
    assert_says(
        &words_of(&club, PLANS).await,
        "R costs €30 an hour, at most €180 a day for one booking.",
    );

    save(&club, ("/admin/prices", "/admin/prices"), &[("listed", "yes"), ("amount", "32")]).await;
    save(&club, form, &[("price", "34")]).await;
    club.price("R", "36").await;
    assert_eq!(club.read("prices").await["items"][0]["day_amount"], "180.00");

    let cleared = club.try_price("R", json!({"amount": "36", "day_amount": null})).await;
    assert_eq!(succeeded(cleared)["day_amount"], Value::Null);
}

#[tokio::test]
async fn a_cap_is_not_below_the_hour() {
    let club = with_capped_rate().await;
    let lower = club.try_price("ROOM-HOUR", json!({"amount": "30", "day_amount": "29"})).await;
    assert_refused(&lower, "/day_amount");
    assert_refused(&club.try_price("ROOM-HOUR", json!({"amount": "181"})).await, "/amount");

    let refused = save(&club, (PLANS, ROOM_RATE), &[("amount", "181")]).await;
    assert_says(&refused.words(), "A day can’t cost less than an hour.");
}

#[tokio::test]
async fn only_an_hourly_price_has_a_cap() {
    let club = in_euros().await;
    club.add_priced_plan("FLEX", "190").await;
    save(&club, (PLANS, "/admin/rates/desk"), &[("amount", "25")]).await;

    let capped = json!({"amount": "20", "day_amount": "200"});
    let mut rent = capped.clone();
    rent["per"] = "month".into();
    let mut pass = capped.clone();
    pass["pass"] = hours(10, "room");
    for (code, body) in [("FLEX", &capped), ("DESK-DAY", &capped), ("RENT", &rent), ("TEN", &pass)]
    {
        assert_refused(&club.try_price(code, body.clone()).await, "/day_amount");
    }
}

#[tokio::test]
async fn a_cap_without_a_price_is_refused() {
    let club = in_euros().await;
    let room = page_of_room(&club);
    for form in [(PLANS, ROOM_RATE), (&room, &format!("{room}/price"))] {
        assert_eq!(save(&club, form, &[("day_amount", "180")]).await.status, 422);
    }
}

#[tokio::test]
async fn a_percentage_stays_until_it_is_cleared() {
    let club = with_capped_rate().await;
    let plain = json!({"allowances": [with_overage(hours(2, "room"))]});

    for clearing in [percent_off(0), percent_off(Value::Null), json!({"allowances": []})] {
        club.change("plans/anna", percent_off(20)).await;
        let kept = club.change("plans/anna", plain.clone()).await;
        assert_eq!(kept["allowances"][0]["percent_off"], 20);

        club.change("plans/anna", clearing).await;
        let cleared = club.change("plans/anna", plain.clone()).await;
        assert_eq!(cleared["allowances"][0]["percent_off"], Value::Null);
    }
}

#[tokio::test]
async fn a_percentage_is_0_to_100() {
    let club = with_capped_rate().await;
    for percent in [-1, 101, 276] {
        let refused = club.admin_patch("plans/anna", &percent_off(percent)).await;
        assert_refused(&refused, "/allowances/0/percent_off");
    }
}

#[tokio::test]
async fn a_percentage_allows_more_unless_the_request_says_otherwise() {
    let club = with_capped_rate().await;
    let mut allowance = hours(0, "room");
    allowance["percent_off"] = 20.into();
    let plan = club.change("plans/anna", json!({"allowances": [allowance]})).await;
    assert_eq!(plan["allowances"][0]["overage"], true);
}

#[tokio::test]
async fn a_percentage_that_nobody_would_get_is_refused() {
    let club = with_capped_rate().await;
    club.change("plans/anna", json!({"allowances": [hours(4, "room")]})).await;
    let refused = save_plan(&club, &[("allowances/0/percent_off", "20")]).await;
    assert_says(&refused.words(), "Nobody would get this discount.");
}

#[tokio::test]
async fn a_team_has_a_percentage_without_a_rate() {
    let club = in_euros().await;
    club.team(&["anna"], &[]).await;
    club.set_desk(&club.room, json!({"code": "BIG"})).await;
    club.price("BIG", "20").await;

    let team = format!("/admin/teams/{}", id_of(&club, "teams/Acme").await);
    let details = format!("{team}?tab=details");
    save(&club, (&details, &team), &[("allowances/1/percent_off", "25")]).await;

    assert_says(&words_of(&club, &team).await, "25% off each room");
    assert_says(&words_of(&club, PLANS).await, "Acme: 25% off each room.");
    let booking = club.book("anna", &club.room, "03-10", (9, 11)).await;
    assert_eq!(amount_of(&club, &booking).await, "30.00");
}

#[tokio::test]
async fn format_12_has_neither() {
    let club = Club::in_format(12, &["anna"]).await;
    club.plan("anna", &[]).await;
    let page = admin(&club.app).await.open(PLANS).await;
    assert!(!page.text.contains("day_amount") && !page.text.contains("percent_off"));

    let mut cleared = percent_off(Value::Null);
    cleared["code"] = "NEW".into();
    club.change("plans/anna", cleared).await;
    assert_eq!(club.admin_patch("plans/anna", &percent_off(20)).await.status, 409);
}
