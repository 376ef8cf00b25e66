//! The card "Charges, net" has a month's total and its three groups, beside those of the last.

use maud::{Html, html};
use mesto_booking::model::Line;
use mesto_booking::values::Amount;
use mesto_service::use_cases::Statement;
use mesto_service::use_cases::statements::invoices::total;

use crate::memberships::month_in_full;
use crate::shared::locale::Locale;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    Fees,
    RoomsAndDesks,
    ExtrasAndCredits,
}

impl Group {
    const ALL: [Self; 3] = [Self::Fees, Self::RoomsAndDesks, Self::ExtrasAndCredits];

    const fn of(line: &Line) -> Self {
        match line.item {
            item if item.is_extra() => Self::ExtrasAndCredits,
            item if item.is_fee() => Self::Fees,
            _ => Self::RoomsAndDesks,
        }
    }

    const fn message(self, is_in_advance: bool) -> &'static str {
        match self {
            Self::Fees if is_in_advance => "total-fees-in-advance",
            Self::Fees => "total-fees",
            Self::RoomsAndDesks => "total-rooms-and-desks",
            Self::ExtrasAndCredits => "total-extras-and-credits",
        }
    }
}

/// `last` is the statement of the month before. It is left out if it has no amount.
pub(super) fn card(locale: &Locale, statement: &Statement, last: Option<&Statement>) -> Html {
    let last = last.filter(|last| lines(last).any(has_cost));
    let months: Vec<&Statement> = std::iter::once(statement).chain(last).collect();

    let is_in_advance = statement.prices.invoicing.of(statement.month).fees_in_advance.is_some();
    let unpriced = lines(statement).filter(|line| line.is_to_invoice() && !has_cost(line)).count();

    html! {
        section.card #month-total {
            table {
                thead {
                    tr {
                        th scope="col" { h2 { (locale.t("statement-to-invoice-net")) } }
                        @for shown in &months { th.amount scope="col" { (month_in_full(locale, shown.month)) } }
                    }
                }
                tbody {
                    tr.sum {
                        th scope="row" {
                            (locale.t("total"))
                            @if let Some(last) = last { " " (change(locale, statement, last)) }
                        }
                        @for shown in &months { (cell(locale, shown, total(lines(shown)))) }
                    }
                    @for group in Group::ALL {
                        tr {
                            th scope="row" { (locale.t(group.message(is_in_advance))) }
                            @for shown in &months {
                                (cell(locale, shown, total(lines(shown).filter(|line| Group::of(line) == group))))
                            }
                        }
                    }
                }
            }
            @if unpriced > 0 {
                p.fine { (locale.t_with("statement-without-unpriced", &[("count", unpriced.into())])) }
            }
        }
    }
}

fn lines(statement: &Statement) -> impl Iterator<Item = &Line> {
    statement.lines().map(|(_, line)| line)
}

fn has_cost(line: &Line) -> bool {
    line.owed.is_some_and(|owed| owed.cost.is_some())
}

fn cell(locale: &Locale, statement: &Statement, amount: Amount) -> Html {
    html! { td.amount { (locale.money(amount, statement.prices.currency(statement.month))) } }
}

/// Such as "+€775.00". Amounts in two currencies are not compared.
fn change(locale: &Locale, statement: &Statement, last: &Statement) -> Html {
    let currency = statement.prices.currency(statement.month);
    let difference = total(lines(statement)).minus(total(lines(last)));
    let has_risen = difference > Amount::ZERO;

    html! {
        @if difference != Amount::ZERO && currency == last.prices.currency(last.month) {
            span.tag.free[has_risen] { @if has_risen { "+" } (locale.money(difference, currency)) }
        }
    }
}
