//! Sessions, by id.
//!
//! Key: `0x04`, session 8. Value: [`Session`].

use crate::{
    accounts::account::Session,
    ids::SessionId,
    store::{Store, StoreMut},
};

pub(crate) const KIND: u8 = 0x04;

fn key(id: SessionId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: SessionId) -> Option<Session> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, session: &Session) {
    super::put(store, &key(session.id), session);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: SessionId) {
    store.delete(&key(id));
}
