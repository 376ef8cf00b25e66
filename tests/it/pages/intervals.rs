//! Tests of the pages with overnight and multi-day bookings.

use super::waitlist_groups_series::first_suggestion;
use axum::http::StatusCode;
use serde_json::{Value, json};

use super::{admin::admin, browser::Browser, times_and_places::says};
use crate::api::{
    bookings::intervals::{always_open, book, change, id},
    fixture::{Fixture, OPERATOR, Response, get},
};

const WEEK: (&str, &str) = ("2026-03-09T09:00:00+01:00", "2026-03-13T17:00:00+01:00");
const WEEK_QUERY: &str = "date=2026-03-09&from=09:00&to=17:00&end_day=4";
const WEEK_SHOWN: &str = "Monday, 9\u{a0}March, 09:00 – Friday, 13\u{a0}March, 17:00";
const WEEK_SHORT: &str = "Mon, 9\u{a0}Mar, 09:00 – Fri, 13\u{a0}Mar, 17:00";

/// Anna's browser and token, and the two desks of a space in Berlin that never closes.
async fn anna(app: &Fixture) -> (Browser<'_>, String, [String; 2]) {
    let desks = always_open(app, "Europe/Berlin", 60).await;
    let browser = Browser::signed_in(app, "anna@example.com").await;
    (browser, app.access("anna@example.com").await, desks)
}

async fn newest(app: &Fixture) -> Value {
    let listed = app.send(get("/api/v1/admin/bookings").token(OPERATOR));
    listed.await.body["items"][0].clone()
}

#[track_caller]
fn assert_interval(booking: &Value, (from, to): (&str, &str)) {
    assert_eq!([&booking["starts_at"], &booking["ends_at"]], [from, to]);
}

/// Opens the sheet to which a desk on the plan links.
async fn pick(browser: &mut Browser<'_>, plan: &Response, desk: &str) -> Response {
    let links = plan.links(&format!("/spaces/always/book?desk={desk}"));
    browser.open(links.first().expect("a link")).await
}

/// The query that the filter of a page sends if nothing is touched.
fn untouched(page: &Response) -> String {
    let mut query = page.form("/spaces/always").body();
    for select in page.text.split("<select name=\"").skip(1) {
        let (name, rest) = select.split_once('"').expect("a name");
        let options = rest.split("</select>").next().unwrap_or("");
        let (before, _) = options.split_once("\" selected").expect("a selection");
        query = format!("{query}&{name}={}", before.rsplit('"').next().unwrap_or(""));
    }
    query
}

#[tokio::test]
async fn changing_desks_keeps_the_whole_interval() {
    let app = Fixture::new();
    let (mut browser, token, [first, second]) = anna(&app).await;
    for (interval, slot_minutes) in [
        (("2026-03-03T22:00:00+01:00", "2026-03-04T02:00:00+01:00"), 60),
        (WEEK, 60),
        (("2026-03-16T00:00:00+01:00", "2026-03-18T00:00:00+01:00"), 60),
        // From the second 02:00 of the night.
        (("2026-10-25T02:00:00+01:00", "2026-10-25T05:00:00+01:00"), 60),
        // No longer on the grid.
        (("2026-03-29T09:00:00+02:00", "2026-03-29T11:00:00+02:00"), 120),
    ] {
        let booking = id(&book(&app, &token, &first, interval.0, interval.1).await.body);
        change(&app, json!({"slot_minutes": slot_minutes})).await;
        let way = browser.open(&format!("/bookings/{booking}/move")).await;
        let plan = browser.follow(&way).await;
        let again = format!("/spaces/always?{}", untouched(&plan));
        let plan = browser.open(&again).await;
        says(&plan, "A-2: Available");
        let confirm = pick(&mut browser, &plan, &second).await;
        let form = confirm.form(&format!("/bookings/{booking}/move"));
        assert_eq!(browser.submit(&form).await.status, StatusCode::SEE_OTHER);
        let moved = newest(&app).await;
        assert_eq!(moved["desk"], second);
        assert_interval(&moved, interval);
    }
}

#[tokio::test]
async fn every_page_names_the_last_day() {
    let app = Fixture::new();
    let (mut browser, token, [desk, _]) = anna(&app).await;
    let booking = id(&book(&app, &token, &desk, WEEK.0, WEEK.1).await.body);
    for path in ["/", "/bookings", &format!("/bookings/{booking}")] {
        says(&browser.open(path).await, WEEK_SHOWN);
    }
    let way = browser.open(&format!("/bookings/{booking}/move")).await;
    says(&browser.follow(&way).await, WEEK_SHOWN);
    let mut root = admin(&app).await;
    says(&root.open("/admin/bookings").await, WEEK_SHORT);

    let blocks = "/admin/spaces/always/blocks";
    let form = root.open(blocks).await.form(blocks).fill("desks", &desk);
    let form = form.fill("starts_at", "2026-03-12");
    let form = form.fill("ends_at", "2026-03-14");
    says(&root.submit(&form).await, WEEK_SHOWN);
    let form = form.fill("cancel", "yes").fill("key", "another");
    let blocked = root.submit(&form).await;
    let shown = "Thu, 12\u{a0}Mar, 00:00 – Sat, 14\u{a0}Mar, 24:00";
    says(&root.follow(&blocked).await, shown);
}

#[tokio::test]
async fn a_member_books_several_days_and_sees_what_is_taken_on_any_of_them() {
    let app = Fixture::new();
    let (mut browser, _, [first, second]) = anna(&app).await;
    let boris = app.member("boris@example.com").await;
    let from = "2026-03-11T12:00:00+01:00";
    let to = "2026-03-11T13:00:00+01:00";
    book(&app, &boris, &first, from, to).await;
    let plan = browser.open(&format!("/spaces/always?{WEEK_QUERY}")).await;
    says(&plan, "A-1: Partly available");
    says(&plan, "A-2: Available");
    let live = format!("/spaces/always/day.json?{WEEK_QUERY}");
    assert_eq!(browser.open(&live).await.body["when"], WEEK_SHORT);
    let confirm = pick(&mut browser, &plan, &second).await;
    says(&confirm, &format!("Book {WEEK_SHORT}"));
    browser.submit(&confirm.form("/bookings")).await;
    assert_interval(&newest(&app).await, WEEK);
}

#[tokio::test]
async fn an_end_before_the_start_is_on_the_next_day_where_the_space_is_open_overnight() {
    let app = Fixture::new();
    let (mut browser, _, [desk, _]) = anna(&app).await;
    let hours =
        json!({"tue": [["20:00", "24:00"]], "wed": [["00:00", "06:00"], ["09:00", "18:00"]]});
    change(&app, json!({"opening_hours": hours})).await;
    let night = "/spaces/always?date=2026-03-03&from=22:00&to=02:00";
    let plan = browser.open(night).await;
    assert!(untouched(&plan).ends_with("from=22:00&to=02:00&end_day=1"));
    let confirm = pick(&mut browser, &plan, &desk).await;
    let shown = "Book Tue, 3\u{a0}Mar, 22:00 – Wed, 4\u{a0}Mar, 02:00";
    says(&confirm, shown);

    let cells = ["2026-03-03T22:00:00Z", "2026-03-03T23:00:00Z"].map(|at| format!("{desk}.{at}"));
    let picked = format!("/spaces/always/book?c={}&c={}", cells[0], cells[1]);
    let shown = "Book Tue, 3\u{a0}Mar, 23:00 – Wed, 4\u{a0}Mar, 01:00";
    says(&browser.open(&picked).await, shown);

    // A day that does not lead into the next offers no end date, and says what it cannot do.
    let day = browser.open("/spaces/always?date=2026-03-04&end_day=1");
    let day = day.await;
    assert!(!day.text.contains("name=\"end_day\""), "{}", day.text);
    says(&day, "End date");
}

#[tokio::test]
async fn groups_series_and_waitlists_take_several_days() {
    let app = Fixture::new();
    let (mut browser, _, [first, second]) = anna(&app).await;
    let together = format!("/spaces/always/together?{WEEK_QUERY}&seats=1");
    let found = browser.open(&together).await;
    says(&found, WEEK_SHOWN);
    let seats = browser.open(&first_suggestion(&found, "/spaces/always/together")).await;
    says(&seats, WEEK_SHOWN);
    says(&seats, "end_day=4");
    let booked = browser.submit(&seats.form("/groups")).await;
    says(&browser.follow(&booked).await, WEEK_SHOWN);
    let booking = newest(&app).await;
    assert_interval(&booking, WEEK);

    let mut boris = Browser::signed_in(&app, "boris@example.com").await;
    let wait = format!("/spaces/always/wait?{WEEK_QUERY}");
    let page = boris.open(&wait).await;
    says(&page, WEEK_SHOWN);
    let taken = booking["desk"].as_str().expect("an id");
    let form = page.form("/waitlist").fill("how", "book");
    let form = form.fill("where", &format!("desk:{taken}"));
    let joined = boris.submit(&form).await;
    says(&boris.follow(&joined).await, WEEK_SHOWN);

    let free = if taken == first { second } else { first };
    let again = format!("/spaces/always/again?{WEEK_QUERY}&desk={free}");
    let page = boris.open(&again).await;
    let form = page.form("/series").fill("every", "week");
    let shown = ["date", "starts_at", "ends_at"].map(|name| form.value(name));
    assert_eq!(shown, ["2026-03-09", "09:00", "17:00+4"]);
    let booked = boris.submit(&form.fill("until", "2026-03-30")).await;
    let last = "Monday, 30\u{a0}March, 09:00 – Friday, 3\u{a0}April, 17:00";
    says(&boris.follow(&booked).await, last);
}

#[tokio::test]
async fn the_front_desk_books_several_days() {
    let app = Fixture::new();
    let (_, _, [desk, _]) = anna(&app).await;
    let mut root = admin(&app).await;
    let path = "/admin/spaces/always/book";
    let page = root.open(&format!("{path}?date=2026-03-09")).await;
    let end = "17:00+4";
    let option = format!("value=\"{end}\">Fri, 13\u{a0}Mar, 17:00<");
    says(&page, &option);
    let form = page.form(path);
    let form = form.fill("user", "anna@example.com");
    let form = form.fill("desk", &desk).fill("ends_at", end);
    let form = form.fill("starts_at", "09:00");
    root.submit(&form).await;
    assert_interval(&newest(&app).await, WEEK);
}
