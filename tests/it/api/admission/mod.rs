//! Who may come in: admission, and the access that ends with its reason.

mod addresses;
mod ending;
mod front_desk;
mod owner;
mod strangers;
mod table;
mod upgrade;

use serde_json::{Value, json};

use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{PASSWORD, post};
use crate::pages::browser::Browser;

const CODE: &str = "Door code 4711";

/// A club with a door code, whose desk is free and whose room costs 20 an hour. `olga` is its
/// administrator, and `desk` its front desk.
async fn club() -> Club {
    let club = Club::with_price_list(&[]).await;
    club.app.admin(&email("olga")).await;
    club.change("spaces/berlin/messages", json!({"arrival_instructions": CODE})).await;
    club
}

/// Registers as anybody can.
async fn register(club: &Club, name: &str) -> Value {
    let account = json!({"email": email(name), "password": PASSWORD});
    club.app.succeeds(post("/api/v1/users").json(&account)).await
}

async fn join_by_link(club: &Club, name: &str) {
    let link = succeeded(club.admin_post("invites", &json!({"max_uses": 9})).await);
    let account = json!({"email": email(name), "password": PASSWORD, "invite": link["token"]});
    club.app.succeeds(post("/api/v1/users").json(&account)).await;
}

async fn is_admitted(club: &Club, name: &str) -> bool {
    let account = club.read(&format!("users/{}", email(name))).await;
    account["admitted"].as_bool().expect("an account says whether it is admitted")
}

/// Adds a door, and returns its token.
async fn add_door(club: &Club) -> String {
    let door = json!({"name": "Front", "kind": "door", "space": "berlin"});
    let door = succeeded(club.admin_post("devices", &door).await);
    door["token"].as_str().expect("a token").to_owned()
}

async fn opens(club: &Club, door: &str, name: &str) -> bool {
    let call = post("/api/v1/spaces/berlin/entries").token(door);
    club.app.succeeds(call.json(&json!({"email": email(name)}))).await["allowed"] == true
}

async fn browser<'a>(club: &'a Club, name: &str) -> Browser<'a> {
    Browser::signed_in_as(&club.app, &email(name)).await
}

/// The texts of the emails to a person that are due within a minute.
async fn emails_to(club: &Club, name: &str) -> Vec<String> {
    club.app.clock.advance_ms(61_000);
    club.fire_all_timers().await;
    let own = club.emails().await.into_iter().filter(|sent| sent.to == email(name));
    own.map(|sent| format!("{}\n{}", sent.subject, sent.text)).collect()
}
