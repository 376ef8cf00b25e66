//! Creating a booking.

use crate::{
    apply::Applier,
    bookings::{
        admission::{Admission, Seated},
        booking::{Booking, Hold},
        info::{BookingInfo, NewInfo},
        judge::{Admitted, check_coherent, guests::check_capacity},
        origin::Origin,
    },
    command::Placement,
    format::Added,
    ids::{BookingId, DeskId, GroupId, SeriesId, UserId},
    keys,
    mail::Topic,
    meetings::{
        approval::Approval,
        attendee::check_people,
        question::{Answer, Question, check_answers},
    },
    memberships::settlement::SettlementCause,
    query,
    reply::{Outcome, Refusal},
    secret::TokenHash,
};

/// The fields of a new booking other than its user and its place.
#[derive(Clone, Default)]
pub(in crate::apply) struct Draft {
    pub(in crate::apply) group: Option<GroupId>,
    pub(in crate::apply) series: Option<SeriesId>,
    /// See [`Booking::recurring_event`].
    pub(in crate::apply) is_recurring: bool,
    pub(in crate::apply) language: Option<crate::settings::Language>,
    pub(in crate::apply) hold: Option<Hold>,
    pub(in crate::apply) info: Option<NewInfo>,
    pub(in crate::apply) request_token: Option<TokenHash>,
    /// Answers that were given for several desks. The booking gets those that its own desk asks for.
    pub(in crate::apply) shared_answers: Option<Vec<Answer>>,
}

impl Draft {
    pub(in crate::apply) fn answering(shared_answers: Option<Vec<Answer>>) -> Self {
        Draft { shared_answers, ..Draft::default() }
    }

    pub(in crate::apply) fn with(info: Option<NewInfo>) -> Self {
        Draft { info, ..Draft::default() }
    }
}

impl Applier<'_> {
    pub(in crate::apply) fn create_booking(
        &mut self,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: &Placement,
        info: Option<NewInfo>,
    ) -> Result<Outcome, Refusal> {
        self.create_booking_as(None, for_user, desk, placement, info).map(Outcome::Booking)
    }

    /// With an origin, the caller is known to have the right to it.
    pub(in crate::apply) fn create_booking_as(
        &mut self,
        origin: Option<Origin>,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: &Placement,
        info: Option<NewInfo>,
    ) -> Result<Booking, Refusal> {
        check_coherent(placement)?;
        let seated = Seated::of(for_user, info.as_ref().is_some_and(|it| it.guest.is_some()));
        let mut admission = Admission::of_new(self.view(), self.actor, seated, desk)?;
        if let Some(origin) = origin {
            admission = admission.with_origin(origin);
        }
        let admitted = admission.admit(desk, placement)?;
        if let Some(info) = &info {
            self.check_info(&admitted, info)?;
        }
        Ok(self.create(&admitted, Draft::with(info)))
    }

    pub(in crate::apply) fn check_info(
        &self,
        admitted: &Admitted,
        info: &NewInfo,
    ) -> Result<(), Refusal> {
        let people = info.attendees.as_deref().unwrap_or_default();
        check_answers(info.answers.as_deref())?;
        check_people(people)?;
        check_capacity(self.view(), admitted.desk.id, admitted.user, people)
    }

    /// Makes a booking, and charges it.
    pub(in crate::apply) fn create(&mut self, admitted: &Admitted, mut draft: Draft) -> Booking {
        let Admitted { desk, placement, policy, .. } = admitted;
        if let Some(shared) = draft.shared_answers {
            let questions = query::questions_at(self.store, desk);
            let answer = |question: &Question| shared.iter().find(|it| question.is_answered_by(it));
            let answers = Vec::from_iter(questions.iter().filter_map(answer).cloned());
            if !answers.is_empty() {
                draft.info.get_or_insert_default().answers = Added(Some(answers));
            }
        }
        let booking = Booking {
            id: BookingId::assigned(self.stamp.index, self.ordinal()),
            user: admitted.user,
            space: desk.space,
            hall: desk.hall,
            desk: desk.id,
            interval: placement.interval,
            slots: admitted.slots,
            created_at: self.now(),
            cancelled_at: None,
            version: 1,
            index: self.stamp.index,
            zone: desk.zone,
            kind: desk.kind,
            local: placement.local,
            group: draft.group,
            series: draft.series,
            checked_in_at: None,
            released_at: None,
            check_in: admitted.check_in,
            hold: draft.hold,
            guest: Added(admitted.is_guest.then_some(())),
            info: Added(draft.info.is_some().then_some(())),
            accepted: Added(None),
            approval: Added(admitted.needs_approval.then_some(Approval::Pending)),
            unavailable: Added(None),
            waived_minutes: Added(None),
            approved_as: Added(None),
            is_recurring: Added(draft.is_recurring.then_some(())),
        };
        self.commit_new(&booking, !policy.is_history);
        self.note_request(&booking);
        if policy.is_history {
            self.mark_unsettled(&booking, SettlementCause::Other);
        } else if admitted.is_charged || policy.exceeds_allowances {
            self.mark_unsettled(&booking, SettlementCause::Booked(self.stamp.index));
            self.charge_marked();
        }
        let Some(NewInfo { title, guest, answers, attendees, description }) = draft.info else {
            self.record_customer(&booking);
            return booking;
        };
        let info = BookingInfo {
            title,
            guest: guest.map(|guest| self.admit_guest(&booking, guest, policy.emails_guest)),
            answers,
            request_token: Added(draft.request_token),
            description: description.into_inner(),
            language: Added(draft.language),
            ..BookingInfo::default()
        };
        keys::booking_info::put(self.store, &booking, &info);
        self.record_customer(&booking);
        if let Some(token) = draft.request_token {
            keys::BOOKING_BY_REQUEST.put(self.store, token, &booking.id);
        }
        self.notify_invitees(&booking, Topic::Booked);
        self.invite(&booking, attendees.into_inner().unwrap_or_default());
        // A guest who is given a desk from now on has walked in.
        if admitted.is_guest && booking.interval.starts() <= self.now() && !policy.is_history {
            return self.mark_checked_in(booking);
        }
        booking
    }
}
