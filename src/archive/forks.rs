//! Forks in one folder: the files that two writers have shipped before either noticed the other.
//!
//! Successive leaders write overlapping segments with equal entries. Only different entries at one
//! index are a fork. From there on, the [links](super::catalog::SegmentHashes) tell which file
//! continues which.

use std::collections::{BTreeMap, BTreeSet};

use super::{Catalog, Segment};

/// Returns the entries of a segment, or `None` if it cannot be read. A replay reports that.
pub(crate) type Fetch<'a> = &'a dyn Fn(&Segment) -> Option<Vec<Vec<u8>>>;

/// The entry at the log `index`, among the `entries` of `segment`.
fn entry<'a>(segment: &Segment, entries: &'a [Vec<u8>], index: u64) -> Option<&'a Vec<u8>> {
    entries.get(usize::try_from(index.checked_sub(segment.first)?).ok()?)
}

impl Catalog {
    /// The first index at which two segments differ. Only those that overlap are fetched.
    pub(crate) fn first_fork(&self, fetch: Fetch<'_>) -> Option<u64> {
        let mut fork = None;
        // The earlier segments that may overlap the next, each with its entries once they are
        // fetched.
        let mut open: Vec<(&Segment, Option<Vec<Vec<u8>>>)> = Vec::new();
        for segment in self.segments.iter().filter(|segment| segment.link.is_some()) {
            if fork.is_some_and(|index| index <= segment.first) {
                break;
            }

            open.retain(|(earlier, _)| earlier.last >= segment.first);
            let own = (!open.is_empty()).then(|| fetch(segment).unwrap_or_default());
            for (earlier, theirs) in &mut open {
                let theirs = theirs.get_or_insert_with(|| fetch(earlier).unwrap_or_default());
                let mut entries = (segment.first..).zip(own.iter().flatten());
                let differing = entries.find(|(index, ours)| {
                    entry(earlier, theirs, *index).is_some_and(|their_entry| their_entry != *ours)
                });
                if let Some((index, _)) = differing
                    && fork.is_none_or(|known| index < known)
                {
                    fork = Some(index);
                }
            }
            open.push((segment, own));
        }
        fork
    }

    /// One catalog for each history. A base after a fork does not say whose it is, so they have
    /// none of those.
    pub(crate) fn into_histories(self, fetch: Fetch<'_>) -> Vec<Self> {
        let Some(fork) = self.first_fork(fetch) else {
            return vec![self];
        };

        // For each version of the entry at the fork, the hashes of the segments that have it.
        let mut variants = BTreeMap::<Vec<u8>, BTreeSet<u64>>::new();
        for segment in &self.segments {
            if let Some(link) = segment.link
                && (segment.first..=segment.last).contains(&fork)
                && let Some(entries) = fetch(segment)
                && let Some(entry) = entry(segment, &entries, fork)
            {
                variants.entry(entry.clone()).or_default().insert(link.hash);
            }
        }

        // A history may fork again later.
        variants
            .into_values()
            .flat_map(|hashes| self.history(fork, hashes).into_histories(fetch))
            .collect()
    }

    /// The files before `fork`, the segments with one of the `hashes`, and the segments that
    /// continue those.
    fn history(&self, fork: u64, mut hashes: BTreeSet<u64>) -> Self {
        // They are in order, so a segment comes after the one that it continues.
        let mut segments = self.segments.clone();
        segments.retain(|segment| {
            let link = segment.link.filter(|link| {
                hashes.contains(&link.hash)
                    || (segment.first > fork && hashes.contains(&link.previous))
            });
            hashes.extend(link.map(|link| link.hash));
            segment.last < fork || link.is_some()
        });

        let bases = self.bases.iter().filter(|base| base.index < fork).cloned().collect();
        Self { bases, segments }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::archive::Object;
    use crate::archive::catalog::SegmentHashes;

    /// Segments as their first index, a letter for each entry, and the position of the segment that
    /// they continue, from 1.
    fn histories(files: &[(u64, &str, u64)]) -> Vec<String> {
        let segment = |(&(first, entries, previous), hash): (&(u64, &str, u64), u64)| Segment {
            object: Object { name: entries.to_owned(), bytes: 1 },
            first,
            last: first + entries.len() as u64 - 1,
            time_ms: 0,
            link: Some(SegmentHashes { previous, hash }),
        };
        let catalog =
            Catalog { bases: Vec::new(), segments: files.iter().zip(1..).map(segment).collect() };
        let fetch = |it: &Segment| Some(it.object.name.bytes().map(|byte| vec![byte]).collect());
        let names = |it: Catalog| {
            Vec::from_iter(it.segments.into_iter().map(|it| it.object.name)).join(" ")
        };
        catalog.into_histories(&fetch).into_iter().map(names).collect()
    }

    #[test]
    fn leaders_that_overlap_make_one_history() {
        let files = [(1, "a", 0), (2, "bc", 1), (2, "bcd", 1), (4, "de", 2)];
        assert_eq!(histories(&files), ["a bc bcd de"]);
    }

    #[test]
    fn each_writer_keeps_the_files_that_continue_its_own() {
        let files =
            [(1, "a", 0), (2, "b", 1), (2, "bx", 1), (3, "c", 2), (4, "d", 4), (4, "yz", 3)];
        assert_eq!(histories(&files), ["a b c d", "a b bx yz"]);
        let three = [(1, "a", 0), (1, "x", 0), (2, "b", 1), (2, "q", 1)];
        assert_eq!(histories(&three), ["a b", "a q", "x"]);
    }
}
