//! The amounts in a request to book: the most that it may add, and one that staff have agreed.

use mesto_booking::values::{Amount, Change};
use mesto_service::shared::money;
use mesto_service::{Failure, Write};

/// Limits a write to the `max_amount` of its request, if that has one.
pub(crate) fn limited(write: &Write, max_amount: Option<&str>) -> Result<Write, Failure> {
    let parsed = max_amount.map(|text| money::parse_decimal("/max_amount", text));
    let max_amount = parsed.transpose().map_err(|error| Failure::Fields(vec![error]))?;
    Ok(Write { max_amount, ..write.clone() })
}

/// Parses a request's `agreed_amount`. The service checks it against the currency.
pub(crate) fn parse_agreed(text: Change<&str>) -> Result<Change<Amount>, Failure> {
    let parsed = text.try_map(|text| money::parse_decimal("/agreed_amount", text));
    parsed.map_err(|error| Failure::Fields(vec![error]))
}
