//! Tests of the admin pages that remove and restore spaces, halls and desks.

use axum::http::StatusCode;

use super::admin::admin;
use crate::api::fixture::{Fixture, get};

#[tokio::test]
async fn removing_a_desk_with_bookings_asks_twice_and_can_be_undone() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let booking = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let mut root = admin(&app).await;
    let hall = root.open("/admin/spaces/nevsky/halls/Main").await;
    let links = hall.links("/admin/spaces/nevsky/halls/");
    let path =
        links.iter().find(|link| link.ends_with(&format!("{}/remove", desks[0]))).expect("a link");

    let form = root.open(path).await.form(path);
    let asked = root.submit(&form).await;
    assert_eq!(asked.status, StatusCode::CONFLICT);
    assert_eq!(asked.links("/bookings/").len(), 1, "{}", asked.text);
    assert_eq!(app.desks().await, desks);
    let removed = root.submit(&asked.form(path).fill("notice", "Broken")).await;
    assert!(root.follow(&removed).await.text.contains("Archived, because"));
    let booking = app.send(get(booking.header("location")).token(&anna)).await;
    assert!(booking.body["status"] == "cancelled" && booking.text.contains("Broken"));
    assert_eq!(app.desks().await, desks[1..]);

    let form = root
        .open("/admin/spaces/nevsky/places?tab=floors")
        .await
        .form(&path.replace("/remove", "/restore"));
    root.submit(&form).await;
    assert_eq!(app.desks().await, desks);
}

#[tokio::test]
async fn a_space_made_by_mistake_is_deleted() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let path = "/admin/spaces/nevsky/remove";
    assert_eq!(root.open("/admin/spaces/nevsky?tab=details").await.links(path).len(), 1);
    let form = root.open(path).await.form(path);
    for _ in 0..2 {
        let removed = root.submit(&form).await;
        let list = root.follow(&removed).await;
        assert!(list.text.contains("Deleted.") && !list.text.contains("Nevsky"));
    }
}
