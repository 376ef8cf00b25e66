//! Audits timers and check-ins: a no-show holds no desk, and nobody else loses one.
//!
//! Everything that is due by the stamp of an entry is done in that entry. Work that an entry leaves
//! to the next one, such as retrying the waitlist after a team's allowance has changed, has a timer
//! that is due at once.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Booking, EARLY_ENTRY_MS, EventKind, LedgerHead, LedgerRecord, Wait};
use mesto_booking::values::{BookingId, WaitId};
use mesto_booking::{Actor, Instant};

use super::reminders::Reminders;
use super::retention::ANONYMIZE;
use crate::any_state::guests::GUEST_EXPIRES;
use crate::any_state::images::IMAGE_EXPIRES;
use crate::any_state::stored::Timers;
use crate::any_state::{charges, meetings, notices};

/// The kinds of timers, as their keys say.
const NO_SHOW: u8 = 1;
const HOLD_EXPIRES: u8 = 2;
const WAIT_ENDS: u8 = 3;
const PENDING_WORK: u8 = 4;
const REMINDER: u8 = 5;
const REMINDED: u8 = 6;
const SWEEP_REPLIES: u8 = 32;
const FORMER_TERMS_EXPIRE: u8 = 57;
const REQUEST_EXPIRES: u8 = 48;

impl Timers {
    /// There is a timer for each booking to which somebody must come yet, for each that is held,
    /// pending or to be reminded of, for each start to come that somebody was reminded of, for each
    /// who waits, and for each record of pending work, and no other; none is overdue.
    pub(crate) fn check(
        &self,
        bookings: &BTreeMap<BookingId, Booking>,
        waits: &BTreeMap<WaitId, Wait>,
        reminders: &Reminders,
        pending_work: &[u64],
        (head, records): (&LedgerHead, &[LedgerRecord]),
        now_ms: u64,
    ) -> Result<(), String> {
        let mut wanted =
            BTreeSet::from_iter(pending_work.iter().map(|id| (now_ms, PENDING_WORK, *id)));
        let mut device_used_at = None;
        let mut came_at_device = BTreeSet::new();
        let mut carried_over = BTreeSet::new();
        let mut present = BTreeSet::new();
        let mut released = BTreeSet::new();
        let mut came_late = BTreeSet::new();
        for LedgerRecord { event, .. } in records {
            match event.kind {
                EventKind::DeviceUsed { .. } => device_used_at = Some(event.index),
                EventKind::CheckedIn { booking, .. } if device_used_at == Some(event.index) => {
                    came_at_device.insert(booking);
                }
                EventKind::NoShow { booking, .. } => {
                    released.insert(booking);
                }
                EventKind::CheckedIn { booking, .. } if released.remove(&booking) => {
                    came_late.insert(booking);
                }
                _ => {}
            }
            if let EventKind::CheckedIn { booking, .. } = event.kind
                && let Some(booking) = bookings.get(&booking)
            {
                // Only a person who has checked in before is checked in by a timer.
                let has_come_before = !present.insert(booking.user) || booking.is_anonymous();
                if event.actor == Actor::System && has_come_before {
                    carried_over.insert(booking.id);
                }
            }
            if let EventKind::ReminderDue { booking, interval, .. } = event.kind
                && interval.starts().as_ms() > now_ms
            {
                wanted.insert((interval.starts().as_ms(), REMINDED, booking.number()));
            }
        }
        for booking in bookings.values() {
            let is_carried_over = carried_over.contains(&booking.id);
            if came_late.contains(&booking.id) && booking.check_in.is_none() {
                check_latecomer(booking)?;
            } else {
                check_booking(booking, came_at_device.contains(&booking.id), is_carried_over)?;
            }
            if booking.is_pending() {
                // A change that waits expires at the earlier of its two starts.
                let approved = booking.approved_as.iter().map(|it| it.interval.starts());
                let starts_ms = approved.fold(booking.interval.starts(), Ord::min).as_ms();
                wanted.insert((starts_ms, REQUEST_EXPIRES, booking.id.number()));
            }
            let is_awaited = booking.is_active() && booking.checked_in_at.is_none();
            if let Some(window) = booking.check_in.filter(|_| is_awaited) {
                wanted.insert((window.ends().as_ms(), NO_SHOW, booking.id.number()));
            }
            let due = reminders.due(booking.user, booking.interval);
            let due = due.map(Instant::as_ms).filter(|due_ms| *due_ms > now_ms);
            if let Some(due_ms) = due.filter(|_| booking.is_active()) {
                wanted.insert((due_ms, REMINDER, booking.id.number()));
            }
        }
        for wait in waits.values() {
            // Once that timer has passed, a held entry has only the timer of its hold.
            let due_ms = wait.retry_at.unwrap_or(wait.placements.space.interval.starts()).as_ms();
            if wait.held.is_none() || due_ms > now_ms {
                wanted.insert((due_ms, WAIT_ENDS, wait.id.number()));
            }
            let held = wait.held.map(|held| held.until.as_ms());
            wanted.extend(held.map(|until_ms| (until_ms, HOLD_EXPIRES, wait.id.number())));
        }
        // These have audits of their own, or belong to no record.
        let others = [GUEST_EXPIRES, IMAGE_EXPIRES, ANONYMIZE, SWEEP_REPLIES, FORMER_TERMS_EXPIRE];
        let of_features =
            [&charges::TIMERS[..], &charges::EXPIRIES, &meetings::TIMERS, &notices::TIMERS];
        let others = [&others[..], &of_features.concat()].concat();
        wanted.extend(self.0.iter().filter(|(_, kind, _)| others.contains(kind)));
        if wanted != self.0 {
            let missing = Vec::from_iter(wanted.difference(&self.0));
            let extra = Vec::from_iter(self.0.difference(&wanted));
            return Err(format!(
                "at {now_ms}, the timers (due, kind, id) {missing:?} are missing and {extra:?} belong to nothing"
            ));
        }
        let first = self.0.first().map(|(due, ..)| *due);
        if head.next_due.map(Instant::as_ms) != first {
            return Err("the head does not know which timer is due first".to_owned());
        }
        match self.overdue(now_ms) {
            Some((due, kind)) => {
                Err(format!("at {now_ms} a timer of kind {kind} that was due at {due} waits"))
            }
            None => Ok(()),
        }
    }

    /// The due time and kind of the first timer that should have fired by now.
    pub(crate) fn overdue(&self, now_ms: u64) -> Option<(u64, u8)> {
        // Pending work and the index of staff are done in steps, each of which is due at once.
        let is_step =
            |due, kind| due == now_ms && [PENDING_WORK, meetings::INDEX_STAFF].contains(&kind);
        let &(due, kind, _) = self.0.iter().find(|(due, kind, _)| !is_step(*due, *kind))?;
        (due <= now_ms).then_some((due, kind))
    }
}

/// A latecomer's booking goes on from the running slot, whose check-in has closed already.
fn check_latecomer(booking: &Booking) -> Result<(), String> {
    let is_present = booking.checked_in_at.is_some_and(|came| booking.interval.contains(came));
    if !is_present || booking.released_at.is_some() {
        return Err(format!("the latecomer to {} is not checked in to it", booking.id));
    }
    Ok(())
}

fn check_booking(
    booking: &Booking,
    came_at_device: bool,
    is_carried_over: bool,
) -> Result<(), String> {
    let id = booking.id;
    let came = booking.checked_in_at;
    let released = booking.released_at;
    // The front desk records a guest's arrival whatever the window says.
    if booking.is_guest() && came.is_some() && released.is_none() {
        return Ok(());
    }
    let Some(window) = booking.check_in else {
        // A user who books by the code of a desk is checked in, whether that is asked or not.
        let is_walk_in = |came: &Instant| *came == booking.created_at;
        // So is one who comes to a display or door, from shortly before the start.
        let entry = booking.interval.starts().minus_ms(EARLY_ENTRY_MS)..booking.interval.ends();
        let is_let_in = |came: &Instant| came_at_device && entry.contains(came);
        return match came.filter(|came| !is_walk_in(came) && !is_let_in(came)).or(released) {
            Some(_) => Err(format!("nobody asked that somebody comes to {id}")),
            None => Ok(()),
        };
    };
    let is_in_time = |came| window.contains(came) || (is_carried_over && came >= window.ends());
    if came.is_some_and(|came| !is_in_time(came)) {
        return Err(format!("somebody checked in to {id} at a wrong time"));
    }
    if released.is_some_and(|released| released < window.ends()) {
        return Err(format!("{id} was released before its time"));
    }
    if released.is_some() && (came.is_some() || booking.cancelled_at.is_some()) {
        return Err(format!("{id} was released though nobody was awaited"));
    }
    Ok(())
}
