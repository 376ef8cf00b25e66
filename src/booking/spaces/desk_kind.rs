//! Desks, rooms and parking spaces: the kind of a desk, its capacity and its size on the plan.
//!
//! A room or a parking space is a [`Desk`] of another kind. A user has one booking of each kind at a time, and quotas count each kind
//! separately. A booking keeps the kind that its desk had when the booking was made or last moved.

use super::layout::{Desk, MAX_PLAN_SIDE};
use crate::{format::Added, reply::Invalid};
use serde::{Deserialize, Serialize};

/// The largest capacity, in people.
pub const MAX_CAPACITY: u16 = 1_000;
/// The smallest width or height of a desk, in plan units.
pub const MIN_DESK_SIDE: u16 = 10;

/// The kind of bookable resource.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub enum DeskKind {
    #[default]
    Desk,
    Room,
    Parking,
}

impl DeskKind {
    pub const ALL: [DeskKind; 3] = [DeskKind::Desk, DeskKind::Room, DeskKind::Parking];

    /// Its stable name, for filters and for the wire.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            DeskKind::Desk => "desk",
            DeskKind::Room => "room",
            DeskKind::Parking => "parking",
        }
    }

    /// The size on the plan of a desk that has none of its own.
    #[must_use]
    pub const fn usual_size(self) -> Size {
        let (width, height) = match self {
            DeskKind::Desk => (120, 72),
            DeskKind::Room => (240, 180),
            DeskKind::Parking => (130, 260),
        };
        Size { width, height }
    }

    /// The field of a record. A plain desk stores nothing, so that its records keep the bytes of format 6.
    #[must_use]
    pub fn stored(self) -> Added<7, DeskKind> {
        Added((self != DeskKind::Desk).then_some(self))
    }
}

/// A text is not the name of a [`DeskKind`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("must be desk, room or parking")]
pub struct UnknownKind;

impl std::str::FromStr for DeskKind {
    type Err = UnknownKind;

    fn from_str(text: &str) -> Result<DeskKind, UnknownKind> {
        let is_named = |kind: &DeskKind| kind.name().eq_ignore_ascii_case(text.trim());
        DeskKind::ALL.into_iter().find(is_named).ok_or(UnknownKind)
    }
}

/// The size of a desk before it is rotated, in plan units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Size {
    pub width: u16,
    pub height: u16,
}

/// Changes of a desk's kind, capacity and size. A field that is `None` stays as it is, so a client that does not know these fields
/// cannot erase them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeskSpec {
    pub kind: Added<7, DeskKind>,
    /// `Some(None)` removes the capacity.
    pub capacity: Added<7, Option<u16>>,
    /// `Some(None)` restores the usual size of the kind.
    pub size: Added<7, Option<Size>>,
}

impl DeskSpec {
    pub fn validate(&self) -> Result<(), Invalid> {
        let capacity = self.capacity.0.flatten();
        if capacity.is_some_and(|people| !(1..=MAX_CAPACITY).contains(&people)) {
            return Err(Invalid::DeskCapacity);
        }
        let fits = |side| (MIN_DESK_SIDE..=MAX_PLAN_SIDE).contains(&side);
        match self.size.0.flatten() {
            Some(size) if !(fits(size.width) && fits(size.height)) => Err(Invalid::DeskSize),
            _ => Ok(()),
        }
    }

    /// The fields that would change a desk, or a new one. Naming the defaults therefore needs no new format.
    #[must_use]
    pub fn changes_to(self, desk: Option<&Desk>) -> DeskSpec {
        let (kind, capacity, size) = present(desk);
        DeskSpec {
            kind: Added(self.kind.0.filter(|new| *new != kind)),
            capacity: Added(self.capacity.0.filter(|new| *new != capacity)),
            size: Added(self.size.0.filter(|new| *new != size)),
        }
    }

    /// The kind, capacity and size of a desk, or of a new one, after these changes.
    pub(crate) fn applied_to(self, desk: Option<&Desk>) -> (DeskKind, Option<u16>, Option<Size>) {
        let (kind, capacity, size) = present(desk);
        (
            self.kind.0.unwrap_or(kind),
            self.capacity.0.unwrap_or(capacity),
            self.size.0.unwrap_or(size),
        )
    }
}

fn present(desk: Option<&Desk>) -> (DeskKind, Option<u16>, Option<Size>) {
    desk.map_or_else(Default::default, |desk| {
        (desk.kind(), desk.capacity.0, desk.size.0)
    })
}
