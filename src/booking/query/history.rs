//! A user's bookings in order of start.
//!
//! A plain booking writes nothing for this list: it is on its user's timetables already. Only the others have an index, and a page
//! merges the two.

use super::{BookingFilter, MAX_EXAMINED, MAX_PAGE_ITEMS, Page, StartCursor, booking};
use crate::{
    bookings::{
        booking::{Booking, BookingStatus},
        judge::MAX_BOOKING_MS,
    },
    ids::{BookingId, UserId},
    instant::Instant,
    keys,
    spaces::layout::DeskKind,
    store::{Order, Store},
};

/// The fewest places that are read from each source at once.
const CHUNK: usize = 32;

/// Whether the index has all bookings, also those from before format 9.
#[must_use]
pub fn is_history_indexed(store: &dyn Store) -> bool {
    keys::HISTORY_PROGRESS.get(store) == Some(None)
}

/// The bookings of the filter's user, cancelled ones too. `past` is the last one that was examined for the page before.
#[must_use]
pub fn history(
    store: &dyn Store,
    filter: &BookingFilter,
    order: Order,
    past: Option<StartCursor>,
    limit: usize,
    now: Instant,
) -> Page<Booking, StartCursor> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    let mut rest = Rest::of(filter, order, now);
    if let Some(past) = past {
        rest.pass(past);
    }
    let user = filter.user.unwrap_or(UserId::NOBODY);
    let mut items = Vec::new();
    let mut last = past;
    let mut examined = 0;
    loop {
        let chunk = if is_history_indexed(store) { CHUNK.max(limit + 1) } else { usize::MAX };
        let places = rest.places(store, user, filter.status, chunk);
        let is_last = places.len() < chunk;
        for place in places {
            if items.len() == limit || examined == MAX_EXAMINED {
                return Page { items, next: last };
            }
            let found = booking(store, place.1).expect("an index names bookings that exist");
            items.extend(Some(found).filter(|it| filter.takes(it, now)));
            (last, examined) = (Some(place), examined + 1);
            rest.pass(place);
        }
        if is_last {
            return Page { items, next: None };
        }
    }
}

/// The places that are still to be examined: those between two others.
struct Rest {
    low: StartCursor,
    high: StartCursor,
    order: Order,
}

impl Rest {
    fn of(filter: &BookingFilter, order: Order, now: Instant) -> Self {
        let mut from = filter.from.unwrap_or(Instant::EPOCH);
        let mut to = filter.to.unwrap_or(Instant::MAX);
        match filter.status {
            Some(BookingStatus::Active) => from = from.max(now),
            Some(BookingStatus::Past) => to = to.min(now.plus_ms(1)),
            Some(BookingStatus::Cancelled) | None => {}
        }
        let none = BookingId::from_number(0);
        Self { low: (from.minus_ms(MAX_BOOKING_MS), none), high: (to, none), order }
    }

    fn pass(&mut self, place: StartCursor) {
        match self.order {
            Order::Ascending => self.low = self.low.max(place),
            Order::Descending => self.high = self.high.min(place),
        }
    }

    /// The next `limit` places, in order.
    fn places(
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
        let mut places;
        if is_history_indexed(store) {
            places = keys::HISTORY.list_in_order(store, user, Some(edge), order, limit);
            let is_passed = |place: &StartCursor| match order {
                Order::Ascending => *place <= edge,
                Order::Descending => *place >= edge,
            };
            let kinds = DeskKind::ALL.into_iter();
            for kind in kinds.filter(|_| status != Some(BookingStatus::Cancelled)) {
                let stays = keys::user_timetable::by_start(store, user, kind, edge.0.day(), order);
                let all = stays.map(|stay| (stay.interval.starts(), stay.booking));
                places.extend(all.skip_while(is_passed).take(limit));
            }
        } else {
            let ids = keys::BOOKING_OF_USER.all_of(store, user).into_iter();
            let all = ids.filter_map(|id| Some((booking(store, id)?.interval.starts(), id)));
            places = all.collect();
        }
        places.retain(|place| self.low < *place && *place < self.high);
        places.sort_unstable();
        if order == Order::Descending {
            places.reverse();
        }
        places.truncate(limit);
        places
    }
}
