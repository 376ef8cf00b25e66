//! Anybody can stand at a display, so it adds no amount and spends no allowance.

use serde_json::json;

use super::{priced_club, says};
use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::Response;
use crate::pages::browser::{Browser, Form};

const DISPLAY: &str = "/display";
const PRESS: &str = "/display/press";

/// The room's tablet, on 3 March at 9:00.
async fn tablet(club: &Club) -> Browser<'_> {
    club.go_to("03-03", 9).await;
    let device =
        json!({"name": "Tablet", "kind": "display", "space": "berlin", "desks": [club.room]});
    let device = succeeded(club.admin_post("devices", &device).await);

    let mut tablet = Browser::new(&club.app);
    let form = tablet.open(DISPLAY).await.form(DISPLAY);
    tablet.submit(&form.fill("code", device["token"].as_str().expect("a token"))).await;
    tablet
}

fn button(screen: &Response, action: &str) -> Option<Form> {
    screen.forms(PRESS).into_iter().find(|form| form.value("action") == action)
}

#[tokio::test]
async fn a_display_does_not_book_a_room_that_has_a_price() {
    let club = Club::with_front_desk(&[]).await;
    let mut tablet = tablet(&club).await;
    let mut stale = button(&tablet.open(DISPLAY).await, "book").expect("the room is free");
    club.enter_price_list().await;

    stale.fields.push(("max_amount".to_owned(), "100".to_owned()));
    tablet.submit(&stale).await;

    let screen = tablet.open(DISPLAY).await;
    assert_eq!(club.lines_with("03", "Tablet").await, [""; 0]);
    assert!(button(&screen, "book").is_none());
    says(&screen, "To book this room, sign in on your phone or ask the front desk.");
}

#[tokio::test]
async fn what_a_display_has_booked_and_extended_stays_free_under_a_first_price() {
    let club = Club::with_front_desk(&[]).await;
    let mut tablet = tablet(&club).await;
    for action in ["book", "extend"] {
        let form = button(&tablet.open(DISPLAY).await, action).expect(action);
        tablet.submit(&form).await;
    }

    club.enter_price_list().await;

    says(&tablet.open(DISPLAY).await, "Taken until");
    assert_eq!(club.lines_with("03", "Tablet").await, [""; 0]);
}

#[tokio::test]
async fn a_passer_by_extends_nothing_at_a_price_or_from_an_allowance() {
    for name in ["anna", "boris", "karin"] {
        let club = priced_club().await;
        let booking = match name {
            "karin" => club.walk_in(name, "03-03", (9, 10)).await,
            _ => club.book(name, &club.room, "03-03", (9, 10)).await,
        };
        let mut tablet = tablet(&club).await;
        let screen = tablet.open(DISPLAY).await;

        let mut forged = button(&screen, "check-in").expect("a button");
        forged.fields.retain(|(field, _)| !["action", "at"].contains(&field.as_str()));
        let fields =
            [("action", "extend".into()), ("at", local("03-03", 11)), ("max_amount", "100".into())];
        forged.fields.extend(fields.map(|(field, value)| (field.to_owned(), value)));
        tablet.submit(&forged).await;

        let ends_at = club.booking("desk", &booking).await["ends_at"].take();
        assert_eq!(ends_at, "2026-03-03T10:00:00+01:00", "{name}");
        assert!(button(&screen, "extend").is_none(), "{name}");
        says(&screen, "To extend, open your booking on your phone or ask the front desk.");
    }
}

#[tokio::test]
async fn a_display_extends_what_an_unlimited_plan_includes() {
    let club = priced_club().await;
    let allowances = [json!({"unit": "hours", "amount": null, "kinds": ["room"]})];
    club.app.give_plan(&email("boris"), &json!({"name": "All", "allowances": allowances})).await;
    let booking = club.book("boris", &club.room, "03-03", (9, 10)).await;
    let mut tablet = tablet(&club).await;

    let form = button(&tablet.open(DISPLAY).await, "extend").expect("a button");
    tablet.submit(&form).await;

    assert_eq!(club.booking("boris", &booking).await["ends_at"], "2026-03-03T11:00:00+01:00");
}
