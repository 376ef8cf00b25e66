//! Staff agree an amount in one field of their forms.

use super::{amounts_of, does_not_say, on_tuesday, priced_club, room_sheet, says};
use crate::api::club::email;
use crate::pages::calendar::browser;

const FIELD: &str = "agreed_amount";

#[tokio::test]
async fn staff_book_for_an_amount_that_they_type() {
    let club = priced_club().await;
    let mut desk = browser(&club, "desk").await;
    let path = "/admin/spaces/berlin/book";
    let sheet = desk.open(&format!("{path}?{}", on_tuesday(&club.room, 9, 11))).await;

    let form = sheet.form(path).fill("user", &email("boris")).fill(FIELD, "12,50");
    let quoted = desk.submit(&form).await;
    says(&quoted, "€12.50 (agreed)");

    assert_eq!(desk.submit(&quoted.form(path)).await.status, 303);
    assert_eq!(amounts_of(&club, "boris").await, ["12.50"]);
}

#[tokio::test]
async fn a_change_has_the_field_filled_in() {
    let club = priced_club().await;
    let booking = club.agree("15").await;
    let mut desk = browser(&club, "desk").await;
    let action = format!("/bookings/{booking}/move");

    let form = desk.open(&format!("/bookings/{booking}/edit")).await.form(&action);
    assert_eq!(form.value(FIELD), "15.00");
    assert_eq!(desk.submit(&form.fill("ends_at", "12:00")).await.status, 303);
    assert_eq!(amounts_of(&club, "anna").await, ["15.00"]);

    // Anna's plan includes these hours.
    let form = desk.open(&format!("/bookings/{booking}/edit")).await.form(&action);
    assert_eq!(desk.submit(&form.fill(FIELD, "")).await.status, 303);
    assert_eq!(amounts_of(&club, "anna").await, ["0.00"]);
}

#[tokio::test]
async fn a_member_has_no_field_and_is_told_to_ask() {
    let club = priced_club().await;
    let booking = club.agree("15").await;
    let mut anna = browser(&club, "anna").await;
    does_not_say(&anna.open(&room_sheet(&club, 14, 15)).await, "Agreed amount");
    says(&anna.open(&format!("/bookings/{booking}")).await, "€15.00 (agreed)");
    says(&anna.open("/membership").await, "€15.00 (agreed)");

    let sheet = anna.open(&format!("/bookings/{booking}/edit")).await;
    let form = sheet.form(&format!("/bookings/{booking}/move")).fill("ends_at", "12:00");
    says(&anna.submit(&form).await, "ask the staff");
}

#[tokio::test]
async fn a_past_booking_gets_an_amount_on_a_page_of_its_own() {
    let club = priced_club().await;
    let booking = club.book("boris", &club.room, "03-03", (9, 11)).await;
    club.go_to("03-04", 9).await;
    let mut desk = browser(&club, "desk").await;
    let path = format!("/admin/bookings/{booking}/amount");

    for (typed, amount) in [("10", "10.00"), ("", "40.00")] {
        let form = desk.open(&path).await.form(&path).fill(FIELD, typed);
        assert_eq!(desk.submit(&form).await.status, 303);
        assert_eq!(club.booking("boris", &booking).await["amount"], amount);
    }
}

#[tokio::test]
async fn a_correction_asks_for_the_amount_again() {
    let club = priced_club().await;
    let booking = club.agree("15").await;
    club.go_to("03-04", 9).await;
    let mut desk = browser(&club, "desk").await;
    let path = format!("/admin/bookings/{booking}/correct");

    let form = desk.open(&path).await.form(&path);
    assert_eq!(form.value(FIELD), "15.00");
    assert_eq!(desk.submit(&form.fill("ends_at", "12:00").fill(FIELD, "22")).await.status, 303);
    assert_eq!(club.booking("anna", &booking).await["amount"], "22.00");
}
