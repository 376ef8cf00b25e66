//! The day view of a space: the state of every slot of every desk, for one viewer.
//!
//! A day judges slots like the availability does, and adds the slots that the availability omits:
//! those that are taken, blocked, past or the viewer's own. Like the availability, it does not
//! guarantee that a booking will succeed.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use mesto_booking::model::{Desk, DeskKind, Hall, Rules, Space, ZoneRules};
use mesto_booking::query::Blocked;
use mesto_booking::rules::memberships::access::PlanAccess;
use mesto_booking::rules::memberships::offices;
use mesto_booking::rules::memberships::team::is_reserved_for_other_teams;
use mesto_booking::values::{
    BlockId, BookingId, DeskId, LocalDate, MINUTE_MS, Reason, SpaceId, UserId, ZoneId, gate,
};
use mesto_booking::{Instant, Interval, query};

use super::availability::{ZoneSlots, span};
use super::grids::Grids;
use super::layout::WholeSpace;
use super::occupancy::{DeskOccupancy, Obstacle, Occupancy};
use crate::shared::collation::sorted_by_name;
use crate::shared::{
    Caller, Consistency, Failure, Indexed, LocalTime, ReadView, Schedule, Slot, boxed, collation,
};
use crate::use_cases::Service;
use crate::use_cases::memberships::balances::time_that_fits_ms;

/// How many days, from today on, are searched for one with a slot that can still be booked.
const DAYS_LOOKED_AHEAD: usize = 14;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WhichDay {
    On(LocalDate),
    /// The first from today on with a slot that can still be booked.
    Next,
}

/// The state of a desk's slot, as the viewer sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cell {
    /// The slot appears to be bookable.
    Free,
    /// The viewer has booked the slot.
    Mine(BookingId),
    /// Someone else has booked it, or it is assigned to someone else.
    Taken,
    /// The desk is blocked, out of service, or not in the viewer's membership plan.
    Blocked,
    /// It starts too soon to be booked by the rules, or has started and can no longer be booked.
    Over,
    /// The desk's zone is not open then, or that day cannot be booked yet.
    Closed,
}

/// A moment at which a booking that starts on a day can end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SlotEnd {
    pub at: Instant,
    /// How many days later that is; midnight belongs to the day that it ends.
    pub day: u8,
    /// The local time, in minutes after midnight.
    pub minute: u16,
}

/// A local day of a space.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Day {
    pub space: Space,
    /// The rules of the zones that have some of their own.
    pub zone_rules: BTreeMap<ZoneId, ZoneRules>,
    /// In order of floor and name.
    pub halls: Vec<Hall>,
    pub date: LocalDate,
    /// Today, in the space.
    pub today: LocalDate,
    /// The last day that can be booked, by the space's own rules.
    pub last: LocalDate,
    pub now: Instant,
    /// The earliest start that is bookable anywhere in the space, except for the running slot.
    pub bookable: Instant,
    /// Whether the viewer can book the running slot somewhere in the space.
    pub books_running: bool,
    /// The desks that the viewer's membership plan does not include, or that are kept for other
    /// teams.
    pub desks_outside_plan: BTreeSet<DeskId>,
    /// Whether the reason is that the viewer has no membership on this date.
    pub lacks_membership: bool,
    /// The time that is left of the viewing member's allowances on that date, for each kind that
    /// has a limit.
    pub allowance_ms: BTreeMap<DeskKind, u64>,
    /// Why the space does not open, if this is a closure.
    pub closure: Option<Option<Reason>>,
    /// When that day can first be booked somewhere in the space, if it cannot be yet.
    pub opens: Option<Instant>,
    /// The reasons for that day's blocks, for signed-in viewers.
    pub blocks: Vec<(DeskId, Interval, Reason)>,
    /// The people who have agreed to be shown, ordered by desk. Empty until [`Service::add_people`]
    /// fills it.
    pub people: Vec<query::Presence>,
    /// The slots in order of start: the space's, and those of zones with their own hours or slot
    /// length. If nights were asked for, the slots of the later days follow, as far as a booking
    /// can run into them.
    pub slots: Vec<Slot>,
    /// How many of the slots lie on the date itself.
    pub slots_of_date: usize,
    /// The possible ends of bookings that start on the date, in order. Ends on later days are
    /// included, whether or not their slots were requested.
    pub ends: Vec<SlotEnd>,
    pub grids: Grids,
    /// The present time of the booking that is being moved.
    pub moving: Option<Interval>,
    /// Every desk with its slots, in natural order of hall and label.
    pub desks: Vec<(Desk, Vec<Cell>)>,
}

impl Day {
    /// The slots in which a booking can start: those of plain desks, unless
    /// [`Self::offer_times_of`] has named others.
    pub fn first_slots(&self) -> &[Slot] {
        let offered = self.grids.offered();
        let later = self.slots.get(self.slots_of_date);
        &offered[..offered.partition_point(|slot| later.is_none_or(|later| slot < later))]
    }

    /// Whether a slot starts late enough to be booked somewhere in the space.
    pub fn is_bookable(&self, slot: &Slot) -> bool {
        is_bookable(slot, self.bookable, self.books_running.then_some(self.now))
    }

    /// The limits at a desk.
    pub fn limits_at(&self, desk: &Desk) -> Rules {
        desk.limits(&self.space, &self.zone_rules)
    }

    /// Whether a booking of this length is within a desk's maximum.
    pub fn allows_length(&self, desk: &Desk, length_ms: u64) -> bool {
        let slot_ms = u64::from(self.grids.slot_minutes(desk.zone)) * MINUTE_MS;
        let longest = self.limits_at(desk).longest_slots;
        longest.is_none_or(|slots| length_ms <= u64::from(slots) * slot_ms)
    }

    /// Returns the reason for a desk's block within an interval, if one was given.
    pub fn why_blocked(&self, desk: DeskId, within: Interval) -> Option<&str> {
        let block =
            self.blocks.iter().find(|(blocked, span, _)| *blocked == desk && span.overlaps(within));
        block.map(|(_, _, reason)| reason.as_str())
    }
}

impl Service {
    /// A local day of a space, named by id or slug. The slots of the booking `moving` count as
    /// free.
    #[boxed]
    pub async fn day(
        &self,
        caller: Option<&Caller>,
        consistency: Consistency,
        space: &str,
        which: WhichDay,
        moving: Option<BookingId>,
    ) -> Result<Indexed<Day>, Failure> {
        self.days(caller, consistency, space, (which, 0), moving).await
    }

    /// Like [`Self::day`], for a booking that spans `nights` midnights.
    #[boxed]
    pub async fn days(
        &self,
        caller: Option<&Caller>,
        consistency: Consistency,
        space: &str,
        which: (WhichDay, u8),
        moving: Option<BookingId>,
    ) -> Result<Indexed<Day>, Failure> {
        self.read(caller, consistency, |view| {
            let whole = self.whole_space(view, query::space_id(view.store, space)?)?;
            Some(day(view, &whole, which, moving))
        })
        .await?
        .found_or(Failure::NotFound("space"))?
        .transpose()
    }

    /// As [`Self::days`] from this node's state, for the page of a booking. Its space may be
    /// archived by now.
    #[boxed]
    pub async fn days_of_booking(
        &self,
        caller: &Caller,
        space: SpaceId,
        which: (WhichDay, u8),
    ) -> Result<Day, Failure> {
        self.read_own(caller, Consistency::LOCAL, |view| {
            let archived =
                || Some(super::layout::whole(view.store, query::space(view.store, space)?).into());
            let whole = self.whole_space(view, space).or_else(archived)?;
            Some(day(view, &whole, which, None))
        })
        .await?
        .value
        .ok_or(Failure::NotFound("space"))?
    }
}

fn day(
    view: &ReadView<'_>,
    whole: &WholeSpace,
    (which, nights): (WhichDay, u8),
    moving: Option<BookingId>,
) -> Result<Day, Failure> {
    let space = &whole.space;
    let schedule = Schedule::of(space)?;
    let today = schedule.date_of(view.now).ok_or(Failure::NotFound("day"))?;

    // A slot that starts exactly now counts as started.
    let bookable = view.now.plus_ms(least_notice_ms(whole).max(1));
    let books_running = may_always_book_running(view, space.id, moving)
        || whole.all_limits().any(|limits| limits.offers_running_slot());

    let can_book = |slot: &Slot| is_bookable(slot, bookable, books_running.then_some(view.now));
    let date = match which {
        WhichDay::On(date) => date,
        WhichDay::Next => next_with_slots(&schedule, today, can_book).unwrap_or(today),
    };
    let last = schedule
        .days_from(today)
        .take(usize::from(space.details.rules.days_ahead) + 1)
        .last()
        .unwrap_or(today);
    let closures = &space.details.closures;
    let closure =
        closures.iter().find(|closure| closure.covers(date)).map(|closure| closure.reason.clone());

    let DayContents { slots, grids, desks, opens, blocks, desks_outside_plan, lacks_membership } =
        contents(view, whole, (date, nights), moving)?;
    let is_of_date = |slot: &Slot| schedule.date_of(slot.interval.starts()) <= Some(date);

    // Allowances are shown to a member who makes a new booking.
    let moving = moving.and_then(|id| query::booking(view.store, id));
    let member = view.caller.filter(|caller| !caller.manages(whole.space.id) && moving.is_none());
    let allowance_of = |kind| Some((kind, time_that_fits_ms(view, member?.user, kind, date)?));

    let day = Day {
        allowance_ms: DeskKind::ALL.into_iter().filter_map(allowance_of).collect(),
        slots_of_date: slots.partition_point(is_of_date),
        ends: Vec::new(),
        grids,
        moving: moving.map(|booking| booking.interval),
        halls: halls_by_floor(whole).iter().map(|(hall, _)| hall.clone()).collect(),
        date,
        today,
        last,
        now: view.now,
        bookable,
        books_running,
        desks_outside_plan,
        lacks_membership,
        closure,
        opens: opens.filter(|from| *from > view.now),
        blocks,
        people: Vec::new(),
        slots,
        desks,
        space: space.clone(),
        zone_rules: whole.zone_rules.clone(),
    };
    Ok(day.offering_desks())
}

fn halls_by_floor(whole: &WholeSpace) -> Vec<&(Hall, Vec<Desk>)> {
    collation::sorted_by_floor(&whole.halls, |(hall, _)| hall.name.as_str())
}

/// The shortest minimum notice that applies anywhere in the space.
fn least_notice_ms(whole: &WholeSpace) -> u64 {
    let least = whole.all_limits().map(|limits| limits.minimum_notice_minutes).min();
    u64::from(least.unwrap_or(0)) * MINUTE_MS
}

fn next_with_slots(
    schedule: &Schedule<'_>,
    today: LocalDate,
    can_book: impl Fn(&Slot) -> bool,
) -> Option<LocalDate> {
    let mut days = schedule.days_from(today).take(DAYS_LOOKED_AHEAD);
    days.find(|date| schedule.slots(*date).iter().any(&can_book))
}

/// Whether a slot starts at `bookable` or later, or runs at `running`.
fn is_bookable(slot: &Slot, bookable: Instant, running: Option<Instant>) -> bool {
    slot.interval.starts() >= bookable || running.is_some_and(|now| slot.interval.contains(now))
}

/// Whether the viewer can have the running slot whatever the rules say: as staff, or for a running
/// booking that changes desks.
fn may_always_book_running(view: &ReadView<'_>, space: SpaceId, moving: Option<BookingId>) -> bool {
    let moving = moving.and_then(|id| query::booking(view.store, id));
    gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(view.format)
        && (view.caller.is_some_and(|caller| caller.manages(space))
            || moving.is_some_and(|booking| booking.is_running(view.now)))
}

/// The contents of a day, as in [`Day`], except that `opens` may be in the past.
struct DayContents {
    slots: Vec<Slot>,
    grids: Grids,
    desks: Vec<(Desk, Vec<Cell>)>,
    opens: Option<Instant>,
    blocks: Vec<(DeskId, Interval, Reason)>,
    desks_outside_plan: BTreeSet<DeskId>,
    lacks_membership: bool,
}

/// The slots of one zone, on a date and in the nights that were asked for.
struct ZoneDay {
    zone: ZoneSlots,
    /// The ends of all slots that a booking from the date can reach, in any night.
    ends: Vec<Instant>,
}

impl ZoneDay {
    /// `space` is the space as the zone sees it.
    fn of(space: &Space, date: LocalDate, nights: u8) -> Result<Self, Failure> {
        let schedule = Schedule::of(space)?;
        let mut zone = ZoneSlots::of(space, date)?;
        let later = schedule.slots_after(date);
        let ends = zone.slots.iter().chain(&later).map(|slot| slot.interval.ends()).collect();

        let last_date = date.plus_days(nights.into());
        let is_wanted = |slot: &Slot| schedule.date_of(slot.interval.starts()) <= last_date;
        zone.slots.extend(later.into_iter().take_while(is_wanted));
        Ok(Self { zone, ends })
    }
}

fn slot_end(space: &Space, date: LocalDate, at: Instant) -> Option<SlotEnd> {
    let local = LocalTime::of_end(at, &space.details.time_zone);
    let days = local.date.days_since_epoch();
    Some(SlotEnd {
        at,
        day: u8::try_from(days.checked_sub(date.days_since_epoch())?).ok()?,
        minute: local.minute,
    })
}

/// Lays out a day's slots, and fills in the cell of every desk for each.
fn contents(
    view: &ReadView<'_>,
    whole: &WholeSpace,
    (date, nights): (LocalDate, u8),
    moving: Option<BookingId>,
) -> Result<DayContents, Failure> {
    let space = &whole.space;
    let desks: Vec<Desk> = halls_by_floor(whole)
        .into_iter()
        .flat_map(|(_, desks)| sorted_by_name(desks, |desk| desk.label.as_str()))
        .cloned()
        .collect();

    // Desks with the same rules share their slots.
    let mut by_rules = BTreeMap::new();
    for desk in &desks {
        if let Entry::Vacant(entry) = by_rules.entry(desk.rules_key()) {
            entry.insert(ZoneDay::of(&whole.space_at(desk), date, nights)?);
        }
    }

    // The day lists the slots of every desk. The grids say which of those a form offers for each.
    let distinct: BTreeSet<Slot> =
        by_rules.values().flat_map(|day| &day.zone.slots).copied().collect();
    let slots: Vec<Slot> = distinct.into_iter().collect();
    let zone_grids = by_rules.iter().map(|(key, day)| {
        let ends = day.ends.iter().filter_map(|at| slot_end(space, date, *at));
        (key.zone, &day.zone.slots, ends.collect())
    });
    let grids = Grids::of(whole, &slots, zone_grids);
    let opens = by_rules.values().filter_map(|day| day.zone.bookable_from).min();

    let Some(span) = span(&slots) else {
        return Ok(DayContents {
            slots,
            grids,
            desks: desks.into_iter().map(|desk| (desk, Vec::new())).collect(),
            opens,
            blocks: Vec::new(),
            desks_outside_plan: BTreeSet::new(),
            lacks_membership: false,
        });
    };

    // A booking that is being moved does not stand in its own way.
    let mut occupancy = Occupancy::of_space(view, space.id, span);
    for timetable in occupancy.taken.values_mut() {
        timetable.retain(|taken| Some(taken.booking) != moving);
    }

    let viewer = view.caller.map(|caller| caller.user);
    let own_bookings: BTreeSet<BookingId> = match viewer {
        Some(user) => {
            query::stays(view.store, user, span).into_iter().map(|stay| stay.booking).collect()
        }
        None => BTreeSet::new(),
    };
    let always_running = may_always_book_running(view, space.id, moving);

    // Staff also book for others, whose plans differ.
    let member = view.caller.filter(|caller| !caller.manages(space.id));
    let access =
        member.map(|member| (member.user, query::plan_access(view.judged(), member.user, date)));
    let is_in_plan = |desk: &Desk| {
        access.as_ref().is_none_or(|(user, access)| {
            access.allows(desk, offices::is_theirs_on(view.store, desk, *user, date))
                && !is_reserved_for_other_teams(view.store, *user, desk, date)
        })
    };
    let desks_outside_plan =
        desks.iter().filter(|desk| !is_in_plan(desk)).map(|desk| desk.id).collect();
    let lacks_membership = matches!(access, Some((_, PlanAccess::Nothing)));

    let with_cells = |desk: Desk| {
        let zone = &by_rules[&desk.rules_key()].zone;
        let seen = offices::as_seen_by(view.store, &desk, viewer);
        let row = DeskRow {
            now: view.now,
            viewer,
            own_bookings: &own_bookings,
            zone,
            occupancy: occupancy.at(&seen),
            books_running: always_running || zone.offers_running,
            is_offered: is_in_plan(&desk) && desk.active && space.details.open,
        };
        let cells = slots.iter().map(|slot| row.cell(slot)).collect();
        (desk, cells)
    };
    let desks = desks.into_iter().map(with_cells).collect();

    let blocks = match view.caller {
        Some(_) => block_reasons(view, space.id, span, &occupancy.blocked),
        None => Vec::new(),
    };
    Ok(DayContents { slots, grids, desks, opens, blocks, desks_outside_plan, lacks_membership })
}

/// Everything that decides the cells of one desk, for one viewer.
struct DeskRow<'a> {
    now: Instant,
    viewer: Option<UserId>,
    own_bookings: &'a BTreeSet<BookingId>,
    zone: &'a ZoneSlots,
    occupancy: DeskOccupancy<'a>,
    /// Whether the viewer can book the running slot here.
    books_running: bool,
    /// Whether the desk is in service and in the viewer's plan, in a space that takes bookings.
    is_offered: bool,
}

impl DeskRow<'_> {
    /// Returns the state of a slot. Where several apply, the first in this order wins.
    #[inline]
    fn cell(&self, slot: &Slot) -> Cell {
        // The day also lists the slots of other zones.
        if !self.zone.slots.contains(slot) {
            return Cell::Closed;
        }

        // The viewer's own booking shows as such, even when it is over.
        let obstacle =
            self.occupancy.obstacle(slot.interval, self.zone.buffer_minutes, self.viewer);
        if let Some(Obstacle::Booking(booking)) = obstacle
            && self.own_bookings.contains(&booking)
        {
            return Cell::Mine(booking);
        }

        let starts = slot.interval.starts();
        let is_walk_in = || self.books_running && slot.interval.contains(self.now);
        if starts <= self.now && !is_walk_in() {
            return Cell::Over;
        }
        if self.zone.bookable_from.is_none_or(|from| from > self.now) {
            return Cell::Closed;
        }
        if starts.ms_since(self.now) < self.zone.notice_ms && !is_walk_in() {
            return Cell::Over;
        }
        if !self.is_offered {
            return Cell::Blocked;
        }

        match obstacle {
            Some(Obstacle::Block) => Cell::Blocked,
            Some(Obstacle::Booking(_) | Obstacle::Buffer | Obstacle::Assignment) => Cell::Taken,
            None => Cell::Free,
        }
    }
}

/// Returns why desks are blocked within a time. A block may cover many desks, and is read only
/// once.
fn block_reasons(
    view: &ReadView<'_>,
    space: SpaceId,
    within: Interval,
    blocked: &BTreeMap<DeskId, Vec<Blocked>>,
) -> Vec<(DeskId, Interval, Reason)> {
    let mut known: BTreeMap<BlockId, Option<Reason>> = BTreeMap::new();
    let mut found = Vec::new();

    for (desk, blocks) in blocked {
        for blocked in blocks.iter().filter(|blocked| blocked.interval.overlaps(within)) {
            let read = || query::block(view.store, space, blocked.block)?.reason;
            if let Some(reason) = known.entry(blocked.block).or_insert_with(read) {
                found.push((*desk, blocked.interval, reason.clone()));
            }
        }
    }
    found
}
