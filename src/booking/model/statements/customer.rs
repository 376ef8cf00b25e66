//! Outside customers are guests without a host, who are invoiced.

use serde::{Deserialize, Serialize};

use crate::model::{Guest, Placement};
use crate::values::{Added, AddedFlag, Change, CustomerId, DisplayName, Email, Month};

/// The most bookings that one correction, merge or erasure of a customer changes.
pub const MAX_CUSTOMER_BOOKINGS: usize = 5_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Customer {
    pub(crate) person: Guest,
    /// No booking of theirs is in an earlier month than the first, or a later one than the last.
    pub(crate) first_month: Month,
    pub(crate) last_month: Month,
    /// Set if they have returned after the statements before this month had lost their name.
    pub(crate) named_from: Added<12, Month>,
    /// Set once they are erased, or merged into another. The record then serves only their invoices.
    pub(crate) is_retired: AddedFlag<12>,
}

/// The customer whom staff choose for a booking, in place of the one that its guest matches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CustomerChoice {
    Known(CustomerId),
    New,
}

/// A correction of the name or the address of a customer, or of a booking's guest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PersonChange {
    pub name: Option<DisplayName>,
    pub email: Change<Email>,
}

impl PersonChange {
    pub(crate) fn applied_to(self, old: Guest) -> Guest {
        Guest { name: self.name.unwrap_or(old.name), email: self.email.applied_to(old.email) }
    }
}

/// A correction of the guest of an outside customer's booking.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GuestChange {
    pub person: PersonChange,
    pub customer: Option<CustomerChoice>,
}

/// The outside customer of a new series.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewSeriesGuest {
    pub person: Guest,
    pub customer: Option<CustomerChoice>,
    /// Whether its dates may break [some rules](crate::model::Overrides::of_series).
    pub overrides_rules: bool,
}

/// The outside customer for whom a series books its dates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeriesGuest {
    pub person: Guest,
    pub customer: CustomerId,
    /// See [`StoredGuest::link_index`](crate::model::StoredGuest::link_index).
    pub link_index: Option<u64>,
    pub overrides_rules: bool,
}

/// What an outside customer can do on the page of their link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CustomerAction {
    CheckIn,
    /// Takes the rest of a released booking back.
    CheckInLate(Placement),
    Cancel,
}
