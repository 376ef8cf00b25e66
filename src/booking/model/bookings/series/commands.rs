//! The commands that read or write the intent of a series, and their parts.
//!
//! The proposer has the time-zone data, so it works out the dates and places them.

use super::{Intent, NextRoll, Template};
use crate::model::{Answer, MoveTo, Placement};
use crate::values::{AddedFlag, BookingId, LocalDate, SeriesId, Since, UserId};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SeriesCommand {
    /// Books the dates that the booking window has reached. System only.
    Roll(RollStep),
    /// Undoes the last cancellation of several dates. The caller who made it, or staff.
    Restore {
        series: SeriesId,
        /// The cancelled bookings, each at its own desk and time.
        dates: Vec<(BookingId, MoveTo)>,
        /// Whether a date that is refused stays cancelled, instead of refusing all.
        skips_conflicts: bool,
    },
    /// Books the refused dates whose obstacle has gone. System only.
    Retry(Since<11>, RetryStep),
    /// Gives a series another user. Its user, or staff.
    HandOver(Since<11>, Handover),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handover {
    pub series: SeriesId,
    pub user: UserId,
    /// The upcoming bookings, each at its own desk and time. Refused as stale if those are others
    /// by now.
    pub dates: Vec<(BookingId, MoveTo)>,
}

/// A date of a rule that is to be booked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewDate {
    pub date: LocalDate,
    pub placement: Placement,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RollStep {
    pub series: SeriesId,
    /// Refused as stale if the intent has another.
    pub version: u32,
    /// The first undecided dates, in order.
    pub dates: Vec<NewDate>,
    /// When the date after those can be booked; `None` if there is none.
    pub next: Option<NextRoll>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetryStep {
    pub series: SeriesId,
    /// Refused as stale if the intent has another.
    pub version: u32,
    /// Dates that were skipped, in order.
    pub gaps: Vec<NewDate>,
    /// The date that waits, or else the open dates of an interruption, in order.
    pub undecided: Vec<NewDate>,
}

impl RetryStep {
    pub fn dates(&self) -> impl Iterator<Item = &NewDate> {
        self.gaps.iter().chain(&self.undecided)
    }
}

/// The intent of a new series. Its rule's dates are those of the command's placements.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewIntent {
    pub template: Template,
    pub until: LocalDate,
    pub is_rolling: bool,
    pub left_out: Vec<LocalDate>,
    /// Whether a date that is refused becomes a gap, instead of refusing all.
    pub skips_conflicts: bool,
    /// A single booking that becomes the first date, and its place from now on.
    pub adopts: Option<(BookingId, MoveTo)>,
    /// See [`Intent::accepts_costs`].
    pub accepts_costs: AddedFlag<11>,
}

/// A change of an intent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IntentChange {
    /// The intent afterwards, without the added dates. Refused as stale if the stored one has
    /// another sequence.
    pub intent: Intent,
    /// The first date of the rules that it applies to.
    pub from: LocalDate,
    /// The answers of the parts from then on.
    pub answers: Option<Vec<Answer>>,
    /// The bookings that it cancels instead of changing them.
    pub dropped: Vec<BookingId>,
    pub added: Vec<NewDate>,
    /// Whether a date that is refused becomes a gap, instead of refusing all. A booking that cannot
    /// move stays where it is.
    pub skips_conflicts: bool,
}
