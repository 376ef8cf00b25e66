//! Offline compaction of a data directory.

use std::assert_matches;
use std::fs;
use std::path::Path;

use mesto_storage::{
    Applied, DataDir, DataDirOptions, Log, LogOptions, RewritePlan, State, StateOptions,
    StorageError, VerifyReport, rewrite, verify,
};
use mesto_testing::folders;

use crate::fixtures::{ignore, record, settle};

const ERASED: &[u8] = b"Zyzzyva Quokka";

fn open(path: &Path) -> DataDir {
    DataDir::open(path, &DataDirOptions::default()).expect("it opens")
}

/// Five records, of which the first `applied` are in the state. The first stores a name, and the
/// second overwrites it.
fn fill(path: &Path, applied: u64) {
    let data = open(path);
    let (log, mut log_writer) = Log::open(data.engine(), LogOptions::default()).expect("a log");
    let (state, mut writer) =
        State::open(data.engine(), &log, StateOptions::default()).expect("a state");
    log.put_meta("vote", b"term 7".to_vec(), true, ignore());
    for index in 1..=5 {
        let value = if index == 1 { ERASED } else { b"kept" };
        log.append(vec![record(index, value.to_vec())], ignore());
        settle(&mut log_writer);
        if index <= applied {
            let mut transaction = state.transaction();
            transaction.put(b"name", value.to_vec());
            state
                .commit(transaction, Applied { index, now_ms: 9, record: vec![1] })
                .expect("a commit");
            state.persist(ignore());
            while writer.step() {}
        }
    }
}

fn compact(path: &Path) -> Result<VerifyReport, StorageError> {
    rewrite(path, |_, state| {
        let purge_mark = (state.applied().index > 0).then(|| b"mark".to_vec());
        Ok(RewritePlan { purge_mark, compresses: false })
    })
}

/// Unlike `folders::copy` it starts no process, which would hold the locks of other tests for a
/// moment.
fn copy(from: &Path, to: &Path) {
    for file in folders::files(from) {
        let target = to.join(file.strip_prefix(from).expect("it is inside"));
        fs::create_dir_all(target.parent().expect("a folder")).expect("a folder");
        fs::copy(file, target).expect("a copy");
    }
}

fn has_erased_name(path: &Path) -> bool {
    let mut contents = folders::files(path).into_iter().map(|it| fs::read(it).expect("a file"));
    contents.any(|it| it.windows(ERASED.len()).any(|it| it == ERASED))
}

#[test]
fn a_rewrite_keeps_the_state_the_vote_and_unapplied_records() {
    for (applied, kept) in [(0, Some((1, 5))), (3, Some((4, 5))), (5, None)] {
        let root = tempfile::tempdir().expect("a folder");
        let path = root.path();
        fill(path, applied);
        let old = verify(path).expect("a report");
        fs::write(path.join("snapshots/old"), ERASED).expect("a file");
        assert!(has_erased_name(&path.join("db")));
        for _ in 0..2 {
            compact(path).expect("it is rewritten");
            let new = verify(path).expect("a report");
            assert!(new.is_sound(), "{new}");
            assert_eq!(
                (new.storage_id, new.digest, new.applied_index, new.log),
                (old.storage_id, old.digest, applied, kept)
            );
            assert_eq!(has_erased_name(path), applied == 0);
            let data = open(path);
            let (log, _writer) = Log::open(data.engine(), LogOptions::default()).expect("a log");
            assert_eq!(log.get_meta("vote").expect("a read"), Some(b"term 7".to_vec()));
            assert_eq!(log.purge_mark().is_some(), applied > 0);
        }
    }
}

#[test]
fn an_open_removes_the_database_that_an_interrupted_rewrite_left() {
    let root = tempfile::tempdir().expect("a folder");
    let path = root.path().join("node");
    let old = root.path().join("old");
    fill(&path, 5);
    copy(&path.join("db"), &old);
    compact(&path).expect("it is rewritten");
    fs::rename(old, path.join("db.aside")).expect("a rename");
    assert!(has_erased_name(&path));
    drop(open(&path));
    assert!(!has_erased_name(&path));
}

#[test]
fn a_store_that_is_in_use_or_cut_off_is_not_rewritten() {
    let root = tempfile::tempdir().expect("a folder");
    let path = root.path().join("node");
    let old = root.path().join("old");
    assert!(compact(&path).is_err() && !path.exists());
    fill(&path, 5);
    copy(&path.join("db"), &old);
    let running = open(&path);
    assert_matches!(compact(&path), Err(StorageError::Locked { .. }));
    drop(running);
    fs::rename(path.join("db"), path.join("db.aside")).expect("a rename");
    fs::rename(old, path.join("db")).expect("a rename");
    let refused = compact(&path).expect_err("it lacks the last seal");
    assert!(refused.to_string().contains("is missing"), "{refused}");
    assert!(path.join("db.aside").exists(), "the only whole copy stays");
    assert!(!verify(&path).expect("a report").is_sound());
}

#[test]
fn a_store_with_a_part_elsewhere_is_not_rewritten() {
    for part in ["db", "db/journal"] {
        let root = tempfile::tempdir().expect("a folder");
        let path = root.path().join("node");
        let elsewhere = root.path().join("elsewhere");
        fill(&path, 5);
        fs::rename(path.join(part), &elsewhere).expect("a rename");
        std::os::unix::fs::symlink(&elsewhere, path.join(part)).expect("a link");
        let refused = compact(&path).expect_err("the old data would stay");
        assert!(refused.to_string().contains("is a link"), "{refused}");
    }
}
