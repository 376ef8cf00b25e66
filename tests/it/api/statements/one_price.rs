//! One price for members, guests and outside customers: who shares a day, and which price it has.

use mesto_booking::values::format::NEWEST;
use serde_json::{Value, json};

use super::price_list::room_hours;
use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{patch, post};
use crate::api::memberships::id;

const MORNING: (i64, i64) = (9, 12);
const AFTERNOON: (i64, i64) = (13, 17);
const WHOLE_DAY: (i64, i64) = (9, 17);

/// Rooms cost 20 an hour, and desks 25 a day. Returns three desks.
async fn sell_desk_days(club: &Club) -> Vec<String> {
    club.price("ROOM", "20").await;
    club.price("DESK", "25").await;
    let rates = json!([
        {"kinds": ["room"], "unit": "hours", "code": "ROOM"},
        {"kinds": ["desk"], "unit": "days", "code": "DESK"},
    ]);
    club.change("invoicing", json!({"currency": "EUR", "rates": rates})).await;
    club.edit_space(|space| space["rules"]["guests_per_member"] = 5.into()).await;
    club.add_desks(3).await
}

async fn book_for_karin(club: &Club, desk: &str, hours: (i64, i64)) -> Value {
    let guest = json!({"without_host": true, "guest": {"name": "Karin", "email": email("karin")}});
    succeeded(club.staff_books(desk, "03-09", hours, guest).await)
}

async fn book_for_guest(club: &Club, name: &str, desk: &str, (from, to): (i64, i64)) -> Value {
    let body = json!({
        "desk": desk,
        "starts_at": local("03-09", from),
        "ends_at": local("03-09", to),
        "guest": {"name": name},
    });
    succeeded(club.call("anna", post("/api/v1/bookings").json(&body)).await)
}

#[tokio::test]
async fn a_customer_pays_for_each_desk_that_she_has_at_one_time() {
    let club = Club::with_front_desk(&[]).await;

    for desk in sell_desk_days(&club).await {
        assert_eq!(book_for_karin(&club, &desk, WHOLE_DAY).await["amount"], "25.00");
    }

    assert_eq!(club.owed("03").await, ["Karin 75.00"]);
}

#[tokio::test]
async fn a_customer_who_returns_in_the_afternoon_pays_one_day() {
    let club = Club::with_front_desk(&[]).await;
    let desks = sell_desk_days(&club).await;

    book_for_karin(&club, &desks[0], MORNING).await;
    book_for_karin(&club, &desks[0], AFTERNOON).await;

    assert_eq!(club.owed("03").await, ["Karin 25.00"]);
}

#[tokio::test]
async fn two_guests_who_come_one_after_the_other_pay_two_days() {
    let club = Club::with_front_desk(&["anna"]).await;
    let desks = sell_desk_days(&club).await;

    book_for_guest(&club, "Gil", &desks[0], MORNING).await;
    book_for_guest(&club, "Hal", &desks[1], AFTERNOON).await;

    assert_eq!(club.owed("03").await, ["anna 50.00"]);
}

#[tokio::test]
async fn a_guest_who_returns_in_the_afternoon_pays_one_day() {
    let club = Club::with_front_desk(&["anna"]).await;
    let desks = sell_desk_days(&club).await;

    book_for_guest(&club, "Gil", &desks[0], MORNING).await;
    book_for_guest(&club, "gil", &desks[1], AFTERNOON).await;

    assert_eq!(club.owed("03").await, ["anna 25.00"]);
}

#[tokio::test]
async fn a_day_keeps_its_price_when_its_first_booking_is_cancelled() {
    let club = Club::with_front_desk(&["anna"]).await;
    let desks = sell_desk_days(&club).await;
    let morning = club.book("anna", &desks[0], "03-09", MORNING).await;
    club.price("DESK", "40").await;
    let afternoon = club.book("anna", &desks[0], "03-09", AFTERNOON).await;

    club.cancel("anna", &morning).await;
    assert_eq!(club.owed("03").await, ["anna 25.00"]);

    // On another date it has the price of its own time.
    succeeded(club.try_move("anna", &afternoon, "03-10", AFTERNOON).await);
    assert_eq!(club.owed("03").await, ["anna 40.00"]);
}

#[tokio::test]
async fn a_customers_day_keeps_its_price_when_its_first_booking_is_cancelled() {
    let club = Club::with_front_desk(&[]).await;
    let desks = sell_desk_days(&club).await;
    let morning = book_for_karin(&club, &desks[0], MORNING).await;
    club.price("DESK", "40").await;
    book_for_karin(&club, &desks[0], AFTERNOON).await;

    club.cancel("desk", id(&morning)).await;

    assert_eq!(club.owed("03").await, ["Karin 25.00"]);
}

#[tokio::test]
async fn time_beyond_an_allowance_has_the_rooms_price_without_a_standard_rate() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.set_desk(&club.room, json!({"code": "BIG"})).await;
    club.price("BIG", "20").await;
    club.plan("anna", &[room_hours(1, None)]).await;

    club.book("anna", &club.room, "03-09", (9, 12)).await;
    // Nothing limits his rooms, so they stay free.
    club.book("boris", &club.room, "03-10", (9, 12)).await;

    assert_eq!(club.owed("03").await, ["anna 40.00"]);
}

#[tokio::test]
async fn an_upgrade_raises_no_amount_of_an_earlier_booking() {
    let club = Club::in_format(12, &["anna"]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    let desks = sell_desk_days(&club).await;
    let boardroom = club.add_boardroom().await;

    // Format 12 charges 25 for the two guests, 25 for Karin, and 40 for the boardroom.
    book_for_guest(&club, "Gil", &desks[0], MORNING).await;
    book_for_guest(&club, "Hal", &desks[0], AFTERNOON).await;
    book_for_karin(&club, &desks[1], WHOLE_DAY).await;
    book_for_karin(&club, &desks[2], WHOLE_DAY).await;
    club.set_desk(&boardroom, json!({"charge_percent": 100})).await;
    let meeting = club.book("anna", &club.room, "03-10", (9, 11)).await;
    let change = patch(&format!("/api/v1/bookings/{meeting}")).json(&json!({"desk": boardroom}));
    succeeded(club.call("anna", change).await);
    assert_eq!(club.owed("03").await, ["Karin 25.00", "anna 65.00"]);

    club.app.replica.set_format(NEWEST);
    club.set("anna", json!({"note": "The upgrade has made her a stranger"})).await;
    club.set("anna", json!({"admitted": true})).await;
    club.book("anna", &club.room, "03-11", (9, 10)).await;

    assert_eq!(club.owed("03").await, ["Karin 25.00", "anna 85.00"]);
}

#[tokio::test]
async fn a_later_booking_shares_a_day_of_a_pass_and_leaves_the_plans_hours() {
    let club = Club::with_price_list(&["anna"]).await;
    club.plan("anna", &[room_hours(2, None)]).await;
    club.pass("anna", json!({"unit": "days", "amount": 1, "kinds": ["room"]})).await;
    club.book("anna", &club.room, "03-10", (9, 16)).await;
    club.book("anna", &club.room, "03-10", (17, 18)).await;

    let next_day = club.book("anna", &club.room, "03-11", (9, 11)).await;

    assert_eq!(club.booking("anna", &next_day).await["amount"], "0.00");
}

#[tokio::test]
async fn a_guest_with_a_desk_and_a_room_at_once_pays_one_day() {
    let club = Club::with_front_desk(&["anna"]).await;
    let desks = sell_desk_days(&club).await;
    club.change("invoicing", json!({"rates": [{"unit": "days", "code": "DESK"}]})).await;

    book_for_guest(&club, "Gil", &desks[0], WHOLE_DAY).await;
    book_for_guest(&club, "Gil", &club.room, (10, 11)).await;

    assert_eq!(club.owed("03").await, ["anna 25.00"]);
}

#[tokio::test]
async fn the_extras_of_a_series_date_go_to_whoever_staff_say_has_used_it() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    club.price("LUNCH", "12").await;
    let weekly = json!({"every": "week", "until": "2026-03-16"});
    let series = succeeded(club.request("anna", "bookings/series", "03-09", weekly).await);
    let first = id(&series["bookings"][0]);
    club.sell(json!({"code": "LUNCH", "quantity": 4, "booking": first})).await;
    club.go_to("03-10", 9).await;

    succeeded(club.correct(first, json!({"user": club.id_of("boris").await})).await);

    assert_eq!(club.owed("03").await, ["anna 40.00", "boris 88.00"]);
}
