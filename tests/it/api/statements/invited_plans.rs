//! An invitation that gives a plan, from a first day.

use serde_json::{Value, json};

use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, PASSWORD, Response, delete, post};
use crate::pages::admin::admin;

/// It is 2 March, and there is the plan Flex.
async fn club() -> Club {
    let club = Club::new(&["boris"]).await;
    club.add_plan("Flex", &[]).await;
    club
}

async fn invite(club: &Club, first_day: Option<&str>) -> Value {
    let body = json!({"plan": "flex", "plan_from": first_day, "expires_in_days": 90});
    succeeded(club.admin_post("invites", &body).await)
}

async fn register(club: &Club, name: &str, invite: &Value) -> Response {
    let body = json!({"email": email(name), "password": PASSWORD, "invite": invite["token"]});
    club.app.send(post("/api/v1/users").json(&body)).await
}

#[tokio::test]
async fn the_plan_begins_on_its_first_day_and_only_for_one_person() {
    let club = club().await;
    let invite = invite(&club, Some("2026-04-15")).await;
    assert_eq!(invite["plan"], club.read("plans/Flex").await["id"]);
    assert_eq!(invite["plan_from"], "2026-04-15");

    succeeded(register(&club, "anna", &invite).await);
    assert!(register(&club, "clara", &invite).await.status.is_client_error());
    assert_eq!(club.lines("03").await, [""; 0]);
    assert_eq!(club.lines("04").await, ["anna plan 1 04-15.."]);

    club.go_to("04-15", 0).await;
    assert_eq!(club.read(&format!("users/{}", email("anna"))).await["plan"], invite["plan"]);
}

#[tokio::test]
async fn without_a_first_day_the_plan_begins_with_the_account() {
    let club = club().await;
    let invite = invite(&club, None).await;
    club.go_to("04-01", 0).await;

    assert_eq!(succeeded(register(&club, "anna", &invite).await)["plan"], invite["plan"]);
    assert_eq!(club.lines("03").await, [""; 0]);
    assert_eq!(club.lines("04").await, ["anna plan 1 04-01.."]);
}

#[tokio::test]
async fn a_first_day_that_has_passed_holds_unless_its_month_is_closed() {
    let club = club().await;
    let of_anna = invite(&club, Some("2026-03-10")).await;
    let of_clara = invite(&club, Some("2026-03-10")).await;
    club.go_to("04-08", 9).await;

    succeeded(register(&club, "anna", &of_anna).await);
    succeeded(club.close("03").await);
    succeeded(register(&club, "clara", &of_clara).await);
    assert_eq!(club.lines("03").await, ["anna plan 1 03-10.."]);
    assert_eq!(club.lines("04").await, ["anna plan 1", "clara plan 1 04-01.."]);
}

#[tokio::test]
async fn deleting_a_plan_withdraws_only_its_invitations() {
    let club = club().await;
    let with_plan = invite(&club, None).await;
    let without = succeeded(club.admin_post("invites", &json!({})).await);
    club.app.succeeds(delete("/api/v1/admin/plans/Flex").token(OPERATOR)).await;

    assert!(register(&club, "anna", &with_plan).await.status.is_client_error());
    succeeded(register(&club, "anna", &without).await);
}

#[tokio::test]
async fn impossible_invitations_are_refused() {
    let club = club().await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let closed = json!({"plan": "Flex", "plan_from": "2026-03-31"});
    club.admin_post("invites", &closed).await.is_problem(409, "month_closed");
    for (body, pointer) in [
        (json!({"plan": "Gold"}), "/plan"),
        (json!({"plan_from": "2026-05-01"}), "/plan"),
        (json!({"plan": "Flex", "plan_from": "soon"}), "/plan_from"),
        (json!({"plan": "Flex", "plan_from": "2062-05-01"}), "/plan_from"),
        (json!({"plan": "Flex", "email": email("boris")}), "/email"),
    ] {
        let refused = club.admin_post("invites", &body).await;
        refused.is_problem(422, "invalid_fields");
        assert_eq!(refused.body["errors"][0]["pointer"], pointer, "{body}");
    }

    let old = Club::in_format(10, &[]).await;
    old.add_plan("Flex", &[]).await;
    old.admin_post("invites", &json!({"plan": "Flex"})).await.is_problem(409, "upgrade_pending");
}

#[tokio::test]
async fn the_page_takes_a_plan_and_keeps_a_refused_first_day() {
    let club = club().await;
    let flex = club.read("plans/Flex").await["id"].take();
    let flex = flex.as_str().expect("an id");
    let mut root = admin(&club.app).await;

    let form = root.open("/admin/invites").await.form("/admin/invites").fill("plan", flex);
    let refused = root.submit(&form.fill("plan_from", "2062-04-01")).await;
    assert_eq!(refused.status, 422);
    let kept = refused.form("/admin/invites");
    assert_eq!([kept.value("plan"), kept.value("plan_from")], [flex, "2062-04-01"]);

    let made = root.submit(&kept.fill("plan_from", "2026-04-01")).await;
    assert!(made.text.contains("Flex from 1 April 2026"), "{}", made.text);
}
