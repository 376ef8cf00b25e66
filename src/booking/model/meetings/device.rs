//! Devices: displays at rooms and in the lobby, and doors.
//!
//! Each has a token that is good for nothing else.

use crate::model::{Actor, Placement};
use crate::values::named::named;
use crate::values::{
    AddedFlag, BookingId, DeskId, DeviceId, Email, HOUR_MS, Instant, MINUTE_MS, Name, Since,
    SpaceId, TokenHash, gate,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

pub const MAX_DEVICES: usize = 500;
pub const MAX_DESKS_PER_DEVICE: usize = 64;
/// How long a pairing code is valid.
pub const PAIRING_TTL_MS: u64 = 10 * MINUTE_MS;
/// How long before a booking a door lets its people in, and a display checks it in.
pub const EARLY_ENTRY_MS: u64 = 30 * MINUTE_MS;

/// A display books or adds this much at most, unless it is a single slot.
pub fn max_booked_at_display_ms(format: u32) -> u64 {
    if gate::DISPLAYS_BOOK_TWO_HOURS.is_enabled(format) { 2 * HOUR_MS } else { HOUR_MS }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeviceKind {
    Display,
    Door,
}

named! { DeviceKind:
    DeviceKind::Display => "display",
    DeviceKind::Door => "door",
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeviceSettings {
    pub name: Name,
    pub kind: DeviceKind,
    pub space: SpaceId,
    /// The rooms that a display shows and acts on; without any, it shows all rooms and has no
    /// buttons. A door with desks admits only the people who have one of them.
    pub desks: BTreeSet<DeskId>,
    pub shows_titles: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Device {
    pub id: DeviceId,
    pub settings: DeviceSettings,
    pub token: TokenHash,
    /// The administrator who has seen its token, or the code that it was paired with.
    pub issued_by: Actor,
    pub pairing: Option<Pairing>,
    pub created_at: Instant,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pairing {
    pub code: TokenHash,
    pub offered_by: Actor,
    pub offered_at: Instant,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeviceAction {
    /// At a display, as are the next three.
    CheckIn {
        booking: BookingId,
    },
    /// Books a room from the running slot on, for a guest who has the display's name.
    BookNow {
        desk: DeskId,
        placement: Placement,
    },
    Extend {
        booking: BookingId,
        placement: Placement,
        placed_from: u32,
    },
    /// As [`Command::EndBooking`](crate::model::Command::EndBooking).
    End {
        booking: BookingId,
        ends_at: Instant,
        at_once: AddedFlag<10>,
    },
    /// At a door: checks in what [`door_rights`](crate::query::door_rights) finds for this
    /// address.
    Enter {
        email: Email,
    },
    /// At a display: [undoes](crate::rules::bookings::undo) a booking that it has just made.
    Undo {
        since: Since<9>,
        booking: BookingId,
    },
}

impl Device {
    /// Whether it shows a desk of its space, or admits the people who have it.
    pub fn covers(&self, desk: DeskId) -> bool {
        self.settings.desks.is_empty() || self.settings.desks.contains(&desk)
    }
}
