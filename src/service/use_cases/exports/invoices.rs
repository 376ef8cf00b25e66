//! Draft invoices as a file, with the columns of Xero's template for sales invoices.

use mesto_booking::model::{Cost, Item, Line, Owed, Price, Unit};
use mesto_booking::values::{Amount, Code, Month, Name};

use super::Selection;
use super::csv::decimal_text;
use super::spreadsheet::{
    ExportCell::{Date, Hundredths, Key, Money, Text},
    Heading, SpreadsheetWriter,
};
use crate::shared::Failure;
use crate::use_cases::statements::invoices::INVOICES_PER_PART;
use crate::use_cases::{Invoice, PayerStatement, Statement};

/// The last three are not Xero's. Its `InventoryItemCode` is left out, because it refuses a code
/// that is not among its own items. Invoice Ninja takes an invoice without a status as sent.
const HEADINGS: [Heading<'_>; 15] = [
    ("ContactName", 28),
    ("EmailAddress", 32),
    ("InvoiceNumber", 22),
    ("Reference", 14),
    ("InvoiceDate", 12),
    ("DueDate", 12),
    ("Description", 48),
    ("Quantity", 10),
    ("UnitAmount", 12),
    ("AccountCode", 14),
    ("TaxType", 20),
    ("Currency", 10),
    ("Code", 14),
    ("Payer", 20),
    ("Status", 8),
];

/// A quantity of one. Quantities are counted in hundredths.
const ONE_ITEM: i64 = 100;

type OwedLine<'a> = (&'a PayerStatement, &'a Line, Owed);

pub(super) fn write(
    writer: &mut SpreadsheetWriter,
    statement: &Statement,
    selection: &Selection,
) -> Result<(), Failure> {
    writer.header(&HEADINGS)?;

    let mut invoices = statement.invoices();
    invoices.retain(|invoice| !invoice.is_empty());
    let skipped = selection.part.map_or(0, |part| (part - 1) * INVOICES_PER_PART);
    let count = selection.part.map_or(usize::MAX, |_| INVOICES_PER_PART);

    // A line without a price stays, with an empty amount, so that no program imports less than is
    // owed without saying so.
    let is_wanted = |(_, line, owed): &OwedLine<'_>| {
        let is_free = owed.cost.is_some_and(|cost| cost.amount == Amount::ZERO);
        !(is_free || selection.without_fees && line.item.is_fee())
    };
    for invoice in invoices.iter().skip(skipped).take(count) {
        if selection.payer.is_none_or(|payer| payer == invoice.payer) {
            for line in invoice.owed().filter(is_wanted) {
                write_line(writer, statement, invoice, line)?;
            }
        }
    }
    Ok(())
}

/// Writes one line of an invoice as a row under [`HEADINGS`].
fn write_line(
    writer: &mut SpreadsheetWriter,
    statement: &Statement,
    invoice: &Invoice<'_>,
    (entry, line, owed): OwedLine<'_>,
) -> Result<(), Failure> {
    let month = statement.month;
    let settings = statement.prices.invoicing.of(month);
    let date = month.dates().last().ok_or(Failure::NotFound("month"))?;
    let due_date = date.plus_days(settings.due_days.into()).unwrap_or(date);

    let code = line.code.as_ref();
    let price = code.and_then(|code| statement.prices.price(code, line.corrects.unwrap_or(month)));

    // A plan or a desk that another has followed counts no month, but is owed for its days.
    let quantity = match line.fee_days.get() {
        Some(fee) if line.item.is_extra() => fee.quantity,
        _ if line.item.is_fee() && line.used == 0 => ONE_ITEM,
        _ => line.quantity(),
    };

    // Programs round a product in different ways, so a line that needs rounding is written as one
    // item at the line's whole amount.
    let rounded = owed.cost.filter(|cost| !is_exact(*cost, quantity));
    let unit_amount = match rounded {
        Some(cost) => Some(cost.amount),
        None => owed.cost.map(|cost| cost.unit_amount),
    };

    // A line on the invoice of another payer, such as a company, says whose it is.
    let mut description = vec![subject(line, price)];
    if entry.figures.payer != invoice.payer && !entry.is_erased && !entry.name().is_empty() {
        description.push(entry.name().to_owned());
    }
    description.extend(dates(line));
    description.extend(calculation(line, owed, quantity, rounded));

    let payer = invoice.payer.to_string();
    writer.row([
        Text(if invoice.name.is_empty() { &payer } else { invoice.name }),
        Text(invoice.email),
        Key(&invoice.number(month)),
        Key(invoice.customer_ref.map_or("", Code::as_str)),
        Date(&date.to_string()),
        Date(&due_date.to_string()),
        Text(&description.join(" · ")),
        Hundredths(Some(if rounded.is_some() { ONE_ITEM } else { quantity })),
        Money(unit_amount.map(|amount| settings.currency.text(amount))),
        Key(price.and_then(|price| price.account.as_ref()).map_or("", Code::as_str)),
        Key(price.and_then(|price| price.tax.as_ref()).map_or("", Name::as_str)),
        Key(settings.currency.code().unwrap_or_default()),
        Key(code.map_or("", Code::as_str)),
        Key(&payer),
        Key("draft"),
    ])
}

/// Whether a quantity in hundredths, times the unit amount, is the line's amount.
fn is_exact(cost: Cost, quantity: i64) -> bool {
    let product = i128::from(cost.unit_amount.0) * i128::from(quantity);
    product == i128::from(cost.amount.0) * i128::from(ONE_ITEM)
}

/// The subject of a line. The owner's own words name it, so it is in their language.
fn subject(line: &Line, price: Option<&Price>) -> String {
    let described = price.and_then(|price| price.description.clone()).map(String::from);
    match (line.item, described, &line.note) {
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

/// The date of a sale, the dates of a fee that began or ended, or the month that is corrected.
fn dates(line: &Line) -> Option<String> {
    if !line.item.is_fee() {
        let of_sale = line.from.map(|date| date.to_string());
        return of_sale.or_else(|| line.corrects.map(|month| month.to_string()));
    }

    let month = Month::of(line.from.or(line.until)?);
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
    factors.extend(rounded.map(|cost| cost.currency.text(cost.unit_amount)));
    (!factors.is_empty()).then(|| factors.join(" × "))
}

/// Writes a quantity exactly. Hours that have no exact decimals are written with their minutes.
fn quantity_text(line: &Line, hundredths: i64) -> String {
    if line.unit != Some(Unit::Hours) {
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
