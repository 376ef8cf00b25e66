//! One line of an invoice, in the words and figures that an accounting program gets.

use std::collections::BTreeSet;

use mesto_booking::model::{
    Cost, InvoiceHead, InvoiceLine, Item, Line, NamedLine, Owed, Price, PriceList, Unit,
};
use mesto_booking::values::{Code, LocalDate, Month};

use crate::use_cases::exports::csv::decimal_text;
use crate::use_cases::statements::tariff;
use crate::use_cases::{PayerStatement, Statement};

/// A quantity of one. Quantities are counted in hundredths.
pub(super) const ONE_ITEM: i64 = 100;
/// A line with more dates than this names only the first and the last.
const MAX_LISTED_DATES: usize = 3;

/// A line of a statement as the invoice with this `head` has it.
pub(super) fn named_line(
    statement: &Statement,
    head: &InvoiceHead,
    (entry, line, owed): (&PayerStatement, &Line, Owed),
) -> NamedLine {
    let prices = &statement.prices;
    let month = line.corrects.unwrap_or(statement.month);
    let price = line.code.as_ref().and_then(|code| prices.price(code, month));

    // Programs round a product in different ways, so a line that needs rounding is written as one
    // item at the line's whole amount.
    let quantity = quantity_of(line);
    let rounded = owed.cost.filter(|cost| !is_exact(*cost, quantity));
    let unit_amount = match rounded {
        Some(cost) => Some(cost.amount),
        None => owed.cost.map(|cost| cost.unit_amount),
    };

    let has_two_months = prices.invoicing.of(statement.month).fees_in_advance.is_some();
    let own_month = (has_two_months || head.is_early).then_some(statement.month);
    let other_month = Some(statement.month).filter(|own| *own != head.month());
    let details = [
        booked_dates(statement, entry, line)
            .or_else(|| dates(line, own_month))
            .or(other_month.map(|month| month.to_string())),
        tariff::in_words(line.tariff()),
        calculation(line, owed, quantity, rounded),
    ];

    let (from, until) = covered_days(line, owed, statement.month);
    let mut invoice_line = InvoiceLine {
        owner: entry.figures.payer,
        item: line.item,
        code: line.code.cloned(),
        subject: subject(line, price),
        details: details.into_iter().flatten().collect(),
        from,
        until,
        corrects: line.corrects,
        quantity: if rounded.is_some() { ONE_ITEM } else { quantity },
        unit_amount,
        account: None,
        tax: None,
        price_month: month,
        // No other program knows of a monthly charge or credit.
        is_repeated: line.item.is_fee() && line.own_price.is_none(),
    };

    // The first price of a fee in advance may begin with the fee's own month.
    let price = price
        .or_else(|| prices.price_in_advance(line.code.as_ref()?, month, line.advance.get()?.month));
    fill_in_account(&mut invoice_line, price, prices);

    // A line on the invoice of another payer, such as a company, says whose it is.
    let is_named =
        entry.figures.payer != head.payer && !entry.is_erased && !entry.name().is_empty();
    NamedLine {
        line: invoice_line,
        name: is_named.then(|| entry.name().to_owned()),
        text: line.own_price.and_then(|_| line.note.clone()),
    }
}

/// Gives a line the account and the tax rate that it lacks: those of its price, or else the usual
/// ones.
pub(super) fn fill_in_account(line: &mut InvoiceLine, price: Option<&Price>, prices: &PriceList) {
    let (usual_account, usual_tax) = prices.defaults.of(line.price_month);
    if line.account.is_none() {
        line.account = price.and_then(|price| price.account.as_ref()).or(usual_account).cloned();
    }
    if line.tax.is_none() {
        line.tax = price.and_then(|price| price.tax.as_ref()).or(usual_tax).cloned();
    }
}

/// The first and the last day of a line on the statement of `month`. Booked time has its whole month.
fn covered_days(line: &Line, owed: Owed, month: Month) -> (LocalDate, LocalDate) {
    let own_month = line.advance.map_or(line.corrects.unwrap_or(month), |advance| advance.month);
    let mut days = own_month.dates();
    let first = days.next().unwrap_or(LocalDate::LAST);
    let last = days.last().unwrap_or(first);

    let from = line.from.unwrap_or(first);
    let until = match owed.part {
        _ if line.item.is_sale() => line.until.unwrap_or(from),
        // The day on which one desk is swapped for another counts for the new one.
        Some(part) if line.until.is_some() => {
            from.plus_days(u32::from(part.days).saturating_sub(1)).unwrap_or(last)
        }
        _ => line.until.unwrap_or(last),
    };
    (from, until)
}

/// In hundredths. That of a fee is for a whole month, whatever part of one is owed.
fn quantity_of(line: &Line) -> i64 {
    match (line.advance.get(), line.fee_days.get()) {
        (Some(advance), _) if advance.days < 0 => -line.hundredths(advance.quantity),
        (Some(advance), _) => line.hundredths(advance.quantity),
        (None, Some(fee)) => line.hundredths(fee.quantity),
        // A plan or a desk that another has followed counts no month, but is owed for its days.
        (None, None) if line.item.is_fee() && line.used == 0 => ONE_ITEM,
        (None, None) => line.quantity(),
    }
}

/// Whether a quantity in hundredths, times the unit amount, is the line's amount.
fn is_exact(cost: Cost, quantity: i64) -> bool {
    let product = cost.unit_amount.0 * i128::from(quantity);
    product == cost.amount.0 * i128::from(ONE_ITEM)
}

/// The subject of a line. The owner's own words name it, so it is in their language.
fn subject(line: &Line, price: Option<&Price>) -> String {
    // The text of a charge or a credit is kept apart, so that it can be erased.
    let is_listed = line.own_price.is_none();
    let described = price.filter(|_| is_listed).and_then(|price| price.description.clone());
    match (line.item, described.map(String::from), line.note.as_ref().filter(|_| is_listed)) {
        (Item::AssignedDesk(_), Some(text), Some(label)) if text != *label => {
            format!("{text} {label}")
        }
        (_, Some(text), _) => text,
        (_, None, Some(name)) if !matches!(line.item, Item::OtherPlanAllowance(..)) => name.clone(),
        (_, None, _) => line.code.as_ref().map_or(unnamed(line.item), Code::as_str).to_owned(),
    }
}

/// The subject of a line for which the owner has given no word at all.
const fn unnamed(item: Item) -> &'static str {
    match item {
        Item::Team | Item::Plan => "Monthly fee",
        Item::TeamAllowance
        | Item::PlanAllowance
        | Item::OtherPlanAllowance(..)
        | Item::TeamShare(_) => "Use beyond the allowance",
        Item::Rate(_) => "Booked time",
        Item::GuestRate(_) => "Booked time of guests",
        Item::PassGiven(_) => "Pass",
        Item::PassUsed(_) => "Use beyond the pass",
        Item::AssignedDesk(_) => "Assigned desk",
        Item::Unlimited | Item::Guests | Item::OutsideGuest => "Booked hours",
        Item::Extra(..) | Item::MonthlyExtra(..) => "Extra",
    }
}

/// The dates of the bookings that a line invoices, if all of them are known.
fn booked_dates(statement: &Statement, entry: &PayerStatement, line: &Line) -> Option<String> {
    if !statement.names_booked_dates {
        return None;
    }
    // An early invoice takes quantities, so nothing says which bookings the rest of a line has.
    if !entry.figures.lines.contains(line) {
        return None;
    }

    let rows = entry.rows_of(line).into_iter();
    let paid =
        rows.filter(|row| if line.invoices_use() { row.used != 0 } else { row.overage != 0 });
    let dates: BTreeSet<_> = paid.map(|row| Some(row.booking?.date)).collect::<Option<_>>()?;

    let first = dates.first()?;
    let last = dates.last()?;
    Some(if dates.len() > MAX_LISTED_DATES {
        format!("{first} – {last}")
    } else {
        dates.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
    })
}

/// The date of a sale, the dates of a fee, or the month that is corrected. A fee for a whole month
/// has dates only if `own_month` is given, or if it is in advance.
fn dates(line: &Line, own_month: Option<Month>) -> Option<String> {
    if !line.item.is_fee() {
        let of_sale = line.from.map(|date| date.to_string());
        return of_sale.or_else(|| line.corrects.map(|month| month.to_string()));
    }

    let of_advance = line.advance.map(|advance| advance.month);
    let month = line.from.or(line.until).map(Month::of).or(of_advance).or(own_month)?;
    let from = line.from.or_else(|| month.dates().next())?;
    let until = line.until.or_else(|| month.dates().last())?;
    Some(format!("{from} – {until}"))
}

/// How the amount of a line is made up, such as `7/31 × 240.00`, unless its columns say so.
fn calculation(line: &Line, owed: Owed, quantity: i64, rounded: Option<Cost>) -> Option<String> {
    let mut factors = Vec::new();
    if rounded.is_some() && (quantity != ONE_ITEM || owed.part.is_none()) {
        factors.push(quantity_text(line, quantity));
    }
    factors.extend(owed.part.map(|part| format!("{}/{}", part.days, part.days_of_month)));

    // Each booking is rounded by itself, so their time at the price may not make their sum.
    let (time, scale) = line.exact_quantity();
    let adds_up = |cost: &Cost| {
        line.unit.is_none() || cost.currency.share(cost.unit_amount, time, scale) == cost.amount
    };
    factors.extend(rounded.filter(adds_up).map(|cost| cost.currency.text(cost.unit_amount)));
    (!factors.is_empty()).then(|| factors.join(" × "))
}

/// Writes a quantity exactly. Hours that have no exact decimals are written with their minutes.
fn quantity_text(line: &Line, hundredths: i64) -> String {
    if line.unit != Some(Unit::Hours) || line.tariff().flat.is_some() {
        return decimal_text(hundredths);
    }

    let (minutes, _) = line.exact_quantity();
    let sign = if minutes < 0 { "-" } else { "" };
    match (minutes.abs() / 60, minutes.abs() % 60) {
        _ if minutes * ONE_ITEM % 60 == 0 => format!("{} h", decimal_text(hundredths)),
        (0, rest) => format!("{sign}{rest} min"),
        (hours, rest) => format!("{sign}{hours} h {rest} min"),
    }
}
