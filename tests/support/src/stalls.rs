//! Stalls processes again and again, as a throttled or overcommitted machine does.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread::JoinHandle;
use std::time::Duration;

use crate::processes::Cluster;
use crate::rng::Rng;

/// A process is stopped for `stall_ms` of every `period_ms`, on average.
#[derive(Clone, Copy, Debug)]
pub struct Pattern {
    pub stall_ms: u64,
    pub period_ms: u64,
}

/// A machine that has used up its share of the processor.
pub const THROTTLED: Pattern = Pattern { stall_ms: 300, period_ms: 450 };
/// A machine whose host is busy now and then.
pub const OCCASIONAL: Pattern = Pattern { stall_ms: 400, period_ms: 4_000 };

impl Pattern {
    /// Draws the time until the next stall. It varies, so that the nodes' stalls overlap in every
    /// way.
    pub fn running_ms(self, rng: &mut Rng) -> u64 {
        let mean_ms = self.period_ms - self.stall_ms;
        rng.between(mean_ms / 2, mean_ms * 3 / 2)
    }
}

/// Stalls a real process until it is dropped, and then leaves it running.
pub struct Staller {
    stop: mpsc::Sender<()>,
    thread: Option<JoinHandle<()>>,
}

impl Staller {
    pub fn start(pid: u32, pattern: Pattern, seed: u64) -> Self {
        let mut rng = Rng::new(seed, "stalls");
        let (stop, stopped) = mpsc::channel();

        let thread = std::thread::spawn(move || {
            loop {
                let running = Duration::from_millis(pattern.running_ms(&mut rng));
                if stopped.recv_timeout(running) != Err(RecvTimeoutError::Timeout) {
                    return;
                }

                Cluster::signal_pid(pid, "STOP");
                std::thread::sleep(Duration::from_millis(pattern.stall_ms));
                Cluster::signal_pid(pid, "CONT");
            }
        });
        Self { stop, thread: Some(thread) }
    }
}

impl Drop for Staller {
    fn drop(&mut self) {
        // Both fail only if the thread has panicked, which it has reported.
        let _ = self.stop.send(());
        let _ = self.thread.take().map(JoinHandle::join);
    }
}
