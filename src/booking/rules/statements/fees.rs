//! Gives a member's fees and sales their payers, in a month that is priced by booking.

use super::pricing::days_owed;
use crate::model::{FeeDays, Item, Line, Payer};
use crate::rules::memberships::by_day::PayersByDay;
use crate::store::{Store, keys};
use crate::values::{Added, Amount, LocalDate, Month, TeamId};

/// Notes on each fee for how many days it is owed. To be called if fees are prorated, and before
/// lines are added that the days of the others do not depend on.
pub(super) fn count_days(month: Month, lines: &mut [Line]) {
    for position in 0..lines.len() {
        let line = &lines[position];
        if line.item.is_fee() && line.fee_days.is_none() {
            let days = days_owed(month, true, line, &lines[position + 1..]);
            lines[position].fee_days = Added(Some(days));
        }
    }
}

/// Gives each fee and each sale its payer. A prorated fee is split where the payer changes, and
/// any other is owed by the first payer.
pub(super) fn assign_payers(month: Month, payers: &PayersByDay, lines: Vec<Line>) -> Vec<Line> {
    let Some(first_of_month) = month.dates().next() else {
        return lines;
    };
    let plans = lines.iter().filter(|line| line.item == Item::Plan);
    let first_with_plan = plans.map(|line| line.from.unwrap_or(first_of_month)).min();

    let mut all = Vec::new();
    for mut line in lines {
        let first = line.from.unwrap_or(first_of_month);
        match line.fee_days.get() {
            Some(fee) if fee.days > 0 => all.extend(split(&line, fee, first, payers)),
            _ => {
                // The fee of the month's last plan stands for the earlier ones too.
                let date = if line.item == Item::Plan { first_with_plan } else { None };
                if line.item.is_fee() || line.item.is_sale() {
                    line.paid_by = Added(payers.on(date.unwrap_or(first)));
                }
                all.push(line);
            }
        }
    }
    all
}

/// Gives each credit that returns an item to whoever has paid for that.
pub(super) fn return_deposits(store: &dyn Store, lines: &mut [Line]) {
    for line in lines.iter_mut().filter(|line| line.own_price.is_some_and(|it| it < Amount::ZERO)) {
        if let Item::Extra(_, id) = line.item
            && let Some(payer) = keys::EXTRA.get(store, id).and_then(|extra| extra.returns_to.get())
        {
            line.paid_by = Added(if let Payer::Team(team) = payer { Some(team) } else { None });
        }
    }
}

/// One line for each run of days with the same payer.
fn split(line: &Line, fee: FeeDays, first: LocalDate, payers: &PayersByDay) -> Vec<Line> {
    let days: Vec<(LocalDate, Option<TeamId>)> =
        first.onwards().take(fee.days.into()).map(|date| (date, payers.on(date))).collect();

    let mut parts = Vec::new();
    let mut before = 0;
    for run in days.chunk_by(|(_, one), (_, other)| one == other) {
        let (from, paid_by) = run[0];
        let (until, _) = run[run.len() - 1];
        let count = u8::try_from(run.len()).expect("a month has few days");
        let is_last = before + count == fee.days;

        // As with plans that follow each other, only the last part counts a month.
        parts.push(Line {
            used: if is_last { line.used } else { 0 },
            from: if before == 0 { line.from } else { Some(from) },
            until: if is_last { line.until } else { Some(until) },
            paid_by: Added(paid_by),
            fee_days: Added(Some(FeeDays { before, days: count, ..fee })),
            ..line.clone()
        });
        before += count;
    }
    parts
}
