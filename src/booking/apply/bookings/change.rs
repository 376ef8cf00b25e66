//! Changing a booking: its place, its texts, its answers and its attendees.

use crate::{
    apply::{Applier, check_version},
    authorization::own_booking,
    bookings::{
        admission::Admission,
        booking::Booking,
        info::BookingInfo,
        judge::{Admitted, check_coherent, only_shrinks},
        review::Unavailable,
    },
    command::{Actor, MoveTo, Placement},
    format::Added,
    gate,
    ids::{BookingId, DeskId},
    instant::HOUR_MS,
    keys,
    ledger::EventKind,
    meetings::{
        approval::Approval,
        attendee::{Person, check_people},
        question::{Answer, check_answers},
    },
    query,
    reply::{Outcome, Refusal},
    text::{Description, Title},
};

/// How long after its check-in a booking may come to start, and keep that check-in.
const SAME_VISIT_MS: u64 = 12 * HOUR_MS;

/// A change of a booking. `None` leaves a part as it is.
#[derive(Default)]
pub(in crate::apply) struct Patch {
    pub(in crate::apply) expected_version: Option<u32>,
    pub(in crate::apply) to: Option<Destination>,
    /// `Some(None)` removes the title.
    pub(in crate::apply) title: Option<Option<Title>>,
    pub(in crate::apply) details: Option<Details>,
}

/// See [`Command::MoveBooking`](crate::Command::MoveBooking).
pub(in crate::apply) struct Destination {
    pub(in crate::apply) desk: Option<DeskId>,
    pub(in crate::apply) placement: Placement,
    pub(in crate::apply) placed_from: Option<u32>,
}

/// Each list replaces the stored one.
pub(in crate::apply) struct Details {
    pub(in crate::apply) answers: Option<Vec<Answer>>,
    pub(in crate::apply) attendees: Option<Vec<Person>>,
    /// `Some(None)` removes the description.
    pub(in crate::apply) description: Option<Option<Description>>,
}

impl From<MoveTo> for Destination {
    fn from(to: MoveTo) -> Self {
        Destination { desk: to.desk, placement: to.placement, placed_from: Some(to.placed_from) }
    }
}

impl Applier<'_> {
    pub(in crate::apply) fn change_booking(
        &mut self,
        id: BookingId,
        patch: Patch,
    ) -> Result<Outcome, Refusal> {
        let changed = match patch {
            Patch { expected_version, to: Some(to), title: None, details: None } => {
                self.move_booking(id, &to, expected_version)
            }
            patch => self.atomically(|entry| entry.edit_booking(id, patch)),
        };
        changed.map(Outcome::Booking)
    }

    fn edit_booking(&mut self, id: BookingId, patch: Patch) -> Result<Booking, Refusal> {
        let old = own_booking(self.store, self.actor, id)?;
        check_version(patch.expected_version, old.version)?;
        let has_attendees = patch.details.as_ref().is_some_and(|it| it.attendees.is_some());
        let details_of = |entry: &Self, booking: &Booking| {
            let BookingInfo { answers, description, .. } =
                keys::booking_info::get(entry.store, booking);
            // Before format 9, an email about the move counts as a change of the attendees.
            let compares =
                has_attendees || !gate::HAS_ATTENDEE_REPLIES.is_enabled(entry.stamp.format);
            (answers, description, compares.then(|| query::attendees(entry.store, booking)))
        };
        let before = details_of(self, &old);
        if let Some(Details { answers, attendees, .. }) = &patch.details {
            check_answers(answers.as_deref())?;
            // Those who leave go first and those who join come last, so that a smaller room fits and nobody gets two emails.
            if let Some(people) = attendees {
                check_people(people)?;
                self.remove_attendees_but(&old, people);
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
        let has_moved = booking.version != old.version;
        let info = keys::booking_info::get(self.store, &booking);
        booking.info = Added(Some(()));
        let description = patch.details.as_ref().and_then(|it| it.description.clone());
        let description = description.filter(|it| *it != info.description);
        let title = patch.title.filter(|it| *it != info.title);
        let has_new_text = title.is_some() || description.is_some();
        if let Some(title) = title {
            keys::booking_info::put(self.store, &booking, &BookingInfo { title, ..info });
            self.commit(&mut booking);
            self.record(booking.space, EventKind::TitleChanged { booking: id });
        }
        if let Some(description) = description {
            let info = keys::booking_info::get(self.store, &booking);
            keys::booking_info::put(self.store, &booking, &BookingInfo { description, ..info });
        }
        if has_new_text && !has_moved {
            self.email_new_text(&booking);
        }
        if let Some(Details { answers, attendees, .. }) = patch.details {
            if let Some(answers) = answers {
                self.set_answers(&booking, answers);
            }
            if let Some(people) = attendees {
                self.add_attendees(&booking, people)?;
            }
            if before != details_of(self, &booking) {
                self.commit(&mut booking);
                self.record(booking.space, EventKind::DetailsChanged { booking: id });
            }
        }
        Ok(self.stored_booking(id))
    }

    /// Staff are told if its user changes the answers of an approved booking.
    fn set_answers(&mut self, booking: &Booking, answers: Vec<Answer>) {
        let mut info = keys::booking_info::get(self.store, booking);
        let old = info.answers.take().unwrap_or_default();
        let was_approved =
            booking.approval.get() == Some(Approval::Approved) || booking.approved_as.is_some();
        if was_approved && old != answers && self.is_enabled(gate::REMEMBERS_APPROVALS) {
            let is_by_staff = self.require_staff_of(booking.space).is_ok();
            let approved = info.approved_answers.take().unwrap_or(old);
            info.approved_answers = Some(approved).filter(|it| *it != answers && !is_by_staff);
            if !booking.is_pending() && !is_by_staff {
                self.new_answers.push(booking.id);
            }
        }
        info.answers = Added(Some(answers).filter(|it| !it.is_empty()));
        keys::booking_info::put(self.store, booking, &info);
    }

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
        if let Some(approved) =
            old.as_approved().filter(|it| (it.desk, it.interval) == (desk, interval))
        {
            check_version(expected_version, old.version)?;
            self.record(old.space, EventKind::Approved { booking: id });
            return Ok(self.return_to(approved, None));
        }
        let admission = Admission::of_move(self.view(), self.actor, old.clone(), desk, interval)?;
        check_version(expected_version, old.version)?;
        if to.placed_from.is_some_and(|version| version != old.version) {
            return Err(self.stale_schedule(old.space));
        }
        let admitted = admission.admit(desk, &to.placement)?;
        if (old.desk, old.interval) == (desk, interval) {
            return Ok(old);
        }
        let mut new = Booking {
            space: admitted.desk.space,
            hall: admitted.desk.hall,
            desk,
            interval,
            checked_in_at: None,
            hold: None,
            ..admitted.place(&old)
        };
        let only_shrinks = only_shrinks(&old, desk, interval);
        if self.is_enabled(gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD) {
            // The desk may have another zone or kind by now, whose quotas a shorter booking was not asked about.
            if only_shrinks {
                (new.zone, new.kind) = (old.zone, old.kind);
            } else {
                self.accept_seat(&mut new);
            }
            self.keep_check_in(&old, &mut new);
        }
        if new.kind() != old.kind() {
            new.waived_minutes = Added(None);
        }
        // The time that a booking keeps is excused from the rules that would tell whether it can be used.
        if old.unavailable.is_some() && old.desk == desk && old.interval.overlaps(interval) {
            let only_grows = interval.covers(old.interval);
            if only_shrinks {
                new.unavailable = old.unavailable;
                new.check_in = new.check_in.or(old.check_in.map(|_| interval));
            } else if only_grows {
                new.unavailable = Added(Some(Unavailable::PartlyClosed));
            }
            if new.unavailable.is_some() {
                new.extend_check_in();
            }
            self.begin_review(old.space);
        }
        self.follow_approval(&old, &mut new, &admitted)?;
        if old.is_running(self.now()) {
            return Ok(self.change_running(&old, new));
        }
        if let Some(hold) = old.hold {
            self.confirm_hold_implicitly(hold, id);
        }
        self.commit(&mut new);
        Ok(new)
    }

    /// Gives a booking that moves its approval, and keeps the approved place if the move must wait.
    fn follow_approval(
        &mut self,
        old: &Booking,
        new: &mut Booking,
        admitted: &Admitted,
    ) -> Result<(), Refusal> {
        let remembers = self.is_enabled(gate::REMEMBERS_APPROVALS);
        let is_within = |it: &Booking| only_shrinks(it, new.desk, new.interval);
        if let Some(approved) = old.as_approved().filter(is_within) {
            (new.approval, new.approved_as) = (approved.approval, Added(None));
            self.restore_answers(old, &approved);
        } else if admitted.needs_approval && !old.is_pending() {
            new.approval = Added(Some(Approval::PendingAgain));
            new.approved_as =
                Added((remembers && old.hold.is_none()).then(|| Box::new(old.into())));
            (new.checked_in_at, new.check_in) = (None, admitted.check_in);
        } else if !admitted.needs_approval
            && !is_within(old)
            && !self.authority()?.manages(old.space)
        {
            // It has left the desks that need approval.
            (new.approval, new.approved_as) = (Added(None), Added(None));
        }
        if remembers && old.is_pending() && !new.is_pending() {
            self.record(old.space, EventKind::Approved { booking: old.id });
        }
        let mut info = keys::booking_info::get(self.store, old);
        let leaves_desk =
            (new.approved_as.as_ref()).is_some_and(|it| it.desk == old.desk && it.desk != new.desk);
        if leaves_desk {
            info.former_answers.clone_from(&info.answers);
        }
        // It was the reason for declining an earlier change.
        if remembers && (info.reason.take().is_some() || leaves_desk) {
            keys::booking_info::put(self.store, old, &info);
        }
        Ok(())
    }

    fn keep_check_in(&self, old: &Booking, new: &mut Booking) {
        // Otherwise a long extension and a later start would carry a check-in to another day.
        let soon = old.checked_in_at.map(|at| at.plus_ms(SAME_VISIT_MS));
        let latest_start = soon.max(Some(old.interval.starts()));
        let is_same_visit = new.interval.overlaps(old.interval)
            && Some(new.interval.starts()) <= latest_start
            || new.check_in.is_some_and(|it| it.contains(self.now()));
        if old.checked_in_at.is_some() && new.space == old.space && is_same_visit {
            (new.checked_in_at, new.check_in) = (old.checked_in_at, old.check_in);
        }
    }

    pub(in crate::apply) fn accept_seat(&self, booking: &mut Booking) {
        if booking.group.is_some() && self.actor == Actor::Member(booking.user) {
            booking.accepted = Added(Some(()));
        }
    }
}

impl Admitted {
    /// A booking with the fields that follow from this desk's zone and this placement.
    pub(in crate::apply) fn place(&self, booking: &Booking) -> Booking {
        Booking {
            slots: self.slots,
            zone: self.desk.zone,
            kind: self.desk.kind,
            local: self.placement.local,
            check_in: self.check_in,
            unavailable: Added(None),
            ..booking.clone()
        }
    }
}
