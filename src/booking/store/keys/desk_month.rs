//! Statistics of a desk's bookings in a local month.
//!
//! Key: `0x51`, space 8, month 4 (since January 1970), desk 8. Value: [`Counts`]. There is no
//! record if all counts are zero.
//!
//! Reading a month of a space is one scan. [`Counts`] describes how they are kept up to date.

use crate::model::Counts;
use crate::store::{Order, Store, StoreMut};
use crate::values::{DeskId, Month, SpaceId};

pub(super) const KIND: u8 = 0x51;

fn key((space, month, desk): (SpaceId, Month, DeskId)) -> super::Key {
    let numbers = [space.number(), desk.number()].map(u64::to_be_bytes);
    super::key(KIND, &[&numbers[0], &month.number().to_be_bytes(), &numbers[1]])
}

/// Updates a desk's counts for a month.
pub(crate) fn change(
    store: &mut dyn StoreMut,
    place: (SpaceId, Month, DeskId),
    change: impl FnOnce(&mut Counts),
) {
    let key = key(place);
    let mut counts: Counts = super::get(store, &key).unwrap_or_default();
    change(&mut counts);

    if counts == Counts::default() {
        store.delete(&key);
    } else {
        super::put(store, &key, &counts);
    }
}

/// Returns the counts of each desk of a space for a month, ordered by desk.
pub(crate) fn of_month(store: &dyn Store, space: SpaceId, month: Month) -> Vec<(DeskId, Counts)> {
    let prefix = super::key(KIND, &[&space.number().to_be_bytes(), &month.number().to_be_bytes()]);
    let pairs = store.scan(&prefix, &super::after(&prefix), Order::Ascending, usize::MAX);
    let row = |key: &[u8], value: &[u8]| {
        (DeskId::from_number(super::number_at(key, 13)), super::read(key, value))
    };
    pairs.iter().map(|(key, value)| row(key, value)).collect()
}
