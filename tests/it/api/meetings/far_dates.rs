//! A rolling series with dates that are centuries away.

use std::time::Duration;

use mesto_booking::model::{IntentChange, SeriesChange};
use mesto_booking::values::{Added, AddedChange, Change, LocalDate, Meter, Since};
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, UtcDay, decode_reply, query};
use mesto_service::shared::Replica;
use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use super::{calendar_of, people, rolling::days, to, weekly::series_path};
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{OPERATOR, delete, post},
};

/// A daily series from 3 March, which its attendee leaves after two days.
async fn daily_series() -> (Club, Value) {
    let club = Club::in_format(10, &["anna"]).await;
    club.verify("anna").await;
    club.two_weeks_ahead(json!({})).await;
    club.close_on(&[]).await;

    let body = json!({
        "desk": club.room, "starts_at": local("03-03", 9), "every": "day", "rolling": true,
        "attendees": people(&["out1"]),
    });
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    succeeded(club.change_series(&series, json!({"from": "2026-03-05", "attendees": []})).await);
    (club, series)
}

/// Proposes the command with which 0.5.0 invites the attendee again from any date.
async fn store_return(club: &Club, series: &Value, from: LocalDate) {
    let id = series["id"].as_str().and_then(|id| id.parse().ok()).expect("an id");
    let stored = club.app.look(|store| query::series_record(store, id)).expect("the series");
    let listed = || club.app.look(|store| query::series_attendees(store, id)).remove(0);

    let wanted = IntentChange {
        intent: *stored.intent.into_inner().expect("an intent"),
        from,
        answers: None,
        dropped: Vec::new(),
        added: Vec::new(),
        skips_conflicts: false,
    };
    let change = SeriesChange {
        series: id,
        from: UtcDay::from_number(from.days_since_epoch()).starts(),
        moves: Vec::new(),
        title: Change::Keep,
        answers: Added(None),
        description: AddedChange(Change::Keep),
        attendees: Added(Some(vec![listed().attendee.person])),
        dates: Added(None),
        own_texts: Added(None),
        former_attendees: Added(None),
        intent: Added(Some(Box::new(wanted))),
    };
    let envelope = Envelope {
        step: Default::default(),
        dedup: DedupKey::for_user(stored.user, "return"),
        fingerprint: Fingerprint::of(&[]),
        actor: Actor::Member(stored.user),
        command: Command::ChangeSeries { since: Since, change },
        month: Added(None),
        timing: Added(None),
        max_amount: Added(None),
        draw: None,
    };

    let decided = club.app.replica.propose(envelope.encode().into(), Duration::ZERO, "").await;
    decode_reply(&decided.expect("a decision").reply).expect("a reply").result.expect("success");
    assert_eq!(listed().from, from);
}

/// The calendar of a person's last email.
fn last_calendar<'a>(emails: &'a [Email], name: &str) -> &'a str {
    &to(emails, name).pop().and_then(|email| email.calendars.first()).expect("a calendar").0
}

#[tokio::test]
async fn a_change_begins_within_two_years() {
    let (club, series) = daily_series().await;
    let invite_from = |from: &str| json!({"from": from, "attendees": people(&["out1"])});

    for from in ["2028-03-04", "2207-01-01", "9999-01-01", "9999-12-31"] {
        let refused = club.change_series(&series, invite_from(from)).await;
        refused.is_problem(422, "invalid_fields");
        assert!(refused.text.contains("within 732 days"), "{refused:?}");
    }

    succeeded(club.change_series(&series, invite_from("2028-03-03")).await);
    let emails = club.emails().await;
    let calendar = last_calendar(&emails, "out1").replace("\r\n ", "");
    assert!(calendar.contains("20280302T090000") && !calendar.contains("20280303T090000"));
}

#[tokio::test]
async fn a_value_far_outside_its_range_is_refused_with_the_cause() {
    let (club, series) = daily_series().await;

    for (change, cause) in [
        (json!({"from": "0001-01-01"}), "a date from 1970 on"),
        (json!({"from": "0001-01-01T00:00:00Z"}), "before 1970"),
    ] {
        let refused = club.change_series(&series, change).await;
        refused.is_problem(422, "invalid_fields");
        assert!(refused.text.contains(cause), "{refused:?}");
    }

    for (interval, cause) in [(-1, "not negative"), (1_000_000, "a smaller number")] {
        let request = post("/api/v1/bookings/series").json(&json!({"interval": interval}));
        let refused = club.call("anna", request).await;
        refused.is_problem(422, "invalid_fields");
        assert!(refused.text.contains(cause), "{refused:?}");
    }
}

#[tokio::test]
async fn a_stored_return_after_centuries_costs_no_more_than_one_next_month() {
    let meter = Meter::default();
    meter.attach();
    let emails_after = async |from: &str| {
        let (club, series) = daily_series().await;
        store_return(&club, &series, from.parse().expect("a date")).await;
        let _setup = meter.take();
        (club.emails().await, meter.take())
    };

    let (ordinary, ordinary_steps) = emails_after("2026-04-01").await;
    for from in ["2207-01-01", "9999-01-01"] {
        let (emails, steps) = emails_after(from).await;
        assert!(steps <= ordinary_steps, "{steps} steps against {ordinary_steps}");
        assert!(last_calendar(&emails, "out1").len() <= last_calendar(&ordinary, "out1").len());
        assert_eq!(calendar_of(&emails, "out1"), ["03-03 09:00", "03-04 09:00"]);
    }
}

#[tokio::test]
async fn a_far_date_that_is_left_out_is_excluded_from_the_event() {
    let (club, series) = daily_series().await;
    succeeded(club.change_series(&series, json!({"except": ["9999-01-01"]})).await);
    assert!(last_calendar(&club.emails().await, "anna").contains("99990101T090000"));
}

#[tokio::test]
async fn a_far_end_means_for_ever() {
    for until in ["2207-01-01", "9999-12-30", "9999-12-31"] {
        let (club, series) = daily_series().await;
        let late = json!({"until": until, "start_time": "23:00"});
        succeeded(club.change_series(&series, late).await);
        assert!(
            last_calendar(&club.emails().await, "anna").contains("RRULE:FREQ=DAILY"),
            "{until}"
        );

        club.roll_to("03-03").await;
        assert_eq!(club.active("anna").await.len(), days(&series).len() + 1);
    }
}

#[tokio::test]
async fn the_last_day_of_the_calendar_comes_after_every_date_of_a_cancellation() {
    let (club, series) = daily_series().await;
    let cancel = |range: Value| post(&series_path(&series, "/cancel")).json(&range);

    let rest = cancel(json!({"from": "2026-03-04", "until": "9999-12-31"}));
    assert_eq!(days(&succeeded(club.call("anna", rest).await)), ["03-03"]);
    let nothing = cancel(json!({"from": "9999-12-31"}));
    assert_eq!(days(&succeeded(club.call("anna", nothing).await)), ["03-03"]);
}

#[tokio::test]
async fn a_series_whose_later_desk_was_deleted_goes_on_at_another() {
    let (club, _) = daily_series().await;
    let spare = club.add_desks(1).await.pop().expect("a new desk");
    let body = json!({
        "desk": club.desk, "starts_at": local("03-03", 14), "every": "day", "rolling": true,
    });
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    succeeded(club.change_series(&series, json!({"from": "2026-03-20", "desk": spare})).await);
    club.app.succeeds(delete(&format!("/api/v1/admin/desks/{spare}")).token(OPERATOR)).await;
    club.roll_to("03-10").await;
    club.roll_to("03-25").await;

    let resume = json!({"desk": club.desk, "rolling": true, "until": "2026-12-31"});
    let resumed = succeeded(club.change_series(&series, resume).await);
    assert!(days(&resumed).contains(&"03-26".to_owned()), "{resumed}");
}
