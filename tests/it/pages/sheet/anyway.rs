//! The front desk's exceptions on the sheet: closed time, and outside customers.

use serde_json::json;

use super::browser;
use crate::api::club::Club;

const SHEET: &str = "/admin/spaces/berlin/book";

/// Open from 9 to 18 on Mondays only, for 30 days ahead.
async fn club() -> Club {
    let club = Club::with_front_desk(&["anna"]).await;
    let change =
        json!({"opening_hours": {"mon": [["09:00", "18:00"]]}, "rules": {"days_ahead": 30}});
    club.change("spaces/berlin", change).await;
    club
}

#[tokio::test]
async fn a_company_gets_a_room_on_a_closed_saturday_in_ten_weeks_and_is_invoiced() {
    let club = club().await;
    let mut desk = browser(&club, "desk").await;
    let closed = desk.open(&format!("{SHEET}?date=2026-05-16&kind=room")).await;
    assert!(closed.text.contains("Book anyway"));

    let ticked = closed.form(SHEET).fill("override_rules", "yes").fill("for", "customer");
    let shown = desk.submit(&ticked.fill("apply", "yes")).await;
    assert!(shown.text.contains("Outside opening hours; Too far in advance"), "{}", shown.text);
    assert!(shown.text.contains("value=\"22:00\""));

    let form = shown.form(SHEET).fill("starts_at", "19:00").fill("ends_at", "22:00");
    let form = form.fill("guest/name", "Quokka Ltd").fill("override_rules", "yes");
    assert_eq!(desk.submit(&form).await.status, 303);

    club.open_daily("08:00", "17:00").await;
    club.erase("desk").await;
    club.go_to("05-18", 9).await;
    let statement = club.read("statements/2026-05").await;
    let lines = statement["lines"].as_array().expect("lines");
    assert_eq!(lines.len(), 1, "{statement}");
    assert_eq!((&lines[0]["name"], &lines[0]["quantity"]), (&json!("Quokka Ltd"), &json!(3)));
}

#[tokio::test]
async fn a_member_is_offered_neither() {
    let club = club().await;
    let mut anna = browser(&club, "anna").await;

    let sheet = anna.open("/spaces/berlin/book?date=2026-03-09").await;

    assert!(sheet.text.contains("id=\"sheet-book\""));
    assert!(!sheet.text.contains("override_rules") && !sheet.text.contains("outside customer"));
}

#[tokio::test]
async fn an_evening_that_has_passed_leads_to_a_visit_with_all_that_was_entered() {
    let club = club().await;
    let mut desk = browser(&club, "desk").await;
    let form = desk.open(&format!("{SHEET}?date=2026-03-09&desk={}", club.room)).await.form(SHEET);
    let form = form.fill("for", "customer").fill("guest/name", "Quokka Ltd");
    let form = form.fill("date", "2026-02-28").fill("starts_at", "19:00").fill("ends_at", "21:00");

    let refused = desk.submit(&form.fill("override_rules", "yes")).await;
    let link = refused.links("/admin/spaces/berlin/visit").remove(0);
    let visit = desk.open(&link).await.form("/admin/spaces/berlin/visit");

    assert_eq!([visit.value("guest/name"), visit.value("starts_at")], ["Quokka Ltd", "19:00"]);
    assert_eq!(desk.submit(&visit.fill("override_rules", "yes")).await.status, 303);
}

#[tokio::test]
async fn a_visit_past_midnight_is_recorded_and_corrected() {
    const VISIT: &str = "/admin/spaces/berlin/visit";
    let club = club().await;
    let mut desk = browser(&club, "desk").await;
    let form = desk.open(&format!("{SHEET}?date=2026-03-09&desk={}", club.room)).await.form(SHEET);
    let form = form.fill("for", "customer").fill("guest/name", "Quokka Ltd");
    let form =
        form.fill("date", "2026-02-27").fill("starts_at", "22:00").fill("ends_at", "02:00+1");
    let refused = desk.submit(&form.fill("override_rules", "yes")).await;
    let visit = desk.open(&refused.links(VISIT)[0]).await.form(VISIT).fill("override_rules", "yes");
    let stored = async || club.read("bookings?space=berlin").await["items"][0].take();

    let same_day = desk.submit(&visit.clone().fill("end_day", "0")).await;
    assert!(same_day.text.contains("The end must be after the start."), "{}", same_day.words());
    assert_eq!(desk.submit(&visit).await.status, 303);
    let booking = stored().await;
    assert_eq!(booking["ends_at"], "2026-02-28T02:00:00+01:00");

    let path = format!("/admin/bookings/{}/correct", booking["id"].as_str().expect("an id"));
    let correction = desk.open(&path).await.form(&path).fill("override_rules", "yes");
    assert_eq!(desk.submit(&correction.fill("ends_at", "03:00")).await.status, 303);
    assert_eq!(stored().await["ends_at"], "2026-02-28T03:00:00+01:00");
}
