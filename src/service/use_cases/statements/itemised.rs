//! The itemised rows of a statement: each line, divided among its bookings.

use std::collections::BTreeSet;

use mesto_booking::model::{Flat, Item, Line, Payer, Row};
use mesto_booking::query;
use mesto_booking::rules::statements::itemised::shared;
use mesto_booking::values::Month;

use super::read::{PayerStatement, Statement, payer_statement};
use crate::shared::ReadView;

/// A part of a line. Quantities are in hundredths of its unit, and add up to the line's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ChargeRow<'a> {
    pub line: &'a Line,
    /// `None` for a line that no bookings make up, and for the part of a line whose bookings are
    /// not known any more.
    pub booking: Option<&'a Row>,
    pub used: i64,
    pub overage: i64,
}

impl PayerStatement {
    /// The rows of one of its lines, by start.
    pub fn rows_of<'a>(&'a self, line: &'a Line) -> Vec<ChargeRow<'a>> {
        if let Some(flat) = line.tariff().flat {
            return self.flat_rows_of(line, flat);
        }

        let mut rows = Vec::new();
        let mut used = RunningSum::default();
        let mut overage = RunningSum::default();
        for row in self.figures.rows_of(line) {
            let (own_used, own_overage) = self.figures.share_of(row, line).unwrap_or_default();
            rows.push(ChargeRow {
                line,
                booking: Some(row),
                used: used.add(line, own_used.into()),
                overage: overage.add(line, own_overage.into()),
            });
        }

        let rest = ChargeRow {
            line,
            booking: None,
            used: used.add(line, line.used - used.0),
            overage: overage.add(line, line.overage - overage.0),
        };
        if rest.used != 0 || rest.overage != 0 || line.unit.is_none() {
            rows.push(rest);
        }
        rows
    }

    /// The rows of a line that counts days or bookings. Each counts on its first row.
    fn flat_rows_of<'a>(&'a self, line: &'a Line, flat: Flat) -> Vec<ChargeRow<'a>> {
        const ONE: i64 = 100;
        let mut left = line.quantity();
        let mut counted = BTreeSet::new();

        let mut rows = Vec::new();
        for row in self.figures.rows_of(line) {
            let is_first = counted.insert((row.booking, (flat == Flat::Day).then_some(row.date)));
            let quantity = if is_first { left.min(ONE) } else { 0 };
            left -= quantity;
            rows.push(ChargeRow::invoicing(line, Some(row), quantity));
        }
        if left != 0 {
            rows.push(ChargeRow::invoicing(line, None, left));
        }
        rows
    }
}

impl<'a> ChargeRow<'a> {
    fn invoicing(line: &'a Line, booking: Option<&'a Row>, quantity: i64) -> Self {
        let (used, overage) = if line.invoices_use() { (quantity, 0) } else { (0, quantity) };
        ChargeRow { line, booking, used, overage }
    }
}

/// Rounds the sum so far instead of each part, so that three times 20 minutes are one hour.
#[derive(Default)]
struct RunningSum(i64);

impl RunningSum {
    /// Returns the hundredths by which a quantity raises the rounded sum.
    fn add(&mut self, line: &Line, quantity: i64) -> i64 {
        let before = line.hundredths(self.0);
        self.0 += quantity;
        line.hundredths(self.0) - before
    }
}

/// One payer's part of a month, exactly as the whole statement has it.
pub(crate) fn as_in_statement(
    view: &ReadView<'_>,
    payer: Payer,
    month: Month,
) -> Option<PayerStatement> {
    let own = payer_statement(view, payer, month)?;

    // Among several spaces, a team's line has the one in which its members have booked.
    let lacks_space =
        |line: &Line| line.unit.is_some() && line.space.is_none() && line.used + line.overage > 0;
    let team = match payer {
        Payer::Team(team) if own.figures.lines.iter().any(lacks_space) => team,
        _ => return Some(own),
    };

    let mut statement = Statement::empty(view, month);
    statement.entries.push(own);
    for user in query::members_at_any_time(view.store, team) {
        statement.entries.extend(payer_statement(view, Payer::Member(user), month));
    }
    statement.itemise_teams();
    statement.entries.into_iter().next()
}

impl Statement {
    /// Gives each team's lines the bookings and the space that they have from its members.
    pub(super) fn itemise_teams(&mut self) {
        let first_member =
            self.entries.partition_point(|entry| matches!(entry.figures.payer, Payer::Team(_)));
        let (teams, members) = self.entries.split_at_mut(first_member);

        let mut spaces = vec![Vec::new(); teams.len()];
        for member in members.iter() {
            for line in member.figures.lines.iter().filter(|line| line.corrects.is_none()) {
                let Item::TeamShare(id) = line.item else {
                    continue;
                };
                let found = teams.binary_search_by_key(&Payer::Team(id), |team| team.figures.payer);
                if let Ok(position) = found {
                    teams[position].add_share(member, line);
                    spaces[position].push((line.kinds, line.unit, line.space.as_ref()));
                }
            }
        }

        for (team, spaces) in teams.iter_mut().zip(spaces) {
            team.figures.rows.sort_by_key(|row| (row.interval, row.booking));
            let is_own = |line: &&mut Line| line.corrects.is_none() && line.space.is_none();
            for line in team.figures.lines.iter_mut().filter(is_own) {
                let of_line = spaces
                    .iter()
                    .filter(|(kinds, unit, _)| (*kinds, *unit) == (line.kinds, line.unit));
                *line.space = shared(of_line.map(|(.., space)| *space)).flatten().cloned();
            }
        }
    }
}

impl PayerStatement {
    /// Adds to a team the rows of a member's share of one of its allowances.
    fn add_share(&mut self, member: &PayerStatement, share: &Line) {
        for row in member.figures.rows.iter().filter(|row| row.is_of(share)) {
            self.figures.rows.push(Row { item: Item::TeamAllowance, ..row.clone() });
            let name = if member.is_erased { "" } else { member.name() };
            self.members.insert(row.booking, name.to_owned());
        }
    }
}
