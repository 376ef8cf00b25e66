//! Deadlines are shown before the button, and a button that would be refused is not.

use serde_json::json;

use crate::{
    api::club::{Club, email, local, succeeded},
    pages::browser::Browser,
};

#[tokio::test]
async fn a_cancellation_deadline_is_said_before_booking_and_cancel_goes_with_it() {
    let club = Club::new(&["anna"]).await;
    let check_in = json!({"opens_minutes_before": 30, "release_minutes_after": 15});
    club.rules(json!({"cancel_notice_minutes": 3 * 1440, "check_in": check_in})).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    for (date, before, after, can_cancel) in [
        ("03-04", "be able to cancel or move this booking", "The cancellation deadline was", false),
        (
            "03-10",
            "You can cancel or change a booking up to",
            "You can cancel or change it until",
            true,
        ),
    ] {
        let time =
            format!("desk={}&starts_at={}&ends_at={}", club.desk, local(date, 9), local(date, 10));
        for form in ["again", "together", "book"] {
            let page = browser.open(&format!("/spaces/berlin/{form}?{time}")).await.text;
            assert!(page.contains(before) && page.contains("Check in within 15"), "{form}: {page}");
        }
        let form = browser.open(&format!("/spaces/berlin/book?{time}")).await.form("/bookings");
        let booked = browser.submit(&form).await;
        let cancel = booked.header("location").replace("?done=booked", "/cancel");
        let page = browser.follow(&booked).await;
        assert!(page.text.contains(after), "{}", page.text);
        for page in [page, browser.open("/bookings").await] {
            assert_eq!(page.forms(&cancel).len(), usize::from(can_cancel));
        }
    }
    let any = browser.open("/spaces/berlin").await.form("/spaces/berlin/any-desk");
    assert!(browser.submit(&any).await.header("location").starts_with("/spaces/berlin/book?"));
}

#[tokio::test]
async fn a_cancellation_tells_of_the_desk_from_the_waitlist_and_offers_no_undo_then() {
    let club = Club::new(&["anna", "boris"]).await;
    let other = club.add_desks(1).await.remove(0);
    let first = club.book("boris", &club.desk, "03-10", (9, 12)).await;
    club.wait("anna", &club.desk, "03-10", false).await;
    let own = club.book("anna", &other, "03-10", (9, 12)).await;
    club.cancel("boris", &first).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let cancel = browser.open("/bookings").await.form(&format!("/bookings/{own}/cancel"));
    let cancelled = browser.submit(&cancel).await;
    let page = browser.follow(&cancelled).await;
    assert!(
        page.text.contains("Booking cancelled") && page.text.contains("so D is now booked for you"),
        "{}",
        page.text
    );
    assert!(page.forms(&format!("/bookings/{own}/undo")).is_empty());
}

#[tokio::test]
async fn extending_is_offered_only_where_it_would_work() {
    let club = Club::new(&["anna", "boris"]).await;
    let other = club.add_desks(1).await.remove(0);
    let own = club.book("anna", &club.desk, "03-03", (9, 10)).await;
    let next = club.book("boris", &club.desk, "03-03", (10, 11)).await;
    club.rules(json!({"cancel_notice_minutes": 3 * 1440})).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let plan = browser
        .open(&format!("/spaces/berlin?date=2026-03-03&from=09:00&to=10:00&moving={own}"))
        .await;
    let offered = plan.links("/spaces/berlin/book");
    assert!(!offered.is_empty() && offered.iter().all(|it| !it.contains(&other)), "{offered:?}");

    club.go_to("03-03", 9).await;
    let page = format!("/bookings/{own}");
    assert!(!browser.open(&page).await.text.contains("Extend to"));
    let freeing =
        json!({"space": "berlin", "starts_at": local("03-03", 10), "ends_at": local("03-03", 11)});
    assert_eq!(
        succeeded(club.admin_post("bookings/cancel", &freeing).await)["cancelled"],
        1,
        "{next}"
    );
    assert!(browser.open(&page).await.text.contains("Extend to"));
}

#[tokio::test]
async fn an_end_that_the_clocks_skip_is_the_end_of_the_gap() {
    let club = Club::new(&["anna"]).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let plan = browser.open("/spaces/berlin?date=2026-03-29&from=01:00&to=02:00").await;
    let link = plan.links("/spaces/berlin/book").remove(0);
    let form = browser.open(&link).await.form("/bookings");
    assert_eq!([form.value("starts_at"), form.value("ends_at")], ["01:00", "03:00"]);

    browser.submit(&form).await;
    let booked = club.active("anna").await.remove(0);
    assert_eq!(
        [&booked["starts_at"], &booked["ends_at"]],
        ["2026-03-29T01:00:00+01:00", "2026-03-29T03:00:00+02:00"]
    );
}
