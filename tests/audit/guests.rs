//! Audits guests: each is on their host's list and on no timetable, and has a timer for erasure.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::Instant;
use mesto_booking::model::{AccountEvent, Booking, BookingInfo, EventKind, LedgerRecord};
use mesto_booking::values::{BookingId, DAY_MS};

use super::stored::Stored;

pub(crate) const BOOKING_INFO: u8 = 0x78;
pub(crate) const GUEST_OF_HOST: u8 = 0x79;
/// The kind of the timers, as their keys say.
pub(crate) const GUEST_EXPIRES: u8 = 16;

#[derive(Default)]
pub(crate) struct Guests {
    pub(crate) infos: BTreeMap<BookingId, BookingInfo>,
    /// Host, end and booking.
    pub(crate) of_hosts: BTreeSet<[u64; 3]>,
    /// Due time and booking.
    pub(crate) timers: BTreeSet<[u64; 2]>,
}

impl Guests {
    pub(crate) fn check(&self, stored: &Stored, now: Instant) -> Result<(), String> {
        let bookings = &stored.bookings;
        let active =
            bookings.values().filter(|it| it.is_guest() && !it.has_no_host() && it.is_active());
        let row = |it: &Booking| [it.user.number(), it.interval.ends().as_ms(), it.id.number()];
        if active.map(row).collect::<BTreeSet<_>>() != self.of_hosts {
            return Err("the hosts' lists are not what the bookings say".to_owned());
        }

        // A shorter time of retention reaches the guests within a day, as the manual says.
        let is_new_setting = |record: &&LedgerRecord| {
            matches!(record.event.kind, EventKind::Identity(AccountEvent::SettingsChanged { .. }))
        };
        let changed = stored.ledger.records.iter().rfind(is_new_setting);
        let reached_at = changed.map_or(Instant::EPOCH, |record| record.event.at.plus_ms(DAY_MS));
        // After an outage, a booking that has just changed is erased by the next entry.
        let reached_at = reached_at.max(now.plus_ms(1));
        let kept_ms = u64::from(stored.settings.guest_retention_days()) * DAY_MS;

        let mut timers = BTreeSet::new();
        for (id, info) in &self.infos {
            let booking = bookings.get(id).filter(|it| it.info.is_some());
            let booking = booking.ok_or(format!("{id} does not know of its text"))?;
            let Some(guest) = &info.guest else {
                continue;
            };
            let over = booking.cancelled_at.unwrap_or(booking.interval.ends());
            if !booking.is_guest() || guest.timer_due > over.plus_ms(kept_ms).max(reached_at) {
                return Err(format!("the guest of {id} is kept for too long"));
            }
            timers.insert([guest.timer_due.as_ms(), id.number()]);
        }
        if timers != self.timers {
            return Err("the timers are not what the guests ask for".to_owned());
        }
        Ok(())
    }
}
