//! Tests of the home page's offer and of running bookings, click by click.
//!
//! The fixture starts on Monday at 09:30.

use serde_json::{Value, json};

use super::browser::Browser;
use crate::api::{
    bookings::running::{book, today, walk_in_space},
    fixture::{Fixture, OPERATOR, Response, START_MS, get},
};

const ANNA: &str = "anna@example.com";

/// Follows the link with this text.
async fn click(browser: &mut Browser<'_>, page: &Response, text: &str) -> Response {
    let links = page.text.split("<a ").skip(1);
    let mut links = links.filter_map(|rest| rest.split("</a>").next());
    let link = links.find(|link| link.contains(text));
    let link = link.unwrap_or_else(|| panic!("no link says {text}: {}", page.text));
    let path = link.split("href=\"").nth(1).and_then(|rest| rest.split('"').next());
    let next = browser.open(&path.expect("a link has a target").replace("&amp;", "&")).await;
    if next.status.is_redirection() {
        return browser.follow(&next).await;
    }
    next
}

/// Presses the button of the form that goes to this path.
async fn press(browser: &mut Browser<'_>, page: &Response, action: &str) -> Response {
    let sent = browser.submit(&page.form(action)).await;
    browser.follow(&sent).await
}

/// Anna's bookings, newest first.
async fn bookings(app: &Fixture) -> Vec<Value> {
    let token = app.access(ANNA).await;
    let list = app.send(get("/api/v1/bookings").token(&token)).await;
    list.body["items"].as_array().expect("items").clone()
}

async fn newest(app: &Fixture) -> Value {
    let booking = &bookings(app).await[0];
    json!([booking["desk_label"], booking["starts_at"], booking["ends_at"]])
}

#[tokio::test]
async fn a_suggested_desk_does_not_look_like_a_booking() {
    let app = walk_in_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let home = anna.open("/").await;
    assert!(home.text.contains("<h2>Nothing booked</h2>"), "{}", home.words());
    assert!(home.text.contains("You could take"), "{}", home.words());

    let confirm = click(&mut anna, &home, "Book for today").await;
    press(&mut anna, &confirm, "/bookings").await;
    assert!(!anna.open("/").await.text.contains("Nothing booked"));
}

#[tokio::test]
async fn a_desk_now_takes_two_clicks_and_each_change_one() {
    let app = walk_in_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let home = anna.open("/").await;
    let confirm = click(&mut anna, &home, "Book for today").await;
    press(&mut anna, &confirm, "/bookings").await;
    assert_eq!(newest(&app).await, json!(["A-1", today("09:00"), today("13:00")]));

    let path = format!("/bookings/{}", bookings(&app).await[0]["id"].as_str().expect("an id"));
    let home = anna.open("/").await;
    assert!(home.text.contains("Check in by"), "{}", home.text);
    press(&mut anna, &home, &format!("{path}/check-in")).await;
    let home = anna.open("/").await;
    assert!(!home.text.contains("Check in by"), "{}", home.text);
    press(&mut anna, &home, &format!("{path}/move")).await;
    assert_eq!(newest(&app).await, json!(["A-1", today("09:00"), today("14:00")]));

    app.clock.set_ms(START_MS + 3_600_000);
    let home = anna.open("/").await;
    let plan = click(&mut anna, &home, "Change desk").await;
    let own = click(&mut anna, &plan, "A-1").await;
    assert_eq!(own.forms(&format!("{path}/move")).len(), 1, "{}", own.text);
    let confirm = click(&mut anna, &plan, "A-2").await;
    press(&mut anna, &confirm, &format!("{path}/move")).await;
    assert_eq!(newest(&app).await, json!(["A-1", today("09:00"), today("10:00")]));
    let home = anna.open("/").await;
    press(&mut anna, &home, &format!("{path}/end")).await;
    let rest = &bookings(&app).await[1];
    assert_eq!(json!([rest["desk_label"], rest["ends_at"]]), json!(["A-2", today("10:30")]));
}

/// The desk that the sheet chooses for next week, for somebody who usually has this one.
async fn offered_for_a_week(browser: &mut Browser<'_>, usual: &str) -> String {
    let path = format!("/spaces/nevsky/again?date=2026-03-09&week=1&desk={usual}");
    browser.open(&path).await.form("/series").value("desk").to_owned()
}

#[tokio::test]
async fn next_week_is_offered_at_a_desk_that_is_free_on_all_its_days() {
    let app = Fixture::with_space().await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let wednesday = json!({"desk": desks[0], "starts_at": "2026-03-11T12:00:00+03:00"});
    let call = crate::api::fixture::post("/api/v1/bookings").token(&boris);
    assert_eq!(app.send(call.json(&wednesday)).await.status, 201);
    let mut anna = Browser::signed_in(&app, ANNA).await;
    for (usual, is_offered) in [(&desks[0], false), (&desks[1], true)] {
        assert_eq!(offered_for_a_week(&mut anna, usual).await == *usual, is_offered);
    }
    let page = anna.open("/spaces/nevsky/again?date=2026-03-09&week=1").await;
    let mut form = page.form("/series").fill("desk", &desks[1]).fill("every", "week");
    for day in ["mon", "tue", "wed", "thu", "fri", "sat", "sun"] {
        if page.text.contains(&format!("name=\"weekday\" value=\"{day}\" checked")) {
            form.fields.push(("weekday".to_owned(), day.to_owned()));
        }
    }
    let sent = anna.submit(&form).await;
    anna.follow(&sent).await;
    assert_eq!(bookings(&app).await.len(), 5);
    let friday = json!(["A-2", "2026-03-13T09:00:00+03:00", "2026-03-13T17:00:00+03:00"]);
    assert_eq!(newest(&app).await, friday);
}

#[tokio::test]
async fn the_code_of_a_free_desk_leads_to_one_button() {
    let app = walk_in_space().await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    book(&app, &boris, &desks[0], "11:00", "12:00").await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let mut paths = Vec::new();
    for desk in &desks[..2] {
        let uri = format!("/api/v1/admin/desks/{desk}/check-in-code");
        let code = app.send(get(&uri).token(OPERATOR)).await.body;
        paths.push(code["path"].as_str().expect("a path").to_owned());
    }
    let page = anna.open(&paths[0]).await;
    assert!(page.text.contains("Book and check in"), "{}", page.text);
    let choice = page.text.split("name=\"ends_at\"").nth(1).expect("a choice of ends");
    let choice = choice.split("</select>").next().expect("it ends");
    assert_eq!(choice.matches("<option").count(), 2, "{choice}");
    let form = page.form(&format!("/desks/{}/check-in", desks[0]));
    anna.submit(&form.fill("ends_at", &today("11:00"))).await;
    let booking = &bookings(&app).await[0];
    assert_eq!(booking["checked_in_at"], today("09:30"));

    let page = anna.open(&paths[1]).await;
    let action = format!("/bookings/{}/move", booking["id"].as_str().expect("an id"));
    press(&mut anna, &page, &action).await;
    assert_eq!(newest(&app).await, json!(["A-2", today("09:00"), today("11:00")]));
}

#[tokio::test]
async fn the_waitlist_is_offered_from_the_running_slot() {
    let app = walk_in_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let page = anna.open("/spaces/nevsky/wait?from=09:00&to=12:00").await;
    assert_eq!(page.form("/waitlist").value("starts_at"), "2026-03-02T06:00:00Z");
}

#[tokio::test]
async fn a_week_is_not_offered_in_a_zone_whose_bookings_are_shorter() {
    let app = Fixture::with_space().await;
    let mut admin = super::admin::admin(&app).await;
    let desks = app.desks().await;
    let space = admin.open("/admin/spaces/nevsky?tab=rules").await;
    let mut zones = space.links("/admin/spaces/nevsky/halls/").into_iter();
    let zone = zones.find(|link| link.contains("/zones/")).expect("a zone");
    let before = offered_for_a_week(&mut admin, &desks[0]).await;
    let form = admin.open(&zone).await.form(&zone).fill("rules/longest_slots", "2");
    assert_eq!(admin.submit(&form).await.status, 303);
    let after = offered_for_a_week(&mut admin, &desks[0]).await;
    assert!(before == desks[0] && after != before, "{before}, then {after}");
}
