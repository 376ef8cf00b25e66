//! How far this node has come in retrying refused dates.
//!
//! It is not replicated: a new leader simply begins a pass.

use mesto_booking::Instant;
use mesto_booking::values::{LocalDate, SeriesId};

/// A pass over the series that have refused dates, or the pause after it.
#[derive(Clone, Copy)]
pub(crate) struct RetryPass {
    /// The key of the last series that was tried; `None` during the pause.
    pub(crate) after: Option<(LocalDate, SeriesId)>,
    /// The log index at which it began.
    pub(crate) index: u64,
    /// How many dates it has tried.
    pub(crate) dates: u64,
    /// When the next pass is due, if something has been written.
    pub(crate) earliest: Instant,
    /// When the next pass is due in any case.
    pub(crate) latest: Instant,
}

impl RetryPass {
    pub(crate) const DUE: Self =
        Self { after: None, index: 0, dates: 0, earliest: Instant::EPOCH, latest: Instant::EPOCH };

    pub(crate) fn beginning(index: u64, now: Instant) -> Self {
        // No time zone is more than a day behind UTC.
        let yesterday = LocalDate::from_days(now.day().number().saturating_sub(1));
        let after = yesterday.map(|date| (date, SeriesId::from_number(0)));
        Self { after, index, latest: Instant::MAX, ..Self::DUE }
    }
}
