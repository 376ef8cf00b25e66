//! The admin's booking list and user list, with filters and paging.
//!
//! A filter may match few records, and a page must still take bounded time. So each page examines a
//! bounded number of records and returns a cursor, even if it found nothing.

use super::{MAX_EXAMINED, MAX_PAGE_ITEMS, Page, booking, user};
use crate::model::{
    Approval, Booking, BookingStatus, RoleKind, StartCursor, Taken, User, UserStatus,
};
use crate::store::{Store, keys};
use crate::values::{BookingId, DeskId, Email, HallId, Instant, Interval, SpaceId, UserId, UtcDay};

/// How many records are read at once while a page is put together.
const CHUNK: usize = 100;
/// Once a page of bookings in order of start has examined this many desk timetables, it ends after
/// the current day.
const MAX_TIMETABLES_EXAMINED: usize = 10_000;

/// A filter for bookings. A `None` field matches everything.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BookingFilter {
    pub space: Option<SpaceId>,
    pub hall: Option<HallId>,
    pub desk: Option<DeskId>,
    /// An anonymous booking is no user's, so [`UserId::NOBODY`] matches nothing.
    pub user: Option<UserId>,
    pub status: Option<BookingStatus>,
    /// Any approval with the same [name](Approval::name).
    pub approval: Option<Approval>,
    /// Ending after this.
    pub from: Option<Instant>,
    /// Starting before this.
    pub to: Option<Instant>,
}

impl BookingFilter {
    /// Whether a booking matches.
    pub fn takes(&self, booking: &Booking, now: Instant) -> bool {
        self.space.is_none_or(|space| booking.space == space)
            && self.hall.is_none_or(|hall| booking.hall == hall)
            && self.desk.is_none_or(|desk| booking.desk == desk)
            && self.user.is_none_or(|user| booking.user == user && !booking.is_anonymous())
            && self.status.is_none_or(|status| booking.status(now) == status)
            && self
                .approval
                .is_none_or(|wanted| booking.approval.and_then(Approval::name) == wanted.name())
            && self.from.is_none_or(|from| booking.interval.ends() > from)
            && self.to.is_none_or(|to| booking.interval.starts() < to)
    }
}

/// Bookings, newest first, the cancelled ones too; `before` is the last one looked at for the page
/// before.
pub fn bookings_newest(
    store: &dyn Store,
    filter: &BookingFilter,
    before: Option<BookingId>,
    limit: usize,
    now: Instant,
) -> Page<Booking, BookingId> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);

    let mut items: Vec<Booking> = Vec::new();
    let mut cursor = before;
    for _ in 0..MAX_EXAMINED / CHUNK {
        let chunk = newest_candidates(store, filter, cursor);
        let is_last = chunk.len() < CHUNK;
        for booking in chunk {
            if items.len() == limit {
                return Page { items, next: cursor };
            }

            cursor = Some(booking.id);
            if filter.takes(&booking, now) {
                items.push(booking);
            }
        }
        if is_last {
            return Page { items, next: None };
        }
    }

    Page { items, next: cursor }
}

/// The next [`CHUNK`] of bookings before a cursor, newest first, from the narrowest index that the
/// filter allows.
fn newest_candidates(
    store: &dyn Store,
    filter: &BookingFilter,
    before: Option<BookingId>,
) -> Vec<Booking> {
    let ids = if filter.approval.is_some_and(Approval::is_pending) {
        keys::PENDING.newest_of(store, (), before, CHUNK)
    } else if let Some(user) = filter.user {
        keys::BOOKING_OF_USER.newest_of(store, user, before, CHUNK)
    } else {
        return keys::BOOKING.newest(store, before, CHUNK);
    };
    ids.into_iter().filter_map(|id| booking(store, id)).collect()
}

/// Lists the bookings of a space that hold a desk, in order of start; cancelled bookings are
/// excluded. `after` is the last booking examined for the previous page. The filter's space is
/// ignored.
pub fn bookings_by_start(
    store: &dyn Store,
    space: SpaceId,
    filter: &BookingFilter,
    after: Option<StartCursor>,
    limit: usize,
    now: Instant,
) -> Page<Booking, StartCursor> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    let from = filter.from.unwrap_or(now);
    let filter = &BookingFilter { space: Some(space), from: Some(from), ..*filter };
    let first = after.map_or(from, |(starts, _)| starts);
    let Ok(span) = Interval::new(first, filter.to.unwrap_or(Instant::MAX)) else {
        return Page { items: Vec::new(), next: None };
    };

    let mut items = Vec::new();
    let mut examined = 0;
    let mut timetables_examined = 0;
    let mut cursor = after;
    for day in keys::desk_timetable::days(store, space, span) {
        if timetables_examined >= MAX_TIMETABLES_EXAMINED {
            let next = Some((day.starts(), BookingId::from_number(0)));
            return Page { items, next };
        }

        let timetables = timetables(store, space, filter, day);
        timetables_examined += timetables.len();

        // A booking is on the timetable of every day that it touches. It is listed on the day of
        // its start, or on the first day if it is running by then.
        let is_listed_today =
            |starts: Instant| starts.day() == day || (day == first.day() && starts < first);
        let mut positions: Vec<StartCursor> = timetables
            .into_iter()
            .flatten()
            .filter(|taken| is_listed_today(taken.interval.starts()))
            .map(|taken| (taken.interval.starts(), taken.booking))
            .filter(|position| after.is_none_or(|after| *position > after))
            .collect();
        positions.sort_unstable();
        positions.dedup();

        for (starts, id) in positions {
            if items.len() == limit || examined == MAX_EXAMINED {
                return Page { items, next: cursor };
            }
            examined += 1;
            cursor = Some((starts, id));

            // A waiting change also keeps its approved time on the timetables. Such a row does not
            // list the booking again.
            let booking = booking(store, id).expect("a timetable names bookings that exist");
            let is_reserved_time = (booking.space, booking.interval.starts()) != (space, starts);
            if !is_reserved_time && filter.takes(&booking, now) {
                items.push(booking);
            }
        }
    }

    Page { items, next: None }
}

/// The timetables of a day: that of the filter's desk, or else all of the space.
fn timetables(
    store: &dyn Store,
    space: SpaceId,
    filter: &BookingFilter,
    day: UtcDay,
) -> Vec<Vec<Taken>> {
    match filter.desk {
        Some(desk) => vec![keys::desk_timetable::get(store, space, day, desk).rows().collect()],
        None => {
            let timetables = keys::desk_timetable::of_day(store, space, day).into_iter();
            timetables.map(|(_, timetable)| timetable).collect()
        }
    }
}

/// A filter for accounts. A `None` field matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UserFilter {
    /// With this kind of role.
    pub role: Option<RoleKind>,
    pub status: Option<UserStatus>,
    pub admitted: Option<bool>,
    /// A lower-case prefix that the email address must have.
    pub email: Option<String>,
}

impl UserFilter {
    /// Whether the role, the status and the admission match.
    pub fn takes(&self, user: &User) -> bool {
        self.role.is_none_or(|role| user.role.kind() == role)
            && self.status.is_none_or(|status| user.status == status)
            && self.admitted.is_none_or(|admitted| user.is_admitted() == admitted)
    }
}

/// A position in a list of accounts: after an id, or after an address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UserCursor {
    /// In a list by age.
    Id(UserId),
    /// In a list by address.
    Email(Email),
}

/// The accounts that match a filter: by address if the filter has a prefix, else oldest first.
/// `after` is the last one examined for the page before; a cursor from a list in the other order
/// starts at the beginning.
pub fn users_filtered(
    store: &dyn Store,
    filter: &UserFilter,
    after: Option<&UserCursor>,
    limit: usize,
) -> Page<User, UserCursor> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);

    let mut items: Vec<User> = Vec::new();
    let mut cursor = after.cloned();
    for _ in 0..MAX_EXAMINED / CHUNK {
        let chunk = user_candidates(store, filter, cursor.as_ref());
        let is_last = chunk.len() < CHUNK;
        for user in chunk {
            if items.len() == limit {
                return Page { items, next: cursor };
            }

            cursor = match (&filter.email, &user.email) {
                (Some(_), Some(email)) => Some(UserCursor::Email(email.clone())),
                _ => Some(UserCursor::Id(user.id)),
            };
            if filter.takes(&user) {
                items.push(user);
            }
        }
        if is_last {
            return Page { items, next: None };
        }
    }

    Page { items, next: cursor }
}

/// The next [`CHUNK`] of accounts after a cursor, in the order of [`users_filtered`].
fn user_candidates(
    store: &dyn Store,
    filter: &UserFilter,
    cursor: Option<&UserCursor>,
) -> Vec<User> {
    match &filter.email {
        None => {
            let after = match cursor {
                Some(UserCursor::Id(id)) => Some(*id),
                _ => None,
            };
            keys::USER.list(store, after, CHUNK)
        }
        Some(prefix) => {
            let after = match cursor {
                Some(UserCursor::Email(email)) => Some(email),
                _ => None,
            };
            let ids = keys::user_by_email::starting_with(store, prefix, after, CHUNK);
            ids.into_iter().filter_map(|id| user(store, id)).collect()
        }
    }
}
