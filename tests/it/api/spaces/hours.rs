//! Tests of opening hours as people type them, and of closures over several days.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::{
    bookings::intervals::{SPACE, always_open, book, change},
    fixture::{Fixture, OPERATOR, put},
};

/// Each day's periods as `day opens-closes`.
pub(crate) fn periods(space: &Value) -> String {
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"].into_iter();
    let periods = days.flat_map(|day| {
        let periods = space["opening_hours"][day].as_array().into_iter().flatten();
        periods.map(move |period| format!("{day} {}-{}", period[0], period[1]).replace('"', ""))
    });
    periods.collect::<Vec<_>>().join(", ")
}

/// Opening hours as typed for Sunday, each with its meaning.
pub(crate) const TYPED: [(&str, &str); 19] = [
    ("00:00-23:59", "sun 00:00-24:00"),
    ("00:00:00-23:59:59", "sun 00:00-24:00"),
    ("00:00-00:00", "sun 00:00-24:00"),
    ("24h", "sun 00:00-24:00"),
    ("22:00-06:00", "mon 00:00-06:00, sun 22:00-24:00"),
    ("10pm-2am", "mon 00:00-02:00, sun 22:00-24:00"),
    ("09:00-02:00", "mon 00:00-02:00, sun 09:00-24:00"),
    ("18:00-00:00", "sun 18:00-24:00"),
    ("9-18", "sun 09:00-18:00"),
    ("9am-6pm", "sun 09:00-18:00"),
    ("9:30 A.M. to 6\u{202f}p.m.", "sun 09:30-18:00"),
    ("9-5pm", "sun 09:00-17:00"),
    ("12-5pm", "sun 12:00-17:00"),
    ("12pm\u{2212}12am", "sun 12:00-24:00"),
    ("9.00–18.00", "sun 09:00-18:00"),
    ("0900 — 1800", "sun 09:00-18:00"),
    ("с 9 до 18", "sun 09:00-18:00"),
    ("14h-18h30; 9h-noon", "sun 09:00-12:00, sun 14:00-18:30"),
    ("Closed", ""),
];

#[tokio::test]
async fn hours_are_understood_as_people_type_them() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    for (typed, meant) in TYPED {
        let mut forms = vec![json!(typed)];
        if let Some((opens, closes)) = typed.split_once('-').filter(|_| !typed.contains(';')) {
            forms.extend([json!([typed]), json!([[opens, closes]])]);
        }
        for form in forms {
            let changed = change(&app, json!({"opening_hours": {"sun": form}})).await;
            assert_eq!(changed.status, StatusCode::OK, "{form}: {changed:?}");
            assert_eq!(periods(&changed.body), meant, "{form}");
        }
    }
}

#[tokio::test]
async fn unclear_hours_are_refused_with_the_cause() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    for (typed, code) in [
        ("9-5", "ambiguous"),
        ("9:00-5:30", "ambiguous"),
        ("9am-5", "ambiguous"),
        ("10-2am", "ambiguous"),
        ("7-10pm", "ambiguous"),
        ("08:00-08:00", "out_of_range"),
        ("9-25", "malformed"),
        ("9.5-18", "malformed"),
        ("13pm-6pm", "malformed"),
        ("9-12-18", "malformed"),
        ("", "malformed"),
    ] {
        let refused = change(&app, json!({"opening_hours": {"mon": typed}})).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        assert_eq!(error["pointer"], "/opening_hours/mon/0", "{typed}");
        assert_eq!(error["code"], code, "{typed}");
    }
    for typed in ["9-12, 1-5", "9:00-12:00, 1:00-5:00"] {
        let refused = change(&app, json!({"opening_hours": {"mon": typed}})).await;
        assert_eq!(refused.body["errors"][0]["code"], "ambiguous", "{typed}");
    }
    let overlap = json!({"opening_hours": {"mon": "22-06", "tue": "5-18"}});
    let refused = change(&app, overlap).await;
    assert!(refused.text.contains("overlap"), "{refused:?}");
}

#[tokio::test]
async fn a_document_has_night_hours_and_a_range_of_closures() {
    let app = Fixture::new();
    let [desk, _] = always_open(&app, "UTC", 60).await;
    let document = r#"
        slug = "always"
        name = "Always"
        time_zone = "UTC"
        opening_hours = { tue = "22:00-06:00", fri = [["9am", "6pm"]] }
        closures = [{ date = "2026-12-30", until = "2027-01-02", reason = "Holidays" }]
    "#;
    let call = put(SPACE).token(OPERATOR);
    let call = call.header("content-type", "application/toml");
    let space = app.send(call.bare_body(document.as_bytes())).await;
    let expected = "tue 22:00-24:00, wed 00:00-06:00, fri 09:00-18:00";
    assert_eq!(periods(&space.body), expected, "{space:?}");
    let dates = ["2026-12-30", "2026-12-31", "2027-01-01", "2027-01-02"];
    let closures = dates.map(|date| json!({"date": date, "reason": "Holidays"}));
    assert_eq!(space.body["closures"], json!(closures));

    let anna = app.member("anna@example.com").await;
    let from = "2026-03-03T22:00:00Z";
    let to = "2026-03-04T06:00:00Z";
    assert_eq!(book(&app, &anna, &desk, from, to).await.body["slots"], 8);

    for (closure, said) in [
        (json!({"date": "2027-01-08", "until": "2027-01-01"}), "before"),
        (json!({"date": "2027-01-01", "until": "9999-01-01"}), "at most 200"),
        (json!({"date": "2027-05-03T14:00"}), "block"),
    ] {
        let refused = change(&app, json!({"closures": [closure]})).await;
        refused.is_problem(422, "invalid_fields");
        assert!(refused.text.contains(said), "{refused:?}");
    }
}
