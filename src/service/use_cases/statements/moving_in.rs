//! Works out what a change of the settings says about the fees that a former program has invoiced.

use mesto_booking::model::{InvoicingChange, InvoicingHistory, MovedIn};
use mesto_booking::values::{AddedChange, Change, LocalDate, Month};

use super::prices::Prices;

/// Adds the owner's answer to a change. The months that have ended by that day get no amounts.
pub(super) fn with_answer(
    prices: &Prices,
    today: LocalDate,
    mut change: InvoicingChange,
    invoiced_until: LocalDate,
) -> InvoicingChange {
    let history = &prices.list.invoicing;
    if history.moved_in().is_some_and(|old| old.invoiced_until == invoiced_until) {
        return change;
    }

    // The running month keeps its bookings, and so does one that Mesto has begun with.
    let begun = history.first_month().into_iter().chain(prices.first_issued);
    let latest = begun.fold(prices.current, Month::min);
    let after = invoiced_until.plus_days(1).map_or(Month::LAST, Month::of);
    change.first_month.get_or_insert(after.min(latest));
    change.moved_in = AddedChange(Change::Set(MovedIn { invoiced_until, answered_on: today }));
    change
}

/// Adds the answer that a change implies: fees in advance in the month before Mesto's first mean
/// that the former program has invoiced the fees of that first one.
pub(super) fn with_implied_answer(
    prices: &Prices,
    today: LocalDate,
    from: Month,
    mut change: InvoicingChange,
) -> InvoicingChange {
    let old = &prices.list.invoicing;
    let new = old.changed(from, change);
    let Some(first) = new.first_month().filter(|first| prices.first_open <= *first) else {
        return change;
    };
    let Some(invoiced_until) = first.dates().last() else {
        return change;
    };

    let answered = old.moved_in().map(|moved_in| moved_in.invoiced_until);
    let of_former_program = change.fees_in_advance.filter(|_| Month::FIRST < from && from < first);
    let is_implied = of_former_program.unwrap_or_else(|| begins_after_advance(old, &new, first));

    if is_implied && answered < Some(invoiced_until) {
        change.moved_in = AddedChange(Change::Set(MovedIn { invoiced_until, answered_on: today }));
    } else if of_former_program == Some(false) && answered == Some(invoiced_until) {
        change.moved_in = AddedChange(Change::Clear);
    }
    change
}

/// Whether a change names a new `first` month, which follows one with fees in advance.
fn begins_after_advance(old: &InvoicingHistory, new: &InvoicingHistory, first: Month) -> bool {
    old.first_month() != Some(first)
        && first.previous().is_some_and(|previous| new.has_fees_in_advance(previous))
}
