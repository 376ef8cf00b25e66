//! Finds the bookings that an edit of desks or opening hours affects.
//!
//! This is done before the edit is saved, and for the steps of the
//! [recheck](mesto_booking::model::bookings::recheck) that follows.
//!
//! The request that makes the edit takes the first steps, which in most spaces are all. The leader
//! takes the rest.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{
    Booking, Desk, MAX_STEP_FINDINGS, RecheckFinding, RecheckProgress, RecheckStep, Space,
    Unavailable,
};
use mesto_booking::query::{BookingFilter, MAX_PAGE_ITEMS};
use mesto_booking::values::{Since, SpaceId, ZoneId};
use mesto_booking::{Command, Instant, Interval, Store, query};

use super::channel::Channel;
use crate::shared::{
    Admin, AffectedBookings, Failure, ListedBooking, MAX_OUTSIDE_HOURS_SCAN, ReadView, Schedule,
    boxed,
};
use crate::use_cases::spaces::layout::whole;
use crate::use_cases::spaces::lengths;
use crate::use_cases::steps::STEPS_IN_A_ROW;
use crate::use_cases::{Item, Service};

/// How many bookings one step examines.
const STEP_BOOKINGS: usize = 5_000;
/// The steps of a warning, which lists only the first bookings.
const WARNING_STEP: StepSize = StepSize { bookings: 1_000, findings: 50 };
/// How many due rechecks are tried for a step. This node may not know the time zone of some.
const RECHECKS_TRIED: usize = 8;

/// The most bookings that a step examines, and finds.
#[derive(Clone, Copy)]
struct StepSize {
    bookings: usize,
    findings: usize,
}

impl Service {
    /// Takes some steps of the rechecks that are due.
    #[boxed]
    pub async fn recheck_bookings(&self) {
        self.take_steps("review", STEPS_IN_A_ROW, |view| {
            let size =
                StepSize { bookings: STEP_BOOKINGS, findings: MAX_STEP_FINDINGS.at(view.format) };
            let mut due = query::rechecks(view.store, RECHECKS_TRIED).into_iter();
            due.find_map(|from| {
                self.step(Item::Recheck(from.space), || {
                    let step = next_step(view.store, view.now, from, size)?;
                    Some(Command::RecheckBookings { since: Since, step })
                })
            })
        })
        .await;
    }

    /// Fails with the bookings that an edit would affect, if the request is a form that has not
    /// shown them yet.
    pub(crate) fn check_affected(
        &self,
        admin: &Admin,
        channel: Channel,
        space: SpaceId,
        command: &Command,
    ) -> Result<(), Failure> {
        if !channel.needs_warning() {
            return Ok(());
        }

        let affected = self.read_local(|view| affected(view, admin, space, command.clone()))?;
        match affected.value {
            Some(affected) => Err(Failure::Affects(affected.into())),
            None => Ok(()),
        }
    }
}

/// Applies `command` to a scratch copy of the state, and lists the bookings that its recheck would
/// find there, and the limits that would change.
fn affected(
    view: &ReadView<'_>,
    admin: &Admin,
    space: SpaceId,
    command: Command,
) -> Option<AffectedBookings> {
    let before = whole(view.store, query::space(view.store, space)?);
    let find = |edited: &dyn Store| {
        (
            findings_of_edit(view, edited, space).unwrap_or_default(),
            lengths::changed(&before, edited),
        )
    };
    let ((findings, has_more), lengths) =
        mesto_booking::read_after(view.judged(), view.index, admin.actor(), command, find)?;

    let bookings = listed(view, admin, &findings);
    let is_harmless = bookings.is_empty() && lengths.is_empty();
    let cancellable = BTreeSet::new();
    (!is_harmless).then_some(AffectedBookings { bookings, has_more, cancellable, lengths })
}

/// The bookings of these findings, as a warning shows them.
pub(super) fn listed(
    view: &ReadView<'_>,
    admin: &Admin,
    findings: &[RecheckFinding],
) -> Vec<(ListedBooking, Option<Unavailable>)> {
    let bookings = findings.iter().filter_map(|finding| {
        let booking = query::booking(view.store, finding.booking)?;
        let user = query::user(view.store, booking.user);
        let shown = view.show(&booking, admin.actor());
        Some((ListedBooking { shown, user }, finding.unavailable))
    });
    bookings.collect()
}

/// Rechecks the bookings in `edited`, the state that an edit would leave of `view`. Also returns
/// whether some were not examined.
fn findings_of_edit(
    view: &ReadView<'_>,
    edited: &dyn Store,
    space: SpaceId,
) -> Option<(Vec<RecheckFinding>, bool)> {
    // A recheck that was due before is not this edit's.
    let mut progress = query::recheck(edited, space).filter(|recheck| recheck.edit > view.index)?;

    // A finding may also just clear a booking's mark, which needs no warning.
    let needs_warning = |finding: &RecheckFinding| {
        finding.unavailable.is_some()
            || query::booking(edited, finding.booking)
                .is_some_and(|booking| query::is_renamed_since(edited, &booking))
    };

    let mut findings = Vec::new();
    for _ in 0..MAX_OUTSIDE_HOURS_SCAN.div_ceil(WARNING_STEP.bookings) {
        let step = next_step(edited, view.now, progress, WARNING_STEP)?;
        findings.extend(step.findings.into_iter().filter(needs_warning));

        progress.done = step.reached;
        if progress.done.is_none() || findings.len() > WARNING_STEP.findings {
            break;
        }
    }

    Some((findings, progress.done.is_some()))
}

/// Examines the next bookings of a recheck. Returns `None` if this node cannot, as when it does not
/// know the time zone.
fn next_step(
    store: &dyn Store,
    now: Instant,
    from: RecheckProgress,
    size: StepSize,
) -> Option<RecheckStep> {
    let space = query::space(store, from.space)?;
    let zone_spaces = zone_spaces(store, &space);
    let schedules = Schedules::of(&space, &zone_spaces).ok()?;

    let mut step = RecheckStep { from, reached: from.done, findings: Vec::new() };
    for _ in 0..size.bookings / MAX_PAGE_ITEMS {
        let all = BookingFilter::default();
        let page =
            query::bookings_by_start(store, space.id, &all, step.reached, MAX_PAGE_ITEMS, now);

        for booking in page.items {
            let desk = query::desk(store, booking.desk)?;
            let unavailable = why_unavailable(&desk, schedules.of_zone(desk.zone), &booking, now);

            if unavailable != booking.unavailable.get() || query::is_renamed_since(store, &booking)
            {
                step.findings.push(RecheckFinding {
                    booking: booking.id,
                    desk: desk.id,
                    interval: booking.interval,
                    unavailable,
                });
            }

            // A full step ends within the page, so the next one resumes after this booking.
            if step.findings.len() == size.findings {
                step.reached = Some((booking.interval.starts(), booking.id));
                return Some(step);
            }
        }

        step.reached = page.next;
        if step.reached.is_none() {
            break;
        }
    }

    Some(step)
}

/// A space as it is in each zone that has rules of its own.
pub(super) fn zone_spaces(store: &dyn Store, space: &Space) -> BTreeMap<ZoneId, Space> {
    let rules = query::zone_rules_of_space(store, space.id).into_iter();
    rules.map(|(zone, rules)| (zone, space.clone().for_zone(Some(&rules)))).collect()
}

/// The schedules of a space and of its [`zone_spaces`].
pub(super) struct Schedules<'a> {
    common: Schedule<'a>,
    zones: BTreeMap<ZoneId, Schedule<'a>>,
}

impl<'a> Schedules<'a> {
    pub(super) fn of(
        space: &'a Space,
        zone_spaces: &'a BTreeMap<ZoneId, Space>,
    ) -> Result<Self, Failure> {
        let zones = zone_spaces.iter().map(|(zone, space)| Ok((*zone, Schedule::of(space)?)));
        Ok(Self { common: Schedule::of(space)?, zones: zones.collect::<Result<_, Failure>>()? })
    }

    pub(super) fn of_zone(&self, zone: Option<ZoneId>) -> &Schedule<'a> {
        zone.and_then(|zone| self.zones.get(&zone)).unwrap_or(&self.common)
    }
}

/// Why a booking cannot be used; `None` if it can.
pub(super) fn why_unavailable(
    desk: &Desk,
    schedule: &Schedule<'_>,
    booking: &Booking,
    now: Instant,
) -> Option<Unavailable> {
    if desk.active { why_closed(schedule, booking, now) } else { Some(Unavailable::OutOfService) }
}

/// As [`why_unavailable`], whether or not the desk is in service.
pub(super) fn why_closed(
    schedule: &Schedule<'_>,
    booking: &Booking,
    now: Instant,
) -> Option<Unavailable> {
    if !is_closed(schedule, booking, now) {
        None
    } else if schedule.is_open_within(booking.interval) {
        Some(Unavailable::PartlyClosed)
    } else {
        Some(Unavailable::Closed)
    }
}

/// Whether the space is closed during any part of a booking. The past part of a running booking
/// counts only for a user who may have found the door closed.
fn is_closed(schedule: &Schedule<'_>, booking: &Booking, now: Instant) -> bool {
    let may_be_absent = booking.checked_in_at.is_none()
        && (booking.check_in.is_some() || booking.unavailable.is_some());

    let examined = match Interval::new(now.max(booking.interval.starts()), booking.interval.ends())
    {
        Ok(rest) if !may_be_absent => rest,
        _ => booking.interval,
    };
    !schedule.is_open_despite(booking.overrides(), examined)
}
