//! Uploading, replacing and deleting stored images.

use crate::apply::Applier;
use crate::model::{
    EventKind, ImageId, ImageOwner, ImagePart, ImageRecord, Outcome, PENDING_MS, RecordKind,
    Refusal,
};
use crate::query;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{Added, HallId, Instant};

impl Applier<'_> {
    /// Stores the part that the image lacks next, and ignores any other. So two uploads of the same
    /// image may run side by side, and no chunk is ever overwritten.
    pub(in crate::apply) fn append_image(&mut self, part: &ImagePart) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut record = keys::IMAGE.get(self.store, part.info.id).unwrap_or(ImageRecord {
            info: part.info,
            received_bytes: 0,
            pending_until: Some(self.now().plus_ms(PENDING_MS)),
        });
        if !part.is_valid() || record.info != part.info {
            return Err(Refusal::BadCommand);
        }

        // A pending image is deleted by its timer, unless it is put in use by then.
        if let Some(due) = record.pending_until
            && part.offset == record.received_bytes
        {
            keys::image_chunk::put(self.store, part);
            record.received_bytes += part.bytes.len();
            keys::IMAGE.save(self.store, &record);
            self.arm(expiry(part.info.id, due));
        }
        Ok(Outcome::Done)
    }

    /// The hall's version stays: saving a floor plan cannot undo this, so an open editor need not
    /// reload.
    pub(in crate::apply) fn set_hall_image(
        &mut self,
        id: HallId,
        image: Option<ImageId>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut hall = query::hall(self.store, id).ok_or(Refusal::NotFound(RecordKind::Hall))?;
        if hall.is_archived() && image.is_some() {
            return Err(Refusal::Archived(RecordKind::Hall));
        }

        if hall.image.get() != image {
            self.replace_image(ImageOwner::Hall(id), hall.image.get(), image)?;
            hall.image = Added(image);
            keys::HALL.save(self.store, &hall);
            self.record(hall.space, EventKind::HallChanged { hall: id });
        }
        Ok(Outcome::Done)
    }

    /// Puts `new` in use and deletes `old`. An incomplete image has expired or been replaced during
    /// its upload; that is refused as stale, so that the proposer uploads it again.
    pub(in crate::apply) fn replace_image(
        &mut self,
        owner: ImageOwner,
        old: Option<ImageId>,
        new: Option<ImageId>,
    ) -> Result<(), Refusal> {
        if old == new {
            return Ok(());
        }

        if let Some(id) = new {
            let mut record = keys::IMAGE
                .get(self.store, id)
                .filter(|record| record.received_bytes == record.info.size_bytes)
                .ok_or(Refusal::StaleSchedule { current: 0 })?;

            // An image is put in use once, and only by the owner that it was uploaded for.
            let due = record.pending_until.take().ok_or(Refusal::BadCommand)?;
            if record.info.owner != owner {
                return Err(Refusal::BadCommand);
            }

            self.disarm(expiry(id, due));
            keys::IMAGE.save(self.store, &record);
        }

        self.delete_image(old);
        Ok(())
    }

    /// Deletes an image with its chunks. Returns how many records that took.
    pub(in crate::apply) fn delete_image(&mut self, image: Option<ImageId>) -> usize {
        let Some(record) = image.and_then(|id| keys::IMAGE.get(self.store, id)) else {
            return 0;
        };
        keys::IMAGE.delete(self.store, record.info.id);
        1 + keys::image_chunk::delete_all(self.store, &record)
    }

    /// Deletes an upload that was never put in use.
    pub(in crate::apply) fn expire_image(&mut self, timer: Timer) {
        let id = ImageId(timer.id.to_be_bytes());
        if keys::IMAGE.get(self.store, id).is_some_and(|record| record.pending_until.is_some()) {
            self.delete_image(Some(id));
        }
    }
}

fn expiry(image: ImageId, due: Instant) -> Timer {
    Timer { due, kind: TimerKind::ImageExpires, id: u64::from_be_bytes(image.0) }
}
