//! `mesto backup`, and the reading of backups and archives for `mesto restore` and `mesto verify`.

mod choice;
mod data_key;
mod destination;
mod history;
pub(super) mod listing;
pub(super) mod progress;
pub(super) mod source;
pub(super) mod trial;
mod until;
pub(super) mod verify;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;
use mesto_raft::BackupInfo;

use self::destination::Destination;
pub(super) use self::source::Source;
pub(super) use self::until::Until;
use super::client::{LONG_TRY_TIMEOUT, NodeFailure, RequestAttempts};
use super::output::print_error;
use super::{Client, ClusterArgs, Method, say};
use crate::archive::{AgeRecipient, Identities, S3Options};
use crate::config::{Address, Config};

const PATH: &str = "/api/v1/cluster/backup";
/// How long a whole backup may take to be fetched.
const FETCH_TIMEOUT: Duration = Duration::from_secs(6 * 3_600);
/// How long a node may take to start its response, which it does before it builds anything.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(15);
/// How long the node may be silent: before the first piece it builds a snapshot.
const SILENCE_TIMEOUT: Duration = LONG_TRY_TIMEOUT;
/// How many probes in a row a node may miss during a transfer, which is expensive to begin again.
const MAX_MISSED_PROBES: u32 = 5;

#[derive(Debug, Args)]
pub(super) struct BackupArgs {
    /// Where to put the backup; a file of this name is replaced once the new one is whole. `-` is
    /// standard output; a named pipe or a device is written to
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Back up the node's local state, without a majority; it may lack the latest acknowledged writes
    #[arg(long)]
    local: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

pub(super) async fn run(args: &BackupArgs) -> anyhow::Result<ExitCode> {
    let client = args.cluster.client()?;
    let path = if args.local { format!("{PATH}?consistency=local") } else { PATH.to_owned() };

    // Opened first, so that a bad destination fails before a node builds a snapshot.
    let mut destination = Destination::open(&args.file)?;
    let node = fetch(&client, &path, &mut destination).await?;

    // A stream may be standard output, where the summary must not follow the backup.
    let print = if destination.is_stream() { print_error } else { say };
    let name = destination.name.clone();
    let bytes = destination.bytes;
    let is_encrypted = destination.is_encrypted();
    let (info, entries) = destination.finish()?;

    print(&format!("{name}: {entries} entries, {bytes} bytes, from {node}"));
    print_summary(&info, print);
    print(if is_encrypted {
        "it is encrypted to backup.recipient, so a restore needs --identity"
    } else {
        "it holds password hashes and the keys that sign access tokens: store it securely"
    });
    print(
        "if the cluster has a data key, those keys are encrypted, and a restore needs the key file too",
    );
    Ok(ExitCode::SUCCESS)
}

/// Reads a whole backup file, and returns its header and its number of key-value pairs.
fn check(file: &Path) -> anyhow::Result<(BackupInfo, u64)> {
    let source = Source::of_file(file, &Identities::default())?;
    Ok((source.info, source.entries))
}

/// This machine's configuration, if it has one. Reading a backup needs none.
fn local_config() -> Option<Config> {
    let path = std::env::var_os("MESTO_CONFIG").unwrap_or_else(|| "cluster.toml".into());
    Config::load(Path::new(&path)).ok()
}

pub(super) fn local_s3_options() -> S3Options {
    local_config().map_or_default(|config| config.backup.s3_options())
}

pub(super) fn show_time(time_ms: u64) -> String {
    match i64::try_from(time_ms).map(jiff::Timestamp::from_millisecond) {
        Ok(Ok(time)) => time.to_string(),
        _ => format!("{time_ms} ms after 1970"),
    }
}

fn print_summary(info: &BackupInfo, print: fn(&str)) {
    print(&format!("cluster   {}", info.cluster.as_deref().unwrap_or("(unknown)")));
    print(&format!("index     {}", info.index));
    print(&format!("as of     {}", show_time(info.now_ms)));
    print(&format!("digest    {}", info.digest));
    print(&format!("written by mesto {}, format {}", info.version, info.format));
}

/// Fetches the backup from whichever node gives it, and tells which did. Only a node's failure is
/// retried; a failure of the destination ends the command at once.
async fn fetch<'a>(
    client: &'a Client,
    path: &str,
    destination: &mut Destination,
) -> anyhow::Result<&'a Address> {
    let mut failover = RequestAttempts::new(client, &Method::GET, path);
    loop {
        let node = failover.node()?;
        let opening = client.unless_hung(node, 1, client.open(node, path, FETCH_TIMEOUT));
        let failure = match within(ANSWER_TIMEOUT, opening).await {
            Ok(Ok(response)) => match copy(client, node, response, destination).await? {
                Ok(()) => return Ok(node),
                Err(failure) => {
                    let broken = format!("the transfer broke off: {failure}");
                    destination.restart().with_context(|| format!("{node}: {broken}"))?;
                    NodeFailure::NoAnswer(broken)
                }
            },
            Ok(Err(answer)) if answer.is_retryable() => NodeFailure::Unavailable(answer),
            Ok(Err(answer)) => return Err(answer.refused(&Method::GET, path).into()),
            Err(failure) => failure,
        };
        failover.failed(node, failure).await?;
    }
}

/// Copies the body of a response. The outer error is the destination's, the inner one the node's.
async fn copy(
    client: &Client,
    node: &Address,
    mut response: reqwest::Response,
    destination: &mut Destination,
) -> anyhow::Result<Result<(), NodeFailure>> {
    if let Some(recipient) = response.headers().get("mesto-recipient") {
        destination.encrypt_to(&AgeRecipient::parse(recipient.to_str()?)?)?;
    }

    let bar = progress::stream("fetching");
    loop {
        bar.set_position(destination.bytes);
        let piece = client.unless_hung(node, MAX_MISSED_PROBES, response.chunk());
        match within(SILENCE_TIMEOUT, piece).await {
            Ok(Some(piece)) => destination.write(&piece)?,
            Ok(None) => return Ok(Ok(())),
            Err(failure) => return Ok(Err(failure)),
        }
    }
}

/// Fails with [`NodeFailure::NoAnswer`] if `work` takes longer than `limit`.
async fn within<T>(
    limit: Duration,
    work: impl Future<Output = Result<T, NodeFailure>>,
) -> Result<T, NodeFailure> {
    let silent = |_| NodeFailure::NoAnswer(format!("it sent nothing for {} s", limit.as_secs()));
    tokio::time::timeout(limit, work).await.map_err(silent)?
}
