//! Who pays after a plan or a team has changed.

use serde_json::json;

use crate::api::{
    club::{Club, days, hours, succeeded, with_overage},
    fixture::{OPERATOR, delete, get},
};

#[tokio::test]
async fn a_wrong_team_pays_nothing_whether_it_is_taken_back_or_replaced() {
    let club = Club::new(&["anna"]).await;
    club.team(&[], &[with_overage(hours(2, "room"))]).await;
    succeeded(
        club.admin_post("teams", &json!({"name": "Right", "allowances": [hours(9, "room")]})).await,
    );
    club.book("anna", &club.room, "03-25", (9, 17)).await;
    club.go_to("03-20", 9).await;
    let before = club.lines("03").await;
    for team in [json!("Acme"), json!(null)] {
        club.set("anna", json!({"team": team})).await;
    }
    assert_eq!(club.lines("03").await, before);
    for team in ["Acme", "Right"] {
        club.set("anna", json!({"team": team})).await;
    }
    assert_eq!(
        club.lines_with("03", "allowance").await,
        ["Acme team_allowance 0/2", "Right team_allowance 8/9"]
    );
}

#[tokio::test]
async fn taking_a_removal_back_gives_the_colleagues_their_former_charges() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[hours(5, "room")]).await;
    club.plan("boris", &[with_overage(hours(0, "room"))]).await;
    club.book("anna", &club.room, "03-25", (9, 14)).await;
    club.book("boris", &club.room, "03-26", (9, 12)).await;
    club.go_to("03-20", 9).await;
    let before = club.lines("03").await;
    club.set("anna", json!({"team": null})).await;
    assert_eq!(
        club.lines_with("03", "allowance").await,
        ["Acme team_allowance 3/5", "boris plan_allowance 0/0"]
    );
    club.set("anna", json!({"team": "Acme"})).await;
    assert_eq!(club.lines("03").await, before);
}

#[tokio::test]
async fn a_day_that_is_over_stays_with_its_pass_and_a_later_one_finds_a_pass() {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    club.pass("anna", json!({"unit": "days", "amount": 3, "expires_on": "2026-03-08"})).await;
    for date in ["03-03", "03-04", "03-05"] {
        club.book("anna", &club.desk, date, (9, 10)).await;
    }
    club.go_to("03-10", 8).await;
    club.change("plans/anna", json!({"allowances": [days(3, "desk")]})).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/3, pass 3/3");

    club.pass("boris", days(5, "desk")).await;
    club.book("boris", &club.desk, "04-07", (9, 10)).await;
    succeeded(
        club.admin_post("plans", &json!({"name": "None", "allowances": [days(0, "desk")]})).await,
    );
    club.set("boris", json!({"next_plan": {"plan": "None", "from": "2026-04-01"}})).await;
    assert_eq!(club.balances("boris", "04").await, "plan 0/0, pass 1/5");
}

#[tokio::test]
async fn a_team_pays_for_a_leaver_up_to_the_last_day_and_its_manager_can_add_that_up() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[with_overage(hours(2, "room"))]).await;
    club.book("boris", &club.room, "03-03", (9, 14)).await;
    club.book("boris", &club.room, "03-20", (9, 10)).await;
    club.book("boris", &club.room, "05-04", (9, 10)).await;
    club.go_to("03-10", 8).await;
    club.set("boris", json!({"team": null})).await;
    club.book("boris", &club.room, "03-11", (9, 16)).await;
    assert_eq!(
        club.lines("03").await[1..],
        ["Acme team_allowance 2/2 over 3", "boris unlimited 8"]
    );
    assert_eq!(club.lines("05").await[1..], ["Acme team_allowance 0/2", "boris unlimited 1"]);
    for (amount, line) in [(1, "1/1 over 4"), (20, "5/20")] {
        club.change("teams/Acme", json!({"allowances": [with_overage(hours(amount, "room"))]}))
            .await;
        assert_eq!(club.lines("03").await[1], format!("Acme team_allowance {line}"));
    }
    club.go_to("04-10", 8).await;
    let read = async |path: &str| {
        succeeded(club.call("anna", get(&format!("/api/v1/me/team{path}"))).await)
    };
    let leaver = read("?month=2026-03").await["members"][1].take();
    assert_eq!(
        (&leaver["has_left"], &leaver["charged"][0]["used"], &leaver["minutes"]["room"]),
        (&json!(true), &json!(5), &json!(300))
    );
    assert_eq!(read("/bookings?month=2026-03").await["items"].as_array().map(Vec::len), Some(1));
    assert_eq!(read("").await["members"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn a_next_team_pays_from_its_first_month() {
    let club = Club::new(&["anna"]).await;
    club.team(&[], &[hours(2, "room")]).await;
    for date in ["03-09", "04-06"] {
        club.book("anna", &club.room, date, (9, 11)).await;
    }
    let next = json!({"team": "Acme", "manages_team": true, "from": "2026-04-01"});
    assert_eq!(
        club.set("anna", json!({"next_team": next})).await["next_team"]["from"],
        "2026-04-01"
    );
    club.is_refused("anna", &club.room, "04-07", (9, 10)).await;
    club.app
        .send(delete("/api/v1/admin/teams/Acme").token(OPERATOR))
        .await
        .is_problem(409, "team_in_use");
    club.go_to("04-01", 0).await;
    assert_eq!(club.read("users/anna@example.com").await["manages_team"], true);
    assert_eq!(
        [club.balances("anna", "03").await, club.balances("anna", "04").await],
        ["", "team 2/2"]
    );
}

#[tokio::test]
async fn a_member_reads_a_past_month_by_its_own_terms() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(3, "desk")]).await;
    club.change("plans/anna", json!({"hours_per_month": 40})).await;
    let march = async || succeeded(club.call("anna", get("/api/v1/me/plan?month=2026-03")).await);
    let before = march().await;
    club.go_to("04-10", 8).await;
    club.change(
        "plans/anna",
        json!({"name": "New", "hours_per_month": 5, "kinds": ["desk"], "allowances": []}),
    )
    .await;
    assert_eq!(march().await, before);
    club.set("anna", json!({"plan": null})).await;
    club.app.succeeds(delete("/api/v1/admin/plans/New").token(OPERATOR)).await;
    assert_eq!(march().await, before);
}
