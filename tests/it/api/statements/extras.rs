//! Extras: once and monthly, for members, teams and outside customers.

use serde_json::json;

use crate::api::{
    club::{Club, email, succeeded},
    fixture::{OPERATOR, Response, other, post},
};

async fn with_prices() -> Club {
    let club = Club::with_front_desk(&["anna"]).await;
    club.price("LUNCH", "8").await;
    club.price("LOCKER", "31").await;
    club
}

async fn remove(club: &Club, sale: &str) -> Response {
    club.app.send(other("DELETE", &format!("/api/v1/admin/sales/{sale}")).token(OPERATOR)).await
}

async fn add_locker(club: &Club) -> String {
    club.sell(json!({"code": "LOCKER", "user": email("anna"), "from": "2026-03-22"})).await
}

#[tokio::test]
async fn an_extra_that_is_entered_or_removed_late_is_a_correction() {
    let club = with_prices().await;
    let lunch = |quantity| json!({"code": "LUNCH", "quantity": quantity, "user": email("anna"), "date": "2026-03-02"});
    let mistake = club.sell(lunch(1.0)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    club.price("LUNCH", "9").await;
    club.sell(lunch(2.5)).await;
    assert_eq!(remove(&club, &mistake).await.status, 204);
    let corrections = ["anna LUNCH -1 8.00", "anna LUNCH 2.5 8.00"];
    assert_eq!(club.invoices("03").await, ["anna LUNCH 1 8.00"]);
    assert_eq!(club.invoices("04").await, corrections);

    club.go_to("05-02", 9).await;
    succeeded(club.close("04").await);
    assert_eq!(club.invoices("04").await, corrections);
    assert_eq!(club.invoices("05").await, [""; 0]);
}

#[tokio::test]
async fn an_outside_customer_is_invoiced_in_a_month_that_has_only_an_extra() {
    let club = with_prices().await;
    let booking = club.walk_in("gil", "04-10", (9, 11)).await;
    club.sell(json!({"code": "LUNCH", "quantity": 12, "booking": booking, "date": "2026-03-20"}))
        .await;
    club.sell(json!({"code": "LUNCH", "booking": booking})).await;

    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
    assert_eq!(club.invoices("03").await, ["gil LUNCH 12 8.00"]);
    assert_eq!(club.invoices("04").await, ["gil 2", "gil LUNCH 1 8.00"]);

    let monthly = json!({"code": "LOCKER", "booking": booking, "from": "2026-04-10"});
    club.admin_post("sales", &monthly).await.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn a_monthly_extra_runs_through_a_pause_and_ends_with_the_membership() {
    let club = with_prices().await;
    club.change("invoicing", json!({"prorate": true})).await;
    add_locker(&club).await;
    let pause = json!({"from": "2026-04-01", "until": "2026-04-30"});
    succeeded(club.admin_post(&format!("users/{}/membership/pause", email("anna")), &pause).await);
    succeeded(club.end("anna", "05-05", true).await);

    for (month, amount) in [("03", "10.00"), ("04", "31.00"), ("05", "5.00")] {
        assert_eq!(club.invoices(month).await, [format!("anna LOCKER 1 {amount}")]);
    }
    assert_eq!(club.invoices("06").await, [""; 0]);
}

#[tokio::test]
async fn a_monthly_extra_ends_when_its_account_is_erased() {
    let club = with_prices().await;
    add_locker(&club).await;
    club.go_to("04-10", 9).await;
    let erasure = other("DELETE", &format!("/api/v1/admin/users/{}", email("anna")));
    assert!(club.app.send(erasure.token(OPERATOR)).await.status.is_success());

    assert_eq!(club.invoices("04").await, ["anna LOCKER 1 31.00"]);
    assert_eq!(club.invoices("05").await, [""; 0]);
}

#[tokio::test]
async fn a_monthly_extra_cannot_change_a_closed_month() {
    let club = with_prices().await;
    let locker = add_locker(&club).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let late = json!({"code": "LOCKER", "user": email("anna"), "from": "2026-03-25"});
    club.admin_post("sales", &late).await.is_problem(409, "month_closed");
    remove(&club, &locker).await.is_problem(409, "month_closed");
    let path = format!("sales/{locker}");
    club.admin_patch(&path, &json!({"until": "2026-03-30"})).await.is_problem(409, "month_closed");

    club.change(&path, json!({"until": "2026-03-31"})).await;
    assert_eq!(club.invoices("04").await, [""; 0]);
    let listed = club.read(&format!("sales?user={}", email("anna"))).await;
    assert_eq!(listed["items"][0]["until"], "2026-03-31");
}

#[tokio::test]
async fn the_front_desk_sells_once_it_may_see_members() {
    let club = with_prices().await;
    let lunch = json!({"code": "LUNCH", "user": email("anna")});
    let sell = async || club.call("desk", post("/api/v1/admin/sales").json(&lunch)).await;
    assert_eq!(sell().await.status, 403);

    club.change("settings", json!({"front_desk_sees_members": true})).await;
    assert_eq!(sell().await.body["date"], "2026-03-02");
}

#[tokio::test]
async fn only_the_front_desk_of_its_space_removes_an_outside_customers_extra() {
    let club = with_prices().await;
    club.change("settings", json!({"front_desk_sees_members": true})).await;
    club.app.create_space().await;
    club.app.front_desk(&email("far"), "nevsky").await;

    let booking = club.walk_in("gil", "03-10", (9, 11)).await;
    let sale = club.sell(json!({"code": "LUNCH", "booking": booking})).await;
    let removal = || other("DELETE", &format!("/api/v1/admin/sales/{sale}"));
    assert_eq!(club.call("far", removal()).await.status, 403);
    assert!(club.call("desk", removal()).await.status.is_success());
}
