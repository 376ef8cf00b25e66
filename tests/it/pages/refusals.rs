//! A refusal stands at its field, names the limit, and keeps the input.

use axum::http::StatusCode;
use serde_json::json;

use super::browser::{Browser, Form};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Response, post},
};

const VISITORS: &str = "/spaces/berlin/visitors";
const REQUEST: &str = "/spaces/berlin/request";

/// The markup of each field that has this name, with its error and hints.
fn fields<'a>(page: &'a Response, name: &str) -> Vec<&'a str> {
    let all = page.text.split("<div class=\"field").skip(1);
    let all = all.filter_map(|rest| rest.split("</div>").next());
    all.filter(|field| field.contains(&format!(" name=\"{name}\""))).collect()
}

#[track_caller]
fn assert_refused(field: &str, value: &str, error: &str) {
    let (control, rest) = field.split_once("class=\"wrong").unwrap_or((field, ""));
    assert!(rest.contains(error), "no `{error}` in: {rest}");
    assert!(control.contains("aria-invalid") && !control.contains("maxlength"), "{error}");
    assert!(control.contains(&format!("value=\"{value}\"")), "the input is lost: {error}");
}

/// A club in which Anna manages a team and has a desk of her own.
async fn club() -> Club {
    let club = Club::new(&["anna"]).await;
    let purpose = json!({"key": "purpose", "label": "Purpose", "type": "text"});
    let lunches = json!({"key": "lunches", "label": "Lunches", "type": "number"});
    club.rules(json!({
        "public_requests": true,
        "questions": [purpose, lunches],
        "shortest_slots": 2,
        "longest_slots": 3,
    }))
    .await;
    club.team(&["anna"], &[]).await;
    club.change(&format!("desks/{}", club.desk), json!({"assigned_to": email("anna")})).await;
    club
}

async fn visitor_form(anna: &mut Browser<'_>) -> Form {
    let form = anna.open(VISITORS).await.form(VISITORS);
    form.fill("name", "Otto").fill("expected_at", "14:00")
}

async fn request_form(club: &Club, browser: &mut Browser<'_>) -> Form {
    let page = browser.open(&format!("{REQUEST}?date=2026-03-03&desk={}", club.room)).await;
    let form = page.form(REQUEST).fill("name", "Otto").fill("email", &email("otto"));
    form.fill("starts_at", &local("03-03", 9)).fill("ends_at", &local("03-03", 11))
}

async fn holiday_form(club: &Club, anna: &mut Browser<'_>) -> Form {
    let series = json!({
        "desk": club.room,
        "starts_at": local("03-10", 9),
        "ends_at": local("03-10", 11),
        "rrule": "FREQ=WEEKLY;COUNT=2",
    });
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&series)).await);
    let path = format!("/series/{}", series["id"].as_str().expect("an id"));
    let form = anna.open(&path).await.form_with(&format!("{path}/cancel"), "until");
    form.fill("from", "2026-03-11")
}

#[tokio::test]
async fn a_refusal_stands_at_its_field_names_the_limit_and_keeps_the_input() {
    let club = club().await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let visitor = visitor_form(&mut anna).await;
    let request = request_form(&club, &mut anna).await;
    let holiday = holiday_form(&club, &mut anna).await;
    let team = anna.open("/team").await.form("/team/invitations");
    let release = anna.open("/membership").await.form(&format!("/desks/{}/release", club.desk));
    let past_release = release.clone().fill("from", "2026-02-01");
    let pairing = anna.open("/display").await.form("/display");

    // URL encoding makes this six times the limit of the API.
    let huge = "я".repeat(64 * 1024);
    for (form, name, value, error) in [
        (&visitor, "name", huge.as_str(), "Use at most"),
        (&visitor, "email", "otto@", "such as anna@example.com"),
        (&visitor, "date", "9999-12-31", "from today to Tue, 2"),
        (&visitor, "date", "2026-02-01", "from today to"),
        (&visitor, "date", "tomorrow", "from today to"),
        (&visitor, "expected_at", "25:00", "e.g. 14:30"),
        (&request, "name", "", "fill in this field"),
        (&request, "email", "otto", "such as anna@example.com"),
        (&request, "answers/purpose", &huge, "Use at most"),
        (&request, "answers/lunches", "a few", "Enter a number"),
        (&request, "ends_at", &local("03-03", 9), "after the start"),
        (&request, "ends_at", &local("03-03", 10), "shortest booking is 2\u{a0}h"),
        (&request, "ends_at", &local("03-03", 14), "longest booking is 3\u{a0}h"),
        (&holiday, "until", "2026-03-09", "before the first"),
        (&holiday, "until", "2026-03-12", "no date on these days"),
        (&team, "email", "boris at example.com", "such as anna@example.com"),
        (&release, "until", "2026-03-01", "before the first"),
        (&release, "until", "9999-12-31", "Check the year"),
        (&release, "from", "soon", "Enter a date"),
        (&past_release, "until", "2026-02-02", "today or a later day"),
        (&pairing, "code", "ABCD-1234", "wrong, used or expired"),
    ] {
        let page = anna.submit(&form.clone().fill(name, value)).await;
        assert!(page.status.is_client_error(), "{error}: {}", page.status);

        let shown = fields(&page, name);
        assert_eq!(shown.len(), 1, "{error}: {}", page.text);
        assert_refused(shown[0], value, error);
        assert_eq!(page.form_with(&form.action, name).value(name), value, "{error}");
    }
}

#[tokio::test]
async fn every_wrong_seat_of_a_group_is_marked_at_once() {
    let club = Club::new(&["anna"]).await;
    let desks = club.add_desks(3).await.join("+");
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let path = format!("/spaces/berlin/together?date=2026-03-03&from=09:00&to=11:00&desk={desks}");
    let mut form = anna.open(&path).await.form("/groups");

    let seats = [
        ("Nobody Known", "Nobody was found"),
        ("boris@", "such as anna@example.com"),
        ("Nobody Else", "Nobody was found"),
    ];
    form.fields.retain(|(name, _)| name != "email");
    form.fields.extend(seats.map(|(typed, _)| ("email".to_owned(), typed.to_owned())));
    let page = anna.submit(&form).await;

    let shown = fields(&page, "email");
    assert_eq!(shown.len(), seats.len());
    for (field, (typed, error)) in shown.into_iter().zip(seats) {
        assert_refused(field, typed, error);
    }
}

#[tokio::test]
async fn a_damaged_desk_code_is_reported_as_a_wrong_one() {
    let club = Club::new(&["anna"]).await;
    club.book("anna", &club.desk, "03-03", (9, 11)).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let path = format!("/desks/{}/check-in", club.desk);

    let form = anna.open(&format!("{path}?code=cut")).await.form(&path);
    let page = anna.submit(&form).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(page.text.contains("Scan the QR code on the desk again"), "{}", page.text);
}

#[tokio::test]
async fn a_form_that_is_too_large_to_read_is_told_its_limit() {
    let club = club().await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let visitor = visitor_form(&mut anna).await;
    let too_long = visitor.clone().fill("name", &"a".repeat(1024 * 1024));
    let mut too_many = visitor;
    too_many.fields.extend((0..1024).map(|number| (format!("more{number}"), String::new())));

    for (language, form, words) in [
        ("en", &too_long, "too much text: a form can carry 1024 kB"),
        ("de", &too_long, "zu viel Text: Ein Formular fasst insgesamt 1024 kB"),
        ("en", &too_many, "values in one form is 1024"),
    ] {
        anna.language = language;
        let page = anna.submit(form).await;
        assert_eq!(page.status, StatusCode::PAYLOAD_TOO_LARGE);
        assert!(page.text.contains(words), "{}", page.text);
    }

    // Somebody without an account may send less.
    let mut stranger = Browser::new(&club.app);
    let request = request_form(&club, &mut stranger).await;
    for (kilobytes, words) in [(250, "Use at most"), (256, "a form can carry 256 kB")] {
        let name = "a".repeat(kilobytes * 1024);
        let page = stranger.submit(&request.clone().fill("name", &name)).await;
        assert!(page.text.contains(words), "{kilobytes}");
    }
}
