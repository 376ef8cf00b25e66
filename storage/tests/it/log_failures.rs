//! The log under disk failures and misuse.

use std::assert_matches;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use mesto_storage::{
    Engine, EngineLayer, KeyValue, Log, LogOptions, MemoryDisk, Order, StorageError, Tree, Value,
};

use crate::fixtures::{answer, ignore, record, settle, wait};

fn value(bytes: &[u8]) -> Value {
    Value::try_from(bytes.to_vec()).expect("a short value")
}

fn open(disk: &MemoryDisk) -> (Log, mesto_storage::LogWriter) {
    Log::open(disk.engine(), LogOptions::default()).expect("the log opens")
}

#[test]
fn a_failed_flush_is_final_for_everyone() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    let (first, first_answer) = answer();
    let (second, second_answer) = answer();
    log.append(vec![record(1, vec![1])], first);
    log.put_meta("vote", vec![1], true, second);
    disk.fail_next_flush();
    assert_matches!(wait(&mut writer, &first_answer), Err(StorageError::Io { .. }));
    assert_matches!(second_answer.try_recv(), Ok(Err(StorageError::Io { .. })));

    let (later, later_answer) = answer();
    log.append(vec![record(2, vec![2])], later);
    assert_matches!(later_answer.try_recv(), Ok(Err(StorageError::Poisoned { .. })));
    assert!(log.stats().failed);
    assert!(!writer.step(), "nothing is retried");
}

/// A node that has nothing to write would not hear of it otherwise, and live on without its disk.
#[test]
fn a_flush_that_somebody_else_asked_for_fails_the_log_too() {
    let disk = MemoryDisk::new();
    let (log, _writer) = open(&disk);
    let engine = disk.engine();
    engine.insert(Tree::Meta, b"seal", value(b"1")).expect("an insert succeeds");
    assert!(!log.stats().failed);
    disk.fail_next_flush();
    assert!(engine.flush().is_err());
    assert!(log.stats().failed);
}

#[test]
fn a_full_disk_fails_the_write_and_all_after_it() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    disk.fail_writes(true);
    let (done, result) = answer();
    log.append(vec![record(1, vec![1])], done);
    assert!(wait(&mut writer, &result).is_err());
    disk.fail_writes(false);
    let (done, result) = answer();
    log.append(vec![record(2, vec![1])], done);
    assert_matches!(result.try_recv(), Ok(Err(StorageError::Poisoned { .. })));
}

#[test]
fn a_gap_is_refused() {
    let disk = MemoryDisk::new();
    let (log, _writer) = open(&disk);
    let (done, before) = answer();
    log.append(vec![record(1, vec![]), record(2, vec![])], done);
    let (done, result) = answer();
    log.append(vec![record(4, vec![])], done);
    assert_matches!(result.try_recv(), Ok(Err(StorageError::Misuse { .. })));
    // A caller that appends after a gap has a different view of the log, so the pending appends
    // fail too.
    assert_matches!(before.try_recv(), Ok(Err(_)));
    assert!(log.stats().failed);
}

#[test]
fn a_group_that_is_being_written_is_answered_after_a_refusal() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    let (done, in_flight) = answer();
    log.append(vec![record(1, vec![0; 10])], done);
    assert!(writer.write(), "the group is written, and waits for its flush");
    assert!(in_flight.try_recv().is_err());

    log.append(vec![record(3, vec![])], ignore());
    assert!(log.stats().failed);
    writer.flush();

    assert!(in_flight.try_recv().is_ok());
    assert_eq!(log.stats().queued_bytes, 0);
}

#[test]
fn a_record_above_the_limit_is_refused() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    let (done, result) = answer();
    log.append(vec![record(1, vec![0; mesto_storage::MAX_RECORD_BYTES])], done);
    assert_matches!(wait(&mut writer, &result), Ok(()));
    let (done, result) = answer();
    log.append(vec![record(2, vec![0; mesto_storage::MAX_RECORD_BYTES + 1])], done);
    assert_matches!(result.try_recv(), Ok(Err(StorageError::TooLarge { .. })));
}

#[test]
fn a_record_shows_its_length_and_not_its_bytes() {
    let shown = format!("{:?}", record(7, b"secret".to_vec()));
    assert_eq!(shown, "Record(7, 6 bytes)");
}

#[test]
fn a_queue_above_its_limit_is_refused() {
    let disk = MemoryDisk::new();
    let options = LogOptions { max_queued_bytes: 100, ..LogOptions::default() };
    let (log, _writer) = Log::open(disk.engine(), options).expect("the log opens");
    log.append(vec![record(1, vec![0; 90])], ignore());
    log.append(vec![record(2, vec![0; 10])], ignore());
    assert_eq!(log.stats().queued_bytes, 100, "just as much");
    let (done, result) = answer();
    log.append(vec![record(3, vec![0; 1])], done);
    assert_matches!(result.try_recv(), Ok(Err(StorageError::TooLarge { .. })));
}

#[test]
fn purged_records_cannot_be_truncated() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    log.append((1..=5).map(|index| record(index, vec![])).collect(), ignore());
    log.purge_to(3, vec![], ignore());
    let (done, result) = answer();
    log.truncate_from(3, done);
    assert_matches!(result.try_recv(), Ok(Err(StorageError::Misuse { .. })));
    settle(&mut writer);
    assert_eq!(log.first_index(), Some(4));
}

#[test]
fn dropped_writer_notifies_waiting_callers() {
    let disk = MemoryDisk::new();
    let (log, writer) = open(&disk);
    let (done, result) = answer();
    let (written, written_result) = answer();
    log.append(vec![record(1, vec![])], done);
    log.when_durable(1, written);
    drop(writer);
    assert_matches!(result.try_recv(), Ok(Err(StorageError::Closed)));
    assert_matches!(written_result.try_recv(), Ok(Err(StorageError::Closed)));
    let (done, result) = answer();
    log.truncate_from(1, done);
    assert_matches!(result.try_recv(), Ok(Err(StorageError::Closed)));
}

/// An engine that does something right after the next page of the log was read from it.
struct Interrupted {
    engine: Arc<dyn Engine>,
    after_page: parking_lot::Mutex<Option<Box<dyn FnOnce() + Send>>>,
}

impl EngineLayer for Interrupted {
    fn below(&self) -> &dyn Engine {
        self.engine.as_ref()
    }

    fn scan(
        &self,
        tree: Tree,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let page = self.engine.scan(tree, from, to, order, limit);
        if order == Order::Ascending {
            let interruption = self.after_page.lock().take();
            if let Some(interruption) = interruption {
                interruption();
            }
        }
        page
    }
}

/// A read does not return records that were removed or replaced while it ran.
#[test]
fn a_read_that_was_overtaken_reads_again() {
    for replaced in [true, false] {
        let engine = Arc::new(Interrupted {
            engine: MemoryDisk::new().engine(),
            after_page: parking_lot::Mutex::new(None),
        });
        let options = LogOptions { cache_bytes: 0, ..LogOptions::default() };
        let (log, mut writer) =
            Log::open(Arc::clone(&engine) as Arc<dyn Engine>, options).expect("the log opens");
        for index in 1..=5 {
            log.append(vec![record(index, vec![1])], ignore());
        }
        settle(&mut writer);
        let overtaking = log.clone();
        *engine.after_page.lock() = Some(Box::new(move || {
            if replaced {
                overtaking.truncate_from(3, ignore());
                overtaking.append(vec![record(3, vec![2])], ignore());
            } else {
                overtaking.purge_to(2, vec![], ignore());
            }
            settle(&mut writer);
        }));
        let read = log.read(1, 6, usize::MAX).expect("it is read");
        let read: Vec<_> = read.iter().map(|record| (record.index, record.bytes[0])).collect();
        let expected =
            if replaced { vec![(1, 1), (2, 1), (3, 2)] } else { vec![(3, 1), (4, 1), (5, 1)] };
        assert_eq!(read, expected);
    }
}

/// Records that leave memory while earlier records are being read from disk are on disk by then.
#[test]
fn a_read_is_whole_though_records_are_written_meanwhile() {
    let engine = Arc::new(Interrupted {
        engine: MemoryDisk::new().engine(),
        after_page: parking_lot::Mutex::new(None),
    });
    let options = LogOptions { cache_bytes: 0, ..LogOptions::default() };
    let (log, mut writer) =
        Log::open(Arc::clone(&engine) as Arc<dyn Engine>, options).expect("the log opens");
    log.append(vec![record(1, vec![1])], ignore());
    settle(&mut writer);
    let rest: Vec<_> = (2..=9).map(|index| record(index, vec![1])).collect();
    log.append(rest, ignore());
    *engine.after_page.lock() = Some(Box::new(move || settle(&mut writer)));
    let read = log.read(1, 10, usize::MAX).expect("it is read");
    let read: Vec<_> = read.iter().map(|record| record.index).collect();
    assert_eq!(read, (1..=9).collect::<Vec<_>>());
}

/// "Durable" is about what was appended last at an index, not what stood there before.
#[test]
fn when_durable_waits_for_the_record_that_counts() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    log.append((1..=3).map(|index| record(index, vec![1])).collect(), ignore());
    settle(&mut writer);
    log.truncate_from(2, ignore());
    log.append((2..=3).map(|index| record(index, vec![2])).collect(), ignore());

    let (done, below) = answer();
    log.when_durable(1, done);
    assert_matches!(below.try_recv(), Ok(Ok(())), "record 1 is durable");
    let (done, above) = answer();
    log.when_durable(2, done);
    assert!(above.try_recv().is_err(), "the new record 2 is not");

    writer.step();
    assert_matches!(above.try_recv(), Ok(Ok(())));

    // Written is not enough: the flush may fail afterwards.
    log.append(vec![record(4, vec![3])], ignore());
    let (done, last) = answer();
    log.when_durable(4, done);
    disk.fail_next_flush();
    writer.step();
    assert_matches!(last.try_recv(), Ok(Err(_)));
}

/// If a queued batch is truncated, only its remaining records become durable.
#[test]
fn records_truncated_before_their_write_are_not_durable() {
    let disk = MemoryDisk::new();
    let one_at_a_time = LogOptions { max_group_bytes: 0, ..LogOptions::default() };
    let (log, mut writer) = Log::open(disk.engine(), one_at_a_time).expect("the log opens");
    let batch = (1..=3).map(|index| record(index, vec![1]));
    log.append(batch.collect(), ignore());
    log.truncate_from(2, ignore());
    log.append(vec![record(2, vec![2])], ignore());
    writer.step();
    let (done, second) = answer();
    log.when_durable(2, done);
    assert!(second.try_recv().is_err(), "the new one is not written yet");
    settle(&mut writer);
    assert_matches!(second.try_recv(), Ok(Ok(())));
}

/// A metadata value that nobody needs at once does not keep the records beside it from being
/// flushed.
#[test]
fn records_are_flushed_whatever_is_written_with_them() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    let before = disk.counts().flushes;
    log.append(vec![record(1, vec![1])], ignore());
    log.put_meta("hint", vec![1], false, ignore());
    writer.step();
    assert_eq!(disk.counts().flushes - before, 1);
}

#[test]
fn group_is_bounded_and_truncated_records_take_no_memory() {
    let disk = MemoryDisk::new();
    let options = LogOptions { max_group_bytes: 1000, ..LogOptions::default() };
    let (log, mut writer) = Log::open(disk.engine(), options).expect("the log opens");
    log.append(vec![record(1, vec![0; 600])], ignore());
    let one = log.stats().cached_bytes;
    for index in 2..=5 {
        log.append(vec![record(index, vec![0; 600])], ignore());
    }
    writer.step();
    assert_eq!(log.stats().records, 2);
    log.truncate_from(2, ignore());
    assert_eq!(log.stats().cached_bytes, one);
}

/// The last chunk may still be there when everything in it is purged.
#[test]
fn a_log_that_was_purged_to_its_end_is_empty_when_it_is_opened_again() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    for index in 1..=2 {
        log.append(vec![record(index, vec![1])], ignore());
        settle(&mut writer);
    }
    log.purge_to(2, vec![7], ignore());
    // The purge is written down, and nothing removed yet.
    writer.write();
    drop((log, writer));
    let (log, _writer) = open(&disk);
    assert_eq!(log.last(), None);
    assert_eq!(log.last_and_purge_mark(), (None, Some(vec![7])));
}

#[test]
fn log_without_a_recorded_start_is_damaged() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    log.append(vec![record(3, vec![1])], ignore());
    settle(&mut writer);
    drop((log, writer));
    let engine = disk.engine();
    let metadata = engine.scan(Tree::Meta, &[], &[], Order::Ascending, 9);
    for (key, _) in metadata.expect("a scan succeeds") {
        engine.remove(Tree::Meta, &key).expect("a removal succeeds");
    }
    let opened = Log::open(disk.engine(), LogOptions::default());
    assert_matches!(opened.err(), Some(StorageError::Corruption { .. }));
}

#[test]
fn one_flush_serves_all_that_wait() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    let before = disk.counts().flushes;
    let answers: Vec<_> = (1..=50)
        .map(|index| {
            let (done, result) = answer();
            log.append(vec![record(index, vec![7; 300])], done);
            result
        })
        .collect();
    settle(&mut writer);
    assert!(answers.iter().all(|answer| matches!(answer.try_recv(), Ok(Ok(())))));
    assert_eq!(disk.counts().flushes - before, 1);
    assert_eq!(log.stats().groups, 1);
    assert_eq!(log.stats().records, 50);
}

#[test]
fn the_cache_is_bounded_once_records_are_written() {
    let disk = MemoryDisk::new();
    let options = LogOptions { cache_bytes: 10_000, ..LogOptions::default() };
    let (log, mut writer) = Log::open(disk.engine(), options).expect("the log opens");
    for index in 1..=100 {
        log.append(vec![record(index, vec![7; 1000])], ignore());
    }
    assert!(log.stats().cached_bytes > 100_000, "what is not written stays");
    settle(&mut writer);
    assert!(log.stats().cached_bytes <= 10_000);
    assert_eq!(log.stats().queued_bytes, 0);
    assert_eq!(log.read(1, 101, usize::MAX).map(|records| records.len()).ok(), Some(100));
}

/// The thread works while others append, read and wait, and ends with the last handle.
#[test]
fn a_writer_thread_serves_many_callers() {
    let disk = MemoryDisk::new();
    let (log, writer) = open(&disk);
    let thread = std::thread::spawn(move || writer.run());
    let next = Arc::new(parking_lot::Mutex::new(1_u64));
    let durable = Arc::new(AtomicU64::new(0));
    std::thread::scope(|scope| {
        for _ in 0..4 {
            let log = log.clone();
            let next = Arc::clone(&next);
            let durable = Arc::clone(&durable);
            scope.spawn(move || {
                for _ in 0..200 {
                    let (done, result) = answer();
                    {
                        let mut next = next.lock();
                        log.append(vec![record(*next, next.to_le_bytes().to_vec())], done);
                        *next += 1;
                    }
                    let answered = result.recv_timeout(Duration::from_secs(10));
                    assert_matches!(answered, Ok(Ok(())));
                    durable.fetch_add(1, Ordering::SeqCst);
                }
            });
        }
    });
    assert_eq!(durable.load(Ordering::SeqCst), 800);
    let records = log.read(1, 801, usize::MAX).expect("reads succeed");
    assert_eq!(records.len(), 800);
    assert!(records.iter().all(|record| record.bytes.as_ref() == record.index.to_le_bytes()));
    drop(log);
    thread.join().expect("the writer ends with the last handle");
}

/// An engine whose flushes take their time.
struct SlowEngine {
    engine: Arc<dyn Engine>,
    flush: Duration,
}

impl EngineLayer for SlowEngine {
    fn below(&self) -> &dyn Engine {
        self.engine.as_ref()
    }

    fn flush_log(&self) -> Result<(), StorageError> {
        std::thread::sleep(self.flush);
        self.engine.flush_log()
    }
}

/// Appends one record after the other, each when the last is durable, and counts those that this
/// thread made durable.
fn written_here(log: &Log, records: RangeInclusive<u64>) -> u64 {
    let own = std::thread::current().id();
    let written = records.filter(|index| {
        let (sender, receiver) = std::sync::mpsc::channel();
        let done = move |result: Result<(), StorageError>| {
            let _ = sender.send((result, std::thread::current().id()));
        };
        log.append_here(vec![record(*index, index.to_le_bytes().to_vec())], Box::new(done));
        let (result, thread) = receiver.recv_timeout(Duration::from_secs(10)).expect("an answer");
        result.expect("it is durable");
        thread == own
    });
    let written = written.count();
    u64::try_from(written).expect("a count fits 64 bits")
}

/// Appends until this thread has made something durable, and returns how many records that took. A
/// busy machine makes any disk look slow for a while.
fn append_until_written_here(log: &Log) -> u64 {
    let deadline = Instant::now() + Duration::from_secs(60);
    let mut records = 0;
    while written_here(log, records + 1..=records + 200) == 0 {
        records += 200;
        assert!(Instant::now() < deadline, "a quick disk was not taken for one");
    }
    records + 200
}

#[test]
fn appending_thread_writes_only_on_a_fast_disk() {
    for (flush, is_quick) in [(Duration::ZERO, true), (Duration::from_millis(3), false)] {
        let disk = MemoryDisk::new();
        let engine = disk.engine();
        let engine = Arc::new(SlowEngine { engine, flush });
        let (log, writer) = Log::open(engine, LogOptions::default()).expect("the log opens");
        let thread = std::thread::spawn(move || writer.run());
        let records = if is_quick {
            append_until_written_here(&log)
        } else {
            assert_eq!(written_here(&log, 1..=200), 0);
            200
        };
        assert_eq!(log.stats().durable, Some(records));

        // Acknowledged records survive a power cut.
        disk.power_cut(7);
        let (after, _writer) = open(&disk);
        let kept = after.read(1, records + 1, usize::MAX).expect("reads succeed");
        assert_eq!(kept.len() as u64, records);

        drop(log);
        thread.join().expect("the writer ends with the last handle");
    }
}

#[test]
fn write_failure_in_an_appending_thread_fails_the_log() {
    let disk = MemoryDisk::new();
    let (log, writer) = open(&disk);
    let thread = std::thread::spawn(move || writer.run());
    let records = append_until_written_here(&log);
    disk.fail_next_flush();
    for index in records + 1..=records + 2 {
        let (done, result) = answer();
        log.append_here(vec![record(index, vec![])], done);
        let answered = result.recv_timeout(Duration::from_secs(10));
        assert_matches!(answered, Ok(Err(_)));
    }
    assert!(log.stats().failed);
    log.append(vec![record(records + 3, vec![])], ignore());
    drop(log);
    thread.join().expect("the writer ends");
}

#[test]
fn work_is_announced() {
    let disk = MemoryDisk::new();
    let (log, mut writer) = open(&disk);
    let calls = Arc::new(AtomicU64::new(0));
    let seen = Arc::clone(&calls);
    writer.on_work(Box::new(move || {
        seen.fetch_add(1, Ordering::SeqCst);
    }));
    log.append(vec![record(1, vec![])], ignore());
    assert_eq!(calls.load(Ordering::SeqCst), 1);
}
