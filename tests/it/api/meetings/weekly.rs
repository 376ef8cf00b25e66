//! A series is one meeting: one email for each action and person, and one recurring event.

use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use super::{calendar_of, path, people, to};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, Response, get, patch, post},
    mail::calendar_app::CalendarApp,
};

const INVITED: [&str; 6] = ["m1", "m2", "m3", "m4", "out1", "out2"];

pub(super) async fn club() -> Club {
    let club = Club::with_front_desk(&["anna", "m1", "m2", "m3", "m4"]).await;
    club.verify("anna").await;
    club.verify("m1").await;
    club
}

impl Club {
    /// Anna's series in the room, on Tuesdays from 3 March at 9.
    pub(super) async fn weekly(&self, until: &str, mut body: Value) -> Value {
        (body["desk"], body["starts_at"]) = (self.room.clone().into(), local("03-03", 9).into());
        (body["every"], body["until"]) = ("week".into(), until.into());
        succeeded(self.call("anna", post("/api/v1/bookings/series").json(&body)).await)
    }

    pub(super) async fn change_series(&self, series: &Value, body: Value) -> Response {
        self.call("anna", patch(&series_path(series, "")).json(&body)).await
    }

    /// Sends the emails that are due, a minute after the last ones, and returns how many there
    /// were.
    pub(super) async fn deliver(&self, inbox: &mut Vec<Email>) -> usize {
        self.app.clock.advance_ms(61_000);
        let new = self.emails().await;
        inbox.extend_from_slice(&new);
        new.len()
    }
}

pub(super) fn series_path(series: &Value, suffix: &str) -> String {
    format!("/api/v1/bookings/series/{}{suffix}", series["id"].as_str().expect("an id"))
}

/// The local starts of a series' active bookings.
pub(super) fn starts(series: &Value) -> Vec<String> {
    let active = series["bookings"]
        .as_array()
        .expect("bookings")
        .iter()
        .filter(|it| it["status"] != "cancelled");
    let mut all = Vec::from_iter(
        active.map(|it| it["starts_at"].as_str().expect("a time")[5..16].replace('T', " ")),
    );
    all.sort();
    all
}

#[tokio::test]
async fn twelve_weeks_with_six_people_take_21_emails() {
    let club = club().await;
    let mut inbox = Vec::new();
    let series = club.weekly("2026-05-19", json!({"title": "Sync", "description": "Agenda\r\n1. News", "attendees": people(&INVITED)})).await;
    assert_eq!((starts(&series).len(), &series["description"]), (12, &json!("Agenda\n1. News")));
    assert_eq!(club.deliver(&mut inbox).await, 7);
    let moved = succeeded(club.change_series(&series, json!({"start_time": "14:00"})).await);
    assert_eq!(club.deliver(&mut inbox).await, 7);
    for name in INVITED.into_iter().chain(["anna"]) {
        assert_eq!(calendar_of(&inbox, name), starts(&moved), "{name}");
        assert_eq!(CalendarApp::of(&email(name), &inbox).events.len(), 1);
    }
    succeeded(club.call("anna", post(&series_path(&series, "/cancel"))).await);
    assert_eq!(club.deliver(&mut inbox).await, 7);
    assert_eq!(calendar_of(&inbox, "out1"), [""; 0]);
}

#[tokio::test]
async fn a_calendar_follows_every_change_of_a_series() {
    let club = club().await;
    let mut inbox = Vec::new();
    let series = club.weekly("2026-04-14", json!({"attendees": people(&["out1"])})).await;
    let date = |number: usize, suffix| path(&series["bookings"][number], suffix);
    let change = |body: Value| patch(&series_path(&series, "")).json(&body);

    // Each person gets one email, with each event that changes: a part, or a date of its own.
    for (call, count, events) in [
        (patch(&date(1, "")).json(&json!({"starts_at": local("03-12", 15)})), 7, 2),
        (post(&date(2, "/cancel")), 6, 1),
        (change(json!({"from": "2026-03-24", "start_time": "11:00", "title": "Late"})), 6, 2),
        (change(json!({"from": "2026-04-01", "weekdays": ["mon", "fri"]})), 8, 2),
        (change(json!({"until": "2026-05-01"})), 13, 1),
        (change(json!({"until": "2026-04-06"})), 6, 1),
        (post(&date(0, "/cancel")), 5, 1),
    ] {
        club.deliver(&mut inbox).await;
        succeeded(club.call("anna", call).await);
        assert_eq!(club.deliver(&mut inbox).await, 2);
        assert!(inbox.iter().rev().take(2).all(|sent| sent.calendars.len() == events));
        let now = starts(&succeeded(club.call("anna", get(&series_path(&series, ""))).await));
        assert_eq!(now.len(), count, "{now:?}");
        assert_eq!([calendar_of(&inbox, "out1"), calendar_of(&inbox, "anna")], [now.clone(), now]);
    }
}

#[tokio::test]
async fn a_calendar_keeps_the_times_of_a_series_whose_space_gets_another_time_zone() {
    // New York changes its clocks three weeks before Berlin, and in Honolulu it is still Monday.
    for zone in ["Europe/London", "America/New_York", "Pacific/Honolulu"] {
        let club = club().await;
        let mut inbox = Vec::new();
        let series = club.weekly("2026-04-07", json!({"attendees": people(&["out1"])})).await;
        club.deliver(&mut inbox).await;

        club.go_to("03-04", 9).await;
        club.edit_space(|space| space["time_zone"] = zone.into()).await;
        succeeded(club.call("anna", post(&path(&series["bookings"][5], "/cancel"))).await);
        club.deliver(&mut inbox).await;
        for name in ["anna", "out1"] {
            assert_eq!(calendar_of(&inbox, name), starts(&series)[..5], "{name} {zone}");
        }
    }
}

#[tokio::test]
async fn an_attendee_gets_only_their_own_dates() {
    let club = club().await;
    let mut inbox = Vec::new();
    let series = club.weekly("2026-03-24", json!({"attendees": people(&["out1"])})).await;
    let once = patch(&path(&series["bookings"][1], ""))
        .json(&json!({"attendees": people(&["m1", "out1"])}));
    succeeded(club.call("anna", once).await);
    succeeded(
        club.change_series(&series, json!({"from": "2026-03-17", "attendees": people(&["out2"])}))
            .await,
    );
    club.deliver(&mut inbox).await;
    assert_eq!(calendar_of(&inbox, "m1"), ["03-10 09:00"]);
    assert_eq!(calendar_of(&inbox, "out1"), ["03-03 09:00", "03-10 09:00"]);
    assert_eq!(calendar_of(&inbox, "out2"), ["03-17 09:00", "03-24 09:00"]);
}

#[tokio::test]
async fn an_update_keeps_the_dates_that_are_long_past() {
    let club = club().await;
    let mut inbox = Vec::new();
    let series = club.weekly("2026-06-30", json!({"attendees": people(&["out1"])})).await;
    let once = patch(&path(&series["bookings"][0], ""))
        .json(&json!({"attendees": people(&["out1", "once"])}));
    succeeded(club.call("anna", once).await);
    club.deliver(&mut inbox).await;
    club.go_to("06-01", 9).await;
    assert!(!club.stores("once@example.com"));
    let moved = succeeded(club.change_series(&series, json!({"start_time": "14:00"})).await);
    club.deliver(&mut inbox).await;
    assert_eq!(calendar_of(&inbox, "out1"), starts(&moved));
    club.go_to("08-05", 9).await;
    assert!(!club.stores("out1@example.com"));
}

#[tokio::test]
async fn a_year_of_two_weekdays_is_one_series_and_can_be_retried() {
    let club = club().await;
    let names = Vec::from_iter((0..50).map(|it| format!("guest{it}")));
    let body = json!({
        "desk": club.room, "starts_at": local("03-03", 9), "rrule": "FREQ=WEEKLY;BYDAY=TU,WE;COUNT=104;WKST=SU",
        "attendees": people(&Vec::from_iter(names.iter().map(String::as_str))),
    });
    let create = || {
        post("/api/v1/bookings/series").json(&body).header("Idempotency-Key", "a-year-of-meetings")
    };
    let series = succeeded(club.call("anna", create()).await);
    assert_eq!(starts(&series).len(), 104);
    assert_eq!(succeeded(club.call("anna", create()).await), series);
    let again = club.call("anna", post("/api/v1/bookings/series").json(&body)).await;
    assert_eq!(again.body["conflicts"].as_array().map(Vec::len), Some(104));
    // The organiser is told of those beyond the daily limit.
    let emails = club.emails().await;
    assert_eq!(emails.len(), 21);
    assert!(to(&emails, "anna")[0].text.contains("may not have been emailed: 30"));
}

#[tokio::test]
async fn the_daily_limit_counts_each_outside_address_once() {
    let club = club().await;
    let names = Vec::from_iter((0..20).map(|it| format!("guest{it}")));
    let mut invited = Vec::from(["m1", "m2"]);
    invited.extend(names.iter().map(String::as_str));
    for date in ["03-03", "03-04"] {
        let booking =
            club.meeting("anna", (date, 9, 10), json!({"attendees": people(&invited)})).await;
        assert!(
            booking["attendees"]
                .as_array()
                .expect("attendees")
                .iter()
                .all(|it| it["emailed"] == true),
            "{booking}"
        );
    }
    let late =
        club.meeting("anna", ("03-05", 9, 10), json!({"attendees": people(&["m3", "late"])})).await;
    assert_eq!(
        [&late["attendees"][0]["emailed"], &late["attendees"][1]["emailed"]],
        [false, false]
    );
    let emails = club.emails().await;
    assert_eq!(["guest19", "m3", "late"].map(|it| to(&emails, it).len()), [2, 1, 0]);
}

#[tokio::test]
async fn a_series_can_move_overnight_and_begin_its_weeks_on_sunday() {
    let club = club().await;
    let series = club.weekly("2026-03-10", json!({})).await;
    let night = succeeded(
        club.change_series(&series, json!({"start_time": "22:00", "end_time": "01:00"})).await,
    );
    assert_eq!(night["bookings"][0]["ends_at"], "2026-03-04T01:00:00+01:00");
    let body = json!({"desk": club.desk, "starts_at": local("03-03", 9), "rrule": "FREQ=WEEKLY;INTERVAL=2;COUNT=4;BYDAY=TU,SU;WKST=SU"});
    let series = succeeded(club.call("m1", post("/api/v1/bookings/series").json(&body)).await);
    assert_eq!(starts(&series), ["03-03 09:00", "03-15 09:00", "03-17 09:00", "03-29 09:00"]);
    assert_eq!(calendar_of(&club.emails().await, "m1"), starts(&series));
}

#[tokio::test]
async fn a_series_is_approved_and_declined_in_one_step() {
    let club = club().await;
    let mut inbox = Vec::new();
    club.rules(json!({"approval": true})).await;
    let series = club.weekly("2026-03-24", json!({"attendees": people(&["out1"])})).await;
    assert_eq!(club.deliver(&mut inbox).await, 3);
    club.call("anna", post(&series_path(&series, "/approve"))).await.is_problem(403, "forbidden");
    let later = json!({"from": "2026-03-17", "reason": "Painting"});
    succeeded(club.call("desk", post(&series_path(&series, "/decline")).json(&later)).await);
    assert_eq!(club.deliver(&mut inbox).await, 2);
    assert!(to(&inbox, "anna")[1].text.contains("Painting"));
    club.app.succeeds(post(&series_path(&series, "/approve")).token(OPERATOR)).await;
    assert_eq!(club.deliver(&mut inbox).await, 2);
    let dates = CalendarApp::of(&email("out1"), &inbox).occurrences();
    assert_eq!(Vec::from_iter(dates.iter().map(|it| it.is_tentative)), [false, false]);
    // New weekdays wait, and their decline returns to the old ones.
    succeeded(
        club.change_series(&series, json!({"weekdays": ["thu"], "until": "2026-03-13"})).await,
    );
    let back = succeeded(club.call("desk", post(&series_path(&series, "/decline"))).await);
    assert_eq!(starts(&back), ["03-03 09:00", "03-10 09:00"]);
    club.deliver(&mut inbox).await;
    assert_eq!(calendar_of(&inbox, "out1"), starts(&back));
}

#[tokio::test]
async fn a_series_from_before_the_upgrade_keeps_an_event_for_each_date() {
    let club = Club::in_format(8, &["anna"]).await;
    let mut inbox = Vec::new();
    club.verify("anna").await;
    let series = club.weekly("2026-03-17", json!({})).await;
    succeeded(
        club.call(
            "anna",
            patch(&path(&series["bookings"][1], "")).json(&json!({"attendees": people(&["out1"])})),
        )
        .await,
    );
    club.change_series(&series, json!({"until": "2026-03-24"}))
        .await
        .is_problem(409, "upgrade_pending");
    club.deliver(&mut inbox).await;
    club.app.replica.set_format(9);
    let moved = succeeded(
        club.change_series(&series, json!({"start_time": "14:00", "until": "2026-03-24"})).await,
    );
    club.deliver(&mut inbox).await;
    assert_eq!((calendar_of(&inbox, "anna"), starts(&moved).len()), (starts(&moved), 4));
    assert_eq!(calendar_of(&inbox, "out1"), ["03-10 14:00"]);
}
