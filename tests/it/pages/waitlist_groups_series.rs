//! Tests of the pages of waitlists, group bookings and series, and of long booking lists.

use axum::http::StatusCode;

use super::browser::{Browser, Form};
use crate::api::fixture::{Fixture, Response, TOMORROW, at, get, post};

pub(crate) fn asking(way: &str, desk: &str, from: &str, to: &str) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.append_pair("desk", desk);
    query.append_pair("starts_at", &at(from)).append_pair("ends_at", &at(to));
    format!("/spaces/nevsky/{way}?{}", query.finish())
}

/// The form of a page whose action begins and ends like this.
#[track_caller]
fn form(page: &Response, start: &str, end: &str) -> Form {
    let actions = page.text.split("action=\"").skip(1);
    let mut actions = actions.filter_map(|rest| rest.split('"').next());
    let action = actions.find(|action| action.starts_with(start) && action.ends_with(end));
    let action = action.unwrap_or_else(|| panic!("no form {start}…{end}: {}", page.text));
    page.form(action)
}

#[tokio::test]
async fn a_waitlist_books_the_desk_or_offers_a_hold_to_confirm_or_decline() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let other = app.member("other@example.com").await;
    let book = |hour: u32| {
        let from = format!("{hour}:00");
        let to = format!("{}:00", hour + 1);
        let app = &app;
        let other = &other;
        let desk = &desks[0];
        async move {
            let response = app.book(other, desk, &from, &to).await;
            response.body["id"].as_str().expect("a booking").to_owned()
        }
    };
    let first = book(10).await;
    let second = book(12).await;
    let third = book(14).await;
    let give_up = |id: String| {
        let call = post(&format!("/api/v1/bookings/{id}/cancel")).token(&other);
        app.send(call)
    };
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let join = async |anna: &mut Browser<'_>, from: &str, to: &str, how: &str| {
        let page = anna.open(&asking("wait", &desks[0], from, to)).await;
        assert_eq!(page.status, StatusCode::OK, "{}", page.text);
        let form = page.form("/waitlist").fill("where", &format!("desk:{}", desks[0]));
        let joined = anna.submit(&form.fill("how", how)).await;
        anna.follow(&joined).await
    };
    let list = join(&mut anna, "10:00", "11:00", "book").await;
    assert!(list.text.contains("You're on the waitlist."), "{}", list.text);
    assert!(list.text.contains("You're next"), "{}", list.text);
    let page = anna.open(&asking("wait", &desks[0], "10:00", "11:00")).await;
    let form_again = page.form("/waitlist");
    let twice = anna.submit(&form_again.fill("where", &format!("desk:{}", desks[0]))).await;
    assert!(twice.header("location").starts_with("/waitlist"), "{twice:?}");
    let list = anna.follow(&twice).await;
    assert!(list.text.contains("You're already on this waitlist"), "{}", list.text);
    join(&mut anna, "12:00", "13:00", "hold").await;
    join(&mut anna, "14:00", "15:00", "hold").await;
    for id in [first, second, third] {
        assert_eq!(give_up(id).await.status, StatusCode::OK);
    }
    let list = anna.open("/waitlist").await;
    assert_eq!(list.text.matches("is held for you until").count(), 2, "{}", list.text);
    let taken = anna.submit(&form(&list, "/waitlist/", "/confirm")).await;
    let shown = anna.follow(&taken).await;
    assert!(shown.text.contains("Booking confirmed"), "{}", shown.text);
    let list = anna.open("/bookings").await;
    assert_eq!(list.text.matches("is held for you until").count(), 1, "{}", list.text);
    let left = anna.submit(&form(&list, "/waitlist/", "/leave")).await;
    let list = anna.follow(&left).await;
    assert!(list.text.contains("You're not on any waitlist."), "{}", list.text);
    let upcoming = anna.open("/bookings").await;
    assert_eq!(upcoming.text.matches("class=\"booking-what\"").count(), 2);
}

#[tokio::test]
async fn a_group_is_booked_once_everybody_has_an_account_and_cancelled_at_once() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    app.register("boris@example.com").await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let together = format!("/spaces/nevsky/together?date={TOMORROW}&from=10:00&to=12:00&seats=2");
    let page = anna.open(&together).await;
    assert!(page.text.contains("Available desks near each other"), "{}", page.text);
    let link = first_suggestion(&page, "/spaces/nevsky/together");
    let seats = anna.open(&link).await;
    let two = |second: &str| {
        let mut form = seats.form("/groups");
        form.fields.retain(|(name, _)| name != "email");
        for email in ["", second] {
            form.fields.push(("email".to_owned(), email.to_owned()));
        }
        form
    };
    let nobody = anna.submit(&two("nobody@example.com")).await;
    assert_eq!(nobody.status, StatusCode::CONFLICT);
    assert!(nobody.text.contains("You cannot book for this address."), "{}", nobody.text);
    let malformed = anna.submit(&two("nobody@")).await;
    assert_eq!(malformed.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(malformed.text.contains("Enter a valid email address"), "{}", malformed.text);
    // Another person's booking elsewhere is reported as a conflict, without its details.
    let boris = app.access("boris@example.com").await;
    let elsewhere = desks.iter().find(|desk| !link.contains(*desk)).expect("another desk");
    let his = app.book(&boris, elsewhere, "10:00", "11:00").await;
    let his = his.body["id"].as_str().expect("a booking").to_owned();
    let busy = anna.submit(&two("boris@example.com")).await;
    assert!(busy.text.contains("This person has another booking at this time"), "{}", busy.text);
    assert!(!busy.text.contains(&his), "{}", busy.text);
    app.send(post(&format!("/api/v1/bookings/{his}/cancel")).token(&boris)).await;
    let booked = anna.submit(&two("boris@example.com").fill("key", "another")).await;
    let group = anna.follow(&booked).await;
    assert!(group.text.contains("Group booking confirmed"), "{}", group.text);
    assert!(group.text.contains("2 desks booked together"), "{}", group.text);
    assert!(group.text.contains(" · bo…@example.com"), "{}", group.text);
    let mut guest = Browser::signed_in_as(&app, "boris@example.com").await;
    let list = guest.open("/bookings").await;
    assert!(list.text.contains("booking-what"), "{}", list.text);
    let path = booked.header("location").split('?').next().expect("a path").to_owned();
    assert_eq!(guest.open(&path).await.status, StatusCode::NOT_FOUND);
    let cancelled = anna.submit(&group.form(&format!("{path}/cancel"))).await;
    let gone = anna.follow(&cancelled).await;
    assert_eq!(gone.text.matches("booking gone").count(), 2, "{}", gone.text);
}

#[tokio::test]
async fn series_lists_conflicts_skips_them_and_shows_as_one_line() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let other = app.member("other@example.com").await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    anna.language = "ru";
    app.book(&other, &desks[0], "10:00", "11:00").await;
    let page = anna.open(&asking("again", &desks[0], "10:00", "12:00")).await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.text);
    let mut sent = page.form("/series").fill("every", "day");
    let until = sent.value("until").to_owned();
    assert!(until.as_str() > TOMORROW, "{until}");
    let refused = anna.submit(&sent.clone().fill("until", "soon")).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", refused.text);
    let days: jiff::civil::Date = TOMORROW.parse().expect("a date");
    let until = days.checked_add(jiff::Span::new().days(4)).expect("a date");
    sent = sent.fill("until", &until.to_string());
    let in_the_way = anna.submit(&sent).await;
    assert_eq!(in_the_way.status, StatusCode::CONFLICT, "{}", in_the_way.text);
    assert!(
        in_the_way.text.contains("A-1: время 10:00–\u{2060}11:00 уже занято"),
        "{}",
        in_the_way.text
    );
    // On Friday the space is closed, which is no day that it is open.
    let left_out = in_the_way.text.matches("name=\"skipped\"").count();
    assert_eq!(left_out, 1, "{}", in_the_way.text);
    let rest = in_the_way.form("/series").fill("every", "day");
    assert_eq!(rest.value("skipped"), TOMORROW);
    let booked = anna.submit(&rest).await;
    let series = anna.follow(&booked).await;
    let all = series.text.matches("class=\"booking-what\"").count();
    assert_eq!(all, 3, "Wednesday, Thursday, Saturday: {}", series.text);
    let list = anna.open("/bookings").await;
    assert_eq!(list.text.matches("class=\"booking-what\"").count(), 1, "{}", list.text);
    assert!(list.text.contains("этой серии"), "{}", list.text);
    let path = booked.header("location").split('?').next().expect("a path").to_owned();
    let cancelled = anna.submit(&series.form(&format!("{path}/cancel"))).await;
    let gone = anna.follow(&cancelled).await;
    assert_eq!(gone.text.matches("booking gone").count(), all, "{}", gone.text);
    let mut eve = Browser::signed_in(&app, "eve@example.com").await;
    assert_eq!(eve.open(&path).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn everybody_chooses_which_emails_to_get() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let form = anna.open("/profile").await.form("/profile/letters");
    let form =
        form.fill("topic", "cancelled").fill("language", "ru").fill("reminder_minutes", "120");
    let saved = anna.submit(&form).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    let token = app.access("anna@example.com").await;
    let kept = app.send(get("/api/v1/me/notifications").token(&token)).await;
    assert_eq!(kept.body["language"], "ru", "{kept:?}");
    assert_eq!(kept.body["cancelled"], true, "{kept:?}");
    assert_eq!(kept.body["reminder_minutes"], 120, "{kept:?}");
    for silent in ["booked", "changed", "no_show", "promoted", "held", "hold_expired", "wait_ended"]
    {
        assert_eq!(kept.body[silent], false, "{silent}: {kept:?}");
    }
}

#[tokio::test]
async fn the_next_booking_is_the_next_however_many_were_made_since() {
    let app = Fixture::with_space().await;
    let desk = app.desks().await.remove(0);
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let token = app.access("anna@example.com").await;
    let first = app.book(&token, &desk, "08:00", "09:00").await;
    let first = first.body["id"].as_str().expect("an id");
    for day in ["03", "04", "05", "09", "10", "11", "12", "13"] {
        for hour in 9..22 {
            let starts_at = format!("2026-03-{day}T{hour:02}:00:00+03:00");
            let body = serde_json::json!({"desk": desk, "starts_at": starts_at});
            let call = post("/api/v1/bookings").token(&token).json(&body);
            assert_eq!(app.send(call).await.status, StatusCode::CREATED);
        }
    }
    let start = anna.open("/").await;
    assert!(start.text.contains("View all 105 bookings"), "{}", start.text);
    let list = anna.open("/bookings").await;
    assert_eq!(list.text.matches("class=\"booking-what\"").count(), 105);
    for page in [start, list] {
        assert_eq!(page.links("/bookings/")[0], format!("/bookings/{first}"));
    }
}

/// Where the button of the first suggestion for a group leads.
pub(super) fn first_suggestion(page: &crate::api::fixture::Response, path: &str) -> String {
    let button = page.text.split_once("<button form=\"wanted\" name=\"desk\" value=\"");
    let desks = button.and_then(|(_, rest)| rest.split('"').next());
    let form = page.form(path).fill("desk", desks.expect("a suggestion"));
    format!("{path}?{}", form.body())
}
