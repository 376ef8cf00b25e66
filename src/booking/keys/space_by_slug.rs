//! Index from a slug to its space, which keeps slugs unique.
//!
//! Key: `0x11`, the slug. Value: [`SpaceId`].

use crate::{
    ids::SpaceId,
    store::{Store, StoreMut},
    text::Slug,
};

pub(super) const KIND: u8 = 0x11;

fn key(slug: &Slug) -> super::Key {
    super::key(KIND, &[slug.as_str().as_bytes()])
}

pub(crate) fn get(store: &dyn Store, slug: &Slug) -> Option<SpaceId> {
    super::get(store, &key(slug))
}

pub(crate) fn put(store: &mut dyn StoreMut, slug: &Slug, space: SpaceId) {
    super::put(store, &key(slug), &space);
}

pub(crate) fn delete(store: &mut dyn StoreMut, slug: &Slug) {
    store.delete(&key(slug));
}
