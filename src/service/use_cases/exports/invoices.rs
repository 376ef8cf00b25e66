//! Invoices as a file. Each accounting program is one table of columns.

use mesto_booking::model::{PriceList, Program};
use mesto_booking::values::{Code, Name};

use self::Value as V;
use super::Selection;
use super::spreadsheet::{ExportCell, Heading, SpreadsheetWriter};
use crate::shared::Failure;
use crate::use_cases::statements::documents::percentage;
use crate::use_cases::{Document, FileInvoice, FileRow, InvoiceFile};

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

/// The invoices that a file is made of.
pub(super) struct Invoices {
    pub(super) documents: Vec<Document>,
    pub(super) prices: PriceList,
    /// Whether the drafts among them can still change.
    pub(super) is_preview: bool,
}

pub(super) fn write(
    writer: &mut SpreadsheetWriter,
    invoices: &Invoices,
    selection: &Selection,
) -> Result<(), Failure> {
    let wanted =
        invoices.documents.iter().filter(|it| !(selection.without_early && it.head.is_early));
    let file =
        InvoiceFile::of(wanted, &invoices.prices, selection.program, !selection.without_fees);
    check_is_complete(&file, selection)?;

    let mut columns = match selection.program {
        None => OWN,
        Some(Program::Xero) => XERO,
        Some(Program::QuickBooks) => QUICKBOOKS,
        Some(Program::InvoiceNinja) => INVOICE_NINJA,
    }
    .to_vec();

    // In the United States, QuickBooks has no tax codes.
    if selection.program == Some(Program::QuickBooks) && !file.has_tax() {
        columns.retain(|(_, value)| *value != V::Tax);
    }

    let headings: Vec<Heading<'_>> = columns.iter().map(|(name, it)| (*name, it.width())).collect();
    writer.header(&headings)?;

    // Programs that read Mesto's own columns rely on one number for each month and payer.
    let is_preview = invoices.is_preview && selection.program.is_some();
    let parts = (1..).zip(&file.parts);
    let parts = parts.filter(|(number, _)| selection.part.is_none_or(|part| part == *number));
    for invoice in parts.flat_map(|(_, part)| part).filter(|it| is_selected(it, selection)) {
        write_invoice(writer, invoice, is_preview, &columns)?;
    }
    Ok(())
}

fn is_selected(invoice: &FileInvoice<'_>, selection: &Selection) -> bool {
    selection.payer.is_none_or(|payer| payer == invoice.document.head.payer)
}

/// Refuses a file with which a program would import less than is owed, without saying so.
fn check_is_complete(file: &InvoiceFile<'_>, selection: &Selection) -> Result<(), Failure> {
    if file.program.is_some()
        && let Some((code, month)) = file.without_price.first_key_value()
    {
        let why = format!("the code {code} has no price in {month}; give it one, which may be 0");
        return Err(Failure::field("/month", "no_price", why));
    }

    let lacking = file.by_hand.iter().filter(|invoice| is_selected(invoice, selection));
    let names: Vec<String> = lacking.map(|invoice| name_of(invoice.document)).collect();
    if names.is_empty() || selection.allows_incomplete {
        return Ok(());
    }
    let why = format!(
        "the program cannot import the credits of {}; enter those invoices by hand, and get the others with incomplete=true",
        names.join(", ")
    );
    Err(Failure::field("/program", "lacks_invoices", why))
}

/// An erased payer has only an id.
fn name_of(document: &Document) -> String {
    let name = &document.recipient.name;
    if name.is_empty() { document.head.payer.to_string() } else { name.clone() }
}

fn write_invoice(
    writer: &mut SpreadsheetWriter,
    invoice: &FileInvoice<'_>,
    is_preview: bool,
    columns: &[(&str, Value)],
) -> Result<(), Failure> {
    let document = invoice.document;
    let currency = document.head.currency;

    for row in &invoice.rows {
        let text = |value: Value| match value {
            V::Number if is_preview && document.id.is_none() => document.head.preview_number(),
            _ => value.text(document, row),
        };
        let texts: Vec<String> = columns.iter().map(|(_, value)| text(*value)).collect();

        let line = &row.line;
        writer.row(columns.iter().zip(&texts).map(|((_, value), text)| match value {
            V::Name | V::Email | V::Description => ExportCell::Text(text),
            V::Quantity => ExportCell::Hundredths(Some(line.quantity)),
            V::UnitAmount => {
                ExportCell::Money(line.unit_amount.map(|amount| currency.text(amount)))
            }
            V::Amount => ExportCell::Money(Some(currency.text(line.amount()))),
            V::TaxPercentage => ExportCell::Money(line.tax.as_ref().and_then(percentage)),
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

    /// Empty for a value that is a number.
    fn text(self, document: &Document, row: &FileRow) -> String {
        let Document { head, recipient, .. } = document;
        let billing = recipient.billing.as_ref();
        let vat_number = billing.and_then(|billing| billing.vat_number.as_ref()).map(Code::as_str);
        let own_reference =
            billing.and_then(|billing| billing.reference.as_ref()).map(Name::as_str);
        let reference = own_reference.or(recipient.customer_ref.as_ref().map(Code::as_str));
        let address = billing.and_then(|billing| billing.address.as_ref());
        let address_lines =
            address.into_iter().flat_map(|it| it.as_str().lines()).chain(vat_number);

        let text = match self {
            V::Name => return name_of(document),
            V::NameWithoutColons => return name_of(document).replace(':', "."),
            V::Payer => return head.payer.to_string(),
            V::Date => return head.date.to_string(),
            V::DueDate => return head.due_date.to_string(),
            V::AddressLine(number) if number + 1 < ADDRESS_LINES => {
                address_lines.into_iter().nth(number)
            }
            V::AddressLine(number) => return joined(address_lines.skip(number)),
            V::AddressAndVatNumber => return joined(address_lines),
            V::ReferenceAndVatNumber => return joined(reference.into_iter().chain(vat_number)),
            V::Email => Some(recipient.email.as_str()),
            V::Number => Some(document.number.as_str()),
            V::CustomerNumber => recipient.customer_ref.as_ref().map(Code::as_str),
            V::Reference => reference,
            V::Description => Some(row.description.as_str()),
            V::Account => row.line.account.as_ref().map(Code::as_str),
            V::Tax => row.line.tax.as_ref().map(Name::as_str),
            V::Code => row.line.code.as_ref().map(Code::as_str),
            V::Fixed(text) => Some(text),
            V::Currency => head.currency.code(),
            V::Quantity | V::UnitAmount | V::Amount | V::TaxPercentage => None,
        };
        text.unwrap_or_default().to_owned()
    }
}

fn joined<'a>(texts: impl Iterator<Item = &'a str>) -> String {
    texts.collect::<Vec<_>>().join(", ")
}
