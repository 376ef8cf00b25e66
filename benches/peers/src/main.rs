//! Measures Mesto beside what it could have been built on: etcd, PostgreSQL, hiqlite, a bare file.
//!
//! One booking is the same for all: the desk is free in that slot, the user has nothing in it, then
//! it is written. Each peer is started fresh on loopback in the folder of the run, gets the same
//! cells one after the other ([`plan`]), is checked, and is stopped; then comes the next. Started
//! by `scripts/bench --peers`, which installs what is missing.
//!
//! - [`plan`] says what is sent, [`drive`] sends and counts it, [`runner`] leads one peer through
//!   all cells.
//! - [`peers`] has one file for each peer, [`endpoint`] the HTTP endpoint that some stand behind.
//! - [`procs`] starts, measures and stops processes, [`counter`] counts their syncs; [`results`]
//!   defines the saved results; [`report`] presents them.
//!
//! Invariants: bounded in time by `--seconds` times the number of cells; no process outlives the
//! run, unless this one is killed with SIGKILL; only loopback is listened on and connected to.
//!
//! Reads are measured apart, in [`reads`], and so are distant nodes, in [`distance`].
//!
//! Deliberately not here: open loops (`mesto load` has one), failures (`scripts/chaos` makes them).

mod counter;
mod distance;
mod drive;
mod endpoint;
mod http;
mod machine;
mod peers;
mod plan;
mod procs;
mod reads;
mod relay;
mod report;
mod results;
mod runner;
#[path = "../../../src/cli/load/setup.rs"]
mod setup;
mod token;

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::{Parser, Subcommand};

use drive::Spans;
use peers::etcd::Etcd;
use peers::file::BareFile;
use peers::hiqlite::Hiqlite;
use peers::mesto::Mesto;
use peers::postgres::{Postgres, Style};
use peers::{BOTH_PATTERNS, BOTH_WAYS, Peer, Place, SharedFixture};
use plan::{Cell, Fixture, Pattern, cells};
use results::{About, Check, PeerResult, Results};

/// Every peer by its short name, in the order in which they are measured.
const ALL: [&str; 8] = [
    "mesto",
    "etcd",
    "postgresql",
    "postgresql_function",
    "postgresql18_function",
    "postgresql_http",
    "hiqlite",
    "file",
];
/// The most clients: Mesto has a user for each, and hashes their passwords.
const MAX_CLIENTS: u32 = 1_024;
/// Enough for the connections of the most clients or watchers, on either end, and the files of a
/// server.
const OPEN_FILES: u64 = 8_192;
const WARMUP: Duration = Duration::from_millis(1_500);
const QUICK_CLIENTS: [u32; 2] = [1, 16];
const QUICK_WARMUP: Duration = Duration::from_millis(300);

#[derive(Debug, Parser)]
#[command(version, about)]
struct Arguments {
    #[command(subcommand)]
    what: What,
}

#[derive(Debug, Subcommand)]
enum What {
    /// Measure, and write the report
    Run(Box<Run>),
    /// Measure reads, and write their report
    Reads(Box<ReadsRun>),
    /// Measure with delayed links between the nodes, and write the report
    Distance(Box<DistanceRun>),
    /// Write the report again from its numbers
    Report {
        /// The numbers of an earlier run
        json: PathBuf,
        /// Where the report goes
        #[arg(long, value_name = "FOLDER")]
        out: PathBuf,
    },
    /// Serve HTTP with nothing behind it
    #[command(hide = true)]
    ServeNothing {
        #[arg(long)]
        port: u16,
    },
    /// Serve HTTP in front of PostgreSQL
    #[command(hide = true)]
    ServePostgres {
        #[arg(long)]
        port: u16,
        /// The port of the database
        #[arg(long)]
        database: u16,
    },
    /// Run one of three nodes of hiqlite
    #[command(hide = true)]
    ServeHiqlite {
        #[arg(long)]
        node: u16,
        #[arg(long)]
        ports: u16,
        #[arg(long)]
        data: PathBuf,
    },
}

/// The arguments that all measurements share.
#[derive(Debug, clap::Args)]
struct Common {
    /// An empty folder on the disk that is to be measured
    #[arg(long, value_name = "FOLDER")]
    data: PathBuf,
    /// The project's root
    #[arg(long, value_name = "FOLDER")]
    root: PathBuf,
    /// Where the report goes
    #[arg(long, value_name = "FOLDER")]
    out: PathBuf,
    /// The first of a hundred ports
    #[arg(long, default_value_t = 19_700, value_parser = clap::value_parser!(u16).range(1_024..=65_000))]
    ports: u16,
    /// The commit being measured, for the report
    #[arg(long, default_value = "unknown")]
    commit: String,
}

impl Common {
    fn place(&self) -> anyhow::Result<Place> {
        let data = self.data.canonicalize().context("the folder for data")?;
        ensure!(std::fs::read_dir(&data)?.next().is_none(), "{} is not empty", data.display());
        Ok(Place {
            data,
            root: self.root.canonicalize().context("the project's root")?,
            ports: self.ports,
            round_trip: Duration::ZERO,
        })
    }
}

#[derive(Debug, clap::Args)]
struct Run {
    #[command(flatten)]
    common: Common,
    /// Seconds of each figure, after the warm-up
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u64).range(1..=120))]
    seconds: u64,
    /// Few clients and a second for each figure: shows that everything runs, and nothing else
    #[arg(long)]
    quick: bool,
    /// Only different desks, without the hot desk and the baseline
    #[arg(long)]
    short: bool,
    /// Only these, in this order
    #[arg(long, value_delimiter = ',', value_name = "NAMES", value_parser = ALL)]
    only: Option<Vec<String>>,
    /// How many clients
    #[arg(long, value_delimiter = ',', value_name = "NUMBERS", default_value = "1,16,64,256,1024", value_parser = clap::value_parser!(u32).range(1..=i64::from(MAX_CLIENTS)))]
    clients: Vec<u32>,
}

#[derive(Debug, clap::Args)]
struct ReadsRun {
    #[command(flatten)]
    common: Common,
    /// Seconds of each figure, after the warm-up
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u64).range(1..=120))]
    seconds: u64,
    /// How many clients
    #[arg(long, value_delimiter = ',', value_name = "NUMBERS", default_value = "64,256", value_parser = clap::value_parser!(u32).range(1..=i64::from(MAX_CLIENTS)))]
    clients: Vec<u32>,
    /// How many watch a space
    #[arg(long, default_value_t = 5_000, value_parser = clap::value_parser!(u32).range(3..=7_000))]
    watchers: u32,
}

#[derive(Debug, clap::Args)]
struct DistanceRun {
    #[command(flatten)]
    common: Common,
    /// Seconds of each figure, after the warm-up
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u64).range(1..=20))]
    seconds: u64,
    /// How often each figure is measured
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..=9))]
    rounds: u32,
    /// The round trips between the nodes, in milliseconds
    #[arg(long, value_delimiter = ',', value_name = "NUMBERS", default_value = "2,20", value_parser = clap::value_parser!(u64).range(0..=100))]
    round_trips: Vec<u64>,
}

fn main() -> anyhow::Result<ExitCode> {
    let what = Arguments::parse().what;
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .context("cannot start the runtime")?;
    runtime.block_on(Box::pin(async {
        match what {
            What::Run(run) => interruptible(measure_all(&run)).await,
            What::Reads(run) => interruptible(measure_reads(&run)).await,
            What::Distance(run) => interruptible(measure_distances(&run)).await,
            What::Report { json, out } => {
                report::write(&report::read(&json)?, &out)?;
                Ok(ExitCode::SUCCESS)
            }
            What::ServeNothing { port } => {
                endpoint::serve(port, endpoint::Nothing).await?;
                Ok(ExitCode::SUCCESS)
            }
            What::ServePostgres { port, database } => {
                peers::postgres::serve_endpoint(port, database).await?;
                Ok(ExitCode::SUCCESS)
            }
            What::ServeHiqlite { node, ports, data } => {
                peers::hiqlite::serve_node(node, ports, &data).await?;
                Ok(ExitCode::SUCCESS)
            }
        }
    }))
}

/// Runs; on SIGINT or SIGTERM the run is dropped, and with it every server that it has started.
async fn interruptible(
    run: impl Future<Output = anyhow::Result<ExitCode>>,
) -> anyhow::Result<ExitCode> {
    use tokio::signal::unix::{SignalKind, signal};
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = signal(SignalKind::terminate())?;
    tokio::select! {
        done = run => done,
        _ = interrupt.recv() => stopped(),
        _ = terminate.recv() => stopped(),
    }
}

#[expect(clippy::unnecessary_wraps, reason = "one arm of several")]
fn stopped() -> anyhow::Result<ExitCode> {
    eprintln!("stopped; nothing was written");
    Ok(ExitCode::from(130))
}

async fn measure_reads(run: &ReadsRun) -> anyhow::Result<ExitCode> {
    procs::allow_open_files(OPEN_FILES)?;
    let place = run.common.place()?;
    let machine = machine::look(&place.data, &run.common.commit);
    let spans = Spans {
        warmup: WARMUP,
        window: Duration::from_secs(run.seconds),
        max_pause: Duration::ZERO,
    };
    let measured = reads::measure(&place, machine, spans, &run.clients, run.watchers).await?;
    report::write_reads(&measured, &run.common.out)?;
    eprintln!("the report is {}/bench-reads.md", run.common.out.display());
    Ok(ExitCode::SUCCESS)
}

async fn measure_distances(run: &DistanceRun) -> anyhow::Result<ExitCode> {
    procs::allow_open_files(OPEN_FILES)?;
    let place = run.common.place()?;
    let machine = machine::look(&place.data, &run.common.commit);
    let spans = Spans {
        warmup: WARMUP,
        window: Duration::from_secs(run.seconds),
        max_pause: Duration::ZERO,
    };
    let round_trips: Vec<_> = run.round_trips.iter().copied().map(Duration::from_millis).collect();

    let measured = distance::measure(&place, machine, spans, &round_trips, run.rounds).await?;
    report::write_distances(&measured, &run.common.out)?;
    eprintln!("the report is {}/bench-distance.md", run.common.out.display());
    Ok(ExitCode::SUCCESS)
}

async fn measure_all(run: &Run) -> anyhow::Result<ExitCode> {
    let plan = Plan::of(run)?;
    procs::allow_open_files(OPEN_FILES)?;
    let machine = machine::look(&plan.place.data, &run.common.commit);
    let baseline_clients: Vec<u32> = plan.clients.iter().copied().filter(|n| *n <= 256).collect();
    let baseline = if run.short {
        None
    } else {
        Some(peers::baseline::measure(&plan.place, plan.spans, &baseline_clients).await?)
    };
    let mut measured = Vec::new();
    for name in run.only.clone().unwrap_or_else(installed) {
        eprintln!("--- {name}");
        let place = Place {
            // Each has ports of its own, so that none waits for those of the one before.
            ports: plan.place.ports + 40 * (1 + u16::try_from(measured.len())? % 2),
            ..plan.place.clone()
        };
        measured.push(plan.measure(&name, &place).await);
    }
    let results = Results {
        machine,
        seconds: plan.spans.window.as_secs(),
        warmup_ms: u64::try_from(plan.spans.warmup.as_millis())?,
        quick: run.quick,
        baseline,
        peers: measured,
    };
    report::write(&results, &run.common.out)?;
    eprintln!("the report is {}/bench-peers.md", run.common.out.display());
    Ok(if results.is_good() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// All peers, without PostgreSQL 18 where the run's script has found none.
fn installed() -> Vec<String> {
    let has_18 = peers::postgres::version_18().is_some();
    let mut names = ALL.map(str::to_owned).to_vec();
    names.retain(|name| has_18 || name != "postgresql18_function");
    names
}

/// The configuration of a run.
struct Plan {
    place: Place,
    clients: Vec<u32>,
    cells: Vec<Cell>,
    spans: Spans,
    commit: String,
}

impl Plan {
    fn of(run: &Run) -> anyhow::Result<Self> {
        let mut clients = if run.quick { QUICK_CLIENTS.to_vec() } else { run.clients.clone() };
        clients.sort_unstable();
        clients.dedup();
        let (seconds, warmup) = if run.quick { (1, QUICK_WARMUP) } else { (run.seconds, WARMUP) };
        let patterns = if run.short { &[Pattern::Different] } else { BOTH_PATTERNS };
        Ok(Self {
            cells: cells(&clients, patterns, BOTH_WAYS),
            clients,
            spans: Spans {
                warmup,
                window: Duration::from_secs(seconds),
                max_pause: Duration::ZERO,
            },
            place: run.common.place()?,
            commit: run.common.commit.clone(),
        })
    }

    /// Measures one peer. One that cannot be started is told in the report, and does not keep the
    /// others from running.
    async fn measure(&self, name: &str, place: &Place) -> PeerResult {
        let most = self.clients.iter().copied().max().unwrap_or(1);
        // A longer run needs more slots. The bare file is dozens of times as quick as the others.
        let users_per_second = if name == "file" { 2_048 } else { 64 };
        let seconds = (self.spans.warmup + self.spans.window).as_secs();
        let users = u32::try_from(seconds * users_per_second).unwrap_or(u32::MAX);
        let fixture: SharedFixture = Arc::new(Fixture::new(users.max(most)));
        let with = |style| Postgres::start(style, place, &fixture);
        let done = match name {
            "mesto" => {
                let mesto = Mesto::start(place, &fixture, &self.commit).await;
                self.lead(mesto, &fixture).await
            }
            "etcd" => self.lead(Etcd::start(place).await, &fixture).await,
            "postgresql" => self.lead(with(Style::Transaction).await, &fixture).await,
            "postgresql_function" => self.lead(with(Style::Function).await, &fixture).await,
            "postgresql18_function" => self.lead(with(Style::Function18).await, &fixture).await,
            "postgresql_http" => self.lead(with(Style::Endpoint).await, &fixture).await,
            "hiqlite" => {
                let hiqlite = Hiqlite::start(place, &fixture).await;
                self.lead(hiqlite, &fixture).await
            }
            _ => self.lead(BareFile::start(place).await, &fixture).await,
        };
        done.unwrap_or_else(|error| {
            eprintln!("{name}: FAULT: {error:#}");
            not_started(name, &error)
        })
    }

    async fn lead<P: Peer>(
        &self,
        peer: anyhow::Result<P>,
        fixture: &SharedFixture,
    ) -> anyhow::Result<PeerResult> {
        Ok(runner::measure(peer?, fixture, &self.cells, self.spans).await)
    }
}

fn not_started(name: &str, error: &anyhow::Error) -> PeerResult {
    PeerResult {
        about: About {
            name: name.to_owned(),
            title: format!("{name}, which could not be started"),
            transaction: String::new(),
            leaves_out: String::new(),
            syncs_counted: "nothing".to_owned(),
            settings: Vec::new(),
            ways: Vec::new(),
            patterns: Vec::new(),
        },
        cells: Vec::new(),
        check: Check {
            faults: vec![format!("it could not be started: {error:#}")],
            ..Check::default()
        },
    }
}
