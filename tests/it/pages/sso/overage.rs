//! Claims that a provider has but does not send, as Microsoft Entra does with more than 200 groups.

use serde_json::{Value, json};

use super::{ANNA, OPERATOR, Setup, anna_with, person, post};

/// A provider whose `groups` set role and plan, with the ids of the plans Fixed and Flex. Flex is
/// the default.
async fn mapping_groups() -> (Setup, Vec<Value>) {
    let setup = Setup::new().await;
    setup.app.admin("root@example.com").await;
    let mut plans = Vec::new();
    for name in ["Fixed", "Flex"] {
        let plan = post("/api/v1/admin/plans").token(OPERATOR);
        plans.push(setup.app.succeeds(plan.json(&json!({"name": name}))).await["id"].clone());
    }
    setup
        .change(json!({
            "role_claim": "groups", "roles": [{"value": "boss", "role": "admin"}],
            "plan_claim": "groups", "plans": [{"value": "boss", "plan": "Fixed"}, {"value": "*", "plan": "Flex"}],
        }))
        .await;
    setup.provider.mock.lock().userinfo = person("1", ANNA);
    (setup, plans)
}

fn overage() -> Value {
    anna_with("_claim_names", json!({"groups": "src1"}))
}

#[tokio::test]
async fn a_withheld_claim_keeps_role_and_plan_and_a_missing_one_does_not() {
    let (setup, plans) = mapping_groups().await;
    let mut sent_anyway = overage();
    sent_anyway["groups"] = json!(["guest"]);
    let kept = ("admin", &plans[0]);
    let lost = ("member", &plans[1]);
    for (claims, (role, plan)) in [
        (overage(), kept),
        (anna_with("hasgroups", true), kept),
        (anna_with("hasgroups", "true"), kept),
        (anna_with("hasgroups", false), lost),
        (anna_with("_claim_names", json!({"other": "src1"})), lost),
        (person("1", ANNA), lost),
        (sent_anyway, lost),
    ] {
        setup.account(&anna_with("groups", json!(["boss"]))).await;
        let anna = setup.account(&claims).await;
        assert_eq!((&anna["role"], &anna["plan"]), (&json!(role), plan), "{claims}");
    }
}

#[tokio::test]
async fn a_new_account_with_a_withheld_claim_is_a_member_with_the_default_plan() {
    let (setup, plans) = mapping_groups().await;
    let anna = setup.account(&overage()).await;
    assert_eq!((&anna["role"], &anna["plan"]), (&json!("member"), &plans[1]));
}

#[tokio::test]
async fn the_team_claim_names_a_team_and_a_withheld_one_keeps_it() {
    let setup = Setup::new().await;
    let team = post("/api/v1/admin/teams").token(OPERATOR).json(&json!({"name": "Acme"}));
    let team = setup.app.succeeds(team).await["id"].clone();
    setup.change(json!({"team_claim": "groups"})).await;
    setup.provider.mock.lock().userinfo = person("1", ANNA);
    for (claims, expected) in [
        (anna_with("groups", json!(["all", "/acme"])), &team),
        (overage(), &team),
        (anna_with("groups", json!(["all"])), &Value::Null),
        (anna_with("groups", json!(["acme"])), &team),
        // Providers leave out an empty list of groups.
        (person("1", ANNA), &Value::Null),
    ] {
        assert_eq!(&setup.account(&claims).await["team"], expected, "{claims}");
    }
}
