//! Keeps the indexes of a user's [history](crate::query::history) and groups.
//!
//! It also fills them after an upgrade.

use crate::apply::Applier;
use crate::model::{Booking, Group};
use crate::query::{self, StartCursor};
use crate::store::keys;
use crate::values::{Instant, UserId, gate};

/// How many bookings one step indexes.
const STEP_BOOKINGS: usize = 200;

impl Applier<'_> {
    /// Moves a booking in its user's history. `None` stands for a booking that did not exist, or
    /// has no user any more.
    pub(super) fn update_history(&mut self, old: Option<&Booking>, new: Option<&Booking>) {
        let old = old.and_then(history_key);
        let new = new.and_then(history_key);
        if old == new || !self.is_enabled(gate::INDEXES_HISTORY) {
            return;
        }

        if let Some(key) = old {
            keys::HISTORY.delete(self.store, key);
        }
        if let Some((user, cursor)) = new {
            keys::HISTORY.put(self.store, (user, cursor), &cursor);
        }
    }

    /// Lists a group under its organiser, unless it has ended.
    pub(in crate::apply) fn index_group(&mut self, group: &Group, ends: Instant) {
        if self.is_enabled(gate::INDEXES_HISTORY) && ends > self.now() {
            keys::GROUP_OF_ORGANISER.put(
                self.store,
                (group.organiser, (ends, group.id)),
                &group.id,
            );
        }
    }

    /// Separates a group from its organiser.
    pub(in crate::apply) fn forget_organiser(&mut self, group: &mut Group) {
        if self.is_enabled(gate::INDEXES_HISTORY)
            && let Some(interval) = query::group_interval(self.store, group)
        {
            let key = (group.organiser, (interval.ends(), group.id));
            keys::GROUP_OF_ORGANISER.delete(self.store, key);
        }

        group.organiser = UserId::NOBODY;
        keys::GROUP.save(self.store, group);
    }

    /// Indexes the next bookings. The last step has all spaces rechecked, because older formats
    /// marked no booking.
    pub(in crate::apply) fn index_some_history(&mut self) {
        if query::is_history_indexed(self.store) {
            return;
        }

        let done = keys::HISTORY_PROGRESS.get(self.store).flatten();
        let bookings = keys::BOOKING.list(self.store, done, STEP_BOOKINGS);
        for booking in &bookings {
            self.update_history(None, Some(booking));
            self.record_former_booking(booking);

            // A group is indexed once, with its first booking.
            if let Some(group) = booking.group.and_then(|id| keys::GROUP.get(self.store, id))
                && group.bookings().next() == Some(booking.id)
                && let Some(interval) = query::group_interval(self.store, &group)
            {
                self.index_group(&group, interval.ends());
            }
        }

        // A step that is not full was the last one.
        let reached = bookings.get(STEP_BOOKINGS - 1).map(|last| last.id);
        keys::HISTORY_PROGRESS.put(self.store, &reached);
        if reached.is_none() {
            for space in keys::SPACE.all(self.store) {
                self.begin_recheck(space.id);
            }
        }
    }
}

/// A booking's key in the history, which indexes only what is on none of its user's timetables.
fn history_key(booking: &Booking) -> Option<(UserId, StartCursor)> {
    let is_on_timetables = booking.is_active() && !booking.is_guest();
    if is_on_timetables || booking.is_anonymous() {
        return None;
    }
    Some((booking.user, (booking.interval.starts(), booking.id)))
}
