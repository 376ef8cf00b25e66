//! Audits anonymous bookings: none loses its user too early, and a finished pass misses no old one.

use std::collections::BTreeMap;

use mesto_booking::Actor;
use mesto_booking::model::{Booking, EventKind, LedgerRecord};
use mesto_booking::values::{BookingId, DAY_MS, UserId};

use crate::any_state::groups::GroupsAndSeries;
use crate::any_state::stored::Timers;
use crate::clients::retention::DAYS;

/// The kind of the timer, as its key says.
pub(super) const ANONYMIZE: u8 = 17;
/// The pause between two steps of a pass. A finished pass pauses for a day.
const STEP_PAUSE_MS: u64 = 1_000;

/// No anonymous booking is younger than any setting allowed. A group or a series names its user
/// until its last booking does not.
pub(super) fn check(
    bookings: &BTreeMap<BookingId, Booking>,
    stored: &GroupsAndSeries,
    records: &[LedgerRecord],
    now_ms: u64,
) -> Result<(), String> {
    for booking in bookings.values().filter(|booking| booking.is_anonymous()) {
        // The system books for the guests of displays and public requests, who never had a host.
        let is_by_system = |LedgerRecord { event, .. }: &LedgerRecord| {
            event.actor == Actor::System
                && matches!(event.kind, EventKind::Booked { booking: id, .. } if id == booking.id)
        };
        // Nor had the outside customers, for whom alone the clients override rules.
        let is_of_customer = !booking.overrides().is_empty();
        let had_user =
            !(booking.is_guest() && (is_of_customer || records.iter().any(is_by_system)));
        if had_user && booking.interval.ends().as_ms() + DAYS.start() * DAY_MS > now_ms {
            return Err(format!("{} is anonymous too early", booking.id));
        }
    }
    let groups = stored
        .groups
        .values()
        .map(|it| (it.id.to_string(), it.organiser, it.bookings().collect::<Vec<_>>()));
    let series = stored
        .series
        .values()
        .filter(|series| !series.goes_on())
        .map(|it| (it.id.to_string(), it.user, it.bookings().collect()));
    for (name, user, ids) in groups.chain(series) {
        let is_anonymous = |id| bookings.get(id).is_some_and(Booking::is_anonymous);
        if (user == UserId::NOBODY) != ids.iter().all(is_anonymous) {
            return Err(format!("{name} and its bookings disagree about being anonymous"));
        }
    }
    Ok(())
}

/// While the setting is on, a pass has a timer, and the last finished pass has made all that it
/// could anonymous.
pub(super) fn check_pass(
    bookings: &BTreeMap<BookingId, Booking>,
    timers: &Timers,
    days: Option<u16>,
    now_ms: u64,
) -> Result<(), String> {
    let Some(days) = days else { return Ok(()) };
    let timer = timers.0.iter().find(|(_, kind, _)| *kind == ANONYMIZE);
    let (due_ms, ..) = timer.ok_or("no timer will make bookings anonymous")?;
    if *due_ms <= now_ms + STEP_PAUSE_MS {
        return Ok(());
    }
    let cutoff_ms = due_ms - (1 + u64::from(days)) * DAY_MS;
    let is_old = |it: &&Booking| it.created_at.max(it.interval.ends()).as_ms() <= cutoff_ms;
    match bookings.values().filter(is_old).find(|it| !it.is_anonymous()) {
        Some(booking) => Err(format!("{} still names its user after {days} days", booking.id)),
        None => Ok(()),
    }
}
