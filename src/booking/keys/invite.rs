//! Invitations, by id, so oldest first.
//!
//! Key: `0x0e`, invite 8. Value: [`Invite`].

use crate::{
    accounts::invite::Invite,
    ids::InviteId,
    store::{Order, Store, StoreMut},
};

pub(crate) const KIND: u8 = 0x0e;

fn key(id: InviteId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: InviteId) -> Option<Invite> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, invite: &Invite) {
    super::put(store, &key(invite.id), invite);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: InviteId) {
    store.delete(&key(id));
}

/// At most `limit` records in order of id, those after `after`.
pub(crate) fn list(store: &dyn Store, after: Option<InviteId>, limit: usize) -> Vec<Invite> {
    let mut from = key(after.unwrap_or(InviteId::from_number(0)));
    if after.is_some() {
        from.push(0);
    }
    let pairs = store.scan(&from, &super::after(&[KIND]), Order::Ascending, limit);
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}
