//! Searching accounts by the start of their address.

use crate::{
    store::{Order, Store},
    values::{Email, UserId},
};

/// At most `limit` users whose addresses start with `prefix`, in order of address, starting after
/// the address `after`.
pub(crate) fn starting_with(
    store: &dyn Store,
    prefix: &str,
    after: Option<&Email>,
    limit: usize,
) -> Vec<UserId> {
    let range = super::key(super::USER_BY_EMAIL.kind, &[prefix.as_bytes()]);
    let from = match after {
        Some(email) => {
            // A zero byte at the end gives the least key after this address.
            let mut key = super::USER_BY_EMAIL.key(email);
            key.push(0);
            key
        }
        None => range.clone(),
    };

    // `after` may sort before the prefix, so the scan starts at the greater of the two.
    let pairs =
        store.scan(from.as_slice().max(&range), &super::after(&range), Order::Ascending, limit);
    pairs.iter().map(|(key, value)| super::read(key, value)).collect()
}
