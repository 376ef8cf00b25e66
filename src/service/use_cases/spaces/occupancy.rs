//! Whether a desk is free, and until when.
//!
//! Floor plans, lists, Home, the front desk, displays and the page for the public all ask here.
//!
//! [`Occupancy`] reads the bookings and blocks of many desks at once, and [`DeskOccupancy`] answers
//! for one of them.

use std::collections::BTreeMap;

use mesto_booking::model::{Desk, MAX_BUFFER_MINUTES};
use mesto_booking::query::{Blocked, Taken};
use mesto_booking::values::{BookingId, DeskId, MINUTE_MS, SpaceId, UserId, gate};
use mesto_booking::{Instant, Interval, query};

use crate::shared::ReadView;

/// The bookings and blocks of some desks around a time.
pub(crate) struct Occupancy {
    pub(crate) taken: BTreeMap<DeskId, Vec<Taken>>,
    /// Only the blocks that are in force.
    pub(crate) blocked: BTreeMap<DeskId, Vec<Blocked>>,
    now: Instant,
    format: u32,
}

/// The bookings and blocks of one desk.
#[derive(Clone, Copy)]
pub(crate) struct DeskOccupancy<'a> {
    desk: &'a Desk,
    /// In order; these never overlap.
    pub(crate) bookings: &'a [Taken],
    blocks: &'a [Blocked],
    now: Instant,
    format: u32,
}

/// A reason why a desk is not free.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Obstacle {
    Block,
    Booking(BookingId),
    /// The time around a booking that must stay empty.
    Buffer,
    /// The desk is assigned to somebody else.
    Assignment,
}

impl Occupancy {
    /// Adds a space's blocks to bookings that the caller has read.
    pub(crate) fn with(
        view: &ReadView<'_>,
        space: SpaceId,
        taken: BTreeMap<DeskId, Vec<Taken>>,
    ) -> Self {
        Self::new(view, taken, query::blocked(view.store, space))
    }

    pub(crate) fn of_space(view: &ReadView<'_>, space: SpaceId, within: Interval) -> Self {
        Self::with(view, space, query::occupied(view.store, space, with_buffers(within)))
    }

    pub(crate) fn of_desk(view: &ReadView<'_>, desk: &Desk, within: Interval) -> Self {
        let taken = query::desk_occupied(view.store, desk, with_buffers(within));
        let blocked = query::desk_blocked(view.store, desk);
        Self::new(view, [(desk.id, taken)].into(), [(desk.id, blocked)].into())
    }

    fn new(
        view: &ReadView<'_>,
        taken: BTreeMap<DeskId, Vec<Taken>>,
        mut blocked: BTreeMap<DeskId, Vec<Blocked>>,
    ) -> Self {
        for timetable in blocked.values_mut() {
            timetable.retain(|block| block.is_in_force(view.now, view.format));
        }
        Self { taken, blocked, now: view.now, format: view.format }
    }

    pub(crate) fn at<'a>(&'a self, desk: &'a Desk) -> DeskOccupancy<'a> {
        DeskOccupancy {
            desk,
            bookings: self.taken.get(&desk.id).map_or(&[], Vec::as_slice),
            blocks: self.blocked.get(&desk.id).map_or(&[], Vec::as_slice),
            now: self.now,
            format: self.format,
        }
    }
}

/// Reads the bookings of some desks within a time, as one range of ids. Other desks in that range
/// may be included.
pub(super) fn taken_at(
    view: &ReadView<'_>,
    space: SpaceId,
    desks: impl Iterator<Item = DeskId> + Clone,
    within: Interval,
) -> BTreeMap<DeskId, Vec<Taken>> {
    match desks.clone().min().zip(desks.max()) {
        Some((first, last)) => query::occupied_among(view.store, space, &(first..=last), within),
        None => BTreeMap::new(),
    }
}

/// Widens an interval by the longest buffer, so that a read finds every booking whose buffer may
/// reach into it.
fn with_buffers(within: Interval) -> Interval {
    within.widened(u64::from(MAX_BUFFER_MINUTES) * MINUTE_MS)
}

impl DeskOccupancy<'_> {
    /// The first reason why `user`, or else a person without an account, cannot have the desk at
    /// this time.
    pub(crate) fn obstacle(
        &self,
        time: Interval,
        buffer_minutes: u16,
        user: Option<UserId>,
    ) -> Option<Obstacle> {
        if self.blocks.iter().any(|block| block.interval.overlaps(time)) {
            return Some(Obstacle::Block);
        }

        let time = self.rest_of(time, buffer_minutes);

        // Bookings are in order and never overlap, so a binary search finds the first that can be
        // in the way.
        let in_the_way = |buffer_minutes| {
            let around = time.widened(u64::from(buffer_minutes) * MINUTE_MS);
            let is_over = |taken: &Taken| taken.interval.ends() <= around.starts();
            let next = self.bookings.get(self.bookings.partition_point(is_over));
            next.filter(|taken| taken.hinders(time, buffer_minutes))
        };

        if let Some(taken) = in_the_way(0) {
            Some(Obstacle::Booking(taken.booking))
        } else if buffer_minutes > 0 && in_the_way(buffer_minutes).is_some() {
            Some(Obstacle::Buffer)
        } else {
            self.desk.is_reserved_from(self.now, user, time).then_some(Obstacle::Assignment)
        }
    }

    /// The part of a running slot that the bookings which have ended leave, if they leave any. The
    /// rules give that part to whoever books the slot.
    fn rest_of(&self, slot: Interval, buffer_minutes: u16) -> Interval {
        if !slot.contains(self.now) || !gate::ENDS_WITHIN_SLOTS.is_enabled(self.format) {
            return slot;
        }

        let ended = self.bookings.partition_point(|taken| taken.interval.ends() <= self.now);
        let Some(last) = self.bookings[..ended].last() else {
            return slot;
        };
        let free_at = last.interval.ends().plus_ms(u64::from(buffer_minutes) * MINUTE_MS);
        Interval::new(free_at.max(slot.starts()), slot.ends()).unwrap_or(slot)
    }

    /// As [`Self::obstacle`], for a moment and a person without an account, without buffers.
    pub(crate) fn obstacle_at(&self, at: Instant) -> Option<Obstacle> {
        self.obstacle(Interval::new(at, at.plus_ms(1)).ok()?, 0, None)
    }

    /// The end of the bookings that follow each other without a break from now on.
    pub(crate) fn taken_until(&self) -> Option<Instant> {
        let mut end = self.now;
        for taken in self.bookings {
            if taken.interval.contains(end) {
                end = taken.interval.ends();
            }
        }
        (end > self.now).then_some(end)
    }

    /// When the next booking or block begins, or the desk goes back to its owner.
    pub(crate) fn free_until(&self) -> Option<Instant> {
        let bookings = self.bookings.iter().map(|taken| taken.interval.starts());
        let blocks = self.blocks.iter().map(|block| block.interval.starts());
        let releases = self.desk.releases().iter().map(|release| release.ends());
        bookings.chain(blocks).chain(releases).filter(|at| *at > self.now).min()
    }
}
