//! Desks, rooms and parking spaces: the kind of a desk, its capacity and its size on the plan.
//!
//! A room or a parking space is a [`Desk`](super::desk::Desk) of another kind. A user has one
//! booking of each kind at a time, and quotas count each kind separately. A booking keeps the kind
//! that its desk had when the booking was made or last moved.

use crate::values::Added;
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
    pub const fn name(self) -> &'static str {
        match self {
            DeskKind::Desk => "desk",
            DeskKind::Room => "room",
            DeskKind::Parking => "parking",
        }
    }

    /// The size on the plan of a desk that has none of its own.
    pub const fn usual_size(self) -> Size {
        let (width, height) = match self {
            DeskKind::Desk => (120, 72),
            DeskKind::Room => (240, 180),
            DeskKind::Parking => (130, 260),
        };
        Size { width, height }
    }

    /// The field of a record. A plain desk stores nothing, so that its records keep the bytes of
    /// format 6.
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
