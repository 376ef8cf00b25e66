//! [Shifts](crate::model::bookings::shift) bookings, so that they keep their local times.

use crate::apply::Applier;
use crate::model::{
    Booking, EventKind, MAX_SHIFTS, Outcome, Placement, RecordKind, Refusal, Shift, Topic,
};
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::{Rule, check_coherent};
use crate::rules::bookings::origin::Origin;
use crate::rules::memberships::settlement::SettlementCause;
use crate::store::keys;
use crate::values::{Added, Interval, LocalStart, Since};

impl Applier<'_> {
    /// Applies the shifts in their order, which lets each booking make room for the next.
    pub(in crate::apply) fn shift_bookings(
        &mut self,
        shifts: &[Shift],
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if shifts.len() > MAX_SHIFTS {
            return Err(Refusal::BadCommand);
        }
        for shift in shifts {
            self.check_is_current(&shift.to)?;
        }

        // Staff may have to be told. The proposer repeats the command if they are not all known yet.
        if !self.index_all_staff() {
            return Ok(Outcome::Done);
        }

        let freed = self.promotion.freed.clone();
        let given_up = self.promotion.given_up.clone();
        for shift in shifts {
            self.shift_booking(shift);
        }

        // The time that a booking leaves is for its neighbour, not for the waitlist.
        self.promotion.freed = freed;
        self.promotion.given_up = given_up;
        Ok(Outcome::Done)
    }

    fn check_is_current(&self, placement: &Placement) -> Result<(), Refusal> {
        check_coherent(placement)?;
        let space = keys::SPACE.get(self.store, placement.space);
        let space = space.ok_or(Refusal::NotFound(RecordKind::Space))?;
        if space.schedule_revision != placement.schedule_revision {
            return Err(self.stale_schedule(space.id));
        }
        Ok(())
    }

    fn shift_booking(&mut self, shift: &Shift) {
        let Some(old) = keys::BOOKING.get(self.store, shift.booking) else {
            return;
        };
        let place = if shift.is_of_approved_place { old.as_approved() } else { Some(old.clone()) };
        let Some(place) = place else {
            return;
        };
        let is_as_seen =
            place.space == shift.to.space && (place.charged(), place.local) == shift.from;
        let has_begun = place.interval.starts().min(shift.to.interval.starts()) <= self.now();
        if !is_as_seen || has_begun {
            return;
        }

        let new_place = if self.can_shift(&place, &shift.to) {
            shifted(&place, &shift.to)
        } else {
            Booking { local: shift.local_if_stays, ..place.clone() }
        };
        let mut new = if shift.is_of_approved_place {
            Booking { approved_as: Added(Some(Box::new((&new_place).into()))), ..old.clone() }
        } else {
            new_place.clone()
        };
        self.commit_shift(&old, &mut new);

        // A cancelled date of a series only waits for its return.
        if !old.is_active() {
            return;
        }

        let keeps_time = (new_place.local.date, new_place.local.minute)
            == (place.local.date, place.local.minute);
        if keeps_time {
            self.mark_before_format_13(&new_place, SettlementCause::Other);
        } else {
            self.mark_new_dates_before_format_13(&place, &new_place);
        }

        // The opening hours may cover it again, or no longer.
        if !keeps_time || place.unavailable.is_some() {
            self.begin_recheck(place.space);
        }

        if !keeps_time {
            self.tell_of_shift(&old, &new, Some(place.local));
            self.email_staff_about(&new);
        } else if !shift.is_silent {
            self.tell_of_shift(&old, &new, None);
        }
    }

    /// Only the place is judged: the booking has passed the other rules with this local time.
    fn can_shift(&self, place: &Booking, to: &Placement) -> bool {
        if !place.is_active() {
            return true;
        }

        let admission = Admission::new(self.view(), Origin::Undo, place.user)
            .for_guest(place.is_guest())
            .with_moving(Some(place.clone()));

        // An amount was agreed for the local time, which stays.
        let admission =
            if place.agreed_amount.is_some() { admission.returning_to(place) } else { admission };
        let case = admission.case(place.desk, to);
        case.is_ok_and(|case| case.admit_by(Rule::OF_SHIFTS).is_ok())
            && self.check_fits_user(&shifted(place, to)).is_ok()
    }

    /// Emails the booking's people. `lost` is the local start that it could not keep.
    fn tell_of_shift(&mut self, old: &Booking, new: &Booking, lost: Option<LocalStart>) {
        let booking = new.id;
        self.record(new.space, EventKind::TimeZoneRulesChanged { since: Since, booking, lost });

        // The record of a move emails the user of a single booking already.
        if new.recurring_event().is_some() {
            self.email_user_of_series(new, Topic::Changed);
        } else if old.interval == new.interval {
            self.record(new.space, EventKind::UserEmailDue { since: Since, booking });
        }
        self.notify_invitees(new, Topic::Changed);
    }
}

/// A booking at other instants, with its check-in window as far from its start as before.
fn shifted(old: &Booking, to: &Placement) -> Booking {
    let check_in = old.check_in.and_then(|window| {
        let opens = to.interval.starts().minus_ms(old.interval.starts().ms_since(window.starts()));
        Interval::new(opens, opens.plus_ms(window.length_ms())).ok()
    });

    let mut new = Booking { local: to.local, check_in, ..old.clone() };
    new.set_time(to.interval, to.interval);
    new
}
