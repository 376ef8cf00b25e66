//! The warnings and questions of a form before its write. A [`Failure`](super::Failure) carries it.

use super::shown_booking::ListedBooking;
use crate::shared::FieldError;
use mesto_booking::model::{Question, Unavailable};
use mesto_booking::values::BookingId;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The answers of a request by key: JSON values from the API, and texts from a form.
pub type GivenAnswers = BTreeMap<String, Value>;

/// The questions that a form must ask again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenQuestions {
    pub questions: Vec<Question>,
    /// The answers so far.
    pub given: GivenAnswers,
    pub errors: Vec<FieldError>,
}

/// The bookings that an edit would affect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AffectedBookings {
    /// The first ones, each with why it could not be used; `None` if its desk would be renamed.
    pub bookings: Vec<(ListedBooking, Option<Unavailable>)>,
    pub has_more: bool,
    /// All that the edit can cancel as it is saved. Only a holiday can.
    pub cancellable: BTreeSet<BookingId>,
    /// The limits that the edit's slot length cannot keep.
    pub lengths: Vec<ChangedLength>,
}

/// The shortest or the longest booking of a space, zone or room, before and after an edit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangedLength {
    pub place: String,
    pub is_longest: bool,
    pub old_minutes: u16,
    pub minutes: u16,
}
