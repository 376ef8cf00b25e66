//! A node's data keys, which wrap and unwrap stored keys with ChaCha20-Poly1305.

use std::fmt;

use mesto_booking::model::{DataKeyId, KeyBytes, Wrappable, Wrapped};
use parking_lot::RwLock;
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};

use crate::shared::entropy::random;
use crate::shared::{Entropy, Failure};

/// The data keys of one node, oldest first. The state says which one is active.
#[derive(Default)]
pub struct DataKeys(RwLock<Vec<(DataKeyId, [u8; 32])>>);

impl DataKeys {
    /// The id of the key with this text.
    pub fn id_of(text: &str) -> DataKeyId {
        let hash = blake3::derive_key("mesto 2026 id of a data key", text.as_bytes());
        DataKeyId(*hash.first_chunk().expect("a hash has 32 bytes"))
    }

    /// Adds the key with this text, unless it is known.
    pub fn add(&self, text: &str) -> DataKeyId {
        let id = Self::id_of(text);
        let mut keys = self.0.write();
        if keys.iter().all(|(known, _)| *known != id) {
            keys.push((id, blake3::derive_key("mesto 2026 data key", text.as_bytes())));
        }
        id
    }

    pub fn contains(&self, id: DataKeyId) -> bool {
        self.secret(id).is_ok()
    }

    pub fn newest(&self) -> Option<DataKeyId> {
        self.0.read().last().map(|(id, _)| *id)
    }

    /// Returns the key in a stored value, unwrapped if need be.
    ///
    /// # Errors
    /// [`Failure::DataKeyMissing`] if this node lacks the data key that wraps it.
    pub fn open<T: KeyBytes>(&self, value: &Wrappable<T>) -> Result<T, Failure> {
        let wrapped = match value {
            Wrappable::Clear(clear) => return Ok(clear.clone()),
            Wrappable::Wrapped(wrapped) => wrapped,
        };
        let secret = self.secret(wrapped.key)?;

        // The bytes are the nonce, followed by the ciphertext with its tag.
        let opened = wrapped.bytes.split_first_chunk().and_then(|(nonce, rest)| {
            let mut bytes = rest.to_vec();
            let nonce = Nonce::assume_unique_for_key(*nonce);
            let clear = cipher(secret).open_in_place(nonce, Aad::empty(), &mut bytes);
            T::from_bytes(clear.ok()?)
        });
        opened.ok_or(Failure::Internal("a wrapped key in the state is damaged"))
    }

    /// Encrypts a key with a data key, under a new random nonce.
    pub(crate) fn wrap(
        &self,
        key: DataKeyId,
        clear: &impl KeyBytes,
        entropy: &dyn Entropy,
    ) -> Result<Wrapped, Failure> {
        let nonce: [u8; NONCE_LEN] = random(entropy);
        let mut body = clear.as_bytes().to_vec();
        cipher(self.secret(key)?)
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut body)
            .map_err(|_| Failure::Internal("a key could not be wrapped"))?;

        let bytes = [&nonce[..], &body].concat();
        Ok(Wrapped { key, bytes })
    }

    /// The value to store while `active` is the cluster's data key.
    pub(crate) fn protect<T: KeyBytes>(
        &self,
        active: Option<DataKeyId>,
        clear: T,
        entropy: &dyn Entropy,
    ) -> Result<Wrappable<T>, Failure> {
        match active {
            Some(key) => self.wrap(key, &clear, entropy).map(Wrappable::Wrapped),
            None => Ok(Wrappable::Clear(clear)),
        }
    }

    fn secret(&self, id: DataKeyId) -> Result<[u8; 32], Failure> {
        let keys = self.0.read();
        let found = keys.iter().rev().find(|(known, _)| *known == id);
        Ok(found.ok_or(Failure::DataKeyMissing(id))?.1)
    }
}

impl fmt::Debug for DataKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DataKeys(redacted)")
    }
}

fn cipher(secret: [u8; 32]) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, &secret).expect("its keys have 32 bytes"))
}
