//! `--until`: the moment to which an archive is restored.

use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

use jiff::Timestamp;

use super::show_time;
use crate::archive::Stretch;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::cli) enum Until {
    Index(u64),
    /// In milliseconds since the epoch.
    Time(u64),
}

impl Until {
    /// Says why a folder with these `stretches` lacks this moment; `None` if it has it.
    pub(super) fn why_not_in(self, stretches: &[Stretch]) -> Option<String> {
        let (Self::Index(moment) | Self::Time(moment)) = self;
        let range = |stretch: &Stretch| -> Option<RangeInclusive<u64>> {
            match self {
                Self::Index(_) => Some(stretch.indexes.clone()),
                Self::Time(_) => stretch.times_ms.clone(),
            }
        };
        if stretches.iter().filter_map(range).any(|range| range.contains(&moment)) {
            return None;
        }

        let ends_before =
            |stretch: &&Stretch| range(stretch).is_some_and(|range| *range.end() < moment);
        let before = stretches.iter().rfind(ends_before);
        Some(match (before.map(|stretch| &stretch.gap), self) {
            (None, _) => "does not reach back so far".to_owned(),
            (Some(Some(gap)), _) => format!(
                "has a gap: entries {} to {} are missing, or only in a full copy",
                gap.start(),
                gap.end()
            ),
            (Some(None), Self::Index(index)) => format!("has no index {index}"),
            (Some(None), Self::Time(_)) => {
                "ends before it, and the next folder does not reach back so far".to_owned()
            }
        })
    }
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
}
