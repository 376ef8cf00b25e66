//! Audits the reminders in the ledger.
//!
//! A reminder comes once for each place that a booking has, at the time that its user chose. None
//! comes for a booking that is cancelled, only held, or checked in.
//!
//! Each user who wants reminders keeps one lead time for the whole run. Once the setting is
//! acknowledged, the user must be reminded of every later booking.
//! [`World::expect_timeliness`](crate::world::World) checks that the reminders are on time.

use std::collections::BTreeMap;

use mesto_booking::model::{Booking, Event, EventKind, LedgerRecord};
use mesto_booking::values::{BookingId, UserId};
use mesto_booking::{Instant, Interval};

use crate::clients::check_in::OPENS_MINUTES;

const MINUTE_MS: u64 = 60_000;

/// The users who want reminders.
#[derive(Default)]
pub(crate) struct Reminders {
    /// Each user's stored lead time, in minutes.
    pub(crate) minutes: BTreeMap<UserId, u16>,
    /// The log index by which each user's setting was in effect, according to the responses to
    /// clients.
    pub(crate) known: BTreeMap<UserId, u64>,
}

/// A booking where it is.
struct Stay {
    interval: Interval,
    /// Since when it could be reminded of, by index and by time.
    since: (u64, Instant),
    is_active: bool,
    is_over: bool,
    is_checked_in: bool,
}

impl Reminders {
    /// When to remind of a booking.
    pub(crate) fn due(&self, user: UserId, interval: Interval) -> Option<Instant> {
        let before_ms = u64::from(*self.minutes.get(&user)?) * MINUTE_MS;
        Some(interval.starts().minus_ms(before_ms))
    }

    /// Replays the ledger, and returns the number of reminders in it.
    pub(crate) fn check(
        &self,
        records: &[LedgerRecord],
        bookings: &BTreeMap<BookingId, Booking>,
        check_ins_stay_from: Option<u64>,
        now_ms: u64,
    ) -> Result<usize, String> {
        let user = |id: &BookingId| bookings.get(id).map(|booking| booking.user);
        let mut stays: BTreeMap<BookingId, Stay> = BTreeMap::new();
        let mut reminders = 0;
        for LedgerRecord { event, .. } in records {
            let Some(id) = event.kind.booking() else {
                continue;
            };
            let user = user(&id).ok_or(format!("{id} is told of and not there"))?;
            if let EventKind::ReminderDue { interval, .. } = event.kind {
                let stay = stays.get_mut(&id);
                let stay =
                    stay.filter(|it| it.interval == interval && !it.is_active && !it.is_over);
                let is_time = self.due(user, interval).is_some_and(|due| due <= event.at);
                let stay = stay.filter(|_| is_time).ok_or(format!(
                    "at {} somebody was reminded of {id}, of which they should not be",
                    event.index
                ))?;
                stay.is_over = true;
                reminders += 1;
                continue;
            }
            let before = stays.remove(&id);
            if let Some(stay) = &before {
                self.check_reminded(id, user, stay, event.at)?;
            }
            let keeps_check_ins = check_ins_stay_from.is_some_and(|from| from <= event.index);
            if let Some(stay) = follow(event, before, keeps_check_ins) {
                stays.insert(id, stay);
            }
        }
        for (id, stay) in &stays {
            let user = user(id).ok_or(format!("{id} is not there"))?;
            self.check_reminded(*id, user, stay, Instant::from_ms(now_ms))?;
        }
        Ok(reminders)
    }

    /// Nothing was due in this stay that did not come.
    fn check_reminded(
        &self,
        id: BookingId,
        user: UserId,
        stay: &Stay,
        until: Instant,
    ) -> Result<(), String> {
        let (index, since) = stay.since;
        let is_known = self.known.get(&user).is_some_and(|known| *known < index);
        let due = self.due(user, stay.interval).filter(|_| is_known);
        let is_missing = due.is_some_and(|due| since < due && due <= until);
        if is_missing && !stay.is_active && !stay.is_over {
            return Err(format!("{user} was never reminded of {id}"));
        }
        Ok(())
    }
}

/// Returns the stay that remains after an event on its booking.
fn follow(event: &Event, before: Option<Stay>, keeps_check_ins: bool) -> Option<Stay> {
    let since = (event.index, event.at);
    let was_held = before.as_ref().is_some_and(|stay| stay.is_active);
    let anew = |interval: Interval, is_active| Stay {
        interval,
        since,
        is_active,
        is_over: false,
        is_checked_in: false,
    };
    match event.kind {
        EventKind::Booked { interval, .. } => Some(anew(interval, false)),
        // From format 8, a check-in stays if the times overlap, or if the check-in for the new time
        // has opened.
        EventKind::Moved { from, to, .. } => {
            let has_opened = to.starts().ms_since(event.at) <= OPENS_MINUTES * MINUTE_MS;
            let stays = before.filter(|it| {
                keeps_check_ins && it.is_checked_in && (from.overlaps(to) || has_opened)
            });
            Some(stays.map_or(anew(to, was_held), |stay| Stay { interval: to, ..stay }))
        }
        EventKind::Cancelled { .. } | EventKind::NoShow { .. } => None,
        EventKind::HeldFor { .. } => before.map(|stay| anew(stay.interval, true)),
        EventKind::HoldConfirmed { .. } => {
            before.map(|stay| Stay { since, is_active: false, ..stay })
        }
        EventKind::CheckedIn { .. } => {
            before.map(|stay| Stay { is_over: true, is_checked_in: true, ..stay })
        }
        _ => before,
    }
}
