//! These tests are about month's end, charges, billing details and the settings of invoices.

mod billing;
mod charges;
mod checks;
mod issuing;
mod month;
mod own_month;
mod program;
mod settings;

use serde_json::{Value, json};

use super::{admin::admin, browser::Browser, statements::id_of};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::Response;

const MARCH: &str = "/admin/statement?month=2026-03";
const APRIL: &str = "/admin/statement?month=2026-04";

/// It is March. Anna has the plan Flex for €190, and Boris has nothing.
async fn with_flex() -> Club {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    admin(&club.app).await;
    club.change("invoicing", json!({"currency": "EUR"})).await;
    club.add_priced_plan("Flex", "190").await;
    club.set("anna", json!({"plan": "Flex"})).await;
    club
}

async fn owner_of(club: &Club) -> Browser<'_> {
    Browser::signed_in_as(&club.app, "root@example.com").await
}

async fn payer(club: &Club, name: &str) -> String {
    id_of(club, &format!("users/{}", email(name))).await
}

async fn set_invoicing(club: &Club, settings: Value) {
    club.change("invoicing", settings).await;
}

async fn credit(club: &Club, name: &str, text: &str, amount: &str) {
    club.sell(json!({"user": email(name), "description": text, "unit_amount": amount})).await;
}

async fn close_march(club: &Club) {
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
}

/// The words of a month's page, as the owner reads it.
async fn words_of(club: &Club, month: &str) -> String {
    owner_of(club).await.open(month).await.words()
}

/// Opens the first link of a page that has this text.
async fn click(browser: &mut Browser<'_>, page: &str, text: &str) -> Response {
    let page = browser.open(page).await;
    let (before, _) = page
        .text
        .split_once(&format!(">{text}</a>"))
        .unwrap_or_else(|| panic!("no link {text:?} in: {}", page.words()));

    let (_, rest) = before.rsplit_once("<a ").expect("a link");
    let path = rest.split("href=\"").nth(1).and_then(|rest| rest.split(['"', '#']).next());
    browser.open(&path.expect("an address").replace("&amp;", "&")).await
}

#[track_caller]
fn assert_says(words: &str, wanted: &str) {
    let words = words.replace('\u{2060}', "");
    assert!(words.contains(wanted), "{wanted:?} is not in: {words}");
}

#[track_caller]
fn assert_lacks(words: &str, unwanted: &str) {
    assert!(!words.contains(unwanted), "{unwanted:?} is in: {words}");
}

#[track_caller]
fn assert_leads_to(saved: &Response, month: &str) {
    assert_eq!(saved.status, 303, "{}", saved.words());
    assert!(saved.header("location").starts_with(month), "{}", saved.header("location"));
}
