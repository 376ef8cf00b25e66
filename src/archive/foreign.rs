//! The entries in a folder that the cluster never made, or has lost in a rollback.
//!
//! A node cannot decrypt them, so it knows only their indexes and times.

use anyhow::Context as _;
use mesto_raft::Node;
use serde::{Deserialize, Serialize};

use super::Archive;
use super::catalog::NAME_OFFSETS_MS;
use super::view::differs;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct ForeignEntries {
    pub(super) folder: String,
    /// The file that begins here may begin with entries that the cluster has.
    pub(super) first: u64,
    pub(super) last: u64,
    /// The time of the last write before them.
    pub(super) after_ms: u64,
    /// The time of the folder's last write.
    pub(super) until_ms: u64,
}

impl ForeignEntries {
    /// Compares the end of `archive` with the node's log. `None` if the log has all of it.
    pub(super) fn find(archive: &Archive, node: &Node) -> anyhow::Result<Option<Self>> {
        let applied = *node.applied().borrow();
        let mut first = applied + 1;

        // The last index and the time of each file, back to an hour that the log has whole.
        let bases = archive.bases()?;
        let mut ends: Vec<_> = bases.iter().map(|base| (base.index, base.time_ms)).collect();
        for folder in archive.hour_folders()?.iter().rev() {
            let segments = archive.segments_in(folder, "")?;
            let mut is_shared = !segments.is_empty();
            for segment in segments {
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

        let last = ends.iter().map(|(index, _)| *index).max().unwrap_or(0);
        let until_ms = ends.iter().map(|(_, time_ms)| *time_ms).max().unwrap_or(0);
        let shared = ends.iter().filter(|(index, _)| *index < first);
        // The files that both had may be pruned by now.
        let after_ms = shared.map(|(_, time_ms)| *time_ms).max();
        let after_ms = after_ms.unwrap_or_else(|| node.state().applied().now_ms);

        let folder = archive.location.name().to_owned();
        Ok((first <= last).then_some(Self { folder, first, last, after_ms, until_ms }))
    }

    /// Says what the cluster lacks, as an object of "it lacks".
    pub(super) fn describe(&self) -> String {
        let Self { first, last, after_ms, until_ms, .. } = *self;
        let entries = format!("up to {} log entries, {first} to {last}", last - first + 1);
        if after_ms.abs_diff(until_ms) <= NAME_OFFSETS_MS {
            return format!("{entries}, but no booking or other change is among them");
        }

        format!(
            "the bookings and other changes that were made between {} and {} ({entries}), so their \
             desks can be booked again",
            show_second(after_ms.min(until_ms) / 1_000),
            show_second(until_ms.div_ceil(1_000))
        )
    }
}

pub(crate) fn show_second(second: u64) -> jiff::Timestamp {
    let time = i64::try_from(second).ok().map(jiff::Timestamp::from_second);
    time.and_then(Result::ok).unwrap_or(jiff::Timestamp::MAX)
}
