//! A member's picker tells nothing about those who have not agreed to be shown.

use serde_json::json;

use super::{id_of, office};
use crate::{
    api::fixture::{Fixture, at, patch},
    pages::browser::Browser,
};

async fn member(app: &Fixture, email: &str, name: &str, is_shown: bool) -> String {
    let token = app.member(email).await;
    let profile = json!({"display_name": name, "show_on_plan": is_shown});
    app.succeeds(patch("/api/v1/me").token(&token).json(&profile)).await;
    token
}

#[tokio::test]
async fn members_find_only_shown_names_and_staff_find_everybody() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    member(&app, "secret@example.com", "Shown Fischer", true).await;
    member(&app, "hidden@example.com", "Hidden Fischer", false).await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let found = anna.open("/people.json?q=fis").await;
    assert_eq!(found.body.as_array().map(Vec::len), Some(1), "{}", found.text);
    assert!(found.text.contains("Shown Fischer") && !found.text.contains("secret"));
    for typed in ["hidden", "secret", "secret@example.com", "example", "", "%40"] {
        assert_eq!(anna.open(&format!("/people.json?q={typed}")).await.text, "[]", "{typed}");
    }
    assert_eq!(admin.open("/people.json?q=fis").await.body.as_array().map(Vec::len), Some(4));
    assert_eq!(Browser::new(&app).open("/people.json?q=fis").await.status, 303);
}

#[tokio::test]
async fn a_group_takes_a_shown_name_and_never_shows_its_address() {
    let app = Fixture::with_space().await;
    let shown = member(&app, "secret@example.com", "Shown Fischer", true).await;
    member(&app, "hidden@example.com", "Hidden Fischer", false).await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let desk = &app.desks().await[0];
    let [from, to] = ["10:00", "12:00"].map(|time| at(time).replace('+', "%2B"));
    let form = anna
        .open(&format!("/spaces/nevsky/together?desk={desk}&starts_at={from}&ends_at={to}"))
        .await
        .form("/groups");
    for typed in ["Hidden Fischer".to_owned(), id_of(&app, "hidden").await] {
        let refused = anna.submit(&form.clone().fill("email", &typed)).await;
        assert_eq!(refused.status, 422);
        assert!(!refused.text.contains("hidden@"));
    }
    let booked = anna.submit(&form.fill("email", "fischer")).await;
    assert!(anna.follow(&booked).await.text.contains("Shown Fischer"));
    app.succeeds(patch("/api/v1/me").token(&shown).json(&json!({"show_on_plan": false}))).await;
    let page = anna.follow(&booked).await.text;
    assert!(!page.contains("Fischer") && !page.contains("secret"), "{page}");
}
