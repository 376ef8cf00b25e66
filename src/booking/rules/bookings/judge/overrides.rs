//! "Book anyway": the rules that staff can override, and how far.
//!
//! Staff can override the rules that protect the space's routine. They can never override one that
//! protects another person or the invoice: a taken desk or user, a block, an assignment, a plan or
//! an allowance.

use super::{Case, MAX_DAYS_TOUCHED, Rule, Verdict, require};
use crate::model::{GridRefusal, MAX_DAYS_AHEAD, Overrides, Refusal};
use crate::values::{DAY_MS, MINUTE_MS};

/// The rules that staff can override. A rule's position is its stored bit, so a new one goes last.
const OVERRIDABLE: [Rule; 11] = [
    Rule::OpeningHours,
    Rule::Closures,
    Rule::MinimumNotice,
    Rule::DaysAhead,
    Rule::LongestBooking,
    Rule::ShortestBooking,
    Rule::OpenBookings,
    Rule::HoursPerWeek,
    Rule::HoursPerMonth,
    Rule::Buffer,
    Rule::HoursPerDay,
];

impl Overrides {
    /// Every rule that staff can override.
    pub(crate) const ALL: Self = Self((1 << OVERRIDABLE.len()) - 1);

    /// The set of this rule alone. It is empty for a rule that cannot be overridden.
    pub fn of(rule: Rule) -> Self {
        let position = OVERRIDABLE.iter().position(|other| *other == rule);
        position.map_or(Self::NONE, |bit| Self(1 << bit))
    }

    pub fn contains(self, rule: Rule) -> bool {
        self.0 & Self::of(rule).0 != 0
    }

    /// Only those about the time when the space is closed.
    #[must_use]
    pub fn of_closed_time(self) -> Self {
        Self(self.0 & Self::of(Rule::OpeningHours).union(Self::of(Rule::Closures)).0)
    }

    /// Those of the dates that a series books by itself: it never books a holiday, and waits for the
    /// booking window.
    pub(crate) fn of_later_dates() -> Self {
        let rules = [Rule::OpeningHours, Rule::LongestBooking, Rule::ShortestBooking];
        rules.into_iter().map(Self::of).fold(Self::NONE, Self::union)
    }

    /// Those of the dates of a series that staff book or move themselves. They can book all dates of
    /// one that has an end.
    pub fn of_series(has_end: bool) -> Self {
        let window = if has_end { Self::of(Rule::DaysAhead) } else { Self::NONE };
        Self::of_later_dates().union(Self::of(Rule::MinimumNotice)).union(window)
    }

    /// Without those that were granted to one person.
    pub(crate) fn without_quotas(self) -> Self {
        let of_place = self.rules().filter(|rule| !Rule::OF_PEOPLE.contains(rule));
        of_place.map(Self::of).fold(Self::NONE, Self::union)
    }

    /// Its rules, in order of precedence.
    pub fn rules(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.iter().copied().filter(move |rule| self.contains(*rule))
    }
}

impl Case<'_> {
    /// The verdict of a rule that the candidate breaks with this refusal.
    pub(super) fn override_or_refuse(&self, rule: Rule, refusal: Refusal) -> Verdict {
        if !self.candidate.overridable.contains(rule) {
            return Verdict::Broken(refusal);
        }

        match rule {
            // Conflicts are searched for only a week's length, so a longer booking could overlap.
            Rule::LongestBooking if self.is_over_a_week() => Verdict::Broken(refusal),
            // Quotas and lists of upcoming bookings look only as far ahead as any space can book.
            Rule::DaysAhead if self.is_beyond_every_window() => Verdict::Broken(refusal),
            // This rule is both the plan's cap, which gives way, and the allowances, which do not.
            Rule::HoursPerMonth => match self.allowances() {
                Verdict::Satisfied => Verdict::Overridden(refusal),
                broken => broken,
            },
            _ => Verdict::Overridden(refusal),
        }
    }

    fn is_beyond_every_window(&self) -> bool {
        let longest_window_ms = (u64::from(MAX_DAYS_AHEAD) + 1) * DAY_MS;
        self.interval().starts().ms_since(self.now) >= longest_window_ms
    }

    /// Whether the space is closed at the candidate's time, and the candidate may override that.
    pub(super) fn overrides_closed_time(&self) -> bool {
        let overridable = self.candidate.overridable;
        match self.candidate.placement.grid {
            Err(GridRefusal::OutsideOpeningHours) => overridable.contains(Rule::OpeningHours),
            Err(GridRefusal::Closed) => overridable.contains(Rule::Closures),
            Ok(_) | Err(GridRefusal::OffGrid) => false,
        }
    }

    /// The slots of a candidate in closed time, for which the proposer counts none.
    pub(super) fn slots_in_closed_time(&self) -> Option<u16> {
        let interval = self.interval();
        let mut edges = [interval.starts(), interval.ends()].into_iter();
        if !edges.all(|at| at.as_ms().is_multiple_of(MINUTE_MS)) {
            return None;
        }

        let slot_ms = u64::from(self.slot_minutes().max(1)) * MINUTE_MS;
        Some(u16::try_from(interval.length_ms().div_ceil(slot_ms)).unwrap_or(u16::MAX))
    }

    /// As [`Self::grid`], for a candidate in closed time. The proposer has stopped at the opening
    /// hours, so the closures are looked up here.
    pub(super) fn grid_in_closed_time(&self, rule: Rule) -> Verdict {
        let is_on_grid = self.candidate.placement.grid == Err(GridRefusal::Closed);
        match rule {
            Rule::Grid => require(self.slots().is_some(), || Refusal::OffGrid),
            Rule::OpeningHours => require(is_on_grid, || Refusal::OutsideOpeningHours),
            _ => require(!is_on_grid && !self.touches_closure(), || Refusal::Closed),
        }
    }

    fn touches_closure(&self) -> bool {
        let of_space = &self.context.space.details.closures;
        let of_zone = self.context.zone.closures.iter().flatten();
        let mut closures = of_space.iter().chain(of_zone);

        let local = self.candidate.placement.local;
        let days = local.days(self.interval()).take(MAX_DAYS_TOUCHED);
        let dates: Vec<_> = days.map(|(date, _)| date).collect();
        closures.any(|closure| dates.iter().any(|date| closure.covers(*date)))
    }
}
