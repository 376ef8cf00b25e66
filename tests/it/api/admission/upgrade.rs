//! Whom the upgrade to format 13 admits, and what the others pay once staff admit them.

use serde_json::json;

use super::{add_door, is_admitted, opens, register};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::patch;
use crate::api::memberships::id;
use crate::pages::sso::sign_in_through_provider;

#[tokio::test]
async fn the_upgrade_admits_those_whom_somebody_has_let_in_or_who_pay() {
    let club = Club::in_format(12, &[]).await;
    club.enter_price_list().await;
    for name in ["eve", "planned", "payer", "later"] {
        register(&club, name).await;
    }
    club.verify("eve").await;
    club.set("planned", json!({"plan": "Lite"})).await;
    super::join_by_link(&club, "linked").await;
    club.import_members(&format!("email,name\n{},Ida\n", email("imported"))).await;
    club.book("payer", &club.room, "03-03", (9, 10)).await;
    club.book("later", &club.room, "03-10", (9, 10)).await;
    let door = add_door(&club).await;
    club.go_to("03-04", 9).await;

    club.app.replica.set_format(13);
    club.change("settings", json!({"registration": {"policy": "invitation"}})).await;

    for name in ["planned", "payer", "linked", "imported"] {
        assert!(is_admitted(&club, name).await, "{name}");
    }
    for name in ["eve", "later"] {
        assert!(!is_admitted(&club, name).await, "{name}");
    }
    club.go_to("03-10", 9).await;
    assert!(!opens(&club, &door, "later").await);
    assert_eq!(club.totals("2026-03").await.get("later"), None);
}

#[tokio::test]
async fn the_upgrade_admits_whoever_pays_for_the_default_plan() {
    let club = Club::in_format(12, &["anna"]).await;
    club.enter_price_list().await;
    club.change("settings", json!({"default_plan": "Resident"})).await;
    let before = club.totals("2026-03").await;

    club.app.replica.set_format(13);
    register(&club, "eve").await;

    assert!(is_admitted(&club, "anna").await && !is_admitted(&club, "eve").await);
    assert_eq!(club.totals("2026-03").await, before);
}

#[tokio::test]
async fn the_upgrade_admits_those_who_use_a_default_plan_that_is_invoiced_elsewhere() {
    let club = Club::in_format(12, &["anna", "eve"]).await;
    club.add_plan("Basic", &[]).await;
    club.change("settings", json!({"default_plan": "Basic"})).await;
    club.book("anna", &club.desk, "03-03", (9, 10)).await;
    club.go_to("03-04", 9).await;

    club.app.replica.set_format(13);
    club.change("settings", json!({"language": "de"})).await;

    assert!(is_admitted(&club, "anna").await && !is_admitted(&club, "eve").await);
}

#[tokio::test]
async fn the_upgrade_admits_verified_addresses_where_registration_is_closed() {
    let club = Club::in_format(12, &["anna", "eve"]).await;
    club.verify("anna").await;
    club.change("settings", json!({"registration": {"policy": "invitation"}})).await;

    club.app.replica.set_format(13);
    club.change("settings", json!({"language": "de"})).await;

    assert!(is_admitted(&club, "anna").await && !is_admitted(&club, "eve").await);
}

#[tokio::test]
async fn the_upgrade_admits_users_of_single_sign_on_only_if_their_provider_admits() {
    for creates_accounts in [true, false] {
        let club = Club::in_format(12, &[]).await;
        sign_in_through_provider(&club.app, &email("sam")).await;
        let providers = club.read("identity-providers").await;
        let provider = format!("identity-providers/{}", id(&providers["items"][0]));
        club.change(&provider, json!({"create_accounts": creates_accounts})).await;

        club.app.replica.set_format(13);
        club.change("settings", json!({"language": "de"})).await;

        assert_eq!(is_admitted(&club, "sam").await, creates_accounts);
    }
}

#[tokio::test]
async fn a_booking_keeps_its_price_however_late_its_holder_is_admitted() {
    for admission in [json!({"admitted": true}), json!({"admitted": true, "plan": "Basic"})] {
        let club = Club::in_format(12, &["anna"]).await;
        club.add_plan("Basic", &[]).await;
        club.price("ROOM", "20").await;
        let rates = json!([{"kinds": ["room"], "unit": "hours", "code": "ROOM"}]);
        club.change("invoicing", json!({"currency": "EUR", "rates": rates})).await;
        let boardroom = club.add_boardroom().await;
        club.set_desk(&boardroom, json!({"charge_percent": 100})).await;

        // Format 12 goes on charging 2 hours at the first room's 20.
        let meeting = club.book("anna", &club.room, "03-10", (9, 11)).await;
        let change = patch(&format!("/api/v1/bookings/{meeting}"));
        succeeded(club.call("anna", change.json(&json!({"desk": boardroom}))).await);
        assert_eq!(club.owed("03").await, ["anna 40.00"]);

        club.app.replica.set_format(13);
        club.change("settings", json!({"language": "de"})).await;
        assert!(!is_admitted(&club, "anna").await);
        club.go_to("03-05", 9).await;
        club.fire_all_timers().await;
        club.set("anna", admission.clone()).await;

        assert_eq!(club.booking("anna", &meeting).await["amount"], "40.00", "{admission}");
    }
}
