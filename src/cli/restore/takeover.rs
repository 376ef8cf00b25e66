//! Decides a restore's place, and takes the old cluster's through the head of its archive.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use anyhow::ensure;
use mesto_raft::{Generation, OldCluster, Place, Restored};
use mesto_service::shared::{Clock as _, SystemClock};

use crate::archive::{Archive, FolderName, Head, Location, folder_ends};
use crate::cli::backup::local_s3_options;
use crate::cli::output::chain;
use crate::cli::say;

/// An archive that was written to within this time may belong to a cluster that is busy now.
const RECENT_MS: u64 = 60_000;
/// How long such an archive is watched. A cluster ships its writes once a second.
const WATCH_TIME: Duration = Duration::from_millis(2_500);

/// The archive that a restore reads.
#[derive(Clone)]
pub(super) struct SourceArchive {
    /// The place that holds the clusters' folders, even if one folder was named.
    root: Archive,
    /// The last index of each folder when the restore began, and the time of its last write.
    ends: BTreeMap<String, (u64, u64)>,
}

impl SourceArchive {
    /// `None` if `source` is no archive.
    pub(super) fn open(source: &Path) -> anyhow::Result<Option<Self>> {
        if !Location::is_url(source) && !source.is_dir() {
            return Ok(None);
        }

        let s3 = local_s3_options();
        let location = Location::parse(source)?;
        let is_folder = FolderName::parse(location.name()).is_some();
        let root = if is_folder { location.parent() } else { location };
        let ends = folder_ends(&root, &s3)?;
        Ok(Some(Self { root: Archive::open(root, &s3)?, ends }))
    }

    /// Whether a folder of `cluster` has grown since the restore began.
    pub(super) fn has_grown(&self, cluster: &str) -> anyhow::Result<bool> {
        let mut ends = folder_ends(&self.root.location, &local_s3_options())?;
        ends.retain(|folder, _| folder.starts_with(cluster));

        let mut known = self.ends.keys().filter(|folder| folder.starts_with(cluster));
        ensure!(
            known.all(|folder| ends.contains_key(folder)),
            "cannot list the old cluster's folder again"
        );
        Ok(ends
            .iter()
            .any(|(folder, end)| self.ends.get(folder).is_none_or(|known| end.0 > known.0)))
    }

    /// Whether another folder has a later write than this one.
    pub(super) fn goes_on_after(&self, folder: &str) -> bool {
        let last_write_ms = self.ends.get(folder).map_or(0, |(_, written_ms)| *written_ms);
        self.ends.values().any(|(_, written_ms)| *written_ms > last_write_ms)
    }

    async fn is_growing(&self, cluster: &str) -> bool {
        let now_ms = SystemClock.now_ms();
        let mut own = self.ends.iter().filter(|(folder, _)| folder.starts_with(cluster));
        if own.any(|(_, (_, written_ms))| written_ms.abs_diff(now_ms) < RECENT_MS) {
            tokio::time::sleep(WATCH_TIME).await;
        }
        // The restore looks again after its takeover, and then reports an error.
        self.has_grown(cluster).unwrap_or(false)
    }

    /// The last folder with data, if the head's cluster was restored and never started.
    fn newest_folder(&self, head: Head) -> Option<String> {
        if self.ends.contains_key(&head.folder) { Some(head.folder) } else { head.previous_folder }
    }

    /// Raises the generation in the head, and waits until a running old cluster has stopped and
    /// shipped its last writes.
    pub(super) async fn take_over(&self, restored: &Restored) {
        let Place::Successor { generation, .. } = restored.place else {
            return;
        };
        let Some(family) = restored.family else {
            return;
        };

        let cluster = restored.cluster.clone();
        let generation = Generation { number: generation, cluster: cluster.clone() };
        // The cluster of an earlier release has no head, and would read none.
        let Some(previous) = self.root.head(family).transpose() else {
            return;
        };
        let written = previous.and_then(|previous| {
            let previous_folder = self.newest_folder(previous);
            self.root.write_head(family, &Head { generation, folder: cluster, previous_folder })
        });
        match written {
            Ok(()) => {
                let time = Head::takeover_time(&self.root.location);
                say(&format!(
                    "old cluster  is told to hold; waiting {} s for its last writes",
                    time.as_secs()
                ));
                tokio::time::sleep(time).await;
            }
            Err(error) => say(&format!(
                "warning: the old cluster is told to hold only when the new one starts, so keep it stopped: {}",
                chain(&error)
            )),
        }
    }
}

/// The new cluster is the successor, unless the old one visibly runs. A drill that lacks its flag
/// must not stop the real cluster.
pub(super) async fn decide(old: OldCluster, archive: Option<SourceArchive>) -> Place {
    if let Some(address) = old.serving_address().await {
        say(&format!("old cluster  serves at {address}"));
        return Place::Beside;
    }

    let mut head = None;
    if let Some(archive) = archive {
        if archive.is_growing(&old.id.to_string()).await {
            say("old cluster  runs, because its archive grows");
            return Place::Beside;
        }
        // The new cluster reads a head that cannot be read now before it sells.
        head = archive.root.head(old.family).ok().flatten();
    }

    let highest = head.map_or(0, |head| head.generation.number);
    Place::Successor {
        generation: Generation::next_number(highest, SystemClock.now_ms()),
        must_check: true,
    }
}

/// A line for the summary of a restore.
pub(super) fn describe(place: Place) -> &'static str {
    match place {
        Place::Successor { .. } => {
            "decision     the successor: it takes the old cluster's place. For a drill, restore with --copy"
        }
        Place::Beside => {
            "decision     it holds, because the old cluster runs. To take over, stop that one, and restore \
             again into an empty directory, which brings its last bookings. For a drill, restore with --copy"
        }
        Place::Copy => "decision     a copy: it sends no email or webhook, and ships no backup",
    }
}
