//! What the tables of the state cost under the ways in which keys come and go, counted in reads and writes of the engine.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use mesto_storage::{
    Engine, EngineLayer, MAX_KEY_BYTES, MAX_VALUE_BYTES, MemoryDisk, Order, StateOptions,
    StorageError, Tree, Value,
};

use crate::disks::{Dice, Kept};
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
        self.written_bytes
            .fetch_add(value.as_bytes().len(), Ordering::Relaxed);
        self.engine.insert(tree, key, value)
    }
}

/// A state with partitions of 64 KiB, and what it should hold.
struct Counted {
    engine: Arc<Counting>,
    state: Kept,
    model: BTreeMap<Vec<u8>, Vec<u8>>,
}

impl Counted {
    fn new(cache_bytes: usize) -> Counted {
        let engine = Arc::new(Counting {
            engine: MemoryDisk::new().engine(),
            reads: AtomicUsize::new(0),
            written_bytes: AtomicUsize::new(0),
        });
        let options = StateOptions {
            max_layer_bytes: 256 * 1024,
            cache_bytes,
            ..StateOptions::default()
        };
        let state = Kept::try_open(Arc::clone(&engine) as _, options).expect("the state opens");
        Counted {
            engine,
            state,
            model: BTreeMap::new(),
        }
    }

    /// One layer that gives all these keys this value, or removes them.
    fn carry(&mut self, keys: impl IntoIterator<Item = Vec<u8>>, value: Option<&[u8]>) {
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
        self.state
            .commit(transaction, next)
            .expect("a commit succeeds");
        self.state.carry().expect("all is carried");
    }

    /// How often what the state holds was written, in tenths.
    fn times_written(&self) -> usize {
        check(&self.state, &self.model, self.state.applied().index);
        assert_eq!(left_over(&self.state, self.engine.as_ref()), 0);
        let held: usize = self
            .model
            .iter()
            .map(|(key, value)| key.len() + value.len())
            .sum();
        10 * self.engine.written_bytes.load(Ordering::Relaxed) / held
    }

    fn reads_of(&self, read: impl FnOnce(&mesto_storage::View<'_>)) -> usize {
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
    for layer in 0..30 {
        let numbers = 200 * layer..200 * (layer + 1);
        counted.carry(numbers.flat_map(|it| [key(1, it), key(2, it)]), VALUE);
    }
    assert!(counted.times_written() <= 10);
}

#[test]
fn random_keys_are_written_a_few_times_and_missing_ones_are_hardly_looked_for() {
    let (mut counted, dice) = (Counted::new(1 << 20), Dice::new(1));
    for _ in 0..60 {
        counted.carry((0..200).map(|_| key(1, dice.roll())), VALUE);
    }
    let times = counted.times_written();
    assert!(times < 60, "{times} tenths");
    let reads = counted.reads_of(|view| {
        assert!((0..5_000).all(|_| matches!(view.get(&key(1, dice.roll())), Ok(None))));
    });
    assert!(reads < 250, "{reads} reads");
}

#[test]
fn the_front_of_a_queue_is_found_without_reading_all_that_has_left_it() {
    let mut counted = Counted::new(0);
    counted.carry((0..3_000).map(|it| key(1, it)), VALUE);
    for front in (0..3_000).step_by(50) {
        let reads = counted.reads_of(|view| {
            let first = view.scan(&[1], &[2], Order::Ascending, 1);
            assert_eq!(first.expect("a scan succeeds")[0].0, key(1, front));
        });
        assert!(reads < 16, "{reads} reads at {front}");
        counted.carry((front..front + 50).map(|it| key(1, it)), None);
    }
    assert_eq!(counted.state.stats().tables, 0, "nothing is left of it");
}

#[test]
fn the_longest_pairs_are_stored() {
    let mut counted = Counted::new(0);
    let keys = (0..20).map(|it| [vec![1], vec![it; MAX_KEY_BYTES - 1]].concat());
    counted.carry(keys, Some(&[7; MAX_VALUE_BYTES]));
    check(&counted.state, &counted.model, 1);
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
        counted.carry((0..1_000).map(|it| key(1, it)), VALUE);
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
        let opened = Kept::try_open(Arc::clone(&engine) as _, options);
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
fn after_a_scrub_the_disk_is_left_alone() {
    let mut counted = Counted::new(1 << 20);
    counted.carry([key(1, 1)], VALUE);
    let (state, _writer) = counted.state.spawn();
    until(|| state.stats().scrubs > 0);
    std::thread::sleep(Duration::from_millis(50));
    assert_eq!(state.stats().scrubs, 1);
}
