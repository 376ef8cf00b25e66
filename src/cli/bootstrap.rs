//! `mesto cluster init`: bootstraps a cluster, unless the nodes have or had one.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use serde_json::{Value, json};

use super::client::{ClientError, new_key, root_cause};
use super::cluster::POLL;
use super::{Client, Method, status};
use crate::config::Address;

/// Bootstraps a cluster, and returns a line that reports the result.
///
/// Every node is queried first. An unreachable node blocks the bootstrap, because it might belong
/// to a cluster.
pub(super) async fn bootstrap(
    client: &Client,
    timeout: Duration,
    if_needed: bool,
) -> anyhow::Result<String> {
    let deadline = Instant::now() + timeout;
    loop {
        if let Some(found) = existing_cluster(client, deadline, if_needed).await? {
            ensure!(if_needed, "{found}; nothing was changed");
            return Ok(found);
        }

        let first = client.nodes().first().context("the configuration names no node")?.clone();
        let first_only = client.clone().only(first);
        let path = "/api/v1/cluster/init";
        let error = match first_only.expect(Method::POST, path, Some(&json!({}))).await {
            Ok(answer) => {
                let id = answer["cluster_id"].as_str().unwrap_or("(without an id)");
                return Ok(format!("the cluster {id} is initialized"));
            }
            Err(error) => error,
        };

        // The same command may have run on another machine at the same moment.
        let is_race =
            matches!(&error, ClientError::Refused { code, .. } if code == "already_initialized");
        if !(if_needed && is_race) || Instant::now() >= deadline {
            return Err(error.into());
        }
        tokio::time::sleep(POLL).await;
    }
}

/// Says which cluster the nodes belong to, if any. Fails if they belong to several, or if the
/// command runs unattended and a node has lost its data.
async fn existing_cluster(
    client: &Client,
    deadline: Instant,
    is_unattended: bool,
) -> anyhow::Result<Option<String>> {
    // The first node that is in a cluster, and the first whose data directory was emptied, each
    // with its cluster's id.
    let mut found: Option<(&Address, String)> = None;
    let mut emptied = None;
    for node in client.nodes() {
        // Once there is a cluster, a node that is down changes nothing.
        let view = match &found {
            Some(_) => view_of(client, node, Instant::now()).await.unwrap_or_default(),
            None => view_of(client, node, deadline).await?,
        };

        if emptied.is_none() {
            emptied = view["former_cluster"].as_str().map(|id| (node, id.to_owned()));
        }
        match (view["cluster"].as_str(), &found) {
            (Some(id), Some((other, theirs))) if id != theirs => bail!(
                "{other} belongs to the cluster {theirs}, and {node} to {id}; nothing was changed. `mesto doctor` says what to do"
            ),
            (Some(id), None) => found = Some((node, id.to_owned())),
            _ => {}
        }
    }

    if found.is_none()
        && is_unattended
        && let Some((node, id)) = emptied
    {
        bail!(
            "{node} was a member of the cluster {id}, but its data directory is empty; nothing was \
             changed. Mount its volume, or restore a backup. To begin with an empty cluster, leave \
             out --if-needed"
        );
    }
    Ok(found.map(|(node, id)| format!("{node} belongs to the cluster {id} already")))
}

/// Fetches one node's own view, waiting until its process responds.
pub(super) async fn view_of(
    client: &Client,
    node: &Address,
    deadline: Instant,
) -> anyhow::Result<Value> {
    loop {
        let failure =
            match client.try_once(node, Method::GET, status::VIEW_PATH, None, &new_key()).await {
                Ok(answer) if answer.is_success() => return Ok(answer.body),
                Ok(answer) if !answer.is_retryable() => {
                    return Err(answer.refused(&Method::GET, status::VIEW_PATH).into());
                }
                Ok(answer) => format!("it answered {}", answer.problem()),
                Err(error) => root_cause(&error),
            };

        if Instant::now() >= deadline {
            bail!("node {node} must be running, but cannot be reached: {failure}");
        }
        tokio::time::sleep(POLL).await;
    }
}
