//! Checks in the archive that nobody has taken a cluster's place, and that it has lost no write.

use std::path::PathBuf;

use anyhow::{Context as _, ensure};
use mesto_raft::Node;
use mesto_service::shared::{Clock as _, SystemClock};

use super::branch::Branch;
use super::deadline::within_timeout;
use super::foreign::ForeignEntries;
use super::head::Head;
use super::{Archive, ArchiveSettings, ClusterNotice, Location};

/// One check. It tells the node of each cause to hold that it finds.
pub(crate) struct ContinuityCheck {
    pub(crate) node: Node,
    pub(crate) data_dir: PathBuf,
    /// Whether this node may write the head.
    pub(crate) leads: bool,
    /// Whether it also compares the end of the archive with the log, as is due after a break.
    pub(crate) is_thorough: bool,
}

/// The state of the archive's head after a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HeadState {
    /// It names this cluster, or one that has replaced it.
    Current,
    /// It has named another cluster until now, which may not have stopped yet.
    Taken,
    /// The leader has yet to write it.
    Outdated,
}

impl ContinuityCheck {
    pub(crate) async fn run(self, settings: &ArchiveSettings) -> anyhow::Result<HeadState> {
        within_timeout(settings, move |settings| self.run_blocking(&settings)).await
    }

    fn run_blocking(&self, settings: &ArchiveSettings) -> anyhow::Result<HeadState> {
        let node = &self.node;
        let own = node.generation().context("this node belongs to no cluster")?;
        let family = node.family().context("this node knows no members")?;
        let folder = Branch::load(&self.data_dir, &own.cluster).folder;

        let root = Archive::open(settings.location.clone(), &settings.s3)?;
        let found = root.head(family)?;
        let archive = Archive::open(settings.location.join(&folder), &settings.s3)?;
        match &found {
            Some(head) => node.hear_of(head.generation.clone()),
            // The shipper writes a base only where it knows that the volume is mounted.
            None => ensure!(
                archive.bases().is_ok_and(|bases| !bases.is_empty()),
                "{} has no backup of this cluster, so it may not be mounted",
                settings.location
            ),
        }

        if self.is_thorough
            && !is_missing(&archive.location)
            && let Some(missing) = ForeignEntries::find(&archive, node)?
        {
            node.note_missing_writes(&folder, || missing.describe(settings));
        }

        if node.is_replaced() {
            return Ok(HeadState::Current);
        }
        let is_own = found.as_ref().is_some_and(|head| head.generation == own);
        if !self.leads {
            return Ok(if is_own { HeadState::Current } else { HeadState::Outdated });
        }

        if self.is_thorough
            && let Some(ancestor) = node.ancestor()
        {
            let at_ms = own.number.min(SystemClock.now_ms());
            let notice = ClusterNotice::new(&own.cluster, &ancestor.cluster, at_ms)?;
            // A full archive must not hold the cluster. The next start tries again.
            if let Err(error) = root.leave_notice(&notice) {
                tracing::warn!(
                    "this restored cluster has no notice in the backup archive yet: {error:#}"
                );
            }
        }
        if is_own && found.as_ref().is_some_and(|head| head.folder == folder) {
            return Ok(HeadState::Current);
        }

        // A copy of a machine has the same cluster id. Confirming beside one makes a check due.
        let was_anothers = found.is_some_and(|head| {
            head.generation.cluster != own.cluster || (!is_own && node.is_check_due())
        });
        root.write_head(family, &Head { generation: own, folder, previous_folder: None })?;
        Ok(if was_anothers { HeadState::Taken } else { HeadState::Current })
    }
}

/// In a bucket, a folder begins with its first file.
fn is_missing(folder: &Location) -> bool {
    matches!(folder, Location::Directory(path) if !path.is_dir())
}
