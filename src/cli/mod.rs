//! The `mesto` command line (CLI).
//!
//! `serve` is a node, and `dev` runs several. `verify` reads the directory of a stopped node, and
//! `compact` rewrites it; `restore` and `recover` fill empty ones; `init` and `join` set up a
//! machine.
//! Every other command is a client that speaks the public HTTP API to a running cluster,
//! authenticated by the operator token, so it can do nothing that the API does not offer, and works
//! from any machine that has the token.
//!
//! Results go to standard output, everything else to standard error. Exit codes: 0 done, 1 failed,
//! 2 wrong usage, 3 an import refused some rows.

mod admin;
mod backup;
mod bootstrap;
mod check_config;
mod client;
mod cluster;
mod command_lock;
mod compact;
mod config;
mod confirm;
pub mod demo;
mod dev;
mod doctor;
#[cfg(test)]
pub(crate) mod fake;
mod import;
pub mod load;
mod manual;
mod output;
mod owner;
mod rejoin;
mod remedies;
mod remove_node;
mod restore;
mod rotate;
mod serve;
mod setup;
mod start_failure;
mod status;
#[cfg(test)]
mod tests;
mod tls_flags;
mod upgrade;
mod verify;

use std::process::ExitCode;
use std::sync::LazyLock;

use anyhow::Context as _;
use clap::{Args, Parser, Subcommand};

pub(crate) use admin::role_path;
pub use client::{
    Client, ClientError, ClusterArgs, Method, NodeResponse, Server, TlsArgs, Transport,
};
pub use output::say;

use mesto_service::shared::{FORMATS, VERSION};

use crate::build_info::COMMIT;
use crate::console;

/// The default timeout of a client command.
const DEFAULT_TIMEOUT_S: u64 = 15;

/// The text that `--version` prints after the name.
static BUILD: LazyLock<String> = LazyLock::new(|| {
    let [lowest, highest] = FORMATS;
    format!("{VERSION} (commit {COMMIT}, formats {lowest} to {highest})")
});

/// The command line, parsed.
#[derive(Debug, Parser)]
#[command(
    name = "mesto",
    version = BUILD.as_str(),
    about = "Books desks in coworking spaces on a replicated cluster",
    long_about = "Books desks in coworking spaces on a replicated cluster: three or more equal \
        nodes that agree on every booking, so that a desk is never booked twice, and that keep \
        serving while one of them is down.",
    after_help = "A cluster on this machine:  mesto dev\n\
                  The first machine:          mesto init; mesto serve; mesto cluster token\n\
                  Each further machine:       mesto join; mesto serve\n\
                  \n\
                  From the environment:\n  \
                  MESTO_CONFIG          the configuration, where --config is left out\n  \
                  MESTO_NODE            the number of the node, where --node of `serve` is left out\n  \
                  MESTO_DATA_DIR        the data directory of that node, instead of the configuration's\n  \
                  MESTO_CLUSTER_SECRET  the secret of the nodes, instead of its file\n  \
                  MESTO_OPERATOR_TOKEN  the token of operators' commands, instead of its file\n  \
                  MESTO_METRICS_TOKEN   the token that /metrics asks for, instead of its file\n  \
                  MESTO_CA_FILE         a private certificate authority, where --ca-file is left out\n  \
                  MESTO_SMTP_PASSWORD   the password for the mail server, instead of the one that the cluster stores\n  \
                  MESTO_SMTP_OAUTH_CLIENT_SECRET\n                        \
                  the same for the client secret of XOAUTH2\n  \
                  AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN, AWS_REGION, AWS_ENDPOINT_URL,\n  \
                  AWS_SHARED_CREDENTIALS_FILE, AWS_PROFILE\n                        \
                  for a continuous backup in S3"
)]
pub struct CommandLine {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Try Mesto: run a whole cluster on this machine, with an example space
    ///
    /// The nodes listen on 127.0.0.1 only, and the example accounts have published passwords. Ctrl-C or
    /// SIGTERM stops all nodes. The next run in the same directory continues with the same data.
    Dev(dev::DevArgs),
    /// Set up the first machine of a new cluster
    ///
    /// Writes DIR/cluster.toml and the secrets. `mesto serve` on that configuration is a cluster of one.
    Init(setup::InitArgs),
    /// Set up another machine of a cluster, with a token from `mesto cluster token`
    ///
    /// Spends the token, and writes DIR/cluster.toml with the cluster's settings, and the secrets. `mesto serve` on that
    /// configuration catches up and then votes, unless the token was for a read-only member. If the command is
    /// interrupted, run it again.
    Join(setup::JoinArgs),
    /// Replace the stopped node on this machine, when it is damaged, wiped or removed
    ///
    /// Sets the old data aside, and makes this machine a new member at the same addresses; `mesto serve` then catches up. The
    /// other nodes must have a majority, or nothing is changed. If the command is interrupted, run it again.
    Rejoin(rejoin::RejoinArgs),
    /// Run one node until Ctrl-C or SIGTERM
    ///
    /// On either signal the node hands leadership over, finishes the requests in flight, and stops.
    /// On SIGHUP it reloads log.level, the operator token, the metrics token and the certificate.
    Serve(serve::ServeArgs),
    /// See and change the cluster
    #[command(subcommand)]
    Cluster(cluster::ClusterCommand),
    /// Say what is wrong with the cluster, and what to do
    ///
    /// Also says how many voters can fail, how old the backup is, and why a node on this machine does not start.
    /// Exit code 1 if there is a problem; advice does not count.
    Doctor(doctor::DoctorArgs),
    /// See and change the settings of mail, backup and webhooks, which the cluster stores
    #[command(subcommand)]
    Config(config::ConfigCommand),
    /// Test the mail server
    #[command(subcommand)]
    Mail(config::MailCommand),
    /// Manage accounts
    #[command(subcommand)]
    Admin(admin::AdminCommand),
    /// Import members, desks or bookings from a file; doing it twice changes nothing
    ///
    /// Rows that are refused are listed and left out. Exit code 3 if there are any, and 1 if the file cannot be imported at all.
    /// If a node fails, the file goes to another one, which counts the rows that are stored already as unchanged.
    Import(import::ImportArgs),
    /// Fill an example space and example accounts; doing it twice changes nothing
    ///
    /// Creates the space `nevsky` with desks, rooms and parking, and the accounts admin@example.com
    /// and member@example.com with well-known passwords. Never do this in a cluster that others can
    /// reach. A cluster that has any other account or space is refused.
    Demo(DemoArgs),
    /// Fetch a backup of a running cluster into a file or a stream
    ///
    /// The whole state at one log index, with everything that was acknowledged before; the cluster
    /// serves on meanwhile. The file is checked before it gets its name, and is readable by its
    /// owner only: it holds all data and, without a data key, the keys that sign access tokens.
    /// A stream is checked as it is written; discard it if the exit code is not 0.
    Backup(backup::BackupArgs),
    /// Show the size of the archive of a continuous backup, and the moments that it can restore
    ///
    /// It only lists the files, so it needs no key, and finds no damage in them: `mesto verify` does. For S3, set the AWS_*
    /// variables.
    Archive(backup::listing::ArchiveArgs),
    /// Restore a backup, or any moment of a continuous backup, into a new cluster
    ///
    /// Fills the empty data directories of stopped nodes, and refuses any that is not empty. The new cluster gets a new id, so
    /// surviving nodes of the old one cannot join it.
    Restore(restore::RestoreArgs),
    /// Recover a new cluster from one node's data, when the majority is lost for good
    ///
    /// Reads the data directory of a stopped node, leaves it unchanged, and fills the empty directory of the new cluster's first
    /// node. Writes that the lost nodes acknowledged and this node never received are gone. Without --yes-i-accept-data-loss, the
    /// command only reports what it would do.
    Recover(restore::RecoverArgs),
    /// Check the data directory of a stopped node, a backup, or an archive
    ///
    /// An archive is restored on trial, chain by chain, into a temporary directory (TMPDIR).
    ///
    /// For a data directory, it reads every record of the log and of the state, and compares checksums and the state's digest.
    /// It leaves the data unchanged and works on a copy beside it (DIR/verify.aside, removed afterwards), so it needs as much
    /// free space as the data takes. Exit code 1 if something is wrong.
    Verify(verify::VerifyArgs),
    /// Rewrite the store of a stopped node as small as it can be, without what was deleted
    ///
    /// Compact one node at a time, and the cluster keeps serving. It needs free space for a second copy of the data. If the command
    /// is interrupted or the disk is full, nothing is lost: start the node, or run it again.
    ///
    /// To remove an erased person's data, wait two days, until the responses that are stored for retries have expired. Then run it
    /// with --purge on every node.
    Compact(compact::CompactArgs),
    /// Check the configuration without starting a node
    ///
    /// Exit code 1 if a node would refuse the file, or would start and log a mistake in it.
    CheckConfig(check_config::CheckConfigArgs),
    /// Drive a running cluster with load and report latencies
    ///
    /// Open loop by default: requests start on a schedule, regardless of the responses, and latency is measured from the moment
    /// a request should have started. It creates its own space and accounts. They are kept with their bookings, and the next
    /// run reuses them.
    Load(Box<load::LoadArgs>),
    /// Print the completion script for a shell
    Completions(manual::CompletionsArgs),
    /// Write the manual pages of all commands into a directory
    Manual(manual::ManualArgs),
}

#[derive(Debug, Args)]
struct DemoArgs {
    /// Fill the example even into a cluster that has other accounts or spaces
    #[arg(long)]
    force: bool,
    /// Succeed without doing anything if the cluster has other accounts or spaces
    #[arg(long, conflicts_with = "force")]
    if_unused: bool,
    /// Also add a second space of a real size: 300 members, 200 desks, rooms, prices, months of bookings and a busy today
    #[arg(long)]
    large: bool,
    /// With --large: multiply its members and desks
    #[arg(
        long,
        value_name = "N",
        requires = "large",
        default_value_t = 1,
        value_parser = clap::value_parser!(u8).range(1..=10)
    )]
    scale: u8,
    #[command(flatten)]
    cluster: ClusterArgs,
}

/// Parses the process's arguments, runs the command and returns the exit code.
pub fn run() -> ExitCode {
    set_panic_hook();
    let _flush = console::flush_on_drop();

    let line = CommandLine::parse();
    let opens_store = matches!(
        line.command,
        Command::Serve(_)
            | Command::Init(_)
            | Command::Join(_)
            | Command::Rejoin(_)
            | Command::Restore(_)
            | Command::Recover(_)
            | Command::Compact(_)
    );

    match execute(line.command) {
        Ok(code) => code,
        Err(error) => {
            // systemd sets this for a command whose output goes to the journal, which must not
            // quote the file.
            let is_logged = std::env::var_os("JOURNAL_STREAM").is_some();
            let text = match error.downcast_ref() {
                Some(crate::config::ConfigError::Syntax { .. }) if is_logged => {
                    crate::node::describe_config_error(&error)
                }
                _ => output::chain(&error),
            };
            output::print_error(&format!("error: {text}"));
            if opens_store && let Some(advice) = remedies::advice(&text) {
                output::print_error(&advice);
            }
            ExitCode::FAILURE
        }
    }
}

fn set_panic_hook() {
    let usual = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        // A panic over damaged files becomes an error with a message.
        if mesto_storage::panic_is_caught() {
            return;
        }

        if console::is_unblocked() {
            console::write_panic(panic);
        } else {
            usual(panic);
        }
    }));
}

fn execute(command: Command) -> anyhow::Result<ExitCode> {
    match command {
        Command::Dev(args) => client_runtime()?.block_on(Box::pin(dev::run(&args))),
        Command::Init(args) => setup::init(&args),
        Command::Join(args) => client_runtime()?.block_on(Box::pin(setup::join(&args))),
        Command::Rejoin(args) => client_runtime()?.block_on(Box::pin(rejoin::run(&args))),
        Command::Serve(args) => {
            serve::run(&args).inspect_err(|error| start_failure::note(&args, error))
        }
        Command::Verify(args) => verify::run(&args),
        Command::Compact(args) => compact::run(&args),
        Command::CheckConfig(args) => check_config::run(&args),
        Command::Backup(args) => client_runtime()?.block_on(Box::pin(backup::run(&args))),
        Command::Archive(args) => client_runtime()?.block_on(Box::pin(backup::listing::run(&args))),
        Command::Restore(args) => client_runtime()?.block_on(Box::pin(restore::restore(&args))),
        Command::Recover(args) => client_runtime()?.block_on(Box::pin(restore::recover(&args))),
        Command::Cluster(command) => client_runtime()?.block_on(Box::pin(cluster::run(command))),
        Command::Doctor(args) => client_runtime()?.block_on(Box::pin(doctor::run(&args))),
        Command::Config(command) => {
            client_runtime()?.block_on(Box::pin(config::run(command))).map(|()| ExitCode::SUCCESS)
        }
        Command::Mail(command) => {
            client_runtime()?.block_on(Box::pin(config::mail(command))).map(|()| ExitCode::SUCCESS)
        }
        Command::Admin(command) => client_runtime()?.block_on(Box::pin(admin::run(command))),
        Command::Import(args) => client_runtime()?.block_on(Box::pin(import::run(&args))),
        Command::Demo(args) => client_runtime()?.block_on(Box::pin(demo(&args))),
        Command::Load(args) => load::run(&args),
        Command::Completions(args) => {
            manual::print_completions(&args);
            Ok(ExitCode::SUCCESS)
        }
        Command::Manual(args) => manual::write_pages(&args).map(|()| ExitCode::SUCCESS),
    }
}

async fn demo(args: &DemoArgs) -> anyhow::Result<ExitCode> {
    let client = args.cluster.client()?;
    let other_data = demo::other_data(&client).await?;
    if !args.force
        && let Some(found) = &other_data
    {
        let refusal =
            format!("the cluster is in use (it has {found}), so the example was not added");
        anyhow::ensure!(
            args.if_unused,
            "{refusal}. Its administrator has a published password; --force adds it anyway"
        );
        output::print_error(&refusal);
        return Ok(ExitCode::SUCCESS);
    }

    let is_new = other_data.is_none() && !demo::exists(&client, demo::ADMIN.0).await?;
    let mut lines = demo::fill(&client).await?;
    let config = args.cluster.load_config().ok();
    let mailbox = config.and_then(|config| demo::Mailbox::of(config.mail_folders()));
    // The emails of a cluster in use are those of real people. With `--server`, the configuration
    // may be that of another cluster.
    if is_new
        && args.cluster.server.is_empty()
        && let Some(mailbox) = &mailbox
    {
        match mailbox.show_in_browser() {
            Ok(()) => lines.push("its emails are under Manage → Example emails".to_owned()),
            Err(error) => lines.push(format!("its emails cannot be shown in the browser: {error}")),
        }
    }
    if args.large {
        lines.extend(demo::large::fill(&client, mailbox, args.scale.into()).await?);
    }

    for line in lines {
        say(&line);
    }
    Ok(ExitCode::SUCCESS)
}

/// One thread is enough for a command that waits for a few responses.
fn client_runtime() -> anyhow::Result<tokio::runtime::Runtime> {
    tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .context("cannot start the runtime")
}
