//! The ACME records that nodes share: account, pending challenges, certificate and last attempt.
//!
//! The state machine only stores them. The leader talks to the certificate authority, and every
//! node reads the records.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::model::Wrappable;
use crate::values::{Instant, MAX_VALUE_BYTES, codec};

/// The most certificates in a chain.
pub const MAX_CHAIN: usize = 8;

/// A record that replaces the stored one of its kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AcmeRecord {
    Account(Account),
    Challenges(Vec<Challenge>),
    Certificate(Certificate),
    Attempt(Attempt),
}

/// Bytes that hold a private key. `Debug` does not show them.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrivateKey(Vec<u8>);

impl PrivateKey {
    pub const fn new(bytes: Vec<u8>) -> Self {
        Self(bytes)
    }

    pub fn expose(&self) -> &[u8] {
        &self.0
    }
}

impl fmt::Debug for PrivateKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PrivateKey(…)")
    }
}

/// The cluster's account with a certificate authority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    /// The URL of the authority's directory.
    pub directory: String,
    pub email: Option<String>,
    /// The account's URL and its key, as the ACME client encodes them.
    pub credentials: Wrappable<PrivateKey>,
}

/// A TLS-ALPN-01 challenge (RFC 8737).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Challenge {
    pub domain: String,
    /// The SHA-256 hash of the key authorization.
    pub digest: [u8; 32],
}

/// The certificate that all nodes serve.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Certificate {
    /// The directory that it was ordered from.
    pub directory: String,
    /// In PKCS #8.
    pub key: Wrappable<PrivateKey>,
    /// In DER, the site's own certificate first.
    pub chain: Vec<Vec<u8>>,
}

/// The latest attempt to order a certificate. It is shared so that a new leader keeps to the
/// backoff.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    /// A hash of the settings that it used. Other settings start without a backoff.
    pub settings: [u8; 32],
    /// How many attempts began since the last success.
    pub count: u32,
    pub retry_at: Instant,
    /// Why the latest finished attempt failed.
    pub error: Option<String>,
}

impl AcmeRecord {
    /// Whether each value that the record is stored as is within the limits of `format`.
    pub(crate) fn fits(&self, format: u32) -> bool {
        let max_bytes = MAX_VALUE_BYTES.at(format);

        match self {
            Self::Certificate(Certificate { directory, key, chain }) => {
                (1..=MAX_CHAIN).contains(&chain.len())
                    && chain.iter().all(|der| codec::encode(der).len() <= max_bytes)
                    && codec::encode(&(directory, key)).len() <= max_bytes
            }
            record => codec::encode(record).len() <= max_bytes,
        }
    }

    pub(crate) fn private_key(&self) -> Option<&Wrappable<PrivateKey>> {
        match self {
            Self::Account(account) => Some(&account.credentials),
            Self::Certificate(certificate) => Some(&certificate.key),
            Self::Challenges(_) | Self::Attempt(_) => None,
        }
    }

    pub fn private_key_mut(&mut self) -> Option<&mut Wrappable<PrivateKey>> {
        match self {
            Self::Account(account) => Some(&mut account.credentials),
            Self::Certificate(certificate) => Some(&mut certificate.key),
            Self::Challenges(_) | Self::Attempt(_) => None,
        }
    }
}
