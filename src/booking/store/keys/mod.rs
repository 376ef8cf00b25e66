//! The state's keys.
//!
//! [`tables`] declares the plain kinds of record; each of the others has a file with its byte
//! layout.
//!
//! Every key starts with one byte for its kind. Numbers are big-endian, so that bytes sort as
//! numbers do; the only variable part (an address, a slug) comes last. Every value goes through
//! [`codec`](crate::values::codec), except [timetables](crate::model::bookings::timetable), chunks
//! of images, and the empty values of indexes.
//!
//! | byte | record | layout of the key |
//! |---|---|---|
//! | `0x05` | [`session_by_token`] | lineage of the token's hash 16 |
//! | `0x16` | [`zone_rules`] | space 8, zone 8 |
//! | `0x22` | [`desk_timetable`] | space 8, UTC day 4, desk 8 |
//! | `0x23` | [`user_timetable`] | user 8, UTC day 4 |
//! | `0x74`, `0x75` | [`user_timetable`] of rooms, of parking | user 8, UTC day 4 |
//! | `0x25` | [`block_timetable`] | space 8, desk 8 |
//! | `0x26` | [`block_by_end`] | space 8, end 8, block 8 |
//! | `0x2d` | [`wait_of_space`] | space 8, wait 8 |
//! | `0x2f` | [`pending_work`] | kind 1, id 8 |
//! | `0x30` | [`ledger`] | index 8, ordinal 2 |
//! | `0x31`, `0x32` | [`wait_details`] | wait 8, and for an attendee their number 2 |
//! | `0x33`, `0x34` | [`wait_details`] by attendee | user 8 or hash of the address 32, wait 8 |
//! | `0x36` to `0x38` | [`series_details`] | series 8, number of a part or an attendee 2 |
//! | `0x39`, `0x3a` | [`series_details`] by attendee | user 8 or hash of the address 32, series 8, number 2 |
//! | `0x40` | [`stored_reply`] | kind of key 1, generation 4, key 16 |
//! | `0x51` | [`desk_month`] | space 8, month 4, desk 8 |
//! | `0x54` | [`notice`] | index 8 |
//! | `0x60` | [`timer`] | due 8, kind 1, id 8 |
//! | `0x70` | [`acme`] | part 1 |
//! | `0x78` | [`booking_info`] | user 8, booking 8 |
//! | `0x79` | [`guest_of_host`] | host 8, end 8, booking 8 |
//! | `0x7a` | [`guest_emails`] | host 8 |
//! | `0x7b` | [`anonymization`] | |
//! | `0x8f` | [`image_chunk`] | image 8, offset 8 |
//! | `0x94` | [`user_by_identity`] | hash of the issuer 32, subject |
//! | `0x95` | [`identity_of_user`] | user 8, hash of the issuer 32 |
//! | `0x96` | [`passwords_off`] | |
//! | `0x97` | [`cluster_config`] | nothing, or secret 1 |
//! | `0xa7` | [`booking_info`] of older invitations | hash of the address 32, booking 8, number 2 |
//! | `0xa9` | [`invite_room`] | |

pub(crate) mod acme;
pub(crate) mod anonymization;
pub(crate) mod block_by_end;
pub(crate) mod block_timetable;
pub(crate) mod booking_info;
pub(crate) mod cluster_config;
pub(crate) mod desk_month;
pub(crate) mod desk_scan;
pub(crate) mod desk_timetable;
pub(crate) mod guest_emails;
pub(crate) mod guest_of_host;
pub(crate) mod identity_of_user;
pub(crate) mod image_chunk;
pub(crate) mod invite_room;
pub(crate) mod ledger;
pub(crate) mod notice;
pub(crate) mod passwords_off;
pub(crate) mod pending_work;
pub(crate) mod series_details;
pub(crate) mod session_by_token;
pub(crate) mod settings;
pub(crate) mod space;
pub(crate) mod stored_reply;
mod table;
mod tables;
pub(crate) mod timer;
pub(crate) mod user_by_email;
pub(crate) mod user_by_identity;
pub(crate) mod user_timetable;
pub(crate) mod wait_details;
pub(crate) mod wait_of_space;
pub(crate) mod zone_rules;

pub(crate) use table::{KeyPart, Table};
pub(crate) use tables::*;

use crate::model::{Booking, Desk, Timetable, TimetableRow};
use crate::store::{Store, StoreMut};
use crate::values::{SpaceId, UserId, codec};
use serde::Serialize;
use serde::de::DeserializeOwned;
use smallvec::SmallVec;

/// The mark of all layout keys: spaces, halls, desks, rules, blocks and prices. They change seldom,
/// so one mark serves all spaces.
pub(crate) const LAYOUT_MARK: &[u8] = &[SPACE.kind];

/// The change mark of a key, if it has one. A cache uses marks to learn that the data behind a
/// result has changed. A space's desk timetables have one mark per day.
pub fn mark(key: &[u8]) -> Option<&[u8]> {
    let kind = *key.first()?;
    if kind == desk_timetable::KIND {
        return key.get(..desk_timetable::DAY_PREFIX_BYTES);
    }

    // The kinds of spaces, halls, desks and zone rules have consecutive bytes.
    let is_layout = (SPACE.kind..=zone_rules::TABLE.kind).contains(&kind)
        || kind == block_timetable::TABLE.kind;
    let is_price = [PRICE.kind, INVOICING.kind, PRICING.kind, RATE_CHANGE.kind].contains(&kind);
    (is_layout || is_price).then_some(LAYOUT_MARK)
}

/// The space that a stored pair belongs to, if it belongs to one.
pub(crate) fn space_of(key: &[u8], value: &[u8]) -> Option<SpaceId> {
    const START_WITH_SPACE: [u8; 9] = [
        SPACE.kind,
        SPACE_MESSAGES.kind,
        HALL.kind,
        DESK_OF_SPACE.kind,
        zone_rules::TABLE.kind,
        desk_timetable::KIND,
        BLOCK.kind,
        block_timetable::TABLE.kind,
        desk_month::KIND,
    ];

    match *key.first()? {
        kind if kind == SPACE_BY_SLUG.kind || kind == HALL_BY_ID.kind => Some(read(key, value)),
        kind if kind == DESK.kind => Some(read::<Desk>(key, value).space),
        kind if kind == BOOKING.kind => Some(read::<Booking>(key, value).space),
        kind if START_WITH_SPACE.contains(&kind) => Some(SpaceId::from_number(number_at(key, 1))),
        _ => None,
    }
}

/// The booking's user, if a stored pair is a booking.
pub(crate) fn user_of_booking(key: &[u8], value: &[u8]) -> Option<UserId> {
    let is_booking = key.first() == Some(&BOOKING.kind);
    is_booking.then(|| read::<Booking>(key, value).user)
}

/// Keys up to this length are built on the stack. That includes all keys that a booking reads or
/// writes.
const INLINE_KEY_BYTES: usize = 32;

pub(crate) type Key = SmallVec<u8, INLINE_KEY_BYTES>;

/// Builds a key: the kind, then its parts.
#[inline(always)]
fn key(kind: u8, parts: &[&[u8]]) -> Key {
    let mut key = Key::new();
    key.push(kind);
    for part in parts {
        key.extend_from_slice_copy(part);
    }
    key
}

/// The first key after all that start with `prefix`: the end of its range.
pub(crate) fn after(prefix: &[u8]) -> Vec<u8> {
    // Increment the last byte that is not 0xff, and drop the bytes after it.
    let mut end = prefix.to_vec();
    while let Some(last) = end.pop() {
        if last < u8::MAX {
            end.push(last + 1);
            break;
        }
    }
    end
}

/// The big-endian number at `at` in a key of this module.
pub(crate) fn number_at(key: &[u8], at: usize) -> u64 {
    let bytes = key.get(at..).and_then(<[u8]>::first_chunk);
    u64::from_be_bytes(*bytes.expect("the scanned range holds keys of one layout only"))
}

/// The value under a key.
///
/// # Panics
/// If the stored bytes do not decode. This replica's state is then damaged, and it would decide
/// differently from the others.
pub(crate) fn get<T: DeserializeOwned>(store: &dyn Store, key: &[u8]) -> Option<T> {
    let mut value = None;
    store.visit(key, &mut |bytes| value = Some(read(key, bytes)));
    value
}

/// Decodes the bytes that are stored under `key`. Panics like [`get`].
pub(crate) fn read<T: DeserializeOwned>(key: &[u8], bytes: &[u8]) -> T {
    readable(key, codec::decode(bytes))
}

/// Unwraps a value decoded from `key`, and panics if decoding failed.
pub(crate) fn readable<T>(key: &[u8], read: Result<T, codec::DecodeError>) -> T {
    match read {
        Ok(value) => value,
        Err(error) => {
            panic!("the state holds an unreadable value of kind {:#04x}: {error}", key[0])
        }
    }
}

/// Returns the timetable under a key, or an empty timetable if there is none.
fn get_timetable<L: TimetableRow>(store: &dyn Store, key: &[u8]) -> Timetable<L> {
    store.get(key).map_or_default(|bytes| read_timetable(key, bytes))
}

/// Decodes the timetable that is stored under `key`. Panics like [`get`].
fn read_timetable<L: TimetableRow>(key: &[u8], bytes: Vec<u8>) -> Timetable<L> {
    readable(key, Timetable::decode(bytes))
}

/// Changes the timetable under a key, and deletes it if that leaves it empty.
fn change_timetable<L: TimetableRow>(
    store: &mut dyn StoreMut,
    key: &[u8],
    change: impl FnOnce(&mut Timetable<L>),
) {
    let mut timetable = None;
    store.visit(key, &mut |stored| {
        // Room for one more row, so that an insertion does not allocate again.
        let mut bytes = Vec::with_capacity(stored.len() + Timetable::<L>::ROW_BYTES);
        bytes.extend_from_slice(stored);
        timetable = Some(read_timetable(key, bytes));
    });
    let mut timetable = timetable.unwrap_or_default();

    change(&mut timetable);
    match timetable.into_bytes() {
        Some(bytes) => store.put(key, bytes),
        None => store.delete(key),
    }
}

pub(crate) fn put<T: Serialize>(store: &mut dyn StoreMut, key: &[u8], value: &T) {
    store.put(key, codec::encode(value));
}

/// Writes a value under a key that contains the index of the entry being applied, and so has no
/// value yet.
pub(crate) fn put_new<T: Serialize>(store: &mut dyn StoreMut, key: &[u8], value: &T) {
    store.put_new(key, codec::encode(value));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::{SpaceId, UtcDay};

    #[test]
    fn keys_that_affect_availability_are_marked() {
        let layout: Vec<u8> =
            (0..=u8::MAX).filter(|kind| mark(&[*kind; 21]) == Some(LAYOUT_MARK)).collect();
        let expected = [0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x1c, 0x1d, 0x25, 0x55, 0x56];
        assert_eq!(layout, expected);
        let space = SpaceId::from_number(1);
        let day = UtcDay::from_number(2);
        let prefix = desk_timetable::day_prefix(space, day);
        let timetable = [&prefix[..], &[7; 8]].concat();
        assert_eq!(mark(&timetable), Some(&prefix[..]));
        assert_eq!(mark(&[0x21; 17]), None);
        assert_eq!(mark(&[]), None);
    }

    #[test]
    fn a_record_of_any_size_is_read_back() {
        let mut store = crate::store::MemoryStore::new();
        for numbers in [7_200, 200 * 1024, 2 * 1024 * 1024] {
            let record = vec![1_u64; numbers];
            put(&mut store, &[1], &record);
            assert!(get(&store, &[1]) == Some(record), "{numbers}");
        }
    }

    #[test]
    fn no_two_kinds_share_a_byte() {
        let sources = [include_str!("mod.rs"), include_str!("tables.rs")];
        let listed = sources[0].lines().filter(|line| line.starts_with("//! | `0x"));
        let lines = listed.chain(sources[1].lines());
        let mut bytes: Vec<&str> =
            lines.flat_map(|line| line.split("0x").skip(1)).map(|rest| &rest[..2]).collect();
        assert!(bytes.len() > 60);
        bytes.sort_unstable();
        assert_eq!(bytes.windows(2).find(|pair| pair[0] == pair[1]), None);
    }

    #[test]
    fn a_range_ends_after_its_prefix() {
        assert_eq!(after(&[1, 2]), [1, 3]);
        assert_eq!(after(&[1, 255]), [2]);
        assert_eq!(after(&[1, 255, 255]), [2]);
        assert!(after(&[255, 255]).is_empty());
    }
}
