//! The lines of a statement, by who is invoiced for them.

use std::collections::BTreeMap;

use mesto_booking::model::{Billing, Line, Owed, Payer, PriceList, Recipient};
use mesto_booking::values::{Amount, Code, DisplayName, Email};

use super::read::{PayerStatement, Statement};

/// All lines of one recipient: their own, and for a company those of the people that it pays for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Invoice<'a> {
    pub payer: Payer,
    /// The name in the billing details, or else the payer's own. Empty once it is erased.
    pub name: &'a str,
    pub email: &'a str,
    pub customer_ref: Option<&'a Code>,
    pub billing: Option<&'a Billing>,
    /// Its number in the owner's sequence, once its month is closed.
    pub closed_number: Option<&'a Code>,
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

    /// The lines that belong on it.
    pub fn to_invoice(&self) -> impl Iterator<Item = (&'a PayerStatement, &'a Line, Owed)> {
        self.owed().filter(|(_, line, _)| line.is_to_invoice())
    }

    /// Whether there is no invoice to send, because everything is free.
    pub fn is_empty(&self) -> bool {
        self.closed_number.is_none() && self.to_invoice().next().is_none()
    }

    pub fn is_credit_note(&self) -> bool {
        self.total() < Amount::ZERO
    }

    pub fn unpriced(&self) -> impl Iterator<Item = &'a Line> {
        self.to_invoice().filter(|(.., owed)| owed.cost.is_none()).map(|(_, line, _)| line)
    }

    pub(crate) fn recipient(&self) -> Recipient {
        Recipient {
            name: self.name.to_owned(),
            email: self.email.to_owned(),
            customer_ref: self.customer_ref.cloned(),
            billing: self.billing.cloned(),
        }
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
        by_recipient(self.entries.iter().map(|entry| (entry, entry.figures.lines.as_slice())))
    }
}

/// An invoice for each recipient of some lines of each entry.
pub(crate) fn by_recipient<'a>(
    entries: impl Iterator<Item = (&'a PayerStatement, &'a [Line])>,
) -> Vec<Invoice<'a>> {
    let mut all = BTreeMap::new();
    for (entry, lines) in entries {
        for line in lines {
            let payer = line.paid_by.map_or(entry.figures.payer, Payer::Team);
            all.entry(payer).or_insert_with(|| entry.invoice_to(payer)).lines.push((entry, line));
        }
    }
    all.into_values().collect()
}

impl PayerStatement {
    /// An invoice without lines, to this payer or to a team that pays for them.
    pub fn invoice_to(&self, payer: Payer) -> Invoice<'_> {
        let team = self.teams.iter().find(|(id, _)| Payer::Team(*id) == payer);
        let contact = team.map_or(&self.contact, |(_, contact)| contact);
        let billing = contact.billing.as_ref();
        let number = self.numbers.iter().find(|(recipient, _)| *recipient == payer);

        let own_name = if team.is_some() { contact.name.as_ref() } else { None };
        let name = billing.and_then(|billing| billing.name.as_ref()).or(own_name);
        Invoice {
            payer,
            name: name.map_or_else(|| self.name(), DisplayName::as_str),
            email: contact.email.as_ref().map_or("", Email::as_str),
            customer_ref: contact.customer_ref.as_ref(),
            billing,
            closed_number: number.map(|(_, number)| number),
            lines: Vec::new(),
        }
    }
}
