//! Event streams: the live changes of a space, without gaps.
//!
//! `apply` records its changes in one ledger, with their log index. A stream first reads the stored
//! events after its client's index, and then follows new events. For the second part, each space
//! has one feeder regardless of the number of subscribers: it wakes when the applied index
//! advances, reads the new events once and broadcasts them. A reader that falls behind the feeder's
//! bounded buffer returns to the state and misses nothing.
//!
//! All events of one index travel as one change, so that a disconnected client resumes after a
//! whole index. The stream begins with a reset if the requested index is so old that reloading is
//! cheaper than replaying, or newer than anything that this cluster has decided. A reset tells the
//! client to reload everything and continue from there.
//!
//! A stream ends when its viewer may no longer see the space.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
    time::Duration,
};

use futures_util::{Stream, stream};
use mesto_booking::model::{Event, EventKind};
use mesto_booking::values::{SpaceId, TimeZoneName};
use mesto_booking::{Instant, query};
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, broadcast, watch};

use crate::shared::{
    Consistency, EVENT_BACKLOG_ITEMS, EVENT_PAGE_ITEMS, EVENT_RESUME_ENTRIES, Failure, Indexed,
    Viewer, boxed,
};
use crate::use_cases::Service;

/// How often a feeder checks whether anyone still listens.
const FEEDER_IDLE_CHECK: Duration = Duration::from_secs(5);
/// A node that is staler than this ends its silent streams, so that their clients try another node.
const MAX_STALENESS: Duration = Duration::from_secs(5);

/// An item of an event stream.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StreamItem {
    /// The stream has begun; the client has seen everything up to this index.
    Ready { index: u64 },
    /// The client has missed more events than are replayed, and must reload everything.
    Reset {
        /// The index from which on nothing will be missed.
        index: u64,
    },
    /// The changes of one log entry.
    Change(Arc<SpaceUpdate>),
}

/// The changes that one log entry made in a space.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpaceUpdate {
    /// The log index.
    pub index: u64,
    pub at: Instant,
    /// The events, in order.
    pub kinds: Vec<EventKind>,
}

/// The feeders, and the bound on streams.
#[derive(Debug)]
pub struct Events {
    stream_permits: Arc<Semaphore>,
    feeders: Mutex<BTreeMap<SpaceId, broadcast::Sender<Arc<SpaceUpdate>>>>,
    stopping: watch::Sender<bool>,
}

/// A stream of a space's changes.
pub struct Subscription {
    service: Arc<Service>,
    viewer: Viewer,
    space: SpaceId,
    /// As of the last check.
    is_private: bool,
    /// The space's time zone.
    pub time_zone: TimeZoneName,
    live: broadcast::Receiver<Arc<SpaceUpdate>>,
    stopping: watch::Receiver<bool>,
    /// The `Ready` or `Reset` with which the stream begins, until it is sent.
    first: Option<StreamItem>,
    /// Changes that were read from the state and are not sent yet.
    backlog: VecDeque<Arc<SpaceUpdate>>,
    /// Whether the next changes must be read from the state, and not from the feeder.
    is_behind: bool,
    /// The log index up to which all changes are sent or in the backlog.
    seen: u64,
    _permit: OwnedSemaphorePermit,
}

/// A page of a space's changes.
struct ChangePage {
    changes: Vec<Arc<SpaceUpdate>>,
    /// The log index up to which nothing is missing after this page.
    upto: u64,
    /// Whether another page may follow at once.
    more: bool,
}

impl Events {
    /// Allows up to `streams` streams at once.
    pub(crate) fn new(streams: usize) -> Self {
        Self {
            stream_permits: Arc::new(Semaphore::new(streams)),
            feeders: Mutex::default(),
            stopping: watch::Sender::new(false),
        }
    }

    /// Ends every stream, so that a node can stop.
    pub fn stop(&self) {
        self.stopping.send_replace(true);
    }

    /// How many spaces are fed.
    pub fn feeders(&self) -> usize {
        self.feeders.lock().len()
    }

    /// Removes a space's feeder if nobody listens. Subscribing takes the same lock, so nobody
    /// joins a feeder that is ending.
    fn retire_if_idle(&self, space: SpaceId) -> bool {
        let mut feeders = self.feeders.lock();
        let idle = feeders.get(&space).is_none_or(|sender| sender.receiver_count() == 0);
        if idle {
            feeders.remove(&space);
        }
        idle
    }
}

impl Service {
    /// Follows a space, named by id or slug, from `after` on, or from now. Only a linearizable read
    /// can distinguish a future index from one that this node has not reached yet. A local read
    /// assumes the former, and the stream resets.
    ///
    /// # Errors
    /// Fails if there is no such space or too many streams are open.
    #[boxed]
    pub async fn follow(
        self: &'async_recursion Arc<Self>,
        viewer: Viewer,
        space: &str,
        after: Option<u64>,
        consistency: Consistency,
    ) -> Result<Subscription, Failure> {
        let permit = Arc::clone(&self.events.stream_permits)
            .try_acquire_owned()
            .map_err(|_| Failure::Busy)?;

        let Indexed { value: found, index } = self
            .read(viewer, consistency, |view| {
                let space = query::space_by_id_or_slug(view.store, space)?;
                (!space.is_archived())
                    .then(|| (space.id, space.is_private(), space.details.time_zone))
            })
            .await?;
        let (space, is_private, time_zone) = found.ok_or(Failure::NotFound("space"))?;

        let (first, from) = match after {
            None => (StreamItem::Ready { index }, index),
            Some(after) if after > index || index - after > EVENT_RESUME_ENTRIES => {
                (StreamItem::Reset { index }, index)
            }
            Some(after) => (StreamItem::Ready { index: after }, after),
        };

        // A new stream counts as behind: it catches up from the state before it follows the feeder.
        Ok(Subscription {
            live: self.subscribe(space, index),
            stopping: self.events.stopping.subscribe(),
            service: Arc::clone(self),
            viewer,
            space,
            is_private,
            time_zone,
            first: Some(first),
            backlog: VecDeque::new(),
            is_behind: true,
            seen: from,
            _permit: permit,
        })
    }

    /// Subscribes to a space's feeder. If there is none, one starts after the index `from`.
    fn subscribe(
        self: &Arc<Self>,
        space: SpaceId,
        from: u64,
    ) -> broadcast::Receiver<Arc<SpaceUpdate>> {
        let mut feeders = self.events.feeders.lock();
        if let Some(sender) = feeders.get(&space) {
            return sender.subscribe();
        }

        let (sender, receiver) = broadcast::channel(EVENT_BACKLOG_ITEMS);
        feeders.insert(space, sender.clone());
        tokio::spawn(feed(Arc::clone(self), space, from, sender));
        receiver
    }

    /// Reads a page of a space's changes after an index, from this node's state.
    fn changes_after(&self, space: SpaceId, index: u64) -> Result<ChangePage, Failure> {
        let read =
            self.read_local(|view| query::changes_of(view.store, space, index, EVENT_PAGE_ITEMS))?;
        let query::SpaceEvents { events, upto, more } = read.value;

        // The last page covers the whole state, also the entries that changed nothing in this
        // space.
        let upto = if more { upto } else { read.index.max(index) };
        Ok(ChangePage { changes: group_by_index(events), upto, more })
    }
}

impl Subscription {
    /// The items in order, until the node stops or fails.
    pub fn items(self) -> impl Stream<Item = StreamItem> + Send {
        stream::unfold(self, |mut subscription| async move {
            let item = subscription.next().await?;
            Some((item, subscription))
        })
    }

    /// The next item; `None` if the stream has ended.
    #[boxed]
    pub async fn next(&mut self) -> Option<StreamItem> {
        let item = self.receive().await?;

        // The change that hides a space comes before all that must stay hidden. In a private space,
        // the session may end at any time.
        if let StreamItem::Change(change) = &item
            && (self.is_private || change.kinds.contains(&EventKind::SpaceChanged))
        {
            let id = self.space;
            let visible = self
                .service
                .read(self.viewer, Consistency::LOCAL, |view| {
                    let is_revoked = view.caller.is_some_and(|caller| view.is_revoked(&caller));
                    let space = query::space(view.store, id);
                    if is_revoked { None } else { space }
                })
                .await
                .ok()?;
            let space = visible.value.filter(|space| !space.is_archived())?;
            self.is_private = space.is_private();
        }

        Some(item)
    }

    /// The next item, before the viewer's right to see it is checked.
    async fn receive(&mut self) -> Option<StreamItem> {
        if let Some(first) = self.first.take() {
            return Some(first);
        }

        loop {
            if *self.stopping.borrow() {
                return None;
            }
            if let Some(change) = self.backlog.pop_front() {
                return Some(StreamItem::Change(change));
            }

            if self.is_behind {
                let ChangePage { changes, upto, more } =
                    self.service.changes_after(self.space, self.seen).ok()?;
                self.is_behind = more;
                self.seen = upto;
                self.backlog.extend(changes);
                if more {
                    // Anybody may ask for the past of a space, however little has happened there:
                    // others must have their turns.
                    tokio::task::yield_now().await;
                }
                continue;
            }

            let received = tokio::select! {
                received = self.live.recv() => received,
                _ = self.stopping.changed() => return None,
            };
            match received {
                Ok(change) if change.index > self.seen => {
                    self.seen = change.index;
                    return Some(StreamItem::Change(change));
                }
                // It was read from the state already.
                Ok(_) => {}
                Err(broadcast::error::RecvError::Lagged(_)) => self.is_behind = true,
                Err(broadcast::error::RecvError::Closed) => return None,
            }
        }
    }
}

/// Broadcasts the changes of one space until it has no subscribers, or this node is cut off.
async fn feed(
    service: Arc<Service>,
    space: SpaceId,
    from: u64,
    sender: broadcast::Sender<Arc<SpaceUpdate>>,
) {
    let mut applied = service.replica.applied();
    let mut stopping = service.events.stopping.subscribe();
    let mut seen = from;

    loop {
        while let Ok(ChangePage { changes, upto, more }) = service.changes_after(space, seen) {
            seen = upto;
            for change in changes {
                // An error means that nobody listens at this moment, which is checked below.
                let _ = sender.send(change);
            }
            if !more {
                break;
            }
            tokio::task::yield_now().await;
        }

        if service.events.retire_if_idle(space) {
            return;
        }
        tokio::select! {
            changed = applied.changed() => if changed.is_err() { break },
            _ = stopping.changed() => break,
            () = tokio::time::sleep(FEEDER_IDLE_CHECK) => {
                if service.replica.staleness() > Some(MAX_STALENESS) {
                    break;
                }
            }
        }
    }

    service.events.feeders.lock().remove(&space);
}

/// Joins the events of each log entry into one change.
fn group_by_index(events: Vec<Event>) -> Vec<Arc<SpaceUpdate>> {
    let mut changes: Vec<SpaceUpdate> = Vec::new();
    for event in events {
        match changes.last_mut() {
            Some(change) if change.index == event.index => change.kinds.push(event.kind),
            _ => changes.push(SpaceUpdate {
                index: event.index,
                at: event.at,
                kinds: vec![event.kind],
            }),
        }
    }
    changes.into_iter().map(Arc::new).collect()
}
