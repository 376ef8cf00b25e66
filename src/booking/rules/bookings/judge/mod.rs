//! The booking rules: judges whether a booking may be made, or moved.
//!
//! A `Candidate` is the booking that is asked for. A `Case` is a candidate together with the data
//! that the rules read, and `Case::judge` gives one rule's [`Verdict`] on it. A command is refused
//! for the first broken rule (`Case::admit`), and a [dry run](crate::rules::bookings::dry_run)
//! lists the verdicts of all. Each rule is written once, so the two cannot disagree.
//!
//! The order of the rules, [`Rule::ALL`], decides which refusal is stored as a command's reply.
//! Every node must arrive at the same one, so a change of the order needs a new format. The steps
//! have the numbers of `docs/guide/rules.md`:
//!
//! | step | what must hold | where |
//! |---|---|---|
//! | 1 | the caller may act for the user, who may book | `../admission.rs` |
//! | | for a move: the booking may leave its present place | `cancellation.rs` |
//! | 2 | the space is open, and the desk is in service | here |
//! | 3 | the time is on the slot grid, in opening hours, and in no closure | `time.rs` |
//! | 4 | the time has not started, or the running slot may be booked | `running.rs` |
//! | 5 | notice, days ahead, longest and shortest duration | `time.rs` |
//! | | the user's plan and team include the desk | `memberships.rs` |
//! | | open bookings, and hours a week | `quotas.rs` |
//! | | hours a day | `daily_hours.rs` |
//! | | hours a month, and allowances | `memberships.rs` |
//! | 6 | the desk is not blocked, assigned or taken, and the buffer is kept | `conflicts.rs` |
//! | 7 | the user has no other booking of that kind | `conflicts.rs` |
//!
//! A candidate is made of whole slots. Steps 6 and 7 look at the time that it would occupy, which
//! begins later if a booking has ended within the running slot (`occupied.rs`).
//!
//! A change of a booking is excused from the rules that it breaks no further (`changes.rs`).
//! Staff can override some rules (`overrides.rs`).
//!
//! Limits are those of the desk's zone where it has rules of its own ([`ZoneRules`]), and else the
//! space's.
//!
//! Each rule reads a bounded number of keys, however long the history is: mostly the timetables of
//! the desk and the user for the days that the interval touches. Quotas read the user's timetables
//! of the days that can be booked, and the rules of each zone on them.

mod cancellation;
mod changes;
mod conflicts;
mod daily_hours;
pub(crate) mod guests;
mod memberships;
mod occupied;
mod overrides;
mod quotas;
mod rule;
mod running;
mod strangers;
mod time;

pub use cancellation::{cancel_notice_minutes, charged_after_leaving, may_decline};
pub(crate) use cancellation::{is_too_late_to_cancel, may_change, may_give_up, may_move};
pub(crate) use changes::{charge_percent_after, only_shrinks};
pub(crate) use occupied::has_room_for_short_bookings;
pub use rule::{Rule, Verdict};
pub(crate) use running::used_before;
pub(crate) use time::{MAX_BOOKING_MS, MAX_DAYS_TOUCHED, check_coherent};

use super::origin::{Applies, Policy};
use crate::model::{Booking, Desk, Overrides, Placement, Refusal, Rules, Space, ZoneRules};
use crate::store::{Store, View, keys};
use crate::values::{Amount, BookingId, Instant, Interval, Since, SpaceId, UserId, gate};
use rule::require;
use std::{
    cell::{Cell, OnceCell},
    sync::Arc,
};

/// A booking to be judged: a new one, or the new place of one that moves.
#[derive(Clone, Copy)]
pub(crate) struct Candidate<'a> {
    /// [`UserId::NOBODY`] for a guest, to whom the rules about the user do not apply.
    pub(crate) user: UserId,
    /// The host, if it is for a guest.
    pub(crate) host: Option<UserId>,
    /// The rules and exemptions of its origin.
    pub(crate) policy: Policy,
    /// The rules that it may break.
    pub(crate) overridable: Overrides,
    /// See [`Booking::agreed_amount`].
    pub(crate) agreed_amount: Option<Amount>,
    /// The interval, as the proposer placed it.
    pub(crate) placement: &'a Placement,
    /// The booking that moves. Its present place counts as free.
    pub(crate) moving: Option<Moving<'a>>,
}

/// A booking that moves, as it is before the move.
#[derive(Clone, Copy)]
pub(crate) struct Moving<'a> {
    /// The booking, with its whole first slot.
    pub(crate) booking: &'a Booking,
    /// Since when it really has its desk.
    pub(crate) since: Instant,
    /// Whether the caller is exempt from the cancellation deadline, as staff are.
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
    /// The part of the placement's interval in which it has the desk.
    pub(crate) occupied: Interval,
    /// How many slots the interval covers.
    pub(crate) slots: u16,
    /// The check-in window, if check-in is required.
    pub(crate) check_in: Option<Interval>,
    /// Whether the booking is charged to an allowance.
    pub(crate) is_charged: bool,
    /// See [`Booking::is_at_own_desk`].
    pub(crate) is_at_own_desk: bool,
    /// Whether staff must approve it.
    pub(crate) needs_approval: bool,
    /// See [`Case::is_on_strangers_credit`].
    pub(crate) is_on_strangers_credit: bool,
    /// The rules that it breaks, and was allowed to.
    pub(crate) overrides: Overrides,
    /// See [`Booking::agreed_amount`].
    pub(crate) agreed_amount: Option<Amount>,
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

    /// The context of a space that has its zone's rules in place of its own already.
    pub(crate) fn of_space(space: Space) -> ZoneContext {
        ZoneContext { space: Arc::new(space), zone: ZoneRules::default() }
    }

    pub(crate) fn space(&self) -> &Space {
        &self.space
    }

    /// The space's limits, overridden by those that the zone sets.
    pub(crate) fn limits(&self) -> Rules {
        self.zone.limits(&self.space.details)
    }
}

/// A candidate with the data that the rules read.
pub(crate) struct Case<'a> {
    store: &'a dyn Store,
    now: Instant,
    /// The active format.
    format: u32,
    candidate: Candidate<'a>,
    desk: MaybeOwned<'a, Desk>,
    context: MaybeOwned<'a, ZoneContext>,
    /// The limits that apply to the desk.
    limits: Rules,
    /// The plan and team of the user or host, read on first use; `None` without either.
    membership: OnceCell<Option<Box<memberships::Membership>>>,
    /// Set when the membership was read, and nobody has admitted the payer.
    is_stranger: Cell<bool>,
    /// See [`Case::is_on_strangers_credit`].
    is_on_strangers_credit: OnceCell<bool>,
    /// See [`Case::occupied`].
    occupied: OnceCell<Interval>,
    /// How many open bookings count towards the candidate's quota.
    open_count: OnceCell<usize>,
    /// Set when the allowances were judged, and one is charged.
    is_charged: Cell<bool>,
}

/// A value that was read for this case alone, or is shared by several cases.
enum MaybeOwned<'a, T> {
    Owned(T),
    Borrowed(&'a T),
}

impl<T> std::ops::Deref for MaybeOwned<'_, T> {
    type Target = T;

    fn deref(&self) -> &T {
        match self {
            MaybeOwned::Owned(value) => value,
            MaybeOwned::Borrowed(value) => value,
        }
    }
}

impl<'a> Case<'a> {
    /// Makes the case of a single desk, and reads its space and zone.
    pub(super) fn of(view: View<'a>, candidate: Candidate<'a>, desk: Desk) -> Self {
        let context = ZoneContext::of_desk(view.store, &desk);
        Self::new(view, candidate, MaybeOwned::Owned(desk), MaybeOwned::Owned(context))
    }

    /// Makes the case of one of many desks, whose space and zone the caller has read.
    pub(super) fn at(
        view: View<'a>,
        candidate: Candidate<'a>,
        desk: &'a Desk,
        context: &'a ZoneContext,
    ) -> Self {
        Self::new(view, candidate, MaybeOwned::Borrowed(desk), MaybeOwned::Borrowed(context))
    }

    fn new(
        View { store, now, format }: View<'a>,
        candidate: Candidate<'a>,
        desk: MaybeOwned<'a, Desk>,
        context: MaybeOwned<'a, ZoneContext>,
    ) -> Self {
        Case {
            store,
            now,
            format,
            candidate,
            limits: context.limits(),
            desk,
            context,
            membership: OnceCell::new(),
            is_stranger: Cell::new(false),
            is_on_strangers_credit: OnceCell::new(),
            occupied: OnceCell::new(),
            open_count: OnceCell::new(),
            is_charged: Cell::new(false),
        }
    }

    /// Judges the candidate by the rules of its origin.
    ///
    /// # Errors
    /// The first rule that is broken.
    pub(crate) fn admit(&self) -> Result<Admitted, Refusal> {
        self.admit_by(self.candidate.policy.rules)
    }

    /// As [`Self::admit`], by some rules only, for a trial or an amendment.
    pub(crate) fn admit_by(&self, rules: &[Rule]) -> Result<Admitted, Refusal> {
        let mut overrides = Overrides::NONE;
        for rule in rules {
            match self.judge(*rule) {
                Verdict::Broken(refusal) => return Err(refusal),
                Verdict::Overridden(_) => overrides = overrides.union(Overrides::of(*rule)),
                Verdict::Satisfied | Verdict::Open => {}
            }
        }

        // Conflicts are searched for only a week's length, and some sets of rules judge no length.
        if self.interval().length_ms() > MAX_BOOKING_MS
            && gate::FINISHES_LONG_WORK.is_enabled(self.format)
        {
            return Err(Refusal::TooLong);
        }

        let is_on_strangers_credit = !self.only_shrinks() && self.is_on_strangers_credit();
        let is_request = self.moving_booking().is_some_and(Booking::is_pending);
        if is_on_strangers_credit && self.candidate.policy.is_without_staff && !is_request {
            return Err(Refusal::NotAdmitted(Since));
        }

        let Candidate { user, host, policy, placement, .. } = self.candidate;
        Ok(Admitted {
            user: host.unwrap_or(user),
            is_guest: host.is_some(),
            policy,
            desk: self.desk.clone(),
            placement: *placement,
            occupied: self.occupied(),
            // A booking that stays where it is passes, even if it is no longer on the grid.
            slots: self.slots().unwrap_or_default(),
            check_in: self.check_in_window(),
            is_charged: self.is_charged.get(),
            is_at_own_desk: self.is_at_own_desk(),
            needs_approval: self.needs_approval(),
            is_on_strangers_credit,
            overrides,
            agreed_amount: self.candidate.agreed_amount,
            _judged: (),
        })
    }

    /// The refusal of the first broken rule among `rules`, which are in order.
    pub(crate) fn broken(&self, rules: &[Rule]) -> Option<Refusal> {
        rules.iter().find_map(|rule| self.judge(*rule).into_refusal())
    }

    /// One rule's verdict, with the exemptions that a change of a booking has.
    pub(crate) fn judge(&self, rule: Rule) -> Verdict {
        // A move to the same desk and time changes nothing, so only the booking's own state can
        // refuse it.
        if self.stays_put() && !matches!(rule, Rule::NotCancelled | Rule::NotBegun) {
            return Verdict::Satisfied;
        }

        match self.verdict(rule) {
            Verdict::Broken(_) if self.is_excused(rule) => Verdict::Satisfied,
            Verdict::Broken(refusal) => self.override_or_refuse(rule, refusal),
            verdict => verdict,
        }
    }

    /// Runs the function that implements a rule.
    fn verdict(&self, rule: Rule) -> Verdict {
        match rule {
            Rule::NotCancelled => self.not_cancelled(),
            Rule::NotBegun => self.not_begun(),
            Rule::CancelDeadline => self.cancel_deadline(),
            Rule::SpaceOpen => self.space_open(),
            Rule::DeskActive => self.desk_active(),
            Rule::Schedule => self.schedule(),
            Rule::Grid | Rule::OpeningHours | Rule::Closures => self.grid(rule),
            Rule::NotStarted => self.not_started(),
            Rule::MinimumNotice => self.minimum_notice(),
            Rule::DaysAhead => self.days_ahead(),
            Rule::LongestBooking => self.longest_booking(),
            Rule::ShortestBooking => self.shortest_booking(),
            Rule::InPlan => self.in_plan(),
            // These look at the user's other bookings, which a guest does not have.
            Rule::OpenBookings | Rule::HoursPerDay | Rule::HoursPerWeek | Rule::UserFree
                if !self.has_user() =>
            {
                Verdict::Satisfied
            }
            Rule::OpenBookings => self.open_bookings(),
            Rule::HoursPerDay => self.hours_per_day(),
            Rule::HoursPerWeek => self.hours_per_week(),
            Rule::HoursPerMonth => match self.hours_per_month() {
                Verdict::Satisfied => self.allowances(),
                broken => broken,
            },
            Rule::NotBlocked => self.not_blocked(),
            Rule::NotAssigned => self.not_assigned(),
            Rule::DeskFree => self.desk_free(),
            Rule::Buffer => self.buffer(),
            Rule::UserFree => self.user_free(),
        }
    }

    fn space_open(&self) -> Verdict {
        let space = &self.context.space;
        require(space.details.open && !space.is_archived(), || Refusal::SpaceClosed)
    }

    fn desk_active(&self) -> Verdict {
        require(self.desk.active && !self.desk.is_archived(), || Refusal::DeskInactive)
    }

    /// Whether staff must approve the candidate. Giving time back needs no approval.
    fn needs_approval(&self) -> bool {
        match self.candidate.policy.needs_approval {
            Applies::ByRules if self.only_shrinks() => false,
            Applies::ByRules => self.limits.approval.is_some() || self.is_on_strangers_credit(),
            applies => applies == Applies::Always,
        }
    }

    /// Whether the candidate's desk is in this space.
    pub(crate) fn is_in(&self, space: SpaceId) -> bool {
        self.desk.space == space
    }

    fn interval(&self) -> Interval {
        self.candidate.placement.interval
    }

    /// Whether the candidate is for a user, and not for a guest or for nobody in particular.
    fn has_user(&self) -> bool {
        self.candidate.user != UserId::NOBODY
    }

    /// The booking that moves, as it is before the move.
    fn moving_booking(&self) -> Option<&'a Booking> {
        self.candidate.moving.map(|moving| moving.booking)
    }

    /// Whether `id` is the booking that moves. A booking never conflicts with itself.
    fn is_moving(&self, id: BookingId) -> bool {
        self.moving_booking().is_some_and(|booking| booking.id == id)
    }

    /// Whether the candidate is a move to the desk and time that the booking has already.
    fn stays_put(&self) -> bool {
        self.moving_booking().is_some_and(|booking| {
            booking.desk == self.desk.id && booking.interval == self.interval()
        })
    }
}
