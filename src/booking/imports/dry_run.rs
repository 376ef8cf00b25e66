//! The dry run of an import: what its batches would do, one after another, without changing the state.

use super::{
    Batch, BatchOutcome, RowOutcome,
    judge::{self, Importer, RowChange},
};
use crate::{
    Stamp, View,
    bookings::judge::Admitted,
    command::Actor,
    ids::BookingId,
    keys::{self, desk_timetable::Taken, user_timetable::Stay},
    reply::Refusal,
    scratch_store::{ScratchStore, Writes},
    store::Store,
};

/// Remembers the timetables that earlier rows would have changed, so that rows which conflict with each other are found. It does not
/// find a member or a booking that is listed twice; the caller leaves such rows out.
#[derive(Debug, Default)]
pub struct DryRun {
    timetables: Writes,
    bookings: u64,
}

impl DryRun {
    /// Returns the outcome that `apply` would give for this batch after the earlier batches.
    pub fn run(
        &mut self,
        store: &dyn Store,
        stamp: Stamp,
        actor: Actor,
        batch: &Batch,
    ) -> Result<BatchOutcome, Refusal> {
        judge::batch(store, actor, batch)?;
        let Stamp { now, format, .. } = stamp;
        let mut outcome = BatchOutcome::default();
        match batch {
            Batch::Members { rows, invite } => {
                for row in rows {
                    outcome.rows.push(
                        match judge::member(View { store, now, format }, actor, row) {
                            Ok(verdict) => {
                                outcome.invited += u16::from(*invite && verdict.is_uninvited);
                                verdict.change.outcome()
                            }
                            Err(refusal) => RowOutcome::Refused(refusal),
                        },
                    );
                }
            }
            Batch::Bookings { space, schedule_revision, rows } => {
                let mut scratch = ScratchStore::resume(store, std::mem::take(&mut self.timetables));
                let importer =
                    Importer { actor, space: *space, schedule_revision: *schedule_revision };
                for row in rows {
                    let store = &scratch;
                    let change = importer.judge(View { store, now, format }, row);
                    if let Ok(RowChange::Create(admitted)) = &change {
                        self.occupy(&mut scratch, admitted);
                    }
                    let row = change.map_or_else(RowOutcome::Refused, |change| change.outcome());
                    outcome.rows.push(row);
                }
                self.timetables = scratch.into_writes();
            }
        }
        Ok(outcome)
    }

    fn occupy(&mut self, scratch: &mut ScratchStore<'_>, admitted: &Admitted) {
        self.bookings += 1;
        // Ids count up from the start of the log, so no stored booking has this one.
        let booking = BookingId::from_number(u64::MAX - self.bookings);
        let desk = &admitted.desk;
        let interval = admitted.placement.interval;
        keys::desk_timetable::insert(scratch, desk.space, desk.id, Taken { interval, booking });
        if admitted.is_guest {
            return;
        }
        let stay =
            Stay { is_reserved: false, interval, booking, space: desk.space, zone: desk.zone };
        keys::user_timetable::insert(scratch, admitted.user, desk.kind(), stay);
    }
}
