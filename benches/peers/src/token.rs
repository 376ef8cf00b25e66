//! JSON Web Tokens signed with HMAC-SHA-256, as a team would check them in front of a database.

use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context as _, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use serde::{Deserialize, Serialize};
use sha2::Sha256;

const HEADER: &str = r#"{"alg":"HS256","typ":"JWT"}"#;
/// Longer than any run.
const LIFE_S: u64 = 24 * 3_600;

#[derive(Debug, Serialize, Deserialize)]
struct Claims {
    sub: u32,
    exp: u64,
}

/// Signs and checks with one key.
#[derive(Clone)]
pub(crate) struct Tokens(Hmac<Sha256>);

impl std::fmt::Debug for Tokens {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("[redacted]")
    }
}

impl Tokens {
    pub(crate) fn new(key: &[u8]) -> anyhow::Result<Self> {
        Ok(Self(Hmac::new_from_slice(key)?))
    }

    pub(crate) fn sign(&self, user: u32) -> anyhow::Result<String> {
        let exp = now_s()? + LIFE_S;
        let claims = serde_json::to_string(&Claims { sub: user, exp })?;
        let mut text = URL_SAFE_NO_PAD.encode(HEADER);
        text.push('.');
        text.push_str(&URL_SAFE_NO_PAD.encode(claims));
        let mac = self.0.clone().chain_update(text.as_bytes());
        text.push('.');
        text.push_str(&URL_SAFE_NO_PAD.encode(mac.finalize().into_bytes()));
        Ok(text)
    }

    /// Returns the token's user, or an error if the token is not ours or has expired.
    pub(crate) fn verify(&self, token: &str) -> anyhow::Result<u32> {
        let (signed, mac) = token.rsplit_once('.').context("a token without a MAC")?;
        let mac = URL_SAFE_NO_PAD.decode(mac).context("a MAC in other letters")?;
        let expected = self.0.clone().chain_update(signed.as_bytes());
        expected.verify_slice(&mac).context("a foreign token")?;
        let (header, claims) = signed.split_once('.').context("a token without claims")?;
        ensure!(URL_SAFE_NO_PAD.decode(header)? == HEADER.as_bytes(), "a token of another kind");
        let claims: Claims = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(claims)?)?;
        ensure!(claims.exp > now_s()?, "the token has expired");
        Ok(claims.sub)
    }
}

fn now_s() -> anyhow::Result<u64> {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    Ok(since.context("the clock stands before 1970")?.as_secs())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_our_own_tokens_are_taken() {
        let ours = Tokens::new(b"one key").expect("any length");
        let theirs = Tokens::new(b"another key").expect("any length");
        let token = ours.sign(7).expect("it signs");
        assert_eq!(ours.verify(&token).expect("it is ours"), 7);
        assert!(theirs.verify(&token).is_err());
        assert!(ours.verify("").is_err());
        assert!(ours.verify("a.b.c").is_err());
        for at in 0..token.len() {
            let mut changed = token.clone().into_bytes();
            changed[at] = if changed[at] == b'A' { b'B' } else { b'A' };
            let changed = String::from_utf8(changed).expect("ASCII");
            // The last letter of a text in base64 has bits that mean nothing, which decoding
            // refuses.
            assert!(ours.verify(&changed).is_err(), "letter {at}");
        }
    }

    #[test]
    fn an_expired_token_is_refused() {
        let tokens = Tokens::new(b"key").expect("any length");
        let text = format!(
            "{}.{}",
            URL_SAFE_NO_PAD.encode(HEADER),
            URL_SAFE_NO_PAD.encode(r#"{"sub":1,"exp":1000}"#)
        );
        let mac = tokens.0.clone().chain_update(text.as_bytes()).finalize();
        let token = format!("{text}.{}", URL_SAFE_NO_PAD.encode(mac.into_bytes()));
        let told = tokens.verify(&token).expect_err("it is old").to_string();
        assert!(told.contains("expired"), "{told}");
    }
}
