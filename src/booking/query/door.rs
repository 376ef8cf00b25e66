//! Door access: the bookings, invitations and assigned desks that admit a person at a door.

use std::collections::BTreeSet;

use super::Entry;
use crate::model::{Attendee, Booking, Desk, Device, EARLY_ENTRY_MS, User};
use crate::rules::bookings::undo;
use crate::rules::memberships::offices;
use crate::store::lookups::must_verify;
use crate::store::{View, keys};
use crate::values::{BookingId, Email, Interval, Limit, SpaceId, UserId, gate};

/// The most bookings that are read to find an address at a door.
const MAX_READ_AT_DOOR: Limit = Limit::removed(2_000);

/// The reasons that a person has to come in at a door now.
#[derive(Debug, Default)]
pub struct DoorRights {
    /// Their own bookings, as a member or as a guest.
    pub bookings: Vec<Booking>,
    /// The meetings that they are invited to.
    pub attended: Vec<(Booking, Attendee)>,
    /// Their assigned desks and the offices of their team, which count while the space is open.
    pub assigned: Vec<Desk>,
}

impl DoorRights {
    /// The bookings that let the person in. An invitation counts only if nothing else admits them.
    fn used(&self) -> impl Iterator<Item = &Booking> {
        let meetings = self.visited_meetings().iter().map(|(booking, _)| booking);
        self.bookings.iter().chain(meetings)
    }

    /// The bookings whose Undo, or that of their move, ends when the person comes in.
    pub fn undoable(&self, view: View<'_>) -> Vec<BookingId> {
        let can_be_undone = |booking: &&Booking| {
            undo::is_open(view, booking) || keys::LAST_MOVE.get(view.store, booking.id).is_some()
        };
        self.used().filter(can_be_undone).map(|booking| booking.id).collect()
    }

    /// The meetings at which coming in is an arrival. An invitation must not tell its organiser
    /// when a member comes to their own desk.
    pub fn arrivals(&self) -> impl Iterator<Item = &(Booking, Attendee)> {
        self.visited_meetings().iter().filter(|(_, attendee)| attendee.arrived_at.is_none())
    }

    /// The attended meetings, if they are the person's only reason to come in.
    fn visited_meetings(&self) -> &[(Booking, Attendee)] {
        if self.bookings.is_empty() && self.assigned.is_empty() { &self.attended } else { &[] }
    }
}

/// The rights of an address at a door. A booking counts if it runs or starts soon, and
/// [lets its people in](super::entry). A suspended account has no rights.
pub fn door_rights(view: View<'_>, door: &Device, email: &Email) -> DoorRights {
    let View { store, now, .. } = view;
    let mut rights = DoorRights::default();
    let account = super::user_by_email(store, email);
    let Ok(soon) = Interval::new(now, now.plus_ms(EARLY_ENTRY_MS + 1)) else {
        return rights;
    };
    if account.as_ref().is_some_and(|account| !account.is_active()) {
        return rights;
    }

    // Staff may have booked for such a person as a customer, but no member brings them in.
    let is_turned_away = account.as_ref().is_some_and(User::is_turned_away);

    // An address that is not proven may not be the account's.
    let account = account.filter(|account| !must_verify(store, account));
    let user = account.as_ref().map(|account| account.id);

    let space = door.settings.space;
    let opens_door = |booking: &Booking| {
        booking.space == space
            && (booking.has_no_host() || !is_turned_away)
            && door.covers(booking.desk)
            && !booking.is_pending()
            // Entering would confirm it, and its user may have come for something else.
            && (booking.hold.is_none() || booking.interval.starts() > now)
            && booking.interval.overlaps(soon)
    };
    let is_own_invitation = |attendee: &Attendee| {
        let is_same_person = match attendee.user {
            Some(invited) => Some(invited) == user,
            None => attendee.person.email.as_ref() == Some(email),
        };
        attendee.is_invited() && is_same_person
    };

    let ids = candidates(view, space, user, soon);
    for booking in ids.into_iter().filter_map(|id| super::booking(store, id)).filter(opens_door) {
        let guest = keys::booking_info::get(store, &booking).guest;
        let is_occupant = Some(booking.occupant()) == user;
        let is_guest = guest.is_some_and(|guest| guest.person.email.as_ref() == Some(email));

        if (is_occupant || is_guest) && lets_in(view, &booking) {
            rights.bookings.push(booking);
        } else if let Some(attendee) =
            super::attendees(store, &booking).into_iter().find(is_own_invitation)
            && lets_in(view, &booking)
        {
            rights.attended.push((booking, attendee));
        }
    }

    if let Some(account) = &account {
        rights.assigned = own_places(view, account);
        rights.assigned.retain(|desk| desk.space == space && door.covers(desk.id));
    }
    rights
}

/// The assigned desks and the offices that let a person in without a booking.
pub fn own_places(view: View<'_>, user: &User) -> Vec<Desk> {
    if !user.is_active() || !user.is_admitted() {
        return Vec::new();
    }

    let mut places = super::desks_of_owner(view.store, user.id);
    places.extend(offices::of_member(view.store, user.id, view.now));
    places.retain(|place| !place.is_archived());
    places
}

/// The bookings within an interval that may admit a person: their own, and those of the space, in
/// which they may be a guest or an attendee.
fn candidates(
    View { store, format, .. }: View<'_>,
    space: SpaceId,
    user: Option<UserId>,
    within: Interval,
) -> BTreeSet<BookingId> {
    let own = user.map_or_default(|user| super::stays(store, user, within));
    let of_space = super::occupied(store, space, within).into_values().flatten();
    let of_space = of_space.map(|taken| taken.booking).take(MAX_READ_AT_DOOR.at(format));
    own.iter().map(|stay| stay.booking).chain(of_space).collect()
}

fn lets_in(view: View<'_>, booking: &Booking) -> bool {
    match super::entry(view, booking) {
        Entry::Allowed => true,
        Entry::Stranger => !gate::STORES_ADMISSION.is_enabled(view.format),
        Entry::NotConfirmed | Entry::Away => !gate::JUDGES_WHO_COMES_IN.is_enabled(view.format),
        Entry::Suspended => false,
    }
}
