//! Draft invoices as a file. Each accounting program is one table of columns.

use mesto_booking::model::Program;
use mesto_booking::values::{Code, Name};

use self::Value as V;
use super::Selection;
use super::spreadsheet::{ExportCell, Heading, SpreadsheetWriter};
use crate::shared::Failure;
use crate::use_cases::statements::drafts::percentage;
use crate::use_cases::{Draft, DraftRow, Statement};

/// What a column holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Value {
    Name,
    /// QuickBooks reads a colon as the step from a customer to a sub-customer.
    NameWithoutColons,
    Email,
    /// One of four lines for the postal address and the VAT number, counted from 0.
    AddressLine(usize),
    AddressAndVatNumber,
    Number,
    CustomerNumber,
    /// The payer's own reference, or else their customer number.
    Reference,
    ReferenceAndVatNumber,
    Date,
    DueDate,
    Description,
    Quantity,
    UnitAmount,
    Amount,
    Account,
    Tax,
    TaxPercentage,
    Currency,
    Code,
    Payer,
    Fixed(&'static str),
}

const EMPTY: Value = V::Fixed("");
const ADDRESS_LINES: usize = 4;

/// Mesto's own columns. Scripts read them, so they stay as they are.
const OWN: &[(&str, Value)] = &[
    ("ContactName", V::Name),
    ("EmailAddress", V::Email),
    ("InvoiceNumber", V::Number),
    ("Reference", V::CustomerNumber),
    ("InvoiceDate", V::Date),
    ("DueDate", V::DueDate),
    ("Description", V::Description),
    ("Quantity", V::Quantity),
    ("UnitAmount", V::UnitAmount),
    ("AccountCode", V::Account),
    ("TaxType", V::Tax),
    ("Currency", V::Currency),
    ("Code", V::Code),
    ("Payer", V::Payer),
    ("Status", V::Fixed("draft")),
];

/// Xero's template, from which no column may be removed. It refuses an `InventoryItemCode` that is
/// not among its own items.
const XERO: &[(&str, Value)] = &[
    ("*ContactName", V::Name),
    ("EmailAddress", V::Email),
    ("POAddressLine1", V::AddressLine(0)),
    ("POAddressLine2", V::AddressLine(1)),
    ("POAddressLine3", V::AddressLine(2)),
    ("POAddressLine4", V::AddressLine(3)),
    ("POCity", EMPTY),
    ("PORegion", EMPTY),
    ("POPostalCode", EMPTY),
    ("POCountry", EMPTY),
    ("*InvoiceNumber", V::Number),
    ("Reference", V::Reference),
    ("*InvoiceDate", V::Date),
    ("*DueDate", V::DueDate),
    ("Total", EMPTY),
    ("InventoryItemCode", EMPTY),
    ("*Description", V::Description),
    ("*Quantity", V::Quantity),
    ("*UnitAmount", V::UnitAmount),
    ("Discount", EMPTY),
    ("*AccountCode", V::Account),
    ("*TaxType", V::Tax),
    ("TaxAmount", EMPTY),
    ("TrackingName1", EMPTY),
    ("TrackingOption1", EMPTY),
    ("TrackingName2", EMPTY),
    ("TrackingOption2", EMPTY),
    ("Currency", V::Currency),
    ("BrandingTheme", EMPTY),
];

/// The sample file of QuickBooks Online. A product decides the account there.
const QUICKBOOKS: &[(&str, Value)] = &[
    ("*InvoiceNo", V::Number),
    ("*Customer", V::NameWithoutColons),
    ("*InvoiceDate", V::Date),
    ("*DueDate", V::DueDate),
    ("Terms", EMPTY),
    ("Location", EMPTY),
    ("Memo", V::ReferenceAndVatNumber),
    ("Item(Product/Service)", V::Account),
    ("ItemDescription", V::Description),
    ("ItemQuantity", V::Quantity),
    ("ItemRate", V::UnitAmount),
    ("*ItemAmount", V::Amount),
    ("*ItemTaxCode", V::Tax),
    ("Service Date", EMPTY),
];

/// Invoice Ninja suggests a field for each heading from its words. It takes an invoice without a
/// status as sent.
const INVOICE_NINJA: &[(&str, Value)] = &[
    ("Invoice Number", V::Number),
    ("Client Name", V::Name),
    ("Client Email", V::Email),
    ("Invoice Date", V::Date),
    ("Invoice Due Date", V::DueDate),
    ("Invoice Status", V::Fixed("draft")),
    ("Invoice PO Number", V::Reference),
    ("Invoice Public Notes", V::AddressAndVatNumber),
    ("Item Product Key", V::Code),
    ("Item Notes", V::Description),
    ("Item Quantity", V::Quantity),
    ("Item Cost", V::UnitAmount),
    ("Item Tax Name 1", V::Tax),
    ("Item Tax Rate 1", V::TaxPercentage),
];

pub(super) fn write(
    writer: &mut SpreadsheetWriter,
    statement: &Statement,
    selection: &Selection,
) -> Result<(), Failure> {
    let drafts = statement.drafts(selection.program, !selection.without_fees);
    let mut columns = match selection.program {
        None => OWN,
        Some(Program::Xero) => XERO,
        Some(Program::QuickBooks) => QUICKBOOKS,
        Some(Program::InvoiceNinja) => INVOICE_NINJA,
    }
    .to_vec();

    // In the United States, QuickBooks has no tax codes.
    if selection.program == Some(Program::QuickBooks) && !drafts.has_tax() {
        columns.retain(|(_, value)| *value != V::Tax);
    }
    // A program would import less than is owed, without saying so.
    if selection.program.is_some()
        && let Some((code, month)) = drafts.without_price.first_key_value()
    {
        let why = format!("the code {code} has no price in {month}; give it one, which may be 0");
        return Err(Failure::field("/month", "no_price", why));
    }

    let headings: Vec<Heading<'_>> = columns.iter().map(|(name, it)| (*name, it.width())).collect();
    writer.header(&headings)?;

    let parts = (1..).zip(&drafts.parts);
    let parts = parts.filter(|(number, _)| selection.part.is_none_or(|part| part == *number));
    for draft in parts.flat_map(|(_, part)| part) {
        if selection.payer.is_none_or(|payer| payer == draft.invoice.payer) {
            write_draft(writer, statement, draft, &columns)?;
        }
    }
    Ok(())
}

fn write_draft(
    writer: &mut SpreadsheetWriter,
    statement: &Statement,
    draft: &Draft<'_>,
    columns: &[(&str, Value)],
) -> Result<(), Failure> {
    let currency = statement.prices.invoicing.of(statement.month).currency;
    let (date, due_date) = statement.invoice_dates().ok_or(Failure::NotFound("month"))?;

    for row in &draft.rows {
        let text = |value: Value| match value {
            V::Date => date.to_string(),
            V::DueDate => due_date.to_string(),
            V::Currency => currency.code().unwrap_or_default().to_owned(),
            _ => value.text(draft, row),
        };
        let texts: Vec<String> = columns.iter().map(|(_, value)| text(*value)).collect();

        writer.row(columns.iter().zip(&texts).map(|((_, value), text)| match value {
            V::Name | V::Email | V::Description => ExportCell::Text(text),
            V::Quantity => ExportCell::Hundredths(Some(row.quantity)),
            V::UnitAmount => ExportCell::Money(row.unit_amount.map(|amount| currency.text(amount))),
            V::Amount => ExportCell::Money(Some(currency.text(row.amount()))),
            V::TaxPercentage => ExportCell::Money(row.tax.and_then(percentage)),
            _ => ExportCell::Key(text),
        }))?;
    }
    Ok(())
}

impl Value {
    /// In characters, for a workbook.
    const fn width(self) -> u8 {
        match self {
            V::Description => 48,
            V::Name | V::NameWithoutColons | V::Email | V::AddressAndVatNumber => 30,
            V::Number | V::Tax | V::Payer | V::AddressLine(_) => 22,
            _ => 14,
        }
    }

    /// Empty for a value that is a number, or depends on the month.
    fn text(self, draft: &Draft<'_>, row: &DraftRow<'_>) -> String {
        let invoice = &draft.invoice;
        let billing = invoice.billing;
        let vat_number = billing.and_then(|billing| billing.vat_number.as_ref()).map(Code::as_str);
        let own_reference =
            billing.and_then(|billing| billing.reference.as_ref()).map(Name::as_str);
        let reference = own_reference.or(invoice.customer_ref.map(Code::as_str));
        let address = billing.and_then(|billing| billing.address.as_ref());
        let address_lines =
            address.into_iter().flat_map(|it| it.as_str().lines()).chain(vat_number);

        let text = match self {
            // An erased payer has only an id.
            V::Name | V::NameWithoutColons if invoice.name.is_empty() => {
                return invoice.payer.to_string();
            }
            V::Payer => return invoice.payer.to_string(),
            V::NameWithoutColons => return invoice.name.replace(':', "."),
            V::AddressLine(number) if number + 1 < ADDRESS_LINES => {
                address_lines.into_iter().nth(number)
            }
            V::AddressLine(number) => return joined(address_lines.skip(number)),
            V::AddressAndVatNumber => return joined(address_lines),
            V::ReferenceAndVatNumber => return joined(reference.into_iter().chain(vat_number)),
            V::Name => Some(invoice.name),
            V::Email => Some(invoice.email),
            V::Number => Some(draft.number.as_str()),
            V::CustomerNumber => invoice.customer_ref.map(Code::as_str),
            V::Reference => reference,
            V::Description => Some(row.description.as_str()),
            V::Account => row.account.map(Code::as_str),
            V::Tax => row.tax.map(Name::as_str),
            V::Code => row.line.code.as_ref().map(Code::as_str),
            V::Fixed(text) => Some(text),
            V::Date | V::DueDate | V::Currency => None,
            V::Quantity | V::UnitAmount | V::Amount | V::TaxPercentage => None,
        };
        text.unwrap_or_default().to_owned()
    }
}

fn joined<'a>(texts: impl Iterator<Item = &'a str>) -> String {
    texts.collect::<Vec<_>>().join(", ")
}
