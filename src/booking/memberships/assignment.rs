//! Assigned desks: only the owner can book one, except while the owner has released it.

use crate::{
    ids::UserId,
    instant::{Instant, Interval},
    spaces::layout::Desk,
};
use serde::{Deserialize, Serialize};

/// The most desks that are assigned to one user.
pub const MAX_ASSIGNED_DESKS: usize = 16;
/// The most separate releases of a desk that have not ended.
pub const MAX_RELEASES: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    pub owner: UserId,
    /// When others may book the desk, in order. No two overlap or touch.
    pub releases: Vec<Interval>,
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
    #[must_use]
    pub fn owner(&self) -> Option<UserId> {
        Some(self.assignment.as_ref()?.owner)
    }

    /// When its owner lets others book it.
    #[must_use]
    pub fn releases(&self) -> &[Interval] {
        self.assignment.as_ref().map_or(&[], |assignment| &assignment.releases)
    }

    /// Whether the desk is reserved for anyone other than `user` during any part of an interval.
    /// Time before `now` does not count.
    #[must_use]
    pub fn is_reserved_from(&self, now: Instant, user: Option<UserId>, interval: Interval) -> bool {
        let is_kept = |ahead| !self.releases().iter().any(|release| release.covers(ahead));
        self.owner().is_some_and(|owner| Some(owner) != user)
            && Interval::new(interval.starts().max(now), interval.ends()).is_ok_and(is_kept)
    }
}
