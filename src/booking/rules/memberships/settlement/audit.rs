//! Settlements that no command makes, by which the tests audit the stored charges.

use super::{Occasion, SettlementCause, settle};
use crate::model::{Quantities, Sums};
use crate::store::StoreMut;
use crate::values::{Month, Stamp, UserId, codec};

/// Settles a member's month, whose bookings keep what covers them. That changes nothing, unless a
/// command has left the month unsettled.
pub fn settle_again(store: &mut dyn StoreMut, user: UserId, month: Month, stamp: Stamp) {
    settle(store, (user, month), occasion(stamp), &|_| {});
}

/// Gives all of a member's charges in a month back, and charges the bookings anew.
pub fn settle_from_nothing(store: &mut dyn StoreMut, user: UserId, month: Month, stamp: Stamp) {
    settle(store, (user, month), occasion(stamp), &Vec::clear);
    settle_again(store, user, month, stamp);
}

/// The charges in the stored value of a month that is reduced to sums.
///
/// # Errors
/// It is not such a value.
pub fn charges_of_sums(value: &[u8]) -> Result<Quantities, codec::DecodeError> {
    codec::decode::<Sums>(value).map(|sums| sums.charges)
}

fn occasion(stamp: Stamp) -> Occasion<'static> {
    Occasion { stamp, cause: SettlementCause::Other, saved: &[] }
}
