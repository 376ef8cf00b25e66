//! openraft's suite for log stores and state machines, on both engines.

use std::ops::Bound;
use std::sync::Arc;

use futures_util::{FutureExt, stream};
use mesto_storage::{
    DataDir, DataDirOptions, Engine, Log, LogOptions, MemoryDisk, SnapshotFiles, State,
    StateOptions,
};
use openraft::storage::{RaftLogStorageExt, RaftStateMachine};
use openraft::testing::log::{StoreBuilder, Suite};
use openraft::{EntryPayload, RaftLogReader, StorageError};
use tempfile::TempDir;

use super::harness::REGISTER;
use crate::blocking::Blocking;
use crate::log_store::LogStore;
use crate::state_machine::{StateMachine, snapshot_name};
use crate::types::{Command, Entry, StoredLogId, Types};

fn open(engine: Arc<dyn Engine>, snapshots: Arc<dyn SnapshotFiles>) -> (LogStore, StateMachine) {
    open_with(engine, snapshots, Blocking::Threads)
}

fn open_with(
    engine: Arc<dyn Engine>,
    snapshots: Arc<dyn SnapshotFiles>,
    blocking: Blocking,
) -> (LogStore, StateMachine) {
    let (log, writer) =
        Log::open(Arc::clone(&engine), LogOptions::default()).expect("an empty log opens");
    std::thread::spawn(move || writer.run());
    let (state, state_writer) =
        State::open(engine, &log, StateOptions::default()).expect("an empty state opens");
    std::thread::spawn(move || state_writer.run());
    let application = Arc::new(REGISTER);
    let (machine, _) =
        StateMachine::open(state.clone(), &log, application, snapshots, blocking, Arc::default())
            .expect("an empty machine opens");
    (LogStore::new(log, state, 1 << 20, 1), machine)
}

/// One builder for both engines, so that the suite, which is large, is compiled once.
enum Store {
    OnSled,
    InMemory,
}

/// The resources that must live as long as a store: the directory of a store on sled.
type StoreFixture = Option<(TempDir, DataDir)>;

impl StoreBuilder<Types, LogStore, StateMachine, StoreFixture> for Store {
    async fn build(&self) -> Result<(StoreFixture, LogStore, StateMachine), StorageError<Types>> {
        let (kept, (log, machine)) = match self {
            Self::OnSled => {
                let folder = TempDir::new().expect("a temporary folder");
                let data = DataDir::open(folder.path(), &DataDirOptions::default())
                    .expect("a fresh folder opens");
                let store = open(data.engine(), data.snapshots());
                (Some((folder, data)), store)
            }
            Self::InMemory => {
                let disk = MemoryDisk::new();
                (None, open(disk.engine(), disk.snapshots()))
            }
        };
        Ok((kept, log, machine))
    }
}

fn blanks(count: u64) -> impl Iterator<Item = Entry> {
    (1..=count).map(|index| Entry {
        log_id: StoredLogId { term: 1, index }.into(),
        payload: EntryPayload::Blank,
    })
}

/// Applies `entries` entries on a disk, two at a time, and writes a snapshot file after each pair.
/// Returns the files' names and bytes.
async fn snapshots_on(disk: &MemoryDisk, entries: u64) -> Vec<(String, Vec<u8>)> {
    let files = disk.snapshots();
    let (mut log, mut machine) = open_with(disk.engine(), Arc::clone(&files), Blocking::Inline);
    let appended = log.blocking_append(blanks(entries)).await;
    appended.expect("it is appended");
    let all: Vec<Entry> = blanks(entries).collect();
    let mut built = Vec::new();
    for two in all.chunks(2) {
        let committed = stream::iter(two.iter().cloned().map(|entry| Ok((entry, None))));
        machine.apply(committed).await.expect("it is applied");
        machine.snapshots.take().await.expect("it is taken");
        let last = two.last().map(|entry| entry.log_id);
        let file = machine.snapshots.file(last).await.expect("it is written");
        let name = snapshot_name(&file.meta);
        let reader = file.reader;
        let length = usize::try_from(reader.len()).expect("it is short");
        let mut bytes = vec![0; length];
        reader.read_at(0, &mut bytes).expect("it is read");
        built.push((name, bytes));
    }
    built
}

/// The log is purged behind the one that was installed, so nothing older may take its place.
#[tokio::test]
async fn a_snapshot_that_was_overtaken_while_it_was_built_is_thrown_away() {
    let leaders = MemoryDisk::new();
    let disk = MemoryDisk::new();
    snapshots_on(&leaders, 6).await;
    let (_log, mut leader) = open_with(leaders.engine(), leaders.snapshots(), Blocking::Inline);
    let sent = leader.get_current_snapshot().await.expect("it is found");
    let sent = sent.expect("there is one");
    let (mut log, mut machine) = open_with(disk.engine(), disk.snapshots(), Blocking::Inline);
    let mut entry = blanks(1).next().expect("one entry");
    entry.payload = EntryPayload::Normal(Command::new(0, 6, "desk=x".into()));
    log.blocking_append([entry.clone()]).await.expect("it is appended");
    machine.apply(stream::iter([Ok((entry, None))])).await.expect("it is applied");
    let snapshots = Arc::clone(&machine.snapshots);
    let mut building = Box::pin(snapshots.file(None));
    assert!(building.as_mut().now_or_never().is_none(), "it has begun");
    tokio::task::yield_now().await;
    machine.install_snapshot(&sent.meta, sent.snapshot).await.expect("it is installed");
    let overtaken = building.await.expect("it is built");
    assert_eq!(overtaken.meta.last_log_id.map(|id| id.index), Some(1));
    let current = machine.get_current_snapshot().await.expect("it is found");
    assert_eq!(current.map(|it| it.meta), Some(sent.meta));
    assert_eq!(disk.snapshots().list().ok(), Some(vec![]));
}

/// A crash can leave several files: the newest that the state has reached is the current one, and
/// the others go.
#[tokio::test]
async fn of_several_snapshots_the_newest_that_was_applied_is_found() {
    let all = snapshots_on(&MemoryDisk::new(), 6).await;
    for (applied, expected) in [(4, &all[1].0), (6, &all[2].0)] {
        let disk = MemoryDisk::new();
        snapshots_on(&disk, applied).await;
        let files = disk.snapshots();
        for (name, bytes) in &all {
            let mut file = files.create(name).expect("it is begun");
            file.write(bytes).expect("it is written");
            file.commit().expect("it is committed");
        }
        let (_log, mut machine) = open_with(disk.engine(), Arc::clone(&files), Blocking::Inline);
        let current = machine.get_current_snapshot().await.expect("it is found");
        let name = current.map(|it| snapshot_name(&it.meta));
        assert_eq!(name.as_ref(), Some(expected));
        assert_eq!(files.list().ok(), Some(vec![expected.clone()]));
    }
}

#[tokio::test]
async fn a_range_of_entries_has_the_ends_that_it_names() {
    let disk = MemoryDisk::new();
    let (mut log, _machine) = open(disk.engine(), disk.snapshots());
    log.blocking_append(blanks(5)).await.expect("it is appended");
    for (range, expected) in [
        ((Bound::Excluded(2), Bound::Excluded(5)), 3..=4),
        ((Bound::Included(2), Bound::Included(4)), 2..=4),
        ((Bound::Unbounded, Bound::Unbounded), 1..=5),
        ((Bound::Included(4), Bound::Included(9)), 4..=5),
    ] {
        let found = log.try_get_log_entries(range).await.expect("it is read");
        assert!(found.iter().map(|entry| entry.log_id.index).eq(expected));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_store_on_sled_conforms() {
    Suite::test_all(Store::OnSled).await.expect("the suite passes");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_store_in_memory_conforms() {
    Suite::test_all(Store::InMemory).await.expect("the suite passes");
}
