//! The signed, expiring cookie that carries a sign-in from one node to any other.

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use mesto_booking::model::{Assertion, SigningKey};
use mesto_booking::values::{Added, KeyId, KeySecret, ProviderId, TokenHash, codec};
use mesto_booking::{Instant, query};
use serde::{Deserialize, Serialize};

use super::sign_in::SIGN_IN_TTL_S;
use crate::shared::{Consistency, Context, Failure, Viewer, boxed};
use crate::use_cases::{Secret, Service};

/// A sign-in that has begun. Only the browser's `HttpOnly` cookie holds it.
#[derive(Clone, Serialize, Deserialize)]
pub struct Started {
    /// The local page to open afterwards.
    pub next: String,
    pub(super) provider: ProviderId,
    pub(super) provider_version: u32,
    /// The token request repeats it, whichever node sends that.
    pub(super) redirect_uri: String,
    /// The source of the state, the nonce and the PKCE verifier.
    pub(super) seed: [u8; 32],
    pub(super) expires_at_ms: u64,
    /// The provider's assertion, once it has been received.
    pub(super) assertion: Option<Assertion>,
    /// The invitation whose link it began with.
    pub(super) invite: Added<9, TokenHash>,
}

impl Started {
    pub(super) fn state(&self) -> String {
        self.derive("mesto 2026 state of a sign-in")
    }

    pub(super) fn nonce(&self) -> String {
        self.derive("mesto 2026 nonce of a sign-in")
    }

    pub(super) fn verifier(&self) -> String {
        self.derive("mesto 2026 PKCE verifier of a sign-in")
    }

    fn derive(&self, purpose: &str) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(blake3::derive_key(purpose, &self.seed))
    }
}

impl Service {
    /// The cookie's value: the signing key's id, the MAC and the payload.
    #[boxed]
    pub async fn sign_in_cookie(
        &self,
        context: &Context,
        started: &Started,
    ) -> Result<Secret, Failure> {
        let key = self.newest_key(context).await?;
        let payload = codec::encode(started);
        let mac = mac(&key.secret, &payload);
        let bytes = [&key.id.number().to_be_bytes()[..], mac.as_bytes(), &payload].concat();
        Ok(Secret::new(BASE64_URL_SAFE_NO_PAD.encode(bytes)))
    }

    /// The sign-in in a cookie; `None` if it is forged or has expired.
    #[boxed]
    pub async fn started_sign_in(&self, cookie: &str) -> Result<Option<Started>, Failure> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(cookie).unwrap_or_default();
        let parts = bytes
            .split_first_chunk()
            .and_then(|(id, rest)| Some((id, rest.split_first_chunk::<32>()?)));
        let Some((id, (sent_mac, payload))) = parts else {
            return Ok(None);
        };

        let key_id = KeyId::from_number(u64::from_be_bytes(*id));
        let key = self.read(Viewer::System, Consistency::Linearizable, |view| {
            query::signing_key(view.store, key_id)
        });

        // The cookie can open a session, so a retired key counts only as long as a sign-in takes.
        let now_ms = self.now_ms();
        let is_recent = |retired_at: Instant| now_ms < retired_at.as_ms() + SIGN_IN_TTL_S * 1_000;
        let is_valid = |key: &SigningKey| !key.is_revoked() && key.retired_at.is_none_or(is_recent);
        let Some(key) = key.await?.value.filter(is_valid) else {
            return Ok(None);
        };

        // A `Hash` is compared in constant time.
        if mac(&self.data_keys.open(&key.secret)?, payload) != *sent_mac {
            return Ok(None);
        }

        Ok(codec::decode(payload).ok().filter(|started: &Started| now_ms < started.expires_at_ms))
    }
}

fn mac(key: &KeySecret, payload: &[u8]) -> blake3::Hash {
    let key = blake3::derive_key("mesto 2026 cookie of a sign-in", key.expose());
    blake3::keyed_hash(&key, payload)
}
