//! Recording, ending and removing extras.

use crate::apply::Applier;
use crate::model::statements::extras::MAX_MONTHLY_EXTRAS;
use crate::model::{
    AccountEvent, Actor, Booking, Buyer, Extra, ExtraDates, Invalid, Item, MAX_BACKDATE_DAYS,
    MAX_EXTRAS, MAX_QUANTITY, NewExtra, Payer, PriceList, RecordKind, Refusal,
};
use crate::rules::authorization::own_booking;
use crate::rules::statements::closed::payer_month;
use crate::rules::statements::extras;
use crate::store::keys;
use crate::values::{Added, Amount, ExtraId, LocalDate, Month, Since, gate};

impl Applier<'_> {
    pub(super) fn record_extra(&mut self, new: NewExtra) -> Result<Extra, Refusal> {
        if !matches!((new.buyer, new.dates), (Buyer::Booking(_), ExtraDates::Once(_)))
            || !self.is_enabled(gate::LIMITS_FRONT_DESK_AMOUNTS)
        {
            self.require_pass_giver()?;
        }
        let sold_with = match new.buyer {
            Buyer::Booking(id) => Some(own_booking(self.store, self.actor, id)?),
            Buyer::User(_) | Buyer::Team(_) | Buyer::Customer(..) => None,
        };
        let space = sold_with.as_ref().map(|booking| booking.space);
        if let Some(space) = space {
            self.require_staff_of(space)?;
        }
        // The front desk sells from the price list, and to the customers of its own bookings.
        if new.own.is_some() || matches!(new.buyer, Buyer::Customer(..)) {
            self.require_admin()?;
        }

        let (payer, _) = extras::payer_of(self.store, new.buyer)?;
        let own_price = new.own.as_ref().map(|own| own.amount);
        if own_price.is_some_and(|price| Amount(price.0.saturating_abs()) > Amount::MAX_PRICE) {
            return Err(Refusal::Invalid(Invalid::Price));
        }

        if !(1..=MAX_QUANTITY).contains(&new.quantity) {
            return Err(Refusal::Invalid(Invalid::ExtraQuantity));
        }
        self.check_extra_dates(payer, new.dates)?;

        let knows_booking = self.is_enabled(gate::PRICES_BOOKINGS);
        let booking = match (new.buyer, new.dates) {
            (Buyer::Booking(id), ExtraDates::Once(_)) if knows_booking => Some(id),
            _ => None,
        };
        let month = Month::of(new.dates.first());
        let prices = PriceList::get(self.store);
        let listed_name = || prices.price_or_first(&new.code, month)?.description.clone();
        let mut extra = Extra {
            since: Since,
            id: ExtraId::assigned(self.stamp.index, self.ordinal()),
            payer,
            name: new.own.into_inner().map(|own| own.description).or_else(listed_name),
            code: new.code,
            quantity: new.quantity,
            dates: new.dates,
            space: space.filter(|_| matches!(payer, Payer::Customer(_))),
            booking: Added(booking),
            own_price: Added(own_price),
            knows_booking: Added(knows_booking.then_some(())),
            follows_booking: Added(None),
            returns_to: Added(None),
        };
        extra.returns_to = Added(self.payer_of_returned(&extra, &prices));
        if extras::can_lapse(self.view(), &extra)
            && sold_with.is_some_and(|booking| extras::is_owed(self.store, &booking))
        {
            extra.follows_booking = Added(Some(()));
        }
        if !self.has_room_for(&extra) {
            return Err(Refusal::Invalid(Invalid::Extras));
        }

        self.list_extra(&extra);
        Ok(extra)
    }

    /// For a member's credit under the code of a listed item: whoever has paid for their last one.
    fn payer_of_returned(&self, credit: &Extra, prices: &PriceList) -> Option<Payer> {
        let is_return = self.is_enabled(gate::RETURNS_DEPOSITS_TO_PAYERS)
            && credit.own_price.is_some_and(|price| price < Amount::ZERO)
            && prices.prices.contains_key(&credit.code);
        let (Payer::Member(user), ExtraDates::Once(date), true) =
            (credit.payer, credit.dates, is_return)
        else {
            return None;
        };

        let first = keys::USER.get(self.store, user)?.first_month();
        let mut sold = extras::of_payer(self.store, credit.payer, first.up_to(Month::of(date)));
        sold.retain(|extra| {
            extra.code == credit.code && extra.own_price.is_none_or(|it| it > Amount::ZERO)
        });
        let last = sold.pop()?;

        let lines = payer_month(self.view(), credit.payer, last.first_month())?.lines;
        let line = lines.iter().find(|line| line.item == Item::Extra(Since, last.id))?;
        Some(line.paid_by.map_or(credit.payer, Payer::Team))
    }

    fn has_room_for(&self, new: &Extra) -> bool {
        let is_raised = self.is_enabled(gate::RAISES_LIMITS);

        if matches!(new.dates, ExtraDates::Monthly { .. }) {
            let mut others = extras::monthly(self.store, new.payer);
            if is_raised {
                others.retain(|other| {
                    let period = extras::period(self.store, other);
                    period.is_some_and(|period| !period.ends_before(self.today()))
                });
            }
            return others.len() < MAX_MONTHLY_EXTRAS.at(self.stamp.format);
        }

        let others = if is_raised {
            new.booking.map_or_default(|booking| extras::of_booking(self.store, booking))
        } else {
            extras::sold_in(self.store, new.payer, new.listed_in())
        };
        others.len() < MAX_EXTRAS
    }

    /// Stores an extra, and lists it under its payer, its month and its booking.
    pub(super) fn list_extra(&mut self, extra: &Extra) {
        let payer = extra.payer;
        let month = Month::of(extra.dates.first());
        keys::EXTRA_OF_PAYER.put(self.store, (extra.listed_in(), (payer, extra.id)), &payer);
        if let Some(booking) = extra.booking.get() {
            keys::EXTRA_OF_BOOKING.insert(self.store, (booking, extra.id));
        }

        self.save_extra(extra);
        self.note_sale_in(month);
        self.note_changed_payer(payer);
        self.mark_changed(payer, month);
        if let Payer::Customer(id) = payer {
            self.add_month_of_customer(id, month);
        }
    }

    pub(super) fn unlist_extra(&mut self, extra: &Extra) {
        keys::EXTRA_OF_PAYER.delete(self.store, (extra.listed_in(), (extra.payer, extra.id)));
        if let Some(booking) = extra.booking.get() {
            keys::EXTRA_OF_BOOKING.remove(self.store, (booking, extra.id));
        }
        self.mark_changed(extra.payer, Month::of(extra.dates.first()));
    }

    /// Lets the extras of a booking follow it to another date, or to the user whom staff give it.
    pub(in crate::apply) fn move_extras(&mut self, old: &Booking, new: &Booking) {
        let has_moved = (old.local.date, old.user) != (new.local.date, new.user);
        if !has_moved || !self.is_enabled(gate::PRICES_BOOKINGS) {
            return;
        }

        // A member cannot put what they have ordered on a colleague's invoice.
        let is_by_staff = self.actor != Actor::System && self.require_staff_of(new.space).is_ok();
        let is_by_admin = self.require_admin().is_ok();
        for mut extra in extras::of_booking(self.store, new.id) {
            self.unlist_extra(&extra);
            if old.local.date != new.local.date {
                extra.dates = ExtraDates::Once(new.local.date);
            }
            let may_give = if extra.own_price.is_some() { is_by_admin } else { is_by_staff };
            if old.user != new.user && may_give && !new.is_anonymous() {
                extra.payer = Payer::Member(new.user);
                extra.space = None;
            }
            self.list_extra(&extra);
        }
    }

    /// Lets the extras of a booking lapse when it is lost, or return with it.
    pub(in crate::apply) fn note_lapse_of_extras(&mut self, old: &Booking, new: &Booking) {
        if takes_place(old) == takes_place(new) {
            return;
        }

        for extra in extras::of_booking(self.store, new.id) {
            if !extras::can_lapse(self.view(), &extra) {
                continue;
            }

            // An extra may be dated in another month than its booking.
            self.mark_changed(extra.payer, extra.first_month());

            // Extras from earlier formats get the flag only here, so that those of bookings that
            // were lost before the upgrade stay as they were invoiced.
            if takes_place(old) && extra.follows_booking.is_none() {
                keys::EXTRA.save(self.store, &Extra { follows_booking: Added(Some(())), ..extra });
            }
        }
    }

    /// Separates the extras from a booking that becomes anonymous, because they name its payer.
    /// Call this while a no-show is still listed as charged.
    pub(in crate::apply) fn detach_extras(&mut self, booking: &Booking) {
        if !self.is_enabled(gate::PRICES_BOOKINGS) {
            return;
        }

        for extra in extras::of_booking(self.store, booking.id) {
            keys::EXTRA_OF_BOOKING.remove(self.store, (booking.id, extra.id));

            // An event here would tie the payer to the booking for good, in the audit log.
            if extras::has_lapsed(self.store, &extra) {
                // Without its booking, it would be owed again.
                let listed = (extra.listed_in(), (extra.payer, extra.id));
                keys::EXTRA_OF_PAYER.delete(self.store, listed);
                keys::EXTRA.delete(self.store, extra.id);
            } else {
                keys::EXTRA.save(self.store, &Extra { booking: Added(None), ..extra });
            }
        }
    }

    /// An extra that is sold once may lie in a closed month, which then gets a correction. A closed
    /// month's own fees are never corrected, so a monthly one may not.
    fn check_extra_dates(&self, payer: Payer, dates: ExtraDates) -> Result<(), Refusal> {
        let distance = dates.first().days_since_epoch().abs_diff(self.today().days_since_epoch());
        if distance > MAX_BACKDATE_DAYS {
            return Err(Refusal::Invalid(Invalid::DateOutOfRange));
        }
        let ExtraDates::Monthly { from, until } = dates else {
            return Ok(());
        };

        if matches!(payer, Payer::Customer(_)) {
            return Err(Refusal::Invalid(Invalid::MonthlyExtra));
        }
        if until.is_some_and(|until| until < from) {
            return Err(Refusal::Invalid(Invalid::EndBeforeStart));
        }
        if extras::last_day_of(self.store, payer, from).is_some_and(|last| last < from) {
            return Err(Refusal::Invalid(Invalid::MembershipEnded));
        }
        self.check_month_is_open(from)
    }

    pub(super) fn end_extra(
        &mut self,
        id: ExtraId,
        until: Option<LocalDate>,
    ) -> Result<Extra, Refusal> {
        let mut extra = self.extra_to_change(id)?;
        let ExtraDates::Monthly { from, until: old } = extra.dates else {
            return Err(Refusal::Invalid(Invalid::MonthlyExtra));
        };
        if until == old {
            return Ok(extra);
        }

        if until.is_some_and(|until| until < from) {
            return Err(Refusal::Invalid(Invalid::EndBeforeStart));
        }
        let earlier_end = old.into_iter().chain(until).min();
        if let Some(first_changed) = earlier_end.and_then(|last| last.plus_days(1)) {
            self.check_month_is_open(first_changed)?;
        }

        extra.dates = ExtraDates::Monthly { from, until };
        self.save_extra(&extra);
        Ok(extra)
    }

    pub(super) fn remove_extra(&mut self, id: ExtraId) -> Result<(), Refusal> {
        let extra = self.extra_to_change(id)?;
        if let ExtraDates::Monthly { from, .. } = extra.dates {
            self.check_month_is_open(from)?;
        }

        keys::EXTRA.delete(self.store, id);
        self.unlist_extra(&extra);
        self.note(AccountEvent::ExtraRemoved { since: Since, extra: id, payer: extra.payer });
        Ok(())
    }

    /// Ends the monthly extras of an account that is erased, or of a team that is deleted. They
    /// run until `notice`, or else until today.
    pub(in crate::apply) fn end_extras_of(&mut self, payer: Payer, notice: Option<LocalDate>) {
        // Somebody who leaves with a month is usually deleted on the next morning.
        let today = self.today();
        let last_day = if today.day() == 1 { today.previous().unwrap_or(today) } else { today };
        let last_day = notice.unwrap_or(last_day);

        for mut extra in extras::monthly(self.store, payer) {
            let from = extra.dates.first();
            let until = extras::period(self.store, &extra).and_then(|period| period.until);
            let until = until.map_or(last_day, |until| until.min(last_day));
            extra.dates = ExtraDates::Monthly { from, until: Some(until) };
            self.save_changed_extra(&extra);
        }
    }

    /// The extras of an erased account or a deleted team have ended for good.
    fn extra_to_change(&self, id: ExtraId) -> Result<Extra, Refusal> {
        let extra = keys::EXTRA.get(self.store, id);
        if !extra.as_ref().is_some_and(|extra| self.is_of_own_booking(extra)) {
            self.require_pass_giver()?;
        }
        let extra = extra.ok_or(Refusal::NotFound(RecordKind::Extra))?;
        if let Some(space) = extra.space {
            self.require_staff_of(space)?;
        }
        if extra.own_price.is_some() {
            self.require_admin()?;
        }

        let buyer = match (extra.dates, extra.payer) {
            (ExtraDates::Monthly { .. }, Payer::Member(user)) => Buyer::User(user),
            (ExtraDates::Monthly { .. }, Payer::Team(team)) => Buyer::Team(team),
            _ => return Ok(extra),
        };
        extras::payer_of(self.store, buyer).map(|_| extra)
    }

    /// Whether an extra was sold with a booking in the caller's space, in a month that is open.
    fn is_of_own_booking(&self, extra: &Extra) -> bool {
        let booking = extra.booking.and_then(|id| keys::BOOKING.get(self.store, id));
        self.is_enabled(gate::LIMITS_FRONT_DESK_AMOUNTS)
            && booking.is_some_and(|booking| self.require_staff_of(booking.space).is_ok())
            && !self.is_closed(extra.first_month())
    }

    fn check_month_is_open(&self, date: LocalDate) -> Result<(), Refusal> {
        let month = Month::of(date);
        if self.is_closed(month) { Err(Refusal::MonthClosed(Since, month)) } else { Ok(()) }
    }

    /// Stores an extra that changes with something else. Older formats have no event for that.
    pub(super) fn save_changed_extra(&mut self, extra: &Extra) {
        if !self.is_enabled(gate::REPORTS_SALES) {
            keys::EXTRA.save(self.store, extra);
        } else if keys::EXTRA.get(self.store, extra.id).as_ref() != Some(extra) {
            self.save_extra(extra);
        }
    }

    fn save_extra(&mut self, extra: &Extra) {
        keys::EXTRA.save(self.store, extra);
        self.note(AccountEvent::ExtraSaved { since: Since, extra: extra.id, payer: extra.payer });
    }
}

fn takes_place(booking: &Booking) -> bool {
    booking.is_active() && booking.is_shut_out.is_none()
}
