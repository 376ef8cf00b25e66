//! The booking sheet without scripts: it books what it shows, and a refusal loses nothing.

mod anyway;
mod people;
mod series;
mod series_texts;
mod verify;

use serde_json::{Value, json};

use super::{
    browser::{Browser, Form},
    calendar::{browser, sheet},
};
use crate::api::{
    club::{Club, hours, local, succeeded, with_overage},
    fixture::{Response, get, patch, post},
};

const BOOK: &str = "/bookings";

/// The form of a new booking of the room, on 3 March from 9 to 10.
async fn new_sheet(club: &Club, member: &mut Browser<'_>) -> Form {
    member.open(&sheet(club)).await.form(BOOK)
}

/// Lets Anna send a title and an agenda to people from outside.
async fn make_trusted_host(club: &Club) {
    club.verify("anna").await;
    club.plan("anna", &[hours(10, "room")]).await;
}

/// The text below a field that is marked as wrong.
#[track_caller]
fn error_at<'a>(page: &'a Response, name: &str) -> &'a str {
    let start = format!("id=\"about-{name}\"><p class=\"wrong user-text\">");
    let (_, rest) = page.text.split_once(&start).unwrap_or_else(|| panic!("{name}: {}", page.text));
    rest.split('<').next().unwrap_or_default()
}

async fn only_booking(club: &Club, name: &str) -> Value {
    let mut active = club.active(name).await;
    assert_eq!(active.len(), 1, "{active:?}");
    active.remove(0)
}

#[tokio::test]
async fn times_on_the_clock_hold_on_whichever_date_is_chosen() {
    // The clocks go forward on 29 March, and back on 25 October.
    for (date, from, to, wanted) in [
        ("03-28", "15:00", "16:00", ["03-28T15:00:00+01:00", "03-28T16:00:00+01:00"]),
        ("03-30", "15:00", "16:00", ["03-30T15:00:00+02:00", "03-30T16:00:00+02:00"]),
        ("03-28", "22:00", "06:00+1", ["03-28T22:00:00+01:00", "03-29T06:00:00+02:00"]),
        ("10-25", "02:00", "02:00b", ["10-25T02:00:00+02:00", "10-25T02:00:00+01:00"]),
    ] {
        let club = Club::new(&["anna"]).await;
        let mut anna = browser(&club, "anna").await;
        let form = new_sheet(&club, &mut anna).await;
        assert_eq!([form.value("starts_at"), form.value("ends_at")], ["09:00", "10:00"]);

        let form = form.fill("date", &format!("2026-{date}")).fill("starts_at", from);
        let form = form.fill("ends_at", to);
        let shown = anna.submit(&form.clone().fill("apply", "yes")).await.form(BOOK);
        assert_eq!([shown.value("starts_at"), shown.value("ends_at")], [from, to]);
        assert_eq!(anna.submit(&form).await.status, 303);

        let booked = only_booking(&club, "anna").await;
        let times =
            ["starts_at", "ends_at"].map(|name| &booked[name].as_str().expect("a time")[5..]);
        assert_eq!(times, wanted);
    }
}

#[tokio::test]
async fn a_refusal_stands_at_its_field_with_the_limit_and_keeps_the_input() {
    let club = Club::new(&["anna"]).await;
    let mut anna = browser(&club, "anna").await;
    let crowd = Vec::from_iter((0..51).map(|number| format!("guest{number}@example.org")));
    let long_text = "x".repeat(70 * 1024);

    for (field, value, cause, kept) in [
        ("attendees", crowd.join("\n").as_str(), "50 or fewer", "guest50@example.org</textarea>"),
        ("attendees", "ann@example", "ann@example: Enter a valid email", "ann@example</textarea>"),
        ("date", "9999-12-31", "Choose a date from", "value=\"9999-12-31\""),
        ("ends_at", "08:00", "after the start", "value=\"08:00\" selected"),
        ("description", long_text.as_str(), "at most 1500", long_text.as_str()),
        ("title", &long_text[..101], "at most 100", &long_text[..101]),
        ("until", "2026-03-01", "Choose a later one", "value=\"2026-03-01\""),
    ] {
        let every = if field == "until" { "day" } else { "once" };
        let form = new_sheet(&club, &mut anna).await.fill("title", "Sync").fill("every", every);
        let refused = anna.submit(&form.fill(field, value)).await;

        assert_eq!(refused.status, 422, "{field}");
        let error = error_at(&refused, field).replace(',', "");
        assert!(error.contains(cause), "{field}: {error}");
        assert!(refused.text.contains(kept), "{field}");
        assert!(field == "title" || refused.form(BOOK).value("title") == "Sync");
        assert_eq!(refused.form(BOOK).value("starts_at"), "09:00");
    }
    assert!(club.active("anna").await.is_empty());
}

#[tokio::test]
async fn a_length_outside_the_rules_is_named_and_never_offered() {
    let club = Club::new(&["anna"]).await;
    club.change("spaces/berlin", json!({"rules": {"shortest_slots": 3, "longest_slots": 5}})).await;
    let mut anna = browser(&club, "anna").await;

    let path = format!("/spaces/berlin/book?desk={}&local_start=2026-03-03T09:00", club.room);
    let form = anna.open(&path).await.form(BOOK);
    assert_eq!(form.value("ends_at"), "12:00");

    for (end, limit) in [("10:00", "at least 3\u{a0}h"), ("18:00", "at most 5\u{a0}h")] {
        let refused = anna.submit(&form.clone().fill("ends_at", end)).await;
        assert!(refused.text.contains(limit), "{}", refused.text);
    }
}

#[tokio::test]
async fn the_title_and_the_people_survive_a_conflict_and_another_room() {
    let club = Club::new(&["anna", "boris"]).await;
    make_trusted_host(&club).await;
    let space = club
        .edit_space(|space| {
            let other = json!({"label": "S", "x": 700, "y": 500, "kind": "room"});
            space["halls"][0]["desks"].as_array_mut().expect("desks").push(other);
        })
        .await;
    let mut desks = space["halls"][0]["desks"].as_array().expect("desks").iter();
    let other = desks.find(|desk| desk["label"] == "S").expect("the room")["id"].clone();
    let choose_other = format!("desk:{}", other.as_str().expect("an id"));

    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await;
    club.meeting("boris", ("03-03", 9, 10), json!({})).await;
    let refused =
        anna.submit(&form.fill("title", "Sync").fill("attendees", "kim@example.org")).await;
    assert_eq!(refused.status, 409);
    assert!(refused.text.contains(&choose_other), "{}", refused.text);

    let moved = anna.submit(&refused.form(BOOK).fill("apply", &choose_other)).await;
    assert!(club.active("anna").await.is_empty(), "choosing a room books nothing");
    assert_eq!(anna.submit(&moved.form(BOOK)).await.status, 303);

    let booked = only_booking(&club, "anna").await;
    assert_eq!([&booked["desk"], &booked["title"]], [&other, &json!("Sync")]);
    assert_eq!(booked["attendees"][0]["email"], "kim@example.org");
}

#[tokio::test]
async fn the_waitlist_books_with_the_title_the_agenda_and_the_people() {
    let club = Club::new(&["anna", "boris"]).await;
    make_trusted_host(&club).await;
    let taken = club.meeting("boris", ("03-03", 9, 10), json!({})).await;
    let mut anna = browser(&club, "anna").await;

    let form = new_sheet(&club, &mut anna).await.fill("how", "book").fill("title", "Sync");
    let form = form.fill("description", "Plans\u{2028}Budget").fill("attendees", "kim@example.org");
    let joined = anna.submit(&form.fill("wait", "yes")).await;
    let list = anna.follow(&joined).await.text;
    assert!(list.contains("Sync") && list.contains("kim@example.org"), "{list}");

    club.cancel("boris", taken["id"].as_str().expect("an id")).await;
    let booked = only_booking(&club, "anna").await;
    assert_eq!([&booked["title"], &booked["description"]], ["Sync", "Plans\nBudget"]);
    assert_eq!(booked["attendees"][0]["email"], "kim@example.org");
}

#[tokio::test]
async fn a_stale_sheet_keeps_its_edits_and_takes_back_nobody_elses() {
    let club = Club::new(&["anna"]).await;
    make_trusted_host(&club).await;
    let people = |names: &[&str]| {
        Value::from_iter(names.iter().map(|name| json!({"email": format!("{name}@example.org")})))
    };
    let details = json!({"title": "Sync", "attendees": people(&["ann", "bob"])});
    let meeting = club.meeting("anna", ("03-03", 9, 10), details).await;
    let id = meeting["id"].as_str().expect("an id");
    let action = format!("/bookings/{id}/move");
    let mut anna = browser(&club, "anna").await;

    // Here Ann is removed, Dan added and the title changed.
    let form = anna.open(&format!("/bookings/{id}/edit")).await.form(&action);
    let form = anna.submit(&form.fill("apply", "remove:0")).await.form(&action);
    let form = form.fill("attendees", "dan@example.org").fill("title", "Review");

    // In another tab the meeting moves, and gets Cy, an agenda and another title.
    let change = json!({
        "starts_at": local("03-04", 14), "ends_at": local("03-04", 15), "title": "Retro",
        "description": "Plans", "attendees": people(&["ann", "bob", "cy"]),
    });
    succeeded(club.call("anna", patch(&format!("/api/v1/bookings/{id}")).json(&change)).await);

    let merged = anna.submit(&form).await;
    assert!(merged.status.is_client_error() && merged.text.contains("Retro"), "{}", merged.text);
    assert_eq!(anna.submit(&merged.form(&action)).await.status, 303);

    let booked = succeeded(club.call("anna", get(&format!("/api/v1/bookings/{id}"))).await);
    assert_eq!([&booked["title"], &booked["description"]], ["Review", "Plans"]);
    assert_eq!(booked["starts_at"], "2026-03-04T14:00:00+01:00");
    let attendees = booked["attendees"].as_array().expect("attendees").iter();
    let addresses = Vec::from_iter(attendees.map(|person| &person["email"]));
    assert_eq!(addresses, ["bob@example.org", "cy@example.org", "dan@example.org"]);
}

#[tokio::test]
async fn the_fields_of_the_former_sheet_still_book() {
    let club = Club::new(&["anna"]).await;
    let mut anna = browser(&club, "anna").await;
    let mut form = new_sheet(&club, &mut anna).await;
    form.fields.retain(|(name, _)| name == "form" || name == "key");

    let from = local("03-03", 9);
    let to = local("03-03", 10);
    for (name, value) in [
        ("desk", club.room.as_str()),
        ("starts_at", &from),
        ("ends_at", &to),
        ("date", "2026-03-05"),
        ("every", "once"),
        ("attendees", "Sam Hill"),
        ("colleague", "kim@example.org"),
    ] {
        form = form.fill(name, value);
    }
    assert_eq!(anna.submit(&form).await.status, 303);

    let booked = only_booking(&club, "anna").await;
    assert_eq!(booked["starts_at"], "2026-03-05T09:00:00+01:00");
    assert_eq!(booked["attendees"].as_array().map(Vec::len), Some(2));
    let again = post("/api/v1/bookings").json(&json!({"desk": club.room, "starts_at": from}));
    assert_eq!(club.call("anna", again).await.status, 201, "the 3rd has stayed free");
}

#[tokio::test]
async fn a_former_sheets_consent_to_overage_is_asked_for_once_more() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    let mut anna = browser(&club, "anna").await;
    let mut form = new_sheet(&club, &mut anna).await.fill("ends_at", "12:00");
    form.fields.retain(|(name, _)| name != "shown");

    let asked = anna.submit(&form.fill("overage", "yes").fill("overage_of", "0123")).await;
    assert!(club.active("anna").await.is_empty());
    assert_eq!(anna.submit(&asked.form(BOOK)).await.status, 303);
}

#[tokio::test]
async fn the_consent_to_overage_covers_only_the_amount_that_was_shown() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(2, "room"))]).await;
    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await.fill("ends_at", "12:00");
    let shown = anna.submit(&form.fill("apply", "yes")).await.form(BOOK);

    // One hour of the three was overage, and now all are.
    club.meeting("anna", ("03-02", 20, 22), json!({})).await;
    let asked = anna.submit(&shown).await;
    assert_eq!(club.active("anna").await.len(), 1);

    let form = asked.form(BOOK);
    for _ in 0..2 {
        assert_eq!(anna.submit(&form).await.status, 303);
    }
    assert_eq!(club.active("anna").await.len(), 2);
}

#[tokio::test]
async fn an_emptied_agenda_of_a_desk_is_removed() {
    let club = Club::new(&["anna"]).await;
    let body = json!({"desk": club.desk, "starts_at": local("03-03", 9), "description": "Plans"});
    let booking = succeeded(club.call("anna", post("/api/v1/bookings").json(&body)).await);
    let path = format!("/bookings/{}", booking["id"].as_str().expect("an id"));
    let mut anna = browser(&club, "anna").await;

    let form = anna.open(&format!("{path}/edit")).await.form(&format!("{path}/move"));
    let form = form.fill("description", "");
    let shown = anna.submit(&form.clone().fill("apply", "yes")).await;
    assert!(shown.text.contains("<textarea name=\"description\""), "the field is still sent");

    anna.submit(&form).await;
    assert!(only_booking(&club, "anna").await["description"].is_null());
}

#[tokio::test]
async fn book_is_the_main_button_only_while_it_would_succeed() {
    const MAIN: &str = "<button class=\"sheet-book main\"";
    let club = Club::new(&["anna", "boris"]).await;
    club.book("boris", &club.room, "03-03", (9, 10)).await;
    let mut anna = browser(&club, "anna").await;

    let taken = anna.open(&sheet(&club)).await;
    assert!(taken.text.contains("id=\"sheet-book\"") && !taken.text.contains(MAIN));

    let later = taken.form(BOOK).fill("starts_at", "10:00").fill("ends_at", "11:00");
    assert!(anna.submit(&later.fill("apply", "yes")).await.text.contains(MAIN));
}

#[tokio::test]
async fn a_date_that_is_too_far_ahead_keeps_the_times() {
    let club = Club::new(&["anna"]).await;
    club.edit_space(|space| space["rules"]["days_ahead"] = 10.into()).await;
    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await.fill("date", "2026-05-05");

    let shown = anna.submit(&form.fill("apply", "yes")).await.form(BOOK);

    assert_eq!([shown.value("starts_at"), shown.value("ends_at")], ["09:00", "10:00"]);
}
