//! The audits that every stored state must pass, whatever was asked of it.
//!
//! They read records from the bytes alone, and check them by naive rules. The timetables and
//! indexes by which the domain decides are what is audited. The laws and the simulator both include
//! this module; `tests/sim/audit.rs` adds the audits that know the simulator's clients.

mod amounts;
mod blocks;
pub(crate) mod charges;
pub(crate) mod groups;
pub(crate) mod guests;
pub(crate) mod history;
pub(crate) mod images;
pub(crate) mod ledger;
pub(crate) mod meetings;
pub(crate) mod notices;
mod removal;
mod statistics;
pub(crate) mod stored;
mod timetables;
mod wait_details;

use mesto_booking::model::Booking;
use mesto_booking::{MemoryStore, Stamp};

use self::stored::Stored;

impl Stored {
    /// The audits that hold after every entry.
    pub(crate) fn check(&self, stamp: Stamp) -> Result<(), String> {
        let active: Vec<&Booking> = self.active().collect();
        self.check_overlaps()?;
        self.check_timetables()?;
        self.blocks.check(&active, stamp.now)?;
        self.guests.check(self, stamp.now)?;
        self.groups_and_series.check(&self.bookings, stamp.now)?;
        self.wait_details.check(self)?;
        self.ledger.check(&self.bookings)?;
        self.charges.check(&self.users)?;
        notices::check(self)?;
        removal::check(&self.waits, self.bookings.values())?;
        statistics::check(&self.counts, self.bookings.values())
    }

    /// The audits that hold whenever a command can be decided, because no timer is due.
    pub(crate) fn check_at_rest(&self, store: &MemoryStore, stamp: Stamp) -> Result<(), String> {
        self.images.check(&self.timers)?;
        self.meetings.check(self, stamp.now.as_ms())?;
        self.charges.check_timers(&self.users, &self.waits.desks, &self.timers.0, stamp.now)?;
        history::check(store, &self.bookings, stamp.now)?;
        amounts::check(store, &self.bookings, stamp)
    }
}
