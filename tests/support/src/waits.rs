//! Waits until the nodes of a cluster reach a state.
//!
//! A wait that fails shows the ends of their logs.

use std::process::ExitStatus;
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use serde_json::Value;
use tokio::time::sleep;

use crate::api::WrongAnswer;
use crate::processes::{Cluster, OPERATOR, must};

const STOP_LIMIT: Duration = Duration::from_secs(20);
/// The timeout of one request of a poll.
const POLL_TIMEOUT: Duration = Duration::from_secs(2);

/// The time limits of a cluster's waits.
pub struct Limits {
    /// For any condition, such as a node's readiness.
    pub until: Duration,
    pub leader: Duration,
    pub converge: Duration,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            until: Duration::from_secs(30),
            leader: Duration::from_secs(20),
            converge: Duration::from_secs(60),
        }
    }
}

/// A time limit for polling. A stall of the machine does not use it up.
pub struct Deadline {
    left: Duration,
    last: Instant,
}

impl Deadline {
    /// The most that counts between two polls: a little more than the timeout of a poll's request.
    const STEP: Duration = Duration::from_millis(2_500);

    pub fn of(limit: Duration) -> Self {
        Self { left: limit, last: Instant::now() }
    }

    /// Whether the time is up.
    pub fn is_over(&mut self) -> bool {
        let passed = self.last.elapsed().min(Self::STEP);
        self.last = Instant::now();
        self.left = self.left.saturating_sub(passed);
        self.left.is_zero()
    }
}

impl Cluster {
    /// Whether a node answers a request without credentials with 200.
    pub async fn answers(&self, id: u64, path: &str) -> bool {
        let request = self.http.get(self.url(id, path));
        let response = request.timeout(POLL_TIMEOUT).send().await;
        response.is_ok_and(|response| response.status() == 200)
    }

    /// The cluster as node `id` sees it.
    pub async fn view(&self, id: u64) -> Option<Value> {
        let request = self.http.get(self.url(id, "/api/v1/cluster"));
        let request = request.bearer_auth(OPERATOR).timeout(POLL_TIMEOUT);
        let response = request.send().await.ok()?;
        response.error_for_status().ok()?.json().await.ok()
    }

    /// Polls `condition` until it holds.
    pub async fn try_until<F: Future<Output = bool>>(
        &self,
        what: &str,
        condition: impl Fn() -> F,
    ) -> Result<()> {
        let mut deadline = Deadline::of(self.limits.until);
        while !condition().await {
            if deadline.is_over() {
                bail!("waited in vain: {what}\n{}", self.log_tails());
            }
            sleep(Duration::from_millis(20)).await;
        }
        Ok(())
    }

    pub async fn until<F: Future<Output = bool>>(&self, what: &str, condition: impl Fn() -> F) {
        must(self.try_until(what, condition).await);
    }

    /// Waits until a node answers 200 at `path`. Fails at once if its process ends.
    pub async fn try_answering(&self, id: u64, path: &str) -> Result<()> {
        let mut deadline = Deadline::of(self.limits.until);
        while !self.answers(id, path).await {
            if let Some(status) = self.exit_status(id) {
                bail!("node {id} ended with {status}:\n{}", self.log_tail(id));
            }
            if deadline.is_over() {
                bail!("node {id} does not answer 200 at {path}\n{}", self.log_tails());
            }
            sleep(Duration::from_millis(20)).await;
        }
        Ok(())
    }

    /// Waits until every running node can serve.
    pub async fn try_ready(&self) -> Result<()> {
        for id in self.running() {
            self.try_answering(id, "/readyz").await?;
        }
        Ok(())
    }

    pub async fn ready(&self) {
        must(self.try_ready().await);
    }

    /// Makes a cluster of the nodes, which were just started, and waits until they serve.
    pub async fn try_initialize(&self) -> Result<()> {
        for id in self.ids() {
            self.try_answering(id, "/livez").await?;
        }
        self.try_done(&["cluster", "init"])?;
        self.try_ready().await
    }

    /// Waits until a running node names a leader other than `except`.
    pub async fn try_leader_but(&self, except: Option<u64>) -> Result<u64> {
        let mut deadline = Deadline::of(self.limits.leader);
        loop {
            for id in self.running() {
                let view = self.view(id).await;
                let leader = view.and_then(|view| view["leader"].as_u64());
                if let Some(leader) = leader.filter(|leader| Some(*leader) != except) {
                    return Ok(leader);
                }
            }
            ensure!(!deadline.is_over(), "no leader was found");
            sleep(Duration::from_millis(10)).await;
        }
    }

    pub async fn leader_but(&self, except: Option<u64>) -> u64 {
        must(self.try_leader_but(except).await)
    }

    pub async fn leader(&self) -> u64 {
        self.leader_but(None).await
    }

    /// Waits until all running nodes are at one index. Different digests there are a
    /// [`WrongAnswer`].
    pub async fn try_converge(&self) -> Result<()> {
        let mut deadline = Deadline::of(self.limits.converge);
        loop {
            let mut seen = Vec::new();
            for id in self.running() {
                let view = self.view(id).await.unwrap_or_default();
                let applied = view["applied"].as_u64();
                let last = view["last_log"].as_u64();
                seen.push((id, applied, last, view["digest"].clone()));
            }
            if let Some((_, index @ Some(_), _, digest @ Value::String(_))) = seen.first()
                && seen.iter().all(|(_, applied, last, _)| applied == index && last == index)
            {
                ensure!(
                    seen.iter().all(|(.., other)| other == digest),
                    WrongAnswer(format!("replicas differ at one index: {seen:?}"))
                );
                return Ok(());
            }
            if deadline.is_over() {
                bail!("the nodes do not converge: {seen:?}\n{}", self.log_tails());
            }
            sleep(Duration::from_millis(50)).await;
        }
    }

    pub async fn converge(&self) {
        must(self.try_converge().await);
    }

    /// Blocks until a node's process ends. The node counts as running until [`Cluster::reap`].
    pub fn try_end(&self, id: u64, limit: Duration) -> Result<ExitStatus> {
        let mut deadline = Deadline::of(limit);
        loop {
            if let Some(status) = self.exit_status(id) {
                return Ok(status);
            }
            if deadline.is_over() {
                bail!("node {id} did not end in {limit:?}:\n{}", self.log_tail(id));
            }
            std::thread::sleep(Duration::from_millis(10));
        }
    }

    /// Sends SIGTERM, and blocks until the node ends with success. A node that fails is not reaped,
    /// so the caller can ask how it ended.
    pub fn try_terminate(&mut self, id: u64) -> Result<()> {
        Self::signal_pid(self.pid(id), "TERM");
        let status = self.try_end(id, STOP_LIMIT)?;
        ensure!(status.success(), "node {id} ended with {status}");
        self.reap(id);
        Ok(())
    }

    pub fn terminate(&mut self, id: u64) {
        must(self.try_terminate(id));
    }
}
