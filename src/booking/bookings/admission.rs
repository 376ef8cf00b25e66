//! Admission: the one way by which a booking is made, moved or restored, and by which a dry run asks.
//!
//! ```text
//! who may act for whom ─▶ Admission ─ desk, placement ─▶ the host's limits ─▶ Case ─ the origin's rules ─▶ Admitted
//! ```
//!
//! Only a [`Case`] makes an [`Admitted`], and `apply` gives a booking a place only with one.

use super::{
    booking::Booking,
    judge::{
        Admitted, Candidate, Case, Moving, ZoneContext,
        guests::{Hosting, check_room_for},
        may_move, only_shrinks,
    },
    origin::Origin,
};
use crate::{
    View,
    accounts::account::User,
    authorization::{self, Authority, account_to_seat, host_booked_for, may_move_to},
    command::{Actor, Placement},
    gate,
    ids::{DeskId, SpaceId, UserId},
    instant::Interval,
    keys,
    reply::{RecordKind, Refusal},
    spaces::layout::Desk,
};

/// The user that a new booking is wanted for. `None` is the caller.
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

#[derive(Clone, Copy)]
enum AdmissionSource {
    /// A caller, whose origin depends on the desk's space.
    Caller(Authority),
    Known(Origin),
}

/// A user who may book, and who asks for them.
pub(crate) struct Admission<'a> {
    view: View<'a>,
    source: AdmissionSource,
    /// The booking's user: its occupant, or the host of a guest.
    user: UserId,
    is_guest: bool,
    /// The user's account, if it has been read.
    account: Option<User>,
    /// The booking that moves.
    moving: Option<Booking>,
}

impl<'a> Admission<'a> {
    /// For a user whose right to book is already settled, or does not matter.
    pub(crate) fn new(view: View<'a>, origin: Origin, user: UserId) -> Self {
        Admission {
            view,
            source: AdmissionSource::Known(origin),
            user,
            is_guest: false,
            account: None,
            moving: None,
        }
    }

    /// As [`Self::new`], for the origin that a caller's role gives.
    pub(crate) fn by(view: View<'a>, authority: Authority, user: UserId) -> Self {
        Admission {
            source: AdmissionSource::Caller(authority),
            ..Self::new(view, Origin::Member, user)
        }
    }

    /// For a caller's new booking. Checks rule 1.
    pub(crate) fn of_new(
        view: View<'a>,
        actor: Actor,
        seated: Seated,
        desk: DeskId,
    ) -> Result<Self, Refusal> {
        let authority = || authorization::authority(view.store, actor);
        match seated {
            Seated::GuestOf(host) => {
                let host = host_booked_for(view, actor, host, desk)?;
                Ok(Self::by(view, authority()?, host).for_guest(true))
            }
            Seated::User(user) => {
                let account = account_to_seat(view.store, actor, user, desk)?;
                let own = (actor == Actor::Member(account.id)).then(|| Authority::of(&account));
                let admission = Self::by(view, own.map_or_else(authority, Ok)?, account.id);
                Ok(Admission { account: Some(account), ..admission })
            }
        }
    }

    /// For a move of a booking that the caller may act on. Checks rule 1.
    pub(crate) fn of_move(
        view: View<'a>,
        actor: Actor,
        booking: Booking,
        desk: DeskId,
        interval: Interval,
    ) -> Result<Self, Refusal> {
        may_move_to(view, actor, &booking, desk, interval)?;
        let authority = authorization::authority(view.store, actor)?;
        let admission = Self::by(view, authority, booking.user).for_guest(booking.is_guest());
        Ok(Admission { moving: Some(booking), ..admission })
    }

    /// For a caller who is known to have the right to this origin.
    pub(crate) fn with_origin(self, origin: Origin) -> Self {
        Admission { source: AdmissionSource::Known(origin), ..self }
    }

    /// With `is_guest`, the user is a host.
    pub(crate) fn for_guest(self, is_guest: bool) -> Self {
        Admission { is_guest, ..self }
    }

    pub(crate) fn moving(&self) -> Option<&Booking> {
        self.moving.as_ref()
    }

    fn origin_in(&self, space: SpaceId) -> Origin {
        match self.source {
            AdmissionSource::Caller(it) => {
                Origin::of_caller(it.manages(space), it.covers(self.user))
            }
            AdmissionSource::Known(origin) => origin,
        }
    }

    /// The place of the booking, if nothing forbids it.
    pub(crate) fn admit(&self, desk: DeskId, placement: &Placement) -> Result<Admitted, Refusal> {
        if let Some(booking) = &self.moving {
            may_move(booking, self.view)?;
        }
        self.check_people(desk, placement)?;
        self.case(desk, placement)?.admit()
    }

    /// The case that the rules judge. Fails if the desk does not exist.
    pub(crate) fn case<'c>(
        &'c self,
        desk: DeskId,
        placement: &'c Placement,
    ) -> Result<Case<'c>, Refusal> {
        let desk = keys::DESK.get(self.view.store, desk);
        let desk = desk.ok_or(Refusal::NotFound(RecordKind::Desk))?;
        let case = Case::of(self.view, self.candidate(&desk, placement), desk);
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
        let moving = |booking: &'c Booking| Moving {
            booking,
            at_any_time: !self.origin_in(booking.space).policy().has_member_limits,
        };
        Candidate {
            user: if self.is_guest { UserId::NOBODY } else { self.user },
            host: self.is_guest.then_some(self.user),
            policy: self.origin_in(desk.space).policy(),
            placement,
            moving: self.moving.as_ref().map(moving),
        }
    }

    /// Checks that a guest may be seated there, and that the attendees of a booking that moves fit. Anybody may shorten a booking.
    pub(crate) fn check_people(&self, desk: DeskId, placement: &Placement) -> Result<(), Refusal> {
        let store = self.view.store;
        let old = self.moving.as_ref();
        if let Some(old) = old.filter(|old| old.desk != desk) {
            check_room_for(self.view, desk, old)?;
        }
        if !self.is_guest || old.is_some_and(|old| only_shrinks(old, desk, placement.interval)) {
            return Ok(());
        }
        let desk = keys::DESK.get(store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?;
        let hosting = Hosting {
            host: self.user,
            moving: old.map(|old| old.id),
            has_member_limits: self.origin_in(desk.space).policy().has_member_limits,
        };
        let adds_no_guest = gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD.is_enabled(self.view.format)
            && old.is_some_and(|old| (old.space, old.zone) == (desk.space, desk.zone));
        match hosting.check(self.view, &desk, placement.month()) {
            Err(Refusal::QuotaExceeded(_)) if adds_no_guest => Ok(()),
            verdict => verdict,
        }
    }
}
