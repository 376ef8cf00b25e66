//! Setting the standard rates, and beginning to [price by booking](Pricing).

use crate::apply::Applier;
use crate::model::statements::rates::{PriceChange, ReplacedCodes, UnitPrice};
use crate::model::{
    AccountEvent, Codes, DeskKind, Invalid, Pricing, Rate, RateChange, RateHistory, Refusal,
};
use crate::rules::statements::pricing::key_of;
use crate::store::keys;
use crate::store::keys::pending_work::AffectedUsers;
use crate::values::{Month, Since, gate};

/// The most changes of the rates. Every booking reads them all.
const MAX_RATE_CHANGES: usize = 200;

impl Applier<'_> {
    /// Prices every month by booking if the cluster has never had an account or a booking.
    pub(in crate::apply) fn begin_pricing_if_new(&mut self) {
        let totals = self.head.totals;
        let is_new = self.is_enabled(gate::PRICES_BOOKINGS)
            && totals.users + totals.bookings + totals.bookings_cancelled == 0
            && Pricing::get(self.store).is_none()
            && keys::USER.list(self.store, None, 1).is_empty();
        if is_new {
            self.store_first_month(Month::FIRST);
        }
    }

    /// Prices an upgraded cluster by booking from the next month on, so that the running one keeps
    /// its figures.
    pub(super) fn begin_pricing(&mut self, current: Month) {
        if Pricing::get(self.store).is_some() {
            return;
        }

        let first_month = current.max(self.month()).next();
        self.store_first_month(first_month);
        self.resettle(AffectedUsers::Everybody(Since), first_month, None);
    }

    /// Stores the first month, and begins the history of each price that exists.
    fn store_first_month(&mut self, first_month: Month) {
        let prices = keys::PRICE.all(self.store);
        for price in &prices {
            let change = PriceChange {
                since: Since,
                index: 0,
                from: price.from,
                price: Some(UnitPrice::from(price)),
                is_correction: false,
            };
            keys::PRICE_CHANGE.put(self.store, (key_of(&price.code), (0, price.from)), &change);
        }

        let has_prices = !prices.is_empty();
        let pricing = Pricing { since: Since, first_month, has_rates: false, has_prices };
        keys::PRICING.put(self.store, &pricing);
    }

    pub(super) fn set_rates(&mut self, from: Month, rates: Vec<Rate>) -> Result<(), Refusal> {
        self.require_admin()?;
        self.check_first_month(from)?;

        let count = |kind| rates.iter().filter(|rate| rate.kinds.includes(kind)).count();
        let has_unknown_kind = rates.iter().any(|rate| !rate.kinds.is_known());
        if has_unknown_kind || DeskKind::ALL.into_iter().any(|kind| count(kind) > 1) {
            return Err(Refusal::Invalid(Invalid::AllowanceKinds));
        }

        let mut changes = keys::RATE_CHANGE.all(self.store);
        if changes.len() >= MAX_RATE_CHANGES {
            return Err(Refusal::Invalid(Invalid::Prices));
        }
        let is_same = match changes.pop() {
            Some(last) => last.rates == rates && last.from <= from,
            None => rates.is_empty(),
        };
        if is_same {
            return Ok(());
        }

        // The leader may not have begun yet, just after an upgrade.
        self.begin_pricing(self.month());
        let index = self.stamp.index;
        keys::RATE_CHANGE.put(self.store, index, &RateChange { since: Since, index, from, rates });
        self.update_pricing(|pricing| pricing.has_rates = true);
        self.note(AccountEvent::InvoicingChanged { since: Since, from });
        Ok(())
    }

    /// Takes back the change of the rates at a log index. What was booked meanwhile may become free
    /// again, but never dearer.
    pub(in crate::apply) fn undo_rates(&mut self, index: u64) {
        let Some(change) = keys::RATE_CHANGE.get(self.store, index) else {
            return;
        };
        let RateChange { from, .. } = change;
        self.note(AccountEvent::InvoicingChanged { since: Since, from });

        let former = RateHistory::get(self.store).as_of(index, from).to_vec();
        if former.iter().all(|rate| change.rates.contains(rate)) {
            keys::RATE_CHANGE.delete(self.store, index);
            self.resettle(AffectedUsers::Everybody(Since), from.max(self.month()), None);
            return;
        }

        // A rate was removed or replaced. It returns only for later bookings.
        let now = self.stamp.index;
        let back = RateChange { since: Since, index: now, from, rates: former };
        keys::RATE_CHANGE.put(self.store, now, &back);
    }

    /// Call this before the codes of a plan, a team or a desk change, or a room's weight. Earlier
    /// bookings are priced by what is stored here.
    pub(in crate::apply) fn keep_replaced_codes(
        &mut self,
        owner: u64,
        codes: Codes,
        charge_percent: Option<u16>,
    ) {
        let key = (owner, self.stamp.index);
        let has_prices = self.is_enabled(gate::PRICES_BOOKINGS)
            && Pricing::get(self.store).is_some_and(|pricing| pricing.has_prices);

        // One command may change both the weight and the code of a room.
        if has_prices && keys::REPLACED_CODES.get(self.store, key).is_none() {
            let replaced = ReplacedCodes { since: Since, codes, charge_percent };
            keys::REPLACED_CODES.put(self.store, key, &replaced);
        }
    }

    pub(super) fn update_pricing(&mut self, change: impl FnOnce(&mut Pricing)) {
        if let Some(old) = Pricing::get(self.store) {
            let mut new = old;
            change(&mut new);
            if new != old {
                keys::PRICING.put(self.store, &new);
            }
        }
    }

    /// Charges the months from `first` on again, as far as they are open and priced by booking.
    pub(in crate::apply) fn resettle_priced_months(&mut self, whose: AffectedUsers, first: Month) {
        if let Some(pricing) = Pricing::get(self.store) {
            let first = first.max(pricing.first_month).max(self.first_open_month());
            self.resettle(whose, first, None);
        }
    }
}
