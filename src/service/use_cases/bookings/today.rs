//! The front desk's day: who is expected, who has come, and which desks a walk-in can have.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use mesto_booking::model::{Booking, Desk, EventKind, Hall, Rules, RulesKey, Space};
use mesto_booking::values::{BookingId, LocalDate, SpaceId, Title};
use mesto_booking::{Instant, Interval, query};

use super::running::{EarlyEnd, Running};
use super::staff_waitlist::{ListedWait, waits_of_day};
use crate::shared::collation::{sorted_by_floor, sorted_by_name};
use crate::shared::{
    Caller, Consistency, Failure, Indexed, ListedBooking, ReadView, Schedule, Search, boxed,
};
use crate::use_cases::meetings::visitors;
use crate::use_cases::{Obstacle, Occupancy, Service, ShownVisitor, WholeSpace};

/// The most bookings of a day that are read.
const MAX_BOOKINGS: usize = 5_000;
/// No-shows hold no desk, so they are found in the ledger, in at most this many pages.
const MAX_LEDGER_PAGES: usize = 100;
const LEDGER_PAGE: usize = 200;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Arrival {
    Expected,
    Arrived,
    /// An offer from the waitlist that is not confirmed yet.
    Held,
    /// It awaits approval.
    Pending,
    NoShow,
    Ended,
}

impl Arrival {
    pub fn of(booking: &Booking, now: Instant) -> Self {
        if booking.released_at.is_some() {
            Self::NoShow
        } else if booking.interval.ends() <= now {
            Self::Ended
        } else if booking.is_pending() {
            Self::Pending
        } else if booking.hold.is_some() {
            Self::Held
        } else if booking.checked_in_at.is_some() {
            Self::Arrived
        } else {
            Self::Expected
        }
    }
}

#[derive(Debug, Clone)]
pub struct Today {
    pub space: Space,
    pub date: LocalDate,
    /// The current date in the space.
    pub today: LocalDate,
    /// From the first opening to the last closing of the date, in any zone.
    pub open: Option<Interval>,
    pub now: Instant,
    /// In order of floor and name, each with its desks in natural order of label.
    pub halls: Vec<(Hall, Vec<TodayDesk>)>,
    /// The bookings that touch the day and are not cancelled, in order of start.
    pub bookings: Vec<ListedBooking>,
    /// What ending each of the running ones would do.
    pub early_ends: BTreeMap<BookingId, EarlyEnd>,
    /// Whether these are all of them.
    pub complete: bool,
    /// The visitors without a desk, in order of time.
    pub visitors: Vec<ShownVisitor>,
    /// Those who wait for some time of the day, in their order.
    pub waits: Vec<ListedWait>,
}

#[derive(Debug, Clone)]
pub struct TodayDesk {
    pub desk: Desk,
    /// The name of the member for whom it is kept now, or on another date when its zone opens.
    pub kept_for: Option<String>,
    /// Whether it is blocked or out of service then.
    pub is_blocked: bool,
    /// The free slots in a row from the running one on, or from the next if the desk's zone is
    /// closed now. At most as many as one booking can have. Empty on another date than today.
    pub free: Vec<Interval>,
}

impl ListedBooking {
    /// Whether a search finds it, by the user, the guest, the title or the desk.
    pub fn is_found_by(&self, search: &Search) -> bool {
        let details = &self.shown.details;
        let user = self.user.as_ref();
        let guest = details.guest.as_ref().map(|guest| &guest.person);
        let texts = [
            user.and_then(|user| Some(user.display_name.as_ref()?.as_str())),
            user.and_then(|user| Some(user.email.as_ref()?.as_str())),
            guest.map(|guest| guest.name.as_str()),
            guest.and_then(|guest| Some(guest.email.as_ref()?.as_str())),
            details.title.as_ref().map(Title::as_str),
            Some(details.desk_label.as_str()),
        ];
        search.matches(&texts.into_iter().flatten().collect::<Vec<_>>())
    }
}

impl Service {
    /// A date in a space, named by id or slug; by default today.
    ///
    /// # Errors
    /// Fails if there is no such space, or the caller does not manage it.
    #[boxed]
    pub async fn today(
        &self,
        caller: &Caller,
        consistency: Consistency,
        space: &str,
        date: Option<LocalDate>,
    ) -> Result<Indexed<Today>, Failure> {
        let find = |view: &ReadView<'_>| {
            let whole = query::space_id(view.store, space)
                .filter(|id| view.caller.is_some_and(|caller| caller.manages(*id)))
                .and_then(|id| self.whole_space(view, id))
                .ok_or(Failure::NotFound("space"))?;
            today(view, caller, &whole, date)
        };
        self.read(Some(caller), consistency, find).await?.transpose()
    }

    /// The number of desks and rooms that have a booking on each of these dates.
    ///
    /// # Errors
    /// Fails if the caller does not manage the space.
    pub async fn booked_by_day(
        &self,
        caller: &Caller,
        space: &Space,
        dates: impl IntoIterator<Item = LocalDate>,
    ) -> Result<Vec<(LocalDate, usize)>, Failure> {
        if !caller.manages(space.id) {
            return Err(Failure::Forbidden);
        }

        let schedule = Schedule::of(space)?;
        let days: Vec<_> =
            dates.into_iter().filter_map(|date| Some((date, schedule.day(date)?))).collect();

        // Each day is a read of its own, so that other requests can run in between.
        let mut counts = Vec::new();
        for (date, day) in days {
            let taken = self.read_local(|view| query::occupied(view.store, space.id, day))?.value;
            counts.push((date, taken.values().filter(|row| !row.is_empty()).count()));
            tokio::task::yield_now().await;
        }
        Ok(counts)
    }
}

fn today(
    view: &ReadView<'_>,
    caller: &Caller,
    whole: &WholeSpace,
    date: Option<LocalDate>,
) -> Result<Today, Failure> {
    let space = &whole.space;
    let schedule = Schedule::of(space)?;
    let today = schedule.date_of(view.now).ok_or(Failure::NotFound("day"))?;
    let date = date.unwrap_or(today);
    let day = schedule.day(date).ok_or(Failure::NotFound("day"))?;

    let (bookings, complete) = bookings_of_day(view, caller, space.id, day);

    let early_end = |listed: &ListedBooking| {
        let booking = &listed.shown.details.booking;
        Some((booking.id, Running::of(view, booking)?.early_end?))
    };
    let early_ends = bookings.iter().filter_map(early_end).collect();

    let zones = zones(whole, date)?;
    let slots = zones.values().flat_map(|(_, slots)| slots);
    let opens = slots.clone().map(|slot| slot.starts()).min();
    let closes = slots.map(|slot| slot.ends()).max();

    Ok(Today {
        space: space.clone(),
        date,
        today,
        open: opens.zip(closes).and_then(|(from, to)| Interval::new(from, to).ok()),
        now: view.now,
        halls: halls(view, whole, &zones, day),
        bookings,
        early_ends,
        visitors: query::visitors_within(view.store, space.id, day)
            .into_iter()
            .filter_map(|visitor| visitors::shown(view, visitor))
            .collect(),
        complete,
        waits: waits_of_day(view, caller.actor(), space.id, day),
    })
}

/// The bookings of a day with its no-shows, in order of start, and whether these are all of them.
fn bookings_of_day(
    view: &ReadView<'_>,
    caller: &Caller,
    space: SpaceId,
    day: Interval,
) -> (Vec<ListedBooking>, bool) {
    let (mut ids, has_all_no_shows) = no_shows(view, space, day);
    let taken = query::occupied(view.store, space, day);
    ids.extend(taken.values().flatten().map(|taken| taken.booking));

    // A booking whose change awaits approval may have only its approved time reserved here.
    let is_here = |booking: &Booking| {
        booking.approved_as.is_none() || (booking.space == space && booking.interval.overlaps(day))
    };
    let listed = |booking: Booking| ListedBooking {
        user: query::user(view.store, booking.user),
        shown: view.show(&booking, caller.actor()),
    };

    let mut bookings: Vec<ListedBooking> = ids
        .iter()
        .take(MAX_BOOKINGS)
        .filter_map(|id| query::booking(view.store, *id))
        .filter(is_here)
        .map(listed)
        .collect();
    bookings.sort_by_key(|listed| listed.shown.details.booking.interval.starts());

    (bookings, has_all_no_shows && ids.len() <= MAX_BOOKINGS)
}

/// The bookings that were released on this day, and whether the search got as far back as its
/// start.
fn no_shows(view: &ReadView<'_>, space: SpaceId, day: Interval) -> (BTreeSet<BookingId>, bool) {
    let mut found = BTreeSet::new();

    // The ledger is read backwards, from its newest record to the start of the day.
    let mut before = (u64::MAX, u16::MAX);
    for _ in 0..MAX_LEDGER_PAGES {
        let records = query::ledger_before(view.store, before, LEDGER_PAGE);
        let events = records.iter().map(|record| &record.event);
        let of_day: Vec<_> = events.take_while(|event| event.at >= day.starts()).collect();

        for event in &of_day {
            before = (event.index, event.ordinal);
            if let EventKind::NoShow { booking, interval, .. } = event.kind
                && interval.overlaps(day)
                && event.space == Some(space)
            {
                found.insert(booking);
            }
        }

        if of_day.len() < LEDGER_PAGE {
            return (found, true);
        }
    }

    (found, false)
}

/// The rules that some desks share, and their slots on one date.
type Zones = BTreeMap<RulesKey, (Rules, Vec<Interval>)>;

fn zones(whole: &WholeSpace, date: LocalDate) -> Result<Zones, Failure> {
    let mut zones = Zones::new();
    for desk in whole.halls.iter().flat_map(|(_, desks)| desks) {
        if let Entry::Vacant(entry) = zones.entry(desk.rules_key()) {
            let space = whole.space_at(desk);
            let slots = Schedule::of(&space)?.slots(date);
            entry.insert((space.details.rules, slots.iter().map(|slot| slot.interval).collect()));
        }
    }
    Ok(zones)
}

/// The halls in order of floor, each with the state of its desks on this day.
fn halls(
    view: &ReadView<'_>,
    whole: &WholeSpace,
    zones: &Zones,
    day: Interval,
) -> Vec<(Hall, Vec<TodayDesk>)> {
    let occupancy = Occupancy::of_space(view, whole.space.id, day);
    let is_today = day.contains(view.now);

    let of_desk = |desk: &Desk| {
        let (rules, slots) = &zones[&desk.rules_key()];
        let occupancy = occupancy.at(desk);
        let is_in_use = desk.active && whole.space.details.open;

        let free = if is_today && is_in_use {
            let is_free = |slot| occupancy.obstacle(slot, rules.buffer_minutes, None).is_none();
            free_slots(slots, rules, view.now, is_free)
        } else {
            Vec::new()
        };

        // On another date, the desk is shown as it is when its zone opens.
        let opens = slots.first().map_or(day.starts(), |slot| slot.starts());
        let at = if is_today { view.now } else { opens };
        let is_kept = Interval::new(at, at.plus_ms(1))
            .is_ok_and(|at| desk.is_reserved_from(at.starts(), None, at));
        let owner =
            if is_kept { desk.owner().and_then(|id| query::user(view.store, id)) } else { None };
        let tenant = desk.tenants.as_ref().and_then(|tenants| tenants.present(at).status.id());
        let tenant = tenant.and_then(|id| query::team(view.store, id));

        TodayDesk {
            desk: desk.clone(),
            kept_for: owner
                .map(|user| user.name().to_owned())
                .or(tenant.map(|team| team.name.into())),
            is_blocked: !is_in_use || occupancy.obstacle_at(at) == Some(Obstacle::Block),
            free,
        }
    };

    let of_hall = |(hall, desks): &(Hall, Vec<Desk>)| {
        let desks = sorted_by_name(desks, |desk| desk.label.as_str());
        (hall.clone(), desks.into_iter().map(of_desk).collect())
    };
    let halls = sorted_by_floor(&whole.halls, |(hall, _)| hall.name.as_str());
    halls.into_iter().map(of_hall).collect()
}

/// The free slots in a row that begin with the first one that has not ended, as many as one booking
/// may have. Empty if they are too few for a booking.
fn free_slots(
    slots: &[Interval],
    rules: &Rules,
    now: Instant,
    is_free: impl Fn(Interval) -> bool,
) -> Vec<Interval> {
    let longest = usize::from(rules.longest_slots.unwrap_or(u16::MAX));
    let shortest = usize::from(rules.shortest_slots.unwrap_or(1));

    let mut free: Vec<Interval> = Vec::new();
    for slot in slots.iter().filter(|slot| slot.ends() > now).take(longest) {
        let is_adjacent = free.last().is_none_or(|last| last.ends() == slot.starts());
        if !is_adjacent || !is_free(*slot) {
            break;
        }
        free.push(*slot);
    }

    if free.len() < shortest { Vec::new() } else { free }
}
