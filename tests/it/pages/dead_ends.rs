//! Links and forms that no longer work say why, offer the next step, and keep typed input.

use mesto_service::shared::MailRoute;
use serde_json::json;

use super::{browser::Browser, mail::configure};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{PASSWORD, Response, delete, post},
};

#[track_caller]
fn says(page: &Response, text: &str) {
    assert!(page.text.contains(text), "{text} in {}", page.text);
}

#[tokio::test]
async fn a_dead_link_says_so_before_it_asks_for_anything() {
    let club = Club::new(&["anna"]).await;
    let mut browser = Browser::new(&club.app);
    for (link, said, next) in [
        ("/password-reset?token=old", "no longer valid", "Send reset link"),
        ("/email-verification?token=old", "no longer valid", "/sign-in?next="),
        ("/register?invite=old", "has been used, has expired", "href=\"/sign-in\""),
    ] {
        let page = browser.open(link).await;
        says(&page, said);
        says(&page, next);
        assert!(
            !page.text.contains("type=\"password\"") && !page.text.contains("name=\"token\""),
            "{link}"
        );
    }
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    anna.open("/email-verification?token=old").await.form("/profile/verify-email");
    club.verify("anna").await;
    says(&anna.open("/email-verification?token=old").await, "already verified");
}

#[tokio::test]
async fn an_invitation_says_whose_account_is_in_its_way() {
    let club = Club::new(&["anna"]).await;
    let invitation = succeeded(
        club.admin_post("invites", &json!({"email": email("fred"), "role": "admin"})).await,
    );
    let link = format!("/register?invite={}", invitation["token"].as_str().expect("a token"));
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let page = browser.open(&link).await;
    says(&page, "You are signed in as anna@example.com");
    let signed_out = browser.submit(&page.form_with("/sign-out", "next")).await;
    browser.follow(&signed_out).await.form("/register");
    club.app.register(&email("fred")).await;
    says(&browser.open(&link).await, "ask an administrator to change the role");
}

#[tokio::test]
async fn a_new_member_of_a_private_space_is_told_to_verify_their_address() {
    let club = Club::new(&[]).await;
    club.change("settings", json!({"verify_email": true})).await;
    club.change("spaces/berlin", json!({"visibility": "members"})).await;
    let mut browser = Browser::new(&club.app);
    let form = browser.open("/register").await.form("/register");
    let registered =
        browser.submit(&form.fill("email", &email("anna")).fill("password", PASSWORD)).await;
    let home = browser.follow(&registered).await;
    says(&home, "no link will arrive");
    assert!(!home.text.contains("We have sent"));
    assert!(!home.text.contains("No spaces yet") && club.app.take_email().is_some());

    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    says(&browser.open("/").await, "We have sent a link to anna@example.com");
}

#[tokio::test]
async fn a_form_keeps_its_input_when_its_session_has_ended() {
    let club = Club::new(&["anna"]).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let link = format!(
        "/spaces/berlin/book?desk={}&starts_at={}&ends_at={}",
        club.room,
        local("03-10", 9),
        local("03-10", 10)
    );
    let page = browser.open(&link).await;
    let sign_out = browser.open("/profile").await.form("/sign-out");
    succeeded(club.call("anna", delete("/api/v1/sessions")).await);
    let mut refused = browser.submit(&page.form("/bookings").fill("title", "Budget")).await;
    assert_eq!(browser.submit(&sign_out).await.status, 303);
    // Sending it again before signing in loses nothing either.
    refused = browser.submit(&refused.form("/bookings")).await;
    assert_eq!(refused.status, 403);
    assert!(!refused.text.contains("data-again"), "only a button sends it");
    let sign_in = browser.open("/sign-in").await.form("/sign-in");
    browser.submit(&sign_in.fill("email", &email("anna")).fill("password", PASSWORD)).await;
    refused = browser.submit(&refused.form("/bookings")).await;
    says(&refused, "You are now signed in as anna@example.com");
    assert!(club.active("anna").await.is_empty());
    assert_eq!(browser.submit(&refused.form("/bookings")).await.status, 303);
    assert_eq!(club.active("anna").await[0]["title"], "Budget");
    let from_elsewhere =
        post("/bookings").header("content-type", "application/x-www-form-urlencoded");
    assert!(browser.send(from_elsewhere.bare_body(b"title=x")).await.forms("/bookings").is_empty());
}

#[tokio::test]
async fn a_change_that_needs_a_recent_sign_in_leads_to_one() {
    let club = Club::new(&[]).await;
    club.app.admin(&email("ada")).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("ada")).await;
    club.app.clock.advance_ms(20 * 60_000);
    let profile = browser.open("/profile").await;
    says(&profile, "You are the only administrator");
    let refused = browser.submit(&profile.form("/profile/erase").fill("sure", "yes")).await;
    let link = refused.links("/sign-in?").pop().expect("a link");
    let sign_in = browser.open(&link).await.form("/sign-in");
    let back =
        browser.submit(&sign_in.fill("email", &email("ada")).fill("password", PASSWORD)).await;
    club.app.admin(&email("eve")).await;
    let profile = browser.follow(&back).await;
    assert!(!profile.text.contains("only administrator"));
    assert_eq!(
        browser.submit(&profile.form("/profile/erase").fill("sure", "yes")).await.status,
        303
    );
}

#[tokio::test]
async fn confirming_an_offer_too_late_says_that_it_has_ended() {
    let club = Club::new(&["anna", "boris"]).await;
    let booking = club.book("anna", &club.desk, "03-10", (9, 12)).await;
    let wait = club.wait("boris", &club.desk, "03-10", true).await;
    club.cancel("anna", &booking).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("boris")).await;
    let form = browser.open("/bookings").await.form(&format!("/waitlist/{wait}/confirm"));
    club.app.clock.advance_ms(15 * 60_000);
    let late = browser.submit(&form).await;
    says(&browser.follow(&late).await, "This offer has ended");
}

#[tokio::test]
async fn a_form_of_staff_keeps_its_input_too() {
    let club = Club::new(&["anna"]).await;
    club.set("anna", json!({"role": "admin"})).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let path = "/admin/spaces/berlin/clear";
    let form = browser.open(path).await.form(path);
    succeeded(club.call("anna", delete("/api/v1/sessions")).await);
    let refused = browser.submit(&form.fill("notice", "No heating")).await;
    assert_eq!(refused.form(path).value("notice"), "No heating");
}

#[tokio::test]
async fn asking_for_ones_own_address_says_so() {
    let club = Club::new(&["anna"]).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let form = browser.open("/profile").await.form("/profile/email");
    let refused = browser.submit(&form.fill("email", &email("anna"))).await;
    says(&refused, "This is already your address.");
}
