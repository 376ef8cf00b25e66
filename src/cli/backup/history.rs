//! The choice of what to restore from an archive: the folder, the branch within it, and the base.

use std::ops::RangeInclusive;

use anyhow::{Context as _, bail, ensure};

use super::choice::{self, Span};
use super::show_time;
use super::source::fetch_segment;
use super::until::Until;
use crate::archive::{
    Archive, Base, Catalog, ClusterNotice, FolderName, Identities, Location, S3Options, Segment,
    Stretch, ancestors_of,
};
use crate::cli::say;

/// The folders at a location that have bases or segments. There is at least one.
pub(super) struct Place {
    pub(super) location: Location,
    /// In the order of their oldest bases.
    pub(super) folders: Vec<ArchiveFolder>,
    /// One for each folder.
    pub(super) spans: Vec<Span>,
    /// Also those of folders that have nothing else left.
    notices: Vec<ClusterNotice>,
    /// The position of the folder of the highest generation, if the place has a head.
    present: Option<usize>,
}

/// One folder of an archive.
pub(super) struct ArchiveFolder {
    pub(super) archive: Archive,
    pub(super) bases: Vec<Base>,
}

impl Place {
    pub(super) fn open(location: &Location, s3: &S3Options) -> anyhow::Result<Self> {
        let archives = Archive::find(location, s3)?;
        let mut notices = Vec::new();
        if archives.len() > 1 {
            for archive in &archives {
                notices.extend(archive.notice()?);
            }
        }

        let mut found = Vec::new();
        for archive in archives {
            let folder = ArchiveFolder { bases: archive.bases()?, archive };
            if let Some(span) = folder.span(&notices)? {
                found.push((folder, span));
            }
        }
        ensure!(
            !found.is_empty(),
            "{location} has no base of a continuous backup: name the place that `to` under [backup] names"
        );

        found.sort_by_key(|(_, span)| span.times_ms.0);
        let (folders, spans): (Vec<ArchiveFolder>, Vec<Span>) = found.into_iter().unzip();

        let head = Archive::open(location.clone(), s3)?.only_head()?;
        let mut names =
            head.into_iter().flat_map(|head| [Some(head.folder), head.previous_folder]).flatten();
        let present = names.find_map(|name| {
            folders.iter().position(|folder| folder.archive.location.name() == name)
        });

        // An unrelated cluster of an earlier release has no head of its own.
        let present = present.filter(|at| {
            spans
                .iter()
                .enumerate()
                .all(|(other, span)| other == *at || span.is_related_to(&spans[*at]))
        });
        Ok(Self { location: location.clone(), folders, spans, notices, present })
    }

    /// The position of the folder whose history was the cluster's at that moment. It fails if the
    /// operator must choose, as with a test copy beside a live cluster.
    pub(super) fn choose(&self, until: Option<Until>) -> anyhow::Result<usize> {
        let reaches = |at: &usize| match until {
            None => true,
            Some(Until::Time(time_ms)) => {
                self.spans[*at].times_ms.0 <= time_ms && *at + 1 == self.spans.len()
            }
            Some(Until::Index(_)) => false,
        };
        if let Some(present) = self.present.filter(reaches) {
            self.folders[present].check_has_base()?;
            return Ok(present);
        }

        let chosen = choice::choose(&self.spans, until).with_context(|| {
            format!(
                "{} has the archives of several clusters, or of copies of one; name the folder to restore:{}",
                self.location,
                self.describe_folders()
            )
        })?;

        // The operator may have gone back to an earlier cluster, which need not have written since.
        let cluster = self.spans[chosen].cluster.as_deref().unwrap_or_default();
        for (at, (earlier, span)) in self.folders.iter().zip(&self.spans[..chosen]).enumerate() {
            let mut theirs =
                self.notices.iter().filter(|notice| Some(notice.cluster()) == span.cluster);
            ensure!(
                self.present != Some(at) && !theirs.any(|notice| notice.overrules(cluster)),
                "an operator has kept {} in place of a later cluster; name the folder to restore:{}",
                earlier.archive.location,
                self.describe_folders()
            );
        }

        // Passing it over would restore an earlier cluster without a word.
        self.folders[chosen].check_has_base()?;
        Ok(chosen)
    }

    /// Lists all files of the folder number `at`, and finds the moments that they can restore.
    pub(super) fn moments(&self, at: usize) -> anyhow::Result<(Catalog, Vec<Stretch>)> {
        let folder = &self.folders[at];
        let catalog = folder.archive.whole_catalog(&folder.bases)?;
        let stretches = catalog.stretches(&choice::lifetime_ms(&self.spans, at));
        Ok((catalog, stretches))
    }

    /// Returns the folder that restores the moment, and says which others there are.
    pub(super) fn into_folder_for(mut self, until: Option<Until>) -> anyhow::Result<ArchiveFolder> {
        let chosen = self.choose(until)?;
        if let Some(until) = until {
            self.check_moment(chosen, until)?;
        }

        if self.folders.len() > 1 && self.present != Some(chosen) {
            say(&format!(
                "{} has the archives of several clusters, or of copies of one:{}",
                self.location,
                self.describe_folders()
            ));
        }
        for (span, folder) in self.spans.iter().zip(&self.folders) {
            if span.is_copy_of(&self.spans[chosen]) {
                say(&format!(
                    "warning: {} is taken for a copy's, because its node was at other addresses \
                     while the original wrote on. If that node was the real one, empty the data \
                     directory again, and restore that folder",
                    folder.archive.location
                ));
            }
        }
        Ok(self.folders.remove(chosen))
    }

    /// Refuses a moment that the folder number `at` cannot restore, and names those that can be.
    fn check_moment(&self, at: usize, until: Until) -> anyhow::Result<()> {
        let (_, stretches) = self.moments(at)?;
        let Some(cause) = until.why_not_in(&stretches) else {
            return Ok(());
        };

        let mut list = String::new();
        for (at, folder) in self.folders.iter().enumerate() {
            list += &format!("\n  {}", folder.archive.location);
            for stretch in self.moments(at)?.1 {
                list += &format!("\n    {}", describe_stretch(&stretch));
            }
        }
        bail!(
            "{until} cannot be restored, because {} {cause}. These moments can:{list}",
            self.folders[at].archive.location
        );
    }

    /// A line for each folder, each after a line break.
    fn describe_folders(&self) -> String {
        let lines = self.folders.iter().zip(&self.spans).map(|(folder, span)| {
            format!(
                "\n  {}: begun at {}, last write at {}, indexes {} to {}",
                folder.archive.location,
                show_time(span.times_ms.0),
                show_time(span.times_ms.1),
                span.indexes.0,
                span.indexes.1
            )
        });
        lines.collect()
    }
}

/// The times and the indexes of a stretch, in the form that `--until` takes.
pub(super) fn describe_stretch(stretch: &Stretch) -> String {
    let indexes = format!("indexes {} to {}", stretch.indexes.start(), stretch.indexes.end());
    match stretch.times_ms.clone().map(RangeInclusive::into_inner) {
        Some((from_ms, u64::MAX)) => format!("from {} on, {indexes}", show_time(from_ms)),
        Some((from_ms, to_ms)) => {
            format!("from {} to {}, {indexes}", show_time(from_ms), show_time(to_ms))
        }
        None => indexes,
    }
}

impl ArchiveFolder {
    pub(super) fn check_has_base(&self) -> anyhow::Result<()> {
        ensure!(
            !self.bases.is_empty(),
            "{} has log files but no base: put its base back, or name another cluster's folder",
            self.archive.location
        );
        Ok(())
    }

    /// `None` if the folder has no base and no segment.
    fn span(&self, notices: &[ClusterNotice]) -> anyhow::Result<Option<Span>> {
        let last_chain = self.archive.catalog(&self.bases[self.bases.len().saturating_sub(1)..])?;
        let (first_index, first_ms) = match (self.bases.first(), last_chain.segments.first()) {
            (Some(base), _) => (base.index, base.written_ms),
            (None, Some(segment)) => (segment.first, segment.time_ms),
            (None, None) => return Ok(None),
        };

        let folder = self.archive.location.name();
        let name = FolderName::parse(folder);
        let cluster = name.map_or("", |name| name.cluster);
        let own = notices.iter().filter(|notice| notice.cluster() == cluster);
        let heirs =
            notices.iter().filter(|notice| notice.predecessors().iter().any(|id| id == cluster));

        Ok(Some(Span {
            cluster: name.map(|name| name.cluster.to_owned()),
            is_branch: name.is_some_and(|name| name.cluster != folder),
            moved_at: name.and_then(|name| name.moved_at),
            indexes: (first_index, last_chain.last_index()),
            written_to: last_chain.last_write_index(),
            times_ms: (first_ms, last_chain.last_time_ms()),
            took_over_ms: own.filter_map(ClusterNotice::took_over_at_ms).min(),
            replaced_ms: heirs.filter_map(ClusterNotice::took_over_at_ms).min(),
            ancestors: ancestors_of(cluster, notices).into_keys().collect(),
        }))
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
