//! Passes: when they are spent, when they come back, and who may give them.

use serde_json::json;

use super::{
    club::{Club, days, hours, local, succeeded, with_overage},
    id, is_bad_field,
};
use crate::api::fixture::{OPERATOR, delete, get, post};

const PASSES: &str = "/api/v1/admin/users/anna@example.com/passes";

#[tokio::test]
async fn a_pass_comes_back_with_a_cancellation_and_follows_a_move() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    club.pass("anna", days(1, "desk")).await;
    let monday = club.book("anna", &club.desk, "03-09", (9, 10)).await;
    club.is_refused("anna", &club.desk, "04-10", (9, 10)).await;
    club.cancel("anna", &monday).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0, pass 0/1");
    let tuesday = club.book("anna", &club.desk, "03-10", (9, 10)).await;
    for date in ["05-04", "03-05"] {
        succeeded(club.try_move("anna", &tuesday, date, (9, 10)).await);
        assert_eq!(club.balances("anna", "03").await, "plan 0/0, pass 1/1");
    }
}

#[tokio::test]
async fn a_day_pass_covers_the_whole_day_and_the_hours_stay() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[hours(2, "desk")]).await;
    club.pass("anna", days(1, "desk")).await;
    let booking = club.book("anna", &club.desk, "03-09", (9, 17)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/2, pass 1/1");
    succeeded(club.try_move("anna", &booking, "03-09", (9, 11)).await);
    assert_eq!(club.balances("anna", "03").await, "plan 2/2, pass 0/1");
}

#[tokio::test]
async fn the_pass_that_expires_first_is_spent_first_and_none_after_its_date() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    let until =
        |date: &str| json!({"unit": "days", "amount": 2, "expires_on": format!("2026-{date}")});
    club.pass("anna", until("03-20")).await;
    club.pass("anna", until("03-10")).await;
    club.book("anna", &club.desk, "03-10", (20, 24)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0, pass 1/2, pass 0/2");
    club.book("anna", &club.desk, "03-11", (9, 10)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0, pass 1/2, pass 1/2");
    club.is_refused("anna", &club.desk, "03-21", (9, 10)).await;
}

#[tokio::test]
async fn cancelling_a_day_of_the_plan_frees_overage_and_then_a_pass() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(days(2, "desk"))]).await;
    club.pass("anna", days(1, "desk")).await;
    let mut bookings = Vec::new();
    for date in ["03-09", "03-10", "03-11", "03-12"] {
        bookings.push(club.book("anna", &club.desk, date, (9, 10)).await);
    }
    assert_eq!(club.balances("anna", "03").await, "plan 2/2+1, pass 1/1");
    // A pass that comes later is for later bookings.
    club.pass("anna", days(7, "desk")).await;
    club.cancel("anna", &bookings[0]).await;
    assert_eq!(club.balances("anna", "03").await, "plan 2/2, pass 1/1, pass 0/7");
    club.cancel("anna", &bookings[1]).await;
    assert_eq!(club.balances("anna", "03").await, "plan 2/2, pass 0/1, pass 0/7");
}

#[tokio::test]
async fn a_removed_pass_keeps_its_bookings_covered_and_pays_for_no_more() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[hours(0, "room")]).await;
    let pass = club.pass("anna", hours(5, "room")).await;
    let booking = club.book("anna", &club.room, "03-09", (9, 11)).await;
    assert_eq!(club.app.succeeds(get(PASSES).token(OPERATOR)).await["items"][0]["left"], 3);
    club.app.succeeds(delete(&format!("{PASSES}/{}", id(&pass))).token(OPERATOR)).await;
    club.try_move("anna", &booking, "03-09", (9, 12)).await.is_problem(409, "quota_exceeded");
    succeeded(club.try_move("anna", &booking, "03-09", (9, 10)).await);
    assert_eq!(club.balances("anna", "03").await, "plan 0/0");
}

#[tokio::test]
async fn a_new_pass_gets_a_waiting_member_the_desk_that_they_were_skipped_for() {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[days(1, "desk")]).await;
    let taken = club.book("boris", &club.desk, "03-09", (9, 10)).await;
    let wish = json!({"desk": club.desk, "starts_at": local("03-09", 9)});
    club.app.succeeds(post("/api/v1/waitlist").token(&club.token("anna").await).json(&wish)).await;
    club.book("anna", &club.desk, "03-10", (9, 10)).await;
    club.cancel("boris", &taken).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1");
    club.pass("anna", days(1, "desk")).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1, pass 1/1");
}

#[tokio::test]
async fn a_bad_pass_is_refused_and_the_front_desk_needs_the_setting() {
    let club = Club::new(&["anna"]).await;
    let give = |token: &str, body| post(PASSES).token(token).json(&body);
    for (body, pointer) in [
        (json!({"unit": "days", "amount": 1, "expires_on": "2026-03-01"}), "/expires_on"),
        (json!({"unit": "days", "amount": 1, "expires_on": "soon"}), "/expires_on"),
        (json!({"unit": "days", "amount": -5}), "/amount"),
        (json!({"unit": "days", "amount": 0}), "/amount"),
    ] {
        is_bad_field(&club.app.send(give(OPERATOR, body)).await, pointer);
    }
    let desk = club.app.front_desk("desk@example.com", "berlin").await;
    let today = json!({"unit": "days", "amount": 1, "expires_on": "2026-03-02"});
    club.app.send(give(&desk, today.clone())).await.is_problem(403, "forbidden");
    assert_eq!(club.balances("anna", "03").await, "");
    club.change("settings", json!({"front_desk_sees_members": true})).await;
    for _ in 0..2 {
        club.app.succeeds(give(&desk, today.clone()).key("once")).await;
    }
    assert_eq!(club.balances("anna", "03").await, "pass 0/1");
}
