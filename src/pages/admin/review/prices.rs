//! The prices that a change gives to later bookings, by plan and team.

use maud::{Html, html};
use mesto_booking::values::Month;
use mesto_service::use_cases::{GroupPrices, Review, TimePrice, TimePriceChange};

use crate::memberships::{amounts, kind_name, month_name};
use crate::shared::{context::PageContext, locale::Locale};

/// A space can have thousands of teams, each with its own prices.
const MAX_TABLES: usize = 50;

/// Groups whose prices change in the same way share a table.
pub(super) fn show(ctx: &PageContext, review: &Review) -> Html {
    let locale = &ctx.locale;
    let current = Month::of(ctx.service().latest_date());

    let mut tables: Vec<(&[TimePriceChange], Vec<String>)> = Vec::new();
    let mut left_out = 0_usize;
    for group in &review.prices {
        let name = name_of(locale, group);
        let changes = group.changes.as_slice();
        match tables.iter().position(|(known, _)| *known == changes) {
            Some(position) => tables[position].1.push(name),
            None if tables.len() < MAX_TABLES => tables.push((changes, vec![name])),
            None => left_out += 1,
        }
    }

    html! {
        @if !tables.is_empty() { p #new-prices { (locale.t("review-prices")) } }
        @for (changes, names) in &tables {
            details.payer open {
                summary.user-text { (names.join(", ")) }
                (table(locale, changes, current))
            }
        }
        @if left_out > 0 {
            p.fine { (locale.t_with("review-and-more", &[("count", left_out.into())])) }
        }
    }
}

fn name_of(locale: &Locale, group: &GroupPrices) -> String {
    match (&group.plan, &group.team) {
        (Some(plan), Some(team)) => format!("{plan} ({team})"),
        (Some(name), None) | (None, Some(name)) => name.clone(),
        (None, None) => locale.t("review-without-plan"),
    }
}

fn table(locale: &Locale, changes: &[TimePriceChange], current: Month) -> Html {
    html! {
        table.dense {
            thead {
                tr {
                    @for id in ["statement-item", "review-before", "review-after"] {
                        th scope="col" { (locale.t(id)) }
                    }
                }
            }
            tbody { @for change in changes { (row(locale, change, current)) } }
        }
    }
}

fn row(locale: &Locale, change: &TimePriceChange, current: Month) -> Html {
    let place = change.place.clone().unwrap_or_else(|| kind_name(locale, change.kind));
    let mut after = in_words(locale, change.after);
    if change.from > current {
        let month = month_name(locale, change.from);
        after =
            locale.t_with("price-from-month", &[("amount", after.into()), ("month", month.into())]);
    }

    html! {
        tr {
            th.user-text scope="row" { (place) }
            td { (in_words(locale, change.before)) }
            td { (after) }
        }
    }
}

fn in_words(locale: &Locale, price: Option<TimePrice>) -> String {
    price.map_or_else(|| locale.t("price-none"), |price| amounts::time_price(locale, price))
}
