//! The Undo of a move and of a series' cancellation puts everything back as it was.

use serde_json::{Value, json};

use super::{
    calendar_of, path, people,
    rolling::days,
    token_of,
    weekly::{club, series_path, starts},
};
use crate::api::{
    club::{Club, hours, local, succeeded, with_overage},
    fixture::{Response, get, patch, post},
};

impl Club {
    async fn move_to(&self, booking: &Value, date: &str, hour: i64) -> Value {
        let body = json!({"starts_at": local(date, hour)});
        succeeded(self.call("anna", patch(&path(booking, "")).json(&body)).await)
    }

    async fn undo(&self, name: &str, booking: &Value) -> Response {
        self.call(name, post(&path(booking, "/undo"))).await
    }
}

fn replies(booking: &Value) -> Vec<&str> {
    let attendees = booking["attendees"].as_array().expect("attendees").iter();
    attendees.map(|attendee| attendee["response"].as_str().unwrap_or("-")).collect()
}

#[tokio::test]
async fn the_replies_return_unless_there_are_newer_ones() {
    let club = club().await;
    let mut inbox = Vec::new();
    let invited = json!({"attendees": people(&["yes", "no", "newer"])});
    let booking = club.meeting("anna", ("03-03", 9, 10), invited).await;
    club.deliver(&mut inbox).await;
    for (name, reply) in [("yes", "accepted"), ("no", "declined"), ("newer", "accepted")] {
        succeeded(club.reply(&token_of(&inbox, name), reply).await);
    }

    assert_eq!(replies(&club.move_to(&booking, "03-04", 9).await), ["-"; 3]);
    club.deliver(&mut inbox).await;
    succeeded(club.reply(&token_of(&inbox, "newer"), "declined").await);
    let back = succeeded(club.undo("anna", &booking).await);
    assert_eq!(
        (&back["starts_at"], replies(&back)),
        (&booking["starts_at"], vec!["accepted", "declined", "declined"])
    );

    // A second press must not cancel the booking, which is new too.
    assert_eq!(succeeded(club.undo("anna", &booking).await), back);
    club.deliver(&mut inbox).await;
    assert_eq!((calendar_of(&inbox, "yes").len(), calendar_of(&inbox, "no").len()), (1, 0));
}

#[tokio::test]
async fn the_approval_returns_and_nobody_is_evicted() {
    let club = club().await;
    club.rules(json!({"approval": true})).await;
    let booking = club.meeting("anna", ("03-03", 9, 10), json!({})).await;
    succeeded(club.call("desk", post(&path(&booking, "/approve"))).await);
    assert_eq!(club.move_to(&booking, "03-04", 9).await["approval"], "pending");
    assert_eq!(succeeded(club.undo("anna", &booking).await)["approval"], "approved");

    club.rules(json!({"approval": false})).await;
    club.move_to(&booking, "03-04", 9).await;
    let other = club.book("m1", &club.room, "03-03", (9, 10)).await;
    club.undo("anna", &booking).await.is_problem(409, "slot_taken");
    assert_eq!(club.booking("m1", &other).await["status"], "active");
}

#[tokio::test]
async fn only_its_maker_undoes_a_move_and_only_for_two_minutes() {
    let club = club().await;
    let booking = club.meeting("anna", ("03-03", 9, 10), json!({})).await;
    club.move_to(&booking, "03-04", 9).await;
    club.undo("m1", &booking).await.is_problem(404, "not_found");
    club.undo("desk", &booking).await.is_problem(409, "too_late_to_undo");
    club.app.clock.advance_ms(121_000);
    club.undo("anna", &booking).await.is_problem(409, "too_late_to_undo");

    let new = club.meeting("anna", ("03-05", 9, 10), json!({})).await;
    for _ in 0..2 {
        assert_eq!(succeeded(club.undo("anna", &new).await)["status"], "cancelled");
    }
    assert_eq!(
        succeeded(club.call("anna", post(&path(&new, "/restore"))).await)["status"],
        "active"
    );
}

#[tokio::test]
async fn the_charges_return_although_a_colleague_took_the_teams_time() {
    for is_series in [false, true] {
        let club = club().await;
        club.team(&["anna", "m1"], &[with_overage(hours(2, "room"))]).await;
        let series = club.weekly("2026-03-10", json!({})).await;
        club.book("m1", &club.room, "03-20", (9, 11)).await;
        let before = club.statement("03").await;

        if is_series {
            succeeded(club.call("anna", post(&series_path(&series, "/cancel"))).await);
            assert_ne!(club.statement("03").await, before);
            succeeded(club.call("anna", post(&series_path(&series, "/restore"))).await);
        } else {
            club.move_to(&series["bookings"][1], "04-07", 9).await;
            assert_ne!(club.statement("03").await, before);
            succeeded(club.undo("anna", &series["bookings"][1]).await);
        }
        assert_eq!(club.statement("03").await, before);
    }
}

#[tokio::test]
async fn the_move_of_a_series_is_undone_whole() {
    let club = club().await;
    let mut inbox = Vec::new();
    let series = club.weekly("2026-03-24", json!({"attendees": people(&["yes"])})).await;
    club.deliver(&mut inbox).await;
    succeeded(club.reply(&token_of(&inbox, "yes"), "accepted").await);

    let later = json!({"from": "2026-03-10", "start_time": "14:00", "weekdays": ["thu"]});
    succeeded(club.change_series(&series, later).await);
    club.deliver(&mut inbox).await;
    succeeded(club.undo("anna", &series["bookings"][2]).await);
    club.deliver(&mut inbox).await;

    let back = club.series_now(&series).await;
    assert_eq!((starts(&back), &back["rrule"]), (starts(&series), &series["rrule"]));
    assert_eq!(replies(&back["bookings"][3]), ["accepted"]);
    assert_eq!(calendar_of(&inbox, "yes"), starts(&series));
}

#[tokio::test]
async fn a_cancelled_series_returns_for_whoever_cancelled_it() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({})).await;
    let restore = || post(&series_path(&series, "/restore"));
    succeeded(club.call("desk", post(&series_path(&series, "/cancel"))).await);
    club.call("anna", restore()).await.is_problem(403, "forbidden");

    club.book("m1", &club.room, "03-10", (9, 10)).await;
    club.call("desk", restore()).await.is_problem(409, "conflicts");
    let back = succeeded(club.call("desk", restore().json(&json!({"skip_conflicts": true}))).await);
    assert_eq!(
        (days(&back), &back["skipped"][0]["code"]),
        (vec!["03-03".to_owned()], &json!("slot_taken"))
    );
    assert_eq!(succeeded(club.call("desk", restore()).await), back);

    club.roll_to("03-03").await;
    assert_eq!(days(&club.series_now(&series).await), ["03-03", "03-17"]);
}

#[tokio::test]
async fn an_undone_series_books_nothing_later() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({})).await;
    succeeded(club.undo("anna", &series["bookings"][0]).await);
    club.roll_to("03-10").await;
    assert_eq!(club.active("anna").await, [json!(null); 0]);
}

#[tokio::test]
async fn an_arrival_does_not_move_to_another_week() {
    let club = club().await;
    let booking =
        club.meeting("anna", ("03-02", 15, 16), json!({"attendees": people(&["m1"])})).await;
    succeeded(club.call("desk", post(&path(&booking, "/attendees/0/check-in"))).await);
    let has_arrived = |booking: &Value| booking["attendees"][0]["arrived_at"].is_string();

    assert!(has_arrived(&club.move_to(&booking, "03-02", 16).await));
    assert!(!has_arrived(&club.move_to(&booking, "03-09", 16).await));
    succeeded(club.undo("anna", &booking).await);
    assert!(has_arrived(&succeeded(club.call("anna", get(&path(&booking, ""))).await)));
}
