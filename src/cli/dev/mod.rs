//! `mesto dev`: a whole cluster on this machine, with the example, in the foreground.
//!
//! Each node is a `mesto serve` process, so that a user can kill one and watch the failover.

mod directory;
mod nodes;

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::Context as _;
use clap::{Args, value_parser};
use serde_json::json;

use self::directory::DevDirectory;
use self::nodes::{Nodes, RESTART_DELAY};
use super::bootstrap::bootstrap;
use super::{Client, Method, cluster, demo, output::print_error, say, upgrade};
use crate::build_info::unoptimised_warning;
use crate::config::{Address, Config, MAX_NODES};
use crate::console;
use crate::node::stop_signal;

const DEFAULT_NODES: u16 = 3;
const DEFAULT_PORT: u16 = 8101;

/// How long each step of the start may take.
const START_TIMEOUT: Duration = Duration::from_secs(60);
/// How often the nodes are asked which of them leads.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
const METRICS_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Debug, Args)]
pub(super) struct DevArgs {
    /// Where the configuration, the data and the logs are kept; delete it to start anew
    #[arg(long, value_name = "DIR", default_value = "mesto-dev")]
    dir: PathBuf,
    /// The number of nodes of a new cluster [default: 3]
    #[arg(long, value_name = "N", value_parser = value_parser!(u16).range(1..=MAX_NODES as i64))]
    nodes: Option<u16>,
    /// The port of the first node of a new cluster; the others take the next ones, and peer ports begin 100 higher [default: 8101]
    #[arg(long, value_name = "P", value_parser = value_parser!(u16).range(1..))]
    port: Option<u16>,
    /// Also add a second example space of a real size, with 300 members, prices and months of bookings
    #[arg(long)]
    large: bool,
}

pub(super) async fn run(args: &DevArgs) -> anyhow::Result<ExitCode> {
    console::unblock().context("cannot set up standard output")?;
    let stop_requested = stop_signal()?;
    let directory = DevDirectory::open(args)?;
    let mut nodes = Nodes::start(&directory)?;
    // The nodes say so too, but their logs go to files.
    if let Some(warning) = unoptimised_warning() {
        print_error(&format!("warning: {warning}"));
    }

    let ended = tokio::select! {
        _ = stop_requested => Ok(()),
        ended = Box::pin(serve(&directory, &mut nodes, args.large)) => ended,
    };

    // A second signal ends the wait, and dropping the nodes kills those that still run.
    let second_request = stop_signal()?;
    tokio::select! {
        () = nodes.stop() => {}
        _ = second_request => {}
    }
    drop(nodes);
    ended?;
    say(&format!("The cluster has stopped; its data stays in {}.", directory.path.display()));
    Ok(ExitCode::SUCCESS)
}

/// Prepares the cluster, prints how to use it, and then supervises the nodes until all have
/// failed.
async fn serve(directory: &DevDirectory, nodes: &mut Nodes<'_>, large: bool) -> anyhow::Result<()> {
    let config = &directory.config;
    let addresses = config.nodes.iter().map(|node| node.http.clone());
    let client = Client::new(addresses.collect(), START_TIMEOUT)?
        .with_token(config.operator_token()?.expose());

    let has_example = tokio::select! {
        prepared = Box::pin(prepare(&client, config, large)) => prepared?,
        error = nodes.first_exit() => return Err(error),
    };

    greet(directory, nodes, has_example)?;
    tokio::select! {
        ended = nodes.supervise() => ended,
        never = report_leaders(&client, config) => match never {},
    }
}

/// Brings the running nodes to a cluster that serves. Returns whether that has the example
/// accounts.
async fn prepare(client: &Client, config: &Config, large: bool) -> anyhow::Result<bool> {
    bootstrap(client, START_TIMEOUT, true).await?;
    cluster::await_probe(client, "/readyz", START_TIMEOUT).await?;
    // The directory may be from an older build.
    client.expect(Method::POST, upgrade::PATH, Some(&json!({}))).await?;

    if demo::other_data(client).await?.is_none() {
        let is_new = !demo::exists(client, demo::ADMIN.0).await?;
        demo::fill(client).await?;

        // `MESTO_DATA_DIR` does not reach these nodes, and may name a node of a real cluster.
        let folders = config.nodes.iter().map(|node| config.mail_folder(&node.data));
        let mailbox = demo::Mailbox::of(folders.collect());
        if is_new && let Some(mailbox) = &mailbox {
            mailbox.show_in_browser().context("cannot write to the folder for emails")?;
        }

        if large {
            demo::large::fill(client, mailbox, 1).await?;
        }
    }
    Ok(demo::exists(client, demo::ADMIN.0).await?)
}

fn greet(directory: &DevDirectory, nodes: &mut Nodes<'_>, has_example: bool) -> anyhow::Result<()> {
    let all = &directory.config.nodes;
    let first = &all.first().context("there is no node")?.http;
    say(&format!("Open http://{first} in your browser."));
    if has_example {
        say("Sign in with an example account:");
        for (email, password) in [demo::MEMBER, demo::ADMIN] {
            say(&format!("  {email:<20} {password}"));
        }
    }

    say("");
    for node in all {
        let pid = nodes.pid(node.id).context("a node is not running")?;
        let log = directory.log_file(node.id);
        say(&format!("  node {}   http://{}   pid {pid}   {}", node.id, node.http, log.display()));
    }
    say("");

    say(&format!("The API is described at http://{first}/api/docs."));
    say(&format!(
        "Other commands reach this cluster with --config {}.",
        directory.config_file().display()
    ));
    if all.len() >= 3 {
        say(&format!(
            "To watch a failover, kill the leader (kill -9 PID); it starts again after {} s.",
            RESTART_DELAY.as_secs()
        ));
    }
    say("Ctrl-C stops the cluster.");
    Ok(())
}

/// Prints each new leader. The highest term decides, because a leader that is cut off takes itself
/// for one.
async fn report_leaders(client: &Client, config: &Config) -> ! {
    let mut reported_term = None;
    loop {
        for node in &config.nodes {
            let term = term_led_by(client, &node.http).await;
            if term > reported_term {
                say(&format!("node {} leads", node.id));
                reported_term = term;
            }
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// The node's term, if it leads. This reads the metrics, because any other request would add a line
/// to the node's log.
async fn term_led_by(client: &Client, node: &Address) -> Option<u64> {
    let response = client.open(node, "/metrics", METRICS_TIMEOUT).await.ok()?;
    let metrics = response.ok()?.text().await.ok()?;
    let value = |name| metrics.lines().find_map(|line| line.strip_prefix(name));
    let term = value("mesto_raft_term ")?.parse().ok()?;
    (value("mesto_raft_is_leader ")? == "1").then_some(term)
}
