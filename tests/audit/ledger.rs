//! Audits the ledger: its hash chain is unbroken, and its records agree with the bookings.
//!
//! The audit replays the ledger from its beginning over plain maps, and the result must equal the
//! stored state. For imported bookings, the ledger has only their number. A booking that is checked
//! in can be ended only by a person.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Booking, ChainHash, Event, EventKind, LedgerHead, LedgerRecord};
use mesto_booking::values::{BookingId, DeskId};
use mesto_booking::{Actor, Instant, Interval};

/// The ledger's records in key order, and its stored head, which says where it ends.
#[derive(Default)]
pub(crate) struct Ledger {
    pub(crate) records: Vec<LedgerRecord>,
    pub(crate) head: LedgerHead,
}

#[derive(Default)]
struct Replayed {
    held: BTreeMap<BookingId, (DeskId, Interval)>,
    ever: BTreeSet<BookingId>,
    /// The bookings that are checked in at their current place.
    came: BTreeSet<BookingId>,
    /// The index of the last entry in which somebody used a device. Its events have no user either,
    /// but are no timer's.
    device_used_at: Option<u64>,
    /// The bookings that were released as no-shows, and not taken back.
    released: BTreeSet<BookingId>,
    /// The last entry in which a latecomer took a booking back, and the start of the rest.
    taken_back: Option<(u64, Instant)>,
    imported: usize,
    /// The bookings that were given up without having been booked. They must be imported ones, and
    /// an Undo can book them again.
    given_up_imports: BTreeSet<BookingId>,
}

impl Ledger {
    pub(crate) fn check(&self, bookings: &BTreeMap<BookingId, Booking>) -> Result<(), String> {
        self.check_chain()?;
        let told = self.follow()?;
        for (id, held) in &told.held {
            let booking = bookings.get(id).filter(|booking| booking.is_active());
            if booking.map(|booking| (booking.desk, booking.interval)) != Some(*held) {
                return Err(format!("the ledger has {id} where it is not"));
            }
        }
        let untold = |booking: &&Booking| !told.ever.contains(&booking.id);
        let is_imported =
            |booking: &&Booking| untold(booking) || told.given_up_imports.contains(&booking.id);
        let imported = bookings.values().filter(is_imported).count();
        if imported != told.imported {
            return Err(format!(
                "the ledger is silent about {imported} bookings, and tells of {} that were brought in",
                told.imported
            ));
        }
        let told_and_held =
            bookings.values().filter(|booking| booking.is_active() && !untold(booking));
        if told_and_held.count() != told.held.len() {
            return Err("the ledger gives up bookings that are held".to_owned());
        }
        Ok(())
    }

    fn check_chain(&self) -> Result<(), String> {
        let mut chain = ChainHash::START;
        let mut at = (0, 0);
        for LedgerRecord { event, chain: said } in &self.records {
            let place = (event.index, event.ordinal);
            chain = event.chained(chain);
            if chain != *said {
                return Err(format!("the ledger's chain is broken at {place:?}"));
            }
            let follows = place.0 > at.0 && place.1 == 0 || place == (at.0, at.1 + 1);
            if !follows {
                return Err(format!("in the ledger, {place:?} comes after {at:?}"));
            }
            at = place;
        }
        if (self.head.chain, self.head.records) != (chain, self.records.len() as u64) {
            return Err("the ledger does not end where its head says".to_owned());
        }
        Ok(())
    }

    fn follow(&self) -> Result<Replayed, String> {
        let mut told = Replayed::default();
        for record in &self.records {
            told.check_left_alone(&record.event)?;
            match record.event.kind {
                EventKind::Booked { booking, desk, interval } => {
                    let index = record.event.index;
                    told.ever.insert(booking);
                    if told.released.remove(&booking) {
                        told.taken_back = Some((index, interval.starts()));
                    }
                    if !told.was_missed(index, interval) {
                        told.held.insert(booking, (desk, interval));
                    }
                }
                EventKind::Moved { booking, to_desk, to, .. } if told.ever.contains(&booking) => {
                    told.held.insert(booking, (to_desk, to));
                }
                EventKind::Cancelled { booking, .. } => told.give_up(booking),
                EventKind::NoShow { booking, .. } => {
                    told.give_up(booking);
                    told.released.insert(booking);
                }
                EventKind::Imported { bookings } => told.imported += bookings as usize,
                _ => {}
            }
        }
        Ok(told)
    }
}

impl Replayed {
    fn give_up(&mut self, booking: BookingId) {
        self.held.remove(&booking);
        if !self.ever.contains(&booking) {
            self.given_up_imports.insert(booking);
        }
    }

    /// Whether a new booking is the time that a latecomer missed. That stays a no-show, so it must
    /// hold no desk.
    fn was_missed(&self, index: u64, interval: Interval) -> bool {
        self.taken_back
            .is_some_and(|(at, rest_starts)| at == index && interval.ends() <= rest_starts)
    }

    /// Checks that no timer ends a booking whose user has checked in.
    fn check_left_alone(&mut self, event: &Event) -> Result<(), String> {
        match event.kind {
            EventKind::CheckedIn { booking, .. } => {
                self.came.insert(booking);
            }
            EventKind::DeviceUsed { .. } => self.device_used_at = Some(event.index),
            EventKind::Cancelled { .. } if self.device_used_at == Some(event.index) => {}
            // A running booking keeps its check-in.
            EventKind::Moved { from, .. } if from.contains(event.at) => {}
            // A moved booking needs a new check-in.
            EventKind::Moved { booking, .. } | EventKind::Booked { booking, .. } => {
                self.came.remove(&booking);
            }
            EventKind::Cancelled { booking, .. } | EventKind::NoShow { booking, .. }
                if event.actor == Actor::System && self.came.contains(&booking) =>
            {
                return Err(format!(
                    "at {} the passing of time ended {booking}, to which somebody had come",
                    event.index
                ));
            }
            _ => {}
        }
        Ok(())
    }
}
