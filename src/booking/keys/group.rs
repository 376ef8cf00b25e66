//! Groups, by id.
//!
//! Key: `0x27`, group 8. Value: [`Group`].

use crate::{
    bookings::group_and_series::Group,
    ids::GroupId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x27;

fn key(id: GroupId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: GroupId) -> Option<Group> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, group: &Group) {
    super::put(store, &key(group.id), group);
}
