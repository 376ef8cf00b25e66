//! A company that leaves.

use serde_json::{Value, json};

use super::leaving::{later_dates, with_member};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, other, post};

async fn end(club: &Club, body: Value) -> Value {
    succeeded(club.admin_post("teams/Acme/end", &body).await)
}

async fn last_day(club: &Club, name: &str) -> Value {
    club.read(&format!("users/{}", email(name))).await["membership_until"].take()
}

#[tokio::test]
async fn its_peoples_plans_desks_and_bookings_end_with_it() {
    let (club, _) = with_member().await;
    let team = end(&club, json!({"until": "2026-03-31", "cancel_bookings": true})).await;

    assert_eq!(team["until"], "2026-03-31");
    assert_eq!(club.lines("04").await, [""; 0]);
    assert_eq!(later_dates(&club, "anna").await, ["03-31"]);
}

#[tokio::test]
async fn another_date_moves_all_but_those_who_had_their_own() {
    let (club, _) = with_member().await;
    club.set("boris", json!({"team": "Acme"})).await;
    succeeded(club.end("boris", "03-28", true).await);

    end(&club, json!({"until": "2026-03-31", "cancel_bookings": true})).await;
    end(&club, json!({"until": "2026-04-30", "cancel_bookings": true})).await;
    assert_eq!(last_day(&club, "anna").await, "2026-04-30");
    assert_eq!(last_day(&club, "boris").await, "2026-03-28");
    assert_eq!(later_dates(&club, "anna").await, ["03-31", "04-02", "04-07"]);
    assert_eq!(club.lines_with("04", "desk").await, ["anna assigned_desk 1 ..04-30 D"]);
}

#[tokio::test]
async fn people_who_stay_keep_what_their_own_plans_cover() {
    let (club, _) = with_member().await;
    club.set("boris", json!({"team": "Acme"})).await;
    club.book("boris", &club.room, "04-03", (9, 10)).await;

    end(&club, json!({"until": "2026-03-31", "end_members": false, "cancel_bookings": true})).await;
    assert_eq!(later_dates(&club, "anna").await, ["03-31", "04-02", "04-07"]);
    assert_eq!(later_dates(&club, "boris").await, [""; 0]);
    assert_eq!(
        club.lines("05").await,
        ["anna plan 1", "anna plan_allowance 0/5", "anna assigned_desk 1 D"]
    );
}

#[tokio::test]
async fn somebody_who_moves_to_another_company_stays_a_member() {
    let (club, _) = with_member().await;
    succeeded(club.admin_post("teams", &json!({"name": "Beta"})).await);
    club.set("anna", json!({"team": "Beta", "team_from": "2026-04-01"})).await;

    end(&club, json!({"until": "2026-03-31"})).await;
    assert_eq!(last_day(&club, "anna").await, json!(null));
}

#[tokio::test]
async fn a_refusal_ends_nobody_and_a_repeat_changes_nothing() {
    let (club, _) = with_member().await;
    let call = || {
        post("/api/v1/admin/teams/Acme/end").token(OPERATOR).json(&json!({"until": "2026-03-31"}))
    };
    club.app.send(call().header("if-match", "\"9\"")).await.is_problem(412, "version_mismatch");
    assert_eq!(last_day(&club, "anna").await, json!(null));

    let first = club.app.succeeds(call().key("end")).await;
    succeeded(club.undo_dates("anna").await);
    assert_eq!(club.app.succeeds(call().key("end")).await, first);
    assert_eq!(last_day(&club, "anna").await, json!(null));
}

#[tokio::test]
async fn a_team_that_is_deleted_on_the_first_is_not_invoiced_for_that_month() {
    let club = Club::new(&[]).await;
    club.team(&[], &[]).await;
    club.go_to("04-01", 9).await;

    succeeded(club.app.send(other("DELETE", "/api/v1/admin/teams/Acme").token(OPERATOR)).await);
    assert_eq!(club.lines("03").await, ["Acme team 1 03-02.."]);
    assert_eq!(club.lines("04").await, [""; 0]);
}
