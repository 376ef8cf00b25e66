//! Refresh token rotation: exchanges a refresh token for a new pair of tokens.
//!
//! A retry gets the session that the first attempt continued, since the new refresh token is
//! derived from the old one and the idempotency key.

use hmac::{Hmac, KeyInit, Mac};
use mesto_booking::{Actor, Command, DedupKey, Fingerprint, Refusal, query, values::TokenHash};
use sha2::{Digest, Sha256};

use super::{sessions::SignedIn, tokens::SecretToken};
use crate::shared::entropy::random;
use crate::shared::{Consistency, Context, Failure, IdempotencyKey, Indexed, ReadView, boxed};
use crate::use_cases::Service;
use crate::use_cases::write::{into_proposed, outcome};

impl Service {
    /// Exchanges a refresh token for a new pair of tokens.
    ///
    /// # Errors
    /// Fails if the token is unknown, or was exchanged before, which also closes its session.
    #[boxed]
    pub async fn refresh(
        &self,
        context: &Context,
        key: Option<&IdempotencyKey>,
        token: &str,
    ) -> Result<Indexed<SignedIn>, Failure> {
        let unknown = || Failure::refused(Refusal::SessionUnknown, 0);
        let old = SecretToken::parse(token).ok_or_else(unknown)?;
        let new = match key {
            None => old.renewed(random(self.entropy())),
            Some(key) => old.successor(key.as_str()),
        };

        let scope = old
            .hash()
            .iter()
            .fold(String::from("refresh "), |text, byte| format!("{text}{byte:02x}"));
        let dedup = key
            .map_or_else(|| self.node_key(), |key| DedupKey::for_anonymous(&scope, key.as_str()));
        let fingerprint = Fingerprint::of(&[b"POST /sessions/refresh", &old.hash()]);
        let command = Command::RotateRefreshToken {
            old: old.refresh_hash(),
            new: new.refresh_hash(),
            ttl_ms: self.limits.refresh_token_s.saturating_mul(1_000),
        };

        // Anyone can invent tokens, so a token that belongs to no session must not reach the log.
        let replayed = if self.knows_refresh_token(old.refresh_hash()).await? {
            None
        } else if key.is_some() {
            // A retry still gets its first reply, although the session has been closed since.
            let reply = self.stored_reply(dedup, fingerprint).await?.ok_or_else(unknown)?;
            Some(into_proposed(reply)?)
        } else {
            return Err(unknown());
        };

        let signing_key = self.newest_key(context).await?;
        let proposed = match replayed {
            Some(replayed) => replayed,
            None => self.propose_as(context, Actor::System, dedup, fingerprint, command).await?,
        };
        let (session, user_id) = outcome!(proposed, Session { id, user, .. } => (id, user))?.value;

        // The old token is used up by now, so a failure must say that the write took effect.
        let user = self
            .find(proposed.index, |view| query::user(view.store, user_id))
            .await
            .map_err(Failure::after)?;
        let access_token = self.access_token(&signing_key, user.id, session)?;
        Ok(Indexed { value: self.signed_in(access_token, new, user), index: proposed.index })
    }

    /// Whether a refresh token is, or was, that of an open session.
    async fn knows_refresh_token(&self, hash: TokenHash) -> Result<bool, Failure> {
        let reader = |view: &ReadView<'_>| query::session_by_token(view.store, hash).is_some();
        if self.read_local(reader)?.value {
            return Ok(true);
        }

        // This node may be behind.
        Ok(self.read(None, Consistency::Linearizable, reader).await?.value)
    }
}

/// Refresh tokens. All tokens of a session share their first half, and so do their hashes. This
/// identifies an exchanged token, however old it is. The second half is unique to each token.
impl SecretToken {
    /// Returns the token that replaces this one, with `own` as its new half.
    fn renewed(&self, own: [u8; 16]) -> Self {
        let mut bytes = *self.expose();
        bytes[16..].copy_from_slice(&own);
        Self::from_bytes(bytes)
    }

    /// Returns the replacement token for a request with an idempotency key. Only a holder of this
    /// token can compute it.
    fn successor(&self, key: &str) -> Self {
        let mut mac: Hmac<Sha256> =
            Hmac::new_from_slice(self.expose()).expect("HMAC takes a key of any length");
        mac.update(b"mesto refresh token\0");
        mac.update(key.as_bytes());
        self.renewed(first_half(&mac.finalize().into_bytes()))
    }

    /// Returns the hash of a refresh token that the state stores.
    pub(super) fn refresh_hash(&self) -> TokenHash {
        let lineage = Sha256::new()
            .chain_update(b"mesto refresh token's lineage\0")
            .chain_update(&self.expose()[..16]);

        let mut hash = [0; 32];
        hash[..16].copy_from_slice(&first_half(&lineage.finalize()));
        hash[16..].copy_from_slice(&first_half(&self.hash()));
        TokenHash::new(hash)
    }
}

/// Returns the first half of a hash. Finding an input for it is as hard as guessing half of a
/// token.
fn first_half(hash: &[u8]) -> [u8; 16] {
    let half = hash.first_chunk();
    *half.expect("SHA-256 gives thirty-two bytes")
}
