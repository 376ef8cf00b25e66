//! The owner's accounting program, its usual account and tax rate, and the numbers of invoices.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::model::Price;
use crate::values::named::named;
use crate::values::{Added, Change, Code, Month, Name, NumberPrefix};

/// The highest number that a sequence can be set to.
pub const MAX_INVOICE_NUMBER: u32 = 99_999_999;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Accounting {
    pub program: Option<Program>,
    /// Set if invoices get numbers in sequence.
    pub sequence: Option<Sequence>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Program {
    Xero,
    QuickBooks,
    InvoiceNinja,
}

named! { Program:
    Program::Xero => "xero",
    Program::QuickBooks => "quickbooks",
    Program::InvoiceNinja => "invoice_ninja",
}

impl Program {
    pub const ALL: [Program; 3] = [Program::Xero, Program::QuickBooks, Program::InvoiceNinja];

    pub fn from_name(name: &str) -> Option<Program> {
        Program::ALL.into_iter().find(|program| program.name() == name)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sequence {
    pub prefix: Option<NumberPrefix>,
    pub next: u32,
    /// The year that `next` is for, if the prefix has one. Without it, `next` is for the next invoice
    /// of any year.
    pub year: Added<13, u16>,
}

impl Sequence {
    /// In a prefix, it stands for the year of the invoice's date. Each year then begins with 1.
    pub const YEAR: &str = "{year}";

    pub fn prefix(&self) -> &str {
        self.prefix.as_ref().map_or("", NumberPrefix::as_str)
    }

    pub fn has_year(&self) -> bool {
        self.prefix().contains(Self::YEAR)
    }

    pub(crate) fn prefix_in(&self, year: u16) -> String {
        self.prefix().replace(Self::YEAR, &year.to_string())
    }

    /// Its next number on an invoice of a year, such as `2027-0212`.
    pub(crate) fn number_in(&self, year: u16) -> Code {
        self.number_behind(&self.prefix_in(year))
    }

    pub(crate) fn number_behind(&self, prefix: &str) -> Code {
        format!("{prefix}{:04}", self.next).parse().expect("a prefix and a number are a short line")
    }
}

/// The account and the tax rate of the lines whose price names none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountDefaults {
    pub account: Option<Code>,
    pub tax: Option<Name>,
}

/// The defaults, by the month in which they begin. A change begins with the first open month.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DefaultsHistory(pub BTreeMap<Month, AccountDefaults>);

impl DefaultsHistory {
    pub fn of(&self, month: Month) -> (Option<&Code>, Option<&Name>) {
        match self.0.range(..=month).next_back() {
            Some((_, defaults)) => (defaults.account.as_ref(), defaults.tax.as_ref()),
            None => (None, None),
        }
    }

    /// Whether a price's own account or tax rate would take the place of another usual one, in a
    /// month from its first one up to `last`. `old` is the price that it replaces.
    pub(crate) fn is_replaced_by(&self, price: &Price, old: &Price, last: Month) -> bool {
        let later_starts = self.0.keys().filter(|month| (price.from..=last).contains(month));
        std::iter::once(&price.from).chain(later_starts).any(|month| {
            let (account, tax) = self.of(*month);
            let has_new_account = price.account != old.account
                && account.is_some_and(|usual| Some(usual) != price.account.as_ref());
            let has_new_tax =
                price.tax != old.tax && tax.is_some_and(|usual| Some(usual) != price.tax.as_ref());
            has_new_account || has_new_tax
        })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountingChange {
    pub program: Change<Program>,
    pub account: Change<Code>,
    pub tax: Change<Name>,
    /// Setting either begins a sequence, and clearing the number ends it.
    pub number_prefix: Change<NumberPrefix>,
    pub next_number: Change<u32>,
}
