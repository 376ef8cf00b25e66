//! A payer reads their own amounts here: a member theirs, and a team's manager the team's.
//!
//! Nothing leaves this module that is another payer's figure, and neither does the price list.

use std::collections::BTreeMap;

use mesto_booking::model::{Booking, Cost, Extra, Item, Line, Payer, PriceList, Role, Row};
use mesto_booking::query;
use mesto_booking::rules::statements::extras;
use mesto_booking::values::{Amount, Code, Currency, Month, SpaceId, TimeZoneName};

use super::invoices::total;
use super::read::{PayerStatement, Statement, payer_statement};
use crate::shared::{Caller, Consistency, Failure, ReadView, boxed};
use crate::use_cases::Service;

/// How far back a member's earlier months are listed.
const EARLIER_MONTHS: usize = 12;

/// One payer's month, with its amounts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnInvoice {
    pub payer: Payer,
    pub month: Month,
    pub is_closed: bool,
    /// Its number in the owner's sequence, once its month is closed.
    pub number: Option<Code>,
    pub currency: Currency,
    pub lines: Vec<OwnLine>,
    /// For the times of the rows.
    pub time_zones: BTreeMap<SpaceId, TimeZoneName>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnLine {
    pub line: Line,
    /// The bookings behind it, each with its member's name on a team's invoice.
    pub rows: Vec<(Row, Option<String>)>,
    /// On a team's invoice, the name of the member whom the team pays it for.
    pub member: Option<String>,
    /// Whether a team pays this line of a member. It then has no amount.
    pub is_paid_by_team: bool,
}

impl OwnInvoice {
    /// The net total.
    pub fn total(&self) -> Amount {
        total(self.lines.iter().map(|own| &own.line))
    }

    fn empty(statement: &Statement, payer: Payer) -> Self {
        Self {
            payer,
            month: statement.month,
            is_closed: statement.closed_at.is_some(),
            number: statement
                .entries
                .iter()
                .find_map(|entry| entry.invoice_to(payer).closed_number)
                .cloned(),
            currency: statement.prices.currency(statement.month),
            lines: Vec::new(),
            time_zones: statement.time_zones.clone(),
        }
    }
}

impl OwnLine {
    fn of(entry: &PayerStatement, line: &Line) -> Self {
        let with_member = |row: &Row| (row.clone(), entry.members.get(&row.booking).cloned());
        let rows = entry.figures.rows_of(line).map(with_member).collect();
        Self { line: line.clone(), rows, member: None, is_paid_by_team: false }
    }
}

impl Service {
    /// The caller's own month, as this node knows it.
    #[boxed]
    pub async fn own_invoice(&self, caller: &Caller, month: Month) -> Result<OwnInvoice, Failure> {
        let read = |view: &ReadView<'_>| member_invoice(view, caller, month);
        Ok(self.read_own(caller, Consistency::LOCAL, read).await?.value)
    }

    /// The months of the year before `month` in which the caller owes something, newest first.
    #[boxed]
    pub async fn earlier_invoices(
        &self,
        caller: &Caller,
        month: Month,
    ) -> Result<Vec<OwnInvoice>, Failure> {
        let months = std::iter::successors(month.previous(), |month| month.previous());
        let mut all = Vec::new();
        for month in months.take(EARLIER_MONTHS) {
            all.push(self.own_invoice(caller, month).await?);
        }

        let has_amount = |own: &OwnLine| own.line.owed.is_some_and(|owed| owed.cost.is_some());
        all.retain(|invoice| invoice.lines.iter().any(has_amount));
        Ok(all)
    }

    /// The month of the team that the caller manages, with what it pays for its members.
    #[boxed]
    pub async fn team_invoice(&self, caller: &Caller, month: Month) -> Result<OwnInvoice, Failure> {
        let read = self.statement_with_colleagues(caller, Consistency::LOCAL, month).await?;
        let (mut statement, _) = read.value;
        let (team, prices) = self
            .read_local(|view| {
                (query::managed_team(view.store, caller.actor()), PriceList::get(view.store))
            })?
            .value;
        let team = team.ok_or(Failure::Forbidden)?;
        statement.apply_prices(prices);

        let mut invoice = OwnInvoice::empty(&statement, Payer::Team(team));
        for entry in &statement.entries {
            if entry.figures.payer == Payer::Team(team) {
                invoice.lines.extend(entry.figures.lines.iter().map(|it| OwnLine::of(entry, it)));
                continue;
            }

            // A line's rows may include bookings of days that the team does not pay for.
            let member = if entry.is_erased { "" } else { entry.name() };
            let paid = entry.figures.invoiced().filter(|line| line.paid_by.get() == Some(team));
            invoice.lines.extend(paid.filter(|line| line.owed.is_some()).map(|line| OwnLine {
                line: line.clone(),
                rows: Vec::new(),
                member: Some(member.to_owned()),
                is_paid_by_team: false,
            }));
        }
        Ok(invoice)
    }

    /// A booking's extras with their amounts, for its holder and for staff.
    pub fn extras_of_booking(
        &self,
        caller: &Caller,
        booking: &Booking,
    ) -> Result<Vec<(Extra, Option<Cost>)>, Failure> {
        if caller.user != booking.user && !caller.manages(booking.space) {
            return Ok(Vec::new());
        }

        let read = self.read_local(|view| {
            let with_cost = |extra: Extra| {
                let prices = PriceList::get(view.store);
                let cost = extras::cost(view.store, &prices, &extra, extra.first_month());
                (extra, cost)
            };
            // After a handover, earlier extras stay on the invoice of whoever ordered them.
            let mut all = extras::owed_with(view.store, booking.id);
            all.retain(|it| {
                let is_for_staff = it.own_price.is_none() || caller.role == Role::Admin;
                (caller.manages(booking.space) && is_for_staff)
                    || it.payer == Payer::Member(caller.user)
            });
            all.into_iter().map(with_cost).collect()
        });
        Ok(read?.value)
    }
}

fn member_invoice(view: &ReadView<'_>, caller: &Caller, month: Month) -> OwnInvoice {
    let mut statement = Statement::empty(view, month);
    statement.entries.extend(payer_statement(view, Payer::Member(caller.user), month));
    statement.apply_prices(PriceList::get(view.store));

    let mut invoice = OwnInvoice::empty(&statement, Payer::Member(caller.user));
    for entry in &statement.entries {
        for line in &entry.figures.lines {
            let mut own = OwnLine::of(entry, line);
            own.is_paid_by_team = line.paid_by.is_some() || matches!(line.item, Item::TeamShare(_));
            if own.is_paid_by_team {
                *own.line.priced = None;
                if let Some(owed) = &mut own.line.owed {
                    owed.cost = None;
                }
            }
            invoice.lines.push(own);
        }
    }
    invoice
}
