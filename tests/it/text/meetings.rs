//! The texts, lists and dates of meetings: pasted line breaks, and errors that name their limit.

use mesto_api::bookings::series::wire::SeriesRequest;
use mesto_api::bookings::wire::booking::BookingRequest;
use mesto_service::shared::Expected;
use mesto_service::use_cases::Channel;
use mesto_service::{Context, Failure, Write};
use serde_json::{Value, json};

use super::refused_at;
use crate::api::{
    club::{Club, local},
    fixture::post,
};

fn expected_by(failure: Failure) -> Option<Expected> {
    let Failure::Fields(errors) = failure else { panic!("{failure:?}") };
    errors[0].expected
}

#[tokio::test]
async fn every_pasted_line_break_is_a_line_break() {
    let club = Club::new(&["anna"]).await;
    let breaks = ['\n', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];

    for (hour, mark) in (9..).zip(breaks) {
        let body = json!({"title": format!("One{mark}"), "description": format!("One{mark}two")});
        let booking = club.meeting("anna", ("03-03", hour, hour + 1), body).await;
        assert_eq!(booking["title"], "One", "{mark:?}");
        assert_eq!(booking["description"], "One\ntwo", "{mark:?}");

        let title = format!("One{mark}two");
        let body = json!({"desk": club.room, "starts_at": local("03-04", 9), "title": title});
        let response = club.call("anna", post("/api/v1/bookings").json(&body)).await;
        refused_at(&response, "/title", "malformed", "one line");
    }
}

#[test]
fn a_text_or_list_that_is_too_long_carries_its_limit() {
    let crowd = Value::from_iter((0..51).map(|number| json!({"name": number.to_string()})));

    for (field, value, expected) in [
        ("title", "t".repeat(101).into(), Expected::AtMost(100)),
        ("description", "d".repeat(1_501).into(), Expected::AtMost(1_500)),
        ("attendees", crowd, Expected::AtMostItems(50)),
    ] {
        let body = json!({"desk": "", "starts_at": "", field: value});
        let request: BookingRequest = serde_json::from_value(body).expect("a request");
        assert_eq!(expected_by(request.info().expect_err("too long")), Some(expected));
    }
}

#[tokio::test]
async fn a_series_with_too_many_dates_carries_its_limit() {
    let club = Club::new(&["anna"]).await;
    let starts_at = local("03-03", 9);
    let body =
        json!({"desk": club.room, "starts_at": starts_at, "every": "day", "until": "2026-09-03"});
    let response = club.call("anna", post("/api/v1/bookings/series").json(&body)).await;
    refused_at(&response, "/until", "out_of_range", "at most 106");

    let request: SeriesRequest = serde_json::from_value(body).expect("a request");
    let wanted = request.parse().expect("a valid request");
    let service = &club.app.service;
    let caller = service.authenticate(&club.token("anna").await).await.expect("a caller");
    let write = Write::unkeyed(&Context::new("test"));
    let result = service.book_series(&caller, &write, Channel::Api, &wanted).await;
    assert_eq!(expected_by(result.expect_err("too many")), Some(Expected::AtMostDates(106)));
}

#[tokio::test]
async fn the_last_dates_of_the_calendar_are_refused() {
    let club = Club::new(&["anna"]).await;
    let soon = local("03-03", 9);
    let daily =
        |starts_at: &str| json!({"starts_at": starts_at, "every": "day", "until": "9999-12-31"});
    let mut requests = vec![("bookings/series", daily(&soon))];
    for starts_at in ["9999-12-30T09:00:00+01:00", "9999-12-31T09:00:00+01:00"] {
        requests.push(("bookings", json!({"starts_at": starts_at})));
        requests.push(("bookings", json!({"starts_at": soon, "ends_at": starts_at})));
        requests.push(("waitlist", json!({"starts_at": starts_at})));
        requests.push(("bookings/series", daily(starts_at)));
        let monthly = json!({"starts_at": starts_at, "rrule": "FREQ=MONTHLY;COUNT=2"});
        requests.push(("bookings/series", monthly));
    }

    for (path, mut body) in requests {
        body["desk"] = club.room.clone().into();
        let response = club.call("anna", post(&format!("/api/v1/{path}")).json(&body)).await;
        assert!(response.status.is_client_error(), "{path} {body}: {}", response.text);
    }
    assert!(club.active("anna").await.is_empty());
}
