//! A series emails somebody only when they must know something.

use serde_json::json;

use super::{calendar_of, path, people, to, weekly::club};
use crate::api::{
    club::{local, succeeded},
    fixture::{patch, post},
};

#[tokio::test]
async fn a_year_of_meetings_that_end_early_is_one_email_for_each_person() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let body = json!({"ends_at": local("03-03", 11), "attendees": people(&["m1", "out1"])});
    let series = club.rolling(body).await;
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    for _ in 0..52 {
        let next =
            club.active("anna").await.into_iter().min_by_key(|own| own["starts_at"].to_string());
        let next = next.expect("a date");
        let starts: jiff::Timestamp =
            next["starts_at"].as_str().expect("a time").parse().expect("a time");
        club.app.clock.set_ms(starts.as_millisecond().unsigned_abs() + 40 * 60_000);
        club.fire_all_timers().await;
        while club.app.service.roll_series().await {}

        let end = post(&path(&next, "/end")).json(&json!({"at_once": true}));
        let ended = succeeded(club.call("anna", end).await);
        assert_ne!(ended["ends_at"], next["ends_at"]);
        club.deliver(&mut inbox).await;
    }

    assert!(club.series_now(&series).await["booked_until"].as_str() > Some("2027-03-01"));
    assert_eq!(["anna", "m1", "out1"].map(|name| to(&inbox, name).len()), [1; 3]);
}

#[tokio::test]
async fn a_date_with_its_own_event_that_ends_early_is_emailed_as_a_single_booking_is() {
    let club = club().await;
    let series = club.weekly("2026-03-17", json!({"attendees": people(&["m1"])})).await;
    let date = path(&series["bookings"][0], "");
    let later = json!({"starts_at": local("03-03", 13), "ends_at": local("03-03", 15)});
    let moved = succeeded(club.call("anna", patch(&date).json(&later)).await);
    let starts: jiff::Timestamp =
        moved["starts_at"].as_str().expect("a time").parse().expect("a time");
    club.app.clock.set_ms(starts.as_millisecond().unsigned_abs() + 5 * 60_000);
    club.deliver(&mut Vec::new()).await;

    let shorter = json!({"ends_at": local("03-03", 14)});
    succeeded(club.call("anna", patch(&date).json(&shorter)).await);

    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    assert_eq!(["anna", "m1"].map(|name| to(&inbox, name).len()), [1; 2]);
}

#[tokio::test]
async fn an_agenda_is_not_sent_if_the_organiser_says_so_but_a_title_is() {
    let club = club().await;
    let series = club.weekly("2026-03-17", json!({"attendees": people(&["m1"])})).await;
    let date = path(&series["bookings"][0], "");
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    let agenda = json!({"description": "Budget", "send_description": false});
    let changed = succeeded(club.call("anna", patch(&date).json(&agenda)).await);
    assert_eq!(changed["description"], "Budget");
    assert_eq!(club.deliver(&mut inbox).await, 0);

    let both = json!({"title": "Review", "description": "Plans", "send_description": false});
    succeeded(club.call("anna", patch(&date).json(&both)).await);
    club.deliver(&mut inbox).await;
    assert!(to(&inbox, "m1").iter().any(|sent| sent.subject.contains("Review")));
}

#[tokio::test]
async fn an_agenda_is_one_email_and_stays_out_of_the_other_dates() {
    let club = club().await;
    let body = json!({"description": "As usual", "attendees": people(&["m1"])});
    let series = club.weekly("2026-03-17", body).await;
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    let agenda = patch(&path(&series["bookings"][0], "")).json(&json!({"description": "Budget"}));
    succeeded(club.call("anna", agenda).await);
    assert_eq!(club.deliver(&mut inbox).await, 1);

    let sent = *to(&inbox, "m1").last().expect("an email");
    let (event, _) = sent.calendars.first().expect("an event");
    assert!(sent.text.contains("Budget"), "{}", sent.text);
    assert!(event.contains("As usual") && !event.contains("Budget"), "{event}");
    assert_eq!(calendar_of(&inbox, "m1").len(), 3);
}
