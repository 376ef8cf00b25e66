//! The form of a space's arrival instructions.

use serde_json::json;

use super::browser::Browser;
use crate::api::club::{Club, email};

const SPACE: &str = "/admin/spaces/berlin";

#[tokio::test]
async fn an_old_form_shows_the_newer_door_code_before_it_replaces_it() {
    let club = Club::new(&["olga"]).await;
    club.set("olga", json!({"role": "admin"})).await;
    let mut owner = Browser::signed_in_as(&club.app, &email("olga")).await;
    let page = owner.open(&format!("{SPACE}?tab=details")).await;
    let old = page.form_with(SPACE, "first/arrival_instructions");
    club.change("spaces/berlin/messages", json!({"arrival_instructions": "Code 4711"})).await;

    let refused = owner.submit(&old.fill("arrival_instructions", "Ring twice")).await;

    assert!(refused.text.contains("Code 4711") && refused.text.contains("Ring twice</textarea>"));
    assert_eq!(club.read("spaces/berlin/messages").await["arrival_instructions"], "Code 4711");

    let again = refused.form_with(SPACE, "first/arrival_instructions");
    assert_eq!(owner.submit(&again.fill("arrival_instructions", "Ring twice")).await.status, 303);
}
