//! Changes that meet an end: on its last day, during a pause, or with an erasure.

use serde_json::{Value, json};

use super::cells;
use crate::api::{
    club::{Club, days, email, hours, succeeded, with_overage},
    fixture::{OPERATOR, delete, get, post},
    imports,
};

/// Anna has had her plan and the team Acme, which Boris manages, since 2 March. It is the 10th.
async fn with_anna() -> Club {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.plan("anna", &[days(5, "desk")]).await;
    club.team(&["boris"], &[with_overage(hours(2, "room"))]).await;
    club.set("anna", json!({"team": "Acme", "team_from": "2026-03-02"})).await;
    succeeded(club.admin_post("teams", &json!({"name": "Beta"})).await);
    club.go_to("03-10", 9).await;
    club
}

async fn anna(club: &Club) -> Value {
    club.read(&format!("users/{}", email("anna"))).await
}

#[tokio::test]
async fn a_team_that_was_left_and_deleted_today_does_not_return_before_the_next() {
    let club = with_anna().await;
    club.go_to("03-31", 9).await;
    for name in ["anna", "boris"] {
        club.set(name, json!({"team": null})).await;
    }
    club.app.succeeds(delete("/api/v1/admin/teams/Acme").token(OPERATOR)).await;

    club.set("anna", json!({"next_team": {"team": "Beta", "from": "2026-04-01"}})).await;
    club.go_to("04-01", 0).await;
    assert_eq!(anna(&club).await["team"], club.read("teams/Beta").await["id"]);
}

#[tokio::test]
async fn a_change_of_team_on_the_last_day_keeps_what_is_entered_for_tomorrow() {
    let club = with_anna().await;
    club.set("boris", json!({"team": "Beta", "team_from": "2026-04-01"})).await;
    succeeded(club.end("anna", "03-31", true).await);
    club.go_to("03-31", 9).await;

    assert_eq!(club.set("anna", json!({"team": "Beta"})).await["membership_until"], "2026-03-31");
    club.set("boris", json!({"team": null})).await;
    club.go_to("04-01", 0).await;
    assert_eq!(anna(&club).await["team"], json!(null));
    assert_eq!(club.read("teams/Beta").await["members"], 1);
}

#[tokio::test]
async fn erasing_a_leaver_on_their_last_day_keeps_their_end_and_the_next_owner() {
    // In Tokyo, April begins while it is still March in Berlin.
    for hour in [9, 20] {
        let club = with_anna().await;
        let tokyo = json!({"slug": "tokyo", "name": "Tokyo", "time_zone": "Asia/Tokyo", "opening_hours": {}, "halls": []});
        succeeded(club.admin_post("spaces", &tokyo).await);
        club.book("anna", &club.room, "03-11", (9, 10)).await;
        club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
        club.set_desk(
            &club.desk,
            json!({"assigned_to": email("boris"), "assigned_from": "2026-04-10"}),
        )
        .await;
        succeeded(club.end("anna", "03-31", true).await);
        let id = club.id_of("anna").await;

        club.go_to("03-31", hour).await;
        club.erase("anna").await;
        for month in ["04", "06"] {
            let statement = club.read(&format!("statements/2026-{month}")).await;
            let mut lines = statement["lines"].as_array().expect("lines").iter();
            assert!(lines.all(|line| line["payer"] != id), "{hour}: {statement}");
        }
        club.go_to("04-10", 0).await;
        club.try_book("desk", &club.desk, "04-13", (9, 10)).await.is_problem(409, "desk_assigned");
    }
}

#[tokio::test]
async fn a_later_last_day_extends_the_team_and_the_desk_and_restores_bookings() {
    for changes_plan in [false, true] {
        let club = with_anna().await;
        club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
        club.book("anna", &club.room, "04-08", (9, 10)).await;
        club.book("anna", &club.room, "05-08", (9, 10)).await;
        succeeded(club.end("anna", "03-15", !changes_plan).await);
        if changes_plan {
            club.add_plan("Flex", &[]).await;
            club.set("anna", json!({"plan": "Flex"})).await;
        }

        let moved = succeeded(club.end("anna", "04-30", true).await);
        assert_eq!([&moved["plan_until"], &moved["team_until"]], ["2026-04-30"; 2]);
        assert_eq!(club.lines_with("04", "assigned").await, ["anna assigned_desk 1 ..04-30 D"]);
        assert_eq!(club.active("anna").await.len(), 1);
    }
}

#[tokio::test]
async fn a_last_day_before_a_return_leaves_the_absence_free() {
    let club = with_anna().await;
    succeeded(club.end("anna", "03-15", true).await);
    club.set("anna", json!({"plan": "anna", "plan_from": "2026-06-01"})).await;
    let preview =
        club.read(&format!("users/{}/membership/end?until=2026-04-20", email("anna"))).await;
    assert_eq!(preview["plan"], "anna");

    assert_eq!(succeeded(club.end("anna", "04-20", true).await)["membership_until"], "2026-03-15");
    assert_eq!(club.lines_with("04", "anna").await, [""; 0]);
    assert_eq!(club.lines_with("06", "anna").await, [""; 0]);
    succeeded(club.undo_dates("anna").await);
    assert_eq!(club.lines_with("06", "anna plan ").await, ["anna plan 1 06-01.."]);
}

#[tokio::test]
async fn nothing_is_sold_to_a_leaver_or_used_by_one_for_free() {
    let club = with_anna().await;
    let mut pass = days(10, "desk");
    pass["covers_from"] = "2026-04-01".into();
    let given = club.pass("anna", pass.clone()).await;
    let before = club.lines("04").await;
    let preview = club.read(&format!("users/{}/membership/end", email("anna"))).await;
    assert_eq!(preview["passes"], json!([given["id"]]));

    succeeded(club.end("anna", "03-12", true).await);
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    assert_eq!(club.lines_with("04", "anna").await, [""; 0]);

    club.go_to("03-14", 18).await;
    let passes = format!("users/{}/passes", email("anna"));
    for pass in [pass, days(1, "desk")] {
        club.admin_post(&passes, &pass).await.is_problem(422, "invalid_fields");
    }
    let visit = json!({"user": email("anna"), "record_visit": true});
    club.staff_books(&club.room, "03-13", (9, 11), visit).await.is_problem(422, "invalid_fields");
    let file = b"email,plan\nanna@example.com,anna\n";
    let report = imports::send(&club.app, OPERATOR, "members", file).await;
    assert_eq!(report.body["problems"][0]["code"], "membership_ended", "{}", report.text);

    succeeded(club.undo_dates("anna").await);
    assert_eq!(club.lines("04").await, before);
}

#[tokio::test]
async fn a_team_is_no_way_to_book_without_a_limit_once_a_plan_or_that_team_has_run_out() {
    let club = with_anna().await;
    club.set("anna", json!({"plan_until": "2026-03-15"})).await;
    club.book("anna", &club.room, "04-01", (9, 10)).await;
    club.try_book("anna", &club.desk, "04-01", (9, 10)).await.is_problem(409, "not_in_plan");

    club.change("teams/Acme", json!({"until": "2026-04-05"})).await;
    club.go_to("04-08", 9).await;
    club.set("boris", json!({"team": null})).await;
    club.try_book("boris", &club.room, "04-09", (9, 10)).await.is_problem(409, "not_in_plan");
}

#[tokio::test]
async fn a_free_place_that_is_left_early_does_not_pay_for_the_next_one() {
    let club = with_anna().await;
    club.rules(json!({"cancel_notice_minutes": 1440})).await;
    club.plan("boris", &[hours(3, "desk")]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("boris")})).await;
    let other = club.add_desks(1).await.remove(0);
    let own = club.book("boris", &club.desk, "03-10", (10, 18)).await;

    club.go_to("03-10", 10).await;
    let end = post(&format!("/api/v1/bookings/{own}/end")).json(&json!({"at_once": true}));
    succeeded(club.call("boris", end).await);
    club.is_refused("boris", &other, "03-10", (11, 18)).await;
}

#[tokio::test]
async fn a_manager_does_not_see_the_name_of_an_erased_member() {
    let club = with_anna().await;
    club.book("anna", &club.room, "03-11", (9, 10)).await;
    club.go_to("03-12", 9).await;
    club.erase("anna").await;

    let file = club.call("boris", get("/api/v1/me/charges")).await.text;
    assert_eq!(cells(&file, &["item", "member", "desk"]), ["team", "team_allowance R"]);
}

#[tokio::test]
async fn a_restored_space_has_its_dated_assignments_again() {
    let club = with_anna().await;
    club.set_desk(
        &club.desk,
        json!({"assigned_to": email("anna"), "assigned_until": "2026-06-30"}),
    )
    .await;
    club.set_desk(
        &club.desk,
        json!({"assigned_to": email("boris"), "assigned_from": "2026-07-01"}),
    )
    .await;
    club.book("anna", &club.room, "03-10", (10, 11)).await;
    club.go_to("03-11", 9).await;
    let later = async || [club.lines("06").await, club.lines("07").await];
    let before = later().await;

    club.app.succeeds(delete("/api/v1/admin/spaces/berlin").token(OPERATOR)).await;
    assert_eq!(club.lines_with("06", "assigned").await, [""; 0]);
    club.app.succeeds(post("/api/v1/admin/spaces/berlin/restore").token(OPERATOR)).await;
    assert_eq!(later().await, before);
}
