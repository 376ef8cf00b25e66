//! What the end of a membership affects, for its preview and for the command itself.

use crate::model::{
    Booking, CutOff, Desk, LastChange, MembershipDates, Pass, Period, Series, User,
};
use crate::rules::memberships::month;
use crate::store::{Store, View, keys};
use crate::values::{Limit, LocalDate, Month, UserId};
use std::collections::{BTreeMap, BTreeSet};

/// Earlier formats find no more of a member's bookings than this, and so cancel no more.
const MAX_FOUND: Limit = Limit::removed(500);

/// The bookings of a member and of their guests that reach a date or a later one, and have not
/// started; in order of start.
pub fn bookings_from(view: View<'_>, user: UserId, date: LocalDate) -> Vec<Booking> {
    let mut found = BTreeMap::new();
    for month in month::booked_months(view, user, Month::of(date)) {
        for counted in month::bookings(view.store, user, month, view.format) {
            let reaches_date = counted.days_in(month).any(|(own, _)| own >= date);
            if reaches_date && counted.interval.starts() > view.now {
                found.insert((counted.interval.starts(), counted.id), counted.id);
            }
        }
    }

    let mut seen = BTreeSet::new();
    let ids = found.into_values().filter(|id| seen.insert(*id));
    let bookings = ids.filter_map(|id| keys::BOOKING.get(view.store, id));
    bookings.filter(Booking::is_active).take(MAX_FOUND.at(view.format)).collect()
}

/// A member's series that have one of these bookings, or would roll on to a date.
pub fn series_from(
    view: View<'_>,
    user: UserId,
    date: LocalDate,
    bookings: &[Booking],
) -> Vec<Series> {
    let booked = BTreeSet::from_iter(bookings.iter().filter_map(|booking| booking.series));
    let mut ids = booked.clone();
    ids.extend(keys::SERIES_OF_USER.all_of(view.store, user));

    let reaches_date = |series: &Series| {
        let intent = series.intent.as_deref();
        booked.contains(&series.id)
            || intent.is_some_and(|intent| intent.has_undecided_days() && intent.until >= date)
    };
    ids.into_iter().filter_map(|id| keys::SERIES.get(view.store, id)).filter(reaches_date).collect()
}

/// A member's series, as long as they have an intent.
pub fn series_of(store: &dyn Store, user: UserId) -> Vec<Series> {
    let ids = keys::SERIES_OF_USER.all_of(store, user);
    ids.into_iter().filter_map(|id| keys::SERIES.get(store, id)).collect()
}

/// The desks that are assigned to a member on a date or later, with those dates.
pub fn assignments_from(store: &dyn Store, user: UserId, date: LocalDate) -> Vec<(Desk, Period)> {
    let records = keys::ASSIGNED_DESK.all_of(store, user).into_iter();
    let with_period = records.map(|record| (record.desk, record.period.dates()));
    with_period
        .filter(|(_, period)| !period.ends_before(date))
        .filter_map(|(desk, period)| Some((keys::DESK.get(store, desk)?, period)))
        .collect()
}

/// The member's passes whose first day is a date or a later one.
pub fn passes_from(store: &dyn Store, user: UserId, date: LocalDate) -> Vec<Pass> {
    let mut passes = keys::PASS.all_of(store, user);
    passes.retain(|pass| pass.covers_from.is_some_and(|first| first >= date));
    passes
}

/// The member's last dated change, while it can be undone.
pub fn last_change(store: &dyn Store, user: UserId) -> Option<LastChange> {
    keys::LAST_MEMBERSHIP_CHANGE.get(store, user)
}

/// The log indexes of the endings that the entry at `index` has undone.
pub fn undone_endings(store: &dyn Store, user: UserId, index: u64) -> Vec<u64> {
    let undone = keys::UNDONE_ENDINGS.get(store, user).filter(|(undo, _)| *undo == index);
    undone.map_or_default(|(_, endings)| endings)
}

/// The terms that the end in these `dates` of a member has cut off.
pub(crate) fn cut_off(store: &dyn Store, user: UserId, dates: &MembershipDates) -> Option<CutOff> {
    let end = dates.final_end()?.date;
    keys::CUT_OFF.get(store, user).filter(|cut_off| cut_off.end == end)
}

/// For a member who ends with their team: the last day for which they had given notice before.
pub fn own_last_day(store: &dyn Store, user: &User) -> Option<LocalDate> {
    cut_off(store, user.id, user.dates.as_deref()?)?.own_last_day
}

/// The last day that is entered for a member's last plan, or for their membership.
pub fn entered_last_day(user: &User) -> Option<LocalDate> {
    let last_step = user.dates.as_deref()?.plans.steps().last()?;
    last_step.status.is_end().then_some(last_step.day.date.previous()?)
}

/// The earliest last day for which a member can give notice in a month: its end, or that of a fixed
/// term.
pub fn earliest_last_day(user: &User, month: Month) -> LocalDate {
    month.dates().last().max(entered_last_day(user)).unwrap_or(LocalDate::LAST)
}
