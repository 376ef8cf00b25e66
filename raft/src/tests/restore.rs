//! Backups, and restores from a backup or a surviving disk.

use std::assert_matches;
use std::collections::BTreeMap;
use std::sync::Arc;

use mesto_storage::snapshot::SnapshotRestore;
use mesto_storage::{Log, LogOptions, MemoryDisk, SnapshotReader, State, StateOptions};

use super::harness::{Cluster, NEW, REGISTER, place, snapshots_every};
use crate::app::App;
use crate::backup::BackupInfo;
use crate::blocking::Blocking;
use crate::history::INDEX_LEAP;
use crate::node::Tuning;
use crate::restore::{
    Place, RestoreError, RestoreOptions, RestoreSource, RestoreTarget, Restored, SurvivingDisk,
    restore,
};
use crate::runtime::{random_u128, seed_this_thread};
use crate::segment::LogSegment;
use crate::types::{NodeId, StorageId};

/// A backup of node `id`, as a file beside everything.
pub(super) async fn backup(cluster: &Cluster, id: NodeId) -> Vec<u8> {
    let mut backup = cluster.nodes[&id].backup().await.expect("a backup");
    let mut bytes = Vec::new();
    while let Some(piece) = backup.next().await.expect("a piece") {
        bytes.extend_from_slice(&piece);
    }
    bytes
}

pub(super) fn reader(bytes: &[u8]) -> Arc<dyn SnapshotReader> {
    let files = MemoryDisk::new().snapshots();
    let mut writer = files.create("backup").expect("a new file");
    writer.write(bytes).expect("there is room");
    writer.commit().expect("there is room");
    files.open("backup").expect("it is there")
}

pub(super) type Disks = BTreeMap<NodeId, (MemoryDisk, StorageId)>;

async fn restore_new(
    source: RestoreSource,
    ids: &[NodeId],
) -> Result<(Restored, Disks), RestoreError> {
    let disk = |id: &NodeId| (*id, (MemoryDisk::new(), StorageId(random_u128())));
    let disks: Disks = ids.iter().map(disk).collect();
    let restored = restore_onto(source, &disks).await?;
    Ok((restored, disks))
}

async fn restore_onto(source: RestoreSource, disks: &Disks) -> Result<Restored, RestoreError> {
    restore(source, targets(disks), Arc::new(REGISTER), Blocking::Inline, None).await
}

pub(super) fn targets(disks: &Disks) -> Vec<RestoreTarget> {
    let target = |(id, (disk, storage_id)): (&NodeId, &(MemoryDisk, StorageId))| RestoreTarget {
        id: *id,
        address: place(*id),
        storage_id: *storage_id,
        engine: disk.engine(),
        snapshots: disk.snapshots(),
    };
    disks.iter().map(target).collect()
}

/// Starts what was restored.
async fn start(cluster: &mut Cluster, disks: Disks) {
    let ids: Vec<NodeId> = disks.keys().copied().collect();
    cluster.disks.extend(disks);
    for id in ids {
        cluster.start(id).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_backup_becomes_a_new_cluster_with_the_same_state() {
    seed_this_thread(71);
    let cluster = Cluster::new(3, snapshots_every(40, 10)).await;
    for number in 0..100 {
        cluster.propose(1, &format!("desk-{number}=before")).await;
    }
    let first = cluster.propose(2, "lobby=open").await;
    let (index, digest) = cluster.converge().await;
    let follower = cluster.any_but(cluster.leader().await);
    let bytes = backup(&cluster, follower).await;
    cluster.propose(1, "lobby=closed after the backup").await;
    let (info, entries) = BackupInfo::check(reader(&bytes).as_ref()).expect("it is sound");
    assert_eq!((info.index, &info.digest), (index, &digest));
    assert_eq!(info.cluster, cluster.nodes[&1].status().cluster);
    assert_eq!(info.format, 6);
    assert_eq!(entries, 203, "a value and an answer for each command, and the format");

    let source = RestoreSource::Backup(reader(&bytes));
    let (restored, disks) = restore_new(source, &[1, 2, 3]).await.expect("a new cluster");
    assert_eq!((restored.old_index, &restored.digest), (index, &digest));
    assert!(restored.index >= index + INDEX_LEAP);
    let source = RestoreSource::Backup(reader(&bytes));
    let (other, _) = restore_new(source, &[1]).await.expect("another new cluster");
    assert_eq!(other.digest, digest);
    let apart = other.index.abs_diff(restored.index);
    assert!(apart > 1_000_000, "no index means two things: {apart}");
    assert_ne!(Some(&restored.cluster), info.cluster.as_ref());
    let mut renewed = Cluster::empty(Tuning::default());
    start(&mut renewed, disks).await;
    renewed.leader().await;
    let (_, after) = renewed.converge().await;
    assert_eq!(after, digest, "the same state on every node");
    for id in 1..=3 {
        assert_eq!(renewed.value(id, "lobby").as_deref(), Some("=open"));
        let status = renewed.nodes[&id].status();
        assert_eq!(status.cluster.as_ref(), Some(&restored.cluster));
        assert!(status.members.iter().all(|member| member.voter));
    }
    let again = renewed.propose(3, "lobby=open").await;
    assert_eq!(again.reply, first.reply, "answers are remembered");
    assert!(again.index > restored.index);
    renewed.converge().await;
}

#[tokio::test(start_paused = true)]
async fn a_restored_cluster_survives_power_cuts_and_takes_nodes_in() {
    seed_this_thread(72);
    let cluster = Cluster::new(3, Tuning::default()).await;
    for number in 0..20 {
        cluster.propose(1, &format!("desk-{number}=taken")).await;
    }
    let bytes = backup(&cluster, 1).await;
    let source = RestoreSource::Backup(reader(&bytes));
    let (_, disks) = restore_new(source, &[5]).await.expect("a new cluster");
    disks[&5].0.power_cut(9);
    let mut renewed = Cluster::empty(snapshots_every(10, 0));
    start(&mut renewed, disks).await;
    renewed.leader().await;
    assert_eq!(renewed.value(5, "desk-19").as_deref(), Some("=taken"));
    for id in [1, 6] {
        renewed.start(id).await;
        let added = renewed.nodes[&5].add_node(id, place(id)).await;
        assert_eq!(added, Ok(()), "a number of the old cluster is as good as any");
    }
    for number in 0..30 {
        renewed.propose(6, &format!("desk-{number}=again")).await;
    }
    renewed.kill(5).await;
    renewed.leader().await;
    renewed.converge().await;
    assert_eq!(renewed.value(1, "desk-3").as_deref(), Some("=again"));
}

#[tokio::test(start_paused = true)]
async fn the_last_disk_of_a_cluster_gives_all_that_is_in_its_log() {
    seed_this_thread(73);
    let mut cluster = Cluster::new(3, Tuning::default()).await;
    for number in 0..50 {
        cluster.propose(1, &format!("desk-{number}=taken")).await;
    }
    let (index, digest) = cluster.converge().await;
    let old = cluster.nodes[&2].status().cluster;
    for id in [1, 3, 2] {
        cluster.kill(id).await;
    }
    let refused = SurvivingDisk::open(cluster.disks[&2].0.engine(), &(7..=8)).err();
    assert_matches!(&refused, Some(RestoreError::Unfit(why)) if why.contains("has format 6"), "another build's: {refused:?}");
    let survivor = SurvivingDisk::open(cluster.disks[&2].0.engine(), &REGISTER.formats())
        .expect("it is whole");
    let info = survivor.info().expect("its log reads");
    assert_eq!(info.node, Some(2));
    assert_eq!(info.cluster, old);
    assert!(info.applied < index, "the state is flushed to the disk behind the log: {info:?}");
    assert_eq!(info.last.1, index);
    let voters: Vec<_> = info.members.iter().map(|(id, _, votes)| (*id, *votes)).collect();
    assert_eq!(voters, [(1, true), (2, true), (3, true)]);

    // Under the old number and address, beside the others, which live after all.
    let source = RestoreSource::SurvivingDisk(Box::new(survivor));
    let (restored, disks) = restore_new(source, &[2]).await.expect("a new cluster");
    assert_eq!((restored.old_index, &restored.digest), (index, &digest));
    cluster.start(1).await;
    cluster.start(3).await;
    start(&mut cluster, disks).await;
    let booked = cluster.propose(1, "desk-50=by the old cluster").await;
    assert!(booked.index < INDEX_LEAP);
    let booked = cluster.propose(2, "desk-51=by the new one").await;
    assert!(booked.index > INDEX_LEAP);
    assert_eq!(cluster.value(2, "desk-49").as_deref(), Some("=taken"));
    for (id, key) in [(2, "desk-50"), (1, "desk-51"), (3, "desk-51")] {
        assert_eq!(cluster.value(id, key), None, "they never speak to each other");
    }
    assert_eq!(cluster.nodes[&2].status().members.len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_surviving_disk_is_left_as_it_was() {
    seed_this_thread(74);
    let mut cluster = Cluster::new(3, snapshots_every(20, 5)).await;
    for number in 0..60 {
        cluster.propose(2, &format!("desk-{number}=taken")).await;
    }
    let before = cluster.converge().await;
    for id in 1..=3 {
        cluster.kill(id).await;
    }
    for id in 1..=3 {
        let survivor = SurvivingDisk::open(cluster.disks[&id].0.engine(), &REGISTER.formats())
            .expect("it is whole");
        let (restored, _) = restore_new(RestoreSource::SurvivingDisk(Box::new(survivor)), &[9])
            .await
            .expect("a new cluster");
        assert_eq!((restored.old_index, restored.digest), before, "all have the same");
    }
    for id in 1..=3 {
        cluster.start(id).await;
    }
    cluster.leader().await;
    assert_eq!(cluster.converge().await.1, before.1);
}

/// A node that was killed when it had installed a snapshot, and had not purged its log yet.
#[tokio::test(start_paused = true)]
async fn a_disk_whose_state_is_ahead_of_its_log_is_as_good() {
    seed_this_thread(76);
    let (mut cluster, leader, away) = Cluster::with_one_away(Tuning::default()).await;
    for number in 0..30 {
        cluster.propose(leader, &format!("desk-{number}=taken")).await;
    }
    let (index, digest) = cluster.converge().await;
    let bytes = backup(&cluster, leader).await;
    let engine = cluster.disks[&away].0.engine();
    let (log, _) = Log::open(Arc::clone(&engine), LogOptions::default()).expect("a log");
    let (state, _) =
        State::open(Arc::clone(&engine), &log, StateOptions::default()).expect("a state");
    let restore = SnapshotRestore::new(reader(&bytes), &state);
    let mut restore = restore.expect("it is sound");
    while !restore.step().expect("a page is read") {}
    drop((restore, state, log));
    engine.flush().expect("it is flushed");

    let survivor = SurvivingDisk::open(engine, &REGISTER.formats()).expect("it is whole");
    let info = survivor.info().expect("its log reads");
    assert_eq!((info.applied, info.last.1), (index, index));
    let source = RestoreSource::SurvivingDisk(Box::new(survivor));
    let (restored, _) = restore_new(source, &[9]).await.expect("a new cluster");
    assert_eq!((restored.old_index, &restored.digest), (index, &digest));
    cluster.start(away).await;
    cluster.propose(away, "desk-30=taken").await;
    cluster.converge().await;
}

#[tokio::test(start_paused = true)]
async fn damage_is_refused_and_so_is_a_store_that_is_not_empty() {
    seed_this_thread(75);
    let cluster = Cluster::new(1, Tuning::default()).await;
    for number in 0..20 {
        cluster.propose(1, &format!("desk-{number}=taken")).await;
    }
    let bytes = backup(&cluster, 1).await;
    for at in [10, bytes.len() / 2, bytes.len() - 3] {
        let mut damaged = bytes.clone();
        damaged[at] ^= 1;
        assert!(BackupInfo::check(reader(&damaged).as_ref()).is_err());
        let refused = restore_new(RestoreSource::Backup(reader(&damaged)), &[1]).await;
        assert!(refused.is_err(), "a bit at {at} is noticed");
    }
    let short = &bytes[..bytes.len() - 40];
    let refused = restore_new(RestoreSource::Backup(reader(short)), &[1]).await;
    assert!(refused.is_err(), "and so is a missing end");
    let (_, disks) = restore_new(RestoreSource::Backup(reader(&bytes)), &[1, 2])
        .await
        .expect("the whole one does");
    let nothing = SurvivingDisk::open(MemoryDisk::new().engine(), &REGISTER.formats()).err();
    assert!(nothing.is_some(), "an empty disk is no cluster's");
    let refused = restore_onto(RestoreSource::Backup(reader(&bytes)), &disks).await;
    assert_matches!(&refused, Err(RestoreError::Unfit(why)) if why.contains("not empty"));
}

#[tokio::test(start_paused = true)]
async fn a_new_cluster_keeps_the_format_and_may_have_its_time_set_back() {
    for (build, format) in [(REGISTER, 6), (NEW, 7)] {
        seed_this_thread(33);
        let mut old = Cluster::empty(Tuning::default());
        old.app = build;
        old.clock.set(900_000);
        let initial_members = BTreeMap::from([(1, place(1))]);
        old.start(1).await.initialize(initial_members).await.expect("a first bootstrap");
        old.propose(1, "desk=taken").await;
        let source = RestoreSource::Backup(reader(&backup(&old, 1).await));
        let disks = Disks::from([(1, (MemoryDisk::new(), StorageId(1)))]);
        let restored = restore(
            source,
            targets(&disks),
            Arc::new(NEW),
            Blocking::Inline,
            Some(RestoreOptions {
                now_ms: 1_000,
                reset_time: true,
                is_copy: false,
                member_lists: Vec::new(),
                decide: Box::new(|_| {
                    Box::pin(async { Place::Successor { generation: 1, must_check: false } })
                }),
            }),
        );
        assert_eq!(restored.await.expect("it is restored").old_time_ms, 900_000);

        let mut new = Cluster::empty(Tuning::default());
        new.app = NEW;
        new.clock.set(2_000);
        start(&mut new, disks).await;
        new.propose(1, "other=taken").await;
        assert_eq!(new.nodes[&1].state().applied().now_ms, 2_000);
        assert_eq!(new.value(1, "format"), Some(format.to_string()));
        assert_eq!(new.value(1, "desk").as_deref(), Some("=taken"));
    }
}

/// Everything that node 1 has applied from `from` on.
fn segment(cluster: &Cluster, from: u64) -> LogSegment {
    let segment = cluster.nodes[&1].read_segment(from, u64::MAX).expect("a sound log");
    segment.expect("the log has it")
}

async fn restore_archive(
    base: &[u8],
    segments: &[&LogSegment],
    last: u64,
) -> Result<(Restored, Disks), RestoreError> {
    let segments: Vec<_> = segments.iter().copied().cloned().map(Ok).collect();
    let source = RestoreSource::Archive {
        base: reader(base),
        segments: Box::new(segments.into_iter()),
        last,
    };
    let disk = |id| (id, (MemoryDisk::new(), StorageId(random_u128())));
    let disks: Disks = [1, 2].map(disk).into();
    let app = Arc::new(NEW);
    let restored = restore(source, targets(&disks), app, Blocking::Inline, None).await?;
    Ok((restored, disks))
}

#[tokio::test(start_paused = true)]
async fn an_archive_is_restored_to_any_index_in_the_format_that_was_active_there() {
    seed_this_thread(78);
    let mut cluster = Cluster::new(1, Tuning::default()).await;
    cluster.propose(1, "desk=first").await;
    let (based, _) = cluster.converge().await;
    let base = backup(&cluster, 1).await;
    cluster.propose(1, "desk=second").await;
    let middle = cluster.converge().await;
    let early = segment(&cluster, based - 1);
    cluster.restart_with(1, NEW).await;
    cluster.leader().await;
    assert_eq!(cluster.nodes[&1].upgrade().await, Ok(()));
    cluster.propose(1, "desk=third").await;
    let end = cluster.converge().await;
    let overlapping = segment(&cluster, middle.0);
    for (segments, (last, digest), format) in
        [(&[&segment(&cluster, based + 1)][..], &middle, 6), (&[&early, &overlapping], &end, 7)]
    {
        let restored = restore_archive(&base, segments, *last).await;
        let (restored, disks) = restored.expect("it is whole");
        assert_eq!((restored.old_index, &restored.digest), (*last, digest));
        for (disk, _) in disks.values() {
            let opened = SurvivingDisk::open(disk.engine(), &(format..=format));
            assert_eq!(opened.err().map(|error| error.to_string()), None);
        }
    }

    let mut altered = early.clone();
    altered.digest = Some([0; 16]);
    for (segments, cause) in [
        (&[&early][..], "has no entry"),
        (&[&early, &segment(&cluster, middle.0 + 2)], "has no entry"),
        (&[&altered, &overlapping], "differs"),
    ] {
        let refused = restore_archive(&base, segments, end.0).await.err();
        let why = refused.expect("a refusal").to_string();
        assert!(why.contains(cause), "{why}");
    }
}

#[tokio::test(start_paused = true)]
async fn entries_stay_in_the_log_until_they_are_shipped_or_too_many() {
    seed_this_thread(79);
    let tuning = Tuning { hold_log_entries: 100, ..snapshots_every(20, 5) };
    let cluster = Cluster::new(1, tuning).await;
    let node = &cluster.nodes[&1];
    let has = async |index| {
        tokio::time::sleep(std::time::Duration::from_secs(1)).await;
        node.read_segment(index, u64::MAX).expect("a sound log").is_some()
    };
    node.hold_log_after(Some(10));
    for number in 0..80 {
        cluster.propose(1, &format!("desk-{number}=x")).await;
    }
    assert_eq!((has(10).await, has(11).await), (false, true));
    for number in 80..140 {
        cluster.propose(1, &format!("desk-{number}=x")).await;
    }
    assert_eq!((has(11).await, has(60).await), (false, true));
    node.hold_log_after(None);
    assert!(!has(60).await);
    assert!(!has(node.vitals().applied + 1).await);
}
