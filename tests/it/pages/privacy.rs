//! Tests of the pages for private spaces, the profile's privacy card, and finding colleagues.

use axum::http::StatusCode;
use serde_json::json;

use super::{admin::admin, browser::Browser};
use crate::api::fixture::{Fixture, OPERATOR, PASSWORD, TOMORROW, get, patch};

#[tokio::test]
async fn a_space_made_on_the_pages_is_private_and_its_link_leads_through_sign_in() {
    let app = Fixture::new();
    let mut root = admin(&app).await;
    let form = root.open("/admin/spaces").await.form("/admin/spaces");
    root.submit(&form.fill("name", "Moika").fill("slug", "moika").fill("days", "tue")).await;
    let space = app.send(get("/api/v1/spaces/moika").token(OPERATOR)).await;
    assert_eq!(space.body["visibility"], "members");

    app.register("anna@example.com").await;
    let mut anna = Browser::new(&app);
    let page = anna.open(&format!("/spaces/moika?date={TOMORROW}")).await;
    assert_eq!(page.status, StatusCode::NOT_FOUND);
    assert!(page.text.contains("id=\"sign-in-to-see\""));
    let form = anna.open(&page.links("/sign-in?next=")[0]).await.form("/sign-in");
    let signed_in =
        anna.submit(&form.fill("email", "anna@example.com").fill("password", PASSWORD)).await;
    assert_eq!(signed_in.header("location"), format!("/spaces/moika?date={TOMORROW}"));
    assert!(anna.follow(&signed_in).await.text.contains("Moika"));

    let form = root.open("/admin/spaces/moika?tab=details").await.form("/admin/spaces/moika");
    let saved = root.submit(&form.fill("visibility", "public")).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    assert_eq!(app.send(get("/api/v1/spaces/moika")).await.status, StatusCode::OK);
}

#[tokio::test]
async fn a_colleague_who_agreed_is_found_and_the_nearest_desk_is_offered() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let token = app.access("anna@example.com").await;
    app.send(patch("/api/v1/me").token(&token).json(&json!({"display_name": "Анна <b>"}))).await;
    app.book(&token, &desks[3], "10:00", "12:00").await;
    let mut boris = Browser::signed_in(&app, "boris@example.com").await;
    let search = format!("/spaces/nevsky/people?date={TOMORROW}&name=%D0%B0%D0%9D%D0%BD");
    assert!(!boris.open(&search).await.text.contains("Анна"));

    let form = anna.open("/profile").await.form("/profile/privacy");
    anna.submit(&form.fill("show_on_plan", "yes")).await;
    let me = app.send(get("/api/v1/me").token(&token)).await.body;
    assert_eq!((&me["show_on_plan"], &me["bookable_by_others"]), (&json!(true), &json!(false)));
    let found = boris.open(&search).await;
    assert!(found.text.contains("Анна &lt;b&gt;") && !found.text.contains("anna@"));
    assert!(!boris.open(&format!("{search}x")).await.text.contains("Анна"));
    for view in ["", "/day.json"] {
        let plan = format!("/spaces/nevsky{view}?date={TOMORROW}&from=10:00&to=11:00");
        assert!(boris.open(&plan).await.text.contains("Анна"), "{plan}");
        assert!(!Browser::new(&app).open(&plan).await.text.contains("Анна"), "{plan}");
    }
    let plan = boris.open(&format!("/spaces/nevsky?date={TOMORROW}&from=10:00")).await;
    assert!(plan.text.contains("<text class=\"person\">Анна &lt;b&gt;</text>"));
    let near = boris.open(&found.links("/spaces/nevsky/near")[0]).await;
    let form = boris.follow(&near).await.form("/bookings");
    assert_eq!(form.value("desk"), desks[2]);
    assert_eq!(boris.submit(&form).await.status, StatusCode::SEE_OTHER);
}
