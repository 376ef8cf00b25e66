//! Audits the stored keys.
//!
//! Each can be unwrapped, and an acknowledged rotation has left none under an older data key.

use mesto_booking::{Store, query};
use mesto_service::shared::DataKeys;

/// `rotated` is the data key of the last rotation that was acknowledged.
pub(super) fn check(
    store: &dyn Store,
    keys: &DataKeys,
    rotated: Option<&str>,
) -> Result<(), String> {
    let active = query::data_key(store).map(|active| active.id);
    if rotated.is_some() && active.is_none() {
        return Err("a data key was acknowledged, and none is active".to_owned());
    }
    // A later rotation may have been cut short.
    let is_finished = active.is_some_and(|id| Some(id.to_string().as_str()) == rotated);
    for (place, value) in query::stored_keys(store, None, usize::MAX) {
        if keys.open(&value).is_err() {
            return Err(format!("{place:?} cannot be unwrapped"));
        }
        if is_finished && value.data_key() != active {
            return Err(format!("{place:?} was left out of the rotation to {active:?}"));
        }
    }
    Ok(())
}
