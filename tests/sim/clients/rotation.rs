//! Key rotation, and the ACME records whose keys it wraps. `audit/keys.rs` checks what is stored.

use mesto_booking::Instant;
use mesto_booking::model::{Account, AcmeRecord, Attempt, Certificate, Challenge, PrivateKey};
use mesto_booking::values::codec;
use serde_json::json;

use super::Client;
use super::identity::text;
use crate::clock::START_MS;
use crate::http::Request;
use crate::machine::routes;

impl Client {
    /// Rotates the data key, and stores a secret setting under it.
    pub(super) async fn rotate_data_key(&mut self) -> Option<()> {
        let rotated = self.order(rotate("data-key")).await?;
        *self.clients.rotated_data_key.lock() = Some(text(&rotated.body, "key_id"));
        let (_, mut change) = self.config_change();
        change.body.as_mut()?["mail.smtp_password"] = "a password of the server".into();
        self.order(change).await.map(drop)
    }

    /// Once a revocation is acknowledged, no node takes an older access token.
    pub(super) async fn rotate_signing_and_webhook_keys(&mut self) -> Option<()> {
        self.order(rotate("webhook-key")).await?;
        let (_, token) = self.somebody("outdated").await?;
        let revoke = self.rng.chance(0.4);
        self.order(rotate("signing-key").body(json!({"revoke": revoke}))).await?;
        if !revoke {
            return Some(());
        }
        let me = Request::new("GET", "/api/v1/me").token(&token);
        self.expect_refusal(me, "token_expired", "a token of a revoked key").await
    }

    pub(super) async fn rotate_desk_codes(&mut self) -> Option<()> {
        let desk = self.clients.check_in_desks.lock().first()?.clone();
        let (_, token) = self.somebody("scanning").await?;
        let old = self.scan(&desk, &token).await?;
        self.order(rotate("desk-codes")).await?;
        self.expect_refusal(old, "wrong_desk_code", "an old code of a desk").await
    }

    /// Stores what the leader stores while it orders a certificate.
    pub(super) async fn store_acme_records(&mut self) -> Option<()> {
        let directory = "https://acme.example/directory".to_owned();
        let key = PrivateKey::new(self.rng.next().to_be_bytes().into());
        let records = [
            AcmeRecord::Attempt(Attempt {
                settings: [1; 32],
                count: 1,
                retry_at: Instant::from_ms(START_MS),
                error: None,
            }),
            AcmeRecord::Account(Account {
                directory: directory.clone(),
                email: None,
                credentials: key.clone().into(),
            }),
            AcmeRecord::Challenges(vec![Challenge {
                domain: "mesto.example".to_owned(),
                digest: [2; 32],
            }]),
            AcmeRecord::Certificate(Certificate {
                directory,
                key: key.into(),
                chain: vec![vec![3; 500]],
            }),
        ];
        for record in records {
            self.order(Request::new("POST", routes::ACME).file(codec::encode(&record))).await?;
        }
        Some(())
    }
}

fn rotate(what: &str) -> Request {
    Request::new("POST", format!("/api/v1/cluster/rotate/{what}"))
}
