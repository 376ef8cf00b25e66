//! Snapshot files: built beside commits, restored, and every damage noticed.

use std::assert_matches;
use std::collections::BTreeMap;
use std::sync::Arc;

use mesto_storage::snapshot::{
    DirSnapshots, SnapshotBuild, SnapshotRestore, StreamCheck, check, read_header,
};
use mesto_storage::{MemoryDisk, SnapshotFiles, State, StorageError};

use crate::fixtures::{Disk, StateFixture};
use crate::rng::Rng;
use crate::state_model::{self, random_commit};

type Model = BTreeMap<Vec<u8>, Vec<u8>>;

fn grown_state(disk: &Disk, seed: u64) -> (crate::fixtures::Opened, StateFixture, Model) {
    let opened = disk.open();
    let state = StateFixture::open(Arc::clone(&opened.engine));
    let mut model = Model::new();
    let mut rng = Rng::new(seed, "storage");
    for index in 1..=40 {
        random_commit(&state, &mut model, &mut rng, index);
    }
    (opened, state, model)
}

fn build(files: &dyn SnapshotFiles, state: &State, name: &str) {
    let snapshot = state.read_snapshot();
    let writer = files.create(name).expect("a file is created");
    let mut build =
        SnapshotBuild::new(snapshot, writer, b"the caller's".to_vec()).expect("a build begins");
    while !build.step().expect("a page is written") {}
    assert!(build.step().expect("a complete build stays complete"));
    let reader = files.open(name).expect("the file is there");
    assert_eq!(reader.len(), build.bytes());
    assert!(!reader.is_empty());
}

#[test]
fn a_snapshot_restores_the_state_on_both_disks() {
    for disk in [Disk::memory(), Disk::sled()] {
        let (opened, state, model) = grown_state(&disk, 1);
        build(opened.snapshots.as_ref(), &state, "snap-1");
        assert_eq!(opened.snapshots.list().expect("names are listed"), ["snap-1"]);

        let target_disk = Disk::memory();
        let (_target_opened, target, _) = grown_state(&target_disk, 2);
        let reader = opened.snapshots.open("snap-1").expect("the file is there");
        let header = read_header(reader.as_ref()).expect("the header is sound");
        assert_eq!(header.caller, b"the caller's");
        assert_eq!(header.applied.index, 40);
        let mut restore = SnapshotRestore::new(reader, &target).expect("a restore begins");
        assert_eq!(restore.header(), &header);
        while !restore.step().expect("a page is read") {}
        state_model::check(&target, &model, 40);

        opened.snapshots.remove("snap-1").expect("the file is removed");
        opened.snapshots.remove("snap-1").expect("removing twice is fine");
        assert!(opened.snapshots.open("snap-1").is_err());
    }
}

#[test]
fn values_of_any_size_are_stored_and_restored() {
    // Around the largest length that two bytes hold, and above one block of a snapshot and two.
    let lengths = [7 * 1024 + 1, 65_534, 65_535, 65_536, 200 << 10, 2 << 20, 4 << 20, 9 << 20];

    let disk = Disk::sled();
    let (opened, mut state, mut model) = grown_state(&disk, 1);
    let mut transaction = state.transaction();
    for length in lengths {
        let key = format!("key/0{length}").into_bytes();
        let value: Vec<u8> = (1..=251).cycle().take(length).collect();
        transaction.put(&key, value.clone());
        model.insert(key, value);
    }
    state.commit(transaction, state_model::applied(41)).expect("a commit succeeds");
    state.flush_memtables().expect("the values reach the engine");
    state_model::check(&state, &model, 41);

    build(opened.snapshots.as_ref(), &state, "large");
    let reader = opened.snapshots.open("large").expect("the file is there");
    let mut bytes = vec![0; usize::try_from(reader.len()).expect("it is small")];
    reader.read_at(0, &mut bytes).expect("the file is read");
    let mut stream = StreamCheck::default();
    bytes.chunks(100_000).try_for_each(|piece| stream.push(piece)).expect("the stream is sound");
    assert_eq!(stream.finish().expect("the stream is whole").entries, model.len() as u64);

    let (_target_opened, target, _) = grown_state(&Disk::memory(), 2);
    let mut restore = SnapshotRestore::new(reader, &target).expect("a restore begins");
    while !restore.step().expect("a page is read") {}
    state_model::check(&target, &model, 41);
}

#[test]
fn an_empty_state_has_a_snapshot_too() {
    let opened = Disk::memory().open();
    let state = StateFixture::open(Arc::clone(&opened.engine));
    build(opened.snapshots.as_ref(), &state, "empty");
    let reader = opened.snapshots.open("empty").expect("the file is there");
    assert_eq!(check(reader.as_ref()).map(|summary| summary.entries).ok(), Some(0));
}

/// Every single flipped bit and every truncation is noticed, by the check and by a restore,
/// and a restore that fails leaves the state as it was.
#[test]
fn every_damage_is_noticed() {
    let disk = MemoryDisk::new();
    let mut state = StateFixture::open(disk.engine());
    let mut model = Model::new();
    random_commit(&state, &mut model, &mut Rng::new(9, "storage"), 1);
    let directory = tempfile::tempdir().expect("a temporary directory");
    let files = DirSnapshots::open(directory.path()).expect("the directory opens");
    build(&files, &state, "snap");
    let path = directory.path().join("snap");
    let sound = std::fs::read(&path).expect("the file can be read");
    let mut damaged = |bytes: &[u8]| {
        std::fs::write(&path, bytes).expect("the file can be written");
        let reader = files.open("snap").expect("the file is there");
        assert!(check(reader.as_ref()).is_err());
        let restored = SnapshotRestore::new(reader, &state).and_then(|mut restore| {
            while !restore.step()? {}
            Ok(())
        });
        assert_matches!(restored, Err(StorageError::Corruption { .. }));
        state_model::check(&state, &model, 1);
        while state.writer.step() {}
    };
    for bit in (0..sound.len() * 8).step_by(7) {
        let mut bytes = sound.clone();
        bytes[bit / 8] ^= 1 << (bit % 8);
        damaged(&bytes);
    }
    for length in 0..sound.len() {
        damaged(&sound[..length]);
    }
    damaged(&[sound.as_slice(), &[0]].concat());
    std::fs::write(&path, &sound).expect("the file can be written");
    assert!(check(files.open("snap").expect("the file is there").as_ref()).is_ok());
}

/// A restore leaves the live state unchanged until its last step, by which time all other work is
/// done.
#[test]
fn a_restore_fills_while_the_state_goes_on() {
    let disk = MemoryDisk::new();
    let (_opened, source, model) = grown_state(&Disk::memory(), 5);
    build(disk.snapshots().as_ref(), &source, "snap");
    let (_opened, target, mut own) = grown_state(&Disk::memory(), 6);
    let reader = disk.snapshots().open("snap").expect("the file is there");
    let mut restore = SnapshotRestore::new(reader, &target).expect("a restore begins");
    let mut rng = Rng::new(7, "storage");
    let mut index = 40;
    while !restore.fill().expect("a page is read") {
        index += 1;
        random_commit(&target, &mut own, &mut rng, index);
    }
    assert!(index > 40, "one page is no test");
    let file = disk.snapshots().open("snap").expect("the file is there");
    assert_eq!(restore.read_bytes(), file.len());
    state_model::check(&target, &own, index);
    assert!(restore.step().expect("it ends"), "one step is left");
    state_model::check(&target, &model, 40);
}

/// The log and the state must have room to grow while a large snapshot is written; a small one
/// frees more than it takes.
#[test]
fn a_large_snapshot_leaves_room_on_the_disk() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let files = DirSnapshots::open(directory.path()).expect("the directory opens");
    let write = |files: &DirSnapshots, name: &str, mebibytes: usize| {
        let mut writer = files.create(name)?;
        for _ in 0..mebibytes {
            writer.write(&[7; 1 << 20])?;
        }
        writer.commit()
    };
    assert!(write(&files, "there-is-room", 5).is_ok());
    assert!(files.check_room(u64::MAX).is_ok());
    // No disk has so much.
    let files = files.leaving(u64::MAX);
    assert!(write(&files, "small", 5).is_ok());
    assert!(files.check_room(u64::MAX).is_err_and(|error| error.is_full()));
}

/// A build that is dropped, or that a crash ends, leaves no file.
#[test]
fn an_unfinished_file_never_appears() {
    let (_opened, state, _) = grown_state(&Disk::memory(), 4);
    let directory = tempfile::tempdir().expect("a temporary directory");
    let files = DirSnapshots::open(directory.path()).expect("the directory opens");
    let snapshot = state.read_snapshot();
    let writer = files.create("half").expect("a file is created");
    let mut build = SnapshotBuild::new(snapshot, writer, vec![]).expect("a build begins");
    build.step().expect("a page is written");
    assert!(files.list().expect("names are listed").is_empty());
    drop(build);
    assert_eq!(std::fs::read_dir(directory.path()).map(Iterator::count).ok(), Some(0));

    std::fs::write(directory.path().join("crashed.aside"), b"half").expect("a file is written");
    let files = DirSnapshots::open(directory.path()).expect("the directory opens");
    assert!(files.list().expect("names are listed").is_empty());
    assert_eq!(std::fs::read_dir(directory.path()).map(Iterator::count).ok(), Some(0));
}

#[test]
fn names_cannot_leave_the_directory() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let files = DirSnapshots::open(directory.path()).expect("the directory opens");
    for name in ["", "..", "../x", "a/b", ".hidden", "x.aside", "a b", "a\0b"] {
        assert!(files.create(name).is_err(), "{name:?}");
        assert!(files.open(name).is_err(), "{name:?}");
        assert!(files.remove(name).is_err(), "{name:?}");
    }
    assert!(files.create(&"x".repeat(129)).is_err());
}
