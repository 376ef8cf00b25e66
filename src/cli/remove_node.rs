//! `mesto cluster remove-node`: removes the member with an id or a peer address.

use std::collections::BTreeMap;

use anyhow::{Context as _, bail};
use clap::Args;
use serde_json::Value;

use super::{Client, ClientError, ClusterArgs, Method, output::print_error, say};
use crate::config::Address;

/// For somebody who has stopped a node whose vote is needed.
const WAY_BACK: &str = "A removal needs a majority of the present voters. Start the stopped nodes \
    again, repeat this command, and only then stop the removed node. If their data is gone for \
    good, see `mesto recover --help`";

#[derive(Debug, Args)]
pub(super) struct RemoveNodeArgs {
    /// The number of the node, as `mesto cluster status` shows it; after a rejoin, that is not the one in the file
    #[arg(long, value_name = "N", required_unless_present = "peer")]
    id: Option<u64>,
    /// The node's address for the other nodes
    #[arg(long, value_name = "HOST:PORT", conflicts_with = "id")]
    peer: Option<Address>,
    #[command(flatten)]
    cluster: ClusterArgs,
}

pub(super) async fn run(args: &RemoveNodeArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;
    let view = client.expect(Method::GET, "/api/v1/cluster", None).await;
    let voters = view.as_ref().map_or_default(voter_ids);
    let (id, members) = match &args.peer {
        Some(peer) => {
            let members = peer_addresses(&view?);
            let missing = || {
                format!("no member has the peer address {peer}; `mesto cluster status` shows them")
            };
            (member_at(&members, peer).with_context(missing)?, members)
        }
        None => {
            let id = args.id.context("name the node with --id or --peer")?;
            // With an id, the removal is tried even if the view could not be fetched.
            let members = peer_addresses(&view.unwrap_or_default());
            refuse_ambiguous_id(&args.cluster, &members, id)?;
            (id, members)
        }
    };

    remove(&client, id).await?;
    say(&format!("node {id} is no longer a member; stop it, and never use its number again"));
    if let Some(peer) = members.get(&id) {
        print_error(&format!("its peer address was {peer}"));
    }

    if voters.iter().filter(|voter| **voter != id).count() == 2 {
        print_error(
            "warning: two voters are left, and booking stops if either does. Add a third; or, to \
             shrink to one, remove the next node while it runs, and stop it afterwards",
        );
    }
    Ok(())
}

async fn remove(client: &Client, id: u64) -> anyhow::Result<()> {
    let path = format!("/api/v1/cluster/nodes/{id}");
    let Err(error) = client.expect(Method::DELETE, &path, None).await else {
        return Ok(());
    };

    let lacks_majority = matches!(error, ClientError::NoMajority { .. })
        || Box::pin(client.missing_majority()).await.is_some();
    if lacks_majority {
        bail!("{error}\n{WAY_BACK}");
    }
    Err(error.into())
}

fn voter_ids(view: &Value) -> Vec<u64> {
    let nodes = view["nodes"].as_array().into_iter().flatten();
    nodes.filter(|node| node["voter"] == true).filter_map(|node| node["id"].as_u64()).collect()
}

/// Each member's peer address in a node's view of the cluster.
fn peer_addresses(view: &Value) -> BTreeMap<u64, String> {
    let nodes = view["nodes"].as_array().into_iter().flatten();
    let entry = |node: &Value| Some((node["id"].as_u64()?, node["peer"].as_str()?.to_owned()));
    nodes.filter_map(entry).collect()
}

fn member_at(members: &BTreeMap<u64, String>, peer: &Address) -> Option<u64> {
    members.iter().find(|(_, address)| **address == peer.to_string()).map(|(id, _)| *id)
}

/// A node that joins gets the next free id, so the file and the cluster can give one number to two
/// members.
fn refuse_ambiguous_id(
    args: &ClusterArgs,
    members: &BTreeMap<u64, String>,
    id: u64,
) -> anyhow::Result<()> {
    if let Ok(config) = args.load_config()
        && config.cluster.auto_join
        && let Some(listed) = config.node(id)
        && let Some(peer) = members.get(&id)
        && let Some(other) = member_at(members, &listed.peer).filter(|other| *other != id)
    {
        bail!(
            "the member {id} is at {peer}, but the file's node {id} is the member {other} at {}; nothing was changed. Name one with --peer",
            listed.peer
        );
    }
    Ok(())
}
