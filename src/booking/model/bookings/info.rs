//! The personal text of a booking: its title, guest, answers, and reason for cancellation.
//!
//! It is stored apart from the [`Booking`](super::booking::Booking), so that no stored reply and no
//! ledger record holds it, and deleting one value erases it.

use crate::model::{Answer, CustomerChoice, Language, Person};
use crate::values::{
    Added, AddedFlag, Description, DisplayName, Email, Instant, Notice, Title, TokenHash,
};
use serde::{Deserialize, Serialize};

/// The most guest bookings of one host that have not ended. Staff have no other limit.
pub const MAX_OPEN_GUESTS: u16 = 500;
/// The most outside addresses that one member invites on a UTC day. Before format 9, the most
/// emails.
pub const MAX_GUEST_EMAILS_PER_DAY: u16 = 20;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingInfo {
    pub title: Option<Title>,
    pub guest: Option<StoredGuest>,
    /// Why the booking was cancelled.
    pub reason: Option<Notice>,
    pub answers: Added<8, Vec<Answer>>,
    /// The token by which a person without an account manages their request.
    pub request_token: Added<8, TokenHash>,
    /// The language in which a person without an account has asked for it.
    pub language: Added<9, Language>,
    /// Set by the store if there is one of the texts below. Each is a value of its own.
    pub has_more: AddedFlag<9>,
    /// Why staff have waived it.
    #[serde(skip)]
    pub waiver_reason: Option<Notice>,
    #[serde(skip)]
    pub description: Option<Description>,
    /// The answers that staff have approved, if its user has changed them since.
    #[serde(skip)]
    pub approved_answers: Option<Vec<Answer>>,
    /// The answers that it had when a waiting change last left its approved desk.
    #[serde(skip)]
    pub former_answers: Option<Vec<Answer>>,
}

/// The details of a new booking.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewInfo {
    pub title: Option<Title>,
    /// The booking's user is the guest's host.
    pub guest: Option<Guest>,
    pub answers: Added<8, Vec<Answer>>,
    pub attendees: Added<8, Vec<Person>>,
    pub description: Added<9, Description>,
    /// For a guest without a host. Without it, the customer is found by address or name.
    pub customer: Added<12, CustomerChoice>,
}

/// A visitor without an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guest {
    pub name: DisplayName,
    pub email: Option<Email>,
}

/// A guest, with the state of their emails and of their erasure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredGuest {
    pub person: Guest,
    /// Whether the guest is sent emails about the booking.
    pub emailed: bool,
    /// When the timer that erases the guest is due.
    pub timer_due: Instant,
    /// Set if the host's daily limit kept the email about the last change from being sent.
    pub missed_change: AddedFlag<8>,
    /// For an outside customer: the log index of the email that has the link to their page.
    pub link_index: Added<12, u64>,
    /// Set if staff wrote the title and the description knowing that the guest would read them.
    pub reads_texts: AddedFlag<12>,
}

impl StoredGuest {
    /// Whether the guest was sent an email about the booking as it is now.
    pub fn is_informed(&self) -> bool {
        self.emailed && self.missed_change.is_none()
    }
}
