//! An outside customer is matched, corrected, merged and erased, and is invoiced once.

use serde_json::{Value, json};

use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{OPERATOR, Response, delete, get, patch, post, put};
use crate::api::meetings::path;
use crate::pages::browser::Browser;

/// Books the room, which costs 20 an hour, from 9:00 to 11:00.
async fn rent(club: &Club, date: &str, name: &str, address: Option<&str>) -> Value {
    let guest = json!({"name": name, "email": address.map(email)});
    club.meeting("desk", (date, 9, 11), json!({"guest": guest, "without_host": true})).await
}

fn customer_path(booking: &Value) -> String {
    format!("customers/{}", booking["customer"].as_str().expect("a customer"))
}

async fn merge(club: &Club, booking: &Value, into: &Value) -> Response {
    let body = json!({"into": into["customer"]});
    club.admin_post(&format!("{}/merge", customer_path(booking)), &body).await
}

async fn found(club: &Club, typed: &str) -> Vec<Value> {
    let page = club.read(&format!("customers?q={typed}")).await;
    page["items"].as_array().expect("items").iter().map(|it| it["name"].clone()).collect()
}

#[tokio::test]
async fn the_address_finds_the_customer_and_never_renames_her() {
    let club = Club::with_price_list(&[]).await;
    rent(&club, "03-03", "Karin Vogt", Some("karin")).await;
    let second = rent(&club, "03-04", "K. Vogt", Some("karin")).await;
    rent(&club, "03-05", "karin  vogt", None).await;

    assert_eq!(second["guest"]["name"], "K. Vogt");
    assert_eq!(club.invoices("03").await, ["Karin Vogt ROOM 6 20.00"]);
}

#[tokio::test]
async fn namesakes_with_two_addresses_are_two_customers_and_so_is_one_that_staff_ask_for() {
    let club = Club::with_price_list(&[]).await;
    let first = rent(&club, "03-03", "Karin Vogt", Some("karin")).await;
    let namesake = rent(&club, "03-04", "Karin Vogt", Some("vogt")).await;
    assert_ne!(first["customer"], namesake["customer"]);

    let guest = json!({"name": "Jan Vogt", "email": email("karin")});
    let body = json!({"guest": guest, "without_host": true, "customer": "new"});
    let husband = club.meeting("desk", ("03-05", 9, 11), body).await;
    assert_ne!(husband["customer"], first["customer"]);

    // At the shared address, the name now decides.
    let again = rent(&club, "03-09", "Jan Vogt", Some("karin")).await;
    assert_eq!(again["customer"], husband["customer"]);
}

#[tokio::test]
async fn a_search_finds_the_beginnings_of_names_and_addresses() {
    let club = Club::with_price_list(&["anna"]).await;
    rent(&club, "03-03", "Karin Vogt", Some("yoga")).await;
    rent(&club, "03-04", "Lingua School", None).await;

    assert_eq!(found(&club, "vo").await, ["Karin Vogt"]);
    assert_eq!(found(&club, "YOGA").await, ["Karin Vogt"]);
    assert_eq!(found(&club, "").await, ["Karin Vogt", "Lingua School"]);
    club.call("anna", get("/api/v1/admin/customers")).await.is_problem(403, "forbidden");
}

#[tokio::test]
async fn a_corrected_booking_moves_to_the_right_invoice_with_its_extras() {
    let club = Club::with_price_list(&[]).await;
    club.price("TEA", "5").await;
    let known = rent(&club, "03-03", "Karin Vogt", Some("karin")).await;
    let slip = rent(&club, "03-04", "Karen Voigt", Some("karni")).await;
    club.sell(json!({"code": "TEA", "booking": slip["id"]})).await;

    let correction = json!({"guest": {"name": "Karin Vogt", "email": email("karin")}});
    let corrected = succeeded(club.call("desk", patch(&path(&slip, "")).json(&correction)).await);

    assert_eq!(corrected["customer"], known["customer"]);
    assert_eq!(club.invoices("03").await, ["Karin Vogt ROOM 4 20.00", "Karin Vogt TEA 1 5.00"]);
    assert!(!club.stores("Voigt"));
}

#[tokio::test]
async fn a_booking_that_changed_month_and_payer_is_paid_once_when_it_moves_back() {
    let club = Club::with_price_list(&[]).await;
    rent(&club, "03-03", "Ole Berg", Some("ole")).await;
    let booking = rent(&club, "03-31", "Ole Berg", Some("ole")).await;

    for change in [
        json!({"starts_at": local("04-01", 9), "ends_at": local("04-01", 11)}),
        json!({"guest": {"name": "Karin Vogt", "email": email("karin")}}),
        json!({"starts_at": local("03-31", 9), "ends_at": local("03-31", 11)}),
    ] {
        succeeded(club.call("desk", patch(&path(&booking, "")).json(&change)).await);
    }

    let mut invoices = club.invoices("03").await;
    invoices.sort();
    assert_eq!(invoices, ["Karin Vogt ROOM 2 20.00", "Ole Berg ROOM 2 20.00"]);
    assert!(club.invoices("04").await.is_empty());
}

#[tokio::test]
async fn a_merge_joins_the_open_months_and_leaves_a_closed_one() {
    let club = Club::with_price_list(&[]).await;
    let kept = rent(&club, "03-03", "Karin Vogt", Some("karin")).await;
    let other = rent(&club, "03-04", "Vogt Yoga", Some("yoga")).await;
    rent(&club, "04-07", "Karin Vogt", Some("karin")).await;
    rent(&club, "04-08", "Vogt Yoga", Some("yoga")).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
    let closed = club.file("invoices?month=2026-03").await;

    succeeded(merge(&club, &other, &kept).await);

    assert_eq!(club.file("invoices?month=2026-03").await, closed);
    assert_eq!(club.invoices("04").await, ["Karin Vogt ROOM 4 20.00"]);
    assert_eq!(found(&club, "vogt").await, ["Karin Vogt"]);
    let next = rent(&club, "04-09", "Vogt Yoga", Some("yoga")).await;
    assert_eq!(next["customer"], kept["customer"]);

    merge(&club, &kept, &other).await.is_problem(404, "not_found");
    assert!(merge(&club, &kept, &kept).await.status.is_client_error());
}

#[tokio::test]
async fn a_booking_of_a_closed_month_stays_on_its_invoice() {
    let club = Club::with_price_list(&[]).await;
    let known = rent(&club, "03-03", "Karin Vogt", Some("karin")).await;
    let other = rent(&club, "03-04", "Ole Berg", Some("ole")).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
    let closed = club.file("invoices?month=2026-03").await;

    let change = json!({"customer": known["customer"]});
    let refused = club.call("desk", patch(&path(&other, "")).json(&change)).await;
    refused.is_problem(409, "month_closed");
    club.change(&customer_path(&other), json!({"name": "Ole Bergh"})).await;
    assert_eq!(club.file("invoices?month=2026-03").await, closed);
}

#[tokio::test]
async fn erasure_cancels_what_is_to_come_and_keeps_what_is_owed() {
    let club = Club::with_price_list(&[]).await;
    let past = rent(&club, "03-03", "Karin Vogt", Some("karin")).await;
    let upcoming = rent(&club, "03-20", "Karin Vogt", Some("karin")).await;
    club.go_to("03-10", 9).await;

    let address = format!("/api/v1/admin/{}", customer_path(&past));
    club.app.succeeds(delete(&address).token(OPERATOR)).await;

    let upcoming = succeeded(club.call("desk", get(&path(&upcoming, ""))).await);
    assert_eq!(upcoming["status"], "cancelled");
    assert!(!upcoming.to_string().contains("Karin"));
    assert!(found(&club, "karin").await.is_empty());
    assert_eq!(club.invoices("03").await, ["Karin Vogt ROOM 2 20.00"]);

    let returned = rent(&club, "03-21", "Karin Vogt", Some("karin")).await;
    assert_ne!(returned["customer"], past["customer"]);
}

#[tokio::test]
async fn a_member_cannot_correct_a_guest_or_choose_a_customer() {
    let club = Club::with_price_list(&["anna"]).await;
    let booking = rent(&club, "03-03", "Karin Vogt", Some("karin")).await;

    let correction = json!({"guest": {"email": email("anna")}});
    let response = club.call("anna", patch(&path(&booking, "")).json(&correction)).await;
    assert!(response.status.is_client_error());

    let own = json!({
        "desk": club.room, "starts_at": local("03-04", 9), "customer": booking["customer"],
    });
    let response = club.call("anna", post("/api/v1/bookings").json(&own)).await;
    response.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn a_customer_from_before_the_upgrade_is_found_by_address() {
    let club = Club::in_format(11, &[]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    let old = rent(&club, "03-03", "Karin Vogt", Some("karin")).await;

    club.app.replica.set_format(12);
    let new = rent(&club, "03-04", "K. Vogt", Some("karin")).await;
    assert_eq!(new["customer"], old["customer"]);
}

#[tokio::test]
async fn the_pages_correct_and_merge_without_scripts() {
    let club = Club::with_price_list(&["olga"]).await;
    club.set("olga", json!({"role": "admin"})).await;
    rent(&club, "03-03", "Karin Vogt", Some("karin")).await;
    let other = rent(&club, "03-04", "<b>K.</b> Vogt", Some("yoga")).await;
    let mut olga = Browser::signed_in_as(&club.app, &email("olga")).await;

    let list = olga.open("/admin/customers?q=vogt").await;
    assert!(list.text.contains("&lt;b&gt;K.") && !list.text.contains("<b>K."));

    let action = format!("/admin/bookings/{}/guest", other["id"].as_str().expect("a text"));
    let form = olga.open(&action).await.form(&action);
    let refused = olga.submit(&form.clone().fill("guest/email", "no address")).await;
    assert_eq!(refused.form(&action).value("guest/email"), "no address");
    olga.submit(&form.fill("guest/name", "Kaja Vogt")).await;
    assert_eq!(found(&club, "vogt").await, ["Karin Vogt", "Kaja Vogt"]);

    let action = format!("/admin/{}/merge", customer_path(&other));
    let form = olga.open(&action).await.form_with(&action, "into");
    let merged = olga.submit(&form).await;
    assert!(olga.follow(&merged).await.text.contains("The customers are merged."));
    assert_eq!(club.invoices("03").await, ["Karin Vogt ROOM 4 20.00"]);
}

#[tokio::test]
async fn a_paused_member_is_told_that_and_not_that_the_plan_lacks_the_desk() {
    let club = Club::with_price_list(&["anna"]).await;
    club.set("anna", json!({"plan": "Flex"})).await;
    let pause = json!({"from": "2026-03-09", "until": "2026-03-20"});
    succeeded(club.admin_post(&format!("users/{}/membership/pause", email("anna")), &pause).await);

    let body = json!({"desk": club.desk, "starts_at": local("03-10", 9)});
    let refused = club.call("anna", post("/api/v1/bookings").json(&body)).await;
    refused.is_problem(409, "not_in_plan");
    assert_eq!(refused.body["no_membership"], true);

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let plan = anna.open("/spaces/berlin?date=2026-03-10").await;
    assert!(plan.text.contains("Your membership is paused or has ended"));
}

async fn correct(club: &Club, booking: &Value, guest: Value) -> Value {
    succeeded(club.call("desk", patch(&path(booking, "")).json(&json!({"guest": guest}))).await)
}

#[tokio::test]
async fn a_corrected_typo_keeps_the_customer_whom_staff_chose() {
    let club = Club::with_price_list(&[]).await;
    let school = rent(&club, "03-03", "Lingua School", Some("school")).await;

    for (date, typed, address, customer, right) in [
        ("03-04", "Tom Techer", "tom", school["customer"].clone(), "Tom Teacher"),
        ("03-05", "Parents Clb", "school", json!("new"), "Parents Club"),
    ] {
        let guest = json!({"name": typed, "email": email(address)});
        let body = json!({"guest": guest, "without_host": true, "customer": customer});
        let booking = club.meeting("desk", (date, 9, 11), body).await;
        correct(&club, &booking, json!({"name": right})).await;
    }

    let wanted = ["Lingua School ROOM 4 20.00", "Parents Club ROOM 2 20.00"];
    assert_eq!(club.invoices("03").await, wanted);
}

#[tokio::test]
async fn a_mistyped_first_address_is_corrected_in_her_record_too() {
    let club = Club::with_price_list(&[]).await;
    rent(&club, "03-03", "Karin Vogt", None).await;
    let second = rent(&club, "03-04", "Karin Vogt", Some("karni")).await;

    correct(&club, &second, json!({"email": email("karin")})).await;

    assert_eq!(club.invoices("03").await, ["Karin Vogt ROOM 4 20.00"]);
    assert_eq!(club.read(&customer_path(&second)).await["email"], email("karin"));
}

#[tokio::test]
async fn a_front_desk_does_not_reach_the_customer_of_another_space() {
    let club = Club::with_price_list(&[]).await;
    let known = rent(&club, "03-03", "Zed Corp", None).await;
    let mut space = club.read("spaces/berlin/export").await;
    space["slug"] = "potsdam".into();
    let room = json!({"label": "R", "kind": "room", "x": 300, "y": 300});
    space["halls"] =
        json!([{"name": "Hall", "plan": {"width": 600, "height": 600}, "desks": [room]}]);
    let call = put("/api/v1/admin/spaces/potsdam").token(OPERATOR).json(&space);
    let space = club.app.succeeds(call).await;
    club.app.front_desk(&email("other"), "potsdam").await;

    let mut body = json!({
        "desk": space["halls"][0]["desks"][0]["id"], "starts_at": local("03-04", 9),
        "guest": {"name": "Zed Corp", "email": email("zed")}, "without_host": true,
        "customer": known["customer"],
    });
    club.call("other", post("/api/v1/bookings").json(&body)).await.is_problem(404, "not_found");

    body["customer"] = Value::Null;
    let namesake = succeeded(club.call("other", post("/api/v1/bookings").json(&body)).await);
    assert_ne!(namesake["customer"], known["customer"]);
    assert!(club.read(&customer_path(&known)).await["email"].is_null());
}

#[tokio::test]
async fn the_latest_booking_is_not_the_one_that_was_entered_last() {
    let club = Club::with_price_list(&[]).await;
    rent(&club, "03-20", "Karin Vogt", Some("karin")).await;
    let earlier = rent(&club, "03-04", "Karin Vogt", Some("karin")).await;
    assert_eq!(club.read(&customer_path(&earlier)).await["last_booking"], "2026-03-20");
}

#[tokio::test]
async fn no_address_of_a_merged_customer_finds_her_after_erasure() {
    let club = Club::with_price_list(&[]).await;
    let kept = rent(&club, "03-03", "Karin Vogt", Some("karin")).await;
    let other = rent(&club, "03-04", "Vogt Yoga", Some("yoga")).await;
    succeeded(merge(&club, &other, &kept).await);

    let address = format!("/api/v1/admin/{}", customer_path(&kept));
    club.app.succeeds(delete(&address).token(OPERATOR)).await;

    let returned = rent(&club, "03-05", "Vogt Yoga", Some("yoga")).await;
    assert!(![&kept, &other].map(|old| &old["customer"]).contains(&&returned["customer"]));
}
