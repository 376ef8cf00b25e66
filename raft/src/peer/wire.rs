//! The wire format of frames between nodes, and their authentication.
//!
//! A frame is `mac (32) | header | body`. The header names the cluster, the sender and the
//! receiver, each node by its id *and* by the incarnation of its disk; the MAC is a BLAKE3 keyed
//! hash over header and body under a key derived from the cluster's secret. A response's MAC also
//! covers the request's, so that an answer cannot be passed off as the answer to something else.
//! The receiver refuses, in this order:
//!
//! 1. a wrong MAC;
//! 2. another protocol version;
//! 3. a format that its build cannot run;
//! 4. another node or disk than it is;
//! 5. another cluster;
//! 6. a sender that was removed, or whose disk the cluster does not know.
//!
//! The protocol's number comes first in every header, and how it is refused never changes, so that
//! builds which have nothing else in common still understand that.
//!
//! From format 7 frames travel inside TLS. Before that they are not encrypted, and replays are
//! harmless for these reasons:
//!
//! - A recorded answer fits no later request, because each request has a nonce of its own.
//! - A recorded request cannot be sent on a new connection, which begins with a [`Challenge`] that
//!   only a peer can meet.
//! - An attacker who can write into a peer's connection can repeat a request, but that does only
//!   what a retry does. Raft's messages are idempotent by term and index, changes of the membership
//!   by node id, because a removed id never returns, and commands by their own key, for as long as
//!   that is remembered.

use std::fmt;

use axum::http::HeaderValue;
use bytes::Bytes;
use parking_lot::RwLock;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::codec;
use crate::runtime::random_u128;
use crate::types::{ClusterId, NodeId, Party, StorageId};

/// The version of the protocol between peers.
pub(crate) const PROTOCOL: u16 = 2;
const MAC_BYTES: usize = 32;
const KEY_CONTEXT: &str = "mesto 2026 peer frames";
const CHALLENGE_CONTEXT: &str = "mesto 2026 peer connections";

/// The key of all frames, derived from the cluster's secret. Never shown.
#[derive(Clone)]
pub struct ClusterKey([u8; 32]);

impl ClusterKey {
    /// Derives the key from the secret that all nodes of a cluster share.
    pub fn from_secret(secret: &[u8]) -> Self {
        Self(blake3::derive_key(KEY_CONTEXT, secret))
    }

    /// A key for another purpose.
    pub(crate) fn derive(&self, context: &str) -> [u8; 32] {
        blake3::derive_key(context, &self.0)
    }
}

impl fmt::Debug for ClusterKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ClusterKey(…)")
    }
}

/// The key of a node's own frames, followed by those that it also accepts while the secret is
/// rotated.
pub(crate) struct Keyring(RwLock<Vec<ClusterKey>>);

impl Keyring {
    pub(crate) fn new(own: &ClusterKey) -> Self {
        Self(RwLock::new(vec![own.clone()]))
    }

    pub(crate) fn set(&self, own: &ClusterKey, others: &[ClusterKey]) {
        *self.0.write() = [own].into_iter().chain(others).cloned().collect();
    }

    pub(crate) fn own(&self) -> ClusterKey {
        self.0.read()[0].clone()
    }

    /// Opens a request, and returns the key that it was sealed with, for sealing the response.
    pub(crate) fn open_request(&self, frame: &[u8]) -> Result<(Request, ClusterKey), FrameError> {
        for key in self.0.read().iter() {
            match open_request(key, frame) {
                Err(FrameError::NotAuthentic) => {}
                opened => return opened.map(|request| (request, key.clone())),
            }
        }
        Err(FrameError::NotAuthentic)
    }
}

/// The nonce that a node sends to a connecting client before it reads a frame. It is never reused,
/// and only a holder of the cluster key can answer it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Challenge(u128);

impl Challenge {
    pub(crate) const ANSWER_BYTES: usize = MAC_BYTES;

    pub(crate) fn draw() -> Self {
        Self(random_u128())
    }

    /// The challenge as the value of an HTTP header.
    pub(crate) fn header(self) -> HeaderValue {
        let text = format!("{:032x}", self.0);
        HeaderValue::from_str(&text).expect("digits make a header")
    }

    /// Parses what [`Challenge::header`] made.
    pub(crate) fn read(header: &HeaderValue) -> Option<Self> {
        u128::from_str_radix(header.to_str().ok()?, 16).ok().map(Self)
    }

    /// The answer that proves knowledge of `key`.
    pub(crate) fn meet(self, key: &ClusterKey) -> [u8; Self::ANSWER_BYTES] {
        *self.mac(key).as_bytes()
    }

    pub(crate) fn is_met(self, key: &ClusterKey, answer: [u8; Self::ANSWER_BYTES]) -> bool {
        // `blake3::Hash` compares in constant time.
        self.mac(key) == blake3::Hash::from_bytes(answer)
    }

    fn mac(self, key: &ClusterKey) -> blake3::Hash {
        let key = key.derive(CHALLENGE_CONTEXT);
        blake3::keyed_hash(&key, &self.0.to_be_bytes())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MessageKind {
    AppendEntries,
    Vote,
    PreVote,
    TransferLeader,
    SnapshotChunk,
    /// Commands for the leader to propose; one hop, never forwarded again.
    Propose,
    ReadIndex,
    /// Asks for the node's id, disk id and cluster. A node with the same secret gets a response
    /// even before there is a cluster.
    Identify,
    /// The node's place in the cluster, for the status page.
    Status,
    /// An operator's request, for the leader to carry out.
    Control,
    /// One step of a change that the leader runs on every member.
    Step,
    /// Whether the leader looks dead from the receiver too.
    LeaderCheck,
    /// A message from one member's application to another's.
    Message,
    /// Asks the receiver to call the sender's recorded address.
    Callback,
    /// Tests the link, and exchanges the conditions of two voters.
    Probe,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Header {
    /// Always first: see the module.
    protocol: u16,
    /// Drawn for each request, so that no recorded answer can pass for the answer to a later one.
    nonce: u128,
    pub(crate) kind: MessageKind,
    /// Absent only in `Identify`.
    pub(crate) cluster: Option<ClusterId>,
    pub(crate) from: Party,
    /// The receiver's disk is not known yet in `Identify`.
    pub(crate) to: NodeId,
    pub(crate) to_storage: Option<StorageId>,
    body: Bytes,
}

impl Header {
    pub(crate) fn body(&self) -> &Bytes {
        &self.body
    }
}

/// Why a receiver refused a message. Refusals are authenticated like answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, Error)]
pub enum PeerRefusal {
    /// It speaks another version of the protocol. Always first: see the module.
    #[error("the peer speaks another version of the protocol: run the same build on all nodes")]
    Protocol,
    #[error("the peer belongs to another cluster")]
    Cluster,
    #[error("the peer is another node")]
    Node,
    /// The peer's disk is not the one that the cluster knows: it was wiped or replaced.
    #[error(
        "the peer has another disk than the cluster knows: it was wiped, and needs `mesto rejoin`"
    )]
    Storage,
    #[error("this node was removed from the cluster")]
    Removed,
    #[error("this node's disk is not the one that the cluster knows")]
    Sender,
    /// It has not been started yet, or is stopping.
    #[error("the peer is not running")]
    NotRunning,
    #[error("the peer could not read the message")]
    Malformed,
    #[error(
        "the peer's build runs formats up to {theirs} and not this node's: upgrade the older one"
    )]
    Format {
        /// The highest that the refusing peer runs.
        theirs: u32,
    },
    #[error("the states of this node and of the peer differ")]
    Diverged,
    #[error("a majority has trouble with this node, and does not take it as the leader")]
    Faulty,
}

#[derive(Debug, Error)]
pub(crate) enum FrameError {
    #[error("the frame is not authentic; has a node another cluster secret?")]
    NotAuthentic,
    #[error("the frame is malformed: {0}")]
    Malformed(#[from] codec::CodecError),
    /// The frame is authentic, but only its protocol number can be read. `answer` tells the sender
    /// so.
    #[error(
        "a peer speaks version {protocol} of the protocol, and this node version {PROTOCOL}: run the same build on all nodes"
    )]
    Protocol { protocol: u16, answer: Bytes },
}

/// A sealed request, and the MAC needed to open its response.
pub(crate) struct Sealed {
    pub(crate) frame: Bytes,
    mac: [u8; MAC_BYTES],
}

/// Builds the frame of a request, with a new nonce and its MAC.
pub(crate) fn seal_request(
    key: &ClusterKey,
    kind: MessageKind,
    cluster: Option<ClusterId>,
    from: Party,
    to: NodeId,
    to_storage: Option<StorageId>,
    body: Vec<u8>,
) -> Sealed {
    let header = Header {
        protocol: PROTOCOL,
        nonce: random_u128(),
        kind,
        cluster,
        from,
        to,
        to_storage,
        body: Bytes::from(body),
    };

    let payload = codec::encode(&header);
    let mac = *blake3::keyed_hash(&key.0, &payload).as_bytes();
    Sealed { frame: join(&mac, &payload), mac }
}

/// A frame with a valid MAC around any `payload`, for fuzzing.
pub(crate) fn authentic(key: &ClusterKey, payload: &[u8]) -> Bytes {
    join(blake3::keyed_hash(&key.0, payload).as_bytes(), payload)
}

/// An authentic request, with the MAC that its answer must be bound to.
#[derive(Debug)]
pub(crate) struct Request {
    pub(crate) header: Header,
    mac: [u8; MAC_BYTES],
}

/// Checks the MAC and the protocol version of a request's frame, and decodes it.
pub(crate) fn open_request(key: &ClusterKey, frame: &[u8]) -> Result<Request, FrameError> {
    let (mac, payload) = split(frame)?;
    if blake3::keyed_hash(&key.0, payload) != blake3::Hash::from_bytes(mac) {
        return Err(FrameError::NotAuthentic);
    }

    // The version is decoded alone, because the rest of the header may have another layout.
    let (protocol, _) = codec::decode_first::<u16>(payload)?;
    if protocol != PROTOCOL {
        let answer = seal_answer(key, &mac, Err(PeerRefusal::Protocol));
        return Err(FrameError::Protocol { protocol, answer });
    }

    Ok(Request { header: codec::decode(payload)?, mac })
}

impl Request {
    pub(crate) fn seal_answer(
        &self,
        key: &ClusterKey,
        answer: Result<Vec<u8>, PeerRefusal>,
    ) -> Bytes {
        seal_answer(key, &self.mac, answer)
    }
}

fn seal_answer(
    key: &ClusterKey,
    request_mac: &[u8; MAC_BYTES],
    answer: Result<Vec<u8>, PeerRefusal>,
) -> Bytes {
    let payload = codec::encode(&answer.map(Bytes::from));
    let mac = answer_mac(key, request_mac, &payload);
    join(mac.as_bytes(), &payload)
}

impl Sealed {
    /// Checks that `frame` is the authentic answer to this request, and returns its body or the
    /// peer's refusal.
    pub(crate) fn open_answer(
        &self,
        key: &ClusterKey,
        frame: &[u8],
    ) -> Result<Result<Bytes, PeerRefusal>, FrameError> {
        let (mac, payload) = split(frame)?;
        if answer_mac(key, &self.mac, payload) != blake3::Hash::from_bytes(mac) {
            return Err(FrameError::NotAuthentic);
        }
        Ok(codec::decode(payload)?)
    }
}

fn answer_mac(key: &ClusterKey, request_mac: &[u8; MAC_BYTES], payload: &[u8]) -> blake3::Hash {
    let mut hasher = blake3::Hasher::new_keyed(&key.0);
    hasher.update(b"answer");
    hasher.update(request_mac);
    hasher.update(payload);
    hasher.finalize()
}

fn join(mac: &[u8; MAC_BYTES], payload: &[u8]) -> Bytes {
    let mut frame = Vec::with_capacity(MAC_BYTES + payload.len());
    frame.extend_from_slice(mac);
    frame.extend_from_slice(payload);
    Bytes::from(frame)
}

fn split(frame: &[u8]) -> Result<([u8; MAC_BYTES], &[u8]), FrameError> {
    let (mac, payload) = frame.split_first_chunk::<MAC_BYTES>().ok_or(FrameError::NotAuthentic)?;
    Ok((*mac, payload))
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    fn party(node: NodeId) -> Party {
        Party { node, storage: StorageId(u128::from(node) << 64), format: 1 }
    }

    fn sealed(key: &ClusterKey) -> Sealed {
        seal_request(
            key,
            MessageKind::Vote,
            Some(ClusterId(9)),
            party(1),
            2,
            Some(StorageId(7)),
            vec![1, 2, 3],
        )
    }

    #[test]
    fn a_request_and_its_answer_travel() {
        let key = ClusterKey::from_secret(b"secret");
        let sealed = sealed(&key);
        let request = open_request(&key, &sealed.frame).expect("an authentic request");
        assert_eq!(request.header.kind, MessageKind::Vote);
        assert_eq!(request.header.from, party(1));
        assert_eq!(&request.header.body()[..], [1, 2, 3]);
        let answer = request.seal_answer(&key, Ok(vec![4]));
        assert_eq!(
            sealed.open_answer(&key, &answer).expect("an authentic answer"),
            Ok(Bytes::from_static(&[4]))
        );
        let refusal = request.seal_answer(&key, Err(PeerRefusal::Storage));
        assert_eq!(
            sealed.open_answer(&key, &refusal).expect("an authentic refusal"),
            Err(PeerRefusal::Storage)
        );
    }

    #[test]
    fn another_protocol_is_understood_by_its_number_alone_and_refused_in_words() {
        let key = ClusterKey::from_secret(b"secret");
        // A header of a build to come, or of one long gone: the number, and then whatever it likes.
        for (protocol, rest) in [(1_u16, vec![]), (PROTOCOL + 1, vec![255; 40]), (999, vec![0])] {
            let payload = [codec::encode(&protocol), rest].concat();
            let frame = authentic(&key, &payload);
            let Err(FrameError::Protocol { protocol: named, answer }) = open_request(&key, &frame)
            else {
                panic!("protocol {protocol} was taken for ours")
            };
            assert_eq!(named, protocol);
            let (mac, _) = split(&frame).expect("a frame");
            let refused = Sealed { frame, mac }.open_answer(&key, &answer);
            assert_eq!(refused.expect("authentic"), Err(PeerRefusal::Protocol));
            // Every build must be able to read these bytes, which follow the response's MAC.
            assert_eq!(answer[MAC_BYTES..], [1, 1, 0]);
        }
    }

    #[test]
    fn another_secret_or_a_changed_byte_is_not_authentic() {
        let key = ClusterKey::from_secret(b"secret");
        let frame = sealed(&key).frame;
        let other = ClusterKey::from_secret(b"another");
        assert_matches!(open_request(&other, &frame), Err(FrameError::NotAuthentic));
        for at in 0..frame.len() {
            let mut changed = frame.to_vec();
            changed[at] ^= 1;
            assert_matches!(
                open_request(&key, &changed),
                Err(FrameError::NotAuthentic),
                "byte {at}"
            );
        }
        assert!(open_request(&key, &frame[..MAC_BYTES - 1]).is_err());
    }

    #[test]
    fn an_answer_belongs_to_one_request() {
        let key = ClusterKey::from_secret(b"secret");
        let first = sealed(&key);
        let second = seal_request(
            &key,
            MessageKind::PreVote,
            Some(ClusterId(9)),
            party(1),
            2,
            None,
            vec![1, 2, 3],
        );
        let request = open_request(&key, &first.frame).expect("an authentic request");
        let answer = request.seal_answer(&key, Ok(vec![]));
        assert_matches!(second.open_answer(&key, &answer), Err(FrameError::NotAuthentic));
    }

    #[test]
    fn an_answer_to_the_same_request_sent_earlier_is_not_authentic() {
        let key = ClusterKey::from_secret(b"secret");
        let earlier = sealed(&key);
        let later = sealed(&key);
        let request = open_request(&key, &earlier.frame).expect("an authentic request");
        let answer = request.seal_answer(&key, Ok(vec![]));
        assert_matches!(later.open_answer(&key, &answer), Err(FrameError::NotAuthentic));
    }

    #[test]
    fn the_key_is_never_shown() {
        assert_eq!(format!("{:?}", ClusterKey::from_secret(b"secret")), "ClusterKey(…)");
    }
}
