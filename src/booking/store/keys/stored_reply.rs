//! Idempotency: stored replies, so that a repeated request gets the same reply.
//!
//! Key: `0x40`, kind of dedup key 1 (0 client's, 1 node's), generation 4, dedup key 16.
//! Value: [`StoredReply`]. Formats before 13 store a reply above [`MAX_VALUE_BYTES`] in parts: each
//! under the key followed by the part's number. The key itself then holds [`IN_PARTS`].
//!
//! Time is divided into generations of one day. A reply is stored in the current generation and
//! looked up in the current and the previous one, so it is found for one to two days. Older
//! generations are at the front of their key space, where a few replies are removed every few
//! commands.
//!
//! A node retries within seconds, but between two attempts a node whose clock is hours ahead may
//! become the leader. A reply that expired then would cause a duplicate booking, or tell its owner
//! that another user has the desk. So nodes' keys live as long as clients' keys.

use crate::model::{DedupKey, Draw, Fingerprint, Outcome, Refusal, Reply};
use crate::store::{Order, Store, StoreMut};
use crate::values::codec::MAX_DECODED_BYTES;
use crate::values::{DAY_MS, Instant, MAX_VALUE_BYTES, Stamp, codec};
use serde::{Deserialize, Serialize};

const KIND: u8 = 0x40;
const CLIENT: u8 = 0;
const NODE: u8 = 1;
/// The value that marks a reply as stored in parts. No encoded value begins with this byte.
const IN_PARTS: u8 = 0xff;

/// How long a generation lasts, in milliseconds.
const GENERATION_MS: u64 = DAY_MS;

/// The reply to a command, with the fingerprint of the request that got it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredReply {
    pub(crate) fingerprint: Fingerprint,
    /// The log index at which the reply was given.
    pub(crate) index: u64,
    pub(crate) result: Result<Outcome, Refusal>,
    /// The source of its secrets. It expires with the reply, so a later request gets other secrets.
    #[serde(skip)]
    pub(crate) draw: Option<Draw>,
}

impl StoredReply {
    /// The reply to a repeated key: this one if the request is the same, else a refusal.
    pub(crate) fn replay(self, fingerprint: Fingerprint, stamp: Stamp) -> Reply {
        if self.fingerprint == fingerprint {
            Reply { index: self.index, replayed: true, result: self.result, draw: self.draw }
        } else {
            Reply {
                index: stamp.index,
                replayed: false,
                result: Err(Refusal::IdempotencyKeyReused),
                draw: None,
            }
        }
    }
}

fn generation(now: Instant) -> u32 {
    u32::try_from(now.as_ms() / GENERATION_MS).expect("an instant ends with the year 9999")
}

/// Splits a deduplication key into its key space and its bytes.
fn split(key: DedupKey) -> (u8, [u8; 16]) {
    match key {
        DedupKey::Client(bytes) => (CLIENT, bytes),
        DedupKey::Node(bytes) => (NODE, bytes),
    }
}

fn key(key_space: u8, generation: u32, bytes: &[u8; 16]) -> super::Key {
    super::key(KIND, &[&[key_space], &generation.to_be_bytes(), bytes])
}

/// Returns the reply stored under a key in this generation or the previous one.
pub(crate) fn get(store: &dyn Store, dedup: DedupKey, now: Instant) -> Option<StoredReply> {
    let (key_space, bytes) = split(dedup);
    let in_generation = |number| read(store, &key(key_space, number, &bytes));

    let current = generation(now);
    in_generation(current).or_else(|| in_generation(current.checked_sub(1)?))
}

/// Reads the reply under a key of the store, whether it is one value or in parts.
fn read(store: &dyn Store, key: &[u8]) -> Option<StoredReply> {
    let value = store.get(key)?;
    let bytes = if value == [IN_PARTS] { join_parts(store, key) } else { value };

    let decoded = codec::decode_with::<StoredReply, _, MAX_DECODED_BYTES>(&bytes);
    let (reply, draw) = super::readable(key, decoded);
    Some(StoredReply { draw, ..reply })
}

fn join_parts(store: &dyn Store, key: &[u8]) -> Vec<u8> {
    let first = [key, &[0]].concat();
    let parts = store.scan(&first, &super::after(key), Order::Ascending, usize::MAX);
    parts.iter().flat_map(|(_, part)| part.iter().copied()).collect()
}

/// Stores the reply for a key for which [`get`] has just found none.
pub(crate) fn put_new(
    store: &mut dyn StoreMut,
    dedup: DedupKey,
    stamp: Stamp,
    reply: &StoredReply,
) {
    let (key_space, bytes) = split(dedup);
    let key = key(key_space, generation(stamp.now), &bytes);

    let mut value = codec::encode_with(reply, reply.draw.as_ref());
    let part_bytes = MAX_VALUE_BYTES.at(stamp.format);
    if value.len() > part_bytes {
        for (part, number) in value.chunks(part_bytes).zip(0u8..) {
            store.put(&[&key[..], &[number]].concat(), part.to_vec());
        }
        value = vec![IN_PARTS];
    }

    store.put_new(&key, value);
}

/// Returns the time at which all replies given up to `now` have expired: the end of the next
/// generation.
pub(crate) fn expiry(now: Instant) -> Instant {
    Instant::from_ms(u64::from(generation(now)) * GENERATION_MS).plus_ms(2 * GENERATION_MS)
}

/// Removes at most `limit` expired replies from each key space. Returns whether more may be left.
pub(crate) fn sweep(store: &mut dyn StoreMut, now: Instant, limit: usize) -> bool {
    let Some(previous) = generation(now).checked_sub(1) else {
        return false;
    };

    let mut has_more = false;
    for key_space in [CLIENT, NODE] {
        let from = key(key_space, 0, &[0; 16]);
        let end = key(key_space, previous, &[0; 16]);
        let expired = store.scan(&from, &end, Order::Ascending, limit);
        has_more |= expired.len() == limit;
        for (key, _) in expired {
            store.delete(&key);
        }
    }
    has_more
}

/// Removes the replies of generations that have not begun yet.
pub(crate) fn delete_after(store: &mut dyn StoreMut, now: Instant) {
    for key_space in [CLIENT, NODE] {
        let from = key(key_space, generation(now) + 1, &[0; 16]);
        let end = super::after(&[KIND, key_space]);
        for (future, _) in store.scan(&from, &end, Order::Ascending, usize::MAX) {
            store.delete(&future);
        }
    }
}
