//! Raft's own messages, made from openraft's types.
//!
//! Neighbouring fields have different values, so that swapping them changes the bytes.

use bytes::Bytes;
use openraft::raft::{
    AppendEntriesRequest, AppendError, TransferLeaderError, TransferLeaderRequest, VoteRequest,
    VoteResponse,
};
use openraft::{EntryPayload, Membership};

use super::{Golden, LOG_ID, disk, member};
use crate::admissions::{AdmissionChange, JoinTokenRecord, LearnerRole};
use crate::codec;
use crate::peer::consensus::{
    Append, AppendAnswer, AppendRange, RequestVote, SnapshotAnswer, SnapshotChunk, TransferAnswer,
    TransferLeader, TransferRefusal, VoteAnswer, WireEntry, WireSnapshotMeta, WireVote,
};
use crate::peer::messages::Witness;
use crate::replacements::Replaced;
use crate::types::{
    Command, Entry, LogId, Member, Members, NodeId, SnapshotMeta, StoredLogId, StoredMembership,
    Types, Vote,
};

const NOW_MS: u64 = 1_800_000_000_000;

fn leader() -> Vote {
    Vote::new_committed(300, 2)
}

fn candidate() -> Vote {
    Vote::new(301, 3)
}

fn log_id(index: u64) -> LogId {
    StoredLogId { index, ..LOG_ID }.into()
}

/// Nodes 1 to 4, of which those outside `voters` are learners.
fn membership(voters: &[[NodeId; 3]]) -> Membership<NodeId, Member> {
    let members = Members {
        voters: voters.iter().copied().map(Into::into).collect(),
        nodes: (1..=4).map(|node| (node, member(node))).collect(),
    };
    members.to_membership().expect("every voter is a member")
}

/// Converts a value for the wire, back, and for the wire again, so that its pinned bytes check both
/// conversions.
fn sent<Wire: From<T>, T: From<Wire>>(value: T) -> Wire {
    Wire::from(T::from(Wire::from(value)))
}

pub(super) fn append_entries(golden: &mut Golden) {
    let first = AppendEntriesRequest::<Types> {
        vote: leader(),
        prev_log_id: None,
        entries: Vec::new(),
        leader_commit: None,
    };
    golden.pin("request_without_log", &sent::<Append, _>(first));

    let request = |entries| {
        sent::<Append, _>(AppendEntriesRequest::<Types> {
            vote: leader(),
            prev_log_id: Some(log_id(70_000)),
            entries,
            leader_commit: Some(log_id(69_999)),
        })
    };
    golden.pin("request_heartbeat", &request(Vec::new()));

    let mut batch = Vec::new();
    for (name, entry) in entries() {
        golden.pin(&format!("entry_{name}"), &WireEntry(entry.clone()));
        batch.push(entry);
    }
    golden.pin("request", &request(batch));
    golden.pin_variants("admission", &admissions());

    let range = AppendRange { prev: Some(log_id(70_000)), last: Some(log_id(70_002)) };
    let answer = |result| {
        let received = AppendAnswer::from(Clone::clone(&result)).into_result(range);
        assert_eq!(received.as_ref(), Some(&result));
        AppendAnswer::from(result)
    };
    let answers = [
        answer(Ok(range.last)),
        AppendAnswer::PartialSuccess(Some(log_id(70_001).into())),
        answer(Err(AppendError::Conflict { log_id: log_id(70_000), hint: None })),
        answer(Err(AppendError::HigherVote(candidate()))),
    ];
    golden.pin_variants("answer", &answers);
    golden.pin("answer_nothing_stored", &AppendAnswer::PartialSuccess(None));
}

fn entries() -> impl Iterator<Item = (&'static str, Entry)> {
    let command = |format| Command::new(NOW_MS, format, Bytes::from_static(b"command"));
    let admission = Command::internal(9, codec::encode(&admissions()[0]).into());
    let joint = membership(&[[1, 2, 3], [2, 3, 4]]);
    let payloads = [
        ("blank", EntryPayload::Blank),
        ("command_of_format_6", EntryPayload::Normal(command(6))),
        ("command_of_format_9", EntryPayload::Normal(command(9))),
        ("raise", EntryPayload::Normal(Command::raise(9))),
        ("admission", EntryPayload::Normal(admission)),
        ("membership", EntryPayload::Membership(membership(&[[1, 2, 3]]))),
        ("joint_membership", EntryPayload::Membership(joint)),
    ];

    let log_ids = (70_001..).map(log_id);
    log_ids.zip(payloads).map(|(log_id, (name, payload))| (name, Entry { log_id, payload }))
}

fn admissions() -> Vec<AdmissionChange> {
    let token = JoinTokenRecord {
        hash: [7; 16],
        role: LearnerRole::Joining,
        expires_ms: NOW_MS + 3_600_000,
        spent_on: Some((4, disk(4))),
    };

    vec![
        AdmissionChange::SetRole { node: 4, role: Some(LearnerRole::ReadOnly) },
        AdmissionChange::AddToken { token, now_ms: NOW_MS },
        AdmissionChange::SpendToken { hash: [7; 16], node: 4, storage: disk(4) },
        AdmissionChange::RecordReplacement {
            peer: member(2).peer,
            replaced: Replaced { at_ms: NOW_MS, is_voter: true },
        },
    ]
}

pub(super) fn vote(golden: &mut Golden) {
    let request = |last_log_id, is_transfer: bool| {
        let sent = RequestVote::from(VoteRequest::<Types> {
            vote: candidate(),
            last_log_id,
            leadership_transfer_from: is_transfer.then(leader),
        });
        RequestVote::from(sent.into_request(leader()))
    };
    golden.pin("request", &request(Some(log_id(70_000)), false));
    golden.pin("request_in_transfer", &request(Some(log_id(70_000)), true));
    golden.pin("request_without_log", &request(None, false));

    let answer = |vote, vote_granted, last_log_id| {
        sent::<VoteAnswer, _>(VoteResponse::<Types> { vote, vote_granted, last_log_id })
    };
    golden.pin("answer_granted", &answer(candidate(), true, None));
    golden.pin("answer_denied", &answer(leader(), false, Some(log_id(70_001))));
}

pub(super) fn transfer_leader(golden: &mut Golden) {
    let request = |last_log_id| {
        sent::<TransferLeader, _>(TransferLeaderRequest::new(leader(), 3, last_log_id))
    };
    golden.pin("request", &request(Some(LOG_ID.into())));
    golden.pin("request_without_log", &request(None));

    let errors = [
        TransferLeaderError::<Types>::VoteChanged { expected: leader(), actual: candidate() },
        TransferLeaderError::LogNotFlushed {
            expected: Some(log_id(70_000)),
            actual: Some(log_id(69_999)),
        },
    ]
    .map(sent::<TransferRefusal, _>);
    golden.pin_variants("error", &errors);

    let [error, ..] = errors;
    golden.pin_variants::<TransferAnswer>("answer", &[Ok(()), Err(error)]);
}

pub(super) fn snapshot_chunk(golden: &mut Golden) {
    let chunk = |last_log_id, last_membership| SnapshotChunk {
        vote: WireVote(leader()),
        meta: WireSnapshotMeta(SnapshotMeta { last_log_id, last_membership }),
        total_bytes: 5 << 30,
        offset: 1 << 20,
        data: Bytes::from_static(b"chunk"),
    };
    let members = StoredMembership::new(Some(log_id(12)), membership(&[[1, 2, 3]]));
    golden.pin("request", &chunk(Some(log_id(70_000)), members));
    golden.pin("request_without_log", &chunk(None, StoredMembership::default()));

    let answers = [
        SnapshotAnswer::Continue { offset: 2 << 20 },
        SnapshotAnswer::Done(WireVote(leader())),
        SnapshotAnswer::Failed,
    ];
    golden.pin_variants("answer", &answers);
}

pub(super) fn leader_check(golden: &mut Golden) {
    golden.pin("request", &WireVote(leader()));

    let witness = |last_log, may_stand| Some(Witness { last_log, may_stand });
    golden.pin("answer_alive", &None::<Witness>);
    golden.pin("answer_dead", &witness(Some(LOG_ID), true));
    golden.pin("answer_dead_and_unfit", &witness(None, false));
}
