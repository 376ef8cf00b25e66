//! Queries about meetings: attendees, visitors, requests from the public, and devices.

use crate::model::{
    Actor, AllowanceSource, Attendance, Attendee, Booking, Cover, Desk, DeskKind, Device, Limited,
    MAX_PUBLIC_REQUESTS, MAX_REQUESTS_PER_ADDRESS, Placement, RecordKind, Refusal, Visitor,
};
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::consent;
use crate::rules::bookings::dry_run::{self, DryRun};
use crate::rules::bookings::judge::{Admitted, Verdict, ZoneContext, check_coherent};
use crate::rules::bookings::origin::Origin;
use crate::store::lookups::{attendees, invited};
use crate::store::{Store, View, keys};
use crate::values::{
    BookingId, DeskId, DeviceId, Email, Interval, Since, SpaceId, TokenHash, UserId, VisitorId,
    gate,
};

use super::Page;

/// A page size for a reader that goes through all of a member's invitations.
pub const MAX_ATTENDED: usize = 1_000;

pub fn is_invited(store: &dyn Store, booking: &Booking, user: UserId) -> bool {
    invited(store, booking).iter().any(|attendee| attendee.user == Some(user))
}

pub fn attendee(store: &dyn Store, booking: BookingId, number: u16) -> Option<Attendee> {
    keys::ATTENDEE.get(store, (booking, number))
}

/// The bookings that a user is invited to and has not declined, newest first. A page may be short
/// though more follow.
pub fn attended_by(
    store: &dyn Store,
    user: UserId,
    before: Option<BookingId>,
    limit: usize,
) -> Page<Booking, BookingId> {
    let mut page = listing_attendee(store, user, before, limit);
    page.items.retain(|booking| is_invited(store, booking, user));
    page
}

/// A member's record on the list of a booking, unless they were removed. After a change of address
/// they can have two, and the one that is invited counts.
pub fn own_attendee(store: &dyn Store, booking: &Booking, user: UserId) -> Option<Attendee> {
    let listed = attendees(store, booking).into_iter();
    let own = listed.filter(|one| one.user == Some(user) && one.state != Attendance::Removed);
    own.max_by_key(Attendee::is_invited)
}

/// As [`attended_by`], with the bookings that the user has declined or was removed from.
pub fn listing_attendee(
    store: &dyn Store,
    user: UserId,
    before: Option<BookingId>,
    limit: usize,
) -> Page<Booking, BookingId> {
    let limit = limit.max(1);

    // One id beyond the limit shows whether another page follows.
    let mut ids = keys::BOOKING_OF_ATTENDEE.newest_of(store, user, before, limit.saturating_add(1));
    let next = if ids.len() > limit { Some(ids[limit - 1]) } else { None };
    ids.truncate(limit);

    let items = ids
        .into_iter()
        .filter_map(|id| super::booking(store, id))
        .filter(|booking| booking.user != user)
        .collect();
    Page { items, next }
}

pub fn visitor(store: &dyn Store, id: VisitorId) -> Option<Visitor> {
    keys::VISITOR.get(store, id)
}

/// The visitors who are expected within an interval, in order of time.
pub fn visitors_within(store: &dyn Store, space: SpaceId, within: Interval) -> Vec<Visitor> {
    let ids = within.days().flat_map(|day| keys::VISITOR_OF_DAY.all_of(store, (space, day)));
    let mut visitors = visitors(store, ids);
    visitors.retain(|visitor| within.contains(visitor.expected_at));
    visitors
}

/// A host's visitors in all spaces, in order of time.
pub fn visitors_of(store: &dyn Store, host: UserId) -> Vec<Visitor> {
    visitors(store, keys::VISITOR_OF_HOST.all_of(store, host))
}

fn visitors(store: &dyn Store, ids: impl IntoIterator<Item = VisitorId>) -> Vec<Visitor> {
    let mut visitors = Vec::from_iter(ids.into_iter().filter_map(|id| visitor(store, id)));
    visitors.sort_by_key(|visitor| (visitor.expected_at, visitor.id));
    visitors
}

/// The booking that a requester's token has made, until their data is erased.
pub fn booking_of_request(store: &dyn Store, token: TokenHash) -> Option<Booking> {
    super::booking(store, keys::BOOKING_BY_REQUEST.get(store, token)?)
}

/// Whether a desk is in a zone that is kept for teams.
pub fn is_kept_for_teams(store: &dyn Store, desk: &Desk) -> bool {
    desk.zone.is_some_and(|zone| keys::TEAMS_OF_ZONE.get(store, zone).is_some())
}

/// Whether the public may ask for a desk.
pub fn is_open_to_requests(store: &dyn Store, desk: &Desk) -> bool {
    let context = ZoneContext::of_desk(store, desk);
    desk.kind() == DeskKind::Room
        && context.limits().public_requests.is_some()
        && desk.active
        && !desk.is_archived()
        && !context.space().is_archived()
        && !is_kept_for_teams(store, desk)
}

/// Admits a request from the public. With an address, the limit on its pending requests applies
/// too.
pub(crate) fn admit_request(
    view: View<'_>,
    desk: DeskId,
    placement: &Placement,
    address: Option<&Email>,
) -> Result<Admitted, Refusal> {
    check_coherent(placement)?;
    let store = view.store;
    let room = keys::DESK
        .get(store, desk)
        .filter(|room| is_open_to_requests(store, room))
        .ok_or(Refusal::NotFound(RecordKind::Desk))?;

    let admission = Admission::new(view, Origin::Public, UserId::NOBODY).for_guest(true);
    let admitted = admission.admit(desk, placement)?;

    let pending = keys::PUBLIC_PENDING.all_of(store, room.space);
    if pending.len() >= MAX_PUBLIC_REQUESTS {
        return Err(Limited::PublicRequests.refusal(MAX_PUBLIC_REQUESTS, view.format));
    }
    if let Some(address) = address
        && pending.iter().filter(|id| is_requested_by(store, **id, address)).count()
            >= MAX_REQUESTS_PER_ADDRESS
    {
        return Err(Limited::RequestsOfAddress.refusal(MAX_REQUESTS_PER_ADDRESS, view.format));
    }
    Ok(admitted)
}

/// Whether a booking's guest has this address. A `+tag` is ignored, so it does not get round the
/// limit for one address.
fn is_requested_by(store: &dyn Store, id: BookingId, address: &Email) -> bool {
    super::booking(store, id)
        .and_then(|booking| keys::booking_info::get(store, &booking).guest?.person.email)
        .is_some_and(|email| email.mailbox() == address.mailbox())
}

/// Whether a request could be confirmed. Without an address, its limit is not checked, so nobody
/// learns who has asked for a room.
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

pub fn device(store: &dyn Store, id: DeviceId) -> Option<Device> {
    keys::DEVICE.get(store, id)
}

/// Every device, oldest first.
pub fn devices(store: &dyn Store) -> Vec<Device> {
    keys::DEVICE.all(store)
}

/// The device whose token this is, if the token works.
pub fn device_by_token(store: &dyn Store, token: TokenHash) -> Option<Device> {
    let device = device(store, keys::DEVICE_BY_SECRET.get(store, token)?)?;
    let has_space =
        keys::SPACE.get(store, device.settings.space).is_some_and(|space| !space.is_archived());
    (device.token == token && has_space && device.is_active(store)).then_some(device)
}

/// Whether a display may extend a booking. It is judged as its user's own change. Anybody can stand
/// at a display, so it may add no amount and spend no allowance of a member.
///
/// # Errors
/// The refusal that `apply` would give.
pub fn check_extension(
    view: View<'_>,
    booking: &Booking,
    placement: &Placement,
) -> Result<(), Refusal> {
    let extension = check_rules_of_extension(view, booking, placement)?;

    if gate::NEEDS_CONSENT_OF_PAYER.is_enabled(view.format) {
        // Staff have agreed to an amount for the time that it has.
        let needs_payer = booking.agreed_amount.is_some()
            || consent::is_needed(view, &extension, placement, None);
        return if needs_payer { Err(Refusal::CostsAnotherMember(Since)) } else { Ok(()) };
    }

    let uses = dry_run::uses(view, &extension, &[*placement])?;
    let costs_extra = uses.iter().any(|used| {
        used.cover != Cover::Included || matches!(used.after.source, AllowanceSource::Pass(_))
    });
    if costs_extra {
        return Err(Refusal::Forbidden);
    }
    Ok(())
}

/// Whether the rules let a booking's user extend it, whatever that costs.
pub fn may_extend(view: View<'_>, booking: &Booking, placement: &Placement) -> bool {
    check_rules_of_extension(view, booking, placement).is_ok()
}

/// Returns the dry run of an extension, or the first rule that it breaks.
fn check_rules_of_extension(
    view: View<'_>,
    booking: &Booking,
    placement: &Placement,
) -> Result<DryRun, Refusal> {
    let extension = DryRun {
        actor: if booking.is_anonymous() { Actor::System } else { Actor::Member(booking.user) },
        for_user: None,
        desk: booking.desk,
        moving: Some(booking.id),
        for_guest: false,
    };

    for finding in dry_run::check(view, &extension, placement)? {
        if let Verdict::Broken(refusal) = finding.verdict {
            return Err(refusal);
        }
    }
    Ok(extension)
}
