//! Corruption is detected and named, and never taken for an empty store.

use std::assert_matches;
use std::sync::Arc;

use mesto_storage::{
    Engine, Log, LogOptions, MemoryDisk, Order, State, StateOptions, StorageError, Tree, Value,
};
use proptest::prelude::{
    Just, ProptestConfig, Strategy, any, prop, prop_assert_eq, prop_oneof, proptest,
};

use crate::fixtures::{StateFixture, answer, ignore, record, settle};
use crate::state_model::applied;

fn filled() -> MemoryDisk {
    let disk = MemoryDisk::new();
    let (log, mut writer) = Log::open(disk.engine(), LogOptions::default()).expect("the log opens");
    for index in 1..=30 {
        let size = if index % 10 == 0 { 20_000 } else { 200 };
        log.append(vec![record(index, vec![7; size])], ignore());
        settle(&mut writer);
    }
    settle(&mut writer);
    let mut state = StateFixture::open(disk.engine());
    let mut transaction = state.transaction();
    transaction.put(b"a", vec![1; 50]);
    state.commit(transaction, applied(3)).expect("a commit succeeds");
    state.flush_memtables().expect("the memtable is flushed");
    log.purge_to(3, b"mark".to_vec(), ignore());
    log.put_meta("vote", b"me".to_vec(), true, ignore());
    settle(&mut writer);
    disk.engine().flush().expect("a flush succeeds");
    disk
}

fn open_state(disk: &MemoryDisk) -> Result<StateFixture, StorageError> {
    StateFixture::try_open(disk.engine(), StateOptions::default())
}

fn open_log(disk: &MemoryDisk) -> Result<Log, StorageError> {
    Log::open(disk.engine(), LogOptions::default()).map(|(log, _writer)| log)
}

#[test]
fn every_flipped_bit_in_the_log_is_noticed() {
    for seed in 0..400 {
        let disk = filled();
        disk.corrupt_value(Tree::Log, seed).expect("there is a value");
        match open_log(&disk) {
            Err(error @ StorageError::Corruption { .. }) => {
                assert!(error.to_string().contains("record"), "it names the record: {error}");
            }
            Err(other) => panic!("seed {seed}: {other}"),
            Ok(_) => panic!("seed {seed}: the damage went unnoticed"),
        }
    }
}

#[test]
fn every_flipped_bit_in_metadata_is_noticed() {
    for seed in 0..200 {
        let disk = filled();
        let key = disk.corrupt_value(Tree::Meta, seed).expect("there is a value");
        let outcome = open_log(&disk).and_then(|log| log.get_meta("vote"));
        assert_matches!(
            outcome.err(),
            Some(StorageError::Corruption { .. }),
            "seed {seed}, key {}",
            String::from_utf8_lossy(&key)
        );
    }
}

#[test]
fn every_missing_chunk_in_the_middle_is_noticed() {
    let keys: Vec<_> = entries(&filled(), Tree::Log).into_iter().map(|(key, _)| key).collect();
    // A missing last chunk looks like a shorter log; only the caller knows its commits.
    let last = keys.len() - 1;
    for key in &keys[..last] {
        let disk = filled();
        disk.engine().remove(Tree::Log, key).expect("it is removed");
        let outcome = open_log(&disk).map(|log| log.last().map(|record| record.index));
        let torn_tail = matches!(outcome, Ok(Some(29)));
        let noticed = matches!(outcome, Err(StorageError::Corruption { .. }));
        let in_last_record = key[..8] == 30_u64.to_be_bytes();
        assert!(noticed || (in_last_record && torn_tail), "{key:?}: {outcome:?}");
    }
}

/// A chunk under another's key is not taken for it.
#[test]
fn a_moved_chunk_is_noticed() {
    let disk = filled();
    let stored = entries(&disk, Tree::Log);
    let value = Value::try_from(stored[1].1.clone()).expect("it was a value");
    disk.engine().insert(Tree::Log, &stored[2].0, value).expect("an insert succeeds");
    assert_matches!(open_log(&disk).err(), Some(StorageError::Corruption { .. }));
}

#[test]
fn a_chunk_that_is_cut_off_anywhere_is_noticed() {
    let disk = filled();
    let (key, whole) = entries(&disk, Tree::Log)[0].clone();
    for length in 0..whole.len() {
        let value = Value::try_from(whole[..length].to_vec()).expect("shorter than before");
        disk.engine().insert(Tree::Log, &key, value).expect("an insert succeeds");
        let opened = open_log(&disk);
        assert_matches!(opened.err(), Some(StorageError::Corruption { .. }), "{length} bytes");
    }
}

/// The checksum is right, and the chunk is still none that is ever written.
#[test]
fn whole_records_under_the_key_of_a_fragment_are_noticed() {
    let disk = filled();
    let (key, mut value) = entries(&disk, Tree::Log)[0].clone();
    let mut fragment = key.clone();
    fragment[9] = 1;
    seal(&fragment, &mut value);
    disk.engine().remove(Tree::Log, &key).expect("it is removed");
    disk.engine()
        .insert(Tree::Log, &fragment, Value::try_from(value).expect("as long as before"))
        .expect("it is written");
    let Err(error) = open_log(&disk) else { panic!("it went unnoticed") };
    assert!(error.to_string().contains("unknown kind"), "{error}");
}

/// Gives a chunk of the log the checksum that it should have.
fn seal(key: &[u8], value: &mut [u8]) {
    let sum = crc32c::crc32c_append(crc32c::crc32c(key), &value[..2]);
    let sum = crc32c::crc32c_append(sum, &value[6..]);
    value[2..6].copy_from_slice(&sum.to_le_bytes());
}

/// A log that begins at record 1 with these fragments: index, number, length of the whole record,
/// length of the part.
fn fragments(parts: &[(u64, u16, u32, usize)]) -> Result<Vec<usize>, StorageError> {
    let disk = MemoryDisk::new();
    let (log, mut writer) = Log::open(disk.engine(), LogOptions::default())?;
    log.append(vec![record(1, vec![])], ignore());
    settle(&mut writer);
    drop((log, writer));
    disk.engine().remove(Tree::Log, &entries(&disk, Tree::Log)[0].0).expect("it is removed");
    for (index, number, total, part) in parts {
        let key = [&index.to_be_bytes()[..], &number.to_be_bytes()].concat();
        let mut value = [&[1, 2, 0, 0, 0, 0], &total.to_le_bytes()[..], &vec![7; *part]].concat();
        seal(&key, &mut value);
        disk.engine().insert(Tree::Log, &key, Value::try_from(value)?).expect("it is written");
    }
    let records = open_log(&disk)?.read(0, 9, usize::MAX)?;
    Ok(records.iter().map(|record| record.bytes.len()).collect())
}

#[test]
fn fragments_that_do_not_make_one_record_are_noticed() {
    assert_eq!(fragments(&[(1, 0, 10, 5), (1, 1, 10, 5)]).ok(), Some(vec![10]));
    let longest = u32::try_from(mesto_storage::MAX_RECORD_BYTES).expect("a mebibyte");
    assert_eq!(fragments(&[(1, 0, longest, 5)]).ok(), Some(vec![]), "it is torn");
    for (what, parts) in [
        ("one is left out", vec![(1, 0, 10, 5), (1, 2, 10, 5)]),
        ("another length", vec![(1, 0, 10, 5), (1, 1, 11, 5), (1, 2, 10, 5)]),
        ("another record", vec![(1, 0, 10, 5), (2, 1, 10, 5)]),
        ("no first one", vec![(1, 1, 10, 5), (1, 2, 10, 5)]),
        ("longer than it says", vec![(1, 0, 10, 5), (1, 1, 10, 6)]),
        ("longer than any", vec![(1, 0, longest + 1, 5)]),
    ] {
        let found = fragments(&parts);
        assert_matches!(found, Err(StorageError::Corruption { .. }), "{what}: {found:?}");
    }
}

#[test]
fn a_lost_beginning_is_noticed() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = Log::open(disk.engine(), LogOptions::default()).expect("the log opens");
    for index in 5..=9 {
        log.append(vec![record(index, vec![])], ignore());
        settle(&mut writer);
    }
    disk.engine().remove(Tree::Log, &entries(&disk, Tree::Log)[0].0).expect("it is removed");
    assert_matches!(open_log(&disk).err(), Some(StorageError::Corruption { .. }));
}

#[test]
fn a_damaged_or_lost_head_of_the_state_is_noticed() {
    let disk = filled();
    let head = entries(&disk, Tree::State)[0].clone();
    for bit in 0..head.1.len() * 8 {
        let mut value = head.1.clone();
        value[bit / 8] ^= 1 << (bit % 8);
        let value = Value::try_from(value).expect("as long as before");
        disk.engine().insert(Tree::State, &head.0, value).expect("an insert succeeds");
        let opened = open_state(&disk);
        assert_matches!(opened.err(), Some(StorageError::Corruption { .. }), "bit {bit}");
    }
    disk.engine().remove(Tree::State, &head.0).expect("it is removed");
    assert_matches!(open_state(&disk).err(), Some(StorageError::Corruption { .. }));
}

/// A truncated file may well hold a valid earlier state. The entries that the log has purged since
/// exist nowhere else.
#[test]
fn state_behind_the_purged_log_is_refused() {
    let disk = filled();
    let (log, mut writer) = Log::open(disk.engine(), LogOptions::default()).expect("the log opens");
    log.purge_to(4, b"mark".to_vec(), ignore());
    settle(&mut writer);
    let refused = open_state(&disk).err().expect("entry 4 is lost");
    assert_matches!(refused, StorageError::Corruption { .. });
    let said = refused.to_string();
    assert!(said.contains("ends at entry 3") && said.contains("purged up to 4"), "{said}");
}

/// A record that was cut off by a crash at the very end was never acknowledged: it goes.
#[test]
fn a_torn_last_record_is_removed() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = Log::open(disk.engine(), LogOptions::default()).expect("the log opens");
    log.append(vec![record(1, vec![1; 100]), record(2, vec![2; 40_000])], ignore());
    settle(&mut writer);
    let stored = entries(&disk, Tree::Log);
    disk.engine().remove(Tree::Log, &stored[stored.len() - 1].0).expect("it is removed");
    let (log, mut writer) = Log::open(disk.engine(), LogOptions::default()).expect("the log opens");
    assert_eq!(log.last().map(|record| record.index), Some(1));
    log.append(vec![record(2, vec![3; 10])], ignore());
    settle(&mut writer);
    drop((log, writer));
    let log = open_log(&disk).expect("the log opens");
    assert_eq!(log.last().map(|record| record.bytes.to_vec()), Some(vec![3; 10]));
}

#[test]
fn values_and_keys_above_their_limits_are_refused() {
    assert!(Value::try_from(vec![0; mesto_storage::MAX_VALUE_BYTES]).is_ok());
    let too_large = Value::try_from(vec![0; mesto_storage::MAX_VALUE_BYTES + 1]);
    assert_matches!(too_large, Err(StorageError::TooLarge { limit_bytes: 7168, .. }));
    for disk in [crate::fixtures::Disk::memory(), crate::fixtures::Disk::sled()] {
        let engine = disk.open().engine;
        let long = vec![0; mesto_storage::MAX_KEY_BYTES + 1];
        let value = || Value::try_from(vec![1]).expect("a short value");
        assert!(engine.insert(Tree::Meta, &long, value()).is_err());
        assert!(engine.remove(Tree::Meta, &long).is_err());
        assert!(engine.insert(Tree::Meta, b"short", value()).is_ok(), "that was not final");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]
    /// Opening the trees never panics, whatever they contain.
    #[test]
    fn rubbish_never_panics(
        stored in prop::collection::vec(
            (0..3_usize, rubbish_key(), prop::collection::vec(any::<u8>(), 0..80)),
            1..6,
        ),
    ) {
        let disk = MemoryDisk::new();
        for (tree, key, value) in stored {
            let value = Value::try_from(value).expect("a short value");
            disk.engine().insert(Tree::ALL[tree], &key, value).expect("an insert succeeds");
        }
        if let Ok(log) = open_log(&disk) {
            prop_assert_eq!(log.first_index().is_some(), log.last().is_some());
        }
        if let Ok(state) = open_state(&disk) {
            prop_assert_eq!(state.applied().index, 0);
        }
    }
}

fn rubbish_key() -> impl Strategy<Value = Vec<u8>> {
    prop_oneof![
        Just(vec![0]),
        Just(b"log.purge".to_vec()),
        Just(b"log.base".to_vec()),
        prop::collection::vec(any::<u8>(), 0..12),
        prop::collection::vec(any::<u8>(), 10),
    ]
}

/// A failed memtable write stops the state: waiting callers get the error, and nothing more is
/// committed. The earlier data is intact after the next open.
#[test]
fn a_memtable_that_cannot_be_written_ends_the_state() {
    // Two tables of three pieces, the manifest, the head; then the old manifest is removed.
    for writes in 0..=8 {
        let disk = filled();
        let mut state = StateFixture::open(disk.engine());
        let digest = state.digest();
        let mut transaction = state.transaction();
        transaction.put(b"b", vec![2]);
        transaction.put(b"c", vec![2]);
        state.commit(transaction, applied(4)).expect("a commit is memory only");
        disk.fail_write_after(writes);
        let persisted = state.flush_memtables();
        let expected = writes == 8;
        assert_eq!(persisted.is_ok(), expected, "{writes}: {persisted:?}");
        assert!(state.stats().failed);
        let again = state.commit(state.transaction(), applied(5));
        assert_matches!(again, Err(StorageError::Poisoned { .. }));
        for wait in [State::when_room, State::persist] {
            let (done, receiver) = answer();
            wait(&state, done);
            let told = receiver.try_recv().expect("an answer at once");
            assert_matches!(told, Err(StorageError::Poisoned { .. }));
        }
        assert!(!state.writer.step(), "nothing is tried again");
        drop(state);
        disk.process_crash();
        let state = StateFixture::open(disk.engine());
        if persisted.is_ok() {
            assert_eq!(state.applied(), applied(4));
        } else {
            assert_eq!((state.applied(), state.digest()), (applied(3), digest));
        }
    }
}

/// A node that cannot read all of its state must not make decisions from it, even if the failed
/// read was only a query.
#[test]
fn an_entry_that_cannot_be_read_ends_the_state() {
    let disk = filled();
    let state = StateFixture::open(disk.engine());
    let (block, _) = entries(&disk, Tree::State).swap_remove(1);
    disk.engine().remove(Tree::State, &block).expect("a removal succeeds");
    assert_matches!(state.read(|view| view.get(b"b")), Ok(None));
    assert!(state.failure().is_none());
    let read = state.read(|view| view.get(b"a"));
    assert_matches!(read, Err(StorageError::Corruption { .. }));
    let why = state.failure().expect("the state has ended");
    assert!(why.to_string().contains("of the state is missing"));
    let commit = state.commit(state.transaction(), applied(4));
    assert_matches!(commit, Err(StorageError::Poisoned { .. }));
}

/// A damaged or missing table or manifest is reported at open, or by the read that needs it.
#[test]
fn every_flipped_bit_in_a_piece_is_noticed() {
    let disk = filled();
    let mut state = StateFixture::open(disk.engine());
    let mut transaction = state.transaction();
    for number in 0..3_u8 {
        transaction.put(&[b'b', number], vec![number; 5_000]);
    }
    transaction.delete(b"a");
    state.commit(transaction, applied(4)).expect("a commit succeeds");
    state.flush_memtables().expect("all is flushed");
    drop(state);
    let pieces = &entries(&disk, Tree::State)[1..];
    assert_eq!(pieces.len(), 3 * 2 + 3, "three blocks, index, filter, manifest");
    let read_all = || {
        open_state(&disk)?
            .read(|view| (0..3).try_for_each(|number| view.get(&[b'b', number]).map(drop)))
    };
    let put = |key: &[u8], bytes: Vec<u8>| {
        let value = Value::try_from(bytes).expect("as long as before");
        disk.engine().insert(Tree::State, key, value).expect("an insert succeeds");
    };
    for (key, value) in pieces {
        for bit in (0..value.len() * 8).step_by(97) {
            let mut damaged = value.clone();
            damaged[bit / 8] ^= 1 << (bit % 8);
            put(key, damaged);
            let opened = read_all();
            assert_matches!(opened.err(), Some(StorageError::Corruption { .. }), "bit {bit}");
        }
        disk.engine().remove(Tree::State, key).expect("a removal succeeds");
        let opened = read_all();
        assert_matches!(opened.err(), Some(StorageError::Corruption { .. }), "a piece is missing");
        put(key, value.clone());
    }
    assert!(read_all().is_ok());
}

pub(crate) fn entries(disk: &MemoryDisk, tree: Tree) -> Vec<(Vec<u8>, Vec<u8>)> {
    let engine: Arc<dyn Engine> = disk.engine();
    engine.scan(tree, &[], &[], Order::Ascending, usize::MAX).expect("a scan succeeds")
}
