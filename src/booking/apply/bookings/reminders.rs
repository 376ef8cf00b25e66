//! Reminders before bookings start, for users who want them.
//!
//! A timer is set the user's chosen time before a booking's start. When it fires, it appends a
//! ledger event, which causes the email. Timers are set when a desk is taken and removed when it is
//! given up, and all of a user's timers are reset when the user chooses another time. A timer may
//! be left over from a format before 13, which resets only so many. It does nothing, since its
//! booking does not start at the matching time.
//!
//! Nobody is reminded of the same start twice, whatever time they choose later and wherever the
//! booking is moved. A timer of its own kind, set at the start, marks the reminder as sent; once it
//! fires, there is nothing left to remember.

use crate::apply::Applier;
use crate::model::{Booking, EventKind};
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{BookingId, Instant, Limit, MINUTE_MS, UserId};

/// The maximum number of upcoming bookings whose reminders are reset when their user chooses
/// another time. It causes no event.
const MAX_RESET: Limit = Limit::removed(500);

impl Applier<'_> {
    /// Sets the reminder of a booking, if there is time left and the user wants one.
    pub(in crate::apply) fn schedule_reminder(&mut self, booking: &Booking) {
        let minutes = self.reminder_minutes(booking.user);
        if let Some(timer) = reminder(booking, minutes)
            && timer.due > self.now()
        {
            self.arm(timer);
        }
    }

    pub(in crate::apply) fn cancel_reminder(&mut self, booking: &Booking) {
        let minutes = self.reminder_minutes(booking.user);
        if let Some(timer) = reminder(booking, minutes) {
            self.disarm(timer);
        }
    }

    /// How long before a start a user wants to be reminded, if at all.
    fn reminder_minutes(&self, user: UserId) -> Option<u16> {
        keys::PREFERENCES.get(self.store, user).unwrap_or_default().reminder_minutes
    }

    /// Moves a user's reminders after the user has chosen another time.
    pub(in crate::apply) fn reset_reminders(
        &mut self,
        user: UserId,
        old_minutes: Option<u16>,
        new_minutes: Option<u16>,
    ) {
        if old_minutes == new_minutes {
            return;
        }

        for id in self.upcoming(user, MAX_RESET.at(self.stamp.format)) {
            let booking =
                keys::BOOKING.get(self.store, id).expect("a timetable names bookings that exist");
            if let Some(timer) = reminder(&booking, old_minutes) {
                self.disarm(timer);
            }
            if let Some(timer) = reminder(&booking, new_minutes)
                && timer.due > self.now()
            {
                self.arm(timer);
            }
        }
    }

    /// Handles a reminder timer.
    pub(in crate::apply) fn remind(&mut self, timer: Timer) {
        let booking = keys::BOOKING
            .get(self.store, BookingId::from_number(timer.id))
            .expect("a timer names a booking that exists");

        let is_current = reminder(&booking, self.reminder_minutes(booking.user)) == Some(timer);
        let is_expected = booking.cancelled_at.is_none()
            && booking.released_at.is_none()
            && booking.checked_in_at.is_none()
            && booking.hold.is_none()
            && !booking.is_pending();
        let sent_mark =
            Timer { due: booking.interval.starts(), kind: TimerKind::Reminded, id: timer.id };
        if !is_current || !is_expected || keys::timer::is_set(self.store, sent_mark) {
            return;
        }

        self.arm(sent_mark);
        let Booking { id, desk, interval, .. } = booking;
        self.record(booking.space, EventKind::ReminderDue { booking: id, desk, interval });
    }
}

/// The timer that reminds of a booking so many minutes before its start.
fn reminder(booking: &Booking, minutes: Option<u16>) -> Option<Timer> {
    let before_ms = u64::from(minutes?) * MINUTE_MS;
    let due_ms = booking.interval.starts().as_ms().checked_sub(before_ms)?;
    Some(Timer {
        due: Instant::from_ms(due_ms),
        kind: TimerKind::Reminder,
        id: booking.id.number(),
    })
}
