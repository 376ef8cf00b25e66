//! An assigned desk on Home, in an Undo and in a removal; and the page of a desk's code.

use serde_json::json;

use crate::{
    api::{
        club::{Club, email, succeeded},
        fixture::{get, post},
    },
    pages::browser::Browser,
};

#[tokio::test]
async fn releases_come_back_with_their_owner_and_home_respects_them() {
    let club = Club::new(&["anna", "boris"]).await;
    let desk = format!("desks/{}", club.desk);
    club.change(&desk, json!({"assigned_to": email("anna")})).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert!(anna.open("/").await.text.contains("no need to book"));
    let days = json!({"from": "2026-03-02", "until": "2026-03-04"});
    succeeded(club.call("anna", post(&format!("/api/v1/{desk}/release")).json(&days)).await);
    let own = async || {
        succeeded(club.call("anna", get("/api/v1/me/desks")).await)["items"][0]["releases"].take()
    };
    let before = own().await;
    assert_eq!(before.as_array().map(Vec::len), Some(1));
    for other in [json!(null), json!(email("boris"))] {
        club.change(&desk, json!({"assigned_to": other})).await;
        club.change(&desk, json!({"assigned_to": email("anna")})).await;
        assert_eq!(own().await, before);
    }
    assert!(!anna.open("/").await.text.contains("no need to book"));

    club.set("boris", json!({"role": "admin"})).await;
    let mut boris = Browser::signed_in_as(&club.app, &email("boris")).await;
    let page = boris.open(&format!("/admin/spaces/berlin/halls/Loft/{desk}/remove")).await;
    assert!(page.text.contains("It is assigned to anna@example.com"), "{}", page.text);
}

#[tokio::test]
async fn a_desks_code_offers_only_what_works_and_a_move_by_it_checks_in() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    let free = club.add_desks(2).await;
    club.rules(json!({"check_in": {"opens_minutes_before": 30, "release_minutes_after": 15}}))
        .await;
    let own = club.book("anna", &club.desk, "03-03", (10, 13)).await;
    club.book("boris", &free[1], "03-03", (10, 13)).await;
    club.go_to("03-03", 10).await;
    let scan = |desk: &str| format!("/desks/{desk}/check-in");
    for name in ["anna", "carl"] {
        let mut browser = Browser::signed_in_as(&club.app, &email(name)).await;
        let page = browser.open(&scan(&free[1])).await;
        assert!(page.text.contains("cannot take this place now"), "{name}: {}", page.text);
    }
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let form = anna.open(&scan(&free[0])).await.form(&format!("/bookings/{own}/move"));
    anna.submit(&form).await;
    let moved = club.booking("anna", &own).await;
    assert!(moved["desk"] == free[0] && moved["checked_in_at"].is_string(), "{moved}");
}
