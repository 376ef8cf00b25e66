//! Waitlist queries: entries with their positions, and lists to re-resolve.

use std::cell::RefCell;
use std::collections::BTreeMap;

use crate::model::{Actor, MAX_RESOLVED, MAX_WAITS_PER_SPACE, Space, Wait, WaitDetails};
use crate::rules::authorization::authority;
use crate::store::keys::wait_of_space::ListedWait;
use crate::store::{Store, keys};
use crate::values::{DeskId, Interval, SpaceId, TimeZoneName, UserId, WaitId, ZoneId};

/// An entry of a waitlist, and how many come before it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitlistPosition {
    pub wait: Wait,
    /// The position, from 1, among the entries that may want the same desk at an overlapping time.
    pub position: usize,
    /// The space's time zone today.
    pub time_zone: TimeZoneName,
    /// As much of them as the reader may see.
    pub details: WaitDetails,
}

/// Returns a user's waitlist entries as they see them, oldest first. A user has only a few.
pub fn waits_of_user(store: &dyn Store, user: UserId) -> Vec<WaitlistPosition> {
    let ids = keys::WAIT_OF_USER.all_entries_of(store, user).into_iter();
    ids.filter_map(|(id, _)| wait(store, id, Actor::Member(user))).collect()
}

/// The entries of a space with their times, in the order of its list.
pub fn waits_of_space(
    store: &dyn Store,
    space: SpaceId,
) -> impl Iterator<Item = (WaitId, Interval)> {
    let list = keys::wait_of_space::after(store, space, None, MAX_WAITS_PER_SPACE);
    list.into_iter().map(|(id, listed)| (id, listed.interval))
}

/// An entry as it is stored, without its position and details.
pub fn wait_record(store: &dyn Store, id: WaitId) -> Option<Wait> {
    keys::WAIT.get(store, id)
}

pub fn wait(store: &dyn Store, id: WaitId, reader: Actor) -> Option<WaitlistPosition> {
    waiting(store, keys::WAIT.get(store, id)?, reader)
}

/// An entry with its position; `None` if this state does not have its space.
pub fn waiting(store: &dyn Store, wait: Wait, reader: Actor) -> Option<WaitlistPosition> {
    Some(Waitlist::of_space(store, wait.space)?.position_of(wait, reader))
}

/// These entries of one space with their positions. The space's list is read once for all of them.
pub fn waits_with_positions(
    store: &dyn Store,
    space: SpaceId,
    ids: impl Iterator<Item = WaitId>,
    reader: Actor,
) -> Vec<WaitlistPosition> {
    let Some(list) = Waitlist::of_space(store, space) else {
        return Vec::new();
    };
    let waits = ids.filter_map(|id| keys::WAIT.get(store, id));
    waits.map(|wait| list.position_of(wait, reader)).collect()
}

/// The list of one space, in its order.
struct Waitlist<'a> {
    store: &'a dyn Store,
    entries: Vec<(WaitId, ListedWait)>,
    time_zone: TimeZoneName,
    /// The zones of the desks that have been looked up.
    zones: RefCell<BTreeMap<DeskId, Option<ZoneId>>>,
}

impl<'a> Waitlist<'a> {
    fn of_space(store: &'a dyn Store, space: SpaceId) -> Option<Self> {
        let time_zone = keys::SPACE.get(store, space)?.details.time_zone;
        let entries = keys::wait_of_space::after(store, space, None, usize::MAX);
        Some(Self { store, entries, time_zone, zones: RefCell::default() })
    }

    fn position_of(&self, wait: Wait, reader: Actor) -> WaitlistPosition {
        let competes = |listed: &ListedWait| {
            let overlaps = listed.interval.overlaps(wait.placements.interval());
            overlaps && listed.wanted.competes(&wait.wanted, |desk| self.zone_of(desk))
        };

        let before = self.entries.iter().take_while(|(id, _)| *id < wait.id);
        let position = before.filter(|(_, listed)| competes(listed)).count() + 1;
        let details = details(self.store, &wait, reader);
        WaitlistPosition { position, time_zone: self.time_zone.clone(), details, wait }
    }

    fn zone_of(&self, desk: DeskId) -> Option<ZoneId> {
        let look_up = || keys::DESK.get(self.store, desk)?.zone;
        *self.zones.borrow_mut().entry(desk).or_insert_with(look_up)
    }
}

/// An entry's details are for its user and for staff of its space, as those of a booking are. Only
/// staff see the address of a member who was picked by name.
fn details(store: &dyn Store, wait: &Wait, reader: Actor) -> WaitDetails {
    let Some(text) = keys::wait_details::text(store, wait) else {
        return WaitDetails::default();
    };
    let is_staff = authority(store, reader).is_ok_and(|authority| authority.manages(wait.space));
    if !is_staff && reader != Actor::Member(wait.user) {
        return WaitDetails::default();
    }

    let mut attendees = keys::wait_details::attendees(store, wait);
    for person in &mut attendees {
        if person.is_picked.is_some() && !is_staff {
            person.email = None;
        }
    }
    WaitDetails { title: text.title, description: text.description, attendees }
}

/// The most waitlists that are re-resolved at a time.
const MAX_OUTDATED_LISTS: usize = 64;

/// The first few spaces whose waitlists must be re-resolved.
pub fn outdated_lists(store: &dyn Store) -> Vec<SpaceId> {
    keys::pending_work::stale(store, MAX_OUTDATED_LISTS)
}

/// Returns the first waitlist entries of a space that need a new placement, few enough for one
/// command. The list may be empty.
pub fn outdated_waits(store: &dyn Store, space: SpaceId) -> Option<(Space, Vec<Wait>)> {
    let space = keys::SPACE.get(store, space)?;
    let list = keys::wait_of_space::after(store, space.id, None, MAX_WAITS_PER_SPACE);

    let is_outdated = |listed: &ListedWait| listed.revision != space.schedule_revision;
    let waits = list
        .into_iter()
        .filter(|(_, listed)| is_outdated(listed))
        .take(MAX_RESOLVED)
        .filter_map(|(id, _)| keys::WAIT.get(store, id))
        .collect();
    Some((space, waits))
}
