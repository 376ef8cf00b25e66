//! `mesto compact`: rewrites the store of a stopped node, without what was deleted.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::Context as _;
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
    #[arg(
        long,
        value_name = "FILE",
        env = "MESTO_CONFIG",
        default_value = "cluster.toml"
    )]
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
    let before = HumanBytes(disk_usage(&data));
    let report = mesto_raft::compact(&data, &BookingApp.formats()).map_err(|error| {
        let advice = match &error {
            RestoreError::Storage(StorageError::Locked { .. }) => "stop the node first".to_owned(),
            RestoreError::Storage(StorageError::Corruption { .. }) => "check it with `mesto verify`".to_owned(),
            RestoreError::Storage(StorageError::Io { .. } | StorageError::Poisoned { .. }) => {
                format!("no data was lost; see that the disk works and has {before} and another 64 MiB free, and try again")
            }
            _ => "nothing was changed".to_owned(),
        };
        anyhow::Error::new(error).context(format!("cannot compact {} ({advice})", data.display()))
    })?;
    let after = HumanBytes(disk_usage(&data));
    say(&format!(
        "compacted {} from {before} to {after}",
        data.display()
    ));
    if let Some((first, last)) = report.log {
        say(&format!(
            "log entries {first} to {last} were not applied yet, and are kept. That matters only if somebody was erased in the \
             node's last seconds: then run it for a moment, and compact it again"
        ));
    }
    let mail = config
        .mail
        .spool
        .clone()
        .unwrap_or_else(|| data.join("mail"));
    let emails: Vec<PathBuf> = emails(&mail)
        .chain(emails(&mail.join("bookings")))
        .collect();
    let mut copies: Vec<_> = old_data(&data)
        .map(|folder| {
            (
                format!("the old data in {}", folder.display()),
                vec![folder],
            )
        })
        .collect();
    if !emails.is_empty() {
        copies.push((format!("the emails in {}", mail.display()), emails));
    }
    for (name, paths) in copies {
        if args.purge {
            paths.iter().try_for_each(|path| delete(path))?;
            say(&format!("deleted {name}"));
        } else {
            say(&format!(
                "{name} may name erased people; add --purge to delete that too"
            ));
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// The emails in a folder, which the operator may use for other files too.
fn emails(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).filter(|path| {
        path.is_file()
            && path
                .extension()
                .is_some_and(|it| it == "eml" || it == "part")
    })
}

fn delete(path: &Path) -> anyhow::Result<()> {
    let deleted = if path.is_dir() {
        fs::remove_dir_all(path)
    } else {
        fs::remove_file(path)
    };
    deleted.with_context(|| {
        format!(
            "the store is compacted, but {} cannot be deleted",
            path.display()
        )
    })
}

/// The bytes that the readable files below a folder take on the disk.
fn disk_usage(folder: &Path) -> u64 {
    let size = |entry: fs::DirEntry| match entry.metadata() {
        Ok(it) if it.is_dir() => disk_usage(&entry.path()),
        Ok(it) => it.blocks() * 512,
        Err(_) => 0,
    };
    fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(size)
        .sum()
}
