//! The most that a request to book agrees to pay.

use mesto_service::shared::money;
use mesto_service::{Failure, Write};

/// Limits a write to the `max_amount` of its request, if that has one.
pub(crate) fn limited(write: &Write, max_amount: Option<&str>) -> Result<Write, Failure> {
    let parsed = max_amount.map(|text| money::parse_decimal("/max_amount", text));
    let max_amount = parsed.transpose().map_err(|error| Failure::Fields(vec![error]))?;
    Ok(Write { max_amount, ..write.clone() })
}
