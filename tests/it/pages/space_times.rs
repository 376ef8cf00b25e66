//! Tests of earlier releases' form of a space: typed opening hours and closures, and the time zone.

use axum::http::StatusCode;
use serde_json::Value;

use super::{
    admin::admin,
    browser::Browser,
    space_forms::{earlier_form, form_with},
    times_and_places::says,
};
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
    let form = earlier_form(root, PAGE).await;
    root.submit(&form.fill(name, value)).await
}

/// The first holiday that a page lists, as one line.
fn holiday(page: &Response) -> String {
    let form = page.form_with(PAGE, "old/date");
    let dates = match form.value("holiday/until") {
        "" => form.value("holiday/date").to_owned(),
        last => format!("{} – {last}", form.value("holiday/date")),
    };
    format!("{dates} {}", form.value("holiday/reason")).trim_end().to_owned()
}

#[tokio::test]
async fn hours_are_understood_as_people_type_them() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    let mut root = admin(&app).await;
    for (typed, meant) in TYPED {
        let mut form = earlier_form(&mut root, PAGE).await;
        for day in ["mon", "tue", "wed", "thu", "fri", "sat"] {
            form = form.fill(&format!("opening_hours/{day}"), " ");
        }
        let saved = root.submit(&form.fill("opening_hours/sun", typed)).await;
        assert_eq!(saved.status, StatusCode::SEE_OTHER, "{typed}");
        assert_eq!(periods(&space(&app).await), meant, "{typed}");
    }
    let refused = save(&mut root, "opening_hours/mon", "9-5").await;
    says(&refused, "Add am and pm");
    says(&refused, "<a href=\"#field-opening_hours-mon\">Monday</a>");
}

#[tokio::test]
async fn a_range_of_closures_closes_all_its_days() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    let mut root = admin(&app).await;
    for between in [" - ", "–", "-", " — ", "..", "/", " to ", " по "] {
        let line = format!("2027-01-01{between}2027-01-08 Holidays");
        let saved = save(&mut root, "closures", &line).await;
        assert_eq!(holiday(&root.follow(&saved).await), "2027-01-01 – 2027-01-08 Holidays");
        let closures = &space(&app).await["closures"];
        assert_eq!(closures.as_array().map(Vec::len), Some(8), "{line}");
        assert_eq!(closures[7]["date"], "2027-01-08");
        assert_eq!(closures[7]["reason"], "Holidays");
    }
}

#[tokio::test]
async fn closures_are_understood_as_people_type_them() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    let mut root = admin(&app).await;

    for (language, typed, meant) in [
        ("en", "01.01.2027", "2027-01-01"),
        ("en", "3.4.2027 Repairs", "2027-04-03 Repairs"),
        ("en", "25/12/2027", "2027-12-25"),
        ("en", "12/25/2027: Christmas", "2027-12-25 Christmas"),
        ("en", "04/04/2027", "2027-04-04"),
        ("en", "From May 3rd, 2027 to 5 May 2027", "2027-05-03 – 2027-05-05"),
        ("en", "1–3 May 2027 Fair", "2027-05-01 – 2027-05-03 Fair"),
        ("de", "25.12.27 Weihnachten", "2027-12-25 Weihnachten"),
        ("de", "24.12.–02.01.2028 Ferien", "2027-12-24 – 2028-01-02 Ferien"),
        ("de", "vom 24. bis 26. Dezember 2027", "2027-12-24 – 2027-12-26"),
        ("es", "03/04/2027 al 05/04/2027 Obras", "2027-04-03 – 2027-04-05 Obras"),
        ("es", "1 de mayo de 2027 aniversario", "2027-05-01 aniversario"),
        ("fr", "du 1er mai 2027 au 03/05/2027", "2027-05-01 – 2027-05-03"),
        ("ru", "с 01.01.2027 по 08.01.2027 Каникулы", "2027-01-01 – 2027-01-08 Каникулы"),
        ("ru", "8 марта 2027 г. Праздник", "2027-03-08 Праздник"),
    ] {
        root.language = language;
        let saved = save(&mut root, "closures", typed).await;
        assert_eq!(saved.status, StatusCode::SEE_OTHER, "{typed}");
        assert_eq!(holiday(&root.follow(&saved).await), meant);
    }
}

#[tokio::test]
async fn hours_and_months_are_understood_in_each_language() {
    let app = Fixture::new();
    always_open(&app, "UTC", 60).await;
    let mut root = admin(&app).await;

    for (typed, meant) in [
        ("9.00-17.00", "09:00–17:00"),
        ("9–17", "09:00–17:00"),
        ("von 9 bis 17 Uhr", "09:00–17:00"),
        ("de 9:30 a 17:00 h", "09:30–17:00"),
        ("de 9 h 30 à 17 h", "09:30–17:00"),
        ("Geschlossen", ""),
    ] {
        let saved = save(&mut root, "opening_hours/mon", typed).await;
        assert_eq!(saved.status, StatusCode::SEE_OTHER, "{typed}");
        assert_eq!(root.follow(&saved).await.form(PAGE).value("first/opening_hours/mon"), meant);
    }

    for typed in ["2026-2", "02.2026", "2/2026", "February+2026", "f%C3%A9vrier+2026"] {
        let page = root.open(&format!("/admin/usage?month={typed}")).await;
        assert_eq!(page.form("/admin/usage").value("month"), "2026-02", "{typed}");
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
        ("2027-05-03 - 08.05.", range),
        ("31.02.2027", range),
        ("24 Dec 14:00 Party", range),
        ("24.12. 14-18", range),
        ("03/04/2027", "Line 3: The day and the month could be read either way"),
        ("25/03/2027 - 03/04/2027", "Line 3: The day and the month could be read either way"),
        ("2027-05-03, 2027-05-04", range),
        ("2027-05-03 – May 8", range),
        ("2027-05-03 Closed until the 8th of May", range),
        ("2027-05-03 Holidays until 2027-05-08", range),
        ("2027-05-08 - 2027-05-03", "Line 3: A range must not end before"),
        ("2027-05-01 - 2027-12-31", "at most 200"),
    ] {
        let text = format!("2027-03-08 8 March\n\n{line}");
        let refused = save(&mut root, "closures", &text).await;
        says(&refused, said);
        says(&refused, line);
        assert_eq!(refused.text.contains("take the places out of service"), said == hours);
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

    // The Details tab asks in the same way.
    let details = form_with(&mut root, PAGE, "time_zone").await;
    let asked = root.submit(&details.fill("time_zone", "Asia/Tokyo")).await;
    says(&asked, "17:00–\u{2060}18:00");
    assert_eq!(root.submit(&asked.form(PAGE)).await.status, StatusCode::SEE_OTHER);
    assert_eq!(space(&app).await["time_zone"], "Asia/Tokyo");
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
