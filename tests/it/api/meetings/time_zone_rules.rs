//! Bookings keep their local times when a release changes the rules of their time zone.

use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use super::{
    path, people, to,
    weekly::{club, starts},
};
use crate::api::{
    club::{Club, hours, local, succeeded, with_overage},
    fixture::{get, patch, post},
};

/// Berlin's clocks with one hour less, and with one more.
const BEHIND: &str = "Europe/London";
const AHEAD: &str = "Europe/Athens";

impl Club {
    fn change_rules_to(&self, zone: &str) {
        self.app.replace_time_zone("Europe/Berlin", zone);
    }

    /// Lets the leader search, and returns what it has found. A second search must find nothing.
    async fn keep_local_times(&self) -> usize {
        let found = self.app.service.keep_local_times().await.expect("a search");
        assert_eq!(self.app.service.keep_local_times().await.expect("a search"), 0);
        found
    }

    /// A booking's local start and end, such as `03-10 09:00-11:00`.
    async fn local_time(&self, booking: &str) -> String {
        let body = self.booking("desk", booking).await;
        local_time_of(&body)
    }
}

fn local_time_of(body: &Value) -> String {
    let [starts, ends] = ["starts_at", "ends_at"].map(|name| body[name].as_str().expect("a time"));
    format!("{}-{}", starts[5..16].replace('T', " "), &ends[11..16])
}

fn id(booking: &Value) -> &str {
    booking["id"].as_str().expect("an id")
}

fn subjects(emails: &[Email], name: &str) -> Vec<String> {
    let titles = to(emails, name).into_iter().filter_map(|sent| sent.subject.split_once(':'));
    titles.map(|(title, _)| title.to_owned()).collect()
}

#[tokio::test]
async fn neighbours_keep_their_local_times_in_both_directions() {
    for zone in [BEHIND, AHEAD] {
        let club = club().await;
        club.rules(json!({})).await;

        // More than one command takes, and each in the way of the next by its desk or its user.
        let mut booked = Vec::new();
        for day in 10..15 {
            let date = format!("03-{day}");
            for hour in 9..17 {
                let name = ["m1", "m2"][usize::from(hour % 4 < 2)];
                let desk = if hour < 13 { &club.desk } else { &club.room };
                let booking = club.book(name, desk, &date, (hour, hour + 1)).await;
                booked.push((booking, format!("{date} {hour:02}:00-{:02}:00", hour + 1)));
            }
        }
        assert_eq!(club.keep_local_times().await, 0);

        club.change_rules_to(zone);
        assert_ne!(club.local_time(&booked[0].0).await, booked[0].1);
        assert_eq!(club.keep_local_times().await, 40);

        for (booking, time) in &booked {
            assert_eq!(club.local_time(booking).await, *time, "{zone}");
        }
    }
}

#[tokio::test]
async fn a_booking_that_is_restored_under_new_rules_has_its_local_time() {
    for zone in [BEHIND, AHEAD] {
        let club = club().await;
        let booking = club.book("m1", &club.desk, "03-10", (9, 12)).await;
        club.cancel("m1", &booking).await;
        club.change_rules_to(zone);
        assert_eq!(club.keep_local_times().await, 0);

        succeeded(club.call("m1", post(&format!("/api/v1/bookings/{booking}/restore"))).await);

        assert_eq!(club.local_time(&booking).await, "03-10 09:00-12:00", "{zone}");
        assert_eq!(club.active("m1").await.len(), 1);
    }
}

#[tokio::test]
async fn a_booking_that_has_begun_stays() {
    let club = club().await;
    let running = club.book("m1", &club.desk, "03-10", (9, 12)).await;
    club.go_to("03-10", 10).await;

    club.change_rules_to(BEHIND);

    assert_eq!(club.keep_local_times().await, 0);
    assert_eq!(club.local_time(&running).await, "03-10 08:00-11:00");
}

#[tokio::test]
async fn a_booking_across_a_clock_change_that_is_given_up_keeps_its_end() {
    let club = club().await;
    club.rules(json!({})).await;
    club.open_daily("00:00", "24:00").await;
    let weekend = club.book("m1", &club.desk, "03-28", (22, 56)).await;
    assert_eq!(club.local_time(&weekend).await, "03-28 22:00-08:00");

    // Central European time all year.
    club.change_rules_to("Africa/Bangui");

    assert_eq!(club.keep_local_times().await, 1);
    assert_eq!(club.local_time(&weekend).await, "03-28 22:00-08:00");
}

#[tokio::test]
async fn calendars_are_corrected_with_one_email_for_each_person() {
    let club = club().await;
    let single =
        club.meeting("anna", ("03-04", 9, 11), json!({"attendees": people(&["out2"])})).await;
    let series = club.weekly("2026-12-22", json!({"attendees": people(&["out1"])})).await;
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    club.change_rules_to(BEHIND);
    assert_eq!(club.keep_local_times().await, 44);

    let mut inbox = Vec::new();
    assert_eq!(club.deliver(&mut inbox).await, 3);
    assert_eq!(subjects(&inbox, "anna"), ["Your calendar is updated"]);
    assert_eq!(to(&inbox, "anna")[0].calendars.len(), 2);
    assert_eq!(subjects(&inbox, "out1"), ["Your calendar is updated"]);
    assert!(to(&inbox, "out2")[0].text.contains("4 March 2026, 09:00–11:00"));
    assert_eq!(club.local_time(id(&single)).await, "03-04 09:00-11:00");
    assert_eq!(starts(&club.series_now(&series).await), starts(&series));
}

#[tokio::test]
async fn a_booking_whose_time_is_taken_stays_and_its_user_and_staff_are_told() {
    let club = club().await;
    let first = club.book("m1", &club.desk, "03-10", (10, 11)).await;
    club.change_rules_to(BEHIND);

    // A node with the new data takes a booking for 10:00 before the leader has searched.
    let second = club.book("m2", &club.desk, "03-10", (11, 12)).await;
    club.emails().await;
    assert_eq!(club.keep_local_times().await, 1);

    assert_eq!(club.local_time(&first).await, "03-10 09:00-10:00");
    assert_eq!(club.local_time(&second).await, "03-10 10:00-11:00");
    let emails = club.emails().await;
    assert_eq!(subjects(&emails, "m1"), ["The booking has another local time"]);
    assert!(to(&emails, "m1")[0].text.contains("Booked for: 10 March 2026, 10:00"));
    assert_eq!(to(&emails, "desk")[0].subject, "A booking has another local time");
    assert!(to(&emails, "desk")[0].text.contains(&format!("/bookings/{first}")));
    assert_eq!(to(&emails, "m2").len(), 0);
}

#[tokio::test]
async fn the_waitlist_keeps_its_time_and_takes_nobodys_place() {
    let club = club().await;
    let taken = club.book("m1", &club.desk, "03-10", (9, 10)).await;
    let wish =
        json!({"desk": club.desk, "starts_at": local("03-10", 9), "ends_at": local("03-10", 10)});
    succeeded(club.call("m2", post("/api/v1/waitlist").json(&wish)).await);

    club.change_rules_to(BEHIND);
    assert_eq!(club.keep_local_times().await, 2);
    assert_eq!(club.active("m2").await.len(), 0);

    club.cancel("m1", &taken).await;
    assert_eq!(local_time_of(&club.active("m2").await[0]), "03-10 09:00-10:00");
}

#[tokio::test]
async fn a_change_that_waits_keeps_both_its_times() {
    let club = club().await;
    club.rules(json!({"approval": true})).await;
    let meeting = club.meeting("m1", ("03-10", 9, 11), json!({})).await;
    succeeded(club.call("desk", post(&path(&meeting, "/approve"))).await);
    let later = json!({"starts_at": local("03-10", 10), "ends_at": local("03-10", 12)});
    succeeded(club.call("m1", patch(&path(&meeting, "")).json(&later)).await);

    club.change_rules_to(BEHIND);
    assert_eq!(club.keep_local_times().await, 2);
    assert_eq!(club.local_time(id(&meeting)).await, "03-10 10:00-12:00");

    succeeded(club.call("desk", post(&path(&meeting, "/decline")).json(&json!({}))).await);
    assert_eq!(club.local_time(id(&meeting)).await, "03-10 09:00-11:00");
}

#[tokio::test]
async fn the_check_in_follows_and_the_charges_stay() {
    let club = club().await;
    let rule = json!({"opens_minutes_before": 15, "release_minutes_after": 15});
    club.rules(json!({"check_in": rule})).await;
    club.plan("m1", &[with_overage(hours(1, "room"))]).await;
    club.pass("m1", hours(2, "room")).await;
    let booking = club.book("m1", &club.room, "03-10", (9, 13)).await;
    let statement = club.statement("03").await;
    let balances = club.balances("m1", "03").await;

    club.change_rules_to(BEHIND);
    club.keep_local_times().await;
    assert_eq!(club.statement("03").await, statement);
    assert_eq!(club.balances("m1", "03").await, balances);

    // Ten in Berlin is nine by the new rules, and the old deadline has passed.
    club.go_to("03-10", 10).await;
    succeeded(club.call("m1", post(&format!("/api/v1/bookings/{booking}/check-in"))).await);
}

#[tokio::test]
async fn a_date_that_a_pause_has_cancelled_returns_at_its_local_time() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({})).await;
    let pause = json!({"from": "2026-03-09", "until": "2026-03-11", "cancel_bookings": true});
    let paused =
        succeeded(club.admin_post("users/anna@example.com/membership/pause", &pause).await);
    assert_eq!(starts(&club.series_now(&series).await), ["03-03 09:00"], "{paused}");

    club.change_rules_to(BEHIND);

    assert_eq!(club.keep_local_times().await, 2);
    let now = succeeded(club.call("anna", get(&super::weekly::series_path(&series, ""))).await);
    assert_eq!(local_time_of(&now["bookings"][1]), "03-10 09:00-10:00");
}

#[tokio::test]
async fn a_new_time_zone_of_a_space_shifts_nothing() {
    let club = club().await;
    let booking = club.book("m1", &club.desk, "03-10", (10, 11)).await;
    club.wait("m2", &club.desk, "03-10", false).await;

    club.change("spaces/berlin", json!({"time_zone": BEHIND})).await;

    assert_eq!(club.keep_local_times().await, 0);
    assert_eq!(club.local_time(&booking).await, "03-10 09:00-10:00");
}
