//! Queries of bookings, groups and series.

use super::{MAX_EXAMINED, MAX_PAGE_ITEMS, Page, Stay, desk};
use crate::meetings::{
    attendee::{Attendance, Attendee},
    question::Answer,
};
use crate::{
    bookings::{
        booking::{Booking, BookingStatus},
        group_and_series::{Group, Series},
        info::{BookingInfo, MAX_OPEN_GUESTS, StoredGuest},
    },
    ids::{BookingId, GroupId, SeriesId, UserId},
    instant::{Instant, Interval},
    keys,
    spaces::layout::{DeskKind, MAX_DAYS_AHEAD},
    store::Store,
    text::{Label, Notice, TimeZoneName, Title},
};
use std::collections::BTreeSet;

/// A booking with the data needed to show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BookingDetails {
    pub booking: Booking,
    /// The desk's current label.
    pub desk_label: Label,
    /// The space's time zone today.
    pub time_zone: TimeZoneName,
    /// The reason for its cancellation, or the notice of the bulk cancel that cancelled it.
    pub notice: Option<Notice>,
    pub title: Option<Title>,
    /// `None` also where the guest's data has been erased.
    pub guest: Option<StoredGuest>,
    pub answers: Vec<Answer>,
    /// Those who are invited or have declined.
    pub attendees: Vec<Attendee>,
}

/// Returns a user's stays within a span of time, in order of start. Stays of different kinds may overlap.
#[must_use]
pub fn stays(store: &dyn Store, user: UserId, span: Interval) -> Vec<Stay> {
    let mut row: Vec<Stay> = Vec::new();
    for kind in DeskKind::ALL {
        for day in span.days() {
            let sheet = keys::user_sheet::get(store, user, kind, day);
            for stay in sheet.overlapping(span) {
                if row.last() != Some(&stay) {
                    row.push(stay);
                }
            }
        }
    }
    row.sort_by_key(|stay| stay.interval.starts());
    row
}

#[must_use]
pub fn booking(store: &dyn Store, id: BookingId) -> Option<Booking> {
    keys::BOOKING.get(store, id)
}

/// A booking's title, guest and reason for cancelling.
#[must_use]
pub fn booking_info(store: &dyn Store, booking: &Booking) -> BookingInfo {
    keys::booking_info::get(store, booking)
}

/// A group with its bookings, in the order of its seats.
#[must_use]
pub fn group(store: &dyn Store, id: GroupId) -> Option<(Group, Vec<Booking>)> {
    let group = keys::GROUP.get(store, id)?;
    Some((group, parts(store, group.bookings())))
}

/// A series with its bookings, in order of time as it was made.
#[must_use]
pub fn series(store: &dyn Store, id: SeriesId) -> Option<(Series, Vec<Booking>)> {
    let series = keys::SERIES.get(store, id)?;
    let bookings = parts(store, series.bookings());
    Some((series, bookings))
}

fn parts(store: &dyn Store, ids: impl Iterator<Item = BookingId>) -> Vec<Booking> {
    let read = |id| booking(store, id).expect("a group and a series have bookings that exist");
    ids.map(read).collect()
}

/// A booking with its desk's label and its space's time zone.
///
/// # Panics
/// The booking's desk or space isn't there, which nothing ever removes.
#[must_use]
pub fn booking_details(store: &dyn Store, booking: Booking) -> BookingDetails {
    known_booking_details(store, booking).expect("a booked desk and its space are never deleted")
}

/// As [`booking_details`], of a booking that may be newer than the state: `None` if the state lacks its desk.
#[must_use]
pub fn known_booking_details(store: &dyn Store, booking: Booking) -> Option<BookingDetails> {
    let desk = desk(store, booking.desk)?;
    let space = keys::space::get_shared(store, booking.space)?;
    let info = booking_info(store, &booking);
    let of_bulk_cancel = || {
        booking.cancelled_at?;
        keys::notice::get(store, booking.index, booking.id)
    };
    let mut attendees = super::attendees(store, &booking);
    attendees.retain(|it| it.state != Attendance::Removed);
    Some(BookingDetails {
        answers: info.answers.0.unwrap_or_default(),
        attendees,
        notice: info.reason.or_else(of_bulk_cancel),
        title: info.title,
        guest: info.guest,
        booking,
        desk_label: desk.label,
        time_zone: space.details.time_zone.clone(),
    })
}

/// A user's bookings, newest first; `before` is the last one looked at for the page before.
/// At most [`MAX_PAGE_ITEMS`] items, and at most [`MAX_EXAMINED`] bookings are looked at.
#[must_use]
pub fn bookings_of_user(
    store: &dyn Store,
    user: UserId,
    status: Option<BookingStatus>,
    before: Option<BookingId>,
    limit: usize,
    now: Instant,
) -> Page<Booking, BookingId> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    if status == Some(BookingStatus::Active) {
        return active_bookings(store, user, before, limit, now);
    }
    let mut items = Vec::new();
    let mut cursor = before;
    for _ in 0..MAX_EXAMINED.div_ceil(limit) {
        let ids = keys::BOOKING_OF_USER.newest_of(store, user, cursor, limit);
        let last = ids.len() < limit;
        for id in ids {
            let booking = booking(store, id).expect("the index of a user's bookings names them");
            cursor = Some(id);
            if status.is_none_or(|wanted| booking.status(now) == wanted) {
                items.push(booking);
                if items.len() == limit {
                    return finish(items, |id| {
                        !keys::BOOKING_OF_USER
                            .newest_of(store, user, Some(id), 1)
                            .is_empty()
                    });
                }
            }
        }
        if last {
            return Page { items, next: None };
        }
    }
    Page {
        items,
        next: cursor,
    }
}

/// Active bookings are few among many: the user's sheets from today on and the list of their guests name exactly those.
fn active_bookings(
    store: &dyn Store,
    user: UserId,
    before: Option<BookingId>,
    limit: usize,
    now: Instant,
) -> Page<Booking, BookingId> {
    let sheets = usize::from(MAX_DAYS_AHEAD) + 31;
    let guests = keys::guest_of_host::ending_after(store, user, now, MAX_OPEN_GUESTS.into());
    let ids: BTreeSet<BookingId> = keys::user_sheet::from_day(store, user, now.day(), sheets)
        .into_iter()
        .filter(|stay| stay.interval.ends() > now)
        .map(|stay| stay.booking)
        .chain(guests.iter().map(|stay| stay.booking))
        .filter(|id| before.is_none_or(|before| *id < before))
        .collect();
    let oldest = ids.first().copied();
    let read = |id: &BookingId| booking(store, *id).expect("a sheet names bookings that exist");
    let items = ids.iter().rev().take(limit).map(read).collect();
    finish(items, |id| oldest.is_some_and(|oldest| oldest < id))
}

fn finish(
    items: Vec<Booking>,
    more_after: impl FnOnce(BookingId) -> bool,
) -> Page<Booking, BookingId> {
    let last = items.last().map(|booking| booking.id);
    Page {
        next: last.filter(|id| more_after(*id)),
        items,
    }
}
