//! Changes that wait for approval: reserving the approved place, and returning to it.
//!
//! See [`crate::model::meetings::approval`].

use crate::apply::Applier;
use crate::model::{Booking, EventKind, Taken};
use crate::store::keys;
use crate::store::keys::user_timetable::Stay;
use crate::values::{Added, BookingId, Instant, Interval, MINUTE_MS, Notice, UserId};

/// Nobody can check in while a change waits, so the return leaves at least this long for it.
const CHECK_IN_AFTER_RETURN_MS: u64 = 15 * MINUTE_MS;

/// The rows that reserve a booking's approved place, on the timetables of its desk and of its user.
fn reserved_rows(booking: &Booking, approved: &Booking) -> (Vec<Taken>, Vec<Stay>) {
    // A timetable refuses overlaps, so on one that has the new time, only the rest is reserved.
    let rest = |shares_timetable: bool| {
        let whole = [Some(approved.interval), None];
        let parts =
            if shares_timetable { approved.interval.without(booking.interval) } else { whole };
        parts.into_iter().flatten()
    };

    let taken = rest(booking.desk == approved.desk)
        .map(|interval| Taken { interval, booking: booking.id })
        .collect();
    if booking.occupant() == UserId::NOBODY {
        return (taken, Vec::new());
    }

    let stays = rest(booking.kind() == approved.kind()).map(|interval| Stay {
        interval,
        booking: booking.id,
        space: approved.space,
        zone: approved.zone,
        is_reserved: true,
    });
    (taken, stays.collect())
}

/// A guest is on none of the host's timetables, so the approved time that the host is charged for
/// has a record of its own.
fn key_for_host(approved: &Booking) -> Option<(UserId, (Instant, BookingId))> {
    (approved.is_guest() && approved.user != UserId::NOBODY)
        .then(|| (approved.user, (approved.interval.ends(), approved.id)))
}

impl Applier<'_> {
    pub(in crate::apply) fn reserve_approved_time(&mut self, booking: &Booking) {
        let Some(approved) = booking.as_approved() else {
            return;
        };

        let (taken, stays) = reserved_rows(booking, &approved);
        for row in taken {
            keys::desk_timetable::insert(self.store, approved.space, approved.desk, row);
        }
        for row in stays {
            keys::user_timetable::insert(self.store, booking.user, approved.kind(), row);
        }
        if let Some(key) = key_for_host(&approved) {
            keys::APPROVED_GUEST_TIME.put(self.store, key, &(approved.id, approved.interval));
        }
    }

    pub(in crate::apply) fn release_approved_time(&mut self, booking: &Booking) {
        let Some(approved) = booking.as_approved() else {
            return;
        };

        let (taken, stays) = reserved_rows(booking, &approved);
        for row in taken {
            keys::desk_timetable::remove(self.store, approved.space, approved.desk, row);
        }
        for row in stays {
            keys::user_timetable::remove(self.store, booking.user, approved.kind(), row);
        }
        if let Some(key) = key_for_host(&approved) {
            keys::APPROVED_GUEST_TIME.delete(self.store, key);
        }

        // The waitlist is offered the time at the end of the entry.
        self.promotion.freed.push((approved.space, approved.desk, approved.interval));
        self.promotion.given_up.insert((booking.user, approved.space, approved.interval));
    }

    /// Ends a booking's waiting change. `approved` is its [`Booking::as_approved`].
    pub(in crate::apply) fn return_to(
        &mut self,
        mut approved: Booking,
        reason: Option<Notice>,
    ) -> Booking {
        if approved.checked_in_at.is_none()
            && let Some(window) = approved.check_in
        {
            let soonest =
                self.now().plus_ms(CHECK_IN_AFTER_RETURN_MS).min(approved.interval.ends());
            approved.check_in = Interval::new(window.starts(), window.ends().max(soonest)).ok();
        }

        let waiting = self.stored_booking(approved.id);
        self.restore_answers(&waiting, &approved);
        if self.keeps_info(&approved) {
            let mut info = keys::booking_info::get(self.store, &approved);
            approved.info = Added(approved.info.or(reason.as_ref().map(drop)));
            info.reason = reason;
            keys::booking_info::put(self.store, &approved, &info);
        }

        self.commit(&mut approved);
        self.restore_approved_charges(&waiting, &approved);
        // Its desk or the opening hours may have been edited meanwhile.
        self.begin_recheck(approved.space);
        self.restore_weekdays(&waiting);
        approved
    }

    /// Gives a booking that returns to its desk the answers that it had there.
    pub(in crate::apply) fn restore_answers(&mut self, waiting: &Booking, approved: &Booking) {
        if waiting.desk != approved.desk {
            let mut info = keys::booking_info::get(self.store, waiting);
            info.answers = Added(info.former_answers.take());
            let answers = info.answers.as_deref().unwrap_or_default();
            info.approved_answers = info.approved_answers.take().filter(|stored| stored != answers);
            keys::booking_info::put(self.store, waiting, &info);
        }
    }

    /// Cancels a booking that is in the way of staff, unless it can return to an approved place
    /// that is not. Returns whether it was cancelled.
    pub(in crate::apply) fn clear_away(
        &mut self,
        id: BookingId,
        is_in_the_way: impl Fn(&Booking) -> bool,
    ) -> bool {
        let booking = self.stored_booking(id);
        // A booking with a waiting change can be found several times.
        if !booking.is_active() || (!is_in_the_way(&booking) && booking.approved_as.is_none()) {
            return false;
        }

        if let Some(approved) = booking.as_approved()
            && !is_in_the_way(&approved)
        {
            self.record(booking.space, EventKind::Declined { booking: id });
            self.return_to(approved, None);
            return false;
        }

        self.save_before_staff_cancel(&booking);
        self.cancel(booking);
        true
    }
}
