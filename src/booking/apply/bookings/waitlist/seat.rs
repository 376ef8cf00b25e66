//! Gives one desk to one waitlist entry, as a booking, a hold or the move of its fallback.

use super::details::DueInvitations;
use super::timers::{check_in_after_hold, expires, gives_begun_time};
use crate::apply::Applier;
use crate::apply::bookings::Draft;
use crate::model::{Desk, EventKind, Held, Hold, NewInfo, Rules, User, Wait};
use crate::query::fallback::fallback_to_move;
use crate::rules::authorization::Authority;
use crate::rules::bookings::judge::{Admitted, Rule, ZoneContext, is_too_late_to_cancel};
use crate::store::lookups::must_verify;
use crate::store::read_cache::ReadCache;
use crate::store::{View, keys};
use crate::values::ids::index_of;
use crate::values::{Added, Amount, gate};

/// How many bytes of a description count as one check, when a booking gets it.
const TEXT_PER_CHECK_BYTES: usize = 512;

/// The result of offering a desk to an entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Offer {
    /// The entry has got the desk, as a booking or a hold.
    Done,
    /// Only the user's own bookings prevent it.
    PassedOver,
    Unavailable,
}

impl Applier<'_> {
    /// Gives a desk to an entry, if all rules allow it. `reads` must be current, which it no longer
    /// is once a desk was given.
    pub(super) fn seat(
        &mut self,
        wait: &Wait,
        desk: &Desk,
        context: &ZoneContext,
        reads: &ReadCache,
    ) -> Offer {
        let user = keys::USER.get(self.store, wait.user);
        let is_withheld = |user: &User| {
            self.is_enabled(gate::WITHHOLDS_FROM_UNPROVEN) && must_verify(self.store, user)
        };
        let Some(user) = user.filter(|user| user.is_active() && !is_withheld(user)) else {
            return Offer::Unavailable;
        };

        let store = reads.reader(self.store);
        if self.party_of(&store, wait).check(desk).is_err() {
            return Offer::Unavailable;
        }

        let mut placement = *wait.placements.of(desk.zone);
        let has_begun = placement.interval.starts() <= self.now();
        if has_begun && self.is_enabled(gate::WAITS_FOR_THE_REST) {
            if !gives_begun_time(&context.limits(), wait) {
                return Offer::Unavailable;
            }
            placement = placement.rest(self.now());
        }

        let by_staff = wait.by_staff.is_some() || Authority::of(&user).manages(desk.space);
        let seeker =
            self.seeker_of(wait, by_staff, fallback_to_move(self.view(), wait, desk.kind()));
        let admission = seeker.admission(View { store: &store, ..self.view() });
        let case = admission.case_at(desk, context, &placement);
        let admitted = match case.admit() {
            Ok(admitted) => admitted,
            Err(refusal)
                if refusal.is_about_the_user() && case.broken(Rule::WAITED_FOR).is_none() =>
            {
                return Offer::PassedOver;
            }
            Err(_) => return Offer::Unavailable,
        };

        // If a price has risen, a new booking has the one that its user has agreed to. An entry
        // from before the first price has agreed to none.
        let asks_consent = self.is_enabled(gate::NEEDS_CONSENT_OF_PAYER);
        let agreed = self.agreed_amount(wait).or(asks_consent.then_some(Amount::ZERO));
        let is_dearer = |index| agreed.is_some_and(|agreed| case.costs_more_than(agreed, index));
        let price_index = is_dearer(None).then(|| index_of(wait.id.number()));
        if price_index.is_some() && (seeker.moving.is_some() || is_dearer(price_index)) {
            return Offer::PassedOver;
        }

        // A pass that was not shown needs the user's confirmation, which neither a move nor a
        // request asks for.
        let moving = seeker.moving.as_ref().map(|fallback| fallback.id);
        let pass_use = self.pass_use_at(wait.user, desk, &placement, moving);
        let must_ask = pass_use.is_some_and(|used| used.exceeds(wait.pass_use.unwrap_or_default()));
        if must_ask && (moving.is_some() || admitted.needs_approval) {
            return Offer::PassedOver;
        }

        let Some(fallback) = &seeker.moving else {
            self.book_for_wait(wait, admitted, &context.limits(), price_index, must_ask);
            return Offer::Done;
        };

        // A certain booking does not become a request, and its attendees must fit.
        if admitted.needs_approval || admission.check_people(desk.id, &placement).is_err() {
            return Offer::PassedOver;
        }
        // An amount was agreed for its present place.
        if fallback.agreed_amount.is_some() {
            return Offer::PassedOver;
        }
        // This desk may have an earlier cancellation deadline than the fallback's.
        let notice_minutes = context.limits().cancel_notice_minutes;
        if placement.interval != fallback.interval
            && is_too_late_to_cancel(notice_minutes, placement.interval.starts(), self.now())
        {
            return Offer::PassedOver;
        }
        if self.move_admitted(fallback, &admitted).is_err() {
            return Offer::Unavailable;
        }
        self.settle_marked();
        self.forget_wait(wait);
        let promoted = EventKind::Promoted { wait: wait.id, booking: fallback.id, user: wait.user };
        self.record(desk.space, promoted);
        Offer::Done
    }

    /// Makes the booking of an entry, or its hold.
    fn book_for_wait(
        &mut self,
        wait: &Wait,
        mut admitted: Admitted,
        limits: &Rules,
        earlier_price_index: Option<u64>,
        must_ask: bool,
    ) {
        // A request can be withdrawn at any time, and a hold would expire even after its approval.
        let has_begun = admitted.placement.interval.starts() <= self.now();
        let is_hold = (wait.hold || has_begun || must_ask) && !admitted.needs_approval;
        let until = self.hold_until(admitted.occupied);
        if is_hold && self.is_enabled(gate::WAITS_FOR_THE_REST) {
            admitted.check_in =
                check_in_after_hold(limits, admitted.check_in, admitted.occupied, until);
        }

        let draft = Draft {
            hold: is_hold.then_some(Hold { wait: wait.id, until }),
            info: self.texts_of(wait),
            earlier_price_index,
            ..Draft::with_shared_answers(keys::WAIT_ANSWERS.get(self.store, wait.id))
        };
        let booking = self.create(&admitted, draft);
        self.settle_marked();

        if is_hold {
            self.hold_for(wait.clone(), Held { booking: booking.id, until });
        } else {
            let invitations = DueInvitations::of(self.store, wait);
            self.forget_wait(wait);
            let promoted =
                EventKind::Promoted { wait: wait.id, booking: booking.id, user: wait.user };
            self.record(wait.space, promoted);

            if invitations.count() > 0 {
                self.promotion.spend_checks(invitations.count(), 0);
            }
            self.send_invitations(&booking, invitations);
        }
    }

    /// The title and description of an entry's booking. Writing them counts as work.
    fn texts_of(&mut self, wait: &Wait) -> Option<NewInfo> {
        let text = keys::wait_details::text(self.store, wait)?;
        let bytes = text.description.as_ref().map_or(0, |description| description.as_str().len());
        self.promotion.spend_checks(bytes / TEXT_PER_CHECK_BYTES, 0);

        let description = Added(text.description);
        Some(NewInfo { title: text.title, description, ..NewInfo::default() })
    }

    /// Stores a hold and records its event.
    pub(in crate::apply) fn hold_for(&mut self, mut wait: Wait, held: Held) {
        wait.held = Some(held);
        self.save_wait(&wait);
        self.arm(expires(wait.id, held));

        let Held { booking, until } = held;
        let event = EventKind::HeldFor { wait: wait.id, booking, user: wait.user, until };
        self.record(wait.space, event);
    }
}
