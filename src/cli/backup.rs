//! `mesto backup`, and what is said of a backup's file.

use std::fs::{self, File, OpenOptions};
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use mesto_raft::BackupInfo;
use mesto_storage::snapshot;

use super::client::{LONG_TRY_TIMEOUT, root_cause};
use super::{Client, ClusterArgs, say};
use crate::config::Address;

const PATH: &str = "/api/v1/cluster/backup";
/// How long a whole backup may take to be fetched.
const FETCH_TIMEOUT: Duration = Duration::from_secs(6 * 3_600);
/// How long a node may take to begin its answer, which it does before it builds anything.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(15);
/// How long the node may be silent: before the first piece it builds a snapshot.
const SILENCE_TIMEOUT: Duration = LONG_TRY_TIMEOUT;
/// How long to wait between two rounds over all nodes.
const PAUSE: Duration = Duration::from_millis(250);

#[derive(Debug, Args)]
pub(super) struct BackupArgs {
    /// Where to put the backup; a file of this name is replaced once the new one is whole
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Take what the asked node has, without a majority; it may lack what was acknowledged last
    #[arg(long)]
    local: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

pub(super) async fn run(args: &BackupArgs) -> anyhow::Result<ExitCode> {
    let client = args.cluster.client()?;
    let path = if args.local {
        format!("{PATH}?consistency=local")
    } else {
        PATH.to_owned()
    };
    let partial = Partial::beside(&args.file)?;
    // Before a node builds a snapshot for it.
    drop(partial.create()?);
    let node = fetch(&client, &path, &partial, args.cluster.timeout_s).await?;
    let (info, pairs) = check(&partial.path)?;
    let bytes = fs::metadata(&partial.path).context("cannot measure the backup")?;
    partial.keep(&args.file)?;
    say(&format!(
        "{}: {pairs} pairs, {} bytes, from {node}",
        args.file.display(),
        bytes.len()
    ));
    tell(&info);
    say("it holds hashes of passwords and the keys that sign access tokens: keep it like those");
    Ok(ExitCode::SUCCESS)
}

/// Reads a whole backup and says that it is sound, or why not.
pub(super) fn verify(file: &Path) -> anyhow::Result<ExitCode> {
    let (info, pairs) = check(file)?;
    say(&format!("{}: a backup of {pairs} pairs", file.display()));
    tell(&info);
    say("sound");
    Ok(ExitCode::SUCCESS)
}

pub(super) fn check(file: &Path) -> anyhow::Result<(BackupInfo, u64)> {
    let reader = snapshot::open_file(file)?;
    BackupInfo::check(reader.as_ref())
        .with_context(|| format!("{} is no sound backup", file.display()))
}

fn tell(info: &BackupInfo) {
    say(&format!(
        "cluster   {}",
        info.cluster.as_deref().unwrap_or("(unknown)")
    ));
    say(&format!("index     {}", info.index));
    let now = i64::try_from(info.now_ms).map(jiff::Timestamp::from_millisecond);
    if let Ok(Ok(now)) = now {
        say(&format!("as of     {now}"));
    }
    say(&format!("digest    {}", info.digest));
    say(&format!(
        "written by mesto {}, format {}",
        info.version, info.format
    ));
}

/// Fetches the backup from whichever node gives it, and tells which did.
async fn fetch(
    client: &Client,
    path: &str,
    partial: &Partial,
    timeout_s: u64,
) -> anyhow::Result<Address> {
    let deadline = Instant::now() + Duration::from_secs(timeout_s);
    loop {
        let mut last = "no node is known".to_owned();
        for node in client.nodes() {
            let answer = client.open(node, path, FETCH_TIMEOUT);
            let Ok(answer) = tokio::time::timeout(ANSWER_TIMEOUT, answer).await else {
                last = format!("{node} does not answer");
                continue;
            };
            match answer {
                Ok(Ok(response)) => match store(response, partial).await {
                    Ok(()) => return Ok(node.clone()),
                    Err(error) => last = format!("{node} broke off: {error:#}"),
                },
                Ok(Err(answer)) if !answer.is_retryable() => {
                    return Err(answer.refused(&super::Method::GET, path).into());
                }
                Ok(Err(answer)) => {
                    last = format!("{node} answered {} {}", answer.status, answer.code());
                }
                Err(error) => last = format!("{node}: {}", root_cause(&error)),
            }
        }
        if Instant::now() + PAUSE >= deadline {
            bail!("no node gave a backup within {timeout_s} s; the last failure was: {last}");
        }
        tokio::time::sleep(PAUSE).await;
    }
}

async fn store(mut response: reqwest::Response, partial: &Partial) -> anyhow::Result<()> {
    let mut file = partial.create()?;
    loop {
        let piece = tokio::time::timeout(SILENCE_TIMEOUT, response.chunk());
        let piece = piece.await.context("it fell silent")?;
        match piece.map_err(|error| anyhow::anyhow!(root_cause(&error)))? {
            Some(piece) => file.write_all(&piece).context("cannot write the backup")?,
            None => break,
        }
    }
    file.sync_all().context("cannot sync the backup")
}

/// The file while it is being fetched; it disappears unless it is kept.
struct Partial {
    path: PathBuf,
    directory: PathBuf,
}

impl Partial {
    fn beside(file: &Path) -> anyhow::Result<Self> {
        let name = file
            .file_name()
            .with_context(|| format!("{} names no file", file.display()))?;
        let directory = match file.parent() {
            Some(parent) if !parent.as_os_str().is_empty() => parent.to_owned(),
            _ => PathBuf::from("."),
        };
        ensure!(
            directory.is_dir(),
            "there is no directory {} to put the backup into",
            directory.display()
        );
        ensure!(
            !file.is_dir(),
            "{} is a directory: name a file in it",
            file.display()
        );
        let name = format!("{}.partial", name.to_string_lossy());
        Ok(Self {
            path: directory.join(name),
            directory,
        })
    }

    /// Readable by its owner only, since it holds secrets.
    fn create(&self) -> anyhow::Result<File> {
        // One that was left behind may be readable by others.
        self.remove();
        let mut options = OpenOptions::new();
        options.write(true).create_new(true).mode(0o600);
        options
            .open(&self.path)
            .with_context(|| format!("cannot create {}", self.path.display()))
    }

    fn keep(self, file: &Path) -> anyhow::Result<()> {
        fs::rename(&self.path, file)
            .and_then(|()| File::open(&self.directory)?.sync_all())
            .with_context(|| format!("cannot put the backup at {}", file.display()))
    }

    fn remove(&self) {
        // It may not be there, or be in its place already.
        drop(fs::remove_file(&self.path));
    }
}

impl Drop for Partial {
    fn drop(&mut self) {
        self.remove();
    }
}
