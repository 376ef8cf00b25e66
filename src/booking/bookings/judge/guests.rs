//! The rule for hosts: who may book a desk for a guest, and for how many at a time.

use super::{Case, only_shrinks};
use crate::{
    authorization::authority,
    bookings::{booking::Booking, info::MAX_OPEN_GUESTS},
    command::{Actor, Placement},
    format,
    ids::{BookingId, DeskId, UserId},
    instant::Instant,
    keys,
    memberships::team::is_kept_from,
    reply::{Invalid, Kind, Quota, Refusal},
    spaces::desk_kind::DeskKind,
    statistics::Month,
    store::Store,
};

/// Whether the caller may seat a guest of `host` at a desk. Staff of its space may; a member needs the rule of its zone or space,
/// and must be allowed the desk themselves by their plan of that month and by their team.
/// `moving` is a booking that does not count.
pub(crate) fn may_host(
    store: &dyn Store,
    now: Instant,
    actor: Actor,
    (host, moving): (UserId, Option<BookingId>),
    (desk, month): (DeskId, Month),
) -> Result<(), Refusal> {
    let desk = keys::DESK
        .get(store, desk)
        .ok_or(Refusal::NotFound(Kind::Desk))?;
    let mut open = keys::guest_of_host::ending_after(store, host, now, MAX_OPEN_GUESTS.into());
    open.retain(|stay| Some(stay.booking) != moving);
    let within = |count: usize, max: u16| {
        let refusal = Refusal::QuotaExceeded(Quota::Guests { max });
        (count < usize::from(max)).then_some(()).ok_or(refusal)
    };
    if !authority(store, actor)?.manages(desk.space) {
        let plan = crate::query::plan_in_month(store, host, month);
        if plan.is_some_and(|plan| !plan.allows(Some(host), &desk)) {
            return Err(Refusal::NotInPlan);
        }
        if is_kept_from(store, host, &desk) {
            return Err(Refusal::TeamsOnly);
        }
        let space = keys::SPACE
            .get(store, desk.space)
            .expect("a desk's space exists");
        let rules = keys::zone_rules::limits_of_desk(store, &space, &desk);
        let max = rules.guests_per_member.0.filter(|max| *max > 0);
        let here = open.iter().filter(|stay| stay.space == desk.space);
        within(here.count(), max.ok_or(Refusal::GuestsNotAllowed)?)?;
    }
    within(open.len(), MAX_OPEN_GUESTS)
}

/// As [`may_host`], for a booking that moves to this desk and interval. Anybody may shorten it. Another desk must hold its attendees.
pub(crate) fn may_move_guest(
    store: &dyn Store,
    (now, format): (Instant, u32),
    actor: Actor,
    booking: &Booking,
    (desk, placement): (DeskId, &Placement),
) -> Result<(), Refusal> {
    if desk != booking.desk {
        let attendees = crate::query::attendees(store, booking);
        check_capacity(
            store,
            desk,
            attendees.iter().filter(|it| it.is_invited()).count(),
        )?;
    }
    if !booking.is_guest() || only_shrinks(booking, (desk, placement.interval)) {
        return Ok(());
    }
    let adds_no_guest = || {
        let desk = keys::DESK.get(store, desk);
        format::judges_changes_on_what_they_add(format)
            && desk.is_some_and(|desk| (desk.space, desk.zone) == (booking.space, booking.zone))
    };
    match may_host(
        store,
        now,
        actor,
        (booking.user, Some(booking.id)),
        (desk, placement.month()),
    ) {
        Err(Refusal::QuotaExceeded(_)) if adds_no_guest() => Ok(()),
        verdict => verdict,
    }
}

/// Whether a desk holds this many attendees beside their organiser.
pub(crate) fn check_capacity(
    store: &dyn Store,
    desk: DeskId,
    attendees: usize,
) -> Result<(), Refusal> {
    if attendees == 0 {
        return Ok(());
    }
    let desk = keys::DESK
        .get(store, desk)
        .ok_or(Refusal::NotFound(Kind::Desk))?;
    match desk.capacity.0 {
        _ if desk.kind() != DeskKind::Room => Err(Refusal::Invalid(Invalid::AttendeesOutsideRoom)),
        Some(capacity) if attendees >= usize::from(capacity) => {
            Err(Refusal::OverCapacity { capacity })
        }
        _ => Ok(()),
    }
}

impl Case<'_> {
    /// The same case, for a guest of this user if there is one.
    pub(crate) fn hosted_by(mut self, host: Option<UserId>) -> Self {
        self.host = host;
        self
    }

    /// The host whose assigned desk the guest may have.
    pub(super) fn host(&self) -> Option<UserId> {
        let moving = self.candidate.moving.map(|moving| moving.booking);
        let host = moving.filter(|it| it.is_guest()).map(|it| it.user);
        host.or(self.host)
            .filter(|_| format::treats_guests_as_their_hosts(self.format))
    }
}
