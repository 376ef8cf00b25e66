//! Pauses of a membership.
//!
//! A pause is a mask over the member's plans. Changes of plan see the timeline without it, so they
//! cannot overwrite it, and what lies after it stays. Bookings and statements see paused days as
//! days after an end.

use super::dates::MembershipDates;
use super::timeline::{DayStart, Period, Span, Status, Step, Timeline};
use crate::model::User;
use crate::values::{Limit, LocalDate, MembershipPlanId, Stamp};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// How many of a member's pauses can give back the bookings that they cancelled. A member has at
/// most 16 pauses that can still change, so this leaves room for three corrections of each.
const MAX_ENTRIES: Limit = Limit::raised(8, 64);

const PAUSED: Status<()> = Status::Has(());

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pauses {
    pub(crate) days: Timeline<()>,
    /// The log indexes of the latest pauses, whose events name the bookings that they cancelled.
    pub entries: Vec<u64>,
}

impl Default for Pauses {
    fn default() -> Self {
        Pauses { days: Timeline::new(Status::Without), entries: Vec::new() }
    }
}

impl Pauses {
    fn spans(&self) -> impl Iterator<Item = Span<()>> {
        self.days.spans().filter(|span| span.status == PAUSED)
    }

    /// Adds a pause. It corrects one that has the same first day, and merges with any other that
    /// it overlaps.
    pub(crate) fn add(&mut self, start: DayStart, end: DayStart, stamp: Stamp) {
        if self.spans().any(|span| span.period().from == Some(start.date)) {
            self.resume(start);
        }
        self.days.fill(start, Some(end), PAUSED);

        self.entries.push(stamp.index);
        if self.entries.len() > MAX_ENTRIES.at(stamp.format) {
            self.entries.remove(0);
        }
    }

    /// Ends the pause that contains a day, before that day.
    pub(crate) fn resume(&mut self, day: DayStart) {
        self.days.set(day, Status::Without);
    }
}

impl MembershipDates {
    /// The plans as bookings and statements see them, with [`Status::Left`] on paused days.
    pub fn effective_plans(&self) -> Cow<'_, Timeline<MembershipPlanId>> {
        let mut plans = Cow::Borrowed(&self.plans);
        for pause in self.pause_spans() {
            match pause.start {
                Some(start) => plans.to_mut().fill(start, pause.end, Status::Left),
                None => plans.to_mut().fill_before(pause.end, Status::Left),
            }
        }
        plans
    }

    pub(crate) fn pause_spans(&self) -> impl Iterator<Item = Span<()>> {
        self.pauses.iter().flat_map(Pauses::spans)
    }

    pub fn pause_steps(&self) -> &[Step<()>] {
        self.pauses.as_ref().map_or(&[], |pauses| pauses.days.steps())
    }

    /// See [`Pauses::entries`].
    pub fn pause_entries(&self) -> &[u64] {
        self.pauses.as_ref().map_or(&[], |pauses| &pauses.entries)
    }

    pub(crate) fn is_paused_on(&self, date: LocalDate) -> bool {
        self.pause_spans().any(|pause| pause.period().contains(date))
    }
}

impl User {
    /// The member's pauses, in order.
    pub fn pauses(&self) -> Vec<Period> {
        let spans = self.dates.iter().flat_map(|dates| dates.pause_spans());
        spans.map(|pause| pause.period()).collect()
    }

    pub fn is_paused_on(&self, date: LocalDate) -> bool {
        self.dates.as_deref().is_some_and(|dates| dates.is_paused_on(date))
    }

    /// Whether the member is in a pause, or between an end and a new beginning.
    pub fn is_paused(&self) -> bool {
        let Some(dates) = self.dates.as_deref() else {
            return false;
        };
        if self.has_left() {
            return !dates.plans.upcoming(dates.as_of).is_empty();
        }
        dates.pauses.iter().any(|pauses| pauses.days.present(dates.as_of).status == PAUSED)
    }
}
