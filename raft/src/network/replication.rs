//! Pipelined replication: sends a follower more entries while earlier ones are still on their way.
//!
//! Entries are read from the log only when the [window](crate::window) has room, so a slow follower
//! costs the leader one window of memory.

use futures_util::future::BoxFuture;
use futures_util::stream::{self, BoxStream, Fuse, FuturesOrdered, StreamExt};
use openraft::errors::RPCError;
use openraft::raft::{AppendEntriesRequest, AppendError};
use tokio::time::Instant;

use super::bandwidth::command_bytes;
use super::{Appended, PeerConnection};
use crate::gate;
use crate::peer::consensus::AppendRange;
use crate::peer::pipeline::MAX_PIPELINED_CALLS;
use crate::types::Types;
use crate::window::{self, Load};

/// How many appends with entries overlap on loopback.
const BASE_SLOTS: usize = 1;

type AppendRequest = AppendEntriesRequest<Types>;

struct Replication<'a> {
    client: &'a PeerConnection,
    requests: Fuse<BoxStream<'a, AppendRequest>>,
    in_flight: FuturesOrdered<BoxFuture<'a, (AppendInFlight, Appended)>>,
    /// The part of the window that the appends in flight occupy.
    used: Load,
    has_ended: bool,
}

/// An append in flight, without its entries.
struct AppendInFlight {
    range: AppendRange,
    load: Load,
    sent_at: Instant,
    /// Whether another append was in flight before it.
    follows_another: bool,
}

/// Sends `requests` to the client's member, and returns the answers in order. They end with the
/// first that is not a full success.
pub(super) fn replicate<'a>(
    client: &'a PeerConnection,
    requests: BoxStream<'a, AppendRequest>,
) -> BoxStream<'a, Appended> {
    let replication = Replication {
        client,
        requests: requests.fuse(),
        in_flight: FuturesOrdered::new(),
        used: Load::default(),
        has_ended: false,
    };

    Box::pin(stream::unfold(replication, |mut replication| async {
        let answer = replication.next_answer().await?;
        Some((answer, replication))
    }))
}

impl Replication<'_> {
    /// Sends what the window allows until an answer comes.
    async fn next_answer(&mut self) -> Option<Appended> {
        while !self.has_ended {
            let has_room = self.has_room();
            tokio::select! {
                biased;
                Some((sent, answer)) = self.in_flight.next() => return self.accept(&sent, answer),
                Some(request) = self.requests.next(), if has_room => self.send(request),
                else => break,
            }
        }
        None
    }

    fn has_room(&self) -> bool {
        let peers = &self.client.network.peers;
        let slots = if gate::PIPELINES_APPENDS.is_enabled(peers.identity.format()) {
            let shortest = peers.round_trips.to(self.client.target);
            window::slots(BASE_SLOTS, peers.patience.window_round_trip(shortest))
        } else {
            1
        };
        self.used.leaves_room(slots) && self.in_flight.len() < MAX_PIPELINED_CALLS
    }

    fn send(&mut self, mut request: AppendRequest) {
        let bandwidth = &self.client.bandwidth;
        let fitting = bandwidth.fitting(&request.entries);
        if fitting < request.entries.len() {
            // The next request would leave a gap. openraft goes on after the last acknowledged
            // entry when the stream has ended.
            request.entries.truncate(fitting);
            self.requests = stream::empty().boxed().fuse();
        }

        // A request that carries only the commit index needs no sync, and takes no slot.
        let load = Load {
            slots: usize::from(!request.entries.is_empty()),
            bytes: request.entries.iter().map(command_bytes).sum(),
        };
        let sent = AppendInFlight {
            range: AppendRange::of(&request),
            load,
            sent_at: Instant::now(),
            follows_another: !self.in_flight.is_empty(),
        };

        let timeout = bandwidth.time_for(load.bytes, self.client.append_timeout());
        let answer = self.client.append(request, timeout);
        self.used += load;
        self.in_flight.push_back(Box::pin(async { (sent, answer.await) }));
    }

    /// Frees the window of an answered append. Returns the answer for openraft, or `None` to end
    /// the stream without it.
    fn accept(&mut self, sent: &AppendInFlight, answer: Appended) -> Option<Appended> {
        self.used -= sent.load;
        self.has_ended = !matches!(answer, Ok(Ok(stored)) if stored == sent.range.last);

        let is_quick = sent.sent_at.elapsed() < self.client.append_timeout() / 4;
        match answer {
            Ok(_) if is_quick => self.client.bandwidth.grow(sent.load.bytes),
            Err(RPCError::Network(_)) if !is_quick => self.client.bandwidth.shrink(sent.load.bytes),
            Ok(_) | Err(_) => {}
        }

        // An append that has overtaken the one before it gets a conflict, and openraft would
        // conclude that the follower has lost entries. So the stream ends instead, and openraft
        // sends the append again as the first of the next stream.
        let is_conflict = matches!(answer, Ok(Err(AppendError::Conflict { .. })));
        if is_conflict && sent.follows_another {
            return None;
        }
        Some(answer)
    }
}
