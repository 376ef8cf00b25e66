//! Obstacles: whatever refuses a date of a rolling series.
//!
//! None of them changes what its organiser meant, so the dates return when it goes.
//!
//! | an obstacle that | leaves | people are told |
//! |---|---|---|
//! | may soon pass | a date that [waits](Intent::is_waiting) | nothing |
//! | refuses one date | a [`Gap`] with a reason | of that date |
//! | lasts | an [`Interruption`] | once, and again when dates return |

use serde::{Deserialize, Serialize};

use super::{Gap, Intent, SkipReason, StopReason};
use crate::values::{BookingId, LocalDate};

/// After this many days, an interruption is taken to be final.
pub const MAX_INTERRUPTION_DAYS: u32 = 366;

/// A lasting obstacle. Calendars show none of the undecided dates from its first day on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Interruption {
    pub from: LocalDate,
    pub reason: StopReason,
}

impl Interruption {
    /// Whether its dates return by themselves. After no-shows, a person must continue the series.
    pub fn is_retried(self) -> bool {
        self.reason != StopReason::NoShows
    }

    /// The last day on which its dates can return by themselves.
    pub(crate) fn last_day(self) -> LocalDate {
        self.from.plus_days(MAX_INTERRUPTION_DAYS).unwrap_or(LocalDate::LAST)
    }
}

impl Intent {
    pub fn is_interrupted_on(&self, date: LocalDate) -> bool {
        self.interruption.is_some_and(|interruption| interruption.from <= date)
    }

    /// Why it books no further date now.
    pub fn stop_reason(&self) -> Option<StopReason> {
        let next = self.undecided_dates().next();
        let is_interrupted = next.is_some_and(|date| self.is_interrupted_on(date));
        match self.interruption.get() {
            Some(interruption) if is_interrupted => Some(interruption.reason),
            _ => self.stopped,
        }
    }

    /// The refused dates that return when their obstacle goes, in order.
    pub fn gaps_to_retry(&self) -> impl Iterator<Item = &Gap> {
        // A booking that could not move has a gap beside it, and is its user's to keep or cancel.
        let is_missing = |gap: &&Gap| gap.awaits_restore || self.booking_on(gap.date).is_none();
        let refused = self.gaps.iter().filter(|gap| self.is_rolling && gap.reason.is_some());
        refused.filter(is_missing).filter(|gap| self.is_meant(gap.date))
    }

    /// Whether its present rules have a date.
    fn is_meant(&self, date: LocalDate) -> bool {
        date <= self.until && self.part_on(date).template.falls_on(date)
    }

    /// Whether a retry will book the date of this cancelled booking anew.
    pub fn will_replace(&self, booking: BookingId) -> bool {
        let own = self.date_of(booking).filter(|own| own.part.is_none());
        own.is_some_and(|own| self.gaps_to_retry().any(|gap| gap.date == own.date))
    }

    /// The last day on which a retry may book anything.
    pub fn retried_until(&self) -> Option<LocalDate> {
        let of_gaps = self.gaps_to_retry().last().map(|gap| gap.date);
        let of_waiting = self.is_waiting.and_then(|()| self.undecided_dates().next());
        let interruption = self.interruption.filter(|interruption| interruption.is_retried());
        let of_interruption = interruption.map(|own| own.last_day().min(self.until));
        of_gaps.max(of_waiting).max(of_interruption)
    }

    /// The booking that stands for a date of a rule, even if it is cancelled.
    pub fn booking_on(&self, date: LocalDate) -> Option<BookingId> {
        let own = self.dates.iter().find(|own| own.date == date && own.part.is_some());
        own.map(|own| own.booking)
    }

    /// Notes that an obstacle keeps the booking of a date cancelled.
    pub(crate) fn await_restore(&mut self, date: LocalDate, reason: SkipReason) {
        self.set_gap(date, Some(reason));
        for gap in self.gaps.iter_mut().filter(|gap| gap.date == date) {
            gap.awaits_restore = true;
        }
    }

    /// Lets the awaited dates from a day on be booked anew, since their cancelled bookings have
    /// missed a change.
    pub fn replace_awaited_bookings(&mut self, from: LocalDate) {
        for gap in self.gaps.iter_mut().filter(|gap| gap.awaits_restore && gap.date >= from) {
            gap.awaits_restore = false;
            for own in self.dates.iter_mut().filter(|own| own.date == gap.date) {
                own.part = None;
            }
        }
    }

    /// Leaves out the refused dates among these days, so that they never return.
    pub fn leave_out_refused(&mut self, (first, last): (LocalDate, LocalDate)) {
        let refused: Vec<_> = self.gaps_to_retry().map(|gap| gap.date).collect();
        for date in refused.into_iter().filter(|date| (first..=last).contains(date)) {
            self.set_gap(date, None);
        }
    }

    /// Whether the two dates before this one were refused for the same reason.
    pub(crate) fn is_third_refusal(&self, date: LocalDate, reason: SkipReason) -> bool {
        let booked = self.dates.iter().map(|own| own.date).filter(|own| *own < date).max();
        let since = self.gaps.iter().filter(|gap| Some(gap.date) > booked && gap.date < date);
        since.filter(|gap| gap.reason == Some(reason)).count() >= 2
    }
}
