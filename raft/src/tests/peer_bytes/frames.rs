//! What surrounds a message: headers, MACs, refusals and the opening of a connection.
//!
//! The values derived from the secret are pinned here too.

use std::io::Cursor;
use std::ops::Range;

use bytes::Bytes;

use super::{CLUSTER, Golden, disk, key, member};
use crate::peer::join::{JoinToken, hash_secret};
use crate::peer::tls;
use crate::peer::transport::{self, Frames};
use crate::peer::wire::{self, Challenge, MessageKind, PeerRefusal};
use crate::types::{ClusterId, Party, StorageId};

const MAC_BYTES: usize = 32;
/// The random nonce follows the codec's version, the protocol's number and its own length.
const NONCE: Range<usize> = 3..19;

#[tokio::test]
async fn frames_and_handshakes_keep_their_bytes() {
    let mut golden = Golden::open("peer-frames");

    golden.section("frame");
    frames(&mut golden);

    golden.section("connection");
    connection(&mut golden).await;

    golden.section("join");
    join_token(&mut golden);

    golden.finish();
}

/// A sealed request with a fixed nonce.
fn request(kind: MessageKind, cluster: Option<ClusterId>, to_storage: Option<StorageId>) -> Bytes {
    let from = Party { node: 3, storage: disk(3), format: 9 };
    let sealed = wire::seal_request(&key(), kind, cluster, from, 2, to_storage, b"body".to_vec());

    let mut payload = sealed.frame[MAC_BYTES..].to_vec();
    payload[NONCE].fill(0xaa);
    wire::authentic(&key(), &payload)
}

fn frames(golden: &mut Golden) {
    let frame = request(MessageKind::Propose, Some(CLUSTER), Some(disk(2)));
    golden.pin_bytes("request", &frame);
    golden.pin_bytes("request_to_stranger", &request(MessageKind::Identify, None, None));

    let opened = wire::open_request(&key(), &frame).expect("an authentic request");
    golden.pin_bytes("answer", &opened.seal_answer(&key(), Ok(b"body".to_vec())));
    golden.pin_bytes("answer_refused", &opened.seal_answer(&key(), Err(PeerRefusal::Storage)));

    let refusals = [
        PeerRefusal::Protocol,
        PeerRefusal::Cluster,
        PeerRefusal::Node,
        PeerRefusal::Storage,
        PeerRefusal::Removed,
        PeerRefusal::Sender,
        PeerRefusal::NotRunning,
        PeerRefusal::Malformed,
        PeerRefusal::Format { theirs: 9 },
        PeerRefusal::Diverged,
        PeerRefusal::Faulty,
    ];
    golden.pin_variants("refusal", &refusals);
}

async fn connection(golden: &mut Golden) {
    for (name, value) in
        [("upgrade", transport::UPGRADE), ("tls_required", transport::TLS_REQUIRED)]
    {
        golden.pin_bytes(name, value.as_bytes());
    }
    golden.pin_bytes("join_protocol", tls::JOIN_PROTOCOL);
    golden.pin_bytes("announcement_protocol", tls::ANNOUNCEMENT_PROTOCOL);

    let header = "000102030405060708090a0b0c0d0e0f".parse().expect("a header");
    let challenge = Challenge::read(&header).expect("a challenge");
    let header_name = transport::CHALLENGE;
    golden.pin_bytes("challenge_header", header_name.as_ref());
    golden.pin_bytes("challenge", challenge.header().as_bytes());
    golden.pin_bytes("challenge_answer", &challenge.meet(&key()));

    let mut frames = Frames::new(Cursor::new(Vec::new()));
    frames.send(b"frame").await.expect("memory is writable");
    golden.pin_bytes("length_and_frame", frames.stream.get_ref());
}

/// The token holds the fingerprint of the certificate authority, so that is pinned too.
fn join_token(golden: &mut Golden) {
    let token = JoinToken::from_secret(&key(), disk(4), vec![member(1).peer]).expect("a token");
    golden.pin("token", &token);
    golden.pin_bytes("token_text", token.expose().as_bytes());
    golden.pin_bytes("token_hash", &hash_secret(&key(), token.secret));
}
