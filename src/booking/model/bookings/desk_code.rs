//! Desk codes: the content of a desk's QR code, which proves presence at check-in.
//!
//! A code is derived from the desk's id and a secret of the state, so it needs no record of its own
//! and cannot be guessed. The secret comes with the first key that signs access tokens, and changes
//! only when an operator rotates the desk codes.

use crate::values::{DeskId, KeySecret};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// 80 bits, written as sixteen characters of Crockford's base 32 in lower case.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeskCode([u8; 10]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a desk's code is sixteen letters and digits")]
pub struct DeskCodeError;

const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
const DIGITS: usize = 16;

impl DeskCode {
    pub fn of(secret: &KeySecret, desk: DeskId) -> DeskCode {
        let mut hasher = blake3::Hasher::new_keyed(secret.expose());
        hasher.update(&desk.number().to_be_bytes());
        let hash = hasher.finalize();
        let (code, _) = hash.as_bytes().split_first_chunk().expect("a hash has 32 bytes");
        DeskCode(*code)
    }
}

/// Derives the secret of desk codes from the first key that signs access tokens.
pub(crate) fn secret_from(signing: &KeySecret) -> KeySecret {
    let context = "mesto 2026 check-in codes of desks";
    KeySecret::new(blake3::derive_key(context, signing.expose()))
}

impl fmt::Display for DeskCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut bytes = [0; 16];
        bytes[6..].copy_from_slice(&self.0);
        let number = u128::from_be_bytes(bytes);

        // Each character holds five bits, the most significant first.
        for place in (0..DIGITS).rev() {
            let digit = usize::try_from((number >> (place * 5)) & 31).expect("five bits fit");
            fmt::Write::write_char(f, char::from(ALPHABET[digit]))?;
        }
        Ok(())
    }
}

/// A code opens something, so it does not belong in logs.
impl fmt::Debug for DeskCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DeskCode(…)")
    }
}

impl FromStr for DeskCode {
    type Err = DeskCodeError;

    fn from_str(text: &str) -> Result<Self, DeskCodeError> {
        if text.len() != DIGITS {
            return Err(DeskCodeError);
        }

        let mut number = 0u128;
        for byte in text.bytes() {
            let digit = ALPHABET.iter().position(|&known| known == byte).ok_or(DeskCodeError)?;
            number = number << 5 | digit as u128;
        }

        let bytes = number.to_be_bytes();
        let (_, code) = bytes.split_last_chunk().expect("a number of 128 bits has 16 bytes");
        Ok(DeskCode(*code))
    }
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]
mod tests {
    use super::*;

    #[test]
    fn desk_code_round_trips_and_is_unique_to_its_desk() {
        let secret = secret_from(&KeySecret::new([7; 32]));
        let desk = DeskId::assigned(5, 1);
        let code = DeskCode::of(&secret, desk);
        assert_eq!(code.to_string().parse(), Ok(code));
        assert_eq!(code, DeskCode::of(&secret, desk));
        assert_ne!(code, DeskCode::of(&secret, DeskId::assigned(5, 2)));
        let other = secret_from(&KeySecret::new([8; 32]));
        assert_ne!(code, DeskCode::of(&other, desk));
        assert_eq!(format!("{code:?}"), "DeskCode(…)");
        let ends = "zzzzzzzzzzzzzzzz".parse::<DeskCode>().unwrap();
        assert_eq!(ends, DeskCode([255; 10]));
    }

    #[test]
    fn malformed_code_is_refused() {
        for text in [
            "",
            "000000000000000",
            "00000000000000000",
            "000000000000000u",
            "000000000000000A",
            "00000000000000é",
        ] {
            assert_eq!(text.parse::<DeskCode>(), Err(DeskCodeError), "{text}");
        }
    }
}
