//! Changing the upcoming bookings of a series, all or none.
//! Each is changed as a single one is, and every conflict is reported.

use super::limit_reasons;
use crate::{
    apply::{
        Entry,
        bookings::{Details, Patch},
    },
    bookings::group_and_series::{Conflict, SeriesChange},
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
            return Err(self.stale_schedule(series.space));
        }
        self.atomically(|entry| entry.change_occurrences(change))?;
        let bookings = series
            .bookings()
            .map(|id| self.stored_booking(id))
            .collect();
        Ok(Outcome::Series { series, bookings })
    }

    fn change_occurrences(&mut self, change: &SeriesChange) -> Result<(), Refusal> {
        let (mut conflicts, mut answers) = (Vec::new(), change.answers.0.iter().flatten());
        for ((id, to), part) in change.moves.iter().zip(0u16..) {
            let patch = Patch {
                to: Some((*to).into()),
                title: change.title.clone(),
                details: answers.next().cloned().map(|answers| Details {
                    answers: Some(answers),
                    attendees: None,
                }),
                expected_version: None,
            };
            match self.change_booking(*id, patch) {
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
