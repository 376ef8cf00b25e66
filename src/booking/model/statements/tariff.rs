//! Tariffs: how the amount of booked time departs from its hours or days at the listed price.

use serde::{Deserialize, Serialize};

use crate::values::Added;

/// The default is the listed price.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Tariff {
    /// If it is set, the quantity counts these, and the unit amount is that of one.
    pub flat: Option<Flat>,
    /// It is taken off the unit amount already.
    pub percent_off: u8,
}

/// Booked time that has one amount, whatever its length.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Flat {
    /// One date of a booking, whose hours would cost more than the day's cap.
    Day,
    /// A booking with an agreed amount.
    Agreed,
}

impl Tariff {
    /// As a record holds it. The listed price needs no newer format.
    pub(crate) fn stored(self) -> Added<13, Tariff> {
        Added((self != Tariff::default()).then_some(self))
    }
}

/// Stores a field of this type as [`Tariff::stored`] gives it.
pub(super) mod as_added {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use super::{Added, Tariff};

    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    pub(crate) fn serialize<S: Serializer>(tariff: &Tariff, to: S) -> Result<S::Ok, S::Error> {
        tariff.stored().serialize(to)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Tariff, D::Error> {
        Ok(Added::<13, Tariff>::deserialize(from)?.unwrap_or_default())
    }
}
