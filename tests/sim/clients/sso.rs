//! Single sign-on, from the provider's verified assertion on. The provider itself is not simulated.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use mesto_booking::model::{Assertion, ProviderSettings, SsoCommand};
use mesto_booking::values::{Added, Change, ProviderId};
use serde_json::{Value, json};

use super::identity::text;
use super::{ASK_AGAIN, Client, PATIENCE_MS};
use crate::clients::state::Received;
use crate::http::Request;
use crate::machine::{OPERATOR, routes};

const PROVIDERS: &str = "/api/v1/admin/identity-providers";
/// The part of the stories that turn passwords off for a moment, which hinders all other clients.
const PASSWORDS_OFF: f64 = 0.3;
/// How long to wait for one node while passwords may be off, in milliseconds.
const HURRY_MS: u64 = 1_000;

impl Client {
    /// Adds a provider, signs in through it, unlinks the account and deletes the provider.
    pub(super) async fn sign_in_through_provider(&mut self) -> Option<()> {
        let provider = self.add_provider().await?;
        let path = format!("{PROVIDERS}/{}", text(&provider, "id"));
        let email = if self.rng.chance(0.5) {
            self.somebody("linked").await?.0
        } else {
            format!("vouched-{}@example.com", self.key())
        };
        let token = self.finish_sign_in_twice(&provider, &email).await?;
        let me = Request::new("GET", "/api/v1/me").token(&token);
        self.expect_success(me.clone(), "a session from a provider").await?;
        if self.clients.plan.is_tour || self.rng.chance(PASSWORDS_OFF) {
            self.turn_passwords_off_and_on().await;
        }
        self.order(Request::new("DELETE", format!("/api/v1/admin/users/{email}/identities")))
            .await?;
        self.expect_refusal(me, "unauthenticated", "a session of an unlinked account").await?;
        self.order(Request::new("DELETE", path)).await.map(drop)
    }

    /// The API would fetch a new provider's discovery document, so only the client secret goes
    /// through it.
    async fn add_provider(&mut self) -> Option<Value> {
        let name = self.key();
        let settings = ProviderSettings {
            name: name.parse().ok()?,
            issuer: format!("https://{name}.example"),
            client_id: "mesto".to_owned(),
            scopes: Vec::new(),
            create_accounts: true,
            domains: Vec::new(),
            role_claim: None,
            roles: Vec::new(),
            plan_claim: None,
            plans: Vec::new(),
            trust_unverified_emails: Added(None),
            session_hours: Added(None),
            tokens_lapse: Added(None),
            team_claim: Default::default(),
        };
        let save = SsoCommand::SaveProvider {
            provider: None,
            settings: Box::new(settings),
            client_secret: Change::Keep,
        };
        self.propose(save.into()).await?;
        let all = self.order(Request::new("GET", PROVIDERS)).await?.body;
        let added = all["items"].as_array()?.iter().find(|it| it["name"] == *name)?;
        let change = Request::new("PATCH", format!("{PROVIDERS}/{}", text(added, "id")));
        Some(
            self.order(change.body(json!({"client_secret": "a secret of the client"}))).await?.body,
        )
    }

    /// One cookie, shown to two nodes at once, opens one session at the most. Returns its access
    /// token.
    async fn finish_sign_in_twice(&mut self, provider: &Value, email: &str) -> Option<String> {
        let id: ProviderId = text(provider, "id").parse().ok()?;
        let assertion = Assertion {
            provider: id,
            provider_version: u32::try_from(provider["version"].as_u64()?).ok()?,
            subject: email.to_owned(),
            email: email.parse().ok(),
            name: None,
            role: None,
            plan: Change::Keep,
            signed_in_as: None,
            team: Default::default(),
            invite: Default::default(),
        };
        let cookie = json!({
            "next": "/", "provider": id, "provider_version": assertion.provider_version, "redirect_uri": "",
            "seed": blake3::hash(email.as_bytes()).as_bytes(), "expires_at_ms": u64::MAX, "assertion": assertion
        });
        let finish = Request::new("POST", routes::SIGN_IN).body(cookie);
        let clients = Arc::clone(&self.clients);
        let there = *self.rng.pick(&clients.nodes.lock());
        let told = tokio::join!(
            clients.ask(self.node, finish.clone(), PATIENCE_MS),
            clients.ask(there, finish, PATIENCE_MS)
        );
        let token = |told| match told {
            Received::Answer(response) if response.is_success() => {
                Some(text(&response.body, "access_token"))
            }
            _ => None,
        };
        let one = token(told.0);
        let other = token(told.1);
        if one.is_some() && other.is_some() {
            clients.shared.fail("accounts", "one sign-in through a provider opened two sessions");
        }
        one.or(other)
    }

    async fn turn_passwords_off_and_on(&mut self) {
        self.clients.passwords_were_off.store(true, Ordering::Relaxed);
        if self.allow_passwords(false).await {
            let account = json!({"email": format!("barred-{}@example.com", self.key()), "password": "a password in vain"});
            self.switch();
            let told = self
                .clients
                .ask(self.node, Request::new("POST", "/api/v1/users").body(account), HURRY_MS)
                .await;
            if matches!(told, Received::Answer(response) if response.is_success()) {
                self.clients
                    .shared
                    .fail("accounts", "somebody registered while passwords were off");
            }
        }
        while !self.allow_passwords(true).await {}
    }

    /// Repeats the request under its key until it is decided, so that no late copy leaves passwords
    /// off. Whether it succeeded.
    async fn allow_passwords(&mut self, enabled: bool) -> bool {
        let request =
            Request::new("PUT", "/api/v1/admin/password-sign-in").body(json!({"enabled": enabled}));
        let request = request.token(OPERATOR).key(&self.key());
        loop {
            if let Received::Answer(response) =
                self.clients.ask(self.node, request.clone(), HURRY_MS).await
                && response.status < 500
                && response.status != 429
            {
                return response.is_success();
            }
            self.switch();
            tokio::time::sleep(ASK_AGAIN).await;
        }
    }
}
