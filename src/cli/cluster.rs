//! `mesto cluster`: shows and changes a cluster.

use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use clap::{Args, Subcommand};
use mesto_api::cluster::join_tokens::{DEFAULT_TTL_S, MAX_TTL_S};
use mesto_raft::JoinToken;
use serde_json::json;

use super::bootstrap::bootstrap;
use super::client::{ClientError, root_cause};
use super::output::print_error;
use super::remove_node::{self, RemoveNodeArgs};
use super::{Client, ClusterArgs, Method, confirm, rotate, say, status, upgrade};
use crate::config::{Address, create_secret_file};

/// How often a waiting command looks again.
pub(super) const POLL: Duration = Duration::from_millis(100);
/// How long a new node may take to get the state.
const JOIN_TIMEOUT: Duration = Duration::from_secs(30 * 60);

#[derive(Debug, Subcommand)]
pub(super) enum ClusterCommand {
    /// Create the files with the cluster's secrets, where they do not exist yet
    ///
    /// Each is readable by its owner only. Copy them to every machine of the cluster.
    Secrets(SecretsArgs),
    /// Bootstrap a new cluster from the nodes of the configuration; run it once
    ///
    /// All nodes must be running and empty. A node that belongs to a cluster already refuses.
    Init(InitArgs),
    /// Wait until the nodes serve
    Wait(WaitArgs),
    /// Show the status of every node
    Status(StatusArgs),
    /// Hand leadership to another node
    TransferLeader(TransferArgs),
    /// Take a snapshot of the state now
    Snapshot(NodeArgs),
    /// Print a token with which one machine can join: see `mesto join`
    ///
    /// Anyone who uses the token gets the cluster's secrets and all its data, so treat it like a password.
    Token(TokenArgs),
    /// Let a new node join; it must be running, empty, and have a number that was never used
    AddNode(AddNodeArgs),
    /// Remove a node for good; its number is never used again
    ///
    /// Remove the node first, and stop it afterwards: the removal may need its vote. It may be the leader.
    /// A node that is down can be removed while the others have a majority.
    RemoveNode(RemoveNodeArgs),
    /// Change the addresses of a node; it must be running at the new ones, with its data
    UpdateNode(UpdateNodeArgs),
    /// End a hold: go on with this cluster, although it cannot know that it is the only one
    ///
    /// It prints what will be lost or booked twice, and asks. It needs no majority. If another cluster runs, stop that first.
    Confirm(confirm::ConfirmArgs),
    /// Finish an upgrade: raise the format to the highest that every member can run
    ///
    /// Refused while a member is down or has an older build. Afterwards older builds no longer start
    /// on the members' disks. Running it twice is harmless.
    Upgrade(ClusterArgs),
    /// Replace a secret or a key while the cluster serves
    #[command(subcommand)]
    Rotate(rotate::RotateCommand),
}

#[derive(Debug, Args)]
pub(super) struct SecretsArgs {
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct InitArgs {
    /// Succeed without doing anything if any of the nodes belongs to a cluster already, and fail if one has lost its data
    #[arg(long)]
    if_needed: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct WaitArgs {
    /// Wait for one node only
    #[arg(long, value_name = "N")]
    node: Option<u64>,
    /// Wait only until the processes are up, even if they cannot serve yet
    #[arg(long)]
    live: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct StatusArgs {
    /// For programs: one JSON object
    #[arg(long)]
    json: bool,
    /// Exit code 1 unless a leader with a quorum is known, every node is a member that can serve and
    /// is not far behind, and no two digests differ
    #[arg(long)]
    check: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct TransferArgs {
    /// The node that shall lead; any other voter if left out
    #[arg(long, value_name = "N")]
    to: Option<u64>,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct NodeArgs {
    /// The node to ask; any if left out
    #[arg(long, value_name = "N")]
    node: Option<u64>,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct TokenArgs {
    /// The node serves clients and forwards their writes, but never votes or leads
    #[arg(long)]
    read_only: bool,
    /// How long the token is valid
    #[arg(
        long,
        value_name = "SECONDS",
        default_value_t = DEFAULT_TTL_S,
        value_parser = clap::value_parser!(u64).range(1..=MAX_TTL_S)
    )]
    ttl_s: u64,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct AddNodeArgs {
    /// The number of the new node
    #[arg(long, value_name = "N")]
    id: u64,
    /// The node's address for clients
    #[arg(long, value_name = "HOST:PORT")]
    http: Address,
    /// The node's address for the other nodes
    #[arg(long, value_name = "HOST:PORT")]
    peer: Address,
    /// The node serves clients and forwards their writes, but never votes or leads
    #[arg(long)]
    read_only: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("address").required(true).multiple(true))]
pub(super) struct UpdateNodeArgs {
    /// The number of the node
    #[arg(long, value_name = "N")]
    id: u64,
    /// The node's new address for clients
    #[arg(long, value_name = "HOST:PORT", group = "address")]
    http: Option<Address>,
    /// The node's new address for the other nodes
    #[arg(long, value_name = "HOST:PORT", group = "address")]
    peer: Option<Address>,
    #[command(flatten)]
    cluster: ClusterArgs,
}

pub(super) async fn run(command: ClusterCommand) -> anyhow::Result<ExitCode> {
    match command {
        ClusterCommand::Secrets(args) => secrets(&args)?,
        ClusterCommand::Init(args) => init(&args).await?,
        ClusterCommand::Wait(args) => wait(&args).await?,
        ClusterCommand::Status(args) => return show_status(&args).await,
        ClusterCommand::TransferLeader(args) => transfer_leader(&args).await?,
        ClusterCommand::Snapshot(args) => snapshot(&args).await?,
        ClusterCommand::Token(args) => token(&args).await?,
        ClusterCommand::AddNode(args) => add_node(&args).await?,
        ClusterCommand::RemoveNode(args) => remove_node::run(&args).await?,
        ClusterCommand::UpdateNode(args) => update_node(&args).await?,
        ClusterCommand::Confirm(args) => confirm::run(&args).await?,
        ClusterCommand::Upgrade(args) => upgrade::run(&args.client()?).await?,
        ClusterCommand::Rotate(command) => rotate::run(command).await?,
    }
    Ok(ExitCode::SUCCESS)
}

fn secrets(args: &SecretsArgs) -> anyhow::Result<()> {
    let config = args.cluster.load_config()?;
    let security = &config.security;
    let required = [&security.secret_file, &security.operator_token_file];

    for path in required.into_iter().chain(&security.metrics_token_file) {
        let is_created = create_secret_file(path)?;
        let verdict = if is_created { "created" } else { "exists" };
        say(&format!("{}: {verdict}", path.display()));
        if is_created && config.has_members_elsewhere() {
            print_error(
                "warning: the other members do not have this new value. If they have a value, copy \
                 their file over this one; otherwise copy this file to all of them",
            );
        }
    }
    Ok(())
}

async fn init(args: &InitArgs) -> anyhow::Result<()> {
    let timeout = Duration::from_secs(args.cluster.timeout_s);
    say(&bootstrap(&args.cluster.client()?, timeout, args.if_needed).await?);
    Ok(())
}

async fn wait(args: &WaitArgs) -> anyhow::Result<()> {
    let timeout = Duration::from_secs(args.cluster.timeout_s);
    let nodes = match args.node {
        Some(id) => vec![http_of(&args.cluster, id)?],
        None => args.cluster.addresses()?,
    };
    let path = if args.live { "/livez" } else { "/readyz" };
    let client = Client::over(args.cluster.transport()?, nodes, timeout)?;
    await_probe(&client, path, timeout).await
}

/// Waits until the probe at `path` succeeds on each node of the client.
pub(super) async fn await_probe(
    client: &Client,
    path: &str,
    timeout: Duration,
) -> anyhow::Result<()> {
    let deadline = Instant::now() + timeout;
    for node in client.nodes() {
        loop {
            let failure = match client.try_once(node, Method::GET, path, None, "").await {
                Ok(answer) if answer.is_success() => break,
                Ok(answer) => format!("it answers {}", answer.problem()),
                Err(error) => root_cause(&error),
            };
            if Instant::now() >= deadline {
                bail!("{node} does not serve after {} s: {failure}", timeout.as_secs());
            }
            tokio::time::sleep(POLL).await;
        }
    }
    Ok(())
}

async fn show_status(args: &StatusArgs) -> anyhow::Result<ExitCode> {
    let status = status::of_cluster(&args.cluster).await?;
    if args.json {
        say(&status.to_json().to_string());
    } else {
        for line in status.to_lines() {
            say(&line);
        }
    }

    let healthy = !args.check || status.is_healthy();
    Ok(if healthy { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

async fn transfer_leader(args: &TransferArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;
    let body = args.to.map_or_else(|| json!({}), |id| json!({ "to": id }));
    client.expect(Method::POST, "/api/v1/cluster/transfer-leader", Some(&body)).await?;
    match args.to {
        Some(leader) => say(&format!("node {leader} leads")),
        None => say("another node leads; `mesto cluster status` shows which"),
    }
    Ok(())
}

async fn snapshot(args: &NodeArgs) -> anyhow::Result<()> {
    // A large state takes a while.
    let mut client = args.cluster.client()?.patient();
    if let Some(id) = args.node {
        client = client.only(http_of(&args.cluster, id)?);
    }

    let answer = client.expect(Method::POST, "/api/v1/cluster/snapshot", Some(&json!({}))).await?;
    match answer["index"].as_u64() {
        Some(index) => say(&format!("the snapshot covers everything up to index {index}")),
        None => say("the snapshot is being taken"),
    }
    Ok(())
}

async fn token(args: &TokenArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;
    let body = json!({ "read_only": args.read_only, "ttl_s": args.ttl_s });
    let path = "/api/v1/cluster/join-tokens";
    let answer = match client.expect(Method::POST, path, Some(&body)).await {
        Err(ClientError::Refused { status: 404, .. }) => bail!(
            "the node that was asked has mesto 0.1.0, which makes no tokens: upgrade all nodes and run `mesto cluster upgrade`"
        ),
        answer => answer?,
    };
    let token = answer["token"].as_str().context("the answer has no token")?;
    say(token);

    if let Ok(token) = token.parse::<JoinToken>()
        && let Some(warning) = loopback_warning(token.addresses())
    {
        print_error(&warning);
    }
    Ok(())
}

/// The warning about a join token that has a loopback address among its peer `addresses`.
pub(super) fn loopback_warning(addresses: &[String]) -> Option<String> {
    let mut parsed = addresses.iter().filter_map(|text| text.parse::<Address>().ok());
    let loopback = parsed.find(Address::is_loopback)?;
    Some(format!(
        "warning: the token names the loopback address {loopback}, at which no other machine can \
         reach that member. To add another machine, change `peer` in the member's cluster.toml, \
         restart it, run `mesto cluster update-node --id N --peer HOST:PORT`, and make a new token"
    ))
}

async fn add_node(args: &AddNodeArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;
    let mut body =
        json!({ "id": args.id, "http": args.http.to_string(), "peer": args.peer.to_string() });
    // Version 0.1.0 refuses fields that it does not know.
    if args.read_only {
        body["read_only"] = true.into();
    }

    let deadline = Instant::now() + JOIN_TIMEOUT;
    let mut announced = false;
    // Sending a large state takes longer than a request. Repeating the request reports the
    // progress.
    while let Err(error) = client.expect(Method::POST, "/api/v1/cluster/nodes", Some(&body)).await {
        let is_slow = matches!(error, ClientError::NoAnswer { .. });
        if !is_slow || Instant::now() >= deadline || !is_learner(&client, args.id).await {
            return Err(error.into());
        }
        if !announced {
            say(&format!("node {} is being sent the state", args.id));
            announced = true;
        }
    }

    say(&format!("node {} has joined; add it to the configuration of every machine", args.id));
    Ok(())
}

/// Whether a node belongs to the cluster and has no vote yet.
async fn is_learner(client: &Client, id: u64) -> bool {
    let view = client.expect(Method::GET, "/api/v1/cluster", None).await.unwrap_or_default();
    let mut nodes = view["nodes"].as_array().into_iter().flatten();
    nodes.any(|node| node["id"] == id && node["voter"] == false)
}

async fn update_node(args: &UpdateNodeArgs) -> anyhow::Result<()> {
    let http = args.http.as_ref().map(Address::to_string);
    let peer = args.peer.as_ref().map(Address::to_string);
    let path = format!("/api/v1/cluster/nodes/{}", args.id);
    let body = json!({ "http": http, "peer": peer });

    let client = args.cluster.client()?;
    match client.expect(Method::PATCH, &path, Some(&body)).await {
        Err(ClientError::Refused { code, .. }) if code == "method_not_allowed" => bail!(
            "the node that was asked has mesto 0.1.0, which cannot change addresses: upgrade it, or name an upgraded node with --server"
        ),
        answer => answer?,
    };
    say(&format!("node {} has its new addresses", args.id));
    Ok(())
}

/// Returns the client address that the configuration has for the node `id`.
fn http_of(args: &ClusterArgs, id: u64) -> anyhow::Result<Address> {
    args.load_config()?
        .known_nodes()
        .into_iter()
        .find(|(other, _)| *other == id)
        .map(|(_, http)| http)
        .with_context(|| format!("{} names no node {id}", args.config.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_loopback_addresses_get_a_warning() {
        for (address, warns) in [("localhost:1", true), ("[::1]:1", true), ("10.1.0.1:1", false)] {
            let addresses = ["node.example:1".to_owned(), address.to_owned()];
            assert_eq!(loopback_warning(&addresses).is_some(), warns, "{address}");
        }
    }
}
