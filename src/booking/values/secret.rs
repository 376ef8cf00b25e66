//! Secret values, kept out of logs: their `Debug` shows a placeholder, and they have no `Display`.

use crate::values::TextError;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A password's hash in PHC string form (`$argon2id$…`), made before the proposal.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct PasswordHash(String);

impl PasswordHash {
    /// The longest PHC string that is kept, in bytes.
    pub const MAX_BYTES: usize = 256;

    /// Takes a PHC string.
    ///
    /// # Errors
    /// It is longer than [`Self::MAX_BYTES`], or isn't visible ASCII starting with `$`.
    pub fn new(phc: String) -> Result<PasswordHash, TextError> {
        if phc.len() > Self::MAX_BYTES {
            return Err(TextError::TooLong { max_chars: Self::MAX_BYTES });
        }
        if !phc.starts_with('$') || !phc.bytes().all(|b| b.is_ascii_graphic()) {
            return Err(TextError::Malformed);
        }
        Ok(PasswordHash(phc))
    }

    /// The PHC string, for the verifier.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl TryFrom<String> for PasswordHash {
    type Error = TextError;

    fn try_from(phc: String) -> Result<PasswordHash, TextError> {
        PasswordHash::new(phc)
    }
}

impl From<PasswordHash> for String {
    fn from(hash: PasswordHash) -> String {
        hash.0
    }
}

impl fmt::Debug for PasswordHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PasswordHash(…)")
    }
}

/// A 256-bit hash of a refresh token, an API token, an invitation or an emailed token. Only its
/// holder knows the token itself.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TokenHash([u8; 32]);

impl TokenHash {
    pub const fn new(bytes: [u8; 32]) -> TokenHash {
        TokenHash(bytes)
    }

    pub const fn expose(&self) -> &[u8; 32] {
        &self.0
    }

    /// The first half, which the hashes of all refresh tokens of one session have in common, and
    /// nothing else has.
    pub(crate) fn lineage(&self) -> &[u8] {
        &self.0[..16]
    }
}

impl fmt::Debug for TokenHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TokenHash(…)")
    }
}

/// The 160-bit secret that a user's authenticator app shares with the cluster (RFC 6238). A hash of
/// it could not check a code, so the state holds it as it holds the keys that sign.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TotpSecret([u8; 20]);

impl TotpSecret {
    /// The secret with these bytes, which the proposer drew at random.
    pub const fn new(bytes: [u8; 20]) -> TotpSecret {
        TotpSecret(bytes)
    }

    /// The bytes, for checking a code.
    pub const fn expose(&self) -> &[u8; 20] {
        &self.0
    }
}

impl fmt::Debug for TotpSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TotpSecret(…)")
    }
}

/// The 256-bit secret that signs access tokens (HS256).
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeySecret([u8; 32]);

impl KeySecret {
    /// The secret with these bytes, which the proposer drew at random.
    pub const fn new(bytes: [u8; 32]) -> KeySecret {
        KeySecret(bytes)
    }

    /// The bytes, for the signer.
    pub const fn expose(&self) -> &[u8; 32] {
        &self.0
    }
}

impl fmt::Debug for KeySecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("KeySecret(…)")
    }
}

/// The proposer's random seed for the secrets of one request. The secrets are derived from the
/// seed, a signing key and the client's `Idempotency-Key`, of which the state stores only a hash.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seed([u8; 16]);

impl Seed {
    pub const fn new(bytes: [u8; 16]) -> Seed {
        Seed(bytes)
    }

    /// The bytes, for deriving a secret.
    pub const fn expose(&self) -> &[u8; 16] {
        &self.0
    }
}

impl fmt::Debug for Seed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Seed(…)")
    }
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]
mod tests {
    use super::*;

    #[test]
    fn debug_redacts_secrets() {
        let hash = PasswordHash::new("$argon2id$v=19$secret".to_owned()).unwrap();
        let shown = format!(
            "{hash:?} {:?} {:?} {:?} {:?}",
            TokenHash::new([7; 32]),
            KeySecret::new([7; 32]),
            TotpSecret::new([7; 20]),
            Seed::new([7; 16])
        );
        assert_eq!(shown, "PasswordHash(…) TokenHash(…) KeySecret(…) TotpSecret(…) Seed(…)");
    }

    #[test]
    fn secrets_expose_their_original_value() {
        let longest = format!("${}", "a".repeat(PasswordHash::MAX_BYTES - 1));
        let hash = PasswordHash::new(longest.clone()).unwrap();
        assert_eq!(hash.expose(), longest);
        assert_eq!(TokenHash::new([7; 32]).expose(), &[7; 32]);
        assert_eq!(KeySecret::new([8; 32]).expose(), &[8; 32]);
        assert_eq!(Seed::new([9; 16]).expose(), &[9; 16]);
    }

    #[test]
    fn a_plain_password_is_not_taken_for_a_hash() {
        assert!(PasswordHash::new("hunter2".to_owned()).is_err());
        assert!(PasswordHash::new("$with space".to_owned()).is_err());
        assert!(PasswordHash::new(format!("${}", "a".repeat(256))).is_err());
    }
}
