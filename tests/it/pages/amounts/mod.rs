//! The amount comes first on every form that books, and a member sees their own month.
//!
//! Rooms cost 20 an hour and desks 25 a day. Anna has Flex, which costs 190 and includes 4 room
//! hours; Boris has no plan. It is Monday, 2 March 2026.

mod agreed;
mod booking;
mod buttons;
mod cancelling;
mod display;
mod dragging;
mod month;
mod notices;
mod series;
mod sheet;
mod statement;
mod tariffs;

use serde_json::json;

use crate::api::{
    club::{Club, email, hours, with_overage},
    fixture::Response,
};
use crate::pages::browser::Browser;

const BOOK: &str = "/bookings";

async fn priced_club() -> Club {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.change("invoicing", json!({"currency": "EUR"})).await;
    for (code, amount) in [("ROOM", "20"), ("DESK", "25"), ("FLEX", "190")] {
        club.price(code, amount).await;
    }
    let rates = json!([
        {"kinds": ["room"], "unit": "hours", "code": "ROOM"},
        {"kinds": ["desk"], "unit": "days", "code": "DESK"},
    ]);
    club.change("invoicing", json!({"rates": rates})).await;

    let allowances = [with_overage(hours(4, "room"))];
    let flex = json!({"name": "Flex", "code": "FLEX", "allowances": allowances});
    club.app.give_plan(&email("anna"), &flex).await;
    club
}

/// The query of a sheet for a place on 3 March, from one hour to another.
fn on_tuesday(place: &str, from: u8, to: u8) -> String {
    format!("desk={place}&local_start=2026-03-03T{from:02}:00&local_end=2026-03-03T{to:02}:00")
}

/// The sheet for the room on 3 March.
fn room_sheet(club: &Club, from: u8, to: u8) -> String {
    format!("/spaces/berlin/book?{}", on_tuesday(&club.room, from, to))
}

/// The amounts of a member's active bookings, sorted.
async fn amounts_of(club: &Club, name: &str) -> Vec<String> {
    let bookings = club.active(name).await;
    let amounts = bookings.iter().map(|booking| booking["amount"].as_str().expect("an amount"));
    let mut amounts: Vec<_> = amounts.map(str::to_owned).collect();
    amounts.sort();
    amounts
}

/// An outside customer's browser, and the path of the link in their email.
async fn customers_page<'a>(club: &'a Club, name: &str) -> (Browser<'a>, String) {
    let emails = club.emails().await;
    let sent = emails.iter().find(|sent| sent.to == email(name)).expect("an email");
    let mut words = sent.text.split_whitespace();
    let path = words.find_map(|word| word.find("/requests/confirm").map(|at| &word[at..]));
    (Browser::new(&club.app), path.expect("a link").to_owned())
}

#[track_caller]
fn says(page: &Response, words: &str) {
    assert!(page.words().contains(words), "no {words:?} in: {}", page.words());
}

#[track_caller]
fn does_not_say(page: &Response, words: &str) {
    let all = page.words().to_lowercase();
    assert!(!all.contains(&words.to_lowercase()), "{words:?} in: {all}");
}
