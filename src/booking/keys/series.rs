//! Series, by id.
//!
//! Key: `0x28`, series 8. Value: [`Series`].

use crate::{
    bookings::group_and_series::Series,
    ids::SeriesId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x28;

fn key(id: SeriesId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: SeriesId) -> Option<Series> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, series: &Series) {
    super::put(store, &key(series.id), series);
}
