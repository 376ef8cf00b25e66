//! Searching accounts by the start of their address.

use crate::{
    ids::UserId,
    store::{Order, Store},
    text::Email,
};

/// At most `limit` owners of addresses that start with `prefix`, in order of address, those after `after`.
pub(crate) fn starting_with(
    store: &dyn Store,
    prefix: &str,
    after: Option<&Email>,
    limit: usize,
) -> Vec<UserId> {
    let range = super::key(super::USER_BY_EMAIL.kind, &[prefix.as_bytes()]);
    let mut from = after.map_or_else(|| range.clone(), |it| super::USER_BY_EMAIL.key(it));
    if after.is_some() {
        from.push(0);
    }
    let pairs =
        store.scan(from.as_slice().max(&range), &super::after(&range), Order::Ascending, limit);
    pairs.iter().map(|(key, value)| super::read(key, value)).collect()
}
