//! Finds out whether the old cluster still runs, and prints what the restore has decided.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use mesto_raft::{CopyReason, OldCluster, Restored};
use mesto_service::shared::{Clock as _, SystemClock};

use crate::archive::{Location, family_of, folder_ends, notices_in};
use crate::cli::backup::local_s3_options;
use crate::cli::say;

/// An archive that was written to within this time may belong to a cluster that is busy now.
const RECENT_MS: u64 = 60_000;
/// How long such an archive is watched. A cluster ships its writes once a second.
const WATCH_TIME: Duration = Duration::from_millis(2_500);

/// The last index of each folder of an archive, and the time of its last write.
type FolderEnds = BTreeMap<String, (u64, u64)>;

/// The ends of an archive's folders when a restore began.
pub(super) struct ArchiveWatch {
    location: Location,
    ends: FolderEnds,
}

impl ArchiveWatch {
    /// `None` if `source` is no archive. The restore itself reports one that cannot be read.
    pub(super) fn begin(source: &Path) -> Option<Self> {
        if !Location::is_url(source) && !source.is_dir() {
            return None;
        }

        let location = Location::parse(source).ok()?;
        let ends = folder_ends(&location, &local_s3_options()).ok()?;
        Some(Self { location, ends })
    }

    /// Whether a folder of `cluster`, or of a relative that may have its place, has grown since the
    /// watch began.
    async fn has_grown(&self, cluster: &str) -> bool {
        let notices = notices_in(&self.location, &local_s3_options()).unwrap_or_default();
        let family = family_of(cluster, &notices);
        let is_watched = |folder: &str| family.iter().any(|id| folder.starts_with(id));

        let now_ms = SystemClock.now_ms();
        let is_recent = self.ends.iter().any(|(folder, (_, written_ms))| {
            is_watched(folder) && written_ms.abs_diff(now_ms) < RECENT_MS
        });
        if is_recent {
            tokio::time::sleep(WATCH_TIME).await;
        }

        let ends = folder_ends(&self.location, &local_s3_options()).unwrap_or_default();
        ends.iter().any(|(folder, (index, _))| {
            let known = self.ends.get(folder);
            is_watched(folder) && known.is_none_or(|(known_index, _)| index > known_index)
        })
    }
}

/// Whether the old cluster runs, so that the new one must be a copy. Prints how that shows.
pub(super) async fn old_cluster_runs(old: OldCluster, archive: Option<ArchiveWatch>) -> bool {
    if let Some(address) = old.serving_address().await {
        say(&format!("old cluster  serves at {address}"));
        // In the old cluster's own place, the new one serves only once the old one has stopped.
        return !old.is_replaced_in_place;
    }

    if let Some(archive) = archive
        && archive.has_grown(&old.id.to_string()).await
    {
        say("old cluster  runs, because its archive grows");
        return true;
    }
    false
}

/// Lines for the summary of a restore.
pub(super) fn describe(restored: &Restored) -> Vec<String> {
    const COPY: &str = "it sends no email or webhook, and ships no backup";

    match restored.copy_reason {
        None => vec![
            "decision     the successor: it takes the old cluster's place. For a drill, restore with --copy"
                .to_owned(),
        ],
        Some(CopyReason::Requested) => vec![format!("decision     a copy: {COPY}")],
        Some(CopyReason::OldClusterRan) => vec![
            format!("decision     a copy, because the old cluster runs: {COPY}"),
            "to take over, stop the old cluster, and restore again into an empty directory, which brings its last bookings"
                .to_owned(),
            format!(
                "or keep this copy: start it, stop the old cluster, and run `mesto cluster unfence --rival {}`",
                restored.old_cluster
            ),
        ],
    }
}
