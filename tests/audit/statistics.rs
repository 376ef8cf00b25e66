//! Audits the statistics against a recount of the bookings.

use std::collections::BTreeMap;

use mesto_booking::model::{Booking, Counts};
use mesto_booking::values::{DeskId, SpaceId};

/// Space, month, desk: what a record is about.
pub(crate) type Place = (SpaceId, u32, DeskId);

/// Checks the stored statistics against a recount from the bookings.
pub(crate) fn check<'a>(
    stored: &BTreeMap<Place, Counts>,
    bookings: impl Iterator<Item = &'a Booking>,
) -> Result<(), String> {
    let mut recount: BTreeMap<Place, [u64; 4]> = BTreeMap::new();
    for booking in bookings {
        let date = booking.local.date;
        let month = u32::from(date.year() - 1970) * 12 + u32::from(date.month()) - 1;
        if booking.is_void.is_some() {
            continue;
        }
        let row = recount.entry((booking.space, month, booking.desk)).or_default();
        if booking.cancelled_at.is_some() {
            row[1] += 1;
            continue;
        }
        let ends = booking.interval.ends();
        let ends = booking.released_at.map_or(ends, |at| at.min(ends));
        row[0] += 1;
        row[2] += u64::from(booking.released_at.is_some());
        row[3] += (ends.as_ms() - booking.interval.starts().as_ms()) / 60_000;
    }
    let said = |counts: &Counts| {
        let parts = [
            counts.bookings.into(),
            counts.cancelled.into(),
            counts.no_shows.into(),
            counts.minutes,
        ];
        let whole = counts.by_weekday.iter().sum::<u64>() == counts.minutes
            && counts.by_hour.iter().sum::<u64>() == counts.minutes
            && counts.leads.iter().sum::<u32>() == counts.bookings;
        whole.then_some(parts)
    };
    for (place, counts) in stored {
        if said(counts).as_ref() != recount.get(place) {
            return Err(format!(
                "the statistics of {place:?} are {counts:?}, the bookings say {:?}",
                recount.get(place)
            ));
        }
    }
    match recount.keys().find(|place| !stored.contains_key(place)) {
        None => Ok(()),
        Some(place) => Err(format!("there are bookings but no statistics of {place:?}")),
    }
}
