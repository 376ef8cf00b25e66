//! Tests of how members' pages show times and places.
//!
//! They cover time zones, days beyond the booking window, blocked desks and existing bookings.

use axum::http::StatusCode;
use serde_json::json;

use super::browser::Browser;
use crate::api::{
    accounts::credentials::{code, turn_on},
    fixture::{Fixture, OPERATOR, PASSWORD, Response, TOMORROW, at, get, nevsky, post, put},
};

const BOOKED: &str = "/spaces/nevsky?date=2026-03-03&from=10:00&to=12:00";

/// Books a desk from one hour of today to another.
async fn book_today(app: &Fixture, token: &str, desk: &str, (from, to): (&str, &str)) -> String {
    let ends = [from, to].map(|hour| format!("2026-03-02T{hour}:00:00+03:00"));
    let body = json!({"desk": desk, "starts_at": ends[0], "ends_at": ends[1]});
    let booked = app.send(post("/api/v1/bookings").token(token).json(&body));
    let booked = booked.await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    booked.body["id"].as_str().expect("an id").to_owned()
}

#[track_caller]
pub(crate) fn says(page: &Response, text: &str) {
    assert!(page.text.contains(text), "no “{text}” in {}", page.text);
}

#[tokio::test]
async fn a_code_is_asked_for_without_a_password_in_the_page() {
    let app = Fixture::new();
    let token = app.member("anna@example.com").await;
    let (secret, _) = turn_on(&app, &token).await;
    app.clock.advance_ms(60_000);
    let mut browser = Browser::new(&app);
    let form = browser.open("/sign-in").await.form("/sign-in");
    let form = form.fill("email", "anna@example.com").fill("password", PASSWORD);
    let asked = browser.submit(&form).await;
    assert!(!asked.text.contains(PASSWORD), "{}", asked.text);
    says(&asked, "please enter your password again");
    let password = asked.text.split('<').find(|tag| tag.contains("\"current-password\""));
    assert!(password.is_some_and(|tag| tag.contains(" required autofocus")), "{password:?}");
    let again = asked.form("/sign-in");
    assert_eq!(again.value("email"), "anna@example.com");
    let again = again.fill("password", PASSWORD).fill("code", &code(&app, &secret));
    let opened = browser.submit(&again).await;
    assert_eq!(opened.status, StatusCode::SEE_OTHER, "{}", opened.text);
}

#[tokio::test]
async fn the_key_of_a_second_factor_can_be_scanned_and_outlives_a_wrong_code() {
    let app = Fixture::new();
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let page = browser.open("/profile/security").await;
    let shown = browser.submit(&page.form("/profile/factor")).await;
    let key = |page: &Response| {
        let rest = page.text.split("class=\"secret\">").nth(1);
        let key = rest.and_then(|rest| rest.split('<').next());
        key.expect("a key").to_owned()
    };
    let secret = key(&shown);
    let groups: Vec<&str> = secret.split(' ').collect();
    assert!(groups.len() == 8 && groups.iter().all(|group| group.len() == 4));
    says(&shown, "class=\"qr\"");
    says(&shown, "Restart setup");
    let form = shown.form("/profile/factor/confirm");
    let wrong = browser.submit(&form.fill("code", "000000")).await;
    assert!(wrong.status.is_client_error(), "{}", wrong.text);
    assert_eq!(key(&wrong), secret);
    says(&wrong, "class=\"qr\"");
    let form = wrong.form("/profile/factor/confirm");
    let form = form.fill("code", &code(&app, &secret.replace(' ', "")));
    let on = browser.submit(&form).await;
    says(&on, "Two-factor authentication is on.");
    // Once it guards the account, nobody is told the key again.
    let late = browser.submit(&form.fill("key", "another")).await;
    assert!(!late.text.contains("class=\"secret\""), "{}", late.text);
}

#[tokio::test]
async fn times_name_their_city_only_where_spaces_keep_different_time() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let token = app.access("anna@example.com").await;
    let desk = app.desks().await.remove(0);
    let booked = app.book(&token, &desk, "10:00", "12:00").await;
    let id = booked.body["id"].as_str().expect("an id");
    let pages = ["/".to_owned(), "/bookings".to_owned(), format!("/bookings/{id}")];
    for path in &pages {
        let page = browser.open(path).await;
        says(&page, "10:00–\u{2060}12:00");
        assert!(!page.text.contains("(Moscow)"), "{}", page.text);
    }
    let mut other = nevsky();
    other["slug"] = json!("broadway");
    other["time_zone"] = json!("America/New_York");
    let made = put("/api/v1/admin/spaces/broadway").token(OPERATOR);
    let made = app.send(made.json(&other)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    for path in &pages {
        says(&browser.open(path).await, "10:00–\u{2060}12:00 (Moscow)");
    }
    says(&browser.open("/?space=broadway").await, "(New\u{a0}York)");
    says(&Browser::new(&app).open("/find").await, "<span>New\u{a0}York</span>");
}

#[tokio::test]
async fn a_day_beyond_the_window_says_from_when_on_it_can_be_booked() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let page = browser.open("/spaces/nevsky?date=2026-04-06").await;
    says(&page, "Booking for this date opens on Saturday, 7\u{a0}March (30 days in advance).");
    says(&page, "A-1: Not open yet");
    let page = browser.open(BOOKED).await;
    assert!(!page.text.contains("Booking for this date opens"), "{}", page.text);
}

#[tokio::test]
async fn members_are_told_why_a_desk_is_blocked() {
    let app = Fixture::with_space().await;
    let desk = app.desks().await.remove(0);
    let body = json!({"desks": [desk], "starts_at": at("08:00"), "ends_at": at("13:00"), "reason": "new floor"});
    let blocked = post("/api/v1/admin/spaces/nevsky/blocks").token(OPERATOR);
    let blocked = app.send(blocked.json(&body)).await;
    assert_eq!(blocked.status, StatusCode::CREATED, "{blocked:?}");
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    says(&browser.open(BOOKED).await, "A-1: Blocked: new floor · Quiet");
    let table = browser.open(&format!("{BOOKED}&view=table")).await;
    says(&table, "data-why>new floor</span>");
    let timeline = browser.open(&format!("{BOOKED}&view=timeline")).await;
    says(&browser.follow(&timeline).await, ">new floor</span>");
    let live = browser.open(&BOOKED.replace('?', "/day.json?view=table&")).await;
    assert_eq!(live.body["desks"][&desk]["why"], "new floor", "{live:?}");
    let page = Browser::new(&app).open(BOOKED).await;
    says(&page, "A-1: Blocked · Quiet");
}

#[tokio::test]
async fn start_page_offers_a_desk_until_the_day_has_a_booking() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let token = app.access("anna@example.com").await;
    let offered = |page: &Response| {
        let offer = page.text.split_once("id=\"offer\"");
        offer.map(|(_, link)| {
            let hour = |name: &str| {
                let at = link.split_once(&format!("{name}=2026-03-02T"));
                at.map(|(_, rest)| rest[..2].to_owned()).expect("today")
            };
            (hour("starts_at"), hour("ends_at"))
        })
    };
    let hours = |from: &str, to: &str| Some((from.to_owned(), to.to_owned()));
    // In UTC, three hours behind the space.
    assert_eq!(offered(&browser.open("/").await), hours("07", "11"));
    let id = book_today(&app, &token, &desks[0], ("11", "14")).await;
    assert_eq!(offered(&browser.open("/").await), None);

    // A member who requests another desk for that time anyway gets a link to their existing
    // booking.
    let ask = format!(
        "/spaces/nevsky/book?desk={}&starts_at=2026-03-02T08:00:00Z&ends_at=2026-03-02T10:00:00Z",
        desks[1]
    );
    let told = browser.open(&ask).await;
    says(&told, "You already have a booking at this time");
    assert_eq!(told.links("/bookings/"), [format!("/bookings/{id}")]);
}

#[tokio::test]
async fn the_usual_desk_is_chosen_on_the_start_page() {
    let app = Fixture::with_space().await;
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let attic = space["halls"][1]["desks"][0]["id"].as_str();
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let token = app.access("anna@example.com").await;
    let booked = app.book(&token, attic.expect("an id"), "10:00", "12:00");
    assert_eq!(booked.await.status, StatusCode::CREATED);
    says(&browser.open("/").await, " · your usual</option>");
}

#[tokio::test]
async fn desk_being_moved_from_is_shown_as_the_members_own() {
    let app = Fixture::with_space().await;
    let desk = app.desks().await.remove(0);
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let token = app.access("anna@example.com").await;
    let booked = app.book(&token, &desk, "10:00", "12:00").await;
    let id = booked.body["id"].as_str().expect("an id");
    let way = browser.open(&format!("/bookings/{id}/move")).await;
    says(&browser.follow(&way).await, "A-1: Yours · Quiet");
    let live = format!("/spaces/nevsky/day.json?date={TOMORROW}&from=10:00&to=12:00&moving={id}");
    let live = browser.open(&live).await;
    assert_eq!(live.body["desks"][&desk]["state"], "mine", "{live:?}");
    let later = format!("/spaces/nevsky?date={TOMORROW}&from=12:00&to=14:00&moving={id}");
    says(&browser.open(&later).await, "A-1: Available · Quiet");
}
