//! A booking as a reader gets it.

use mesto_booking::model::{BookingStatus, User};
use mesto_booking::query::BookingDetails;
use mesto_booking::rules::statements::amounts::BookingCost;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownBooking {
    pub details: BookingDetails,
    /// Its status now.
    pub status: BookingStatus,
    /// `None` where there are no amounts, or the reader may not know it.
    pub cost: Option<BookingCost>,
}

/// A booking with its user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedBooking {
    pub shown: ShownBooking,
    /// The current account of the booking's user.
    pub user: Option<User>,
}
