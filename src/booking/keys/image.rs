//! Images, pending or in use.
//!
//! Key: `0x8e`, image 8. Value: [`ImageRecord`].

use crate::{
    branding::image::{ImageId, ImageRecord},
    store::{Store, StoreMut},
};

const KIND: u8 = 0x8e;

fn key(image: ImageId) -> super::Key {
    super::key(KIND, &[&image.0])
}

#[must_use]
pub fn get(store: &dyn Store, image: ImageId) -> Option<ImageRecord> {
    super::get(store, &key(image))
}

pub(crate) fn put(store: &mut dyn StoreMut, record: &ImageRecord) {
    super::put(store, &key(record.info.id), record);
}

pub(crate) fn delete(store: &mut dyn StoreMut, image: ImageId) {
    store.delete(&key(image));
}
