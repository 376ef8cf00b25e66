//! The token in an invitation's link.
//!
//! With it, an attendee replies, checks in or opts out without signing in. An outside customer
//! has one too, which opens their booking or series.
//!
//! It is derived from the meeting, the attendee's number and their address, so it needs no record,
//! and every email has the same one. It ends when the attendee is erased, or when an operator
//! rotates the desk codes, whose secret it shares.

use super::attendee::Attendee;
use super::device::EARLY_ENTRY_MS;
use crate::model::{Booking, Placement};
use crate::values::{BookingId, Email, Instant, Interval, KeySecret, SeriesId, Since};
use serde::{Deserialize, Serialize};

const MAC_BYTES: usize = 16;

/// The dates that one invitation is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Meeting {
    Booking(BookingId),
    Series(SeriesId),
}

impl Meeting {
    pub fn of(booking: &Booking) -> Self {
        booking.recurring_event().map_or(Self::Booking(booking.id), Self::Series)
    }
}

/// Proves that its holder has one attendee's invitation. `Debug` redacts it.
#[derive(Clone, Copy, Serialize, Deserialize, PartialEq, Eq)]
pub struct InvitationToken {
    pub meeting: Meeting,
    pub number: u16,
    mac: [u8; MAC_BYTES],
}

impl InvitationToken {
    /// The number in the token of an outside customer's link. No attendee has it.
    pub(crate) const OF_CUSTOMER: u16 = u16::MAX;

    pub(crate) fn new(secret: &KeySecret, meeting: Meeting, number: u16, address: &Email) -> Self {
        let mut token = Self { meeting, number, mac: [0; MAC_BYTES] };
        let key = blake3::derive_key("mesto 2026 token of an invitation", secret.expose());
        let mut hasher = blake3::Hasher::new_keyed(&key);
        hasher.update(&token.to_bytes()).update(address.as_str().as_bytes());
        hasher.finalize_xof().fill(&mut token.mac);
        token
    }

    /// Whether the token was made for this address. It compares in constant time.
    pub(crate) fn is_for(&self, secret: &KeySecret, address: &Email) -> bool {
        let expected = Self::new(secret, self.meeting, self.number, address);
        blake3::hash(&expected.mac) == blake3::hash(&self.mac)
    }

    /// The key under which the token is remembered without being stored.
    pub(crate) fn digest(self) -> [u8; 32] {
        blake3::derive_key("mesto 2026 digest of an invitation's token", &self.to_bytes())
    }

    pub fn to_bytes(self) -> Vec<u8> {
        let (kind, id) = match self.meeting {
            Meeting::Booking(id) => (0, id.number()),
            Meeting::Series(id) => (1, id.number()),
        };
        [&self.mac[..], &[kind], &id.to_be_bytes(), &self.number.to_be_bytes()].concat()
    }

    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (mac, rest) = bytes.split_first_chunk()?;
        let (kind, rest) = rest.split_first()?;
        let (id, number) = rest.split_first_chunk()?;

        let meeting = match (kind, u64::from_be_bytes(*id)) {
            (0, id) => Meeting::Booking(BookingId::from_number(id)),
            (1, id) => Meeting::Series(SeriesId::from_number(id)),
            _ => return None,
        };
        let number = u16::from_be_bytes(number.try_into().ok()?);
        Some(Self { meeting, number, mac: *mac })
    }
}

impl std::fmt::Debug for InvitationToken {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("InvitationToken(redacted)")
    }
}

/// An action by the holder of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinkAction {
    /// For one date, or for all that are not over.
    Respond(super::attendee::Response, Option<BookingId>),
    CheckIn,
    /// Whether an outsider's address gets emails about invitations, from anybody.
    SetEmails(bool),
    /// Checks in to a date that was released, and takes the rest of its time back.
    CheckInLate {
        since: Since<11>,
        booking: BookingId,
        placement: Placement,
        placed_from: u32,
    },
}

/// The key under which an address is remembered without being stored.
pub(crate) fn digest(address: &Email) -> [u8; 32] {
    blake3::derive_key("mesto 2026 digest of an outside address", address.mailbox().as_bytes())
}

/// One date of a meeting, and one person on its list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvitedDate {
    pub booking: Booking,
    pub attendee: Attendee,
}

impl InvitedDate {
    /// Whether it takes place and has not ended.
    pub fn is_to_come(&self, now: Instant) -> bool {
        self.booking.is_active() && self.booking.interval.ends() > now
    }

    /// The time from which the attendee's link can check in.
    pub fn check_in_opens_at(&self) -> Instant {
        let usual = self.booking.interval.starts().minus_ms(EARLY_ENTRY_MS);
        self.booking.check_in.map_or(usual, Interval::starts)
    }
}
