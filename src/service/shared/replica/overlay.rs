//! A replica that applies commands over a snapshot of another one, and stores nothing.
//!
//! Use cases run on it unchanged, which makes a dry run of any of them.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::{Instant, Overlay, Stamp, Store};
use parking_lot::Mutex;
use tokio::sync::watch;

use super::{ClusterView, Decided, ProposeError, ReadError, ReadSnapshot, Replica, ViewPosition};

#[derive(Clone)]
pub(crate) struct OverlayReplica {
    real: Arc<dyn Replica>,
    snapshot: Arc<dyn ReadSnapshot>,
    overlay: Arc<Mutex<Overlay>>,
    applied: watch::Sender<u64>,
    format: u32,
}

impl OverlayReplica {
    /// Begins with the state that `real` has now. It may take a while, if many timers are due.
    pub(crate) fn over(real: Arc<dyn Replica>, clock_ms: u64) -> Result<Self, ReadError> {
        let snapshot = real.read_snapshot()?;
        let format = real.format();
        let overlay = read(snapshot.as_ref(), |store, ViewPosition { index, now_ms }| {
            let now = Instant::from_ms(now_ms.max(clock_ms));
            Overlay::new(store, Stamp { index, now, format })
        })?;

        Ok(Self {
            applied: watch::Sender::new(overlay.stamp().index),
            overlay: Arc::new(Mutex::new(overlay)),
            real,
            snapshot,
            format,
        })
    }

    /// Gives `work` the overlay and its snapshot.
    pub(crate) fn with_overlay<T>(
        &self,
        work: impl FnOnce(&mut Overlay, &dyn Store) -> T,
    ) -> Result<T, ReadError> {
        read(self.snapshot.as_ref(), |store, _| work(&mut self.overlay.lock(), store))
    }

    fn decide(&self, command: &[u8]) -> Result<Decided, ReadError> {
        let decided = self.with_overlay(|overlay, snapshot| {
            let reply = overlay.apply(snapshot, command).into();
            Decided { index: overlay.stamp().index, reply }
        })?;

        self.applied.send_replace(decided.index);
        Ok(decided)
    }
}

/// As [`ReadSnapshot::view`], with a result.
fn read<T>(
    snapshot: &dyn ReadSnapshot,
    reader: impl FnOnce(&dyn Store, ViewPosition) -> T,
) -> Result<T, ReadError> {
    let mut reader = Some(reader);
    let mut result = None;
    snapshot.view(&mut |store, position| {
        result = reader.take().map(|reader| reader(store, position));
    })?;
    result.ok_or(ReadError::Unavailable)
}

impl Replica for OverlayReplica {
    fn propose<'a>(
        &'a self,
        command: Bytes,
        _deadline: Duration,
        _request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>> {
        // New terms of a plan charge all its members again, which is too slow for an async thread.
        let replica = self.clone();
        let decision = async move {
            match tokio::task::spawn_blocking(move || replica.decide(&command)).await {
                Ok(Ok(decided)) => Ok(decided),
                Err(error) if error.is_panic() => std::panic::resume_unwind(error.into_panic()),
                // This node is stopping, and another one may be asked.
                Ok(Err(_)) | Err(_) => Err(ProposeError::NoLeader),
            }
        };
        decision.boxed()
    }

    fn read_barrier(&self, _deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        std::future::ready(Ok(*self.applied.borrow())).boxed()
    }

    fn wait_applied(
        &self,
        _index: u64,
        _deadline: Duration,
    ) -> BoxFuture<'_, Result<(), ReadError>> {
        std::future::ready(Ok(())).boxed()
    }

    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        self.with_overlay(|overlay, snapshot| {
            let Stamp { index, now, .. } = overlay.stamp();
            overlay
                .read(snapshot, |_, after| f(after, ViewPosition { index, now_ms: now.as_ms() }));
        })
    }

    fn applied(&self) -> watch::Receiver<u64> {
        self.applied.subscribe()
    }

    fn staleness(&self) -> Option<Duration> {
        Some(Duration::ZERO)
    }

    fn corrected_ms(&self, clock_ms: u64) -> u64 {
        self.real.corrected_ms(clock_ms)
    }

    fn cluster(&self) -> ClusterView {
        self.real.cluster()
    }

    fn format(&self) -> u32 {
        self.format
    }

    fn is_dry_run(&self) -> bool {
        true
    }
}
