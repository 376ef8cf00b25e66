//! The bytes of images, in chunks.
//!
//! Key: `0x8f`, image 8, offset 8. Value: [`CHUNK_BYTES`] of the image as they are, or fewer in its
//! last chunk.

use crate::model::{CHUNK_BYTES, ImageId, ImagePart, ImageRecord};
use crate::store::{Order, Store, StoreMut};

const KIND: u8 = 0x8f;

fn key(image: ImageId, offset: usize) -> super::Key {
    super::key(KIND, &[&image.0, &(offset as u64).to_be_bytes()])
}

/// All bytes of an image that have been received.
pub fn bytes(store: &dyn Store, image: ImageId) -> Vec<u8> {
    let prefix = super::key(KIND, &[&image.0]);
    let end = super::after(&prefix);
    let chunks = store.scan(&prefix, &end, Order::Ascending, usize::MAX);
    let chunks: Vec<_> = chunks.into_iter().map(|(_, chunk)| chunk).collect();
    chunks.concat()
}

pub(crate) fn put(store: &mut dyn StoreMut, part: &ImagePart) {
    let offsets = (part.offset..).step_by(CHUNK_BYTES);
    for (chunk, offset) in part.bytes.chunks(CHUNK_BYTES).zip(offsets) {
        store.put(&key(part.info.id, offset), chunk.to_vec());
    }
}

/// Deletes an image's chunks, and returns how many there were.
pub(crate) fn delete_all(store: &mut dyn StoreMut, image: &ImageRecord) -> usize {
    for offset in (0..image.received_bytes).step_by(CHUNK_BYTES) {
        store.delete(&key(image.info.id, offset));
    }
    image.received_bytes.div_ceil(CHUNK_BYTES)
}
