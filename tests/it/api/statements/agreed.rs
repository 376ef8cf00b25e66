//! An amount that staff agree for a booking replaces its price.
//!
//! The plans and prices are those of [`Club::with_price_list`]: a room costs 20 an hour.

use serde_json::{Value, json};

use super::{cells, price_list::room_hours};
use crate::api::club::{Club, email, hours, local, succeeded};
use crate::api::fixture::{Response, get, patch, post};
use crate::api::memberships::id;

const CLUB_OF: [&str; 2] = ["anna", "boris"];

impl Club {
    /// The front desk books the room for Anna on 3 March, from 9:00 to 11:00. Returns the id.
    pub(crate) async fn agree(&self, amount: &str) -> String {
        let body = json!({"user": email("anna"), "agreed_amount": amount});
        id(&succeeded(self.staff_books(&self.room, "03-03", (9, 11), body).await)).to_owned()
    }

    /// The front desk books the room for Anna every week, for 15 a date.
    async fn agree_series(&self, mut body: Value) -> String {
        body["user"] = email("anna").into();
        body["every"] = "week".into();
        body["agreed_amount"] = "15".into();
        let series = succeeded(self.request("desk", "bookings/series", "03-03", body).await);
        format!("/api/v1/bookings/series/{}", id(&series))
    }

    async fn amounts_in(&self, series: &str) -> Vec<Value> {
        let series = succeeded(self.call("desk", get(series)).await);
        let dates = series["bookings"].as_array().expect("bookings");
        dates.iter().map(|date| date["amount"].clone()).collect()
    }

    async fn post_to(&self, name: &str, booking: &str, action: &str) -> Response {
        self.call(name, post(&format!("/api/v1/bookings/{booking}/{action}"))).await
    }
}

fn until_noon(mut body: Value) -> Value {
    body["ends_at"] = local("03-03", 12).into();
    body
}

#[tokio::test]
async fn it_replaces_the_price_for_a_member_a_guest_and_a_customer() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let karin = json!({"name": "Karin"});
    for (hour, mut body, amount) in [
        (9, json!({"user": email("anna")}), "15.00"),
        (11, json!({"user": email("boris"), "guest": {"name": "Gil"}}), "7.50"),
        (13, json!({"without_host": true, "guest": karin}), "100.00"),
        (15, json!({"user": email("anna")}), "0.00"),
    ] {
        body["agreed_amount"] = amount.into();
        let booked = succeeded(club.staff_books(&club.room, "03-03", (hour, hour + 2), body).await);
        assert_eq!([&booked["amount"], &booked["agreed_amount"]], [amount; 2]);
    }

    assert_eq!(club.owed("03").await, ["Karin 100.00", "anna 15.00", "boris 7.50"]);
    assert_eq!(
        club.read("audit?kind=amount_agreed").await["items"].as_array().map(Vec::len),
        Some(4)
    );
}

#[tokio::test]
async fn it_spends_no_allowance_and_is_not_refused_for_one() {
    let club = Club::with_price_list(&CLUB_OF).await;
    club.plan("anna", &[hours(1, "room")]).await;

    club.agree("15").await;

    let included = club.book("anna", &club.room, "03-04", (9, 10)).await;
    assert_eq!(club.booking("anna", &included).await["amount"], "0.00");
    assert_eq!(club.owed("03").await, ["anna 15.00"]);
}

#[tokio::test]
async fn only_staff_name_it() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let free = json!({"agreed_amount": "0"});
    club.request("anna", "bookings", "03-04", free.clone()).await.is_problem(403, "forbidden");
    let series = json!({"agreed_amount": "0", "every": "week", "until": "2026-03-11"});
    club.request("anna", "bookings/series", "03-04", series).await.is_problem(403, "forbidden");

    let path = format!("/api/v1/bookings/{}", club.agree("50").await);
    for body in [free.clone(), until_noon(free), json!({"agreed_amount": null})] {
        club.call("anna", patch(&path).json(&body)).await.is_problem(403, "forbidden");
    }
    assert_eq!(club.owed("03").await, ["anna 50.00"]);
}

#[tokio::test]
async fn an_amount_that_no_invoice_could_have_is_refused() {
    let club = Club::with_price_list(&CLUB_OF).await;
    for (amount, code) in [
        ("-1", "price_out_of_range"),
        ("1000000001", "price_out_of_range"),
        ("1.005", "too_many_decimals"),
        ("ten", "not_an_amount"),
    ] {
        let refused =
            club.request("desk", "bookings", "03-03", json!({"agreed_amount": amount})).await;
        assert_eq!(refused.body["errors"][0]["code"], code, "{amount}");
    }

    let club = Club::with_front_desk(&[]).await;
    let refused = club.request("desk", "bookings", "03-03", json!({"agreed_amount": "5"})).await;
    assert_eq!(refused.body["errors"][0]["code"], "month_without_prices");
}

#[tokio::test]
async fn a_dry_run_quotes_it_for_each_interval() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let time = |date| json!({"starts_at": local(date, 9), "ends_at": local(date, 11)});
    for mut body in [json!({"user": email("anna")}), json!({"without_host": true})] {
        body["desk"] = club.room.clone().into();
        body["intervals"] = json!([time("03-03"), time("03-04")]);
        body["agreed_amount"] = "15".into();
        let checked = club.call("desk", post("/api/v1/bookings/check").json(&body)).await;
        assert_eq!(succeeded(checked)["amount"], "30.00", "{body}");
    }
}

#[tokio::test]
async fn another_time_asks_for_it_again() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let booking = club.agree("15").await;

    club.try_move("anna", &booking, "03-03", (9, 17)).await.is_problem(409, "has_agreed_amount");
    club.correct(&booking, until_noon(json!({}))).await.is_problem(409, "has_agreed_amount");
    succeeded(club.correct(&booking, json!({"title": "Workshop"})).await);

    let moved = succeeded(club.correct(&booking, until_noon(json!({"agreed_amount": "25"}))).await);
    assert_eq!(moved["amount"], "25.00");

    let usual = json!({"ends_at": local("03-03", 13), "agreed_amount": null});
    let moved = succeeded(club.correct(&booking, usual).await);
    assert_eq!([&moved["amount"], &moved["agreed_amount"]], [&json!("80.00"), &Value::Null]);
}

#[tokio::test]
async fn an_undo_and_a_restore_bring_it_back() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let booking = club.agree("15").await;

    succeeded(club.correct(&booking, until_noon(json!({"agreed_amount": null}))).await);
    succeeded(club.post_to("desk", &booking, "undo").await);
    assert_eq!(club.owed("03").await, ["anna 15.00"]);

    club.cancel("anna", &booking).await;
    assert!(club.owed("03").await.is_empty());
    succeeded(club.post_to("anna", &booking, "restore").await);
    assert_eq!(club.owed("03").await, ["anna 15.00"]);
}

#[tokio::test]
async fn leaving_early_keeps_it() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let booking = club.agree("35").await;
    club.go_to("03-03", 9).await;

    succeeded(club.post_to("anna", &booking, "end").await);

    assert_eq!(club.owed("03").await, ["anna 35.00"]);
}

#[tokio::test]
async fn a_running_booking_that_changes_rooms_pays_it_once() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let board = club.add_boardroom().await;
    let booking = club.agree("35").await;
    club.go_to("03-03", 10).await;

    succeeded(club.correct(&booking, json!({"desk": board, "agreed_amount": "45"})).await);

    assert_eq!(club.owed("03").await, ["anna 45.00"]);
}

#[tokio::test]
async fn a_declined_change_returns_to_the_amount_of_its_place() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let booking = club.book("anna", &club.room, "03-03", (9, 11)).await;
    club.set_desk(&club.room, json!({"approval": true})).await;
    succeeded(club.try_move("anna", &booking, "03-03", (9, 17)).await);
    succeeded(club.correct(&booking, json!({"agreed_amount": "100"})).await);

    succeeded(club.post_to("desk", &booking, "decline").await);

    assert_eq!(club.owed("03").await, ["anna 40.00"]);
}

#[tokio::test]
async fn a_past_booking_gets_it_until_its_month_is_closed() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let booking = club.book("anna", &club.room, "03-03", (9, 11)).await;
    club.go_to("04-02", 9).await;

    for (amount, owed) in [(json!("10"), "anna 10.00"), (Value::Null, "anna 40.00")] {
        succeeded(club.correct(&booking, json!({"agreed_amount": amount})).await);
        assert_eq!(club.owed("03").await, [owed]);
    }

    succeeded(club.close("03").await);
    club.correct(&booking, json!({"agreed_amount": "10"})).await.is_problem(409, "month_closed");
}

#[tokio::test]
async fn a_closed_month_is_corrected_by_the_difference() {
    let club = Club::with_price_list(&CLUB_OF).await;
    let booking = club.agree("15").await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    club.correct(&booking, until_noon(json!({}))).await.is_problem(409, "has_agreed_amount");
    succeeded(club.correct(&booking, until_noon(json!({"agreed_amount": "15"}))).await);
    assert!(club.owed("04").await.is_empty());

    let longer = json!({"ends_at": local("03-03", 13), "agreed_amount": "25"});
    succeeded(club.correct(&booking, longer).await);
    assert_eq!([club.owed("03").await, club.owed("04").await], [["anna 15.00"], ["anna 10.00"]]);

    club.waive(&booking).await;
    assert_eq!(club.owed("04").await, ["anna -15.00"]);
}

#[tokio::test]
async fn a_series_has_it_on_each_date_also_on_later_ones() {
    let club = Club::with_price_list(&CLUB_OF).await;
    club.edit_space(|space| space["rules"]["days_ahead"] = 10.into()).await;
    let series = club.agree_series(json!({"rolling": true})).await;

    club.go_to("03-09", 9).await;
    while club.app.service.roll_series().await {}

    assert_eq!(club.amounts_in(&series).await, ["15.00"; 3]);
}

#[tokio::test]
async fn a_series_asks_for_it_again_and_only_staff_extend_or_hand_it_over() {
    let club = Club::with_price_list(&CLUB_OF).await;
    succeeded(club.admin_post("teams", &json!({"name": "Friends"})).await);
    for name in CLUB_OF {
        club.set(name, json!({"team": "Friends"})).await;
    }
    let series = club.agree_series(json!({"until": "2026-03-10"})).await;
    let change = async |name, body: Value| club.call(name, patch(&series).json(&body)).await;

    change("desk", json!({"end_time": "12:00"})).await.is_problem(409, "has_agreed_amount");
    change("anna", json!({"agreed_amount": "0"})).await.is_problem(403, "forbidden");
    change("anna", json!({"until": "2026-03-17"})).await.is_problem(409, "has_agreed_amount");
    change("anna", json!({"user": email("boris")})).await.is_problem(409, "has_agreed_amount");
    succeeded(change("anna", json!({"title": "Workshop"})).await);

    succeeded(change("desk", json!({"from": "2026-03-10", "agreed_amount": "25"})).await);
    succeeded(change("desk", json!({"until": "2026-03-17"})).await);
    assert_eq!(club.amounts_in(&series).await, ["15.00", "25.00", "25.00"]);

    succeeded(change("desk", json!({"user": email("boris")})).await);
    assert_eq!(club.owed("03").await, ["boris 65.00"]);
}

#[tokio::test]
async fn every_file_counts_it_in_bookings() {
    let club = Club::with_price_list(&CLUB_OF).await;
    club.plan("anna", &[room_hours(1, None)]).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    club.agree("15").await;

    let invoices = club.file("invoices?month=2026-03").await;
    assert_eq!(cells(&invoices, &["Quantity", "UnitAmount"]), ["1 15.00"]);
    assert!(cells(&invoices, &["Description"])[0].ends_with(" · agreed"), "{invoices}");

    for name in ["statement", "charges"] {
        let file = club.file(&format!("{name}?month=2026-03")).await;
        let rows = cells(&file, &["quantity", "unit", "note"]);
        assert!(rows.contains(&"1 bookings agreed".to_owned()), "{file}");
        assert!(cells(&file, &["used", "unit"]).contains(&"1 hours".to_owned()), "{file}");
    }
}

#[tokio::test]
async fn the_email_says_that_it_was_agreed() {
    let club = Club::with_price_list(&CLUB_OF).await;
    club.emails().await;

    club.agree("15").await;

    let text = club.emails().await.remove(0).text;
    assert!(text.contains("€15.00 net (agreed)"), "{text}");
}

#[tokio::test]
async fn it_is_owed_once_whatever_the_rooms_weight_and_the_number_of_dates() {
    for percent in [0, 200] {
        let club = Club::with_price_list(&CLUB_OF).await;
        club.open_daily("00:00", "24:00").await;
        club.set_desk(&club.room, json!({"charge_percent": percent})).await;

        let customer = json!({"without_host": true, "guest": {"name": "Karin"}});
        for (date, mut body) in [("03-31", json!({"user": email("anna")})), ("03-10", customer)] {
            body["agreed_amount"] = "15".into();
            body["override_rules"] = true.into();
            succeeded(club.staff_books(&club.room, date, (22, 26), body).await);
        }

        assert_eq!(club.owed("03").await, ["Karin 15.00", "anna 15.00"], "{percent}");
        assert!(club.owed("04").await.is_empty());
    }
}
