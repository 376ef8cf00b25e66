//! Read and write amplification of the tables under several key patterns, in calls to the engine.

use std::assert_matches;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use mesto_storage::{
    Engine, EngineLayer, MAX_KEY_BYTES, MAX_VALUE_BYTES, MemoryDisk, Order, StateOptions,
    StorageError, Tree, Value,
};

use crate::fixtures::{StateFixture, answer};
use crate::rng::Rng;
use crate::state_model::{applied, check, left_over};

struct Counting {
    engine: Arc<dyn Engine>,
    reads: AtomicUsize,
    written_bytes: AtomicUsize,
}

impl EngineLayer for Counting {
    fn below(&self) -> &dyn Engine {
        self.engine.as_ref()
    }

    fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        self.reads.fetch_add(1, Ordering::Relaxed);
        self.engine.get(tree, key)
    }

    fn insert(&self, tree: Tree, key: &[u8], value: Value) -> Result<(), StorageError> {
        self.written_bytes.fetch_add(value.as_bytes().len(), Ordering::Relaxed);
        self.engine.insert(tree, key, value)
    }
}

/// A state with partitions of 64 KiB, and a model of its expected contents.
struct Counted {
    engine: Arc<Counting>,
    state: StateFixture,
    model: BTreeMap<Vec<u8>, Vec<u8>>,
}

impl Counted {
    fn new(cache_bytes: usize) -> Counted {
        let engine = Arc::new(Counting {
            engine: MemoryDisk::new().engine(),
            reads: AtomicUsize::new(0),
            written_bytes: AtomicUsize::new(0),
        });
        let options =
            StateOptions { max_memtable_bytes: 256 * 1024, cache_bytes, ..StateOptions::default() };
        let state =
            StateFixture::try_open(Arc::clone(&engine) as _, options).expect("the state opens");
        Counted { engine, state, model: BTreeMap::new() }
    }

    /// Flushes one memtable that sets all these keys to `value`, or removes them.
    fn flush_memtables(&mut self, keys: impl IntoIterator<Item = Vec<u8>>, value: Option<&[u8]>) {
        self.commit(keys, value);
        self.state.flush_memtables().expect("all is flushed");
    }

    fn commit(&mut self, keys: impl IntoIterator<Item = Vec<u8>>, value: Option<&[u8]>) {
        let mut transaction = self.state.transaction();
        for key in keys {
            if let Some(value) = value {
                transaction.put(&key, value.to_vec());
                self.model.insert(key, value.to_vec());
            } else {
                transaction.delete(&key);
                self.model.remove(&key);
            }
        }
        let next = applied(self.state.applied().index + 1);
        self.state.commit(transaction, next).expect("a commit succeeds");
    }

    /// How often what the state holds was written, in tenths.
    fn times_written(&self) -> usize {
        check(&self.state, &self.model, self.state.applied().index);
        assert_eq!(left_over(&self.state, self.engine.as_ref()), 0);
        let held: usize = self.model.iter().map(|(key, value)| key.len() + value.len()).sum();
        10 * self.engine.written_bytes.load(Ordering::Relaxed) / held
    }

    fn reads_of(&self, read: impl FnOnce(&mesto_storage::StateView<'_>)) -> usize {
        self.engine.reads.store(0, Ordering::Relaxed);
        self.state.read(read);
        self.engine.reads.load(Ordering::Relaxed)
    }
}

fn key(kind: u8, number: u64) -> Vec<u8> {
    [&[kind][..], &number.to_be_bytes()].concat()
}

const VALUE: Option<&[u8]> = Some(&[7; 100]);

#[test]
fn keys_that_only_rise_are_written_once() {
    let mut counted = Counted::new(1 << 20);
    for memtable in 0..30 {
        let numbers = 200 * memtable..200 * (memtable + 1);
        counted.flush_memtables(numbers.flat_map(|it| [key(1, it), key(2, it)]), VALUE);
    }
    assert!(counted.times_written() <= 10);
}

#[test]
fn compressed_tables_are_smaller_and_are_read_beside_older_ones() {
    let mut counted = Counted::new(0);
    let mut written_for = |numbers: std::ops::Range<u64>, compresses| {
        if compresses {
            counted.state.enable_compression();
        }
        counted.flush_memtables(numbers.map(|it| key(1, it)), VALUE);
        check(&counted.state, &counted.model, counted.state.applied().index);
        counted.engine.written_bytes.swap(0, Ordering::Relaxed)
    };
    let plain = written_for(0..1_000, false);
    let compressed = written_for(1_000..2_000, true);
    assert!(4 * compressed < plain, "{compressed} of {plain}");
}

#[test]
fn random_keys_are_written_a_few_times_and_missing_ones_are_hardly_looked_for() {
    let mut counted = Counted::new(1 << 20);
    let mut rng = Rng::new(1, "storage");
    for _ in 0..60 {
        counted.flush_memtables((0..200).map(|_| key(1, rng.next())), VALUE);
    }
    let times = counted.times_written();
    assert!(times < 60, "{times} tenths");
    let reads = counted.reads_of(|view| {
        assert!((0..5_000).all(|_| matches!(view.get(&key(1, rng.next())), Ok(None))));
    });
    assert!(reads < 250, "{reads} reads");
}

#[test]
fn the_front_of_a_queue_is_found_without_reading_all_that_has_left_it() {
    let mut counted = Counted::new(0);
    counted.flush_memtables((0..3_000).map(|it| key(1, it)), VALUE);
    for front in (0..3_000).step_by(50) {
        let reads = counted.reads_of(|view| {
            let first = view.scan(&[1], &[2], Order::Ascending, 1);
            assert_eq!(first.expect("a scan succeeds")[0].0, key(1, front));
        });
        assert!(reads < 16, "{reads} reads at {front}");
        counted.flush_memtables((front..front + 50).map(|it| key(1, it)), None);
    }
    assert_eq!(counted.state.stats().tables, 0, "nothing is left of it");
}

#[test]
fn the_longest_entries_are_stored() {
    let mut counted = Counted::new(0);
    let keys = (0..20).map(|it| [vec![1], vec![it; MAX_KEY_BYTES - 1]].concat());
    counted.flush_memtables(keys, Some(&[7; MAX_VALUE_BYTES]));
    check(&counted.state, &counted.model, 1);
}

#[test]
fn partitions_are_neither_larger_than_they_may_be_nor_tiny() {
    let mut counted = Counted::new(0);
    counted.flush_memtables((0..5_000).map(|it| key(1, it)), VALUE);
    assert_eq!(counted.state.stats().tables, 9, "for 575,000 bytes");
    let mut counted = Counted::new(0);
    for number in 0..3 {
        counted.flush_memtables([key(1, number)], VALUE);
        assert_eq!(counted.state.stats().tables, 1);
    }
}

#[test]
fn partitions_that_are_all_due_for_a_merge_take_turns() {
    let mut counted = Counted::new(0);
    let mut tables = Vec::new();
    for memtable in 0..5 {
        let step = if memtable == 0 { 1 } else { 10 };
        let numbers = (0..10_000).step_by(step);
        let keys = numbers.flat_map(|it| [key(1, it), key(2, it)]);
        counted.flush_memtables(keys, Some(&[memtable; 100]));
        tables.push(counted.state.stats().tables);
    }
    // Of 18 partitions of each kind, 7 make one table of four: their 19 KiB each use up twice a
    // partition's size.
    assert_eq!(tables, [36, 72, 108, 144, 180 - 2 * 7 * 3]);
}

#[test]
fn the_writer_and_a_read_snapshot_go_in_portions() {
    let mut counted = Counted::new(0);
    counted.commit((0..10 * 256).map(|it| key(1, it)), VALUE);
    let page = counted.state.read_snapshot().next_page(10 * 109);
    assert_eq!(page.expect("it is read").map(|it| it.len()), Some(10));
    let steps = std::iter::from_fn(|| counted.state.writer.step().then_some(())).count();
    assert!((10..20).contains(&steps), "{steps} steps");
}

/// The test measures the contents of the caches by how much must be read a second time.
#[test]
fn blocks_and_filters_are_kept_while_they_fit_and_no_longer() {
    let again = |cache_kib: usize, value: &[u8], read: &dyn Fn(&mesto_storage::StateView<'_>)| {
        let mut counted = Counted::new(cache_kib << 10);
        let count = 1_000_000 / (value.len() as u64 + 15);
        let mut transaction = counted.state.transaction();
        (0..count).for_each(|it| transaction.put_new(&key(1, 2 * it), value.to_vec()));
        let committed = counted.state.commit(transaction, applied(1));
        committed.and_then(|()| counted.state.flush_memtables()).expect("all is flushed");
        let first = counted.reads_of(read);
        100 * counted.reads_of(read) / first
    };
    let scan = |view: &mesto_storage::StateView<'_>| {
        let all = view.scan(&[], &[], Order::Ascending, usize::MAX);
        all.expect("a scan succeeds");
    };
    // A megabyte of blocks, for which there is a third of the cache.
    assert_eq!(again(9_000, &[7; 100], &scan), 0);
    assert!(again(1_800, &[7; 100], &scan) > 40);
    // 133 KB of filters. Other keys are missed each time, of which nothing is known yet.
    let turn = std::cell::Cell::new(0);
    let miss = |view: &mesto_storage::StateView<'_>| {
        let first = 2 * turn.replace(turn.get() + 1) + 1;
        for number in (first..133_000).step_by(8_000) {
            assert_eq!(view.get(&key(1, number)).ok(), Some(None));
        }
    };
    assert!(again(1_800, &[], &miss) < 10);
    assert!(again(180, &[], &miss) > 40);
}

#[test]
fn a_key_that_changes_often_takes_room_once() {
    let mut counted = Counted::new(0);
    for value in 0..9 {
        counted.commit([key(1, 1)], Some(&[value; 100]));
        let stats = counted.state.stats();
        assert_eq!((stats.memtables, stats.memtable_bytes), (1, 9 + 100 + 120));
    }
}

#[test]
fn commits_wait_behind_two_full_memtables_or_four_small_ones_until_the_writer_is_gone() {
    // Each entry takes 256 bytes, so 1,024 fill a memtable.
    for (entries, memtables) in [(1_024, 2), (512, 4), (1, 4)] {
        let mut counted = Counted::new(0);
        let mut room = None;
        for memtable in 1..=memtables {
            counted.commit((0..entries).map(|it| key(memtable, it)), Some(&[7; 167]));
            // The second finds nothing to close.
            drop([counted.state.read_snapshot(), counted.state.read_snapshot()]);
            let (done, answer) = answer();
            counted.state.when_room(done);
            assert_eq!(answer.try_recv().is_ok(), memtable < memtables, "{entries} entries");
            room = Some(answer);
        }
        drop(counted.state.writer);
        let told = room.expect("there was a memtable").try_recv();
        assert_matches!(told, Ok(Err(StorageError::Closed)));
    }
}

#[test]
fn flushed_state_survives_a_power_cut_and_a_missing_head_is_detected() {
    let disk = MemoryDisk::new();
    let mut state = StateFixture::open(disk.engine());
    let mut transaction = state.transaction();
    transaction.put(b"key", vec![7]);
    state.commit(transaction, applied(1)).expect("it succeeds");
    state.flush_memtables().and_then(|()| state.flush()).expect("it is stored");
    assert_eq!(disk.power_cut(1).state.unflushed, 0);
    let found = StateFixture::open(disk.engine()).applied_and_digest();
    assert_eq!(found, (applied(1), state.digest()));
    assert_eq!(found.1.to_string().len(), 32);
    disk.engine().remove(Tree::State, &[0]).expect("it is removed");
    let opened = StateFixture::try_open(disk.engine(), StateOptions::default());
    assert_matches!(opened.err(), Some(StorageError::Corruption { .. }));
}

fn until(holds: impl Fn() -> bool) {
    let began = Instant::now();
    while !holds() {
        assert!(began.elapsed() < Duration::from_secs(30), "it never came");
        std::thread::sleep(Duration::from_millis(1));
    }
}

#[test]
fn damage_that_nobody_reads_ends_the_state_after_a_start_and_later() {
    for is_later in [false, true] {
        let mut counted = Counted::new(1 << 20);
        counted.flush_memtables((0..1_000).map(|it| key(1, it)), VALUE);
        let Counted { engine, state, .. } = counted;
        drop(state);
        let damage = || {
            let pieces = Engine::scan(&*engine, Tree::State, &[1], &[], Order::Ascending, 9);
            let (key, _) = &pieces.expect("a scan succeeds")[8];
            Engine::remove(&*engine, Tree::State, key).expect("it is removed");
        };
        let mut options = StateOptions::default();
        match is_later {
            true => options.scrub_interval = Duration::from_millis(1),
            false => damage(),
        }
        let opened = StateFixture::try_open(Arc::clone(&engine) as _, options);
        let (state, writer) = opened.expect("the state opens").spawn();
        if is_later {
            until(|| state.stats().scrubs >= 2);
            damage();
        }
        until(|| writer.is_finished());
        let failure = state.failure().expect("it has ended").to_string();
        assert!(failure.contains("of the state is missing"), "{failure}");
    }
}

#[test]
fn after_a_scrub_the_disk_is_left_alone_and_the_writer_ends_with_the_last_handle() {
    let mut counted = Counted::new(1 << 20);
    counted.flush_memtables([key(1, 1)], VALUE);
    let (state, writer) = counted.state.spawn();
    until(|| state.stats().scrubs > 0);
    std::thread::sleep(Duration::from_millis(50));
    assert_eq!(state.stats().scrubs, 1);
    drop(state);
    until(|| writer.is_finished());
}
