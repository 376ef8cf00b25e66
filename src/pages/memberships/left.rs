//! This card says what is left of a member's allowances in a month, and what more would cost.

use maud::{Html, html};
use mesto_booking::model::{AllowanceSource, DeskKind};
use mesto_booking::rules::memberships::balance::Balance;
use mesto_booking::values::UserId;
use mesto_service::use_cases::{MemberMonth, TimePrices};

use super::{allowances, amounts, hours_left, kind_name, month_name};
use crate::shared::{context::PageContext, locale::Locale};

/// A month without allowances has a card only if it `is_current`, for its prices.
pub(super) fn card(ctx: &PageContext, user: UserId, month: &MemberMonth, is_current: bool) -> Html {
    let locale = &ctx.locale;
    let prices = ctx.service().time_prices(Some(user), month.month);
    let mut shown = month.balances.clone();
    if prices.is_some() {
        // An allowance of nothing only has a price, which is listed with the rates.
        shown.retain(|balance| balance.allowance.amount != Some(0));
    }
    let rates = prices.as_ref().map_or_default(|prices| rates(locale, prices, &shown));
    let has_limits = !shown.is_empty() || month.left_ms().is_some();

    let name = month_name(locale, month.month);
    let title = match (&prices, has_limits) {
        (None, _) => name,
        (Some(_), true) => locale.t_with("month-left", &[("month", name.into())]),
        (Some(_), false) => locale.t("month-prices"),
    };
    let balances = match &prices {
        Some(prices) => {
            let balances = allowances::without_overage(&shown);
            allowances::balances_with(locale, &balances, |it| price_of_more(locale, prices, it))
        }
        None => allowances::balances(locale, &shown),
    };

    html! {
        @if has_limits || is_current && !rates.is_empty() {
            section.card data-month=(month.month) {
                h2 { (title) }
                (balances)
                @for rate in &rates { p { (rate) } }
                @if let Some(left) = hours_left(locale, month) { p { (left) } }
            }
        }
    }
}

/// Such as "More: €20.00 an hour". An allowance for several kinds names the price of each.
fn price_of_more(locale: &Locale, prices: &TimePrices, balance: &Balance) -> Option<String> {
    if !has_price_beyond(balance) {
        return None;
    }

    let kinds = DeskKind::ALL.into_iter().filter(|kind| balance.allowance.kinds.includes(*kind));
    let kinds: Vec<_> = kinds.collect();
    let words = match kinds[..] {
        [kind] => amounts::time_price(locale, prices.of_kind(kind)?),
        _ => {
            let all = kinds.iter().filter_map(|kind| price_of_kind(locale, prices, *kind));
            all.collect::<Vec<_>>().join(" · ")
        }
    };
    (!words.is_empty()).then(|| locale.t_with("month-more", &[("price", words.into())]))
}

/// The prices of the kinds for which neither plan nor team has an allowance.
fn rates(locale: &Locale, prices: &TimePrices, balances: &[Balance]) -> Vec<String> {
    let has_allowance = |kind: &DeskKind| {
        balances.iter().any(|it| has_price_beyond(it) && it.allowance.kinds.includes(*kind))
    };
    let kinds = DeskKind::ALL.into_iter().filter(|kind| !has_allowance(kind));
    kinds.filter_map(|kind| price_of_kind(locale, prices, kind)).collect()
}

/// Such as "Rooms: €20.00 an hour".
fn price_of_kind(locale: &Locale, prices: &TimePrices, kind: DeskKind) -> Option<String> {
    let price = amounts::time_price(locale, prices.of_kind(kind)?);
    Some(format!("{}: {price}", kind_name(locale, kind)))
}

/// Passes, and the other plans of the month, do not decide what more time costs.
fn has_price_beyond(balance: &Balance) -> bool {
    matches!(balance.source, AllowanceSource::Plan | AllowanceSource::Team(_))
}
