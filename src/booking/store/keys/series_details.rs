//! The texts of a series' parts, and its attendees: the details that later dates are booked with.
//!
//! Attendees are indexed by account or by address, so that erasing an account finds them.

use super::table::Table;
use crate::model::{Answer, PartText, SeriesAttendee};
use crate::store::lookups::account_of;
use crate::store::{Store, StoreMut};
use crate::values::{Description, Email, SeriesId, Title, UserId};

// A description is a value of its own, because formats before 13 limit the size of a value.
const TEXT: Table<(SeriesId, u16), (Option<Title>, Vec<Answer>)> = Table::new(0x36);
const DESCRIPTION: Table<(SeriesId, u16), Option<Description>> = Table::new(0x37);
const ATTENDEE: Table<(SeriesId, u16), SeriesAttendee> = Table::new(0x38);
const OF_ACCOUNT: Table<(UserId, AttendeeKey), AttendeeKey> = Table::new(0x39);
const OF_ADDRESS: Table<([u8; 32], AttendeeKey), AttendeeKey> = Table::new(0x3a);

/// The key of one attendee of one series.
pub(crate) type AttendeeKey = (SeriesId, u16);

pub(crate) fn text(store: &dyn Store, series: SeriesId, part: u16) -> PartText {
    let (title, answers) = TEXT.get(store, (series, part)).unwrap_or_default();
    PartText { title, answers, description: DESCRIPTION.get(store, (series, part)).flatten() }
}

/// Stores the texts of a part; empty ones are removed.
pub(crate) fn put_text(store: &mut dyn StoreMut, series: SeriesId, part: u16, text: PartText) {
    TEXT.put_unless_default(store, (series, part), &(text.title, text.answers));
    DESCRIPTION.put_unless_default(store, (series, part), &text.description);
}

pub(crate) fn delete_texts(store: &mut dyn StoreMut, series: SeriesId) {
    TEXT.delete_all_of(store, series);
    DESCRIPTION.delete_all_of(store, series);
}

/// The attendees of a series, removed ones too, in order of number.
pub(crate) fn attendees(store: &dyn Store, series: SeriesId) -> Vec<SeriesAttendee> {
    let stored = ATTENDEE.all_of(store, series);
    stored.into_iter().map(|listed| with_account(store, listed)).collect()
}

pub(crate) fn attendee(store: &dyn Store, key: AttendeeKey) -> Option<SeriesAttendee> {
    Some(with_account(store, ATTENDEE.get(store, key)?))
}

/// An attendee with the account that has their address now, unless one is stored.
fn with_account(store: &dyn Store, mut listed: SeriesAttendee) -> SeriesAttendee {
    if listed.attendee.user.is_none() {
        listed.attendee.user = account_of(store, &listed.attendee.person).map(|user| user.id);
    }
    listed
}

/// Stores an attendee. An account that only claims their address is not stored with them, so the
/// invitation stays with the address if the account leaves it.
pub(crate) fn put_attendee(store: &mut dyn StoreMut, series: SeriesId, listed: &SeriesAttendee) {
    let key = (series, listed.attendee.number);
    let old = ATTENDEE.get(store, key);

    let mut new = listed.clone();
    let account = new.attendee.user.and_then(|id| super::USER.get(store, id));
    let is_certain = new.attendee.person.is_picked.is_some()
        || old.as_ref().is_some_and(|old| old.attendee.user == new.attendee.user)
        || account.is_some_and(|account| account.email_verified_at.is_some());
    if !is_certain {
        new.attendee.user = None;
    }
    if old.as_ref() == Some(&new) {
        return;
    }

    delete_attendee(store, key);
    if let Some(user) = new.attendee.user {
        OF_ACCOUNT.put(store, (user, key), &key);
    } else if let Some(address) = &new.attendee.person.email {
        OF_ADDRESS.put(store, (hash(address), key), &key);
    }
    ATTENDEE.put(store, key, &new);
}

pub(crate) fn delete_attendee(store: &mut dyn StoreMut, key: AttendeeKey) {
    let Some(SeriesAttendee { attendee, .. }) = ATTENDEE.get(store, key) else {
        return;
    };

    if let Some(user) = attendee.user {
        OF_ACCOUNT.delete(store, (user, key));
    } else if let Some(address) = &attendee.person.email {
        OF_ADDRESS.delete(store, (hash(address), key));
    }
    ATTENDEE.delete(store, key);
}

/// At most `limit` attendees that are stored with this account.
pub(crate) fn of_account(store: &dyn Store, user: UserId, limit: usize) -> Vec<AttendeeKey> {
    OF_ACCOUNT.list_of(store, user, None, limit)
}

/// At most `limit` attendees with this address and no account, in series newer than `after`.
pub(crate) fn of_address(
    store: &dyn Store,
    address: &Email,
    after: Option<SeriesId>,
    limit: usize,
) -> Vec<AttendeeKey> {
    OF_ADDRESS.list_of(store, hash(address), after.map(|series| (series, u16::MAX)), limit)
}

/// An address has no fixed length, so it cannot be the first part of a key.
fn hash(address: &Email) -> [u8; 32] {
    blake3::derive_key("mesto 2026 address in a series", address.as_str().as_bytes())
}
