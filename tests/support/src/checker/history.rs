//! Histories: the requests that clients sent, and the responses that they saw.
//!
//! A history is whole for its desks and users: whatever anybody does to their bookings is in it.
//! Clients name only bookings that they were shown before, by an answer in it.
//!
//! Times are ticks of any clock that all clients of a history share, real or simulated, the finer
//! the better: an answer and a call at the same tick count as concurrent, which weakens the check.
//! A counter that grows with each event is the best of all.

use std::sync::Arc;

/// The name of a user, a desk, a booking or an idempotency key: visible characters but none of `, ;
/// : =`, and no spaces.
pub type Id = Arc<str>;

/// All that clients saw in one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// In any order.
    pub records: Vec<Record>,
}

/// One request of one client. Each try under an idempotency key may be a record of its own, or all
/// of them one record from the first call to the first answer that settled it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// Which client; for people who read the history.
    pub client: u64,
    /// When it asked, in ticks.
    pub call: u64,
    /// `Mesto-Min-Index`, if it sent one.
    pub min_index: Option<u64>,
    pub action: Action,
    /// The response. `None` means that the outcome is unknown: a time-out, a broken connection, a
    /// problem with `outcome: unknown`. The action may take effect at any later time, or never.
    pub answer: Option<Answer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// When it came, in ticks; not before the call.
    pub at: u64,
    /// `Mesto-Index`, if it carried one.
    pub index: Option<u64>,
    pub outcome: Outcome,
}

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A booking of consecutive slots. Slots are named by when they start, in any unit.
    Create {
        user: Id,
        desk: Id,
        /// The slots to book; at least one.
        slots: Vec<u64>,
        key: Option<Id>,
    },
    /// Also a booking that is ended at once: either way, all its slots can be booked again.
    Cancel { user: Id, booking: Id, key: Option<Id> },
    Move {
        user: Id,
        booking: Id,
        desk: Id,
        /// To which slots; at least one.
        slots: Vec<u64>,
        key: Option<Id>,
    },
    /// Which of these desks are free in which of these slots? Slots that had started are left out
    /// by who records.
    Availability {
        /// Whether any state would do (`consistency=local`).
        local: bool,
        /// The desks asked about.
        desks: Vec<Id>,
        /// The slots asked about.
        slots: Vec<u64>,
    },
    /// All active bookings of a user.
    List {
        /// Whether any state would do.
        local: bool,
        user: Id,
    },
    Get {
        /// Whether any state would do.
        local: bool,
        user: Id,
        booking: Id,
    },
}

/// The result that a client received.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The booking that was made, cancelled, moved or asked for, as it is after that.
    Booking(BookingView),
    /// Each desk and slot that is free, of those asked about.
    Free(Vec<(Id, u64)>),
    /// The user's active bookings: all of them, seen at one moment (one page), if `whole`.
    Bookings {
        items: Vec<BookingView>,
        /// Whether there are no others.
        whole: bool,
    },
    Refused(Refusal),
}

/// A booking as somebody saw it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BookingView {
    pub booking: Id,
    pub desk: Id,
    pub slots: Vec<u64>,
    /// Whether it is not cancelled.
    pub active: bool,
    /// How often it was changed, from 1.
    pub version: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// `slot_taken`: of the wanted slots, those that the booking in the way covers, as far as the
    /// answer tells.
    SlotTaken(Vec<u64>),
    /// `user_already_booked`.
    UserBooked,
    BookingCancelled,
    /// `version_mismatch`, and which version it has.
    Version(u64),
    NotFound,
    /// Another decision of the booking rules: nothing happened, and the key, if any, is used up.
    Other,
    /// A promise that this try did nothing and is not remembered (`outcome: not_applied` of a node
    /// in trouble).
    NotApplied,
}

impl Action {
    /// Whether it is a read that any state may answer.
    pub fn is_local(&self) -> bool {
        match self {
            Self::Availability { local, .. }
            | Self::List { local, .. }
            | Self::Get { local, .. } => *local,
            Self::Create { .. } | Self::Cancel { .. } | Self::Move { .. } => false,
        }
    }

    pub fn is_write(&self) -> bool {
        match self {
            Self::Availability { .. } | Self::List { .. } | Self::Get { .. } => false,
            Self::Create { .. } | Self::Cancel { .. } | Self::Move { .. } => true,
        }
    }

    /// Returns the acting user, if the action has one.
    pub fn user(&self) -> Option<&Id> {
        match self {
            Self::Create { user, .. }
            | Self::Cancel { user, .. }
            | Self::Move { user, .. }
            | Self::List { user, .. }
            | Self::Get { user, .. } => Some(user),
            Self::Availability { .. } => None,
        }
    }

    pub fn key(&self) -> Option<&Id> {
        match self {
            Self::Create { key, .. } | Self::Cancel { key, .. } | Self::Move { key, .. } => {
                key.as_ref()
            }
            Self::Availability { .. } | Self::List { .. } | Self::Get { .. } => None,
        }
    }

    pub fn booking(&self) -> Option<&Id> {
        match self {
            Self::Cancel { booking, .. }
            | Self::Move { booking, .. }
            | Self::Get { booking, .. } => Some(booking),
            Self::Create { .. } | Self::Availability { .. } | Self::List { .. } => None,
        }
    }
}

impl Outcome {
    /// The bookings that it shows.
    pub fn views(&self) -> &[BookingView] {
        match self {
            Self::Booking(view) => std::slice::from_ref(view),
            Self::Bookings { items, .. } => items,
            Self::Free(_) | Self::Refused(_) => &[],
        }
    }
}
