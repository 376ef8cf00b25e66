//! Queries for calendar feeds.

use crate::model::{Block, Booking, BookingStatus, Desk, Feed, LedgerRecord, RoomFeed};
use crate::store::{Store, View, keys, lookups};
use crate::values::{BookingId, Instant, Interval, TokenHash, UserId, gate};
use std::collections::BTreeSet;

/// A user's feed, if it is open.
pub fn feed(store: &dyn Store, user: UserId) -> Option<Feed> {
    keys::FEED.get(store, user)
}

/// Returns the user whose feed the token opens.
pub fn feed_by_token(store: &dyn Store, hash: TokenHash) -> Option<UserId> {
    keys::FEED_BY_TOKEN.get(store, hash)
}

pub fn room_feed_by_token(store: &dyn Store, hash: TokenHash) -> Option<RoomFeed> {
    keys::ROOM_FEED_BY_TOKEN.get(store, hash)
}

pub fn room_feeds(store: &dyn Store, user: UserId) -> Vec<RoomFeed> {
    keys::ROOM_FEED.all_of(store, user)
}

/// Whether a user may see when a desk is busy.
pub fn may_follow_room(View { store, format, .. }: View<'_>, user: UserId, desk: &Desk) -> bool {
    let account = super::user(store, user);
    let space = super::space(store, desk.space);
    let Some((account, space)) = account.zip(space) else {
        return false;
    };

    let has_left = gate::LIMITS_FORMER_MEMBERS.is_enabled(format) && account.is_former_member();
    let is_hidden = space.is_private() && (has_left || lookups::must_verify(store, &account));
    account.is_active() && !is_hidden && !space.is_archived() && !desk.is_archived()
}

/// Returns the bookings of a host's guests that hold a desk in a window, at most `limit`.
pub fn guests_within(
    store: &dyn Store,
    host: UserId,
    window: Interval,
    limit: usize,
) -> Vec<BookingId> {
    let guests = keys::guest_of_host::ending_after(store, host, window.starts(), limit);
    let within = guests.iter().filter(|stay| stay.interval.overlaps(window));
    within.map(|stay| stay.booking).collect()
}

/// Returns a user's bookings that overlap a window, in order of start: those that hold a desk, and
/// those of the newest cancelled bookings that would have. `limit` applies separately to the user's
/// own bookings, those of their guests, and the cancelled ones.
pub fn bookings_within(
    store: &dyn Store,
    user: UserId,
    window: Interval,
    limit: usize,
) -> Vec<Booking> {
    let stays = keys::user_timetable::from_day(store, user, window.starts().day(), limit);
    let held: BTreeSet<BookingId> = stays
        .iter()
        .filter(|stay| stay.interval.overlaps(window))
        .take(limit)
        .map(|stay| stay.booking)
        .chain(guests_within(store, user, window, limit))
        .collect();

    let status = Some(BookingStatus::Cancelled);
    let cancelled =
        super::bookings_of_user(store, user, status, None, limit, window.starts()).items;

    let read =
        |id: BookingId| super::booking(store, id).expect("timetables name bookings that exist");
    let mut bookings: Vec<Booking> = held.into_iter().map(read).collect();
    bookings.extend(cancelled.into_iter().filter(|booking| booking.interval.overlaps(window)));
    bookings.sort_by_key(|booking| (booking.interval, booking.id));
    bookings
}

/// The blocks of a desk, in order of start; some that have ended may be among them.
pub fn blocks_of_desk(store: &dyn Store, desk: &Desk) -> Vec<Block> {
    let blocked = keys::block_timetable::get(store, desk.space, desk.id);
    blocked
        .into_iter()
        .filter_map(|blocked| keys::BLOCK.get(store, (desk.space, blocked.block)))
        .collect()
}

/// When a booking was last changed.
pub fn changed_at(store: &dyn Store, booking: &Booking) -> Instant {
    if let Some(cancelled_at) = booking.cancelled_at {
        return cancelled_at;
    }
    if booking.version == 1 {
        return booking.created_at;
    }

    // A booking stores only the log index of its last change. The ledger has that entry's time.
    let records = keys::ledger::from(store, (booking.index, 0), 1);
    let of_that_index = |record: &LedgerRecord| record.event.index == booking.index;
    let record = records.into_iter().find(of_that_index);
    record.map_or(booking.created_at, |record| record.event.at)
}
