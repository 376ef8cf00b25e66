//! Queries about outside customers: the list of them, their bookings, and their links.

use super::Page;
use crate::model::{Booking, Guest, InvitationToken, Meeting, Role, SeriesGuest};
use crate::store::lookups::{dates_of, series_guest};
use crate::store::{Store, keys};
use crate::values::{CustomerId, Email, SeriesId};

/// The most customers that one page of a search examines.
const MAX_EXAMINED: usize = 50_000;
/// How many are read at a time.
const BATCH: usize = 500;

/// The customers that are wanted, oldest first. Erased and merged ones are left out.
pub fn list(
    store: &dyn Store,
    mut after: Option<CustomerId>,
    limit: usize,
    is_wanted: impl Fn(CustomerId, &Guest) -> bool,
) -> Page<(CustomerId, Guest), CustomerId> {
    let mut items = Vec::new();
    for _ in 0..MAX_EXAMINED / BATCH {
        let batch = keys::CUSTOMER.entries(store, after, BATCH);
        let is_last = batch.len() < BATCH;

        for (id, customer) in batch {
            if customer.is_retired.is_none() && is_wanted(id, &customer.person) {
                if items.len() == limit {
                    return Page { items, next: after };
                }
                items.push((id, customer.person));
            }
            after = Some(id);
        }
        if is_last {
            return Page { items, next: None };
        }
    }
    Page { items, next: after }
}

/// The bookings that still name a customer, newest first. They are read as they are needed.
pub fn bookings(store: &dyn Store, id: CustomerId) -> impl Iterator<Item = Booking> {
    let batch = move |before| keys::NAMED_BOOKING.newest_of(store, id, before, BATCH);
    let batches = std::iter::successors(Some(batch(None)), move |ids| {
        ids.get(BATCH - 1).map(|last| batch(Some(*last)))
    });
    batches.flatten().filter_map(|booking| keys::BOOKING.get(store, booking))
}

/// Whether somebody with this role may find a customer, and choose them for a booking.
pub fn is_seen_by(store: &dyn Store, id: CustomerId, role: Role) -> bool {
    match role {
        Role::Admin => true,
        Role::Member => false,
        Role::FrontDesk(space) => {
            super::settings(store).front_desk_sees_members.is_some()
                || bookings(store, id).any(|booking| booking.space == space)
        }
    }
}

pub fn guest_of_series(store: &dyn Store, series: SeriesId) -> Option<SeriesGuest> {
    keys::SERIES_GUEST.get(store, series)
}

/// The token of the link to a booking's page, or to that of its series. `None` unless it is an
/// outside customer's, with an address.
pub fn link_token(store: &dyn Store, booking: &Booking) -> Option<InvitationToken> {
    let secret = keys::CHECK_IN_SECRET.get(store)?;
    let address = address_of(store, booking)?;
    Some(InvitationToken::new(
        &secret,
        Meeting::of(booking),
        InvitationToken::OF_CUSTOMER,
        &address,
    ))
}

/// The bookings that a link opens, in any state. There are none if it is forged, or was sent to an
/// address that has been corrected or erased since.
pub fn bookings_of_link(store: &dyn Store, token: InvitationToken) -> Vec<Booking> {
    let secret = keys::CHECK_IN_SECRET.get(store);
    let Some(secret) = secret.filter(|_| token.number == InvitationToken::OF_CUSTOMER) else {
        return Vec::new();
    };

    let dates = dates_of(store, token.meeting);
    let address = dates.last().and_then(|booking| address_of(store, booking));
    if address.is_some_and(|address| token.is_for(&secret, &address)) { dates } else { Vec::new() }
}

fn address_of(store: &dyn Store, booking: &Booking) -> Option<Email> {
    if !booking.has_no_host() {
        return None;
    }
    match booking.series {
        Some(_) => series_guest(store, booking)?.person.email,
        None => keys::booking_info::get(store, booking).guest?.person.email,
    }
}
