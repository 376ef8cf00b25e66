//! The nodes that do not report their state: which member each one is, and what it waits for.

use std::collections::BTreeSet;

use mesto_service::use_cases::{
    Finding,
    doctor::{WAITING_TO_JOIN, WAITING_TO_REPAIR},
};

use super::{
    ASK_TIMEOUT, Client, Method, NodeStatus, READY_PATH, UNKNOWN_ID, best_informed, members_of,
};

/// Gives each such node the id of the member at its address. After a rejoin, its number in the file
/// may be another member's id.
pub(super) fn identify(nodes: &mut [NodeStatus]) {
    let members = best_informed(nodes).map(members_of).unwrap_or_default();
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
    let call = client.try_once(&address, Method::GET, READY_PATH, None, "");
    let body = tokio::time::timeout(ASK_TIMEOUT, call).await.ok()?.ok()?.body;

    let kind = body["problems"][0].as_str()?;
    let detail = format!("at {}, {}", node.http, body["detail"].as_str()?);
    matches!(kind, WAITING_TO_JOIN | WAITING_TO_REPAIR)
        .then(|| Finding::new(kind, node.known_id(), detail))
}
