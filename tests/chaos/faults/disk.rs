//! Disks that are slow, fail, are full, or go back to an older copy.

use std::fs;
use std::io::Write as _;
use std::time::Duration;

use anyhow::Context as _;
use mesto_testing::folders::copy;

use super::{Chaos, Held};

/// How long a node whose disk fails may take to stop.
const STOP_LIMIT: Duration = Duration::from_secs(15);
/// The exit code of a node that ended with an error. A panic has another.
const FAILED: i32 = 1;

impl Chaos<'_> {
    pub(super) async fn slow_sync(&mut self, leader: bool) -> anyhow::Result<Held> {
        let id = self.target(leader).await?;
        let delay_ms = 20 + self.rng.below(200);
        self.cluster.trace(id, &format!("delay_enter={}", delay_ms * 1_000)).await?;
        self.pass(2_000, 4_000).await;
        let delayed = self.cluster.untrace(id);
        anyhow::ensure!(delayed > 0, "not one sync of node {id} was delayed");
        Ok(self.held(vec![id], format!("{delay_ms} ms a sync, {delayed} of them")))
    }

    pub(super) async fn sync_error(&mut self, leader: bool) -> anyhow::Result<Held> {
        let id = self.target(leader).await?;
        self.cluster.trace(id, "error=EIO").await?;
        // A write that is not durable must not be acknowledged, and a disk that failed once cannot
        // be trusted again.
        let status = self.cluster.ended(id, STOP_LIMIT)?;
        anyhow::ensure!(
            status.code() == Some(FAILED),
            "node {id} lost its disk, and ended with {status} instead of an error"
        );
        self.pass(200, 1_500).await;
        self.cluster.spawn(id).await?;
        Ok(self.held(vec![id], format!("it stopped with {status}")))
    }

    pub(super) async fn full_disk(&mut self) -> anyhow::Result<Held> {
        let id = self.cluster.small_disk().context("no node has a small disk")?;
        let ballast = self.cluster.disk(id).join("ballast");
        let mut file = fs::File::create(&ballast)?;
        let piece = vec![0x5a; 64 << 10];
        while file.write_all(&piece).is_ok() {}
        while file.write_all(&piece[..512]).is_ok() {}
        drop(file);
        // A node may live on while what it has reserved lasts; then it must stop rather than
        // pretend.
        let ended = self.cluster.ended(id, Duration::from_secs(8));
        fs::remove_file(&ballast)?;
        let ended = match ended {
            Ok(status) => Some(status),
            // It may have run out of space at the last moment, and be on its way out still.
            Err(_) => self.cluster.ended_or_goes_on(id).await?,
        };
        let note = match ended {
            Some(status) => {
                anyhow::ensure!(
                    status.code() == Some(FAILED),
                    "node {id} ran out of disk, and ended with {status} instead of an error"
                );
                self.cluster.spawn(id).await?;
                format!("it stopped with {status}")
            }
            None => "it lived on what it had reserved".to_owned(),
        };
        Ok(self.held(vec![id], note))
    }

    pub(super) async fn rolled_back_disk(&mut self) -> anyhow::Result<Held> {
        let id = self.target(false).await?;
        let data = self.cluster.data(id);
        let aside = tempfile::tempdir()?;
        let older = aside.path().join("data");
        self.cluster.try_terminate(id)?;
        copy(&data, &older);
        // The copy has nothing beyond this index.
        let leader = self.target(true).await?;
        let copied = self.least(&[leader], "last_log").await?;
        self.cluster.spawn(id).await?;
        self.await_applied(id, copied + 1).await?;
        self.pass(500, 1_500).await;

        let had = self.least(&[id], "applied").await?;
        self.cluster.try_terminate(id)?;
        copy(&older, &data);
        self.cluster.spawn(id).await?;
        self.await_applied(id, had + 1).await?;
        let note = format!("it went back from {had} to {copied} or less, and caught up");
        Ok(self.held(vec![id], note))
    }

    async fn await_applied(&self, id: u64, index: u64) -> anyhow::Result<()> {
        let has_applied = || async {
            let applied = self.least(&[id], "applied").await;
            applied.is_ok_and(|applied| applied >= index)
        };
        let what = format!("node {id} applies entry {index}");
        self.cluster.try_until(&what, has_applied).await
    }
}
