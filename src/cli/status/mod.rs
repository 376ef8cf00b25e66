//! `mesto cluster status`: combines the views of all nodes, and compares their digests.
//!
//! Every node is queried directly, because only a node knows its own state. Its reports about other
//! nodes are used for members that the configuration does not name. A node that responds may still
//! be unable to serve, so each is also asked for `/readyz`, and its cluster id, members and highest
//! committed index are compared with the others'. Two digests are compared only at the same applied
//! index, because nodes that are queried in turn under load are at different indexes without
//! disagreeing. So the nodes are queried several times, and every index that two of them reported
//! is compared.

mod findings;
mod render;
mod unreported;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures_util::future::join_all;
use mesto_service::use_cases::Finding;
use serde_json::Value;

pub(super) use findings::describe_finding;

use super::{
    Client, ClusterArgs, Method, NodeResponse,
    client::{NO_TLS, root_cause},
    start_failure::Cause,
    upgrade::Build,
};
use crate::config::Address;

/// The path of a node's own view, which it returns without waiting for other nodes.
pub(super) const VIEW_PATH: &str = "/api/v1/cluster?consistency=local";
const DOCTOR_PATH: &str = "/api/v1/cluster/doctor?consistency=local";
/// Findings that leave a node healthy, so that a rolling restart can continue, or repair them.
const HARMLESS_KINDS: [&str; 2] = ["settings_differ", "mail_outage"];
/// How often the nodes are asked at most, until all have reported the same index.
const ROUNDS: usize = 6;
/// The pause between two rounds.
const ROUND_PAUSE: Duration = Duration::from_millis(60);
/// The path that succeeds if a linearizable read through the node succeeds now.
const READY_PATH: &str = "/readyz";
/// A serving node may lag this many entries behind the highest commit seen, because nodes are
/// queried in turn while writes continue.
const MAX_LAG: u64 = 1_000;
/// How long one node may take to respond.
const ASK_TIMEOUT: Duration = Duration::from_secs(2);
/// The id of a node that does not say it, and that no member knows.
const UNKNOWN_ID: u64 = 0;

#[derive(Debug)]
pub(super) struct Status {
    /// The cluster's name from the configuration, if that was read.
    pub(super) name: Option<String>,
    cluster: Option<String>,
    /// The leader according to a node that can serve, which implies a quorum. Never an unreachable
    /// node.
    leader: Option<u64>,
    /// The node that claims or is reported to be the leader, confirmed or not.
    claimed: Option<u64>,
    /// `None` if no node reported it.
    term: Option<u64>,
    nodes: Vec<NodeStatus>,
    digests: Agreement,
}

#[derive(Clone, Debug)]
struct NodeStatus {
    id: u64,
    http: String,
    state: String,
    up: bool,
    /// Whether the node can serve; `None` if it was not asked.
    ready: Option<bool>,
    /// Whether the node is a member of the cluster; `None` if no node reported that.
    member: Option<bool>,
    /// The number of entries that are committed on some node but not applied on this one.
    lag: Option<u64>,
    /// Why it is not healthy, as text.
    troubles: Vec<String>,
    /// A remark that does not affect its health.
    note: Option<&'static str>,
    /// The node's build, as reported by itself or by another node.
    build: Option<Build>,
    /// Its entry in the membership of the node that knows best.
    entry: Value,
    view: Value,
    diagnosis: Value,
    /// Why its process runs no node yet.
    waiting: Option<Finding>,
    /// Why it does not run, if it belongs on this machine.
    cause: Option<Cause>,
}

/// Whether replicas are equal where they can be compared.
#[derive(Debug, PartialEq, Eq)]
enum Agreement {
    /// This many nodes had the same digest at this index, and none differed anywhere.
    Equal { index: u64, nodes: usize },
    /// Two nodes had different digests at this index, which must never happen.
    Differ { index: u64 },
    /// No two nodes reported the same index.
    NotCompared,
}

/// Applied index → digest → the nodes that had it.
#[derive(Debug, Default)]
struct Digests(BTreeMap<u64, BTreeMap<String, BTreeSet<u64>>>);

impl Digests {
    fn note(&mut self, node: u64, view: &Value) {
        if let (Some(index), Some(digest)) = (view["applied"].as_u64(), view["digest"].as_str()) {
            let nodes = self.0.entry(index).or_default().entry(digest.to_owned()).or_default();
            nodes.insert(node);
        }
    }

    fn agreement(&self) -> Agreement {
        if let Some((index, _)) = self.0.iter().find(|(_, digests)| digests.len() > 1) {
            return Agreement::Differ { index: *index };
        }

        let most_nodes = |digests: &BTreeMap<String, BTreeSet<u64>>| {
            digests.values().map(BTreeSet::len).max().unwrap_or(0)
        };
        match self.0.iter().map(|(index, digests)| (most_nodes(digests), *index)).max() {
            Some((nodes, index)) if nodes > 1 => Agreement::Equal { index, nodes },
            _ => Agreement::NotCompared,
        }
    }
}

/// Asks the nodes that --server names, or else those of the configuration and every other member.
pub(super) async fn of_cluster(args: &ClusterArgs) -> anyhow::Result<Status> {
    let client = args.client()?;
    if !args.server.is_empty() {
        let given = args.server.iter().map(|server| (None, server.address.clone()));
        return Ok(gather(&client, given.collect()).await);
    }

    let config = args.load_config()?;
    let known = config.known_nodes().into_iter();
    let mut asked: Vec<_> = known.map(|(id, http)| (Some(id), http)).collect();
    let mut status = gather(&client, asked.clone()).await;

    // The answers may name members that this machine does not know. Ask again, with those too.
    let unlisted: Vec<_> = status
        .nodes
        .iter()
        .filter(|node| node.note.is_some() && node.member != Some(false))
        .filter_map(|node| Some((Some(node.id), node.http.parse().ok()?)))
        .collect();
    if !unlisted.is_empty() {
        asked.extend(unlisted);
        status = gather(&client, asked).await;
    }

    status.forget_former_members(|http| {
        config.nodes.iter().any(|node| node.http.to_string() == http)
    });
    status.name = Some(config.cluster.name);
    Ok(status)
}

/// Asks each of these nodes, a few times. A node whose number is not known says it itself.
///
/// Asks for readiness first, which waits for an election if there is no leader, so that the view
/// fetched afterwards is at least as new. In the opposite order, the view could name a leader that
/// has just died.
pub(super) async fn gather(client: &Client, asked: Vec<(Option<u64>, Address)>) -> Status {
    let readiness = join_all(asked.iter().map(|(_, address)| ask_ready(client, address))).await;
    let (mut nodes, digests) = ask_repeatedly(client, &asked).await;
    for (node, readiness) in nodes.iter_mut().zip(readiness) {
        node.note_readiness(readiness);
    }
    unreported::identify(&mut nodes);

    let asks =
        nodes.iter().zip(&asked).map(|(node, (_, address))| ask_diagnosis(client, node, address));
    let diagnoses = join_all(asks).await;
    for (node, diagnosis) in nodes.iter_mut().zip(diagnoses) {
        node.diagnosis = diagnosis.unwrap_or_default();
    }

    let mut unlisted = unlisted_members(&nodes);
    let readiness = join_all(unlisted.iter().map(|node| ask_unlisted_ready(client, node))).await;
    for (node, readiness) in unlisted.iter_mut().zip(readiness) {
        node.up = readiness.is_ok();
        match &readiness {
            Ok(_) => node.note_readiness(readiness),
            Err(trouble) => node.troubles.push(trouble.clone()),
        }
    }
    nodes.extend(unlisted);

    let waits = join_all(nodes.iter().map(|node| unreported::ask_why_waiting(client, node))).await;
    for (node, waiting) in nodes.iter_mut().zip(waits) {
        node.waiting = waiting;
    }

    let mut status = assemble(nodes, &digests);
    status.note_troubles_of_unlisted();
    status
}

/// Fetches the diagnosis of a node that has reported its state.
async fn ask_diagnosis(client: &Client, node: &NodeStatus, address: &Address) -> Option<Value> {
    if !node.has_reported() {
        return None;
    }

    let body = get(client, address, DOCTOR_PATH).await.ok()?.body;
    body["findings"].is_array().then_some(body)
}

/// Like [`ask_ready`], for a member that is known only from the other nodes' views.
async fn ask_unlisted_ready(client: &Client, node: &NodeStatus) -> Result<bool, String> {
    let Ok(address) = node.http.parse() else {
        return Err("its address is not known".to_owned());
    };

    match ask_ready(client, &address).await {
        // The server may be a proxy that ends TLS. This request carries no token.
        Err(cause) if cause == NO_TLS => {
            let plain = Client::new(Vec::new(), ASK_TIMEOUT).map_err(|_| cause)?;
            ask_ready(&plain, &address).await
        }
        readiness => readiness,
    }
}

/// Asks for the nodes' views in up to [`ROUNDS`] rounds, until their digests can be compared.
/// Returns the last round's views, and the digests of all rounds.
async fn ask_repeatedly(
    client: &Client,
    asked: &[(Option<u64>, Address)],
) -> (Vec<NodeStatus>, Digests) {
    let mut digests = Digests::default();
    let mut nodes = Vec::new();
    for round in 0..ROUNDS {
        if round > 0 {
            tokio::time::sleep(ROUND_PAUSE).await;
        }

        nodes = ask_all(client, asked).await;
        for node in nodes.iter().filter(|node| node.has_reported()) {
            digests.note(node.id, &node.view);
        }

        let reported = nodes.iter().filter(|node| node.has_reported()).count();
        match digests.agreement() {
            Agreement::Equal { nodes, .. } if nodes >= reported => break,
            Agreement::Differ { .. } => break,
            _ if reported < 2 => break,
            _ => {}
        }
    }
    (nodes, digests)
}

/// Whether a node can serve. The error says why it did not respond at all. No token is sent,
/// because unlisted members are asked at addresses that the configuration does not name.
async fn ask_ready(client: &Client, address: &Address) -> Result<bool, String> {
    let answer = get(&client.clone().without_token(), address, READY_PATH).await?;
    Ok(answer.is_success())
}

/// Sends one request. The error says why there is no response.
async fn get(client: &Client, address: &Address, path: &str) -> Result<NodeResponse, String> {
    let call = client.try_once(address, Method::GET, path, None, "");
    match tokio::time::timeout(ASK_TIMEOUT, call).await {
        Ok(answer) => answer.map_err(|error| root_cause(&error)),
        Err(_elapsed) => Err(format!("no answer within {} s", ASK_TIMEOUT.as_secs())),
    }
}

async fn ask_all(client: &Client, asked: &[(Option<u64>, Address)]) -> Vec<NodeStatus> {
    join_all(asked.iter().map(|(id, address)| ask(client, *id, address))).await
}

/// Fetches one node's view. A failure becomes a trouble of the node.
async fn ask(client: &Client, id: Option<u64>, address: &Address) -> NodeStatus {
    let status = |state: &str, up: bool, troubles: Vec<String>, view: Value| NodeStatus {
        id: view["node"].as_u64().or(id).unwrap_or(UNKNOWN_ID),
        http: address.to_string(),
        state: view["state"].as_str().unwrap_or(state).to_owned(),
        up,
        ready: None,
        member: None,
        lag: None,
        troubles,
        note: None,
        build: None,
        entry: Value::Null,
        view,
        diagnosis: Value::Null,
        waiting: None,
        cause: None,
    };
    let down = |trouble: String| status("unreachable", false, vec![trouble], Value::Null);

    // While a node is down, another program may have its port, and must not get the token. An
    // address from `--server`, which has no id, may be a proxy that hides the probes.
    if id.is_some() {
        match get(&client.clone().without_token(), address, "/livez").await {
            // A node refuses plain HTTP on its HTTPS port with a problem.
            Ok(answer) if answer.body["status"] == "live" || answer.code() == "bad_request" => {}
            Ok(answer) => return down(format!("another program answers ({})", answer.status)),
            Err(trouble) => return down(trouble),
        }
    }

    match get(client, address, VIEW_PATH).await {
        Ok(answer) if answer.is_success() => status("unknown", true, Vec::new(), answer.body),
        Ok(answer) => {
            let problem = answer.problem();
            let trouble = match answer.status {
                401 | 403 => format!("refuses the operator token ({problem})"),
                _ => format!("does not tell its state ({problem})"),
            };
            status("unknown", true, vec![trouble], Value::Null)
        }
        Err(trouble) => down(trouble),
    }
}

/// Returns the node whose view counts. A node that can serve knows who leads with a quorum. Without
/// one, the newest term knows best, because a deposed leader may not have noticed yet.
fn best_informed(nodes: &[NodeStatus]) -> Option<&NodeStatus> {
    nodes.iter().filter(|node| node.has_reported()).max_by_key(|node| {
        let knows_leader = node.view["leader"].is_u64();
        let leads = node.state == "leader";
        let ready = node.ready == Some(true);
        (ready, node.view["term"].as_u64(), knows_leader, leads)
    })
}

/// Takes the leader, the cluster and its members from the best informed node, and judges every
/// node against them.
fn assemble(mut nodes: Vec<NodeStatus>, digests: &Digests) -> Status {
    let best = best_informed(&nodes);
    let term = best.and_then(|node| node.view["term"].as_u64());
    let claimed = best.and_then(|node| node.view["leader"].as_u64());
    let is_down = |id: u64| nodes.iter().any(|node| node.id == id && !node.up);
    let is_confirmed = best.is_some_and(|node| node.ready == Some(true));
    let leader = claimed.filter(|id| is_confirmed && !is_down(*id));

    let cluster = best
        .and_then(|node| node.view["cluster"].as_str())
        .or_else(|| nodes.iter().find_map(|node| node.view["cluster"].as_str()))
        .map(str::to_owned);

    let members = best.map_or_default(members_of);
    let commit = nodes
        .iter()
        .filter(|node| node.view["cluster"].as_str() == cluster.as_deref())
        .filter_map(|node| node.view["commit"].as_u64())
        .max();

    for node in &mut nodes {
        node.judge(cluster.as_deref(), &members, commit);
    }
    nodes.sort_by_key(|node| node.id);
    Status { name: None, cluster, leader, claimed, term, nodes, digests: digests.agreement() }
}

/// The nodes of the cluster as one of them knows them. Empty where it knows none.
fn members_of(node: &NodeStatus) -> BTreeMap<u64, Value> {
    let members = node.view["nodes"].as_array().into_iter().flatten();
    members.filter_map(|member| Some((member["id"].as_u64()?, member.clone()))).collect()
}

/// Members that were not asked, and are known only from other nodes' views.
fn unlisted_members(nodes: &[NodeStatus]) -> Vec<NodeStatus> {
    let known: BTreeSet<u64> = nodes.iter().map(|node| node.id).collect();
    let mut unlisted_members = BTreeMap::new();
    let members = nodes.iter().flat_map(|node| node.view["nodes"].as_array().into_iter().flatten());
    for member in members {
        if let Some(id) = member["id"].as_u64()
            && !known.contains(&id)
        {
            unlisted_members.entry(id).or_insert_with(|| NodeStatus {
                id,
                http: member["http"].as_str().unwrap_or_default().to_owned(),
                state: member["state"].as_str().unwrap_or("unknown").to_owned(),
                up: member["up"].as_bool().unwrap_or(false),
                ready: None,
                member: Some(true),
                lag: None,
                troubles: Vec::new(),
                note: Some("not in the configuration, so its state was not asked for"),
                build: if member["version"].is_string() { Build::of(member) } else { None },
                entry: Value::Null,
                view: Value::Null,
                diagnosis: Value::Null,
                waiting: None,
                cause: None,
            });
        }
    }

    unlisted_members.into_values().collect()
}

impl Status {
    /// Makes the problems of a member that was not asked its troubles: the others pass them on.
    fn note_troubles_of_unlisted(&mut self) {
        for finding in self.findings() {
            let kind = finding["kind"].as_str().unwrap_or_default();
            if finding["severity"] == "advice" || HARMLESS_KINDS.contains(&kind) {
                continue;
            }

            let mut unlisted = self.nodes.iter_mut().filter(|node| node.note.is_some() && node.up);
            if let Some(node) = unlisted.find(|node| finding["node"] == node.id) {
                node.troubles.push(kind.to_owned());
            }
        }
    }

    /// Leaves out the nodes that are neither members nor configured: only an outdated list of
    /// members has named them.
    fn forget_former_members(&mut self, is_configured: impl Fn(&str) -> bool) {
        self.nodes.retain(|node| node.member != Some(false) || is_configured(&node.http));
    }

    /// Whether a leader with a quorum is known, every node is a member that is up, can serve and is
    /// not far behind, and no two digests differ.
    pub(super) fn is_healthy(&self) -> bool {
        let agrees = !matches!(self.digests, Agreement::Differ { .. });
        self.leader.is_some() && agrees && self.nodes.iter().all(NodeStatus::is_healthy)
    }
}

impl NodeStatus {
    fn known_id(&self) -> Option<u64> {
        (self.id != UNKNOWN_ID).then_some(self.id)
    }

    /// Whether it reported its state.
    fn has_reported(&self) -> bool {
        !self.view.is_null()
    }

    /// One field of each problem that it reports.
    fn problems(&self, field: &str) -> impl Iterator<Item = &str> {
        let problems = self.view["problems"].as_array().into_iter().flatten();
        problems.filter_map(move |problem| problem[field].as_str())
    }

    /// Whether it has joined, and no leader has reached it yet.
    fn awaits_first_call(&self) -> bool {
        self.view["cluster"].is_null() && self.problems("kind").any(|kind| kind == "network")
    }

    fn is_healthy(&self) -> bool {
        self.up && self.ready == Some(true) && self.troubles.is_empty()
    }

    /// Records the readiness. A missing response is not a separate finding: the node is either down
    /// or not ready.
    fn note_readiness(&mut self, readiness: Result<bool, String>) {
        self.ready = Some(readiness.unwrap_or(false));
    }

    /// Compares the node's report with those of the other nodes.
    fn judge(
        &mut self,
        cluster: Option<&str>,
        members: &BTreeMap<u64, Value>,
        commit: Option<u64>,
    ) {
        self.build = Build::of(&self.view).or(self.build.take());
        if !members.is_empty() {
            self.member = Some(members.contains_key(&self.id));
        }
        self.entry = members.get(&self.id).cloned().unwrap_or_default();
        let applied = self.view["applied"].as_u64();
        self.lag = commit.zip(applied).map(|(commit, applied)| commit.saturating_sub(applied));

        let own = self.view["cluster"].as_str();
        match (own, cluster) {
            (Some(own), Some(cluster)) if own != cluster => {
                self.troubles.push(format!("belongs to another cluster, {own}"));
            }
            _ if self.awaits_first_call() => {
                self.troubles.push("not reached at its peer address".to_owned());
            }
            (None, Some(_)) if self.has_reported() && self.member == Some(true) => {
                let trouble = "is a member, but has no data: run `mesto rejoin` on its machine";
                self.troubles.push(trouble.to_owned());
            }
            _ => {}
        }

        if self.entry["voter"] == false && self.entry["read_only"] == false {
            self.troubles.push("does not vote yet".to_owned());
        }
        if self.member == Some(false) {
            self.troubles.push("not a member of the cluster".to_owned());
        }
        if self.up && self.ready == Some(false) {
            self.troubles.push("not ready".to_owned());
        }
        let kinds: Vec<String> = self.problems("kind").map(str::to_owned).collect();
        self.troubles.extend(kinds);

        if let Some(lag) = self.lag
            && (lag > MAX_LAG || (lag > 0 && self.ready == Some(false)))
        {
            self.troubles.push(format!("{lag} entries behind"));
        }
    }
}

#[cfg(test)]
mod tests;
