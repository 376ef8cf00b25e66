//! These tests are about the owner's pages for standard rates, plans, passes and changes of prices.

mod changes;
mod checks;
mod passes;
mod plans;
mod reviews;
mod room_prices;
mod standard;

use serde_json::json;

use super::{admin::admin, browser::Browser, statements::id_of};
use crate::api::club::Club;

const PLANS: &str = "/admin/plans";
const ROOM_RATE: &str = "/admin/rates/room";

/// A space that invoices in euros, with its owner and the member Anna.
async fn in_euros() -> Club {
    let club = Club::with_front_desk(&["anna"]).await;
    club.change("invoicing", json!({"currency": "EUR"})).await;
    admin(&club.app).await;
    club
}

async fn owner_of(club: &Club) -> Browser<'_> {
    Browser::signed_in_as(&club.app, "root@example.com").await
}

/// Types the rate of a kind, such as `room`, and returns the owner's browser.
async fn set_rate<'a>(club: &'a Club, kind: &str, amount: &str) -> Browser<'a> {
    let mut owner = owner_of(club).await;
    let form = owner.open(PLANS).await.form(&format!("/admin/rates/{kind}"));
    let saved = owner.save(&form.fill("amount", amount)).await;
    assert_eq!(saved.status, 303, "{}", saved.words());
    owner
}

async fn page_of_plan(club: &Club, name: &str) -> String {
    format!("{PLANS}/{}", id_of(club, &format!("plans/{name}")).await)
}

fn page_of_room(club: &Club) -> String {
    format!("/admin/spaces/berlin/places/{}", club.room)
}

/// The lines of a month's invoices that have an amount, as `who code quantity unit-amount`.
async fn priced_lines(club: &Club, month: &str) -> Vec<String> {
    let mut lines = club.invoices(month).await;
    lines.retain(|line| line.split(' ').count() == 4);
    lines
}

#[track_caller]
fn assert_says(words: &str, wanted: &str) {
    assert!(words.contains(wanted), "{wanted:?} is not in: {words}");
}
