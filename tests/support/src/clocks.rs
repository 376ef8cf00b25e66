//! Moves the clocks of running nodes.
//!
//! It writes the files that `src/service/shared/clock.rs` reads in a build with debug assertions.
//!
//! Only continuous backup follows the monotonic clock that is moved here. Consensus and timeouts
//! keep to real time.

use std::path::PathBuf;
use std::time::Duration;
use std::{env, fs};

use tokio::time::sleep;

use crate::processes::Cluster;

/// In [`Cluster::pass`], each step takes a tenth of its length, so a node gets several turns in a
/// second of its time.
const STEP: Duration = Duration::from_millis(500);

impl Cluster {
    pub(crate) fn clocks(&self, id: u64) -> PathBuf {
        self.folder().join(format!("clocks-{id}"))
    }

    fn set_offset(&self, id: u64, clock: &str, offset_ms: i128) {
        let folder = self.clocks(id);
        let text = offset_ms.to_string();
        fs::create_dir_all(&folder).expect("our own folder");
        fs::write(folder.join("draft"), text).expect("our own file");
        fs::rename(folder.join("draft"), folder.join(clock)).expect("our own file");
    }

    /// Sets how far a node's wall clock is ahead of the machine's. A release build ignores it.
    pub fn set_wall_clock(&self, id: u64, ahead: jiff::SignedDuration) {
        self.set_offset(id, "wall", ahead.as_millis());
    }

    /// Moves the monotonic clock of every node in one jump. In a release build, or with
    /// `MESTO_TEST_REAL_TIME`, it waits instead.
    pub async fn skip(&self, time: Duration) {
        if !cfg!(debug_assertions) || env::var_os("MESTO_TEST_REAL_TIME").is_some() {
            return sleep(time).await;
        }
        for id in self.ids() {
            let before = fs::read_to_string(self.clocks(id).join("monotonic"));
            let before_ms: i128 = before.map_or(0, |text| text.parse().expect("a number"));
            self.set_offset(id, "monotonic", before_ms + time.as_millis().cast_signed());
        }
    }

    /// Lets `time` pass on the nodes' monotonic clocks, ten times as fast as real time.
    pub async fn pass(&self, time: Duration) {
        for _ in 0..time.as_millis() / STEP.as_millis() {
            self.skip(STEP - STEP / 10).await;
            sleep(STEP / 10).await;
        }
    }

    /// Awaits `wait` while time passes as in [`Cluster::pass`].
    pub async fn hurried(&self, wait: impl Future) {
        tokio::select! {
            _ = wait => {}
            () = self.pass(Duration::MAX) => {}
        }
    }
}
