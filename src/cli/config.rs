//! `mesto config` and `mesto mail`: the cluster's stored settings, and a test of its mail server.

use std::io::{self, BufRead as _, IsTerminal as _};
use std::mem::DropGuard;
use std::process::{Command, ExitStatus};

use anyhow::{Context as _, bail, ensure};
use clap::Subcommand;
use mesto_booking::model::ConfigSecret;
use mesto_service::use_cases::doctor::name_nodes;
use serde_json::{Map, Value, json};

use super::output::{print_error, table};
use super::{Client, ClusterArgs, Method, NodeResponse, say};

const PATH: &str = "/api/v1/cluster/config";

#[derive(Debug, Subcommand)]
pub(super) enum ConfigCommand {
    /// Show each key, its value, and where that comes from
    Show {
        /// Print JSON
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        cluster: ClusterArgs,
    },
    /// Store values in the cluster; they take effect on every node without a restart
    ///
    /// The values are checked first, and so are the mail server and the archive that they name. If one is wrong, none is stored.
    /// A key in a node's file or environment overrides the stored value on that node.
    #[command(after_help = "Examples:\n  \
        mesto config set mail.transport=smtp mail.smtp_host=smtp.example.com mail.from=desks@example.com \\\n    \
        mail.smtp_user=desks mail.smtp_password=-\n  \
        mesto config set backup.to=s3://bucket/mesto backup.recipient=age1… \\\n    \
        backup.s3_access_key_id=- backup.s3_secret_access_key=-")]
    Set {
        /// The value - is read from standard input, a line for each. Give secrets that way, because others can see arguments
        #[arg(value_name = "KEY=VALUE", required = true)]
        values: Vec<String>,
        #[command(flatten)]
        cluster: ClusterArgs,
    },
    /// Remove stored values, so that their defaults apply
    Unset {
        /// Such as backup.to
        #[arg(value_name = "KEY", required = true)]
        keys: Vec<String>,
        #[command(flatten)]
        cluster: ClusterArgs,
    },
    /// Store the values of a node's file in the cluster
    ///
    /// That is the node on this machine, or the first in the configuration, or the one that --server names. With a data key, the
    /// secrets in its environment are stored too.
    Adopt(ClusterArgs),
}

#[derive(Debug, Subcommand)]
pub(super) enum MailCommand {
    /// Send one email now, and print the mail server's reply
    Test {
        /// The recipient
        address: String,
        #[command(flatten)]
        cluster: ClusterArgs,
    },
}

pub(super) async fn run(command: ConfigCommand) -> anyhow::Result<()> {
    match command {
        ConfigCommand::Show { json, cluster } => show(&cluster, json).await,
        ConfigCommand::Set { values, cluster } => change(&cluster, parse_values(&values)?).await,
        ConfigCommand::Unset { keys, cluster } => {
            ensure!(
                !keys.iter().any(|key| key.contains('=')),
                "give only the keys, without values"
            );
            change(&cluster, keys.into_iter().map(|key| (key, Value::Null)).collect()).await
        }
        ConfigCommand::Adopt(cluster) => adopt(&cluster).await,
    }
}

pub(super) async fn mail(
    MailCommand::Test { address, cluster }: MailCommand,
) -> anyhow::Result<()> {
    let client = cluster.client()?.patient();
    let body = json!({ "to": address });
    let answer = client.send(Method::POST, "/api/v1/cluster/test-email", Some(&body)).await?;
    let body = success_body(answer, "no email was sent")?;
    say(&format!("the mail server took the email: {}", text(&body["reply"])));
    Ok(())
}

async fn show(cluster: &ClusterArgs, is_json: bool) -> anyhow::Result<()> {
    let client = cluster.client()?;
    let body = match client.send(Method::GET, PATH, None).await {
        Ok(answer) => success_body(answer, "nothing can be shown")?,
        Err(error) => {
            // The node's own state can be read without a majority.
            let local = format!("{PATH}?consistency=local");
            let answer = client.send(Method::GET, &local, None).await.map_err(|_| error)?;
            print_error("no majority confirms this, so it may be outdated");
            success_body(answer, "nothing can be shown")?
        }
    };

    if is_json {
        say(&body.to_string());
        return Ok(());
    }

    let heading = format!("value on node {}", body["node"]);
    let mut rows = vec![["key", &heading, "from", ""].map(str::to_owned).to_vec()];
    rows.extend(settings(&body).map(|setting| {
        let value = display_value(setting, &setting["value"], setting["source"] != "default");
        let remark = override_remark(setting).unwrap_or_default();
        vec![text(&setting["key"]), value, text(&setting["source"]), remark]
    }));
    for line in table(&rows) {
        say(&line);
    }
    warn_of_copy(&client).await;
    Ok(())
}

async fn change(cluster: &ClusterArgs, changes: Map<String, Value>) -> anyhow::Result<()> {
    let client = cluster.client()?.patient();
    let changes = Value::from(changes);
    let answer = client.send(Method::PATCH, PATH, Some(&changes)).await?;
    let body = success_body(answer, "nothing was changed")?;

    let is_changed = |setting: &&Value| changes.get(text(&setting["key"])).is_some();
    for setting in settings(&body).filter(is_changed) {
        print_stored(setting);
        if let Some(remark) = override_remark(setting) {
            say(&format!("  warning: {remark}"));
        }
    }

    // Point out a second setting without which the change does less than the operator may expect.
    let find = |key| settings(&body).find(|setting| setting["key"] == key);
    let is_server_set = settings(&body).filter(is_changed).any(|setting| {
        text(&setting["key"]).starts_with("mail.smtp_") && setting["stored"] == true
    });
    if is_server_set
        && find("mail.transport").is_some_and(|transport| {
            transport["value"] != "smtp" && transport["stored_value"] != "smtp"
        })
    {
        say("the mail server is not tried or used until you set mail.transport=smtp");
    }
    if changes["backup.to"].is_string()
        && find("backup.recipient").is_some_and(|recipient| recipient["value"].is_null())
    {
        say("the archive is not encrypted, because backup.recipient is not set");
    }
    warn_of_copy(&client).await;
    Ok(())
}

/// Warns if this is a restored copy, which leaves settings off that it shows as stored.
async fn warn_of_copy(client: &Client) {
    let diagnosis = client.expect(Method::GET, "/api/v1/cluster/doctor", None).await;
    for finding in diagnosis.unwrap_or_default()["findings"].as_array().into_iter().flatten() {
        if finding["kind"] == "restored_copy" {
            say(&format!("warning: {}", text(&finding["detail"])));
        }
    }
}

async fn adopt(cluster: &ClusterArgs) -> anyhow::Result<()> {
    // Another node may have another file, so no other is asked.
    let client = cluster.client()?.patient();
    let node = client.nodes().first().context("no node is known")?.clone();
    let path = format!("{PATH}/adopt");
    let answer = client.only(node).send(Method::POST, &path, None).await?;
    let body = success_body(answer, "nothing was changed")?;

    let is_local =
        |setting: &&Value| setting["source"] == "file" || setting["source"] == "environment";
    let (stored, not_stored): (Vec<_>, Vec<_>) =
        settings(&body).filter(is_local).partition(|setting| setting["stored"] == true);

    for setting in &stored {
        print_stored(setting);
    }
    for setting in not_stored.into_iter().filter(|setting| setting["secret"] == true) {
        say(&format!(
            "{} stays in the environment: it is not used, or the cluster has no data key",
            text(&setting["key"])
        ));
    }

    say(&if stored.is_empty() {
        format!("the file of node {} sets no key that the cluster can store", body["node"])
    } else {
        format!(
            "these are the values of node {}. Files still override them: remove these keys from \
             every node's file and environment, and restart the nodes one at a time",
            body["node"]
        )
    });
    Ok(())
}

/// Parses `KEY=VALUE` arguments. No error quotes an argument without a key, which may be a secret
/// that was split at a space.
fn parse_values(arguments: &[String]) -> anyhow::Result<Map<String, Value>> {
    let mut values = Map::new();
    for (position, argument) in (1..).zip(arguments) {
        let is_key = |key: &str| {
            key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._- ".contains(&byte))
        };
        let Some((key, value)) = argument.split_once('=').filter(|(key, _)| is_key(key)) else {
            bail!(
                "argument {position} is not KEY=VALUE; write no spaces around =, and quote a value that has spaces"
            );
        };

        let key = key.trim();
        ensure!(!values.contains_key(key), "{key} is given twice");
        let value = if value == "-" { read_line(key)? } else { value.to_owned() };
        values.insert(key.to_owned(), value.into());
    }
    Ok(values)
}

/// Reads the value of `key` from standard input. On a terminal it prompts for it, and hides a
/// secret as it is typed.
fn read_line(key: &str) -> anyhow::Result<String> {
    let stdin = io::stdin();
    let _no_echo = if stdin.is_terminal() {
        print_error(&format!("{key}:"));
        if ConfigSecret::of_key(key).is_some() { turn_off_echo() } else { None }
    } else {
        None
    };

    let mut line = String::new();
    io::Read::take(stdin.lock(), 1 << 16)
        .read_line(&mut line)
        .with_context(|| format!("cannot read {key} from standard input"))?;
    let line = line.trim_start_matches('\u{feff}').trim_end_matches(['\r', '\n']);
    ensure!(!line.is_empty(), "standard input has no line for {key}");
    Ok(line.to_owned())
}

/// Turns off the terminal's echo until the result is dropped.
fn turn_off_echo() -> Option<DropGuard<(), impl FnOnce(())>> {
    Command::new("stty").arg("-echo").status().ok().filter(ExitStatus::success)?;
    Some(DropGuard::new((), |()| drop(Command::new("stty").arg("echo").status())))
}

/// Returns the body of a successful response. Otherwise the error has one line for each invalid
/// key, after `outcome`, which says what the failure means.
fn success_body(answer: NodeResponse, outcome: &str) -> anyhow::Result<Value> {
    if answer.is_success() {
        return Ok(answer.body);
    }

    let errors = answer.body["errors"].as_array().into_iter().flatten();
    let line = |error: &Value| {
        format!(
            "\n  {}: {}",
            text(&error["pointer"]).trim_start_matches('/'),
            text(&error["detail"])
        )
    };
    let errors: String = errors.map(line).collect();
    match answer.code() {
        _ if !errors.is_empty() => bail!("{outcome}:{errors}"),
        "not_found" => bail!("{outcome}: the node runs a release before 0.3.0"),
        "cluster_refused" | "upgrade_pending" => {
            bail!("{outcome}: {}", text(&answer.body["detail"]))
        }
        _ => bail!("{}", answer.problem()),
    }
}

/// The `mail.public_url` that the cluster stores, if it has one and is recent enough to say so.
pub(super) async fn stored_public_url(client: &Client) -> Option<String> {
    let body = client.expect(Method::GET, PATH, None).await.ok()?;
    let setting = settings(&body).find(|setting| setting["key"] == "mail.public_url")?;
    let url = setting["stored_value"].as_str()?;
    Some(url.trim_end_matches('/').to_owned())
}

fn settings(body: &Value) -> impl Iterator<Item = &Value> {
    body["settings"].as_array().into_iter().flatten()
}

/// A string without its quotes, or any other value as JSON.
fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Formats a value of `setting`, and hides a secret that is set.
fn display_value(setting: &Value, value: &Value, is_set: bool) -> String {
    match value {
        _ if setting["secret"] == true && is_set => "(secret)".to_owned(),
        Value::Null => "-".to_owned(),
        value => text(value),
    }
}

fn print_stored(setting: &Value) {
    let key = text(&setting["key"]);
    say(&if setting["stored"] == true {
        format!("{key} = {}", display_value(setting, &setting["stored_value"], true))
    } else {
        format!("{key} is not stored")
    });
}

/// Says on which nodes a file or the environment sets the key.
fn override_remark(setting: &Value) -> Option<String> {
    let nodes: Vec<u64> =
        setting["overridden_on"].as_array()?.iter().filter_map(Value::as_u64).collect();
    if nodes.is_empty() {
        return None;
    }

    let mut remark = format!("the file or environment of {} sets it", name_nodes(&nodes));
    if setting["stored"] == true {
        let stored = display_value(setting, &setting["stored_value"], true);
        remark += &format!(", and overrides the cluster's {stored} there");
    }
    Some(remark)
}
