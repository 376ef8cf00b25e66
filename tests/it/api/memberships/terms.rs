//! Changes of plan: the next plan, the default plan, and the figures of past months.

use serde_json::json;

use super::{
    club::{Club, days, hours, succeeded, with_overage},
    is_bad_field,
};
use crate::api::fixture::{OPERATOR, delete};

#[tokio::test]
async fn a_booking_counts_under_the_plan_of_its_date() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(1, "desk")]).await;
    let large = succeeded(
        club.admin_post(
            "plans",
            &json!({"name": "Large", "kinds": ["desk"], "allowances": [days(3, "desk")]}),
        )
        .await,
    );
    club.book("anna", &club.desk, "04-06", (9, 10)).await;
    let next = |from: &str| json!({"next_plan": {"plan": "Large", "from": from}});
    for from in ["2026-04-15", "2026-03-01", "April"] {
        is_bad_field(
            &club.admin_patch("users/anna@example.com", &next(from)).await,
            "/next_plan/from",
        );
    }
    let anna = club.set("anna", next("2026-04-01")).await;
    assert_eq!(anna["next_plan"], json!({"plan": large["id"], "from": "2026-04-01"}));
    club.book("anna", &club.desk, "04-07", (9, 10)).await;
    club.book("anna", &club.room, "03-31", (9, 10)).await;
    club.try_book("anna", &club.room, "03-31", (23, 25)).await.is_problem(409, "not_in_plan");
    assert_eq!(club.balances("anna", "03").await, "plan 0/1");
    assert_eq!(club.balances("anna", "04").await, "plan 2/3");
    club.app
        .send(delete("/api/v1/admin/plans/Large").token(OPERATOR))
        .await
        .is_problem(409, "plan_in_use");

    club.go_to("03-31", 23).await;
    assert_eq!(club.read("users/anna@example.com").await["plan"], anna["plan"]);
    club.go_to("04-01", 0).await;
    let anna = club.read("users/anna@example.com").await;
    assert_eq!((&anna["plan"], &anna["next_plan"]), (&large["id"], &json!(null)));
    assert_eq!(club.balances("anna", "03").await, "plan 0/1");

    club.set("anna", json!({"next_plan": {"plan": null, "from": "2026-05-01"}})).await;
    assert_eq!(club.balances("anna", "05").await, "");
    club.set("anna", json!({"next_plan": null})).await;
    assert_eq!(club.balances("anna", "05").await, "plan 0/3");
}

#[tokio::test]
async fn the_default_plan_holds_for_everybody_without_one() {
    let club = Club::new(&["anna", "boris"]).await;
    club.book("anna", &club.desk, "03-09", (9, 10)).await;
    club.plan("boris", &[]).await;
    succeeded(
        club.admin_post("plans", &json!({"name": "None", "allowances": [days(0, "desk")]})).await,
    );
    is_bad_field(
        &club.admin_patch("settings", &json!({"default_plan": "Other"})).await,
        "/default_plan",
    );
    club.change("settings", json!({"default_plan": "None"})).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0+1");
    club.book("boris", &club.desk, "03-10", (9, 10)).await;

    club.app.succeeds(delete("/api/v1/admin/users/boris@example.com").token(OPERATOR)).await;
    club.app.register("boris@example.com").await;
    club.is_refused("boris", &club.desk, "03-10", (9, 10)).await;
    club.app
        .send(delete("/api/v1/admin/plans/None").token(OPERATOR))
        .await
        .is_problem(409, "plan_in_use");
    club.change("plans/None", json!({"allowances": [days(1, "desk")]})).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1");
    club.change("settings", json!({"default_plan": null})).await;
    assert_eq!(club.balances("anna", "03").await, "");
}

#[tokio::test]
async fn no_later_change_alters_a_past_month_even_in_the_first_hour_of_the_next() {
    let club = Club::new(&["anna", "boris", "idle"]).await;
    club.team(&["anna", "boris"], &[with_overage(hours(1, "room"))]).await;
    club.plan("anna", &[with_overage(days(1, "desk"))]).await;
    club.plan("idle", &[days(5, "desk")]).await;
    club.import("anna", "D", &["03-09", "03-10"]).await;
    club.book("boris", &club.room, "03-09", (9, 12)).await;
    // It is still March in UTC.
    club.go_to("04-01", 0).await;
    let before = club.statement("03").await;
    let teams = club.read("usage?month=2026-03&by=team").await["teams"].clone();
    assert_eq!(before.len(), 6, "{before:?}");
    club.change("plans/anna", json!({"name": "Renamed", "allowances": [hours(50, "desk")]})).await;
    club.change("teams/Acme", json!({"allowances": [hours(9, "room")]})).await;
    club.change("settings", json!({"default_plan": "Renamed"})).await;
    for name in ["anna", "boris", "idle"] {
        club.set(name, json!({"plan": null, "team": null})).await;
    }
    for path in ["teams/Acme", "plans/idle"] {
        club.app.succeeds(delete(&format!("/api/v1/admin/{path}")).token(OPERATOR)).await;
    }
    club.app.register("newcomer@example.com").await;
    assert_eq!(club.statement("03").await, before);
    assert_eq!(club.read("usage?month=2026-03&by=team").await["teams"], teams);
    assert_eq!(club.balances("idle", "04").await, "plan 0/50");
}

#[tokio::test]
async fn imported_history_is_charged_by_the_first_terms_and_then_stays() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(1, "desk")]).await;
    club.import("anna", "D", &["02-09", "02-10"]).await;
    club.change("plans/anna", json!({"allowances": [days(9, "desk")]})).await;
    club.import("anna", "D", &["02-11"]).await;
    assert_eq!(club.balances("anna", "02").await, "plan 1/1+2");
    assert_eq!(club.statement("01").await, Vec::<String>::new());
}

#[tokio::test]
async fn erasure_keeps_the_month_to_invoice_and_anonymising_gives_no_pass_back() {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[with_overage(days(0, "desk"))]).await;
    club.plan("boris", &[days(0, "room")]).await;
    club.pass("boris", days(2, "room")).await;
    for date in ["03-03", "03-30"] {
        club.book("anna", &club.desk, date, (9, 10)).await;
        club.book("boris", &club.room, date, (9, 10)).await;
    }
    club.go_to("03-05", 0).await;
    club.app.succeeds(delete("/api/v1/admin/users/anna@example.com").token(OPERATOR)).await;
    let lines = club.statement("03").await;
    assert_eq!(lines[1], ",anna,,anna,plan_allowance,desk,days,0,0,1", "{lines:?}");

    club.change("settings", json!({"anonymize_after_days": 32})).await;
    for date in ["04-10", "05-10"] {
        club.go_to(date, 0).await;
        assert_eq!(club.statement("03").await[2..], lines[2..]);
        assert_eq!(club.balances("boris", "06").await, "plan 0/0, pass 2/2");
    }
}

#[tokio::test]
async fn an_erased_member_is_invoiced_for_their_last_month_and_no_longer() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[]).await;
    let erase = crate::api::fixture::delete("/api/v1/admin/users/anna@example.com");
    club.app.succeeds(erase.token(crate::api::fixture::OPERATOR)).await;
    let has_plan = |lines: Vec<String>| lines.iter().any(|line| line.contains("anna"));
    assert!(has_plan(club.statement("03").await));
    assert!(!has_plan(club.statement("04").await));
}
