//! Before a priced booking is cancelled, its page says what is owed afterwards.

use serde_json::json;

use super::{amounts_of, customers_page, does_not_say, priced_club, says};
use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::post;
use crate::pages::{calendar::browser, later_dates::weekly_meeting};

#[tokio::test]
async fn a_member_is_asked_first() {
    let club = priced_club().await;
    let id = club.book("boris", &club.room, "03-03", (9, 11)).await;
    let action = format!("/bookings/{id}/cancel");
    let mut boris = browser(&club, "boris").await;
    let form = boris.open("/bookings").await.form(&action);

    let asked = boris.submit(&form).await;
    says(&asked, "Owed after cancelling: €0.00 net (€40.00 less than now).");
    assert_eq!(amounts_of(&club, "boris").await, ["40.00"]);

    assert_eq!(boris.submit(&asked.form(&action)).await.status, 303);
    assert!(club.active("boris").await.is_empty());
    assert_eq!(boris.submit(&asked.form(&action)).await.status, 303, "sent again");
}

#[tokio::test]
async fn included_hours_that_come_back_lower_another_amount() {
    let club = priced_club().await;
    let included = club.book("anna", &club.room, "03-03", (9, 13)).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    let action = format!("/bookings/{included}/cancel");
    let mut anna = browser(&club, "anna").await;
    let form = anna.open("/bookings").await.form(&action);

    let asked = anna.submit(&form).await;
    says(&asked, "€0.00 net (€20.00 less than now)");
    anna.submit(&asked.form(&action)).await;
    assert_eq!(amounts_of(&club, "anna").await, ["0.00"]);
}

#[tokio::test]
async fn an_amount_that_has_changed_is_shown_again() {
    let club = priced_club().await;
    let id = club.book("boris", &club.room, "03-03", (9, 11)).await;
    let action = format!("/bookings/{id}/cancel");
    let mut boris = browser(&club, "boris").await;
    let form = boris.open("/bookings").await.form(&action);
    let asked = boris.submit(&form).await;

    club.price("LUNCH", "9").await;
    club.sell(json!({"code": "LUNCH", "quantity": 2, "booking": id})).await;
    says(&boris.submit(&asked.form(&action)).await, "€0.00 net (€58.00 less than now)");
    assert_eq!(club.active("boris").await.len(), 1);
}

#[tokio::test]
async fn what_costs_nothing_is_cancelled_at_once() {
    for club in [priced_club().await, Club::new(&["anna"]).await] {
        let id = club.book("anna", &club.room, "03-03", (9, 11)).await;
        let mut anna = browser(&club, "anna").await;
        let form = anna.open("/bookings").await.form(&format!("/bookings/{id}/cancel"));

        assert_eq!(anna.submit(&form).await.status, 303);
        assert!(club.active("anna").await.is_empty());
    }
}

#[tokio::test]
async fn a_series_names_the_amount_of_the_dates_that_go() {
    let club = priced_club().await;
    club.book("anna", &club.room, "03-04", (9, 13)).await;
    let series = weekly_meeting(&club).await;
    let action = format!("{series}/cancel");
    let mut anna = browser(&club, "anna").await;
    let holiday = anna.open(&series).await.form_with(&action, "until");

    let asked = anna.submit(&holiday.fill("from", "2026-03-09").fill("until", "2026-03-20")).await;
    says(&asked, "Owed after cancelling: €0.00 net (€40.00 less than now).");

    anna.submit(&asked.form(&action)).await;
    assert_eq!(amounts_of(&club, "anna").await, ["0.00", "20.00"]);
}

#[tokio::test]
async fn a_group_names_the_organisers_amount() {
    let club = priced_club().await;
    let seats = [json!({"desk": club.desk, "email": email("boris")})];
    let body =
        json!({"starts_at": local("03-03", 9), "ends_at": local("03-03", 11), "seats": seats});
    let group = succeeded(club.call("boris", post("/api/v1/bookings/group").json(&body)).await);
    let path = format!("/groups/{}", group["id"].as_str().expect("an id"));
    let action = format!("{path}/cancel");
    let mut boris = browser(&club, "boris").await;
    let form = boris.open(&path).await.form(&action);

    let asked = boris.submit(&form).await;
    says(&asked, "€0.00 net (€25.00 less than now)");
    boris.submit(&asked.form(&action)).await;
    assert!(club.active("boris").await.is_empty());
}

#[tokio::test]
async fn staff_see_what_the_member_owes_afterwards() {
    let club = priced_club().await;
    let id = club.book("boris", &club.room, "03-03", (9, 11)).await;

    let asked = browser(&club, "desk").await.open(&format!("/admin/bookings/{id}/cancel")).await;
    says(&asked, "Owed after cancelling: €0.00 net (€40.00 less than now).");
}

#[tokio::test]
async fn a_customer_reads_the_deadline_and_its_cost() {
    let club = priced_club().await;
    club.rules(json!({"cancel_notice_minutes": 1440})).await;
    club.walk_in("clara", "03-05", (10, 12)).await;
    let (mut clara, path) = customers_page(&club, "clara").await;

    let page = clara.open(&path).await;
    says(&page, "You can cancel until Wed, 4 Mar, 10:00. After that, €40.00 net is owed.");
    says(&page, "Owed after cancelling: €0.00 net (€40.00 less than now).");

    club.go_to("03-04", 11).await;
    let page = clara.open(&path).await;
    says(&page, "The cancellation deadline was Wed, 4 Mar, 10:00.");
    does_not_say(&page, "after cancelling");
}

#[tokio::test]
async fn a_customer_of_a_space_without_prices_reads_only_the_deadline() {
    let club = Club::with_front_desk(&[]).await;
    club.walk_in("clara", "03-05", (10, 12)).await;
    let (mut clara, path) = customers_page(&club, "clara").await;

    let page = clara.open(&path).await;
    says(&page, "You can cancel until Thu, 5 Mar, 10:00.");
    does_not_say(&page, "owed");
}
