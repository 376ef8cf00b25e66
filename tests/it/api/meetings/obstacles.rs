//! The dates of a rolling series return when their obstacle goes, and what people are told of that.

use serde_json::{Value, json};

use super::{
    calendar_of, path, people,
    rolling::days,
    to,
    weekly::{club, series_path, starts},
};
use crate::api::{
    club::{Club, email, hours, local, succeeded, with_overage},
    fixture::{patch, post},
};

/// Anna's Tuesday meeting with an outsider, booked for 3 and 10 March in a window of two weeks.
async fn meeting() -> (Club, Value) {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({"title": "Sync", "attendees": people(&["out1"])})).await;
    (club, series)
}

impl Club {
    async fn set_room_in_service(&self, is_active: bool) {
        self.change(&format!("desks/{}", self.room), json!({"active": is_active})).await;
    }

    /// Lets some minutes pass, and the leader retry.
    async fn retry_after(&self, minutes: u64) {
        self.app.clock.advance_ms(minutes * 60_000);
        self.fire_all_timers().await;
        while self.app.service.roll_series().await {}
    }

    async fn days_of(&self, series: &Value) -> Vec<String> {
        days(&self.series_now(series).await)
    }
}

#[tokio::test]
async fn a_weekend_of_suspension_costs_no_date_and_no_email() {
    let (club, series) = meeting().await;
    club.set("anna", json!({"status": "disabled"})).await;
    club.emails().await;

    club.roll_to("03-03").await;
    assert_eq!(club.days_of(&series).await, ["03-03", "03-10"]);
    club.go_to("03-05", 6).await;
    club.set("anna", json!({"status": "active"})).await;
    club.retry_after(0).await;

    assert_eq!(club.days_of(&series).await, ["03-03", "03-10", "03-17"]);
    assert_eq!(to(&club.emails().await, "out1").len(), 0);
}

#[tokio::test]
async fn a_lasting_obstacle_is_told_once_and_so_is_its_end() {
    let (club, series) = meeting().await;
    let holiday = json!({"from": "2026-04-14", "until": "2026-04-14"});
    succeeded(club.call("anna", post(&series_path(&series, "/cancel")).json(&holiday)).await);
    succeeded(club.change_series(&series, json!({"until": "2026-04-28"})).await);
    club.set_room_in_service(false).await;
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    for (date, emails) in [("03-03", 0), ("03-06", 2), ("03-10", 2), ("03-17", 2), ("03-23", 2)] {
        club.roll_to(date).await;
        club.deliver(&mut inbox).await;
        let subjects = inbox.iter().map(|sent| &sent.subject);
        let told = subjects.filter(|subject| subject.starts_with("The series is interrupted"));
        assert_eq!(told.count(), emails, "{date}");
    }
    let interrupted = club.series_now(&series).await;
    assert_eq!(interrupted["interrupted"], json!({"date": "2026-03-17", "code": "desk_inactive"}));
    assert_eq!(calendar_of(&inbox, "out1").len(), 0, "the booked dates could not be used either");
    let told = to(&inbox, "anna").into_iter().find(|sent| sent.subject.contains("interrupted"));
    assert!(told.expect("an email").text.contains("out of service"));

    club.set_room_in_service(true).await;
    club.retry_after(0).await;
    assert_eq!(club.deliver(&mut inbox).await, 2);
    assert_eq!(club.days_of(&series).await, ["03-24", "03-31"]);
    let later = &calendar_of(&inbox, "out1")[2..];
    assert_eq!(later, ["04-07 09:00", "04-21 09:00", "04-28 09:00"]);
}

#[tokio::test]
async fn the_third_refusal_in_a_row_ends_the_emails() {
    let (club, series) = meeting().await;
    club.close_on(&["03-17", "03-24", "03-31", "04-07"]).await;
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    for (date, emails) in [("03-03", 2), ("03-10", 2), ("03-17", 2), ("03-24", 0), ("03-31", 2)] {
        club.roll_to(date).await;
        assert_eq!(club.deliver(&mut inbox).await, emails, "{date}");
    }
    assert_eq!(to(&inbox, "out1")[1].subject, "A date is skipped: R, Nevsky, 17 March 2026");
    assert_eq!(club.days_of(&series).await, ["03-03", "03-10", "04-14"]);
    assert_eq!(calendar_of(&inbox, "out1")[2..4], ["04-14 09:00", "04-21 09:00"]);
}

#[tokio::test]
async fn the_waitlist_and_another_persons_undo_come_first() {
    let (club, series) = meeting().await;
    club.go_to("03-03", 5).await;
    let taken = club.book("m2", &club.room, "03-17", (9, 12)).await;
    club.roll_to("03-03").await;

    club.wait("m3", &club.room, "03-17", false).await;
    club.cancel("m2", &taken).await;
    club.retry_after(6).await;
    let promoted = club.active("m3").await.pop().expect("the room");

    club.cancel("m3", promoted["id"].as_str().expect("an id")).await;
    club.retry_after(1).await;
    assert_eq!(club.days_of(&series).await.len(), 2);
    club.retry_after(1).await;
    assert_eq!(club.days_of(&series).await.len(), 3);
}

#[tokio::test]
async fn a_date_that_is_near_or_unwanted_does_not_return() {
    for case in ["near", "holiday", "except", "ended", "not rolling"] {
        let (club, series) = meeting().await;
        club.close_on(&["03-17"]).await;
        club.roll_to("03-03").await;

        let cancel = post(&series_path(&series, "/cancel"));
        let day = "2026-03-17";
        match case {
            "near" => club.go_to("03-16", 10).await,
            "holiday" => drop(succeeded(
                club.call("anna", cancel.json(&json!({"from": day, "until": day}))).await,
            )),
            "except" => {
                drop(succeeded(club.change_series(&series, json!({"except": [day]})).await));
            }
            "ended" => drop(succeeded(club.call("anna", cancel).await)),
            _ => drop(succeeded(club.change_series(&series, json!({"rolling": false})).await)),
        }
        club.close_on(&[]).await;
        club.retry_after(6).await;
        assert!(!club.days_of(&series).await.contains(&"03-17".to_owned()), "{case}");
    }
}

#[tokio::test]
async fn a_booking_that_could_not_move_is_neither_doubled_nor_revived() {
    let (club, series) = meeting().await;
    let taken = club.book("m2", &club.room, "03-10", (14, 15)).await;
    let later = json!({"start_time": "14:00", "skip_conflicts": true});
    succeeded(club.change_series(&series, later).await);

    club.cancel("m2", &taken).await;
    club.retry_after(6).await;
    assert_eq!(starts(&club.series_now(&series).await), ["03-03 14:00", "03-10 09:00"]);

    club.cancel("anna", series["bookings"][1]["id"].as_str().expect("an id")).await;
    club.retry_after(6).await;
    assert_eq!(club.days_of(&series).await, ["03-03"]);
}

#[tokio::test]
async fn a_member_who_returns_has_their_dates_back_with_their_agendas() {
    let (club, series) = meeting().await;
    club.plan("anna", &[]).await;
    let second = &series["bookings"][1];
    let agenda = patch(&path(second, "")).json(&json!({"description": "Budget"}));
    succeeded(club.call("anna", agenda).await);

    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    succeeded(club.end("anna", "03-04", true).await);
    club.deliver(&mut inbox).await;
    club.roll_to("03-05").await;
    assert_eq!(calendar_of(&inbox, "out1"), ["03-03 09:00"]);

    club.set("anna", json!({"plan": "anna", "plan_from": "2026-03-09"})).await;
    club.retry_after(6).await;
    club.deliver(&mut inbox).await;
    let back = club.series_now(&series).await;
    assert_eq!(days(&back), ["03-03", "03-10", "03-17"]);
    assert_eq!(
        (&back["bookings"][1]["id"], &back["description"]),
        (&second["id"], &json!("Budget"))
    );
    assert_eq!(calendar_of(&inbox, "out1")[3], "03-24 09:00");
}

#[tokio::test]
async fn an_interruption_of_a_year_ends_the_series_and_forgets_its_attendees() {
    let (club, series) = meeting().await;
    succeeded(club.end("anna", "03-04", true).await);
    club.roll_to("12-01").await;
    assert!(club.stores(&email("out1")));

    club.retry_after(100 * 24 * 60).await;
    assert!(!club.stores(&email("out1")));
    assert_eq!(club.series_now(&series).await["stopped"], "not_in_plan");
}

#[tokio::test]
async fn later_dates_cost_extra_only_with_a_consent_of_their_own() {
    for has_pass in [false, true] {
        let club = club().await;
        club.two_weeks_ahead(json!({})).await;
        club.plan("anna", &[with_overage(hours(1, "room"))]).await;
        if has_pass {
            club.pass("anna", hours(10, "room")).await;
        }

        // The second date is beyond the plan, and was shown.
        let series = club.rolling(json!({})).await;
        club.roll_to("03-03").await;
        let skipped = club.series_now(&series).await;
        assert_eq!(days(&skipped), ["03-03", "03-10"]);
        assert_eq!(skipped["skipped"], json!([{"date": "2026-03-17", "code": "quota_exceeded"}]));

        succeeded(club.change_series(&series, json!({"include": ["2026-03-17"]})).await);
        club.roll_to("03-10").await;
        assert_eq!(club.days_of(&series).await.len(), 3);

        succeeded(club.change_series(&series, json!({"allow_overage": true})).await);
        club.roll_to("03-17").await;
        assert_eq!(club.days_of(&series).await.len(), 5);
    }
}

#[tokio::test]
async fn a_series_that_moves_onto_anothers_hour_is_warned_and_comes_second() {
    let (club, older) = meeting().await;
    let body = json!({
        "desk": club.room, "starts_at": local("03-03", 14), "every": "week", "rolling": true,
    });
    let newer = succeeded(club.call("m2", post("/api/v1/bookings/series").json(&body)).await);

    let mut onto = json!({"from": "2026-03-24", "start_time": "14:00"});
    let warned = club.change_series(&older, onto.clone()).await;
    warned.is_problem(409, "conflicts");
    assert_eq!(warned.body["conflicts"][0]["starts_at"], "2026-03-24T14:00:00+01:00");

    onto["skip_conflicts"] = true.into();
    succeeded(club.change_series(&older, onto).await);
    for date in ["03-03", "03-10", "03-17"] {
        club.roll_to(date).await;
    }
    assert_eq!(club.days_of(&newer).await.len(), 5);
    assert_eq!(club.days_of(&older).await.len(), 3);
}

#[tokio::test]
async fn a_series_that_is_moved_during_a_pause_returns_once_and_at_its_new_time() {
    let (club, series) = meeting().await;
    club.plan("anna", &[]).await;
    let membership = |action: &str| format!("users/{}/membership/{action}", email("anna"));
    let pause = json!({"from": "2026-03-09", "until": "2026-03-12", "cancel_bookings": true});
    succeeded(club.admin_post(&membership("pause"), &pause).await);
    succeeded(club.change_series(&series, json!({"start_time": "14:00"})).await);

    succeeded(club.admin_post(&membership("resume"), &json!({"from": "2026-03-09"})).await);
    club.retry_after(6).await;
    assert_eq!(starts(&club.series_now(&series).await), ["03-03 14:00", "03-10 14:00"]);
}

#[tokio::test]
async fn a_dropped_date_that_was_too_late_to_cancel_is_not_booked_again() {
    let club = club().await;
    club.two_weeks_ahead(json!({"cancel_notice_minutes": 48 * 60})).await;
    let series = club.rolling(json!({})).await;
    club.go_to("03-09", 3).await;
    let shorter = json!({"until": "2026-03-09", "start_time": "14:00", "skip_conflicts": true});
    succeeded(club.change_series(&series, shorter).await);

    let left = club.active("anna").await.remove(0);
    succeeded(club.call("desk", post(&path(&left, "/cancel"))).await);
    club.retry_after(6).await;
    assert_eq!(club.active("anna").await.len(), 0);
}

#[tokio::test]
async fn an_interruption_of_a_year_ends_a_series_without_attendees() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({})).await;
    club.set_room_in_service(false).await;
    for date in ["03-03", "03-07"] {
        club.roll_to(date).await;
    }

    club.retry_after(380 * 24 * 60).await;
    club.set_room_in_service(true).await;
    club.retry_after(6).await;
    assert_eq!(club.series_now(&series).await["stopped"], "refused");
    assert_eq!(club.active("anna").await.len(), 0);
}

#[tokio::test]
async fn a_series_that_was_cancelled_in_format_10_books_nothing_after_the_upgrade() {
    let club = Club::in_format(10, &["anna"]).await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({})).await;
    club.close_on(&["03-17"]).await;
    club.roll_to("03-04").await;
    let rest = json!({"from": "2026-03-16"});
    succeeded(club.call("anna", post(&series_path(&series, "/cancel")).json(&rest)).await);

    club.app.replica.set_format(11);
    succeeded(club.change_series(&series, json!({"title": "Last one"})).await);
    club.close_on(&[]).await;
    club.retry_after(6).await;
    assert_eq!(club.active("anna").await.len(), 1, "only 10 March is to come");
}
