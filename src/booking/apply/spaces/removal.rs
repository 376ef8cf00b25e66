//! Removing and restoring spaces, halls and desks.
//!
//! ```text
//! bookings ahead? ─▶ archive ─▶ end waitlist entries ─▶ cancel bookings ─▶ ever booked? ── no ─▶ delete
//! ```
//!
//! The work of an entry is bounded, so a removal may take several. The first one archives the
//! target, so nobody can book it or wait for it in between, and an interrupted removal is finished
//! by asking again. A booking that has started runs to its end.

use crate::apply::Applier;
use crate::model::{
    Archived, Booking, Desk, EndOfWait, EventKind, Hall, InTheWay, MAX_BULK_CANCEL_BOOKINGS,
    MAX_IN_THE_WAY, Outcome, RecordKind, Refusal, Removal, RemovalProgress, RemovalState,
    RemovalTarget, Space,
};
use crate::store::keys;
use crate::values::{Added, DeskId, Instant, Interval, Label, Limit, SpaceId, UtcDay, gate};
use std::collections::BTreeSet;

/// The most seeks of one search for bookings, ahead or in the statistics. A hall needs at most one
/// for each of its 500 desks on each day that can be booked.
const MAX_SEEKS: Limit = Limit::raised(8_192, 200_000);
/// The most waitlist entries that one log entry ends.
const MAX_ENDED_WAITS: usize = 100;

/// The record of a [`RemovalTarget`].
pub(in crate::apply) enum TargetRecord {
    Space(Box<Space>),
    Hall(Hall),
    Desk(Desk),
}

impl TargetRecord {
    fn space(&self) -> SpaceId {
        match self {
            TargetRecord::Space(space) => space.id,
            TargetRecord::Hall(hall) => hall.space,
            TargetRecord::Desk(desk) => desk.space,
        }
    }

    fn archived(&self) -> Option<Archived> {
        match self {
            TargetRecord::Space(space) => space.archived.get(),
            TargetRecord::Hall(hall) => hall.archived.get(),
            TargetRecord::Desk(desk) => desk.archived.get(),
        }
    }
}

/// The desks that a removal concerns.
struct AffectedDesks {
    space: SpaceId,
    /// `None` for all desks of the space.
    desks: Option<BTreeSet<DeskId>>,
}

impl Applier<'_> {
    /// Removes a space, hall or desk, as far as one entry may.
    pub(in crate::apply) fn remove(&mut self, removal: &Removal) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let target = removal.target;
        let record = self.record_of(target)?;
        let scope = self.scope(&record);
        if !removal.cancel_bookings && record.archived().is_none() {
            self.check_no_bookings_ahead(&scope)?;
        }

        // Progress holds only while the target stays archived.
        let progress =
            if record.archived().is_some() { removal.progress } else { RemovalProgress::default() };

        // A desk that was archived only with its hall is now archived in its own right.
        if record.archived().is_none_or(|archived| archived.with_hall) {
            let at = self.now();
            self.set_archived(record, Some(Archived { at, with_hall: false }));
            self.record(scope.space, EventKind::Archived(target));
        }

        let bookings_before = self.head.totals.bookings;
        let state = self.continue_removal(removal, &scope, progress);
        let cancelled = bookings_before - self.head.totals.bookings;
        Ok(Outcome::Removed {
            state,
            bookings_cancelled: u32::try_from(cancelled).expect("a bounded number"),
        })
    }

    /// Takes the steps after archiving, until one of them has more work than this entry may do.
    fn continue_removal(
        &mut self,
        removal: &Removal,
        scope: &AffectedDesks,
        progress: RemovalProgress,
    ) -> RemovalState {
        if !self.end_waits(scope.space, removal.target) {
            return RemovalState::Unfinished(progress);
        }
        if let Some(day) = self.cancel_ahead(removal, scope, progress.day) {
            return RemovalState::Unfinished(RemovalProgress { day: Some(day), ..progress });
        }

        if self.was_ever_booked(scope) {
            return RemovalState::Archived;
        }

        let record = self.record_of(removal.target).expect("it was just archived");
        let state = self.delete(record, progress);
        if state == RemovalState::Deleted {
            self.record(scope.space, EventKind::Deleted(removal.target));
        }
        state
    }

    /// Brings an archived space, hall or desk back. Any other stays as it is.
    pub(in crate::apply) fn restore(&mut self, target: RemovalTarget) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let record = self.record_of(target)?;
        if let TargetRecord::Desk(desk) = &record
            && self.hall_of_desk(desk).is_archived()
        {
            return Err(Refusal::Archived(RecordKind::Hall));
        }

        if record.archived().is_some() {
            let AffectedDesks { space, desks } = self.scope(&record);
            let count = match desks {
                Some(desks) => desks.len(),
                None => crate::query::number_of_desks(self.store, space),
            };
            self.check_joins(space, count)?;

            self.set_archived(record, None);
            self.record(space, EventKind::Restored(target));
        }
        Ok(Outcome::Done)
    }

    /// Refuses to put desks, given by id and label, into an archived hall or in the place of an
    /// archived desk.
    pub(in crate::apply) fn check_not_archived<'l>(
        &self,
        hall: &Hall,
        mut drafts: impl Iterator<Item = (Option<DeskId>, &'l Label)>,
    ) -> Result<(), Refusal> {
        if hall.is_archived() {
            return Err(Refusal::Archived(RecordKind::Hall));
        }

        let archived = self.desks(hall).filter(Desk::is_archived);
        let (ids, labels): (BTreeSet<_>, BTreeSet<_>) =
            archived.map(|desk| (Some(desk.id), desk.label)).unzip();
        if drafts.any(|(id, label)| ids.contains(&id) || labels.contains(label)) {
            return Err(Refusal::Archived(RecordKind::Desk));
        }
        Ok(())
    }

    fn record_of(&self, target: RemovalTarget) -> Result<TargetRecord, Refusal> {
        let (record, kind) = match target {
            RemovalTarget::Space(id) => (
                keys::SPACE.get(self.store, id).map(Box::new).map(TargetRecord::Space),
                RecordKind::Space,
            ),
            RemovalTarget::Hall(id) => {
                (crate::query::hall(self.store, id).map(TargetRecord::Hall), RecordKind::Hall)
            }
            RemovalTarget::Desk(id) => {
                (keys::DESK.get(self.store, id).map(TargetRecord::Desk), RecordKind::Desk)
            }
        };
        record.ok_or(Refusal::NotFound(kind))
    }

    pub(in crate::apply) fn hall_of_desk(&self, desk: &Desk) -> Hall {
        keys::HALL.get(self.store, (desk.space, desk.hall)).expect("a desk's hall exists")
    }

    fn scope(&self, record: &TargetRecord) -> AffectedDesks {
        let desks = match record {
            TargetRecord::Space(_) => None,
            TargetRecord::Hall(hall) => Some(BTreeSet::from_iter(
                keys::DESK_OF_SPACE.all_of(self.store, (hall.space, hall.id)),
            )),
            TargetRecord::Desk(desk) => Some(BTreeSet::from([desk.id])),
        };
        AffectedDesks { space: record.space(), desks }
    }

    /// Archives a record, or restores it with `None`.
    fn set_archived(&mut self, record: TargetRecord, archived: Option<Archived>) {
        match record {
            TargetRecord::Space(mut space) => {
                space.archived = Added(archived);
                space.schedule_revision += 1;
                self.save_space(&space);

                // Only a restore has checked that the joins fit into one entry.
                let joins = archived.is_none() || !self.is_enabled(gate::FINISHES_LONG_WORK);
                if self.is_enabled(gate::STORES_SALES) {
                    for desk in crate::query::desks_of_space(self.store, space.id) {
                        self.follow_archiving(&desk);
                        if joins && !desk.is_archived() {
                            self.join_closings(&desk);
                        }
                    }
                }
            }
            TargetRecord::Hall(mut hall) => {
                // The booking rules read a desk but not its hall, so each desk carries the mark.
                let follows_hall = |desk: &Desk| desk.archived.is_none_or(|mark| mark.with_hall);
                let desks: Vec<Desk> = self.desks(&hall).filter(follows_hall).collect();
                for desk in desks {
                    let with_hall = archived.map(|mark| Archived { with_hall: true, ..mark });
                    self.mark_desk(desk, with_hall);
                }

                hall.archived = Added(archived);
                self.record(hall.space, EventKind::HallChanged { hall: hall.id });
                self.raise_hall(hall);
            }
            TargetRecord::Desk(mut desk) => {
                let hall = self.hall_of_desk(&desk);
                if archived.is_none() {
                    // An archived desk does not keep its hall from shrinking or from losing a zone.
                    desk.zone.take_if(|id| hall.zones.iter().all(|zone| zone.id != *id));
                    desk.at.x = desk.at.x.min(hall.plan.width);
                    desk.at.y = desk.at.y.min(hall.plan.height);
                    if let Ok(from_now_on) = Interval::new(self.now(), Instant::MAX) {
                        self.promotion.freed.push((desk.space, desk.id, from_now_on));
                    }
                }

                self.record(desk.space, EventKind::DeskChanged { desk: desk.id });
                self.mark_desk(desk, archived);
                self.raise_hall(hall);
            }
        }
    }

    /// Stores a desk as archived or restored.
    fn mark_desk(&mut self, mut desk: Desk, archived: Option<Archived>) {
        desk.archived = Added(archived);
        desk.version += 1;
        if self.is_enabled(gate::KEEPS_FORMER_LAYOUTS) {
            self.keep_former_desk(keys::DESK.get(self.store, desk.id).as_ref(), Some(&desk));
        }
        keys::DESK.save(self.store, &desk);
        self.follow_archiving(&desk);
        if archived.is_none() {
            self.join_closings(&desk);
        }
    }

    /// Refuses with a list of the bookings that have not ended, if there are any or the search
    /// stopped early.
    fn check_no_bookings_ahead(&self, scope: &AffectedDesks) -> Result<(), Refusal> {
        let has_not_ended = |interval: Interval| interval.ends() > self.now();
        let (bookings, rest) =
            self.find_bookings(scope, self.now().day(), MAX_IN_THE_WAY, has_not_ended);
        if bookings.is_empty() && rest.is_none() {
            return Ok(());
        }
        Err(Refusal::BookingsAhead { bookings: Vec::from_iter(bookings), more: rest.is_some() })
    }

    /// Cancels bookings that have not started. Returns the day to resume from, if there may be
    /// more.
    fn cancel_ahead(
        &mut self,
        removal: &Removal,
        scope: &AffectedDesks,
        from: Option<UtcDay>,
    ) -> Option<UtcDay> {
        let today = self.now().day();
        let from = from.map_or(today, |from| from.max(today));
        let has_not_started = |interval: Interval| interval.starts() > self.now();
        let limit = MAX_BULK_CANCEL_BOOKINGS.at(self.stamp.format);
        let (found, rest) = self.find_bookings(scope, from, limit, has_not_started);

        let mut ids: Vec<_> = found.iter().map(|found| found.booking).collect();
        let is_removed = |booking: &Booking| {
            booking.space == scope.space
                && scope.desks.as_ref().is_none_or(|all| all.contains(&booking.desk))
        };
        ids.retain(|id| self.clear_away(*id, is_removed));

        if let Some(notice) = &removal.notice
            && !ids.is_empty()
        {
            keys::notice::put(self.store, self.stamp.index, notice, ids);
        }
        rest
    }

    /// At most `limit` wanted bookings from a day on, and the day at which the search stopped
    /// early, if it did.
    fn find_bookings(
        &self,
        scope: &AffectedDesks,
        from: UtcDay,
        limit: usize,
        is_wanted: impl Fn(Interval) -> bool,
    ) -> (BTreeSet<InTheWay>, Option<UtcDay>) {
        let mut found = BTreeSet::new();
        let steps =
            keys::desk_scan::timetables(self.store, scope.space, scope.desks.as_ref(), from);
        for (seeks, step) in steps.enumerate() {
            let day = UtcDay::from_number(step.period);
            // A search that resumes must get past its first day, whose timetables the number of
            // desks bounds.
            if seeks >= MAX_SEEKS.at(self.stamp.format) && day > from {
                return (found, Some(day));
            }

            let Some(desk) = step.desk else { continue };
            let timetable = keys::desk_timetable::get(self.store, scope.space, day, desk);
            for taken in timetable.rows().filter(|taken| is_wanted(taken.interval)) {
                let booking = InTheWay { interval: taken.interval, desk, booking: taken.booking };
                // A booking across midnight is on two timetables.
                if found.len() == limit && !found.contains(&booking) {
                    return (found, Some(day));
                }
                found.insert(booking);
            }
        }
        (found, None)
    }

    /// Ends the waitlist entries that only the target can satisfy. Returns whether none is left.
    pub(in crate::apply) fn end_waits(&mut self, space: SpaceId, target: RemovalTarget) -> bool {
        let mut list = keys::wait_of_space::after(self.store, space, None, usize::MAX);
        list.retain(|(_, listed)| match target {
            RemovalTarget::Space(_) => true,
            RemovalTarget::Hall(hall) => listed.wanted.hall == hall,
            RemovalTarget::Desk(desk) => listed.wanted.desk == Some(desk),
        });

        for (id, _) in list.iter().take(MAX_ENDED_WAITS) {
            let wait = keys::WAIT.get(self.store, *id).expect("a list names entries that exist");
            self.end_wait_because(&wait, EndOfWait::NoPlace);
        }
        list.len() <= MAX_ENDED_WAITS
    }

    /// Whether any desk has or had a booking, even a cancelled one. A search that gets too long
    /// says yes: archiving loses nothing.
    fn was_ever_booked(&self, scope: &AffectedDesks) -> bool {
        let AffectedDesks { space, desks } = scope;
        // The statistics forget a booking that has moved away or is void, so such desks are
        // listed apart.
        let was_left = match desks {
            None => !keys::FORMER_DESK.newest_of(self.store, *space, None, 1).is_empty(),
            Some(desks) => {
                desks.iter().any(|desk| keys::FORMER_DESK.contains(self.store, (*space, *desk)))
            }
        };

        let max_seeks = MAX_SEEKS.at(self.stamp.format);
        let mut steps = keys::desk_scan::months(self.store, *space, desks.as_ref()).enumerate();
        was_left || steps.any(|(seeks, step)| step.desk.is_some() || seeks >= max_seeks)
    }
}
