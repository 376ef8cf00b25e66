//! `mesto restore` and `mesto recover`: create a new cluster from an old one's state.
//!
//! Both work on the disks of stopped nodes. Their only requests to nodes check whether the old
//! cluster still runs. The restore module of `mesto_raft` explains what differs in the new cluster, and
//! why.

mod data_key;
mod settings;
mod takeover;
mod withdrawals;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use mesto_raft::{
    Address, App as _, Blocking, Place, RestoreOptions, RestoreSource, RestoreTarget, Restored,
    StorageId, SurvivingDisk, SurvivingDiskInfo,
};
use mesto_service::shared::{Clock as _, SystemClock};
use mesto_storage::{DataDir, DataDirOptions};

use self::data_key::RestoringApp;
use self::takeover::SourceArchive;
use self::withdrawals::Access;
use super::backup::trial::try_restore;
use super::output::chain;
use super::{NodeResponse, backup, client::probe, owner, say, setup::empty_dir};
use crate::{
    archive::Location,
    config::{Config, DATA_DIR_VARIABLE, NodeSettings},
    node::{BookingApp, daily_backup},
};

#[derive(Debug, Args)]
pub(super) struct RestoreArgs {
    /// A backup file, - for standard input, or the archive of a continuous backup: a directory or s3://BUCKET/PREFIX. Defaults
    /// to the newest daily backup on this machine
    #[arg(value_name = "FILE")]
    file: Option<PathBuf>,
    /// Restore an archive up to this moment, and not to its end: a time such as 2026-11-30T14:05:00+03:00, or a log index
    #[arg(long, value_name = "TIME|INDEX")]
    until: Option<backup::Until>,
    /// With --until: bring back the accounts, roles and tokens that were erased or withdrawn after that moment too
    #[arg(long, requires = "until")]
    bring_back: bool,
    /// Which history to restore, if a machine and its copy have written to one folder; without it, the command lists them
    #[arg(long, value_name = "N")]
    branch: Option<usize>,
    /// The file with the secret age key of an encrypted backup
    #[arg(long, value_name = "FILE")]
    identity: Option<PathBuf>,
    /// Restore this node; may be given several times. Defaults to all nodes of the configuration, whose directories must then all be
    /// on this machine
    #[arg(long, value_name = "N", env = "MESTO_NODE")]
    node: Vec<u64>,
    /// Make a copy for a drill: it emails no member, calls no webhook and ships no backup, whatever its settings say
    ///
    /// Without this flag, the new cluster takes the old one's place, or holds if that one is running.
    #[arg(long)]
    copy: bool,
    #[command(flatten)]
    target: TargetArgs,
}

#[derive(Debug, Args)]
pub(super) struct RecoverArgs {
    /// The data directory of the surviving node, which must be stopped
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    /// The node of the configuration that the new cluster begins with; its directory must be empty
    #[arg(long, value_name = "N", env = "MESTO_NODE")]
    node: u64,
    /// Recover. Without this flag, the command only reports what it would do
    #[arg(long)]
    yes_i_accept_data_loss: bool,
    #[command(flatten)]
    target: TargetArgs,
}

/// The options that describe the new cluster.
#[derive(Debug, Args)]
struct TargetArgs {
    /// The configuration of the new cluster
    #[arg(long, value_name = "FILE", env = "MESTO_CONFIG", default_value = "cluster.toml")]
    config: PathBuf,
    /// Set the new cluster's time back to this machine's clock, after a wrong clock has moved it into the future
    ///
    /// Bookings that only the wrong time made past are active again. The effects of timers in the meantime are not undone:
    /// waitlist entries that ended, reminders that were due, desks that were released.
    #[arg(long)]
    reset_time: bool,
    /// Continue although the data key is lost. No booking is lost; without this flag, the command lists what would be
    #[arg(long)]
    without_data_key: bool,
}

pub(super) async fn restore(args: &RestoreArgs) -> anyhow::Result<ExitCode> {
    let config = Config::load(&args.target.config)?;
    let file = source_file(args, &config)?;

    // The old cluster may ship its last writes while it is told to hold. It then writes no more.
    for _ in 0..2 {
        if restore_once(args, &config, &file).await? {
            return Ok(ExitCode::SUCCESS);
        }
        say("old cluster  has shipped more meanwhile, so the restore begins again");
    }
    bail!("the old cluster goes on writing to its archive: stop it, and restore again");
}

/// The source that was named, or else the newest of the daily backups.
fn source_file(args: &RestoreArgs, config: &Config) -> anyhow::Result<PathBuf> {
    let folders = match &args.file {
        Some(named) => vec![named.clone()],
        None => {
            let data_dirs = config.nodes.iter().map(|node| config.data_dir(node));
            data_dirs.map(|path| daily_backup::folder_beside(&path)).collect()
        }
    };

    if let Some((_, file)) = daily_backup::list(&folders, SystemClock.now_ms()).pop() {
        say(&format!("daily backup {}", file.display()));
        return Ok(file);
    }
    args.file.clone().context("this machine has no daily backup: name a backup file or an archive")
}

/// Returns `false`, and leaves the directories empty, if the archive has grown meanwhile.
async fn restore_once(args: &RestoreArgs, config: &Config, file: &Path) -> anyhow::Result<bool> {
    let archive = SourceArchive::open(file);
    let source = backup::Source::fetch(file, args.until, args.branch, args.identity.as_deref())?;
    let archive = archive.context("cannot list the archive")?;
    let digest = source.digest();
    let folder = source.folder.clone();

    let ids = if args.node.is_empty() {
        config.nodes.iter().map(|node| node.id).collect()
    } else {
        args.node.clone()
    };
    refuse_if_nodes_serve(config, &ids).await?;

    let mut app = RestoringApp::new(config)?;
    app.later = later_access(args, folder.as_ref()).await.map(Arc::new);
    app.brings_back = args.bring_back;
    let app = Arc::new(app);

    let mut targets = Targets::begin(config, &ids)?;
    let origin = source.into_restore_source()?;
    let options = targets.options(config, &args.target, archive.clone());
    let options = RestoreOptions { is_copy: args.copy, ..options };
    let restored = targets.restore(origin, &app, options, &args.target).await?;
    if let Some(digest) = digest
        && digest != restored.digest
    {
        bail!("the restored state has the digest {}, but the backup {digest}", restored.digest);
    }

    // Only a restore that is known to work may stop the old cluster.
    if let Some(archive) = &archive
        && matches!(restored.place, Place::Successor { .. })
    {
        archive.take_over(&restored).await;
        let has_grown = archive.has_grown(&restored.old_cluster);
        if !matches!(has_grown, Ok(false)) {
            targets.discard()?;
            has_grown
                .context("nothing was restored, because writes may be missing: restore again")?;
            return Ok(false);
        }
    }
    targets.finish()?;

    let settings = app.settings.lock().describe(config);
    print_summary(&restored, &targets, &settings);
    let is_last_history =
        archive.zip(folder).is_some_and(|(archive, folder)| !archive.goes_on_after(folder.name()));
    print_undone(&app, args.until.is_some(), is_last_history);
    print_time(&restored, &args.target, config);
    Ok(true)
}

/// For a restore to an earlier moment: the access that its history ends with.
async fn later_access(args: &RestoreArgs, folder: Option<&Location>) -> Option<Access> {
    let folder = PathBuf::from(args.until.and(folder)?.to_string());
    say("later        reading the end of the archive, for what was withdrawn since");
    let reading = async {
        let source = backup::Source::fetch(&folder, None, args.branch, args.identity.as_deref())?;
        try_restore(source, Access::read).await
    };
    match Box::pin(reading).await {
        Ok((_, access)) => Some(access),
        Err(error) => {
            say(&format!("warning: the end of the archive cannot be read: {}", chain(&error)));
            None
        }
    }
}

/// Says what the restore has undone, as far as that is known.
fn print_undone(app: &RestoringApp, is_earlier_moment: bool, is_last_history: bool) {
    if is_earlier_moment || !is_last_history {
        say(
            "bookings     later ones are lost, so their desks can be booked again: tell your members",
        );
    }
    if !is_last_history || (is_earlier_moment && app.later.is_none()) {
        say(
            "access       repeat every later suspension, revocation and erasure that is not named here",
        );
    }
    app.withdrawals.lock().iter().for_each(|line| say(line));
}

pub(super) async fn recover(args: &RecoverArgs) -> anyhow::Result<ExitCode> {
    let config = Config::load(&args.target.config)?;
    let survivor = &args.directory;
    ensure!(DataDir::exists(survivor), "{} is not a node's data directory", survivor.display());
    owner::check_store(survivor)?;
    let target = config.data_dir(node_settings(&config, args.node)?);
    DataDir::check_empty(&target).context(
        "the new cluster's first node needs an empty directory; move the old one away, and \
         recover from where it is then",
    )?;

    let data =
        DataDir::open(survivor, &store_options(&config)).context("cannot open the node's data")?;
    let disk = SurvivingDisk::open(data.engine(), &BookingApp.formats())
        .context("cannot read the node's state")?;
    let info = disk.info().context("cannot read the node's log")?;
    print_recovery_report(&info);
    refuse_if_cluster_serves(&config, &info).await?;

    if !args.yes_i_accept_data_loss {
        say("");
        say(
            "nothing was done. Compare all nodes that are left, take the one with the greatest term of its last",
        );
        say("entry, and of equal terms the greatest index, and give --yes-i-accept-data-loss");
        return Ok(ExitCode::FAILURE);
    }

    let app = Arc::new(RestoringApp::new(&config)?);
    let mut targets = Targets::begin(&config, &[args.node])?;
    let origin = RestoreSource::SurvivingDisk(Box::new(disk));
    let options = targets.options(&config, &args.target, None);
    let restored = targets.restore(origin, &app, options, &args.target).await?;
    targets.finish()?;

    say("");
    let settings = app.settings.lock().describe(&config);
    print_summary(&restored, &targets, &settings);
    print_time(&restored, &args.target, &config);
    say(&format!(
        "{} is unchanged; keep it until you have checked the new cluster",
        survivor.display()
    ));
    Ok(ExitCode::SUCCESS)
}

/// The directories that are being filled.
struct Targets {
    nodes: Vec<Target>,
}

/// A node of the new cluster, with its data directory.
struct Target {
    settings: NodeSettings,
    path: PathBuf,
    data: DataDir,
}

impl Targets {
    /// Makes a new store for each of the nodes, or for none where one of the directories is not
    /// empty.
    fn begin(config: &Config, ids: &[u64]) -> anyhow::Result<Self> {
        let overridden = std::env::var_os(DATA_DIR_VARIABLE).is_some_and(|value| !value.is_empty());
        if overridden && ids.len() > 1 {
            bail!(
                "{DATA_DIR_VARIABLE} names one directory, but {} nodes need one each; choose with --node",
                ids.len()
            );
        }

        let mut checked = Vec::new();
        for id in ids {
            let settings = node_settings(config, *id)?;
            let path = config.data_dir(settings);
            ensure!(
                !checked.iter().any(|(_, other)| *other == path),
                "node {id} is named twice, or has the directory of another node"
            );
            owner::check_node(config, &path)?;
            DataDir::check_empty(&path)
                .context("nothing was restored: stop the node, and move its old data away")?;
            checked.push((settings.clone(), path));
        }

        let mut nodes = Vec::new();
        for (settings, path) in checked {
            let data = DataDir::begin(&path, &store_options(config))?;
            nodes.push(Target { settings, path, data });
        }
        Ok(Self { nodes })
    }

    /// The options of a restore into these directories that is not asked to make a copy.
    fn options(
        &self,
        config: &Config,
        args: &TargetArgs,
        archive: Option<SourceArchive>,
    ) -> RestoreOptions {
        let lists = self.nodes.iter().map(|node| node.settings.read_member_list(config));
        RestoreOptions {
            now_ms: SystemClock.now_ms(),
            reset_time: args.reset_time,
            is_copy: false,
            member_lists: lists.flatten().collect(),
            decide: Box::new(|old| Box::pin(takeover::decide(old, archive))),
        }
    }

    /// Fills the stores from `origin`. If the state needs a data key that is missing, it empties
    /// them again and fails, unless `--without-data-key` is given.
    async fn restore(
        &mut self,
        origin: RestoreSource,
        app: &Arc<RestoringApp>,
        options: RestoreOptions,
        args: &TargetArgs,
    ) -> anyhow::Result<Restored> {
        let restore_target = |Target { settings, data, .. }: &Target| RestoreTarget {
            id: settings.id,
            address: Address { peer: settings.peer.to_string(), http: settings.http.to_string() },
            storage_id: StorageId(data.storage_id()),
            engine: data.engine(),
            snapshots: data.snapshots(),
        };
        let targets = self.nodes.iter().map(restore_target).collect();

        let restored = mesto_raft::restore(
            origin,
            targets,
            Arc::clone(app) as _,
            Blocking::Threads,
            Some(options),
        )
        .await
        .context("no cluster was created; empty the directories before you try again")?;

        match app.loss() {
            None => {}
            Some(loss) if args.without_data_key => {
                app.add_fresh_key()?;
                say(&loss);
                say(
                    "if this machine has a data key file, it now ends with a new key: copy it to a safe place",
                );
            }
            Some(loss) => {
                // Only the whole state tells which keys it needs.
                self.discard()?;
                bail!(
                    "{loss}\nNothing was restored. Put the key file back, or give --without-data-key"
                );
            }
        }
        Ok(restored)
    }

    /// Empties the directories, as they were before.
    fn discard(&mut self) -> anyhow::Result<()> {
        for Target { path, data, .. } in self.nodes.drain(..) {
            drop(data);
            empty_dir(&path).with_context(|| format!("cannot empty {}", path.display()))?;
        }
        Ok(())
    }

    fn finish(&self) -> anyhow::Result<()> {
        for Target { path, data, .. } in &self.nodes {
            data.finish().with_context(|| format!("cannot complete {}", path.display()))?;
        }
        Ok(())
    }
}

fn node_settings(config: &Config, id: u64) -> anyhow::Result<&NodeSettings> {
    config.node(id).with_context(|| format!("the configuration names no node {id}"))
}

fn store_options(config: &Config) -> DataDirOptions {
    DataDirOptions { cache_bytes: config.storage.page_cache_bytes(), ..DataDirOptions::default() }
}

fn print_summary(restored: &Restored, targets: &Targets, settings: &[String]) {
    say(&format!("new cluster  {}", restored.cluster));
    say(&format!(
        "state        everything up to index {} of the old cluster, digest {}",
        restored.old_index, restored.digest
    ));
    say(&format!("as of        {}", backup::show_time(restored.old_time_ms)));
    say(&format!(
        "index        continues after {}, so that no index is used twice",
        restored.index
    ));

    for node in &targets.nodes {
        say(&format!("node {:<8}{}", node.settings.id, node.path.display()));
    }
    say(
        "keys         as they were then: repeat any `mesto cluster rotate` of a key that came later",
    );
    say(takeover::describe(restored.place));
    if restored.place == Place::Beside {
        return;
    }
    if restored.place != Place::Copy {
        for line in settings {
            say(line);
        }
    }

    say("start these nodes; nothing has to be initialized");
    if targets.nodes.len() == 1 {
        // Only a restore in the place of a larger cluster has machines that can rejoin.
        say(if restored.inherited_addresses.is_empty() {
            "a single node tolerates no failure; if you want more, add them with mesto cluster token and mesto join"
        } else {
            "a single node tolerates no failure: run mesto rejoin on the other machines, or add nodes with mesto cluster token and mesto join, or with mesto cluster add-node"
        });
    }
}

/// Prints whether the data's time is in the future, and how that was handled.
fn print_time(restored: &Restored, args: &TargetArgs, config: &Config) {
    let ahead_ms = restored.old_time_ms.saturating_sub(SystemClock.now_ms());
    let ahead = mesto_raft::describe_ms(ahead_ms);
    match (args.reset_time, ahead_ms > config.raft.max_clock_skew_ms) {
        (true, true) => say(&format!(
            "the time was set back by {ahead}, which may have changed the digest. Waitlist entries \
             that ended, reminders that were due and desks that were released meanwhile stay so"
        )),
        (true, false) => say("the data was not ahead of this machine's clock"),
        (false, true) => say(&format!(
            "warning: the data's time is {ahead} ahead of this machine's clock, so earlier slots \
             count as past. If the clock is right, empty the directories and run this again with \
             --reset-time"
        )),
        (false, false) => {}
    }
}

fn print_recovery_report(info: &SurvivingDiskInfo) {
    let (term, last) = info.last;
    let unknown = || "(unknown)".to_owned();
    say(&format!("node         {}", info.node.map_or_else(unknown, |id| id.to_string())));
    say(&format!("cluster      {}", info.cluster.clone().unwrap_or_else(unknown)));
    say(&format!("last entry   {last}, of term {term}"));
    say(&format!("newest term  {}", info.term));
    say(&format!("certain      up to index {}: committed, and whole", info.applied));

    if last > info.applied {
        say(&format!(
            "kept         {} to {last}: acknowledged or not, which this node alone does not know",
            info.applied + 1
        ));
    }
    say(&format!("lost         whatever the others acknowledged beyond {last}"));
    for (id, address, votes) in &info.members {
        let role = if *votes { "voter" } else { "learner" };
        say(&format!("member {id:<6}{role}, {}", address.http));
    }
}

/// While the nodes of the configuration serve, a new cluster under its numbers would book the same
/// desks once more.
async fn refuse_if_nodes_serve(config: &Config, ids: &[u64]) -> anyhow::Result<()> {
    // A directory that is in use is reported first.
    let is_used = |node: &NodeSettings| {
        let entries = std::fs::read_dir(config.data_dir(node));
        ids.contains(&node.id) && entries.is_ok_and(|mut entries| entries.next().is_some())
    };
    if config.nodes.iter().any(is_used) {
        return Ok(());
    }

    for node in &config.nodes {
        if probe::client_if_ready(config, &node.http).await?.is_some() {
            bail!(
                "node {} at {} serves: nothing was done. Stop all nodes of its cluster first, or both would book the same desks",
                node.id,
                node.http
            );
        }
    }
    Ok(())
}

/// Refuses to duplicate a cluster that still has its majority. Another cluster at one of the old
/// cluster's addresses says nothing about the old cluster.
async fn refuse_if_cluster_serves(config: &Config, info: &SurvivingDiskInfo) -> anyhow::Result<()> {
    for (id, address, _) in &info.members {
        let Ok(node) = address.http.parse::<crate::config::Address>() else {
            continue;
        };
        let Some(client) = probe::client_if_ready(config, &node).await? else {
            continue;
        };

        let view = probe::get(&client, &node, "/api/v1/cluster")
            .await
            .ok()
            .filter(NodeResponse::is_success);
        let serving = view.as_ref().and_then(|view| view.body["cluster"].as_str());
        match (serving, info.cluster.as_deref()) {
            (Some(serving), Some(old)) if serving != old => say(&format!(
                "{node} is where node {id} was; what serves there now is another cluster, {serving}"
            )),
            (Some(_), Some(_)) => bail!(
                "node {id} at {node} serves, so the cluster has a majority: nothing was done. \
                 Replace the nodes that are lost with `mesto rejoin`, or with \
                 `mesto cluster add-node` and `remove-node`"
            ),
            _ => bail!(
                "a node serves at {node}, where node {id} was, and does not report its cluster: \
                 nothing was done. Give the operator token of that node, or stop it if it belongs \
                 to another cluster"
            ),
        }
    }
    Ok(())
}
