//! Join tokens, and the newcomer's side of a join.
//!
//! A token holds peer addresses, the fingerprint of the cluster's certificate authority, and a
//! one-use secret. The newcomer has no certificate yet. It opens TLS to one of the addresses,
//! accepts only that authority, and then sends one frame with the secret. Request and answer are
//! JSON, so that builds with more or fewer fields read each other's.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use futures_util::future::BoxFuture;
use serde::{Deserialize, Serialize};
use thiserror::Error;
use tokio::time::{Instant, timeout};

use crate::admissions::TokenHash;
use crate::codec;
use crate::peer::frames::Frames;
use crate::peer::messages::ControlError;
use crate::peer::tls::{self, CertificateAuthority, KeyFingerprint, SetupError};
use crate::peer::transport::CONNECT_TIMEOUT;
use crate::peer::wire::ClusterKey;
use crate::types::{ClusterId, NodeId, StorageId};

const PREFIX: &str = "mesto_join_";
const CHECKSUM_BYTES: usize = 4;
const HASH_CONTEXT: &str = "mesto 2026 join tokens";
const REJOIN_CONTEXT: &str = "mesto 2026 rejoin secrets";
/// The longest request that is read from somebody without a certificate.
pub(crate) const MAX_REQUEST_BYTES: usize = 2 << 10;
/// How long one node may take to answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(10);
/// The pause after every address was tried in vain.
const RETRY_PAUSE: Duration = Duration::from_millis(200);

/// Lets one node join a cluster. `Debug` does not show the secret.
#[derive(Clone, Serialize, Deserialize)]
pub struct JoinToken {
    pub(crate) authority: KeyFingerprint,
    pub(crate) secret: u128,
    pub(crate) addresses: Vec<String>,
}

/// The node that wants to join.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Newcomer {
    /// `host:port` where it will serve its peers.
    pub peer: String,
    /// `host:port` where it will serve clients.
    pub http: String,
    /// Its blank disk.
    pub storage: StorageId,
    /// The formats that its build runs.
    pub formats: RangeInclusive<u32>,
    /// Set if it replaces the member at its addresses.
    #[serde(default)]
    pub rejoin: Option<Rejoin>,
}

/// A newcomer's request to replace the stopped member at its addresses.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Rejoin {
    /// Whether the machine was a read-only member. The cluster may no longer know.
    pub read_only: bool,
    /// Set if no person has asked for it: the machine must then still be a member of this cluster.
    pub member_of: Option<ClusterId>,
    /// Whether `auto_join` asks for it. The cluster then limits the rate, which an empty machine
    /// cannot do itself.
    #[serde(default)]
    pub is_auto_join: bool,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct JoinRequest {
    pub(crate) secret: u128,
    pub(crate) newcomer: Newcomer,
}

/// The response to a valid join token. The joining node is a learner by then.
#[derive(Serialize, Deserialize)]
pub struct Welcome {
    pub node: NodeId,
    pub read_only: bool,
    /// The cluster's format; 0 from version 0.2, whose clusters have format 7.
    #[serde(default)]
    pub format: u32,
    /// The application's own text: what the node needs to start, secrets included.
    pub setup: String,
    /// Whether the cluster has recorded that `auto_join` replaced a member at this address.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_replacement: bool,
}

pub(crate) type JoinAnswer = Result<Welcome, ControlError>;

/// Why a node has not joined.
#[derive(Debug, Error)]
#[error("{message}")]
pub struct JoinError {
    message: String,
    /// Whether the token may have been spent on this disk all the same. Joining again with that
    /// disk then finishes the join.
    pub may_be_spent: bool,
    /// Whether the cluster has decided against it, so that asking again will not help.
    pub is_refusal: bool,
}

/// The hash of a token's secret. It is keyed with the cluster secret, so that rotating that ends
/// every token.
pub(crate) fn hash_secret(key: &ClusterKey, secret: u128) -> TokenHash {
    let hash = blake3::keyed_hash(&key.derive(HASH_CONTEXT), &secret.to_le_bytes());
    *hash.as_bytes().first_chunk().expect("a hash is longer")
}

/// The secret with which a holder of the cluster secret rejoins. It is valid for one disk.
pub(crate) fn secret_for(key: &ClusterKey, storage: StorageId) -> u128 {
    let hash = blake3::keyed_hash(&key.derive(REJOIN_CONTEXT), &storage.0.to_le_bytes());
    u128::from_le_bytes(*hash.as_bytes().first_chunk().expect("a hash is longer"))
}

/// How one attempt failed.
enum AttemptFailure {
    /// The node's certificate is from another cluster, so the token was not sent.
    OtherAuthority,
    /// The cluster has decided against the join.
    Refused(String),
    /// Nothing was done, for this reason, and another attempt may succeed.
    NotDone(String),
    /// The token may have been spent.
    Unknown,
}

impl JoinToken {
    /// The token with which a machine that has the cluster secret lets the disk `storage` rejoin
    /// through `addresses`.
    pub fn from_secret(
        key: &ClusterKey,
        storage: StorageId,
        addresses: Vec<String>,
    ) -> Result<Self, SetupError> {
        Ok(Self {
            authority: CertificateAuthority::derive(key)?.fingerprint()?,
            secret: secret_for(key, storage),
            addresses,
        })
    }

    /// The same token, to be presented at other addresses.
    #[must_use]
    pub fn through(&self, addresses: Vec<String>) -> Self {
        Self { addresses, ..*self }
    }

    /// The text that an operator passes on.
    pub fn expose(&self) -> String {
        let mut bytes = codec::encode(self);
        bytes.extend(&blake3::hash(&bytes).as_bytes()[..CHECKSUM_BYTES]);
        format!("{PREFIX}{}", URL_SAFE_NO_PAD.encode(bytes))
    }

    /// The peer addresses of the nodes that a newcomer asks.
    pub fn addresses(&self) -> &[String] {
        &self.addresses
    }

    /// Spends the token. Asks each address in turn until one decides, or `patience` is over.
    pub fn spend(
        &self,
        newcomer: Newcomer,
        patience: Duration,
    ) -> BoxFuture<'_, Result<Welcome, JoinError>> {
        let request = JoinRequest { secret: self.secret, newcomer };
        let request = serde_json::to_vec(&request).expect("a request is plain data");
        Box::pin(async move { self.ask_in_turn(&request, patience).await })
    }

    async fn ask_in_turn(&self, request: &[u8], patience: Duration) -> Result<Welcome, JoinError> {
        let end = Instant::now() + patience;
        let mut may_be_spent = false;

        loop {
            let mut causes = BTreeMap::new();
            // Another round cannot help if every address belongs to another cluster.
            let mut is_hopeless = true;

            for address in &self.addresses {
                let failure = match self.ask(address, request).await {
                    Ok(welcome) => return Ok(welcome),
                    Err(failure) => failure,
                };
                is_hopeless &= matches!(failure, AttemptFailure::OtherAuthority);
                may_be_spent |= matches!(failure, AttemptFailure::Unknown);

                let cause = match failure {
                    AttemptFailure::Refused(message) => {
                        return Err(JoinError { message, may_be_spent, is_refusal: true });
                    }
                    AttemptFailure::OtherAuthority => {
                        "its certificate is not from the cluster that made the token, \
                         so the token was not sent"
                            .to_owned()
                    }
                    AttemptFailure::NotDone(cause) => cause,
                    AttemptFailure::Unknown => {
                        "it did not say whether the node was admitted".to_owned()
                    }
                };
                causes.insert(address, cause);
            }

            if is_hopeless || Instant::now() + RETRY_PAUSE >= end {
                let lines: String = causes
                    .iter()
                    .map(|(address, cause)| format!("\n  {address}: {cause}"))
                    .collect();
                let message = format!("no node of the cluster accepted the token:{lines}");
                return Err(JoinError { message, may_be_spent, is_refusal: false });
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }

    /// Presents the token at one address.
    async fn ask(&self, address: &str, request: &[u8]) -> Result<Welcome, AttemptFailure> {
        let config = tls::newcomer_config(self.authority);
        let connected = timeout(CONNECT_TIMEOUT, Box::pin(tls::connect(&config, address))).await;
        let mut frames = match connected.unwrap_or_else(|late| Err(late.into())) {
            Ok(stream) => Frames::new(Box::new(stream)),
            Err(error) if tls::is_other_authority(&error) => {
                return Err(AttemptFailure::OtherAuthority);
            }
            Err(error) => return Err(AttemptFailure::NotDone(format!("cannot connect: {error}"))),
        };

        // From here on the node may have the request, so without a readable answer the outcome is
        // unknown.
        let exchange = async {
            frames.send(request).await?;
            frames.receive().await
        };
        let Ok(Ok(Some(answer))) = timeout(ANSWER_TIMEOUT, exchange).await else {
            return Err(AttemptFailure::Unknown);
        };

        let answer: JoinAnswer =
            serde_json::from_slice(&answer).map_err(|_| AttemptFailure::Unknown)?;
        answer.map_err(|error| match error {
            ControlError::Refused(why) => AttemptFailure::Refused(why),
            ControlError::Unknown => AttemptFailure::Unknown,
            other => AttemptFailure::NotDone(other.to_string()),
        })
    }
}

impl FromStr for JoinToken {
    type Err = JoinError;

    fn from_str(text: &str) -> Result<Self, JoinError> {
        let refuse = |message| JoinError { message, may_be_spent: false, is_refusal: false };
        let Some(text) = text.trim().strip_prefix(PREFIX) else {
            return Err(refuse(format!(
                "this is not a join token: one begins with `{PREFIX}`, and `mesto cluster token` prints it"
            )));
        };

        decode_token(text).ok_or_else(|| {
            refuse("the join token is damaged or incomplete: copy all of it again".to_owned())
        })
    }
}

/// Decodes the text after a token's prefix, unless it is damaged.
fn decode_token(text: &str) -> Option<JoinToken> {
    let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
    let (body, checksum) = bytes.split_last_chunk::<CHECKSUM_BYTES>()?;
    if !blake3::hash(body).as_bytes().starts_with(checksum) {
        return None;
    }
    codec::decode(body).ok()
}

impl fmt::Debug for JoinToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "JoinToken({:?})", self.addresses)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_does_not_match_under_another_cluster_secret() {
        let hash = |secret: &[u8]| hash_secret(&ClusterKey::from_secret(secret), 7);
        assert_ne!(hash(b"old"), hash(b"new"));
    }

    #[test]
    fn a_token_that_is_cut_or_changed_anywhere_is_refused() {
        let token =
            JoinToken { authority: [3; 32], secret: 77, addresses: vec!["[::1]:8201".to_owned()] };
        let text = token.expose();
        let read: JoinToken = format!(" {text}\n").parse().expect("it is whole");
        assert_eq!(read.expose(), text);
        for at in 0..text.len() {
            let other = if &text[at..=at] == "A" { "B" } else { "A" };
            let changed = [&text[..at], other, &text[at + 1..]].concat();
            assert!(changed.parse::<JoinToken>().is_err(), "changed at {at}");
            assert!(text[..at].parse::<JoinToken>().is_err(), "cut at {at}");
        }
    }
}
