//! Audits images.
//!
//! One that is shown is whole, any other has a timer that deletes it, and no chunk outlives its
//! image.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{ImageId, ImageRecord};

use super::stored::Timers;

pub(super) const IMAGE: u8 = 0x8e;
pub(super) const IMAGE_CHUNK: u8 = 0x8f;
/// The kind of the timers, as their keys say.
pub(crate) const IMAGE_EXPIRES: u8 = 24;

#[derive(Default)]
pub(crate) struct Images {
    /// By the number in their keys.
    pub(super) records: BTreeMap<u64, ImageRecord>,
    /// The total length of each image's chunks.
    pub(super) stored_bytes: BTreeMap<u64, usize>,
    /// The logo, and the pictures of halls and rooms.
    pub(super) shown: Vec<ImageId>,
}

impl Images {
    pub(super) fn check(&self, timers: &Timers) -> Result<(), String> {
        let received = self.records.iter().map(|(id, it)| (id, &it.received_bytes));
        if !received.eq(&self.stored_bytes) {
            return Err("the chunks are not what the images say".to_owned());
        }
        let is_stored = |id: &&ImageId| self.records.values().any(|it| it.info.id == **id);
        if let Some(id) = self.shown.iter().find(|id| !is_stored(id)) {
            return Err(format!("{id:?} is shown, and is not there"));
        }
        let mut wanted = BTreeSet::new();
        for (id, record) in &self.records {
            let is_shown = self.shown.contains(&record.info.id);
            match record.pending_until {
                None if is_shown && record.received_bytes == record.info.size_bytes => {}
                Some(due) if !is_shown => {
                    wanted.insert((due.as_ms(), IMAGE_EXPIRES, *id));
                }
                _ => {
                    return Err(format!(
                        "{record:?} is neither whole and shown, nor to be deleted"
                    ));
                }
            }
        }
        if !timers.0.iter().filter(|(_, kind, _)| *kind == IMAGE_EXPIRES).eq(&wanted) {
            return Err("the timers are not what the images ask for".to_owned());
        }
        Ok(())
    }
}
