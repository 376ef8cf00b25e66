//! Keys at rest: the values that the data key wraps (encrypts), and where the state holds them.
//!
//! The data key itself is in files on the nodes. The state has only its id. Proposers wrap and
//! readers unwrap, so `apply` never needs it.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::model::{ConfigSecret, PrivateKey};
use crate::values::{KeyId, KeySecret, ProviderId, Since, TotpSecret, UserId, format, gate};

/// The longest wrapped value, in bytes.
pub const MAX_WRAPPED_BYTES: usize = 4 * 1024;

/// A hash that names a data key. It is no secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct DataKeyId(pub [u8; 8]);

impl fmt::Display for DataKeyId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", u64::from_be_bytes(self.0))
    }
}

/// The data key that wraps every new value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActiveDataKey {
    pub id: DataKeyId,
    /// Counts the cluster's data keys, from 1.
    pub generation: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wrapped {
    pub key: DataKeyId,
    /// The nonce, the ciphertext and the tag.
    pub bytes: Vec<u8>,
}

/// A key as it is stored: in clear, or wrapped if the cluster has a data key. In format 6, a clear
/// one has the bytes of `T`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wrappable<T> {
    Clear(T),
    Wrapped(Wrapped),
}

/// A key that can be wrapped.
pub trait KeyBytes: Clone {
    fn as_bytes(&self) -> &[u8];
    /// `None` if the length is wrong.
    fn from_bytes(bytes: &[u8]) -> Option<Self>;
}

impl KeyBytes for KeySecret {
    fn as_bytes(&self) -> &[u8] {
        self.expose()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(Self::new)
    }
}

impl KeyBytes for TotpSecret {
    fn as_bytes(&self) -> &[u8] {
        self.expose()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(Self::new)
    }
}

impl KeyBytes for PrivateKey {
    fn as_bytes(&self) -> &[u8] {
        self.expose()
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        Some(Self::new(bytes.to_vec()))
    }
}

impl<T> From<T> for Wrappable<T> {
    fn from(clear: T) -> Self {
        Self::Clear(clear)
    }
}

impl<T: KeyBytes> Wrappable<T> {
    /// The data key that wraps it; `None` if it is in clear.
    pub fn data_key(&self) -> Option<DataKeyId> {
        match self {
            Self::Clear(_) => None,
            Self::Wrapped(wrapped) => Some(wrapped.key),
        }
    }

    /// A hash of the stored value, by which a command names it without repeating it in the log.
    pub fn digest(&self) -> [u8; 32] {
        let bytes = match self {
            Self::Clear(clear) => clear.as_bytes(),
            Self::Wrapped(wrapped) => &wrapped.bytes,
        };
        blake3::derive_key("mesto 2026 digest of a stored key", bytes)
    }

    /// Converts the key to plain bytes, so that keys of all types fit in one list.
    pub(crate) fn untyped(self) -> Wrappable<PrivateKey> {
        match self {
            Self::Clear(clear) => Wrappable::Clear(PrivateKey::new(clear.as_bytes().to_vec())),
            Self::Wrapped(wrapped) => Wrappable::Wrapped(wrapped),
        }
    }
}

/// The encoding of [`Wrappable`] from [`gate::HAS_DATA_KEY`] on.
#[derive(Serialize, Deserialize)]
enum Tagged<C, W> {
    Clear(C),
    Wrapped(W),
}

impl<T: Serialize> Serialize for Wrappable<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let tagged = match self {
            // Format 6 has no tag, so a key in clear keeps the bytes that it has there.
            Self::Clear(clear) if !format::has(gate::HAS_DATA_KEY.format()) => {
                return clear.serialize(serializer);
            }
            Self::Clear(clear) => Tagged::Clear(clear),
            Self::Wrapped(wrapped) => Tagged::Wrapped(wrapped),
        };

        format::require(gate::HAS_DATA_KEY.format());
        tagged.serialize(serializer)
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Wrappable<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if !format::has(gate::HAS_DATA_KEY.format()) {
            return T::deserialize(deserializer).map(Self::Clear);
        }

        Ok(match Tagged::deserialize(deserializer)? {
            Tagged::Clear(clear) => Self::Clear(clear),
            Tagged::Wrapped(wrapped) => Self::Wrapped(wrapped),
        })
    }
}

/// A place in the state that holds a [`Wrappable`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum KeyPlace {
    WebhookKey,
    AcmeAccount,
    AcmeCertificate,
    SigningKey(KeyId),
    SecondFactor(UserId),
    ClientSecret(ProviderId),
    ConfigSecret(Since<8>, ConfigSecret),
}

/// The secrets that a restore without the data key removes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lost {
    /// One of the data keys that are missing.
    pub data_key: DataKeyId,
    pub second_factors: usize,
    /// How many webhooks lose their secret.
    pub webhooks: usize,
    pub acme_keys: bool,
    /// How many identity providers lose their client secret. Passwords are then turned on, so that
    /// an administrator can sign in.
    pub client_secrets: usize,
    pub config_secrets: Vec<ConfigSecret>,
}
