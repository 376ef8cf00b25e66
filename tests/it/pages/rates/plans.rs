//! A plan reads as sentences, and each of them has its own form.

use serde_json::json;

use super::{assert_says, in_euros, owner_of, page_of_plan, priced_lines, set_rate};
use crate::api::club::{Club, days, hours, with_overage};
use crate::api::fixture::Response;
use crate::pages::browser::Browser;

/// Fills in the form "Each month" of Anna's plan, and saves it.
async fn save_included(club: &Club, owner: &mut Browser<'_>, fields: &[(&str, &str)]) -> Response {
    let page = page_of_plan(club, "anna").await;
    let mut form = owner.open(&page).await.form_with(&page, "allowances/0/kinds");
    for (name, value) in fields {
        form = form.fill(&format!("allowances/{name}"), value);
    }
    owner.save(&form).await
}

#[tokio::test]
async fn an_amount_is_all_that_included_hours_need() {
    let club = in_euros().await;
    club.plan("anna", &[]).await;
    let mut owner = set_rate(&club, "room", "20").await;
    let saved = save_included(&club, &mut owner, &[("1/amount", "4")]).await;

    let words = owner.follow(&saved).await.words();
    assert_says(&words, "Includes 4 room hours; more costs the standard rate.");
    assert!(!words.to_lowercase().contains("overage"), "{words}");

    club.book("anna", &club.desk, "03-10", (9, 10)).await;
    club.book("anna", &club.room, "03-11", (9, 15)).await;
    assert_eq!(priced_lines(&club, "03").await, ["anna ROOM-HOUR 2 20.00"]);
}

#[tokio::test]
async fn allowances_with_the_same_terms_share_a_sentence() {
    let club = in_euros().await;
    club.plan("anna", &[with_overage(days(10, "desk")), with_overage(hours(4, "room"))]).await;
    set_rate(&club, "desk", "25").await;
    let mut owner = set_rate(&club, "room", "20").await;

    let words = owner.open(&page_of_plan(&club, "anna").await).await.words();
    assert_says(&words, "Includes 10 desk days and 4 room hours; more costs the standard rate.");
}

#[tokio::test]
async fn an_own_price_holds_until_the_rate_is_chosen() {
    let club = in_euros().await;
    club.plan("anna", &[with_overage(hours(0, "room"))]).await;
    let mut owner = set_rate(&club, "room", "20").await;

    let saved = save_included(&club, &mut owner, &[("0/overage", "own"), ("0/price", "15")]).await;
    assert_says(&owner.follow(&saved).await.words(), "more costs €15 an hour.");
    club.book("anna", &club.room, "03-10", (9, 11)).await;

    save_included(&club, &mut owner, &[("0/overage", "rate")]).await;
    club.book("anna", &club.room, "03-11", (9, 10)).await;
    let wanted = ["anna ANNA-ROOM 2 15.00", "anna ROOM-HOUR 1 20.00"];
    assert_eq!(priced_lines(&club, "03").await, wanted);
}

#[tokio::test]
async fn no_more_refuses_a_booking() {
    let club = in_euros().await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    let mut owner = set_rate(&club, "room", "20").await;

    save_included(&club, &mut owner, &[("0/overage", "no")]).await;
    club.is_refused("anna", &club.room, "03-10", (9, 11)).await;
}

#[tokio::test]
async fn no_limit_spares_the_rate() {
    let club = in_euros().await;
    club.plan("anna", &[]).await;
    let mut owner = set_rate(&club, "desk", "25").await;

    let saved = save_included(&club, &mut owner, &[("0/overage", "unlimited")]).await;
    assert_says(&owner.follow(&saved).await.words(), "Includes unlimited desk days.");
    club.book("anna", &club.desk, "03-10", (9, 10)).await;
    assert_eq!(priced_lines(&club, "03").await, [""; 0]);
}

#[tokio::test]
async fn a_price_that_nobody_would_pay_is_refused() {
    let club = in_euros().await;
    club.plan("anna", &[hours(4, "room")]).await;
    let mut owner = owner_of(&club).await;

    // The second is the released form, whose checkbox is not ticked.
    for choice in ["no", ""] {
        let fields = [("0/overage", choice), ("0/price", "15")];
        let refused = save_included(&club, &mut owner, &fields).await;
        assert_says(&refused.words(), "Nobody would pay this price.");
    }
    assert_eq!(club.read("prices").await["items"], json!([]));
}

#[tokio::test]
async fn one_form_leaves_the_other_terms() {
    let club = in_euros().await;
    club.plan("anna", &[hours(4, "room")]).await;
    let terms = json!({"kinds": ["room"], "hours_per_month": 40, "charge_guests": true});
    let before = club.change("plans/anna", terms).await;

    let mut owner = owner_of(&club).await;
    let page = page_of_plan(&club, "anna").await;
    for field in ["price", "allowances/0/kinds", "hours_per_month", "name"] {
        let form = owner.open(&page).await.form_with(&page, field);
        assert_eq!(owner.save(&form).await.status, 303, "{field}");

        let mut after = club.read("plans/anna").await;
        after["version"] = before["version"].clone();
        assert_eq!(after, before, "{field}");
    }
}

#[tokio::test]
async fn the_released_form_still_saves_a_whole_plan() {
    let club = in_euros().await;
    club.plan("anna", &[]).await;
    club.change("plans/anna", json!({"hours_per_month": 40})).await;

    let mut owner = owner_of(&club).await;
    let page = page_of_plan(&club, "anna").await;
    let mut form = owner.open(&page).await.form_with(&page, "name");
    form.fields.retain(|(name, _)| name != "part");
    for (name, value) in [
        ("0/kinds", "desk"),
        ("0/unit", "days"),
        ("1/kinds", "room"),
        ("1/unit", "hours"),
        ("1/amount", "2"),
        ("1/overage", "yes"),
    ] {
        form = form.fill(&format!("allowances/{name}"), value);
    }

    let saved = owner.save(&form).await;
    let words = owner.follow(&saved).await.words();
    assert_says(&words, "Includes unlimited desk days. Includes 2 room hours; more can be booked");
    assert_says(&words, "There is no cap");
}
