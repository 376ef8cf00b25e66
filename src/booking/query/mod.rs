//! Queries: read-only functions over one consistent view of a [`Store`].
//!
//! Queries decide nothing. They see all that there is; whether the caller may see it is for the
//! layer above. Every list is bounded, by a `limit` or by what apply lets exist.

mod accounts;
mod audit;
mod feeds;
mod listing;
mod mail;
mod spaces;

pub use accounts::{
    api_token, api_tokens_of_user, credential, invites, invites_about, one_time_tokens_of_user,
    second_factor, session, session_by_token, sessions_of_user, signing_key, signing_keys, user,
    user_by_email, users,
};
pub use audit::{AuditFilter, MAX_WALKED, Place, audit, last_record_upto, walk};
pub use feeds::{blocks_of_desk, bookings_within, changed_at, feed, feed_by_token};
pub use listing::{
    BookingFilter, StartCursor, UserCursor, UserFilter, bookings_by_start, bookings_newest,
    users_filtered,
};
pub use mail::{
    event_of_email, event_of_message, event_of_wait, failed_email, failed_emails, mail_outbox,
    preferences, webhook, webhook_secret, webhook_secrets, webhooks, webhooks_page,
};
pub use spaces::{
    BlockCursor, Surroundings, alternatives, block, blocked, blocks, blocks_by_end, desk,
    desk_code, desk_occupied, desks_of_hall, desks_of_space, free_desks_changed_at, hall, halls,
    layouts_changed_at, number_of_desks, occupied, occupied_among, space, space_by_id_or_slug,
    space_id, spaces, zone_rules, zone_rules_of_space,
};

pub use crate::keys::{block_sheet::Blocked, desk_sheet::Taken, user_sheet::Stay};
use crate::{
    Stamp,
    bookings::group_and_series::{Group, Series},
    command::{DedupKey, Fingerprint},
    ids::{BookingId, DeskId, GroupId, SeriesId, SpaceId, UserId, WaitId},
    instant::{Instant, Interval},
    keys,
};
use crate::{
    bookings::{
        booking::{Booking, BookingStatus},
        waitlist::{MAX_REPLACED, MAX_WAITS_PER_SPACE, Wait},
    },
    keys::wait_of_space::Listed,
    ledger::{Event, Head, Record, Totals},
    reply::Reply,
    settings::Settings,
    spaces::layout::{MAX_DAYS_AHEAD, Space},
    statistics::{Counts, Month},
    store::Store,
    text::{Label, Notice, TimeZoneName},
};
use std::collections::BTreeSet;

/// The most items on one page of a list.
pub const MAX_PAGE_ITEMS: usize = 100;
/// The most bookings that one page looks at to find those of a status.
pub const MAX_EXAMINED: usize = 2_000;

/// A page of a list, and where the next begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Page<T, C> {
    /// The items in order. With a filter there may be fewer than asked for, even none, though
    /// more follow.
    pub items: Vec<T>,
    /// The cursor of the next page; `None` if this is the last.
    pub next: Option<C>,
}

/// A booking with what is needed to show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BookingDetails {
    pub booking: Booking,
    /// What stands on the desk today.
    pub desk_label: Label,
    /// The space's time zone today.
    pub time_zone: TimeZoneName,
    /// The notice of the bulk cancel that cancelled it, if any.
    pub notice: Option<Notice>,
}

#[must_use]
pub fn settings(store: &dyn Store) -> Settings {
    keys::settings::get(store)
}

/// An entry of a waitlist, and how many come before it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    pub wait: Wait,
    /// Its place among those who may want the same desk at an overlapping time, from 1.
    pub position: usize,
    /// The space's time zone today.
    pub time_zone: TimeZoneName,
}

/// What a user waits for, oldest first; few.
#[must_use]
pub fn waits_of_user(store: &dyn Store, user: UserId) -> Vec<Waiting> {
    let ids = keys::wait_of_user::all(store, user).into_iter();
    ids.filter_map(|(id, _)| waiting(store, keys::wait::get(store, id)?))
        .collect()
}

#[must_use]
pub fn wait(store: &dyn Store, id: WaitId) -> Option<Waiting> {
    waiting(store, keys::wait::get(store, id)?)
}

/// An entry with its place; `None` where this state does not know its space.
#[must_use]
pub fn waiting(store: &dyn Store, wait: Wait) -> Option<Waiting> {
    let space = keys::space::get(store, wait.space)?;
    let zone_of = |desk: DeskId| keys::desk::get(store, desk)?.zone;
    let competes = |listed: &Listed| {
        let overlaps = listed.interval.overlaps(wait.placements.interval());
        overlaps && listed.wanted.competes(&wait.wanted, zone_of)
    };
    let before = keys::wait_of_space::before(store, wait.space, wait.id).into_iter();
    let position = before.filter(|(_, listed)| competes(listed)).count() + 1;
    Some(Waiting {
        position,
        time_zone: space.details.time_zone,
        wait,
    })
}

/// The most spaces whose lists are looked at to place them again, at a time.
const MAX_OUTDATED_LISTS: usize = 64;

/// Spaces whose waitlists are to be placed again: the first few.
#[must_use]
pub fn outdated_lists(store: &dyn Store) -> Vec<SpaceId> {
    keys::pending_work::stale(store, MAX_OUTDATED_LISTS)
}

/// Of a space's waitlist, the first entries that are to be placed again, few enough for one command; none may be left.
#[must_use]
pub fn outdated_waits(store: &dyn Store, space: SpaceId) -> Option<(Space, Vec<Wait>)> {
    let space = keys::space::get(store, space)?;
    let list = keys::wait_of_space::after(store, space.id, None, MAX_WAITS_PER_SPACE);
    let is_outdated = |listed: &Listed| listed.revision != space.schedule_revision;
    let waits = list
        .into_iter()
        .filter(|(_, listed)| is_outdated(listed))
        .take(MAX_REPLACED)
        .filter_map(|(id, _)| keys::wait::get(store, id))
        .collect();
    Some((space, waits))
}

/// Where a user is expected within a span of time, in order.
#[must_use]
pub fn stays(store: &dyn Store, user: UserId, span: Interval) -> Vec<Stay> {
    let mut row: Vec<Stay> = Vec::new();
    for day in span.days() {
        let sheet = keys::user_sheet::get(store, user, day);
        for stay in sheet.overlapping(span) {
            if row.last() != Some(&stay) {
                row.push(stay);
            }
        }
    }
    row
}

#[must_use]
pub fn booking(store: &dyn Store, id: BookingId) -> Option<Booking> {
    keys::booking::get(store, id)
}

/// A group with its bookings, in the order of its seats.
#[must_use]
pub fn group(store: &dyn Store, id: GroupId) -> Option<(Group, Vec<Booking>)> {
    let group = keys::group::get(store, id)?;
    Some((group, parts(store, group.bookings())))
}

/// A series with its bookings, in order of time as it was made.
#[must_use]
pub fn series(store: &dyn Store, id: SeriesId) -> Option<(Series, Vec<Booking>)> {
    let series = keys::series::get(store, id)?;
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
    let desk = desk(store, booking.desk).expect("desks are never deleted");
    let space = space(store, booking.space).expect("spaces are never deleted");
    BookingDetails {
        notice: booking
            .cancelled_at
            .and_then(|_| keys::notice::get(store, booking.index, booking.id)),
        booking,
        desk_label: desk.label,
        time_zone: space.details.time_zone,
    }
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
        let ids = keys::booking_of_user::newest(store, user, cursor, limit);
        let last = ids.len() < limit;
        for id in ids {
            let booking = booking(store, id).expect("the index of a user's bookings names them");
            cursor = Some(id);
            if status.is_none_or(|wanted| booking.status(now) == wanted) {
                items.push(booking);
                if items.len() == limit {
                    return finish(items, |id| {
                        !keys::booking_of_user::newest(store, user, Some(id), 1).is_empty()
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

/// Active bookings are few among many: the user's sheets from today on name exactly those.
fn active_bookings(
    store: &dyn Store,
    user: UserId,
    before: Option<BookingId>,
    limit: usize,
    now: Instant,
) -> Page<Booking, BookingId> {
    let sheets = usize::from(MAX_DAYS_AHEAD) + 31;
    let ids: BTreeSet<BookingId> = keys::user_sheet::from_day(store, user, now.day(), sheets)
        .into_iter()
        .filter(|stay| stay.interval.ends() > now)
        .map(|stay| stay.booking)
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

/// What was done in a space after a log index, as far as one look at the ledger went.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Changes {
    /// The space's events in order, never only a part of one index's.
    pub events: Vec<Event>,
    /// The log index up to which the ledger was looked at: the next look begins after it.
    pub upto: u64,
    /// Whether the ledger goes on behind that.
    pub more: bool,
}

/// The events of a space after a log index, but for those that are one person's business. Looks at `limit` records of the
/// ledger, whoever they are about, and at the rest of the last one's index, whose number one entry bounds.
#[must_use]
pub fn changes_of(store: &dyn Store, space: SpaceId, after_index: u64, limit: usize) -> Changes {
    let limit = limit.max(1);
    let mut from = (after_index.saturating_add(1), 0);
    let (mut events, mut upto, mut looked) = (Vec::new(), after_index, 0);
    loop {
        let records = keys::ledger::from(store, from, limit);
        let last = records.len() < limit;
        for Record { event, .. } in records {
            if looked >= limit && event.index != upto {
                return Changes {
                    events,
                    upto,
                    more: true,
                };
            }
            looked += 1;
            upto = event.index;
            from = (event.index, event.ordinal.saturating_add(1));
            if event.space == Some(space) && !event.kind.is_personal() {
                events.push(event);
            }
        }
        if last {
            return Changes {
                events,
                upto,
                more: false,
            };
        }
    }
}

/// At most `limit` records of the ledger, in order, from the one at this log index and ordinal on.
#[must_use]
pub fn ledger(store: &dyn Store, from: (u64, u16), limit: usize) -> Vec<Record> {
    keys::ledger::from(store, from, limit)
}

/// At most `limit` records of the ledger before this log index and ordinal, the newest first.
#[must_use]
pub fn ledger_before(store: &dyn Store, before: (u64, u16), limit: usize) -> Vec<Record> {
    keys::ledger::before(store, before, limit)
}

#[must_use]
pub fn head(store: &dyn Store) -> Head {
    keys::head::get(store)
}

/// The reply that a command under this key would get without being decided: the stored one, or a refusal if the key was used for
/// another request. `None` if the command would be decided.
#[must_use]
pub fn answer(
    store: &dyn Store,
    dedup: DedupKey,
    fingerprint: Fingerprint,
    stamp: Stamp,
) -> Option<Reply> {
    let answer = keys::answer::get(store, dedup, stamp.now)?;
    Some(answer.replay(fingerprint, stamp))
}

/// What is counted of each desk of a space in a local month, in order of desk; desks of which nothing is are left out.
#[must_use]
pub fn desk_months(store: &dyn Store, space: SpaceId, month: Month) -> Vec<(DeskId, Counts)> {
    keys::desk_month::of_month(store, space, month)
}

#[must_use]
pub fn totals(store: &dyn Store) -> Totals {
    head(store).totals
}

fn page<T, C>(
    limit: usize,
    list: impl FnOnce(usize) -> Vec<T>,
    cursor: impl Fn(&T) -> C,
) -> Page<T, C> {
    let limit = limit.clamp(1, MAX_PAGE_ITEMS);
    let mut items = list(limit + 1);
    let more = items.len() > limit;
    items.truncate(limit);
    Page {
        next: items.last().filter(|_| more).map(cursor),
        items,
    }
}
