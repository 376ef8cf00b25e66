//! Makes a runtime's blocking work deterministic.
//!
//! Imports, images and joins call `spawn_blocking`, whose thread would race with the node's tasks.
//! Here the runtime has one such thread, which waits at a gate. The gate opens when no task can
//! run, and the runtime waits until the thread has ended.

use std::sync::Arc;
use std::time::Duration;

use parking_lot::{Condvar, Mutex};
use tokio::runtime::{Builder, Handle};

#[derive(Default)]
pub(super) struct Gate {
    is_open: Mutex<bool>,
    changed: Condvar,
}

impl Gate {
    /// Puts a gate before the blocking thread of the runtime that `builder` builds.
    pub(super) fn install(builder: &mut Builder) -> Arc<Self> {
        let gate = Arc::new(Self::default());
        let [started, stopped, parked] = [(); 3].map(|()| Arc::clone(&gate));
        builder
            .max_blocking_threads(1)
            .thread_keep_alive(Duration::ZERO)
            .on_thread_start(move || {
                started.changed.wait_while(&mut started.is_open.lock(), |is_open| !*is_open);
            })
            .on_thread_stop(move || {
                *stopped.is_open.lock() = false;
                stopped.changed.notify_all();
            })
            .on_thread_park(move || parked.run_waiting_work(&Handle::current()));
        gate
    }

    /// Runs all blocking work that has been spawned. A runtime cannot be dropped while some waits.
    pub(super) fn run_waiting_work(&self, runtime: &Handle) {
        if has_blocking_thread(runtime) {
            let mut is_open = self.is_open.lock();
            *is_open = true;
            self.changed.notify_all();
            self.changed.wait_while(&mut is_open, |is_open| *is_open);
        }
    }
}

#[cfg(tokio_unstable)]
fn has_blocking_thread(runtime: &Handle) -> bool {
    runtime.metrics().num_blocking_threads() > 0
}

#[cfg(not(tokio_unstable))]
fn has_blocking_thread(_: &Handle) -> bool {
    unreachable!("`main` starts no run without tokio_unstable");
}
