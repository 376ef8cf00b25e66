//! The envelope of a command: its actor, its idempotency key, and the fingerprint of its request.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::Command;
use crate::model::{Actor, ProposerCalendar};
use crate::values::{Added, Amount, KeyId, Month, Seed, UserId, codec};

/// The longest encoded envelope, in bytes.
pub const MAX_COMMAND_BYTES: usize = 128 * 1024;

/// A command with the data that makes it safe to send twice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Envelope {
    /// A command is applied once for each key, and a repeat gets the same reply.
    pub dedup: DedupKey,
    /// Identifies the request. Another fingerprint under the same key is refused.
    pub fingerprint: Fingerprint,
    pub actor: Actor,
    pub command: Command,
    /// The current month, with a command that [changes terms](Command::changes_terms): the latest
    /// that has begun in any space. Earlier months keep their terms. Without it, the month in UTC
    /// counts.
    pub month: Added<8, Month>,
    /// With a command that [needs a date](Command::needs_date).
    pub timing: Added<9, ProposerCalendar>,
    /// The command is refused if its bookings add more than this to what is invoiced.
    pub max_amount: Added<12, Amount>,
    /// With one of several commands whose news each person gets in one email.
    pub step: Added<13, ActionStep>,
    /// The source of the secrets that the caller is shown, if a retry must show them again. The
    /// draw of the attempt that is decided is stored with the reply, and returned to every other
    /// attempt.
    #[serde(skip)]
    pub draw: Option<Draw>,
}

/// The place of a command among those of one action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ActionStep {
    First,
    /// It follows the first step, which has this log index.
    After(u64),
}

/// The input from which the secrets of one request are derived, together with the client's own key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Draw {
    /// Random for each attempt.
    pub seed: Seed,
    /// The key whose secret goes in: the one that signed then.
    pub key: KeyId,
}

impl Envelope {
    /// The bytes for the log.
    pub fn encode(&self) -> Vec<u8> {
        codec::encode_with(self, self.draw.as_ref())
    }

    /// Whether the output of [`Self::encode`] is within [`MAX_COMMAND_BYTES`]. Its length alone
    /// does not decide this: the decoder counts each number at its full width, which is at most
    /// nine times its encoded size.
    pub fn is_readable(bytes: &[u8]) -> bool {
        bytes.len() <= MAX_COMMAND_BYTES / 16 || Self::decode(bytes).is_ok()
    }

    /// Decodes the output of [`Self::encode`].
    pub fn decode(bytes: &[u8]) -> Result<Envelope, codec::DecodeError> {
        let (envelope, draw) = codec::decode_with::<Envelope, _, MAX_COMMAND_BYTES>(bytes)?;
        Ok(Envelope { draw, ..envelope })
    }
}

/// An idempotency key: identifies one request, however often it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum DedupKey {
    /// From a client's `Idempotency-Key`; remembered for 24 to 48 hours.
    Client([u8; 16]),
    /// Drawn at random by a node, for its own retries; remembered as long.
    Node([u8; 16]),
}

impl DedupKey {
    /// The key of a signed-in user's `Idempotency-Key`. Two users never share one.
    pub fn for_user(user: UserId, client_key: &str) -> DedupKey {
        let mut hasher = blake3::Hasher::new_derive_key("mesto 2026 idempotency key of a user");
        hasher.update(&user.number().to_be_bytes());
        hasher.update(client_key.as_bytes());
        DedupKey::Client(first_half(&hasher.finalize()))
    }

    /// The key of an `Idempotency-Key` sent without signing in. `scope` is the subject of the
    /// request (the email address of a registration), so that anonymous callers' keys stay apart.
    pub fn for_anonymous(scope: &str, client_key: &str) -> DedupKey {
        let mut hasher = blake3::Hasher::new_derive_key("mesto 2026 idempotency key of a stranger");
        hasher.update(&(scope.len() as u64).to_be_bytes());
        hasher.update(scope.as_bytes());
        hasher.update(client_key.as_bytes());
        DedupKey::Client(first_half(&hasher.finalize()))
    }

    /// Derives the key of one step of a multi-step request. It is stored for as long as this key.
    /// `step` identifies the step by data that a retry also has.
    pub fn for_step(self, step: &[&[u8]]) -> DedupKey {
        let (DedupKey::Client(whole) | DedupKey::Node(whole)) = self;

        // Each part goes in with its length, so that two lists of parts never hash the same bytes.
        let mut hasher = blake3::Hasher::new_derive_key("mesto 2026 idempotency key of a step");
        hasher.update(&whole);
        for part in step {
            hasher.update(&(part.len() as u64).to_be_bytes());
            hasher.update(part);
        }

        let half = first_half(&hasher.finalize());
        match self {
            DedupKey::Client(_) => DedupKey::Client(half),
            DedupKey::Node(_) => DedupKey::Node(half),
        }
    }
}

/// 128 bits of a hash over method, path and body of a request.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fingerprint([u8; 16]);

impl Fingerprint {
    /// The fingerprint of these parts, in this order. The boundaries between parts affect the
    /// result.
    pub fn of(parts: &[&[u8]]) -> Fingerprint {
        let mut hasher = blake3::Hasher::new_derive_key("mesto 2026 request fingerprint");
        for part in parts {
            hasher.update(&(part.len() as u64).to_be_bytes());
            hasher.update(part);
        }
        Fingerprint(first_half(&hasher.finalize()))
    }

    pub const fn from_bytes(bytes: [u8; 16]) -> Fingerprint {
        Fingerprint(bytes)
    }
}

impl fmt::Debug for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The fingerprint may cover a short password, so hide it to prevent guessing.
        f.write_str("Fingerprint(…)")
    }
}

fn first_half(hash: &blake3::Hash) -> [u8; 16] {
    let (half, _) = hash.as_bytes().split_first_chunk().expect("a hash has 32 bytes");
    *half
}
