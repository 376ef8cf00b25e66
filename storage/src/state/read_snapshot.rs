//! A consistent image of the state, read while commits go on.
//!
//! An image closes the active layer, and holds on to the frozen layers and to the tables below them. None of these ever changes,
//! so nobody waits for an image and nothing is copied for it. Tables that are replaced meanwhile stay on the disk until it ends.

use std::sync::Arc;

use super::head::Head;
use super::key::successor;
use super::memtable::Frozen;
use super::merge::Range;
use super::tables::Tables;
use super::{Applied, Digest, Inner, Tenant};
use crate::{Pair, StorageError};

/// All pairs as of the commit at which it was begun, in key order, page by page.
pub struct Image {
    head: Head,
    /// The newest first.
    layers: Vec<Arc<Frozen>>,
    tables: Arc<Tables>,
    /// Keys below this were given out.
    cursor: Vec<u8>,
    of: Tenant,
}

impl Image {
    pub(super) fn begin(inner: &Arc<Inner>) -> Image {
        let mut live = inner.live.write();
        live.freeze();
        let image = Image {
            head: live.head.clone(),
            layers: live.frozen.iter().rev().cloned().collect(),
            tables: Arc::clone(&live.tables),
            cursor: Vec::new(),
            of: Tenant(Arc::clone(inner)),
        };
        drop(live);
        inner.notify();
        image
    }

    /// How far the image was applied.
    #[must_use]
    pub fn applied(&self) -> &Applied {
        &self.head.applied
    }

    /// The digest of all pairs of the image.
    #[must_use]
    pub fn digest(&self) -> Digest {
        self.head.digest
    }

    /// The next pairs, up to the one with which keys and values come to `bytes`; `None` after the last.
    ///
    /// # Errors
    /// `Io`, `Corruption` or `Poisoned` of the engine.
    pub fn next_page(&mut self, bytes: usize) -> Result<Option<Vec<Pair>>, StorageError> {
        let Inner { shelf, options, .. } = &*self.of.0;
        let range = Range::upwards(&self.cursor);
        let above = self.layers.iter().map(|it| it.layer.changes(range));
        let (mut pairs, mut taken) = (Vec::new(), 0);
        self.tables
            .visit(shelf, above.collect(), range, |key, value| {
                if options
                    .planted_bug_image_without
                    .is_some_and(|kind| key.starts_with(&[kind]))
                {
                    return true;
                }
                pairs.push((key.to_vec(), value.to_vec()));
                taken += key.len() + value.len();
                taken < bytes
            })?;
        let Some((last, _)) = pairs.last() else {
            return Ok(None);
        };
        self.cursor = successor(last);
        Ok(Some(pairs))
    }
}
