//! The dates of a series after a change of its weekdays or its end.
//!
//! A date that goes moves to a new weekday of its week if there is one, so it keeps its id and its approval. The dates that were
//! cancelled or left out before do not come back, not on another weekday either, and those that were moved singly stay.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::{
    Instant,
    bookings::{
        booking::Booking,
        group_and_series::{MAX_OCCURRENCES, Series},
        recurrence::{Frequency, Recurrence},
    },
    ids::BookingId,
    spaces::calendar::LocalDate,
};

use super::{
    recurrence::{MAX_SPAN_DAYS, Pattern},
    series::too_many_dates,
    series_change::SeriesEdit,
};
use crate::Failure;

pub(super) struct DatePlan {
    pub(super) first: LocalDate,
    pub(super) rule: Recurrence,
    pub(super) dropped: Vec<BookingId>,
    pub(super) moved: BTreeMap<BookingId, LocalDate>,
    pub(super) added: Vec<LocalDate>,
}

/// A series with all its bookings, and those that a change reaches.
pub(super) struct Present<'a> {
    pub(super) series: &'a Series,
    pub(super) all: &'a [Booking],
    pub(super) reached: &'a [Booking],
}

impl Present<'_> {
    /// `None` if the edit leaves the dates alone. `start_on` gives the start of a booking on a date, if that is still to come.
    pub(super) fn plan(
        &self,
        edit: &SeriesEdit,
        from: Instant,
        start_on: impl Fn(LocalDate) -> Option<Instant>,
    ) -> Result<Option<DatePlan>, Failure> {
        if edit.weekdays.is_none() && edit.until.is_none() {
            return Ok(None);
        }
        let old = self.series.rule;
        let earliest = self.all.iter().map(|it| it.local.date).min();
        let first = self.series.first.or(earliest).unwrap_or(old.until);
        let mut rule = Recurrence {
            weekdays: edit.weekdays.unwrap_or(old.weekdays),
            until: edit.until.unwrap_or(old.until),
            ..old
        };
        let refuse = |pointer, why: String| Err(Failure::field(pointer, "out_of_range", why));
        if rule.weekdays != old.weekdays && matches!(old.frequency, Frequency::Monthly(..)) {
            return Err(Failure::field(
                "/weekdays",
                "mismatch",
                "a monthly series keeps its day of the month",
            ));
        }
        if rule.until < first || first.plus_days(MAX_SPAN_DAYS).is_some_and(|it| rule.until > it) {
            return refuse(
                "/until",
                format!("a series ends within {MAX_SPAN_DAYS} days after it begins"),
            );
        }
        let mut before = BTreeSet::from_iter(Pattern::from(old).dates(first));
        before.retain(|it| *it <= old.until);
        let is_dropped = |date: LocalDate| {
            old.weekdays.contains(date.weekday()) && !rule.weekdays.contains(date.weekday())
        };
        let goes = |it: &&Booking| {
            edit.until.is_some_and(|last| it.local.date > last) || is_dropped(it.local.date)
        };
        let mut going = Vec::from_iter(self.reached.iter().filter(goes));
        let days =
            |date: LocalDate| date.days_since_epoch() + 10 - u32::from(old.week_start.unwrap_or(0));
        let week = |date| days(date) / 7;
        let booked = BTreeSet::from_iter(
            self.all.iter().filter(|it| it.is_active()).map(|it| it.local.date),
        );
        let is_reached = |date| start_on(date) >= Some(from);
        let mut missing = Vec::from_iter(
            before.iter().copied().filter(|it| is_reached(*it) && !booked.contains(it)),
        );
        let weeks_off = BTreeSet::from_iter(
            missing
                .iter()
                .map(|it| week(*it))
                .filter(|off| booked.iter().all(|it| week(*it) != *off)),
        );
        missing.retain(|it| is_dropped(*it));
        // The first date may move to an earlier day of its week.
        let begins = match old.frequency {
            Frequency::Weekly if edit.weekdays.is_some() => {
                LocalDate::from_days(first.days_since_epoch() - days(first) % 7).unwrap_or(first)
            }
            _ => first,
        };
        let (mut moved, mut added) = (BTreeMap::new(), Vec::new());
        for date in Pattern::from(rule).dates(begins) {
            if start_on(date).is_none() || booked.contains(&date) || before.contains(&date) {
                continue;
            }
            // The last week's date may move beyond an end that the edit does not name.
            let may_move = edit.weekdays.is_some() && (date <= rule.until || edit.until.is_none());
            let is_wanted = (first..=rule.until).contains(&date)
                && is_reached(date)
                && (date > old.until || !weeks_off.contains(&week(date)));
            if let Some(at) =
                going.iter().position(|it| may_move && week(it.local.date) == week(date))
            {
                moved.insert(going.remove(at).id, date);
            } else if let Some(at) = missing.iter().position(|it| week(*it) == week(date)) {
                missing.remove(at);
            } else if is_wanted {
                added.push(date);
            }
        }
        // One booking must stay, as the template of the added ones.
        if going.len() == self.reached.len() && !going.is_empty() && !added.is_empty() {
            moved.insert(going.remove(0).id, added.remove(0));
        }
        if self.reached.len() - going.len() + added.len() > MAX_OCCURRENCES {
            return Err(too_many_dates("/until", MAX_OCCURRENCES));
        }
        if edit.weekdays.is_some() && going.len() == self.reached.len() && added.is_empty() {
            return refuse("/weekdays", "there is no such date until the end".to_owned());
        }
        rule.until = moved.values().fold(rule.until, |last, it| last.max(*it));
        Ok(Some(DatePlan {
            first: moved.values().fold(first, |first, it| first.min(*it)),
            rule,
            dropped: going.iter().map(|it| it.id).collect(),
            moved,
            added,
        }))
    }
}
