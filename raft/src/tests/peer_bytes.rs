//! The exact bytes of every peer message, which released nodes rely on in a rolling upgrade.
//!
//! If a line of a golden file differs, change the code. To pin a new message or variant, add a
//! value here and run the tests with `MESTO_GOLDEN=write`, which only appends.

mod consensus;
mod frames;
mod golden;
mod json;

use std::time::Duration;

use bytes::Bytes;

use self::golden::Golden;
use crate::admissions::LearnerRole;
use crate::codec;
use crate::health::disk_speed::DiskSpeed;
use crate::health::links::{LinkFault, LinkState};
use crate::health::survey::{Condition, Exit};
use crate::peer::messages::{
    Callback, ControlAnswer, ControlError, ControlRequest, ForwardOutcome, Introduction,
    MemberStep, PeerStatus, Probe, ProposeBatch, StepRequest, TracedCommand,
};
use crate::peer::poll::{PollAnswer, StatusTag};
use crate::peer::report;
use crate::peer::wire::{ClusterKey, MessageKind};
use crate::read_barrier::{NoIndex, ReadIndex};
use crate::types::{ClusterId, Member, NodeId, StorageId, StoredLogId};

const CLUSTER: ClusterId = ClusterId(0xc0c1_c2c3_c4c5_c6c7_c8c9_cacb_cccd_cecf);
const LOG_ID: StoredLogId = StoredLogId { term: 299, index: 70_000 };

fn key() -> ClusterKey {
    ClusterKey::from_secret(b"the secret of a test")
}

fn disk(node: NodeId) -> StorageId {
    StorageId((0xd1 << 120) | u128::from(node))
}

fn member(node: NodeId) -> Member {
    Member { peer: format!("n{node}:8201"), http: format!("n{node}:8101"), storage: disk(node) }
}

#[test]
fn the_request_and_answer_of_every_kind_keep_their_bytes() {
    let mut golden = Golden::open("peer-messages");

    let kinds = (0..=u8::MAX).map_while(|tag| codec::decode(&[codec::VERSION, tag]).ok());
    for kind in kinds {
        // No wildcard, so that a new kind does not compile until it is pinned.
        let (name, pin): (_, fn(&mut Golden)) = match kind {
            MessageKind::AppendEntries => ("append_entries", consensus::append_entries),
            MessageKind::Vote => ("vote", consensus::vote),
            MessageKind::PreVote => ("pre_vote", consensus::vote),
            MessageKind::TransferLeader => ("transfer_leader", consensus::transfer_leader),
            MessageKind::SnapshotChunk => ("snapshot_chunk", consensus::snapshot_chunk),
            MessageKind::Propose => ("propose", propose),
            MessageKind::ReadIndex => ("read_index", read_index),
            MessageKind::Identify => ("identify", identify),
            MessageKind::Status => ("status", status),
            MessageKind::Control => ("control", control),
            MessageKind::Step => ("step", step),
            MessageKind::LeaderCheck => ("leader_check", consensus::leader_check),
            MessageKind::Message => ("message", message),
            MessageKind::Callback => ("callback", callback),
            MessageKind::Probe => ("probe", probe),
        };
        golden.section(name);
        golden.pin("kind", &kind);
        pin(&mut golden);
    }

    golden.finish();
}

fn propose(golden: &mut Golden) {
    let command =
        TracedCommand { request_id: "req_1".into(), bytes: Bytes::from_static(b"command") };
    golden.pin("request", &ProposeBatch { commands: vec![command] });

    let applied = ForwardOutcome::Applied { index: 70_000, reply: Bytes::from_static(b"reply") };
    golden.pin("answer", &vec![applied.clone(), ForwardOutcome::Unknown]);
    golden.pin_variants(
        "outcome",
        &[applied, ForwardOutcome::NotLeader, ForwardOutcome::Overloaded, ForwardOutcome::Unknown],
    );
}

fn read_index(golden: &mut Golden) {
    golden.pin("request", &());
    golden.pin_variants::<ReadIndex>("answer", &[Ok(70_000), Err(NoIndex::Lost)]);
    golden.pin_variants("error", &[NoIndex::NotLeader, NoIndex::NoQuorum, NoIndex::Lost]);
}

fn identify(golden: &mut Golden) {
    golden.pin_bytes("request", &report::request());

    let introduction = |cluster| Introduction { node: 2, storage: disk(2), cluster };
    golden.pin("answer", &introduction(Some(CLUSTER)));
    golden.pin("answer_without_cluster", &introduction(None));
}

fn status(golden: &mut Golden) {
    golden.pin_bytes("request", &report::request());

    let status = |last_log| PeerStatus {
        state: "follower".to_owned(),
        last_log,
        applied: 69_999,
        digest: "00ff".to_owned(),
    };
    golden.pin("answer", &status(Some(70_000)));
    golden.pin("answer_without_log", &status(None));

    let short = |staleness, changed| PollAnswer { clock_ms: 70_000, staleness, changed };
    golden.pin("short_request", &StatusTag([7; 8]));
    golden.pin("short_answer", &short(None, Some(Bytes::from_static(b"status"))));
    golden.pin("short_answer_unchanged", &short(Some(Duration::from_millis(50)), None));
}

fn control(golden: &mut Golden) {
    let Member { peer, http, .. } = member(4);
    let requests = [
        ControlRequest::TransferLeader { to: Some(2) },
        ControlRequest::AddNode { id: 4, peer: peer.clone(), http: http.clone() },
        ControlRequest::RemoveNode { id: 4 },
        ControlRequest::Upgrade,
        ControlRequest::UpdateNode { id: 4, peer: Some(peer.clone()), http: Some(http.clone()) },
        ControlRequest::AddReadOnlyNode { id: 4, peer, http },
        ControlRequest::AddToken { hash: [7; 16], role: LearnerRole::Joining, ttl_ms: 3_600_000 },
        ControlRequest::Join { hash: [7; 16], member: member(4), formats: 6..=9 },
        ControlRequest::RunOnMembers { steps: vec![MemberStep(vec![1, 255]), MemberStep(vec![3])] },
        ControlRequest::RecordReplacement { old: 2, peer: member(2).peer },
    ];
    golden.pin_variants("request", &requests);
    golden.pin("request_to_any_voter", &ControlRequest::TransferLeader { to: None });
    golden.pin_variants("role", &[LearnerRole::ReadOnly, LearnerRole::Joining]);

    let errors = [
        ControlError::AlreadyInitialized,
        ControlError::NotInitialized,
        ControlError::NoLeader,
        ControlError::Refused("why".to_owned()),
        ControlError::Unknown,
    ];
    golden.pin_variants::<ControlAnswer>("answer", &[Ok(()), Err(ControlError::NoLeader)]);
    golden.pin_variants("error", &errors);
}

fn step(golden: &mut Golden) {
    let request = StepRequest { term: 300, number: 5, step: MemberStep(vec![1, 255]) };
    golden.pin("request", &request);
    golden.pin_variants("answer", &[Ok(()), Err("why".to_owned())]);
}

fn message(golden: &mut Golden) {
    golden.pin("request", &Bytes::from_static(b"message"));
    golden.pin("answer_taken", &true);
    golden.pin("answer_not_taken", &false);
}

fn callback(golden: &mut Golden) {
    let request = Callback {
        peer: member(1).peer,
        membership: Some(LOG_ID),
        incarnation: 1 << 60,
        is_clone: true,
    };
    golden.pin("request", &request);
    golden.pin("answer_reached", &true);
    golden.pin("answer_not_reached", &false);
}

fn probe(golden: &mut Golden) {
    let slow = LinkState::Faulty(LinkFault::Slow);
    let condition = Condition {
        links: [(2, LinkState::Good), (3, slow)].into(),
        delayed_calls: [(3, 70_000)].into(),
        disk: DiskSpeed {
            waiting: Duration::from_millis(1_500),
            shortest: Duration::from_millis(2),
            longest: Duration::from_millis(3),
        },
        lacks_descriptors: false,
        tolerates_slowness: true,
        exit: Some(Exit { reason: "why".to_owned(), is_failure: true }),
    };
    let probe = Probe {
        incarnation: 1 << 60,
        sequence: 300,
        condition,
        padding: Bytes::from_static(&[0; 3]),
    };
    golden.pin("request_and_answer", &probe);

    golden.pin_variants("link_state", &[LinkState::Good, LinkState::Doubtful, slow]);
    let faults = [
        LinkFault::Silent,
        LinkFault::Refused,
        LinkFault::Slow,
        LinkFault::NewConnections,
        LinkFault::LargeMessages,
    ];
    golden.pin_variants("link_fault", &faults);
}
