//! Allowances in words: their terms, their balances, and how much a booking would use.

use maud::{Html, html};
use mesto_booking::model::{Allowance, Codes, Cover, DeskKind, DeskKinds, Unit};
use mesto_booking::rules::memberships::balance::{AllowanceUse, Balance};
use mesto_booking::values::MINUTE_MS;

use super::{kind_name, month_name};
use crate::shared::locale::Locale;

/// Minutes or days, such as "2 h 30 min" or "3 days".
pub(crate) fn quantity(locale: &Locale, unit: Unit, quantity: impl Into<u64>) -> String {
    let quantity = quantity.into();
    match unit {
        Unit::Hours if quantity == 0 => format!("0\u{a0}{}", locale.t("length-hours")),
        Unit::Hours => locale.length(quantity * MINUTE_MS),
        Unit::Days => locale.t_with("allowance-days", &[("count", quantity.into())]),
    }
}

/// An allowance's whole amount.
pub(crate) fn amount(locale: &Locale, allowance: &Allowance) -> String {
    let all = allowance.quantity();
    all.map_or_else(|| locale.t("allowance-no-limit"), |all| quantity(locale, allowance.unit, all))
}

pub(crate) fn kinds(locale: &Locale, kinds: DeskKinds) -> String {
    let names = Vec::from_iter(kinds.listed().map(|kind| kind_name(locale, kind)));
    if names.is_empty() { locale.t("allowance-everything") } else { names.join(" + ") }
}

/// Such as "Desks: 10 days, and more at a charge".
pub(crate) fn describe(locale: &Locale, allowance: &Allowance) -> String {
    let id = if allowance.overage { "allowance-with-overage" } else { "allowance-without-overage" };
    locale.t_with(
        id,
        &[
            ("kinds", kinds(locale, allowance.kinds).into()),
            ("amount", amount(locale, allowance).into()),
        ],
    )
}

/// As [`describe`], for an allowance of a plan or a team with these codes.
pub(crate) fn with_discount(
    locale: &Locale,
    allowance: &Allowance,
    codes: Option<&Codes>,
) -> String {
    match discount(locale, allowance, codes) {
        None => describe(locale, allowance),
        Some(discount) if allowance.amount == Some(0) => discount,
        Some(discount) => {
            let included = describe(locale, &Allowance { overage: false, ..*allowance });
            format!("{included}, {}", then(locale, discount))
        }
    }
}

/// Such as "20% off each room", if time beyond the allowance has a percentage off.
pub(crate) fn discount(
    locale: &Locale,
    allowance: &Allowance,
    codes: Option<&Codes>,
) -> Option<String> {
    let percent = codes?.percent_off(allowance.kinds);
    if percent == 0 || allowance.amount.is_none() {
        return None;
    }

    let percent = ("percent", percent.into());
    Some(match allowance.kinds.listed().collect::<Vec<_>>()[..] {
        [DeskKind::Desk] => locale.t_with("discount-desk", &[percent]),
        [DeskKind::Room] => locale.t_with("discount-room", &[percent]),
        _ => {
            let kinds = ("kinds", kinds(locale, allowance.kinds).into());
            locale.t_with("discount-of-kinds", &[percent, kinds])
        }
    })
}

/// A [`discount`] that follows included time.
pub(crate) fn then(locale: &Locale, discount: String) -> String {
    locale.t_with("discount-then", &[("discount", discount.into())])
}

/// Such as "4 days of 10 days left".
pub(crate) fn left(locale: &Locale, balance: &Balance) -> String {
    let unit = balance.allowance.unit;
    match balance.left() {
        Some(left) => locale.t_with(
            "allowance-left",
            &[
                ("left", quantity(locale, unit, left).into()),
                ("total", amount(locale, &balance.allowance).into()),
            ],
        ),
        None => locale
            .t_with("allowance-used", &[("used", quantity(locale, unit, balance.used).into())]),
    }
}

pub(crate) fn overage_tag(locale: &Locale, unit: Unit, overage: impl Into<u64>) -> Html {
    let overage = overage.into();
    html! {
        @if overage > 0 {
            span.tag.bad {
                (locale.t_with(
                    "allowance-over",
                    &[("amount", quantity(locale, unit, overage).into())],
                ))
            }
        }
    }
}

/// Each allowance with a bar of what is left.
pub(crate) fn balances(locale: &Locale, balances: &[Balance]) -> Html {
    balances_with(locale, balances, |_| None)
}

/// The balances without their overage, for a space that names amounts instead.
pub(crate) fn without_overage(balances: &[Balance]) -> Vec<Balance> {
    balances.iter().map(|balance| Balance { overage: 0, ..*balance }).collect()
}

/// As [`balances`], with a note below each bar.
pub(super) fn balances_with(
    locale: &Locale,
    balances: &[Balance],
    note: impl Fn(&Balance) -> Option<String>,
) -> Html {
    html! {
        @if !balances.is_empty() {
            ul.balances {
                @for balance in balances {
                    @let allowance = &balance.allowance;
                    @let name = kinds(locale, balance.allowance.kinds);
                    li data-source=(balance.source.name()) {
                        span {
                            strong { (name) }
                            " "
                            span.fine {
                                (locale.t(&format!("allowance-of-{}", balance.source.name())))
                                @if let Some(last) = balance.expires_on {
                                    ", "
                                    (locale.t_with(
                                        "pass-until",
                                        &[("date", locale.short_date(last).into())],
                                    ))
                                }
                            }
                        }

                        span {
                            (left(locale, balance)) " "
                            (overage_tag(locale, allowance.unit, balance.overage))
                        }
                        @if let (Some(left), Some(all @ 1..)) =
                            (balance.left(), allowance.quantity())
                        {
                            meter max=(all) value=(left) aria-label=(name) {}
                        }
                        @if let Some(note) = note(balance) { span.fine { (note) } }
                    }
                }
            }
        }
    }
}

/// Where there are no amounts: the share of each allowance that a booking would take, and the rest,
/// which is a warning.
pub(super) fn uses(locale: &Locale, uses: &[AllowanceUse]) -> Html {
    let has_overage = uses.iter().any(|used| used.cover != Cover::Included);
    html! {
        @if !uses.is_empty() {
            div.banner.uses.overage[has_overage] #uses {
                div { @for used in uses { p { (use_in_words(locale, used)) } } }
            }
        }
    }
}

pub(super) fn use_in_words(locale: &Locale, used: &AllowanceUse) -> String {
    let id = match (used.cover, used.after.left()) {
        (Cover::Included, Some(_)) => "allowance-uses",
        (Cover::Included, None) => "allowance-uses-unlimited",
        (Cover::Overage | Cover::Excess, _) => "allowance-uses-overage",
    };
    about_use(locale, id, used)
}

/// The warning of time beyond an allowance that has no amount, although other time has one.
pub(crate) fn unpriced_use(locale: &Locale, used: &AllowanceUse) -> String {
    about_use(locale, "amount-unpriced", used)
}

fn about_use(locale: &Locale, id: &str, used: &AllowanceUse) -> String {
    let unit = used.after.allowance.unit;
    let left = used.after.left().map(|left| quantity(locale, unit, left));
    locale.t_with(
        id,
        &[
            ("amount", quantity(locale, unit, used.quantity).into()),
            ("source", locale.t(&format!("allowance-of-{}", used.after.source.name())).into()),
            ("month", month_name(locale, used.month).into()),
            ("left", left.unwrap_or_default().into()),
        ],
    )
}

/// The sentence that says how long a booking of a room with a weight counts.
pub(crate) fn weight(locale: &Locale, percent: u16, length_ms: u64) -> Html {
    let minutes = (length_ms / MINUTE_MS * u64::from(percent)).div_ceil(100);
    let with =
        [("percent", percent.into()), ("length", quantity(locale, Unit::Hours, minutes).into())];
    html! { p #room-weight { (locale.t_with("room-weight-counts", &with)) } }
}
