//! The announcement: a node tells anybody which cluster it belongs to, and whether that serves.
//!
//! Clusters at the same addresses may have different secrets, so the question needs none. It
//! travels in TLS under an application protocol of its own, and neither end checks a certificate.
//! An answer names no address. Both are JSON, so that builds with more or fewer fields read each
//! other's.

use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use serde::{Deserialize, Serialize};
use tokio::time::timeout;

use crate::generation::{Family, Generation};
use crate::peer::frames::Frames;
use crate::peer::tls;
use crate::types::{ClusterId, StorageId};

/// The longest question or answer that is read.
pub(crate) const MAX_BYTES: usize = 2 << 10;
/// How long a node may take to answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);
const FINGERPRINT_CONTEXT: &str = "mesto 2026 disk fingerprints";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Standing {
    Serving,
    #[serde(other)]
    Waiting,
}

/// A node's description of its cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Announcement {
    pub(crate) cluster: ClusterId,
    pub(crate) standing: Standing,
    /// The number of its generation.
    #[serde(default)]
    pub(crate) generation: u64,
    /// See [`Family::seal`]. It is in hexadecimal.
    #[serde(default)]
    pub(crate) seal: String,
}

impl Announcement {
    /// Its generation, if it has proven to be of this family.
    pub(crate) fn generation_in(&self, family: Family) -> Option<Generation> {
        let seal = blake3::Hash::from_hex(&self.seal).ok()?;
        (seal == family.seal(self.cluster, self.generation))
            .then(|| Generation { number: self.generation, cluster: self.cluster.to_string() })
    }
}

/// The question of a node that belongs to a cluster. Any other is empty.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Question {
    pub(crate) announcement: Announcement,
    /// The address that was called, if the caller's cluster expects a member there.
    pub(crate) claimed_address: Option<String>,
    /// The [fingerprint] of that member's disk, if it has one yet.
    pub(crate) member_disk: Option<StorageId>,
}

/// Lets a node recognise its own disk, without telling the id to a stranger at its address.
pub(crate) fn fingerprint(disk: StorageId) -> StorageId {
    let hash = blake3::derive_key(FINGERPRINT_CONTEXT, &disk.0.to_le_bytes());
    let half = hash.first_chunk().expect("a hash has 32 bytes");
    StorageId(u128::from_le_bytes(*half))
}

/// Reads an answer. A node that belongs to no cluster announces nothing.
pub(crate) fn decode(answer: &[u8]) -> Option<Announcement> {
    serde_json::from_slice(answer).ok()
}

/// Asks the node at a peer address, on a new connection. `None` if no node answers there.
pub(crate) async fn ask(address: &str, question: &[u8]) -> Option<Bytes> {
    let exchange = async {
        let stream = tls::connect_tcp(address).await.ok()?;
        let stream = tls::handshake(&tls::stranger_config(), stream).await.ok()?;

        // A server that does not know the question has agreed on no application protocol.
        let (_, session) = stream.get_ref();
        session.alpn_protocol()?;

        let mut frames = Frames::new(stream);
        frames.max_bytes = MAX_BYTES;
        frames.send(question).await.ok()?;
        frames.receive().await.ok()?
    };
    timeout(ANSWER_TIMEOUT, Box::pin(exchange)).await.ok()?
}

/// The id of the cluster that the node at this peer address belongs to, if that node serves.
pub fn serving_cluster(address: &str) -> BoxFuture<'_, Option<ClusterId>> {
    Box::pin(async {
        let announced = decode(&ask(address, &[]).await?)?;
        (announced.standing == Standing::Serving).then_some(announced.cluster)
    })
}
