//! Queries about meetings: attendees, visitors, requests from the public, and devices.

use crate::{
    View,
    accounts::{account::User, unproven::is_stranger},
    apply::full,
    bookings::{
        admission::Admission,
        booking::Booking,
        dry_run::{self, DryRun},
        judge::{Admitted, Verdict, ZoneContext, check_coherent},
        origin::Origin,
    },
    command::{Actor, Placement},
    ids::{BookingId, DeskId, DeviceId, SpaceId, UserId, VisitorId},
    instant::{Instant, Interval},
    keys,
    meetings::{
        approval::{MAX_PUBLIC_REQUESTS, MAX_REQUESTS_PER_ADDRESS},
        attendee::Attendee,
        device::{Device, EARLY_ENTRY_MS},
        visitor::Visitor,
    },
    memberships::charges::{AllowanceSource, Cover},
    reply::{RecordKind, Refusal},
    secret::TokenHash,
    spaces::{desk_kind::DeskKind, layout::Desk},
    store::Store,
    text::Email,
};

use super::Page;

/// The most invitations of one member that are read at once.
pub const MAX_ATTENDED: usize = 1_000;
/// The most bookings that are read to find an address at a door.
const MAX_READ_AT_DOOR: usize = 2_000;

/// Everybody whom a booking has listed, the removed too, in order of number. Only a booking with details costs a read.
#[must_use]
pub fn attendees(store: &dyn Store, booking: &Booking) -> Vec<Attendee> {
    if booking.info.is_none() {
        return Vec::new();
    }
    keys::ATTENDEE.all_of(store, booking.id)
}

/// The attendees who have neither declined nor been removed.
pub(crate) fn invited(store: &dyn Store, booking: &Booking) -> Vec<Attendee> {
    let mut all = attendees(store, booking);
    all.retain(Attendee::is_invited);
    all
}

#[must_use]
pub fn is_invited(store: &dyn Store, booking: &Booking, user: UserId) -> bool {
    invited(store, booking).iter().any(|it| it.user == Some(user))
}

#[must_use]
pub fn attendee(store: &dyn Store, booking: BookingId, number: u16) -> Option<Attendee> {
    keys::ATTENDEE.get(store, (booking, number))
}

/// The bookings that a user is invited to and has not declined, newest first. A page may be short though more follow.
#[must_use]
pub fn attended_by(
    store: &dyn Store,
    user: UserId,
    before: Option<BookingId>,
    limit: usize,
) -> Page<Booking, BookingId> {
    let limit = limit.clamp(1, MAX_ATTENDED);
    let mut ids = keys::BOOKING_OF_ATTENDEE.newest_of(store, user, before, limit + 1);
    let next = ids.get(limit).and(ids.get(limit - 1)).copied();
    ids.truncate(limit);
    let items = ids
        .into_iter()
        .filter_map(|id| super::booking(store, id))
        .filter(|it| it.user != user && is_invited(store, it, user))
        .collect();
    Page { items, next }
}

#[must_use]
pub fn visitor(store: &dyn Store, id: VisitorId) -> Option<Visitor> {
    keys::VISITOR.get(store, id)
}

/// The visitors who are expected within some days, in order of time.
#[must_use]
pub fn visitors_within(store: &dyn Store, space: SpaceId, within: Interval) -> Vec<Visitor> {
    let ids = within.days().flat_map(|day| keys::VISITOR_OF_DAY.all_of(store, (space, day)));
    let mut visitors = visitors(store, ids);
    visitors.retain(|it| within.contains(it.expected_at));
    visitors
}

/// A host's visitors in all spaces, in order of time.
#[must_use]
pub fn visitors_of(store: &dyn Store, host: UserId) -> Vec<Visitor> {
    visitors(store, keys::VISITOR_OF_HOST.all_of(store, host))
}

fn visitors(store: &dyn Store, ids: impl IntoIterator<Item = VisitorId>) -> Vec<Visitor> {
    let mut visitors = Vec::from_iter(ids.into_iter().filter_map(|id| visitor(store, id)));
    visitors.sort_by_key(|it| (it.expected_at, it.id));
    visitors
}

/// The booking that a requester's token has made, until their data is erased.
#[must_use]
pub fn booking_of_request(store: &dyn Store, token: TokenHash) -> Option<Booking> {
    super::booking(store, keys::BOOKING_BY_REQUEST.get(store, token)?)
}

#[must_use]
pub fn is_kept_for_teams(store: &dyn Store, desk: &Desk) -> bool {
    desk.zone.is_some_and(|zone| keys::TEAMS_OF_ZONE.get(store, zone).is_some())
}

/// Whether the public may ask for a desk.
#[must_use]
pub fn is_open_to_requests(store: &dyn Store, desk: &Desk) -> bool {
    let context = ZoneContext::of_desk(store, desk);
    desk.kind() == DeskKind::Room
        && context.limits().public_requests.is_some()
        && desk.active
        && !desk.is_archived()
        && !context.space().is_archived()
        && !is_kept_for_teams(store, desk)
}

/// Admits a request from the public. With an address, the limit on its pending requests applies too.
pub(crate) fn admit_request(
    view: View<'_>,
    desk: DeskId,
    placement: &Placement,
    address: Option<&Email>,
) -> Result<Admitted, Refusal> {
    check_coherent(placement)?;
    let store = view.store;
    let room = keys::DESK.get(store, desk).filter(|it| is_open_to_requests(store, it));
    let space = room.ok_or(Refusal::NotFound(RecordKind::Desk))?.space;
    let admission = Admission::new(view, Origin::Public, UserId::NOBODY).for_guest(true);
    let admitted = admission.admit(desk, placement)?;
    let pending = keys::PUBLIC_PENDING.all_of(store, space);
    if pending.len() >= MAX_PUBLIC_REQUESTS {
        return Err(full(MAX_PUBLIC_REQUESTS));
    }
    let is_theirs = |id: &&BookingId| {
        let guest =
            super::booking(store, **id).and_then(|it| keys::booking_info::get(store, &it).guest);
        guest.is_some_and(|it| {
            it.person.email.as_ref().map(Email::mailbox) == address.map(Email::mailbox)
        })
    };
    if address.is_some() && pending.iter().filter(is_theirs).count() >= MAX_REQUESTS_PER_ADDRESS {
        return Err(full(MAX_REQUESTS_PER_ADDRESS));
    }
    Ok(admitted)
}

/// Whether a request could be confirmed. Without an address, its limit is not checked, so nobody learns who has asked for a room.
///
/// # Errors
/// The refusal that `apply` would give.
pub fn check_request(
    view: View<'_>,
    desk: DeskId,
    placement: &Placement,
    address: Option<&Email>,
) -> Result<(), Refusal> {
    admit_request(view, desk, placement, address).map(drop)
}

#[must_use]
pub fn device(store: &dyn Store, id: DeviceId) -> Option<Device> {
    keys::DEVICE.get(store, id)
}

/// Every device, oldest first.
#[must_use]
pub fn devices(store: &dyn Store) -> Vec<Device> {
    keys::DEVICE.all(store)
}

/// The device whose token this is, if the token works.
#[must_use]
pub fn device_by_token(store: &dyn Store, token: TokenHash) -> Option<Device> {
    let device = device(store, keys::DEVICE_BY_SECRET.get(store, token)?)?;
    let has_space =
        keys::SPACE.get(store, device.settings.space).is_some_and(|it| !it.is_archived());
    (device.token == token && has_space && device.is_active(store)).then_some(device)
}

/// Whether a display may extend a booking. It is judged as its user's own change. Anybody can stand at a display, so it may not spend a
/// pass or cause overage.
///
/// # Errors
/// The refusal that `apply` would give.
pub fn check_extension(
    view: View<'_>,
    booking: &Booking,
    placement: &Placement,
) -> Result<(), Refusal> {
    let question = check_rules_of_extension(view, booking, placement)?;
    let mut uses = dry_run::uses(view, &question, &[*placement])?.into_iter();
    if uses.any(|it| {
        it.cover != Cover::Included || matches!(it.after.source, AllowanceSource::Pass(_))
    }) {
        return Err(Refusal::Forbidden);
    }
    Ok(())
}

/// Whether the rules let a booking's user extend it, whatever that costs.
#[must_use]
pub fn may_extend(view: View<'_>, booking: &Booking, placement: &Placement) -> bool {
    check_rules_of_extension(view, booking, placement).is_ok()
}

fn check_rules_of_extension(
    view: View<'_>,
    booking: &Booking,
    placement: &Placement,
) -> Result<DryRun, Refusal> {
    let question = DryRun {
        actor: if booking.is_anonymous() { Actor::System } else { Actor::Member(booking.user) },
        for_user: None,
        desk: booking.desk,
        moving: Some(booking.id),
        for_guest: false,
    };
    for finding in dry_run::check(view, &question, placement)? {
        if let Verdict::Broken(refusal) = finding.verdict {
            return Err(refusal);
        }
    }
    Ok(question)
}

/// The reasons that a person has to come in at a door now.
#[derive(Debug, Default)]
pub struct EntryRights {
    /// Their own bookings, as a member or as a guest.
    pub bookings: Vec<Booking>,
    pub attended: Vec<(Booking, Attendee)>,
    /// Their assigned desks, which count while the space is open.
    pub assigned: Vec<Desk>,
}

impl EntryRights {
    /// The bookings whose Undo this entry ends. An invitation counts only if nothing else admits the person.
    #[must_use]
    pub fn undoable(&self, view: View<'_>) -> Vec<BookingId> {
        let is_visit = self.bookings.is_empty() && self.assigned.is_empty();
        let attended = self.attended.iter().filter(|_| is_visit).map(|(it, _)| it);
        let open = self
            .bookings
            .iter()
            .chain(attended)
            .filter(|it| crate::bookings::undo::is_open(view, it));
        open.map(|it| it.id).collect()
    }

    /// The meetings at which coming in is an arrival. An invitation must not tell its organiser when a member comes to their own desk.
    pub fn arrivals(&self) -> impl Iterator<Item = &(Booking, Attendee)> {
        let is_visit = self.bookings.is_empty() && self.assigned.is_empty();
        self.attended.iter().filter(move |(_, it)| is_visit && it.arrived_at.is_none())
    }
}

/// The bookings that admit an address at a door: those that are not pending, and that run or start soon. A suspended account has none.
#[must_use]
pub fn entry(store: &dyn Store, now: Instant, door: &Device, email: &Email) -> EntryRights {
    let mut rights = EntryRights::default();
    let space = door.settings.space;
    let user = super::user_by_email(store, email);
    let Ok(soon) = Interval::new(now, now.plus_ms(EARLY_ENTRY_MS + 1)) else {
        return rights;
    };
    if user.as_ref().is_some_and(|it| !it.is_active()) {
        return rights;
    }
    // An address that is not proven may not be the account's.
    let user = user.filter(|it: &User| !is_stranger(store, it)).map(|it| it.id);
    let own = user.map_or_else(Vec::new, |user| super::stays(store, user, soon));
    let others = super::occupied(store, space, soon).into_values().flatten().map(|it| it.booking);
    let ids = std::collections::BTreeSet::from_iter(
        own.iter().map(|it| it.booking).chain(others.take(MAX_READ_AT_DOOR)),
    );
    // A suspended host cannot receive anybody.
    let may_receive =
        |it: &Booking| super::user(store, it.user).is_none_or(|host| host.is_active());
    let counts = |it: &Booking| {
        it.space == space && door.covers(it.desk) && !it.is_pending() && it.interval.overlaps(soon)
    };
    for booking in ids.into_iter().filter_map(|id| super::booking(store, id)).filter(counts) {
        let is_theirs = |it: &Attendee| {
            it.is_invited()
                && it.user.map_or(it.person.email.as_ref() == Some(email), |own| Some(own) == user)
        };
        let guest = keys::booking_info::get(store, &booking).guest;
        if Some(booking.occupant()) == user
            || guest.is_some_and(|it| it.person.email.as_ref() == Some(email))
                && may_receive(&booking)
        {
            rights.bookings.push(booking);
        } else if let Some(attendee) = attendees(store, &booking).into_iter().find(is_theirs)
            && may_receive(&booking)
        {
            rights.attended.push((booking, attendee));
        }
    }
    let assigned = user.map_or_else(Vec::new, |user| keys::DESK_OF_OWNER.all_of(store, user));
    let assigned = assigned.into_iter().filter_map(|id| keys::DESK.get(store, id));
    rights
        .assigned
        .extend(assigned.filter(|it| it.space == space && door.covers(it.id) && !it.is_archived()));
    rights
}
