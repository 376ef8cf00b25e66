//! Audits of the stored state: bookings are read from the bytes alone and checked by naive rules.
//!
//! Nothing here uses the timetables and indexes by which the domain decides; they are what is
//! audited.

mod charges;
pub(crate) mod config;
mod groups;
mod guests;
mod history;
mod images;
mod keys;
mod ledger;
mod meetings;
mod memberships;
mod reminders;
mod removal;
mod retention;
mod rules;
mod statistics;
mod timers;
mod wait_details;
mod waitlist;

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{
    Approval, Booking, Counts, DeskKind, Group, Hall, LedgerHead, MembershipPlan, Preferences,
    Series, Timetable, User, Wait,
};
use mesto_booking::query::{Blocked, Stay, Taken};
use mesto_booking::values::{BookingId, DeskId, Email, SpaceId, UserId, WaitId, ZoneId, codec};
use mesto_booking::{Instant, MemoryStore, StoreMut, query};
use mesto_raft::NodeId;
use mesto_storage::{Order, StorageError};

use self::charges::Charges;
use self::groups::GroupsAndSeries;
use self::guests::{BOOKING_INFO, GUEST_EXPIRES, GUEST_OF_HOST, Guests};
use self::images::{IMAGE, IMAGE_CHUNK, Images};
use self::ledger::Ledger;
use self::meetings::Meetings;
use self::reminders::Reminders;
use self::rules::{Blocks, check_zone};
use self::statistics::Place;
use self::timers::Timers;
use self::wait_details::WaitDetails;
use self::waitlist::{Promoted, Waits};
use crate::applied::AppliedLog;
use crate::checker::history::{Action, History, Outcome, Record, Refusal};
use crate::clients::FIRST_SLOT;
use crate::clients::rules::RULES_ZONE;
use crate::coverage::Event;
use crate::machine::Running;
use crate::shared::{Shared, note};
use crate::world::World;

pub(crate) type Pairs = Vec<(Vec<u8>, Vec<u8>)>;

/// The kinds of keys, as their first byte says.
const USER: u8 = 0x01;
const BOOKING: u8 = 0x20;
const BOOKING_OF_USER: u8 = 0x21;
const DESK_TIMETABLE: u8 = 0x22;
const USER_TIMETABLE: u8 = 0x23;
const USER_TIMETABLE_OF_ROOMS: u8 = 0x74;
const USER_TIMETABLE_OF_PARKING: u8 = 0x75;
const BLOCK: u8 = 0x24;
const BLOCK_TIMETABLE: u8 = 0x25;
const GROUP: u8 = 0x27;
const SERIES: u8 = 0x28;
const LEDGER: u8 = 0x30;
const HEAD: u8 = 0x50;
const DESK_MONTH: u8 = 0x51;
const TIMER: u8 = 0x60;
const PREFERENCES: u8 = 0x67;
const MEMBERSHIP_PLAN: u8 = 0x7c;
const SPACE: u8 = 0x10;
const HALL: u8 = 0x12;
const DESK: u8 = 0x14;
const WAIT: u8 = 0x2c;
const WAIT_OF_SPACE: u8 = 0x2d;
const WAIT_OF_USER: u8 = 0x2e;
const PENDING_WORK: u8 = 0x2f;

/// Compares the nodes' states byte by byte, and audits one of them.
pub(crate) fn audit(world: &World) {
    let mut states: Vec<(NodeId, (Pairs, u64))> = Vec::new();
    for id in world.whole_members() {
        let Some(running) = world.machines[&id].running() else {
            continue;
        };
        match everything(&running) {
            Ok(state) => states.push((id, state)),
            Err(error) => world
                .shared
                .fail("equal states", format!("the state of node {id} cannot be read: {error}")),
        }
    }
    let Some((first, state)) = states.first() else {
        return;
    };
    for (id, other) in &states[1..] {
        if other != state {
            world
                .shared
                .fail("equal states", format!("nodes {first} and {id} do not hold the same bytes"));
        }
    }
    let (pairs, now_ms) = state;
    let store = store_of(pairs);
    if let Err(what) = world.shared.config.lock().check_stored(&store) {
        world.shared.fail(config::CHECK, what);
    }
    let stored_state = Stored::read(pairs);
    let history = world.clients.history.lock();
    let found = stored_state.and_then(|mut stored_state| {
        stored_state.note_who_was_told(&world.clients.reminded.lock());
        stored_state.check_overlaps()?;
        stored_state.check_timetables()?;
        stored_state.check_rules()?;
        stored_state.ledger.check(&stored_state.bookings)?;
        statistics::check(&stored_state.counts, stored_state.bookings.values())?;
        stored_state.meetings.check(&stored_state, *now_ms)?;
        stored_state.check_timers(*now_ms)?;
        let now = Instant::from_ms(*now_ms);
        history::check(&store, &stored_state.bookings, now)?;
        history::check_marks(&store, &stored_state.bookings, now)?;
        let days = query::settings(&store).anonymize_after_days.get();
        retention::check_pass(&stored_state.bookings, &stored_state.timers, days, *now_ms)?;
        for booking in stored_state.bookings.values() {
            if booking.is_anonymous() && !booking.is_guest() {
                world.shared.count(Event::Anonymized);
            }
            if booking.approval.get() == Some(Approval::Expired) {
                world.shared.count(Event::RequestExpired);
            }
        }
        let rotated = world.clients.rotated_data_key.lock();
        keys::check(&store, &world.shared.data_keys, rotated.as_deref())?;
        let released = |booking: &&Booking| booking.released_at.is_some();
        for _ in stored_state.bookings.values().filter(released) {
            world.shared.count(Event::NoShow);
        }
        for _ in 0..stored_state.check_reminders(&world.shared, *now_ms)? {
            world.shared.count(Event::Reminded);
        }
        let told = stored_state.check_waits(*now_ms)?;
        for _ in &told.served {
            world.shared.count(Event::Promoted);
        }
        for _ in 0..told.expired {
            world.shared.count(Event::HoldExpired);
        }
        stored_state.groups_and_series.check(&stored_state.bookings)?;
        let acknowledged = world.clients.groups_and_series.lock();
        stored_state.groups_and_series.check_acknowledged(&acknowledged)?;
        stored_state.check_history(&history)
    });
    if let Err(what) = found {
        world.shared.fail("audit", what);
    }
}

/// Audits the bookings of one node in the middle of the run.
pub(crate) fn look_at(shared: &Shared, log: &AppliedLog, id: NodeId, running: &Running) {
    // A state that cannot be read is damaged, which others look after.
    let Ok((pairs, now_ms)) = everything(running) else {
        return;
    };
    let has_decided = log.has_decided(running.node.vitals().applied);

    let found = Stored::read(&pairs).and_then(|stored_state| {
        stored_state.check_overlaps()?;
        stored_state.check_timetables()?;
        stored_state.check_rules()?;
        statistics::check(&stored_state.counts, stored_state.bookings.values())?;
        stored_state.groups_and_series.check(&stored_state.bookings)?;
        stored_state.ledger.check(&stored_state.bookings)?;

        // After a jump of the clock more timers can be due than one entry fires. No command may see
        // that state, and the final checks demand that the rest fire soon.
        if !has_decided && stored_state.timers.overdue(now_ms).is_some() {
            note!(shared, "node {id} is catching up with its timers");
            return Ok(());
        }
        stored_state.meetings.check(&stored_state, now_ms)?;
        stored_state.check_timers(now_ms)?;
        stored_state.check_waits(now_ms)?;
        stored_state.check_reminders(shared, now_ms).map(drop)
    });
    if let Err(what) = found {
        shared.fail("audit", format!("on node {id}: {what}"));
    }
}

/// All pairs of a node's state, and the replicated time that it has.
pub(crate) fn everything(running: &Running) -> Result<(Pairs, u64), StorageError> {
    running.node.state().read(|view| {
        let pairs = view.scan(&[], &[], Order::Ascending, usize::MAX)?;
        Ok((pairs, view.applied().now_ms))
    })
}

/// The same pairs, for the domain's queries.
pub(crate) fn store_of(pairs: &[(Vec<u8>, Vec<u8>)]) -> MemoryStore {
    let mut store = MemoryStore::new();
    for (key, value) in pairs {
        store.put(key, value.clone());
    }
    store
}

/// When something happens by itself next, as a node's state has it.
pub(crate) fn next_due(running: &Running) -> Result<Option<Instant>, StorageError> {
    let head = running.node.state().read(|view| view.get(&[HEAD]))?;
    let head = head.and_then(|bytes| codec::decode::<LedgerHead>(&bytes).ok());
    Ok(head.and_then(|head| head.next_due))
}

#[derive(Default)]
struct Stored {
    users: BTreeMap<UserId, User>,
    bookings: BTreeMap<BookingId, Booking>,
    of_users: BTreeSet<(UserId, BookingId)>,
    desk_timetables: BTreeSet<(DeskId, u32, u64, u64, BookingId)>,
    user_timetables: BTreeSet<(UserId, u8, u32, u64, u64, BookingId)>,
    blocks: Blocks,
    plans: Vec<MembershipPlan>,
    charges: Charges,
    ledger: Ledger,
    groups_and_series: GroupsAndSeries,
    guests: Guests,
    images: Images,
    meetings: Meetings,
    counts: BTreeMap<Place, Counts>,
    timers: Timers,
    /// The ids of the work that is left to the next entry.
    pending_work: Vec<u64>,
    waits: Waits,
    wait_details: WaitDetails,
    reminders: Reminders,
    ruled_zones: BTreeSet<ZoneId>,
}

impl Stored {
    fn read(pairs: &Pairs) -> Result<Self, String> {
        let mut stored_state = Self::default();
        for (key, value) in pairs {
            stored_state
                .take(key, value)
                .map_err(|error| format!("a stored value of kind {:#04x}: {error}", key[0]))?;
        }
        Ok(stored_state)
    }

    fn take(&mut self, key: &[u8], value: &[u8]) -> Result<(), codec::DecodeError> {
        let number = |at: usize| {
            let bytes = key.get(at..at + 8).and_then(|bytes| bytes.try_into().ok());
            u64::from_be_bytes(bytes.unwrap_or_default())
        };
        let day = |at: usize| {
            let bytes = key.get(at..at + 4).and_then(|bytes| bytes.try_into().ok());
            u32::from_be_bytes(bytes.unwrap_or_default())
        };
        match key[0] {
            USER => {
                let user: User = codec::decode(value)?;
                self.users.insert(user.id, user);
            }
            BOOKING => {
                let booking: Booking = codec::decode(value)?;
                self.bookings.insert(booking.id, booking);
            }
            BOOKING_OF_USER => {
                self.of_users
                    .insert((UserId::from_number(number(1)), BookingId::from_number(number(9))));
            }
            DESK_TIMETABLE => {
                let day = day(9);
                let desk = DeskId::from_number(number(13));
                for taken in Timetable::<Taken>::decode(value.to_vec())?.rows() {
                    let from = taken.interval.starts().as_ms();
                    let to = taken.interval.ends().as_ms();
                    self.desk_timetables.insert((desk, day, from, to, taken.booking));
                }
            }
            USER_TIMETABLE | USER_TIMETABLE_OF_ROOMS | USER_TIMETABLE_OF_PARKING => {
                let user = UserId::from_number(number(1));
                let day = day(9);
                for stay in Timetable::<Stay>::decode(value.to_vec())?.rows() {
                    let from = stay.interval.starts().as_ms();
                    let to = stay.interval.ends().as_ms();
                    self.user_timetables.insert((user, key[0], day, from, to, stay.booking));
                }
            }
            GROUP => {
                let group: Group = codec::decode(value)?;
                self.groups_and_series.groups.insert(group.id, group);
            }
            SERIES => {
                let series: Series = codec::decode(value)?;
                self.groups_and_series.series.insert(series.id, series);
            }
            LEDGER => self.ledger.records.push(codec::decode(value)?),
            DESK_MONTH => {
                let place =
                    (SpaceId::from_number(number(1)), day(9), DeskId::from_number(number(13)));
                self.counts.insert(place, codec::decode(value)?);
            }
            TIMER => {
                self.timers.take(key);
                if key[9] == GUEST_EXPIRES {
                    self.guests.timers.insert([number(1), number(10)]);
                }
            }
            PENDING_WORK if key[1] == 0 => self.pending_work.push(number(2)),
            BOOKING_INFO => {
                let booking = BookingId::from_number(number(9));
                self.guests.infos.insert(booking, codec::decode(value)?);
            }
            GUEST_OF_HOST => {
                self.guests.of_hosts.insert([1, 9, 17].map(number));
            }
            PREFERENCES => {
                let wanted: Preferences = codec::decode(value)?;
                let user = UserId::from_number(number(1));
                let minutes = wanted.reminder_minutes.map(|minutes| (user, minutes));
                self.reminders.minutes.extend(minutes);
            }
            SPACE => self.waits.spaces.push(codec::decode(value)?),
            DESK => self.waits.desks.push(codec::decode(value)?),
            WAIT => {
                let wait: Wait = codec::decode(value)?;
                self.waits.waits.insert(wait.id, wait);
            }
            WAIT_OF_SPACE => {
                self.waits.of_spaces.insert(WaitId::from_number(number(9)));
            }
            WAIT_OF_USER => {
                let row = (UserId::from_number(number(1)), WaitId::from_number(number(9)));
                self.waits.of_users.insert(row);
            }
            IMAGE => {
                self.images.records.insert(number(1), codec::decode(value)?);
            }
            IMAGE_CHUNK => *self.images.stored_bytes.entry(number(1)).or_default() += value.len(),
            HEAD => self.ledger.head = codec::decode(value)?,
            HALL => {
                let hall: Hall = codec::decode(value)?;
                self.images.shown.extend(hall.image.get());
                let zones = hall.zones.into_iter();
                let ruled = zones.filter(|zone| zone.name.as_str() == RULES_ZONE);
                self.ruled_zones.extend(ruled.map(|zone| zone.id));
            }
            BLOCK => self.blocks.blocks.push(codec::decode(value)?),
            MEMBERSHIP_PLAN => self.plans.push(codec::decode(value)?),
            BLOCK_TIMETABLE => {
                let desk = DeskId::from_number(number(9));
                for blocked in codec::decode::<Vec<Blocked>>(value)? {
                    let from = blocked.interval.starts();
                    let to = blocked.interval.ends();
                    let row = (desk, blocked.block, from.as_ms(), to.as_ms());
                    self.blocks.timetables.insert(row);
                }
            }
            wait_details::TEXT..=wait_details::OF_ADDRESS => self.wait_details.take(key, value)?,
            meetings::PENDING..=meetings::OUTSIDER => self.meetings.take(key, value)?,
            _ => self.charges.take(key, value)?,
        }
        Ok(())
    }

    fn check_rules(&self) -> Result<(), String> {
        let active: Vec<&Booking> = self.active().collect();
        let is_ruled =
            |booking: &&Booking| booking.zone.is_some_and(|zone| self.ruled_zones.contains(&zone));
        let in_zone: Vec<&Booking> = active.iter().copied().filter(is_ruled).collect();
        check_zone(&in_zone)?;
        removal::check(&self.waits, self.bookings.values())?;
        memberships::check(&self.ledger.records, &self.bookings, &self.users, &self.plans)?;
        self.charges.check(&self.users)?;
        self.blocks.check(&active)
    }

    /// Nothing is due, and everything is waited for that must be.
    fn check_timers(&self, now_ms: u64) -> Result<(), String> {
        self.images.check(&self.timers)?;
        let now = mesto_booking::Instant::from_ms(now_ms);
        self.charges.check_timers(&self.users, &self.waits.desks, &self.timers.0, now)?;
        retention::check(&self.bookings, &self.groups_and_series, &self.ledger.records, now_ms)?;
        let waits = &self.waits.waits;
        let told = (&self.ledger.head, &self.ledger.records[..]);
        self.timers.check(&self.bookings, waits, &self.reminders, &self.pending_work, told, now_ms)
    }

    /// From when on people must be reminded: since they were told that it is noted.
    fn note_who_was_told(&mut self, told: &BTreeMap<String, u64>) {
        for user in self.users.values() {
            let email = user.email.as_ref().map(Email::as_str);
            let index = email.and_then(|email| told.get(email));
            self.reminders.known.extend(index.map(|index| (user.id, *index)));
        }
    }

    /// Checks the reminders that were sent against those that were due.
    fn check_reminders(&self, shared: &Shared, now_ms: u64) -> Result<usize, String> {
        let stay_from = *shared.check_ins_stay_from.lock();
        self.reminders.check(&self.ledger.records, &self.bookings, stay_from, now_ms)
    }

    /// Checks the waiting entries and the served ones.
    fn check_waits(&self, now_ms: u64) -> Result<Promoted, String> {
        self.wait_details.check(self)?;
        self.waits.check(&self.ledger.records, &self.bookings, now_ms)
    }

    fn active(&self) -> impl Iterator<Item = &Booking> {
        let bookings = self.bookings.values();
        bookings.filter(|booking| booking.is_active())
    }

    /// No two bookings of one desk, nor of one user and kind, overlap.
    fn check_overlaps(&self) -> Result<(), String> {
        let active: Vec<_> = self.active().collect();
        for (number, one) in active.iter().enumerate() {
            for other in &active[number + 1..] {
                let overlap = one.interval.overlaps(other.interval);
                if overlap
                    && (one.desk == other.desk
                        || ((one.user, one.kind()) == (other.user, other.kind())
                            && !one.is_anonymous()
                            && !one.is_guest()
                            && !other.is_guest()))
                {
                    return Err(format!("{} and {} overlap", one.id, other.id));
                }
            }
        }
        Ok(())
    }

    /// Timetables and indexes hold exactly what the bookings say.
    fn check_timetables(&self) -> Result<(), String> {
        self.guests.check(&self.bookings)?;
        let mut desks = BTreeSet::new();
        let mut users = BTreeSet::new();
        // No simulated change goes to another desk, so the timetables have the approved time that
        // it does not cover.
        let reserved = self.active().flat_map(|booking| {
            let approved = booking.as_approved().into_iter();
            let rest = approved.flat_map(|it| it.interval.without(booking.interval)).flatten();
            rest.map(|interval| Booking { interval, ..booking.clone() })
        });
        for booking in self.active().cloned().chain(reserved) {
            let from = booking.interval.starts().as_ms();
            let to = booking.interval.ends().as_ms();
            let timetable = match booking.kind() {
                DeskKind::Desk => USER_TIMETABLE,
                DeskKind::Room => USER_TIMETABLE_OF_ROOMS,
                DeskKind::Parking => USER_TIMETABLE_OF_PARKING,
            };
            for day in booking.interval.days() {
                desks.insert((booking.desk, day.number(), from, to, booking.id));
                if !booking.is_guest() && !booking.is_anonymous() {
                    users.insert((booking.user, timetable, day.number(), from, to, booking.id));
                }
            }
        }
        let of_users: BTreeSet<_> = self
            .bookings
            .values()
            .filter(|booking| !booking.is_anonymous())
            .map(|booking| (booking.user, booking.id))
            .collect();
        if desks != self.desk_timetables {
            return Err("the timetables of the desks are not what the bookings say".to_owned());
        }
        if users != self.user_timetables {
            return Err("the timetables of the users are not what the bookings say".to_owned());
        }
        if of_users != self.of_users {
            return Err("the lists of the users' bookings are not what the bookings say".to_owned());
        }
        Ok(())
    }

    /// Checks that every acknowledged write is stored, and that everything stored was requested.
    fn check_history(&self, history: &History) -> Result<(), String> {
        let by_id: BTreeMap<String, &Booking> =
            self.bookings.iter().map(|(id, booking)| (id.to_string(), booking)).collect();
        let mut made = BTreeSet::new();
        let mut may_be_cancelled = BTreeSet::new();
        let mut must_be_cancelled = BTreeSet::new();
        for record in &history.records {
            let booking = acknowledged(record);
            match &record.action {
                Action::Create { .. } => made.extend(booking),
                Action::Cancel { booking: wanted, .. } => {
                    may_be_cancelled.insert(wanted.to_string());
                    must_be_cancelled.extend(booking);
                }
                _ => {}
            }
        }
        for id in &made {
            let booking = by_id.get(id).ok_or(format!("{id} was acknowledged and is not there"))?;
            if booking.cancelled_at.is_some() && !may_be_cancelled.contains(id) {
                return Err(format!("{id} was acknowledged, and cancelled by nobody"));
            }
        }
        for id in &must_be_cancelled {
            let booking = by_id.get(id).ok_or(format!("{id} was cancelled and is not there"))?;
            if booking.cancelled_at.is_none() {
                return Err(format!("{id} is active though its cancelling was acknowledged"));
            }
        }
        self.check_asked_for(history, &made)
    }

    /// For each booking that nobody was told of there is a create of its own that nobody was ever
    /// told the end of, by the same user, of the same desk and slots. (Clients move and cancel only
    /// what they were told of.)
    fn check_asked_for(&self, history: &History, made: &BTreeSet<String>) -> Result<(), String> {
        let mut open = open_creates(history);
        for booking in self.bookings.values() {
            // Bookings that operators imported are on other days.
            if made.contains(&booking.id.to_string()) || !is_on_the_day(booking) {
                continue;
            }
            let email = self.users.get(&booking.user).and_then(|user| user.email.as_ref());
            let name =
                email.map_or("", |email| email.as_str().split('@').next().unwrap_or_default());
            let wanted = Wanted {
                user: name.to_owned(),
                desk: booking.desk.to_string(),
                slots: (hour(booking.interval.starts())..hour(booking.interval.ends())).collect(),
            };
            match open.get_mut(&wanted) {
                Some(left) if *left > 0 => *left -= 1,
                _ => {
                    return Err(format!(
                        "nobody was told of {}, and nobody waits for it: {wanted:?}",
                        booking.id
                    ));
                }
            }
        }
        Ok(())
    }
}

/// The parameters of a create request.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Wanted {
    user: String,
    desk: String,
    slots: Vec<u64>,
}

/// The creates of which nobody knows what became, each key once: how many of each kind.
fn open_creates(history: &History) -> BTreeMap<Wanted, usize> {
    let mut tries: BTreeMap<String, Vec<&Record>> = BTreeMap::new();
    for (number, record) in history.records.iter().enumerate() {
        if let Action::Create { user, key, .. } = &record.action {
            let name =
                key.as_ref().map_or(format!("without key {number}"), |key| format!("{user} {key}"));
            tries.entry(name).or_default().push(record);
        }
    }
    let is_settled = |record: &&Record| {
        let answer = record.answer.as_ref();
        answer.is_some_and(|answer| answer.outcome != Outcome::Refused(Refusal::NotApplied))
    };
    let mut open = BTreeMap::new();
    for tries in tries.values() {
        if tries.iter().any(is_settled) || tries.iter().all(|record| record.answer.is_some()) {
            continue;
        }
        if let Action::Create { user, desk, slots, .. } = &tries[0].action {
            let wanted =
                Wanted { user: user.to_string(), desk: desk.to_string(), slots: slots.clone() };
            *open.entry(wanted).or_default() += 1;
        }
    }
    open
}

fn hour(at: Instant) -> u64 {
    at.as_ms() / 3_600_000
}

/// Whether it is one of those that clients fight for.
fn is_on_the_day(booking: &Booking) -> bool {
    (FIRST_SLOT..FIRST_SLOT + 24).contains(&hour(booking.interval.starts()))
}

/// The booking that a client was told of.
fn acknowledged(record: &Record) -> Option<String> {
    match &record.answer.as_ref()?.outcome {
        Outcome::Booking(view) => Some(view.booking.to_string()),
        _ => None,
    }
}
