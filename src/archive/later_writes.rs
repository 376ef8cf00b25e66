//! The writes that an old cluster has shipped since a copy was restored from it.
//!
//! A node cannot decrypt them, so it goes by the indexes and times in the names of the files.

use std::ops::RangeInclusive;

use anyhow::ensure;
use mesto_raft::{Ancestor, ClusterNotice};

use super::catalog::NAME_OFFSETS_MS;
use super::deadline::within_timeout;
use super::{Archive, ArchiveSettings, FolderName, ancestors_of};

/// The last index of a file, and the time of its last write.
type FileEnd = (u64, u64);

/// The times of the first and the last file with writes that a restore of `ancestor` lacks. `None`
/// if there is no such file.
pub(crate) async fn later_writes(
    settings: &ArchiveSettings,
    ancestor: Ancestor,
) -> anyhow::Result<Option<RangeInclusive<u64>>> {
    within_timeout(settings, move |ArchiveSettings { location, s3, .. }| {
        let folders = Archive::find(&location, &s3)?;
        // An unrelated cluster's folder may belong to another user.
        let notices: Vec<ClusterNotice> =
            folders.iter().filter_map(|folder| folder.notice().ok()?).collect();

        // Another restore may have taken the old cluster's place, and booked there.
        let continues_ancestor = |name: FolderName<'_>| {
            name.cluster == ancestor.cluster
                || ancestors_of(name.cluster, &notices).contains_key(&ancestor.cluster)
        };
        let mut ends = Vec::new();
        for folder in &folders {
            if FolderName::parse(folder.location.name()).is_some_and(continues_ancestor) {
                ends.extend(file_ends(folder, ancestor.index)?);
            }
        }

        ensure!(!ends.is_empty(), "{location} has no file of that cluster");
        Ok(times_after(&ends, ancestor.index))
    })
    .await
}

/// The ends of the bases, and of the segments back to the hour that has `index`.
fn file_ends(folder: &Archive, index: u64) -> anyhow::Result<Vec<FileEnd>> {
    let bases = folder.bases()?;
    let mut ends: Vec<FileEnd> = bases.iter().map(|base| (base.index, base.time_ms)).collect();

    for hour in folder.hour_folders()?.iter().rev() {
        let segments = folder.segments_in(hour, "")?;
        ends.extend(segments.iter().map(|segment| (segment.last, segment.time_ms)));
        if segments.iter().any(|segment| segment.last <= index) {
            break;
        }
    }
    Ok(ends)
}

fn times_after(ends: &[FileEnd], index: u64) -> Option<RangeInclusive<u64>> {
    let restored = ends.iter().filter(|(last, _)| *last <= index);
    let restored_ms = restored.map(|(_, time_ms)| *time_ms).max().unwrap_or(0);

    // An election adds an entry too, but only a write advances the cluster's time.
    let times = ends.iter().map(|(_, time_ms)| *time_ms);
    let later = times.filter(|time_ms| *time_ms > restored_ms + NAME_OFFSETS_MS);
    Some(later.clone().min()?..=later.max()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_entries_of_elections_are_no_writes() {
        assert_eq!(times_after(&[(32, 5_002), (33, 5_003)], 32), None);
    }

    #[test]
    fn a_file_that_was_restored_in_part_has_later_writes() {
        let ends = [(30, 5_002), (34, 6_002), (36, 9_002)];
        assert_eq!(times_after(&ends, 32), Some(6_002..=9_002));
    }
}
