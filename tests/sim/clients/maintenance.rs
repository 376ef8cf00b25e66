//! Rare requests: suspension, roles, feeds, settings, webhooks and failed emails.
//!
//! An acknowledged revocation must hold on every node.
//!
//! Each story ends at its first unacknowledged request, and then returns `None`.

use mesto_booking::values::MessageId;
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint};
use serde_json::{Value, json};

use super::identity::text;
use super::{Client, PATIENCE_MS};
use crate::clients::state::Received;
use crate::http::{Request, Response};
use crate::machine::{OPERATOR, routes};
use crate::webhooks::TENDED_URL;
use mesto_service::use_cases::EmailKind;

/// How many stories [`Client::maintenance`] has.
pub(super) const STORIES: u64 = 10;

impl Client {
    pub(super) async fn maintenance(&mut self, story: u64) {
        let _ended = match story {
            0 => self.suspend().await,
            1 => self.lend_a_role().await,
            2 => self.sign_out_everywhere().await,
            3 => self.use_a_feed().await,
            4 => self.verify_an_address().await,
            5 => self.withdraw_an_invitation().await,
            6 => self.change_settings().await,
            7 => self.manage_webhook().await,
            8 => self.retry_or_drop_email(true).await,
            _ => self.retry_or_drop_email(false).await,
        };
    }

    async fn suspend(&mut self) -> Option<()> {
        let (email, token) = self.somebody("denied").await?;
        let bar = Request::new("PATCH", format!("/api/v1/admin/users/{email}"));
        self.order(bar.body(json!({"status": "disabled"}))).await?;
        self.expect_suspended(&token).await
    }

    /// No route proposes this command, but it is in the released formats, so every build must apply
    /// it.
    pub(super) async fn suspend_by_old_command(&mut self) -> Option<()> {
        let (_, token) = self.somebody("denied").await?;
        let me = self.body_of(Request::new("GET", "/api/v1/me").token(&token)).await?;
        let user = text(&me, "id").parse().ok()?;
        self.propose(Command::SetUserDisabled { user, disabled: true }).await?;
        self.expect_suspended(&token).await
    }

    async fn expect_suspended(&mut self, token: &str) -> Option<()> {
        let book = self.booking_request_there()?.token(token);
        self.expect_refusal(book, "forbidden", "a booking of somebody who is suspended").await
    }

    async fn lend_a_role(&mut self) -> Option<()> {
        let (email, token) = self.somebody("deputy").await?;
        let give = |user: &str, role: Value| {
            Request::new("PUT", format!("/api/v1/admin/users/{user}/role")).body(role)
        };
        let role = json!({"role": "front_desk", "space": super::SPACE});
        let id = text(&self.order(give(&email, role)).await?.body, "id");
        let uri = format!("/api/v1/admin/spaces/{}/blocks", super::SPACE);
        let look = Request::new("GET", uri).token(&token);
        self.expect_success(look.clone(), "a role that was given").await?;
        self.order(give(&id, json!({"role": "member"}))).await?;
        self.expect_refusal(look, "forbidden", "a role that was taken away").await
    }

    async fn sign_out_everywhere(&mut self) -> Option<()> {
        let (_, token) = self.somebody("leaving").await?;
        let leave = Request::new("DELETE", "/api/v1/sessions");
        self.body_of(leave.token(&token)).await?;
        let me = Request::new("GET", "/api/v1/me").token(&token);
        self.expect_refusal(me, "unauthenticated", "a session after all were closed").await
    }

    async fn use_a_feed(&mut self) -> Option<()> {
        let (_, token) = self.somebody("reader").await?;
        let feed = |method| Request::new(method, "/api/v1/me/calendar-token").token(&token);
        let read = Request::new("GET", text(&self.body_of(feed("POST")).await?, "path"));
        self.expect_success(read.clone(), "an open feed").await?;
        self.body_of(feed("DELETE")).await?;
        self.expect_refusal(read, "unauthenticated", "a closed feed").await
    }

    async fn verify_an_address(&mut self) -> Option<()> {
        let (email, session) = self.somebody("honest").await?;
        let ask = Request::new("POST", "/api/v1/me/email/verification");
        self.body_of(ask.token(&session)).await?;
        let mail = self.clients.shared.mail_queue.take_newest_to(&email)?;
        if mail.purpose != EmailKind::EmailVerification {
            return None;
        }
        let token = mail.token;
        let confirm = Request::new("POST", "/api/v1/email-verifications/confirm");
        let confirm = confirm.body(json!({"token": token.reveal()}));
        self.body_of(confirm.clone()).await?;
        self.expect_refusal(confirm, "token_invalid", "an email that was used").await?;
        self.change_an_address(&email, &session).await
    }

    /// The member takes a new address, and staff give the old one back.
    async fn change_an_address(&mut self, old: &str, session: &str) -> Option<()> {
        let new = format!("new-{old}");
        let ask = Request::new("POST", "/api/v1/me/email").body(json!({"email": new}));
        self.body_of(ask.token(session)).await?;
        let mail = self.clients.shared.mail_queue.take_newest_to(&new)?;
        self.switch();
        let confirm = Request::new("POST", "/api/v1/email-verifications/confirm");
        self.body_of(confirm.body(json!({"token": mail.token.reveal()}))).await?;
        let change = Request::new("PATCH", format!("/api/v1/admin/users/{new}"));
        let details = json!({"email": old, "phone": "+44 7700 900000", "note": "Moved twice"});
        self.order(change.body(details)).await?;
        for address in [old, &new] {
            self.clients.shared.mail_queue.take_newest_to(address);
        }
        Some(())
    }

    async fn withdraw_an_invitation(&mut self) -> Option<()> {
        for max_uses in [1, 50] {
            self.register_after_withdrawal(max_uses).await?;
        }
        Some(())
    }

    async fn register_after_withdrawal(&mut self, max_uses: u16) -> Option<()> {
        let invite =
            Request::new("POST", "/api/v1/admin/invites").body(json!({"max_uses": max_uses}));
        let made = self.order(invite).await?.body;
        let uri = format!("/api/v1/admin/invites/{}", text(&made, "id"));
        self.order(Request::new("DELETE", uri)).await?;
        let email = format!("late-{}@example.com", self.key());
        let body =
            json!({"email": email, "password": "a password of a guest", "invite": made["token"]});
        let register = Request::new("POST", "/api/v1/users").body(body);
        self.expect_refusal(register, "invite_invalid", "an invitation that was withdrawn").await
    }

    async fn change_settings(&mut self) -> Option<()> {
        let body = json!({"language": self.rng.pick(&["en", "ru"])});
        let change = Request::new("PATCH", "/api/v1/admin/settings").body(body);
        self.order(change).await?;
        let brand = Request::new("PUT", "/api/v1/admin/branding").body(json!({"name": self.key()}));
        self.order(brand).await.map(drop)
    }

    async fn manage_webhook(&mut self) -> Option<()> {
        let wanted = json!({"url": TENDED_URL, "events": ["no_show"]});
        let make = Request::new("POST", "/api/v1/admin/webhooks").body(wanted);
        let made = self.order(make).await?;
        let uri = format!("/api/v1/admin/webhooks/{}", text(&made.body, "id"));
        let post = |what: &str| Request::new("POST", format!("{uri}/{what}"));
        let pinged = self.order(post("ping")).await?.index?;
        let care = [
            post("rotate-secret").body(json!({})),
            post("replay").body(json!({"from_index": pinged})),
            post(&format!("messages/{}/replay", MessageId::assigned(pinged, 0))),
            Request::new("PATCH", &uri).body(json!({"enabled": false})),
        ];
        for request in care {
            self.order(request).await;
        }
        self.order(Request::new("DELETE", &uri)).await?;
        self.expect_refusal(post("ping").token(OPERATOR), "not_found", "a webhook that was removed")
            .await
    }

    pub(super) async fn retry_or_drop_email(&mut self, retry: bool) -> Option<()> {
        let look = Request::new("GET", "/api/v1/admin/outbox").token(OPERATOR);
        let mail = text(self.body_of(look).await?["items"].get(0)?, "id");
        let uri = format!("/api/v1/admin/outbox/{mail}");
        let request = if retry {
            Request::new("POST", format!("{uri}/retry"))
        } else {
            self.clients.shared.mail_server.given_up.lock().insert(mail);
            Request::new("DELETE", uri)
        };
        self.order(request).await.map(drop)
    }

    /// A write of the operator's.
    pub(super) async fn order(&mut self, request: Request) -> Option<Response> {
        let response = self.write_there(None, request).await;
        response.filter(Response::is_success)
    }

    /// Has a node propose a command of the operator's as it is.
    pub(super) async fn propose(&mut self, command: Command) -> Option<()> {
        self.propose_as(Actor::Operator, command).await
    }

    pub(super) async fn propose_as(&mut self, actor: Actor, command: Command) -> Option<()> {
        let envelope = Envelope {
            step: Default::default(),
            month: Default::default(),
            timing: Default::default(),
            max_amount: Default::default(),
            dedup: DedupKey::for_anonymous("simulation", &self.key()),
            fingerprint: Fingerprint::of(&[]),
            actor,
            command,
            draw: None,
        };
        self.order(Request::new("POST", routes::PROPOSE).file(envelope.encode())).await.map(drop)
    }

    /// Any node may be unable to answer, and the session may have run out, but none may say that
    /// this is not allowed or not there.
    pub(super) async fn expect_success(&mut self, request: Request, what: &str) -> Option<()> {
        let has_session = has_session(&request);
        let status = self.answer_elsewhere(request).await?.status;
        if matches!(status, 403 | 404) || (status == 401 && !has_session) {
            let why = format!("node {} answered {status} to {what}", self.node);
            self.clients.shared.fail("accounts", why);
        }
        (status < 300).then_some(())
    }

    /// Any node may be unable to answer, the session may have run out, and passwords may be off.
    /// Otherwise the refusal has this code.
    pub(super) async fn expect_refusal(
        &mut self,
        request: Request,
        code: &str,
        what: &str,
    ) -> Option<()> {
        let has_session = has_session(&request);
        let response = self.answer_elsewhere(request).await?;
        let status = response.status;
        let told = response.code();
        let has_run_out = has_session && (told == "unauthenticated" || told == "token_expired");
        let is_excused = matches!(status, 429 | 500..) || has_run_out || told == "passwords_off";
        if told != code && !is_excused {
            let why = format!("node {} answered {status} {told} to {what}", self.node);
            self.clients.shared.fail("accounts", why);
        }
        Some(())
    }

    pub(super) async fn answer_elsewhere(&mut self, request: Request) -> Option<Response> {
        self.switch();
        match self.clients.ask(self.node, request, PATIENCE_MS).await {
            Received::Answer(response) => Some((*response).clone()),
            Received::Refused | Received::Nothing => None,
        }
    }
}

/// Whether its token can run out; the operator's cannot.
fn has_session(request: &Request) -> bool {
    request.token.as_ref().is_some_and(|token| token != OPERATOR)
}
