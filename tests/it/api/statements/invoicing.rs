//! What an accounting program needs: weights, codes, customer numbers and itemised files.

use serde_json::json;

use super::cells;
use crate::api::{
    club::{Club, days, email, hours, succeeded, with_overage},
    fixture::{OPERATOR, get},
    imports,
};
use mesto_booking::values::UserId;

#[tokio::test]
async fn a_room_weighs_charged_hours_and_a_booking_keeps_its_weight() {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[hours(5, "room")]).await;
    club.plan("boris", &[days(2, "room")]).await;
    club.set_desk(&club.room, json!({"charge_percent": 200})).await;

    let booking = club.book("anna", &club.room, "03-03", (9, 11)).await;
    club.is_refused("anna", &club.room, "03-04", (9, 10)).await;
    club.book("boris", &club.room, "03-04", (9, 17)).await;
    assert_eq!(club.balances("boris", "03").await, "plan 1/2");

    club.set_desk(&club.room, json!({"charge_percent": 50})).await;
    club.book("anna", &club.room, "03-05", (9, 10)).await;
    assert_eq!(club.booking("anna", &booking).await["charge_percent"], 200);
    assert_eq!(club.balances("anna", "03").await, "plan 4.5/5");
    assert_eq!(club.read("usage?month=2026-03").await["members"][0]["upcoming_minutes"], 180);

    let too_much = json!({"charge_percent": 1001});
    let refused = club.admin_patch(&format!("desks/{}", club.room), &too_much).await;
    refused.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn a_file_of_desks_has_their_codes_and_weights() {
    let club = Club::new(&[]).await;
    club.set_desk(&club.room, json!({"code": "0471", "charge_percent": 200})).await;
    let exported = club.file("desks").await;

    let import = async |file: &str| {
        let sent = imports::send(&club.app, OPERATOR, "desks?space=berlin", file.as_bytes());
        succeeded(sent.await);
        let room = club.read(&format!("desks/{}", club.room)).await;
        json!([room["code"], room["charge_percent"]])
    };
    assert_eq!(import("Label,Code,Charge percent\nR,FLEX-10,50 %\n").await, json!(["FLEX-10", 50]));
    assert_eq!(import("Label,Code,Charge percent\nR,,\n").await, json!(["FLEX-10", 50]));
    assert_eq!(import(&exported).await, json!(["0471", 200]));
}

#[tokio::test]
async fn an_extension_does_not_give_a_booking_a_higher_weight() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[hours(5, "room")]).await;
    let booking = club.book("anna", &club.room, "03-03", (9, 11)).await;
    club.set_desk(&club.room, json!({"charge_percent": 200})).await;

    succeeded(club.try_move("anna", &booking, "03-03", (9, 12)).await);
    assert_eq!(club.balances("anna", "03").await, "plan 3/5");
    succeeded(club.try_move("anna", &booking, "03-04", (9, 11)).await);
    assert_eq!(club.balances("anna", "03").await, "plan 4/5");
}

#[tokio::test]
async fn an_outside_customers_rows_name_the_room_and_the_date_after_the_guest_is_erased() {
    let club = Club::with_front_desk(&[]).await;
    club.set_desk(&club.room, json!({"code": "0471"})).await;
    let nobody = UserId::NOBODY.to_string();
    for (name, date) in [("Vic Lang", "03-02"), ("vic lang", "03-03")] {
        let body = json!({"user": nobody, "guest": {"name": name, "email": "vic@example.org"}});
        succeeded(club.staff_books(&club.room, date, (9, 12), body).await);
    }

    club.go_to("04-20", 9).await;
    let statement = club.file("statement?month=2026-03").await;
    assert_eq!(
        cells(&statement, &["name", "quantity", "code", "space"]),
        ["Vic Lang 6 0471 berlin"]
    );
    assert_eq!(
        cells(
            &club.file("charges?month=2026-03").await,
            &["name", "date", "start", "end", "desk", "quantity"]
        ),
        ["Vic Lang 2026-03-02 09:00 12:00 R 3", "Vic Lang 2026-03-03 09:00 12:00 R 3"]
    );
}

/// Boris manages Acme, in which Anna is too. Carl has a plan of his own.
async fn with_three_payers() -> Club {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    club.team(&["boris", "anna"], &[with_overage(hours(2, "room"))]).await;
    club.change("teams/Acme", json!({"code": "TEAM", "customer_ref": "=1+1"})).await;
    club.plan("carl", &[with_overage(hours(0, "room"))]).await;

    club.meeting("anna", ("03-03", 9, 12), json!({"title": "Zyzzyva"})).await;
    club.book("anna", &club.desk, "03-03", (13, 15)).await;
    club.book("carl", &club.room, "03-04", (9, 10)).await;
    club
}

#[tokio::test]
async fn a_file_for_one_payer_names_no_other() {
    let club = with_three_payers().await;
    let team = club.read("teams/Acme").await["id"].take();
    let team = team.as_str().expect("an id");

    let statement = club.file(&format!("statement?month=2026-03&payer={team}")).await;
    assert_eq!(
        cells(&statement, &["item", "quantity", "code", "customer_ref"]),
        ["team 1 TEAM '=1+1", "team_allowance 1 '=1+1"]
    );
    let charges = club.file(&format!("charges?month=2026-03&payer={team}")).await;
    assert_eq!(
        cells(&charges, &["item", "member", "desk"]),
        ["team", "team_allowance anna@example.com R"]
    );
}

#[tokio::test]
async fn members_and_managers_download_only_what_they_pay_for() {
    let club = with_three_payers().await;
    for (name, wanted) in [
        ("anna", &["unlimited D"][..]),
        ("boris", &["team", "team_allowance anna@example.com R"]),
        ("carl", &["plan", "plan_allowance R"]),
    ] {
        let file = club.call(name, get("/api/v1/me/charges?month=2026-03")).await;
        assert_eq!(cells(&file.text, &["item", "member", "desk"]), wanted, "{name}");
        assert!(!file.text.contains("Zyzzyva"));
    }
}

#[tokio::test]
async fn a_closed_month_keeps_its_codes_and_rows_until_its_bookings_are_anonymous() {
    let club = with_three_payers().await;
    club.set("carl", json!({"customer_ref": "C-1"})).await;
    club.change("plans/carl", json!({"code": "OLD"})).await;
    club.go_to("04-02", 9).await;
    let files = async || {
        [club.file("statement?month=2026-03").await, club.file("charges?month=2026-03").await]
    };
    let open = files().await;

    succeeded(club.close("03").await);
    club.set("carl", json!({"customer_ref": "C-2"})).await;
    club.change("plans/carl", json!({"code": "NEW"})).await;
    club.edit_desk("label", json!("Renamed")).await;
    assert_eq!(files().await, open);

    club.change("settings", json!({"anonymize_after_days": 32})).await;
    club.go_to("05-10", 9).await;
    let [statement, charges] = files().await;
    assert_eq!(statement, open[0]);
    assert_eq!(cells(&charges, &["date", "desk", "booking"]).concat(), "");
    let of_carl = |file: &str| {
        let mut rows = cells(file, &["email", "item", "quantity"]);
        rows.retain(|row| row.starts_with(&email("carl")));
        rows
    };
    assert_eq!(of_carl(&charges), of_carl(&statement));
}
