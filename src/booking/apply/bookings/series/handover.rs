//! Handing a series to another member.
//!
//! Its upcoming bookings become theirs, and keep their ids, texts, attendees and approval. The past
//! ones stay with the former user, who has paid for them. What was private to that user is dropped:
//! their answers, and whatever the cancelled dates had of their own.

use crate::apply::Applier;
use crate::apply::bookings::batch::refuse_all;
use crate::model::{
    AdmittedBy, Booking, BookingInfo, CalendarEvent, Conflict, EventKind, Handover, Intent,
    NewDate, Outcome, Part, PartNews, PartText, Placement, RecordKind, Refusal, Series,
    SeriesChange, Topic, User,
};
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::check_coherent;
use crate::rules::bookings::origin::Origin;
use crate::rules::memberships::settlement::SettlementCause;
use crate::store::keys::{self, series_details};
use crate::store::lookups::must_verify;
use crate::values::{Added, BookingId, Instant, Since, UserId, gate};

impl Applier<'_> {
    /// Hands over all upcoming dates, or none. It writes even if it refuses, so it must run
    /// atomically.
    pub(super) fn hand_over_series(&mut self, handover: &Handover) -> Result<Outcome, Refusal> {
        let mut series = self.own_series(handover.series)?;
        // An outside customer's bookings are those of a guest, which no member can take over.
        if series.bookings().next().is_some_and(|id| self.stored_booking(id).has_no_host()) {
            return Err(Refusal::Forbidden);
        }
        if handover.user == series.user {
            return Ok(self.series_outcome(series));
        }
        let mut intent = self.intent_of(&series);
        for part in &intent.parts {
            if !self.may_change_part(&series, part)? {
                return Err(Refusal::Forbidden);
            }
        }
        self.check_successor(&series, handover.user)?;

        let mut upcoming: Vec<_> = series.bookings().map(|id| self.stored_booking(id)).collect();
        series.sort(&mut upcoming);
        upcoming.retain(|booking| booking.interval.starts() > self.now());
        let active =
            upcoming.iter().filter(|own| SeriesChange::reaches(own, Instant::EPOCH, self.now()));
        self.check_may_pass_on_amounts(&series, &intent, &upcoming)?;
        let placed = handover.dates.iter().map(|(id, to)| (*id, to.placed_from));
        if !active.map(|booking| (booking.id, booking.version)).eq(placed) {
            return Err(self.stale_schedule(series.space));
        }

        self.admit_account(handover.user, AdmittedBy::Booking);
        self.tell_former_user(&series, &intent, &upcoming);
        if self.is_enabled(gate::HANDS_OVER_ONLY_THE_MEETING) {
            self.drop_private_texts(&series, &intent, &upcoming);
        }
        self.give_series_to(&mut series, &mut intent, handover.user)?;
        self.hand_over_dates(&series, handover)?;

        // A cancelled date that is restored must be the new user's too.
        for cancelled in upcoming.iter().filter(|booking| !booking.is_active()) {
            self.commit_handover(cancelled, &mut given_to(series.user, cancelled));
        }

        self.tell_of_handover(&series, &intent, &upcoming);
        self.save_changed_intent(&mut series, intent)?;
        Ok(self.series_outcome(series))
    }

    /// Checks that the caller may give a series to this member. Its texts go out in their name and
    /// its dates use their allowance, so a member needs a sign of trust: one team, or an accepted
    /// invitation.
    fn check_successor(&self, series: &Series, id: UserId) -> Result<(), Refusal> {
        let unknown = Refusal::NotFound(RecordKind::User);
        let user = keys::USER.get(self.store, id).filter(User::is_active);
        let user = user.filter(|user| !must_verify(self.store, user)).ok_or(unknown.clone())?;
        if self.authority()?.manages(series.space) {
            return Ok(());
        }

        let own_team = keys::USER.get(self.store, series.user).and_then(|own| own.team());
        let is_teammate = own_team.is_some() && own_team == user.team();
        let mut attendees = series_details::attendees(self.store, series.id).into_iter();
        let has_accepted = attendees
            .any(|listed| listed.attendee.user == Some(id) && listed.attendee.accepted.is_some());

        let is_willing = user.privacy().bookable_by_others && (is_teammate || has_accepted);
        (is_willing && user.is_admitted()).ok_or(unknown)
    }

    /// Only staff can make another member pay an amount that was agreed with this one.
    fn check_may_pass_on_amounts(
        &self,
        series: &Series,
        intent: &Intent,
        upcoming: &[Booking],
    ) -> Result<(), Refusal> {
        let of_later_dates = |part: &Part| {
            part.template.agreed_amount.is_some() && intent.end_of(part) >= Some(self.today())
        };
        let has_amount = intent.parts.iter().any(of_later_dates)
            || upcoming.iter().any(|booking| booking.agreed_amount.is_some());
        if has_amount && !self.authority()?.manages(series.space) {
            return Err(Refusal::HasAgreedAmount(Since));
        }
        Ok(())
    }

    fn drop_private_texts(&mut self, series: &Series, intent: &Intent, upcoming: &[Booking]) {
        for part in &intent.parts {
            let has_dates = upcoming.iter().any(|booking| {
                intent.date_of(booking.id).is_some_and(|date| date.part == Some(part.number))
            });
            let goes_on = has_dates || intent.end_of(part) >= self.today().previous();

            let old = series_details::text(self.store, series.id, part.number);
            let text =
                if goes_on { PartText { answers: Vec::new(), ..old } } else { PartText::default() };
            series_details::put_text(self.store, series.id, part.number, text);
        }

        for booking in upcoming.iter().filter(|booking| booking.info.is_some()) {
            let mut info = BookingInfo {
                answers: Added(None),
                approved_answers: None,
                former_answers: None,
                ..keys::booking_info::get(self.store, booking)
            };

            // A cancelled date comes back as a usual one, if it is restored.
            if !booking.is_active() {
                let part = intent.date_of(booking.id).and_then(|date| date.part);
                let usual = part.map(|part| series_details::text(self.store, series.id, part));
                let usual = usual.unwrap_or_default();
                info.title = usual.title;
                info.description = usual.description;
                self.erase_attendees_of_date_alone(booking, series.id);
            }
            keys::booking_info::put(self.store, booking, &info);
        }
    }

    /// Moves the series' own record and its indexes.
    fn give_series_to(
        &mut self,
        series: &mut Series,
        intent: &mut Intent,
        user: UserId,
    ) -> Result<(), Refusal> {
        keys::SERIES_OF_USER.remove(self.store, (series.user, series.id));
        keys::ROLLING_OF_USER.remove(self.store, (series.user, series.id));
        if self.is_enabled(gate::SHARES_EMAILS) {
            series.handovers.get_or_insert_default().push((self.stamp.index, series.user));
        }
        series.user = user;
        keys::SERIES_OF_USER.insert(self.store, (user, series.id));

        // The consent and the Undo were the former user's.
        intent.accepts_costs = Added(None);
        intent.last_cancellation = None;
        intent.interruption = Added(None);
        intent.resumed_at = Some(self.now());
        self.forget_past_absences(series, intent);

        // For the new user's limits, it is a new series.
        self.check_rolling_limits(&Series { intent: Added(None), ..series.clone() }, intent)
    }

    fn hand_over_dates(&mut self, series: &Series, handover: &Handover) -> Result<(), Refusal> {
        let mut conflicts = Vec::new();
        for ((id, to), part) in handover.dates.iter().zip(0u16..) {
            match self.atomically(|applier| applier.hand_over_date(series, *id, &to.placement)) {
                Ok(()) => {}
                Err(refusal) if refusal.is_transient() => return Err(refusal),
                Err(refusal) => conflicts.push(Conflict { part, refusal }),
            }
        }
        if conflicts.is_empty() { Ok(()) } else { Err(refuse_all(conflicts, self.stamp.format)) }
    }

    /// It writes even if it refuses, so it must run atomically.
    fn hand_over_date(
        &mut self,
        series: &Series,
        id: BookingId,
        placement: &Placement,
    ) -> Result<(), Refusal> {
        check_coherent(placement)?;
        let old = self.stored_booking(id);
        if placement.interval != old.charged() {
            return Err(Refusal::BadCommand);
        }
        if old.approved_as.is_some() {
            return Err(Refusal::ApprovalPending);
        }

        // To give a date away is to give it up, so the cancellation deadline holds.
        let authority = self.authority()?;
        self.may_cancel(authority, &old)?;

        let date = NewDate { date: old.local.date, placement: *placement };
        let costs_before = self.costs_around(series, &date);

        // A team that pays for both users must get the time back before it is asked for it again.
        self.lift(&old);
        self.mark_before_format_13(&old, SettlementCause::Other);
        self.charge_marked();

        // The notice and the length were judged when it was booked.
        let admission = Admission::new(self.view(), Origin::Undo, series.user);
        let given = given_to(series.user, &old);
        let admitted = admission.returning_to(&given).admit(old.desk, placement)?;

        let mut new = Booking { checked_in_at: None, ..admitted.place(&given) };
        // If the rules of its time zone have just changed, the leader's search needs the old start.
        new.local = old.local;
        self.commit_handover(&old, &mut new);
        self.settle_marked();

        // Only staff can make a member pay extra.
        if !authority.manages(old.space) && self.costs_around(series, &date) > costs_before {
            return Err(Refusal::NotInPlan);
        }
        Ok(())
    }

    /// Takes the series' events out of the calendar of its present user.
    fn tell_former_user(&mut self, series: &Series, intent: &Intent, upcoming: &[Booking]) {
        let mut events = Vec::new();
        for part in &intent.parts {
            let recipients = self.recipients_of_part(series, intent, part.number);
            if series.first.is_some()
                && let Some(booking) = recipients.get(&None)
            {
                events.push((*booking, CalendarEvent::Part(part.number, PartNews::Updated)));
            }
        }
        events.extend(with_own_events(intent, upcoming).map(|own| (own.id, CalendarEvent::Date)));

        for (booking, event) in events {
            let due = EventKind::SeriesEmailDue {
                since: Since,
                series: series.id,
                booking,
                number: None,
                topic: Topic::Cancelled,
                event: Added(Some(event)),
                former_user: Added(Some(series.user)),
            };
            self.record(series.space, due);
        }
    }

    /// Sends the new user all events, and the attendees those with their new host.
    fn tell_of_handover(&mut self, series: &Series, intent: &Intent, upcoming: &[Booking]) {
        for part in &intent.parts {
            for to in self.recipients_of_part(series, intent, part.number) {
                let topic = if to.0.is_none() { Topic::Booked } else { Topic::Changed };
                self.note_part_email(series, to, part.number, PartNews::Updated, topic);
            }
        }
        for booking in with_own_events(intent, upcoming) {
            self.email_user_of_series(booking, Topic::Booked);
            if self.is_enabled(gate::HANDS_OVER_ONLY_THE_MEETING) {
                let given = self.stored_booking(booking.id);
                for number in self.recipients_of_date(&given).into_iter().flatten() {
                    self.note_series_email(&given, Some(number), Topic::Changed);
                }
            }
        }
    }
}

/// A booking as another user's. An exception from the former user's quotas does not pass to them.
fn given_to(user: UserId, booking: &Booking) -> Booking {
    let overrides = Added(booking.overrides().without_quotas().unless_empty());
    Booking { user, overrides, ..booking.clone() }
}

/// The active dates that calendars have as events of their own.
fn with_own_events<'a>(
    intent: &'a Intent,
    bookings: &'a [Booking],
) -> impl Iterator<Item = &'a Booking> {
    let has_own = |id| intent.date_of(id).is_some_and(|date| date.has_own_event);
    bookings.iter().filter(move |booking| booking.is_active() && has_own(booking.id))
}
