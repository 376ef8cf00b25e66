//! Probes: the voters test their links to each other, and exchange what they find.
//!
//! Heartbeats show only that small calls from the leader arrive. To serve, a follower must also
//! reach the leader, get answers, send large messages and open connections. So each voter sends
//! each other a small probe every second, and more often after any sign of trouble. It sends a large
//! one over a new connection every few seconds, and at once when a real call is delayed. The answer
//! to a probe waits for neither consensus nor the disk.
//!
//! The [survey](crate::health::survey) of the results says whether a voter is faulty. The others
//! then refuse it as a leader, and [fast failover](super::failover) replaces it. To Raft that is
//! only a loss of messages, so safety does not depend on any of this.

mod records;

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::{BoxFuture, join_all};
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt as _, StreamExt as _};
use tokio::time::Instant;

pub(super) use self::records::Records;
use super::{Inner, Node};
use crate::gate;
use crate::health::links::LinkFault;
use crate::health::survey::Exit;
use crate::peer::client::CallError;
use crate::peer::messages::Probe;
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::types::NodeId;

/// How many times the results are judged between two small probes.
const STEPS_PER_PROBE: u32 = 4;
/// How often a node with a hung disk tells the others.
const HUNG_DISK_INTERVAL: Duration = Duration::from_millis(500);
/// How long such news may take. It does not grow, because a process that is ending waits for it.
const NEWS_TIMEOUT: Duration = Duration::from_millis(500);
/// An exit reason is cut to this length, so that its probe stays small.
const MAX_REASON_CHARS: usize = 400;

#[derive(Clone, Copy)]
enum LargeResult {
    Passed,
    Failed(LinkFault),
    /// A small probe has failed too, so the size or the new connection may not be the cause.
    Unclear,
}

impl Node {
    /// Raises or ends the problem that the process cannot open files. Such a node does not lead, as
    /// it could send no email or backup.
    pub fn set_lacks_descriptors(&self, lacks_descriptors: bool) {
        self.inner.probes.lock().own.lacks_descriptors = lacks_descriptors;
    }

    /// Tells the other voters why this process ends, so that their doctors can name the cause.
    pub fn announce_exit(&self, reason: &str, is_failure: bool) -> BoxFuture<'_, ()> {
        let exit = Exit { reason: reason.chars().take(MAX_REASON_CHARS).collect(), is_failure };
        self.inner.probes.lock().own.exit = Some(exit);
        self.inner.announce_condition().boxed()
    }
}

/// Sends the probes that are due and judges their results, step after step.
pub(super) async fn run(inner: Arc<Inner>) {
    let timing = inner.probes.lock().timing;
    let step = (timing.interval / STEPS_PER_PROBE).max(Duration::from_millis(1));
    let mut pending = FuturesUnordered::new();

    loop {
        // Drive the probes that are under way until the next step is due.
        let mut next_step = pin!(inner.tick(step));
        loop {
            tokio::select! {
                biased;
                Some(()) = pending.next() => {}
                () = &mut next_step => break,
            }
        }

        let voters = inner.probed_voters();
        let factor = inner.patience().factor();
        let mut records = inner.probes.lock();
        records.timing = timing.scaled(factor);
        records.pass_time(&voters, step);

        for (voter, bytes) in records.begin_large_probes(&inner.peers.take_delayed_calls()) {
            pending.push(inner.send_large_probe(voter, bytes).boxed());
        }

        let is_due = records.begin_small_probes();
        if is_due {
            pending.extend(voters.iter().map(|voter| inner.send_small_probe(*voter).boxed()));
        }

        // No voter becomes faulty without a sign of trouble.
        let must_judge = is_due || records.suspects_trouble();
        drop(records);
        if must_judge {
            inner.judge_voters();
        }
    }
}

impl Inner {
    fn judge_voters(&self) {
        let membership = self.membership();
        let leader = self.leader();
        let stalling = self.stalling_voters();
        self.probes.lock().judge(membership.membership().get_joint_config(), leader, &stalling);
    }

    /// Whether a majority is better off without this voter as its leader.
    pub(super) fn is_faulty(&self, voter: NodeId) -> bool {
        self.probes.lock().is_faulty(voter)
    }

    /// The other voters, if this node is a voter and the format has probes.
    fn probed_voters(&self) -> Vec<NodeId> {
        let mut voters: Vec<NodeId> = self.membership().voter_ids().collect();
        if !gate::HAS_PROBES.is_enabled(self.peers.identity.format())
            || !voters.contains(&self.id())
        {
            return Vec::new();
        }
        voters.retain(|voter| *voter != self.id());
        voters
    }

    pub(super) fn answer_probe(&self, from: NodeId, probe: Probe) -> Probe {
        let mut records = self.probes.lock();
        let answer = records.new_probe(probe.padding.clone());
        records.note_probe(from, probe);
        answer
    }

    /// Sends a probe with `bytes` of padding, and records the answer.
    async fn send_probe(
        &self,
        voter: NodeId,
        lane: Lane,
        bytes: usize,
        timeout: Duration,
    ) -> Result<(), CallError> {
        let member = self.member(voter).ok_or(CallError::NoCluster)?;
        let probe = self.probes.lock().new_probe(Bytes::from(vec![0; bytes]));

        let answer =
            self.peers.call(lane, MessageKind::Probe, (voter, &member), &probe, timeout).await?;
        self.probes.lock().note_probe(voter, answer);
        Ok(())
    }

    /// Sends a small probe. It uses the connections of forwarded writes, which also keeps one open
    /// for the next leader.
    async fn send_small_probe(&self, voter: NodeId) {
        let timeout = self.probes.lock().timing.timeout();
        let began = Instant::now();
        let result = self.send_probe(voter, Lane::Forward, 0, timeout).await;
        self.probes.lock().end_small_probe(voter, &result, began.elapsed());
    }

    async fn send_large_probe(&self, voter: NodeId, bytes: usize) {
        let began = Instant::now();

        // A fault must show twice.
        let mut result = self.try_large_probe(voter, bytes).await;
        if matches!(result, LargeResult::Failed(_)) {
            result = self.try_large_probe(voter, bytes).await;
        }
        self.probes.lock().end_large_probe(voter, result, began.elapsed());
    }

    async fn try_large_probe(&self, voter: NodeId, bytes: usize) -> LargeResult {
        let timeout = self.probes.lock().large_timeout(voter);
        let fault = match self.send_probe(voter, Lane::Unpooled, bytes, timeout).await {
            Ok(()) => return LargeResult::Passed,
            Err(CallError::Lost(_)) => LinkFault::LargeMessages,
            Err(_) => LinkFault::NewConnections,
        };

        // The size or the new connection is to blame only if a small probe still passes.
        match self.send_probe(voter, Lane::Forward, 0, timeout).await {
            Ok(()) => LargeResult::Failed(fault),
            Err(_) => LargeResult::Unclear,
        }
    }

    /// Sends this node's condition over new connections, which work even while the consensus thread
    /// is blocked.
    async fn announce_condition(&self) {
        let send = |voter| self.send_probe(voter, Lane::Unpooled, 0, NEWS_TIMEOUT);
        join_all(self.probed_voters().into_iter().map(send)).await;
    }

    /// Tells the other voters for as long as the disk hangs. A follower writes small appends on the
    /// consensus thread, so a hung disk can silence it. This runs on another thread.
    pub(super) async fn announce_hung_disk(&self) -> ! {
        loop {
            self.tick(HUNG_DISK_INTERVAL).await;
            if self.probes.lock().has_hung_disk() {
                self.announce_condition().await;
            }
        }
    }
}
