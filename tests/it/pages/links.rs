//! Tests of the links on members' pages.
//!
//! They cover booking times, alternative desks, freed slots and the return after sign-in.

use axum::http::StatusCode;
use serde_json::json;

use super::{browser::Browser, times_and_places::says, waitlist_groups_series::asking};
use crate::api::fixture::{Fixture, OPERATOR, PASSWORD, Response, TOMORROW, nevsky, put};

/// Books a desk for tomorrow, and returns the booking's id.
async fn booked(app: &Fixture, token: &str, desk: &str, from: &str, to: &str) -> String {
    let response = app.book(token, desk, from, to).await;
    assert_eq!(response.status, StatusCode::CREATED, "{response:?}");
    response.body["id"].as_str().expect("an id").to_owned()
}

#[tokio::test]
async fn a_desk_says_for_when_its_link_books_it() {
    let app = Fixture::with_space().await;
    let desk = app.desks().await.remove(0);
    let other = app.member("other@example.com").await;
    booked(&app, &other, &desk, "10:00", "14:00").await;
    booked(&app, &other, &desk, "16:00", "18:00").await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let asked = format!("date={TOMORROW}&from=14:00&to=18:00");
    let page = anna.open(&format!("/spaces/nevsky?{asked}")).await;
    says(&page, "data-when=\"Tue, 3\u{a0}Mar, 14:00–\u{2060}16:00\"");
    let live = anna.open(&format!("/spaces/nevsky/day.json?{asked}")).await;
    let now = &live.body["desks"][&desk];
    assert_eq!(now["when"], "Tue, 3\u{a0}Mar, 14:00–\u{2060}16:00", "{now}");
    // In UTC, three hours behind the space.
    let link = now["link"].as_str().expect("it can be had");
    assert!(link.contains("T11%3A00%3A00Z&ends_at=") && link.ends_with("T13%3A00%3A00Z"));
}

#[tokio::test]
async fn another_desk_is_for_the_same_time_and_the_same_booking() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let token = app.access("anna@example.com").await;
    let id = booked(&app, &token, &desks[0], "10:00", "12:00").await;
    let leads = |page: &Response, moving: &str| {
        let links = page.links("/spaces/nevsky");
        let time = format!("?date={TOMORROW}&from=15%3A00&to=17%3A00");
        let same = |link: &&String| link.contains(&time) && link.contains(moving);
        assert!(links.iter().any(|link| same(&link)), "{links:?}");
    };
    let later = format!("/spaces/nevsky?date={TOMORROW}&from=15:00&to=17:00&moving={id}");
    let plan = anna.open(&later).await;
    let link = plan.links("/spaces/nevsky/book").pop().expect("a desk");
    let confirm = anna.open(&link).await;
    let moving = format!("&moving={id}");
    leads(&confirm, &moving);
    says(&confirm, "Replaces: A-1, Tue, 3\u{a0}Mar, 10:00–\u{2060}12:00");
    let other = app.member("other@example.com").await;
    booked(&app, &other, &desks[3], "15:00", "17:00").await;
    let form = confirm.form(&format!("/bookings/{id}/move"));
    let conflict = anna.submit(&form).await;
    assert_eq!(conflict.status, StatusCode::CONFLICT, "{}", conflict.text);
    leads(&conflict, &moving);

    for way in ["wait", "again", "together"] {
        let asked = asking(way, &desks[1], "15:00", "17:00");
        leads(&anna.open(&asked).await, "");
    }
    let none = format!("/spaces/nevsky/book?date={TOMORROW}&moving={id}");
    let none = anna.open(&none).await;
    // Without a new place, the sheet starts with the present one.
    assert_eq!(none.form(&format!("/bookings/{id}/move")).value("desk"), desks[0]);
}

#[tokio::test]
async fn slots_follow_each_other_whatever_other_zones_have_in_between() {
    let app = Fixture::new();
    let mut document = nevsky();
    document["halls"][0]["zones"][1]["rules"] =
        json!({"opening_hours": {"tue": [["08:30", "21:30"]]}});
    let made = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let made = app.send(made.json(&document)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let desk = app.desks().await.remove(0);
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let picked = |hours: [u32; 2]| {
        let cells = hours.map(|hour| format!("c={desk}.{TOMORROW}T{:02}:00:00Z", hour - 3));
        format!("/spaces/nevsky/book?{}", cells.join("&"))
    };
    says(&anna.open(&picked([10, 11])).await, "10:00–\u{2060}12:00");
}

#[tokio::test]
async fn taken_desk_keeps_its_position_for_when_it_is_free() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let other = app.member("other@example.com").await;
    booked(&app, &other, &desks[0], "10:00", "12:00").await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let asked = format!("/spaces/nevsky?date={TOMORROW}&from=10:00&to=12:00");
    let table = anna.open(&format!("{asked}&view=table")).await;
    assert_eq!(table.links("/spaces/nevsky/wait?desk=").len(), 1);
    assert_eq!(table.links("/spaces/nevsky/book?").len(), 3);
    let moved = anna.open(&format!("{asked}&view=timeline")).await;
    let calendar = anna.follow(&moved).await;
    assert_eq!(calendar.text.matches("<li class=\"entry taken\">").count(), 1, "{}", calendar.text);
}

#[tokio::test]
async fn sign_in_returns_to_the_requested_page() {
    let app = Fixture::with_space().await;
    let plan = format!("/spaces/nevsky?date={TOMORROW}&from=10:00&to=12:00");
    let sign_in = |page: &str| {
        let next: String = form_urlencoded::byte_serialize(page.as_bytes()).collect();
        format!("/sign-in?next={next}")
    };
    let mut stranger = Browser::new(&app);
    let page = stranger.open(&plan).await;
    assert_eq!(page.links("/sign-in")[0], sign_in(&plan));
    for path in ["/sign-in", "/offline"] {
        let page = stranger.open(path).await;
        assert_eq!(page.links("/sign-in?").len(), 0, "{path}: {}", page.text);
    }

    // Signed out in another window, and then a form of this one is sent.
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let link = anna.open(&plan).await.links("/spaces/nevsky/book").remove(0);
    let form = anna.open(&link).await.form("/bookings");
    let out = anna.open("/profile").await.form("/sign-out");
    let session = anna.cookies.clone();
    anna.submit(&out).await;
    let refused = anna.submit(&form).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN, "{}", refused.text);
    assert!(refused.links("/sign-in").contains(&sign_in(&link)));
    // A user who has signed in again is linked back to the page itself.
    let mut again = Browser::signed_in_as(&app, "anna@example.com").await;
    again.cookies.insert("mesto_form".to_owned(), session["mesto_form"].clone());
    let refused = again.submit(&form).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN, "{}", refused.text);
    assert!(refused.links("/spaces/nevsky/book").contains(&link));
}

#[tokio::test]
async fn a_new_password_invalidates_copies_of_the_browser_s_session() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let mut copy = Browser::new(&app);
    copy.cookies = anna.cookies.clone();
    let form = anna.open("/profile").await.form("/profile/password");
    let form = form.fill("current_password", PASSWORD);
    let form = form.fill("new_password", "another long password");
    let changed = anna.submit(&form).await;
    assert_eq!(changed.status, StatusCode::SEE_OTHER, "{}", changed.text);
    assert_eq!(anna.open("/bookings").await.status, StatusCode::OK);
    // Minutes later, when its access token has run out.
    copy.cookies.remove("mesto_access");
    let stopped = copy.open("/bookings").await;
    assert_eq!(stopped.status, StatusCode::SEE_OTHER, "{}", stopped.text);
    let closed = anna.open("/bookings").await;
    assert_eq!(closed.status, StatusCode::SEE_OTHER, "nobody knows who is who");
}
