//! Tests of the staff's menu, and of the tabs of its entries.

use std::collections::BTreeSet;

use axum::http::StatusCode;
use serde_json::json;

use super::{admin::admin, browser::Browser};
use crate::api::fixture::{Fixture, OPERATOR, Response, nevsky, patch, post, put};

const MENU: &str = "<nav class=\"sections\"";
const OTHER_SETTINGS: &str = "id=\"other-settings\"";
const TABS: &str = "<div class=\"entry-tabs\"";
const PLACE_TABS: &str = "id=\"place-tabs\"";

/// The links of the navigation that begins with `start`.
fn links_of(page: &Response, start: &str) -> Vec<String> {
    let (_, rest) = page.text.split_once(start).unwrap_or_default();
    let (navigation, _) = rest.split_once("</nav>").unwrap_or_default();
    let links = navigation.split("href=\"").skip(1);
    links.filter_map(|link| link.split('"').next()).map(str::to_owned).collect()
}

/// Opens every entry of the menu and each of its tabs, and returns where they lead.
async fn walk(browser: &mut Browser<'_>) -> BTreeSet<String> {
    let mut to_open = links_of(&browser.open("/admin/today").await, MENU);
    let mut reached = BTreeSet::new();

    while let Some(path) = to_open.pop() {
        let page = browser.open(&path).await;
        if page.status == StatusCode::SEE_OTHER {
            to_open.push(page.header("location").to_owned());
            continue;
        }

        assert_eq!(page.status, StatusCode::OK, "{path}");
        if reached.insert(path) {
            to_open.extend(links_of(&page, TABS));
            to_open.extend(links_of(&page, OTHER_SETTINGS));
            to_open.extend(links_of(&page, PLACE_TABS));
        }
    }
    reached
}

#[tokio::test]
async fn ten_entries_lead_to_every_section() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    assert_eq!(links_of(&root.open("/admin/today").await, MENU).len(), 10);

    let sections = "today bookings requests customers users teams invites statement usage audit plans prices \
        invoicing settings identity-providers branding letters devices imports cluster webhooks \
        spaces/nevsky spaces/nevsky/statistics spaces/nevsky/places spaces/nevsky/blocks \
        spaces/nevsky/assignments spaces/nevsky/places?tab=room spaces/nevsky/places?tab=desk \
        spaces/nevsky/places?tab=floors";
    let paths = sections.split(' ').map(|section| format!("/admin/{section}"));
    assert_eq!(walk(&mut root).await, paths.collect());
}

#[tokio::test]
async fn the_front_desk_sees_only_what_it_may_open() {
    let app = Fixture::with_space().await;
    app.front_desk("desk@example.com", "nevsky").await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;

    let paths = ["/admin/today", "/admin/bookings", "/admin/requests", "/admin/customers"];
    assert_eq!(walk(&mut desk).await, paths.map(str::to_owned).into());
    assert_eq!(desk.open("/admin/space").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn the_menu_stays_in_the_space_of_the_page() {
    let app = Fixture::with_space().await;
    let mut other = nevsky();
    other["slug"] = json!("zenith");
    other["name"] = json!("Zenith");
    app.send(put("/api/v1/admin/spaces/zenith").token(OPERATOR).json(&other)).await;

    let page = admin(&app).await.open("/admin/spaces/zenith/blocks").await;
    assert!(links_of(&page, MENU).contains(&"/admin/spaces/zenith".to_owned()));
    assert!(links_of(&page, PLACE_TABS).contains(&"/admin/spaces/zenith/assignments".to_owned()));
}

#[tokio::test]
async fn without_a_space_its_entries_lead_to_the_form_that_creates_one() {
    let app = Fixture::new();
    let mut root = admin(&app).await;
    for path in ["/admin/space", "/admin/space/places", "/admin/statistics"] {
        assert_eq!(root.open(path).await.header("location"), "/admin/spaces");
    }
}

#[tokio::test]
async fn the_menu_counts_the_requests_of_the_spaces_that_staff_manage() {
    let app = Fixture::with_space().await;
    let mut other = nevsky();
    other["slug"] = json!("zenith");
    other["name"] = json!("Zenith");
    app.succeeds(put("/api/v1/admin/spaces/zenith").token(OPERATOR).json(&other)).await;
    app.front_desk("desk@example.com", "zenith").await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;
    let mut root = admin(&app).await;
    assert!(!root.open("/admin/users").await.text.contains("request-count"));

    let approval = json!({"rules": {"approval": true}});
    app.succeeds(patch("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&approval)).await;
    let anna = app.member("anna@example.com").await;
    app.book(&anna, &app.desks().await[0], "10:00", "11:00").await;

    assert!(root.open("/admin/users").await.text.contains("Requests: </span>1<"));
    assert!(!desk.open("/admin/bookings").await.text.contains("request-count"));
}

#[tokio::test]
async fn today_tells_only_administrators_what_needs_attention() {
    let app = Fixture::with_space().await;
    app.register("anna@example.com").await;
    app.succeeds(post("/api/v1/admin/plans").token(OPERATOR).json(&json!({"name": "Flex"}))).await;
    app.front_desk("desk@example.com", "nevsky").await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;
    let mut root = admin(&app).await;

    let first_page = root.open("/admin?space=nevsky").await;
    assert_eq!(first_page.header("location"), "/admin/today?space=nevsky");
    assert_eq!(root.follow(&first_page).await.links("/admin/users?plan=none").len(), 1);
    assert!(!desk.open("/admin/today").await.text.contains("id=\"attention\""));
}

#[tokio::test]
async fn reports_and_system_open_pages_of_those_names() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    for (path, name) in [("spaces/nevsky/statistics", "Reports"), ("cluster", "System")] {
        let page = root.open(&format!("/admin/{path}")).await;
        assert!(page.text.contains(&format!("<h1>{name}")), "{path}");
    }
}
