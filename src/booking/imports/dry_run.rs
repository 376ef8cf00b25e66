//! The dry run of an import: what its batches would do, one after another, without changing the state.

use super::{
    Batch, BatchOutcome, BookingRow, RowOutcome,
    judge::{self, Change},
};
use crate::{
    Stamp,
    bookings::judge::Place,
    command::Actor,
    ids::BookingId,
    keys::{self, desk_sheet::Taken, user_sheet::Stay},
    reply::Refusal,
    scratch_store::{ScratchStore, Writes},
    store::Store,
};

/// Remembers the sheets that earlier rows would have changed, so that rows which conflict with each other are found. It does not
/// find a member or a booking that is listed twice; the caller leaves such rows out.
#[derive(Debug, Default)]
pub struct DryRun {
    sheets: Writes,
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
        let mut outcome = BatchOutcome::default();
        match batch {
            Batch::Members { rows, invite } => {
                for row in rows {
                    outcome
                        .rows
                        .push(match judge::member(store, (stamp, actor), row) {
                            Ok(verdict) => {
                                outcome.invited += u16::from(*invite && verdict.is_uninvited);
                                verdict.change.outcome()
                            }
                            Err(refusal) => RowOutcome::Refused(refusal),
                        });
                }
            }
            Batch::Bookings {
                space,
                schedule_revision,
                rows,
            } => {
                let mut scratch = ScratchStore::resume(store, std::mem::take(&mut self.sheets));
                for row in rows {
                    let schedule = (*space, *schedule_revision);
                    let change = judge::booking(&scratch, (stamp, actor), schedule, row);
                    if let Ok(Change::Create((place, _))) = &change {
                        self.occupy(&mut scratch, row, place);
                    }
                    let row = change.map_or_else(RowOutcome::Refused, |change| change.outcome());
                    outcome.rows.push(row);
                }
                self.sheets = scratch.into_writes();
            }
        }
        Ok(outcome)
    }

    fn occupy(&mut self, scratch: &mut ScratchStore<'_>, row: &BookingRow, place: &Place) {
        self.bookings += 1;
        // Ids count up from the start of the log, so no stored booking has this one.
        let booking = BookingId::from_number(u64::MAX - self.bookings);
        let (desk, interval) = (&place.desk, row.booking.interval);
        keys::desk_sheet::insert(scratch, desk.space, desk.id, Taken { interval, booking });
        if row.is_guest() {
            return;
        }
        let stay = Stay {
            interval,
            booking,
            space: desk.space,
            zone: desk.zone,
        };
        keys::user_sheet::insert(scratch, row.booking.user, desk.kind(), stay);
    }
}
