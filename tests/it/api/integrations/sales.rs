//! Accounting lists and follows sales and prices.

use serde_json::{Value, json};

use super::each;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, delete, get, patch, put};

async fn with_prices() -> Club {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.price("COFFEE", "3").await;
    club
}

fn coffee(name: &str, date: &str) -> Value {
    json!({"code": "COFFEE", "user": email(name), "date": format!("2026-{date}")})
}

#[tokio::test]
async fn a_bookings_list_has_only_its_own_sales() {
    let club = with_prices().await;
    let booking = club.book("anna", &club.room, "03-10", (9, 10)).await;
    club.sell(coffee("anna", "03-10")).await;
    let own = club.sell(json!({"code": "COFFEE", "booking": booking})).await;

    assert_eq!(each(&club.read(&format!("sales?booking={booking}")).await, "id"), [own]);
}

#[tokio::test]
async fn a_bookings_list_keeps_what_was_sold_before_the_upgrade() {
    let club = Club::in_format(11, &["anna"]).await;
    let booking = club.book("anna", &club.room, "03-10", (9, 10)).await;
    club.sell(coffee("anna", "03-11")).await;
    let old = club.sell(json!({"code": "COFFEE", "booking": booking})).await;
    let list = format!("sales?booking={booking}");
    assert_eq!(each(&club.read(&list).await, "id"), [old.as_str()]);

    club.app.replica.set_format(12);
    let new = club.sell(json!({"code": "COFFEE", "booking": booking})).await;
    assert_eq!(each(&club.read(&list).await, "id"), [old, new]);
}

#[tokio::test]
async fn a_months_list_has_that_months_price() {
    let club = Club::new(&["anna"]).await;
    club.price("LOCKER", "10").await;
    let dearer = json!({"amount": "25", "from": "2026-05"});
    club.app.succeeds(put("/api/v1/admin/prices/LOCKER").token(OPERATOR).json(&dearer)).await;
    club.sell(json!({"code": "LOCKER", "user": email("anna"), "from": "2026-03-02"})).await;

    assert_eq!(each(&club.read("sales?month=2026-04").await, "amount"), ["10.00"]);
    assert_eq!(each(&club.read("sales?month=2026-05").await, "amount"), ["25.00"]);
}

#[tokio::test]
async fn an_erased_members_sales_are_still_listed() {
    let club = with_prices().await;
    let sale = club.sell(coffee("anna", "03-02")).await;
    let anna = club.id_of("anna").await;
    let anna = anna.as_str().expect("an id");
    club.app.succeeds(delete(&format!("/api/v1/admin/users/{anna}")).token(OPERATOR)).await;

    assert_eq!(each(&club.read(&format!("sales?user={anna}")).await, "id"), [sale]);
}

#[tokio::test]
async fn the_log_does_not_tie_a_payer_to_a_booking_that_becomes_anonymous() {
    let club = with_prices().await;
    club.change("settings", json!({"anonymize_after_days": 32})).await;
    let booking = club.book("anna", &club.room, "03-10", (9, 10)).await;
    let sale = club.sell(json!({"code": "COFFEE", "booking": booking})).await;

    club.go_to("05-20", 9).await;
    assert!(club.read(&format!("sales/{sale}")).await["booking"].is_null());
    assert_eq!(each(&club.read("audit?kind=extra_saved").await, "kind").len(), 1);
}

#[tokio::test]
async fn all_sales_are_listed_in_pages_and_by_month() {
    let club = with_prices().await;
    let march = club.sell(coffee("anna", "03-10")).await;
    let april = club.sell(coffee("boris", "04-10")).await;
    let monthly =
        club.sell(json!({"code": "COFFEE", "user": email("anna"), "from": "2026-04-20"})).await;

    let first = club.read("sales?limit=2").await;
    assert_eq!(each(&first, "id"), [&*march, &*april]);
    let cursor = first["next_cursor"].as_str().expect("a cursor");
    let last = club.read(&format!("sales?limit=2&cursor={cursor}")).await;
    assert_eq!((each(&last, "id"), &last["next_cursor"]), (vec![monthly.clone()], &Value::Null));

    assert_eq!(each(&club.read("sales?month=2026-03").await, "id"), [&*march]);
    assert_eq!(each(&club.read("sales?month=2026-04").await, "id"), [&*april, &*monthly]);
    let of_anna = club.read(&format!("sales?month=2026-05&user={}", email("anna"))).await;
    assert_eq!(each(&of_anna, "id"), [monthly]);
    assert_eq!(club.read(&format!("sales/{march}")).await, first["items"][0]);
}

#[tokio::test]
async fn the_front_desk_reads_no_credit_and_no_list_of_all_sales() {
    let club = with_prices().await;
    club.change("settings", json!({"front_desk_sees_members": true})).await;
    let sold = club.sell(coffee("anna", "03-10")).await;
    let credit = json!({"user": email("anna"), "unit_amount": "-30", "description": "Noise"});
    let credit = club.sell(credit).await;

    let read = async |path: &str| club.call("desk", get(&format!("/api/v1/admin/{path}"))).await;
    let seen = succeeded(read(&format!("sales/{sold}")).await);
    assert_eq!((&seen["has_price"], seen.get("amount")), (&json!(true), None));
    read(&format!("sales/{credit}")).await.is_problem(404, "not_found");
    read("sales").await.is_problem(403, "forbidden");
}

#[tokio::test]
async fn a_mistyped_code_shows_that_it_has_no_price() {
    let club = with_prices().await;
    for (code, has_price) in [("COFFEE", true), ("COFEE", false)] {
        let sale = club.admin_post("sales", &json!({"code": code, "user": email("anna")})).await;
        assert_eq!(sale.body["has_price"], has_price, "{code}");
    }
}

#[tokio::test]
async fn a_members_export_has_their_sales_of_any_year() {
    let club = with_prices().await;
    let own = club.sell(coffee("anna", "03-02")).await;
    club.sell(coffee("boris", "03-02")).await;
    club.app.clock.advance_ms(800 * 86_400_000);

    let export = succeeded(club.call("anna", get("/api/v1/me/export")).await);
    assert_eq!(export["sales"].as_array().map(Vec::len), Some(1));
    assert_eq!(
        (&export["sales"][0]["id"], &export["sales"][0]["amount"]),
        (&json!(own), &json!("3.00"))
    );
}

#[tokio::test]
async fn one_sale_too_many_is_a_limit() {
    let club = with_prices().await;
    let booking = club.book("anna", &club.room, "03-10", (9, 10)).await;
    let sale = json!({"code": "COFFEE", "booking": booking});
    for _ in 0..200 {
        club.sell(sale.clone()).await;
    }

    let refused = club.admin_post("sales", &sale).await;
    refused.is_problem(409, "full");
    assert_eq!(refused.body["max"], 200);
}

#[tokio::test]
async fn a_far_date_is_blamed_on_its_own_field() {
    let club = with_prices().await;
    let sale = json!({"code": "COFFEE", "user": email("anna"), "date": "2027-03-04"});
    let error = club.admin_post("sales", &sale).await.body["errors"][0].take();
    assert_eq!(error["pointer"], "/date");
    assert!(error["detail"].as_str().is_some_and(|it| it.contains("a year from today")), "{error}");

    let price = put("/api/v1/admin/prices/TEA").json(&json!({"amount": "2", "from": "2062-03"}));
    let settings =
        patch("/api/v1/admin/invoicing").json(&json!({"due_days": 7, "from": "2062-03"}));
    for call in [price, settings] {
        let refused = club.app.send(call.token(OPERATOR)).await;
        assert_eq!(refused.body["errors"][0]["pointer"], "/from", "{refused:?}");
    }
}

#[tokio::test]
async fn a_retried_price_gets_its_first_body() {
    let club = with_prices().await;
    club.go_to("05-02", 9).await;
    let call = || {
        put("/api/v1/admin/prices/TEA").token(OPERATOR).key("once").json(&json!({"amount": "2"}))
    };
    let first = club.app.succeeds(call()).await;

    succeeded(club.try_price("TEA", json!({"amount": "4", "description": "Green"})).await);
    assert_eq!(club.app.succeeds(call()).await, first);
}

#[tokio::test]
async fn the_event_of_a_price_names_its_code() {
    let club = with_prices().await;
    let from = each(&club.read("prices").await, "from").concat();
    let removal = delete(&format!("/api/v1/admin/prices/COFFEE/{from}"));
    club.app.succeeds(removal.token(OPERATOR)).await;

    let records = club.read("audit?kind=price_changed&order=oldest").await;
    let what = |number: usize| &records["items"][number]["what"];
    assert_eq!((&what(0)["code"], &what(0)["amount"]), (&json!("COFFEE"), &json!("3.00")));
    assert_eq!((&what(1)["code"], &what(1)["amount"]), (&json!("COFFEE"), &Value::Null));
}
