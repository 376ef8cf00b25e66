//! The entries in a folder that the cluster never made, or has lost in a rollback.
//!
//! A node cannot decrypt them, so it knows only their indexes and times.

use anyhow::{Context as _, ensure};
use mesto_raft::Node;

use super::catalog::NAME_OFFSETS_MS;
use super::view::{catch_up, differs};
use super::{Archive, ArchiveSettings, Location};

pub(super) struct ForeignEntries {
    folder: String,
    /// The file that begins here may begin with entries that the cluster has.
    first: u64,
    last: u64,
    /// The time of the last write before them.
    after_ms: u64,
    /// The time of the folder's last write.
    until_ms: u64,
}

impl ForeignEntries {
    /// Compares the end of `archive` with the node's log. `None` if the log has all of it.
    pub(super) fn find(archive: &Archive, node: &Node) -> anyhow::Result<Option<Self>> {
        // All that was shipped is committed, so a sound node has it once it has caught up. What is
        // shipped after this listing does not count.
        let end = archive.end()?.map_or(0, |(index, _)| index);
        ensure!(catch_up(node, end)?, "this node reaches no majority");
        let applied = *node.applied().borrow();
        let mut first = applied + 1;

        // The last index and the time of each file, back to an hour that the log has whole.
        let bases = archive.bases()?;
        let mut ends: Vec<_> = bases.iter().map(|base| (base.index, base.time_ms)).collect();
        for folder in archive.hour_folders()?.iter().rev() {
            let segments = archive.segments_in(folder, "")?;
            let mut is_shared = !segments.is_empty();
            for segment in segments.into_iter().filter(|segment| segment.last <= end) {
                if segment.last > applied
                    || differs(node, &segment).context("cannot read the log")?
                {
                    first = first.min(segment.first);
                    is_shared = false;
                }
                ends.push((segment.last, segment.time_ms));
            }
            if is_shared {
                break;
            }
        }

        let until_ms = ends.iter().map(|(_, time_ms)| *time_ms).max().unwrap_or(0);
        let shared = ends.iter().filter(|(index, _)| *index < first);
        // The files that both had may be pruned by now.
        let after_ms = shared.map(|(_, time_ms)| *time_ms).max();
        let after_ms = after_ms.unwrap_or_else(|| node.state().applied().now_ms);

        let folder = archive.location.name().to_owned();
        Ok((first <= end).then_some(Self { folder, first, last: end, after_ms, until_ms }))
    }

    /// The cause of the hold, and how to get the entries back.
    pub(super) fn describe(&self, settings: &ArchiveSettings) -> String {
        let mut source = settings.location.join(&self.folder).to_string();
        if let Location::Directory(_) = settings.location
            && let Ok(path) = std::path::absolute(&source)
        {
            source = path.display().to_string();
        }
        let quote = if source.contains(' ') { "'" } else { "" };
        let key = if settings.recipient.is_some() { " --identity backup-key.txt" } else { "" };

        format!(
            "its data is older than its backup, as after a rollback or beside a copy of its machine. \
             It lacks {}. To get them back, stop it, move its data directory away, and run \
             `mesto restore {quote}{source}{quote}{key}`. `mesto cluster confirm` goes on without \
             them, so their desks can be booked twice",
            self.describe_entries()
        )
    }

    /// Says what the cluster lacks, as an object of "it lacks".
    fn describe_entries(&self) -> String {
        let Self { first, last, after_ms, until_ms, .. } = *self;
        let entries = format!("up to {} log entries, {first} to {last}", last - first + 1);
        if after_ms.abs_diff(until_ms) <= NAME_OFFSETS_MS {
            return format!("{entries}, but no booking or other change is among them");
        }

        format!(
            "the bookings and other changes that were made between {} and {} ({entries})",
            show_second(after_ms.min(until_ms) / 1_000),
            show_second(until_ms.div_ceil(1_000))
        )
    }
}

pub(crate) fn show_second(second: u64) -> jiff::Timestamp {
    let time = i64::try_from(second).ok().map(jiff::Timestamp::from_second);
    time.and_then(Result::ok).unwrap_or(jiff::Timestamp::MAX)
}
