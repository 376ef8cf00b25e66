//! Standard output and standard error, which must never block a server.
//!
//! A command that prints a result waits for its reader, as any program does. A server calls
//! [`unblock`] first. From then on its lines wait in a bounded queue, and those that do not fit are
//! dropped and counted. The graver a line is, the more of the queue it may use, so a flood of
//! lesser lines never keeps it out.

use std::backtrace::{Backtrace, BacktraceStatus};
use std::fs::File;
use std::io::{self, ErrorKind, Write as _};
use std::mem::DropGuard;
use std::os::fd::{AsFd as _, BorrowedFd};
use std::os::unix::fs::MetadataExt as _;
use std::panic::PanicHookInfo;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use tracing::{Level, Metadata};
use tracing_subscriber::fmt::MakeWriter;

use crate::write_queue::{Sink, WriteQueue};

/// The target of the line about dropped lines, which is logged at every `log.level`.
pub(crate) const LOG_TARGET: &str = module_path!();

/// Some 5,000 lines of the log.
const MAX_OUTPUT_BYTES: usize = 1 << 20;
/// Warnings can be a flood too, because every response with a 5xx status is one.
const MAX_WARNING_BYTES: usize = MAX_OUTPUT_BYTES + (256 << 10);
const MAX_LOGGED_ERROR_BYTES: usize = MAX_WARNING_BYTES + (256 << 10);
/// Where both streams share a queue, a full log leaves room for the error that ends the process.
const MAX_ERROR_BYTES: usize = MAX_LOGGED_ERROR_BYTES + (64 << 10);
/// How long a slow reader may delay the end of the process, and a thread that panics.
const EXIT_TIMEOUT: Duration = Duration::from_secs(10);
const PANIC_TIMEOUT: Duration = Duration::from_secs(1);
/// The pause before another write to a full stream that is in non-blocking mode.
const FULL_PAUSE: Duration = Duration::from_millis(5);

static QUEUES: OnceLock<Queues> = OnceLock::new();

struct Queues {
    output: Arc<WriteQueue<Stream>>,
    /// `None` if both streams lead to one place. One queue then keeps their lines in order.
    errors: Option<Arc<WriteQueue<Stream>>>,
}

fn queues() -> impl Iterator<Item = &'static Arc<WriteQueue<Stream>>> {
    QUEUES.get().into_iter().flat_map(|queues| queues.errors.iter().chain([&queues.output]))
}

/// Sends all later output through the queues. The process must [`flush`] them before it ends.
pub(crate) fn unblock() -> io::Result<()> {
    let output = Stream::open(io::stdout().as_fd())?;
    let errors = Stream::open(io::stderr().as_fd())?;
    let is_shared = (output.device, output.inode) == (errors.device, errors.inode);

    let queues = Queues {
        output: WriteQueue::start("stdout", output)?,
        errors: if is_shared { None } else { Some(WriteQueue::start("stderr", errors)?) },
    };
    QUEUES.get_or_init(|| queues);
    Ok(())
}

pub(crate) fn is_unblocked() -> bool {
    QUEUES.get().is_some()
}

/// Lets lines skip the queue if they go to a file on the disk of `data_dir`. The node cannot work
/// without that disk anyway, and such a file has the last line even after SIGKILL.
pub(crate) fn rely_on_disk_of(data_dir: &Path) {
    // The directory does not exist before the first start.
    let folder = data_dir.ancestors().find_map(|folder| folder.metadata().ok());
    let device = folder.map(|folder| folder.dev());

    for stream in queues().map(|queue| queue.sink()) {
        let is_reliable = stream.is_file && Some(stream.device) == device;
        stream.is_reliable.store(is_reliable, Ordering::Relaxed);
    }
}

/// Writes whole lines to standard output.
pub(crate) fn write_output(lines: &[u8]) {
    write_output_within(lines, MAX_OUTPUT_BYTES);
}

fn write_output_within(lines: &[u8], max_bytes: usize) {
    match QUEUES.get() {
        Some(queues) => write(&queues.output, lines, max_bytes),
        None => write_directly(io::stdout(), lines),
    }
}

/// Writes whole lines to standard error.
pub(crate) fn write_error(lines: &[u8]) {
    match QUEUES.get() {
        Some(Queues { output, errors }) => {
            write(errors.as_ref().unwrap_or(output), lines, MAX_ERROR_BYTES);
        }
        None => write_directly(io::stderr(), lines),
    }
}

fn write_directly(mut stream: impl io::Write, lines: &[u8]) {
    if cfg!(test) {
        // The test harness captures only the printing macros. It shows their text if a test fails.
        eprint!("{}", String::from_utf8_lossy(lines));
    } else {
        drop(stream.write_all(lines));
    }
}

fn write(queue: &WriteQueue<Stream>, lines: &[u8], max_bytes: usize) {
    let stream = queue.sink();
    let skips_queue = stream.is_reliable.load(Ordering::Relaxed) && queue.is_idle();

    // After a failure the queue tries again, and does the counting.
    if !skips_queue || stream.write(lines).is_err() {
        queue.push(lines, max_bytes);
    }
}

/// Prints a panic in place of the standard hook, which would wait for the reader.
pub(crate) fn write_panic(panic: &PanicHookInfo<'_>) {
    let thread = std::thread::current();
    let mut text = format!("thread '{}' {panic}\n", thread.name().unwrap_or("<unnamed>"));
    let backtrace = Backtrace::capture();
    if backtrace.status() == BacktraceStatus::Captured {
        text += &format!("stack backtrace:\n{backtrace}");
    }
    write_error(text.as_bytes());

    // The process may be about to abort.
    flush_within(PANIC_TIMEOUT);
}

/// Waits until the queued lines are written, unless their reader has stalled.
pub(crate) fn flush() {
    flush_within(EXIT_TIMEOUT);
}

fn flush_within(timeout: Duration) {
    let deadline = Instant::now() + timeout;
    for queue in queues() {
        queue.flush(deadline);
    }
}

/// Calls [`flush`] when the result is dropped, which a panic does too.
pub(crate) fn flush_on_drop() -> DropGuard<(), impl FnOnce(())> {
    DropGuard::new((), |()| flush())
}

/// How many lines were dropped since the process started.
pub(crate) fn dropped_lines() -> u64 {
    queues().map(|queue| queue.dropped()).sum()
}

/// Standard output for the logger.
pub(crate) struct LogWriter;

impl MakeWriter<'_> for LogWriter {
    type Writer = LogLine;

    fn make_writer(&self) -> LogLine {
        LogLine { max_bytes: MAX_OUTPUT_BYTES }
    }

    fn make_writer_for(&self, event: &Metadata<'_>) -> LogLine {
        let max_bytes = match *event.level() {
            Level::ERROR => MAX_LOGGED_ERROR_BYTES,
            Level::WARN => MAX_WARNING_BYTES,
            _ => MAX_OUTPUT_BYTES,
        };
        LogLine { max_bytes }
    }
}

/// Takes one line of the log, which the logger writes in one call.
pub(crate) struct LogLine {
    /// The line is dropped if so much waits already.
    max_bytes: usize,
}

impl io::Write for LogLine {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        write_output_within(line, self.max_bytes);
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

struct Stream {
    /// A descriptor of its own, so that a blocked write holds no lock of the standard library.
    file: File,
    device: u64,
    inode: u64,
    is_file: bool,
    /// See [`rely_on_disk_of`].
    is_reliable: AtomicBool,
}

impl Stream {
    fn open(descriptor: BorrowedFd<'_>) -> io::Result<Self> {
        let file = File::from(descriptor.try_clone_to_owned()?);
        let metadata = file.metadata()?;
        Ok(Self {
            file,
            device: metadata.dev(),
            inode: metadata.ino(),
            is_file: metadata.is_file(),
            is_reliable: AtomicBool::new(false),
        })
    }
}

impl Sink for Stream {
    /// A pipe keeps a write of this size whole, so the lines of several processes do not mix.
    const MAX_BATCH_BYTES: usize = 4096;

    fn write(&self, mut rest: &[u8]) -> io::Result<()> {
        while !rest.is_empty() {
            match (&self.file).write(rest) {
                Ok(0) => return Err(ErrorKind::WriteZero.into()),
                Ok(length) => rest = &rest[length..],
                Err(error) => match error.kind() {
                    ErrorKind::Interrupted => {}
                    // The parent process chooses the mode.
                    ErrorKind::WouldBlock => std::thread::sleep(FULL_PAUSE),
                    _ => return Err(error),
                },
            }
        }
        Ok(())
    }

    fn report_dropped(&self, lines: u64) {
        tracing::warn!(lines, "dropped lines that the log's reader did not take");
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead as _, BufReader};
    use std::process::{Command, Stdio};

    use super::*;

    /// The queues and the panic hook belong to the whole process, so the test runs itself again.
    #[test]
    fn a_panic_and_the_lines_before_it_are_written_before_the_process_ends() {
        const CHILD_VARIABLE: &str = "MESTO_TEST_PANICS";
        if std::env::var_os(CHILD_VARIABLE).is_some() {
            unblock().expect("two threads");
            std::panic::set_hook(Box::new(write_panic));
            let _ = std::panic::catch_unwind(|| {
                let _flush = flush_on_drop();
                for _ in 0..20_000 {
                    write_output(b"one of many\n");
                }
                panic!("on purpose");
            });
            std::process::exit(1);
        }

        let mut child = Command::new(std::env::current_exe().expect("the test has a path"));
        child.arg("console::tests::a_panic").env(CHILD_VARIABLE, "1");
        let output = child.output().expect("the test runs");

        assert_eq!(String::from_utf8_lossy(&output.stdout).matches("one of many").count(), 20_000);
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(errors.contains("panicked at") && errors.contains("on purpose"), "{errors}");
    }

    #[test]
    fn a_graver_line_gets_through_a_flood_of_lesser_ones() {
        const CHILD_VARIABLE: &str = "MESTO_TEST_FLOODS";
        if std::env::var_os(CHILD_VARIABLE).is_some() {
            unblock().expect("two threads");
            tracing_subscriber::fmt().with_writer(LogWriter).init();
            let filler = "x".repeat(10_000);
            (0..300).for_each(|_| tracing::info!("{filler}"));
            tracing::warn!("the one warning");
            (0..300).for_each(|_| tracing::warn!("{filler}"));
            tracing::error!("the one error");
            write_error(b"all is logged\n");

            // The parent closes this when it has read enough.
            drop(io::stdin().read_line(&mut String::new()));
            std::process::exit(0);
        }

        let mut command = Command::new(std::env::current_exe().expect("the test has a path"));
        command.arg("console::tests::a_graver_line").env(CHILD_VARIABLE, "1");
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("the test runs");
        let mut errors = BufReader::new(child.stderr.take().expect("a pipe"));
        errors.read_line(&mut String::new()).expect("the child has logged");

        let output = BufReader::new(child.stdout.take().expect("a pipe"));
        let lines = output.lines().map_while(Result::ok);
        let log: String = lines.take_while(|line| !line.contains("dropped lines")).collect();
        child.wait().expect("our own child");

        assert!(log.contains("the one warning") && log.contains("the one error"));
        assert!(log.len() < 2 * MAX_OUTPUT_BYTES, "{} bytes have waited", log.len());
    }
}
