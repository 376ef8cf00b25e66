//! A single replica in memory that applies at once, only for tests of the layers above.
//!
//! It keeps its state in an ordered map, orders commands by a lock, and stamps them with the given
//! clock as a leader would. A [`Fault`] makes it behave like a failing node. It is deliberately not
//! durable.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use bytes::Bytes;
use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::values::format::NEWEST;
use mesto_booking::{Instant, MemoryStore, Order, Pair, Stamp, Store, StoreMut};
use parking_lot::{Mutex, RwLock};
use tokio::sync::watch;

use super::{
    ClusterView, Decided, FORMATS, NodeView, ProposeError, ReadError, Replica, VERSION,
    ViewPosition,
};
use crate::shared::Clock;

/// How a [`LocalReplica`] fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// There is no leader: writes and linearizable reads fail, local reads work, and nothing is
    /// applied.
    NoLeader,
    /// Too much is in flight: writes are refused.
    Overloaded,
    /// Writes are applied, but the reply is lost.
    AnswerLost,
    /// Writes are lost, and their outcome is reported as unknown.
    CommandLost,
    /// The state cannot be read at all.
    Unavailable,
}

/// A single in-memory replica.
#[derive(Debug)]
pub struct LocalReplica {
    state: RwLock<LocalState>,
    applied: watch::Sender<u64>,
    fault: Mutex<Option<Fault>>,
    format: Mutex<u32>,
    clock: Arc<dyn Clock>,
}

#[derive(Clone, Debug, Default)]
struct LocalState {
    map: MarkedStore,
    index: u64,
    now_ms: u64,
}

/// A store that tracks when the keys under each mark last changed.
#[derive(Clone, Debug, Default)]
struct MarkedStore {
    entries: MemoryStore,
    changed: BTreeMap<Vec<u8>, u64>,
    /// The index of the entry being written.
    index: u64,
}

impl MarkedStore {
    fn note(&mut self, key: &[u8]) {
        if let Some(mark) = mesto_booking::mark(key) {
            self.changed.insert(mark.to_vec(), self.index);
        }
    }
}

impl Store for MarkedStore {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.entries.get(key)
    }

    fn visit(&self, key: &[u8], visitor: &mut dyn FnMut(&[u8])) {
        self.entries.visit(key, visitor);
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        self.entries.scan(from, to, order, limit)
    }

    fn changed_at(&self, mark: &[u8]) -> Option<u64> {
        Some(self.changed.get(mark).copied().unwrap_or(0))
    }
}

impl StoreMut for MarkedStore {
    fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.note(key);
        self.entries.put(key, value);
    }

    fn put_new(&mut self, key: &[u8], value: Vec<u8>) {
        self.note(key);
        self.entries.put_new(key, value);
    }

    fn delete(&mut self, key: &[u8]) {
        self.note(key);
        self.entries.delete(key);
    }
}

impl LocalReplica {
    /// An empty replica that stamps its entries with `clock`.
    pub fn new(clock: Arc<dyn Clock>) -> Self {
        Self {
            state: RwLock::new(LocalState::default()),
            applied: watch::Sender::new(0),
            fault: Mutex::new(None),
            format: Mutex::new(NEWEST),
            clock,
        }
    }

    /// An independent replica that begins with this one's state.
    #[must_use]
    pub fn fork(&self, clock: Arc<dyn Clock>) -> Self {
        let state = self.state.read().clone();
        Self {
            applied: watch::Sender::new(state.index),
            state: RwLock::new(state),
            format: Mutex::new(self.format()),
            ..Self::new(clock)
        }
    }

    /// Sets or clears the fault for subsequent calls.
    pub fn set_fault(&self, fault: Option<Fault>) {
        *self.fault.lock() = fault;
    }

    /// Sets the format in which later commands are decided.
    pub fn set_format(&self, format: u32) {
        *self.format.lock() = format;
    }

    /// Changes the state in a way that no command can, under a log index of its own.
    pub fn edit(&self, edit: impl FnOnce(&mut dyn StoreMut)) {
        let mut state = self.state.write();
        state.index += 1;
        state.map.index = state.index;
        edit(&mut state.map);
        self.applied.send_replace(state.index);
    }

    /// A digest of all keys and values: equal digests mean equal states.
    pub fn digest(&self) -> String {
        let state = self.state.read();
        let mut hasher = blake3::Hasher::new();
        for (key, value) in state.map.entries.iter() {
            hasher.update(&u64::try_from(key.len()).unwrap_or(u64::MAX).to_be_bytes());
            hasher.update(key);
            hasher.update(&u64::try_from(value.len()).unwrap_or(u64::MAX).to_be_bytes());
            hasher.update(value);
        }
        hasher.finalize().to_hex()[..32].to_owned()
    }

    /// Applies a command as the next entry, unless the fault prevents that.
    fn decide(&self, command: &[u8]) -> Result<Decided, ProposeError> {
        let fault = *self.fault.lock();
        match fault {
            Some(Fault::NoLeader | Fault::Unavailable) => return Err(ProposeError::NoLeader),
            Some(Fault::Overloaded) => return Err(ProposeError::Overloaded),
            Some(Fault::CommandLost) => return Err(ProposeError::Unknown),
            Some(Fault::AnswerLost) | None => {}
        }

        let decided = {
            let mut state = self.state.write();
            state.index += 1;
            state.now_ms = state.now_ms.max(self.clock.now_ms());
            let stamp = Stamp {
                index: state.index,
                now: Instant::from_ms(state.now_ms),
                format: *self.format.lock(),
            };

            state.map.index = stamp.index;
            let reply = mesto_booking::apply(&mut state.map, stamp, command);
            Decided { index: stamp.index, reply: Bytes::from(reply) }
        };

        self.applied.send_replace(decided.index);
        if fault == Some(Fault::AnswerLost) { Err(ProposeError::Unknown) } else { Ok(decided) }
    }

    /// Returns the applied index, unless the fault prevents this kind of read.
    fn readable(&self, linearizable: bool) -> Result<u64, ReadError> {
        match *self.fault.lock() {
            Some(Fault::Unavailable) => Err(ReadError::Unavailable),
            Some(Fault::NoLeader) if linearizable => Err(ReadError::NoLeader),
            _ => Ok(self.state.read().index),
        }
    }
}

impl Replica for LocalReplica {
    fn format(&self) -> u32 {
        *self.format.lock()
    }

    fn propose<'a>(
        &'a self,
        command: Bytes,
        _deadline: Duration,
        _request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>> {
        async move { self.decide(&command) }.boxed()
    }

    fn read_barrier(&self, _deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        async move { self.readable(true) }.boxed()
    }

    fn wait_applied(&self, index: u64, deadline: Duration) -> BoxFuture<'_, Result<(), ReadError>> {
        async move {
            let mut applied = self.applied.subscribe();
            let reached = applied.wait_for(|applied| *applied >= index);
            match tokio::time::timeout(deadline, reached).await {
                Ok(Ok(_)) => Ok(()),
                Ok(Err(_)) => Err(ReadError::Unavailable),
                Err(_) => Err(ReadError::Timeout),
            }
        }
        .boxed()
    }

    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        self.readable(false)?;
        let state = self.state.read();
        f(&state.map, ViewPosition { index: state.index, now_ms: state.now_ms });
        Ok(())
    }

    fn applied(&self) -> watch::Receiver<u64> {
        self.applied.subscribe()
    }

    fn staleness(&self) -> Option<Duration> {
        self.readable(true).ok().map(|_| Duration::ZERO)
    }

    fn leads(&self) -> bool {
        self.readable(true).is_ok()
    }

    fn cluster(&self) -> ClusterView {
        let digest = self.digest();
        let up = self.readable(true).is_ok();
        let index = self.state.read().index;
        let state = if up { "leader" } else { "candidate" };

        ClusterView {
            former_cluster: None,
            cluster: Some("local".to_owned()),
            node: 1,
            state: state.to_owned(),
            leader: up.then_some(1),
            term: 1,
            last_log: index,
            commit: index,
            applied: index,
            snapshot: None,
            purged: None,
            digest: digest.clone(),
            staleness_ms: up.then_some(0),
            format: *self.format.lock(),
            version: VERSION,
            formats: FORMATS,
            problems: Vec::new(),
            nodes: vec![NodeView {
                id: 1,
                http: "127.0.0.1:0".to_owned(),
                peer: "127.0.0.1:0".to_owned(),
                state: state.to_owned(),
                voter: true,
                read_only: false,
                up,
                applied: Some(index),
                digest: Some(digest),
                lag: Some(0),
                version: Some(VERSION.to_owned()),
                formats: Some(FORMATS),
                problem: None,
                fault: None,
                stall_ms: 0,
            }],
        }
    }
}
