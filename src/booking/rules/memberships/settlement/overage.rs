//! Decides where a booking's time counts if no allowance covers it, and which code prices it.
//!
//! The price is the agreed one, else that of the team that pays for the member, else the
//! allowance's, else the room's own, else the standard rate. A percentage is taken off the last two.
//! Only a price that existed at the booking counts.

use super::cover::{Budget, OverageTerms, Part};
use super::former_charges::FormerOverage;
use crate::model::{
    AllowanceKey, AllowanceSource, Charge, Codes, Cover, DeskKinds, Rate, Terms, Unit,
};
use crate::rules::statements::price_book::{PriceBook, codes_of_plan, codes_of_team};
use crate::store::Store;
use crate::values::{Code, Month, Since};

/// `None` if the time is free. `former` is the booking's overage before this settlement.
pub(super) fn terms_for(
    budget: &Budget,
    part: &Part,
    prices: &PriceBook<'_>,
    terms: &Terms,
    former: Option<&FormerOverage<'_>>,
) -> Option<OverageTerms> {
    let rate = prices.rate(part.kind, part.price_index);
    let pricer = Pricer { budget, part, prices, terms, former, rate };
    if part.agreed_amount.is_some() {
        return Some(pricer.agreed());
    }

    let (allowance, cover) = pricer.allowance()?;
    let unpriced = OverageTerms { allowance, cover, code: None, weight: None, percent_off: 0 };

    // A booking keeps its price for as long as it stays at its desk, under the same allowance.
    if let Some((code, weight)) = former_code(former, terms, allowance, part)
        && (weight.is_none() || pricer.has_own_price_still())
    {
        let is_listed = weight.is_some() || prices.is_code_of_rate(&code);
        let percent_off = if is_listed { pricer.best_percent() } else { 0 };
        return Some(OverageTerms { code: Some(code), weight, percent_off, ..unpriced });
    }
    if let Some(code) = pricer.priced_code(allowance) {
        let percent_off = if prices.is_code_of_rate(&code) { pricer.best_percent() } else { 0 };
        return Some(OverageTerms { code: Some(code), percent_off, ..unpriced });
    }
    Some(pricer.listed(allowance, cover).unwrap_or(unpriced))
}

/// All that decides the price of one part.
struct Pricer<'a> {
    budget: &'a Budget,
    part: &'a Part,
    prices: &'a PriceBook<'a>,
    terms: &'a Terms,
    former: Option<&'a FormerOverage<'a>>,
    rate: Option<&'a Rate>,
}

impl Pricer<'_> {
    /// The allowance that the part's overage counts against; `None` if its time is free.
    fn allowance(&self) -> Option<(AllowanceKey, Cover)> {
        let Self { budget, part, former, .. } = *self;
        let permitting: Vec<AllowanceKey> = budget
            .allowances_for(part)
            .filter(|available| available.permits_overage)
            .map(|available| available.key)
            .collect();
        let of_paying_team = permitting.iter().find(|key| self.is_price_of_paying_team(**key));

        let mut keys = budget.allowances_for(part).map(|available| available.key);
        let limit = keys.find(|key| key.source.pass().is_none());

        Some(match (limit, of_paying_team.or(permitting.first())) {
            (None, _) => (key_of(self.rate?), Cover::Overage),
            (Some(_), Some(key)) => (*key, Cover::Overage),
            (Some(_), None) if let Some(key) = removed_pass(budget, part, former) => {
                (key, Cover::Overage)
            }
            (Some(key), None) => (key, Cover::Excess),
        })
    }

    fn is_price_of_paying_team(&self, key: AllowanceKey) -> bool {
        let paying = self.terms.paying_teams.as_deref().unwrap_or_default();
        key.source.team().is_some_and(|team| paying.contains(&team))
            && (self.priced_code(key).is_some() || self.percent(key) > 0)
    }

    /// The code of an allowance's own price, unless a percentage takes its place.
    fn priced_code(&self, key: AllowanceKey) -> Option<Code> {
        if self.percent(key) > 0 {
            return None;
        }

        // The allowance may have got another code since the booking.
        let code = former_code(self.former, self.terms, key, self.part)
            .filter(|(_, weight)| weight.is_none())
            .map(|(code, _)| code)
            .or_else(|| self.codes(key)?.of_allowances.remove(&key.kinds))?;
        self.prices.had_price(&code, self.part.price_index).then_some(code)
    }

    fn percent(&self, key: AllowanceKey) -> u8 {
        // An older booking was made before there were percentages.
        if !self.part.has_one_price {
            return 0;
        }
        self.codes(key).map_or(0, |codes| codes.percent_off(key.kinds))
    }

    /// The larger of the plan's percentage and the team's.
    fn best_percent(&self) -> u8 {
        let keys = self.budget.allowances_for(self.part).map(|available| available.key);
        keys.map(|key| self.percent(key)).max().unwrap_or(0)
    }

    /// The codes that the plan or the team of an allowance had at the booking.
    fn codes(&self, key: AllowanceKey) -> Option<Codes> {
        let PriceBook { store, month, .. } = *self.prices;
        let owner = match key.source.team() {
            Some(team) => team.number(),
            None => self.terms.plan_of(key.source)?.number(),
        };
        let present = || present_codes(store, month, self.terms, key).unwrap_or_default();
        Some(self.prices.codes_at(owner, self.part.price_index, present))
    }

    /// The terms by the room's own price, or else by the standard rate.
    fn listed(&self, allowance: AllowanceKey, cover: Cover) -> Option<OverageTerms> {
        let Self { part, rate, .. } = *self;
        let of_rate = match rate {
            Some(rate) => key_of(rate),
            None if part.has_one_price => self.hours_of_kind(),
            None => return None,
        };

        // A rate for a day cannot price hours. Time beyond a hard limit must stay recognisable.
        let has_same_unit = of_rate.unit == allowance.unit;
        if !has_same_unit && cover == Cover::Excess {
            return None;
        }

        let own_code = if of_rate.unit == Unit::Hours { self.own_code() } else { None };
        Some(OverageTerms {
            allowance: if has_same_unit { allowance } else { of_rate },
            cover,
            weight: own_code.is_some().then(|| part.weight.unwrap_or(100)),
            code: Some(own_code.or_else(|| Some(rate?.code.clone()))?),
            percent_off: self.best_percent(),
        })
    }

    /// An agreed amount is invoiced under the code that would have priced the place.
    fn agreed(&self) -> OverageTerms {
        let code = match self.part.desk {
            Some(_) => self.own_code().or_else(|| Some(self.rate?.code.clone())),
            None => self.former.and_then(|former| former.booking.code.clone()),
        };
        let allowance = self.hours_of_kind();
        OverageTerms { allowance, cover: Cover::Overage, code, weight: None, percent_off: 0 }
    }

    /// A correction can take a room's price for an hour away. An anonymous booking has no room.
    fn has_own_price_still(&self) -> bool {
        !self.part.has_one_price || self.part.desk.is_none() || self.own_code().is_some()
    }

    fn own_code(&self) -> Option<Code> {
        self.prices.own_code(self.part.desk?, self.part.price_index)
    }

    /// Stands for a rate by the hour where there is none.
    fn hours_of_kind(&self) -> AllowanceKey {
        let kinds: DeskKinds = [self.part.kind].into_iter().collect();
        AllowanceKey { source: AllowanceSource::Rate(Since), kinds, unit: Unit::Hours }
    }
}

const fn key_of(rate: &Rate) -> AllowanceKey {
    AllowanceKey { source: AllowanceSource::Rate(Since), kinds: rate.kinds, unit: rate.unit }
}

/// The pass that has permitted a part's overage, if it was removed since. That overage stays permitted.
fn removed_pass(
    budget: &Budget,
    part: &Part,
    former: Option<&FormerOverage<'_>>,
) -> Option<AllowanceKey> {
    let Charge { allowance, cover, minutes, .. } = former?.charge;
    let was_permitted = cover == Cover::Overage && part.uncovered_minutes() <= minutes;
    let is_removed = allowance.source.pass().is_some() && !budget.has(allowance);
    (was_permitted && is_removed).then_some(allowance)
}

/// The code and the weight with which a booking's overage of this allowance is priced already.
fn former_code(
    former: Option<&FormerOverage<'_>>,
    terms: &Terms,
    allowance: AllowanceKey,
    part: &Part,
) -> Option<(Code, Option<u16>)> {
    let former = former?;
    let booking = former.booking;

    // A plan's allowances get another source when a later plan follows it.
    let has_same_owner = match former.plan {
        Some(plan) => terms.plan_of(allowance.source) == Some(plan),
        None => former.charge.allowance.source == allowance.source,
    };
    // An anonymous booking no longer knows its desk.
    let is_at_same_desk = part.desk.is_none() || part.desk == booking.desk;
    if !has_same_owner || former.charge.allowance.unit != allowance.unit || !is_at_same_desk {
        return None;
    }

    let weight = booking.weight.map(|_| part.weight.unwrap_or(100));
    Some((booking.code.clone()?, weight))
}

/// The code that an allowance of a plan or a team has in a month.
pub(crate) fn code_of(
    store: &dyn Store,
    month: Month,
    terms: &Terms,
    key: AllowanceKey,
) -> Option<Code> {
    present_codes(store, month, terms, key)?.of_allowances.remove(&key.kinds)
}

fn present_codes(
    store: &dyn Store,
    month: Month,
    terms: &Terms,
    key: AllowanceKey,
) -> Option<Codes> {
    Some(match key.source.team() {
        Some(team) => codes_of_team(store, team, month),
        None => codes_of_plan(store, terms.plan_of(key.source)?, month),
    })
}
