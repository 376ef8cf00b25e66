//! The nodes that do not report their state: which member each one is, and what holds it up.

use std::collections::BTreeSet;

use mesto_service::use_cases::{
    Finding,
    doctor::{WAITING_TO_JOIN, WAITING_TO_REPAIR},
};

use super::{Client, NodeStatus, READY_PATH, Status, UNKNOWN_ID, best_informed, get, members_of};
use crate::cli::start_failure;
use crate::config::Config;
use crate::node::is_present;

/// Gives each such node the id of the member at its address. After a rejoin, its number in the file
/// may be another member's id.
pub(super) fn identify(nodes: &mut [NodeStatus]) {
    let members = best_informed(nodes).map_or_default(members_of);
    let true_id = |node: &NodeStatus| {
        if node.has_reported() {
            return Some(node.id);
        }
        members.iter().find(|(_, member)| member["http"] == *node.http).map(|(id, _)| *id)
    };

    let taken: BTreeSet<u64> = nodes.iter().filter_map(true_id).collect();
    for node in nodes {
        match true_id(node) {
            Some(id) => node.id = id,
            None if taken.contains(&node.id) => node.id = UNKNOWN_ID,
            None => {}
        }
    }
}

/// The finding of a process that answers, but waits before it runs a node.
pub(super) async fn ask_why_waiting(client: &Client, node: &NodeStatus) -> Option<Finding> {
    if !node.up || node.has_reported() || node.ready == Some(true) {
        return None;
    }

    // The configuration may not name this address.
    let client = client.clone().without_token();
    let address = node.http.parse().ok()?;
    let body = get(&client, &address, READY_PATH).await.ok()?.body;

    let kind = body["problems"][0].as_str()?;
    let detail = format!("at {}, {}", node.http, body["detail"].as_str()?);
    matches!(kind, WAITING_TO_JOIN | WAITING_TO_REPAIR)
        .then(|| Finding::new(kind, node.known_id(), detail))
}

impl Status {
    /// Looks on this machine for what keeps the nodes of `config` from running.
    pub(in crate::cli) async fn find_local_causes(&mut self, config: &Config) {
        for settings in &config.nodes {
            let http = settings.http.to_string();
            let Some(node) = self.nodes.iter_mut().find(|node| node.http == http) else {
                continue;
            };
            let runs = node.has_reported() || node.waiting.is_some();
            if runs || node.member == Some(false) || is_present(config, settings).await {
                continue;
            }

            // Whatever has answered in its place, such as a node of another cluster, is not it.
            node.cause = start_failure::find(config, settings);
            node.up &= node.cause.is_none();
        }
    }
}
