//! Finds the bookings that an edit of desks or opening hours affects: before it is saved, and for the steps of the
//! [review](mesto_booking::bookings::review) that follows.
//!
//! The request that makes the edit takes the first steps, which in most spaces are all. The leader takes the rest.

use std::collections::BTreeMap;

use mesto_booking::{
    Command, Instant, Interval, Store,
    bookings::{
        booking::Booking,
        review::{MAX_STEP_FINDINGS, ReviewFinding, ReviewProgress, ReviewStep, Unavailable},
    },
    format::Since,
    ids::SpaceId,
    query::{self, BookingFilter, MAX_PAGE_ITEMS},
};

use super::{booking_list::ListedBooking, channel::Channel};
use crate::{
    Admin, Failure, ReadView, Service, limits::OUTSIDE_HOURS_SCAN_MAX, spaces::schedule::Schedule,
};

/// How many bookings one step examines.
const STEP_BOOKINGS: usize = 1_000;
/// How many reviews are tried, of which this node may not know the time zone.
const REVIEWS_TRIED: usize = 8;

/// The bookings that an edit would affect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AffectedBookings {
    /// The first ones, each with why it could not be used; `None` if its desk would be renamed.
    pub bookings: Vec<(ListedBooking, Option<Unavailable>)>,
    pub has_more: bool,
}

impl Service {
    /// Takes some steps of the reviews that are due.
    #[crate::boxed]
    pub async fn review_bookings(&self) {
        self.take_steps("review", |view| {
            let mut due = query::reviews(view.store, REVIEWS_TRIED).into_iter();
            let step = due.find_map(|from| next_step(view.store, view.now, from))?;
            Some(Command::ReviewBookings { since: Since, step })
        })
        .await;
    }

    /// Has a form show whom its edit affects, unless it has done so.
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
        affected.value.map_or(Ok(()), |it| Err(Failure::Affects(it.into())))
    }
}

fn affected(
    view: &ReadView<'_>,
    admin: &Admin,
    space: SpaceId,
    command: Command,
) -> Option<AffectedBookings> {
    let find = |store: &dyn Store| {
        let mut from = query::review(store, space).filter(|it| it.edit > view.index)?;
        let mut found = Vec::new();
        for _ in 0..OUTSIDE_HOURS_SCAN_MAX.div_ceil(STEP_BOOKINGS) {
            let step = next_step(store, view.now, from)?;
            found.extend(step.findings.into_iter().filter(|it| {
                it.unavailable.is_some()
                    || query::booking(store, it.booking)
                        .is_some_and(|it| query::is_renamed_since(store, &it))
            }));
            from.done = step.reached;
            if from.done.is_none() || found.len() > MAX_STEP_FINDINGS {
                break;
            }
        }
        Some((found, from.done.is_some()))
    };
    let (found, has_more) =
        mesto_booking::read_after(view.judged(), view.index, admin.actor(), command, find)??;
    let listed = |finding: &ReviewFinding| {
        let booking = query::booking(view.store, finding.booking)?;
        let user = query::user(view.store, booking.user);
        let shown = view.show(&booking, admin.actor());
        Some((ListedBooking { shown, user }, finding.unavailable))
    };
    let bookings = Vec::from_iter(found.iter().filter_map(listed));
    (!bookings.is_empty()).then_some(AffectedBookings { bookings, has_more })
}

fn next_step(store: &dyn Store, now: Instant, from: ReviewProgress) -> Option<ReviewStep> {
    let space = query::space(store, from.space)?;
    let own = query::zone_rules_of_space(store, space.id).into_iter();
    let zones = Vec::from_iter(own.map(|(zone, it)| (zone, space.clone().for_zone(Some(&it)))));
    let common = Schedule::of(&space).ok()?;
    let zones = zones.iter().map(|(zone, it)| Some((*zone, Schedule::of(it).ok()?)));
    let zones: BTreeMap<_, _> = zones.collect::<Option<_>>()?;
    let mut step = ReviewStep { from, reached: from.done, findings: Vec::new() };
    for _ in 0..STEP_BOOKINGS / MAX_PAGE_ITEMS {
        let all = BookingFilter::default();
        let page =
            query::bookings_by_start(store, space.id, &all, step.reached, MAX_PAGE_ITEMS, now);
        for booking in page.items {
            let desk = query::desk(store, booking.desk)?;
            let schedule = desk.zone.and_then(|it| zones.get(&it)).unwrap_or(&common);
            let unavailable = if desk.active {
                is_closed(schedule, &booking, now).then(|| {
                    if schedule.is_open_within(booking.interval) {
                        Unavailable::PartlyClosed
                    } else {
                        Unavailable::Closed
                    }
                })
            } else {
                Some(Unavailable::OutOfService)
            };
            if unavailable != booking.unavailable.get() || query::is_renamed_since(store, &booking)
            {
                step.findings.push(ReviewFinding {
                    booking: booking.id,
                    desk: desk.id,
                    interval: booking.interval,
                    unavailable,
                });
            }
            if step.findings.len() == MAX_STEP_FINDINGS {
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

/// The past part of a running booking counts only for a user who may have found the door closed.
fn is_closed(schedule: &Schedule<'_>, booking: &Booking, now: Instant) -> bool {
    let may_be_absent = booking.checked_in_at.is_none()
        && (booking.check_in.is_some() || booking.unavailable.is_some());
    let rest = Interval::new(now.max(booking.interval.starts()), booking.interval.ends());
    !schedule.is_open_throughout(rest.ok().filter(|_| !may_be_absent).unwrap_or(booking.interval))
}
