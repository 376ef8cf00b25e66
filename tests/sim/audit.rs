//! The audits that know the simulator's clients, and the moments at which all audits run.

mod changes;
pub(crate) mod config;
mod keys;
mod memberships;
mod reminders;
mod retention;
mod rules;
mod timers;
mod waitlist;

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Approval, Booking, LedgerHead};
use mesto_booking::values::{Email, codec};
use mesto_booking::{Instant, MemoryStore, Stamp, StoreMut, query};
use mesto_raft::NodeId;
use mesto_storage::{Order, StorageError};

use self::reminders::Reminders;
use self::rules::check_zone;
use self::waitlist::Promoted;
use crate::any_state::groups::GroupsAndSeries;
use crate::any_state::history;
use crate::any_state::stored::{HEAD, Stored};
use crate::checker::history::{Action, History, Outcome, Record, Refusal};
use crate::clients::FIRST_SLOT;
use crate::clients::rules::RULES_ZONE;
use crate::clients::state::GroupOrSeries;
use crate::coverage::Event;
use crate::machine::Running;
use crate::shared::{Shared, note};
use crate::world::World;

pub(crate) type Pairs = Vec<(Vec<u8>, Vec<u8>)>;

/// Compares the nodes' states byte by byte, and audits one of them as any state is audited.
pub(crate) fn audit_any_state(world: &World) -> Result<(Stored, MemoryStore, Stamp), String> {
    let members = world.whole_members().into_iter();
    let mut states = Vec::new();
    for (id, running) in members.filter_map(|id| Some((id, world.machines[&id].running()?))) {
        let state = everything(&running);
        states.push((id, state.map_err(|error| format!("node {id} cannot be read: {error}"))?));
    }

    let (first, state) = states.first().ok_or("no node runs")?;
    if let Some((id, _)) = states.iter().find(|(_, other)| other != state) {
        world.shared.fail("equal states", format!("nodes {first} and {id} hold other bytes"));
    }

    let (pairs, now_ms) = state;
    let store = store_of(pairs);
    let stamp = world.site.applied_log.stamp(world.site.applied_log.last(), *now_ms);
    let stored = Stored::read(&store)?;
    stored.check(stamp)?;
    stored.check_at_rest(&store, stamp)?;
    Ok((stored, store, stamp))
}

/// As [`audit_any_state`], and compares the state with what the clients have asked and were told.
pub(crate) fn audit(world: &World) {
    let history = world.clients.history.lock();
    let found = audit_any_state(world).and_then(|(stored_state, store, stamp)| {
        if let Err(what) = world.shared.config.lock().check_stored(&store) {
            world.shared.fail(config::CHECK, what);
        }

        let now_ms = stamp.now.as_ms();
        let reminders = stored_state.reminders(&world.clients.reminded.lock());
        stored_state.check_rules()?;
        stored_state.check_timers(&reminders, now_ms)?;
        history::check_marks(&store, &stored_state.bookings, stamp.now)?;
        let days = query::settings(&store).anonymize_after_days.get();
        retention::check_pass(&stored_state.bookings, &stored_state.timers, days, now_ms)?;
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
        for _ in 0..stored_state.check_reminders(&reminders, &world.shared, now_ms)? {
            world.shared.count(Event::Reminded);
        }
        let told = stored_state.check_waits(now_ms)?;
        for _ in &told.served {
            world.shared.count(Event::Promoted);
        }
        for _ in 0..told.expired {
            world.shared.count(Event::HoldExpired);
        }
        let acknowledged = world.clients.groups_and_series.lock();
        stored_state.groups_and_series.check_acknowledged(&acknowledged)?;
        stored_state.check_history(&history)
    });
    if let Err(what) = found {
        world.shared.fail("audit", what);
    }
}

/// Audits the state of one node in the middle of the run.
pub(crate) fn look_at(world: &World, id: NodeId, running: &Running) {
    let shared = &world.shared;
    let log = &world.site.applied_log;
    let is_drawn = world.plan.is_drawn;

    // A state that cannot be read is damaged, which others look after.
    let Ok((pairs, now_ms)) = everything(running) else {
        return;
    };
    let applied = running.node.vitals().applied;
    let stamp = log.stamp(applied, now_ms);
    let store = store_of(&pairs);

    let found = Stored::read(&store).and_then(|stored_state| {
        stored_state.check(stamp)?;
        if !is_drawn {
            stored_state.check_rules()?;
        }

        // After a jump of the clock more timers can be due than one entry fires. No user's command
        // meets that state, and the final checks demand that the rest fire soon.
        if !log.has_decided(applied) && stored_state.timers.overdue(now_ms).is_some() {
            note!(shared, "node {id} is catching up with its timers");
            return Ok(());
        }

        // The same holds for work that the next entry continues.
        if stored_state.timers.0.first().is_none_or(|(due_ms, ..)| *due_ms > now_ms) {
            stored_state.check_at_rest(&store, stamp)?;
        }
        if is_drawn {
            return Ok(());
        }

        let reminders = stored_state.reminders(&BTreeMap::new());
        stored_state.check_timers(&reminders, now_ms)?;
        stored_state.check_waits(now_ms)?;
        stored_state.check_reminders(&reminders, shared, now_ms).map(drop)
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

impl Stored {
    fn check_rules(&self) -> Result<(), String> {
        let mut ruled = self.zones.clone();
        ruled.retain(|zone| zone.name.as_str() == RULES_ZONE);
        let is_ruled = |booking: &&Booking| ruled.iter().any(|zone| booking.zone == Some(zone.id));
        let in_zone: Vec<&Booking> = self.active().filter(is_ruled).collect();
        check_zone(&in_zone)?;
        changes::check_approvals(self)?;
        self.ledger.check_used_time_stays()?;
        memberships::check(&self.ledger.records, &self.bookings, &self.users, &self.plans)
    }

    /// Nothing is due, and everything is waited for that must be.
    fn check_timers(&self, reminders: &Reminders, now_ms: u64) -> Result<(), String> {
        retention::check(&self.bookings, &self.groups_and_series, &self.ledger.records, now_ms)?;
        let waits = &self.waits.waits;
        let told = (&self.ledger.head, &self.ledger.records[..]);
        self.timers.check(&self.bookings, waits, reminders, &self.pending_work, told, now_ms)
    }

    /// People must be reminded from the index at which they were `told` that it is noted.
    fn reminders(&self, told: &BTreeMap<String, u64>) -> Reminders {
        let mut known = BTreeMap::new();
        for user in self.users.values() {
            let email = user.email.as_ref().map(Email::as_str);
            let index = email.and_then(|email| told.get(email));
            known.extend(index.map(|index| (user.id, *index)));
        }
        Reminders { minutes: self.reminder_minutes.clone(), known }
    }

    /// Checks the reminders that were sent against those that were due.
    fn check_reminders(
        &self,
        reminders: &Reminders,
        shared: &Shared,
        now_ms: u64,
    ) -> Result<usize, String> {
        let stay_from = *shared.check_ins_stay_from.lock();
        reminders.check(&self.ledger.records, &self.bookings, stay_from, now_ms)
    }

    /// Checks the waiting entries and the served ones.
    fn check_waits(&self, now_ms: u64) -> Result<Promoted, String> {
        self.waits.check(&self.ledger.records, &self.bookings, now_ms)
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

impl GroupsAndSeries {
    /// Checks that every group and series acknowledged to a client is stored.
    fn check_acknowledged(&self, groups_and_series: &[GroupOrSeries]) -> Result<(), String> {
        let size = |name: &str| {
            let group = name.parse().ok().and_then(|id| self.groups.get(&id));
            let series = name.parse().ok().and_then(|id| self.series.get(&id));
            group.map(|group| group.size).or(series.map(|series| series.size))
        };
        for booked in groups_and_series {
            let stored = size(&booked.id).map(usize::from);
            if stored != Some(booked.bookings.len()) {
                return Err(format!("{} was acknowledged and is not there whole", booked.id));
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
