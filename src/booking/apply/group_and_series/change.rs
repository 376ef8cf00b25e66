//! Changing the upcoming bookings of a series, all or none.
//!
//! Each booking is moved as a single one is. The moves are first made on a copy of the state, which finds every conflict.

use super::limit_reasons;
use crate::{
    apply::Entry,
    bookings::group_and_series::{Conflict, SeriesChange},
    keys,
    reply::{Outcome, Refusal},
};

impl Entry<'_> {
    pub(in crate::apply) fn change_series(
        &mut self,
        change: &SeriesChange,
    ) -> Result<Outcome, Refusal> {
        let (series, authority) = (self.own_series(change.series)?, self.authority()?);
        let bookings = series.bookings().map(|id| self.stored_booking(id));
        let reached = bookings
            .filter(|it| {
                authority.covers_booking(it) && SeriesChange::reaches(it, change.from, self.now())
            })
            .map(|it| (it.id, it.version));
        if !reached.eq(change.moves.iter().map(|(id, to)| (*id, to.placed_from))) {
            let space = keys::SPACE.get(self.store, series.space);
            let current = space.map_or(0, |space| space.schedule_revision);
            return Err(Refusal::StaleSchedule { current });
        }
        self.try_out(|copy| copy.change_occurrences(change))?;
        self.change_occurrences(change)
            .expect("it has passed on a copy of this state");
        let bookings = series
            .bookings()
            .map(|id| self.stored_booking(id))
            .collect();
        Ok(Outcome::Series { series, bookings })
    }

    fn change_occurrences(&mut self, change: &SeriesChange) -> Result<(), Refusal> {
        let mut conflicts = Vec::new();
        for ((id, to), part) in change.moves.iter().zip(0u16..) {
            let changed = match &change.title {
                Some(title) => self.set_title(*id, title.clone(), None, Some(*to)),
                None => self.move_booking(*id, to.desk, &to.placement, (None, None)),
            };
            match changed {
                Ok(_) => self.settle_marked(),
                Err(refusal) if refusal.is_transient() => return Err(refusal),
                Err(refusal) => conflicts.push(Conflict { part, refusal }),
            }
        }
        if conflicts.is_empty() {
            return Ok(());
        }
        limit_reasons(&mut conflicts);
        Err(Refusal::Conflicts(conflicts))
    }
}
