//! The choice of what to restore from an archive: the folder, the branch within it, and the base.

use anyhow::{Context as _, bail, ensure};
use mesto_raft::INDEX_LEAP;

use super::source::fetch_segment;
use super::until::Until;
use super::{local_s3_options, show_time};
use crate::archive::{Archive, Base, Catalog, FolderName, Identities, Location, Segment};
use crate::cli::say;

/// If a moved node has written for this much longer than the node at its recorded addresses, it may
/// be the real one.
const MOVED_LEAD_MS: u64 = 24 * 3_600_000;

/// One folder of an archive, which has at least one base.
pub(super) struct ArchiveFolder {
    pub(super) archive: Archive,
    pub(super) bases: Vec<Base>,
}

impl ArchiveFolder {
    /// The histories at a location, in the order in which they began. There is at least one.
    pub(super) fn find(location: &Location) -> anyhow::Result<Vec<Self>> {
        let mut found = Vec::new();
        for archive in Archive::find(location, &local_s3_options())? {
            let bases = archive.bases()?;
            if !bases.is_empty() {
                found.push(Self { archive, bases });
            } else if archive.has_segments()? {
                // Passing it over would restore an earlier cluster without a word.
                bail!(
                    "{} has log files but no base: put its base back, or name another cluster's folder",
                    archive.location
                );
            }
        }

        if found.is_empty() {
            bail!(
                "{location} has no base of a continuous backup: name the place that `to` under [backup] names"
            );
        }
        found.sort_by_key(|folder| folder.bases[0].written_ms);
        Ok(found)
    }

    /// Chooses the history that contains the requested time. With several clusters, that is the
    /// last one to begin before that time, provided that it was restored after the others had
    /// ended. Otherwise, as with a test copy beside a live cluster, the operator must choose.
    pub(super) fn choose(location: &Location, until: Option<Until>) -> anyhow::Result<Self> {
        let mut found = Self::find(location)?;
        if found.len() == 1 {
            return Ok(found.remove(0));
        }

        let mut spans = Vec::new();
        let mut list = String::new();
        for folder in &found {
            let span = folder.span()?;
            list += &format!(
                "\n  {}: begun at {}, last write at {}, indexes {} to {}",
                folder.archive.location,
                show_time(span.times_ms.0),
                show_time(span.times_ms.1),
                span.indexes.0,
                span.indexes.1
            );
            spans.push(span);
        }

        let chosen = choose(&spans, until).with_context(|| {
            format!(
                "{location} has the archives of several clusters, or of copies of one; name the folder to restore:{list}"
            )
        })?;

        // The operator may have gone back to an earlier cluster, which need not have written since.
        for earlier in &found[..chosen] {
            if let Some(name) = spans[chosen].name
                && earlier.archive.notice()?.is_some_and(|notice| notice.overrules(name.cluster))
            {
                bail!(
                    "`mesto cluster unfence` has kept {} in place of a later cluster; name the folder to restore:{list}",
                    earlier.archive.location
                );
            }
        }

        say(&format!(
            "{location} has the archives of several clusters, or of copies of one:{list}"
        ));
        for (span, folder) in spans.iter().zip(&found) {
            if span.is_copy_of(&spans[chosen]) {
                say(&format!(
                    "warning: {} is taken for a copy's, because its node was at other addresses \
                     while the original wrote on. If that node was the real one, empty the data \
                     directory again, and restore that folder",
                    folder.archive.location
                ));
            }
        }
        Ok(found.remove(chosen))
    }

    fn span(&self) -> anyhow::Result<Span<'_>> {
        let first = &self.bases[0];
        let last_chain = self.archive.catalog(&self.bases[self.bases.len() - 1..])?;
        Ok(Span {
            name: FolderName::parse(self.archive.location.name()),
            indexes: (first.index, last_chain.last_index()),
            written_to: last_chain.last_write_index(),
            times_ms: (first.written_ms, last_chain.last_time_ms()),
        })
    }

    /// The files from the full copy (base) number `first` on: one catalog, or one for each writer
    /// if two have shipped to this folder at once. Also returns the index at which those differ.
    /// `identities` are the keys that decrypt the archive.
    pub(super) fn branches(
        &self,
        first: usize,
        identities: &Identities,
    ) -> anyhow::Result<(Vec<Catalog>, Option<u64>)> {
        // A segment that cannot be read is not compared here. The replay reports it if it needs it.
        let fetch = |listed: &Segment| {
            let (segment, _) = fetch_segment(&self.archive, listed, identities).ok()?;
            let entries = (listed.first..=listed.last).map(|index| segment.entry(index));
            entries.map(|entry| entry.map(<[u8]>::to_vec)).collect()
        };

        // Either writer may have written the first base, so the search begins before it.
        let mut catalog = self.archive.catalog(&self.bases[first.saturating_sub(1)..])?;
        if catalog.first_fork(&fetch).is_none() {
            catalog.bases = self.bases[first..].to_vec();
            return Ok((vec![catalog], None));
        }

        // With two writers, the branches are built from all files of the folder.
        let whole = self.archive.catalog(&self.bases)?;
        let fork = whole.first_fork(&fetch);
        let branches = whole.into_histories(&fetch);
        ensure!(
            !branches.is_empty() && branches.iter().all(|branch| !branch.bases.is_empty()),
            "{} has files of two writers, and no base from before they differ: name another folder",
            self.archive.location
        );
        Ok((branches, fork))
    }

    /// The files that lead to the moment, beginning with the base to restore. `branch` counts
    /// from 1.
    pub(super) fn catalog_for(
        &self,
        until: Option<Until>,
        branch: Option<usize>,
        identities: &Identities,
    ) -> anyhow::Result<Catalog> {
        let first = self.base_for(&self.bases, until)?;
        let (mut branches, fork) = self.branches(first, identities)?;

        let target = match until {
            Some(Until::Index(index)) => Some(index),
            Some(Until::Time(_)) => self.bases.get(first + 1).map(|next| next.index),
            None => None,
        };

        // Before the fork all branches agree, so the operator need not choose.
        let needs_no_choice = fork.is_none_or(|fork| target.is_some_and(|target| target < fork));
        let chosen = if needs_no_choice { branch.or(Some(1)) } else { branch };

        let Some(number) = chosen.filter(|number| (1..=branches.len()).contains(number)) else {
            let location = &self.archive.location;
            let fork =
                fork.with_context(|| format!("{location} has one history: leave out --branch"))?;
            let list = branches.iter().zip(1..).map(|(catalog, number)| {
                let time = show_time(catalog.last_time_ms());
                let index = catalog.last_index();
                format!("\n  --branch {number}: last write at {time}, index {index}")
            });
            bail!(
                "a machine and its copy have both written to {location}, and differ from index \
                 {fork} on. Choose one, or restore what they share with --until {}:{}",
                fork - 1,
                String::from_iter(list)
            );
        };

        let mut catalog = branches.swap_remove(number - 1);
        catalog.bases.drain(..self.base_for(&catalog.bases, until)?);
        Ok(catalog)
    }

    /// The position of the newest of `bases` from which the moment can be reached.
    fn base_for(&self, bases: &[Base], until: Option<Until>) -> anyhow::Result<usize> {
        let is_early_enough = |base: &Base| match until {
            None => true,
            Some(Until::Index(index)) => base.index <= index,
            Some(Until::Time(time_ms)) => base.time_ms <= time_ms,
        };
        bases.iter().rposition(is_early_enough).with_context(|| {
            format!(
                "{} does not reach back so far: it begins at index {}, {}",
                self.archive.location,
                bases[0].index,
                show_time(bases[0].begins_ms())
            )
        })
    }
}

/// The start and end of a history.
#[derive(Clone, Copy)]
struct Span<'a> {
    name: Option<FolderName<'a>>,
    /// The first and the last log index.
    indexes: (u64, u64),
    /// See [`Catalog::last_write_index`]. A machine that was only switched on has not written.
    written_to: u64,
    /// When the first base was written, and the time of the last write.
    times_ms: (u64, u64),
}

impl Span<'_> {
    fn is_same_cluster(&self, other: &Self) -> bool {
        (self.name.zip(other.name)).is_some_and(|(own, other)| own.cluster == other.cluster)
    }

    /// Whether this is the history of a node that had moved, and `other` went on at the recorded
    /// addresses.
    fn is_copy_of(&self, other: &Self) -> bool {
        let moved_at = |span: &Self| span.name?.moved_at;
        // A node that has gone back to its folder after `update-node` may not have written since.
        let is_overtaken = other.indexes.1 > self.indexes.1 && other.times_ms.1 >= self.times_ms.1;

        self.is_same_cluster(other)
            && moved_at(other).is_none()
            && moved_at(self).is_some_and(|index| other.written_to > index || is_overtaken)
            && self.times_ms.1 <= other.times_ms.1 + MOVED_LEAD_MS
    }
}

/// The position of the history to restore, if that is clear.
fn choose(spans: &[Span<'_>], until: Option<Until>) -> Option<usize> {
    let is_original = |span: &Span<'_>| !spans.iter().any(|other| span.is_copy_of(other));
    let (positions, originals): (Vec<_>, Vec<_>) =
        spans.iter().copied().enumerate().filter(|(_, span)| is_original(span)).unzip();
    if let [only] = positions[..] {
        return Some(only);
    }
    choose_successor(&originals, until).map(|at| positions[at])
}

/// Chooses among histories that are no copies, which are in the order in which they began. An
/// index must lie in exactly one. Otherwise it is the last one to begin by the requested time, if
/// that was restored after all earlier ones had ended.
fn choose_successor(spans: &[Span<'_>], until: Option<Until>) -> Option<usize> {
    let begun = match until {
        Some(Until::Index(index)) => {
            let has_index = |span: &Span<'_>| (span.indexes.0..=span.indexes.1).contains(&index);
            let first = spans.iter().position(has_index);
            let last = spans.iter().rposition(has_index);
            return if first == last { first } else { None };
        }
        Some(Until::Time(time_ms)) => spans.partition_point(|span| span.times_ms.0 <= time_ms),
        None => spans.len(),
    };

    let (newest, earlier) = spans[..begun.max(1)].split_last()?;
    // Only the log of a restored cluster begins at `INDEX_LEAP` or later.
    let is_predecessor = |old: &Span<'_>| {
        old.times_ms.1 <= newest.times_ms.0
            && newest.indexes.0 >= INDEX_LEAP
            && !old.is_same_cluster(newest)
    };
    earlier.iter().all(is_predecessor).then_some(earlier.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_one_clusters_folders_only_that_of_the_recorded_addresses_is_chosen() {
        let span = |moved_at, last, times_ms| Span {
            name: Some(FolderName { cluster: "same", moved_at }),
            indexes: (INDEX_LEAP, INDEX_LEAP + last + 1),
            written_to: INDEX_LEAP + last,
            times_ms,
        };
        let original = span(None, 50, (100, 200));
        let moved = Some(INDEX_LEAP + 49);
        for (other, chosen) in [
            (span(moved, 90, (300, 400)), Some(0)),
            // The original has not written since, or not for a day. The node may have moved for
            // good.
            (span(Some(INDEX_LEAP + 50), 90, (300, 400)), None),
            (span(moved, 90, (300, 2 * MOVED_LEAD_MS)), None),
            // It has gone back, and only its addresses have changed since.
            (span(Some(INDEX_LEAP + 50), 49, (300, 200)), Some(0)),
            (span(None, 90, (300, 400)), None),
        ] {
            assert_eq!(choose(&[original, other], None), chosen);
        }
    }

    #[test]
    fn cluster_is_chosen_only_if_it_replaced_the_others() {
        let span = |first, times_ms| Span {
            name: None,
            indexes: (first, first + 50),
            written_to: first + 50,
            times_ms,
        };
        let old = || span(1, (100, 200));
        let restored = [old(), span(2 * INDEX_LEAP, (300, 400))];
        for (until, chosen) in [
            (None, Some(1)),
            (Some(Until::Time(50)), Some(0)),
            (Some(Until::Time(299)), Some(0)),
            (Some(Until::Time(300)), Some(1)),
            (Some(Until::Index(51)), Some(0)),
            (Some(Until::Index(52)), None),
        ] {
            assert_eq!(choose(&restored, until), chosen, "{until:?}");
        }
        let beside = [old(), span(2 * INDEX_LEAP, (150, 400))];
        assert_eq!(choose(&beside, None), None);
        assert_eq!(choose(&beside, Some(Until::Time(120))), Some(0));
        let empty = [old(), span(1, (300, 400))];
        assert_eq!(choose(&empty, None), None);
        assert_eq!(choose(&empty, Some(Until::Index(9))), None);
    }
}
