//! Changes a space's holidays, and cancels the bookings in them in the same step if asked to.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use mesto_booking::model::{
    HolidayChange, MAX_HOLIDAY_FINDINGS, RecheckFinding, Space, SpaceDetails,
};
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_booking::values::{BookingId, Closure, LocalDate, Since, gate};
use mesto_booking::{Command, Interval, query};

use super::channel::Channel;
use super::recheck::{Schedules, listed, why_closed, why_unavailable, zone_spaces};
use crate::shared::{
    Admin, AffectedBookings, Failure, Indexed, MAX_OUTSIDE_HOURS_SCAN, ReadView, Schedule, Write,
};
use crate::use_cases::Service;
use crate::use_cases::spaces::layout::{WholeSpace, whole};
use crate::use_cases::write::outcome;

/// The holidays that a request is about. The bookings in the space's others stay as they are.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Holidays {
    pub dates: Vec<RangeInclusive<LocalDate>>,
    pub cancels_bookings: bool,
}

impl Service {
    /// As [`Self::change_space`], for a `change` of nothing but the closures.
    ///
    /// # Errors
    /// Fails with the bookings that can be cancelled, if the request is a form that has not shown
    /// them yet.
    pub async fn change_holidays(
        &self,
        admin: &Admin,
        write: &Write,
        channel: Channel,
        name: &str,
        holidays: &Holidays,
        change: impl Fn(SpaceDetails) -> Result<SpaceDetails, Failure>,
    ) -> Result<Indexed<WholeSpace>, Failure> {
        let plan_in = |view: &ReadView<'_>| {
            let space =
                query::space_by_id_or_slug(view.store, name).ok_or(Failure::NotFound("space"))?;
            plan(view, &space, change(space.details.clone())?.closures, holidays)
        };

        if !holidays.cancels_bookings {
            if channel.needs_warning() && self.is_enabled(gate::CANCELS_FOR_HOLIDAYS) {
                // A change that cannot be planned is refused, or replayed, below.
                let offered = |view: &ReadView<'_>| offer(view, admin, &plan_in(view).ok()?);
                if let Some(affected) = self.read_as_admin(admin, offered).await?.value {
                    return Err(Failure::Affects(affected.into()));
                }
            }
            return self.change_space(admin, write, channel, name, None, &change).await;
        }

        let prepare = || async {
            let change = self.read_as_admin(admin, &plan_in).await?.value?;
            Ok((Command::CloseForHolidays { since: Since, change }, ()))
        };
        let proposed = self.propose_by_schedule(admin.actor(), write, prepare).await.decided?;
        let id = outcome!(proposed, Space { id, .. } => id)?.value;
        let changed = self
            .after(&proposed, |view| Some(whole(view.store, query::space(view.store, id)?)))
            .await?;
        self.recheck_bookings().await;
        Ok(changed)
    }
}

/// The command that gives a space these closures, with the first bookings that it concerns.
fn plan(
    view: &ReadView<'_>,
    old: &Space,
    closures: Vec<Closure>,
    holidays: &Holidays,
) -> Result<HolidayChange, Failure> {
    let mut space = old.clone();
    space.details.closures.clone_from(&closures);
    let zone_spaces = zone_spaces(view.store, &space);
    let schedules = Schedules::of(&space, &zone_spaces)?;
    let common = schedules.of_zone(None);

    let cleared = closures
        .iter()
        .filter(|closure| holidays.dates.iter().any(|dates| dates.contains(&closure.date)))
        .filter_map(|closure| Some((closure.date, closed_time(common, closure)?)));
    let cleared: Vec<_> = cleared.collect();

    // A holiday that moves opens its old days. Their people hear of that in the same entry.
    let reopened = old.details.closures.iter().filter(|closure| !closures.contains(closure));
    let reopened = reopened.filter_map(|closure| closed_time(common, closure));
    let times = cleared.iter().map(|(_, time)| *time).chain(reopened);
    let bookings = bookings_in(view, old, times);

    let revision = old.schedule_revision;
    let mut change =
        HolidayChange { space: old.id, revision, closures, cleared, findings: Vec::new() };
    let findings = bookings.into_iter().filter_map(|id| finding(view, &schedules, &change, id));
    change.findings = findings.take(MAX_HOLIDAY_FINDINGS).collect();
    Ok(change)
}

fn closed_time(schedule: &Schedule<'_>, closure: &Closure) -> Option<Interval> {
    let Some(part) = *closure.part else {
        return schedule.day(closure.date);
    };
    let starts = schedule.at_minute(closure.date, part.opens_minute())?;
    Interval::new(starts, schedule.at_minute(closure.date, part.closes_minute())?).ok()
}

/// The bookings that reach into what is left of these times, in order of start.
fn bookings_in(
    view: &ReadView<'_>,
    space: &Space,
    times: impl Iterator<Item = Interval>,
) -> Vec<BookingId> {
    let rests =
        times.filter_map(|time| Interval::new(time.starts().max(view.now), time.ends()).ok());
    let taken = rests.flat_map(|rest| query::occupied(view.store, space.id, rest).into_values());
    let mut found: Vec<_> = taken.flatten().take(MAX_OUTSIDE_HOURS_SCAN).collect();
    found.sort_unstable_by_key(|taken| (taken.interval.starts(), taken.booking));

    // A booking can span several holidays, and a waiting change takes two places.
    let mut seen = BTreeSet::new();
    found.into_iter().map(|taken| taken.booking).filter(|id| seen.insert(*id)).collect()
}

/// The effect of a change on a booking, if it has one.
fn finding(
    view: &ReadView<'_>,
    schedules: &Schedules<'_>,
    change: &HolidayChange,
    id: BookingId,
) -> Option<RecheckFinding> {
    let booking = query::booking(view.store, id)?;
    let desk = query::desk(view.store, booking.desk)?;
    let schedule = schedules.of_zone(desk.zone);

    // It is cancelled whatever mark it has already.
    let closed = RecheckFinding {
        booking: id,
        desk: desk.id,
        interval: booking.interval,
        unavailable: why_closed(schedule, &booking, view.now),
    };
    if change.cancelling_date(&closed, view.now).is_some() {
        return Some(closed);
    }

    let unavailable = why_unavailable(&desk, schedule, &booking, view.now);
    (unavailable != booking.unavailable.get()).then_some(RecheckFinding { unavailable, ..closed })
}

/// The preview of a change, if it can cancel a booking.
fn offer(view: &ReadView<'_>, admin: &Admin, change: &HolidayChange) -> Option<AffectedBookings> {
    let lost = change.findings.iter().filter(|finding| is_cancelled(view, change, finding));
    let cancellable: BTreeSet<_> = lost.map(|finding| finding.booking).collect();
    if cancellable.is_empty() {
        return None;
    }

    let mut hit = change.findings.clone();
    hit.retain(|finding| finding.unavailable.is_some());
    let has_more = hit.len() > MAX_PAGE_ITEMS;
    hit.truncate(MAX_PAGE_ITEMS);
    let bookings = listed(view, admin, &hit);
    Some(AffectedBookings { bookings, has_more, cancellable, lengths: Vec::new() })
}

/// A booking whose change waits for approval returns to its approved place, if that is open.
fn is_cancelled(view: &ReadView<'_>, change: &HolidayChange, finding: &RecheckFinding) -> bool {
    let approved = query::booking(view.store, finding.booking).and_then(|old| old.as_approved());
    change.cancelling_date(finding, view.now).is_some()
        && approved.is_none_or(|approved| change.cleared_date(approved.interval).is_some())
}
