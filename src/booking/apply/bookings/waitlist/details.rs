//! The attendees of waitlist entries: which rooms hold them, inviting them, and erasing them.
//!
//! Nobody is told of an entry, nor of a hold. The attendees stay with the entry until it has a firm
//! booking, and are invited then.

use crate::apply::Applier;
use crate::model::{Actor, Booking, Desk, Person, Refusal, Wait};
use crate::rules::bookings::judge::guests::Party;
use crate::store::keys::wait_details::AttendeeKey;
use crate::store::{Store, View, keys};
use crate::values::{Email, Limit, UserId, WaitId, gate};

/// The most entries from which one log entry erases an attendee.
const MAX_ERASED: usize = 400;
/// The most entries from which an address without an account is erased. It causes no event.
const MAX_ERASED_BY_ADDRESS: Limit = Limit::removed(400);

/// The invitations of an entry that has got its booking.
#[must_use = "send them once the booking is stored"]
pub(in crate::apply) struct DueInvitations {
    author: Actor,
    people: Vec<Person>,
}

impl DueInvitations {
    /// Reads them, which must happen before the entry is deleted.
    pub(in crate::apply) fn of(store: &dyn Store, wait: &Wait) -> Self {
        let text = keys::wait_details::text(store, wait);
        Self {
            author: text.map_or(Actor::System, |text| text.author),
            people: keys::wait_details::attendees(store, wait),
        }
    }

    pub(in crate::apply) fn count(&self) -> usize {
        self.people.len()
    }
}

impl Applier<'_> {
    /// The people whom an entry's desk must hold.
    pub(in crate::apply) fn party_of(&self, store: &dyn Store, wait: &Wait) -> Party {
        let people = keys::wait_details::attendees(store, wait);
        Party::of(View { store, ..self.view() }, wait.user, &people)
    }

    /// Invites an entry's attendees in the name of its author, so that the same limits on emails
    /// apply as to a booking of theirs.
    ///
    /// Call it after the booking's own records, since its user's email depends on those being
    /// adjacent.
    pub(in crate::apply) fn send_invitations(&mut self, booking: &Booking, due: DueInvitations) {
        let caller = std::mem::replace(&mut self.actor, due.author);
        self.invite(booking, due.people);
        self.actor = caller;
    }

    /// Takes an account off the entries that list it, as far as one log entry may. Returns whether
    /// more are left.
    pub(in crate::apply) fn erase_from_waits(&mut self, user: UserId) -> bool {
        if !self.is_enabled(gate::KEEPS_DETAILS_OF_WAITS) {
            return false;
        }

        let listed = keys::wait_details::with_account(self.store, user, MAX_ERASED + 1);
        for key in listed.iter().take(MAX_ERASED) {
            self.erase_wait_attendee(*key);
        }
        listed.len() > MAX_ERASED
    }

    /// Takes an address off the entries that list it as an outsider's, and are newer than `after`.
    pub(in crate::apply) fn erase_address_from_waits(
        &mut self,
        address: &Email,
        after: Option<WaitId>,
    ) {
        if !self.is_enabled(gate::KEEPS_DETAILS_OF_WAITS) {
            return;
        }

        let limit = MAX_ERASED_BY_ADDRESS.at(self.stamp.format);
        let listed = keys::wait_details::with_address(self.store, address, after, limit);
        if listed.len() <= MAX_ERASED {
            return listed.into_iter().for_each(|key| self.erase_wait_attendee(key));
        }

        // A retry that is put off takes an id, so many entries share one pass over all lists.
        for key in listed {
            keys::wait_details::delete_attendee(self.store, key);
        }
        self.retry_waits_later(None);
    }

    fn erase_wait_attendee(&mut self, key: AttendeeKey) {
        keys::wait_details::delete_attendee(self.store, key);
        // A smaller room may do now.
        self.promotion.resolved.push(key.0);
    }
}

/// Keeps the desks that hold a party.
///
/// # Errors
/// None does. The refusal is that of the largest.
pub(in crate::apply) fn keep_desks_for(party: Party, desks: &mut Vec<Desk>) -> Result<(), Refusal> {
    let holds_party = |desk: &Desk| party.check(desk).is_ok();
    if !desks.iter().any(holds_party)
        && let Some(largest) = desks.iter().max_by_key(|desk| desk.capacity.get())
    {
        return party.check(largest);
    }

    desks.retain(holds_party);
    Ok(())
}
