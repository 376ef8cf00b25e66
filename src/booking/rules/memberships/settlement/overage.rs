//! Decides where a booking's time counts if no allowance covers it, and which code prices it.
//!
//! The price is that of the team that pays for the member, else the allowance's, else the room's
//! own, else the standard rate. Only a price that existed at the booking counts.

use super::cover::{Budget, OverageTerms, Part};
use super::former_charges::FormerOverage;
use crate::model::{AllowanceKey, AllowanceSource, Charge, Cover, Terms, Unit};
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
    let index = part.price_index;
    let priced_code = |key: AllowanceKey| {
        // The allowance may have got another code since the booking.
        let code = former_code(former, terms, key, part)
            .filter(|(_, weight)| weight.is_none())
            .map(|(code, _)| code)
            .or_else(|| code_at(prices, terms, key, index))?;
        prices.had_price(&code, index).then_some(code)
    };

    let permitting: Vec<AllowanceKey> = budget
        .allowances_for(part)
        .filter(|available| available.permits_overage)
        .map(|available| available.key)
        .collect();
    let of_paying_team = permitting.iter().find(|key| {
        let paying = terms.paying_teams.as_deref().unwrap_or_default();
        key.source.team().is_some_and(|team| paying.contains(&team)) && priced_code(**key).is_some()
    });

    let mut keys = budget.allowances_for(part).map(|available| available.key);
    let limit = keys.find(|key| key.source.pass().is_none());
    let rate = prices.rate(part.kind, index);
    let of_rate = rate.map(|rate| AllowanceKey {
        source: AllowanceSource::Rate(Since),
        kinds: rate.kinds,
        unit: rate.unit,
    });

    let (mut allowance, cover) = match (limit, of_paying_team.or(permitting.first())) {
        (None, _) => (of_rate?, Cover::Overage),
        (Some(_), Some(key)) => (*key, Cover::Overage),
        (Some(_), None) if let Some(key) = removed_pass(budget, part, former) => {
            (key, Cover::Overage)
        }
        (Some(key), None) => (key, Cover::Excess),
    };

    // A booking keeps its price for as long as it stays at its desk, under the same allowance.
    if let Some((code, weight)) = former_code(former, terms, allowance, part) {
        return Some(OverageTerms { allowance, cover, code: Some(code), weight });
    }
    if let Some(code) = priced_code(allowance) {
        return Some(OverageTerms { allowance, cover, code: Some(code), weight: None });
    }

    let Some((rate, of_rate)) = rate.zip(of_rate) else {
        return Some(OverageTerms { allowance, cover, code: None, weight: None });
    };
    if rate.unit != allowance.unit {
        // A rate for a day cannot price hours. Time beyond a hard limit must stay recognisable.
        if cover == Cover::Excess {
            return Some(OverageTerms { allowance, cover, code: None, weight: None });
        }
        allowance = of_rate;
    }

    let own_code = match (rate.unit, part.desk) {
        (Unit::Hours, Some(desk)) => prices.own_code(desk, index),
        _ => None,
    };
    let weight = own_code.is_some().then(|| part.weight.unwrap_or(100));
    let code = own_code.unwrap_or_else(|| rate.code.clone());
    Some(OverageTerms { allowance, cover, code: Some(code), weight })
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

/// The code that an allowance of a plan or a team had at a log index.
fn code_at(prices: &PriceBook<'_>, terms: &Terms, key: AllowanceKey, index: u64) -> Option<Code> {
    let owner = match key.source.team() {
        Some(team) => team.number(),
        None => terms.plan_of(key.source)?.number(),
    };
    match prices.replaced_codes(owner, index) {
        Some(mut replaced) => replaced.codes.of_allowances.remove(&key.kinds),
        None => code_of(prices.store, prices.month, terms, key),
    }
}

/// The code that an allowance of a plan or a team has in a month.
pub(crate) fn code_of(
    store: &dyn Store,
    month: Month,
    terms: &Terms,
    key: AllowanceKey,
) -> Option<Code> {
    let mut codes = match key.source.team() {
        Some(team) => codes_of_team(store, team, month),
        None => codes_of_plan(store, terms.plan_of(key.source)?, month),
    };
    codes.of_allowances.remove(&key.kinds)
}
