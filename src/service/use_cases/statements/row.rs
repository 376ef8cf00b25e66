//! A line to invoice with its payer, as both the file and the API have it.

use mesto_booking::model::{Flat, Item, Line, Payer, Unit};
use mesto_booking::values::{Code, DisplayName, Email, LocalDate, Name, Slug, TeamId};

use super::read::{PayerStatement, Statement};
use super::tariff;

/// Quantities are in hundredths of the unit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatementRow<'a> {
    pub line: &'a Line,
    pub payer: Payer,
    pub team: Option<&'a str>,
    pub email: Option<&'a str>,
    pub name: Option<&'a str>,
    pub plan: Option<&'a str>,
    pub item: &'static str,
    pub unit: &'static str,
    pub included: Option<i64>,
    pub used: Option<i64>,
    pub overage: Option<i64>,
    /// A fee in advance always has both, since they name its month.
    pub from: Option<LocalDate>,
    pub until: Option<LocalDate>,
    pub note: Option<String>,
    /// The amount to invoice: months, passes, overage, extras, or an outside customer's hours.
    pub quantity: i64,
    pub code: Option<&'a str>,
    pub customer_ref: Option<&'a str>,
    pub space: Option<&'a str>,
    /// The id and the name of the team that is invoiced in the member's place.
    pub paid_by: Option<(TeamId, &'a str)>,
    /// The number that its invoice has in the owner's sequence.
    pub invoice_number: Option<&'a Code>,
}

impl<'a> StatementRow<'a> {
    pub fn all(statement: &'a Statement) -> impl Iterator<Item = Self> {
        statement.lines().map(|(entry, line)| Self::of(entry, line))
    }

    pub(crate) fn of(entry: &'a PayerStatement, line: &'a Line) -> Self {
        let PayerStatement { figures, contact, .. } = entry;
        let invoice = entry.invoice_to(line.paid_by.map_or(figures.payer, Payer::Team));
        let is_correction = line.corrects.is_some();
        let item = line.item.name();
        let has_overage = matches!(
            line.item,
            Item::TeamAllowance
                | Item::PlanAllowance
                | Item::OtherPlanAllowance(..)
                | Item::PassUsed(_)
        );
        let (used, overage) = match line.tariff().flat {
            None => (line.hundredths(line.used), line.hundredths(line.overage)),
            Some(_) if line.invoices_use() => (line.quantity(), 0),
            Some(_) => (0, line.quantity()),
        };
        let used = match line.item {
            Item::PassGiven(_) => is_correction.then_some(0),
            _ => Some(used),
        };

        let (plan, note) = match (line.item, &line.note) {
            (Item::Plan, name) => {
                (name.as_deref(), line.is_suspended.map(|()| "suspended".to_owned()))
            }
            (Item::OtherPlanAllowance(..), name) => (name.as_deref(), None),
            (_, note) => {
                let plan = line.former_plan.as_ref().unwrap_or(&figures.plan);
                (plan.as_ref().map(Name::as_str), note.clone())
            }
        };
        let note = match (note, tariff::in_words(line.tariff())) {
            (Some(note), Some(tariff)) => Some(format!("{note}, {tariff}")),
            (note, tariff) => note.or(tariff),
        };
        let corrected = || {
            let is_taken_back = matches!(line.item, Item::PassGiven(_)) && line.used < 0;
            let what = if is_taken_back { format!("{item} taken back") } else { item.to_owned() };
            match &note {
                Some(note) => format!("{what}: {note}"),
                None => what,
            }
        };

        Self {
            line,
            payer: figures.payer,
            team: figures.team.as_ref().map(|(_, name)| name.as_str()),
            email: contact.email.as_ref().map(Email::as_str),
            name: contact.name.as_ref().map(DisplayName::as_str),
            plan,
            item: if is_correction { "correction" } else { item },
            unit: unit_of(line),
            included: line.included.map(|quantity| line.hundredths(quantity)),
            used,
            overage: (has_overage || is_correction).then_some(overage),
            from: line.from.or_else(|| line.advance.get()?.month.dates().next()),
            until: line.until.or_else(|| line.advance.get()?.month.dates().last()),
            note: if is_correction { Some(corrected()) } else { note },
            quantity: line.quantity(),
            code: line.code.as_ref().map(Code::as_str),
            customer_ref: entry.customer_ref().map(Code::as_str),
            space: line.space.as_ref().map(Slug::as_str),
            paid_by: line.paid_by.map(|id| (id, invoice.name)),
            invoice_number: invoice.closed_number,
        }
    }
}

fn unit_of(line: &Line) -> &'static str {
    match (line.tariff().flat, line.unit) {
        (Some(Flat::Day), _) => Unit::Days.name(),
        (Some(Flat::Agreed), _) => "bookings",
        (None, Some(unit)) => unit.name(),
        (None, None) if line.item.is_extra() => "items",
        (None, None) => "months",
    }
}
