//! A series that rolls on with the booking window: skipped dates, limits, approval and stops.

use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use super::{
    calendar_of, path, people, to, token_of,
    weekly::{club, series_path, starts},
};
use crate::api::{
    club::{Club, email, hours, local, succeeded, with_overage},
    fixture::{OPERATOR, get, patch, post, put},
};
use mesto_booking::values::format::NEWEST;

impl Club {
    /// Sets the space's rules, with a booking window of two weeks.
    pub(crate) async fn two_weeks_ahead(&self, mut rules: Value) {
        rules["days_ahead"] = 14.into();
        self.change("spaces/berlin", json!({"rules": rules})).await;
    }

    /// Anna's series in the room without an end, on Tuesdays from 3 March at 9.
    pub(crate) async fn rolling(&self, mut body: Value) -> Value {
        body["desk"] = self.room.clone().into();
        body["starts_at"] = local("03-03", 9).into();
        body["every"] = "week".into();
        body["rolling"] = true.into();
        succeeded(self.call("anna", post("/api/v1/bookings/series").json(&body)).await)
    }

    /// Goes to six in the morning of a date, and lets the series roll on.
    pub(crate) async fn roll_to(&self, date: &str) {
        self.go_to(date, 6).await;
        self.fire_all_timers().await;
        while self.app.service.roll_series().await {}
    }

    pub(crate) async fn series_now(&self, series: &Value) -> Value {
        succeeded(self.call("desk", get(&series_path(series, ""))).await)
    }

    pub(crate) async fn close_on(&self, dates: &[&str]) {
        let closures =
            Value::from_iter(dates.iter().map(|date| json!({"date": format!("2026-{date}")})));
        self.change("spaces/berlin", json!({"closures": closures})).await;
    }
}

async fn club_with_window() -> Club {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    club
}

pub(super) fn days(series: &Value) -> Vec<String> {
    starts(series).iter().map(|start| start[..5].to_owned()).collect()
}

/// The first dates of a person's calendar.
fn first_days(inbox: &[Email], name: &str, count: usize) -> Vec<String> {
    calendar_of(inbox, name).iter().take(count).map(|start| start[..5].to_owned()).collect()
}

#[tokio::test]
async fn a_closed_date_is_skipped_told_once_and_put_back() {
    let club = club_with_window().await;
    let mut inbox = Vec::new();
    let series = club.rolling(json!({"attendees": people(&["out1"])})).await;
    assert_eq!(
        (days(&series), &series["booked_until"]),
        (vec!["03-03".into(), "03-10".into()], &json!("2026-03-10"))
    );
    assert_eq!(series["rrule"], "FREQ=WEEKLY;BYDAY=TU");
    club.close_on(&["03-17"]).await;
    club.deliver(&mut inbox).await;

    for (date, emails) in [("03-03", 2), ("03-04", 0), ("03-10", 0)] {
        club.roll_to(date).await;
        assert_eq!(club.deliver(&mut inbox).await, emails, "{date}");
    }
    let now = club.series_now(&series).await;
    assert_eq!(now["skipped"], json!([{"date": "2026-03-17", "code": "closed"}]));
    assert_eq!(days(&now), ["03-03", "03-10", "03-24"]);
    assert_eq!(first_days(&inbox, "out1", 3), days(&now));
    assert!(to(&inbox, "anna")[1].text.contains("Not on: 17 March 2026 (closed)"));
    assert!(to(&inbox, "out1")[1].text.contains("Not on: 17 March 2026\n"));

    let put_back = json!({"include": ["2026-03-17"]});
    club.change_series(&series, put_back.clone()).await.is_problem(409, "conflicts");
    club.close_on(&[]).await;
    let back = succeeded(club.change_series(&series, put_back).await);
    assert_eq!((days(&back).len(), &back["skipped"]), (4, &json!([])));
    club.deliver(&mut inbox).await;
    assert_eq!(first_days(&inbox, "out1", 4), days(&back));
}

#[tokio::test]
async fn a_wider_window_is_filled_at_once_and_an_end_holds() {
    let club = club_with_window().await;
    let series = club.rolling(json!({"until": "2026-05-31"})).await;
    club.roll_to("03-03").await;
    club.rules(json!({})).await;
    while club.app.service.roll_series().await {}

    let now = club.series_now(&series).await;
    assert_eq!((days(&now).len(), &now["booked_until"]), (13, &json!("2026-05-31")));
}

#[tokio::test]
async fn conflicts_are_skipped_on_request() {
    let club = club().await;
    club.close_on(&["03-10", "03-24", "03-31"]).await;
    let series = club.weekly("2026-03-17", json!({"skip_conflicts": true})).await;
    assert_eq!(days(&series), ["03-03", "03-17"]);

    club.change_series(&series, json!({"until": "2026-04-07"})).await.is_problem(409, "conflicts");
    let longer = json!({"until": "2026-04-07", "except": ["2026-03-24"], "skip_conflicts": true});
    let longer = succeeded(club.change_series(&series, longer).await);
    assert_eq!(days(&longer), ["03-03", "03-17", "04-07"]);
    assert_eq!(
        (&longer["except"], &longer["skipped"][1]["date"]),
        (&json!(["2026-03-24"]), &json!("2026-03-31"))
    );

    // A date that cannot move keeps its time, and gets the rest of the change.
    club.book("m2", &club.room, "03-17", (14, 15)).await;
    let later = json!({"start_time": "14:00", "title": "Late", "skip_conflicts": true});
    let later = succeeded(club.change_series(&series, later).await);
    assert_eq!(starts(&later), ["03-03 14:00", "03-17 09:00", "04-07 14:00"]);
    assert_eq!(later["bookings"][1]["title"], "Late");
    assert_eq!(calendar_of(&club.emails().await, "anna"), starts(&later));
}

#[tokio::test]
async fn a_rule_without_a_date_or_past_a_limit_changes_nothing() {
    let club = club_with_window().await;
    for (more, pointer) in [
        (json!({"every": "week"}), "/until"),
        (json!({"rrule": "FREQ=WEEKLY"}), "/rrule"),
        (json!({"every": "week", "rolling": true, "until": "2026-03-01"}), "/until"),
        (json!({"rrule": "FREQ=DAILY;INTERVAL=7;BYDAY=WE", "rolling": true}), "/rrule"),
        (json!({"rrule": "FREQ=DAILY;INTERVAL=2;BYDAY=TU,WE", "rolling": true}), "/rolling"),
        (json!({"rrule": "FREQ=WEEKLY;COUNT=9999", "rolling": true}), "/rrule"),
    ] {
        let mut body = more;
        body["desk"] = club.room.clone().into();
        body["starts_at"] = local("03-03", 9).into();
        let refused = club.call("anna", post("/api/v1/bookings/series").json(&body)).await;
        refused.is_problem(422, "invalid_fields");
        assert_eq!(refused.body["errors"][0]["pointer"], pointer, "{body}");
    }
    assert_eq!(club.active("anna").await, [json!(null); 0]);

    let series = club.rolling(json!({})).await;
    let years_off = json!({"from": "2026-04-01", "until": "2036-04-01"});
    let refused = club.call("anna", post(&series_path(&series, "/cancel")).json(&years_off)).await;
    refused.is_problem(409, "full");
    assert_eq!(refused.body["limit"], "series_gaps");
    assert!(refused.text.contains("at most 400 upcoming dates of a series"), "{refused:?}");
    club.change_series(&series, json!({"include": ["2026-03-04"]}))
        .await
        .is_problem(422, "invalid_fields");
    assert_eq!(club.series_now(&series).await["except"], json!([]));
}

#[tokio::test]
async fn in_format_10_later_dates_have_overage_if_the_first_had() {
    for (included, booked) in [(3, 3), (1, 5)] {
        let club = club_with_window().await;
        club.app.replica.set_format(10);
        club.plan("anna", &[with_overage(hours(included, "room"))]).await;
        let series = club.rolling(json!({})).await;
        for date in ["03-03", "03-10", "03-17"] {
            club.roll_to(date).await;
        }

        let now = club.series_now(&series).await;
        assert_eq!(days(&now).len(), booked);
        assert_eq!(now["skipped"][0]["code"] == "quota_exceeded", booked == 3);
    }
}

#[tokio::test]
async fn a_date_waits_while_its_user_has_too_many_open_bookings() {
    let club = club().await;
    club.two_weeks_ahead(json!({"open_bookings_per_user": 1})).await;
    let series = club.rolling(json!({})).await;
    assert_eq!(days(&series), ["03-03"]);

    club.roll_to("03-04").await;
    let now = club.series_now(&series).await;
    assert_eq!((days(&now).len(), &now["skipped"]), (2, &json!([])));
}

#[tokio::test]
async fn a_series_leaves_its_user_one_open_booking() {
    let club = club().await;
    let rules = json!({"days_ahead": 30, "open_bookings_per_user": 3});
    club.change("spaces/berlin", json!({"rules": rules})).await;
    let series = club.rolling(json!({})).await;
    assert_eq!(days(&series), ["03-03", "03-10"]);

    club.roll_to("03-04").await;
    let now = club.series_now(&series).await;
    assert_eq!((days(&now).len(), &now["skipped"]), (3, &json!([])));
    club.meeting("anna", ("03-05", 9, 10), json!({})).await;
}

#[tokio::test]
async fn a_series_stops_with_its_users_account() {
    for is_erased in [false, true] {
        let club = club_with_window().await;
        let mut inbox = Vec::new();
        let series =
            club.rolling(json!({"title": "Secret plans", "attendees": people(&["m1"])})).await;
        club.deliver(&mut inbox).await;

        if is_erased {
            club.erase("anna").await;
            assert!(!club.stores("Secret plans"));
        } else {
            club.set("anna", json!({"status": "disabled"})).await;
        }
        club.deliver(&mut inbox).await;
        club.roll_to("03-07").await;
        club.deliver(&mut inbox).await;

        assert_eq!(club.series_now(&series).await["stopped"], "suspended");
        assert_eq!(calendar_of(&inbox, "m1").len(), if is_erased { 0 } else { 2 });
    }
}

#[tokio::test]
async fn three_no_shows_stop_a_series_until_it_is_continued() {
    let club = club().await;
    let check_in = json!({"opens_minutes_before": 15, "release_minutes_after": 10});
    club.two_weeks_ahead(json!({"check_in": check_in})).await;
    let series = club.rolling(json!({})).await;
    for date in ["03-03", "03-10", "03-17"] {
        club.roll_to(date).await;
        club.go_to(date, 9).await;
        club.app.clock.advance_ms(10 * 60_000);
        club.fire_all_timers().await;
    }
    club.emails().await;

    club.roll_to("03-24").await;
    let stopped = club.series_now(&series).await;
    assert_eq!(
        (&stopped["stopped"], &stopped["rrule"]),
        (&json!("no_shows"), &json!("FREQ=WEEKLY;BYDAY=TU"))
    );
    assert!(to(&club.emails().await, "anna")[0].text.contains("three times in a row"));

    succeeded(club.change_series(&series, json!({"rolling": true})).await);
    club.roll_to("03-31").await;
    let going = club.series_now(&series).await;
    assert_eq!((&going["stopped"], &going["booked_until"]), (&Value::Null, &json!("2026-04-14")));
}

#[tokio::test]
async fn an_approval_covers_later_dates_only_as_staff_saw_them() {
    let club = club().await;
    club.two_weeks_ahead(json!({"approval": true})).await;
    let series = club.rolling(json!({"until": "2026-03-17"})).await;
    succeeded(club.call("desk", post(&series_path(&series, "/approve"))).await);
    let last_approval = async || {
        let now = club.series_now(&series).await;
        now["bookings"].as_array().expect("bookings").last().expect("a date")["approval"].clone()
    };

    club.roll_to("03-03").await;
    assert_eq!(last_approval().await, "approved");
    succeeded(club.change_series(&series, json!({"until": null})).await);
    club.roll_to("03-10").await;
    assert_eq!(last_approval().await, "pending");

    succeeded(club.call("desk", post(&series_path(&series, "/approve"))).await);
    succeeded(
        club.change_series(&series, json!({"from": "2026-03-30", "end_time": "18:00"})).await,
    );
    club.roll_to("03-17").await;
    assert_eq!(last_approval().await, "pending");

    succeeded(
        club.call(
            "desk",
            post(&series_path(&series, "/decline")).json(&json!({"from": "2026-03-30"})),
        )
        .await,
    );
    club.roll_to("04-07").await;
    assert_eq!(days(&club.series_now(&series).await).last().expect("a date"), "03-24");
}

#[tokio::test]
async fn a_reply_to_all_dates_holds_for_later_ones() {
    let club = club_with_window().await;
    let mut inbox = Vec::new();
    let series = club.rolling(json!({"attendees": people(&["m1", "out1", "out2"])})).await;
    club.deliver(&mut inbox).await;
    succeeded(club.reply(&token_of(&inbox, "out1"), "declined").await);
    let accept = json!({"response": "accepted", "all_dates": true});
    succeeded(
        club.call("m1", put(&path(&series["bookings"][0], "/attendance")).json(&accept)).await,
    );

    club.roll_to("03-03").await;
    club.deliver(&mut inbox).await;
    let new = &club.series_now(&series).await["bookings"][2];
    let replies =
        new["attendees"].as_array().expect("attendees").iter().map(|one| &one["response"]);
    assert_eq!(Vec::from_iter(replies), [&json!("accepted"), &json!("declined"), &Value::Null]);
    assert_eq!(calendar_of(&inbox, "out1"), [""; 0]);

    // Replies are stored for two days, for retries.
    club.erase("m1").await;
    club.roll_to("03-06").await;
    assert!(!club.stores(&email("m1")));
}

#[tokio::test]
async fn an_invitation_stays_with_an_address_that_an_account_only_claimed() {
    let club = club_with_window().await;
    let series = club.rolling(json!({"title": "Board", "attendees": people(&["m2"])})).await;
    let moved = patch(&format!("/api/v1/admin/users/{}", email("m2"))).token(OPERATOR);
    club.app.succeeds(moved.json(&json!({"email": email("elsewhere")}))).await;

    club.roll_to("03-03").await;
    let new = &club.series_now(&series).await["bookings"][2];
    club.call("elsewhere", get(&path(new, ""))).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn a_single_booking_becomes_a_series_and_is_in_calendars_once() {
    let club = club_with_window().await;
    let mut inbox = Vec::new();
    let details = json!({"title": "Sync", "attendees": people(&["m1", "out1"])});
    let booking = club.meeting("anna", ("03-03", 9, 11), details).await;
    let adopt = json!({"booking": booking["id"], "every": "week", "rolling": true});
    let create = || post("/api/v1/bookings/series").json(&adopt);
    club.call("m1", create()).await.is_problem(404, "not_found");

    let series = succeeded(club.call("anna", create()).await);
    assert_eq!((&series["bookings"][0]["id"], days(&series).len()), (&booking["id"], 2));
    for field in ["title", "attendees", "slots"] {
        assert_eq!(series["bookings"][1][field], booking[field]);
    }
    club.call("anna", create()).await.is_problem(422, "invalid_fields");

    club.deliver(&mut inbox).await;
    succeeded(club.change_series(&series, json!({"start_time": "14:00"})).await);
    club.deliver(&mut inbox).await;
    for name in ["anna", "m1", "out1"] {
        assert_eq!(
            calendar_of(&inbox, name)[..3],
            ["03-03 14:00", "03-10 14:00", "03-17 14:00"],
            "{name}"
        );
    }
}

#[tokio::test]
async fn a_daily_desk_forgets_its_oldest_dates_and_goes_on() {
    let club = club_with_window().await;
    club.close_on(&[]).await;
    club.open_daily("08:00", "20:00").await;
    let body =
        json!({"desk": club.desk, "starts_at": local("03-03", 9), "every": "day", "rolling": true});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    for month in 3..=11 {
        for day in [5, 15, 25] {
            club.roll_to(&format!("{month:02}-{day:02}")).await;
        }
    }

    let now = club.series_now(&series).await;
    assert_eq!(
        (days(&now).len(), &now["booked_until"], &now["skipped"]),
        (212, &json!("2026-12-09"), &json!([]))
    );
}

#[tokio::test]
async fn a_series_from_format_9_keeps_the_order_of_its_bookings() {
    let club = Club::in_format(9, &["anna"]).await;
    let body =
        json!({"desk": club.room, "starts_at": local("03-03", 9), "rrule": "FREQ=DAILY;COUNT=3"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    let last = series["bookings"][2]["id"].as_str().expect("an id");
    succeeded(club.try_move("anna", last, "03-02", (15, 16)).await);

    club.app.replica.set_format(NEWEST);
    let cancelled = succeeded(club.call("anna", post(&series_path(&series, "/cancel"))).await);
    assert_eq!(cancelled["bookings"][2]["id"], last);
}
