//! Admission: the checks that every new, moved or restored booking passes, and every dry run.
//!
//! 1. An [`Admission`] says who books for whom. [`Admission::of_new`] and [`Admission::of_move`]
//!    make one only if the caller may act for that user (rule 1).
//! 2. [`Admission::check_people`] checks the limits of a guest's host, and a room's capacity.
//! 3. [`Admission::case`] adds the desk and the time, which gives a [`Case`].
//! 4. [`Case::admit`] judges it by the rules of its [`Origin`], and returns an [`Admitted`].
//!
//! [`Admission::admit`] runs the last three steps. Only a [`Case`] makes an [`Admitted`], and
//! `apply` needs one to give a booking a place, so no command can skip the rules by mistake.

use super::judge::guests::{Hosting, check_room_for};
use super::judge::{Admitted, Candidate, Case, Moving, ZoneContext, may_move, only_shrinks};
use super::origin::{Origin, Policy};
use crate::model::{Actor, Booking, Desk, Overrides, Placement, RecordKind, Refusal, User};
use crate::rules::authorization::{
    self, Authority, account_to_seat, host_booked_for, may_change_amounts, may_move_to,
};
use crate::store::lookups::series_guest;
use crate::store::{View, keys};
use crate::values::{Amount, DeskId, Instant, Interval, Since, SpaceId, UserId, gate};

/// The occupant of a new booking: a user, or that user's guest. `None` means the caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Seated {
    User(Option<UserId>),
    GuestOf(Option<UserId>),
}

impl Seated {
    pub(crate) fn of(user: Option<UserId>, is_guest: bool) -> Self {
        if is_guest { Self::GuestOf(user) } else { Self::User(user) }
    }
}

/// How an admission finds its [`Origin`].
#[derive(Clone, Copy)]
enum OriginSource {
    /// From the caller's role. A front desk is staff in one space only, so the origin depends on
    /// the desk.
    Caller(Authority),
    /// It is the same in every space.
    Known(Origin),
}

/// The people of a booking. It names no desk and no time, so one admission can try many.
pub(crate) struct Admission<'a> {
    view: View<'a>,
    source: OriginSource,
    /// The booking's user: its occupant, or the host of a guest.
    user: UserId,
    is_guest: bool,
    /// The user's account, if it has been read.
    account: Option<User>,
    /// The booking that moves, with its whole first slot.
    moving: Option<Booking>,
    /// Since when the booking that moves really has its desk.
    moving_since: Instant,
    /// The rules that staff have overridden earlier: for its series, or the place that it returns to.
    granted: Overrides,
    /// The amount that staff have agreed earlier, for the same two.
    agreed_amount: Option<Amount>,
    /// Whether it returns to a place that it has had, for which that amount was agreed.
    is_returning: bool,
    /// The caller's, unless the origin was known from the start.
    authority: Option<Authority>,
}

impl<'a> Admission<'a> {
    /// Starts an admission with a known origin. It does not check rule 1: the user's right to book
    /// is settled already, or does not matter.
    pub(crate) fn new(view: View<'a>, origin: Origin, user: UserId) -> Self {
        Admission {
            view,
            source: OriginSource::Known(origin),
            user,
            is_guest: false,
            account: None,
            moving: None,
            moving_since: Instant::EPOCH,
            granted: Overrides::NONE,
            agreed_amount: None,
            is_returning: false,
            authority: None,
        }
    }

    /// As [`Self::new`], but the origin follows from the caller's authority.
    pub(crate) fn by(view: View<'a>, authority: Authority, user: UserId) -> Self {
        Admission {
            source: OriginSource::Caller(authority),
            authority: Some(authority),
            ..Self::new(view, Origin::Member, user)
        }
    }

    /// Starts the admission of a new booking, if the caller may make it for that user (rule 1).
    pub(crate) fn of_new(
        view: View<'a>,
        actor: Actor,
        seated: Seated,
        desk: DeskId,
    ) -> Result<Self, Refusal> {
        match seated {
            Seated::GuestOf(host) => {
                let host = host_booked_for(view, actor, host, desk)?;
                let authority = authorization::authority(view.store, actor)?;
                Ok(Self::by(view, authority, host).for_guest(true))
            }
            Seated::User(user) => {
                let account = account_to_seat(view.store, actor, user, desk)?;

                // A member who books for themselves needs no second read of their account, neither
                // here nor in the rules about their plan.
                let authority = if actor == Actor::Member(account.id) {
                    Authority::of(&account)
                } else {
                    authorization::authority(view.store, actor)?
                };
                let admission = Self::by(view, authority, account.id);
                Ok(Admission { account: Some(account), ..admission })
            }
        }
    }

    /// Starts the admission of a move, if the caller may move the booking there (rule 1). The
    /// caller must be known to have the right to act on the booking itself.
    pub(crate) fn of_move(
        view: View<'a>,
        actor: Actor,
        booking: Booking,
        desk: DeskId,
        interval: Interval,
    ) -> Result<Self, Refusal> {
        let moving_since = booking.interval.starts();
        let booking = booking.with_whole_first_slot();
        may_move_to(view, actor, &booking, desk, interval)?;

        let authority = authorization::authority(view.store, actor)?;
        let admission = Self::by(view, authority, booking.user).for_guest(booking.is_guest());

        // Staff have overridden rules once, for all dates of an outside customer's series.
        let overrides_rules =
            series_guest(view.store, &booking).is_some_and(|it| it.overrides_rules);
        let granted = if overrides_rules { Overrides::of_series(true) } else { Overrides::NONE };
        Ok(Admission { moving: Some(booking), moving_since, granted, ..admission })
    }

    /// Replaces the origin. The caller must be known to have the right to the new one.
    pub(crate) fn with_origin(self, origin: Origin) -> Self {
        Admission { source: OriginSource::Known(origin), ..self }
    }

    /// Makes it the admission of a move, of a booking that has not started. The right to that must
    /// be settled already.
    pub(crate) fn with_moving(self, moving: Option<Booking>) -> Self {
        let moving_since = moving.as_ref().map_or(Instant::EPOCH, |old| old.interval.starts());
        Admission { moving, moving_since, ..self }
    }

    /// Sets whether the booking is for a guest. If so, the admission's user is the host.
    pub(crate) fn for_guest(self, is_guest: bool) -> Self {
        Admission { is_guest, ..self }
    }

    /// Makes it the admission of a booking to a place that it has had. The rules that staff have
    /// overridden for that place stay overridden, and the amount that they have agreed holds.
    pub(crate) fn returning_to(self, place: &Booking) -> Self {
        let admission = self.granting(place.overrides()).at_amount(place.agreed_amount.get());
        Admission { is_returning: true, ..admission }
    }

    /// Gives the booking an amount that staff have agreed earlier, unless its placement has another.
    pub(crate) fn at_amount(self, agreed_amount: Option<Amount>) -> Self {
        Admission { agreed_amount, ..self }
    }

    /// Lets the booking break rules that staff have overridden earlier.
    pub(crate) fn granting(self, granted: Overrides) -> Self {
        Admission { granted, ..self }
    }

    /// The booking that moves, or `None` for a new one.
    pub(crate) fn moving(&self) -> Option<&Booking> {
        self.moving.as_ref()
    }

    /// The rules and exemptions that apply to this admission in a space.
    fn policy_in(&self, space: SpaceId) -> Policy {
        let origin = match self.source {
            OriginSource::Caller(authority) => {
                Origin::of_caller(authority.manages(space), authority.covers(self.user))
            }
            OriginSource::Known(origin) => origin,
        };
        origin.policy()
    }

    /// Judges the booking at this desk and time.
    ///
    /// # Errors
    /// The refusal of the first check that fails.
    pub(crate) fn admit(&self, desk: DeskId, placement: &Placement) -> Result<Admitted, Refusal> {
        // A booking that cannot move at all is refused for that, whatever its target is.
        if let Some(booking) = &self.moving {
            may_move(booking, self.view)?;
        }

        self.check_people(desk, placement)?;
        self.case(desk, placement)?.admit()
    }

    /// As [`Self::admit`], for a visit that had the desk only for `time`.
    pub(crate) fn admit_within_slots(
        &self,
        desk: DeskId,
        placement: &Placement,
        time: Interval,
    ) -> Result<Admitted, Refusal> {
        self.check_people(desk, placement)?;
        let case = self.case(desk, placement)?;
        case.occupy_only(time)?;
        case.admit()
    }

    /// Reads the desk, and makes the case that the rules judge. Fails if the desk does not exist,
    /// if somebody other than its staff asks to override rules or names an amount, or if a move
    /// leaves an agreed amount open.
    pub(crate) fn case<'c>(
        &'c self,
        desk: DeskId,
        placement: &'c Placement,
    ) -> Result<Case<'c>, Refusal> {
        let desk =
            keys::DESK.get(self.view.store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?;
        let candidate = self.candidate(&desk, placement);
        let names_amount = !placement.agreed_amount.is_keep();
        if (placement.overrides_rules.is_some() || names_amount) && !candidate.policy.may_override {
            return Err(Refusal::Forbidden);
        }
        if names_amount
            && self.authority.is_some_and(|staff| !may_change_amounts(self.view.store, staff))
        {
            return Err(Refusal::Forbidden);
        }
        if let Some(old) = &self.moving
            && !self.is_returning
        {
            check_amount_is_named(old, desk.id, placement)?;
        }

        let case = Case::of(self.view, candidate, desk);
        Ok(case.with_account(self.account.as_ref()))
    }

    /// As [`Self::case`], for a desk that was read already, with its zone's context.
    pub(crate) fn case_at<'c>(
        &'c self,
        desk: &'c Desk,
        context: &'c ZoneContext,
        placement: &'c Placement,
    ) -> Case<'c> {
        Case::at(self.view, self.candidate(desk, placement), desk, context)
    }

    fn candidate<'c>(&'c self, desk: &Desk, placement: &'c Placement) -> Candidate<'c> {
        // The cancellation deadline belongs to the space that the booking leaves, and all other
        // rules to the space of its new desk.
        let moving = self.moving.as_ref().map(|booking| Moving {
            booking,
            since: self.moving_since,
            at_any_time: !self.policy_in(booking.space).has_member_limits,
        });

        let policy = self.policy_in(desk.space);
        let is_overriding = placement.overrides_rules.is_some() && policy.may_override;

        let former_amount = match &self.moving {
            Some(old) if !self.is_returning => old.agreed_amount.get(),
            _ => self.agreed_amount,
        };

        Candidate {
            agreed_amount: placement.agreed_amount.0.applied_to(former_amount),
            user: if self.is_guest { UserId::NOBODY } else { self.user },
            host: self.is_guest.then_some(self.user),
            policy,
            overridable: if is_overriding { Overrides::ALL } else { self.granted },
            placement,
            moving,
        }
    }

    /// Checks the people who come with the booking: its attendees, and its guest.
    pub(crate) fn check_people(&self, desk: DeskId, placement: &Placement) -> Result<(), Refusal> {
        // Attendees move with their booking, so another room must hold them.
        if let Some(old) = &self.moving
            && old.desk != desk
        {
            check_room_for(self.view, desk, old)?;
        }

        if self.is_guest {
            self.check_host(desk, placement)?;
        }
        Ok(())
    }

    /// Checks that the user may host a guest at this desk.
    fn check_host(&self, desk: DeskId, placement: &Placement) -> Result<(), Refusal> {
        // No limit of a host prevents shortening a booking.
        let old = self.moving.as_ref();
        if old.is_some_and(|old| only_shrinks(old, desk, placement.interval)) {
            return Ok(());
        }

        let desk =
            keys::DESK.get(self.view.store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?;
        let hosting = Hosting {
            host: self.user,
            moving: old.map(|old| old.id),
            has_member_limits: self.policy_in(desk.space).has_member_limits,
        };

        // A move within one zone adds no guest, so it passes even if the host's quota is full.
        let adds_no_guest = gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD.is_enabled(self.view.format)
            && old.is_some_and(|old| old.space == desk.space && old.zone == desk.zone);
        match hosting.check(self.view, &desk, placement.local.date) {
            Err(Refusal::QuotaExceeded(_)) if adds_no_guest => Ok(()),
            result => result,
        }
    }
}

/// An amount is agreed for one time and place, so a booking that leaves them needs a new decision.
pub(crate) fn check_amount_is_named(
    old: &Booking,
    desk: DeskId,
    placement: &Placement,
) -> Result<(), Refusal> {
    let stays = (old.desk, old.charged()) == (desk, placement.interval);
    if old.agreed_amount.is_some() && placement.agreed_amount.is_keep() && !stays {
        return Err(Refusal::HasAgreedAmount(Since));
    }
    Ok(())
}
