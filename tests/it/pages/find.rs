//! Tests of the desk search: the time that it shows, and that it offers only what can be booked.
//!
//! The clock stands at 09:30 on Monday, 2 March 2026, three hours ahead of UTC.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::{browser::Browser, times_and_places::says};
use crate::api::{
    club::{Club, email},
    fixture::{Fixture, OPERATOR, Response, TOMORROW, nevsky, put},
};

const ANNA: &str = "anna@example.com";
const SHEET: &str = "/spaces/nevsky/book?";

async fn with_rules(rules: Value) -> Fixture {
    let app = Fixture::new();
    let mut space = nevsky();
    space["rules"] = rules;
    let made = app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&space)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    app
}

async fn book(app: &Fixture, token: &str, desk: &str, from: &str, to: &str) {
    let booked = app.book(token, desk, from, to).await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
}

async fn tomorrow(browser: &mut Browser<'_>, query: &str) -> Response {
    browser.open(&format!("/spaces/nevsky?date={TOMORROW}&{query}")).await
}

/// The start and the end in the card's form, in UTC.
fn card_time(page: &Response) -> [String; 2] {
    let form = page.form("/bookings");
    ["starts_at", "ends_at"].map(|name| form.value(name)[5..16].to_owned())
}

/// The opening tag of a day in the strip.
fn strip_day<'a>(page: &'a Response, date: &str) -> &'a str {
    let mut tags = page.text.split("<a ").filter_map(|rest| rest.split('>').next());
    let link = format!("?date={date}");
    tags.find(|tag| tag.contains("data-own=\"date\"") && tag.contains(&link)).expect("the day")
}

#[tokio::test]
async fn a_time_that_has_begun_or_passed_is_fitted_to_now() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;

    for (query, end) in [
        ("date=2026-03-02&from=08:00&to=12:00", "03-02T09:00"),
        ("date=2026-03-02&from=08:00&to=09:00", "03-02T11:00"),
        ("date=2026-03-02&all_day=1", "03-02T19:00"),
        ("date=2026-02-27&from=09:00&to=17:00", "03-02T14:00"),
    ] {
        let page = anna.open(&format!("/spaces/nevsky?{query}")).await;
        says(&page, "4 of 4 available");
        assert_eq!(card_time(&page), ["03-02T07:00", end], "{query}");

        let live = anna.open(&format!("/spaces/nevsky/day.json?{query}")).await;
        assert_eq!(live.body["time"]["from"], "10:00", "{query}");
    }

    // The next day gets the time that was asked for.
    let page = anna.open("/spaces/nevsky?date=2026-03-02&from=08:00&to=12:00").await;
    assert!(strip_day(&page, TOMORROW).contains("from=08%3A00"));
}

#[tokio::test]
async fn a_day_that_is_over_says_so() {
    let app = Fixture::with_space().await;
    app.clock.advance_ms(12 * 3_600_000);
    let page = Browser::new(&app).open("/spaces/nevsky?date=2026-03-02").await;
    says(&page, "too late to book for this day");
    assert!(page.links(SHEET).is_empty());
}

#[tokio::test]
async fn times_that_are_too_short_or_too_long_are_not_offered() {
    let app = with_rules(json!({"shortest_slots": 3, "longest_slots": 8})).await;
    let desks = app.desks().await;
    let boris = app.member("boris@example.com").await;
    book(&app, &boris, &desks[0], "11:00", "14:00").await;

    for mut browser in [Browser::signed_in(&app, ANNA).await, Browser::new(&app)] {
        for view in ["plan", "table"] {
            let page = tomorrow(&mut browser, &format!("from=10:00&to=14:00&view={view}")).await;
            let links = page.links(SHEET);
            assert!(links.len() == 3 && links.iter().all(|link| !link.contains(&desks[0])));
            says(&page, "The shortest booking here is 3\u{a0}h.");

            // The hour before the other booking is too short, but the time after it is not.
            let page = tomorrow(&mut browser, &format!("from=10:00&to=17:00&view={view}")).await;
            let later = format!("{}&starts_at={TOMORROW}T11%3A00", desks[0]);
            assert!(page.links(SHEET).iter().any(|link| link.contains(&later)));
        }

        let page = tomorrow(&mut browser, "from=08:00&to=20:00").await;
        says(&page, "<p class=\"find-note\">The longest booking here is 8\u{a0}h.");
        assert!(page.links(SHEET).iter().all(|link| link.contains(&desks[0])));
    }
}

#[tokio::test]
async fn offers_avoid_the_members_own_booking() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    book(&app, &app.access(ANNA).await, &desks[0], "08:00", "13:00").await;

    let page = tomorrow(&mut anna, "").await;
    assert_eq!(card_time(&page), ["03-03T10:00", "03-03T14:00"]);
    says(&page, "Your booking on this day: A-1, 08:00–\u{2060}13:00");
    assert!(strip_day(&page, TOMORROW).contains("booked"));
    assert!(!strip_day(&page, "2026-03-04").contains("booked"));

    let during = tomorrow(&mut anna, "from=10:00&to=12:00").await;
    assert!(during.links(SHEET).is_empty());
    says(&during, "You have A-1 at this time");
    says(&during, "id=\"any-desk\" hidden");

    let list = tomorrow(&mut anna, "from=12:00&to=15:00&view=table").await;
    says(&list, "Yours</span><span class=\"fine\" data-why>08:00–\u{2060}13:00");
    says(&list, ">Book 13:00–\u{2060}15:00<");
    assert_eq!(list.links(SHEET).len(), 1);

    let booked = anna.submit(&page.form("/spaces/nevsky/any-desk")).await;
    says(&anna.follow(&booked).await, "13:00–\u{2060}17:00");
}

#[tokio::test]
async fn any_free_desk_books_no_other_time_than_the_page_showed() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let page = anna.open("/spaces/nevsky?date=2026-03-02&from=10:00&to=11:00").await;

    app.clock.advance_ms(40 * 60_000);
    let answer = anna.submit(&page.form("/spaces/nevsky/any-desk")).await;
    let page = anna.follow(&answer).await;
    says(&page, "That time can no longer be booked");
    says(&page, "4 of 4 available");
}

#[tokio::test]
async fn the_strip_marks_closed_days_and_days_past_the_window() {
    let app = with_rules(json!({"days_ahead": 7})).await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let page = tomorrow(&mut anna, "").await;

    for (date, ending) in [
        ("2026-03-05", "March\""),
        ("2026-03-06", ": Closed\""),
        ("2026-03-08", ": Closed\""),
        ("2026-03-09", "March\""),
        ("2026-03-10", ": Not open yet\""),
    ] {
        let tag = strip_day(&page, date);
        assert!(tag.ends_with(ending), "{tag}");
    }

    let early = anna.open("/spaces/nevsky?date=2026-03-10").await;
    assert!(early.links(SHEET).is_empty());
    says(&early, "id=\"any-desk\" hidden");
}

#[tokio::test]
async fn a_desk_says_what_it_uses_of_the_plan_or_that_the_plan_lacks_it() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let allowances = json!([{"kinds": ["desk"], "unit": "hours", "amount": 20}]);
    let plan = json!({"name": "Calm", "zones": ["Quiet"], "allowances": allowances});
    app.give_plan(ANNA, &plan).await;

    let page = tomorrow(&mut anna, "from=09:00&to=17:00").await;
    assert_eq!(page.text.matches("data-uses=\"Uses 8\u{a0}h of your plan\"").count(), 2);
    assert_eq!(page.text.matches("data-refusal=\"Not in your plan").count(), 2);
}

#[tokio::test]
async fn the_card_returns_to_the_plan_and_links_carry_the_time() {
    let app = with_rules(json!({"guests_per_member": 1})).await;
    let desk = app.desks().await.remove(1);
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let page = tomorrow(&mut anna, "from=14:00&to=16:00").await;

    let guest = page.links("/spaces/nevsky/guest?").remove(0);
    let time = format!("starts_at={TOMORROW}T11%3A00%3A00Z&ends_at={TOMORROW}T13%3A00%3A00Z");
    assert!(guest.ends_with(&time), "{guest}");
    for way in ["wait", "together"] {
        let link = page.links(&format!("/spaces/nevsky/{way}?")).remove(0);
        says(&anna.open(&link).await, "14:00–\u{2060}16:00");
    }

    let booked = anna.submit(&page.form("/bookings").fill("desk", &desk)).await;
    let plan = anna.follow(&booked).await;
    says(&plan, "A-2: Yours: 14:00–\u{2060}16:00");
    says(&plan, ">Undo<");
}

#[tokio::test]
async fn a_later_day_starts_with_the_hours_that_home_offers() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let mut offered = async || {
        let plan = anna.open("/spaces/nevsky?date=2026-03-04").await;
        let sheet = anna.open(&format!("{SHEET}date=2026-03-04")).await.form("/bookings");
        (card_time(&plan), format!("{}-{}", sheet.value("starts_at"), sheet.value("ends_at")))
    };

    let (in_utc, on_the_clock) = offered().await;
    assert_eq!(in_utc, ["03-04T06:00", "03-04T14:00"]);
    assert_eq!(on_the_clock, "09:00-17:00", "a newcomer gets a working day");

    book(&app, &app.access(ANNA).await, &app.desks().await[0], "11:00", "14:00").await;
    let (in_utc, on_the_clock) = offered().await;
    assert_eq!(in_utc, ["03-04T08:00", "03-04T11:00"]);
    assert_eq!(on_the_clock, "11:00-14:00");
}

#[tokio::test]
async fn desks_leads_to_the_last_space_or_the_usual_one_and_offers_the_others() {
    let club = Club::new(&["anna"]).await;
    club.app.create_space().await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert_eq!(anna.open("/find").await.status, 200, "a newcomer is asked");

    club.book("anna", &club.desk, "03-03", (9, 12)).await;
    assert_eq!(anna.open("/find").await.header("location"), "/spaces/berlin");

    let usual = anna.open("/spaces/berlin?date=2026-03-04").await;
    let others = usual.links("/spaces/nevsky");
    assert_eq!(others, ["/spaces/nevsky?date=2026-03-04"]);
    anna.open(&others[0]).await;
    assert_eq!(anna.open("/find").await.header("location"), "/spaces/nevsky");
}
