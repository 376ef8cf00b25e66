//! The state against a `BTreeMap`, on both engines.
//!
//! This covers transactions that read their own writes, the digest, memtables flushed at any
//! moment, reopenings, room and back pressure.

use std::assert_matches;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use mesto_storage::{Applied, Digest, Engine, Order, State, StateOptions, StorageError, Tree};

use crate::fixtures::{Disk, Opened, StateFixture, answer, random_bytes, small_memtables};
use crate::rng::Rng;

type Model = BTreeMap<Vec<u8>, Vec<u8>>;

pub(crate) fn digest_of(model: &Model) -> Digest {
    let mut digest = Digest::EMPTY;
    for (key, value) in model {
        digest.add(key, value);
    }
    digest
}

pub(crate) fn applied(index: u64) -> Applied {
    Applied { index, now_ms: index * 10, record: format!("log id {index}").into_bytes() }
}

/// Returns a key of one of several kinds: the smallest and largest possible keys, short keys, long
/// keys, and prefixes of other keys.
fn random_key(rng: &mut Rng) -> Vec<u8> {
    match rng.below(10) {
        0 => vec![0; rng.index(4)],
        1 => vec![255; rng.index(40)],
        2 => format!("long/{:040}", rng.below(20)).into_bytes(),
        _ => format!("key/{:03}", rng.below(150)).into_bytes(),
    }
}

/// The ids under which the engine has tables and manifests.
fn stored_ids(engine: &dyn Engine) -> BTreeSet<Vec<u8>> {
    let pieces = engine.scan(Tree::State, &[1], &[], Order::Ascending, usize::MAX);
    let pieces = pieces.expect("a scan succeeds").into_iter();
    pieces.map(|(key, _)| key[1..9].to_vec()).collect()
}

/// How many of them are neither the state's tables nor its manifest.
pub(crate) fn left_over(state: &State, engine: &dyn Engine) -> usize {
    stored_ids(engine).len() - state.stats().tables - 1
}

/// Puts and deletes some keys, in the state and in the model, and reads in between.
pub(crate) fn random_commit(state: &State, model: &mut Model, rng: &mut Rng, index: u64) {
    let mut transaction = state.transaction();
    for _ in 0..=rng.below(20) {
        let key = random_key(rng);
        match rng.below(6) {
            0 => {
                transaction.delete(&key);
                model.remove(&key);
            }
            1 => assert_eq!(transaction.get(&key), model.get(&key).cloned()),
            2 => {
                let to = if rng.below(3) == 0 { Vec::new() } else { random_key(rng) };
                let limit = rng.index(12);
                for order in [Order::Ascending, Order::Descending] {
                    let got = transaction.scan(&key, &to, order, limit);
                    assert_eq!(got, scan_model(model, &key, &to, order, limit));
                }
            }
            _ => {
                let value = random_bytes(rng, 60);
                if model.contains_key(&key) {
                    transaction.put(&key, value.clone());
                } else {
                    transaction.put_new(&key, value.clone());
                }
                model.insert(key, value);
            }
        }
    }
    state.commit(transaction, applied(index)).expect("a commit succeeds");
}

fn scan_model(
    model: &Model,
    from: &[u8],
    to: &[u8],
    order: Order,
    limit: usize,
) -> Vec<(Vec<u8>, Vec<u8>)> {
    let mut entries: Vec<_> = model
        .iter()
        .filter(|(key, _)| key.as_slice() >= from && (to.is_empty() || key.as_slice() < to))
        .map(|(key, value)| (key.clone(), value.clone()))
        .collect();
    if order == Order::Descending {
        entries.reverse();
    }
    entries.truncate(limit);
    entries
}

pub(crate) fn content(state: &State) -> Model {
    state.read(|view| {
        let entries = view.scan(&[], &[], Order::Ascending, usize::MAX).expect("scans succeed");
        entries.into_iter().collect()
    })
}

pub(crate) fn check(state: &State, model: &Model, index: u64) {
    assert!(content(state) == *model, "every entry as put");
    assert_eq!(state.digest(), digest_of(model));
    let expected = match index {
        0 => Applied::default(),
        _ => applied(index),
    };
    assert_eq!(state.applied(), expected);
    state.read(|view| {
        assert_eq!(view.applied().index, index);
        assert_eq!(view.digest(), digest_of(model));
    });
}

fn open(opened: &Opened, options: StateOptions) -> StateFixture {
    StateFixture::try_open(Arc::clone(&opened.engine), options).expect("the state opens")
}

fn random_scan(state: &State, model: &Model, rng: &mut Rng) {
    let from = random_key(rng);
    let to = if rng.below(3) == 0 { Vec::new() } else { random_key(rng) };
    let limit = rng.index(30);
    for order in [Order::Ascending, Order::Descending] {
        let got = state.read(|view| view.scan(&from, &to, order, limit));
        let expected = scan_model(model, &from, &to, order, limit);
        assert_eq!(got.expect("scans succeed"), expected);
    }
    let got = state.read(|view| view.get(&from)).expect("reads succeed");
    assert_eq!(got, model.get(&from).cloned());
}

/// Commits, flushes some of it, ends and opens again, over and over. `reopen` ends the life of
/// the disk; what comes back must be a commit that was, and the last one if all was flushed.
fn run(disk: &Disk, seed: u64, commits: u64, reopen: impl Fn(&mut Rng)) {
    let mut rng = Rng::new(seed, "storage");
    let mut models = vec![Model::new()];
    let mut opened = disk.open();
    let mut state = open(&opened, small_memtables(&mut rng));
    let mut flushed = 0;
    for _ in 0..commits {
        let index = models.len() as u64;
        let mut model = models.last().cloned().unwrap_or_default();
        random_commit(&state, &mut model, &mut rng, index);
        for _ in 0..rng.below(12) {
            random_scan(&state, &model, &mut rng);
            state.writer.step();
        }
        check(&state, &model, index);
        models.push(model);
        if rng.below(8) == 0 {
            let all = rng.below(2) == 0;
            if all {
                state.flush_memtables().expect("all is flushed");
                assert_eq!(left_over(&state, opened.engine.as_ref()), 0);
                assert_eq!(state.stats().memtables, 1);
                assert_eq!(state.stats().memtable_bytes, 0);
            }
            flushed += state.stats().flushed_memtables;
            drop(state);
            drop(opened);
            if !all {
                reopen(&mut rng);
            }
            opened = disk.open();
            state = open(&opened, small_memtables(&mut rng));
            let found = state.applied().index;
            assert!(found <= index && (!all || found == index), "{found} after {index}");
            assert_eq!(state.stats().persisted_index, found);
            models.truncate(usize::try_from(found).expect("a small number") + 1);
            check(&state, models.last().expect("never empty"), found);
        }
    }
    assert!(flushed > 0, "seed {seed} flushed nothing");
}

#[test]
fn on_the_memory_disk() {
    for seed in 0..100 {
        let memory = mesto_storage::MemoryDisk::new();
        let disk = Disk::Memory(memory.clone());
        run(&disk, seed, 60, |rng| match rng.below(3) {
            0 => memory.process_crash(),
            1 => {
                memory.power_cut(rng.next());
            }
            _ => {}
        });
    }
}

#[test]
fn on_sled() {
    for seed in 0..4 {
        run(&Disk::sled(), seed, 60, |_| {});
    }
}

/// A full memtable is flushed automatically, and commits wait while two are full.
#[test]
fn memory_is_bounded_by_waiting_for_the_writer() {
    let options =
        StateOptions { max_memtable_bytes: 20_000, step_entries: 4, ..StateOptions::default() };
    let bound = 2 * options.max_memtable_bytes + 5_000;
    let opened = Disk::memory().open();
    let mut state = open(&opened, options);
    let mut waits = 0;
    let mut most = 0;
    let mut model = Model::new();
    for index in 1..=400_u64 {
        let (done, room) = answer();
        state.when_room(done);
        if room.try_recv().is_err() {
            waits += 1;
            while room.try_recv().is_err() {
                assert!(state.writer.step(), "there is work for the writer");
            }
        }
        let mut transaction = state.transaction();
        for part in 0..4_u64 {
            let key = format!("{:04}/{part}", index % 150).into_bytes();
            transaction.put(&key, vec![7; 200]);
            model.insert(key, vec![7; 200]);
        }
        state.commit(transaction, applied(index)).expect("a commit succeeds");
        most = most.max(state.stats().memtable_bytes);
    }
    assert!(waits > 3, "it never had to wait: {waits}");
    assert!(most <= bound, "{most} bytes in memory");
    assert!(most > bound / 3, "only {most} bytes in memory");
    let stats = state.stats();
    assert!(stats.flushed_memtables > 3 && stats.flushed_entries > 100, "{stats:?}");
    state.flush_memtables().expect("all is flushed");
    check(&state, &model, 400);
}

/// A caller that waits for an index is notified when the engine has it, and no earlier. It does not
/// wait for more than was applied.
#[test]
fn persisting_waits_for_the_engine() {
    let opened = Disk::memory().open();
    let mut state = open(&opened, StateOptions::default());
    let (done, nothing) = answer();
    state.persist_to(7, done);
    assert!(nothing.try_recv().is_ok(), "nothing was applied yet");
    let mut model = Model::new();
    let mut rng = Rng::new(1, "storage");
    random_commit(&state, &mut model, &mut rng, 1);
    let (done, first) = answer();
    state.persist_to(1, done);
    random_commit(&state, &mut model, &mut rng, 2);
    let (done, second) = answer();
    state.persist_to(9, done);
    assert!(first.try_recv().is_err() && second.try_recv().is_err());
    while first.try_recv().is_err() {
        assert!(state.writer.step());
    }
    assert!(second.try_recv().is_err(), "that is another memtable");
    assert_eq!(state.stats().persisted_index, 1);
    while state.writer.step() {}
    assert!(second.try_recv().is_ok_and(|told| told.is_ok()));
    let (done, again) = answer();
    state.persist_to(2, done);
    assert!(again.try_recv().is_ok(), "it is there already");
    check(&state, &model, 2);
}

/// The same entries give the same digest regardless of their history, and other entries give
/// another.
#[test]
fn the_digest_depends_on_the_entries_only() {
    let mut one = Digest::EMPTY;
    one.add(b"a", b"1");
    one.add(b"b", b"2");
    one.subtract(b"a", b"1");
    let mut other = Digest::EMPTY;
    other.add(b"b", b"2");
    assert_eq!(one, other);
    let mut shifted = Digest::EMPTY;
    shifted.add(b"b2", b"");
    assert_ne!(other, shifted, "the border between key and value counts");
    assert_eq!(Digest::from_bytes(one.to_bytes()), one);
}

#[test]
fn a_stale_transaction_cannot_be_committed() {
    let opened = Disk::memory().open();
    let state = open(&opened, StateOptions::default());
    let mut stale = state.transaction();
    stale.put(b"a", vec![1]);
    state.commit(state.transaction(), applied(1)).expect("an empty group is fine");
    assert_matches!(state.commit(stale, applied(2)), Err(StorageError::Misuse { .. }));
    assert!(content(&state).is_empty());
}

#[test]
fn the_applied_index_always_advances() {
    let opened = Disk::memory().open();
    let state = open(&opened, StateOptions::default());
    state.commit(state.transaction(), applied(5)).expect("a commit succeeds");
    for index in [4, 5] {
        let back = state.commit(state.transaction(), applied(index));
        assert_matches!(back, Err(StorageError::Misuse { .. }));
    }
}

#[test]
fn oversized_key_is_latched_and_refused() {
    let opened = Disk::memory().open();
    let state = open(&opened, StateOptions::default());
    let mut transaction = state.transaction();
    transaction.put(&[7; mesto_storage::MAX_KEY_BYTES], vec![]);
    assert!(transaction.error().is_none(), "the limit itself is allowed");
    transaction.put(&[7; mesto_storage::MAX_KEY_BYTES + 1], vec![]);
    assert_matches!(transaction.error(), Some(StorageError::TooLarge { .. }));
    assert!(state.commit(transaction, applied(1)).is_err());
    assert!(content(&state).is_empty());

    let huge = Applied { record: vec![0; 4097], ..applied(1) };
    assert_matches!(state.commit(state.transaction(), huge), Err(StorageError::TooLarge { .. }));
}

/// After a failed read nothing is decided any more: reads answer nothing, the commit refuses.
#[test]
fn a_storage_error_is_latched() {
    let disk = mesto_storage::MemoryDisk::new();
    let mut state = StateFixture::open(disk.engine());
    let mut transaction = state.transaction();
    transaction.put_new(b"b", vec![1]);
    state.commit(transaction, applied(1)).expect("a commit succeeds");
    state.flush_memtables().expect("all is flushed");
    let mut transaction = state.transaction();
    transaction.put(b"a", vec![1]);
    disk.process_crash();
    assert_eq!(transaction.get(b"b"), None);
    assert!(transaction.error().is_some());
    assert!(transaction.scan(&[], &[], Order::Ascending, 10).is_empty());
    assert!(state.commit(transaction, applied(2)).is_err());
}

#[test]
fn a_mark_tells_when_any_of_its_keys_last_changed() {
    let disk = Disk::memory();
    let options = StateOptions { mark: Some(|key| key.get(..1)), ..StateOptions::default() };
    let opened = disk.open();
    let mut state = open(&opened, options.clone());
    let commit = |state: &State, index, key: &[u8], value: Option<u8>| {
        let mut transaction = state.transaction();
        match value {
            Some(value) => transaction.put(key, vec![value]),
            None => transaction.delete(key),
        }
        let committed = state.commit(transaction, applied(index));
        committed.expect("a commit succeeds");
    };
    let changed = |state: &State| {
        state.read(|view| [b"a", b"b"].map(|mark| view.changed_at(mark).expect("groups")))
    };
    commit(&state, 3, b"a1", Some(1));
    commit(&state, 5, b"b1", Some(1));
    assert_eq!(changed(&state), [3, 5]);
    commit(&state, 7, b"a1", Some(1));
    assert_eq!(changed(&state), [3, 5], "the same value is no change");
    commit(&state, 8, b"b1", None);
    assert_eq!(changed(&state), [3, 8]);
    state.flush_memtables().expect("all is flushed");
    drop((state, opened));
    let opened = disk.open();
    let state = open(&opened, options);
    assert_eq!(changed(&state), [8, 8], "nobody remembers it over a start");
    let import = state.import().expect("an import begins");
    let imported = import.finish(applied(20), Digest::EMPTY);
    imported.expect("an import of nothing succeeds");
    assert_eq!(changed(&state), [20, 20], "all has changed");
}
