//! `mesto cluster confirm`: ends a hold on the operator's word.

use std::io::IsTerminal as _;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use serde_json::Value;

use super::bootstrap::view_of;
use super::cluster::POLL;
use super::output::print_error;
use super::{ClusterArgs, Method, say};

/// Longer than a takeover through any archive.
const TAKEOVER_TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Debug, Args)]
pub(super) struct ConfirmArgs {
    /// Do not ask
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

pub(super) async fn run(args: &ConfirmArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;

    // Another cluster may answer at an address of the configuration, so this looks for one that holds.
    let mut held = Vec::new();
    let mut failure = None;
    let mut has_answer = false;
    for node in client.nodes() {
        match view_of(&client, node, Instant::now()).await {
            Ok(view) => {
                has_answer = true;
                held.extend(hold_of(&view).map(|message| (view["cluster"].clone(), node, message)));
            }
            Err(error) => failure = failure.or(Some(error)),
        }
    }

    let Some((cluster, node, message)) = held.first() else {
        match failure {
            Some(error) if !has_answer => return Err(error),
            _ => bail!("the cluster does not hold, so there is nothing to confirm"),
        }
    };
    ensure!(
        held.iter().all(|(other, ..)| other == cluster),
        "nodes of several clusters hold, and nothing was changed: name one of the cluster to keep with --server"
    );

    say(&format!("{node}: {message}"));
    ensure!(args.yes || ask()?, "nothing was changed");

    let only = client.clone().only((*node).clone());
    only.expect(Method::POST, "/api/v1/cluster/confirm", None).await?;

    // The cluster first waits until another one has read the archive, and stopped.
    let deadline = Instant::now() + TAKEOVER_TIMEOUT;
    while let Some(message) = hold_of(&view_of(&client, node, deadline).await?) {
        ensure!(Instant::now() < deadline, "confirmed, but {message}");
        tokio::time::sleep(POLL).await;
    }
    say("confirmed: this cluster takes bookings again");
    Ok(())
}

fn hold_of(view: &Value) -> Option<String> {
    let problem = view["problems"].as_array()?.iter().find(|problem| problem["kind"] == "held")?;
    problem["message"].as_str().map(str::to_owned)
}

fn ask() -> anyhow::Result<bool> {
    let stdin = std::io::stdin();
    let hint = if stdin.is_terminal() { "" } else { ", or give --yes" };
    print_error(&format!("Go on with this cluster all the same? Type yes{hint}."));

    let mut answer = String::new();
    stdin.read_line(&mut answer).context("cannot read the answer")?;
    Ok(matches!(&*answer.trim().to_lowercase(), "y" | "yes"))
}
