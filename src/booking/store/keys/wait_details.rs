//! The title, description and attendees of waitlist entries.
//!
//! They are stored apart from the entry, because stored replies and lists hold the whole entry.
//! Each attendee is a value of their own. They are indexed by account or by address, so that
//! erasing an account finds them.

use super::table::Table;
use crate::model::{Actor, Person, Wait, WaitDetails};
use crate::store::lookups::account_of;
use crate::store::{Store, StoreMut};
use crate::values::{Description, Email, Title, UserId, WaitId};
use serde::{Deserialize, Serialize};

const TEXT: Table<WaitId, WaitText> = Table::new(0x31);
const ATTENDEE: Table<(WaitId, u16), WaitAttendee> = Table::new(0x32);
// The value of each index is the attendee's number.
const OF_ACCOUNT: Table<(UserId, WaitId), u16> = Table::new(0x33);
const OF_ADDRESS: Table<([u8; 32], WaitId), u16> = Table::new(0x34);

#[derive(Serialize, Deserialize)]
pub(crate) struct WaitText {
    /// The caller who made the entry.
    pub(crate) author: Actor,
    pub(crate) title: Option<Title>,
    pub(crate) description: Option<Description>,
}

#[derive(Serialize, Deserialize)]
struct WaitAttendee {
    person: Person,
    /// The account that had the address when the entry was made.
    user: Option<UserId>,
}

/// The key of one attendee of one entry.
pub(crate) type AttendeeKey = (WaitId, u16);

/// Stores the details of a new entry.
pub(crate) fn put(store: &mut dyn StoreMut, id: WaitId, author: Actor, details: WaitDetails) {
    let WaitDetails { title, description, attendees } = details;
    TEXT.put(store, id, &WaitText { author, title, description });

    for (number, person) in (0..).zip(attendees) {
        let user = account_of(store, &person).map(|account| account.id);
        if let Some(user) = user {
            OF_ACCOUNT.put(store, (user, id), &number);
        } else if let Some(address) = &person.email {
            OF_ADDRESS.put(store, (hash(address), id), &number);
        }
        ATTENDEE.put(store, (id, number), &WaitAttendee { person, user });
    }
}

/// An entry's texts. An entry without details costs no read.
pub(crate) fn text(store: &dyn Store, wait: &Wait) -> Option<WaitText> {
    wait.has_details.and_then(|()| TEXT.get(store, wait.id))
}

/// The people whom an entry's booking is to invite. An entry without details costs no read.
pub(crate) fn attendees(store: &dyn Store, wait: &Wait) -> Vec<Person> {
    if wait.has_details.is_none() {
        return Vec::new();
    }

    let mut people = Vec::<Person>::new();
    for WaitAttendee { mut person, user } in ATTENDEE.all_of(store, wait.id) {
        // A picked member is meant whatever their address is by now, and that may be listed too.
        if person.is_picked.is_some()
            && let Some(account) = user.and_then(|id| super::USER.get(store, id))
        {
            person.email = account.email;
        }

        let is_erased = person.is_picked.is_some() && person.email.is_none();
        if !is_erased && !people.iter().any(|listed| listed.is(&person)) {
            people.push(person);
        }
    }
    people
}

pub(crate) fn delete(store: &mut dyn StoreMut, wait: &Wait) {
    if wait.has_details.is_none() {
        return;
    }

    TEXT.delete(store, wait.id);
    for attendee in ATTENDEE.all_of(store, wait.id) {
        unindex(store, wait.id, &attendee);
    }
    ATTENDEE.delete_all_of(store, wait.id);
}

pub(crate) fn delete_attendee(store: &mut dyn StoreMut, key: AttendeeKey) {
    let attendee = ATTENDEE.get(store, key).expect("an index names attendees that exist");
    unindex(store, key.0, &attendee);
    ATTENDEE.delete(store, key);
}

/// At most `limit` attendees with this account.
pub(crate) fn with_account(store: &dyn Store, user: UserId, limit: usize) -> Vec<AttendeeKey> {
    OF_ACCOUNT.entries_of(store, user, None, limit)
}

/// At most `limit` attendees with this address and no account, in entries newer than `after`.
pub(crate) fn with_address(
    store: &dyn Store,
    address: &Email,
    after: Option<WaitId>,
    limit: usize,
) -> Vec<AttendeeKey> {
    OF_ADDRESS.entries_of(store, hash(address), after, limit)
}

fn unindex(store: &mut dyn StoreMut, id: WaitId, attendee: &WaitAttendee) {
    if let Some(user) = attendee.user {
        OF_ACCOUNT.delete(store, (user, id));
    } else if let Some(address) = &attendee.person.email {
        OF_ADDRESS.delete(store, (hash(address), id));
    }
}

/// An address has no fixed length, so it cannot be the first part of a key.
fn hash(address: &Email) -> [u8; 32] {
    blake3::derive_key("mesto 2026 address on a waitlist entry", address.as_str().as_bytes())
}
