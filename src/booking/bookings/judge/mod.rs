//! The booking rules, each written once, in their order of precedence: [`Rule::ALL`].
//!
//! ```text
//!   (of a move: the booking is not cancelled, has not started or goes on running, may still be given up)
//! 2 space open, desk active
//!   (then: placed by the space's present schedule? if not, the proposer places it again)
//! 3 on the grid, in opening hours, no closure     the proposer's verdict
//! 4 not started, or in its first slot where that is allowed and no approval is needed
//! 5 notice, days ahead, longest, shortest, membership plan, open bookings, hours a week, hours a month, allowances
//! 6 the desk is not blocked, not assigned to another, is free, and the buffers around
//! 7 the user has no other booking of that kind
//! ```
//!
//! A `Case` is one candidate booking with the data that the rules read; `Case::judge` gives one rule's verdict on it. Deciding a
//! command takes the first broken rule (`Case::admit`); a dry run lists them all ([`crate::bookings::dry_run`]). Rule 1 (the caller
//! may act for the user, who may book) and the desk's existence are checked before there is a case, in `admission.rs`.
//!
//! A change of a booking is excused from the rules that it breaks no further (`changes.rs`).
//!
//! Limits are those of the desk's zone where it has rules of its own ([`ZoneRules`]), else the space's.
//!
//! Each rule reads a bounded number of keys, whatever the history: the desk's and the user's timetables of the days that the
//! interval touches, with the buffer around it, the desk's timetable of blocks, and for quotas the user's timetables of the days that can be booked, and the
//! rules of each zone on them.

mod changes;
pub(crate) mod guests;
mod memberships;
mod quotas;
mod running;

pub use changes::may_decline;
pub(crate) use changes::only_shrinks;
pub(crate) use running::{may_move, used_before};

use super::{booking::Booking, origin::Policy};
use crate::{
    View,
    command::{GridRefusal, Placement},
    gate,
    ids::{BookingId, SpaceId, UserId},
    instant::{DAY_MS, HOUR_MS, Instant, Interval, MINUTE_MS},
    keys::{self, desk_timetable::Taken},
    meetings::approval::Approval,
    reply::Refusal,
    spaces::layout::{Desk, Rules, Space, ZoneRules},
    store::Store,
};
use std::{
    cell::{Cell, OnceCell},
    sync::Arc,
};

/// The shortest booking, in milliseconds. It bounds the length of a timetable. No slot is this short.
pub(crate) const MIN_BOOKING_MS: u64 = 10 * MINUTE_MS;
/// The longest booking in a week without a clock change, in milliseconds.
const WEEK_MS: u64 = 7 * DAY_MS;
/// The longest booking, in milliseconds: a week in which the clocks go back. It bounds the number of timetables that a booking touches.
pub(crate) const MAX_BOOKING_MS: u64 = WEEK_MS + HOUR_MS;
/// The most UTC days that a booking touches: seven whole ones, and a part of one on each side.
pub(crate) const MAX_DAYS_TOUCHED: usize = 9;
/// The longest local week, in milliseconds: seven days, and one for changes of the clock.
const MAX_WEEK_MS: u64 = 8 * DAY_MS;

macro_rules! rules {
    ($($(#[$doc:meta])* $name:ident = $text:literal;)*) => {
        /// A rule of booking, in order of precedence.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Rule { $($(#[$doc])* $name,)* }

        impl Rule {
            /// All of them, in order of precedence.
            pub const ALL: &'static [Rule] = &[$(Rule::$name,)*];

            /// Its stable name, in snake case.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Rule::$name => $text,)* }
            }
        }
    };
}

rules! {
    /// For a move: the booking is not cancelled.
    NotCancelled = "not_cancelled";
    /// For a move: the booking has not started, or it is running and its past part stays.
    NotBegun = "not_begun";
    /// For a move: the cancellation deadline has not passed, or the new placement covers the old one.
    CancelDeadline = "cancel_deadline";
    /// 2: the space takes bookings.
    SpaceOpen = "space_open";
    /// 2: the desk is in use.
    DeskActive = "desk_active";
    /// The interval was placed with the current schedule. This is not a rule for users, but the following rules depend on it.
    Schedule = "schedule";
    /// 3: the interval is made of whole slots.
    Grid = "grid";
    /// 3: it lies within opening hours.
    OpeningHours = "opening_hours";
    /// 3: it touches no closure.
    Closures = "closures";
    /// 4: it has not started, or its first slot is running and may be booked.
    NotStarted = "not_started";
    /// 5: it is asked for early enough.
    MinimumNotice = "minimum_notice";
    /// 5: it is not too far ahead.
    DaysAhead = "days_ahead";
    /// 5: it is not too long.
    LongestBooking = "longest_booking";
    /// 5: it is not too short.
    ShortestBooking = "shortest_booking";
    /// 5: the user's membership plan includes the desk, and its zone is not kept for other teams.
    InPlan = "in_plan";
    /// 5: the user's open bookings.
    OpenBookings = "open_bookings";
    /// 5: the user's hours of the week.
    HoursPerWeek = "hours_per_week";
    /// 5: the hours a month of the user's membership plan, and the user's allowances.
    HoursPerMonth = "hours_per_month";
    /// 6: the desk is not blocked.
    NotBlocked = "not_blocked";
    /// 6: the desk is not assigned to another user, or is released.
    NotAssigned = "not_assigned";
    /// 6: nobody has the desk.
    DeskFree = "desk_free";
    /// 6: nor does anyone else too shortly before or after.
    Buffer = "buffer";
    /// 7: the user has no other booking of this kind at that time.
    UserFree = "user_free";
}

impl Rule {
    /// The rules for imported bookings, which may be past: not rules 4 and 5, nor the schedule, which is checked once for all rows.
    pub(crate) const OF_IMPORTS: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::DeskActive,
        Rule::Grid,
        Rule::NotBlocked,
        Rule::NotAssigned,
        Rule::DeskFree,
        Rule::Buffer,
        Rule::UserFree,
    ];
    /// The same for a booking that has ended, at a desk that is out of service now.
    pub(crate) const OF_PAST_IMPORTS: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::Grid,
        Rule::NotBlocked,
        Rule::DeskFree,
        Rule::Buffer,
        Rule::UserFree,
    ];
    /// The rules for a visit that staff record: it has happened, so only what cannot be true is refused.
    pub(crate) const OF_VISITS: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::DeskActive,
        Rule::Schedule,
        Rule::Grid,
        Rule::OpeningHours,
        Rule::Closures,
        Rule::LongestBooking,
        Rule::NotBlocked,
        Rule::NotAssigned,
        Rule::DeskFree,
        Rule::UserFree,
    ];
    /// The rules for joining a waitlist. At least one matching desk must pass them.
    pub(crate) const OF_WAITING: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::Schedule,
        Rule::Grid,
        Rule::OpeningHours,
        Rule::Closures,
        Rule::NotStarted,
        Rule::MinimumNotice,
        Rule::DaysAhead,
        Rule::LongestBooking,
        Rule::ShortestBooking,
        Rule::InPlan,
        Rule::OpenBookings,
        Rule::HoursPerWeek,
        Rule::HoursPerMonth,
        Rule::UserFree,
    ];
    /// The rules that a waitlist entry waits for: the desk itself is available.
    pub(crate) const WAITED_FOR: &'static [Rule] =
        &[Rule::DeskActive, Rule::NotBlocked, Rule::NotAssigned, Rule::DeskFree, Rule::Buffer];
    /// The rules about the user.
    pub(crate) const OF_PEOPLE: &'static [Rule] = &[
        Rule::InPlan,
        Rule::OpenBookings,
        Rule::HoursPerWeek,
        Rule::HoursPerMonth,
        Rule::UserFree,
    ];
    /// The rules about the user's other bookings.
    pub(crate) const OF_OTHER_BOOKINGS: &'static [Rule] =
        &[Rule::OpenBookings, Rule::HoursPerWeek, Rule::HoursPerMonth, Rule::UserFree];
    /// The rules about the booking that moves, not about its target.
    pub const OF_MOVES: &'static [Rule] =
        &[Rule::NotCancelled, Rule::NotBegun, Rule::CancelDeadline];
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Satisfied,
    /// Broken, with this refusal.
    Broken(Refusal),
    /// Undecided, because an earlier rule that it builds on is broken.
    Open,
}

/// A booking to be judged.
#[derive(Clone, Copy)]
pub(crate) struct Candidate<'a> {
    /// [`UserId::NOBODY`] for a guest, to whom the rules about the user do not apply.
    pub(crate) user: UserId,
    /// The host, if it is for a guest.
    pub(crate) host: Option<UserId>,
    pub(crate) policy: Policy,
    /// The interval, as the proposer placed it.
    pub(crate) placement: &'a Placement,
    /// The booking that moves. Its present place counts as free.
    pub(crate) moving: Option<Moving<'a>>,
}

#[derive(Clone, Copy)]
pub(crate) struct Moving<'a> {
    pub(crate) booking: &'a Booking,
    /// Whether the caller is exempt from the cancellation deadline.
    pub(crate) at_any_time: bool,
}

/// A candidate that has passed the rules.
#[derive(Clone)]
pub(crate) struct Admitted {
    /// The booking's user: its occupant, or the host of a guest.
    pub(crate) user: UserId,
    pub(crate) is_guest: bool,
    pub(crate) policy: Policy,
    pub(crate) desk: Desk,
    pub(crate) placement: Placement,
    /// How many slots the interval covers.
    pub(crate) slots: u16,
    /// The check-in window, if check-in is required.
    pub(crate) check_in: Option<Interval>,
    /// Whether the booking is charged to an allowance.
    pub(crate) is_charged: bool,
    /// Whether staff must approve it.
    pub(crate) needs_approval: bool,
    /// Keeps other modules from making one.
    _judged: (),
}

/// The space and the rules of one zone. A caller that judges many desks reads them once.
pub(crate) struct ZoneContext {
    space: Arc<Space>,
    /// The zone's own rules.
    zone: ZoneRules,
}

impl ZoneContext {
    pub(crate) fn of_desk(store: &dyn Store, desk: &Desk) -> ZoneContext {
        ZoneContext {
            space: keys::space::get_shared(store, desk.space).expect("a desk's space exists"),
            zone: keys::zone_rules::of_desk(store, desk).unwrap_or_default(),
        }
    }

    pub(crate) fn space(&self) -> &Space {
        &self.space
    }

    pub(crate) fn limits(&self) -> Rules {
        self.zone.limits(self.space.details.rules)
    }
}

/// A candidate with the data that the rules read.
pub(crate) struct Case<'a> {
    store: &'a dyn Store,
    now: Instant,
    /// The active format.
    format: u32,
    candidate: Candidate<'a>,
    desk: Borrowed<'a, Desk>,
    context: Borrowed<'a, ZoneContext>,
    /// The limits that apply to the desk.
    rules: Rules,
    /// The plan and team of the user or host, read on first use; `None` without either.
    membership: OnceCell<Option<Box<memberships::Membership>>>,
    /// Set when the allowances were judged, and one is charged.
    is_charged: Cell<bool>,
}

/// A value that was read for this case alone, or is shared by several cases.
enum Borrowed<'a, T> {
    Own(T),
    Shared(&'a T),
}

impl<T> std::ops::Deref for Borrowed<'_, T> {
    type Target = T;

    fn deref(&self) -> &T {
        match self {
            Borrowed::Own(own) => own,
            Borrowed::Shared(shared) => shared,
        }
    }
}

/// Whether the parts of a placement agree with each other; no honest proposer makes another.
pub(crate) fn check_coherent(placement: &Placement) -> Result<(), Refusal> {
    let week = placement.week;
    if week.contains(placement.interval.starts()) && week.length_ms() <= MAX_WEEK_MS {
        Ok(())
    } else {
        Err(Refusal::BadCommand)
    }
}

/// Whether a booking can be changed at all.
///
/// # Errors
/// It is cancelled, or it has started.
pub(crate) fn may_change(booking: &Booking, now: Instant) -> Result<(), Refusal> {
    if booking.cancelled_at.is_some() {
        return Err(Refusal::BookingCancelled);
    }
    if booking.interval.starts() <= now {
        return Err(Refusal::AlreadyStarted);
    }
    Ok(())
}

/// Whether its user can still give a booking up.
///
/// # Errors
/// It starts too soon.
pub(crate) fn may_give_up(
    store: &dyn Store,
    booking: &Booking,
    now: Instant,
) -> Result<(), Refusal> {
    if let Some(approved) = booking.as_approved() {
        return may_give_up(store, &approved, now);
    }
    let minutes = cancel_notice_minutes(store, booking);
    let left_ms = booking.interval.starts().ms_since(now);
    if left_ms < u64::from(minutes) * MINUTE_MS {
        return Err(Refusal::TooLateToCancel { minutes });
    }
    Ok(())
}

/// How long before its start a booking's user must give it up.
#[must_use]
pub fn cancel_notice_minutes(store: &dyn Store, booking: &Booking) -> u32 {
    // It is not certain yet, and others may be waiting.
    let is_open = booking.hold.is_some() || booking.approval.get() == Some(Approval::Pending);
    if is_open || booking.unavailable.is_some() {
        return 0;
    }
    let desk = keys::DESK.get(store, booking.desk).expect("a booked desk is never deleted");
    let space =
        keys::space::get_shared(store, booking.space).expect("a booked space is never deleted");
    keys::zone_rules::limits_of_desk(store, &space, &desk).cancel_notice_minutes
}

impl<'a> Case<'a> {
    pub(super) fn of(view: View<'a>, candidate: Candidate<'a>, desk: Desk) -> Self {
        let context = Borrowed::Own(ZoneContext::of_desk(view.store, &desk));
        Self::new(view, candidate, Borrowed::Own(desk), context)
    }

    pub(super) fn at(
        view: View<'a>,
        candidate: Candidate<'a>,
        desk: &'a Desk,
        context: &'a ZoneContext,
    ) -> Self {
        Self::new(view, candidate, Borrowed::Shared(desk), Borrowed::Shared(context))
    }

    fn new(
        View { store, now, format }: View<'a>,
        candidate: Candidate<'a>,
        desk: Borrowed<'a, Desk>,
        context: Borrowed<'a, ZoneContext>,
    ) -> Self {
        Case {
            store,
            now,
            format,
            candidate,
            rules: context.limits(),
            desk,
            context,
            membership: OnceCell::new(),
            is_charged: Cell::new(false),
        }
    }

    pub(crate) fn is_in(&self, space: SpaceId) -> bool {
        self.desk.space == space
    }

    /// Judges the candidate by the rules of its origin.
    ///
    /// # Errors
    /// The first rule that is broken.
    pub(crate) fn admit(&self) -> Result<Admitted, Refusal> {
        self.admit_by(self.candidate.policy.rules)
    }

    /// As [`Self::admit`], by some rules only, for a trial whose result is not kept.
    pub(crate) fn admit_by(&self, rules: &[Rule]) -> Result<Admitted, Refusal> {
        if let Some(refusal) = self.broken(rules) {
            return Err(refusal);
        }
        let Candidate { user, host, policy, placement, .. } = self.candidate;
        Ok(Admitted {
            user: host.unwrap_or(user),
            is_guest: host.is_some(),
            policy,
            desk: self.desk.clone(),
            placement: *placement,
            // A booking that stays where it is passes, whatever the grid is by now.
            slots: self.slots().unwrap_or_default(),
            check_in: self.check_in_window(),
            is_charged: self.is_charged.get(),
            needs_approval: self.needs_approval(),
            _judged: (),
        })
    }

    /// The refusal of the first broken rule among `rules`, which are in order.
    pub(crate) fn broken(&self, rules: &[Rule]) -> Option<Refusal> {
        rules.iter().find_map(|rule| match self.judge(*rule) {
            Verdict::Broken(refusal) => Some(refusal),
            Verdict::Satisfied | Verdict::Open => None,
        })
    }

    pub(crate) fn judge(&self, rule: Rule) -> Verdict {
        if self.stays_put() && !matches!(rule, Rule::NotCancelled | Rule::NotBegun) {
            return Verdict::Satisfied;
        }
        match self.verdict(rule) {
            Verdict::Broken(_) if self.is_excused(rule) => Verdict::Satisfied,
            verdict => verdict,
        }
    }

    fn verdict(&self, rule: Rule) -> Verdict {
        match rule {
            Rule::NotCancelled | Rule::NotBegun | Rule::CancelDeadline => self.leaving(rule),
            Rule::SpaceOpen => {
                let space = &self.context.space;
                kept(space.details.open && !space.is_archived(), || Refusal::SpaceClosed)
            }
            Rule::DeskActive => {
                kept(self.desk.active && !self.desk.is_archived(), || Refusal::DeskInactive)
            }
            Rule::Schedule => self.schedule(),
            Rule::Grid | Rule::OpeningHours | Rule::Closures => self.grid(rule),
            Rule::NotStarted if self.interval().starts() > self.now => Verdict::Satisfied,
            Rule::NotStarted if self.may_have_started() => match self.candidate.moving {
                // A move by staff leaves it pending, so it would expire at once.
                Some(it) if it.at_any_time && it.booking.is_pending() => {
                    Verdict::Broken(Refusal::ApprovalPending)
                }
                _ => kept(!self.needs_approval(), || Refusal::ApprovalRequired),
            },
            Rule::NotStarted => Verdict::Broken(Refusal::InThePast),
            Rule::MinimumNotice => self.minimum_notice(),
            Rule::DaysAhead => {
                kept(self.now >= self.candidate.placement.bookable_from, || Refusal::TooFarAhead)
            }
            Rule::LongestBooking => self.longest(),
            Rule::ShortestBooking => self.shortest(),
            Rule::OpenBookings | Rule::HoursPerWeek | Rule::UserFree
                if self.candidate.user == UserId::NOBODY =>
            {
                Verdict::Satisfied
            }
            Rule::OpenBookings => self.open_bookings(),
            Rule::HoursPerWeek => self.hours_per_week(),
            Rule::InPlan => self.in_plan(),
            Rule::HoursPerMonth => match self.hours_per_month() {
                Verdict::Satisfied => self.allowances(),
                broken => broken,
            },
            Rule::NotAssigned => self.not_assigned(),
            Rule::NotBlocked => self.not_blocked(),
            Rule::DeskFree => self.desk_free(),
            Rule::Buffer => self.buffer(),
            Rule::UserFree => self.user_free(),
        }
    }

    fn interval(&self) -> Interval {
        self.candidate.placement.interval
    }

    /// Whether another booking than the one that moves.
    fn is_other(&self, booking: BookingId) -> bool {
        self.candidate.moving.is_none_or(|moving| moving.booking.id != booking)
    }

    /// Whether the booking that moves is to go where it is: that changes nothing and is always allowed.
    fn stays_put(&self) -> bool {
        self.candidate.moving.is_some_and(|Moving { booking, .. }| {
            booking.desk == self.desk.id && booking.interval == self.interval()
        })
    }

    fn leaving(&self, rule: Rule) -> Verdict {
        let Some(Moving { booking, at_any_time }) = self.candidate.moving else {
            return Verdict::Satisfied;
        };
        if self.running().is_some() {
            let holds = rule != Rule::NotBegun || self.continues(booking);
            return kept(holds, || Refusal::AlreadyStarted);
        }
        let change = may_change(booking, self.now);
        match (rule, change) {
            (Rule::NotCancelled, Err(refusal @ Refusal::BookingCancelled))
            | (Rule::NotBegun, Err(refusal @ Refusal::AlreadyStarted)) => Verdict::Broken(refusal),
            (Rule::NotBegun | Rule::CancelDeadline, Err(Refusal::BookingCancelled))
            | (Rule::CancelDeadline, Err(_)) => Verdict::Open,
            (Rule::CancelDeadline, Ok(())) => {
                let gives_nothing_up =
                    booking.desk == self.desk.id && self.interval().covers(booking.interval);
                if at_any_time || gives_nothing_up {
                    return Verdict::Satisfied;
                }
                may_give_up(self.store, booking, self.now)
                    .map_or_else(Verdict::Broken, |()| Verdict::Satisfied)
            }
            _ => Verdict::Satisfied,
        }
    }

    fn schedule(&self) -> Verdict {
        let placement = self.candidate.placement;
        let space = &self.context.space;
        let current = space.schedule_revision;
        kept(placement.space == space.id && placement.schedule_revision == current, || {
            Refusal::StaleSchedule { current }
        })
    }

    /// How many slots the interval covers, if it lies on the grid.
    fn slots(&self) -> Option<u16> {
        let grid = self.candidate.placement.grid.ok()?;
        let whole = grid.slots > 0 && self.interval().length_ms() >= MIN_BOOKING_MS;
        whole.then_some(grid.slots)
    }

    /// The proposer reports the first of the three grid rules that is broken, and does not check the later ones.
    fn grid(&self, rule: Rule) -> Verdict {
        let (broken, refusal) = match self.candidate.placement.grid {
            Ok(_) if self.slots().is_some() => return Verdict::Satisfied,
            Ok(_) | Err(GridRefusal::OffGrid) => (Rule::Grid, Refusal::OffGrid),
            Err(GridRefusal::OutsideOpeningHours) => {
                (Rule::OpeningHours, Refusal::OutsideOpeningHours)
            }
            Err(GridRefusal::Closed) => (Rule::Closures, Refusal::Closed),
        };
        match rule.cmp(&broken) {
            std::cmp::Ordering::Less => Verdict::Satisfied,
            std::cmp::Ordering::Equal => Verdict::Broken(refusal),
            std::cmp::Ordering::Greater => Verdict::Open,
        }
    }

    fn minimum_notice(&self) -> Verdict {
        let notice_ms = u64::from(self.rules.minimum_notice_minutes) * MINUTE_MS;
        kept(
            self.interval().starts().ms_since(self.now) >= notice_ms || self.needs_no_notice(),
            || Refusal::TooShortNotice,
        )
    }

    /// Whether it is longer than a week. From format 7, that is the local week in which it starts, if the clocks go back in it.
    pub(crate) fn is_over_a_week(&self) -> bool {
        let local_week_ms = self.candidate.placement.week.length_ms();
        let longest_ms = if gate::FOLLOWS_LOCAL_WEEKS.is_enabled(self.format) {
            local_week_ms.clamp(WEEK_MS, MAX_BOOKING_MS)
        } else {
            WEEK_MS
        };
        self.interval().length_ms() > longest_ms
    }

    fn longest(&self) -> Verdict {
        if self.is_over_a_week() {
            return Verdict::Broken(Refusal::TooLong);
        }
        let longest = self.rules.longest_slots.unwrap_or(u16::MAX);
        self.slots().map_or(Verdict::Open, |slots| kept(slots <= longest, || Refusal::TooLong))
    }

    fn shortest(&self) -> Verdict {
        // The remainder of a booking that moves to another desk may be below the minimum.
        let Some(min) = self.rules.shortest_slots.filter(|_| self.used().is_none()) else {
            return Verdict::Satisfied;
        };
        self.slots().map_or(Verdict::Open, |slots| kept(slots >= min, || Refusal::TooShort { min }))
    }

    fn not_blocked(&self) -> Verdict {
        let space = self.desk.space;
        let interval = self.interval();
        let timetable = keys::block_timetable::get(self.store, space, self.desk.id);
        let in_the_way = timetable.iter().find(|blocked| {
            blocked.interval.overlaps(interval) && blocked.is_in_force(self.now, self.format)
        });
        in_the_way.map_or(Verdict::Satisfied, |blocked| {
            let block = keys::BLOCK.get(self.store, (space, blocked.block));
            Verdict::Broken(Refusal::DeskBlocked {
                blocked: blocked.interval,
                reason: block.and_then(|block| block.reason),
            })
        })
    }

    fn desk_free(&self) -> Verdict {
        let interval = self.interval();
        for day in self.days_touched() {
            let timetable =
                keys::desk_timetable::get(self.store, self.desk.space, day, self.desk.id);
            let in_the_way =
                timetable.overlapping(interval).find(|taken| self.is_other(taken.booking));
            if let Some(taken) = in_the_way {
                return Verdict::Broken(Refusal::SlotTaken { taken: taken.interval });
            }
        }
        Verdict::Satisfied
    }

    /// Ignores overlapping bookings and the user's own: see [`Rules::buffer_minutes`].
    fn buffer(&self) -> Verdict {
        let interval = self.interval();
        let minutes = self.rules.buffer_minutes;
        if minutes == 0 {
            return Verdict::Satisfied;
        }
        let around = interval.widened(u64::from(minutes) * MINUTE_MS);
        for day in around.days().take(MAX_DAYS_TOUCHED + 2) {
            let timetable =
                keys::desk_timetable::get(self.store, self.desk.space, day, self.desk.id);
            let near =
                timetable.overlapping(around).filter(|taken| !taken.interval.overlaps(interval));
            for taken in near.filter(|taken| self.is_other(taken.booking)) {
                if !self.is_the_users(&taken) && self.comes_closer_to(taken.interval) {
                    let taken = taken.interval;
                    return Verdict::Broken(Refusal::BufferRequired { taken, minutes });
                }
            }
        }
        Verdict::Satisfied
    }

    fn is_the_users(&self, taken: &Taken) -> bool {
        let day = taken.interval.starts().day();
        let stays =
            keys::user_timetable::get(self.store, self.candidate.user, self.desk.kind(), day);
        stays.lines().any(|stay| stay.booking == taken.booking)
    }

    fn user_free(&self) -> Verdict {
        let interval = self.interval();
        for day in self.days_touched() {
            let timetable =
                keys::user_timetable::get(self.store, self.candidate.user, self.desk.kind(), day);
            let in_the_way =
                timetable.overlapping(interval).find(|stay| self.is_other(stay.booking));
            if let Some(stay) = in_the_way {
                return Verdict::Broken(Refusal::UserAlreadyBooked { booking: stay.booking });
            }
        }
        Verdict::Satisfied
    }

    /// The UTC days that the interval touches; of one that is longer than any booking, as many as a booking can touch.
    fn days_touched(&self) -> impl Iterator<Item = crate::instant::UtcDay> + use<> {
        self.interval().days().take(MAX_DAYS_TOUCHED)
    }
}

fn kept(holds: bool, otherwise: impl FnOnce() -> Refusal) -> Verdict {
    if holds { Verdict::Satisfied } else { Verdict::Broken(otherwise()) }
}
