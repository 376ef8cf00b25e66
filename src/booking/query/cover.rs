//! Whether a member's terms cover the bookings that they have.
//!
//! A change of terms cancels none by itself, so a review lists those that it leaves without cover.

use crate::model::{Booking, Desk, User};
use crate::rules::memberships::access::{PlanAccess, is_own_place};
use crate::rules::memberships::month;
use crate::rules::memberships::offices;
use crate::rules::memberships::team::is_reserved_for_other_teams;
use crate::store::{View, keys};
use crate::values::{BookingId, Instant, Interval, Month, UserId};
use std::collections::BTreeSet;

/// The bookings that a member is charged for, from a month on.
pub fn bookings_of_member(view: View<'_>, user: UserId, first: Month) -> Vec<Booking> {
    let near = month::near_or_after(view.store, user, first, view.format);
    let ids: BTreeSet<_> = near.into_iter().map(|(id, _)| id).collect();

    let reaches_first = |place: &Booking| {
        place.local.days(place.paid_for()).any(|(date, _)| Month::of(date) >= first)
    };
    let bookings = ids.into_iter().filter_map(|id| keys::BOOKING.get(view.store, id));
    bookings
        .filter(|booking| {
            reaches_first(booking) || booking.as_approved().as_ref().is_some_and(reaches_first)
        })
        .collect()
}

/// The bookings of a desk from today on.
pub fn bookings_of_desk(view: View<'_>, desk: &Desk) -> BTreeSet<BookingId> {
    let Ok(ahead) = Interval::new(view.now, Instant::MAX) else {
        return BTreeSet::new();
    };

    let mut ids = BTreeSet::new();
    for day in keys::desk_timetable::days(view.store, desk.space, ahead) {
        let timetable = keys::desk_timetable::get(view.store, desk.space, day, desk.id);
        ids.extend(timetable.rows().map(|taken| taken.booking));
    }
    ids
}

/// Whether the terms of its member and of its desk allow a booking. One that is over only needs to
/// be within the membership.
pub fn is_covered(view: View<'_>, booking: &Booking) -> bool {
    let Some(desk) = keys::DESK.get(view.store, booking.desk) else {
        return true;
    };
    let user = Some(booking.user);
    if offices::as_seen_by(view.store, &desk, user).is_reserved_from(
        view.now,
        user,
        booking.interval,
    ) {
        return false;
    }

    let user = keys::USER.get(view.store, booking.user);
    user.is_none_or(|user| has_access(view, &user, &desk, booking))
}

fn has_access(view: View<'_>, user: &User, desk: &Desk, booking: &Booking) -> bool {
    if is_own_place(view, user.id, desk.id, booking.local, booking.interval) {
        return true;
    }

    booking.local.days(booking.interval).all(|(date, _)| {
        let access = PlanAccess::of(view.store, user, date, view.format);
        if booking.interval.ends() <= view.now {
            return access != PlanAccess::Nothing;
        }
        access.allows(desk, false) && !is_reserved_for_other_teams(view.store, user.id, desk, date)
    })
}
