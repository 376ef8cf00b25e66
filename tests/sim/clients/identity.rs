//! Single use and revocation of API tokens, invitations, resets and two-factor codes on all nodes.

use std::time::Duration;

use hmac::{Hmac, KeyInit, Mac};
use serde_json::{Value, json};
use sha1::Sha1;

use super::{Client, PATIENCE_MS};
use crate::clients::state::Received;
use crate::clock::START_MS;
use crate::coverage::Event;
use crate::http::Request;
use mesto_service::use_cases::EmailKind;

const STEP_MS: u64 = 30_000;
/// How long a client waits for the leader's background tasks, and how often it looks.
pub(super) const POLLING_MS: u64 = 2_000;
pub(super) const POLL_PAUSE: Duration = Duration::from_millis(100);

impl Client {
    /// A token is good on every node until its revocation is acknowledged, and on none from then
    /// on.
    pub(super) async fn use_api_token(&mut self) {
        let Some((_, session)) = self.somebody("token").await else {
            return;
        };
        let wanted = json!({"name": "robot", "scopes": ["read"]});
        let make = Request::new("POST", "/api/v1/me/tokens").body(wanted);
        let Some(made) = self.body_of(make.token(&session)).await else {
            return;
        };
        let token = text(&made, "token");
        let id = text(&made, "id");
        self.switch();
        let me = || Request::new("GET", "/api/v1/me").token(&token);
        if let Received::Answer(response) = self.clients.ask(self.node, me(), PATIENCE_MS).await
            && response.status == 401
        {
            let why = format!("node {} did not take a new API token", self.node);
            self.clients.shared.fail("accounts", why);
        }
        let rename = Request::new("PATCH", "/api/v1/me").body(json!({"display_name": "robot"}));
        if self.succeeds(rename.token(&token)).await {
            let why = "a token with the scope read changed an account";
            self.clients.shared.fail("accounts", why);
        }
        let revoke = Request::new("DELETE", format!("/api/v1/me/tokens/{id}")).token(&session);
        if !self.succeeds(revoke).await {
            return;
        }
        self.clients.count(Event::TokenRevoked);
        self.switch();
        if self.succeeds(me()).await {
            let why = format!("node {} let a revoked API token in", self.node);
            self.clients.shared.fail("accounts", why);
        }
    }

    /// Of two people who use one invitation at the same time, on two nodes, at most one gets in.
    pub(super) async fn share_an_invitation(&mut self) {
        let invite = Request::new("POST", "/api/v1/admin/invites").body(json!({}));
        let Some(made) = self.body_of(invite.token(crate::machine::OPERATOR)).await else {
            return;
        };
        let token = text(&made, "token");
        self.keys += 1;
        let register = |which: &str| {
            let email = format!("guest{}-{}-{which}@example.com", self.number, self.keys);
            let body =
                json!({"email": email, "password": "a password of a guest", "invite": token});
            Request::new("POST", "/api/v1/users").body(body)
        };
        let first = register("a");
        let second = register("b");
        let there = *self.rng.pick(&self.clients.nodes.lock());
        let clients = std::sync::Arc::clone(&self.clients);
        let (one, other) = tokio::join!(
            clients.ask(self.node, first, PATIENCE_MS),
            clients.ask(there, second, PATIENCE_MS)
        );
        let got_in =
            |told: &Received| matches!(told, Received::Answer(answer) if answer.status == 201);
        match (got_in(&one), got_in(&other)) {
            (true, true) => self.clients.shared.fail("accounts", "an invitation was good twice"),
            (false, false) => {}
            _ => self.clients.count(Event::Invited),
        }
    }

    /// An email sets a new password once; the old one is worth nothing from then on.
    pub(super) async fn forget_password(&mut self) {
        let Some((email, _)) = self.somebody("forgetful").await else {
            return;
        };
        let forgot = Request::new("POST", "/api/v1/password-resets").body(json!({"email": email}));
        if !self.succeeds(forgot).await {
            return;
        }
        let Some(mail) = self.clients.shared.mail_queue.take_newest_to(&email) else {
            let why = format!("no email came to {email}, which was promised");
            self.clients.shared.fail("accounts", why);
            return;
        };
        if mail.purpose != EmailKind::PasswordReset {
            return;
        }
        let token = mail.token;
        self.switch();
        let reset = |password: &str| {
            let body = json!({"token": token.reveal(), "password": password});
            Request::new("POST", "/api/v1/password-resets/confirm").body(body)
        };
        if !self.succeeds(reset("a remembered password")).await {
            return;
        }
        self.clients.count(Event::PasswordReset);
        self.switch();
        if self.succeeds(reset("another's password")).await {
            self.clients.shared.fail("accounts", "an email was good twice");
        }
        let old = json!({"email": email, "password": PASSWORD});
        if self.succeeds(Request::new("POST", "/api/v1/sessions").body(old)).await {
            let why = "a forgotten password opened a session";
            self.clients.shared.fail("accounts", why);
        }
    }

    /// A code to recover with that two show at the same time, on two nodes, opens one session at
    /// the most.
    pub(super) async fn use_second_factor(&mut self) {
        let Some((email, session)) = self.somebody("careful").await else {
            return;
        };
        let set_up = Request::new("POST", "/api/v1/me/totp").token(&session);
        let Some(factor) = self.body_of(set_up).await else {
            return;
        };
        let code = code(&text(&factor, "secret"), START_MS + self.clients.shared.now_ms());
        let confirm = Request::new("POST", "/api/v1/me/totp/confirm").body(json!({"code": code}));
        // Where clocks are far apart, no code is taken.
        let Some(codes) = self.body_of(confirm.token(&session)).await else {
            return;
        };
        self.clients.count(Event::SecondFactorOn);
        self.switch();
        let bare = json!({"email": email, "password": PASSWORD});
        if self.succeeds(Request::new("POST", "/api/v1/sessions").body(bare)).await {
            let why = "a password opened a session without the second factor";
            self.clients.shared.fail("accounts", why);
        }
        let recovery = &codes["recovery_codes"][0];
        let sign_in = || {
            let body = json!({"email": email, "password": PASSWORD, "code": recovery});
            Request::new("POST", "/api/v1/sessions").body(body)
        };
        let there = *self.rng.pick(&self.clients.nodes.lock());
        let clients = std::sync::Arc::clone(&self.clients);
        let (one, other) = tokio::join!(
            clients.ask(self.node, sign_in(), PATIENCE_MS),
            clients.ask(there, sign_in(), PATIENCE_MS)
        );
        let opened =
            |told: &Received| matches!(told, Received::Answer(answer) if answer.status == 201);
        if opened(&one) && opened(&other) {
            let why = "a code to recover with was good twice";
            self.clients.shared.fail("accounts", why);
        }
        let remove = Request::new("DELETE", "/api/v1/me/totp");
        self.succeeds(remove.token(&session)).await;
    }

    /// An account that nobody else knows of, and an access token of it.
    pub(super) async fn somebody(&mut self, what: &str) -> Option<(String, String)> {
        self.keys += 1;
        let email = format!("{what}{}-{}@example.com", self.number, self.keys);
        let token = self.own_account(&email, PASSWORD).await?;
        self.switch();
        Some((email, token))
    }

    /// Repeats a request for about two seconds, until it succeeds with a body that `is_ready`.
    pub(super) async fn poll(
        &self,
        request: Request,
        is_ready: impl Fn(&Value) -> bool,
    ) -> Option<Value> {
        let end_ms = self.clients.shared.now_ms() + POLLING_MS;
        while self.clients.shared.now_ms() < end_ms {
            if let Some(body) = self.body_of(request.clone()).await.filter(&is_ready) {
                return Some(body);
            }
            tokio::time::sleep(POLL_PAUSE).await;
        }
        None
    }

    pub(super) async fn body_of(&self, request: Request) -> Option<Value> {
        match self.clients.ask(self.node, request, PATIENCE_MS).await {
            Received::Answer(response) if response.is_success() => Some(response.body.clone()),
            _ => None,
        }
    }
}

const PASSWORD: &str = "a password of somebody";

pub(super) fn text(body: &Value, name: &str) -> String {
    body[name].as_str().unwrap_or_default().to_owned()
}

/// The code that an authenticator app shows (RFC 6238), from a secret in base 32.
fn code(secret: &str, now_ms: u64) -> String {
    let mut bytes = Vec::new();
    let mut buffer = 0_u32;
    let mut bits = 0;
    for symbol in secret.bytes() {
        let value = match symbol {
            b'A'..=b'Z' => symbol - b'A',
            _ => symbol.wrapping_sub(b'2').wrapping_add(26) & 31,
        };
        buffer = buffer << 5 | u32::from(value);
        bits += 5;
        if bits >= 8 {
            bits -= 8;
            bytes.push(u8::try_from(buffer >> bits & 255).expect("eight bits"));
        }
    }
    let mut mac: Hmac<Sha1> = Hmac::new_from_slice(&bytes).expect("a key of any length");
    mac.update(&(now_ms / STEP_MS).to_be_bytes());
    let hash = mac.finalize().into_bytes();
    let at = usize::from(hash[19] & 15);
    let number = u32::from_be_bytes([hash[at] & 127, hash[at + 1], hash[at + 2], hash[at + 3]]);
    format!("{:06}", number % 1_000_000)
}
