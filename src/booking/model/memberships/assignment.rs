//! Assigned desks: only the owner can book one, except while the owner has released it.

use super::timeline::{Period, PeriodChange, Span, Status};
use crate::model::{Desk, Payer};
use crate::values::{Added, Change, Code, Instant, Interval, Limit, LocalDate, TeamId, UserId};
use serde::{Deserialize, Serialize};

/// The most desks that are assigned to one user.
pub const MAX_ASSIGNED_DESKS: usize = 16;
/// The most separate releases of a desk that have not ended.
pub const MAX_RELEASES: Limit = Limit::raised(64, 400);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    pub owner: UserId,
    /// When others may book the desk, in order. No two overlap or touch.
    pub releases: Vec<Interval>,
}

/// An administrator's change of a desk. A `None` or `Keep` leaves its part unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeskChange {
    /// The date in the desk's space.
    pub today: LocalDate,
    pub assignment: Option<PeriodChange<UserId>>,
    pub active: Option<bool>,
    pub code: Change<Code>,
    /// In place of `assignment`, for a team.
    pub rental: Added<13, PeriodChange<TeamId>>,
}

impl Assignment {
    /// Adds a release, and merges it with those that it overlaps or touches.
    pub(crate) fn release(&mut self, interval: Interval) {
        let mut starts = interval.starts();
        let mut ends = interval.ends();
        self.releases.retain(|other| {
            let is_apart = !other.overlaps(interval.widened(1));
            if !is_apart {
                starts = starts.min(other.starts());
                ends = ends.max(other.ends());
            }
            is_apart
        });

        self.releases.extend(Interval::new(starts, ends));
        self.releases.sort_unstable();
    }

    /// Cuts an interval out of the releases.
    pub(crate) fn take_back(&mut self, interval: Interval) {
        let rest = |old: &Interval| {
            let before = Interval::new(old.starts(), old.ends().min(interval.starts()));
            let after = Interval::new(old.starts().max(interval.ends()), old.ends());
            before.into_iter().chain(after)
        };
        self.releases = self.releases.iter().flat_map(rest).collect();
    }

    /// Drops the releases that have ended.
    pub fn drop_ended(&mut self, now: Instant) {
        self.releases.retain(|release| release.ends() > now);
    }
}

impl Desk {
    /// The user to whom the desk is assigned.
    pub fn owner(&self) -> Option<UserId> {
        Some(self.assignment.as_ref()?.owner)
    }

    /// Whether it is assigned to a user on a date that has not passed.
    pub fn is_assigned_to(&self, user: UserId, date: LocalDate) -> bool {
        match self.owners.as_deref() {
            Some(owners) => owners.on(date) == Status::Has(user),
            None => self.owner() == Some(user),
        }
    }

    /// Its present and later owners in order, with their dates as far as staff have entered any.
    pub fn assignments(&self) -> Vec<(UserId, Period)> {
        let Some(owners) = self.owners.as_deref() else {
            return Vec::from_iter(self.owner().map(|owner| (owner, Period::default())));
        };

        // The first span only tells who had the desk before its present status.
        let has_former = owners.spans().next().and_then(|span| span.status.id()) != self.owner();
        let spans = owners.spans().skip(has_former.into());
        spans.filter_map(|span| Some((span.status.id()?, span.period()))).collect()
    }

    /// As [`Self::assignments`], with the teams that rent it.
    pub fn holders(&self, now: Instant) -> Vec<(Payer, Period)> {
        let owners = self.assignments().into_iter();
        let mut all: Vec<_> = owners.map(|(user, period)| (Payer::Member(user), period)).collect();
        for span in self.rentals().filter(|span| !span.is_over(now)) {
            all.extend(span.status.id().map(|team| (Payer::Team(team), span.period())));
        }
        all.sort_by_key(|(_, period)| period.from);
        all
    }

    /// The periods in which a team rents it, past ones too.
    pub fn rentals(&self) -> impl Iterator<Item = Span<TeamId>> {
        let spans = self.tenants.iter().flat_map(|tenants| tenants.spans());
        spans.filter(|span| span.status.id().is_some())
    }

    /// When its owner lets others book it.
    pub fn releases(&self) -> &[Interval] {
        self.assignment.as_ref().map_or(&[], |assignment| &assignment.releases)
    }

    /// Whether the desk is reserved for anyone other than `user` during any part of an interval.
    /// Time before `now` does not count. An office is reserved from everybody, unless it is
    /// [seen by](crate::rules::memberships::offices::as_seen_by) a member of its team.
    pub fn is_reserved_from(&self, now: Instant, user: Option<UserId>, interval: Interval) -> bool {
        let is_rented = self.rentals().any(|Span { start, end, .. }| {
            let starts = start.map_or(now, |day| day.at).max(interval.starts()).max(now);
            starts < end.map_or(Instant::MAX, |day| day.at).min(interval.ends())
        });
        if is_rented {
            return true;
        }

        let is_kept_by = |owner: UserId, starts: Instant, ends: Instant| {
            let starts = starts.max(interval.starts()).max(now);
            let Ok(part) = Interval::new(starts, ends.min(interval.ends())) else {
                return false;
            };
            let is_released = self.owner() == Some(owner)
                && self.releases().iter().any(|release| release.covers(part));
            Some(owner) != user && !is_released
        };

        let Some(owners) = self.owners.as_deref() else {
            return self.owner().is_some_and(|owner| is_kept_by(owner, now, Instant::MAX));
        };
        owners.spans().any(|Span { status, start, end }| {
            let starts = start.map_or(now, |day| day.at);
            let ends = end.map_or(Instant::MAX, |day| day.at);
            status.id().is_some_and(|owner| is_kept_by(owner, starts, ends))
        })
    }
}
