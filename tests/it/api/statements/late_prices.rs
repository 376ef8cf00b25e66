//! Amounts when codes, prices or bookings change after the booking, or after the closing.
//!
//! The plans and prices are those of [`Club::with_price_list`].

use serde_json::json;

use super::price_list::room_hours;
use crate::api::club::{Club, email, hours, local, succeeded};
use crate::api::fixture::{OPERATOR, delete, get, patch, post};
use crate::api::memberships::id;

#[tokio::test]
async fn a_customer_pays_the_rate_at_a_desk_that_has_a_rent() {
    let club = Club::with_price_list(&[]).await;
    club.price("DAY", "15").await;
    club.price("RENT", "300").await;
    club.set_desk(&club.desk, json!({"code": "RENT"})).await;
    let rates = json!([{"kinds": ["desk"], "unit": "days", "code": "DAY"}]);
    club.change("invoicing", json!({"rates": rates})).await;

    let customer = json!({"guest": {"name": "Gil"}, "without_host": true});
    succeeded(club.staff_books(&club.desk, "03-09", (9, 17), customer).await);

    assert_eq!(club.owed("03").await, ["Gil 15.00"]);
}

#[tokio::test]
async fn a_customer_keeps_the_price_when_the_room_gets_another_code() {
    let club = Club::with_price_list(&[]).await;
    club.price("DEAR", "50").await;
    club.walk_in("gil", "03-09", (9, 11)).await;

    club.set_desk(&club.room, json!({"code": "DEAR"})).await;
    club.walk_in("hal", "03-10", (9, 11)).await;

    assert_eq!(club.owed("03").await, ["gil 40.00", "hal 100.00"]);
}

#[tokio::test]
async fn a_series_books_no_date_that_a_new_code_or_weight_makes_dearer() {
    for change in ["the room's code", "its weight", "the plan's code"] {
        let club = Club::with_price_list(&["anna"]).await;
        club.price("DEAR", "50").await;
        club.add_plan("Bare", &[room_hours(0, None)]).await;
        club.start("anna", "Bare", None).await;
        club.edit_space(|space| space["rules"]["days_ahead"] = 10.into()).await;
        let series = json!({"every": "week", "rolling": true, "allow_overage": true});
        let series = succeeded(club.request("anna", "bookings/series", "03-03", series).await);

        match change {
            "the room's code" => club.set_desk(&club.room, json!({"code": "DEAR"})).await,
            "its weight" => club.set_desk(&club.room, json!({"charge_percent": 300})).await,
            _ => {
                club.change("plans/Bare", json!({"allowances": [room_hours(0, Some("DEAR"))]}))
                    .await
            }
        };
        club.go_to("03-09", 9).await;
        while club.app.service.roll_series().await {}

        let path = format!("/api/v1/bookings/series/{}", id(&series));
        let series = succeeded(club.call("anna", get(&path)).await);
        assert_eq!(series["skipped"][0]["code"], "amount_exceeded", "{change}: {series}");
    }
}

#[tokio::test]
async fn a_waiver_gives_a_credit_when_the_code_came_after_the_closing() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.plan("anna", &[room_hours(0, None)]).await;
    club.book("anna", &club.room, "03-09", (9, 13)).await;
    let waived = club.book("anna", &club.room, "03-10", (9, 10)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    succeeded(club.try_price("MORE", json!({"amount": "20", "from": "2026-03"})).await);
    club.change("plans/anna", json!({"allowances": [room_hours(0, Some("MORE"))]})).await;
    club.waive(&waived).await;

    assert_eq!(club.totals("2026-04").await["anna"], -2_000);
}

#[tokio::test]
async fn a_teams_closed_hours_are_corrected_when_only_their_price_changes() {
    let club = Club::with_price_list(&["anna"]).await;
    let boardroom = club.add_boardroom().await;
    club.set_desk(&boardroom, json!({"charge_percent": 100})).await;
    let guild = json!({"name": "Guild", "allowances": [room_hours(0, None)]});
    succeeded(club.admin_post("teams", &guild).await);
    club.set("anna", json!({"team": "Guild"})).await;
    let booking = club.book("anna", &club.room, "03-09", (9, 11)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    succeeded(club.correct(&booking, json!({"desk": boardroom})).await);

    assert_eq!(club.owed("04").await, ["Guild 60.00"]);
}

#[tokio::test]
async fn closed_hours_are_corrected_when_they_count_the_same_and_cost_more() {
    let club = Club::with_price_list(&["anna"]).await;
    let boardroom = club.add_boardroom().await;
    club.set_desk(&club.room, json!({"code": "BOARD"})).await;
    let booking = club.book("anna", &boardroom, "03-09", (9, 10)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let two_hours =
        json!({"desk": club.room, "starts_at": local("03-09", 9), "ends_at": local("03-09", 11)});
    succeeded(club.correct(&booking, two_hours).await);

    assert_eq!(club.owed("04").await, ["anna 50.00"]);
}

#[tokio::test]
async fn an_open_month_that_is_anonymous_takes_late_codes_and_corrections() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.plan("anna", &[room_hours(0, None)]).await;
    club.book("anna", &club.room, "03-02", (9, 13)).await;
    club.change("settings", json!({"anonymize_after_days": 32})).await;
    club.go_to("04-06", 9).await;

    club.price("MORE", "20").await;
    club.change("plans/anna", json!({"allowances": [room_hours(0, Some("MORE"))]})).await;
    assert_eq!(club.owed("03").await, ["anna 80.00"]);

    succeeded(club.try_price("MORE", json!({"amount": "10", "from": "2026-03"})).await);
    assert_eq!(club.owed("03").await, ["anna 40.00"]);
}

#[tokio::test]
async fn extras_stay_with_a_member_who_hands_a_series_over() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[]).await;
    club.price("LUNCH", "18").await;
    let weekly = json!({"every": "week", "until": "2026-03-17"});
    let series = succeeded(club.request("anna", "bookings/series", "03-10", weekly).await);
    club.sell(json!({"code": "LUNCH", "booking": series["bookings"][0]["id"], "quantity": 6}))
        .await;

    let handover = patch(&format!("/api/v1/bookings/series/{}", id(&series)));
    succeeded(club.call("anna", handover.json(&json!({"user": email("boris")}))).await);

    assert_eq!(club.owed("03").await, ["anna 108.00"]);
}

#[tokio::test]
async fn a_far_last_day_does_not_outlast_the_account() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Resident", None).await;
    club.set("anna", json!({"plan_until": "2027-12-31"})).await;
    club.go_to("03-10", 9).await;

    let erasure = delete(&format!("/api/v1/admin/users/{}", email("anna")));
    club.app.succeeds(erasure.token(OPERATOR)).await;

    let totals: Vec<i64> = club.totals("2026-03").await.into_values().collect();
    assert_eq!(totals, [10_000]);
    assert_eq!(club.owed("04").await, [""; 0]);
}

#[tokio::test]
async fn new_terms_for_next_month_spend_no_pass_in_this_one() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Lite", Some("Acme")).await;
    club.book("anna", &club.room, "03-20", (9, 15)).await;
    club.pass("anna", hours(2, "room")).await;

    let ending = json!({"until": "2026-04-10", "end_members": false, "cancel_bookings": false});
    succeeded(club.admin_post("teams/Acme/end", &ending).await);

    assert_eq!(club.balances("anna", "03").await, "plan 0/0, team 4/4+2, pass 0/2");
}

#[tokio::test]
async fn a_restored_booking_takes_another_pass_if_its_own_is_spent() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[hours(0, "room")]).await;
    club.pass("anna", hours(2, "room")).await;
    let restored = club.book("anna", &club.room, "03-09", (9, 11)).await;
    club.cancel("anna", &restored).await;
    club.book("anna", &club.room, "03-10", (9, 11)).await;
    club.pass("anna", hours(2, "room")).await;

    succeeded(club.call("anna", post(&format!("/api/v1/bookings/{restored}/restore"))).await);

    assert_eq!(club.balances("anna", "03").await, "plan 0/0, pass 2/2, pass 2/2");
}
