//! Law 10: after a new password, no earlier session or emailed link lets anybody in.
//!
//! The member signs in at once, and is told.

use serde_json::json;

use crate::{
    api::{
        club::{Club, email},
        fixture::{Call, OPERATOR, PASSWORD, Response, get, post, put},
    },
    rng::Rng,
};

/// Something that an intruder may hold.
#[derive(Debug)]
enum Secret {
    Access(String),
    Refresh(String),
    ResetLink(String),
    AddressLink(String),
}

impl Secret {
    fn call(&self) -> Call {
        match self {
            Self::Access(token) => get("/api/v1/me").token(token),
            Self::Refresh(token) => {
                post("/api/v1/sessions/refresh").json(&json!({"refresh_token": token}))
            }
            Self::ResetLink(token) => post("/api/v1/password-resets/confirm")
                .json(&json!({"token": token, "password": "the intruder's own"})),
            Self::AddressLink(token) => {
                post("/api/v1/email-verifications/confirm").json(&json!({"token": token}))
            }
        }
    }
}

struct Account {
    club: Club,
    password: String,
    secrets: Vec<Secret>,
}

impl Account {
    async fn sign_in(&self, password: &str) -> Response {
        let body = json!({"email": email("anna"), "password": password});
        self.club.app.send(post("/api/v1/sessions").json(&body)).await
    }

    /// The access token and the refresh token; `None` during a lockout.
    async fn session(&self) -> Option<[String; 2]> {
        let session = self.sign_in(&self.password).await.body;
        Some([
            session["access_token"].as_str()?.to_owned(),
            session["refresh_token"].as_str()?.to_owned(),
        ])
    }

    /// `None` beyond the limit on emails.
    async fn link(&self, call: Call, to: &str) -> Option<String> {
        self.club.app.send(call.json(&json!({"email": to}))).await;
        Some(self.club.app.mail_queue.take_newest_to(to)?.token.reveal().to_owned())
    }

    async fn intrude(&mut self, rng: &mut Rng) -> Option<()> {
        match rng.below(5) {
            0 => {
                let [access, refresh] = self.session().await?;
                self.secrets.extend([Secret::Access(access), Secret::Refresh(refresh)]);
            }
            1 => {
                let link = self.link(post("/api/v1/password-resets"), &email("anna")).await?;
                self.secrets.push(Secret::ResetLink(link));
            }
            2 => {
                let [access, _] = self.session().await?;
                let link =
                    self.link(post("/api/v1/me/email").token(&access), &email("mallory")).await?;
                self.secrets.push(Secret::AddressLink(link));
            }
            3 => {
                for _ in 0..10 {
                    self.sign_in("a wrong guess").await;
                }
            }
            _ => self.club.edit_desk("active", rng.chance(0.5).into()).await,
        }
        Some(())
    }

    /// `None` if this way is not open now.
    async fn set_password(&mut self, way: u64, new: String) -> Option<()> {
        let call = match way {
            0 => {
                let [access, _] = self.session().await?;
                post("/api/v1/me/password")
                    .token(&access)
                    .json(&json!({"current_password": self.password, "new_password": new}))
            }
            1 => {
                let link = self.link(post("/api/v1/password-resets"), &email("anna")).await?;
                post("/api/v1/password-resets/confirm")
                    .json(&json!({"token": link, "password": new}))
            }
            _ => put("/api/v1/admin/users/anna@example.com/password")
                .token(OPERATOR)
                .json(&json!({"password": new, "take_over": way == 3})),
        };
        self.club.app.succeeds(call).await;
        self.password = new;
        Some(())
    }
}

#[tokio::test]
async fn after_a_new_password_only_that_password_lets_anybody_in() {
    let mut changes = 0;
    for seed in 0..12 {
        let mut rng = Rng::new(seed, "passwords");
        let club = Club::new(&["anna"]).await;
        if rng.chance(0.5) {
            club.verify("anna").await;
        }
        let mut account = Account { club, password: PASSWORD.to_owned(), secrets: Vec::new() };
        for round in 0..4 {
            for _ in 0..3 {
                account.intrude(&mut rng).await;
            }
            let way = rng.below(4);
            if account.set_password(way, format!("a new password {round}")).await.is_none() {
                continue;
            }
            changes += 1;
            for secret in std::mem::take(&mut account.secrets) {
                let response = account.club.app.send(secret.call()).await;
                assert!(
                    response.status.is_client_error(),
                    "seed {seed}, way {way}: {secret:?} still works"
                );
            }
            assert!(
                account.session().await.is_some(),
                "seed {seed}, way {way}: the member is locked out"
            );
            let told = account
                .club
                .emails()
                .await
                .iter()
                .filter(|it| it.subject.contains("password was changed"))
                .count();
            assert_eq!(told, 1, "seed {seed}, way {way}");
            account.club.app.clock.advance_ms(16 * 60_000);
        }
    }
    assert!(changes >= 24, "only {changes} passwords were set");
}
