//! A team rents a place by the month.

use serde_json::{Value, json};

use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::post;

/// The room is an office at 930 a month. Anna is in Acme, and Boris is not.
async fn club() -> (Club, Value) {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    club.set("anna", json!({"team": "Acme"})).await;
    succeeded(club.try_price("OFFICE", json!({"amount": "930", "per": "month"})).await);
    club.set_desk(&club.room, json!({"code": "OFFICE"})).await;
    let acme = club.read("teams/Acme").await["id"].take();
    (club, acme)
}

async fn enters(club: &Club, name: &str) -> bool {
    let door = json!({"name": "Front", "kind": "door", "space": "berlin"});
    let door = succeeded(club.admin_post("devices", &door).await);
    let call =
        post("/api/v1/spaces/berlin/entries").token(door["token"].as_str().expect("a token"));
    succeeded(club.app.send(call.json(&json!({"email": email(name)}))).await)["allowed"] == true
}

#[tokio::test]
async fn the_rent_is_on_the_invoice_of_the_team_for_its_days() {
    let (club, acme) = club().await;
    let dates =
        json!({"assigned_to": acme, "assigned_from": "2026-03-22", "assigned_until": "2026-05-10"});
    let office = club.set_desk(&club.room, dates).await;
    assert_eq!(office["assigned_to"], acme);

    assert_eq!(club.owed("03").await, ["Acme 300.00"]);
    assert_eq!(club.owed("04").await, ["Acme 930.00"]);
    assert_eq!(club.owed("05").await, ["Acme 300.00"]);
    assert_eq!(club.owed("06").await, [""; 0]);
}

#[tokio::test]
async fn only_the_members_of_the_team_come_in_and_book_it_and_for_nothing() {
    let (club, acme) = club().await;
    club.set_desk(&club.room, json!({"assigned_to": acme})).await;
    club.go_to("03-03", 10).await;

    assert!(enters(&club, "anna").await && !enters(&club, "boris").await);
    club.try_book("boris", &club.room, "03-10", (9, 10)).await.is_problem(409, "desk_assigned");
    club.book("anna", &club.room, "03-10", (9, 19)).await;
    assert_eq!(club.owed("03").await, ["Acme 900.00"]);

    club.set("anna", json!({"team_until": "2026-03-03"})).await;
    club.go_to("03-04", 10).await;
    assert!(!enters(&club, "anna").await);
}

#[tokio::test]
async fn the_rent_ends_with_the_team_and_the_office_is_free_again() {
    let (club, acme) = club().await;
    club.set_desk(&club.room, json!({"assigned_to": acme})).await;
    succeeded(club.admin_post("teams/Acme/end", &json!({"until": "2026-03-31"})).await);

    assert_eq!(club.owed("04").await, [""; 0]);
    club.book("boris", &club.room, "04-07", (9, 10)).await;
}

#[tokio::test]
async fn a_place_has_one_holder_on_each_day() {
    let (club, acme) = club().await;
    club.set_desk(&club.room, json!({"assigned_to": email("boris")})).await;
    club.set_desk(&club.room, json!({"assigned_to": acme, "assigned_from": "2026-04-01"})).await;
    assert_eq!(club.owed("04").await, ["Acme 930.00"]);

    let to_boris = json!({"assigned_to": email("boris"), "assigned_from": "2026-05-01"});
    club.set_desk(&club.room, to_boris).await;
    assert_eq!(club.owed("05").await, ["boris 930.00"]);
}

#[tokio::test]
async fn a_vacant_office_is_not_booked_for_nothing() {
    let (club, _) = club().await;
    club.change("invoicing", json!({"rates": []})).await;

    club.try_book("boris", &club.room, "03-10", (9, 10)).await.is_problem(409, "not_in_plan");
}

#[tokio::test]
async fn a_leaver_who_stays_gets_no_office_back_that_is_let_by_now() {
    for moves_the_end in [false, true] {
        let (club, acme) = club().await;
        club.set_desk(&club.room, json!({"assigned_to": email("boris")})).await;
        succeeded(club.end("boris", "03-31", true).await);
        club.set_desk(&club.room, json!({"assigned_to": acme, "assigned_from": "2026-04-01"}))
            .await;

        succeeded(if moves_the_end {
            club.end("boris", "05-31", true).await
        } else {
            club.undo_dates("boris").await
        });
        assert_eq!(club.owed("04").await, ["Acme 930.00"]);
        club.go_to("04-02", 10).await;
        assert!(!enters(&club, "boris").await);
    }
}
