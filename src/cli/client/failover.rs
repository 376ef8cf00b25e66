//! Failover for one request.
//!
//! It decides which node to try next, when to leave a hung node, and what to report when none
//! serves.
//!
//! A slow node and a hung node both stay silent for a while. `/livez` tells them apart, because a
//! node responds to it however busy it is. The client waits for a slow node, and leaves a hung one
//! if another node is alive.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use futures_util::future::join_all;
use serde_json::Value;
use thiserror::Error;

use super::{Client, ClientError, Method, NodeResponse, root_cause};
use crate::cli::output::print_error;
use crate::cli::status::VIEW_PATH;
use crate::config::Address;

/// The pause after all nodes have failed.
const PAUSE: Duration = Duration::from_millis(150);
/// How long a node may be silent before it is probed.
const PROBE_INTERVAL: Duration = Duration::from_millis(500);
/// How long a node may take to respond to a probe.
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);

/// Why one node did not serve a request.
#[derive(Debug, Error)]
pub(crate) enum NodeFailure {
    /// The node returned a retryable problem.
    #[error("{}", .0.problem())]
    Unavailable(NodeResponse),
    /// The node sent no response, or an incomplete one.
    #[error("{0}")]
    NoAnswer(String),
}

impl From<reqwest::Error> for NodeFailure {
    fn from(error: reqwest::Error) -> Self {
        Self::NoAnswer(root_cause(&error))
    }
}

/// The attempts of one request.
pub(crate) struct RequestAttempts<'a> {
    client: &'a Client,
    /// Method and path.
    request: String,
    deadline: Instant,
    /// The position of the node that is tried first.
    first: usize,
    attempts: usize,
    /// The latest failure of each node.
    failures: BTreeMap<&'a Address, NodeFailure>,
}

impl<'a> RequestAttempts<'a> {
    pub(crate) fn new(client: &'a Client, method: &Method, path: &str) -> Self {
        Self {
            client,
            request: format!("{method} {path}"),
            deadline: Instant::now() + client.timeout,
            first: client.next.load(Ordering::Relaxed),
            attempts: 0,
            failures: BTreeMap::new(),
        }
    }

    /// The node to try now.
    pub(crate) fn node(&self) -> Result<&'a Address, ClientError> {
        let nodes = &self.client.nodes;
        nodes.get((self.first + self.attempts) % nodes.len().max(1)).ok_or_else(|| self.error(None))
    }

    /// Makes the client's next request begin with the node that served this one.
    pub(crate) fn served(&self, node: &Address) {
        if let Some(position) = self.client.nodes.iter().position(|other| other == node) {
            self.client.next.store(position, Ordering::Relaxed);
        }
    }

    /// Records a failure. Returns an error once every node was tried and the time is up.
    pub(crate) async fn failed(
        &mut self,
        node: &'a Address,
        failure: NodeFailure,
    ) -> Result<(), ClientError> {
        self.failures.insert(node, failure);
        self.attempts += 1;
        if !self.attempts.is_multiple_of(self.client.nodes.len()) {
            return Ok(());
        }

        // Every node has failed once more.
        let no_majority = self.client.missing_majority().await;
        if Instant::now() + PAUSE >= self.deadline {
            return Err(self.error(no_majority));
        }

        if let Some(cause) = no_majority {
            let timeout_s = self.client.timeout.as_secs();
            self.client.warn_once(format!(
                "the cluster has no majority ({cause}); trying for up to {timeout_s} s"
            ));
        }
        tokio::time::sleep(PAUSE).await;
        Ok(())
    }

    /// Builds the error. Nodes that responded are listed first, because they say more about the
    /// cause than a refused connection does.
    fn error(&self, no_majority: Option<String>) -> ClientError {
        let mut failures: Vec<_> = self.failures.iter().collect();
        failures.sort_by_key(|(_, failure)| matches!(failure, NodeFailure::NoAnswer(_)));

        let lines = failures.iter().map(|(node, failure)| format!("\n  {node}: {failure}"));
        let request = self.request.clone();
        let nodes = lines.collect();
        match no_majority {
            Some(cause) => ClientError::NoMajority { request, cause, nodes },
            None => ClientError::NoAnswer { request, nodes, timeout: self.client.timeout },
        }
    }
}

impl Client {
    /// Waits for `work`, which depends on `node`. Gives up when the node has missed `probes` probes
    /// in a row and another node is alive.
    pub(crate) async fn unless_hung<T>(
        &self,
        node: &Address,
        probes: u32,
        work: impl Future<Output = Result<T, reqwest::Error>>,
    ) -> Result<T, NodeFailure> {
        tokio::select! {
            biased;
            done = work => Ok(done?),
            () = Box::pin(self.hung(node, probes)) => {
                self.warn_once(format!("{node} does not respond; giving up on it for now"));
                Err(NodeFailure::NoAnswer("it does not respond, not even to /livez".to_owned()))
            }
        }
    }

    /// Completes when `node` counts as hung, as [`Self::unless_hung`] defines it.
    async fn hung(&self, node: &Address, probes: u32) {
        let mut missed = 0;
        loop {
            tokio::time::sleep(PROBE_INTERVAL).await;
            match self.probe(node, "/livez").await {
                // A node that shuts down refuses new connections, and still finishes its requests.
                Probe::Answered(_) | Probe::Refused => missed = 0,
                Probe::Silent => {
                    missed += 1;
                    if missed >= probes && self.is_another_alive(node).await {
                        return;
                    }
                    self.warn_once(format!("{node} does not respond; still waiting"));
                }
            }
        }
    }

    async fn is_another_alive(&self, node: &Address) -> bool {
        let others = self.nodes.iter().filter(|other| *other != node);
        let probes = join_all(others.map(|other| self.probe(other, "/livez"))).await;
        probes.iter().any(|probe| matches!(probe, Probe::Answered(_)))
    }

    async fn probe(&self, node: &Address, path: &str) -> Probe {
        let call = self.try_once(node, Method::GET, path, None, "");
        match tokio::time::timeout(PROBE_TIMEOUT, call).await {
            Ok(Ok(answer)) => Probe::Answered(answer.body),
            Ok(Err(_)) => Probe::Refused,
            Err(_elapsed) => Probe::Silent,
        }
    }

    /// Describes the missing majority, if every node that shows its view of the cluster reaches too
    /// few voters.
    pub(in crate::cli) async fn missing_majority(&self) -> Option<String> {
        // Only operators may see the view.
        self.token.as_ref()?;

        let probes = join_all(self.nodes.iter().map(|node| self.probe(node, VIEW_PATH))).await;
        let views = probes.iter().filter_map(|probe| match probe {
            Probe::Answered(view) => Some(view),
            Probe::Refused | Probe::Silent => None,
        });
        minority(views)
    }

    fn warn_once(&self, warning: String) {
        let line = format!("warning: {warning}");
        if self.warnings.lock().insert(warning) {
            print_error(&line);
        }
    }
}

enum Probe {
    Answered(Value),
    Refused,
    Silent,
}

/// Describes the view that reaches the most voters, unless they are a majority.
fn minority<'a>(views: impl Iterator<Item = &'a Value>) -> Option<String> {
    let count_voters = |view: &'a Value| {
        let nodes = view["nodes"].as_array()?.iter();
        let voters = nodes.filter(|node| node["voter"] == true);
        let (up, down): (Vec<_>, Vec<_>) = voters.partition(|node| node["up"] == true);
        Some((&view["node"], up.len(), down))
    };
    let (node, up, down) = views.filter_map(count_voters).max_by_key(|(_, up, _)| *up)?;

    if down.is_empty() || up > down.len() {
        return None;
    }

    let voters = up + down.len();
    let down: Vec<String> = down.iter().map(|node| format!("node {}", node["id"])).collect();
    Some(format!("node {node} reaches {up} of {voters} voters, but not {}", down.join(" or ")))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn view(node: u64, voters: u64, up: &[u64]) -> Value {
        let member = |id| json!({ "id": id, "voter": id <= voters, "up": up.contains(&id) });
        json!({ "node": node, "nodes": (1..=voters + 1).map(member).collect::<Vec<_>>() })
    }

    #[test]
    fn a_majority_is_missing_only_if_no_node_reaches_one() {
        let judge = |views: &[Value]| minority(views.iter());
        assert_eq!(
            judge(&[view(1, 3, &[1, 4])]).as_deref(),
            Some("node 1 reaches 1 of 3 voters, but not node 2 or node 3"),
            "a learner does not count"
        );
        assert!(judge(&[view(1, 4, &[1, 2])]).is_some(), "half is too few");
        assert_eq!(judge(&[view(1, 3, &[1]), view(2, 3, &[2, 3])]), None);
        assert_eq!(judge(&[json!({ "node": 1, "nodes": [] })]), None);
        assert_eq!(judge(&[json!({ "code": "forbidden" })]), None);
    }
}
