//! The fees that the owner's former program has invoiced.
//!
//! They are stored as they stood when the owner moved in, and a statement subtracts them as it does
//! fees in advance. So a change within their days is owed or given back.

use super::subtract::{dates_of, with_days};
use crate::model::{ClosedMonths, Item, Line, MovedIn, Payer};
use crate::store::{Store, keys};
use crate::values::{Added, Code, Currency, LocalDate, Month};

impl MovedIn {
    /// The owner's answer, if the former program has invoiced some days of a month.
    pub(crate) fn covering(store: &dyn Store, month: Month) -> Option<MovedIn> {
        let moved_in = keys::INVOICING.get_or_default(store).of(month).moved_in.get()?;
        (month <= Month::of(moved_in.invoiced_until)).then_some(moved_in)
    }
}

pub fn is_being_recorded(store: &dyn Store) -> bool {
    keys::OPENING_PROGRESS.get(store).is_some()
}

/// The last day of the first month, if settings from before format 13 say that its fees were invoiced
/// in advance, and it is still open.
pub fn implied_date(store: &dyn Store) -> Option<LocalDate> {
    let settings = keys::INVOICING.get_or_default(store);
    let first = settings.first_month().filter(|_| settings.moved_in().is_none())?;
    let is_open = ClosedMonths::get(store).first_untouched() <= first;
    settings.invoiced_until().filter(|until| is_open && Month::of(*until) == first)
}

pub(crate) fn recorded(store: &dyn Store, payer: Payer, month: Month) -> Vec<Line> {
    keys::OPENING_FEES.get(store, (month, payer)).unwrap_or_default()
}

/// A payer's stored fees of a month, without prices. Each takes the code of the same fee among those
/// that are `due`, since prices may be entered after the members.
pub(super) fn fees(store: &dyn Store, payer: Payer, month: Month, due: &[Line]) -> Vec<Line> {
    let mut fees = recorded(store, payer, month);
    for fee in &mut fees {
        let is_same = |line: &&Line| {
            let has_same_code = fee.code.is_some() && line.code == fee.code;
            line.item == fee.item
                && (line.item != Item::Plan || has_same_code || line.note == fee.note)
        };
        if let Some(same) = due.iter().find(is_same) {
            fee.code.clone_from(&same.code);
            fee.invoiced_price = same.invoiced_price;
            // The owner may say only after the import that a company pays.
            fee.paid_by = Added(fee.paid_by.or(same.paid_by.get()));
        }
    }
    fees
}

/// The days of a priced fee that the former program has invoiced, if there are any.
pub(super) fn invoiced_part(fee: &Line, moved_in: MovedIn, currency: Currency) -> Option<Line> {
    if dates_of(fee).all(|date| date <= moved_in.invoiced_until) {
        return Some(fee.clone());
    }

    let dates: Vec<_> = dates_of(fee).filter(|date| *date <= moved_in.invoiced_until).collect();
    let days = i16::try_from(dates.len()).ok()?;
    Some(with_days(fee, days, Some((*dates.first()?, *dates.last()?)), currency))
}

/// Whether the former program has invoiced a fee with this code for days of a month.
pub(super) fn has_code(store: &dyn Store, code: &Code, month: Month) -> bool {
    MovedIn::covering(store, month).is_some()
        && keys::OPENING_FEES
            .all_of(store, month)
            .iter()
            .flatten()
            .any(|fee| fee.code.as_ref() == Some(code))
}
