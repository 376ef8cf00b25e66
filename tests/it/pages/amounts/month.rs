//! A member sees their own month with its total, and a team's manager sees the team's.

use serde_json::json;

use super::{does_not_say, priced_club, says};
use crate::api::club::{Club, email, hours, succeeded, with_overage};
use crate::api::fixture::get;
use crate::pages::calendar::browser;

/// Boris manages Acme, which pays for Anna. She has booked five room hours.
async fn with_paying_team() -> Club {
    let club = priced_club().await;
    club.team(&["boris", "anna"], &[]).await;
    club.change("teams/Acme", json!({"pays_for_members": true})).await;
    club.book("anna", &club.room, "03-03", (9, 14)).await;
    club
}

#[tokio::test]
async fn the_month_adds_up_the_fee_the_time_and_the_extras() {
    let club = priced_club().await;
    club.book("anna", &club.room, "03-03", (9, 14)).await;
    club.price("LUNCH", "9").await;
    club.sell(json!({"code": "LUNCH", "quantity": 2, "user": email("anna")})).await;

    let page = browser(&club, "anna").await.open("/membership").await;
    says(&page, "So far this month €228.00");
    says(&page, "4 h included · 1 h × €20.00");
    says(&page, "2 × €9.00 €18.00");
    does_not_say(&page, "overage");
}

#[tokio::test]
async fn the_page_says_what_the_plan_and_more_time_cost() {
    let club = priced_club().await;

    let page = browser(&club, "anna").await.open("/membership").await;
    says(&page, "Flex · €190.00 a month");
    says(&page, "4 h left of 4 h More: €20.00 an hour");
    says(&page, "Desks: €25.00 a day");
}

#[tokio::test]
async fn earlier_months_have_their_totals() {
    let club = priced_club().await;
    club.book("anna", &club.desk, "03-03", (9, 12)).await;
    club.go_to("05-04", 9).await;
    succeeded(club.close("03").await);

    let page = browser(&club, "anna").await.open("/membership").await;
    says(&page, "Earlier months Apr 2026 not final yet €190.00 Mar 2026 €215.00");
}

#[tokio::test]
async fn what_a_team_pays_is_not_in_the_members_total() {
    let club = with_paying_team().await;

    let page = browser(&club, "anna").await.open("/membership").await;
    says(&page, "So far this month €0.00");
    says(&page, "Paid by your team");
    does_not_say(&page, "€190.00");
}

#[tokio::test]
async fn the_manager_sees_what_the_team_pays() {
    let club = with_paying_team().await;

    says(&browser(&club, "boris").await.open("/team").await, "So far this month €210.00");
    does_not_say(&browser(&club, "anna").await.open("/team").await, "€");
}

#[tokio::test]
async fn the_manager_sees_nothing_that_a_member_pays() {
    let club = priced_club().await;
    club.team(&["boris", "anna"], &[]).await;
    club.book("anna", &club.room, "03-03", (9, 14)).await;

    let page = browser(&club, "boris").await.open("/team").await;
    says(&page, "So far this month €0.00");
    does_not_say(&page, "€190.00");
    does_not_say(&page, "€20.00");
}

#[tokio::test]
async fn a_members_statement_in_the_api_has_none_of_the_teams_amounts() {
    let club = with_paying_team().await;

    let statement = club.call("anna", get("/api/v1/me/statements/2026-03")).await;
    assert!(statement.text.contains("plan_allowance"), "{}", statement.text);
    assert!(!statement.text.contains("20.00"), "{}", statement.text);
}

#[tokio::test]
async fn a_teams_overage_is_on_the_teams_month_only() {
    let club = priced_club().await;
    club.team(&["anna", "boris"], &[with_overage(hours(1, "room"))]).await;
    club.book("boris", &club.room, "03-03", (9, 12)).await;

    says(&browser(&club, "anna").await.open("/team").await, "So far this month €40.00");
    let own = browser(&club, "boris").await.open("/membership").await;
    says(&own, "So far this month €0.00");
    does_not_say(&own, "€40.00");
}
