//! The state's keys: one file per kind of record, each with its byte layout.
//!
//! Every key starts with one byte for its kind. Numbers are big-endian, so that bytes sort as
//! numbers do; the only variable part (an address, a slug) comes last. Every value goes through
//! [`codec`](crate::codec), except [sheets](crate::bookings::sheet) and chunks of images, and where a key alone says everything and the value is empty.
//!
//! | byte | record | layout of the key |
//! |---|---|---|
//! | `0x01` | [`user`] | user 8 |
//! | `0x02` | [`user_by_email`] | address |
//! | `0x03` | [`credential`] | user 8 |
//! | `0x04` | [`session`] | session 8 |
//! | `0x05` | [`session_by_token`] | lineage of the token's hash 16 |
//! | `0x06` | [`session_of_user`] | user 8, session 8 |
//! | `0x07` | [`signing_key`] | key 8 |
//! | `0x08` | [`api_token`] | token 8 |
//! | `0x09` | [`api_token_of_user`] | user 8, token 8 |
//! | `0x0a` | [`second_factor`] | user 8 |
//! | `0x0b` | [`one_time_token`] | token hash 32 |
//! | `0x0c` | [`one_time_token_of_user`] | user 8, purpose 1 |
//! | `0xa4` | [`copied_invitation`] | user 8 |
//! | `0xa5` | [`admin_term`] | user 8 |
//! | `0x0d` | [`settings`] | |
//! | `0x0e` | [`invite`] | invite 8 |
//! | `0x0f` | [`invite_by_hash`] | token hash 32 |
//! | `0x10` | [`space`] | space 8 |
//! | `0x11` | [`space_by_slug`] | slug |
//! | `0x12` | [`hall`] | space 8, hall 8 |
//! | `0x13` | [`hall_by_id`] | hall 8 |
//! | `0x14` | [`desk`] | desk 8 |
//! | `0x15` | [`desk_of_space`] | space 8, hall 8, desk 8 |
//! | `0x16` | [`zone_rules`] | space 8, zone 8 |
//! | `0x17` | [`check_in_secret`] | |
//! | `0x20` | [`booking`] | booking 8 |
//! | `0x21` | [`booking_of_user`] | user 8, booking 8 |
//! | `0x22` | [`desk_sheet`] | space 8, UTC day 4, desk 8 |
//! | `0x23` | [`user_sheet`] | user 8, UTC day 4 |
//! | `0x74`, `0x75` | [`user_sheet`] of rooms, of parking | user 8, UTC day 4 |
//! | `0x24` | [`block`] | space 8, block 8 |
//! | `0x25` | [`block_sheet`] | space 8, desk 8 |
//! | `0x26` | [`block_by_end`] | space 8, end 8, block 8 |
//! | `0x2c` | [`wait`] | wait 8 |
//! | `0x2d` | [`wait_of_space`] | space 8, wait 8 |
//! | `0x2e` | [`wait_of_user`] | user 8, wait 8 |
//! | `0x2f` | [`pending_work`] | kind 1, id 8 |
//! | `0x27` | [`group`] | group 8 |
//! | `0x28` | [`series`] | series 8 |
//! | `0x30` | [`ledger`] | index 8, ordinal 2 |
//! | `0x40` | [`answer`] | kind of key 1, generation 4, key 16 |
//! | `0x50` | [`head`] | |
//! | `0x51` | [`desk_month`] | space 8, month 4, desk 8 |
//! | `0x54` | [`notice`] | index 8 |
//! | `0x61` | [`feed`] | user 8 |
//! | `0x62` | [`feed_by_token`] | token hash 32 |
//! | `0x60` | [`timer`] | due 8, kind 1, id 8 |
//! | `0x63` | [`mail_outbox`] | |
//! | `0x64` | [`failed_email`] | email 8 |
//! | `0x65` | [`webhook`] | webhook 8 |
//! | `0x66` | [`webhook_key`] | |
//! | `0x67` | [`preferences`] | user 8 |
//! | `0x70` | [`acme`] | part 1 |
//! | `0x82` | [`former_desk`] | space 8, desk 8 |
//! | `0x89` | [`invited`] | user 8 |
//! | `0x78` | [`booking_info`] | user 8, booking 8 |
//! | `0x79` | [`guest_of_host`] | host 8, end 8, booking 8 |
//! | `0x7a` | [`guest_emails`] | host 8 |
//! | `0x7b` | [`anonymization`] | |
//! | `0x8e` | [`image`] | image 8 |
//! | `0x8f` | [`image_chunk`] | image 8, offset 8 |
//! | `0x90` | [`branding`] | |
//! | `0x86` | [`data_key`] | |
//! | `0x7c` | [`membership_plan`] | plan 8 |
//! | `0x7d` | [`desk_of_owner`] | user 8, desk 8 |
//! | `0x7e` | [`provisional_start`] | booking 8 |
//! | `0x92` | [`provider`] | provider 8 |
//! | `0x93` | [`client_secret`] | provider 8 |
//! | `0x94` | [`user_by_identity`] | hash of the issuer 32, subject |
//! | `0x95` | [`identity_of_user`] | user 8, hash of the issuer 32 |
//! | `0x96` | [`passwords_off`] | |
//! | `0x97` | [`cluster_config`] | nothing, or secret 1 |

pub(crate) mod acme;
pub(crate) mod admin_term;
pub(crate) mod anonymization;
pub(crate) mod answer;
pub(crate) mod api_token;
pub(crate) mod api_token_of_user;
pub(crate) mod block;
pub(crate) mod block_by_end;
pub(crate) mod block_sheet;
pub(crate) mod booking;
pub(crate) mod booking_info;
pub(crate) mod booking_of_user;
pub(crate) mod branding;
pub(crate) mod check_in_secret;
pub(crate) mod client_secret;
pub(crate) mod cluster_config;
pub(crate) mod copied_invitation;
pub(crate) mod credential;
pub(crate) mod data_key;
pub(crate) mod desk;
pub(crate) mod desk_month;
pub(crate) mod desk_of_owner;
pub(crate) mod desk_of_space;
pub(crate) mod desk_scan;
pub(crate) mod desk_sheet;
pub(crate) mod failed_email;
pub(crate) mod feed;
pub(crate) mod feed_by_token;
pub(crate) mod former_desk;
pub(crate) mod group;
pub(crate) mod guest_emails;
pub(crate) mod guest_of_host;
pub(crate) mod hall;
pub(crate) mod hall_by_id;
pub(crate) mod head;
pub(crate) mod identity_of_user;
pub(crate) mod image;
pub(crate) mod image_chunk;
pub(crate) mod invite;
pub(crate) mod invite_by_hash;
pub(crate) mod invited;
pub(crate) mod ledger;
pub(crate) mod mail_outbox;
pub(crate) mod membership_plan;
pub(crate) mod notice;
pub(crate) mod one_time_token;
pub(crate) mod one_time_token_of_user;
pub(crate) mod passwords_off;
pub(crate) mod pending_work;
pub(crate) mod preferences;
pub(crate) mod provider;
pub(crate) mod provisional_start;
pub(crate) mod second_factor;
pub(crate) mod series;
pub(crate) mod session;
pub(crate) mod session_by_token;
pub(crate) mod session_of_user;
pub(crate) mod settings;
pub(crate) mod signing_key;
pub(crate) mod space;
pub(crate) mod space_by_slug;
pub(crate) mod timer;
pub(crate) mod user;
pub(crate) mod user_by_email;
pub(crate) mod user_by_identity;
pub(crate) mod user_sheet;
pub(crate) mod wait;
pub(crate) mod wait_of_space;
pub(crate) mod wait_of_user;
pub(crate) mod webhook;
pub(crate) mod webhook_key;
pub(crate) mod zone_rules;

use crate::{
    bookings::sheet::{Line, Sheet},
    codec,
    store::{Store, StoreMut},
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use smallvec::SmallVec;

/// The longest value that the store takes, in bytes.
pub(crate) const MAX_VALUE_BYTES: usize = 7 * 1024;

/// The mark of all layout keys: spaces, halls, desks, rules and blocks. They change seldom, so one mark serves all spaces.
pub(crate) const LAYOUT_MARK: &[u8] = &[space::KIND];

/// The change mark of a key, if it has one. A cache uses marks to learn that the data behind a result has changed. A space's desk
/// sheets have one mark per day.
#[must_use]
pub fn mark(key: &[u8]) -> Option<&[u8]> {
    match *key.first()? {
        desk_sheet::KIND => key.get(..desk_sheet::DAY_PREFIX_BYTES),
        space::KIND..=zone_rules::KIND | block_sheet::KIND => Some(LAYOUT_MARK),
        _ => None,
    }
}

/// The space that a stored pair belongs to, if it belongs to one.
pub(crate) fn space_of(key: &[u8], value: &[u8]) -> Option<crate::ids::SpaceId> {
    match *key.first()? {
        space_by_slug::KIND | hall_by_id::KIND => Some(read(key, value)),
        desk::KIND => Some(read::<crate::spaces::layout::Desk>(key, value).space),
        booking::KIND => Some(read::<crate::bookings::booking::Booking>(key, value).space),
        space::KIND
        | hall::KIND
        | desk_of_space::KIND
        | zone_rules::KIND
        | desk_sheet::KIND
        | block::KIND
        | block_sheet::KIND
        | desk_month::KIND => Some(crate::ids::SpaceId::from_number(number_at(key, 1))),
        _ => None,
    }
}

/// The user of a stored pair that is a booking.
pub(crate) fn user_of_booking(key: &[u8], value: &[u8]) -> Option<crate::ids::UserId> {
    let user = || read::<crate::bookings::booking::Booking>(key, value).user;
    (key.first() == Some(&booking::KIND)).then(user)
}

/// Keys up to this length are built on the stack. All keys that a booking reads or writes are.
const INLINE_KEY_BYTES: usize = 32;

type Key = SmallVec<[u8; INLINE_KEY_BYTES]>;

/// Builds a key: the kind, then its parts.
#[inline(always)]
fn key(kind: u8, parts: &[&[u8]]) -> Key {
    let length = 1 + parts.iter().map(|part| part.len()).sum::<usize>();
    if length > INLINE_KEY_BYTES {
        return Key::from_vec([&[kind][..], &parts.concat()].concat());
    }
    let (mut bytes, mut at) = ([kind; INLINE_KEY_BYTES], 1);
    for part in parts {
        bytes[at..][..part.len()].copy_from_slice(part);
        at += part.len();
    }
    Key::from_buf_and_len(bytes, length)
}

/// The first key after all that start with `prefix`: the end of its range.
pub(super) fn after(prefix: &[u8]) -> Vec<u8> {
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
pub(super) fn number_at(key: &[u8], at: usize) -> u64 {
    let bytes = key.get(at..).and_then(<[u8]>::first_chunk);
    u64::from_be_bytes(*bytes.expect("the scanned range holds keys of one layout only"))
}

/// The value under a key.
///
/// Stored bytes that don't decode mean that this replica's state is damaged; going on would make
/// it decide otherwise than the others, so it stops here.
pub(super) fn get<T: DeserializeOwned>(store: &dyn Store, key: &[u8]) -> Option<T> {
    let mut value = None;
    store.visit(key, &mut |bytes| value = Some(read(key, bytes)));
    value
}

/// The value in these stored bytes.
pub(super) fn read<T: DeserializeOwned>(key: &[u8], bytes: &[u8]) -> T {
    readable(key, codec::decode(bytes))
}

/// Unwraps a value decoded from `key`, and panics if decoding failed.
pub(super) fn readable<T>(key: &[u8], read: Result<T, codec::DecodeError>) -> T {
    match read {
        Ok(value) => value,
        Err(error) => panic!(
            "the state holds an unreadable value of kind {:#04x}: {error}",
            key[0]
        ),
    }
}

/// Returns the sheet under a key, or an empty sheet if there is none.
fn get_sheet<L: Line>(store: &dyn Store, key: &[u8]) -> Sheet<L> {
    store
        .get(key)
        .map_or_else(Sheet::default, |bytes| read_sheet(key, bytes))
}

/// The sheet in these stored bytes.
fn read_sheet<L: Line>(key: &[u8], bytes: Vec<u8>) -> Sheet<L> {
    readable(key, Sheet::decode(bytes))
}

/// Changes the sheet under a key; one that is empty then is removed.
fn change_sheet<L: Line>(store: &mut dyn StoreMut, key: &[u8], change: impl FnOnce(&mut Sheet<L>)) {
    let mut sheet = None;
    store.visit(key, &mut |stored| {
        let mut bytes = Vec::with_capacity(stored.len() + Sheet::<L>::LINE_BYTES);
        bytes.extend_from_slice(stored);
        sheet = Some(read_sheet(key, bytes));
    });
    let mut sheet = sheet.unwrap_or_default();
    change(&mut sheet);
    match sheet.into_bytes() {
        Some(bytes) => put_bytes(store, key, bytes),
        None => store.delete(key),
    }
}

pub(super) fn put<T: Serialize>(store: &mut dyn StoreMut, key: &[u8], value: &T) {
    put_bytes(store, key, codec::encode(value));
}

pub(super) fn put_bytes(store: &mut dyn StoreMut, key: &[u8], bytes: Vec<u8>) {
    check_length(key, &bytes);
    store.put(key, bytes);
}

/// Writes a value under a key that names the entry which is being applied, and so has none yet.
pub(super) fn put_new<T: Serialize>(store: &mut dyn StoreMut, key: &[u8], value: &T) {
    put_new_bytes(store, key, codec::encode(value));
}

/// Writes bytes under a key that has no value for certain; see [`StoreMut::put_new`].
fn put_new_bytes(store: &mut dyn StoreMut, key: &[u8], bytes: Vec<u8>) {
    check_length(key, &bytes);
    store.put_new(key, bytes);
}

fn check_length(key: &[u8], bytes: &[u8]) {
    assert!(
        bytes.len() <= MAX_VALUE_BYTES,
        "a value of kind {:#04x} has {} bytes, more than the store takes",
        key[0],
        bytes.len()
    );
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ids::SpaceId, instant::UtcDay};

    #[test]
    fn keys_that_affect_availability_are_marked() {
        let layout: Vec<u8> = (0..=u8::MAX)
            .filter(|kind| mark(&[*kind; 21]) == Some(LAYOUT_MARK))
            .collect();
        assert_eq!(layout, [0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x25]);
        let (space, day) = (SpaceId::from_number(1), UtcDay::from_number(2));
        let prefix = desk_sheet::day_prefix(space, day);
        let sheet = [&prefix[..], &[7; 8]].concat();
        assert_eq!(mark(&sheet), Some(&prefix[..]));
        assert_eq!(mark(&[0x21; 17]), None);
        assert_eq!(mark(&[]), None);
    }

    #[test]
    #[should_panic(expected = "more than the store takes")]
    fn oversized_value_is_not_written() {
        let mut store = crate::store::MemoryStore::new();
        put_bytes(&mut store, &[1], vec![0; MAX_VALUE_BYTES]);
        put_bytes(&mut store, &[1], vec![0; MAX_VALUE_BYTES + 1]);
    }

    #[test]
    fn a_range_ends_after_its_prefix() {
        assert_eq!(after(&[1, 2]), [1, 3]);
        assert_eq!(after(&[1, 255]), [2]);
        assert_eq!(after(&[1, 255, 255]), [2]);
        assert!(after(&[255, 255]).is_empty());
    }
}
