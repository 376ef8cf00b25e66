//! Amending the time, the desk or the person of a booking that is over.

use crate::apply::bookings::Draft;
use crate::apply::{Applier, check_version};
use crate::model::{
    Amendment, Booking, EventKind, Exception, Extra, ExtraDates, Invalid, Payer, Refusal,
};
use crate::rules::authorization::{own_booking, user_booked_for};
use crate::rules::bookings::admission::{Admission, check_amount_is_named};
use crate::rules::bookings::judge::{Admitted, Rule, check_coherent};
use crate::rules::bookings::origin::Origin;
use crate::rules::memberships::settlement::SettlementCause;
use crate::rules::statements::extras;
use crate::values::ids::index_of;
use crate::values::{Added, Since};

impl Applier<'_> {
    /// Amends a booking. It writes even if it refuses, so it must run atomically.
    pub(super) fn amend_booking(&mut self, amendment: &Amendment) -> Result<Booking, Refusal> {
        let old = self.booking_to_amend(amendment)?;
        let user = amendment.user.unwrap_or(old.user);
        let time = amendment.occupied.unwrap_or(amendment.placement.interval);
        if (old.user, old.desk, old.interval) == (user, amendment.desk, time) {
            return self.agree_amount(old, amendment.placement.agreed_amount.0);
        }
        check_amount_is_named(&old, amendment.desk, &amendment.placement)?;

        // Its present place must not stand in its own way.
        self.lift(&old);
        self.remember_rows_of(&old);
        let admitted = self.admit_amendment(&old, amendment)?;

        // A series and a group list their bookings, and must not show another person's.
        let is_listed = old.series.is_some() || old.group.is_some();
        let new = if user != old.user && is_listed {
            self.book_in_place_of(&old, &admitted)
        } else {
            self.replace_with(&old, &admitted)
        };

        let what = Exception::Amended(Since);
        self.record(new.space, EventKind::Exception { booking: new.id, what });
        self.record_overrides(&new, &admitted);
        Ok(new)
    }

    /// Withdraws a booking, and gives a new one the extras that would lapse with it.
    fn book_in_place_of(&mut self, old: &Booking, admitted: &Admitted) -> Booking {
        let mut sold = extras::owed_with(self.store, old.id);
        sold.retain(|extra| extras::can_lapse(self.view(), extra));
        self.commit_withdrawal(old);
        let new = self.create(admitted, Draft::default());

        for extra in sold {
            self.unlist_extra(&extra);
            self.list_extra(&Extra {
                booking: Added(Some(new.id)),
                payer: Payer::Member(new.user),
                dates: ExtraDates::Once(new.local.date),
                follows_booking: Added(Some(())),
                ..extra
            });
        }
        new
    }

    fn booking_to_amend(&self, amendment: &Amendment) -> Result<Booking, Refusal> {
        check_coherent(&amendment.placement)?;
        let old = own_booking(self.store, self.actor, amendment.booking)?;
        self.require_staff_of(old.space)?;
        self.require_staff_of(amendment.placement.space)?;
        check_version(amendment.expected_version, old.version)?;
        if amendment.placed_from != old.version {
            return Err(self.stale_schedule(old.space));
        }

        if old.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        let time = amendment.occupied.unwrap_or(amendment.placement.interval);
        if !old.is_amendable(self.now()) || time.ends() > self.now() {
            return Err(Refusal::Invalid(Invalid::AmendmentAhead));
        }
        if old.is_anonymous() && self.customer_of(&old).is_none() {
            return Err(Refusal::Invalid(Invalid::AnonymousMonth));
        }

        let user = amendment.user.unwrap_or(old.user);
        if user != old.user {
            if old.is_guest() {
                return Err(Refusal::Invalid(Invalid::AmendmentOfGuest));
            }
            user_booked_for(self.store, self.actor, Some(user), amendment.desk)?;
            self.check_is_member(Some(user), &amendment.placement)?;
        }
        self.check_visit(Some(user), &amendment.placement).map_err(Refusal::Invalid)?;
        Ok(old)
    }

    fn admit_amendment(&self, old: &Booking, amendment: &Amendment) -> Result<Admitted, Refusal> {
        let user = amendment.user.unwrap_or(old.user);
        let admission = Admission::new(self.view(), Origin::Visit, user).for_guest(old.is_guest());
        let admission = admission.at_amount(old.agreed_amount.get());
        let case = admission.case(amendment.desk, &amendment.placement)?;
        if !case.is_in(amendment.placement.space) {
            return Err(Refusal::BadCommand);
        }
        if let Some(occupied) = amendment.occupied {
            case.occupy_only(occupied)?;
        }

        // The desk's hours and state may have changed since, which says nothing about time that the
        // booking has had.
        let keeps_place =
            old.desk == amendment.desk && old.charged().covers(amendment.placement.interval);
        case.admit_by(if keeps_place { Rule::OF_SHORTER_VISITS } else { Rule::OF_VISITS })
    }

    /// Gives a lifted booking its amended place and person.
    fn replace_with(&mut self, old: &Booking, admitted: &Admitted) -> Booking {
        let mut new = Booking {
            user: admitted.user,
            space: admitted.desk.space,
            hall: admitted.desk.hall,
            desk: admitted.desk.id,
            check_in: None,
            charged_until: Added(None),
            ..admitted.place(old)
        };
        new.slots = new.slots.max(1);
        if new.desk == old.desk {
            new.zone = old.zone;
            new.kind = old.kind;
            new.charge_percent = old.charge_percent;
        }

        if new.user != old.user {
            new.waived_minutes = Added(None);
            self.erase_booking_info(old);
            self.erase_attendees(old);
        } else if old.is_waived() {
            new.waived_minutes = Added(Some(super::exceptions::minutes_of(new.charged())));
        }
        self.commit_amendment(old, &mut new);
        self.record_amount(old.agreed_amount.get(), &new);

        // The former payer gives the time back first. A pass that was given after the booking does
        // not pay for it.
        self.mark_before_format_13(old, SettlementCause::Other);
        self.mark_before_format_13(&new, SettlementCause::Booked(index_of(old.id.number())));
        new
    }
}
