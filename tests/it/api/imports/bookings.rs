//! Importing bookings: finding people and desks, local times, conflicts and history.

use std::fmt::Write as _;

use serde_json::json;

use super::{berlin, booked, counts, import, problems, read, send};
use crate::api::fixture::{Fixture, OPERATOR, get, patch};

async fn office() -> Fixture {
    let app = berlin().await;
    let members = "email,name\nanna@example.com,Anna\nbo@example.com,Bo\nkim@example.com,Kim\nkim2@example.com,kim\n";
    import(&app, "members", members).await;
    let desks = "hall,label\nLoft,1\nLoft,2\nLoft,9\nCellar,9\n";
    import(&app, "desks", desks).await;
    app
}

#[tokio::test]
async fn a_row_that_is_unclear_or_in_conflict_is_refused_with_its_cause() {
    let app = office().await;
    let file = "email,name,hall,desk,start,end\n\
        anna@example.com,,,1,2026-04-01 09:00,2026-04-01 12:00\n\
        ,BO,Cellar,9,2026-04-01 09:00,2026-04-01 12:00\n\
        ,Anna,,1,2026-04-01 09:00,2026-04-01 12:00\n\
        kim@example.com,,,1,2026-04-01 11:00,2026-04-01 13:00\n\
        anna@example.com,,,2,2026-04-01 11:00,2026-04-01 13:00\n\
        ,Kim,,2,2026-04-02 09:00,2026-04-02 10:00\n\
        gone@example.com,Anna,,2,2026-04-02 09:00,2026-04-02 10:00\n\
        bo@example.com,,,9,2026-04-02 09:00,2026-04-02 10:00\n\
        bo@example.com,,Cellar,1,2026-04-02 09:00,2026-04-02 10:00\n\
        bo@example.com,,,2,2026-03-29 02:00,2026-03-29 05:00\n\
        bo@example.com,,,2,2026-10-25 01:00,2026-10-25 02:00\n\
        bo@example.com,,,2,2026-10-25 01:00,2026-10-25T02:00:00+01:00\n\
        bo@example.com,,,2,2026-04-02 09:00,2026-04-02 09:20\n\
        bo@example.com,,,2,2026-04-03 09:00-05:00,2026-04-03 18:00\n";
    let report = import(&app, "bookings", file).await;
    assert_eq!(
        problems(&report),
        [
            "4 null duplicate",
            "5 desk slot_taken",
            "6 start user_already_booked",
            "7 name ambiguous_member",
            "8 email unknown_member",
            "9 desk ambiguous_desk",
            "10 desk unknown_desk",
            "11 start nonexistent_time",
            "12 end ambiguous_time",
            "14 end off_grid",
            "15 end unknown_time_zone",
        ]
    );
    assert_eq!(booked(&app).await.len(), 3);

    let titled =
        "email,desk,start,end,title\nanna@example.com,1,2026-04-01 09:00,2026-04-01 12:00,Audit\n";
    assert_eq!(counts(&import(&app, "bookings", titled).await), [0, 1, 0, 0]);
    import(&app, "bookings", file).await;
    assert!(booked(&app).await[0].ends_with(" Audit"));
}

#[tokio::test]
async fn a_year_of_history_is_kept_and_counted() {
    let app = office().await;
    let rules =
        json!({"rules": {"check_in": {"opens_minutes_before": 15, "release_minutes_after": 15}}});
    let call = patch("/api/v1/admin/spaces/spree").token(OPERATOR);
    let changed = app.send(call.json(&rules)).await;
    assert_eq!(changed.status, 200, "{changed:?}");
    let mut file = "email,desk,start,end\n".to_owned();
    let days = jiff::civil::date(2025, 1, 1).series(jiff::Span::new().days(1));
    for day in days.take(365) {
        writeln!(file, "anna@example.com,1,{day} 09:00,{day} 17:00").expect("a string");
    }
    // It meets the first row, which is in an earlier batch.
    file += "bo@example.com,1,2025-01-01 16:00,2025-01-01 18:00\n";
    let report = import(&app, "bookings", file).await;
    assert_eq!(counts(&report), [365, 0, 0, 1]);
    assert_eq!(problems(&report), ["367 desk slot_taken"]);

    // A write fires the timers that are due.
    app.clock.advance_ms(3_600_000);
    app.register("late@example.com").await;
    let months = read(&app, "spaces/spree/analytics?from=2025-01&to=2025-12").await;
    assert_eq!(months["total"]["bookings"], 365, "{months}");
    assert_eq!(months["total"]["no_shows"], 0, "{months}");
    let usage = get("/api/v1/admin/usage?month=2025-02").token(OPERATOR);
    let usage = app.send(usage).await;
    assert!(usage.text.contains("anna@example.com"), "{usage:?}");
}

#[tokio::test]
async fn a_day_without_times_lasts_from_opening_to_closing() {
    let app = with_anna().await;
    let file = "email,desk,start,end\nanna@example.com,A-1,2026-03-03,2026-03-03\n";
    import(&app, "bookings", file).await;
    assert_eq!(booked(&app).await, ["2026-03-03T08:00:00+03:00 2026-03-03T22:00:00+03:00 null"]);
}

/// The space of the fixture, which is open from 08:00 to 22:00 in Moscow, with one member.
async fn with_anna() -> Fixture {
    let app = Fixture::with_space().await;
    app.register("anna@example.com").await;
    app
}

#[tokio::test]
async fn several_days_are_booked_each_from_opening_to_closing() {
    let app = with_anna().await;
    let taken = "email,desk,start,end\nanna@example.com,A-1,2026-03-05 09:00,2026-03-05 10:00\n";
    import(&app, "bookings", taken).await;
    let file = "email,desk,start,end\nanna@example.com,A-1,2026-03-03,2026-03-05\nnobody@example.com,A-1,2026-03-03,2026-03-05\n\
        anna@example.com,A-1,2026-04-01,2028-04-01\n";
    let report = import(&app, "bookings", file).await;
    assert_eq!(counts(&report), [2, 0, 0, 3], "{report}");
    assert_eq!(problems(&report)[1..], ["3 email unknown_member", "4 end too_long"]);
    let detail = report["problems"][0]["detail"].as_str().expect("a detail");
    assert!(detail.starts_with("2026-03-05: "), "{report}");
    let midnights =
        "email,desk,start,end\nanna@example.com,A-1,2026-03-10 00:00,2026-03-11 00:00\n";
    import(&app, "bookings", midnights).await;
    let day = |day| format!("2026-03-{day}T08:00:00+03:00 2026-03-{day}T22:00:00+03:00 null");
    assert_eq!(booked(&app).await[1..], ["03", "04", "10"].map(day));
}

#[tokio::test]
async fn a_location_may_name_the_hall_and_the_space() {
    let app = office().await;
    let mut file = "email,desk,date\n".to_owned();
    let locations =
        ["Cellar/9", "9 (Loft)", "Spree > Loft > 1", "Zoom; 2", "Attic/9", "1; 2", "Spree: 9"];
    for (day, location) in (10..).zip(locations) {
        writeln!(file, "anna@example.com,{location},2026-04-{day}").expect("a string");
    }
    let report = import(&app, "bookings", file).await;
    assert_eq!(
        problems(&report),
        ["6 desk unknown_desk", "7 desk unknown_desk", "8 desk ambiguous_desk"]
    );
    let plain = "email,hall,desk,date\nanna@example.com,Cellar,9,2026-04-10\nanna@example.com,Loft,9,2026-04-11\n";
    assert_eq!(counts(&import(&app, "bookings", plain).await), [0, 0, 2, 0]);
}

#[tokio::test]
async fn columns_are_assigned_by_header_or_letter() {
    let app = with_anna().await;
    let file = "Wer,desk,date,Aika,Tuli\nanna@example.com,A-1,2026-03-03,09:00-10:00,09:05\n";
    let report = import(&app, "bookings?column=wer=email&column=E=ignore", file).await;
    assert_eq!(problems(&report).pop().as_deref(), Some("2 Aika unread_column"));
    import(&app, "bookings?column=Wer=email&column=D=time", file).await;
    assert_eq!(booked(&app).await, ["2026-03-03T09:00:00+03:00 2026-03-03T10:00:00+03:00 null"]);
    for (column, status, code) in [
        ("Wer=who", 400, "invalid_query"),
        ("Wer=role", 400, "invalid_query"),
        ("Who=email", 422, "invalid_file"),
    ] {
        let response =
            send(&app, OPERATOR, &format!("bookings?column={column}"), file.as_bytes()).await;
        response.is_problem(status, code);
    }
}

#[tokio::test]
async fn the_first_rows_are_shown_as_they_are_stored() {
    let app = office().await;
    let mut file = "Name,Desk,Start (UTC),End (UTC)\nNobody,1,2026-04-01 09:00,10:00\n".to_owned();
    for day in 10..22 {
        writeln!(file, "anna,cellar/9,2026-04-{day} 09:00,10:00").expect("a string");
    }
    let preview = &import(&app, "bookings", file).await["preview"];
    let values = json!({
        "email": "anna@example.com", "name": "Anna", "hall": "Cellar", "desk": "9",
        "start": "2026-04-10T11:00:00+02:00", "end": "2026-04-10T12:00:00+02:00",
    });
    assert_eq!(preview[0], json!({"row": 3, "values": values}));
    assert_eq!(preview.as_array().map(Vec::len), Some(10));

    let desks = "hall,label,kind,x,y,active\nCellar,Orion,Raum,10,20,no\nLoft,1,,,,\n";
    let preview = &import(&app, "desks", desks).await["preview"];
    let values = json!({"hall": "Cellar", "label": "Orion", "kind": "room", "x": "10", "y": "20", "status": "inactive"});
    assert_eq!(preview[0], json!({"row": 2, "values": values}));
}
