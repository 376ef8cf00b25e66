//! Rolling series that want one desk at one time.
//!
//! An undecided date holds no desk, so the booking rules cannot tell them apart. The series that
//! has wanted the place first gets it.

use crate::model::{Intent, Placement, Series, Template};
use crate::rules::bookings::judge::MAX_DAYS_TOUCHED;
use crate::store::{Store, keys};
use crate::values::ids::index_of;
use crate::values::{DAY_MINUTES, DeskId, LocalDate, MINUTE_MS};

/// For how many days after its booked dates a series is compared with the others.
pub(crate) const COMPARED_DAYS: u32 = 366;
/// The most rolling series of one desk, since each is compared with all others. Formats before 13
/// take more, and compare only the newest.
pub(crate) const MAX_RIVALS: usize = 200;

/// Whether the rules of a series give it the desk of `place` on a date, for some of that time.
pub(crate) fn wants(intent: &Intent, date: LocalDate, place: &Template) -> bool {
    let own = &intent.part_on(date).template;
    own.desk == place.desk
        && own.start_minute < place.start_minute.saturating_add(place.minutes)
        && place.start_minute < own.start_minute.saturating_add(own.minutes)
        && date <= intent.until
        && own.falls_on(date)
}

/// Whether another series has wanted the place of a date for longer, and is still to book it.
pub(crate) fn has_earlier_claim(
    store: &dyn Store,
    series: &Series,
    intent: &Intent,
    date: LocalDate,
) -> bool {
    let place = &intent.part_on(date).template;
    let own = claim(series, intent);
    let mut rivals = rivals(store, series, place.desk).into_iter();
    rivals.any(|(claim, other)| claim < own && will_book(&other, date, place))
}

/// The first undecided date that a change gives a place which another series is still to book.
pub fn first_contested(
    store: &dyn Store,
    series: &Series,
    old: &Intent,
    new: &Intent,
) -> Option<LocalDate> {
    let mut desks: Vec<_> = new.parts.iter().map(|part| part.template.desk).collect();
    desks.sort_unstable();
    desks.dedup();
    let others: Vec<_> = desks.iter().flat_map(|desk| rivals(store, series, *desk)).collect();
    if others.is_empty() {
        return None;
    }

    let last = new.booked_until.plus_days(2 * COMPARED_DAYS).unwrap_or(LocalDate::LAST);
    new.undecided_dates().take_while(|date| *date <= last).find(|date| {
        let place = &new.part_on(*date).template;
        !had_place(old, *date, place)
            && others.iter().any(|(_, other)| will_book(other, *date, place))
    })
}

/// The rolling series that would have to skip a date, if a single booking took this place.
pub fn displaced_by(store: &dyn Store, desk: DeskId, placement: &Placement) -> Vec<Series> {
    // Local minutes since the epoch make times on different dates comparable.
    let minute_of = |date: LocalDate, minute: u16| {
        u64::from(date.days_since_epoch()) * u64::from(DAY_MINUTES) + u64::from(minute)
    };
    let local = placement.local;
    let starts = minute_of(local.date, local.minute);
    let ends = starts + placement.interval.length_ms() / MINUTE_MS;

    let is_displaced = |intent: &Intent, date: LocalDate| {
        let place = &intent.part_on(date).template;
        let own_start = minute_of(date, place.start_minute);
        let overlaps = own_start < ends && starts < own_start + u64::from(place.minutes);
        place.desk == desk && overlaps && will_book(intent, date, place)
    };
    // A date of the day before may last into this one.
    let days = local.days(placement.interval).take(MAX_DAYS_TOUCHED).map(|(date, _)| date);
    let dates: Vec<_> = local.date.previous().into_iter().chain(days).collect();

    let ids = keys::ROLLING_AT_DESK.newest_of(store, desk, None, MAX_RIVALS);
    let mut all: Vec<_> = ids.into_iter().filter_map(|id| keys::SERIES.get(store, id)).collect();
    all.retain(|series| {
        let intent = series.intent.as_deref();
        intent.is_some_and(|intent| dates.iter().any(|date| is_displaced(intent, *date)))
    });
    all
}

/// Whether a series has wanted all of a place on a date.
pub(crate) fn had_place(old: &Intent, date: LocalDate, place: &Template) -> bool {
    date <= old.until && old.part_on(date).template.covers(place)
}

fn will_book(intent: &Intent, date: LocalDate, place: &Template) -> bool {
    date > intent.booked_until
        && wants(intent, date, place)
        && intent.is_waiting.is_none()
        && !intent.is_interrupted_on(date)
        && !intent.is_decided(date)
}

/// The log index since which a series has wanted its places.
fn claim(series: &Series, intent: &Intent) -> u64 {
    intent.claimed_index.unwrap_or(index_of(series.id.number()))
}

/// The other rolling series at a desk, with their claims.
fn rivals(store: &dyn Store, series: &Series, desk: DeskId) -> Vec<(u64, Box<Intent>)> {
    let ids = keys::ROLLING_AT_DESK.newest_of(store, desk, None, MAX_RIVALS);

    let mut all = Vec::new();
    for id in ids.into_iter().filter(|id| *id != series.id) {
        let mut other = keys::SERIES.get(store, id).expect("an index names series that exist");
        if let Some(intent) = other.intent.take() {
            all.push((claim(&other, &intent), intent));
        }
    }
    all
}
