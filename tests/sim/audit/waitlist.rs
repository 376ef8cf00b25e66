//! Audits the waitlist.
//!
//! No entry is lost, promoted twice, promoted out of order, or left waiting for a free desk.
//!
//! The audit replays the ledger from its beginning over plain maps, tracking the entries that
//! joined, left and were served, and the holder of each desk at each record. It shares no code with
//! the state machine.
//!
//! - **Order.** When an entry is served, no earlier entry for that same desk could have had it:
//!   during the earlier entry's time, either the desk was taken or its user had another booking.
//!   Entries from before the last schedule change are exempt, because they may have been waiting to
//!   be matched to the new schedule.
//! - **Begun time is held**, never booked without a confirmation.
//! - **Nobody waits in vain.** Of those who wait now, none could have a desk that would do.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Booking, Desk, EventKind, LedgerRecord, Wait};
use mesto_booking::values::{BookingId, DeskId, HOUR_MS, UserId, WaitId};
use mesto_booking::{Instant, Interval};

use crate::any_state::stored::Waits;

/// The waitlist history, reconstructed from the ledger.
#[derive(Default)]
pub(crate) struct Promoted {
    waiting: BTreeMap<WaitId, Waiting>,
    held: BTreeMap<WaitId, BookingId>,
    places: BTreeMap<BookingId, (DeskId, Interval)>,
    /// The place that a booking has left, if the last record was its move.
    moved_from: Option<(DeskId, Interval)>,
    /// The entries that were served.
    pub(crate) served: BTreeSet<WaitId>,
    /// How many held desks went to the next.
    pub(crate) expired: usize,
}

struct Waiting {
    user: UserId,
    interval: Interval,
    desk: Option<DeskId>,
    /// The space has changed since, which may have closed this time. Nobody expects a place at a
    /// time that cannot be booked, and the ledger does not have the new hours.
    outdated: bool,
}

impl Waits {
    /// Compares the stored waitlist with the ledger.
    pub(crate) fn check(
        &self,
        records: &[LedgerRecord],
        bookings: &BTreeMap<BookingId, Booking>,
        now_ms: u64,
    ) -> Result<Promoted, String> {
        let mut told = Promoted::default();
        for record in records {
            told.take(record, bookings)?;
        }
        let stored: BTreeSet<WaitId> = self.waits.keys().copied().collect();
        let waiting: BTreeSet<WaitId> = told.waiting.keys().copied().collect();
        if stored != waiting || stored != self.of_spaces {
            return Err("those who wait are not those whom the ledger tells of".to_owned());
        }
        let of_users = self.waits.values().map(|wait| (wait.user, wait.id));
        if of_users.collect::<BTreeSet<_>>() != self.of_users {
            return Err("the lists of users are not the lists of spaces".to_owned());
        }
        for wait in self.waits.values() {
            check_held(wait, &told, bookings)?;
            if wait.placements.interval().ends().as_ms() <= now_ms {
                return Err(format!("{} waits for what is over", wait.id));
            }
            self.check_need(wait, bookings, Instant::from_ms(now_ms))?;
        }
        Ok(told)
    }

    /// Checks that an entry does not wait while a suitable desk is free, unless its user has
    /// another booking or it has yet to be matched to a new schedule.
    fn check_need(
        &self,
        wait: &Wait,
        bookings: &BTreeMap<BookingId, Booking>,
        now: Instant,
    ) -> Result<(), String> {
        let space = self.spaces.iter().find(|space| space.id == wait.space);
        let is_fresh = space.is_some_and(|space| {
            space.schedule_revision == wait.placements.space.schedule_revision
        });
        if wait.held.is_some() || !is_fresh {
            return Ok(());
        }

        // All slots are hours. A booking that was ended within the running one leaves the rest,
        // unless that was in its first second, which it keeps.
        let wanted = wait.placements.space.interval;
        let slot_starts =
            wanted.starts().plus_ms(now.ms_since(wanted.starts()) / HOUR_MS * HOUR_MS);
        let rest = Interval::new(slot_starts, wanted.ends()).expect("it is not over");
        let is_in_the_way = |booking: &&Booking| {
            let time = booking.interval;
            let has_left = time.ends() <= now && time.length_ms() > 1_000;
            booking.is_active() && time.overlaps(rest) && !has_left
        };
        let overlapping = || bookings.values().filter(is_in_the_way);
        if overlapping().any(|booking| booking.occupant() == wait.user) {
            return Ok(());
        }
        let would_do = |desk: &&Desk| {
            desk.hall == wait.wanted.hall
                && wait.wanted.desk.is_none_or(|only| only == desk.id)
                && wait.wanted.zone.is_none_or(|only| desk.zone == Some(only))
        };
        let is_free = |desk: &&Desk| overlapping().all(|booking| booking.desk != desk.id);
        match self.desks.iter().filter(would_do).find(is_free) {
            Some(desk) => Err(format!("{} waits though {} is free", wait.id, desk.id)),
            None => Ok(()),
        }
    }
}

fn check_held(
    wait: &Wait,
    told: &Promoted,
    bookings: &BTreeMap<BookingId, Booking>,
) -> Result<(), String> {
    let id = wait.id;
    if wait.held.map(|held| held.booking) != told.held.get(&id).copied() {
        return Err(format!("what is held for {id} is not what the ledger tells"));
    }
    let Some(held) = wait.held else { return Ok(()) };
    let booking = bookings.get(&held.booking).filter(|booking| booking.is_active());
    let hold = booking.and_then(|booking| booking.hold);
    if hold.is_some_and(|hold| hold.wait == id && hold.until == held.until) {
        Ok(())
    } else {
        Err(format!("nothing is held for {id}"))
    }
}

impl Promoted {
    fn take(
        &mut self,
        record: &LedgerRecord,
        bookings: &BTreeMap<BookingId, Booking>,
    ) -> Result<(), String> {
        let moved_from = self.moved_from.take();
        match &record.event.kind {
            EventKind::Booked { booking, desk, interval } => {
                self.places.insert(*booking, (*desk, *interval));
            }
            EventKind::Moved { booking, to_desk, to, .. } => {
                self.moved_from = self.places.insert(*booking, (*to_desk, *to));
            }
            EventKind::Cancelled { booking, .. } | EventKind::NoShow { booking, .. } => {
                self.places.remove(booking);
            }
            EventKind::SpaceChanged => {
                for waiting in self.waiting.values_mut() {
                    waiting.outdated = true;
                }
            }
            EventKind::WaitJoined { wait, user, interval, wanted } => {
                let waiting = Waiting {
                    user: *user,
                    interval: *interval,
                    desk: wanted.desk,
                    outdated: false,
                };
                self.waiting.insert(*wait, waiting);
            }
            EventKind::WaitLeft { wait, .. }
            | EventKind::WaitEnded { wait, .. }
            | EventKind::HoldConfirmed { wait, .. } => self.leaves(*wait)?,
            EventKind::HoldExpired { wait, .. } => {
                self.expired += 1;
                self.leaves(*wait)?;
            }
            EventKind::Promoted { wait, booking, .. } => {
                if self.places[booking].1.starts() <= record.event.at {
                    return Err(format!("{wait} got time that had begun, without a hold"));
                }
                self.serve(*wait, *booking, moved_from, bookings)?;
                self.leaves(*wait)?;
            }
            // After an outage it is held once more.
            EventKind::HeldFor { wait, booking, .. } if self.held.get(wait) != Some(booking) => {
                self.serve(*wait, *booking, moved_from, bookings)?;
                self.held.insert(*wait, *booking);
            }
            _ => {}
        }
        Ok(())
    }

    fn leaves(&mut self, wait: WaitId) -> Result<(), String> {
        self.held.remove(&wait);
        let known = self.waiting.remove(&wait);
        known.map(|_| ()).ok_or(format!("{wait} leaves a list that it is not on"))
    }

    fn serve(
        &mut self,
        wait: WaitId,
        booking: BookingId,
        moved_from: Option<(DeskId, Interval)>,
        bookings: &BTreeMap<BookingId, Booking>,
    ) -> Result<(), String> {
        if !self.served.insert(wait) {
            return Err(format!("{wait} was served twice"));
        }
        let (desk, interval) = self.places[&booking];
        let user_of = |id: &BookingId| bookings.get(id).map(|booking| booking.user);
        for (before, waiting) in self.waiting.range(..wait) {
            let competes = waiting.desk == Some(desk) && waiting.interval.overlaps(interval);
            if !competes || waiting.outdated || self.held.contains_key(before) {
                continue;
            }

            // The entry may have extended a booking that had this desk already.
            if moved_from.is_some_and(|(had, when)| had == desk && when.overlaps(waiting.interval))
            {
                continue;
            }

            let hinders = |(id, (taken, when)): (&BookingId, &(DeskId, Interval))| {
                let is_theirs = *taken == desk || user_of(id) == Some(waiting.user);
                *id != booking && is_theirs && when.overlaps(waiting.interval)
            };
            if !self.places.iter().any(hinders) {
                return Err(format!("{wait} was served, and {before} came before"));
            }
        }
        Ok(())
    }
}
