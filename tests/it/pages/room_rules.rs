//! A room's own rules on its page.

use serde_json::json;

use super::browser::{Browser, Form};
use crate::api::club::{Club, email};

async fn owner(club: &Club) -> Browser<'_> {
    club.set("olga", json!({"role": "admin"})).await;
    Browser::signed_in_as(&club.app, &email("olga")).await
}

async fn form_of(club: &Club, owner: &mut Browser<'_>, subject: &str) -> Form {
    let page = owner.open(&format!("/admin/spaces/berlin/places/{}", club.room)).await;
    let forms = page.forms(&format!("/admin/desks/{}/rules", club.room));
    forms.into_iter().find(|form| form.value("rule") == subject).expect("a form")
}

#[tokio::test]
async fn all_rooms_get_two_hours_at_most_and_keep_their_other_rules() {
    let club = Club::new(&["olga", "anna"]).await;
    let other =
        json!({"label": "S", "x": 9, "y": 9, "kind": "room", "rules": {"buffer_minutes": 5}});
    club.edit_space(|space| space["halls"][0]["desks"].as_array_mut().expect("desks").push(other))
        .await;
    let mut owner = owner(&club).await;

    let form = form_of(&club, &mut owner, "length").await;
    let saved = owner.submit(&form.fill("longest", "120").fill("all_rooms", "yes")).await;

    assert_eq!(saved.status, 303);
    let space = club.read("spaces/berlin/export").await;
    let desks = space["halls"][0]["desks"].as_array().expect("desks").iter();
    let rules: Vec<_> = desks.map(|desk| desk["rules"].clone()).collect();
    let of_other = json!({"longest_minutes": 120, "longest_slots": 2, "buffer_minutes": 5});
    assert_eq!(rules, [json!(null), json!({"longest_minutes": 120, "longest_slots": 2}), of_other]);

    let page = owner.open(&format!("/admin/spaces/berlin/places/{}", club.room)).await;
    assert!(page.text.contains("Own rule"));
    assert_eq!(form_of(&club, &mut owner, "length").await.value("longest"), "120");
}

#[tokio::test]
async fn a_refused_rule_keeps_its_input_and_is_not_shown_as_saved() {
    let club = Club::new(&["olga"]).await;
    let mut owner = owner(&club).await;

    let form = form_of(&club, &mut owner, "length").await;
    let refused = owner.submit(&form.fill("shortest", "180").fill("longest", "120")).await;

    assert_eq!(refused.status, 422);
    assert!(refused.text.contains("be longer than the longest"), "{}", refused.text);
    assert!(refused.text.contains("value=\"180\" selected") && !refused.text.contains("Own rule"));
}
