//! The booking sheet shows the amount, and books for no more than that.

use serde_json::json;

use super::{BOOK, amounts_of, does_not_say, on_tuesday, priced_club, room_sheet, says};
use crate::api::club::{Club, email, hours, local, with_overage};
use crate::pages::calendar::browser;

#[tokio::test]
async fn the_sheet_books_for_the_amount_that_it_shows() {
    let club = priced_club().await;
    club.book("anna", &club.room, "03-04", (9, 11)).await;
    let mut anna = browser(&club, "anna").await;

    let page = anna.open(&room_sheet(&club, 14, 17)).await;
    says(&page, "2 h included · 1 h × €20.00");
    says(&page, "Book for €20.00");
    does_not_say(&page, "overage");

    assert_eq!(anna.submit(&page.form(BOOK)).await.status, 303);
    assert_eq!(amounts_of(&club, "anna").await, ["0.00", "20.00"]);
}

#[tokio::test]
async fn a_risen_price_brings_the_sheet_back_with_its_input() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;
    let form = boris.open(&room_sheet(&club, 9, 11)).await.form(BOOK).fill("title", "Workshop");
    club.price("ROOM", "25").await;

    let again = boris.submit(&form).await;
    says(&again, "Book for €50.00");
    assert_eq!(again.form(BOOK).value("title"), "Workshop");
    assert!(club.active("boris").await.is_empty());

    boris.submit(&again.form(BOOK)).await;
    assert_eq!(amounts_of(&club, "boris").await, ["50.00"]);
}

#[tokio::test]
async fn a_sheet_that_showed_included_time_books_nothing_that_costs() {
    let club = priced_club().await;
    let mut anna = browser(&club, "anna").await;
    let page = anna.open(&room_sheet(&club, 9, 11)).await;
    says(&page, "2 h included");
    club.book("anna", &club.room, "03-04", (9, 13)).await;

    says(&anna.submit(&page.form(BOOK)).await, "Book for €40.00");
    assert_eq!(amounts_of(&club, "anna").await, ["0.00"]);
}

#[tokio::test]
async fn an_amount_holds_only_for_the_time_that_it_was_shown_for() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;
    let form = boris.open(&room_sheet(&club, 9, 12)).await.form(BOOK);

    says(&boris.submit(&form.fill("ends_at", "10:00")).await, "Book for €20.00");
    assert!(club.active("boris").await.is_empty());
}

#[tokio::test]
async fn a_sheet_that_is_sent_twice_books_once() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;
    let form = boris.open(&room_sheet(&club, 9, 10)).await.form(BOOK);

    boris.submit(&form).await;
    club.price("ROOM", "25").await;
    assert_eq!(boris.submit(&form).await.status, 303);
    assert_eq!(amounts_of(&club, "boris").await, ["20.00"]);
}

#[tokio::test]
async fn the_choice_of_rooms_names_a_rooms_own_price() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;
    says(&boris.open(&room_sheet(&club, 9, 10)).await, "R · €20.00 an hour");

    club.price("BOARD", "50").await;
    club.set_desk(&club.room, json!({"code": "BOARD"})).await;
    let page = boris.open(&room_sheet(&club, 9, 10)).await;
    says(&page, "R · €50.00 an hour");
    says(&page, "Book for €50.00");
}

#[tokio::test]
async fn a_longer_booking_shows_what_it_adds() {
    let club = priced_club().await;
    let id = club.book("boris", &club.room, "03-03", (9, 10)).await;
    let action = format!("/bookings/{id}/move");
    let mut boris = browser(&club, "boris").await;
    let form = boris.open(&format!("/bookings/{id}/edit")).await.form(&action);

    let page = boris.submit(&form.fill("ends_at", "12:00").fill("apply", "yes")).await;
    says(&page, "€60.00 net (€40.00 more than now).");
    says(&page, "Save for €60.00 (€40.00 more than now)");
    boris.submit(&page.form(&action)).await;
    assert_eq!(amounts_of(&club, "boris").await, ["60.00"]);
}

#[tokio::test]
async fn a_guest_pays_the_rate_on_the_hosts_invoice() {
    let club = priced_club().await;
    club.rules(json!({"guests_per_member": 2})).await;
    let mut anna = browser(&club, "anna").await;

    let page = anna.open(&format!("/spaces/berlin/guest?{}", on_tuesday(&club.room, 9, 11))).await;
    says(&page, "2 h × €20.00 €40.00 net. It goes on your invoice.");
}

#[tokio::test]
async fn the_front_desk_quotes_a_customer_before_it_has_a_name() {
    let club = priced_club().await;
    let action = "/admin/spaces/berlin/book";
    let mut desk = browser(&club, "desk").await;

    let page =
        desk.open(&format!("{action}?for=customer&{}", on_tuesday(&club.room, 10, 12))).await;
    says(&page, "€40.00 net. It goes on the customer's invoice.");

    let booked = desk.submit(&page.form(action).fill("guest/name", "Clara")).await;
    assert_eq!(booked.status, 303, "{}", booked.words());
    assert!(club.invoices("03").await.contains(&"Clara ROOM 2 20.00".to_owned()));
}

#[tokio::test]
async fn staff_see_what_a_member_would_pay() {
    let club = priced_club().await;
    let action = "/admin/spaces/berlin/book";
    let mut desk = browser(&club, "desk").await;
    let form = desk.open(&format!("{action}?{}", on_tuesday(&club.room, 9, 14))).await.form(action);

    let page = desk.submit(&form.fill("user", &email("anna"))).await;
    says(&page, "4 h included · 1 h × €20.00");
    says(&page, "It goes on the member's invoice.");
    assert!(club.active("anna").await.is_empty());
}

#[tokio::test]
async fn a_teams_manager_sees_what_a_member_would_pay() {
    let club = priced_club().await;
    club.team(&["anna", "boris"], &[]).await;
    let action = "/spaces/berlin/for-team";
    let boris = club.id_of("boris").await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.open(&format!("{action}?{}", on_tuesday(&club.room, 9, 11))).await.form(action);

    let form = form.fill("user", boris.as_str().expect("an id")).fill("apply", "yes");
    says(&anna.submit(&form).await, "Book for €40.00");
}

#[tokio::test]
async fn book_anyway_shows_the_amount() {
    let club = priced_club().await;
    club.open_daily("09:00", "17:00").await;
    let action = "/admin/spaces/berlin/book";
    let mut desk = browser(&club, "desk").await;
    let form = desk.open(&format!("{action}?{}", on_tuesday(&club.room, 9, 10))).await.form(action);

    let form = form.fill("for", "customer").fill("override_rules", "yes").fill("apply", "yes");
    let form = form.fill("starts_at", "18:00").fill("ends_at", "21:00");
    says(&desk.submit(&form).await, "Book for €60.00");
}

#[tokio::test]
async fn the_waitlist_asks_for_the_most_that_it_may_spend() {
    let club = priced_club().await;
    club.book("anna", &club.room, "03-03", (9, 11)).await;
    let mut boris = browser(&club, "boris").await;
    let form = boris.open(&room_sheet(&club, 9, 11)).await.form(BOOK);

    let asked = boris.submit(&form.fill("wait", "yes")).await;
    says(&asked, "for up to €40.00");
    assert_eq!(boris.submit(&asked.form(BOOK).fill("wait", "yes")).await.status, 303);
    says(&boris.open("/waitlist").await, "at most €40.00 net");
}

#[tokio::test]
async fn a_form_without_an_amount_gets_a_page_that_shows_it() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;
    let mut form = boris.open(&room_sheet(&club, 9, 10)).await.form(BOOK);
    form.fields.retain(|(name, _)| ["form", "key", "desk"].contains(&name.as_str()));
    let form = form.fill("starts_at", &local("03-03", 9)).fill("ends_at", &local("03-03", 12));

    // The field with which earlier releases agreed to overage agrees to no amount.
    let asked = boris.submit(&form.fill("overage", "yes")).await;
    says(&asked, "Confirm for €60.00");
    assert!(club.active("boris").await.is_empty());

    boris.submit(&asked.form(BOOK)).await;
    assert_eq!(amounts_of(&club, "boris").await, ["60.00"]);
}

#[tokio::test]
async fn time_without_a_price_is_still_warned_of() {
    let club = Club::new(&["anna"]).await;
    club.price("LUNCH", "9").await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    let mut anna = browser(&club, "anna").await;

    let page = anna.open(&room_sheet(&club, 9, 11)).await;
    says(&page, "1 h in Mar 2026 is not included, and may be invoiced.");
    assert_eq!(anna.submit(&page.form(BOOK)).await.status, 303);
}

#[tokio::test]
async fn a_space_without_prices_shows_no_amount() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    let mut anna = browser(&club, "anna").await;

    for path in [&room_sheet(&club, 9, 11), "/membership"] {
        let page = anna.open(path).await;
        assert!(!page.text.contains("max_amount"), "{path}");
        does_not_say(&page, "0.00");
    }
}

#[tokio::test]
async fn a_cluster_from_before_amounts_keeps_its_warning() {
    let club = Club::in_format(11, &["anna"]).await;
    club.price("LUNCH", "9").await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    let mut anna = browser(&club, "anna").await;

    let page = anna.open(&room_sheet(&club, 9, 11)).await;
    says(&page, "1 h in Mar 2026 would be over the allowance");
    assert_eq!(anna.submit(&page.form(BOOK)).await.status, 303);
}

#[tokio::test]
async fn the_sheet_says_what_depends_on_a_waiting_change() {
    let club = priced_club().await;
    let morning = club.book("boris", &club.desk, "03-03", (9, 12)).await;
    club.rules(json!({"approval": true})).await;
    club.try_move("boris", &morning, "03-04", (9, 12)).await;
    club.rules(json!({"approval": false})).await;

    let afternoon = format!("/spaces/berlin/book?{}", on_tuesday(&club.desk, 13, 17));
    let sheet = browser(&club, "boris").await.open(&afternoon).await;

    says(&sheet, "Up to €25.00 more, once staff have decided on the change that waits.");
    says(&sheet, "for up to €25.00");
}

#[tokio::test]
async fn a_change_lists_no_price_that_its_booking_would_not_pay() {
    let club = priced_club().await;
    let booking = club.book("boris", &club.room, "03-03", (9, 11)).await;
    club.price("ROOM", "35").await;

    let sheet = browser(&club, "boris").await.open(&format!("/bookings/{booking}/edit")).await;

    says(&sheet, "Save");
    does_not_say(&sheet, "€35.00");
}

#[tokio::test]
async fn declining_a_change_names_the_booking_that_stays() {
    let club = priced_club().await;
    let booking = club.book("boris", &club.room, "03-03", (9, 11)).await;
    club.rules(json!({"approval": true})).await;
    club.try_move("boris", &booking, "03-04", (9, 12)).await;
    let mut desk = browser(&club, "desk").await;

    let queue = desk.open("/admin/requests").await;
    let sent = desk.submit(&queue.form(&format!("/admin/bookings/{booking}/decline"))).await;

    says(&desk.follow(&sent).await, "The change is declined. boris@example.com keeps R");
}
