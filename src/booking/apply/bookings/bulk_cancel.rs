//! Bulk cancel: cancels many bookings of a space at once.
//!
//! The work of an entry is bounded, so a bulk cancel may take several. Each goes through whole UTC
//! days in order, stops when it has cancelled or read enough, and returns where to resume. A
//! booking that has started keeps its desk, and its people are told. Cancellation deadlines do not
//! apply, since it is not the users who cancel.

use crate::apply::Applier;
use crate::model::{
    Booking, BulkCancel, Desk, MAX_BULK_CANCEL_BOOKINGS, MAX_BULK_CANCEL_DESKS,
    MAX_TIMETABLES_READ, Outcome, RecordKind, Refusal, Taken,
};
use crate::store::keys;
use crate::values::{BookingId, DeskId, Instant, Interval, SpaceId, UtcDay, gate};
use std::collections::BTreeSet;

impl Applier<'_> {
    pub(in crate::apply) fn bulk_cancel(
        &mut self,
        space: SpaceId,
        bulk_cancel: &BulkCancel,
    ) -> Result<Outcome, Refusal> {
        self.require_staff_of(space)?;
        keys::SPACE.get(self.store, space).ok_or(Refusal::NotFound(RecordKind::Space))?;
        bulk_cancel.validate().map_err(Refusal::Invalid)?;
        let desks = self.selected_desks(space, bulk_cancel)?;
        let starts = bulk_cancel.interval.starts().max(self.now());
        let interval =
            Interval::new(starts, bulk_cancel.interval.ends()).map_err(|_| Refusal::InThePast)?;

        let (mut found, resume_at) = self.bookings_to_cancel(space, desks.as_ref(), interval);
        let is_selected = |booking: &Booking| {
            booking.space == space
                && booking.interval.overlaps(interval)
                && desks.as_ref().is_none_or(|all| all.contains(&booking.desk))
        };
        found.retain(|id| {
            let booking = self.stored_booking(*id);
            if booking.interval.starts() > self.now() {
                return self.clear_away(*id, is_selected);
            }
            self.close_running(booking, interval, bulk_cancel.notice.as_ref());
            false
        });
        let cancelled = u32::try_from(found.len()).expect("a bounded number");

        if let Some(notice) = &bulk_cancel.notice
            && !found.is_empty()
        {
            keys::notice::put(self.store, self.stamp.index, notice, found);
        }
        Ok(Outcome::BulkCancelled { cancelled, resume_at })
    }

    /// The selected desks; `None` for all desks of the space.
    fn selected_desks(
        &self,
        space: SpaceId,
        bulk_cancel: &BulkCancel,
    ) -> Result<Option<BTreeSet<DeskId>>, Refusal> {
        // Whatever the request names must be in this space.
        for desk in &bulk_cancel.desks {
            let found = keys::DESK.get(self.store, *desk).filter(|desk| desk.space == space);
            found.ok_or(Refusal::NotFound(RecordKind::Desk))?;
        }
        let halls = keys::HALL.all_of(self.store, space);
        if let Some(hall) = bulk_cancel.hall
            && halls.iter().all(|known| known.id != hall)
        {
            return Err(Refusal::NotFound(RecordKind::Hall));
        }
        let mut zones = halls.iter().flat_map(|hall| &hall.zones);
        if let Some(zone) = bulk_cancel.zone
            && zones.all(|known| known.id != zone)
        {
            return Err(Refusal::NotFound(RecordKind::Zone));
        }

        if bulk_cancel.hall.is_none() && bulk_cancel.zone.is_none() && bulk_cancel.desks.is_empty()
        {
            return Ok(None);
        }

        // Start from the narrowest list that the request gives, and filter that by the rest.
        let candidates: Vec<DeskId> = match bulk_cancel.hall {
            _ if !bulk_cancel.desks.is_empty() => bulk_cancel.desks.iter().copied().collect(),
            Some(hall) => keys::DESK_OF_SPACE.all_of(self.store, (space, hall)),
            None => keys::DESK_OF_SPACE.all_under(self.store, space),
        };
        let is_selected = |desk: &Desk| {
            bulk_cancel.hall.is_none_or(|hall| desk.hall == hall)
                && bulk_cancel.zone.is_none_or(|zone| desk.zone == Some(zone))
        };
        let read = |id| keys::DESK.get(self.store, id).expect("the index of desks names them");
        let desks = candidates.into_iter().map(read).filter(is_selected);
        Ok(Some(desks.map(|desk| desk.id).collect()))
    }

    /// Returns as many cancellable bookings as one entry may cancel, and the time from which to
    /// resume.
    fn bookings_to_cancel(
        &self,
        space: SpaceId,
        desks: Option<&BTreeSet<DeskId>>,
        interval: Interval,
    ) -> (Vec<BookingId>, Option<Instant>) {
        let mut found: Vec<BookingId> = Vec::new();
        let mut timetables_read = 0;
        for day in keys::desk_timetable::days(self.store, space, interval) {
            let resume_at = Some(interval.starts().max(day.starts()));
            if timetables_read >= MAX_TIMETABLES_READ {
                return (found, resume_at);
            }

            let (read, timetables) = self.timetables(space, day, desks);
            timetables_read += read;
            for timetable in timetables {
                let may_cancel = |taken: &&Taken| {
                    taken.interval.overlaps(interval)
                        && (taken.interval.starts() > self.now() || self.is_still_to_tell(taken))
                };
                for taken in timetable.iter().filter(may_cancel) {
                    // A booking across midnight is on two timetables.
                    if found.contains(&taken.booking) {
                        continue;
                    }
                    if found.len() == MAX_BULK_CANCEL_BOOKINGS.at(self.stamp.format) {
                        return (found, resume_at);
                    }
                    found.push(taken.booking);
                }
            }
        }
        (found, None)
    }

    /// Whether the people of a running booking are still to be told that its desk is closed.
    fn is_still_to_tell(&self, running: &Taken) -> bool {
        self.is_enabled(gate::CLOSING_REACHES_EVERYBODY)
            && self.stored_booking(running.booking).unavailable.is_none()
    }

    /// Reads a day's timetables of these desks, or of all. Also returns how many it had to read:
    /// those of a few desks are read one by one, and otherwise the whole day is scanned.
    fn timetables(
        &self,
        space: SpaceId,
        day: UtcDay,
        desks: Option<&BTreeSet<DeskId>>,
    ) -> (usize, Vec<Vec<Taken>>) {
        match desks {
            Some(desks) if desks.len() <= MAX_BULK_CANCEL_DESKS => {
                let get = |desk: &DeskId| {
                    keys::desk_timetable::get(self.store, space, day, *desk).rows().collect()
                };
                (desks.len(), desks.iter().map(get).collect())
            }
            _ => {
                let all = keys::desk_timetable::of_day(self.store, space, day);
                let read = all.len();
                let selected = all
                    .into_iter()
                    .filter(|(desk, _)| desks.is_none_or(|desks| desks.contains(desk)));
                (read, selected.map(|(_, timetable)| timetable).collect())
            }
        }
    }
}
