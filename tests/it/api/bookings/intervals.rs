//! Tests of bookings that cross days, weeks, months and clock changes.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::fixture::{Fixture, OPERATOR, Response, get, patch, post, put};

pub(crate) const SPACE: &str = "/api/v1/admin/spaces/always";

/// Creates the space `always`, which never closes, and returns its two desks.
pub(crate) async fn always_open(app: &Fixture, zone: &str, slot_minutes: u16) -> [String; 2] {
    let day = json!([["00:00", "24:00"]]);
    let document = json!({
        "slug": "always", "name": "Always", "time_zone": zone, "slot_minutes": slot_minutes,
        "opening_hours": {"mon": day, "tue": day, "wed": day, "thu": day, "fri": day, "sat": day, "sun": day},
        "rules": {"days_ahead": 366}, "visibility": "public",
        "halls": [{"name": "Main", "plan": {"width": 400, "height": 200},
                   "desks": [{"label": "A-1", "x": 50, "y": 50}, {"label": "A-2", "x": 250, "y": 50}]}]
    });
    let made = app.send(put(SPACE).token(OPERATOR).json(&document)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    [0, 1].map(|at| id(&made.body["halls"][0]["desks"][at]))
}

#[track_caller]
pub(crate) fn id(body: &Value) -> String {
    let id = body["id"].as_str();
    id.unwrap_or_else(|| panic!("no id in {body}")).to_owned()
}

pub(crate) async fn change(app: &Fixture, change: Value) -> Response {
    app.send(patch(SPACE).token(OPERATOR).json(&change)).await
}

pub(crate) async fn book(app: &Fixture, token: &str, desk: &str, from: &str, to: &str) -> Response {
    let body = json!({"desk": desk, "starts_at": from, "ends_at": to});
    let call = post("/api/v1/bookings").token(token);
    app.send(call.json(&body)).await
}

/// Imports a booking for `anna@example.com`.
pub(super) async fn import(app: &Fixture, desk: &str, from: &str, to: &str) -> Response {
    let row = json!({"user": "anna@example.com", "desk": desk, "starts_at": from, "ends_at": to});
    let call = post("/api/v1/admin/bookings/import").token(OPERATOR);
    let body = json!({"space": "always", "bookings": [row]});
    app.send(call.json(&body)).await
}

pub(super) async fn statistics(app: &Fixture, from: &str, to: &str) -> Value {
    let uri = format!("{SPACE}/analytics?from={from}&to={to}");
    app.send(get(&uri).token(OPERATOR)).await.body
}

/// One number of each row of a table.
pub(super) fn column(rows: &Value, name: &str) -> Vec<u64> {
    let rows = rows.as_array().expect("rows").iter();
    rows.map(|row| row[name].as_u64().expect("a number")).collect()
}

async fn slots(app: &Fixture, query: &str) -> Vec<String> {
    let uri = format!("/api/v1/spaces/always/availability?{query}");
    let body = app.send(get(&uri)).await.body;
    let clock = |time: &Value| time.as_str().expect("a time")[11..16].to_owned();
    let slots = body["slots"].as_array().expect("slots").iter();
    slots.map(|slot| format!("{}-{}", clock(&slot["starts_at"]), clock(&slot["ends_at"]))).collect()
}

#[tokio::test]
async fn long_slots_follow_the_wall_clock() {
    let app = Fixture::new();
    always_open(&app, "Europe/Berlin", 1_440).await;
    for date in ["date=2026-03-29", "date=2026-10-25"] {
        change(&app, json!({"slot_minutes": 1_440})).await;
        assert_eq!(slots(&app, date).await, ["00:00-00:00"], "{date}");
        change(&app, json!({"slot_minutes": 480})).await;
        let expected = ["00:00-08:00", "08:00-16:00", "16:00-00:00"];
        assert_eq!(slots(&app, date).await, expected, "{date}");
        let morning = slots(&app, &format!("{date}&to=08:00")).await;
        assert_eq!(morning, expected[..1], "{date}");
        assert_eq!(slots(&app, &format!("{date}&to=07:00")).await, morning);
    }
}

/// In Santiago, 4 April 2026 has the hour from 23:00 twice.
#[tokio::test]
async fn a_whole_day_has_the_slot_in_which_the_clocks_go_back_at_midnight() {
    let app = Fixture::new();
    always_open(&app, "America/Santiago", 720).await;
    let whole = slots(&app, "date=2026-04-04").await;
    assert_eq!(whole, ["00:00-12:00", "12:00-00:00"]);
    assert_eq!(slots(&app, "date=2026-04-04&to=23:00").await, whole[..1]);
}

#[tokio::test]
async fn whole_days_are_booked_moved_and_repeated_across_clock_changes() {
    let app = Fixture::new();
    let [desk, _] = always_open(&app, "Europe/Berlin", 1_440).await;
    let anna = app.member("anna@example.com").await;
    let from = "2026-03-28T00:00:00+01:00";
    let to = "2026-03-31T00:00:00+02:00";
    let booked = book(&app, &anna, &desk, from, to).await;
    assert_eq!(booked.body["slots"], 3, "{booked:?}");

    let uri = format!("/api/v1/bookings/{}", id(&booked.body));
    for (starts_at, ends_at) in [
        ("2026-10-24T00:00:00+02:00", "2026-10-27T00:00:00+01:00"),
        ("2026-11-02T00:00:00+01:00", "2026-11-05T00:00:00+01:00"),
    ] {
        let body = json!({"starts_at": starts_at});
        let moved = app.send(patch(&uri).token(&anna).json(&body)).await;
        assert_eq!(moved.body["ends_at"], ends_at, "{moved:?}");
    }

    let body = json!({"desk": desk, "starts_at": "2026-03-29T00:00:00+01:00", "every": "week", "until": "2026-04-05"});
    let series = post("/api/v1/bookings/series").token(&anna).json(&body);
    let series = app.send(series).await;
    let ends = [0, 1].map(|at| &series.body["bookings"][at]["ends_at"]);
    let expected = ["2026-03-30T00:00:00+02:00", "2026-04-06T00:00:00+02:00"];
    assert_eq!(ends, expected, "{series:?}");
}

/// The release laid two-hour slots from 03:00 on that day.
#[tokio::test]
async fn a_booking_from_an_earlier_grid_can_change_desks() {
    let app = Fixture::new();
    let [first, second] = always_open(&app, "Europe/Berlin", 60).await;
    let anna = app.member("anna@example.com").await;
    let from = "2026-03-29T09:00:00+02:00";
    let to = "2026-03-29T11:00:00+02:00";
    let booked = book(&app, &anna, &first, from, to).await;
    change(&app, json!({"slot_minutes": 120})).await;
    let new = book(&app, &anna, &second, from, to).await;
    new.is_problem(422, "off_grid");
    let uri = format!("/api/v1/bookings/{}", id(&booked.body));
    let to_desk = |desk: &str| patch(&uri).token(&anna).json(&json!({"desk": desk}));
    let moved = app.send(to_desk(&second)).await;
    assert_eq!(moved.body["ends_at"], to, "{moved:?}");
    change(&app, json!({"closures": [{"date": "2026-03-29"}]})).await;
    assert_eq!(app.send(to_desk(&first)).await.status, 422);
}

#[tokio::test]
async fn the_longest_booking_is_a_local_week_from_format_7() {
    let app = Fixture::new();
    let [desk, _] = always_open(&app, "Europe/Berlin", 60).await;
    let anna = app.member("anna@example.com").await;
    for to in ["2026-06-08T01:00:00+02:00", "2026-06-29T00:00:00+02:00"] {
        let long = book(&app, &anna, &desk, "2026-06-01T00:00:00+02:00", to).await;
        long.is_problem(422, "too_long");
    }
    let from = "2026-10-19T00:00:00+02:00";
    let to = "2026-10-26T00:00:00+01:00";
    app.replica.set_format(6);
    let refused = book(&app, &anna, &desk, from, to).await;
    refused.is_problem(422, "too_long");
    app.replica.set_format(7);
    assert_eq!(book(&app, &anna, &desk, from, to).await.body["slots"], 169);
}

#[tokio::test]
async fn weekly_hours_count_in_the_week_in_which_they_lie_from_format_7() {
    let app = Fixture::new();
    let [desk, _] = always_open(&app, "UTC", 60).await;
    change(&app, json!({"rules": {"hours_per_week": 10}})).await;
    let anna = app.member("anna@example.com").await;
    let status = async |from: &str, to: &str| {
        let [from, to] = [from, to].map(|time| format!("2026-03-{time}:00:00Z"));
        let body = json!({"desk": desk, "intervals": [{"starts_at": from, "ends_at": to}]});
        let check = post("/api/v1/bookings/check").token(&anna).json(&body);
        let foreseen = app.send(check).await.text.contains("quota_exceeded");
        let booked = book(&app, &anna, &desk, &from, &to).await;
        assert_eq!(foreseen, booked.text.contains("quota_exceeded"));
        booked.status.is_success()
    };
    // Six hours of Sunday, and eight of Monday.
    app.replica.set_format(6);
    assert!(!status("08T18", "09T08").await);
    app.replica.set_format(7);
    assert!(status("08T18", "09T08").await);
    assert!(!status("10T09", "10T12").await);
    assert!(status("10T09", "10T11").await);
    assert!(status("07T09", "07T13").await);
    // The week in which a booking ends has a quota too.
    assert!(status("24T09", "24T18").await);
    assert!(!status("22T23", "23T02").await);
    assert!(status("22T23", "23T01").await);
}

#[tokio::test]
async fn statistics_split_a_week_between_its_months_in_both_formats() {
    let app = Fixture::new();
    app.replica.set_format(6);
    let [desk, _] = always_open(&app, "Europe/Berlin", 60).await;
    let anna = app.member("anna@example.com").await;
    let from = "2026-04-28T00:00:00+02:00";
    let to = "2026-05-05T00:00:00+02:00";
    let booked = book(&app, &anna, &desk, from, to).await;
    for format in [6, 7] {
        app.replica.set_format(format);
        let both = statistics(&app, "2026-04", "2026-05").await;
        assert_eq!(column(&both["months"], "minutes"), [4_320, 5_760]);
        assert_eq!(column(&both["months"], "bookings"), [1, 0]);
        let may = statistics(&app, "2026-05", "2026-05").await;
        assert_eq!(column(&may["desks"], "minutes"), [5_760, 0]);
        let weekdays = [1_440, 0, 0, 0, 1_440, 1_440, 1_440];
        assert_eq!(column(&may["weekdays"], "minutes"), weekdays);
    }
    // After a change of zone, the months begin at other moments.
    change(&app, json!({"time_zone": "UTC"})).await;
    let both = statistics(&app, "2026-04", "2026-05").await;
    assert_eq!(column(&both["months"], "minutes"), [4_440, 5_640]);

    let cancel = post(&format!("/api/v1/bookings/{}/cancel", id(&booked.body)));
    assert_eq!(app.send(cancel.token(&anna)).await.status, StatusCode::OK);
    let both = statistics(&app, "2026-04", "2026-05").await;
    assert_eq!(column(&both["months"], "minutes"), [0, 0]);
    assert_eq!(column(&both["months"], "cancelled"), [1, 0]);
}

#[tokio::test]
async fn statistics_begin_with_the_first_day_of_the_space() {
    let app = Fixture::new();
    let [desk, _] = always_open(&app, "UTC", 60).await;
    let open_days = async || {
        let body = statistics(&app, "2026-01", "2026-03").await;
        let minutes = column(&body["months"], "open_minutes").into_iter();
        minutes.map(|all| all / 2 / 1_440).collect::<Vec<_>>()
    };
    // The space was created on 2 March.
    assert_eq!(open_days().await, [0, 0, 30]);
    app.register("anna@example.com").await;
    import(&app, &desk, "2026-02-27T09:00:00Z", "2026-02-27T10:00:00Z").await;
    assert_eq!(open_days().await, [0, 2, 31]);
}

#[tokio::test]
async fn an_import_names_the_longest_booking_and_the_field_that_is_wrong() {
    let app = Fixture::new();
    let [desk, _] = always_open(&app, "UTC", 60).await;
    app.register("anna@example.com").await;
    change(&app, json!({"closures": [{"date": "2026-01-21"}]})).await;
    for (from, to, field, code) in [
        ("02-01T00:00", "03-01T00:00", "ends_at", "too_long"),
        ("01-05T09:00", "01-05T17:30", "ends_at", "off_grid"),
        ("01-05T09:30", "01-05T17:00", "starts_at", "off_grid"),
        ("01-20T22:00", "01-21T02:00", "ends_at", "closed"),
    ] {
        let [from, to] = [from, to].map(|time| format!("2026-{time}:00Z"));
        let refused = import(&app, &desk, &from, &to).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        assert_eq!(error["pointer"], format!("/bookings/0/{field}"), "{error}");
        assert_eq!(error["code"], code, "{error}");
        assert_eq!(refused.text.contains("7 days"), code == "too_long");
    }
}

#[tokio::test]
async fn an_import_takes_the_last_second_of_a_slot_as_its_end() {
    let app = Fixture::new();
    let [desk, _] = always_open(&app, "Asia/Kathmandu", 60).await;
    app.register("anna@example.com").await;
    for (day, end) in [(5, "23:59:59"), (6, "23:59:00"), (7, "17:59:59")] {
        let [from, to] = ["09:00:00", end].map(|time| format!("2026-01-0{day}T{time}+05:45"));
        let imported = import(&app, &desk, &from, &to).await;
        assert_eq!(imported.body["accepted"], 1, "{imported:?}");
    }
    let listed = app.send(get("/api/v1/admin/bookings").token(OPERATOR));
    let listed = listed.await.body;
    assert_eq!(column(&listed["items"], "slots"), [9, 15, 15]);
    assert_eq!(listed["items"][2]["ends_at"], "2026-01-06T00:00:00+05:45");
}
