//! The record of a series: recurring bookings of one desk, and who may cancel them together.
//!
//! From format 10, a series has an [intent](super), which lists its bookings. Before, they are the
//! [batch](crate::model::bookings::batch) that it was made with.

use super::recurrence::Recurrence;
use super::{Intent, IntentChange, NewIntent};
use crate::model::bookings::batch::ids_after;
use crate::model::{Answer, Booking, MoveTo, NewSeriesGuest, Person, Placement};
use crate::values::{
    Added, AddedChange, BookingId, Change, Description, DeskId, Instant, LocalDate, SeriesId,
    SpaceId, Title, UserId, gate,
};
use serde::{Deserialize, Serialize};

/// The most dates that a series is made with: a year of two weekdays.
pub const MAX_OCCURRENCES: usize = 106;
/// How many bookings a series lists before it forgets past ones, and the most that one change
/// reaches.
pub const MAX_SERIES_BOOKINGS: usize = 2 * MAX_OCCURRENCES;

/// Before format 9 a stored reply is one value, which holds 40 bookings.
pub const fn max_occurrences(format: u32) -> usize {
    if gate::HAS_LONG_SERIES.is_enabled(format) { MAX_OCCURRENCES } else { 40 }
}

/// Bookings of one desk that repeat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Series {
    pub id: SeriesId,
    /// The space of the series' desk.
    pub space: SpaceId,
    /// The desk that it was made for.
    pub desk: DeskId,
    pub user: UserId,
    pub rule: Recurrence,
    pub created_at: Instant,
    /// How many bookings it was made with.
    pub size: u16,
    /// The date from which its rule counts. A series from before format 9 has none.
    pub first: Added<9, LocalDate>,
    /// The bookings that changes have added. An intent replaces this and the next two.
    pub added: Added<9, Vec<BookingId>>,
    /// The latest time from which it was changed. Added dates continue the bookings from then on.
    pub changed_from: Added<9, Instant>,
    /// The weekdays before their last change, which return if staff do not approve it.
    pub former_weekdays: Added<9, super::recurrence::Weekdays>,
    pub intent: Added<10, Box<Intent>>,
    /// The log index of each handover, with the user until then. Emails that wait depend on it.
    pub handovers: Added<13, Vec<(u64, UserId)>>,
}

/// Makes a new series one recurring event, and gives each date these details.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeriesDetails {
    /// See [`Series::first`].
    pub first: LocalDate,
    pub title: Option<Title>,
    pub description: Option<Description>,
    pub attendees: Vec<Person>,
    pub intent: Added<10, Box<NewIntent>>,
    /// Set if it is for an outside customer. The series then has no user.
    pub guest: Added<12, Box<NewSeriesGuest>>,
}

/// New weekdays, or a new end, of a series without an intent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewDates {
    /// See [`Series::first`].
    pub first: LocalDate,
    pub rule: Recurrence,
    /// The bookings that the change cancels instead of changing them.
    pub dropped: Vec<BookingId>,
    /// The booking whose desk and details the added ones get, once it is changed.
    pub template: BookingId,
    pub added: Vec<Placement>,
}

/// A change of a series' bookings that start at `from` or later: of all of them, or of none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeriesChange {
    pub series: SeriesId,
    pub from: Instant,
    /// The destination of each booking that it [reaches](Self::reaches), in order. Refused as stale
    /// if those are others by now.
    pub moves: Vec<(BookingId, MoveTo)>,
    pub title: Change<Title>,
    /// All answers from now on, of each booking in `moves`, or one list for all.
    pub answers: Added<9, Vec<Vec<Answer>>>,
    pub description: AddedChange<9, Description>,
    /// The whole list from now on.
    pub attendees: Added<9, Vec<Person>>,
    pub dates: Added<9, NewDates>,
    /// The list that was edited into `attendees`. With it, each date gets only the difference.
    pub former_attendees: Added<9, Vec<Person>>,
    /// It takes the place of `dates`.
    pub intent: Added<10, Box<IntentChange>>,
    /// Set if some dates keep a text of their own.
    pub own_texts: Added<11, OwnTexts>,
}

/// The bookings to which a change does not give its new title, or its new description.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnTexts {
    pub titles: Vec<BookingId>,
    pub descriptions: Vec<BookingId>,
}

impl SeriesChange {
    /// The bookings that it cancels instead of changing them.
    pub fn dropped(&self) -> &[BookingId] {
        match (self.intent.as_ref(), self.dates.as_ref()) {
            (Some(change), _) => &change.dropped,
            (None, Some(dates)) => &dates.dropped,
            (None, None) => &[],
        }
    }

    /// The placements of the dates that it adds.
    pub fn added(&self) -> impl Iterator<Item = Placement> {
        let of_intent = self.intent.iter().flat_map(|change| &change.added);
        let of_dates = self.dates.iter().flat_map(|dates| &dates.added);
        of_intent.map(|new| new.placement).chain(of_dates.copied())
    }

    /// Whether a change from this time on applies to a booking of the series.
    pub fn reaches(booking: &Booking, from: Instant, now: Instant) -> bool {
        let starts = booking.interval.starts();
        booking.is_active() && starts > now && starts >= from
    }
}

impl Series {
    /// A series at a space's desk, without bookings.
    pub fn new(
        id: SeriesId,
        (space, desk): (SpaceId, DeskId),
        user: UserId,
        rule: Recurrence,
        created_at: Instant,
    ) -> Self {
        Series {
            id,
            space,
            desk,
            user,
            rule,
            created_at,
            size: 0,
            first: Added(None),
            added: Added(None),
            changed_from: Added(None),
            former_weekdays: Added(None),
            intent: Added(None),
            handovers: Added(None),
        }
    }

    /// Whether the booking window has still to reach some of its dates.
    pub fn goes_on(&self) -> bool {
        self.intent.as_ref().is_some_and(|intent| intent.has_undecided_days())
    }

    /// Sorts its bookings as they were made, or by start once a change has added some.
    pub(crate) fn sort(&self, bookings: &mut [Booking]) {
        let has_added = || {
            bookings.iter().any(|booking| booking.created_at != self.created_at)
                || bookings.len() != usize::from(self.size)
        };
        if self.added.is_some() || (self.intent.is_some() && has_added()) {
            bookings.sort_by_key(|booking| (booking.interval.starts(), booking.id));
        } else if self.intent.is_some() {
            // A date that was moved before the series had an intent is listed there by its new day.
            bookings.sort_by_key(|booking| booking.id);
        }
    }

    /// Its bookings, in the order of its rule's dates. Without an intent, added ones come last.
    pub fn bookings(&self) -> impl Iterator<Item = BookingId> + use<> {
        let ids: Vec<BookingId> = match self.intent.as_ref() {
            Some(intent) => intent.dates.iter().map(|date| date.booking).collect(),
            None => {
                let added = self.added.iter().flatten().copied();
                ids_after(self.id.number(), self.size).chain(added).collect()
            }
        };
        ids.into_iter()
    }
}
