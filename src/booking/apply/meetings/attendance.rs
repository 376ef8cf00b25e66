//! The actions of attendees: replying to an invitation, arriving, and opting out of emails.

use std::collections::BTreeSet;

use crate::apply::Applier;
use crate::apply::bookings::SAME_VISIT_MS;
use crate::model::meetings::invitation::digest;
use crate::model::{
    Actor, Attendance, Attendee, Booking, EventKind, InvitationToken, LinkAction, Meeting, Outcome,
    RecordKind, Refusal, Response, Topic,
};
use crate::query::{self, InvitedDate};
use crate::rules::authorization::own_booking;
use crate::rules::bookings::judge::guests::{check_capacity, check_room_for};
use crate::store::keys;
use crate::values::{Added, BookingId, DAY_MS, Instant, Since, gate};

impl Applier<'_> {
    /// The caller's invitations to a meeting. After a change of address, an account can be listed
    /// twice.
    fn own_invitations(&self, meeting: Meeting) -> Result<Vec<InvitedDate>, Refusal> {
        self.authority()?;

        let is_own = |attendee: &Attendee| {
            attendee.user.map(Actor::Member) == Some(self.actor)
                && attendee.state != Attendance::Removed
        };
        let mut own = Vec::new();
        for booking in query::dates_of(self.store, meeting) {
            let listed = keys::ATTENDEE.all_of(self.store, booking.id).into_iter().filter(is_own);
            own.extend(listed.map(|attendee| InvitedDate { booking: booking.clone(), attendee }));
        }

        if own.is_empty() {
            return Err(Refusal::NotFound(RecordKind::Booking));
        }
        Ok(own)
    }

    pub(super) fn decline_attendance(&mut self, id: BookingId) -> Result<Outcome, Refusal> {
        let own = self.own_invitations(Meeting::Booking(id))?;
        self.decline_dates(own);
        Ok(Outcome::Done)
    }

    pub(super) fn respond_as_member(
        &mut self,
        meeting: Meeting,
        response: Response,
    ) -> Result<Outcome, Refusal> {
        self.respond_to_meeting(meeting, self.own_invitations(meeting)?, response)
    }

    /// Replies for these dates, and for those that their series will book later.
    fn respond_to_meeting(
        &mut self,
        meeting: Meeting,
        dates: Vec<InvitedDate>,
        response: Response,
    ) -> Result<Outcome, Refusal> {
        let (Meeting::Series(series), true) =
            (meeting, self.is_enabled(gate::STORES_SERIES_INTENT))
        else {
            return self.respond(dates, response);
        };

        self.atomically(|applier| {
            let mut goes_on = false;
            for number in BTreeSet::from_iter(dates.iter().map(|date| date.attendee.number)) {
                goes_on |= applier.reply_to_series(series, number, response);
            }

            let has_booked_dates = dates.iter().any(|date| date.is_to_come(applier.now()));
            if goes_on && !has_booked_dates {
                return Ok(Outcome::Done);
            }
            applier.respond(dates, response)
        })
    }

    /// Carries out an action by the holder of an invitation's link.
    pub(super) fn use_invitation(
        &mut self,
        token: InvitationToken,
        action: LinkAction,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;

        // This link may be older than its meeting's attendees, who are erased in time.
        if action == LinkAction::SetEmails(true)
            && self.is_enabled(gate::REMEMBERS_OPT_OUT_LINKS)
            && let Some(key) = keys::OPT_OUT_LINK.get(self.store, token.digest())
        {
            keys::OPTED_OUT.remove(self.store, key);
            return Ok(Outcome::Done);
        }

        let mut dates = query::invitation(self.store, token);
        let address = dates
            .first()
            .and_then(|date| date.attendee.person.email.as_ref())
            .ok_or(Refusal::TokenInvalid)?;
        let key = digest(address);
        dates.retain(|date| date.attendee.state != Attendance::Removed);

        match action {
            LinkAction::SetEmails(true) => keys::OPTED_OUT.remove(self.store, key),
            LinkAction::SetEmails(false) => {
                keys::OPTED_OUT.insert(self.store, key);
                if self.is_enabled(gate::REMEMBERS_OPT_OUT_LINKS) {
                    keys::OPT_OUT_LINK.put(self.store, token.digest(), &key);
                }
            }
            LinkAction::Respond(response, None) => {
                return self.respond_to_meeting(token.meeting, dates, response);
            }
            LinkAction::Respond(response, Some(only)) => {
                dates.retain(|date| date.booking.id == only);
                return self.respond(dates, response);
            }
            LinkAction::CheckIn => self.check_in_by_invitation(dates)?,
            LinkAction::CheckInLate { booking, placement, placed_from, .. } => {
                dates.retain(|date| date.booking.id == booking && date.attendee.is_invited());
                let date = dates.pop().ok_or(Refusal::TokenInvalid)?;
                self.check_attendee_in_late(&date.booking, date.attendee, &placement, placed_from)?;
            }
        }
        Ok(Outcome::Done)
    }

    /// Checks an attendee in to the next of these dates that they are invited to.
    fn check_in_by_invitation(&mut self, mut dates: Vec<InvitedDate>) -> Result<(), Refusal> {
        dates.retain(|date| date.attendee.is_invited());
        let next = self.still_to_come(dates)?.swap_remove(0);

        let opens_at = next.check_in_opens_at();
        if next.booking.is_pending() {
            return Err(Refusal::ApprovalPending);
        }
        if self.now() < opens_at {
            return Err(Refusal::CheckInTooEarly { opens_at });
        }

        self.mark_arrived(&next.booking, next.attendee);
        Ok(())
    }

    /// The dates that are not over or cancelled, in order of start; at least one.
    fn still_to_come(&self, mut dates: Vec<InvitedDate>) -> Result<Vec<InvitedDate>, Refusal> {
        dates.sort_by_key(|date| date.booking.interval.starts());
        let refusal = match dates.last().map(|date| &date.booking) {
            None => Refusal::TokenInvalid,
            Some(last) if last.cancelled_at.is_some() => Refusal::BookingCancelled,
            Some(_) => Refusal::AlreadyStarted,
        };

        dates.retain(|date| date.is_to_come(self.now()));
        if dates.is_empty() { Err(refusal) } else { Ok(dates) }
    }

    fn respond(&mut self, dates: Vec<InvitedDate>, response: Response) -> Result<Outcome, Refusal> {
        let dates = self.still_to_come(dates)?;
        match response {
            Response::Accepted => {
                // A room that has filled up on one date refuses the reply for all of them.
                self.atomically(|applier| {
                    dates.into_iter().try_for_each(|date| applier.accept(date))
                })?;
            }
            Response::Declined => self.decline_dates(dates),
        }
        Ok(Outcome::Done)
    }

    fn accept(
        &mut self,
        InvitedDate { booking, mut attendee }: InvitedDate,
    ) -> Result<(), Refusal> {
        let before = attendee.response();
        if before == Some(Response::Accepted) {
            return Ok(());
        }

        attendee.state = Attendance::Invited;
        attendee.accepted = Added(Some(()));
        if before == Some(Response::Declined) {
            // Their decline took the event out of their calendar.
            self.email_attendee(&booking, &mut attendee, Topic::Changed);
        }

        self.save_attendee(&booking, &attendee);

        // The check counts the stored attendees, so it follows the save.
        if before == Some(Response::Declined) {
            check_room_for(self.view(), booking.desk, &booking)?;
        }
        self.commit_version(self.stored_booking(booking.id));
        Ok(())
    }

    /// Declines the invitations to these dates. The organiser is told once, of the first date that
    /// is still to come.
    fn decline_dates(&mut self, mut dates: Vec<InvitedDate>) {
        dates.retain(|date| date.attendee.is_invited());
        let first = dates.iter().find(|date| date.is_to_come(self.now())).cloned();

        for InvitedDate { booking, mut attendee } in dates {
            self.email_attendee(&booking, &mut attendee, Topic::Cancelled);
            attendee.state = Attendance::Declined;
            attendee.accepted = Added(None);
            self.save_attendee(&booking, &attendee);

            // In later formats, `commit_version` records this event.
            if !self.is_enabled(gate::REPORTS_EVERY_CHANGE) {
                self.record(booking.space, EventKind::DetailsChanged { booking: booking.id });
            }
            self.commit_version(self.stored_booking(booking.id));
        }

        if self.is_enabled(gate::HAS_ATTENDEE_REPLIES)
            && let Some(InvitedDate { booking, attendee }) = first
        {
            self.record(
                booking.space,
                EventKind::AttendeeDeclined {
                    since: Since,
                    booking: booking.id,
                    number: attendee.number,
                },
            );
        }
    }

    /// Takes back the replies to a booking that has a new time. Those who declined are invited
    /// again, as far as the room holds them.
    pub(in crate::apply) fn ask_again(&mut self, booking: &Booking) {
        if !self.is_enabled(gate::HAS_ATTENDEE_REPLIES) {
            return;
        }

        let mut listed = query::attendees(self.store, booking);
        let resets_arrivals = self.is_enabled(gate::RESETS_ARRIVALS);
        let is_earlier_visit =
            |at: &mut Instant| at.plus_ms(SAME_VISIT_MS) < booking.interval.starts();
        for attendee in &mut listed {
            if resets_arrivals && attendee.arrived_at.take_if(is_earlier_visit).is_some() {
                self.save_attendee(booking, attendee);
            }
        }

        let mut coming = Vec::from_iter(
            listed.iter().filter(|attendee| attendee.is_invited()).map(|attendee| &attendee.person),
        );
        for old in listed.iter().filter(|attendee| attendee.response().is_some()) {
            if !old.is_invited() {
                coming.push(&old.person);
                if check_capacity(self.view(), booking.desk, booking.user, coming.iter().copied())
                    .is_err()
                {
                    if resets_arrivals {
                        coming.pop();
                    }
                    continue;
                }
            }

            let asked =
                Attendee { state: Attendance::Invited, accepted: Added(None), ..old.clone() };
            self.save_attendee(booking, &asked);
        }
    }

    pub(super) fn check_in_attendee(
        &mut self,
        id: BookingId,
        number: u16,
    ) -> Result<Outcome, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;
        let attendee = keys::ATTENDEE
            .get(self.store, (id, number))
            .filter(Attendee::is_invited)
            .ok_or(Refusal::NotFound(RecordKind::Attendee))?;

        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        if booking.is_pending() {
            return Err(Refusal::ApprovalPending);
        }

        self.mark_arrived(&booking, attendee);
        Ok(Outcome::Booking(self.stored_booking(id)))
    }

    /// Records that an attendee has come. That keeps the room, from a day before the start as a
    /// check-in by staff does.
    pub(in crate::apply) fn mark_arrived(&mut self, booking: &Booking, mut attendee: Attendee) {
        if attendee.arrived_at.is_none() {
            attendee.arrived_at = Some(self.now());
            self.save_attendee(booking, &attendee);
            let event = EventKind::AttendeeArrived { booking: booking.id, number: attendee.number };
            self.record(booking.space, event);
        }

        let booking = self.stored_booking(booking.id);
        let now = self.now();
        let is_near =
            booking.interval.starts() <= now.plus_ms(DAY_MS) && now < booking.interval.ends();
        if self.is_enabled(gate::HAS_ATTENDEE_REPLIES)
            && is_near
            && booking.is_active()
            && booking.checked_in_at.is_none()
            && self.check_may_come_in(&booking).is_ok()
        {
            self.mark_checked_in(booking);
        }
    }
}
