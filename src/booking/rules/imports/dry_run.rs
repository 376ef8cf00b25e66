//! The dry run of an import of bookings: what its batches would do, one after another.
//!
//! It keeps only timetables. An [overlay](crate::Overlay) would hold every booking of a file with
//! its events and charges.

use super::judge::{self, Importer, RowChange};
use crate::model::{Actor, Batch, BatchOutcome, BookingRow, Refusal, RowOutcome, Taken};
use crate::rules::bookings::judge::Admitted;
use crate::store::keys::user_timetable::Stay;
use crate::store::scratch_store::{ScratchStore, Writes};
use crate::store::{Store, View, keys};
use crate::values::{BookingId, Stamp};

/// Remembers the timetables that earlier rows would have changed, so that rows which conflict with
/// each other are found. It does not find a booking that is listed twice; the caller
/// leaves such rows out.
#[derive(Debug, Default)]
pub struct BookingsDryRun {
    /// The changes to timetables that earlier batches would have written.
    timetables: Writes,
    /// How many bookings the earlier rows would have created.
    bookings: u64,
}

impl BookingsDryRun {
    /// Returns the outcome that `apply` would give for this batch after the earlier batches.
    pub fn run(
        &mut self,
        store: &dyn Store,
        stamp: Stamp,
        actor: Actor,
        batch: &Batch,
    ) -> Result<BatchOutcome, Refusal> {
        judge::batch(store, actor, batch)?;
        let Batch::Bookings { space, schedule_revision, rows } = batch else {
            return Err(Refusal::BadCommand);
        };

        let view = View { store, now: stamp.now, format: stamp.format };
        let importer = Importer { actor, space: *space, schedule_revision: *schedule_revision };
        Ok(self.judge_bookings(view, importer, rows))
    }

    /// Judges each row with the bookings of all earlier rows in place.
    fn judge_bookings(
        &mut self,
        view: View<'_>,
        importer: Importer,
        rows: &[BookingRow],
    ) -> BatchOutcome {
        let mut scratch = ScratchStore::resume(view.store, std::mem::take(&mut self.timetables));

        let mut outcome = BatchOutcome::default();
        for row in rows {
            let change = importer.judge(View { store: &scratch, ..view }, row);
            if let Ok(RowChange::Create(admitted)) = &change {
                self.occupy(&mut scratch, admitted);
            }
            outcome.rows.push(change.map_or_else(RowOutcome::Refused, |change| change.outcome()));
        }

        self.timetables = scratch.into_writes();
        outcome
    }

    /// Puts an admitted row on the timetables of its desk and its user, under an id that is made
    /// up.
    fn occupy(&mut self, scratch: &mut ScratchStore<'_>, admitted: &Admitted) {
        self.bookings += 1;
        // Ids count up from the start of the log, so no stored booking has this one.
        let booking = BookingId::from_number(u64::MAX - self.bookings);

        let desk = &admitted.desk;
        let interval = admitted.occupied;
        keys::desk_timetable::insert(scratch, desk.space, desk.id, Taken { interval, booking });

        // A host's guests may overlap, so they are not on the host's timetables.
        if admitted.is_guest {
            return;
        }
        let stay =
            Stay { is_reserved: false, interval, booking, space: desk.space, zone: desk.zone };
        keys::user_timetable::insert(scratch, admitted.user, desk.kind(), stay);
    }
}
