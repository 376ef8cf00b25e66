//! The personal text of bookings: titles, guests and reasons for cancelling.
//!
//! Key: `0x78`, user 8, booking 8. Value: [`BookingInfo`]. The user comes first, so that erasing an
//! account finds all of it. The longest texts are in `0xf1` to `0xf3` and `0xf8`, by booking.

use super::table::Table;
use crate::model::{Answer, Booking, BookingInfo};
use crate::store::{Store, StoreMut};
use crate::values::{Added, BookingId, Description, Email, Notice, UserId};

const TABLE: Table<(UserId, BookingId), BookingInfo> = Table::new(0x78);

// Each long text is a value of its own, because formats before 13 limit the size of a value.
const WAIVER_REASON: Table<BookingId, Option<Notice>> = Table::new(0xf1);
const DESCRIPTION: Table<BookingId, Option<Description>> = Table::new(0xf2);
const APPROVED_ANSWERS: Table<BookingId, Option<Vec<Answer>>> = Table::new(0xf3);
const FORMER_ANSWERS: Table<BookingId, Option<Vec<Answer>>> = Table::new(0xf8);

/// The invitations of an outside address that its [own list](super::OUTSIDER) has no room for, by
/// the hash of the address. From format 13.
const OLDER_INVITATION: Table<([u8; 32], Invitation), Invitation> = Table::new(0xa7);

/// A booking, and the number of one of its attendees.
type Invitation = (BookingId, u16);

/// A booking's text, which is empty if it has none. A booking that never had any costs no read.
pub(crate) fn get(store: &dyn Store, booking: &Booking) -> BookingInfo {
    if booking.info.is_none() {
        return BookingInfo::default();
    }

    let mut info = TABLE.get(store, (booking.user, booking.id)).unwrap_or_default();
    if info.has_more.is_some() {
        info.waiver_reason = WAIVER_REASON.get(store, booking.id).flatten();
        info.description = DESCRIPTION.get(store, booking.id).flatten();
        info.approved_answers = APPROVED_ANSWERS.get(store, booking.id).flatten();
        info.former_answers = FORMER_ANSWERS.get(store, booking.id).flatten();
    }
    info
}

/// Stores a booking's text; an empty one is removed.
pub(crate) fn put(store: &mut dyn StoreMut, booking: &Booking, info: &BookingInfo) {
    let id = booking.id;
    let key = (booking.user, booking.id);
    let has_more = info.waiver_reason.is_some()
        || info.description.is_some()
        || info.approved_answers.is_some()
        || info.former_answers.is_some();

    // If the stored record had long texts, those that are gone now must be deleted.
    if has_more || TABLE.get(store, key).is_some_and(|old| old.has_more.is_some()) {
        WAIVER_REASON.put_unless_default(store, id, &info.waiver_reason);
        DESCRIPTION.put_unless_default(store, id, &info.description);
        APPROVED_ANSWERS.put_unless_default(store, id, &info.approved_answers);
        FORMER_ANSWERS.put_unless_default(store, id, &info.former_answers);
    }

    let has_more = Added(has_more.then_some(()));
    TABLE.put_unless_default(store, key, &BookingInfo { has_more, ..info.clone() });
}

/// At most `limit` bookings of a user that have a text.
pub(crate) fn of_user(store: &dyn Store, user: UserId, limit: usize) -> Vec<BookingId> {
    let entries = TABLE.entries_of(store, user, None, limit);
    entries.into_iter().map(|(id, _)| id).collect()
}

/// At most `limit` texts of all users, starting after the key `after`. They lack the long texts, so
/// storing one again would lose those.
pub(crate) fn after(
    store: &dyn Store,
    after: Option<(UserId, BookingId)>,
    limit: usize,
) -> Vec<((UserId, BookingId), BookingInfo)> {
    TABLE.paired_entries(store, after, limit)
}

pub(crate) fn older_invitations(store: &dyn Store, address: &Email) -> Vec<Invitation> {
    OLDER_INVITATION.all_of(store, hash(address))
}

pub(crate) fn put_older_invitation(store: &mut dyn StoreMut, address: &Email, key: Invitation) {
    OLDER_INVITATION.put(store, (hash(address), key), &key);
}

pub(crate) fn delete_older_invitation(store: &mut dyn StoreMut, address: &Email, key: Invitation) {
    OLDER_INVITATION.delete(store, (hash(address), key));
}

/// An address has no fixed length, so it cannot be the first part of a key.
fn hash(address: &Email) -> [u8; 32] {
    blake3::derive_key("mesto 2026 address of an invitation", address.as_str().as_bytes())
}
