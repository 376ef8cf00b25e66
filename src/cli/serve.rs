//! `mesto serve`: from the command line to a running node.
//!
//! Only the concerns of the process are here: arguments, configuration, logging and the runtimes.
//! [`crate::node`] assembles the node.

use std::io::IsTerminal as _;
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;
use rustix::process::{Pid, Resource, Rlimit, getppid, getrlimit, setrlimit};
use tokio::runtime::{Handle, Runtime};
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::oneshot;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;
use tracing_subscriber::{EnvFilter, fmt, reload};

use super::output::print_error;
use super::rejoin::{auto_join, finish_interrupted, self_repair};
use crate::build_info::unoptimised_warning;
use crate::config::{Config, LogFormat, LogSettings, NodeSettings};
use crate::console;
use crate::node::{RELOAD_LOG_TARGET, Reloader, SetLogLevel};

/// The exit code of a command line that lacks something.
const WRONG_USAGE: u8 = 2;
/// How long blocking work may take to finish when the process stops.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Debug, Args)]
pub(super) struct ServeArgs {
    /// The configuration
    #[arg(long, value_name = "FILE", env = "MESTO_CONFIG", default_value = "cluster.toml")]
    pub(super) config: PathBuf,
    /// The id of this node in the configuration; needed only if it names several
    #[arg(long, value_name = "N", env = "MESTO_NODE")]
    pub(super) node: Option<u64>,
    /// For `mesto dev`: the parent process, with which this node must end
    #[arg(long, value_name = "PID", hide = true)]
    parent: Option<i32>,
}

pub(super) fn run(args: &ServeArgs) -> anyhow::Result<ExitCode> {
    // First of all: until it is handled, SIGHUP ends the process.
    let clients = client_runtime()?;
    let hangups = clients
        .block_on(async { signal(SignalKind::hangup()) })
        .context("cannot listen for SIGHUP")?;
    console::unblock().context("cannot set up standard output")?;
    if let Some(parent) = args.parent {
        end_with_parent(parent)?;
    }

    let (mut config, mut text) = Config::load_with_text(&args.config)?;
    finish_interrupted(&config, args.node)?;
    let node = match choose_node(&config, &args.config, args.node)? {
        Ok(node) => node,
        Err(code) => return Ok(code),
    };
    let folder = config.data_dir(node);
    super::owner::check_store(&folder)?;
    auto_join::check_list(&config, node)?;
    console::rely_on_disk_of(&folder);
    let set_log_level = start_log(&config.log)?;

    // A node with a damaged or an empty store first gets a new one from its cluster.
    let is_replaced = if let Some(failure) = self_repair::earlier_failure() {
        let repair = self_repair::repair(&args.config, &config, node, failure);
        clients.block_on(Box::pin(repair))?;
        true
    } else if auto_join::is_due(&config, node) {
        if !clients.block_on(Box::pin(auto_join::join(&args.config, &config, node)))? {
            return Ok(ExitCode::SUCCESS);
        }
        true
    } else {
        false
    };

    // That gives it a new id, and may have rewritten the configuration.
    let mut id = node.id;
    if is_replaced {
        (config, text) = Config::load_with_text(&args.config)?;
        id = config.node_or_replacement(id).map_or(id, |node| node.id);
    }
    let id = config.use_replacement(id);

    let repairs_itself = config.cluster.self_repair;
    let reloader = Reloader {
        hangups,
        path: args.config.clone(),
        started_with: text,
        log_level: config.log.level.clone(),
        set_log_level,
    };

    if let Some(warning) = unoptimised_warning() {
        tracing::warn!("{warning}");
    }
    for warning in config.warnings() {
        tracing::warn!("{warning}");
    }
    budget_open_files(&mut config);
    config.trusts_clock = args.parent.is_some();

    let consensus = ConsensusThread::start()?;
    let serving = crate::node::serve(config, id, &consensus.handle, reloader);
    let ended = clients.block_on(Box::pin(serving));

    // Work that still blocks after the timeout, such as building a snapshot, is abandoned.
    clients.shutdown_timeout(SHUTDOWN_TIMEOUT);
    consensus.stop();

    // Each `restart_after` replaces this process if the error calls for a join or a repair.
    match ended.map_err(auto_join::restart_after) {
        Ok(()) => Ok(ExitCode::SUCCESS),
        Err(error) if repairs_itself => Err(self_repair::restart_after(error)),
        Err(error) => Err(self_repair::with_advice(error, &folder)),
    }
}

/// The node that `--node` names, or the only one. If the flag is missing, this says so and returns
/// the exit code.
pub(super) fn choose_node<'a>(
    config: &'a Config,
    path: &Path,
    wanted: Option<u64>,
) -> anyhow::Result<Result<&'a NodeSettings, ExitCode>> {
    let path = path.display();
    let ids = list_node_ids(config);
    match (wanted, &config.nodes[..]) {
        (Some(id), _) => config
            .node_or_replacement(id)
            .map(Ok)
            .with_context(|| format!("{path} names no node {id}; it has {ids}")),
        (None, [only]) => Ok(Ok(only)),
        (None, _) => {
            print_error(&format!(
                "error: {path} names the nodes {ids}: say which this is with --node <N>"
            ));
            Ok(Err(ExitCode::from(WRONG_USAGE)))
        }
    }
}

/// Has the kernel kill this process when its parent ends. SIGKILL loses no acknowledged write, and
/// ends a paused process too.
#[cfg(target_os = "linux")]
fn end_with_parent(parent: i32) -> anyhow::Result<()> {
    rustix::process::set_parent_process_death_signal(Some(rustix::process::Signal::KILL))
        .context("cannot tie this process to its parent")?;
    anyhow::ensure!(Pid::as_raw(getppid()) == parent, "the parent process {parent} has ended");
    Ok(())
}

/// Kills this process when its parent ends. Only Linux has a signal for that, so a thread watches.
/// A paused process ends too: the kernel resumes a process group that has lost its parent.
#[cfg(not(target_os = "linux"))]
fn end_with_parent(parent: i32) -> anyhow::Result<()> {
    use rustix::process::{Signal, getpid, kill_process};

    const POLL_INTERVAL: Duration = Duration::from_millis(250);

    let watcher = std::thread::Builder::new().name("parent".to_owned()).spawn(move || {
        // An orphan gets another parent.
        while Pid::as_raw(getppid()) == parent {
            std::thread::sleep(POLL_INTERVAL);
        }
        let _ = kill_process(getpid(), Signal::KILL);
    });
    watcher.map(drop).context("cannot tie this process to its parent")
}

/// Files and sockets that a node needs beside those of its clients: for the store, snapshots,
/// peers, mail, webhooks.
const RESERVED_FILES: u64 = 256;
/// The limit of open files to ask for where there is no hard limit. macOS has none, but some of its
/// versions refuse a higher soft limit than this.
const FALLBACK_FILES: u64 = 10_240;

/// Raises the limit of open files as far as allowed, and lowers `http.max_connections` so that the
/// node keeps [`RESERVED_FILES`]. Without a free file, neither the log nor a snapshot can go on,
/// which ends the node.
fn budget_open_files(config: &mut Config) {
    let limit = getrlimit(Resource::Nofile);
    let fallback = limit.current.map(|files| files.max(FALLBACK_FILES));
    let raised = Rlimit { current: limit.maximum.or(fallback), ..limit };
    let files = match setrlimit(Resource::Nofile, raised) {
        Ok(()) => raised.current,
        Err(_) => limit.current,
    };

    let wanted = config.http.max_connections;
    let possible = connections_within(files.unwrap_or(u64::MAX), wanted);
    if possible < wanted {
        tracing::warn!(
            files,
            connections = possible,
            "the open file limit allows fewer client connections than http.max_connections; raise the limit"
        );
        config.http.max_connections = possible;
    }
}

/// Returns the maximum number of client connections under a limit of `files` open files.
fn connections_within(files: u64, wanted: usize) -> usize {
    let left = files.saturating_sub(RESERVED_FILES).max(files / 2);
    usize::try_from(left).unwrap_or(usize::MAX).min(wanted)
}

/// Builds the runtime that serves clients, with a thread for each core. Pages need no consensus, so
/// a core that is left to it would be idle while they wait.
fn client_runtime() -> anyhow::Result<Runtime> {
    let cores = std::thread::available_parallelism().map_or(2, NonZero::get);
    tokio::runtime::Builder::new_multi_thread()
        .worker_threads(cores)
        .enable_all()
        .thread_name("clients")
        .build()
        .context("cannot start the runtime for clients")
}

/// The one thread that consensus and the peers' server run on.
///
/// Consensus is a sequence of small steps, each of which wakes the next. On one thread a wake-up is a push to a queue; across
/// threads it costs tens of microseconds. Blocking disk work has its own threads.
struct ConsensusThread {
    handle: Handle,
    stop: Option<oneshot::Sender<()>>,
    thread: std::thread::JoinHandle<()>,
}

impl ConsensusThread {
    fn start() -> anyhow::Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .thread_name("consensus-blocking")
            .build()
            .context("cannot start the runtime for consensus")?;
        let handle = runtime.handle().clone();

        let (stop, stopped) = oneshot::channel();
        let thread = std::thread::Builder::new().name("consensus".to_owned()).spawn(move || {
            // Told to stop, or abandoned: both end it.
            let _ = runtime.block_on(stopped);
            runtime.shutdown_timeout(SHUTDOWN_TIMEOUT);
        });
        Ok(Self {
            handle,
            stop: Some(stop),
            thread: thread.context("cannot start the thread for consensus")?,
        })
    }

    fn stop(mut self) {
        drop(self.stop.take());
        if self.thread.join().is_err() {
            tracing::error!("the consensus thread panicked");
        }
    }
}

fn list_node_ids(config: &Config) -> String {
    let ids: Vec<String> = config.nodes.iter().map(|node| node.id.to_string()).collect();
    ids.join(", ")
}

/// The log targets of earlier releases, and the modules that have their lines now. `log.level` may
/// name either.
const RELEASED_LOG_TARGETS: &[(&str, &str)] = &[
    ("mesto::http", "mesto_api"),
    ("mesto::pages", "mesto_pages"),
    ("mesto::service", "mesto_service"),
    ("mesto::mail", "mesto_service::mail"),
    ("mesto::webhooks", "mesto_service::webhooks"),
    ("mesto_service::timers", "mesto_service::steps"),
    ("mesto_service::bookings", "mesto_service::waitlists"),
    ("mesto_service::bookings::waitlist", "mesto_service::waitlists"),
];

/// A target may leave out the service's layer, so that `mesto_service::mail` selects all mail.
const SERVICE_LAYERS: [&str; 3] = ["shared", "use_cases", "tasks"];

/// The other targets that a target of `log.level` stands for.
fn log_target_aliases(target: &str) -> Vec<String> {
    let renamed = RELEASED_LOG_TARGETS.iter().find(|(old, _)| *old == target).map(|(_, new)| *new);
    let mut aliases: Vec<String> = renamed.into_iter().map(str::to_owned).collect();

    for name in renamed.into_iter().chain([target]) {
        if let Some(module) = name.strip_prefix("mesto_service::") {
            aliases.extend(SERVICE_LAYERS.map(|layer| format!("mesto_service::{layer}::{module}")));
        }
    }
    aliases
}

/// Builds the filter for `log.level`, with directives for renamed targets and for noisy libraries.
fn log_filter(level: &str) -> anyhow::Result<EnvFilter> {
    let mut directives = String::new();
    for directive in level.split(',') {
        let (target, wanted) = directive.split_once('=').unwrap_or((directive, "trace"));
        for alias in log_target_aliases(target) {
            directives += &format!("{alias}={wanted},");
        }
    }

    directives += &format!("{level},{RELOAD_LOG_TARGET}=info,{}=warn", console::LOG_TARGET);
    // Consensus reports each failed heartbeat to a dead peer; the node itself says once that the
    // peer is down.
    if !level.contains("openraft") {
        directives += ",openraft=error";
    }
    // The HTTP client's debug lines name the hosts of webhooks, which can be secret.
    for library in ["hyper_util", "reqwest"] {
        if !level.contains(library) {
            directives += &format!(",{library}=warn");
        }
    }
    EnvFilter::try_new(directives).context("log.level is invalid")
}

/// Starts logging, and returns the function with which a reload changes the level.
fn start_log(settings: &LogSettings) -> anyhow::Result<SetLogLevel> {
    let (filter, handle) = reload::Layer::new(log_filter(&settings.level)?);
    let filtered = tracing_subscriber::registry().with(filter);
    // The logger would print its own errors straight to standard error, which can block.
    let lines = fmt::layer().with_writer(console::LogWriter).log_internal_errors(false);

    let started = match settings.format {
        LogFormat::Json => filtered.with(lines.json().flatten_event(true)).try_init(),
        LogFormat::Text => {
            filtered.with(lines.with_ansi(std::io::stdout().is_terminal())).try_init()
        }
    };
    started.context("cannot start the log")?;
    Ok(Box::new(move |level| Ok(handle.reload(log_filter(level)?)?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_released_log_target_still_selects_its_lines() {
        let enabled = |level| {
            let filter = log_filter(level).expect("directives");
            tracing::subscriber::with_default(
                tracing_subscriber::registry().with(filter),
                || tracing::enabled!(target: "mesto_api::server", tracing::Level::DEBUG),
            )
        };
        assert!(enabled("info,mesto::http=debug"));
        assert!(!enabled("info,mesto::pages=debug"));
    }

    #[test]
    fn a_log_target_of_the_service_needs_no_layer() {
        let enabled = |level| {
            let filter = log_filter(level).expect("directives");
            tracing::subscriber::with_default(tracing_subscriber::registry().with(filter), || {
                use tracing::{Level, enabled};
                [
                    enabled!(target: "mesto_service::tasks::mail::mailer", Level::DEBUG),
                    enabled!(target: "mesto_service::use_cases::mail::smtp", Level::DEBUG),
                ]
            })
        };
        assert_eq!(enabled("info,mesto::mail=debug"), [true, true]);
        assert_eq!(enabled("info,mesto_service::mail=debug"), [true, true]);
        assert_eq!(enabled("info,mesto_service::mail::smtp=debug"), [false, true]);
        assert_eq!(enabled("info,mesto_service::webhooks=debug"), [false, false]);
    }

    #[test]
    fn debug_level_leaves_out_the_hosts_that_the_http_client_calls() {
        let filter = log_filter("debug").expect("a level");
        tracing::subscriber::with_default(tracing_subscriber::registry().with(filter), || {
            assert!(tracing::enabled!(target: "mesto_service", tracing::Level::DEBUG));
            assert!(!tracing::enabled!(target: "hyper_util::client", tracing::Level::DEBUG));
        });
    }

    #[test]
    fn client_connections_leave_file_descriptors_for_the_node() {
        for (files, wanted, possible) in [
            (u64::MAX, 4_096, 4_096),
            (20_000, 4_096, 4_096),
            (4_096, 4_096, 3_840),
            (1_024, 4_096, 768),
            (300, 4_096, 150),
            (1_024, 100, 100),
        ] {
            assert_eq!(connections_within(files, wanted), possible, "{files} files");
        }
    }
}
