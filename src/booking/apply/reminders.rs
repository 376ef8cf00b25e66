//! Reminders before bookings start, for users who want them.
//!
//! A timer is set the user's chosen time before a booking's start. When it fires, it appends a ledger event, which causes the email.
//! Timers are set when a desk is taken and removed when it is given up, and all of a user's timers are reset when the user chooses
//! another time. A timer may be left over, because the user had more upcoming bookings than one entry goes through. It does nothing,
//! since its booking does not start at the matching time.
//!
//! Nobody is reminded of the same start twice, whatever time they choose later and wherever the booking is moved. A timer of its own
//! kind, set at the start, marks the reminder as sent; once it fires, there is nothing left to remember.

use super::Applier;
use crate::{
    bookings::booking::Booking,
    ids::{BookingId, UserId},
    instant::MINUTE_MS,
    keys::{
        self,
        timer::{Timer, TimerKind},
    },
    ledger::EventKind,
};

/// The maximum number of upcoming bookings whose reminders are reset when their user chooses another time. Later bookings keep
/// the old time, and so get no reminder.
const MAX_RESET: usize = 500;

impl Applier<'_> {
    /// Sets the reminder of a booking, if there is time left and the user wants one.
    pub(super) fn schedule_reminder(&mut self, booking: &Booking) {
        let minutes =
            keys::PREFERENCES.get(self.store, booking.user).unwrap_or_default().reminder_minutes;
        if let Some(timer) = reminder(booking, minutes)
            && timer.due > self.now()
        {
            self.arm(timer);
        }
    }

    pub(super) fn cancel_reminder(&mut self, booking: &Booking) {
        let minutes =
            keys::PREFERENCES.get(self.store, booking.user).unwrap_or_default().reminder_minutes;
        if let Some(timer) = reminder(booking, minutes) {
            self.disarm(timer);
        }
    }

    /// Moves a user's reminders after the user has chosen another time.
    pub(super) fn reset_reminders(&mut self, user: UserId, before: Option<u16>, now: Option<u16>) {
        if before == now {
            return;
        }
        for id in self.upcoming(user, MAX_RESET) {
            let booking = keys::BOOKING.get(self.store, id);
            let booking = booking.expect("a timetable names bookings that exist");
            if let Some(timer) = reminder(&booking, before) {
                self.disarm(timer);
            }
            if let Some(timer) = reminder(&booking, now)
                && timer.due > self.now()
            {
                self.arm(timer);
            }
        }
    }

    /// Handles a reminder timer.
    pub(super) fn remind(&mut self, timer: Timer) {
        let booking = keys::BOOKING.get(self.store, BookingId::from_number(timer.id));
        let booking = booking.expect("a timer names a booking that exists");
        let minutes =
            keys::PREFERENCES.get(self.store, booking.user).unwrap_or_default().reminder_minutes;
        let is_meant = reminder(&booking, minutes) == Some(timer);
        let is_theirs = booking.cancelled_at.is_none()
            && booking.released_at.is_none()
            && booking.checked_in_at.is_none()
            && booking.hold.is_none()
            && !booking.is_pending();
        let done =
            Timer { due: booking.interval.starts(), kind: TimerKind::Reminded, id: timer.id };
        if !is_meant || !is_theirs || keys::timer::is_set(self.store, done) {
            return;
        }
        self.arm(done);
        let id = booking.id;
        let desk = booking.desk;
        let interval = booking.interval;
        self.record(booking.space, EventKind::ReminderDue { booking: id, desk, interval });
    }
}

/// When to remind of a booking.
fn reminder(booking: &Booking, minutes: Option<u16>) -> Option<Timer> {
    let before_ms = u64::from(minutes?) * MINUTE_MS;
    let due_ms = booking.interval.starts().as_ms().checked_sub(before_ms)?;
    Some(Timer {
        due: crate::instant::Instant::from_ms(due_ms),
        kind: TimerKind::Reminder,
        id: booking.id.number(),
    })
}
