//! A new block names those in its way, and can be undone with the bookings that it cancels.

use super::{admin::admin, browser::Browser};
use crate::api::{club::Club, fixture::Response};

const PATH: &str = "/admin/spaces/berlin/blocks";

/// Blocks desks or a hall on 3 March. Returns the page that lists the bookings in the way, and the
/// one after they were cancelled.
async fn block(root: &mut Browser<'_>, (field, id): (&str, &str)) -> (Response, Response) {
    let form = root.open(PATH).await.form(PATH).fill(field, id);
    let form = form.fill("starts_at", "2026-03-03").fill("ends_at", "2026-03-03");
    let asked = root.submit(&form).await;
    let done = root.submit(&asked.form(PATH).fill(field, id).fill("cancel", "yes")).await;
    (asked, root.follow(&done).await)
}

async fn undo(club: &Club, root: &mut Browser<'_>, page: &Response) -> Response {
    let blocks = club.read("spaces/berlin/blocks").await;
    let id = blocks["items"][0]["id"].as_str().expect("a block");
    let undone = root.submit(&page.form_with(&format!("{PATH}/{id}/remove"), "restore")).await;
    root.follow(&undone).await
}

#[tokio::test]
async fn those_in_the_way_are_named() {
    let club = Club::new(&["anna"]).await;
    club.book("anna", &club.desk, "03-03", (9, 11)).await;

    let (asked, _) = block(&mut admin(&club.app).await, ("desks", &club.desk)).await;
    assert!(asked.words().contains("anna@example.com · "), "{}", asked.words());
}

#[tokio::test]
async fn undo_removes_a_block_and_restores_its_bookings() {
    let club = Club::new(&["anna"]).await;
    let id = club.book("anna", &club.desk, "03-03", (9, 11)).await;
    let hall = club.booking("anna", &id).await["hall"].as_str().expect("a hall").to_owned();
    let mut root = admin(&club.app).await;

    for places in [("desks", club.desk.as_str()), ("hall", &hall)] {
        let (_, page) = block(&mut root, places).await;
        assert_eq!(club.booking("anna", &id).await["status"], "cancelled");

        let page = undo(&club, &mut root, &page).await;
        assert!(page.words().contains("Bookings restored: 1."), "{}", page.words());
        assert_eq!(club.booking("anna", &id).await["status"], "active");
    }
}

#[tokio::test]
async fn undo_says_which_bookings_stay_cancelled() {
    let club = Club::new(&["anna"]).await;
    let other = club.add_desks(1).await.remove(0);
    club.book("anna", &club.desk, "03-03", (9, 11)).await;
    let mut root = admin(&club.app).await;
    let (_, page) = block(&mut root, ("desks", &club.desk)).await;
    club.book("anna", &other, "03-03", (9, 11)).await;

    let page = undo(&club, &mut root, &page).await;
    assert!(page.words().contains("stay cancelled: 1."), "{}", page.words());
}

#[tokio::test]
async fn undo_restores_a_priced_booking_before_the_waitlist_gets_its_room() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    let id = club.book("anna", &club.room, "03-03", (9, 12)).await;
    club.wait("boris", &club.room, "03-03", true).await;
    let mut root = admin(&club.app).await;
    let (_, page) = block(&mut root, ("desks", &club.room)).await;
    club.price("ROOM", "50").await;

    undo(&club, &mut root, &page).await;

    let booking = club.booking("anna", &id).await;
    assert_eq!([&booking["status"], &booking["amount"]], ["active", "60.00"]);
    assert!(club.active("boris").await.is_empty());
}

#[tokio::test]
async fn undo_restores_a_booking_that_newer_limits_would_refuse() {
    let club = Club::new(&["anna"]).await;
    let id = club.book("anna", &club.desk, "03-03", (9, 13)).await;
    club.rules(serde_json::json!({"longest_minutes": 120})).await;
    let mut root = admin(&club.app).await;
    let (_, page) = block(&mut root, ("desks", &club.desk)).await;

    undo(&club, &mut root, &page).await;
    assert_eq!(club.booking("anna", &id).await["status"], "active");
}
