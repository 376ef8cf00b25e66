//! A bounded queue of messages with a thread that writes them.
//!
//! So a reader who has stopped reading blocks only that thread.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};

use parking_lot::{Condvar, Mutex, MutexGuard};

/// A reader that has taken nothing for this long is not waited for.
const STALL_TIME: Duration = Duration::from_secs(3);
/// How long the thread rests once it has written all. A busy server then wakes it once for many
/// messages, and a single message is still written at once.
const REST_TIME: Duration = Duration::from_millis(5);

/// Where the messages of a [`WriteQueue`] go.
pub(crate) trait Sink: Send + Sync + 'static {
    /// Consecutive messages are joined into one write of at most this size. 0 keeps them apart.
    const MAX_BATCH_BYTES: usize = 0;

    /// Writes a message, or a batch of them. It may block for ever.
    fn write(&self, message: &[u8]) -> io::Result<()>;

    /// Called when the reader has caught up after `count` messages were dropped.
    fn report_dropped(&self, count: u64);
}

pub(crate) struct WriteQueue<S> {
    sink: S,
    state: Mutex<State>,
    pushed: Condvar,
    written: Condvar,
}

/// The messages of one write.
struct Batch {
    bytes: Vec<u8>,
    count: u64,
}

#[derive(Default)]
struct State {
    batches: VecDeque<Batch>,
    bytes: usize,
    /// Since when the thread has had work and finished none; `None` if all is written.
    busy_since: Option<Instant>,
    dropped: u64,
    /// How many of the dropped messages the sink has been told of.
    reported: u64,
}

impl<S: Sink> WriteQueue<S> {
    /// Starts the thread, which runs until the process ends.
    pub(crate) fn start(name: &str, sink: S) -> io::Result<Arc<Self>> {
        let queue = Arc::new(Self {
            sink,
            state: Mutex::default(),
            pushed: Condvar::new(),
            written: Condvar::new(),
        });

        let writer = Arc::clone(&queue);
        std::thread::Builder::new().name(name.to_owned()).spawn(move || writer.run())?;
        Ok(queue)
    }

    pub(crate) fn sink(&self) -> &S {
        &self.sink
    }

    /// Queues a message, or drops it if `max_bytes` are waiting already.
    pub(crate) fn push(&self, message: &[u8], max_bytes: usize) {
        let mut state = self.state.lock();
        if state.bytes >= max_bytes {
            state.dropped += 1;
            return;
        }

        match state.batches.back_mut() {
            Some(last) if last.bytes.len() + message.len() <= S::MAX_BATCH_BYTES => {
                last.bytes.extend_from_slice(message);
                last.count += 1;
            }
            _ => state.batches.push_back(Batch { bytes: message.to_vec(), count: 1 }),
        }

        state.bytes += message.len();
        state.busy_since.get_or_insert_with(Instant::now);
        self.pushed.notify_one();
    }

    /// Whether nothing is left to write or to report.
    pub(crate) fn is_idle(&self) -> bool {
        let state = self.state.lock();
        state.busy_since.is_none() && state.reported == state.dropped
    }

    /// How many messages did not fit into the queue, or could not be written.
    pub(crate) fn dropped(&self) -> u64 {
        self.state.lock().dropped
    }

    /// Waits until all is written, the reader has stalled, or `deadline` has passed.
    pub(crate) fn flush(&self, deadline: Instant) {
        let mut state = self.state.lock();
        while let Some(busy_since) = state.busy_since {
            let end = deadline.min(busy_since + STALL_TIME);
            if Instant::now() >= end {
                return;
            }
            self.written.wait_until(&mut state, end);
        }
    }

    fn run(&self) {
        let mut state = self.state.lock();
        loop {
            let Some(batch) = state.batches.pop_front() else {
                state.busy_since = None;
                self.written.notify_all();
                MutexGuard::unlocked(&mut state, || std::thread::sleep(REST_TIME));
                self.pushed.wait_while(&mut state, |state| state.batches.is_empty());
                continue;
            };

            let written = MutexGuard::unlocked(&mut state, || self.sink.write(&batch.bytes));
            state.bytes -= batch.bytes.len();
            state.busy_since = Some(Instant::now());

            if written.is_err() {
                state.dropped += batch.count;
            } else if state.batches.is_empty() && state.reported < state.dropped {
                // The report may be a message itself, which needs the lock, and room in the queue.
                let count = state.dropped - state.reported;
                state.reported = state.dropped;
                MutexGuard::unlocked(&mut state, || self.sink.report_dropped(count));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// It stalls while a test holds its lock, and fails to write the message `bad`.
    #[derive(Default)]
    struct Reader(Mutex<Vec<String>>);

    impl Sink for Reader {
        fn write(&self, message: &[u8]) -> io::Result<()> {
            if message == b"bad" {
                return Err(io::ErrorKind::BrokenPipe.into());
            }
            self.0.lock().push(String::from_utf8_lossy(message).into_owned());
            Ok(())
        }

        fn report_dropped(&self, count: u64) {
            self.0.lock().push(format!("{count} dropped"));
        }
    }

    fn read_all(queue: &WriteQueue<Reader>) -> Vec<String> {
        queue.flush(Instant::now() + Duration::from_secs(60));
        queue.sink().0.lock().clone()
    }

    #[test]
    fn a_stalled_reader_gets_what_has_fitted_and_then_the_count_of_the_rest() {
        let queue = WriteQueue::start("test", Reader::default()).expect("a thread");
        let stall = queue.sink().0.lock();
        for message in ["a", "b", "c", "d", "e"] {
            queue.push(message.as_bytes(), 2);
        }
        assert_eq!(queue.dropped(), 3);

        drop(stall);
        assert_eq!(read_all(&queue), ["a", "b", "3 dropped"]);
    }

    /// A [`Reader`] that takes four bytes at once.
    #[derive(Default)]
    struct BatchReader(Reader);

    impl Sink for BatchReader {
        const MAX_BATCH_BYTES: usize = 4;

        fn write(&self, message: &[u8]) -> io::Result<()> {
            self.0.write(message)
        }

        fn report_dropped(&self, count: u64) {
            self.0.report_dropped(count);
        }
    }

    #[test]
    fn waiting_messages_share_a_write_and_are_counted_one_by_one_if_it_fails() {
        let queue = WriteQueue::start("test", BatchReader::default()).expect("a thread");
        let lines = &queue.sink().0.0;
        let stall = lines.lock();
        for message in ["too long", "b", "ad", "cd", "ef", "g"] {
            queue.push(message.as_bytes(), 100);
        }

        drop(stall);
        queue.flush(Instant::now() + Duration::from_secs(60));
        assert_eq!(*lines.lock(), ["too long", "cdef", "g", "2 dropped"]);
    }

    #[test]
    fn a_failed_write_is_reported_after_the_next_good_one() {
        let queue = WriteQueue::start("test", Reader::default()).expect("a thread");
        queue.push(b"bad", 100);
        assert!(read_all(&queue).is_empty());

        queue.push(b"good", 100);
        assert_eq!(read_all(&queue), ["good", "1 dropped"]);
    }
}
