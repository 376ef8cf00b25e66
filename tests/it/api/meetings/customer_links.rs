//! The link in an outside customer's email opens their booking, and nothing else.

use std::sync::Arc;

use mesto_booking::model::MailFailure;
use mesto_service::shared::MailRoute;
use mesto_service::use_cases::SendError;
use serde_json::{Value, json};

use super::{path, people, to, token_of};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, Response, delete, get, patch, post};
use crate::api::mail::{Leader, MockTransport, settled};
use crate::pages::browser::Browser;
use crate::pages::mail::configure;

/// A space with check-in and a mail server, whose room costs 20 an hour.
pub(super) async fn club() -> Club {
    let club = club_without_mail_server().await;
    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    club
}

async fn club_without_mail_server() -> Club {
    let club = Club::with_price_list(&["anna"]).await;
    let check_in = json!({"opens_minutes_before": 15, "release_minutes_after": 15});
    club.rules(json!({"check_in": check_in})).await;
    set_code(&club, "Quokka 4827").await;
    club
}

pub(super) async fn set_code(club: &Club, code: &str) {
    club.change("spaces/berlin/messages", json!({"arrival_instructions": code})).await;
}

/// Books the room from 9:00 to 11:00 for Karin Vogt, at the address with this name.
pub(super) async fn rent(club: &Club, date: &str, address: &str) -> Value {
    let guest = json!({"name": "Karin Vogt", "email": email(address)});
    let body = json!({"guest": guest, "without_host": true, "title": format!("Yoga {date}")});
    club.meeting("desk", (date, 9, 11), body).await
}

pub(super) async fn new_token(club: &Club, address: &str) -> String {
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    token_of(&inbox, address)
}

pub(super) async fn page(club: &Club, token: &str) -> Response {
    Browser::new(&club.app).open(&format!("/requests/confirm?token={token}")).await
}

/// Presses the button of the first form to `action` on the page of a link.
pub(super) async fn press(club: &Club, token: &str, action: &str) -> Response {
    let mut browser = Browser::new(&club.app);
    let page = browser.open(&format!("/requests/confirm?token={token}")).await;
    let sent = browser.submit(&page.forms(action)[0]).await;
    browser.follow(&sent).await
}

async fn now(club: &Club, booking: &Value) -> Value {
    succeeded(club.call("desk", get(&path(booking, ""))).await)
}

/// A timer that fired later would be taken for an outage, in which nobody is released.
pub(super) async fn pass_check_in_window(club: &Club) {
    club.go_to("03-10", 9).await;
    club.app.clock.advance_ms(15 * 60_000);
    club.fire_all_timers().await;
}

#[tokio::test]
async fn the_confirmation_has_her_name_the_title_the_amount_and_a_contact() {
    let club = club().await;
    let guest = json!({"name": "Karin Vogt", "email": email("karin")});
    let body = json!({
        "guest": guest, "without_host": true, "title": "Yoga", "attendees": people(&["out1"]),
    });
    club.meeting("desk", ("03-10", 9, 11), body).await;

    let emails = club.emails().await;
    let own = &to(&emails, "karin")[0].text;
    for wanted in ["Karin Vogt", "Yoga", "€40", "desk@example.com", "Quokka 4827"] {
        assert!(own.contains(wanted), "{wanted}: {own}");
    }
    assert!(!own.contains("ignore"), "{own}");
    assert!(to(&emails, "out1")[0].text.contains("Yoga"));
}

#[tokio::test]
async fn her_page_has_the_present_code_and_only_this_booking() {
    let club = club().await;
    rent(&club, "03-10", "karin").await;
    let token = new_token(&club, "karin").await;
    rent(&club, "03-11", "karin").await;
    set_code(&club, "Wombat 1199").await;

    let text = page(&club, &token).await.text;
    assert!(text.contains("Wombat 1199") && text.contains("Yoga 03-10") && text.contains("€40"));
    assert!(!text.contains("Quokka") && !text.contains("Yoga 03-11"));

    // The token is not an attendee's, and a changed one opens nothing.
    let reply = Browser::new(&club.app).open(&format!("/invitations?token={token}")).await;
    assert!(!reply.status.is_success());
    let last = if token.ends_with('A') { 'Q' } else { 'A' };
    let forged = format!("{}{last}", &token[..token.len() - 1]);
    assert!(!page(&club, &forged).await.text.contains("Yoga"));
}

#[tokio::test]
async fn she_checks_in_by_her_link_and_is_invoiced() {
    let club = club().await;
    let booking = rent(&club, "03-10", "karin").await;
    let token = new_token(&club, "karin").await;
    assert!(page(&club, &token).await.forms("/requests/check-in").is_empty());

    club.go_to("03-10", 9).await;
    press(&club, &token, "/requests/check-in").await;
    pass_check_in_window(&club).await;

    let booking = now(&club, &booking).await;
    assert!(booking["checked_in_at"].is_string() && booking["released_at"].is_null());
    assert_eq!(club.invoices("03").await, ["Karin Vogt ROOM 2 20.00"]);
}

#[tokio::test]
async fn after_a_release_she_takes_the_rest_back() {
    let club = club().await;
    let booking = rent(&club, "03-10", "karin").await;
    let token = new_token(&club, "karin").await;
    pass_check_in_window(&club).await;
    assert!(now(&club, &booking).await["released_at"].is_string());
    assert!(!page(&club, &token).await.text.contains("Quokka"));

    let after = press(&club, &token, "/requests/check-in").await;
    assert!(after.text.contains("Quokka 4827"));
    assert!(now(&club, &booking).await["checked_in_at"].is_string());
}

#[tokio::test]
async fn a_customer_who_was_sent_no_link_is_not_released() {
    for (has_address, has_mail_server, is_delivered) in
        [(false, true, true), (true, false, true), (true, true, false)]
    {
        let club = if has_mail_server { club().await } else { club_without_mail_server().await };
        let guest = json!({"name": "Karin Vogt", "email": has_address.then(|| email("karin"))});
        let body = json!({"guest": guest, "without_host": true});
        let booking = club.meeting("desk", ("03-10", 9, 11), body).await;
        if is_delivered {
            club.emails().await;
        }
        pass_check_in_window(&club).await;

        let case = (has_address, has_mail_server, is_delivered);
        assert!(now(&club, &booking).await["released_at"].is_null(), "{case:?}");
        assert_eq!(club.invoices("03").await, ["Karin Vogt ROOM 2 20.00"], "{case:?}");
    }
}

#[tokio::test]
async fn a_corrected_address_ends_the_old_link_and_gets_a_new_one() {
    let club = club().await;
    let booking = rent(&club, "03-10", "karni").await;
    let mistyped = new_token(&club, "karni").await;

    let correction = json!({"guest": {"email": email("karin")}});
    let corrected =
        succeeded(club.call("desk", patch(&path(&booking, "")).json(&correction)).await);
    assert_eq!(corrected["customer"], booking["customer"]);
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    assert!(to(&inbox, "karni").is_empty());

    assert!(page(&club, &token_of(&inbox, "karin")).await.text.contains("Quokka 4827"));
    assert!(!page(&club, &mistyped).await.text.contains("Quokka"));
    for action in ["check-in", "withdraw"] {
        let call = post(&format!("/api/v1/requests/{action}")).json(&json!({"token": mistyped}));
        club.app.send(call).await.is_problem(422, "token_invalid");
    }
}

#[tokio::test]
async fn a_cancelled_booking_shows_no_code() {
    let club = club().await;
    let booking = rent(&club, "03-10", "karin").await;
    let token = new_token(&club, "karin").await;

    let after = press(&club, &token, "/requests/withdraw").await;
    assert!(after.text.contains("Yoga") && !after.text.contains("Quokka"));
    assert_eq!(now(&club, &booking).await["status"], "cancelled");
    assert!(club.invoices("03").await.is_empty());
}

#[tokio::test]
async fn a_title_from_before_the_upgrade_stays_hidden_from_a_corrected_address() {
    let club = Club::in_format(11, &[]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    let booking = rent(&club, "03-10", "karni").await;

    club.app.replica.set_format(12);
    let correction = json!({"guest": {"email": email("karin")}});
    succeeded(club.call("desk", patch(&path(&booking, "")).json(&correction)).await);

    let text = page(&club, &new_token(&club, "karin").await).await.text;
    assert!(text.contains("Karin Vogt") && !text.contains("Yoga"));
}

#[tokio::test]
async fn her_attendees_hear_of_a_new_title_from_format_12() {
    for (format, emails) in [(11, 0), (12, 1)] {
        let club = Club::in_format(format, &[]).await;
        club.app.front_desk(&email("desk"), "berlin").await;
        let guest = json!({"name": "Karin Vogt"});
        let body = json!({"guest": guest, "without_host": true, "attendees": people(&["out1"])});
        let booking = club.meeting("desk", ("03-10", 9, 11), body).await;
        assert_eq!(club.deliver(&mut Vec::new()).await, 1);

        let title = json!({"title": "Yoga"});
        succeeded(club.call("desk", patch(&path(&booking, "")).json(&title)).await);
        assert_eq!(club.deliver(&mut Vec::new()).await, emails, "format {format}");
    }
}

#[tokio::test]
async fn a_link_that_was_refused_and_dropped_does_not_count_as_sent() {
    let club = club().await;
    club.emails().await;
    let booking = rent(&club, "03-10", "karin").await;

    let transport = Arc::new(MockTransport::default());
    transport.responses.lock().push_back(SendError::Rejected(MailFailure::Refused { code: 550 }));
    let leader = Leader::begin(&club.app, transport);
    let outbox = settled(&club.app, 0, 1).await;
    leader.end().await;
    let failed =
        format!("/api/v1/admin/outbox/{}", outbox["items"][0]["id"].as_str().expect("a text"));
    club.app.succeeds(delete(&failed).token(OPERATOR)).await;

    pass_check_in_window(&club).await;
    assert!(now(&club, &booking).await["released_at"].is_null());
}

#[tokio::test]
async fn she_cannot_cancel_once_she_has_checked_in() {
    let club = club().await;
    rent(&club, "03-10", "karin").await;
    let token = new_token(&club, "karin").await;
    club.go_to("03-10", 8).await;
    club.app.clock.advance_ms(50 * 60_000);

    let after = press(&club, &token, "/requests/check-in").await;
    assert!(after.forms("/requests/withdraw").is_empty());
    let withdraw = post("/api/v1/requests/withdraw").json(&json!({"token": token}));
    club.app.send(withdraw).await.is_problem(409, "already_started");
}

#[tokio::test]
async fn staff_see_that_her_email_was_refused_until_they_correct_the_address() {
    const NOTICE: &str = "An email to Karin Vogt was not delivered";
    let club = club().await;
    club.emails().await;
    let booking = rent(&club, "03-10", "karni").await;
    let transport = Arc::new(MockTransport::default());
    transport.responses.lock().push_back(SendError::Rejected(MailFailure::Refused { code: 550 }));
    let leader = Leader::begin(&club.app, transport);
    settled(&club.app, 0, 1).await;
    leader.end().await;

    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    let own_page = format!("/bookings/{}", booking["id"].as_str().expect("an id"));
    let places = [
        (own_page.as_str(), NOTICE),
        ("/admin/today", NOTICE),
        ("/admin/today?date=2026-03-10", "Email not delivered"),
    ];
    for (page, text) in places {
        assert!(desk.open(page).await.words().contains(text), "{page}");
    }

    let correction = json!({"guest": {"email": email("karin")}});
    succeeded(club.call("desk", patch(&path(&booking, "")).json(&correction)).await);
    for (page, _) in places {
        assert!(!desk.open(page).await.words().contains("not delivered"), "{page}");
    }
}

#[tokio::test]
async fn the_search_beside_the_menu_finds_her_with_and_without_scripts() {
    let club = club().await;
    rent(&club, "03-10", "karin").await;
    let owner = crate::pages::admin::admin(&club.app).await;
    let desk = Browser::signed_in_as(&club.app, &email("desk")).await;

    for (mut staff, list) in [(owner, "/admin/users"), (desk, "/admin/customers")] {
        let menu = staff.open("/admin/today").await.text;
        assert!(menu.contains(&format!("action=\"{list}\" role=\"search\"")), "{list}");

        let suggested = staff.open("/admin/people.json?q=vogt").await.body;
        assert_eq!(suggested[0]["name"], "Karin Vogt");
        let found = staff.open(&format!("{list}?q=vogt")).await;
        assert_eq!(found.links("/admin/customers/"), [suggested[0]["path"].clone()]);
    }

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert_eq!(anna.open("/admin/people.json?q=vogt").await.status, 404);
}
