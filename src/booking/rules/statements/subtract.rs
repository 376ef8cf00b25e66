//! The rule of invoices: what is to be invoiced is what is due, less what was invoiced.
//!
//! It takes fees in advance and those of a former program off a statement, and early invoices off a
//! draft. A fee is subtracted day by day, and anything else by its quantity.

use std::collections::BTreeMap;

use super::pricing::days_of;
use crate::model::{Advance, Line, Priced};
use crate::values::{Added, Amount, Currency, LocalDate};

/// Replaces the `due` lines that were `invoiced` by their differences, which come first.
///
/// `comparable` has each due line as an invoice would store it, or `None` if it is to stay.
/// `difference` gets the invoiced lines and the due ones of one thing.
pub(super) fn subtract(
    due: &mut Vec<Line>,
    comparable: Vec<Option<Line>>,
    mut invoiced: Vec<Line>,
    is_same: impl Fn(&Line, &Line) -> bool,
    difference: impl Fn(&[Line], &[Line]) -> Vec<Line>,
) {
    // A line that was not invoiced stays as it is.
    let mut owed = Vec::new();
    for (line, twin) in std::mem::take(due).into_iter().zip(comparable) {
        match twin.filter(|twin| invoiced.iter().any(|old| is_same(old, twin))) {
            Some(twin) => owed.push(twin),
            None => due.push(line),
        }
    }

    let mut differences = Vec::new();
    while let Some(first) = invoiced.first().cloned() {
        let old: Vec<Line> = invoiced.extract_if(.., |line| is_same(line, &first)).collect();
        let new: Vec<Line> = owed.extract_if(.., |line| is_same(line, &first)).collect();
        differences.extend(difference(&old, &new));
    }
    due.splice(0..0, differences);
}

pub(super) fn advance_of(fee: &Line) -> Advance {
    fee.advance.expect("a fee with an amount has its month")
}

/// Whether two fees differ only in their days and their payer.
pub(super) fn is_same_fee(one: &Line, other: &Line) -> bool {
    let terms = |fee: &Line| {
        let Advance { month, quantity, .. } = advance_of(fee);
        (fee.item, month, quantity, fee.priced.map(|priced| priced.unit_amount))
    };

    // A plan may be renamed, so its name tells it apart only if it has no code.
    terms(one) == terms(other)
        && one.code == other.code
        && (one.code.is_some() || one.note == other.note)
}

/// Whether two lines differ only in their days or their quantity.
pub(super) fn is_same_line(one: &Line, other: &Line) -> bool {
    if one.item.is_fee() && other.item.is_fee() {
        return is_same_fee(one, other) && one.paid_by == other.paid_by;
    }
    let subject = |line: &Line| (line.item, line.kinds, line.unit, line.corrects, line.price_key());
    subject(one) == subject(other)
}

/// The sum of a value over the `new` lines, less that over the `old` ones.
pub(super) fn change(old: &[Line], new: &[Line], value: fn(&Line) -> i64) -> i64 {
    new.iter().map(value).sum::<i64>() - old.iter().map(value).sum::<i64>()
}

pub(super) fn amount_of(lines: &[Line]) -> Amount {
    lines.iter().filter_map(|line| line.priced.get()).map(|priced| priced.amount).sum()
}

/// The line that corrects the `old` lines of some time or of a sale to the `new`.
pub(super) fn by_quantity(old: &[Line], new: &[Line]) -> Option<Line> {
    let quantity = change(old, new, |line| line.priced.map_or(0, |priced| priced.quantity));
    let amount = amount_of(new).minus(amount_of(old));

    let model = new.first().or(old.first())?;
    (quantity != 0 || amount != Amount::ZERO).then(|| Line {
        used: change(old, new, |line| line.used),
        overage: change(old, new, |line| line.overage),
        priced: Added(model.priced.map(|priced| Priced { quantity, amount, ..priced })),
        ..model.clone()
    })
}

/// The lines that correct the `old` lines of one fee to the `new`: one for each run of days that is
/// added or given back. Together they have the whole difference of the amounts, so without any such
/// day there may be one line for a cent.
pub(super) fn by_days(old: &[Line], new: &[Line], currency: Currency) -> Vec<Line> {
    let days: Vec<_> = changed_days(old, new).into_iter().collect();
    let runs = days.chunk_by(|(date, day), (next_date, next)| {
        date.day() + 1 == next_date.day()
            && (day.times, day.fee.paid_by) == (next.times, next.fee.paid_by)
    });
    let mut lines: Vec<Line> = runs.map(|run| line_of_run(run, currency)).collect();

    let used = change(old, new, |fee| fee.used);
    let rest = amount_of(new).minus(amount_of(old)).minus(amount_of(&lines));
    if lines.is_empty() && (used != 0 || rest != Amount::ZERO) {
        lines.extend(old.first().map(|fee| with_days(fee, 0, None, currency)));
    }

    if let Some(last) = lines.last_mut() {
        last.used = used;
        if let Some(priced) = last.priced.as_mut() {
            priced.quantity = used;
            priced.amount = priced.amount.plus(rest);
        }
    }
    lines
}

/// A day that is owed more often than it was invoiced, or less often.
struct ChangedDay<'a> {
    times: i16,
    /// The last line that has the day.
    fee: &'a Line,
}

fn changed_days<'a>(old: &'a [Line], new: &'a [Line]) -> BTreeMap<LocalDate, ChangedDay<'a>> {
    let mut days = BTreeMap::new();
    for (sign, fees) in [(-1, old), (1, new)] {
        for fee in fees {
            for date in dates_of(fee) {
                let day = days.entry(date).or_insert(ChangedDay { times: 0, fee });
                day.times += sign * advance_of(fee).days.signum();
                day.fee = fee;
            }
        }
    }
    days.retain(|_, day| day.times != 0);
    days
}

fn line_of_run(run: &[(LocalDate, ChangedDay<'_>)], currency: Currency) -> Line {
    let (first, ChangedDay { times, fee }) = run[0];
    let (last, _) = run[run.len() - 1];
    let days = i16::try_from(run.len()).expect("a month has few days");

    // A fee that is not prorated is for the whole month, but names the member's own days.
    let dates = if is_whole_month(fee) && days == advance_of(fee).days.abs() {
        (fee.from.unwrap_or(first), fee.until.unwrap_or(last))
    } else {
        (first, last)
    };
    with_days(fee, days * times, Some(dates), currency)
}

/// A fee for other days, which counts no month. They are negative if they are given back.
pub(super) fn with_days(
    fee: &Line,
    days: i16,
    dates: Option<(LocalDate, LocalDate)>,
    currency: Currency,
) -> Line {
    let advance = Advance { days, ..advance_of(fee) };
    let with_amount = |priced: Priced| {
        Priced::listed(priced.unit_amount, 0, advance.amount(fee, priced.unit_amount, currency))
    };
    let (from, until) = dates.unzip();

    Line {
        used: 0,
        from,
        until,
        is_suspended: Added(None),
        advance: Added(Some(advance)),
        priced: Added(fee.priced.map(with_amount)),
        ..fee.clone()
    }
}

fn is_whole_month(fee: &Line) -> bool {
    let Advance { month, days, .. } = advance_of(fee);
    days.abs() == i16::from(days_of(month))
}

/// The dates for which a fee is owed or given back.
pub(super) fn dates_of(fee: &Line) -> impl Iterator<Item = LocalDate> {
    let Advance { month, days, .. } = advance_of(fee);
    let first = fee.from.filter(|_| !is_whole_month(fee));
    month.dates().filter(move |date| first <= Some(*date)).take(days.unsigned_abs().into())
}
