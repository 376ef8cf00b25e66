//! A pass is defined on the price list, and staff give it by choosing it.

use serde_json::json;

use super::{assert_says, in_euros, owner_of, priced_lines, set_rate};
use crate::api::club::{Club, email};
use crate::pages::statements::page_of;

const PRICES: &str = "/admin/prices";

/// Desks cost 25 a day, and "Two days" costs 40 and is valid for 30 days.
async fn with_listed_pass() -> Club {
    let club = in_euros().await;
    let mut owner = set_rate(&club, "desk", "25").await;
    let mut form = owner.open(PRICES).await.form(PRICES);
    for (name, value) in [
        ("description", "Two days"),
        ("amount", "40"),
        ("pass/kinds", "desk"),
        ("pass/amount", "2"),
        ("pass/valid_days", "30"),
    ] {
        form = form.fill(name, value);
    }

    let saved = owner.save(&form).await;
    assert_says(&owner.follow(&saved).await.words(), "2 desk days, valid for 30 days");
    club
}

#[tokio::test]
async fn a_chosen_pass_pays_for_days_without_a_plan() {
    let club = with_listed_pass().await;
    let mut owner = owner_of(&club).await;
    let page = page_of(&club, "anna").await;
    let form = owner.open(&page).await.form(&format!("{page}/passes"));
    let given = owner.submit(&form.fill("listed", "TWO-DAYS")).await;

    let words = owner.follow(&given).await.words();
    assert_says(&words, "until 2026-03-31");
    assert!(!words.contains("won't be spent"), "{words}");

    for date in ["03-10", "03-11", "03-12"] {
        club.book("anna", &club.desk, date, (9, 10)).await;
    }
    let mut lines = priced_lines(&club, "03").await;
    lines.sort();
    assert_eq!(lines, ["anna DESK-DAY 1 25.00", "anna TWO-DAYS 1 40.00"]);
}

#[tokio::test]
async fn a_pass_named_like_a_listed_one_has_its_price() {
    let club = with_listed_pass().await;
    let mut owner = owner_of(&club).await;
    let page = page_of(&club, "anna").await;
    let form = owner.open(&page).await.form_with(&format!("{page}/passes"), "name");

    owner.submit(&form.fill("name", "two days").fill("amount", "2")).await;
    assert_eq!(priced_lines(&club, "03").await, ["anna TWO-DAYS 1 40.00"]);
}

#[tokio::test]
async fn neither_a_pass_nor_a_rate_is_offered_as_an_extra() {
    let club = with_listed_pass().await;
    club.price("LUNCH", "8").await;

    let mut owner = owner_of(&club).await;
    let page = owner.open(&format!("/admin/extras?user={}", email("anna"))).await;
    let offered = ["LUNCH", "TWO-DAYS", "DESK-DAY"].map(|code| page.text.contains(code));
    assert_eq!(offered, [true, false, false]);
}

#[tokio::test]
async fn a_pass_cannot_be_sold_as_an_extra() {
    let club = with_listed_pass().await;
    let sale = json!({"code": "TWO-DAYS", "user": email("anna")});
    let refused = club.admin_post("sales", &sale).await;
    assert_eq!(refused.body["errors"][0]["code"], "is_a_pass");
}
