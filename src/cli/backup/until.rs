//! `--until`: the moment to which an archive is restored, and the choice of the cluster and the base for it.

use std::fmt;
use std::str::FromStr;

use anyhow::{Context as _, bail};
use jiff::Timestamp;
use mesto_raft::INDEX_LEAP;

use super::{local_s3_options, show_time};
use crate::archive::{Archive, Base, Location};
use crate::cli::say;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::cli) enum Until {
    Index(u64),
    /// In milliseconds since the epoch.
    Time(u64),
}

impl FromStr for Until {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let time_ms = || u64::try_from(text.parse::<Timestamp>().ok()?.as_millisecond()).ok();
        let index = text.parse().ok().map(Self::Index);
        index.or_else(|| time_ms().map(Self::Time)).ok_or(
            "write a log index, or a time with its offset from UTC, such as 2026-11-30T14:05:00+03:00 or 2026-11-30T11:05:00Z",
        )
    }
}

impl fmt::Display for Until {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Index(index) => write!(f, "index {index}"),
            Self::Time(time_ms) => f.write_str(&show_time(*time_ms)),
        }
    }
}

/// One cluster's archive, which has at least one base.
pub(super) struct History {
    pub(super) archive: Archive,
    pub(super) bases: Vec<Base>,
}

impl History {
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
        found.sort_by_key(|history| history.bases[0].written_ms);
        Ok(found)
    }

    /// Chooses the history that contains the requested time. With several clusters, that is the last one to begin before that
    /// time, provided that it was restored after the others had ended. Otherwise, as with a test copy beside a live cluster,
    /// the operator must choose.
    pub(super) fn choose(location: &Location, until: Option<Until>) -> anyhow::Result<Self> {
        let mut found = Self::find(location)?;
        if found.len() == 1 {
            return Ok(found.remove(0));
        }
        let mut spans = Vec::new();
        let mut list = String::new();
        for Self { archive, bases } in &found {
            let (first, end) = (&bases[0], archive.catalog(&bases[bases.len() - 1..])?);
            let span = Span {
                indexes: (first.index, end.last_index()),
                times_ms: (first.written_ms, end.last_time_ms()),
            };
            list += &format!(
                "\n  {}: begun at {}, last write at {}, indexes {} to {}",
                archive.location,
                show_time(span.times_ms.0),
                show_time(span.times_ms.1),
                span.indexes.0,
                span.indexes.1
            );
            spans.push(span);
        }
        let chosen = choose(&spans, until).with_context(|| {
            format!(
                "{location} has the archives of several clusters; name the one to restore:{list}"
            )
        })?;
        say(&format!(
            "{location} has the archives of several clusters:{list}"
        ));
        Ok(found.remove(chosen))
    }

    /// The newest base from which the moment can be reached, and those after it.
    pub(super) fn bases_for(&self, until: Option<Until>) -> anyhow::Result<&[Base]> {
        let is_early_enough = |base: &Base| match until {
            None => true,
            Some(Until::Index(index)) => base.index <= index,
            Some(Until::Time(time_ms)) => base.time_ms <= time_ms,
        };
        let oldest = &self.bases[0];
        let at = self
            .bases
            .iter()
            .rposition(is_early_enough)
            .with_context(|| {
                format!(
                    "{} does not reach back so far: it begins at index {}, {}",
                    self.archive.location,
                    oldest.index,
                    show_time(oldest.begins_ms())
                )
            })?;
        Ok(&self.bases[at..])
    }
}

/// The start and end of a history.
struct Span {
    indexes: (u64, u64),
    times_ms: (u64, u64),
}

fn choose(spans: &[Span], until: Option<Until>) -> Option<usize> {
    let begun = match until {
        Some(Until::Index(index)) => {
            let has = |span: &Span| (span.indexes.0..=span.indexes.1).contains(&index);
            let first = spans.iter().position(has);
            return first.filter(|_| first == spans.iter().rposition(has));
        }
        Some(Until::Time(time_ms)) => spans.partition_point(|span| span.times_ms.0 <= time_ms),
        None => spans.len(),
    };
    let (newest, earlier) = spans[..begun.max(1)].split_last()?;
    let follows =
        |old: &Span| old.times_ms.1 <= newest.times_ms.0 && newest.indexes.0 >= INDEX_LEAP;
    earlier.iter().all(follows).then_some(earlier.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_needs_its_offset() {
        assert_eq!("81251".parse(), Ok(Until::Index(81_251)));
        for text in ["1970-01-01T03:00:01.5+03:00", "1970-01-01 00:00:01.500Z"] {
            assert_eq!(text.parse(), Ok(Until::Time(1_500)));
        }
        for text in ["2026-11-30T14:05:00", "2026-11-30", "14:05", "-1", ""] {
            assert!(text.parse::<Until>().is_err(), "{text}");
        }
    }

    #[test]
    fn cluster_is_chosen_only_if_it_replaced_the_others() {
        let span = |first, times_ms| Span {
            indexes: (first, first + 50),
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
