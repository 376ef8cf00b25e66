//! Retention in the folders beside the one that the cluster writes to.
//!
//! The leader prunes the folders of its ancestors, and those that it has left after a move. It
//! names every other folder that has outlived retention, and removes nothing there.
//!
//! A notice is never removed. It makes an old server give way however late that returns, and it
//! leads to the ancestor before.

use std::collections::BTreeMap;

use anyhow::ensure;
use mesto_raft::Ancestor;

use super::descent::replaced_by;
use super::{Archive, ArchiveSettings, Base, ClusterNotice, FolderName, retention};

/// How many folders the advice names. It travels with each status of the leader.
const MAX_NAMED: usize = 8;

/// The other folders in the place, as the shipper has last listed them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct OtherFolders {
    pub(super) names: Vec<String>,
    /// Those that this cluster has written to and left.
    pub(super) earlier: Vec<String>,
}

/// What the cluster knows of itself when it prunes.
pub(super) struct Pruner {
    pub(super) settings: ArchiveSettings,
    pub(super) ancestor: Option<Ancestor>,
    /// Whether another cluster runs that claims this one's place.
    pub(super) has_rival: bool,
    pub(super) now_ms: u64,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Outcome {
    /// The detail of the advice `backup_not_pruned`.
    pub(super) advice: Option<String>,
    /// Whether a folder is left that this cluster will remove once it is old enough.
    pub(super) has_waiting: bool,
}

/// A folder that has bases or segments.
struct Folder {
    archive: Archive,
    bases: Vec<Base>,
    /// When its newest base or segment was written.
    shipped_ms: u64,
    /// When its cluster last left a notice, or 0.
    noticed_ms: u64,
    relation: Relation,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Relation {
    Earlier,
    Ancestor { replaced_ms: u64 },
    Unknown,
}

impl Pruner {
    /// Prunes the `others` on the strength of the cluster's `own` folder. A failure in one of them
    /// is only advice, because the backup itself works. `is_current` says whether the settings
    /// still hold after the listing, which may hang for a long time.
    pub(super) fn prune(
        &self,
        own: &Archive,
        others: &OtherFolders,
        is_current: impl Fn() -> bool,
    ) -> anyhow::Result<Outcome> {
        if others.names.is_empty() {
            return Ok(Outcome::default());
        }
        let own_bases = own.bases()?;
        if own_bases.last().is_none_or(|base| base.object.bytes == 0) {
            return Ok(Outcome::default());
        }

        let mut kept = Vec::new();
        let folders = self.read(others, &mut kept)?;

        // The bases of all generations count, so that short-lived ones add up.
        let related = folders.iter().filter(|folder| folder.relation != Relation::Unknown);
        let bases = related.flat_map(|folder| &folder.bases).chain(&own_bases);
        let mut written_ms: Vec<u64> = bases.map(|base| base.written_ms).collect();
        written_ms.sort_unstable();

        let mut has_waiting = false;
        for folder in folders.iter().take_while(|_| is_current()) {
            match self.prune_folder(folder, &written_ms) {
                Ok(is_waiting) => has_waiting |= is_waiting,
                Err(why) => {
                    kept.push(format!("{} ({why:#})", folder.archive.location.name()));
                    // It expires once its cluster has been silent for long enough.
                    has_waiting |= self.is_held(folder);
                }
            }
        }
        Ok(Outcome { advice: self.advice(kept), has_waiting })
    }

    /// Lists the folders that have files. Those that should be pruned and cannot be listed are
    /// added to `kept`.
    fn read(&self, others: &OtherFolders, kept: &mut Vec<String>) -> anyhow::Result<Vec<Folder>> {
        let mut found = Vec::new();
        let mut notices = Vec::new();
        for name in &others.names {
            let archive = Archive::open(self.settings.location.join(name), &self.settings.s3)?;
            let listed = archive.notice().and_then(|notice| {
                notices.extend(notice);
                Ok((archive.bases()?, archive.end()?))
            });
            found.push((name, archive, listed));
        }

        let ancestors = self.ancestors(&notices);
        let mut folders = Vec::new();
        for (name, archive, listed) in found {
            let cluster = FolderName::parse(name).map_or("", |name| name.cluster);
            let relation = match ancestors.get(cluster) {
                Some(&replaced_ms) => Relation::Ancestor { replaced_ms },
                None if others.earlier.contains(name) => Relation::Earlier,
                None => Relation::Unknown,
            };

            // A cluster has one notice for all its folders. This cluster's own shows no other
            // writer.
            let is_theirs = |notice: &&ClusterNotice| {
                relation != Relation::Earlier && notice.cluster() == cluster
            };
            let noticed = notices.iter().filter(is_theirs).map(ClusterNotice::written_at_ms);
            let noticed_ms = noticed.max().unwrap_or(0);

            match listed {
                Ok((bases, Some((_, shipped_ms)))) => {
                    folders.push(Folder { archive, bases, shipped_ms, noticed_ms, relation });
                }
                Err(error) if relation != Relation::Unknown => {
                    kept.push(format!("{name} ({error:#})"));
                }
                // An unrelated cluster's folder may belong to another user.
                Ok((_, None)) | Err(_) => {}
            }
        }
        Ok(folders)
    }

    /// The clusters that this one has replaced, each with the time of that. A copy replaces none.
    fn ancestors(&self, notices: &[ClusterNotice]) -> BTreeMap<String, u64> {
        let Some(parent) = self.ancestor.as_ref().filter(|parent| !parent.is_copy) else {
            return BTreeMap::new();
        };
        let mut ancestors = replaced_by(&parent.cluster, notices);
        ancestors.insert(parent.cluster.clone(), parent.restored_at_ms);
        ancestors
    }

    /// Whether this is the folder of an ancestor that has run since it was replaced, or may run
    /// now. Its own settings decide about its chains.
    fn is_held(&self, folder: &Folder) -> bool {
        let Relation::Ancestor { replaced_ms } = folder.relation else {
            return false;
        };
        self.has_rival || folder.shipped_ms.max(folder.noticed_ms) > replaced_ms
    }

    /// Removes what has expired, and returns whether more will expire. The error says why something
    /// stays that is older than retention.
    fn prune_folder(&self, folder: &Folder, written_ms: &[u64]) -> anyhow::Result<bool> {
        let Self { now_ms, .. } = *self;
        let ArchiveSettings { keep_ms, full_every_ms, .. } = self.settings;
        // A time far in the future would never expire.
        let is_outdated = now_ms.abs_diff(folder.shipped_ms) >= keep_ms;

        let replaced_ms = match folder.relation {
            Relation::Ancestor { replaced_ms } => replaced_ms,
            Relation::Earlier => 0,
            Relation::Unknown => {
                ensure!(!is_outdated, "this cluster is not known to descend from it");
                return Ok(false);
            }
        };

        let max_step_ms = retention::max_step_ms(full_every_ms, keep_ms);
        let age_ms = |time_ms| retention::age_ms(time_ms, written_ms, now_ms, max_step_ms);

        // The last state of an idle ancestor is that of every moment until it was replaced.
        let end_ms = folder.shipped_ms.max(folder.noticed_ms).max(replaced_ms);
        let is_held = self.is_held(folder);
        if age_ms(end_ms) >= keep_ms && !(is_held && self.has_rival) {
            folder.archive.clear(&folder.bases)?;
            let archive = &folder.archive.location;
            tracing::info!(%archive, "an expired folder was removed from the backup archive");
            return Ok(false);
        }

        // The last of the old bases is needed for the moments after it.
        let old = folder.bases.iter().take_while(|base| age_ms(base.written_ms) >= keep_ms);
        let count = old.count().saturating_sub(1);

        ensure!(end_ms < now_ms.saturating_add(keep_ms), "it is dated in the future");
        if is_held {
            ensure!(count == 0 && !is_outdated, "its cluster has run since it was replaced");
        } else if age_ms(folder.shipped_ms) >= max_step_ms {
            folder.archive.prune(&folder.bases, count)?;
        }
        Ok(true)
    }

    fn advice(&self, mut kept: Vec<String>) -> Option<String> {
        if kept.is_empty() {
            return None;
        }
        if let more @ 1.. = kept.len().saturating_sub(MAX_NAMED) {
            kept.truncate(MAX_NAMED);
            kept.push(format!("and {more} more"));
        }
        Some(format!(
            "these folders in {} have backups that are older than keep_days, and are not pruned: {}",
            self.settings.location,
            kept.join("; ")
        ))
    }
}

#[cfg(test)]
mod tests;
