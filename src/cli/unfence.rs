//! `mesto cluster unfence`: decides for this cluster, and against a rival or its old cluster.

use std::collections::BTreeMap;
use std::time::Instant;

use anyhow::{anyhow, ensure};
use clap::Args;
use serde_json::json;

use super::bootstrap::view_of;
use super::{ClusterArgs, Method, say};

#[derive(Debug, Args)]
pub(super) struct UnfenceArgs {
    /// The id of the other cluster
    #[arg(long, value_name = "ID")]
    rival: String,
    /// Go on even if the other cluster serves, or has bookings that this copy of it lacks; desks can then be booked twice
    #[arg(long)]
    accept_double_bookings: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

pub(super) async fn run(args: &UnfenceArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;
    let rival = args.rival.trim().to_ascii_lowercase();

    // The rival may answer at an address of the configuration, so each node is first asked for its
    // cluster.
    let mut nodes = BTreeMap::new();
    let mut failure = None;
    for node in client.nodes() {
        match view_of(&client, node, Instant::now()).await {
            Ok(view) => {
                if let Some(cluster) = view["cluster"].as_str().filter(|cluster| *cluster != rival)
                {
                    nodes.entry(cluster.to_owned()).or_insert(node);
                }
            }
            Err(error) => failure = failure.or(Some(error)),
        }
    }

    ensure!(
        nodes.len() <= 1,
        "the nodes belong to several clusters besides {rival}, and nothing was changed: check that \
         id, and name a node of the cluster to keep with --server"
    );
    let Some((cluster, node)) = nodes.pop_first() else {
        return Err(failure.unwrap_or_else(|| {
            anyhow!("this machine belongs to {rival} itself, or to no cluster: run this on a machine of the cluster to keep")
        }));
    };

    let body = json!({ "rival": rival, "accept_double_bookings": args.accept_double_bookings });
    // A copy first reads the archive, which may be slow.
    let only = client.clone().only(node.clone()).patient();
    only.expect(Method::POST, "/api/v1/cluster/unfence", Some(&body)).await?;
    say(&format!(
        "the cluster {cluster} now comes before {rival}, and no longer gives way to it; `mesto doctor` reports that one until it is stopped"
    ));
    Ok(())
}
