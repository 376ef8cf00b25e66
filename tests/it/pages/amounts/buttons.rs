//! The shorter forms name their amounts: the planner, the floor plan, groups, Extend and End now.

use serde_json::json;

use super::{amounts_of, priced_club, says};
use crate::api::club::Club;
use crate::api::fixture::Response;
use crate::pages::browser::Form;
use crate::pages::calendar::browser;

/// The planner of a page, with Tuesday and Wednesday ticked.
fn two_days(page: &Response) -> Form {
    let mut form = page.form("/");
    form.fields.retain(|(name, _)| name != "day");
    form.fields.extend(["03", "04"].map(|day| ("day".to_owned(), format!("2026-03-{day}"))));
    form
}

/// Boris has the room from 9 to 12, and it is just after 9. Returns the booking's page.
async fn running_meeting(club: &Club) -> String {
    let id = club.book("boris", &club.room, "03-03", (9, 12)).await;
    club.go_to("03-03", 9).await;
    club.app.clock.advance_ms(10 * 60_000);
    format!("/bookings/{id}")
}

#[tokio::test]
async fn the_planner_shows_the_amount_before_it_books() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;
    let home = boris.open("/").await;

    let asked = boris.submit(&two_days(&home)).await;
    says(&asked, "2 days × €25.00");
    assert!(club.active("boris").await.is_empty());

    boris.submit(&two_days(&asked)).await;
    assert_eq!(amounts_of(&club, "boris").await, ["25.00", "25.00"]);
}

#[tokio::test]
async fn the_planner_books_no_day_once_the_price_has_risen() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;
    let home = boris.open("/").await;
    let shown = boris.submit(&two_days(&home).fill("apply", "yes")).await;
    club.price("DESK", "30").await;

    says(&boris.submit(&two_days(&shown)).await, "for €60.00");
    assert!(club.active("boris").await.is_empty());
}

#[tokio::test]
async fn the_floor_plan_has_each_desks_amount() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;

    let plan = boris.open("/spaces/berlin?date=2026-03-03&from=09:00&to=11:00").await;
    assert!(plan.text.contains(r#"data-price=" for €25.00" data-amount="25.00""#), "{}", plan.text);
}

#[tokio::test]
async fn any_free_desk_asks_before_it_costs() {
    let club = priced_club().await;
    let action = "/spaces/berlin/any-desk";
    let mut boris = browser(&club, "boris").await;
    let plan = boris.open("/spaces/berlin?date=2026-03-03&from=09:00&to=11:00").await;

    let asked = boris.submit(&plan.form(action)).await;
    says(&asked, "Confirm for €25.00");
    boris.submit(&asked.form(action)).await;
    assert_eq!(amounts_of(&club, "boris").await, ["25.00"]);
}

#[tokio::test]
async fn a_group_asks_before_it_costs() {
    let club = priced_club().await;
    let mut boris = browser(&club, "boris").await;
    let time = "date=2026-03-03&from=09:00&to=11:00";
    let seats = boris.open(&format!("/spaces/berlin/together?{time}&desk={}", club.desk)).await;

    let asked = boris.submit(&seats.form("/groups")).await;
    says(&asked, "Confirm for €25.00");
    boris.submit(&asked.form("/groups")).await;
    assert_eq!(amounts_of(&club, "boris").await, ["25.00"]);
}

#[tokio::test]
async fn extend_names_what_it_adds() {
    let club = priced_club().await;
    let path = running_meeting(&club).await;
    let mut boris = browser(&club, "boris").await;

    let page = boris.open(&path).await;
    says(&page, "for €80.00 (€20.00 more than now)");
    assert_eq!(boris.submit(&page.form(&format!("{path}/move"))).await.status, 303);
    assert_eq!(amounts_of(&club, "boris").await, ["80.00"]);
}

#[tokio::test]
async fn end_now_shows_the_charge_that_it_makes() {
    // With a day's notice to cancel, a member pays for all three hours, and staff end it after one.
    for (name, shown, charged) in [
        ("boris", "3 h × €20.00 €60.00 net (the same as now).", "60.00"),
        ("desk", "1 h × €20.00 €20.00 net (€40.00 less than now).", "20.00"),
    ] {
        let club = priced_club().await;
        club.rules(json!({"cancel_notice_minutes": 1440})).await;
        let path = running_meeting(&club).await;
        let mut user = browser(&club, name).await;

        let page = user.open(&path).await;
        says(&page, shown);
        says(&page, if name == "desk" { "1 h in all" } else { "3 h in all" });

        user.submit(&page.form(&format!("{path}/end"))).await;
        let id = path.trim_start_matches("/bookings/");
        assert_eq!(club.booking("boris", id).await["amount"], charged);
    }
}
