//! The data directory: its lock, its marker, refused opens, and `verify`.

use std::assert_matches;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use mesto_storage::snapshot::{SnapshotBuild, SnapshotRestore};
use mesto_storage::{
    DataDir, DataDirOptions, Log, LogOptions, StorageError, Tree, VerifyReport, verify,
};

use crate::fixtures::{StateFixture, ignore, record};
use crate::state_model::applied;

fn open(path: &Path) -> Result<DataDir, StorageError> {
    DataDir::open(path, &DataDirOptions::default())
}

/// A directory with some of everything, closed again.
fn fill(path: &Path) {
    let directory = open(path).expect("the directory opens");
    let (log, writer) =
        Log::open(directory.engine(), LogOptions::default()).expect("the log opens");
    // The fixture reads the log as it opens, so nothing may be writing to it yet.
    let mut state = StateFixture::open(directory.engine());
    let thread = std::thread::spawn(move || writer.run());
    for index in 1..=200 {
        log.append(vec![record(index, vec![7; 300])], ignore());
    }
    for index in 1..=100 {
        let mut transaction = state.transaction();
        transaction.put(format!("key/{index}").as_bytes(), vec![1; 100]);
        state.commit(transaction, applied(index)).expect("a commit succeeds");
    }
    let snapshot = state.read_snapshot();
    let writer = directory.snapshots().create("snap-100").expect("a file is created");
    let mut build = SnapshotBuild::new(snapshot, writer, vec![]).expect("a build begins");
    while !build.step().expect("a page is written") {}
    state.flush_memtables().expect("all is flushed");
    log.purge_to(10, b"mark".to_vec(), ignore());
    drop(log);
    thread.join().expect("the writer ends");
}

fn report(path: &Path) -> VerifyReport {
    verify(path).expect("a stopped node can be checked")
}

#[test]
fn store_keeps_its_identity_across_opens() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let path = root.path().join("deep/node-1");
    let first = open(&path).expect("the directory opens");
    assert!(first.created());
    let mode = fs::metadata(&path).expect("it is there").permissions();
    assert_eq!(mode.mode() & 0o777, 0o700, "nobody else reads it");
    let id = first.storage_id();
    drop(first);
    let second = open(&path).expect("the directory opens");
    assert!(!second.created());
    assert_eq!(second.storage_id(), id);
    let other = open(&root.path().join("other")).expect("the directory opens");
    assert_ne!(other.storage_id(), id);
}

#[test]
fn directory_cannot_be_opened_twice() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let first = open(root.path()).expect("the directory opens");
    assert_matches!(open(root.path()).err(), Some(StorageError::Locked { .. }));
    assert_matches!(verify(root.path()), Err(StorageError::Locked { .. }));
    assert!(DataDir::is_in_use(root.path()));
    drop(first);
    assert!(!DataDir::is_in_use(root.path()));
    assert!(open(root.path()).is_ok());
}

#[test]
fn flushes_reach_the_disk_and_are_counted() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let directory = open(root.path()).expect("the directory opens");
    let engine = directory.engine();
    let before = engine.stats();
    let value = mesto_storage::Value::try_from(vec![1]).expect("a short value");
    engine.insert(mesto_storage::Tree::Meta, b"a", value).expect("an insert succeeds");
    engine.flush().expect("a flush succeeds");
    let after = engine.stats();
    assert_eq!(after.flushes, before.flushes + 1);
    assert_eq!(after.writes, before.writes + 1);
    assert!(after.bytes_on_disk > 0);
    if cfg!(target_os = "linux") {
        assert!(after.syncs > before.syncs);
    }
}

#[test]
fn a_leftover_checkpoint_is_removed() {
    let root = tempfile::tempdir().expect("a temporary directory");
    fill(root.path());
    let leftover = root.path().join("db/state/snap.00000000000000FF.generating");
    fs::write(&leftover, b"half").expect("a file is written");
    drop(open(root.path()).expect("the directory opens"));
    assert!(!leftover.exists());
}

#[test]
fn a_database_that_vanished_or_was_swapped_is_refused() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let one = root.path().join("one");
    let two = root.path().join("two");
    fill(&one);
    fill(&two);

    let id = fs::read(one.join("mesto.marker")).expect("the marker is there");
    fs::copy(two.join("mesto.marker"), one.join("mesto.marker")).expect("a copy is made");
    assert_matches!(open(&one).err(), Some(StorageError::Refused { .. }), "another's marker");

    fs::remove_file(one.join("mesto.marker")).expect("a file is removed");
    assert_matches!(open(&one).err(), Some(StorageError::Refused { .. }), "data without a marker");

    fs::write(one.join("mesto.marker"), &id[..20]).expect("a file is written");
    assert_matches!(open(&one).err(), Some(StorageError::Corruption { .. }), "half a marker");

    let newer = String::from_utf8(id.clone()).expect("a marker is a text");
    let newer = newer.replace("storage 2\n", "storage 3\nsomething else\n");
    fs::write(one.join("mesto.marker"), newer).expect("a file is written");
    let Err(error @ StorageError::Refused { .. }) = open(&one) else {
        panic!("it is another format's")
    };
    assert!(error.to_string().contains("use a build of format 3"), "{error}");

    fs::write(one.join("mesto.marker"), &id).expect("a file is written");
    drop(open(&one).expect("all is well again"));
    for part in ["state", "journal"] {
        let here = one.join("db").join(part);
        let temp = root.path().join("aside");
        fs::rename(&here, &temp).expect("a part is moved away");
        let Err(error @ StorageError::Refused { .. }) = open(&one) else {
            panic!("the {part} is gone")
        };
        let missing = format!("{} is missing", here.display());
        assert!(error.to_string().contains(&missing), "{error}");
        fs::rename(&temp, &here).expect("it is moved back");
    }
    drop(open(&one).expect("all is well again"));
    fs::remove_dir_all(one.join("db")).expect("the database is removed");
    assert_matches!(open(&one).err(), Some(StorageError::Refused { .. }), "the database is gone");

    // One part is there and sound, the other opens as an empty one.
    let fresh = root.path().join("fresh");
    drop(open(&fresh).expect("another directory opens"));
    fs::create_dir(one.join("db")).expect("a directory is made");
    fs::rename(fresh.join("db/journal"), one.join("db/journal")).expect("a part is moved");
    fs::create_dir(one.join("db/state")).expect("a directory is made");
    fs::write(one.join("db/state/db"), b"").expect("a file is written");
    assert_matches!(
        open(&one).err(),
        Some(StorageError::Refused { .. }),
        "it opens as an empty one"
    );
}

/// A crash between stamp and marker: the next open finishes the job.
#[test]
fn an_interrupted_first_start_is_finished() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let id = open(root.path()).expect("the directory opens").storage_id();
    fs::remove_file(root.path().join("mesto.marker")).expect("a file is removed");
    let again = open(root.path()).expect("the directory opens");
    assert!(again.created());
    assert_eq!(again.storage_id(), id);
}

#[test]
fn a_sound_directory_verifies_and_is_left_alone() {
    let root = tempfile::tempdir().expect("a temporary directory");
    fill(root.path());
    let before = listing(root.path());
    let found = report(root.path());
    assert!(found.is_sound(), "{found}");
    assert_eq!(found.log, Some((11, 200)));
    assert_eq!(found.purged_index, Some(10));
    assert_eq!((found.applied_index, found.entries), (100, 100));
    assert_eq!(found.snapshots.len(), 1);
    assert_eq!(found.snapshots[0].1.header.digest, found.digest);
    let text = found.to_string();
    assert!(text.contains("records 11 to 200") && text.ends_with("sound"), "{text}");
    assert_eq!(listing(root.path()), before, "nothing was changed");
}

/// Every file's name, length and checksum.
fn listing(path: &Path) -> Vec<(String, usize, u32)> {
    let mut files = Vec::new();
    for entry in fs::read_dir(path).expect("a directory is listed") {
        let path = entry.expect("an entry is read").path();
        if path.is_dir() {
            files.extend(listing(&path));
        } else {
            let bytes = fs::read(&path).expect("a file is read");
            files.push((path.display().to_string(), bytes.len(), crc32c::crc32c(&bytes)));
        }
    }
    files.sort();
    files
}

#[test]
fn damage_is_reported_by_name() {
    let root = tempfile::tempdir().expect("a temporary directory");
    fill(root.path());
    let snapshot = root.path().join("snapshots/snap-100");
    let mut bytes = fs::read(&snapshot).expect("the file is there");
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    fs::write(&snapshot, &bytes).expect("a file is written");
    let found = report(root.path());
    assert!(!found.is_sound());
    assert!(found.damages[0].contains("snap-100"), "{found}");
    assert!(found.to_string().ends_with("damaged"));

    fs::write(root.path().join("mesto.marker"), b"nonsense").expect("a file is written");
    assert!(report(root.path()).damages.iter().any(|damage| damage.contains("mesto.marker")));
    fs::remove_dir_all(root.path().join("db")).expect("the database is removed");
    assert!(report(root.path()).damages.iter().any(|damage| damage.contains("is missing")));
}

#[test]
fn a_log_that_begins_behind_the_end_of_the_state_is_reported() {
    let root = tempfile::tempdir().expect("a temporary directory");
    fill(root.path());
    let directory = open(root.path()).expect("the directory opens");
    let (log, writer) =
        Log::open(directory.engine(), LogOptions::default()).expect("the log opens");
    let thread = std::thread::spawn(move || writer.run());
    log.purge_to(101, b"mark".to_vec(), ignore());
    drop(log);
    thread.join().expect("the writer ends");
    drop(directory);
    let found = report(root.path());
    assert_eq!(found.damages.len(), 1, "{found}");
    assert!(found.damages[0].contains("entries between are gone"));
}

/// The files that the store keeps: the state's, and the segments of the journal.
fn store_files(root: &Path) -> Vec<PathBuf> {
    let segments = fs::read_dir(root.join("db/journal")).expect("a directory is listed");
    let mut files: Vec<PathBuf> =
        segments.map(|entry| entry.expect("an entry is read").path()).collect();
    files.sort();
    files.push(root.join("db/state/db"));
    files
}

/// How much of a file was ever written.
fn used(bytes: &[u8]) -> usize {
    let last = bytes.iter().rposition(|byte| *byte != 0);
    last.expect("it is not empty")
}

/// Wherever a closed database is overwritten: either the damage is reported, or it hit what is
/// needed no more, and everything is there. The original is never touched.
#[test]
fn a_scribbled_database_is_whole_or_reported() {
    let root = tempfile::tempdir().expect("a temporary directory");
    fill(root.path());
    let before = report(root.path());
    let files = store_files(root.path());
    assert!(files.len() >= 2, "a journal and a state");
    for path in files {
        let sound = fs::read(&path).expect("the file is there");
        let used = used(&sound);
        let mut damaged = 0;
        let places: Vec<usize> = (0..used).step_by((used / 24).max(8)).collect();
        for place in &places {
            let mut bytes = sound.clone();
            let end = (place + 64).min(bytes.len());
            bytes[*place..end].fill(0xa5);
            fs::write(&path, &bytes).expect("a file is written");
            let found = report(root.path());
            if found.is_sound() {
                let place = format!("at byte {place} of {}", path.display());
                assert_eq!(found.log, before.log, "{place}");
                assert_eq!(found.applied_index, before.applied_index, "{place}");
                assert_eq!(found.digest, before.digest, "{place}");
            } else {
                damaged += 1;
            }
        }
        fs::write(&path, &sound).expect("a file is repaired");
        assert!(
            damaged > places.len() / 4,
            "{damaged} of {} noticed in {}",
            places.len(),
            path.display()
        );
    }
    assert!(report(root.path()).is_sound());
}

/// Both parts of the store treat unreadable data as the end of their writes, unless a later write
/// proves otherwise. The seal provides that proof.
#[test]
fn a_database_that_lost_its_end_is_refused() {
    let root = tempfile::tempdir().expect("a temporary directory");
    fill(root.path());
    for path in store_files(root.path()) {
        let sound = fs::read(&path).expect("the file is there");
        let mut bytes = sound.clone();
        let used = used(&bytes);
        bytes[used / 2..].fill(0);
        fs::write(&path, &bytes).expect("a file is written");
        let outcome = open(root.path());
        assert_matches!(
            outcome.err(),
            Some(StorageError::Refused { .. } | StorageError::Corruption { .. }),
            "{}",
            path.display()
        );
        fs::write(&path, &sound).expect("a file is repaired");
    }
}

#[test]
fn verify_refuses_a_path_that_is_not_a_data_directory() {
    let root = tempfile::tempdir().expect("a temporary directory");
    assert_matches!(verify(root.path()), Err(StorageError::Refused { .. }));
    assert_matches!(verify(&root.path().join("absent")), Err(StorageError::Refused { .. }));
}

#[test]
fn directory_is_unusable_until_it_is_filled() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let path = root.path().join("node-1");
    DataDir::check_empty(&path).expect("what does not exist is empty");
    fs::create_dir_all(path.join("lost+found")).expect("a directory");
    let directory = DataDir::begin(&path, &DataDirOptions::default()).expect("it is empty");
    let id = directory.storage_id();
    drop(directory);
    for attempt in [open(&path), DataDir::begin(&path, &DataDirOptions::default())] {
        assert_matches!(
            attempt.err(),
            Some(StorageError::Refused { .. }),
            "what was broken off is neither opened nor begun again"
        );
    }
    assert!(!report(&path).is_sound());
    fs::remove_dir_all(&path).expect("it can be removed");

    let directory = DataDir::begin(&path, &DataDirOptions::default()).expect("it is not there");
    assert_ne!(directory.storage_id(), id, "another disk");
    let id = directory.storage_id();
    directory.finish().expect("it is whole");
    drop(directory);
    assert_eq!(open(&path).expect("it opens").storage_id(), id);
    assert!(report(&path).is_sound());
    assert!(DataDir::exists(&path));
    for refused in
        [DataDir::check_empty(&path).err(), DataDir::begin(&path, &DataDirOptions::default()).err()]
    {
        let refused = refused.expect("it is not empty").to_string();
        assert!(refused.contains("is not empty"), "{refused}");
    }
}

/// Between the installation of a snapshot and the purge of the log, the state is ahead of the log.
/// Without the snapshot it would mean that the log has lost its end.
#[test]
fn a_state_may_be_ahead_of_the_log_where_it_was_installed() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let from = root.path().join("from");
    let to = root.path().join("to");
    fill(&from);
    let directory = open(&to).expect("the directory opens");
    let (log, writer) =
        Log::open(directory.engine(), LogOptions::default()).expect("the log opens");
    let thread = std::thread::spawn(move || writer.run());
    log.append(vec![record(1, vec![7; 300])], ignore());
    drop(log);
    thread.join().expect("the writer ends");
    let snapshot = to.join("snapshots/snap-100");
    fs::copy(from.join("snapshots/snap-100"), &snapshot).expect("a copy is made");
    let reader = directory.snapshots().open("snap-100");
    let mut state = StateFixture::open(directory.engine());
    let restore = SnapshotRestore::new(reader.expect("it is there"), &state);
    let mut restore = restore.expect("a restore begins");
    while !restore.step().expect("a page is read") {}
    state.flush_memtables().expect("all is flushed");
    drop((restore, state, directory));

    let found = report(&to);
    assert!(found.is_sound(), "{found}");
    assert_eq!((found.log, found.applied_index), (Some((1, 1)), 100));
    fs::remove_file(snapshot).expect("a file is removed");
    let found = report(&to);
    assert!(found.damages.iter().any(|damage| damage.contains("the log ends at 1")), "{found}");
}

#[test]
fn a_store_that_is_mounted_over_an_open_one_keeps_its_marker() {
    for has_lock_file in [true, false] {
        let folder = tempfile::tempdir().expect("a folder");
        let [path, volume, hidden] = ["data", "volume", "hidden"].map(|it| folder.path().join(it));
        let id = open(&volume).expect("it opens").storage_id();
        if !has_lock_file {
            fs::remove_file(volume.join("lock")).expect("our own file");
        }
        let empty = open(&path).expect("it opens");
        assert!(empty.find_lost_file().is_none());
        fs::rename(&path, hidden).expect("our own folder");
        fs::rename(volume, &path).expect("our own folder");
        assert!(empty.find_lost_file().is_some() && empty.seal().is_err());
        drop(empty);
        assert_eq!(open(&path).expect("it is whole").storage_id(), id);
    }
}

#[test]
fn an_idle_store_is_sealed_once_after_each_change_but_a_hint() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let data = DataDir::open(root.path(), &DataDirOptions::default()).expect("a new store");
    let marker = || fs::read(root.path().join("mesto.marker")).expect("a marker");
    let seals = || {
        let before = marker();
        data.seal_if_changed().expect("a sound disk");
        marker() != before
    };
    assert!(seals(), "a killed process may have left writes");

    for (tree, key, is_sealed) in [
        (Tree::Log, "entry", true),
        (Tree::State, "table", true),
        (Tree::Meta, "user.vote", true),
        (Tree::Meta, "user.hint.time", false),
    ] {
        let value = vec![1].try_into().expect("a short value");
        data.engine().insert(tree, key.as_bytes(), value).expect("a sound disk");
        assert_eq!([seals(), seals()], [is_sealed, false], "{key}");
    }
}
