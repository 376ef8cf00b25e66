//! Creating a booking.
//!
//! [`Applier::create_booking`] checks a request, and [`Applier::create`] writes the booking.
//! Groups, series, imports and the waitlist do their own admission, and then call `create` too.

use crate::apply::Applier;
use crate::model::meetings::attendee::check_people;
use crate::model::meetings::question::check_answers;
use crate::model::{
    Actor, AdmittedBy, Answer, Approval, Booking, BookingInfo, Desk, Hold, Language, NewInfo,
    Outcome, Placement, Pricing, Question, Refusal, Topic,
};
use crate::query;
use crate::rules::bookings::admission::{Admission, Seated};
use crate::rules::bookings::judge::guests::check_capacity;
use crate::rules::bookings::judge::{Admitted, check_coherent};
use crate::rules::bookings::origin::Origin;
use crate::rules::memberships::settlement::SettlementCause;
use crate::store::keys;
use crate::values::{
    Added, BookingId, DeskId, GroupId, Interval, SeriesId, TokenHash, UserId, gate,
};

/// The fields of a new booking other than its user and its place.
#[derive(Clone, Default)]
pub(in crate::apply) struct Draft {
    pub(in crate::apply) group: Option<GroupId>,
    pub(in crate::apply) series: Option<SeriesId>,
    /// See [`Booking::recurring_event`].
    pub(in crate::apply) is_recurring: bool,
    /// Whether staff have approved it in advance, with its series.
    pub(in crate::apply) is_approved: bool,
    /// The language of a requester without an account.
    pub(in crate::apply) language: Option<Language>,
    /// Set if the booking is an offer from the waitlist.
    pub(in crate::apply) hold: Option<Hold>,
    /// See [`Booking::earlier_price_index`].
    pub(in crate::apply) earlier_price_index: Option<u64>,
    /// The title, guest, answers, attendees and description.
    pub(in crate::apply) info: Option<NewInfo>,
    /// The token by which a requester without an account manages the booking.
    pub(in crate::apply) request_token: Option<TokenHash>,
    /// Answers that were given for several desks. The booking gets those that its own desk asks
    /// for.
    pub(in crate::apply) shared_answers: Option<Vec<Answer>>,
}

impl Draft {
    pub(in crate::apply) fn with_shared_answers(shared_answers: Option<Vec<Answer>>) -> Self {
        Draft { shared_answers, ..Draft::default() }
    }

    pub(in crate::apply) fn with(info: Option<NewInfo>) -> Self {
        Draft { info, ..Draft::default() }
    }

    /// As [`Self::with`], but an empty `info` gives a booking without texts.
    pub(in crate::apply) fn unless_empty(info: NewInfo) -> Self {
        if info == NewInfo::default() { Draft::default() } else { Draft::with(Some(info)) }
    }
}

impl Applier<'_> {
    /// Books a desk for the caller, for another user, or for a guest.
    pub(in crate::apply) fn create_booking(
        &mut self,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: &Placement,
        info: Option<NewInfo>,
    ) -> Result<Outcome, Refusal> {
        self.create_booking_as(None, for_user, desk, (placement, None), info).map(Outcome::Booking)
    }

    /// Checks and makes a booking. Without an `origin`, the caller's role gives one. With one, the
    /// caller of this function must have checked the right to it. `occupied` is the time of a
    /// visit that began or ended within a slot.
    pub(in crate::apply) fn create_booking_as(
        &mut self,
        origin: Option<Origin>,
        for_user: Option<UserId>,
        desk: DeskId,
        (placement, occupied): (&Placement, Option<Interval>),
        info: Option<NewInfo>,
    ) -> Result<Booking, Refusal> {
        check_coherent(placement)?;

        // Who may book for whom.
        let has_guest = info.as_ref().is_some_and(|info| info.guest.is_some());
        let seated = Seated::of(for_user, has_guest);
        let mut admission = Admission::of_new(self.view(), self.actor, seated, desk)?;
        if let Some(origin) = origin {
            admission = admission.with_origin(origin);
        }

        // Whether the rules allow this desk at this time.
        let admitted = match occupied {
            Some(time) => admission.admit_within_slots(desk, placement, time)?,
            None => admission.admit(desk, placement)?,
        };
        if let Some(info) = &info {
            self.check_info(&admitted, info)?;
        }

        // Nothing has been written so far, and nothing below can fail.
        let booking = self.create(&admitted, Draft::with(info));
        self.record_overrides(&booking, &admitted);
        Ok(booking)
    }

    /// Checks a new booking's answers, attendees and customer, and that the room holds its people.
    pub(in crate::apply) fn check_info(
        &self,
        admitted: &Admitted,
        info: &NewInfo,
    ) -> Result<(), Refusal> {
        let people = info.attendees.as_deref().unwrap_or_default();
        check_answers(info.answers.as_deref())?;
        check_people(people)?;
        self.check_choice(info.customer.get())?;
        check_capacity(self.view(), admitted.desk.id, admitted.user, people)
    }

    /// Makes a booking that has been admitted, charges it, and stores its texts.
    pub(in crate::apply) fn create(&mut self, admitted: &Admitted, mut draft: Draft) -> Booking {
        let policy = &admitted.policy;
        if let Some(shared) = &draft.shared_answers {
            let answers = self.answers_asked_at(&admitted.desk, shared);
            if !answers.is_empty() {
                draft.info.get_or_insert_default().answers = Added(Some(answers));
            }
        }

        if (policy.may_override || policy.is_history) && self.actor != Actor::System {
            self.admit_account(admitted.user, AdmittedBy::Booking);
        }

        let mut booking = self.new_booking(admitted, &draft);
        let guest = draft.info.as_ref().and_then(|info| info.guest.as_ref());
        booking.same_guest_as = Added(self.first_booking_of_guest(&booking, guest));
        let has_event = !policy.is_history;
        let is_alone = self.unsettled.is_empty();
        self.commit_new(&mut booking, has_event);
        self.note_if_pending(&booking);
        self.record_amount(None, &booking);
        self.charge_new_booking(&booking, admitted, is_alone);

        let Some(NewInfo { title, guest, answers, attendees, description, customer }) = draft.info
        else {
            self.record_customer(&booking, None);
            return booking;
        };

        // Personal text is stored apart from the booking, so that no stored reply holds it.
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
        self.record_customer(&booking, customer.get());
        if let Some(token) = draft.request_token {
            keys::BOOKING_BY_REQUEST.put(self.store, token, &booking.id);
        }

        // The first call emails only the guest, because the booking has no attendees yet.
        self.notify_invitees(&booking, Topic::Booked);
        self.invite(&booking, attendees.into_inner().unwrap_or_default());

        // A guest who is given a desk from now on has walked in.
        if admitted.is_guest && booking.interval.starts() <= self.now() && !policy.is_history {
            return self.mark_checked_in(booking);
        }
        booking
    }

    /// Picks the answers to a desk's own questions, in the order of those questions.
    fn answers_asked_at(&self, desk: &Desk, shared: &[Answer]) -> Vec<Answer> {
        let answer_to =
            |question: &Question| shared.iter().find(|answer| question.is_answered_by(answer));
        let questions = query::questions_at(self.store, desk);
        questions.iter().filter_map(answer_to).cloned().collect()
    }

    /// Builds the first version of a booking, with a new id.
    fn new_booking(&mut self, admitted: &Admitted, draft: &Draft) -> Booking {
        let Admitted { desk, placement, .. } = admitted;
        let whole_slots = Some(placement.interval).filter(|whole| *whole != admitted.occupied);
        let approval = if draft.is_approved { Approval::Approved } else { Approval::Pending };
        Booking {
            id: BookingId::assigned(self.stamp.index, self.ordinal()),
            user: admitted.user,
            space: desk.space,
            hall: desk.hall,
            desk: desk.id,
            interval: admitted.occupied,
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
            approval: Added(admitted.needs_approval.then_some(approval)),
            unavailable: Added(None),
            waived_minutes: Added(None),
            approved_as: Added(None),
            is_recurring: Added(draft.is_recurring.then_some(())),
            whole_slots: Added(whole_slots),
            is_closed_by_staff: Added(None),
            is_void: Added(None),
            charge_percent: desk.charge_percent(),
            is_at_own_desk: Added(admitted.is_at_own_desk.then_some(())),
            charged_until: Added(None),
            overrides: Added(admitted.overrides.unless_empty()),
            earlier_price_index: Added(draft.earlier_price_index),
            agreed_amount: Added(admitted.agreed_amount),
            is_shut_out: Added(None),
            has_one_price: Added(self.is_enabled(gate::HAS_ONE_PRICE).then_some(())),
            same_guest_as: Added(None),
            charged_desk: Added(None),
        }
    }

    /// Charges a new booking to its user's allowances, if they apply to it.
    fn charge_new_booking(&mut self, booking: &Booking, admitted: &Admitted, is_alone: bool) {
        if admitted.policy.is_history {
            // An import spends no pass, and its months are settled once, after all its rows.
            self.mark_before_format_13(booking, SettlementCause::Other);
        } else if admitted.is_charged || admitted.policy.exceeds_allowances || self.may_be_priced()
        {
            // At once, so that the next booking of a group or series is judged by what is left.
            self.charge_added(booking, &admitted.desk, is_alone);
        } else if is_alone {
            // The judge has found that its month has no charges.
            self.unsettled.clear();
        }
    }

    /// The judge looks at allowances and rates, but an agreed amount needs neither.
    fn may_be_priced(&self) -> bool {
        self.is_enabled(gate::HAS_ROOM_PRICES)
            && Pricing::get(self.store).is_some_and(|pricing| pricing.has_prices)
    }
}
