//! Changing a booking: its place, its texts, its answers and its attendees.
//!
//! Every command that does so becomes a [`Patch`] for [`Applier::change_booking`].

use crate::apply::{Applier, check_version};
use crate::model::meetings::attendee::check_people;
use crate::model::meetings::question::check_answers;
use crate::model::{
    Actor, Answer, Approval, Attendee, Booking, BookingInfo, EventKind, MoveTo, Outcome, Overrides,
    Person, Placement, Refusal, Topic, Unavailable,
};
use crate::query;
use crate::rules::authorization::own_booking;
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::{Admitted, charge_percent_after, check_coherent, only_shrinks};
use crate::store::keys;
use crate::values::{Added, BookingId, Change, Description, DeskId, HOUR_MS, Since, Title, gate};

/// How long after its check-in a booking may come to start, and keep that check-in.
pub(in crate::apply) const SAME_VISIT_MS: u64 = 12 * HOUR_MS;

/// A change of a booking. `None` leaves a part as it is.
#[derive(Default)]
pub(in crate::apply) struct Patch {
    pub(in crate::apply) expected_version: Option<u32>,
    pub(in crate::apply) to: Option<Destination>,
    pub(in crate::apply) title: Change<Title>,
    pub(in crate::apply) details: Option<Details>,
}

/// The desk and time that a booking moves to.
pub(in crate::apply) struct Destination {
    /// `None` stays at the same desk.
    pub(in crate::apply) desk: Option<DeskId>,
    pub(in crate::apply) placement: Placement,
    /// The version of the booking from which the proposer took the unchanged fields.
    pub(in crate::apply) placed_from: Option<u32>,
}

/// New details of a booking. A list replaces the stored one, and `None` leaves a part as it is.
pub(in crate::apply) struct Details {
    pub(in crate::apply) answers: Option<Vec<Answer>>,
    pub(in crate::apply) attendees: Option<Vec<Person>>,
    pub(in crate::apply) description: Change<Description>,
    /// Whether a new description is kept from the attendees' inboxes.
    pub(in crate::apply) is_silent: bool,
}

/// A booking's details as they are stored. They are compared to tell whether an edit changed any.
#[derive(PartialEq)]
struct StoredDetails {
    answers: Option<Vec<Answer>>,
    description: Option<Description>,
    /// `None` if the attendees are not compared.
    attendees: Option<Vec<Attendee>>,
}

impl From<MoveTo> for Destination {
    fn from(to: MoveTo) -> Self {
        Destination { desk: to.desk, placement: to.placement, placed_from: Some(to.placed_from) }
    }
}

impl Applier<'_> {
    /// Applies all of a patch, or none of it.
    pub(in crate::apply) fn change_booking(
        &mut self,
        id: BookingId,
        patch: Patch,
    ) -> Result<Outcome, Refusal> {
        let changed = match patch {
            // A plain move checks everything before it writes, so it needs no scratch store.
            Patch { expected_version, to: Some(to), title: Change::Keep, details: None }
                if to.placement.agreed_amount.is_keep() =>
            {
                self.move_booking(id, &to, expected_version)
            }
            Patch { expected_version, to: Some(to), title: Change::Keep, details: None } => {
                self.atomically(|applier| applier.move_booking(id, &to, expected_version))
            }
            patch => self.atomically(|applier| applier.edit_booking(id, patch)),
        };
        changed.map(Outcome::Booking)
    }

    /// Applies a patch part by part. It may refuse after it has written, so it must run atomically.
    fn edit_booking(&mut self, id: BookingId, patch: Patch) -> Result<Booking, Refusal> {
        let old = own_booking(self.store, self.actor, id)?;
        check_version(patch.expected_version, old.version)?;

        // Before format 9, an email about the move counts as a change of the attendees.
        let sets_attendees =
            patch.details.as_ref().is_some_and(|details| details.attendees.is_some());
        let compares_attendees = sets_attendees || !self.is_enabled(gate::HAS_ATTENDEE_REPLIES);
        let old_details = self.stored_details(&old, compares_attendees);

        // Attendees who leave go before the move, and those who join come after it, so that a
        // smaller room fits and nobody gets two emails.
        if let Some(Details { answers, attendees, .. }) = &patch.details {
            check_answers(answers.as_deref())?;
            if let Some((people, listed)) = attendees.as_ref().zip(old_details.attendees.as_ref()) {
                check_people(people)?;
                self.remove_attendees_but(&old, listed, people);
            }
        }

        if old.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        // Nothing would erase a text whose user is gone.
        if !self.keeps_info(&old) {
            return Err(Refusal::Forbidden);
        }

        let mut booking = match &patch.to {
            Some(to) => self.move_booking(id, to, None)?,
            None => old.clone(),
        };
        // A new amount alone raises the version too, but emails nobody.
        let names_amount =
            patch.to.as_ref().is_some_and(|to| !to.placement.agreed_amount.is_keep());
        let has_moved = if names_amount {
            (booking.desk, booking.interval) != (old.desk, old.interval)
        } else {
            booking.version != old.version
        };

        // A move emails the attendees already.
        let details = patch.details.as_ref();
        let description = details.map_or(Change::Keep, |details| details.description.clone());
        let has_new_text = self.set_title_and_description(&mut booking, patch.title, description);
        if has_new_text && !has_moved {
            // A new title has raised the version, and is in everybody's calendar.
            let is_silent = patch.details.as_ref().is_some_and(|details| details.is_silent);
            if !is_silent || booking.version != old.version {
                self.email_new_text(&booking);
            }
            if !self.is_own_agenda(&old, &booking) {
                self.email_own_text(&booking);
            }
        }

        if let Some(Details { answers, attendees, .. }) = patch.details {
            if let Some(answers) = answers {
                self.set_answers(&booking, answers);
            }
            let new_details = match attendees {
                Some(people) => {
                    let attendees = Some(self.add_attendees(&booking, people)?);
                    StoredDetails { attendees, ..self.stored_details(&booking, false) }
                }
                None => self.stored_details(&booking, compares_attendees),
            };

            // The answers, description and attendees share one new version and one event.
            if old_details != new_details {
                self.commit(&mut booking);
                self.record(booking.space, EventKind::DetailsChanged { booking: id });
            }
        }

        Ok(self.stored_booking(id))
    }

    /// Whether a user gives a date in a recurring event an agenda, which changes no calendar.
    fn is_own_agenda(&self, old: &Booking, new: &Booking) -> bool {
        // A new title has raised the version.
        let is_agenda = new.version == old.version && self.actor == Actor::Member(old.user);
        is_agenda
            && self.is_enabled(gate::KEEPS_DATES_IN_THEIR_EVENT)
            && self.is_in_recurring_event(old)
    }

    /// Sends a booking's user its new title or description, for their own calendar.
    fn email_own_text(&mut self, booking: &Booking) {
        let is_in_calendar = booking.is_active() && booking.interval.ends() > self.now();
        if !self.is_enabled(gate::EMAILS_OWN_TEXT) || !is_in_calendar {
            return;
        }

        if booking.recurring_event().is_some() {
            self.email_user_of_series(booking, Topic::Changed);
        } else {
            self.record(
                booking.space,
                EventKind::UserEmailDue { since: Since, booking: booking.id },
            );
        }
    }

    fn stored_details(&self, booking: &Booking, with_attendees: bool) -> StoredDetails {
        let info = keys::booking_info::get(self.store, booking);
        StoredDetails {
            answers: info.answers.into_inner(),
            description: info.description,
            attendees: with_attendees.then(|| query::attendees(self.store, booking)),
        }
    }

    /// Stores a title and a description, given as in a [`Patch`]. Returns whether either is new.
    ///
    /// A new title is committed here. The caller commits a new description, with the other details.
    fn set_title_and_description(
        &mut self,
        booking: &mut Booking,
        title: Change<Title>,
        description: Change<Description>,
    ) -> bool {
        let info = keys::booking_info::get(self.store, booking);
        booking.info = Added(Some(()));

        let new_description =
            description.new_value().filter(|description| *description != info.description);
        let new_title = title.new_value().filter(|title| *title != info.title);
        let has_new_text = new_title.is_some() || new_description.is_some();

        if let Some(title) = new_title {
            keys::booking_info::put(self.store, booking, &BookingInfo { title, ..info });
            self.commit(booking);
            self.record(booking.space, EventKind::TitleChanged { booking: booking.id });
        }
        if let Some(description) = new_description {
            let info = keys::booking_info::get(self.store, booking);
            keys::booking_info::put(self.store, booking, &BookingInfo { description, ..info });
        }
        has_new_text
    }

    /// Replaces a booking's answers. Staff are told if its user changes those that they approved.
    fn set_answers(&mut self, booking: &Booking, answers: Vec<Answer>) {
        let mut info = keys::booking_info::get(self.store, booking);
        let old_answers = info.answers.take().unwrap_or_default();

        let was_approved =
            booking.approval.get() == Some(Approval::Approved) || booking.approved_as.is_some();
        if was_approved && old_answers != answers && self.is_enabled(gate::REMEMBERS_APPROVALS) {
            // The approved answers are kept only while they differ. Staff's own count as approved.
            let is_by_staff = self.require_staff_of(booking.space).is_ok();
            let approved = info.approved_answers.take().unwrap_or(old_answers);
            if approved != answers && !is_by_staff {
                info.approved_answers = Some(approved);
            }
            if !booking.is_pending() && !is_by_staff {
                self.new_answers.push(booking.id);
            }
        }

        info.answers = Added(if answers.is_empty() { None } else { Some(answers) });
        keys::booking_info::put(self.store, booking, &info);
    }

    /// Gives a booking another desk, another time, or both.
    fn move_booking(
        &mut self,
        id: BookingId,
        to: &Destination,
        expected_version: Option<u32>,
    ) -> Result<Booking, Refusal> {
        check_coherent(&to.placement)?;
        let old = own_booking(self.store, self.actor, id)?;
        let desk = to.desk.unwrap_or(old.desk);
        let interval = to.placement.interval;

        // A move back to the approved place withdraws the change that waits. That place has stayed
        // reserved, so no rule is checked.
        if let Some(approved) = old.as_approved()
            && (approved.desk, approved.interval) == (desk, interval)
        {
            check_version(expected_version, old.version)?;
            self.record(old.space, EventKind::Approved { booking: id });
            let returned = self.return_to(approved, None);
            return self.agree_amount(returned, to.placement.agreed_amount.0);
        }

        // Check the caller's right, then that the request is up to date, and then the rules.
        let admission = Admission::of_move(self.view(), self.actor, old.clone(), desk, interval)?;
        check_version(expected_version, old.version)?;
        if to.placed_from.is_some_and(|version| version != old.version) {
            return Err(self.stale_schedule(old.space));
        }
        let admitted = admission.admit(desk, &to.placement)?;
        if (old.desk, old.charged()) == (desk, interval) {
            return self.agree_amount(old, to.placement.agreed_amount.0);
        }
        super::check_not_released(&old)?;

        self.save_move(&old, &admitted);
        let moved = self.move_admitted(&old, &admitted)?;
        self.record_overrides(&moved, &admitted);
        self.record_amount(old.agreed_amount.get(), &moved);
        Ok(moved)
    }

    /// Moves a booking to a place that it has been admitted to.
    pub(in crate::apply) fn move_admitted(
        &mut self,
        old: &Booking,
        admitted: &Admitted,
    ) -> Result<Booking, Refusal> {
        // Build the next version, as if it were a new booking there, and then give it what it
        // keeps.
        let mut new = Booking {
            space: admitted.desk.space,
            hall: admitted.desk.hall,
            desk: admitted.desk.id,
            checked_in_at: None,
            hold: None,
            ..admitted.place(old)
        };
        self.carry_over(old, &mut new);
        self.keep_unavailable_mark(old, &mut new);
        self.follow_approval(old, &mut new, admitted)?;
        self.admit_for_charge(admitted, &new);

        // To move an offer from the waitlist is to accept it.
        let invitations = old.hold.map(|hold| self.confirm_hold_implicitly(hold, old.id));
        if old.is_running(self.now()) {
            new = self.change_running(old, new);
        } else {
            self.commit(&mut new);
        }
        if let Some(invitations) = invitations {
            self.send_invitations(&new, invitations);
        }
        Ok(new)
    }

    /// Decides which of its zone, kind, weight, check-in and waiver a booking keeps when it moves.
    fn carry_over(&self, old: &Booking, new: &mut Booking) {
        new.charge_percent =
            charge_percent_after(old, (new.desk, new.interval), new.charge_percent);

        if self.is_enabled(gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD) {
            if only_shrinks(old, new.desk, new.interval) {
                // The desk may have another zone or kind by now, whose quotas a shorter booking was
                // not asked about.
                new.zone = old.zone;
                new.kind = old.kind;
            } else {
                self.accept_seat(new);
            }
            self.keep_check_in(old, new);
        }

        if new.kind() != old.kind() {
            new.waived_minutes = Added(None);
        }
    }

    /// Keeps the check-in of a booking that moves, if its user is still on the same visit.
    fn keep_check_in(&self, old: &Booking, new: &mut Booking) {
        let Some(checked_in_at) = old.checked_in_at else {
            return;
        };

        // Without a latest start, a long extension and a later start would carry a check-in to
        // another day.
        let latest_start = checked_in_at.plus_ms(SAME_VISIT_MS).max(old.interval.starts());
        let continues_visit =
            new.interval.overlaps(old.interval) && new.interval.starts() <= latest_start;
        let could_check_in_now = new.check_in.is_some_and(|window| window.contains(self.now()));

        if new.space == old.space && (continues_visit || could_check_in_now) {
            new.checked_in_at = old.checked_in_at;
            new.check_in = old.check_in;
        }
    }

    /// Handles an unavailable booking that keeps its desk and some of its time.
    ///
    /// The time that it keeps is excused from the rules that would tell whether it can be used. So
    /// the mark is an estimate, and a recheck corrects it.
    fn keep_unavailable_mark(&mut self, old: &Booking, new: &mut Booking) {
        let keeps_some_time = old.desk == new.desk && old.interval.overlaps(new.interval);
        if old.unavailable.is_none() || !keeps_some_time {
            return;
        }

        let only_grows = new.interval.covers(old.interval);
        if only_shrinks(old, new.desk, new.interval) {
            new.unavailable = old.unavailable;
            if new.check_in.is_none() && old.check_in.is_some() {
                new.check_in = Some(new.interval);
            }
        } else if only_grows {
            new.unavailable = Added(Some(Unavailable::PartlyClosed));
        }

        if new.unavailable.is_some() {
            new.is_closed_by_staff = old.is_closed_by_staff;
            new.extend_check_in();
        }
        self.begin_recheck(old.space);
    }

    /// Gives a booking that moves its approval, and keeps the approved place if the move must wait.
    fn follow_approval(
        &mut self,
        old: &Booking,
        new: &mut Booking,
        admitted: &Admitted,
    ) -> Result<(), Refusal> {
        let remembers_approvals = self.is_enabled(gate::REMEMBERS_APPROVALS);
        let is_within = |place: &Booking| only_shrinks(place, new.desk, new.interval);

        if let Some(approved) = old.as_approved()
            && is_within(&approved)
        {
            // It is back within the time that was approved, so nothing waits any more.
            new.approval = approved.approval;
            new.approved_as = Added(None);
            self.restore_answers(old, &approved);
        } else if admitted.needs_approval && !old.is_pending() {
            // The move must wait. An offer that was never confirmed has no place to return to.
            let keeps_old_place = remembers_approvals && old.hold.is_none();
            new.approval = Added(Some(Approval::PendingAgain));
            new.approved_as = Added(keeps_old_place.then(|| Box::new(old.into())));
            new.checked_in_at = None;
            new.check_in = admitted.check_in;
        } else if !admitted.needs_approval
            && !is_within(old)
            && !self.authority()?.manages(old.space)
        {
            // It has left the desks that need approval.
            new.approval = Added(None);
            new.approved_as = Added(None);
        }

        if remembers_approvals && old.is_pending() && !new.is_pending() {
            self.record(old.space, EventKind::Approved { booking: old.id });
        }

        // Another desk asks other questions, so keep the present answers for a return.
        let mut info = keys::booking_info::get(self.store, old);
        let approved_desk = new.approved_as.as_ref().map(|approved| approved.desk);
        let leaves_approved_desk = approved_desk == Some(old.desk) && new.desk != old.desk;
        if leaves_approved_desk {
            info.former_answers.clone_from(&info.answers);
        }

        // A stored reason is the one for declining an earlier change, and no longer applies.
        let had_reason = info.reason.take().is_some();
        if remembers_approvals && (had_reason || leaves_approved_desk) {
            keys::booking_info::put(self.store, old, &info);
        }
        Ok(())
    }

    /// Checks that a booking's next version fits its user's timetable. The rules look at the
    /// timetable of the desk's present kind, and not at all if a booking only shrinks. That is not
    /// enough once the desk has changed its kind.
    pub(super) fn check_fits_user(&self, new: &Booking) -> Result<(), Refusal> {
        for day in new.interval.days() {
            let timetable = keys::user_timetable::get(self.store, new.occupant(), new.kind(), day);
            let mut stays = timetable.overlapping(new.interval);
            if let Some(other) = stays.find(|stay| stay.booking != new.id) {
                return Err(Refusal::UserAlreadyBooked { booking: other.booking });
            }
        }
        Ok(())
    }

    /// Marks a seat in a group as accepted if its own user acts on it. They can then no longer
    /// decline it.
    pub(in crate::apply) fn accept_seat(&self, booking: &mut Booking) {
        if booking.group.is_some() && self.actor == Actor::Member(booking.user) {
            booking.accepted = Added(Some(()));
        }
    }
}

impl Admitted {
    /// A booking with the fields that follow from this desk's zone and this placement.
    pub(in crate::apply) fn place(&self, booking: &Booking) -> Booking {
        // The time that it keeps is not judged again, so its overrides stay with that time. They
        // also hold when it is restored, so a booking that grows keeps only those that cannot grow.
        let kept = if booking.desk != self.desk.id || !booking.interval.overlaps(self.occupied) {
            Overrides::NONE
        } else if booking.charged().covers(self.placement.interval) {
            booking.overrides()
        } else {
            booking.overrides().of_closed_time()
        };

        let names_amount = !self.placement.agreed_amount.is_keep();
        let mut placed = Booking {
            overrides: Added(self.overrides.union(kept).unless_empty()),
            slots: self.slots,
            zone: self.desk.zone,
            kind: self.desk.kind,
            local: self.placement.local,
            check_in: self.check_in,
            unavailable: Added(None),
            is_closed_by_staff: Added(None),
            charge_percent: self.desk.charge_percent(),
            is_at_own_desk: Added(self.is_at_own_desk.then_some(())),
            agreed_amount: Added(self.agreed_amount),
            has_one_price: Added(names_amount.then_some(()).or(booking.has_one_price.get())),
            ..booking.clone()
        };
        placed.set_time(self.occupied, self.placement.interval);
        placed
    }
}
