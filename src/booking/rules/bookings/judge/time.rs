//! The rules about a booking's time: the slot grid (rule 3), and notice and duration (rule 5).
//!
//! `apply` has no time-zone data. The proposer therefore compares the interval with the space's
//! schedule, and sends what it finds as a [`Placement`].

use super::{Case, Rule, Verdict, require};
use crate::model::{GridRefusal, MIN_BOOKING_MS, Placement, Refusal, Rules};
use crate::values::{DAY_MS, HOUR_MS, MINUTE_MS, gate};
use std::cmp::Ordering;

/// The longest booking in a week without a clock change, in milliseconds.
pub(super) const WEEK_MS: u64 = 7 * DAY_MS;
/// The longest booking, in milliseconds: a week in which the clocks go back. It bounds the number
/// of timetables that a booking touches.
pub(crate) const MAX_BOOKING_MS: u64 = WEEK_MS + HOUR_MS;
/// The most UTC days that a booking touches: seven whole ones, and a part of one on each side.
pub(crate) const MAX_DAYS_TOUCHED: usize = 9;
/// The longest local week, in milliseconds: seven days, and one for changes of the clock.
const MAX_WEEK_MS: u64 = 8 * DAY_MS;

/// Checks that a placement's week has a plausible length, and contains the start of its interval.
/// A correct proposer makes no other placement.
pub(crate) fn check_coherent(placement: &Placement) -> Result<(), Refusal> {
    let week = placement.week;
    if week.contains(placement.interval.starts()) && week.length_ms() <= MAX_WEEK_MS {
        Ok(())
    } else {
        Err(Refusal::BadCommand)
    }
}

impl Case<'_> {
    /// The placement must come from the space's current schedule, because the later rules rely on
    /// it. If it does not, the proposer places the interval again.
    pub(super) fn schedule(&self) -> Verdict {
        let placement = self.candidate.placement;
        let space = &self.context.space;
        let current = space.schedule_revision;
        let is_current = placement.space == space.id && placement.schedule_revision == current;
        require(is_current, || Refusal::StaleSchedule { current })
    }

    pub(super) fn slot_minutes(&self) -> u16 {
        self.context.space.details.slot_minutes_in(Some(&self.context.zone))
    }

    /// How many slots the interval covers, if it lies on the grid.
    pub(super) fn slots(&self) -> Option<u16> {
        let slots = match self.candidate.placement.grid {
            Ok(grid) => grid.slots,
            Err(_) if self.overrides_closed_time() => self.slots_in_closed_time()?,
            Err(_) => return None,
        };
        let is_whole = slots > 0 && self.interval().length_ms() >= MIN_BOOKING_MS;
        is_whole.then_some(slots)
    }

    /// The verdict of `rule`, which is [`Rule::Grid`], [`Rule::OpeningHours`] or
    /// [`Rule::Closures`].
    pub(super) fn grid(&self, rule: Rule) -> Verdict {
        if self.overrides_closed_time() {
            return self.grid_in_closed_time(rule);
        }

        let (first_broken, refusal) = match self.candidate.placement.grid {
            Ok(_) if self.slots().is_some() => return Verdict::Satisfied,
            Ok(_) | Err(GridRefusal::OffGrid) => (Rule::Grid, Refusal::OffGrid),
            Err(GridRefusal::OutsideOpeningHours) => {
                (Rule::OpeningHours, Refusal::OutsideOpeningHours)
            }
            Err(GridRefusal::Closed) => (Rule::Closures, Refusal::Closed),
        };

        // The proposer stops at the first broken rule of the three. So the earlier ones hold, and
        // nothing is known about the later ones.
        match rule.cmp(&first_broken) {
            Ordering::Less => Verdict::Satisfied,
            Ordering::Equal => Verdict::Broken(refusal),
            Ordering::Greater => Verdict::Open,
        }
    }

    pub(super) fn minimum_notice(&self) -> Verdict {
        let required_ms = u64::from(self.limits.minimum_notice_minutes) * MINUTE_MS;
        let given_ms = self.interval().starts().ms_since(self.now);
        require(given_ms >= required_ms || self.needs_no_notice(), || Refusal::TooShortNotice)
    }

    pub(super) fn days_ahead(&self) -> Verdict {
        require(self.now >= self.candidate.placement.bookable_from, || Refusal::TooFarAhead)
    }

    /// Whether the candidate is longer than a week. From format 7 on, a local week in which the
    /// clocks go back counts with its extra hour.
    pub(crate) fn is_over_a_week(&self) -> bool {
        let local_week_ms = self.candidate.placement.week.length_ms();
        let longest_ms = if gate::FOLLOWS_LOCAL_WEEKS.is_enabled(self.format) {
            local_week_ms.clamp(WEEK_MS, MAX_BOOKING_MS)
        } else {
            WEEK_MS
        };
        self.interval().length_ms() > longest_ms
    }

    pub(super) fn longest_booking(&self) -> Verdict {
        if self.is_over_a_week() {
            return Verdict::Broken(Refusal::TooLong);
        }

        let Some(slots) = self.slots() else {
            return Verdict::Open;
        };
        let max = self.limits.longest_slots.unwrap_or(u16::MAX);
        require(slots <= max, || Refusal::TooLong)
    }

    pub(super) fn shortest_booking(&self) -> Verdict {
        let Some(min) = self.limits.shortest_slots else {
            return Verdict::Satisfied;
        };

        // The rest of a running booking that moves to another desk may be below the minimum.
        let shortest =
            |limits: &Rules, slot| limits.shortest_slots.map(|min| u32::from(min) * slot);
        if self.used_time().is_some() && !self.is_stricter_than_before(shortest) {
            return Verdict::Satisfied;
        }

        let Some(slots) = self.slots() else {
            return Verdict::Open;
        };
        require(slots >= min, || Refusal::TooShort { min })
    }
}
