//! A priced booking that is dragged in the calendar shows its amount before it moves.

use super::{amounts_of, priced_club, says};
use crate::api::club::Club;
use crate::api::fixture::Response;
use crate::pages::{browser::Browser, calendar::browser};

/// Drags a booking of the room to these hours of 3 March, and returns the page that follows.
async fn drag(browser: &mut Browser<'_>, id: &str, (from, to): (u8, u8)) -> Response {
    let action = format!("/bookings/{id}/move");
    let mut form = browser.open(&format!("/bookings/{id}/edit")).await.form(&action);
    form.fields.retain(|(name, _)| ["form", "key", "version", "desk"].contains(&name.as_str()));

    let form = form
        .fill("dragged", "resize")
        .fill("back", "/spaces/berlin/calendar?date=2026-03-03")
        .fill("local_start", &format!("2026-03-03T{from}:00"))
        .fill("local_end", &format!("2026-03-03T{to}:00"));
    let sent = browser.submit(&form).await;
    browser.follow(&sent).await
}

async fn start_of(club: &Club, name: &str, id: &str) -> String {
    club.booking(name, id).await["starts_at"].as_str().expect("a time")[11..16].to_owned()
}

#[tokio::test]
async fn the_amount_comes_first_whether_it_rises_stays_or_falls() {
    for (until, shown, charged) in [
        (17, "€60.00 net (€20.00 more than now).", "60.00"),
        (16, "€40.00 net (the same as now).", "40.00"),
        (15, "€20.00 net (€20.00 less than now).", "20.00"),
    ] {
        let club = priced_club().await;
        let id = club.book("boris", &club.room, "03-03", (9, 11)).await;
        let mut boris = browser(&club, "boris").await;

        let sheet = drag(&mut boris, &id, (14, until)).await;
        says(&sheet, shown);
        assert_eq!(start_of(&club, "boris", &id).await, "09:00");

        boris.submit(&sheet.form(&format!("/bookings/{id}/move"))).await;
        assert_eq!(start_of(&club, "boris", &id).await, "14:00");
        assert_eq!(amounts_of(&club, "boris").await, [charged]);
    }
}

#[tokio::test]
async fn staff_see_the_amount_of_a_customer() {
    let club = priced_club().await;
    let id = club.walk_in("clara", "03-03", (9, 11)).await;

    let sheet = drag(&mut browser(&club, "desk").await, &id, (14, 16)).await;
    says(&sheet, "€40.00 net (the same as now).");
}

#[tokio::test]
async fn included_time_moves_at_once() {
    let club = priced_club().await;
    let id = club.book("anna", &club.room, "03-03", (9, 11)).await;

    drag(&mut browser(&club, "anna").await, &id, (14, 16)).await;
    assert_eq!(start_of(&club, "anna", &id).await, "14:00");
}
