//! Erasing an account's address where it stands as a guest's, a requester's or a visitor's.
//!
//! Those are not indexed by address, so they are searched: the first step with the erasure, and the
//! rest by a timer. Only a verified address is searched for, or anybody could register an address
//! to remove its owner's visits.

use crate::apply::Applier;
use crate::model::{AddressSearch, Booking, EventKind, Guest, User};
use crate::rules::statements::matching;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::ids::index_of;
use crate::values::{BookingId, Email, UserId, gate};

/// How many bookings' texts, and how many visitors, one step looks at.
const STEP_RECORDS: usize = 1_000;
const STEP_PAUSE_MS: u64 = 200;
/// Stands for a guest whose booking stays.
const ERASED_NAME: &str = "–";

impl Applier<'_> {
    pub(super) fn begin_address_erasure(&mut self, user: &User) {
        if let Some(address) = &user.email
            && user.email_verified_at.is_some()
            && self.is_enabled(gate::ERASES_ADDRESSES_EVERYWHERE)
        {
            let search = AddressSearch {
                address_hash: hash(address),
                index: self.stamp.index,
                booking: None,
                visitor: None,
            };
            self.search_for_address(user.id, search);
        }
    }

    /// Handles the timer of an erasure that has more steps: of the search, or of the account's own
    /// records.
    pub(in crate::apply) fn continue_address_erasure(&mut self, user: UserId) {
        if let Some(search) = keys::ADDRESS_SEARCH.get(self.store, user) {
            keys::ADDRESS_SEARCH.delete(self.store, user);
            self.search_for_address(user, search);
        }
        if self.is_enabled(gate::FINISHES_LONG_WORK) {
            self.continue_erasure(user);
        }
    }

    pub(super) fn schedule_erasure_step(&mut self, user: UserId) {
        let due = self.now().plus_ms(STEP_PAUSE_MS);
        self.arm(Timer { due, kind: TimerKind::EraseAddress, id: user.number() });
    }

    /// Takes one step of a search, and sets a timer if there may be more to look at.
    fn search_for_address(&mut self, user: UserId, mut search: AddressSearch) {
        // A guest or visitor who was entered after the erasure stays.
        let AddressSearch { address_hash, index, .. } = search;
        let is_match = |person: &Guest, id: u64| {
            index_of(id) <= index && person.email.as_ref().map(hash) == Some(address_hash)
        };

        let infos = keys::booking_info::after(self.store, search.booking, STEP_RECORDS);
        let visitors = keys::VISITOR.list(self.store, search.visitor, STEP_RECORDS);
        let has_more = infos.len().max(visitors.len()) == STEP_RECORDS;

        for ((host, booking), info) in infos {
            if self.is_entry_full() {
                break;
            }
            search.booking = Some((host, booking));
            if let Some(guest) = &info.guest
                && is_match(&guest.person, booking.number())
            {
                self.erase_guest(booking);
            }
        }
        for visitor in visitors {
            if self.is_entry_full() {
                break;
            }
            search.visitor = Some(visitor.id);
            if is_match(&visitor.person, visitor.id.number()) {
                self.erase_visitor(&visitor);
                self.record(visitor.space, EventKind::VisitorRemoved { visitor: visitor.id });
            }
        }

        if has_more || self.is_entry_full() {
            keys::ADDRESS_SEARCH.put(self.store, user, &search);
            self.schedule_erasure_step(user);
        }
    }

    /// Keeps an outside customer with an erased address from being suggested, and from booking on.
    fn stop_knowing_customer(&mut self, booking: &Booking, erased: &Guest) {
        let customer = self.customer_of(booking).filter(|_| self.is_enabled(gate::KNOWS_CUSTOMERS));
        let Some(id) = customer else {
            return;
        };

        if matching::present(self.store, id).is_some_and(|known| known.email == erased.email) {
            self.retire_customer(id);
        }
        if let Some(series) = booking.series {
            self.erase_series_of_customer(series);
        }
    }

    /// Erases the guest of a booking.
    fn erase_guest(&mut self, id: BookingId) {
        let booking = self.stored_booking(id);
        let mut info = keys::booking_info::get(self.store, &booking);
        if let Some(guest) = &info.guest {
            self.stop_knowing_customer(&booking, &guest.person);
        }

        if info.request_token.is_some() {
            // A requester wrote all of the text. Their upcoming booking is cancelled, as the
            // account's own are.
            self.erase_booking_info(&booking);
            if booking.is_active() && booking.interval.starts() > self.now() {
                self.cancel(booking);
                return;
            }
        } else if let Some(guest) = &mut info.guest {
            // The host's text stays until the guest's own timer.
            let name = ERASED_NAME.parse().expect("it is a name");
            guest.person = Guest { name, email: None };
            guest.emailed = false;
            keys::booking_info::put(self.store, &booking, &info);
            self.forget_customer_of(&booking);
        }

        self.commit_version(booking);
    }
}

fn hash(address: &Email) -> [u8; 32] {
    blake3::derive_key("mesto 2026 erased address", address.as_str().as_bytes())
}
