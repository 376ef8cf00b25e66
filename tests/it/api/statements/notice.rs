//! A member gives notice, or deletes their account, and the owner hears of it.

use std::sync::Arc;

use serde_json::json;

use crate::api::club::{Club, days, email, succeeded};
use crate::api::fixture::{Response, delete, post};
use crate::api::mail::{Leader, MockTransport, settled, until};

/// It is 10 March, Gus is a Resident, and Olga is the owner.
async fn club() -> Club {
    let club = Club::with_price_list(&["gus"]).await;
    club.app.admin(&email("olga")).await;
    club.set("gus", json!({"plan": "Resident", "plan_from": "2026-03-01"})).await;
    club.go_to("03-10", 9).await;
    club
}

async fn give_notice(club: &Club, last_day: &str) -> Response {
    club.call("gus", post("/api/v1/me/membership/end").json(&json!({"until": last_day}))).await
}

async fn emails_to_owner(club: &Club) -> Vec<String> {
    club.app.service.fire_due_timers().await;
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&club.app, Arc::clone(&transport) as _);
    let is_told = || transport.taken.lock().iter().any(|sent| sent.to == email("olga"));
    until("an email to the owner", is_told).await;
    settled(&club.app, 0, 0).await;
    leader.end().await;

    let taken = transport.taken.lock();
    let own = taken.iter().filter(|sent| sent.to == email("olga"));
    own.map(|sent| sent.text.clone()).collect()
}

#[tokio::test]
async fn notice_is_for_the_end_of_this_month_at_the_earliest_and_the_owner_is_told() {
    let club = club().await;
    give_notice(&club, "2026-03-30").await.is_problem(409, "notice_too_early");

    succeeded(give_notice(&club, "2026-04-15").await);
    assert_eq!(club.owed("04").await, ["gus 155.00"]);
    assert_eq!(club.owed("05").await, [""; 0]);

    let emails = emails_to_owner(&club).await;
    assert!(matches!(&emails[..], [only] if only.contains("15 April")), "{emails:?}");
}

#[tokio::test]
async fn a_member_cannot_move_a_last_day() {
    let club = club().await;
    succeeded(club.end("gus", "05-31", true).await);

    for last_day in ["2026-04-30", "2026-06-30"] {
        give_notice(&club, last_day).await.is_problem(409, "already_leaving");
    }
}

#[tokio::test]
async fn neither_notice_nor_deleting_the_account_ends_a_fixed_term() {
    let club = club().await;
    club.set("gus", json!({"plan_until": "2026-08-31"})).await;

    give_notice(&club, "2026-07-31").await.is_problem(409, "notice_too_early");
    club.call("gus", delete("/api/v1/me")).await.is_problem(409, "fixed_term");
    assert_eq!(club.owed("04").await, ["gus 310.00"]);
    succeeded(give_notice(&club, "2026-08-31").await);
}

#[tokio::test]
async fn the_owner_is_told_when_a_member_with_a_plan_deletes_their_account() {
    let club = club().await;
    club.app.register(&email("guest")).await;

    succeeded(club.call("guest", delete("/api/v1/me")).await);
    succeeded(club.call("gus", delete("/api/v1/me")).await);

    let emails = emails_to_owner(&club).await;
    assert!(matches!(&emails[..], [only] if only.contains("31 March")), "{emails:?}");
}

#[tokio::test]
async fn notice_takes_back_a_pass_that_begins_later() {
    let club = club().await;
    let mut pass = days(5, "desk");
    pass["covers_from"] = "2026-05-01".into();
    club.pass("gus", pass).await;

    succeeded(give_notice(&club, "2026-04-30").await);
    assert_eq!(club.lines_with("05", "pass").await, [""; 0]);
}
