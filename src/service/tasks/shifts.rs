//! The leader's search for bookings and waitlist entries whose local times a release has moved.
//!
//! It proposes the commands that [shift](mesto_booking::model::bookings::shift) them back.
//!
//! Nothing records which time-zone data placed a booking. So the leader compares all upcoming
//! bookings once in each term, and again whenever the data of a member changes.

use std::collections::BTreeSet;

use mesto_booking::model::{
    Booking, MAX_RESOLVED, MAX_SHIFTS, Shift, Space, StartCursor, Wait, ZonePlacements,
};
use mesto_booking::query::{BookingFilter, MAX_PAGE_ITEMS};
use mesto_booking::values::{BookingId, SeriesId, Since, SpaceId, WaitId, gate};
use mesto_booking::{Command, Instant, Interval, query};

use crate::shared::{Failure, ReadView, Schedule, TIME_ZONE_DATA, boxed};
use crate::use_cases::bookings::placement::place_on;
use crate::use_cases::bookings::series::retries::RetryPass;
use crate::use_cases::bookings::waitlist::place;
use crate::use_cases::{Item, Service};

const TASK: &str = "time zone rules";
/// How often one command is prepared and proposed, before the search is left for the next poll.
const TRIES: usize = 4;

/// A leader's term, and the versions of the time-zone data of its members that are up.
pub(super) type DataVersions = (u64, BTreeSet<String>);

/// A place of a booking that no longer has its local time.
struct Misplaced {
    booking: BookingId,
    is_of_approved_place: bool,
    space: SpaceId,
    from: Interval,
    to: Interval,
    /// The series and the part in whose recurring event calendars have it.
    event: Option<(SeriesId, u16)>,
    is_silent: bool,
}

impl Service {
    /// Searches once for these versions. `searched` has those of the last complete search.
    pub(super) async fn follow_time_zone_data(&self, searched: &mut Option<DataVersions>) {
        if !self.is_enabled(gate::KEEPS_LOCAL_TIMES) || self.is_set_aside(Item::Task(TASK)) {
            return;
        }
        let versions = self.agreed_data_versions();
        if versions.is_none() {
            // A voter with other data may place bookings now, which a later search must find.
            *searched = None;
        }
        if versions == *searched {
            return;
        }

        // After a search that has found something, the next one confirms that nothing is left.
        match self.keep_local_times().await {
            Ok(0) => *searched = versions,
            Ok(count) => {
                tracing::info!(count, data = TIME_ZONE_DATA, "followed new time zone rules");
            }
            Err(failure) => tracing::debug!(?failure, "a shift failed; it will be retried"),
        }
    }

    /// `None` unless a majority of voters is up, and all of those have this node's data. Any later
    /// majority includes one of them, so no leader with older data can shift the bookings back.
    fn agreed_data_versions(&self) -> Option<DataVersions> {
        let cluster = self.replica.cluster();
        let reports = self.replica.member_reports();

        let mut versions = BTreeSet::from([TIME_ZONE_DATA.to_owned()]);
        let mut agreeing = 1;
        for node in cluster.nodes.iter().filter(|node| node.up && node.id != cluster.node) {
            let version = reports.get(&node.id).map_or("", |report| &report.time_zone_data);
            if node.voter && version != TIME_ZONE_DATA {
                return None;
            }
            agreeing += usize::from(node.voter);
            versions.insert(version.to_owned());
        }

        let voters = cluster.nodes.iter().filter(|node| node.voter).count();
        (agreeing > voters / 2).then_some((cluster.term, versions))
    }

    /// Gives all upcoming bookings and waitlist entries the instants that their local times have by
    /// this node's data. Returns how many it has found.
    ///
    /// # Errors
    /// Fails if a command cannot be decided now. A later call continues.
    #[boxed]
    pub async fn keep_local_times(&self) -> Result<usize, Failure> {
        if !self.is_enabled(gate::KEEPS_LOCAL_TIMES) {
            return Ok(0);
        }

        let spaces = self.spaces_in_use()?;
        let mut found = self.misplaced_refused_dates().await?;
        for space in &spaces {
            found.extend(self.misplaced_bookings(*space).await?);
        }

        sort_for_shifting(&mut found);
        silence_all_but_last_dates(&mut found);
        for batch in found.chunks(MAX_SHIFTS) {
            self.propose_until_done(|view| shift_command(view, batch)).await?;
        }

        let mut count = found.len();
        for space in spaces {
            let has_shifts = found.iter().any(|misplaced| misplaced.space == space);
            count += self.shift_waitlist(space, has_shifts).await?;
        }
        Ok(count)
    }

    fn spaces_in_use(&self) -> Result<Vec<SpaceId>, Failure> {
        let mut spaces = Vec::new();
        let mut after = None;
        loop {
            let page = self.read_local(|view| query::spaces(view.store, after, MAX_PAGE_ITEMS))?;
            let in_use = page.value.items.iter().filter(|space| !space.is_archived());
            spaces.extend(in_use.map(|space| space.id));

            after = page.value.next;
            if after.is_none() {
                return Ok(spaces);
            }
        }
    }

    async fn misplaced_bookings(&self, space: SpaceId) -> Result<Vec<Misplaced>, Failure> {
        let mut found = Vec::new();
        let mut after = None;
        loop {
            let page = self.read_local(|view| {
                self.try_item(Item::Task(TASK), || misplaced_in_page(view, space, after))
            })?;
            let (misplaced, next) = page.value.ok_or(Failure::Busy)?;
            found.extend(misplaced);

            after = next;
            if after.is_none() {
                return Ok(found);
            }

            // The search of a large space must hold up neither timers nor requests.
            self.fire_due_timers().await;
            tokio::task::yield_now().await;
        }
    }

    /// The cancelled dates of series that return by themselves. No timetable lists them.
    async fn misplaced_refused_dates(&self) -> Result<Vec<Misplaced>, Failure> {
        let mut found = Vec::new();
        let now = Instant::from_ms(self.now_ms());
        let mut after = RetryPass::beginning(0, now).after;
        loop {
            let next = self.read_local(|view| {
                let next = query::next_to_retry(view.store, after?)?;
                let dates = self.try_item(Item::Series(next.1), || cancelled_dates(view, next.1));
                let dates = dates.unwrap_or_default();
                found.extend(dates.iter().filter_map(|date| misplaced(view, date, false)));
                Some(next)
            })?;

            after = next.value;
            if after.is_none() {
                return Ok(found);
            }
            tokio::task::yield_now().await;
        }
    }

    /// Places a space's waitlist again, which also hands out the desks that shifts have freed.
    /// Returns how many entries were misplaced.
    async fn shift_waitlist(&self, space: SpaceId, has_shifts: bool) -> Result<usize, Failure> {
        let listed = self.read_local(|view| {
            let ids: Vec<_> = query::waits_of_space(view.store, space).map(|(id, _)| id).collect();
            let waits = ids.iter().filter_map(|id| current_wait(view, *id));
            let count = waits.filter_map(|(space, wait)| time_of_wait(view, &space, &wait)).count();
            (ids, count)
        })?;
        let (ids, count) = listed.value;
        if count == 0 && !has_shifts {
            return Ok(0);
        }

        for batch in ids.chunks(MAX_RESOLVED) {
            let step = |view: &ReadView<'_>| {
                let waits = batch.iter().filter_map(|id| place_wait_again(view, *id)).collect();
                self.step(Item::Task(TASK), || Some(Command::ResolveWaitlist { space, waits }))
            };
            self.take_steps(TASK, 1, step).await;
        }
        Ok(count)
    }

    /// Proposes a command until there is none left to propose. The next batch needs the room that
    /// this one makes, so the search must end if that fails.
    async fn propose_until_done(
        &self,
        command: impl Fn(&ReadView<'_>) -> Option<Command>,
    ) -> Result<(), Failure> {
        self.take_steps(TASK, TRIES, |view| self.step(Item::Task(TASK), || command(view))).await;

        let left = self.read_local(|view| self.try_item(Item::Task(TASK), || command(view)))?;
        if left.value == Some(None) { Ok(()) } else { Err(Failure::Busy) }
    }
}

/// Puts each booking before the neighbour that needs its place: those that move later go last to
/// first, and the others first to last.
fn sort_for_shifting(found: &mut [Misplaced]) {
    found.sort_by_key(|misplaced| {
        let starts_ms = misplaced.from.starts().as_ms().cast_signed();
        if misplaced.to > misplaced.from { -starts_ms } else { starts_ms }
    });
}

/// Lets only the date of a recurring event that is shifted last send an email. That email carries
/// the whole event, so one is enough.
fn silence_all_but_last_dates(found: &mut [Misplaced]) {
    let mut sent = BTreeSet::new();
    for misplaced in found.iter_mut().rev() {
        misplaced.is_silent = misplaced.event.is_some_and(|event| !sent.insert(event));
    }
}

fn misplaced_in_page(
    view: &ReadView<'_>,
    space: SpaceId,
    after: Option<StartCursor>,
) -> (Vec<Misplaced>, Option<StartCursor>) {
    let record = counted_space(view, space);
    let Some(schedule) = record.as_ref().and_then(|space| Schedule::of(space).ok()) else {
        return (Vec::new(), None);
    };

    let all = BookingFilter::default();
    let page = query::bookings_by_start(view.store, space, &all, after, MAX_PAGE_ITEMS, view.now);

    let mut found = Vec::new();
    for booking in &page.items {
        // Nearly every booking is in place, and needs no other read.
        if schedule.with_local_time(view.format, booking.charged(), booking.local).is_some() {
            found.extend(misplaced(view, booking, false));
        }
        found.extend(booking.as_approved().and_then(|place| misplaced(view, &place, true)));
    }
    (found, page.next)
}

/// A space, unless a recount after a change of its time zone has yet to renew its local starts.
fn counted_space(view: &ReadView<'_>, id: SpaceId) -> Option<Space> {
    if query::recount(view.store, id).is_some() {
        return None;
    }
    query::space(view.store, id)
}

fn cancelled_dates(view: &ReadView<'_>, series: SeriesId) -> Vec<Booking> {
    let series = query::series_record(view.store, series);
    let Some(intent) = series.as_ref().and_then(|series| series.intent.as_deref()) else {
        return Vec::new();
    };

    let ids = intent.gaps_to_retry().filter_map(|gap| intent.booking_on(gap.date));
    let bookings = ids.filter_map(|id| query::booking(view.store, id));
    bookings.filter(|booking| !booking.is_active()).collect()
}

/// `None` if a place has its local time, or if it is too late to shift it.
fn misplaced(view: &ReadView<'_>, place: &Booking, is_approved: bool) -> Option<Misplaced> {
    let space = counted_space(view, place.space)?;
    let from = place.charged();
    let to = Schedule::of(&space).ok()?.with_local_time(view.format, from, place.local)?;
    if from.starts().min(to.starts()) <= view.now {
        return None;
    }

    Some(Misplaced {
        booking: place.id,
        is_of_approved_place: is_approved,
        space: place.space,
        from,
        to,
        event: recurring_event(view, place),
        is_silent: false,
    })
}

fn recurring_event(view: &ReadView<'_>, booking: &Booking) -> Option<(SeriesId, u16)> {
    if !booking.is_active() {
        return None;
    }

    let series = query::series_record(view.store, booking.recurring_event()?)?;
    let Some(intent) = series.intent.as_deref() else {
        return Some((series.id, 0));
    };
    let date = intent.date_of(booking.id).filter(|date| !date.has_own_event)?;
    Some((series.id, date.part?))
}

/// The shifts of those in a batch that are still misplaced.
fn shift_command(view: &ReadView<'_>, batch: &[Misplaced]) -> Option<Command> {
    let shifts: Vec<_> = batch.iter().filter_map(|found| shift_of(view, found)).collect();
    (!shifts.is_empty()).then_some(Command::ShiftBookings { since: Since, shifts })
}

fn shift_of(view: &ReadView<'_>, found: &Misplaced) -> Option<Shift> {
    let booking = query::booking(view.store, found.booking)?;
    let place = if found.is_of_approved_place { booking.as_approved()? } else { booking };
    let Misplaced { from, to, .. } = misplaced(view, &place, found.is_of_approved_place)?;

    let stays = place_on(view, place.desk, |_| (from.starts(), from.ends())).ok()?;
    Some(Shift {
        booking: place.id,
        is_of_approved_place: found.is_of_approved_place,
        from: (from, place.local),
        to: place_on(view, place.desk, |_| (to.starts(), to.ends())).ok()?,
        local_if_stays: stays.local,
        is_silent: found.is_silent,
    })
}

/// A waitlist entry with its space. One from an earlier schedule may be of another time zone.
fn current_wait(view: &ReadView<'_>, id: WaitId) -> Option<(Space, Wait)> {
    let wait = query::wait_record(view.store, id)?;
    let space = query::space(view.store, wait.space)?;
    (wait.placements.space.schedule_revision == space.schedule_revision).then_some((space, wait))
}

/// The interval that a waitlist entry must get to keep its local time, if that is another.
fn time_of_wait(view: &ReadView<'_>, space: &Space, wait: &Wait) -> Option<Interval> {
    let old = wait.placements.space;
    let new = Schedule::of(space).ok()?.with_local_time(view.format, old.interval, old.local)?;
    (old.interval.starts().min(new.starts()) > view.now).then_some(new)
}

fn place_wait_again(view: &ReadView<'_>, id: WaitId) -> Option<(WaitId, Option<ZonePlacements>)> {
    let (space, wait) = current_wait(view, id)?;
    let Some(interval) = time_of_wait(view, &space, &wait) else {
        return Some((id, Some(wait.placements)));
    };
    Some((id, place(view, &space, wait.wanted.hall, interval).ok()))
}
