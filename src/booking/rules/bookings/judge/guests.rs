//! The rules for guests and attendees: who may host a guest, how many, and whether a room is full.

use crate::model::{
    Attendee, Booking, Desk, DeskKind, Invalid, MAX_OPEN_GUESTS, Person, Quota, RecordKind, Refusal,
};
use crate::rules::memberships::access;
use crate::rules::memberships::offices;
use crate::rules::memberships::team::is_reserved_for_other_teams;
use crate::store::{View, keys, lookups};
use crate::values::{BookingId, DeskId, LocalDate, UserId, gate};

/// A host who wants a desk for a guest.
pub(crate) struct Hosting {
    pub(crate) host: UserId,
    /// The guest's booking that moves, which does not count against the limits.
    pub(crate) moving: Option<BookingId>,
    /// Whether the limits of members apply to the host. They do not apply to staff.
    pub(crate) has_member_limits: bool,
}

impl Hosting {
    /// Checks that the host may have one more guest, at this desk and on this date.
    pub(crate) fn check(
        &self,
        view: View<'_>,
        desk: &Desk,
        date: LocalDate,
    ) -> Result<(), Refusal> {
        let limit = MAX_OPEN_GUESTS.into();
        let mut open = keys::guest_of_host::ending_after(view.store, self.host, view.now, limit);
        open.retain(|stay| Some(stay.booking) != self.moving);

        // A member's limit counts their guests in this space.
        if self.has_member_limits {
            let max = self.guests_allowed(view, desk, date)?;
            let in_space = open.iter().filter(|stay| stay.space == desk.space).count();
            check_guest_quota(in_space, max)?;
        }

        // Every host has a limit on their guests in all spaces together.
        check_guest_quota(open.len(), MAX_OPEN_GUESTS)
    }

    /// How many guests a member may have in the desk's space.
    ///
    /// # Errors
    /// The host's plan or team excludes the desk, or its zone or space allows no guests.
    fn guests_allowed(&self, view: View<'_>, desk: &Desk, date: LocalDate) -> Result<u16, Refusal> {
        let store = view.store;

        // A guest may sit only where the host's own plan and team allow.
        let access = access::plan_access(view, self.host, date);
        if !access.allows(desk, offices::is_theirs_on(store, desk, self.host, date)) {
            let is_away = access == access::PlanAccess::Nothing;
            return Err(if is_away {
                access::no_membership(view.format)
            } else {
                Refusal::NotInPlan
            });
        }
        if is_reserved_for_other_teams(store, self.host, desk, date) {
            return Err(Refusal::TeamsOnly);
        }

        let space = keys::SPACE.get(store, desk.space).expect("a desk's space exists");
        let limits = keys::zone_rules::limits_of_desk(store, &space, desk);
        limits.guests_per_member.filter(|max| *max > 0).ok_or(Refusal::GuestsNotAllowed)
    }
}

/// Checks that a host who has `guests` already may have one more.
fn check_guest_quota(guests: usize, max: u16) -> Result<(), Refusal> {
    if guests >= usize::from(max) {
        return Err(Refusal::QuotaExceeded(Quota::Guests { max }));
    }
    Ok(())
}

/// The attendees of a meeting, as far as the choice of a room depends on them.
#[derive(Clone, Copy)]
pub(crate) struct Party {
    has_attendees: bool,
    /// The number of attendees beside the organiser, who may be among them.
    others: usize,
}

impl Party {
    /// An empty list costs no read.
    pub(crate) fn of<'a>(
        View { store, format, .. }: View<'_>,
        organiser: UserId,
        people: impl IntoIterator<Item = &'a Person>,
    ) -> Self {
        let mut people = people.into_iter().peekable();
        if people.peek().is_none() {
            return Self { has_attendees: false, others: 0 };
        }

        let organiser_email = match keys::USER.get(store, organiser) {
            Some(organiser) if gate::SEATS_ORGANISERS_ONCE.is_enabled(format) => organiser.email,
            _ => None,
        };
        let others =
            people.filter(|person| organiser_email.is_none() || person.email != organiser_email);
        Self { has_attendees: true, others: others.count() }
    }

    /// Checks that a desk is a room that holds them all. Any desk does without attendees.
    pub(crate) fn check(self, desk: &Desk) -> Result<(), Refusal> {
        if !self.has_attendees {
            return Ok(());
        }
        if desk.kind() != DeskKind::Room {
            return Err(Refusal::Invalid(Invalid::AttendeesOutsideRoom));
        }

        // The organiser takes one seat, so the others must be fewer than the capacity.
        if let Some(capacity) = desk.capacity.get()
            && self.others >= usize::from(capacity)
        {
            return Err(Refusal::OverCapacity { capacity });
        }
        Ok(())
    }
}

/// Checks that a desk is a room, and holds these attendees beside their organiser, who may be among
/// them.
pub(crate) fn check_capacity<'a>(
    view: View<'_>,
    desk: DeskId,
    organiser: UserId,
    people: impl IntoIterator<Item = &'a Person>,
) -> Result<(), Refusal> {
    let party = Party::of(view, organiser, people);
    if !party.has_attendees {
        return Ok(());
    }

    let desk = keys::DESK.get(view.store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?;
    party.check(&desk)
}

/// As [`check_capacity`], for those who are invited to a booking, or will be once its hold is
/// confirmed.
pub(crate) fn check_room_for(
    view: View<'_>,
    desk: DeskId,
    booking: &Booking,
) -> Result<(), Refusal> {
    check_room_for_listed(view, desk, booking, &lookups::attendees(view.store, booking))
}

/// As [`check_room_for`], for a booking whose attendees have been read.
pub(crate) fn check_room_for_listed(
    view: View<'_>,
    desk: DeskId,
    booking: &Booking,
    listed: &[Attendee],
) -> Result<(), Refusal> {
    let invited = listed.iter().filter(|attendee| attendee.is_invited());
    let to_invite = lookups::attendees_to_invite(view.store, booking);
    let people = invited.map(|attendee| &attendee.person).chain(&to_invite);
    check_capacity(view, desk, booking.user, people)
}
