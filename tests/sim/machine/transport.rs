//! A node's way to its peers, over the simulated network.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use mesto_raft::{Lane, Transport, TransportError};
use parking_lot::Mutex;
use tokio::sync::oneshot;

use crate::bugs::Bug;
use crate::net::{Host, Net, Payload};
use crate::shared::Shared;

pub(super) type Calls = Arc<Mutex<BTreeMap<u64, oneshot::Sender<Result<Bytes, TransportError>>>>>;

pub(super) struct SimTransport {
    pub(super) from: Host,
    pub(super) net: Arc<Net>,
    pub(super) calls: Calls,
    pub(super) shared: Arc<Shared>,
    pub(super) bug: Option<Bug>,
}

/// Forgets a call that nobody waits for any more.
struct Waiting<'a> {
    calls: &'a Calls,
    call: u64,
}

impl Drop for Waiting<'_> {
    fn drop(&mut self) {
        self.calls.lock().remove(&self.call);
    }
}

impl SimTransport {
    async fn exchange(
        &self,
        address: &str,
        payload: impl FnOnce(u64) -> Payload,
        timeout: Duration,
    ) -> Result<Bytes, TransportError> {
        let to = address
            .strip_prefix("node-")
            .and_then(|rest| rest.split(':').next())
            .and_then(|number| number.parse::<Host>().ok())
            .expect("every address in the simulation is a node's");
        if to == self.from {
            self.shared.fail("no panic", format!("node {to} calls itself"));
        }
        let call = self.net.number();
        let (sender, answer) = oneshot::channel();
        self.calls.lock().insert(call, sender);
        let _waiting = Waiting { calls: &self.calls, call };
        self.net.send(self.from, to, payload(call));
        match tokio::time::timeout(timeout, answer).await {
            Ok(Ok(answer)) => answer,
            Ok(Err(_)) | Err(_) => Err(TransportError::Lost(address.to_owned())),
        }
    }
}

impl Transport for SimTransport {
    fn call<'a>(
        &'a self,
        lane: Lane,
        address: &'a str,
        frame: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Bytes, TransportError>> {
        let frame = match self.bug {
            Some(bug) => bug.frame(lane, address, frame),
            None => frame,
        };
        let payload = move |call| Payload::Call { call, lane, frame };
        self.exchange(address, payload, timeout).boxed()
    }

    fn ask<'a>(&'a self, address: &'a str, question: Bytes) -> BoxFuture<'a, Option<Bytes>> {
        let payload = move |call| Payload::Ask { call, question };
        self.exchange(address, payload, Duration::from_secs(1)).map(Result::ok).boxed()
    }
}
