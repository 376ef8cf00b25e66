//! The owner types standard rates on the page "Plans and prices".

use mesto_booking::values::format::NEWEST;
use serde_json::json;

use super::{
    PLANS, ROOM_RATE, assert_says, in_euros, owner_of, page_of_room, priced_lines, set_rate,
};
use crate::api::club::Club;
use crate::pages::{admin::admin, review::undo_of};

#[tokio::test]
async fn a_typed_rate_is_charged() {
    let club = in_euros().await;
    let mut owner = set_rate(&club, "room", "20").await;
    assert_says(&owner.open(PLANS).await.words(), "Rooms cost €20 an hour.");

    club.book("anna", &club.room, "03-10", (9, 11)).await;
    assert_eq!(priced_lines(&club, "03").await, ["anna ROOM-HOUR 2 20.00"]);
}

#[tokio::test]
async fn the_first_rate_asks_for_the_currency() {
    let club = Club::new(&[]).await;
    let mut owner = admin(&club.app).await;
    let form = owner.open(PLANS).await.form_with(ROOM_RATE, "currency");
    owner.save(&form.fill("amount", "£1,200").fill("currency", "gbp")).await;

    let page = owner.open(PLANS).await;
    assert_says(&page.words(), "Rooms cost £1,200 an hour.");
    assert!(!page.text.contains("name=\"currency\""));
}

#[tokio::test]
async fn an_unclear_rate_saves_nothing() {
    let club = Club::new(&[]).await;
    let mut owner = admin(&club.app).await;
    let form = owner.open(PLANS).await.form(ROOM_RATE);
    let refused = owner.submit(&form.fill("amount", "1,234").fill("currency", "EUR")).await;

    assert_says(&refused.words(), "thousands or decimals");
    assert_eq!(refused.form(ROOM_RATE).value("amount"), "1,234");
    let settings = club.read("invoicing").await;
    assert_eq!([&settings["rates"], &settings["currency"]], [&json!([]), &json!(null)]);
}

#[tokio::test]
async fn a_new_rate_spares_what_is_booked() {
    let club = in_euros().await;
    set_rate(&club, "room", "20").await;
    club.book("anna", &club.room, "03-10", (9, 11)).await;
    set_rate(&club, "room", "25").await;
    club.book("anna", &club.room, "03-11", (9, 10)).await;

    let wanted = ["anna ROOM-HOUR 2 20.00", "anna ROOM-HOUR 1 25.00"];
    assert_eq!(priced_lines(&club, "03").await, wanted);
}

#[tokio::test]
async fn a_blank_amount_removes_only_its_rate() {
    let club = in_euros().await;
    set_rate(&club, "desk", "25").await;
    set_rate(&club, "room", "20").await;
    let mut owner = set_rate(&club, "room", "").await;

    let words = owner.open(PLANS).await.words();
    assert_says(&words, "Rooms: no standard rate.");
    assert_says(&words, "Desks cost €25 a day.");
}

#[tokio::test]
async fn a_kind_leaves_a_shared_rate() {
    let club = in_euros().await;
    club.price("HOUR", "5").await;
    club.change("invoicing", json!({"rates": [{"unit": "hours", "code": "HOUR"}]})).await;

    let mut owner = set_rate(&club, "room", "20").await;
    let words = owner.open(PLANS).await.words();
    assert_says(&words, "Rooms cost €20 an hour.");
    assert_says(&words, "Desks cost €5 an hour.");
}

#[tokio::test]
async fn a_rate_can_be_undone() {
    let club = in_euros().await;
    let mut owner = owner_of(&club).await;
    let form = owner.open(PLANS).await.form(ROOM_RATE);
    let saved = owner.save(&form.fill("amount", "20")).await;

    let undo = undo_of(&mut owner, &saved).await;
    owner.submit(&undo).await;
    assert_says(&owner.open(PLANS).await.words(), "Rooms: no standard rate.");
}

#[tokio::test]
async fn the_pages_say_who_pays_a_rooms_price() {
    let club = in_euros().await;
    let mut owner = owner_of(&club).await;
    let room = page_of_room(&club);
    let form = owner.open(&room).await.form(&format!("{room}/price"));
    owner.save(&form.fill("price", "50")).await;
    assert_says(&owner.open(&room).await.words(), "members beyond the hours of their plan");
    assert_says(&owner.open(PLANS).await.words(), "R costs €50 an hour. Only outside customers");

    set_rate(&club, "room", "20").await;
    assert_says(&owner.open(&room).await.words(), "and so do members");
    assert_says(&owner.open(PLANS).await.words(), "€20 an hour. R costs €50 an hour.");
}

#[tokio::test]
async fn an_upgraded_cluster_names_the_first_month_of_its_rates() {
    let club = Club::in_format(11, &["anna"]).await;
    club.app.replica.set_format(NEWEST);
    club.change("invoicing", json!({"currency": "EUR"})).await;
    admin(&club.app).await;

    let mut owner = set_rate(&club, "room", "20").await;
    assert_says(&owner.open(PLANS).await.words(), "Standard rates count from Apr 2026.");
}

#[tokio::test]
async fn a_currency_must_exist() {
    let club = Club::new(&[]).await;
    let rates = json!([{"unit": "hours", "code": "HOUR"}]);
    for currency in ["YEN", "EUO"] {
        let change = json!({"currency": currency, "rates": rates});
        let refused = club.admin_patch("invoicing", &change).await;
        assert_eq!(refused.body["errors"][0]["pointer"], "/currency", "{currency}");
    }
    assert_eq!(club.read("invoicing").await["rates"], json!([]));
}
