//! Imports from files, and the invitations of imported members.
//!
//! A file that is imported again finds its rows stored.

use serde_json::{Value, json};

use super::identity::{POLL_PAUSE, POLLING_MS, text};
use super::{Client, SPACE};
use crate::coverage::Event;
use crate::http::Request;
use crate::machine::OPERATOR;
use crate::mail::{BOUNCING, UNLUCKY};

impl Client {
    /// Imports two members and their bookings. One accepts the invitation, and cancels what was
    /// imported.
    pub(super) async fn import_members_and_bookings(&mut self) -> Option<()> {
        let key = self.key();
        let [one, other] = ["a", "b"].map(|which| format!("moved-{key}-{which}@example.com"));
        self.import_twice("members?invite=true", format!("email,name\n{one},One\n{other},Other\n"))
            .await?;

        // These are days of the other import too, so some rows are refused.
        let mut file = "email,hall,desk,start,end,title\n".to_owned();
        for email in [&one, &one, &other] {
            let desk = self.rng.below(self.clients.plan.load.desks);
            let day = self.rng.between(12, 13);
            let from = self.rng.between(8, 20);
            let at = |hour| format!("2026-03-{day} {hour:02}:00");
            file += &format!("{email},Main,A-{desk},{},{},Moved in\n", at(from), at(from + 1));
        }
        self.import_twice(&format!("bookings?space={SPACE}"), file).await?;

        let account = json!({"email": one, "password": "a first password"});
        let accept =
            json!({"token": self.invitation_to(&one).await?, "password": account["password"]});
        let accept = Request::new("POST", "/api/v1/password-resets/confirm").body(accept);
        self.body_of(accept.clone()).await?;
        self.clients.count(Event::InvitationUsed);
        self.expect_refusal(accept, "token_invalid", "an invitation that was used").await?;
        let session = self.body_of(Request::new("POST", "/api/v1/sessions").body(account)).await?;
        let token = text(&session, "access_token");
        let own = self.body_of(Request::new("GET", "/api/v1/bookings").token(&token)).await?;
        let cancel = format!("/api/v1/bookings/{}/cancel", own["items"][0]["id"].as_str()?);
        self.body_of(Request::new("POST", cancel).token(&token)).await?;

        self.add_member_twice().await
    }

    /// Adds a member in one call, which may be retried. Any node then refuses to add them again.
    async fn add_member_twice(&mut self) -> Option<()> {
        let member = json!({"email": format!("added-{}@example.com", self.key())});
        let add = Request::new("POST", "/api/v1/admin/users").body(member);
        self.order(add.clone()).await?;
        self.expect_refusal(add.token(OPERATOR), "email_taken", "a member who was added").await
    }

    pub(super) async fn import_desks(&mut self) -> Option<()> {
        let what = format!("desks?space={}", self.annex().await?.slug);
        let file = "hall,label,zone\nMain,A-0,Quiet\nMain,A-7,\nLoft,L-1,Quiet\n";
        self.import_twice(&what, file.to_owned()).await
    }

    /// One invitation bounces and another meets an outage. An administrator retries a failed email,
    /// and gives one up.
    pub(super) async fn invite_in_vain(&mut self) -> Option<()> {
        let key = self.key();
        let file = format!(
            "email,name\n{BOUNCING}-{key}@example.com,One\n{UNLUCKY}-{key}@example.com,Other\n"
        );
        self.import_file("members?invite=true", file).await?;
        let outbox = Request::new("GET", "/api/v1/admin/outbox").token(OPERATOR);
        self.poll(outbox, |body| body["items"][0].is_object()).await?;
        self.retry_or_drop_email(true).await?;
        self.retry_or_drop_email(false).await
    }

    async fn import_twice(&mut self, what: &str, file: String) -> Option<()> {
        let first = self.import_file(what, file.clone()).await?;
        self.switch();
        let second = self.import_file(what, file).await?;
        let count = |report: &Value, name: &str| report[name].as_u64().unwrap_or(0);
        if count(&second, "unchanged") < count(&first, "rows") - count(&first, "refused") {
            let why = format!("an import of {what} reported {first}, and then {second}");
            self.clients.shared.fail("imports", why);
        }
        Some(())
    }

    async fn import_file(&mut self, what: &str, file: String) -> Option<Value> {
        let import = Request::new("POST", format!("/api/v1/admin/imports/{what}")).file(file);
        Some(self.order(import).await?.body)
    }

    /// The token in the invitation, if it arrives soon.
    async fn invitation_to(&self, email: &str) -> Option<String> {
        let shared = &self.clients.shared;
        let end_ms = shared.now_ms() + POLLING_MS;
        while shared.now_ms() < end_ms {
            if let Some(text) = shared.mail_server.inboxes.lock().get(email) {
                let (_, rest) = text.split_once("?token=")?;
                return rest.split_whitespace().next().map(str::to_owned);
            }
            tokio::time::sleep(POLL_PAUSE).await;
        }
        None
    }
}
