//! Generations, which say which of several related clusters may sell.
//!
//! A cluster and its restores are a family. Each restore, and each confirmation by an operator,
//! takes a higher generation. A cluster that hears of a higher one than its own holds.
//!
//! A generation's number is the time at which it was taken, unless a higher one is known. So two
//! restores of one backup file differ, although neither knows of the other.

use serde::{Deserialize, Serialize};

use crate::types::{ClusterId, StorageId};

const SEAL_CONTEXT: &str = "mesto 2027 generations";
const NAME_CONTEXT: &str = "mesto 2027 family names";

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Generation {
    /// 0 for a cluster that has never taken another's place.
    pub number: u64,
    /// The id of the cluster that has taken it.
    pub cluster: String,
}

impl Generation {
    /// The number to take at `now_ms`, if `highest` is the highest that is known.
    pub fn next_number(highest: u64, now_ms: u64) -> u64 {
        highest.saturating_add(1).max(now_ms)
    }

    /// Whether a cluster of the generation `other` must hold for this one.
    pub fn replaces(&self, other: &Self) -> bool {
        self.number > 0 && self > other
    }
}

/// The secret that a cluster shares with its restores: the id of one of its first disks. That is
/// random, and leaves the cluster only in its backups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Family(pub(crate) StorageId);

impl Family {
    /// A name for it that tells nothing of the secret.
    pub fn name(self) -> String {
        let hash = blake3::Hash::from(self.key(NAME_CONTEXT));
        hash.to_hex()[..32].to_owned()
    }

    /// Proves to relatives that a cluster has a generation. Repeating it does no harm, because a
    /// generation is never given back.
    pub(crate) fn seal(self, cluster: ClusterId, number: u64) -> blake3::Hash {
        let claim = format!("{cluster} {number}");
        blake3::keyed_hash(&self.key(SEAL_CONTEXT), claim.as_bytes())
    }

    fn key(self, context: &str) -> [u8; 32] {
        blake3::derive_key(context, &self.0.0.to_le_bytes())
    }
}
