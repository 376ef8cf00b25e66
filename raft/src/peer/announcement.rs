//! The announcement: a node tells anybody which cluster it belongs to, and whether that serves.
//!
//! Clusters at the same addresses may have different secrets, so the question needs none. It
//! travels in TLS under an application protocol of its own, and neither end checks a certificate.
//! An answer names no address. Both are JSON, so that builds with more or fewer fields read each
//! other's.

use std::collections::BTreeSet;
use std::io;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use serde::{Deserialize, Serialize};
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::history::INDEX_LEAP;
use crate::peer::frames::Frames;
use crate::peer::tls;
use crate::peer::transport::NoAnnouncement;
use crate::peer::wire::ClusterKey;
use crate::types::{ClusterId, NodeId, StorageId};

/// The longest question or answer that is read.
pub(crate) const MAX_BYTES: usize = 2 << 10;
/// How long a node may take to answer.
pub(crate) const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);
const MAC_CONTEXT: &str = "mesto 2026 announcements";
const FINGERPRINT_CONTEXT: &str = "mesto 2026 disk fingerprints";

/// A cluster's claim to its addresses, the weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Standing {
    /// It has given way to another cluster for some time.
    Yielded,
    /// It has no majority.
    Stalled,
    Starting,
    Serving,
}

/// A node's description of its cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Announcement {
    pub(crate) cluster: ClusterId,
    /// The clusters that it came from or has replaced.
    pub(crate) predecessors: Vec<ClusterId>,
    pub(crate) standing: Standing,
    /// The time of its last write or of its restore, whichever is later, in milliseconds since the
    /// epoch.
    pub(crate) used_at_ms: u64,
    /// The time of its last write.
    #[serde(default)]
    pub(crate) written_at_ms: u64,
    /// How many of its members run.
    pub(crate) nodes: usize,
    /// Whether they hold most of the addresses, which are the predecessors' if it has replaced any.
    pub(crate) has_most_addresses: bool,
    /// Whether this node refuses clients in favour of another cluster.
    pub(crate) gives_way: bool,
    /// Whether a rival must give way to it whatever their ranks, because it will not.
    pub(crate) insists: bool,
    /// See [`App::has_data`](crate::App::has_data). A build that does not say may have some.
    #[serde(default = "assume_data")]
    pub(crate) has_data: bool,
    /// Whether it was restored for a drill.
    #[serde(default)]
    pub(crate) is_drill: bool,
    /// Whether clients have used it since its restore. Until then it may be a restore by mistake
    /// beside a live cluster, and nothing is lost if it gives way.
    #[serde(default)]
    pub(crate) is_successor: bool,
    /// See [`Takeover::at_ms`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) took_over_at_ms: Option<u64>,
    /// The operator's latest decisions for this cluster.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) overruled: Vec<Overruled>,
}

fn assume_data() -> bool {
    true
}

impl Announcement {
    /// Whether its cluster can book.
    pub(crate) fn serves_data(&self) -> bool {
        self.standing == Standing::Serving && self.has_data
    }

    /// Orders an empty cluster below a drill, and a drill below a real cluster.
    pub(crate) fn worth(&self) -> (bool, bool) {
        (self.has_data, self.has_data && !self.is_drill)
    }

    /// Whether people have written to it. An empty cluster, a drill and an unused restore lose
    /// nothing by giving way.
    pub(crate) fn has_writes_to_lose(&self) -> bool {
        let is_unused_restore = !self.predecessors.is_empty() && !self.is_successor;
        self.has_data && !self.is_drill && !is_unused_restore
    }

    /// Whether it was restored, and only one of its nodes runs.
    pub(crate) fn is_lone_restore(&self) -> bool {
        self.nodes == 1 && !self.predecessors.is_empty()
    }

    /// The form for relatives at other addresses. They give way to a restore that has taken over,
    /// even before anybody has used it.
    pub(crate) fn for_relatives_elsewhere(mut self) -> Self {
        self.is_successor |= self.took_over_at_ms.is_some() && !self.gives_way;
        self
    }

    /// Whether it is `cluster`, or descends from it.
    pub(crate) fn is_or_follows(&self, cluster: ClusterId) -> bool {
        cluster == self.cluster || self.predecessors.contains(&cluster)
    }

    /// Whether one of the two was restored from the other or in its place, or both from a third.
    pub(crate) fn is_related_to(&self, other: &Self) -> bool {
        self.is_or_follows(other.cluster)
            || other.predecessors.iter().any(|id| self.is_or_follows(*id))
    }

    /// Whether only one of the two may serve. A backup from before format 8 does not name the
    /// clusters before its own, so two single restored nodes in the place of several may be related
    /// without knowing it.
    pub(crate) fn competes_with(&self, other: &Self) -> bool {
        self.is_related_to(other) || (self.is_outsized() && other.is_outsized())
    }

    /// Whether it is a single restored node in the place of several.
    pub(crate) fn is_outsized(&self) -> bool {
        self.is_lone_restore() && !self.has_most_addresses
    }

    /// Whether it is a restore in use, and `other` is a cluster that it has replaced or a sibling
    /// that is not in use.
    fn succeeds(&self, other: &Self) -> bool {
        let is_idle_sibling = !other.has_writes_to_lose() && !other.is_or_follows(self.cluster);
        self.is_successor && (self.predecessors.contains(&other.cluster) || is_idle_sibling)
    }

    /// The strength of its claim to the place of a relative: that of the operator's latest
    /// decision, that of a successor, or 0.
    pub(crate) fn precedence_over(&self, other: &Self) -> u64 {
        let decisions = self.overruled.iter().filter(|decision| decision.cluster == other.cluster);
        let by_decision = decisions.map(Overruled::precedence).max().unwrap_or(0);
        let by_descent = if self.succeeds(other) { SUCCESSOR_PRECEDENCE } else { 0 };
        by_decision.max(by_descent)
    }

    /// Whether it comes before a relative by descent, or by the operator's latest decision.
    pub(crate) fn replaces(&self, other: &Self) -> bool {
        self.is_related_to(other) && self.precedence_over(other) > other.precedence_over(self)
    }
}

/// The precedence of a successor. A decision has this plus its time, so it beats descent and every
/// earlier decision.
///
/// A precedence is stored where version 0.4 has the time of a write. It is later than any write, so
/// that version keeps to it too.
pub(crate) const SUCCESSOR_PRECEDENCE: u64 = 1 << 62;

/// A rival that no longer fences this cluster, by the operator's decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Overruled {
    pub(crate) cluster: ClusterId,
    /// Whether that holds also while the rival can book.
    pub(crate) accepts_double_bookings: bool,
    /// Its precedence; in a decision of version 0.4, its time.
    pub(crate) at_ms: u64,
}

impl Overruled {
    pub(crate) fn precedence(&self) -> u64 {
        if self.at_ms < SUCCESSOR_PRECEDENCE {
            SUCCESSOR_PRECEDENCE + self.at_ms
        } else {
            self.at_ms
        }
    }
}

/// A relative that this cluster has given way to for good.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Superseded {
    pub(crate) by: ClusterId,
    /// Its precedence; in a record of version 0.4, the time of its last write.
    pub(crate) written_at_ms: u64,
}

/// A cluster's record of takeovers, its own and those of others.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Takeover {
    /// When this restored cluster became the real one, in milliseconds since the epoch.
    pub(crate) at_ms: Option<u64>,
    /// The restores that claimed this cluster's place while it served.
    pub(crate) served_beside: BTreeSet<ClusterId>,
    /// `None` unless this cluster was restored. A restore by version 0.6 or earlier has none until
    /// its next start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) decision: Option<RestoreDecision>,
}

/// What a restore without `--copy` has made of the new cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum RestoreDecision {
    /// It takes over as soon as it may serve.
    Successor,
    /// The old cluster was running, so it takes over only when the operator says so.
    Copy,
}

impl Takeover {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// The asking node's own announcement. It comes with a question to an address that this node's
/// cluster claims.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct AskingNode {
    pub(crate) node: NodeId,
    pub(crate) announcement: Announcement,
    /// The address that was called.
    pub(crate) to: String,
    /// The [fingerprint] of the disk of the caller's member at that address, if it has a member
    /// there. Versions 0.3 and 0.4 send the id itself.
    pub(crate) member_disk: Option<StorageId>,
    /// Whether the caller's cluster expects a member at that address.
    pub(crate) is_reserved: bool,
}

impl AskingNode {
    /// The question: a MAC, and then the caller. A question without a caller is empty.
    pub(crate) fn seal(&self, key: &ClusterKey) -> Bytes {
        let json = serde_json::to_vec(self).expect("a caller is plain data");
        [mac(key, &json).as_bytes(), &json[..]].concat().into()
    }

    /// Decodes the caller of a question without checking its MAC.
    pub(crate) fn read(question: &[u8]) -> Option<Self> {
        serde_json::from_slice(question.get(blake3::OUT_LEN..)?).ok()
    }

    pub(crate) fn is_sealed_with(question: &[u8], key: &ClusterKey) -> bool {
        let Some((given, json)) = question.split_first_chunk() else {
            return false;
        };
        mac(key, json) == blake3::Hash::from_bytes(*given)
    }
}

/// Lets a node recognise its own disk, without telling the id to a stranger at its address.
pub(crate) fn fingerprint(disk: StorageId) -> StorageId {
    let hash = blake3::derive_key(FINGERPRINT_CONTEXT, &disk.0.to_le_bytes());
    let half = hash.first_chunk().expect("a hash has 32 bytes");
    StorageId(u128::from_le_bytes(*half))
}

fn mac(key: &ClusterKey, bytes: &[u8]) -> blake3::Hash {
    blake3::keyed_hash(&key.derive(MAC_CONTEXT), bytes)
}

/// Reads an answer. A node that belongs to no cluster announces nothing.
pub(crate) fn decode(answer: &[u8]) -> Option<Announcement> {
    serde_json::from_slice(answer).ok()
}

/// Asks the node at a peer address over TCP.
pub(crate) async fn ask(address: &str, question: &[u8]) -> Result<Bytes, NoAnnouncement> {
    let exchange = async {
        let stream = tls::connect_tcp(address).await.map_err(|error| match error.kind() {
            io::ErrorKind::TimedOut => NoAnnouncement::Silent,
            _ => NoAnnouncement::Gone,
        })?;
        ask_over_tls(stream, question).await.ok_or(NoAnnouncement::Unsupported)
    };

    timeout(ANSWER_TIMEOUT, Box::pin(exchange)).await.unwrap_or(Err(NoAnnouncement::Silent))
}

/// Sends the question on a new connection. Returns `None` if the other end does not answer it.
async fn ask_over_tls(stream: TcpStream, question: &[u8]) -> Option<Bytes> {
    let stream = tls::handshake(&tls::stranger_config(), stream).await.ok()?;

    // A server that does not know the question has agreed on no application protocol.
    let (_, session) = stream.get_ref();
    session.alpn_protocol()?;

    let mut frames = Frames::new(stream);
    frames.max_bytes = MAX_BYTES;
    frames.send(question).await.ok()?;
    frames.receive().await.ok()?
}

/// The id of the cluster that the node at this peer address belongs to, if that cluster serves.
pub fn serving_cluster(address: &str) -> BoxFuture<'_, Option<ClusterId>> {
    Box::pin(async {
        let announced = decode(&ask(address, &[]).await.ok()?)?;
        let serves = announced.standing == Standing::Serving && !announced.gives_way;
        if serves { Some(announced.cluster) } else { None }
    })
}

/// The response of `/readyz` from a node that is ready.
#[derive(Clone, Debug, Deserialize)]
pub struct Readiness {
    pub(crate) index: u64,
    /// Versions before 0.7 do not tell it.
    cluster: Option<String>,
}

impl Readiness {
    /// Whether the node belongs to `cluster`, which once had the log index `index`.
    pub(crate) fn is_of(&self, cluster: ClusterId, index: u64) -> bool {
        match &self.cluster {
            Some(theirs) => *theirs == cluster.to_string(),
            // A restore moves the index far ahead, so that tells a cluster from its restores.
            None => self.index.abs_diff(index) < INDEX_LEAP / 2,
        }
    }
}

/// Asks `/readyz` at an HTTP address, with or without TLS. `None` unless a node is ready there.
pub(crate) async fn readiness(client: &reqwest::Client, http: &str) -> Option<Readiness> {
    let get = |scheme| client.get(format!("{scheme}://{http}/readyz")).send();
    let mut response = get("http").await.ok()?;
    if response.status() == reqwest::StatusCode::BAD_REQUEST {
        response = get("https").await.ok()?;
    }

    let mut response = response.error_for_status().ok()?;
    let mut body = Vec::new();
    while body.len() <= MAX_BYTES
        && let Some(chunk) = response.chunk().await.ok()?
    {
        body.extend(chunk);
    }

    serde_json::from_slice(&body).ok()
}
