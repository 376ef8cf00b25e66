//! The client for calls to peers. Its errors say whether a call may have been delivered.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use serde::Serialize;
use serde::de::DeserializeOwned;
use thiserror::Error;
use tokio::time::Instant;

use crate::codec;
use crate::gate;
use crate::health::divergence::Divergence;
use crate::identity::Identity;
use crate::patience::Patience;
use crate::peer::incoming_calls::{IncomingCalls, Reachability};
use crate::peer::messages::Introduction;
use crate::peer::poll::{PollAnswer, Polled};
use crate::peer::report::{self, NodeReport};
use crate::peer::round_trips::RoundTrips;
use crate::peer::transport::{Lane, Transport, TransportError};
use crate::peer::wire::{self, ClusterKey, Keyring, MessageKind, PeerRefusal};
use crate::types::{ClusterId, FIRST_FORMAT, Member, NodeId, Party, StorageId};

/// Why a call has no answer.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub(crate) enum CallError {
    /// Certainly not delivered.
    #[error(transparent)]
    Unreachable(TransportError),
    /// It may have been carried out.
    #[error(transparent)]
    Lost(TransportError),
    /// Delivered and refused: certainly not carried out.
    #[error(transparent)]
    Refused(#[from] PeerRefusal),
    #[error("this node belongs to no cluster yet")]
    NoCluster,
    /// Not sent, because this process may be a clone.
    #[error("no member has reached this node at its address yet")]
    Unconfirmed,
}

/// The client for all of this node's peers. Clones share its state.
#[derive(Clone)]
pub(crate) struct Peers {
    pub(crate) identity: Arc<Identity>,
    pub(crate) keys: Arc<Keyring>,
    pub(crate) transport: Arc<dyn Transport>,
    pub(crate) divergence: Arc<Divergence>,
    pub(crate) incoming: Arc<IncomingCalls>,
    pub(crate) round_trips: Arc<RoundTrips>,
    pub(crate) patience: Arc<Patience>,
    /// Addresses at which members are called in place of their recorded ones, each with the time at
    /// which it expires.
    redirects: Arc<Mutex<BTreeMap<NodeId, (String, Instant)>>>,
    /// The last status of each member.
    statuses: Arc<Mutex<BTreeMap<NodeId, Polled>>>,
    removed_at: Arc<OnceLock<Instant>>,
    /// A call that takes this long counts as delayed.
    delay_limit: Duration,
    /// The size of the longest call to each member that has recently failed or been delayed.
    delayed_calls: Arc<Mutex<BTreeMap<NodeId, usize>>>,
}

impl Peers {
    pub(crate) fn new(
        identity: Arc<Identity>,
        key: &ClusterKey,
        transport: Arc<dyn Transport>,
        patience: Arc<Patience>,
        delay_limit: Duration,
    ) -> Self {
        Self {
            identity,
            keys: Arc::new(Keyring::new(key)),
            transport,
            divergence: Arc::default(),
            incoming: Arc::default(),
            round_trips: Arc::default(),
            patience,
            redirects: Arc::default(),
            statuses: Arc::default(),
            removed_at: Arc::default(),
            delay_limit,
            delayed_calls: Arc::default(),
        }
    }

    /// When a peer first said that this node was removed from the cluster.
    pub(crate) fn removed_at(&self) -> Option<Instant> {
        self.removed_at.get().copied()
    }

    /// Calls a member at another address than its recorded one, for `time`.
    pub(crate) fn redirect(&self, node: NodeId, address: String, time: Duration) {
        let end = Instant::now() + time;
        self.redirects.lock().insert(node, (address, end));
    }

    /// Whether this process may speak for its node. See [`clones`](crate::node::clones).
    pub(crate) fn is_confirmed(&self) -> bool {
        !gate::REQUIRES_CALLBACK.is_enabled(self.identity.format())
            || self.incoming.verdict() == Reachability::Confirmed
    }

    /// Sends `request` to the member `to`, and waits at most `timeout` for its answer.
    ///
    /// Nothing is sent if that member's state differs from this node's, or if this process may be a
    /// clone.
    pub(crate) async fn call<Q: Serialize + Sync, A: DeserializeOwned>(
        &self,
        lane: Lane,
        kind: MessageKind,
        to: (NodeId, &Member),
        request: &Q,
        timeout: Duration,
    ) -> Result<A, CallError> {
        if self.divergence.index_of(to.0).is_some() {
            return Err(PeerRefusal::Diverged.into());
        }
        if !self.is_confirmed() {
            return Err(CallError::Unconfirmed);
        }

        self.call_unconfirmed(lane, kind, to, request, timeout).await
    }

    /// Like [`Peers::call`] without its two checks, for the few requests that a process may make
    /// although it might be a clone.
    pub(crate) async fn call_unconfirmed<Q: Serialize + Sync, A: DeserializeOwned>(
        &self,
        lane: Lane,
        kind: MessageKind,
        to: (NodeId, &Member),
        request: &Q,
        timeout: Duration,
    ) -> Result<A, CallError> {
        let body = codec::encode(request);
        let answer = self.send(lane, kind, self.route_to(to)?, body, timeout).await?;
        codec::decode(&answer).map_err(|_| lost(&to.1.peer))
    }

    /// Asks a member for its status, and measures the round trip. This keeps a connection of the
    /// lane open, so that a vote finds one.
    pub(crate) async fn status(
        &self,
        to: (NodeId, &Member),
        timeout: Duration,
    ) -> Result<Polled, CallError> {
        let route = self.route_to(to)?;
        let is_short = gate::HAS_SHORT_POLLS.is_enabled(route.from.format);
        let known = self.statuses.lock().get(&to.0).cloned();
        let tag = known.as_ref().map_or_default(|known| known.tag);
        let request = if is_short { codec::encode(&tag) } else { report::request() };

        let began = Instant::now();
        let answer =
            self.send(Lane::Heartbeat, MessageKind::Status, route, request, timeout).await?;
        self.round_trips.record(to.0, began.elapsed());

        let polled = if is_short {
            codec::decode::<PollAnswer>(&answer).ok().and_then(|answer| answer.complete(known))
        } else {
            Polled::decode(&answer)
        };
        let polled = polled.ok_or_else(|| lost(&to.1.peer))?;
        if polled.tag != tag {
            self.statuses.lock().insert(to.0, polled.clone());
        }
        Ok(polled)
    }

    /// Asks the node at `address` for its identity. This works without a cluster.
    pub(crate) async fn identify(
        &self,
        node: NodeId,
        address: &str,
        timeout: Duration,
    ) -> Result<(Introduction, Option<NodeReport>), CallError> {
        let route = Route {
            // Every build answers this format, and none takes it for the sender's.
            from: Party { format: FIRST_FORMAT, ..self.identity.party() },
            cluster: None,
            node,
            storage: None,
            address: address.into(),
        };

        let body = report::request();
        let answer = self.send(Lane::Forward, MessageKind::Identify, route, body, timeout).await?;
        report::decode(&answer).ok_or_else(|| lost(address))
    }

    fn route_to<'a>(&self, (node, member): (NodeId, &'a Member)) -> Result<Route<'a>, CallError> {
        let redirects = self.redirects.lock();
        let address = match redirects.get(&node) {
            Some((address, end)) if Instant::now() < *end => Cow::Owned(address.clone()),
            _ => Cow::Borrowed(&*member.peer),
        };

        Ok(Route {
            from: self.identity.party(),
            cluster: Some(self.identity.cluster().ok_or(CallError::NoCluster)?),
            node,
            storage: Some(member.storage),
            address,
        })
    }

    /// Returns the size of the longest delayed call to each member, and forgets them.
    pub(crate) fn take_delayed_calls(&self) -> BTreeMap<NodeId, usize> {
        std::mem::take(&mut self.delayed_calls.lock())
    }

    /// Awaits a call. If it fails or is delayed, the [probes](crate::node::probes) look for the
    /// cause meanwhile.
    async fn note_delay(
        &self,
        mut call: BoxFuture<'_, Result<Bytes, TransportError>>,
        to: NodeId,
        bytes: usize,
    ) -> Result<Bytes, TransportError> {
        let early = tokio::time::timeout(self.patience.scale(self.delay_limit), &mut call).await;
        if !matches!(early, Ok(Ok(_))) {
            let mut delayed = self.delayed_calls.lock();
            let longest = delayed.entry(to).or_default();
            *longest = bytes.max(*longest);
        }

        match early {
            Ok(result) => result,
            Err(_) => call.await,
        }
    }

    /// Seals `body` in a frame, sends it, and returns the body of the authentic answer.
    async fn send(
        &self,
        lane: Lane,
        kind: MessageKind,
        to: Route<'_>,
        body: Vec<u8>,
        timeout: Duration,
    ) -> Result<Bytes, CallError> {
        let key = self.keys.own();
        let sealed = wire::seal_request(&key, kind, to.cluster, to.from, to.node, to.storage, body);

        let call = self.transport.call(lane, &to.address, sealed.frame.clone(), timeout);
        let frame = match kind {
            MessageKind::AppendEntries
            | MessageKind::Propose
            | MessageKind::ReadIndex
            | MessageKind::Status => self.note_delay(call, to.node, sealed.frame.len()).await,
            _ => call.await,
        };
        let frame = frame.map_err(|error| match error {
            TransportError::Unreachable(_) => CallError::Unreachable(error),
            TransportError::Lost(_) => CallError::Lost(error),
        })?;

        let answer = sealed.open_answer(&key, &frame).map_err(|_| lost(&to.address))?;
        if let Err(refusal) = answer {
            self.note_refusal(refusal, &to.address);
        }
        Ok(answer?)
    }

    fn note_refusal(&self, refusal: PeerRefusal, address: &str) {
        // Another node than the expected one has answered. The name may have moved, so the next
        // call connects anew.
        if matches!(refusal, PeerRefusal::Node | PeerRefusal::Storage | PeerRefusal::Cluster) {
            self.transport.disconnect(address);
        }

        // Only the first notice of the removal is logged.
        if refusal == PeerRefusal::Removed && self.removed_at.set(Instant::now()).is_ok() {
            tracing::warn!(
                node = self.identity.node,
                "this node was removed from its cluster, which does not take it back: stop it. \
                 To use the machine again, run `mesto rejoin`"
            );
        }
    }
}

/// An answer that is not authentic, or not readable, is as good as none.
fn lost(address: &str) -> CallError {
    CallError::Lost(TransportError::Lost(address.to_owned()))
}

/// The sender and the receiver of a frame, as its header names them, and the address that it is
/// sent to.
struct Route<'a> {
    from: Party,
    cluster: Option<ClusterId>,
    node: NodeId,
    storage: Option<StorageId>,
    address: Cow<'a, str>,
}
