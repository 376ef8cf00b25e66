//! Queries about the intent of a series: its details, and which series is due to roll on.

use crate::model::{PartText, Series, SeriesAttendee};
use crate::store::keys::series_details;
use crate::store::{Store, keys};
use crate::values::{Instant, LocalDate, SeriesId};

/// A series without its bookings.
pub fn series_record(store: &dyn Store, id: SeriesId) -> Option<Series> {
    keys::SERIES.get(store, id)
}

/// The series whose next dates have entered the booking window, or whose spaces have new schedules.
pub fn due_rolls(store: &dyn Store, now: Instant) -> impl Iterator<Item = SeriesId> {
    keys::SPACE.all(store).into_iter().flat_map(move |space| {
        let mut after = None;
        std::iter::from_fn(move || {
            let (series, roll) = keys::NEXT_ROLL.list_of(store, space.id, after, 1).pop()?;
            after = Some((u64::from(roll.revision), (roll.at, series)));
            (roll.revision != space.schedule_revision || roll.at <= now).then_some(series)
        })
    })
}

/// The series with refused dates that follows this key. A key begins with the last day on which a
/// date can return.
pub fn next_to_retry(
    store: &dyn Store,
    after: (LocalDate, SeriesId),
) -> Option<(LocalDate, SeriesId)> {
    keys::SERIES_TO_RETRY.list(store, Some(after), 1).pop()
}

/// The texts of a part. The result must be shown only to the series' user and to staff.
pub fn series_text(store: &dyn Store, series: SeriesId, part: u16) -> PartText {
    series_details::text(store, series, part)
}

/// The attendees of a series, removed ones too. The result must not be shown to anybody.
pub fn series_attendees(store: &dyn Store, series: SeriesId) -> Vec<SeriesAttendee> {
    series_details::attendees(store, series)
}
