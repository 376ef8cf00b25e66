//! Audits group bookings and series: each is stored whole, by one log entry, or not at all.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Booking, Group, MAX_SERIES_BOOKINGS, Series};
use mesto_booking::values::{BookingId, GroupId, Instant, SeriesId};

#[derive(Default)]
pub(crate) struct GroupsAndSeries {
    pub(crate) groups: BTreeMap<GroupId, Group>,
    pub(crate) series: BTreeMap<SeriesId, Series>,
}

impl GroupsAndSeries {
    /// Each has as many bookings as it says, which follow it, made at its moment and no other; and
    /// no booking says that it belongs to one that is not there.
    pub(crate) fn check(
        &self,
        bookings: &BTreeMap<BookingId, Booking>,
        now: Instant,
    ) -> Result<(), String> {
        let mut told: BTreeMap<String, Vec<&Booking>> = BTreeMap::new();
        for booking in bookings.values() {
            let name = match (booking.group, booking.series) {
                (None, None) => continue,
                (Some(group), None) => group.to_string(),
                (None, Some(series)) => series.to_string(),
                (Some(_), Some(_)) => return Err(format!("{} is of both kinds", booking.id)),
            };
            told.entry(name).or_default().push(booking);
        }
        let groups = self.groups.values().map(|group| {
            let number = group.id.number();
            (group.id.to_string(), number, group.size, group.created_at, Vec::new())
        });
        for series in self.series.values().filter(|series| series.intent.is_some()) {
            check_intent(series, &told.remove(&series.id.to_string()).unwrap_or_default(), now)?;
        }
        let series = self.series.values().filter(|series| series.intent.is_none()).map(|series| {
            let number = series.id.number();
            (
                series.id.to_string(),
                number,
                series.size,
                series.created_at,
                series.added.cloned().unwrap_or_default(),
            )
        });
        for (name, number, size, created_at, added) in groups.chain(series) {
            let parts = told.remove(&name).unwrap_or_default();
            let ids: Vec<u64> = parts.iter().map(|booking| booking.id.number()).collect();
            let due: Vec<u64> = (1..=u64::from(size))
                .map(|part| number + part)
                .chain(added.iter().map(|it| it.number()))
                .collect();
            if ids != due {
                return Err(format!("of {name} there are {} of {size} bookings", ids.len()));
            }
            if parts.iter().take(size.into()).any(|booking| booking.created_at != created_at) {
                return Err(format!("{name} was not made at one moment"));
            }
        }
        match told.keys().next() {
            Some(name) => Err(format!("there are bookings of {name}, which is not there")),
            None => Ok(()),
        }
    }
}

/// A series lists exactly its bookings, has made no date twice, and is looked at again while it has
/// undecided dates.
fn check_intent(series: &Series, bookings: &[&Booking], now: Instant) -> Result<(), String> {
    let name = series.id;
    let intent = series.intent.as_ref().ok_or("it has no intent")?;

    // Only a full series forgets dates, and only those that are over.
    let listed: BTreeSet<BookingId> = series.bookings().collect();
    let is_full = listed.len() >= MAX_SERIES_BOOKINGS - 1;
    let is_forgotten = |booking: &Booking| {
        is_full && !listed.contains(&booking.id) && booking.interval.ends() <= now
    };
    let due = bookings.iter().filter(|booking| !is_forgotten(booking));
    if !listed.iter().eq(due.map(|booking| &booking.id)) {
        let counts = (listed.len(), bookings.len());
        return Err(format!("{name} lists other bookings than name it: {counts:?}"));
    }

    let on_rule = intent.dates.iter().filter(|date| date.part.is_some());
    if BTreeSet::from_iter(on_rule.clone().map(|date| date.date)).len() != on_rule.count() {
        return Err(format!("{name} has made a date twice"));
    }

    // An interrupted series has told its people, and goes on once its obstacle is gone.
    let is_interrupted = intent.interruption.is_some() && intent.next_roll.is_none();
    if intent.has_undecided_days() != intent.next_roll.is_some() && !is_interrupted {
        return Err(format!("{name} has undecided dates or a next roll, but not both"));
    }
    Ok(())
}
