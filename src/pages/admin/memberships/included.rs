//! These sentences say what a plan includes each month, and what more costs.

use mesto_booking::model::{Allowance, DeskKind, DeskKinds, MembershipPlan, Unit};
use mesto_service::use_cases::Prices;

use super::beyond::Beyond;
use super::plan_fields::PlanFields;
use crate::admin::statements::price_fields;
use crate::memberships::allowances;
use crate::shared::locale::Locale;

/// Such as "Includes 10 desk days and 4 room hours; more costs the standard rate."
pub(super) fn sentences(fields: &PlanFields<'_>, plan: &MembershipPlan) -> String {
    let PlanFields { ctx, prices, .. } = *fields;
    let locale = &ctx.locale;
    let (included, discounts) = split(locale, plan);

    // Allowances with the same terms for more share a sentence.
    let mut groups: Vec<(Option<String>, Vec<Allowance>)> = Vec::new();
    for allowance in &included {
        let more = more_in_words(fields, plan, allowance);
        match groups.iter_mut().find(|(known, _)| *known == more) {
            Some((_, group)) => group.push(*allowance),
            None => groups.push((more, vec![*allowance])),
        }
    }

    let mut sentences = Vec::new();
    for (more, group) in groups {
        let list = ("list", list(locale, &group).into());
        sentences.push(match more {
            Some(more) => locale.t_with("included-then", &[list, ("more", more.into())]),
            None => locale.t_with("included", &[list]),
        });
    }

    sentences.extend(discounts.iter().map(|discount| format!("{discount}.")));

    if let Some(kinds) = kinds_at_rate(prices, plan) {
        let kinds = allowances::kinds(locale, kinds);
        sentences.push(locale.t_with("included-not", &[("kinds", kinds.into())]));
    }
    if sentences.is_empty() { locale.t("membership-unlimited") } else { sentences.join(" ") }
}

/// The short form for the list of plans, such as "10 desk days and 4 room hours".
pub(super) fn summary(locale: &Locale, prices: &Prices, plan: &MembershipPlan) -> String {
    if plan.allowances().is_empty() {
        let pays_rates = kinds_at_rate(prices, plan).is_some();
        return locale.t(if pays_rates { "rates" } else { "membership-unlimited" });
    }

    let (included, _) = split(locale, plan);
    let mut parts = Vec::new();
    if !included.is_empty() {
        parts.push(list(locale, &included));
    }
    let with_more = plan.allowances().iter().filter(|allowance| allowance.overage);
    parts.extend(with_more.filter_map(|it| allowances::discount(locale, it, plan.codes.as_ref())));
    parts.join(" · ")
}

/// A plan's allowances, and in words those that are nothing but a percentage off.
fn split(locale: &Locale, plan: &MembershipPlan) -> (Vec<Allowance>, Vec<String>) {
    let mut included = Vec::new();
    let mut discounts = Vec::new();
    for allowance in plan.allowances() {
        match allowances::discount(locale, allowance, plan.codes.as_ref()) {
            Some(discount) if allowance.amount == Some(0) && allowance.overage => {
                discounts.push(discount);
            }
            _ => included.push(*allowance),
        }
    }
    (included, discounts)
}

/// Such as "10 desk days and 4 room hours".
pub(in crate::admin) fn list(locale: &Locale, all: &[Allowance]) -> String {
    let mut amounts: Vec<_> = all.iter().map(|allowance| amount(locale, allowance)).collect();
    let last = amounts.pop().unwrap_or_default();
    if amounts.is_empty() {
        return last;
    }
    locale.t_with("included-and", &[("first", amounts.join(", ").into()), ("last", last.into())])
}

fn amount(locale: &Locale, allowance: &Allowance) -> String {
    let kinds = DeskKind::ALL.into_iter().filter(|kind| allowance.kinds.includes(*kind));
    let words = kinds.map(|kind| match kind {
        DeskKind::Desk => locale.t("included-desk"),
        DeskKind::Room => locale.t("included-room"),
        DeskKind::Parking => locale.t("included-parking"),
    });
    let words = words.collect::<Vec<_>>().join("/");

    let message = match (allowance.unit, allowance.amount) {
        (Unit::Days, Some(_)) => "included-days",
        (Unit::Hours, Some(_)) => "included-hours",
        (Unit::Days, None) => "included-all-days",
        (Unit::Hours, None) => "included-all-hours",
    };
    let count = allowance.amount.unwrap_or(0);
    locale.t_with(message, &[("count", count.into()), ("place", words.into())])
}

/// Such as "more costs €15 an hour"; `None` for an allowance without a limit.
fn more_in_words(
    fields: &PlanFields<'_>,
    plan: &MembershipPlan,
    allowance: &Allowance,
) -> Option<String> {
    let PlanFields { ctx, prices, priced_kinds, .. } = *fields;
    let locale = &ctx.locale;
    let discount = allowances::discount(locale, allowance, plan.codes.as_ref());
    if let Some(discount) = discount.filter(|_| allowance.overage) {
        return Some(allowances::then(locale, discount));
    }

    let code = plan.codes.as_ref().and_then(|codes| codes.of_allowances.get(&allowance.kinds));
    let kinds = DeskKind::ALL.into_iter().filter(|kind| allowance.kinds.includes(*kind));

    Some(match Beyond::of(allowance, code, Some(prices)) {
        Beyond::Unlimited => return None,
        Beyond::Nothing => locale.t("included-more-refused"),
        Beyond::OwnPrice => {
            let present = price_fields::per_unit(ctx, prices, code?, allowance.unit);
            let price = present.or_else(|| price_fields::next_in_words(ctx, prices, code?))?;
            locale.t_with("included-more-costs", &[("price", price.into())])
        }
        Beyond::Rate if kinds.clone().any(|kind| prices.rate(kind).is_some()) => {
            locale.t("included-more-at-rate")
        }
        Beyond::Rate if kinds.clone().any(|kind| priced_kinds.contains(&kind)) => {
            locale.t("included-more-at-own-price")
        }
        Beyond::Rate => locale.t("included-more-unpriced"),
    })
}

/// The kinds that the plan's members can book and always pay the standard rate for, if there are any.
fn kinds_at_rate(prices: &Prices, plan: &MembershipPlan) -> Option<DeskKinds> {
    let mut kinds = Vec::new();
    for kind in DeskKind::ALL {
        let is_bookable = plan.kinds.is_empty() || plan.kinds.contains(&kind);
        let is_included = plan.allowances().iter().any(|own| own.kinds.includes(kind));
        if is_bookable && !is_included && prices.rate(kind).is_some() {
            kinds.push(kind);
        }
    }
    (!kinds.is_empty()).then(|| kinds.into_iter().collect())
}
