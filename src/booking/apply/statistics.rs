//! Updating the [statistics](crate::model::statistics).
//!
//! For a change of time zone, see [`crate::model::spaces::recount`].

use super::Applier;
use crate::model::{
    Actor, Booking, Counts, MAX_STEP_BOOKINGS, Outcome, RecountProgress, RecountStep, Refusal,
    Space,
};
use crate::rules::spaces;
use crate::store::keys;
use crate::values::{BookingId, DeskId, Month, SpaceId, gate};

impl Applier<'_> {
    /// Counts a booking that is new.
    pub(super) fn count(&mut self, booking: &Booking) {
        let counts = Counts::of(booking);
        keys::desk_month::change(self.store, place(booking), |month| month.add(&counts));
    }

    /// Counts a booking as it is now instead of as it was.
    pub(super) fn recount(&mut self, old: &Booking, new: &Booking) {
        // The old desk's counts lose this booking, but a removal must still know that it was
        // booked.
        let is_forgotten = old.desk != new.desk || new.is_void.is_some();
        if is_forgotten && self.is_enabled(gate::REMEMBERS_FORMER_DESKS) {
            keys::FORMER_DESK.insert(self.store, (old.space, old.desk));
        }

        let less = Counts::of(old);
        let more = Counts::of(new);
        if less == more && place(old) == place(new) {
            return;
        }

        if place(old) == place(new) {
            keys::desk_month::change(self.store, place(old), |month| {
                month.take(&less);
                month.add(&more);
            });
        } else {
            keys::desk_month::change(self.store, place(old), |month| month.take(&less));
            keys::desk_month::change(self.store, place(new), |month| month.add(&more));
        }
    }

    /// Notes that the bookings of a space with a new time zone must be counted again, if it has
    /// any.
    pub(super) fn begin_recount(&mut self, space: &Space) {
        if self.is_enabled(gate::RECOUNTS_AFTER_TIME_ZONE_CHANGE)
            && keys::desk_scan::months(self.store, space.id, None).next().is_some()
        {
            let progress = RecountProgress {
                space: space.id,
                revision: space.schedule_revision,
                done: BookingId::from_number(0),
            };
            keys::pending_work::put_recount(self.store, &progress);
        }
    }

    /// Gives some bookings their local starts in the new time zone, and stores how far the recount
    /// has come.
    pub(super) fn take_recount_step(&mut self, step: &RecountStep) -> Result<Outcome, Refusal> {
        if self.actor != Actor::System {
            return Err(Refusal::Forbidden);
        }
        if step.starts.len() > MAX_STEP_BOOKINGS {
            return Err(Refusal::BadCommand);
        }

        // The step is out of date if another step or a new time zone has come in between.
        let space = step.from.space;
        if keys::pending_work::recount(self.store, space) != Some(step.from) {
            return Ok(Outcome::Done);
        }

        for (id, starts, local) in step.starts.iter().copied() {
            if self.is_enabled(gate::REMEMBERS_APPROVALS) {
                self.commit_approved_start(id, (space, starts), local);
            }

            // A booking that has moved since was placed by the new time zone.
            if let Some(old) = keys::BOOKING.get(self.store, id)
                && !spaces::keeps_date(&old, self.view())
                && (old.space, old.charged().starts()) == (space, starts)
            {
                self.commit_local_start(&old, local);
                self.follow_time_zone(&old, local);
            }
        }

        match step.reached {
            Some(done) => {
                keys::pending_work::put_recount(self.store, &RecountProgress { done, ..step.from });
            }
            None => keys::pending_work::delete_recount(self.store, space),
        }
        Ok(Outcome::Done)
    }
}

/// Returns the space, month and desk under which a booking is counted.
fn place(booking: &Booking) -> (SpaceId, Month, DeskId) {
    (booking.space, Month::of(booking.local.date), booking.desk)
}
