//! Begins a [recheck](crate::model::bookings::recheck), and takes its steps.

use crate::apply::Applier;
use crate::model::{
    Booking, Desk, EventKind, MAX_STEP_FINDINGS, Outcome, RecheckFinding, RecheckProgress,
    RecheckStep, Refusal, RemovalTarget, Topic, Unavailable,
};
use crate::query;
use crate::store::keys;
use crate::values::{Added, SpaceId, gate};

impl Applier<'_> {
    /// Begins a recheck of a space, from its first booking. Returns whether one is needed, which it
    /// is not in a space without upcoming bookings.
    pub(in crate::apply) fn begin_recheck(&mut self, space: SpaceId) -> bool {
        let is_needed = self.is_enabled(gate::RECHECKS_BOOKINGS)
            && keys::desk_scan::timetables(self.store, space, None, self.now().day())
                .next()
                .is_some();
        if is_needed {
            let progress = RecheckProgress { space, edit: self.stamp.index, done: None };
            keys::RECHECK.put(self.store, space, &progress);
        }
        is_needed
    }

    /// Begins a recheck if an edit of a desk can concern its bookings.
    pub(in crate::apply) fn recheck_desk(&mut self, old: &Desk, new: &Desk) {
        let is_renamed = (&old.label, old.kind()) != (&new.label, new.kind());
        let has_new_rules = (old.active, old.zone) != (new.active, new.zone);
        let has_bookings = (is_renamed || has_new_rules) && self.begin_recheck(new.space);
        if is_renamed && has_bookings {
            keys::RENAMED_DESK.put(self.store, new.id, &self.stamp.index);
        }

        // Those who wait for this desk asked for another kind.
        if old.kind() != new.kind() && self.is_enabled(gate::RECHECKS_BOOKINGS) {
            // No later entry continues this, and the length of a list is limited.
            while !self.end_waits(new.space, RemovalTarget::Desk(new.id))
                && self.is_enabled(gate::FINISHES_LONG_WORK)
            {}
        }
    }

    /// Marks the bookings that the service has found, and stores how far the recheck has come.
    pub(in crate::apply) fn take_recheck_step(
        &mut self,
        step: &RecheckStep,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if step.findings.len() > MAX_STEP_FINDINGS.at(self.stamp.format) {
            return Err(Refusal::BadCommand);
        }

        // The step is out of date if another step or a new edit has come in between.
        let space = step.from.space;
        if query::recheck(self.store, space) != Some(step.from) {
            return Ok(Outcome::Done);
        }

        for finding in &step.findings {
            if let Some(booking) = self.booking_of_finding(finding) {
                self.mark_place(booking, finding.unavailable);
            }
        }

        match step.reached {
            None => keys::RECHECK.delete(self.store, space),
            done => keys::RECHECK.put(self.store, space, &RecheckProgress { done, ..step.from }),
        }
        Ok(Outcome::Done)
    }

    /// The booking of a finding that still holds. One that has left this desk or time was judged by
    /// its move, and one that staff have closed keeps its mark.
    pub(super) fn booking_of_finding(&self, finding: &RecheckFinding) -> Option<Booking> {
        keys::BOOKING.get(self.store, finding.booking).filter(|booking| {
            booking.is_active()
                && (booking.desk, booking.interval) == (finding.desk, finding.interval)
                && (booking.is_closed_by_staff.is_none() || booking.unavailable.is_none())
        })
    }

    /// Gives a booking that has not started its usual deadline back.
    fn restore_check_in(&self, booking: &mut Booking) {
        let is_awaited = booking.check_in.is_some() && booking.checked_in_at.is_none();
        if is_awaited && booking.interval.starts() > self.now() {
            let rule = self.rules_of(booking).check_in;
            booking.check_in = rule.map(|rule| rule.window(booking.interval));
        }
    }

    /// Marks a booking as unavailable or as usable again, and tells its people. They are also told
    /// if only its desk's label or kind has changed.
    pub(in crate::apply) fn mark_place(
        &mut self,
        mut booking: Booking,
        unavailable: Option<Unavailable>,
    ) {
        if booking.unavailable.get() == unavailable
            && !query::is_renamed_since(self.store, &booking)
        {
            return;
        }
        if unavailable.is_some() && booking.hold.is_some() {
            // An offer that cannot be used is taken back.
            self.cancel(booking);
            return;
        }

        if booking.unavailable.is_some() {
            self.restore_check_in(&mut booking);
        }
        // A place that cannot be used at all is charged only to a user who checks in, also where
        // nobody else has to.
        if unavailable.is_some_and(|reason| reason != Unavailable::PartlyClosed)
            && booking.interval.starts() > self.now()
            && booking.checked_in_at.is_none()
            && !booking.is_pending()
        {
            booking.check_in = booking.check_in.or(Some(booking.interval));
        }
        if unavailable.is_some() {
            booking.extend_check_in();
        }

        booking.unavailable = Added(unavailable);
        self.commit(&mut booking);
        self.record(booking.space, EventKind::PlaceChanged { booking: booking.id });
        self.email_user_of_series(&booking, Topic::Changed);
        self.notify_invitees(&booking, Topic::Changed);
    }
}
