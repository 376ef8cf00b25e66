//! Runs the background writers of the log and the state: as threads, or as tasks in a simulation.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use mesto_storage::{LogWriter, StateWriter};
use tokio::sync::Notify;
use tokio::task::JoinHandle;

use crate::blocking::Blocking;
use crate::runtime::random_u64;

/// A background writer of the log or of the state.
pub(crate) trait Writer: Send + 'static {
    const NAME: &'static str;

    /// Writes until the last handle to the log or the state is dropped.
    fn run(self);
    /// The first half of a step, up to where it would wait for the disk. Returns `false` if there
    /// is no work.
    fn begin(&mut self) -> bool;
    /// The second half of a step.
    fn end(&mut self);
    /// Sets the function that is called when new work arrives.
    fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>);
}

impl Writer for LogWriter {
    const NAME: &'static str = "log-writer";

    fn run(self) {
        Self::run(self);
    }

    fn begin(&mut self) -> bool {
        self.write()
    }

    fn end(&mut self) {
        self.flush();
    }

    fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>) {
        Self::on_work(self, wake);
    }
}

impl Writer for StateWriter {
    const NAME: &'static str = "state-writer";

    fn run(self) {
        Self::run(self);
    }

    fn begin(&mut self) -> bool {
        self.step()
    }

    fn end(&mut self) {}

    fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>) {
        Self::on_work(self, wake);
    }
}

/// Runs a writer on a thread of its own or, in a simulation, as a task, whose handle it then
/// returns.
pub(crate) fn run_writer<W: Writer>(
    mut writer: W,
    blocking: Blocking,
    simulated_ms: impl Fn() -> RangeInclusive<u64> + Send + 'static,
) -> Option<JoinHandle<()>> {
    match blocking {
        Blocking::Threads => {
            // The thread ends when the last handle to its log or state is dropped.
            std::thread::Builder::new()
                .name(W::NAME.to_owned())
                .spawn(move || writer.run())
                .expect("a process that cannot start a thread cannot run");
            None
        }
        Blocking::Inline => {
            let work = Arc::new(Notify::new());
            let wake = Arc::clone(&work);
            writer.on_work(Box::new(move || wake.notify_one()));
            Some(tokio::spawn(simulate_writer(writer, work, simulated_ms)))
        }
    }
}

/// Runs a writer's steps whenever `work` is notified.
///
/// A simulated disk takes no time. So each step pauses for a random time within `simulated_ms`,
/// during which its writes are not yet durable.
async fn simulate_writer(
    mut writer: impl Writer,
    work: Arc<Notify>,
    simulated_ms: impl Fn() -> RangeInclusive<u64>,
) {
    loop {
        while writer.begin() {
            let (least, most) = simulated_ms().into_inner();
            match least + random_u64() % (most - least + 1) {
                0 => tokio::task::yield_now().await,
                ms => tokio::time::sleep(Duration::from_millis(ms)).await,
            }
            writer.end();
        }

        work.notified().await;
    }
}
