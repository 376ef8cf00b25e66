//! Invoices as one accounting program takes them: in parts, and without what it refuses.
//!
//! The file and the things to check at month's end both come from here, so they cannot disagree.
//! docs/guide/accounting.md says what each program's rules rest on.

use std::collections::BTreeMap;

use mesto_booking::model::{InvoiceLine, NamedLine, PriceList, Program};
use mesto_booking::values::{Amount, Code, Month, Name};

use super::{Document, credits, description, missing_price};

/// A program's limits for one file.
struct Rules {
    max_invoices: usize,
    max_rows: usize,
    takes_credits: bool,
    /// Whether a row without an account is imported wrongly.
    needs_account: bool,
    /// Whether a row without a tax rate is imported as untaxed, whatever the account says.
    needs_tax: bool,
}

impl Rules {
    fn of(program: Option<Program>) -> Self {
        let any = Self {
            max_invoices: usize::MAX,
            max_rows: usize::MAX,
            takes_credits: true,
            needs_account: false,
            needs_tax: false,
        };

        match program {
            None => Self { max_invoices: 500, ..any },
            Some(Program::Xero) => {
                Self { max_rows: 500, needs_account: true, needs_tax: true, ..any }
            }
            Some(Program::QuickBooks) => {
                Self { max_invoices: 100, max_rows: 1_000, takes_credits: false, ..any }
            }
            Some(Program::InvoiceNinja) => any,
        }
    }
}

/// One invoice, with its rows.
#[derive(Debug)]
pub struct FileInvoice<'a> {
    pub document: &'a Document,
    pub rows: Vec<FileRow>,
}

#[derive(Clone, Debug)]
pub struct FileRow {
    pub line: InvoiceLine,
    pub description: String,
    /// Whether a credit is deducted from it.
    pub(super) is_reduced: bool,
}

#[derive(Debug)]
pub struct InvoiceFile<'a> {
    pub program: Option<Program>,
    /// Each part is one file. No invoice is split.
    pub parts: Vec<Vec<FileInvoice<'a>>>,
    /// Those that the program cannot import, and that are entered there by hand.
    pub by_hand: Vec<FileInvoice<'a>>,
    /// The codes that are owed without a price, with the earliest month that needs one. There is no
    /// file for a program until they have it.
    pub without_price: BTreeMap<&'a Code, Month>,
}

impl<'a> FileInvoice<'a> {
    fn of(document: &'a Document, lines: &[&NamedLine], program: Option<Program>) -> Self {
        let mut rows: Vec<FileRow> = lines.iter().map(|named| FileRow::of(named)).collect();
        if program.is_none() {
            return Self { document, rows };
        }

        // Programs import an empty amount as 0, and not all take a negative quantity.
        rows.retain(|row| row.line.unit_amount.is_some());
        for FileRow { line, .. } in rows.iter_mut().filter(|row| row.line.quantity < 0) {
            line.quantity = -line.quantity;
            line.unit_amount = line.unit_amount.map(|amount| Amount::ZERO.minus(amount));
        }

        // The numbers must have no gap, so one without any amount gets a row of 0.
        if rows.is_empty() && document.is_in_sequence {
            let first = lines.iter().find(|named| named.line.code.is_some());
            rows.extend(first.map(|named| FileRow::of(named)));
            rows.iter_mut().for_each(|row| row.line.unit_amount = Some(Amount::ZERO));
        }
        Self { document, rows }
    }
}

impl FileRow {
    fn of(named: &NamedLine) -> Self {
        Self { line: named.line.clone(), description: description(named), is_reduced: false }
    }
}

impl<'a> InvoiceFile<'a> {
    /// The file for a program, or without one in Mesto's own columns. `has_fees` is false for an
    /// owner whose program repeats the monthly fees by itself.
    pub fn of(
        documents: impl IntoIterator<Item = &'a Document>,
        prices: &PriceList,
        program: Option<Program>,
        has_fees: bool,
    ) -> Self {
        let rules = Rules::of(program);
        let mut file = Self {
            program,
            parts: Vec::new(),
            by_hand: Vec::new(),
            without_price: BTreeMap::new(),
        };

        let mut rows_in_part = 0;
        for document in documents {
            let mut lines: Vec<&NamedLine> = document.lines.iter().collect();
            lines.retain(|named| has_fees || !named.line.is_repeated);
            for (code, month) in lines.iter().filter_map(|named| missing_price(named, prices)) {
                let earliest = file.without_price.entry(code).or_insert(month);
                *earliest = month.min(*earliest);
            }

            let mut invoice = FileInvoice::of(document, &lines, program);
            if invoice.rows.is_empty() {
                continue;
            }
            if !rules.takes_credits && !credits::deduct(&mut invoice.rows, document.head.currency) {
                file.by_hand.push(invoice);
                continue;
            }

            rows_in_part += invoice.rows.len();
            match file.parts.last_mut() {
                Some(part) if part.len() < rules.max_invoices && rows_in_part <= rules.max_rows => {
                    part.push(invoice);
                }
                _ => {
                    rows_in_part = invoice.rows.len();
                    file.parts.push(vec![invoice]);
                }
            }
        }
        file
    }

    /// Those in the file.
    pub fn all(&self) -> impl Iterator<Item = &FileInvoice<'a>> {
        self.parts.iter().flatten()
    }

    fn lines(&self) -> impl Iterator<Item = &InvoiceLine> {
        self.all().flat_map(|invoice| &invoice.rows).map(|row| &row.line)
    }

    pub fn has_tax(&self) -> bool {
        self.lines().any(|line| line.tax.is_some())
    }

    /// The rows that lack an account, although the program needs one or other rows have one.
    pub fn without_account(&self) -> Vec<&InvoiceLine> {
        // QuickBooks takes the account from the product, and Invoice Ninja has none.
        let is_needed = Rules::of(self.program).needs_account
            || self.program.is_none() && self.lines().any(|line| line.account.is_some());
        self.lines().filter(|line| is_needed && line.account.is_none()).collect()
    }

    /// As [`Self::without_account`], for the tax rate.
    pub fn without_tax(&self) -> Vec<&InvoiceLine> {
        let is_needed = Rules::of(self.program).needs_tax || self.has_tax();
        self.lines().filter(|line| is_needed && line.tax.is_none()).collect()
    }

    /// The rows whose tax has no [percentage] in its name. Invoice Ninja would charge none.
    pub fn without_percentage(&self) -> Vec<&InvoiceLine> {
        let is_needed = self.program == Some(Program::InvoiceNinja);
        let lacks =
            |line: &&InvoiceLine| line.tax.as_ref().is_some_and(|tax| percentage(tax).is_none());
        self.lines().filter(|line| is_needed && lacks(line)).collect()
    }

    /// The invoices that have more rows than the program takes in one file.
    pub fn too_long(&self) -> Vec<&FileInvoice<'a>> {
        let max_rows = Rules::of(self.program).max_rows;
        self.all().filter(|invoice| invoice.rows.len() > max_rows).collect()
    }
}

/// The number in the name of a tax rate, with a decimal point: `7.7` for "MWST 7,7 %".
pub(crate) fn percentage(tax: &Name) -> Option<String> {
    let (before, _) = tax.as_str().split_once('%')?;
    let is_of_number = |character: char| character.is_ascii_digit() || ".,".contains(character);
    let number = before.trim_end().rsplit(|character| !is_of_number(character)).next()?;

    // The point of "MwSt.19%" belongs to the word.
    let number = number.trim_start_matches(['.', ',']).replace(',', ".");
    number.parse::<f64>().is_ok().then_some(number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentage_is_found_in_usual_names() {
        for (name, wanted) in [
            ("VAT 20%", Some("20")),
            ("20% (VAT on Income)", Some("20")),
            ("MWST 7,7 %", Some("7.7")),
            ("MwSt.19%", Some("19")),
            ("Tax on Sales (8.25%)", Some("8.25")),
            ("Exempt 0\u{a0}%", Some("0")),
            ("VAT", None),
            ("VAT %", None),
        ] {
            assert_eq!(
                percentage(&name.parse().expect("a valid value")).as_deref(),
                wanted,
                "{name}"
            );
        }
    }
}
