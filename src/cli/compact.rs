//! `mesto compact`: rewrites the store of a stopped node, without what was deleted.

use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{fs, io};

use anyhow::{Context as _, ensure};
use clap::Args;
use indicatif::HumanBytes;
use mesto_raft::{App as _, RestoreError};
use mesto_storage::StorageError;

use super::{rejoin::old_data, say, serve::choose_node};
use crate::config::Config;
use crate::node::BookingApp;

#[derive(Debug, Args)]
pub(super) struct CompactArgs {
    /// The configuration
    #[arg(long, value_name = "FILE", env = "MESTO_CONFIG", default_value = "cluster.toml")]
    config: PathBuf,
    /// The id of this node in the configuration; needed only if it names several
    #[arg(long, value_name = "N", env = "MESTO_NODE")]
    node: Option<u64>,
    /// Also delete the emails that the node has written to files, and the old data that rejoins have set aside
    #[arg(long)]
    purge: bool,
}

pub(super) fn run(args: &CompactArgs) -> anyhow::Result<ExitCode> {
    let config = Config::load(&args.config)?;
    let data = match choose_node(&config, &args.config, args.node)? {
        Ok(node) => config.data_dir(node),
        Err(code) => return Ok(code),
    };
    ensure!(
        data.join("db").try_exists().unwrap_or(true),
        "{} is not a node's data directory: it has no folder `db`",
        data.display()
    );
    super::owner::check_store(&data)?;

    let before = HumanBytes(disk_usage(&data));
    let report = mesto_raft::compact(&data, &BookingApp.formats()).map_err(|error| {
        let advice = advice_for(&error, &before);
        anyhow::Error::new(error).context(format!("cannot compact {} ({advice})", data.display()))
    })?;
    let after = HumanBytes(disk_usage(&data));
    say(&format!("compacted {} from {before} to {after}", data.display()));
    if let Some((first, last)) = report.log {
        say(&format!(
            "log entries {first} to {last} were not applied yet, and are kept. They hold the \
             changes of the node's last seconds, so they can name only people who were active or \
             erased then"
        ));
    }

    let mail = data.join("mail");
    let has_state = report.applied_index > 0;
    let spool = config.mail.spool.as_ref().filter(|spool| **spool != mail);
    spool
        .into_iter()
        .chain([&mail])
        .try_for_each(|folder| handle_emails(folder, args.purge))
        .and_then(|()| handle_old_data(&data, args.purge, has_state))
        .context("the store is compacted, but other files may name erased people")?;
    if args.purge {
        say(
            "people who were erased in the last two days may still be named in stored responses; if there are any, compact again later",
        );
    }
    Ok(ExitCode::SUCCESS)
}

/// Says what to do after a failed compaction of a store that takes `size` on the disk.
fn advice_for(error: &RestoreError, size: &HumanBytes) -> String {
    match error {
        RestoreError::Storage(StorageError::Locked { .. }) => "stop the node first".to_owned(),
        RestoreError::Storage(StorageError::Corruption { .. }) => {
            "check it with `mesto verify`".to_owned()
        }
        RestoreError::Storage(StorageError::Io { .. } | StorageError::Poisoned { .. }) => format!(
            "no data was lost; see that the disk works and has {size} and another 64 MiB free, and try again"
        ),
        _ => "nothing was changed".to_owned(),
    }
}

/// Names or deletes the emails in a folder, which the operator may use for other files too.
fn handle_emails(folder: &Path, purge: bool) -> anyhow::Result<()> {
    let place = folder.display();
    let mut emails = Vec::new();
    for part in [folder, &folder.join("bookings")] {
        let entries = unless_gone(fs::read_dir(part))
            .with_context(|| format!("cannot list {}", part.display()))?;
        for entry in entries.into_iter().flatten() {
            emails.push(entry?.path());
        }
    }
    emails.retain(|path| {
        path.extension().is_some_and(|extension| extension == "eml" || extension == "part")
    });
    if emails.is_empty() {
        return Ok(());
    }

    if purge {
        for email in emails {
            unless_gone(fs::remove_file(&email))
                .with_context(|| format!("cannot delete {}", email.display()))?;
        }
        say(&format!("deleted the emails in {place}"));
    } else {
        say(&format!("the emails in {place} may name erased people; --purge deletes them"));
    }
    Ok(())
}

/// Names or deletes the old data of rejoins. Until the node has a state again, that is this
/// machine's only copy.
fn handle_old_data(data: &Path, purge: bool, has_state: bool) -> anyhow::Result<()> {
    for folder in old_data(data) {
        let place = folder.display();
        if !purge {
            say(&format!("the old data in {place} may name erased people; --purge deletes it"));
            continue;
        }

        ensure!(
            has_state,
            "{place} is kept, because the new store is empty; start the node and let it catch up first"
        );
        ensure!(!folder.is_symlink(), "{place} is a link; delete it and its target yourself");
        fs::remove_dir_all(&folder).with_context(|| format!("cannot delete {place}"))?;
        say(&format!("deleted the old data in {place}"));
    }
    Ok(())
}

/// Ignores a missing file: another program may pick an email up at any time.
fn unless_gone<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

/// The bytes that the readable files below a folder take on the disk.
fn disk_usage(folder: &Path) -> u64 {
    let size = |entry: fs::DirEntry| match entry.metadata() {
        Ok(found) if found.is_dir() => disk_usage(&entry.path()),
        Ok(found) => found.blocks() * 512,
        Err(_) => 0,
    };
    fs::read_dir(folder).into_iter().flatten().flatten().map(size).sum()
}
