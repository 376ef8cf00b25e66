//! The intent of a series from before format 10, which stored only a rule and its bookings.
//!
//! It is derived from the bookings whenever it is needed, and stored at the first change under
//! format 10. The most common desk, time and title make a part.

use crate::model::{
    Booking, Frequency, Intent, MAX_GAPS, Part, Recurrence, Series, SeriesDate, Template, Weekdays,
};
use crate::store::{Store, keys, lookups};
use crate::values::{Added, Instant, LocalDate, MINUTE_MS, gate};

pub struct Derived {
    pub intent: Intent,
    /// For each part, the booking whose texts and attendees it has.
    pub models: Vec<Booking>,
}

/// Derives the intent of a series from all its bookings, in order of time.
pub fn derive(store: &dyn Store, series: &Series, bookings: &[Booking], now: Instant) -> Derived {
    let earliest = bookings.iter().map(|booking| booking.local.date).min();
    let first = series.first.or(earliest).unwrap_or(series.rule.until);
    let rule = Recurrence { until: LocalDate::LAST, ..series.rule };

    // The last change from a date on has begun a second part, if it left any date as it was.
    let changed_from = series.changed_from.unwrap_or(Instant::EPOCH);
    let active = bookings.iter().filter(|booking| booking.is_active());
    let (earlier, later): (Vec<&Booking>, Vec<&Booking>) =
        active.partition(|booking| booking.interval.starts() < changed_from);
    let mut groups = vec![earlier, later];
    groups.retain(|group| !group.is_empty());
    if groups.is_empty() {
        groups.push(bookings.iter().collect());
    }

    let mut parts = Vec::new();
    let mut models = Vec::new();
    for (group, number) in groups.iter().zip(0..) {
        let model = most_usual(store, group, now);
        let is_last = usize::from(number) + 1 == groups.len();
        let length = model.charged().length_ms() / MINUTE_MS;
        let template = Template {
            rule: if is_last { rule } else { with_weekdays_of(rule, group) },
            first,
            desk: model.desk,
            start_minute: model.local.minute,
            minutes: u16::try_from(length).unwrap_or(u16::MAX),
            approved_until: None,
            agreed_amount: Added(None),
        };

        let from = if number == 0 { first } else { group[0].local.date.max(first) };
        let is_tentative = model.is_tentative();
        parts.push(Part { number, from, template, former: None, is_tentative });
        models.push(model.clone());
    }

    // Emails of format 9 have the sum of all versions as their sequence.
    let sequence = bookings.iter().fold(0, |sum: u32, date| sum.saturating_add(date.version));
    let empty = Intent::new(parts[0].template, series.rule.until);
    let mut intent = Intent { sequence, parts, ..empty };
    assign_dates(&mut intent, bookings, series.first.is_some());

    let missing = intent.dates_from(first).filter(|date| !intent.is_decided(*date));
    // Every later format must derive the same intent.
    let max_gaps = MAX_GAPS.at(gate::STORES_SERIES_INTENT.format());
    for date in missing.take(max_gaps).collect::<Vec<_>>() {
        intent.set_gap(date, None);
    }
    Derived { intent, models }
}

/// The last of the bookings with the most common desk, time, title and attendees. Those that are
/// over count only if all are.
fn most_usual<'a>(store: &dyn Store, bookings: &[&'a Booking], now: Instant) -> &'a Booking {
    let upcoming = bookings.iter().position(|booking| booking.interval.ends() > now);
    let candidates = &bookings[upcoming.unwrap_or(0)..];

    let traits = |booking: &&Booking| {
        let title = keys::booking_info::get(store, booking).title;
        let invited = lookups::invited(store, booking);
        let numbers = Vec::from_iter(invited.iter().map(|attendee| attendee.number));
        (booking.desk, booking.local.minute, booking.interval.length_ms(), title, numbers)
    };
    let all = Vec::from_iter(candidates.iter().map(traits));
    let count_alike =
        |position: &usize| all.iter().filter(|other| **other == all[*position]).count();
    candidates[(0..all.len()).max_by_key(count_alike).expect("a series has bookings")]
}

/// The rule with the weekdays that these bookings are on, since only the newest are stored.
fn with_weekdays_of(rule: Recurrence, bookings: &[&Booking]) -> Recurrence {
    let weekdays = Weekdays::new(bookings.iter().map(|booking| booking.local.date.weekday()));
    match (rule.frequency, weekdays) {
        (Frequency::Daily | Frequency::Weekly, Ok(weekdays)) => Recurrence { weekdays, ..rule },
        _ => rule,
    }
}

/// Gives each booking its date of a rule: its own, or else the nearest that no other has.
fn assign_dates(intent: &mut Intent, bookings: &[Booking], is_recurring: bool) {
    let mut free = Vec::from_iter(intent.dates_from(intent.parts[0].from));

    // An active booking has the first claim to its date.
    let mut in_order = Vec::from_iter(bookings);
    in_order.sort_by_key(|booking| !booking.is_active());
    let mut assigned = Vec::new();
    for booking in in_order {
        let own = free.iter().position(|date| *date == booking.local.date);
        assigned.push((booking, own.map(|position| free.remove(position))));
    }

    for (booking, own) in assigned {
        let day = booking.local.date.days_since_epoch();
        let distance = |position: &usize| free[*position].days_since_epoch().abs_diff(day);
        let date = match (0..free.len()).min_by_key(distance) {
            Some(nearest) if own.is_none() && booking.is_active() => Some(free.remove(nearest)),
            _ => own,
        };

        intent.dates.push(SeriesDate {
            booking: booking.id,
            date: date.unwrap_or(booking.local.date),
            part: date.map(|date| intent.part_on(date).number),
            has_own_event: !is_recurring,
        });
    }
}
