//! Saves a space's holidays, and cancels their bookings in the same entry.

use crate::apply::Applier;
use crate::model::{
    Booking, EndOfWait, HolidayChange, MAX_HOLIDAY_FINDINGS, MAX_WAITS_PER_SPACE, Outcome,
    RecordKind, Refusal, SpaceDetails,
};
use crate::store::keys;
use crate::values::{BookingId, LocalDate};
use std::collections::BTreeMap;

impl Applier<'_> {
    pub(in crate::apply) fn close_for_holidays(
        &mut self,
        change: &HolidayChange,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let space = keys::SPACE.get(self.store, change.space);
        let space = space.ok_or(Refusal::NotFound(RecordKind::Space))?;
        if change.findings.len() > MAX_HOLIDAY_FINDINGS
            || change.cleared.len() > change.closures.len()
        {
            return Err(Refusal::BadCommand);
        }
        if space.schedule_revision != change.revision {
            return Err(self.stale_schedule(space.id));
        }

        // The new revision outdates the waitlist, so nobody is given a desk that is freed below.
        let details = SpaceDetails { closures: change.closures.clone(), ..space.details };
        let outcome = self.put_space(Some(space.id), details, None)?;

        let is_closed = |place: &Booking| change.cleared_date(place.interval).is_some();
        let mut cancelled = BTreeMap::<LocalDate, Vec<BookingId>>::new();
        for finding in &change.findings {
            let found = self.booking_of_finding(finding);
            let Some(booking) = found.filter(|booking| booking.space == space.id) else {
                continue;
            };

            let Some(date) = change.cancelling_date(finding, self.now()) else {
                self.mark_place(booking, finding.unavailable);
                continue;
            };
            if self.clear_away(booking.id, is_closed) {
                cancelled.entry(date).or_default().push(booking.id);
            }
        }

        let notices = change.closures.iter().filter_map(|closure| {
            let name = closure.reason.as_ref()?.as_str().parse().ok()?;
            Some((name, cancelled.remove(&closure.date)?))
        });
        keys::notice::put_several(self.store, self.stamp.index, notices.collect());

        self.end_waits_in_holidays(change);
        Ok(outcome)
    }

    /// Ends the waitlist entries for closed time, so that their users get no second email. The
    /// leader places the other entries again.
    fn end_waits_in_holidays(&mut self, change: &HolidayChange) {
        let list = keys::wait_of_space::after(self.store, change.space, None, MAX_WAITS_PER_SPACE);
        for (id, listed) in list {
            let is_closed = change.cleared.iter().any(|(_, closed)| closed.covers(listed.interval));
            if is_closed
                && !listed.held
                && let Some(wait) = keys::WAIT.get(self.store, id)
            {
                self.end_wait_because(&wait, EndOfWait::NoPlace);
            }
        }
    }
}
