//! A month's invoices as one accounting program takes them: in parts, and without what it refuses.
//!
//! The file and the things to check at month's end both come from here, so they cannot disagree.
//! docs/guide/accounting.md says what each program's rules rest on.

mod credits;
mod row;

use std::collections::BTreeMap;

use mesto_booking::model::Program;
use mesto_booking::values::{Amount, Code, Month, Name};

pub use self::row::DraftRow;
use crate::use_cases::{Invoice, Statement};

/// What a program takes in one file.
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
pub struct Draft<'a> {
    pub invoice: Invoice<'a>,
    pub number: String,
    pub rows: Vec<DraftRow<'a>>,
}

/// All invoices of a month.
#[derive(Debug)]
pub struct Drafts<'a> {
    pub program: Option<Program>,
    /// Each part is one file. No invoice is split.
    pub parts: Vec<Vec<Draft<'a>>>,
    /// Those that the program cannot import, and that are entered there by hand.
    pub by_hand: Vec<Draft<'a>>,
    /// The codes that are owed without a price, with the earliest month that needs one. There is no
    /// file for a program until they have it.
    pub without_price: BTreeMap<&'a Code, Month>,
}

impl Statement {
    /// The invoices for a program, or without one in Mesto's own columns. `has_fees` is false for an
    /// owner whose program repeats the monthly fees by itself.
    pub fn drafts(&self, program: Option<Program>, has_fees: bool) -> Drafts<'_> {
        let rules = Rules::of(program);
        let mut drafts = Drafts {
            program,
            parts: Vec::new(),
            by_hand: Vec::new(),
            without_price: BTreeMap::new(),
        };

        let mut rows_in_part = 0;
        for invoice in self.invoices() {
            let mut draft = self.draft(invoice, program, has_fees);
            self.note_missing_prices(&draft, &mut drafts.without_price);
            if program.is_some() {
                draft.keep_priced_rows();
            }
            if draft.rows.is_empty() && has_fees {
                self.keep_number_in_use(&mut draft);
            }
            if draft.rows.is_empty() {
                continue;
            }

            let currency = self.prices.currency(self.month);
            if !rules.takes_credits && !credits::deduct(&mut draft.rows, currency) {
                drafts.by_hand.push(draft);
                continue;
            }

            rows_in_part += draft.rows.len();
            match drafts.parts.last_mut() {
                Some(part) if part.len() < rules.max_invoices && rows_in_part <= rules.max_rows => {
                    part.push(draft);
                }
                _ => {
                    rows_in_part = draft.rows.len();
                    drafts.parts.push(vec![draft]);
                }
            }
        }
        drafts
    }

    fn draft<'a>(
        &'a self,
        invoice: Invoice<'a>,
        program: Option<Program>,
        has_fees: bool,
    ) -> Draft<'a> {
        // Programs that read Mesto's own columns rely on one number for each month and payer.
        let is_preview = program.is_some() && self.closed_at.is_none();
        let number = if is_preview {
            invoice.preview_number(self.month)
        } else {
            invoice.number(self.month)
        };

        // They also find the months from before an upgrade as they were, with the fees that lack a code.
        let first_month = self.prices.first_priced_by_booking;
        let keeps_all = program.is_none() && first_month.is_none_or(|first| self.month < first);
        let wanted = invoice.owed().filter(|(_, line, owed)| {
            // No other program knows of a monthly charge or credit.
            let is_repeated = line.item.is_fee() && line.own_price.is_none();
            (line.is_to_invoice() || (keeps_all && owed.cost.is_none()))
                && (has_fees || !is_repeated)
        });
        let rows = wanted.map(|owed| DraftRow::of(self, &invoice, owed)).collect();
        Draft { invoice, number, rows }
    }

    fn note_missing_prices<'a>(&self, draft: &Draft<'a>, missing: &mut BTreeMap<&'a Code, Month>) {
        for row in draft.rows.iter().filter(|row| row.unit_amount.is_none()) {
            let month = row.line.corrects.unwrap_or(self.month);
            if let Some(code) = row.line.code.as_ref()
                && self.prices.price(code, month).is_none()
            {
                let earliest = missing.entry(code).or_insert(month);
                *earliest = month.min(*earliest);
            }
        }
    }

    /// An invoice that was numbered without a price may have turned out to be free. It gets one row
    /// of 0, so that the numbers have no gap.
    fn keep_number_in_use<'a>(&'a self, draft: &mut Draft<'a>) {
        let first = draft.invoice.owed().find(|(_, line, _)| line.code.is_some());
        if let Some(owed) = first.filter(|_| draft.invoice.closed_number.is_some()) {
            let row = DraftRow::of(self, &draft.invoice, owed);
            draft.rows.push(DraftRow { unit_amount: Some(Amount::ZERO), ..row });
        }
    }
}

impl Draft<'_> {
    /// Programs import an empty amount as 0, and not all take a negative quantity.
    fn keep_priced_rows(&mut self) {
        self.rows.retain(|row| row.unit_amount.is_some());
        for row in self.rows.iter_mut().filter(|row| row.quantity < 0) {
            row.quantity = -row.quantity;
            row.unit_amount = row.unit_amount.map(|amount| Amount::ZERO.minus(amount));
        }
    }
}

impl<'a> Drafts<'a> {
    /// Those in the file.
    pub fn all(&self) -> impl Iterator<Item = &Draft<'a>> {
        self.parts.iter().flatten()
    }

    fn rows(&self) -> impl Iterator<Item = &DraftRow<'a>> {
        self.all().flat_map(|draft| &draft.rows)
    }

    pub fn has_tax(&self) -> bool {
        self.rows().any(|row| row.tax.is_some())
    }

    /// The rows that lack an account, although the program needs one or other rows have one.
    pub fn without_account(&self) -> Vec<&DraftRow<'a>> {
        // QuickBooks takes the account from the product, and Invoice Ninja has none.
        let is_needed = Rules::of(self.program).needs_account
            || self.program.is_none() && self.rows().any(|row| row.account.is_some());
        self.rows().filter(|row| is_needed && row.account.is_none()).collect()
    }

    /// As [`Self::without_account`], for the tax rate.
    pub fn without_tax(&self) -> Vec<&DraftRow<'a>> {
        let is_needed = Rules::of(self.program).needs_tax || self.has_tax();
        self.rows().filter(|row| is_needed && row.tax.is_none()).collect()
    }

    /// The rows whose tax has no [percentage] in its name. Invoice Ninja would charge none.
    pub fn without_percentage(&self) -> Vec<&DraftRow<'a>> {
        let is_needed = self.program == Some(Program::InvoiceNinja);
        let lacks = |row: &&DraftRow<'a>| row.tax.is_some_and(|tax| percentage(tax).is_none());
        self.rows().filter(|row| is_needed && lacks(row)).collect()
    }

    /// The invoices that have more rows than the program takes in one file.
    pub fn too_long(&self) -> Vec<&Draft<'a>> {
        let max_rows = Rules::of(self.program).max_rows;
        self.all().filter(|draft| draft.rows.len() > max_rows).collect()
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
