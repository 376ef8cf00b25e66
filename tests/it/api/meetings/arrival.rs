//! Arrival instructions reach those who have a confirmed booking, and nobody else.

use mesto_service::shared::MailRoute;
use serde_json::{Value, json};

use super::{path, people, to, weekly::club};
use crate::api::{
    club::{Club, email, succeeded},
    fixture::{get, post},
};
use crate::pages::mail::configure;

const CODE: &str = "Door code 4711";

async fn club_with_code() -> Club {
    let club = club().await;
    club.change("spaces/berlin/messages", json!({"arrival_instructions": CODE})).await;
    club
}

async fn shown_to(club: &Club, name: &str, booking: &Value) -> Value {
    succeeded(club.call(name, get(&path(booking, ""))).await)["arrival_instructions"].take()
}

#[tokio::test]
async fn the_organiser_gets_them_but_no_attendee_and_no_calendar() {
    let club = club_with_code().await;
    let attendees = json!({"attendees": people(&["m1", "out1"])});
    let booking = club.meeting("anna", ("03-04", 9, 11), attendees).await;

    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    assert_eq!(shown_to(&club, "anna", &booking).await, CODE);
    assert_eq!(shown_to(&club, "m1", &booking).await, Value::Null);
    assert!(to(&inbox, "anna")[0].text.contains(CODE));
    for name in ["m1", "out1"] {
        assert!(!to(&inbox, name)[0].text.contains(CODE), "{name}");
    }
    let calendar = to(&inbox, "anna")[0].calendars.first().expect("an event");
    assert!(!format!("{calendar:?}").contains("4711"));
}

#[tokio::test]
async fn an_outside_customer_gets_them_by_email() {
    let club = club_with_code().await;
    let body =
        json!({"guest": {"name": "Quokka Ltd", "email": email("out1")}, "without_host": true});
    succeeded(club.staff_books(&club.room, "03-04", (9, 11), body).await);

    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    assert!(to(&inbox, "out1")[0].text.contains(CODE));
}

#[tokio::test]
async fn a_request_has_them_from_its_approval_to_its_end() {
    let club = club_with_code().await;
    club.rules(json!({"approval": true})).await;
    let request = club.meeting("anna", ("03-04", 9, 11), json!({})).await;
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    assert_eq!(shown_to(&club, "anna", &request).await, Value::Null);
    assert!(!to(&inbox, "anna")[0].text.contains(CODE));

    succeeded(club.call("desk", post(&path(&request, "/approve"))).await);
    club.deliver(&mut inbox).await;
    assert_eq!(shown_to(&club, "anna", &request).await, CODE);
    assert!(to(&inbox, "anna")[1].text.contains(CODE));

    club.go_to("03-04", 11).await;
    assert_eq!(shown_to(&club, "anna", &request).await, Value::Null);
}

#[tokio::test]
async fn a_cancelled_booking_and_an_export_have_none() {
    let club = club_with_code().await;
    let booking = club.meeting("anna", ("03-04", 9, 11), json!({})).await;

    succeeded(club.call("anna", post(&path(&booking, "/cancel"))).await);

    assert_eq!(shown_to(&club, "anna", &booking).await, Value::Null);
    assert!(!club.read("spaces/berlin/export").await.to_string().contains("4711"));
    assert_eq!(club.read("spaces/berlin/messages").await["arrival_instructions"], CODE);
}

#[tokio::test]
async fn an_admitted_member_has_them_without_a_verified_address() {
    let club = club_with_code().await;
    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);

    let booking = club.meeting("m2", ("03-04", 9, 11), json!({})).await;

    assert_eq!(shown_to(&club, "m2", &booking).await, CODE);
}

#[tokio::test]
async fn a_paused_member_has_them_only_for_their_own_desk() {
    let club = club_with_code().await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    let at_own_desk = json!({"id": club.book("anna", &club.desk, "03-04", (9, 11)).await});
    let after_pause = club.meeting("anna", ("03-25", 9, 11), json!({})).await;

    let pause = json!({"from": "2026-03-02", "until": "2026-03-20"});
    succeeded(club.admin_post(&format!("users/{}/membership/pause", email("anna")), &pause).await);

    assert_eq!(shown_to(&club, "anna", &at_own_desk).await, CODE);
    assert_eq!(shown_to(&club, "anna", &after_pause).await, Value::Null);
    club.go_to("03-21", 0).await;
    assert_eq!(shown_to(&club, "anna", &after_pause).await, CODE);
}

#[tokio::test]
async fn a_suspended_member_is_not_emailed_them_with_news_of_a_series() {
    let club = club_with_code().await;
    club.two_weeks_ahead(json!({})).await;
    club.rolling(json!({})).await;
    club.deliver(&mut Vec::new()).await;

    club.set("anna", json!({"status": "disabled"})).await;
    let mut inbox = Vec::new();
    for date in ["03-04", "03-08", "03-12"] {
        club.roll_to(date).await;
        club.deliver(&mut inbox).await;
    }

    let emails = to(&inbox, "anna");
    assert!(!emails.is_empty() && emails.iter().all(|sent| !sent.text.contains(CODE)));
}

#[tokio::test]
async fn a_date_that_is_not_booked_has_none() {
    let club = club_with_code().await;
    club.two_weeks_ahead(json!({"approval": true})).await;
    let series = club.rolling(json!({})).await;
    for date in series["bookings"].as_array().expect("dates") {
        succeeded(club.call("anna", post(&path(date, "/cancel"))).await);
    }
    club.deliver(&mut Vec::new()).await;

    succeeded(club.change_series(&series, json!({"title": "Sync"})).await);

    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    let emails = to(&inbox, "anna");
    assert!(!emails.is_empty() && emails.iter().all(|sent| !sent.text.contains(CODE)));
}
