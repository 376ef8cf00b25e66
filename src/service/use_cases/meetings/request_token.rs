//! The token in the link that confirms a request from the public.
//!
//! It holds the whole request, encrypted, so nothing is stored before the confirmation. Being
//! encrypted, it also cannot spell out a text of the sender's choosing in the email.

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use mesto_booking::model::{Guest, Language};
use mesto_booking::values::{Added, DeskId, Interval, KeyId, KeySecret, TokenHash, codec};
use mesto_booking::{Instant, query};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::shared::entropy::random;
use crate::shared::failure::unexpected;
use crate::shared::{Consistency, Context, Failure, Viewer, text};
use crate::use_cases::Service;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SealedRequest {
    pub(super) desk: DeskId,
    pub(super) interval: Interval,
    pub(super) guest: Guest,
    /// A JSON object. It is checked again at the confirmation, since the questions may have
    /// changed.
    pub(super) answers: String,
    pub(super) expires_at: Instant,
    pub(super) language: Added<9, Language>,
}

/// The bytes of a token, which has one spelling only: the key's id, the nonce and the ciphertext.
fn bytes(token: &str) -> Vec<u8> {
    BASE64_URL_SAFE_NO_PAD.decode(text::token(token)).unwrap_or_default()
}

pub(super) fn hash(token: &str) -> TokenHash {
    TokenHash::new(Sha256::digest(bytes(token)).into())
}

fn cipher(secret: &KeySecret) -> Result<LessSafeKey, Failure> {
    let key = blake3::derive_key("mesto 2026 token of a public request", secret.expose());
    Ok(LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, &key).map_err(|_| unexpected())?))
}

impl Service {
    /// Encrypts a request with a key derived from the newest signing key, and returns its token.
    pub(super) async fn seal_request(
        &self,
        context: &Context,
        request: &SealedRequest,
    ) -> Result<String, Failure> {
        let key = self.newest_key(context).await?;
        let nonce = random::<NONCE_LEN>(self.entropy());

        let mut sealed = codec::encode(request);
        cipher(&key.secret)?
            .seal_in_place_append_tag(
                Nonce::assume_unique_for_key(nonce),
                Aad::empty(),
                &mut sealed,
            )
            .map_err(|_| unexpected())?;

        Ok(BASE64_URL_SAFE_NO_PAD
            .encode([&key.id.number().to_be_bytes()[..], &nonce, &sealed].concat()))
    }

    /// The request in a token; `None` if it is forged or has expired.
    pub(super) async fn unseal_request(
        &self,
        token: &str,
    ) -> Result<Option<SealedRequest>, Failure> {
        let bytes = bytes(token);
        let parts =
            bytes.split_first_chunk().and_then(|(id, rest)| Some((id, rest.split_first_chunk()?)));
        let Some((id, (nonce, sealed))) = parts else {
            return Ok(None);
        };

        let id = KeyId::from_number(u64::from_be_bytes(*id));
        let read = self.read(Viewer::System, Consistency::Linearizable, |view| {
            (query::signing_key(view.store, id), view.now)
        });
        let (key, now) = read.await?.value;
        let Some(key) = key.filter(|key| !key.is_revoked()) else {
            return Ok(None);
        };

        let cipher = cipher(&self.data_keys.open(&key.secret)?)?;
        let mut sealed = sealed.to_vec();
        let plain =
            cipher.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), &mut sealed);
        let request = plain.ok().and_then(|encoded| codec::decode::<SealedRequest>(encoded).ok());
        Ok(request.filter(|request| now < request.expires_at))
    }
}
