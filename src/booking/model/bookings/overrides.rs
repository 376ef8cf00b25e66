//! The set of booking rules that staff have overridden for a booking ("Book anyway").

use serde::{Deserialize, Serialize};

/// A set of booking rules, with one bit for each that staff can override. The rules layer says
/// which rule has which bit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overrides(pub(crate) u16);

impl Overrides {
    pub const NONE: Self = Self(0);

    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The form in which a booking stores it: an empty set needs no new format.
    pub(crate) fn unless_empty(self) -> Option<Self> {
        (!self.is_empty()).then_some(self)
    }
}
