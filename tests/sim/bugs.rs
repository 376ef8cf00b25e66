//! Planted bugs, which show that the checks can fail.
//!
//! Most bugs are planted from outside, where the simulation hands a node its disk, its network, its
//! application or its replica. The others are switches in the storage package.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use mesto_booking::model::{ClusterConfig, Command, DedupKey, Envelope};
use mesto_booking::values::codec;
use mesto_booking::{Instant, Order, Pair, Store, StoreMut};
use mesto_raft::{App, Clock, Lane, NodeId, Stamp};
use mesto_service::shared::{ClusterView, Decided, ProposeError, ReadError, Replica, ViewPosition};
use mesto_storage::{Engine, EngineLayer, MemoryDisk, StorageError, Transaction, Tree, Value};

use crate::clock::WallClock;
use crate::http::Request;
use crate::machine::CLUSTER_SECRET;
use crate::plan::Fault;

/// An append without entries is shorter than this.
const LONGEST_EMPTY_APPEND_BYTES: usize = 160;

macro_rules! bugs {
    ($($name:ident = $text:literal, $check:literal, $seeds:literal, [$($fault:ident),*], $what:literal;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Bug { $($name,)* }

        impl Bug {
            pub(crate) const ALL: &'static [Self] = &[$(Self::$name,)*];

            pub(crate) fn name(self) -> &'static str {
                match self { $(Self::$name => $text,)* }
            }

            /// Returns a description of the bug.
            pub(crate) fn what(self) -> &'static str {
                match self { $(Self::$name => $what,)* }
            }

            /// The check that must catch it. A seed in which another is quicker does not count.
            pub(crate) fn check(self) -> &'static str {
                match self { $(Self::$name => $check,)* }
            }

            /// Within how many seeds it must be caught.
            pub(crate) fn seeds(self) -> u64 {
                match self { $(Self::$name => $seeds,)* }
            }

            /// The faults that bring it out.
            pub(crate) fn faults(self) -> &'static [Fault] {
                match self { $(Self::$name => &[$(Fault::$fault,)*],)* }
            }
        }
    };
}

bugs! {
    FlushSkipped = "flush-skipped", "flushed stays", 20, [PowerCut, PowerCutAll, Crash], "flushes answer without making anything durable";
    AnsweredBeforeFlush = "answered-before-flush", "flushed stays", 40, [PowerCut, PowerCutAll, Crash], "the log answers before it flushes";
    VoteForgotten = "vote-forgotten", "flushed stays", 20, [Crash, CrashAll, PowerCut, PartitionLeader], "a vote is never written to the disk";
    EntryChanged = "entry-changed", "logs match", 10, [Crash], "node 2 receives other bytes than the leader has appended";
    PurgeTooFar = "purge-too-far", "runs until it is stopped", 40, [Crash, CrashAll, PowerCut, LongOutage], "a purge of the log removes one chunk more than it may";
    SnapshotWithoutSessions = "snapshot-without-sessions", "runs until it is stopped", 40, [LongOutage, Crash, PowerCut, PartitionMinority], "an image of the state leaves the sessions out";
    DedupForgotten = "dedup-forgotten", "accounts", 20, [Loss, Crash, PartitionLeader, PauseLeader], "a command that comes again is decided again";
    OwnClock = "own-clock", "equal digests", 10, [ClockSkew, ClockJump], "apply reads the clock of its own node";
    EntrySkipped = "entry-skipped", "equal application", 10, [Crash, Transfer], "node 2 leaves an entry out now and then";
    ConflictCheckOff = "conflict-check-off", "audit", 10, [Crash], "one desk can be booked twice";
    LimitsForgotten = "limits-forgotten", "audit", 20, [Crash], "the rules of zones are forgotten";
    BlocksForgotten = "blocks-forgotten", "audit", 20, [Crash], "a desk that is blocked seems bookable";
    RemindersForgotten = "reminders-forgotten", "audit", 20, [Crash], "what was to remind somebody is lost when its time comes";
    ConfigVersionIgnored = "config-version-ignored", "stored settings", 20, [Crash], "a change of the stored settings is applied to any version";
    ConfigForgotten = "config-forgotten", "stored settings", 10, [Crash], "a change of the stored settings is acknowledged and not stored";
    StaleRead = "stale-read", "linearizability", 60, [PartitionOne, PartitionLeader, PauseLeader, SlowLink], "linearizable reads are answered without a barrier";
    MinIndexIgnored = "min-index-ignored", "linearizability", 60, [PartitionOne, SlowLink, Pause], "a node does not wait for the index that it is asked for";
    StalenessDenied = "staleness-denied", "bounded staleness", 60, [PartitionOne, PartitionOneWay, LongOutage], "a node says that its state is fresh, whatever it is";
    AcknowledgedEarly = "acknowledged-early", "audit", 10, [Crash, PartitionLeader], "a write is answered before it is committed";
    UnknownDenied = "unknown-denied", "linearizability", 40, [Crash, PowerCut, PartitionLeader, PauseLeader, Loss], "an unknown outcome is called not applied";
    FormatUnchecked = "format-unchecked", "equal application", 20, [Upgrade], "an entry of a new format reaches an old build";
    ClockUnchecked = "clock-unchecked", "replicated time", 20, [WrongClock], "a leader stamps with its own clock, however wrong";
}

impl Bug {
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|bug| bug.name() == name)
    }

    /// Plants it in a disk.
    pub(crate) fn prepare(self, disk: &MemoryDisk) {
        if self == Self::FlushSkipped {
            disk.lie_about_flushes(true);
        }
    }

    /// The kind of keys that images of the state leave out.
    pub(crate) fn left_out(self) -> Option<u8> {
        (self == Self::SnapshotWithoutSessions).then_some(SESSION)
    }

    /// Plants it between a node and its disk.
    pub(crate) fn engine(self, engine: Arc<dyn Engine>) -> Arc<dyn Engine> {
        match self {
            Self::VoteForgotten | Self::PurgeTooFar => Arc::new(BadEngine { engine, bug: self }),
            _ => engine,
        }
    }

    /// Plants it in a frame that is on its way to `address`.
    pub(crate) fn frame(self, lane: Lane, address: &str, frame: Bytes) -> Bytes {
        let has_command = lane == Lane::Log && frame.len() > LONGEST_EMPTY_APPEND_BYTES;
        if self != Self::EntryChanged || !has_command || !address.starts_with("node-2:") {
            return frame;
        }

        // Only the commit index follows the last command.
        let mut payload = frame[blake3::OUT_LEN..].to_vec();
        let in_last_command = payload.len() - 16;
        payload[in_last_command] ^= 1;

        let key = blake3::derive_key("mesto 2026 peer frames", CLUSTER_SECRET);
        let mac = blake3::keyed_hash(&key, &payload);
        [mac.as_bytes(), &payload[..]].concat().into()
    }

    /// Plants it in the application.
    pub(crate) fn app(self, app: Arc<dyn App>, node: NodeId, clock: WallClock) -> Arc<dyn App> {
        match self {
            Self::DedupForgotten
            | Self::FormatUnchecked
            | Self::OwnClock
            | Self::EntrySkipped
            | Self::ConflictCheckOff
            | Self::LimitsForgotten
            | Self::BlocksForgotten
            | Self::ConfigVersionIgnored
            | Self::ConfigForgotten
            | Self::RemindersForgotten => Arc::new(BadApp { app, bug: self, node, clock }),
            _ => app,
        }
    }

    /// Plants it between a client and a node.
    pub(crate) fn request(self, request: Arc<Request>) -> Arc<Request> {
        if self != Self::MinIndexIgnored {
            return request;
        }
        Arc::new(Request { min_index: None, ..(*request).clone() })
    }

    /// Plants it between a node and the service on it.
    pub(crate) fn replica(self, replica: Arc<dyn Replica>) -> Arc<dyn Replica> {
        match self {
            Self::StaleRead
            | Self::StalenessDenied
            | Self::AcknowledgedEarly
            | Self::UnknownDenied => Arc::new(BadReplica { replica, bug: self }),
            _ => replica,
        }
    }
}

struct BadEngine {
    engine: Arc<dyn Engine>,
    bug: Bug,
}

impl EngineLayer for BadEngine {
    fn below(&self) -> &dyn Engine {
        self.engine.as_ref()
    }

    fn insert(&self, tree: Tree, key: &[u8], value: Value) -> Result<(), StorageError> {
        if self.bug == Bug::VoteForgotten && tree == Tree::Meta && key == b"user.vote" {
            return Ok(());
        }
        self.engine.insert(tree, key, value)
    }

    fn remove(&self, tree: Tree, key: &[u8]) -> Result<(), StorageError> {
        self.engine.remove(tree, key)?;
        if self.bug == Bug::PurgeTooFar && tree == Tree::Log {
            let next = self.engine.scan(tree, key, &[], mesto_storage::Order::Ascending, 1)?;
            if let Some((next, _)) = next.first() {
                self.engine.remove(tree, next)?;
            }
        }
        Ok(())
    }
}

struct BadApp {
    app: Arc<dyn App>,
    bug: Bug,
    node: NodeId,
    clock: WallClock,
}

impl App for BadApp {
    fn formats(&self) -> RangeInclusive<u32> {
        match self.bug {
            // Node 1 tells the truth, so that the cluster begins at the old format and old builds
            // can create its space.
            Bug::FormatUnchecked if self.node != 1 => mesto::node::BookingApp.formats(),
            _ => self.app.formats(),
        }
    }

    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8> {
        match self.bug {
            Bug::OwnClock => {
                let now_ms = self.clock.now_ms();
                self.app.apply(transaction, Stamp { now_ms, ..stamp }, command)
            }
            Bug::DedupForgotten => {
                let forgotten = Envelope::decode(command).map(|envelope| {
                    let mut key = [0; 16];
                    key[..8].copy_from_slice(&stamp.index.to_be_bytes());
                    let dedup = DedupKey::Node(key);
                    Envelope { dedup, ..envelope }.encode()
                });
                let command = forgotten.unwrap_or_else(|_| command.to_vec());
                self.app.apply(transaction, stamp, &command)
            }
            Bug::EntrySkipped if self.node == 2 && stamp.index.is_multiple_of(17) => {
                let noop = Envelope::decode(command).map(|envelope| {
                    let command = Command::Noop;
                    Envelope {
                        month: Default::default(),
                        timing: Default::default(),
                        max_amount: Default::default(),
                        command,
                        ..envelope
                    }
                    .encode()
                });
                self.app.apply(transaction, stamp, &noop.unwrap_or_default())
            }
            Bug::LimitsForgotten | Bug::BlocksForgotten => {
                let kind =
                    if self.bug == Bug::LimitsForgotten { ZONE_RULES } else { BLOCK_TIMETABLE };
                forget(transaction, kind);
                self.app.apply(transaction, stamp, command)
            }
            Bug::ConfigVersionIgnored => {
                let current = with_current_config_version(transaction, command);
                self.app.apply(transaction, stamp, current.as_deref().unwrap_or(command))
            }
            Bug::ConfigForgotten => {
                let reply = self.app.apply(transaction, stamp, command);
                forget(transaction, CONFIG);
                reply
            }
            Bug::RemindersForgotten => {
                forget_reminders(transaction, stamp.now_ms);
                self.app.apply(transaction, stamp, command)
            }
            Bug::ConflictCheckOff => {
                hide_first_desk(transaction);
                self.app.apply(transaction, stamp, command)
            }
            _ => self.app.apply(transaction, stamp, command),
        }
    }
}

/// The kinds of keys that planted bugs forget, as their first byte says.
const SESSION: u8 = 0x04;
const ZONE_RULES: u8 = 0x16;
const BLOCK_TIMETABLE: u8 = 0x25;
const CONFIG: u8 = 0x97;

/// A change of the stored settings that expects the version that is there; `None` for any other
/// command.
fn with_current_config_version(transaction: &mut Transaction, command: &[u8]) -> Option<Vec<u8>> {
    let mut envelope = Envelope::decode(command).ok()?;
    let Command::ChangeConfig { change, .. } = &mut envelope.command else {
        return None;
    };
    let stored: ClusterConfig = codec::decode(&transaction.get(&[CONFIG])?).ok()?;
    change.expected_version = stored.version;
    Some(envelope.encode())
}

/// Forgets all records of a kind.
fn forget(transaction: &mut Transaction, kind: u8) {
    let order = mesto_storage::Order::Ascending;
    for (key, _) in transaction.scan(&[kind], &[kind + 1], order, usize::MAX) {
        transaction.delete(&key);
    }
}

/// Forgets the timers of reminders that are due.
fn forget_reminders(transaction: &mut Transaction, now_ms: u64) {
    let end = [&[0x60][..], &(now_ms + 1).to_be_bytes()].concat();
    let order = mesto_storage::Order::Ascending;
    for (key, _) in transaction.scan(&[0x60], &end, order, usize::MAX) {
        // Behind the time comes what kind of timer it is.
        if key.get(9) == Some(&5) {
            transaction.delete(&key);
        }
    }
}

/// Erases the timetables of the first desk, so that the desk seems free.
fn hide_first_desk(transaction: &mut Transaction) {
    let desks = transaction.scan(&[0x14], &[0x15], mesto_storage::Order::Ascending, 1);
    let Some((desk, _)) = desks.first() else {
        return;
    };
    let timetables =
        transaction.scan(&[0x22], &[0x23], mesto_storage::Order::Ascending, usize::MAX);
    for (key, _) in timetables {
        if key.ends_with(&desk[1..]) {
            transaction.delete(&key);
        }
    }
}

#[derive(Clone)]
struct BadReplica {
    replica: Arc<dyn Replica>,
    bug: Bug,
}

impl BadReplica {
    /// Predicts the result of a booking command on this node's state, as if it were next in the
    /// log.
    fn guess(&self, command: &[u8]) -> Option<Decided> {
        let booking = Envelope::decode(command).is_ok_and(|envelope| {
            matches!(
                envelope.command,
                Command::CreateBooking { .. } | Command::CancelBooking { .. }
            )
        });
        if !booking {
            return None;
        }
        let mut guessed = None;
        let format = self.replica.format();
        let read = self.replica.view(&mut |store, viewed| {
            let mut overlay = Overlay { store, changed: BTreeMap::new() };
            let index = viewed.index + 1;
            let stamp =
                mesto_booking::Stamp { index, now: Instant::from_ms(viewed.now_ms), format };
            let reply = Bytes::from(mesto_booking::apply(&mut overlay, stamp, command));
            guessed = Some(Decided { index, reply });
        });
        read.ok().and(guessed)
    }
}

impl Replica for BadReplica {
    fn propose<'a>(
        &'a self,
        command: Bytes,
        deadline: Duration,
        request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>> {
        async move {
            if self.bug == Bug::AcknowledgedEarly
                && let Some(decided) = self.guess(&command)
            {
                let replica = Arc::clone(&self.replica);
                let request_id = request_id.to_owned();
                tokio::spawn(async move { replica.propose(command, deadline, &request_id).await });
                return Ok(decided);
            }
            match self.replica.propose(command, deadline, request_id).await {
                Err(ProposeError::Unknown) if self.bug == Bug::UnknownDenied => {
                    Err(ProposeError::NoLeader)
                }
                other => other,
            }
        }
        .boxed()
    }

    fn read_barrier(&self, deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        if self.bug == Bug::StaleRead {
            let applied = *self.replica.applied().borrow();
            return async move { Ok(applied) }.boxed();
        }
        self.replica.read_barrier(deadline)
    }

    fn wait_applied(&self, index: u64, deadline: Duration) -> BoxFuture<'_, Result<(), ReadError>> {
        self.replica.wait_applied(index, deadline)
    }

    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        self.replica.view(f)
    }

    fn applied(&self) -> tokio::sync::watch::Receiver<u64> {
        self.replica.applied()
    }

    fn staleness(&self) -> Option<Duration> {
        if self.bug == Bug::StalenessDenied {
            return Some(Duration::ZERO);
        }
        self.replica.staleness()
    }

    fn cluster(&self) -> ClusterView {
        self.replica.cluster()
    }
}

/// A store with pending changes on top of it.
struct Overlay<'a> {
    store: &'a dyn Store,
    changed: BTreeMap<Vec<u8>, Option<Vec<u8>>>,
}

impl Store for Overlay<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        match self.changed.get(key) {
            Some(changed) => changed.clone(),
            None => self.store.get(key),
        }
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        let all = self.store.scan(from, to, Order::Ascending, usize::MAX);
        let mut merged: BTreeMap<Vec<u8>, Vec<u8>> = all.into_iter().collect();
        for (key, value) in &self.changed {
            if key.as_slice() >= from && (to.is_empty() || key.as_slice() < to) {
                match value {
                    Some(value) => merged.insert(key.clone(), value.clone()),
                    None => merged.remove(key),
                };
            }
        }
        match order {
            Order::Ascending => merged.into_iter().take(limit).collect(),
            Order::Descending => merged.into_iter().rev().take(limit).collect(),
        }
    }
}

impl StoreMut for Overlay<'_> {
    fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.changed.insert(key.to_vec(), Some(value));
    }

    fn delete(&mut self, key: &[u8]) {
        self.changed.insert(key.to_vec(), None);
    }
}
