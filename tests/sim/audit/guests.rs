//! Audits guests: each is on their host's list and on no timetable, and has a timer for erasure.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Booking, BookingInfo, DEFAULT_GUEST_RETENTION_DAYS};
use mesto_booking::values::{BookingId, DAY_MS};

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
    pub(crate) fn check(&self, bookings: &BTreeMap<BookingId, Booking>) -> Result<(), String> {
        let active =
            bookings.values().filter(|it| it.is_guest() && !it.has_no_host() && it.is_active());
        let row = |it: &Booking| [it.user.number(), it.interval.ends().as_ms(), it.id.number()];
        if active.map(row).collect::<BTreeSet<_>>() != self.of_hosts {
            return Err("the hosts' lists are not what the bookings say".to_owned());
        }
        let mut timers = BTreeSet::new();
        for (id, info) in &self.infos {
            let booking = bookings.get(id).filter(|it| it.info.is_some());
            let booking = booking.ok_or(format!("{id} does not know of its text"))?;
            let Some(guest) = &info.guest else {
                continue;
            };
            let kept_ms = u64::from(DEFAULT_GUEST_RETENTION_DAYS) * DAY_MS;
            let over = booking.cancelled_at.unwrap_or(booking.interval.ends());
            if !booking.is_guest() || guest.timer_due > over.plus_ms(kept_ms) {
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
