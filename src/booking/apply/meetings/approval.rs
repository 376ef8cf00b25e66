//! Pending bookings: approving, declining and expiring them.
//!
//! See [`crate::model::meetings::approval`].

use crate::apply::{Applier, check_version};
use crate::model::{
    AdmittedBy, Approval, Booking, Dates, Decision, EventKind, Outcome, Part, RecordKind, Refusal,
    Topic,
};
use crate::query;
use crate::rules::authorization::{Authority, own_booking};
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{Added, BookingId, LocalDate, Notice, SeriesId, gate};

impl Applier<'_> {
    pub(super) fn approve(
        &mut self,
        id: BookingId,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        let mut booking = self.booking_to_decide(id)?;
        if booking.approval.get() == Some(Approval::Approved) && booking.cancelled_at.is_none() {
            return Ok(Outcome::Booking(booking));
        }
        check_pending(&booking, expected_version)?;
        self.check_may_approve_for(booking.user)?;

        let mut info = keys::booking_info::get(self.store, &booking);
        if info.approved_answers.take().is_some() {
            keys::booking_info::put(self.store, &booking, &info);
        }
        self.commit_approval(&mut booking);

        self.record(booking.space, EventKind::Approved { booking: id });
        if booking.recurring_event().is_some() {
            self.series.approved.push(id);
        }
        self.email_user_of_series(&booking, Topic::Booked);
        self.notify_invitees(&booking, Topic::Booked);
        Ok(Outcome::Booking(booking))
    }

    /// Stores a pending booking as approved, which admits its user, and tells nobody.
    pub(in crate::apply) fn commit_approval(&mut self, booking: &mut Booking) {
        self.admit_account(booking.user, AdmittedBy::Approval);
        booking.approval = Added(Some(Approval::Approved));
        booking.approved_as = Added(None);
        self.commit(booking);
    }

    pub(super) fn decline(
        &mut self,
        id: BookingId,
        expected_version: Option<u32>,
        reason: Option<Notice>,
    ) -> Result<Outcome, Refusal> {
        let booking = self.booking_to_decide(id)?;
        if booking.approval.get() == Some(Approval::Declined) {
            return Ok(Outcome::Booking(booking));
        }

        check_pending(&booking, expected_version)?;
        Ok(Outcome::Booking(self.end_request(booking, Approval::Declined, reason)))
    }

    /// Cancels a request, or takes a waiting change back.
    fn end_request(
        &mut self,
        booking: Booking,
        ending: Approval,
        reason: Option<Notice>,
    ) -> Booking {
        self.record(booking.space, EventKind::Declined { booking: booking.id });
        match booking.as_approved() {
            Some(approved) => self.return_to(approved, reason),
            None => {
                if ending == Approval::Declined {
                    self.save_before_staff_cancel(&booking);
                }
                let ended = self.cancel_as(booking, ending, reason);
                self.restore_weekdays(&ended);
                ended
            }
        }
    }

    /// Approves or declines the pending bookings among these dates of a series.
    pub(super) fn decide_series(
        &mut self,
        id: SeriesId,
        dates: &Dates,
        decision: &Decision,
        later_until: Option<LocalDate>,
    ) -> Result<Outcome, Refusal> {
        let authority = self.authority()?;
        let (series, mut chosen) =
            query::series(self.store, id).ok_or(Refusal::NotFound(RecordKind::Series))?;

        chosen.retain(|booking| authority.manages(booking.space));
        if chosen.is_empty() {
            return Err(if authority.covers(series.user) {
                Refusal::Forbidden
            } else {
                Refusal::NotFound(RecordKind::Series)
            });
        }

        chosen.retain(|booking| match dates {
            Dates::Between(first, last) => (*first..=*last).contains(&booking.interval.starts()),
            Dates::Seen(seen) => seen.contains(&(booking.id, booking.version)),
        });

        // As for a single booking, repeating a decision succeeds and changes nothing.
        let wanted =
            if *decision == Decision::Approve { Approval::Approved } else { Approval::Declined };
        if !chosen
            .iter()
            .any(|booking| booking.is_pending() || booking.approval.get() == Some(wanted))
        {
            return Err(Refusal::NotPending);
        }

        if *decision == Decision::Approve {
            self.check_may_approve_for(series.user)?;
        }

        chosen.retain(Booking::is_pending);
        let decided = Vec::from_iter(chosen.iter().map(|booking| booking.id));
        for booking in chosen {
            match decision {
                Decision::Approve => drop(self.approve(booking.id, None)),
                Decision::Decline(reason) => {
                    self.end_request(booking, wanted, reason.clone());
                }
            }
        }

        if let Some(until) = later_until {
            self.decide_later_dates(id, &decided, decision, until);
            return Ok(self.series_outcome(self.stored_series(id)));
        }
        Ok(self.series_outcome(series))
    }

    /// Extends a decision on some bookings to the dates that their parts will book later.
    fn decide_later_dates(
        &mut self,
        id: SeriesId,
        decided: &[BookingId],
        decision: &Decision,
        until: LocalDate,
    ) {
        let mut series = self.stored_series(id);
        let Some(mut intent) = series.intent.as_deref().cloned() else {
            return;
        };

        // Staff have seen a part if they have decided a date that is as the part says.
        let shows = |part: &Part| {
            let mut dates = decided.iter().filter_map(|id| intent.date_of(*id));
            dates.any(|date| {
                date.part == Some(part.number)
                    && part.template.describes(date.date, &self.stored_booking(date.booking))
            })
        };
        let seen =
            Vec::from_iter(intent.parts.iter().filter(|part| shows(part)).map(|part| part.number));

        if *decision == Decision::Approve {
            for part in intent.parts.iter_mut().filter(|part| seen.contains(&part.number)) {
                part.template.approved_until = part.template.approved_until.max(Some(until));
            }
            self.save_intent(&mut series, intent);
        } else if seen.contains(&intent.last_part().number) && intent.last_part().former.is_none() {
            self.end_rolling(id);
        }
    }

    /// Looks up a booking, and checks that the caller is staff of its space.
    fn booking_to_decide(&self, id: BookingId) -> Result<Booking, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;
        Ok(booking)
    }

    /// Ends a request that nobody has decided by its start. Unlike a hold, a request also expires
    /// if the cluster was down.
    pub(in crate::apply) fn expire_request(&mut self, timer: Timer) {
        let booking = self.stored_booking(BookingId::from_number(timer.id));
        self.end_request(booking, Approval::Expired, None);
    }

    /// The approval of a cancelled booking that is restored. Undo by staff does not approve a
    /// request that can still be decided.
    pub(in crate::apply) fn restored_approval(
        &self,
        authority: Authority,
        old: &Booking,
        needs_approval: bool,
    ) -> Option<Approval> {
        if old.approval.get() == Some(Approval::Approved)
            && self.is_enabled(gate::REMEMBERS_APPROVALS)
        {
            return old.approval.get();
        }

        if !authority.manages(old.space) {
            return needs_approval.then_some(Approval::Pending);
        }

        old.approval.map(|approval| {
            let is_open = approval != Approval::Approved && old.interval.starts() > self.now();
            if is_open { Approval::Pending } else { Approval::Approved }
        })
    }

    /// Indexes a pending booking and sets the timer at which it expires.
    pub(in crate::apply) fn await_decision(&mut self, booking: &Booking) {
        if booking.is_pending() {
            self.arm(expiry(booking));
            keys::PENDING.insert(self.store, ((), booking.id));
            if booking.has_no_host() {
                keys::PUBLIC_PENDING.insert(self.store, (booking.space, booking.id));
            }
        }
    }

    /// Reverses [`Self::await_decision`].
    pub(in crate::apply) fn stop_awaiting_decision(&mut self, booking: &Booking) {
        if booking.is_pending() {
            self.disarm(expiry(booking));
            keys::PENDING.remove(self.store, ((), booking.id));
            keys::PUBLIC_PENDING.remove(self.store, (booking.space, booking.id));
        }
    }
}

fn check_pending(booking: &Booking, expected_version: Option<u32>) -> Result<(), Refusal> {
    if !booking.is_pending() {
        return Err(Refusal::NotPending);
    }
    check_version(expected_version, booking.version)
}

fn expiry(booking: &Booking) -> Timer {
    Timer { due: booking.first_start(), kind: TimerKind::RequestExpires, id: booking.id.number() }
}
