//! A line of an invoice has a title and its small print, which the owner and the payer both read.

use mesto_booking::model::{Item, Line};
use mesto_booking::rules::statements::amounts::PaidTime;
use mesto_booking::values::{Amount, Currency, LocalDate, Month};

use super::{amounts, lines, month_in_full};
use crate::shared::locale::Locale;

/// Whether a line changes a fee that the last invoice had in advance.
pub(crate) fn is_change_of_fee(line: &Line) -> bool {
    line.advance.is_some() && line.corrects.is_some()
}

/// The month that a fee is for, on the invoice of `month`.
pub(crate) fn month_of_fee(line: &Line, month: Month) -> Month {
    line.advance.map_or(month, |advance| advance.month)
}

/// Such as "Flex 10 for April", "Resident, 16–30 April" or "Rooms", on the invoice of `month`.
pub(crate) fn title(locale: &Locale, line: &Line, month: Month) -> String {
    if !line.item.is_fee() {
        return lines::subject(locale, line);
    }

    let name = match (line.item, &line.note) {
        (Item::Plan, Some(name)) => name.clone(),
        _ => lines::subject(locale, line),
    };
    let month = month_of_fee(line, month);
    let last_day = month.dates().last();
    let from = line.from.map_or(1, LocalDate::day);
    let until = line.until.or(last_day);

    match until.filter(|_| from > 1 || until != last_day) {
        Some(until) => format!("{name}, {}", locale.days_of_month(from, until)),
        None => {
            let month = month_in_full(locale, month);
            locale.t_with("line-fee-for", &[("name", name.into()), ("month", month.into())])
        }
    }
}

/// Such as "Monthly fee, in advance", or "2 h included · 1 h × €20.00". With `hides_price`, time
/// is given without one.
pub(crate) fn small_print(
    locale: &Locale,
    line: &Line,
    currency: Currency,
    hides_price: bool,
) -> String {
    let mut parts = Vec::new();
    if let Some(month) = line.corrects.filter(|_| !is_change_of_fee(line)) {
        let month = super::month_name(locale, month);
        parts.push(locale.t_with("month-corrects", &[("month", month.into())]));
    }

    if line.item.is_fee() {
        parts.extend(of_fee(locale, line, currency));
    } else if line.item.is_sale() {
        parts.extend(of_sale(locale, line, currency));
    } else {
        parts.extend(of_time(locale, line, currency, hides_price));
    }
    parts.join(" · ")
}

fn of_fee(locale: &Locale, line: &Line, currency: Currency) -> Vec<String> {
    let kind = match line.advance.get() {
        Some(advance) if is_change_of_fee(line) && advance.days < 0 => "line-given-back",
        Some(_) if is_change_of_fee(line) => "line-added",
        Some(_) if line.own_price.is_some() => "line-monthly-in-advance",
        Some(_) => "line-fee-in-advance",
        None if line.own_price.is_some() => "extra-monthly",
        None => "month-fee",
    };
    let mut parts = vec![locale.t(kind)];

    let quantity = line.advance.map_or(line.used, |advance| advance.quantity);
    if line.item.is_extra() && quantity != lines::ONE_ITEM {
        parts.push(count_and_price(locale, line, quantity, currency));
    }
    parts.extend(lines::part_of_month(locale, line));
    parts
}

fn of_sale(locale: &Locale, line: &Line, currency: Currency) -> Vec<String> {
    let mut parts: Vec<_> = lines::period(locale, line).into_iter().collect();
    match line.own_price.get() {
        Some(_) if line.used == -lines::ONE_ITEM => parts.push(locale.t("line-taken-back")),
        Some(price) if line.used == lines::ONE_ITEM => {
            parts.push(locale.t(if price < Amount::ZERO { "credit" } else { "charge" }));
        }
        _ if line.item.is_extra() => parts.push(count_and_price(locale, line, line.used, currency)),
        _ => {}
    }
    parts
}

/// Such as "2 × €9.00".
fn count_and_price(locale: &Locale, line: &Line, hundredths: i64, currency: Currency) -> String {
    let price = unit_amount(line).map(|price| locale.money(price, currency));
    let each = price.unwrap_or_else(|| lines::subject(locale, line));
    format!("{} × {each}", locale.hundredths(hundredths))
}

fn of_time(locale: &Locale, line: &Line, currency: Currency, hides_price: bool) -> Vec<String> {
    let Some(unit) = line.unit else {
        return Vec::new();
    };

    let mut parts = Vec::new();
    if !line.invoices_use() && line.corrects.is_none() && line.used > 0 {
        parts.push(amounts::included(locale, unit, line.used.unsigned_abs()));
    }

    let (quantity, _) = line.exact_quantity();
    let paid = PaidTime { unit, quantity, tariff: line.tariff(), unit_amount: unit_amount(line) };
    match quantity {
        0 => {}
        _ if hides_price => parts.push(amounts::paid_quantity(locale, paid)),
        _ => parts.push(amounts::paid_time(locale, paid, currency)),
    }
    parts.extend(lines::period(locale, line));
    parts
}

fn unit_amount(line: &Line) -> Option<Amount> {
    Some(line.owed?.cost?.unit_amount)
}
