//! Draft invoices: the lines of a statement, by who is invoiced for them.

use std::collections::BTreeMap;

use mesto_booking::model::{Line, Owed, Payer, PriceList};
use mesto_booking::values::{Amount, Code, Email, Month};

use super::read::{PayerStatement, Statement};

/// The most invoices that Xero imports from one file.
pub const INVOICES_PER_PART: usize = 500;

/// All lines of one recipient: their own, and for a company those of the people that it pays for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Invoice<'a> {
    pub payer: Payer,
    /// Empty once it is erased.
    pub name: &'a str,
    pub email: &'a str,
    pub customer_ref: Option<&'a Code>,
    /// In the order of the statement, with those that only inform.
    pub lines: Vec<(&'a PayerStatement, &'a Line)>,
}

impl<'a> Invoice<'a> {
    /// The lines that add something, with what they add.
    pub fn owed(&self) -> impl Iterator<Item = (&'a PayerStatement, &'a Line, Owed)> {
        self.lines.iter().filter_map(|&(entry, line)| Some((entry, line, line.owed?)))
    }

    /// The net total, without the lines that have no price.
    pub fn total(&self) -> Amount {
        total(self.lines.iter().map(|(_, line)| *line))
    }

    pub fn unpriced(&self) -> impl Iterator<Item = &'a Line> {
        self.owed().filter(|(.., owed)| owed.cost.is_none()).map(|(_, line, _)| line)
    }

    /// Such as `INV-202703-5K2000`. It depends only on the month and the payer, so it is the same
    /// in every export, and an accounting program refuses a second import.
    pub fn number(&self, month: Month) -> String {
        let id = self.payer.to_string().to_uppercase();
        let digits = id.rsplit('_').next().unwrap_or_default().trim_start_matches('0');
        format!("INV-{}-{digits:0>1}", month.to_string().replace('-', ""))
    }
}

/// The net total of some lines, without those that have no price.
pub fn total<'a>(lines: impl IntoIterator<Item = &'a Line>) -> Amount {
    lines.into_iter().filter_map(|line| Some(line.owed?.cost?.amount)).sum()
}

impl Statement {
    /// Prices all its lines.
    pub(super) fn apply_prices(&mut self, prices: PriceList) {
        for entry in &mut self.entries {
            prices.apply_to(self.month, &mut entry.figures);
        }
        self.prices = prices;
    }

    /// An invoice for each recipient of a line, in the order of the statement.
    pub fn invoices(&self) -> Vec<Invoice<'_>> {
        let mut all = BTreeMap::new();
        for entry in &self.entries {
            for line in &entry.figures.lines {
                let payer = line.paid_by.map_or(entry.figures.payer, Payer::Team);
                all.entry(payer)
                    .or_insert_with(|| entry.invoice_to(payer))
                    .lines
                    .push((entry, line));
            }
        }
        all.into_values().collect()
    }
}

impl PayerStatement {
    /// An invoice without lines, to this payer or to a team that pays for them.
    pub fn invoice_to(&self, payer: Payer) -> Invoice<'_> {
        let mut invoice = Invoice {
            payer,
            name: self.name(),
            email: self.email(),
            customer_ref: self.customer_ref(),
            lines: Vec::new(),
        };

        if let Some(team) = self.teams.iter().find(|team| Payer::Team(team.id) == payer) {
            invoice.email = team.billing_email.as_ref().map_or("", Email::as_str);
            // A team's own part has the name and the number that it had in that month.
            if payer != self.figures.payer {
                invoice.name = team.name.as_str();
                invoice.customer_ref = team.customer_ref.as_ref();
            }
        }
        invoice
    }
}
