//! The dates of a series after a change of its weekdays or its end.
//!
//! A date that goes moves to a new weekday of its week if there is one, so it keeps its id and its approval. The dates that were
//! cancelled or left out before do not come back.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::{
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
    series_change::SeriesEdit,
};
use crate::Failure;

pub(super) struct DatePlan {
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
    /// `None` if the edit leaves the dates alone. `is_reached` says whether a booking on a date would be upcoming and in its range.
    pub(super) fn plan(
        &self,
        edit: &SeriesEdit,
        is_reached: impl Fn(LocalDate) -> bool,
    ) -> Result<Option<DatePlan>, Failure> {
        if edit.weekdays.is_none() && edit.until.is_none() {
            return Ok(None);
        }
        let old = self.series.rule;
        let earliest = self.all.iter().map(|it| it.local.date).min();
        let first = self.series.first.0.or(earliest).unwrap_or(old.until);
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
        if rule.until < first
            || first
                .plus_days(MAX_SPAN_DAYS)
                .is_some_and(|it| rule.until > it)
        {
            return refuse(
                "/until",
                format!("a series ends within {MAX_SPAN_DAYS} days after it begins"),
            );
        }
        let mut before = BTreeSet::from_iter(Pattern::from(old).dates(first));
        before.retain(|it| *it <= old.until);
        let goes = |it: &&Booking| {
            edit.until.is_some_and(|last| it.local.date > last)
                || edit
                    .weekdays
                    .is_some_and(|days| !days.contains(it.local.date.weekday()))
        };
        let mut going = Vec::from_iter(self.reached.iter().filter(goes));
        let week = |date: LocalDate| {
            (date.days_since_epoch() + 10 - u32::from(old.week_start.0.unwrap_or(0))) / 7
        };
        let (mut moved, mut added) = (BTreeMap::new(), Vec::new());
        let is_booked = |date| {
            self.all
                .iter()
                .any(|it| it.is_active() && it.local.date == date)
        };
        for date in Pattern::from(rule)
            .dates(first)
            .into_iter()
            .filter(|it| is_reached(*it) && !is_booked(*it))
        {
            // The last week's date may move beyond an end that the edit does not name.
            let may_move = edit.weekdays.is_some() && (date <= rule.until || edit.until.is_none());
            if let Some(at) = going
                .iter()
                .position(|it| may_move && week(it.local.date) == week(date))
            {
                moved.insert(going.remove(at).id, date);
            } else if date <= rule.until && !before.contains(&date) {
                added.push(date);
            }
        }
        // One booking must stay, as the template of the added ones.
        if going.len() == self.reached.len() && !going.is_empty() && !added.is_empty() {
            moved.insert(going.remove(0).id, added.remove(0));
        }
        if self.reached.len() - going.len() + added.len() > MAX_OCCURRENCES {
            return refuse(
                "/until",
                format!("a series has at most {MAX_OCCURRENCES} upcoming bookings"),
            );
        }
        if edit.weekdays.is_some() && going.len() == self.reached.len() && added.is_empty() {
            return refuse(
                "/weekdays",
                "there is no such date until the end".to_owned(),
            );
        }
        rule.until = moved.values().fold(rule.until, |last, it| last.max(*it));
        Ok(Some(DatePlan {
            rule,
            dropped: going.iter().map(|it| it.id).collect(),
            moved,
            added,
        }))
    }
}
