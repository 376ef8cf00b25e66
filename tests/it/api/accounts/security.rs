//! The events of an account's security: which credentials end, and who is told.

use serde_json::{Value, json};

use super::credentials::{code, turn_on};
use crate::api::{
    club::{Club, email, succeeded},
    fixture::{OPERATOR, PASSWORD, Response, delete, get, post, put},
};

const NEW_PASSWORD: &str = "another long password";

impl Club {
    async fn reset_link(&self, name: &str) -> String {
        let body = json!({"email": email(name)});
        self.app.succeeds(post("/api/v1/password-resets").json(&body)).await;
        let sent = self.app.mail_queue.take_newest_to(&email(name));
        sent.expect("an email").token.reveal().to_owned()
    }

    async fn reset(&self, name: &str, password: &str) {
        let body = json!({"token": self.reset_link(name).await, "password": password});
        self.app.succeeds(post("/api/v1/password-resets/confirm").json(&body)).await;
    }

    async fn try_sign_in(&self, name: &str, password: &str, code: Option<&str>) -> Response {
        let body = json!({"email": email(name), "password": password, "code": code});
        self.app.send(post("/api/v1/sessions").json(&body)).await
    }

    async fn register_invited(&self, name: &str, invitation: Value) -> Value {
        let token = succeeded(self.admin_post("invites", &invitation).await)["token"].take();
        let body = json!({"email": email(name), "password": PASSWORD, "invite": token});
        self.app.succeeds(post("/api/v1/users").json(&body)).await
    }

    async fn subjects_to(&self, name: &str) -> Vec<String> {
        let sent = self.emails().await.into_iter().filter(|it| it.to == email(name));
        sent.map(|it| it.subject.replace("Mesto: ", "")).collect()
    }
}

#[tokio::test]
async fn a_second_factor_outlasts_a_reset_if_an_invitation_vouches_for_its_holder() {
    let club = Club::new(&[]).await;
    let bound = |name: &str, role, is_sent| json!({"email": email(name), "role": role, "send_email": is_sent});
    for (name, invitation, is_verified, stays) in [
        ("ada", bound("ada", "admin", true), true, true),
        ("eve", bound("eve", "admin", false), false, true),
        ("first", json!({"role": "admin"}), false, true),
        ("anna", bound("anna", "member", true), true, true),
        ("copied", bound("copied", "member", false), false, false),
        ("squatter", json!({"role": "member"}), false, false),
    ] {
        let user = club.register_invited(name, invitation).await;
        assert_eq!(user["email_verified"], is_verified, "{name}");
        turn_on(&club.app, &club.token(name).await).await;
        club.reset(name, NEW_PASSWORD).await;
        let response = club.try_sign_in(name, NEW_PASSWORD, None).await;
        assert_eq!(
            response.body["code"] == "second_factor_required",
            stays,
            "{name}: {response:?}"
        );
    }
}

#[tokio::test]
async fn a_reset_brings_no_more_guesses_at_the_code_and_staff_can_end_that_lockout() {
    let club = Club::new(&["anna"]).await;
    club.verify("anna").await;
    let (secret, _) = turn_on(&club.app, &club.token("anna").await).await;
    for _ in 0..10 {
        club.try_sign_in("anna", PASSWORD, Some("no-such-code")).await;
    }
    club.reset("anna", NEW_PASSWORD).await;
    club.app.clock.advance_ms(60_000);
    let right = code(&club.app, &secret);
    club.try_sign_in("anna", NEW_PASSWORD, Some(&right)).await.is_problem(429, "too_many_attempts");
    club.app.succeeds(delete("/api/v1/admin/users/anna@example.com/totp").token(OPERATOR)).await;
    succeeded(club.try_sign_in("anna", NEW_PASSWORD, None).await);
}

#[tokio::test]
async fn a_member_gets_one_email_for_each_change_of_their_security() {
    let club = Club::new(&["anna"]).await;
    club.verify("anna").await;
    let session = club.token("anna").await;
    turn_on(&club.app, &session).await;
    club.app.succeeds(delete("/api/v1/admin/users/anna@example.com/totp").token(OPERATOR)).await;
    let change = json!({"current_password": PASSWORD, "new_password": NEW_PASSWORD});
    club.app.succeeds(post("/api/v1/me/password").token(&session).json(&change)).await;
    let set = put("/api/v1/admin/users/anna@example.com/password").token(OPERATOR);
    club.app.succeeds(set.json(&json!({"password": PASSWORD}))).await;
    club.set("anna", json!({"status": "disabled"})).await;
    assert_eq!(
        club.subjects_to("anna").await,
        [
            "Two-factor authentication was turned on",
            "Two-factor authentication was turned off by staff",
            "Your password was changed",
            "Your password was changed by staff",
            "Your Mesto account is suspended",
        ]
    );
}

#[tokio::test]
async fn a_reset_that_ends_the_calendar_feed_says_so() {
    let club = Club::new(&["anna"]).await;
    let feed = succeeded(club.call("anna", post("/api/v1/me/calendar-token")).await);
    turn_on(&club.app, &club.token("anna").await).await;
    club.emails().await;
    club.reset("anna", NEW_PASSWORD).await;
    let path =
        format!("/api/v1/me/calendar.ics?token={}", feed["token"].as_str().expect("a token"));
    assert_eq!(club.app.send(get(&path)).await.status, 401);
    let [sent] = &club.emails().await[..] else { panic!("not one email") };
    for part in [
        "Your password was changed.",
        "Your calendar feed has ended",
        "Two-factor authentication is off",
    ] {
        assert!(sent.text.contains(part), "{}", sent.text);
    }
}

#[tokio::test]
async fn an_address_that_must_be_verified_gets_its_link_unasked() {
    let club = Club::new(&[]).await;
    club.change("settings", json!({"verify_email": true})).await;
    let body = json!({"email": email("anna"), "password": PASSWORD});
    for _ in 0..2 {
        club.app.succeeds(post("/api/v1/users").key("one").json(&body)).await;
    }
    assert_eq!(club.app.take_email().expect("a link").0, email("anna"));
    assert_eq!(club.app.take_email(), None, "a retry sends none");
    club.set("anna", json!({"email": email("ann")})).await;
    let sent = club.app.mail_queue.take_newest_to(&email("ann")).expect("a link");
    let confirm = post("/api/v1/email-verifications/confirm");
    club.app.succeeds(confirm.json(&json!({"token": sent.token.reveal()}))).await;
}

#[tokio::test]
async fn an_invitation_with_a_role_is_refused_for_an_address_that_has_an_account() {
    let club = Club::new(&["anna"]).await;
    let invitation = json!({"email": email("anna"), "role": "front_desk", "space": "berlin"});
    let refused = club.admin_post("invites", &invitation).await;
    refused.is_problem(422, "invalid_fields");
    assert_eq!(refused.body["errors"][0]["code"], "has_account");
}

#[tokio::test]
async fn failed_sign_ins_from_before_an_account_do_not_lock_it() {
    let club = Club::new(&[]).await;
    for _ in 0..10 {
        club.try_sign_in("anna", PASSWORD, None).await;
    }
    assert_eq!(club.try_sign_in("anna", PASSWORD, None).await.status, 429);
    club.app.register(&email("anna")).await;
    succeeded(club.try_sign_in("anna", PASSWORD, None).await);
}
