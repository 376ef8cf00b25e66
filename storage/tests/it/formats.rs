//! The stored bytes: this build's output equals the golden files, and those still open.
//!
//! A new format gets a new version and new files.
//!
//! `MESTO_GOLDEN=write cargo test -p mesto-storage --test it formats` writes files that are
//! missing; it never changes one that is there.

use std::assert_matches;
use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use mesto_storage::snapshot::{DirSnapshots, SnapshotBuild, SnapshotRestore};
use mesto_storage::{
    Log, LogOptions, MemoryDisk, SnapshotFiles, StateOptions, StorageError, Tree, Value,
};

use crate::corruption::entries;
use crate::fixtures::{StateFixture, ignore, record, settle};
use crate::state_model::applied;

const DATABASE: &str = "database-3.txt";

fn golden(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/golden").join(name)
}

fn compare(name: &str, actual: &[u8]) {
    let path = golden(name);
    if !path.exists() && std::env::var("MESTO_GOLDEN").is_ok_and(|mode| mode == "write") {
        fs::write(&path, actual).expect("a golden file is written");
    }
    let expected = fs::read(&path).expect("the golden file is there");
    assert!(expected == actual, "{name} is not what is written today");
}

fn fill(disk: &MemoryDisk) {
    let (log, mut writer) = Log::open(disk.engine(), LogOptions::default()).expect("the log opens");
    log.append(
        (1..=4).map(|index| record(index, vec![index.to_le_bytes()[0]; 5])).collect(),
        ignore(),
    );
    settle(&mut writer);
    log.append(
        vec![record(5, vec![]), record(6, (0..=255).cycle().take(7_200).collect())],
        ignore(),
    );
    settle(&mut writer);
    let mut state = StateFixture::open(disk.engine());
    let mut transaction = state.transaction();
    transaction.put(b"desk/1", b"free".to_vec());
    transaction.put(b"desk/2", vec![0; 3]);
    transaction.put(b"", b"an empty key".to_vec());
    state.commit(transaction, applied(4)).expect("a commit succeeds");
    state.flush_memtables().expect("the memtable is flushed");
    log.purge_to(2, b"a mark".to_vec(), ignore());
    log.put_meta("vote", b"term 7, node 2".to_vec(), true, ignore());
    settle(&mut writer);
}

/// One line an entry: tree, key and value in hexadecimal.
fn dump(disk: &MemoryDisk) -> String {
    let mut text = String::new();
    for tree in Tree::ALL {
        for (key, value) in entries(disk, tree) {
            let key = hex(&key);
            let value = hex(&value);
            writeln!(text, "{} {key} {value}", tree.name()).expect("strings take everything");
        }
    }
    text
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::from("x"), |text, byte| text + &format!("{byte:02x}"))
}

fn unhex(text: &str) -> Vec<u8> {
    let digits = &text.as_bytes()[1..];
    digits
        .chunks(2)
        .map(|entry| {
            let entry = std::str::from_utf8(entry).expect("hexadecimal digits");
            u8::from_str_radix(entry, 16).expect("hexadecimal digits")
        })
        .collect()
}

#[test]
fn the_database_is_written_as_ever() {
    let disk = MemoryDisk::new();
    fill(&disk);
    compare(DATABASE, dump(&disk).as_bytes());
}

#[test]
fn an_old_database_opens() {
    let text = fs::read_to_string(golden(DATABASE)).expect("the golden file is there");
    let disk = MemoryDisk::new();
    for line in text.lines() {
        let [tree, key, value] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("three columns")
        };
        let tree = Tree::ALL.into_iter().find(|known| known.name() == tree).expect("a tree");
        let value = Value::try_from(unhex(value)).expect("below the limit");
        disk.engine().insert(tree, &unhex(key), value).expect("an insert succeeds");
    }
    let (log, _writer) = Log::open(disk.engine(), LogOptions::default()).expect("the log opens");
    assert_eq!((log.first_index(), log.last().map(|record| record.index)), (Some(3), Some(6)));
    assert_eq!(log.purge_mark().as_deref(), Some(b"a mark".as_slice()));
    assert_eq!(log.get_meta("vote").ok().flatten().as_deref(), Some(b"term 7, node 2".as_slice()));
    let records = log.read(3, 7, usize::MAX).expect("reads succeed");
    assert_eq!(records[0].bytes, vec![3; 5]);
    assert_eq!(records[3].bytes.len(), 7_200);
    let state = StateFixture::open(disk.engine());
    assert_eq!(state.applied(), applied(4));
    let desk = state.read(|view| view.get(b"desk/1")).expect("reads succeed");
    assert_eq!(desk.as_deref(), Some(b"free".as_slice()));
}

#[test]
fn a_snapshot_is_written_as_ever_and_an_old_one_restores() {
    let disk = MemoryDisk::new();
    fill(&disk);
    let state = StateFixture::open(disk.engine());
    let directory = tempfile::tempdir().expect("a temporary directory");
    let files = DirSnapshots::open(directory.path()).expect("the directory opens");
    let snapshot = state.read_snapshot();
    let writer = files.create("snap").expect("a file is created");
    let mut build =
        SnapshotBuild::new(snapshot, writer, b"membership".to_vec()).expect("a build begins");
    while !build.step().expect("a page is written") {}
    let bytes = fs::read(directory.path().join("snap")).expect("the file is there");
    compare("snapshot-2.bin", &bytes);

    fs::copy(golden("snapshot-2.bin"), directory.path().join("old")).expect("a copy is made");
    let other = StateFixture::open(MemoryDisk::new().engine());
    let reader = files.open("old").expect("the file is there");
    let mut restore = SnapshotRestore::new(reader, &other).expect("a restore begins");
    while !restore.step().expect("a page is read") {}
    assert_eq!(other.applied_and_digest(), state.applied_and_digest());
    assert_eq!(restore.header().caller, b"membership");

    let earlier = [b"MESTOSN1", &bytes[8..]].concat();
    fs::write(directory.path().join("earlier"), earlier).expect("a file is written");
    let reader = files.open("earlier").expect("the file is there");
    let refused = SnapshotRestore::new(reader, &other).map(drop);
    assert_matches!(refused, Err(StorageError::Refused { .. }), "it is not called damaged");
}

/// A version that this program does not know is refused, not guessed at.
#[test]
fn unknown_versions_are_refused() {
    for tree in Tree::ALL {
        let disk = MemoryDisk::new();
        fill(&disk);
        for (key, mut value) in entries(&disk, tree).into_iter().take(1) {
            value[0] = 9;
            let value = Value::try_from(value).expect("as long as before");
            disk.engine().insert(tree, &key, value).expect("an insert succeeds");
        }
        let log = Log::open(disk.engine(), LogOptions::default()).map(drop);
        let outcome = log.and_then(|()| {
            StateFixture::try_open(disk.engine(), StateOptions::default()).map(drop)
        });
        assert_matches!(outcome, Err(StorageError::Corruption { .. }), "{}", tree.name());
    }
}
