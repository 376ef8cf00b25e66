//! Tests of the form of a space: opening hours, closures and the time zone.

use axum::http::StatusCode;
use serde_json::Value;

use super::{admin::admin, browser::Browser, times_and_places::says};
use crate::api::{
    bookings::intervals::{always_open, book},
    fixture::{Fixture, Response, get},
    spaces::hours::{TYPED, periods},
};

const PAGE: &str = "/admin/spaces/always";

async fn space(app: &Fixture) -> Value {
    app.send(get("/api/v1/spaces/always")).await.body
}

async fn save(root: &mut Browser<'_>, name: &str, value: &str) -> Response {
    let form = root.open(PAGE).await.form(PAGE).fill("open", "yes");
    root.submit(&form.fill(name, value)).await
}

#[tokio::test]
async fn hours_are_understood_as_people_type_them() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    let mut root = admin(&app).await;
    for (typed, meant) in TYPED {
        let mut form = root.open(PAGE).await.form(PAGE);
        for day in ["mon", "tue", "wed", "thu", "fri", "sat"] {
            form = form.fill(&format!("opening_hours/{day}"), " ");
        }
        let saved = root.submit(&form.fill("opening_hours/sun", typed)).await;
        assert_eq!(saved.status, StatusCode::SEE_OTHER, "{typed}");
        assert_eq!(periods(&space(&app).await), meant, "{typed}");
    }
    let refused = save(&mut root, "opening_hours/mon", "9-5").await;
    says(&refused, "Monday: Add am and pm");
}

#[tokio::test]
async fn a_range_of_closures_closes_all_its_days() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    let mut root = admin(&app).await;
    for between in [" - ", "–", "-", " — ", "..", "/", " to ", " по "] {
        let line = format!("2027-01-01{between}2027-01-08 Holidays");
        let saved = save(&mut root, "closures", &line).await;
        let shown = ">2027-01-01 – 2027-01-08 Holidays</textarea>";
        says(&root.follow(&saved).await, shown);
        let closures = &space(&app).await["closures"];
        assert_eq!(closures.as_array().map(Vec::len), Some(8), "{line}");
        assert_eq!(closures[7]["date"], "2027-01-08");
        assert_eq!(closures[7]["reason"], "Holidays");
    }
}

#[tokio::test]
async fn a_closure_that_would_be_misread_is_refused() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    let mut root = admin(&app).await;
    let hours = "Line 3: A closure covers whole days";
    let range = "Line 3: Start with a date";
    for (line, said) in [
        ("2027-05-03 14:00-18:00 Party", hours),
        ("2027-05-03T14:00 Party", hours),
        ("2027-05-03 14-18 Party", hours),
        ("2027-05-03 14.00 – 18.00", hours),
        ("2027-05-03 Party from 2 pm", hours),
        ("2027-05-03 - 08 Holidays", range),
        ("2027-05-03 - 08.05.2027", range),
        ("2027-05-03, 2027-05-04", range),
        ("2027-05-03 – May 8", range),
        ("2027-05-03 Closed until the 8th of May", range),
        ("2027-05-03 Holidays until 2027-05-08", range),
        ("2027-05-08 - 2027-05-03", "Line 3: A range must not end before"),
        ("2027-05-01 - 2027-08-31", "at most 50"),
    ] {
        let text = format!("2027-03-08 8 March\n\n{line}");
        let refused = save(&mut root, "closures", &text).await;
        says(&refused, said);
        says(&refused, line);
        assert_eq!(refused.text.contains("use Blocked desks"), said == hours);
        assert_eq!(space(&app).await["closures"], Value::Array(Vec::new()));
    }
}

#[tokio::test]
async fn a_change_of_time_zone_first_says_what_happens_to_bookings() {
    let app = Fixture::new();
    let [desk, _] = always_open(&app, "UTC", 60).await;
    let mut root = admin(&app).await;
    let unasked = save(&mut root, "time_zone", "Europe/Berlin").await;
    assert_eq!(unasked.status, StatusCode::SEE_OTHER, "without bookings");

    let anna = app.member("anna@example.com").await;
    let from = "2026-03-09T09:00:00+01:00";
    let to = "2026-03-09T10:00:00+01:00";
    book(&app, &anna, &desk, from, to).await;
    let unasked = save(&mut root, "name", "Renamed").await;
    assert_eq!(unasked.status, StatusCode::SEE_OTHER, "the same zone");

    let asked = save(&mut root, "time_zone", "Europe/Moscow").await;
    says(&asked, "09:00–\u{2060}10:00");
    says(&asked, "11:00–\u{2060}12:00");
    assert_eq!(space(&app).await["time_zone"], "Europe/Berlin");
    let form = asked.form(PAGE);
    let another = form.clone().fill("time_zone", "Asia/Tokyo");
    says(&root.submit(&another).await, "17:00–\u{2060}18:00");
    assert_eq!(root.submit(&form).await.status, StatusCode::SEE_OTHER);
    assert_eq!(space(&app).await["time_zone"], "Europe/Moscow");
}

#[tokio::test]
async fn statistics_end_with_the_month_that_it_is_in_the_space() {
    let app = Fixture::new();
    always_open(&app, "Pacific/Auckland", 60).await;
    // 31 March, 18:30 in UTC.
    app.clock.advance_ms((29 * 24 + 12) * 3_600_000);
    let path = "/admin/spaces/always/statistics";
    let page = admin(&app).await.open(path).await;
    assert_eq!(page.form(path).value("to"), "2026-04");
}
