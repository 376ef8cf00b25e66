//! One-time secrets: shown once, and again only to a retry with the same `Idempotency-Key`.
//!
//! A secret is shown but never stored, so a retry could not read it back, and the retry may reach
//! another node than the one that generated it. With an idempotency key, the secret is therefore
//! derived by a keyed hash from three inputs:
//!
//! ```text
//! a key that signs access tokens    in the state: nobody outside of the cluster has it
//! a new seed for each attempt       in the envelope; the decided attempt's seed is stored with its reply
//! the Idempotency-Key itself        with the client alone: the state has a hash of it
//! ```
//!
//! Concurrent attempts all get the secret derived from the one seed that was decided. The seed
//! expires with the stored reply, so reusing a key after that gives a different secret. A secret
//! that was revoked, used or has expired never comes back.
//!
//! Without a key there can be no retry, so the secret is random.

use mesto_booking::model::Draw;
use mesto_booking::values::{KeySecret, Seed};
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, Reply, query};

use crate::shared::entropy::random;
use crate::shared::{Context, Failure, IdempotencyKey, Proposed, Write};
use crate::use_cases::Service;
use crate::use_cases::write::into_proposed;

/// A request whose response contains a secret. All its attempts have the same fields.
#[derive(Clone, Copy)]
pub(crate) struct SecretRequest<'a> {
    pub(crate) context: &'a Context,
    pub(crate) actor: Actor,
    pub(crate) dedup: DedupKey,
    pub(crate) fingerprint: Fingerprint,
    /// The client's key, if the request may come again.
    pub(crate) key: Option<&'a IdempotencyKey>,
}

/// A decided request and its secret.
pub(crate) struct WithSecret<const N: usize> {
    pub(crate) proposed: Proposed,
    pub(crate) secret: [u8; N],
    /// Whether an earlier try had been decided already.
    pub(crate) again: bool,
}

impl Write {
    /// This write as `actor`'s request for a secret.
    pub(crate) fn secret_request(&self, service: &Service, actor: Actor) -> SecretRequest<'_> {
        SecretRequest {
            context: &self.context,
            actor,
            dedup: self.dedup(service, actor),
            fingerprint: self.fingerprint,
            key: self.key.as_ref(),
        }
    }
}

impl Service {
    /// Generates a secret, proposes the command that `command` builds from it, and returns the
    /// decided secret, which is another attempt's if that came first. `label` separates the secrets
    /// of different calls.
    ///
    /// If `command` fails, a retry still gets the first reply: see [`Service::replay_or`].
    pub(crate) async fn propose_with_secret<const N: usize>(
        &self,
        request: SecretRequest<'_>,
        label: &str,
        command: impl FnOnce(&[u8; N]) -> Result<Command, Failure>,
    ) -> Result<WithSecret<N>, Failure> {
        let SecretRequest { context, actor, dedup, fingerprint, key } = request;

        // With a client's key, the secret must be one that a retry can derive again.
        let (draw, secret) = match key {
            None => (None, random(self.entropy())),
            Some(key) => {
                let signing = self.newest_key(context).await?;
                let seed = Seed::new(random(self.entropy()));
                let secret = derive_secret(&signing.secret, &seed, key, label);
                (Some(Draw { seed, key: signing.id }), secret)
            }
        };

        let reply = match command(&secret) {
            Ok(command) => {
                let (month, timing) = self.calendar_for(actor, &command, Default::default())?;
                let envelope = Envelope {
                    step: Default::default(),
                    dedup,
                    fingerprint,
                    actor,
                    month,
                    timing,
                    max_amount: Default::default(),
                    command,
                    draw,
                };
                self.send(context, &envelope).await?
            }
            Err(failure) if key.is_some() => {
                self.stored_reply_or(dedup, fingerprint, failure).await?
            }
            Err(failure) => return Err(failure),
        };

        let Reply { replayed: again, draw: decided_draw, .. } = reply;
        let proposed = into_proposed(reply)?;

        // If another attempt was decided first, its secret is the one that works.
        let secret = match key {
            Some(key) if decided_draw != draw => self
                .secret_of(decided_draw, proposed.index, key, label)
                .await
                .map_err(Failure::after)?,
            _ => secret,
        };
        Ok(WithSecret { proposed, secret, again })
    }

    /// Derives the secret of the attempt that was decided at this index.
    async fn secret_of<const N: usize>(
        &self,
        decided: Option<Draw>,
        index: u64,
        key: &IdempotencyKey,
        label: &str,
    ) -> Result<[u8; N], Failure> {
        let Some(Draw { seed, key: key_id }) = decided else {
            return Err(Failure::Internal(
                "the stored reply of a request for a secret has no seed",
            ));
        };

        let signing = self.find(index, |view| query::signing_key(view.store, key_id)).await?;
        let secret = self.data_keys.open(&signing.secret)?;
        Ok(derive_secret(&secret, &seed, key, label))
    }
}

fn derive_secret<const N: usize>(
    signing: &KeySecret,
    seed: &Seed,
    key: &IdempotencyKey,
    label: &str,
) -> [u8; N] {
    let hash_key = blake3::derive_key("mesto 2026 secrets of retried requests", signing.expose());
    let mut hasher = blake3::Hasher::new_keyed(&hash_key);
    hasher.update(seed.expose());
    hasher.update(&(label.len() as u64).to_be_bytes());
    hasher.update(label.as_bytes());
    hasher.update(key.as_str().as_bytes());

    let mut secret = [0; N];
    hasher.finalize_xof().fill(&mut secret);
    secret
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_derived_secret_depends_on_every_input() {
        let of = |signing, seed, key: &str, label| {
            let key = IdempotencyKey::parse(key).expect("a key");
            let signing = KeySecret::new([signing; 32]);
            derive_secret::<20>(&signing, &Seed::new([seed; 16]), &key, label)
        };
        let first = of(1, 1, "k", "a");
        assert_eq!(first, of(1, 1, "k", "a"));
        for other in [
            of(2, 1, "k", "a"),
            of(1, 2, "k", "a"),
            of(1, 1, "l", "a"),
            of(1, 1, "k", "b"),
            of(1, 1, "ak", ""),
        ] {
            assert_ne!(first, other);
        }
    }
}
