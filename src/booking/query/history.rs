//! A user's bookings in order of start.
//!
//! A plain booking writes nothing for this list: it is on its user's timetables already. Only the
//! others have an index, and a page merges the two.

use super::{BookingFilter, MAX_EXAMINED, MAX_PAGE_ITEMS, Page, StartCursor, booking};
use crate::model::{Booking, BookingStatus, DeskKind};
use crate::rules::bookings::judge::MAX_BOOKING_MS;
use crate::store::lookups::is_history_indexed;
use crate::store::{Order, Store, keys};
use crate::values::{BookingId, Instant, UserId};

/// The fewest positions that are read from each source at once.
const CHUNK: usize = 32;

/// A page of the bookings of the filter's user, cancelled ones too. `past` is the last one that was
/// examined for the page before.
pub fn history(
    store: &dyn Store,
    filter: &BookingFilter,
    order: Order,
    past: Option<StartCursor>,
    limit: usize,
    now: Instant,
) -> Page<Booking, StartCursor> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    let user = filter.user.unwrap_or(UserId::NOBODY);
    let mut remaining = RemainingRange::of(filter, order, now);
    if let Some(past) = past {
        remaining.advance_past(past);
    }

    let mut items = Vec::new();
    let mut cursor = past;
    let mut examined = 0;
    loop {
        // Without the index, each chunk reads all of the user's bookings, so one chunk takes them
        // all.
        let chunk = if is_history_indexed(store) { CHUNK.max(limit + 1) } else { usize::MAX };
        let positions = remaining.next_positions(store, user, filter.status, chunk);
        let is_last = positions.len() < chunk;

        for position @ (_, id) in positions {
            if items.len() == limit || examined == MAX_EXAMINED {
                return Page { items, next: cursor };
            }

            let found = booking(store, id).expect("an index names bookings that exist");
            if filter.takes(&found, now) {
                items.push(found);
            }
            cursor = Some(position);
            examined += 1;
            remaining.advance_past(position);
        }

        if is_last {
            return Page { items, next: None };
        }
    }
}

/// The positions that are still to be examined: those strictly between `low` and `high`.
struct RemainingRange {
    low: StartCursor,
    high: StartCursor,
    order: Order,
}

impl RemainingRange {
    /// The range in which the bookings that match a filter can start.
    fn of(filter: &BookingFilter, order: Order, now: Instant) -> Self {
        let mut from = filter.from.unwrap_or(Instant::EPOCH);
        let mut to = filter.to.unwrap_or(Instant::MAX);
        match filter.status {
            Some(BookingStatus::Active) => from = from.max(now),
            Some(BookingStatus::Past) => to = to.min(now.plus_ms(1)),
            Some(BookingStatus::Cancelled) | None => {}
        }

        // `from` limits a booking's end, so its start may be earlier by the length of the longest
        // booking.
        let least_id = BookingId::from_number(0);
        Self { low: (from.minus_ms(MAX_BOOKING_MS), least_id), high: (to, least_id), order }
    }

    fn advance_past(&mut self, position: StartCursor) {
        match self.order {
            Order::Ascending => self.low = self.low.max(position),
            Order::Descending => self.high = self.high.min(position),
        }
    }

    /// The next `limit` positions of a user's bookings, in order.
    fn next_positions(
        &self,
        store: &dyn Store,
        user: UserId,
        status: Option<BookingStatus>,
        limit: usize,
    ) -> Vec<StartCursor> {
        let mut positions = if is_history_indexed(store) {
            self.next_of_each_source(store, user, status, limit)
        } else {
            let ids = keys::BOOKING_OF_USER.all_of(store, user).into_iter();
            ids.filter_map(|id| Some((booking(store, id)?.interval.starts(), id))).collect()
        };

        positions.retain(|position| self.low < *position && *position < self.high);
        positions.sort_unstable();
        if self.order == Order::Descending {
            positions.reverse();
        }
        positions.truncate(limit);
        positions
    }

    /// The next `limit` positions from the index, and as many from the timetables of each kind.
    /// They are not merged, and may lie beyond the far end of the range.
    fn next_of_each_source(
        &self,
        store: &dyn Store,
        user: UserId,
        status: Option<BookingStatus>,
        limit: usize,
    ) -> Vec<StartCursor> {
        let order = self.order;
        let edge = match order {
            Order::Ascending => self.low,
            Order::Descending => self.high,
        };
        let mut positions = keys::HISTORY.list_in_order(store, user, Some(edge), order, limit);

        // Cancelled bookings are on no timetable.
        if status == Some(BookingStatus::Cancelled) {
            return positions;
        }

        // Timetables are read by whole days, so the first may begin with positions that are already
        // passed.
        let is_passed = |position: &StartCursor| match order {
            Order::Ascending => *position <= edge,
            Order::Descending => *position >= edge,
        };
        for kind in DeskKind::ALL {
            let stays = keys::user_timetable::by_start(store, user, kind, edge.0.day(), order);
            let of_kind = stays.map(|stay| (stay.interval.starts(), stay.booking));
            positions.extend(of_kind.skip_while(is_passed).take(limit));
        }
        positions
    }
}
