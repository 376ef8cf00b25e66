//! Runs blocking disk work: on tokio's blocking threads, or inline in a simulation.

use std::io;
use std::time::{Duration, Instant};

use mesto_storage::StorageError;

/// The longest pause between two steps, whatever the last one took.
const LONGEST_PAUSE: Duration = Duration::from_millis(2);

/// Where work that blocks on the disk runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Blocking {
    /// On tokio's threads for blocking work.
    Threads,
    /// In the calling task, yielding between steps: deterministic.
    Inline,
}

impl Blocking {
    /// Starts `work` without waiting for its end.
    pub(crate) fn detach(self, work: impl FnOnce() + Send + 'static) {
        match self {
            Self::Inline => work(),
            Self::Threads => drop(tokio::task::spawn_blocking(work)),
        }
    }

    /// Runs `step` on `job` until it returns `true` or fails, and returns the job. The outer error
    /// means that the thread failed.
    ///
    /// On a thread it pauses after each step for as long as the step took, so that bookings get
    /// their turn at processor and disk while a snapshot is built or read.
    pub(crate) async fn run<T: Send + 'static>(
        self,
        mut job: T,
        step: impl Fn(&mut T) -> Result<bool, StorageError> + Send + 'static,
    ) -> Result<Result<T, StorageError>, io::Error> {
        match self {
            Self::Inline => loop {
                match step(&mut job) {
                    Ok(true) => return Ok(Ok(job)),
                    Ok(false) => tokio::task::yield_now().await,
                    Err(error) => return Ok(Err(error)),
                }
            },
            Self::Threads => tokio::task::spawn_blocking(move || {
                loop {
                    let began = Instant::now();
                    match step(&mut job) {
                        Ok(true) => return Ok(job),
                        Ok(false) => std::thread::sleep(began.elapsed().min(LONGEST_PAUSE)),
                        Err(error) => return Err(error),
                    }
                }
            })
            .await
            .map_err(io::Error::other),
        }
    }
}
