//! The deterministic simulator: whole clusters in one process.
//!
//! Time, the network, disks and randomness are simulated.
//!
//! A seed stands for one run: a cluster of real nodes (consensus, log, state, domain, service layer
//! and HTTP handlers, all as in production), clients that compete for a few desks, an operator, and
//! a fault injector. The seed alone determines a run, to the byte; a seed that fails is replayed
//! with one command.
//!
//! | module | what |
//! |---|---|
//! | [`plan`] | what a seed stands for: sizes, tunings, faults |
//! | [`world`] | one run, from bootstrap to the final checks |
//! | [`machine`], [`disk`], [`clock`] | a node's machine: process, disk, clocks |
//! | [`net`] | the network, over turmoil |
//! | [`faults`] | what goes wrong, and how it is healed |
//! | [`clients`], [`drawn`], [`operator`], [`http`] | who uses the cluster, and how |
//! | [`invariants`], [`applied`], [`config`] | what must hold at every moment |
//! | [`final_checks`], [`any_state`], [`audit`], [`checker`], [`recovery`] | what must hold at the end |
//! | [`coverage`], [`commands`] | whether it all really happened |
//! | [`bugs`] | planted bugs, each of which must be caught |
//!
//! Everything above the store, the sockets and the clocks is the product's own code. The store
//! under the log and the state is an in-memory implementation that loses writes, tears them, fails
//! and fills up. Connections are datagrams of any length. So the simulation does not cover the HTTP
//! transport between peers, the server for clients, or sled; the chaos tests and the power-cut
//! tests do.
//!
//! `cargo test --test sim` runs one tour, and with `-- --include-ignored` the quick set of CI and
//! the [`liveness`] test; `scripts/simulate --help` tells the rest.

#[path = "../audit/mod.rs"]
mod any_state;
mod applied;
mod audit;
mod bugs;
mod clients;
mod clock;
mod commands;
mod coverage;
mod disk;
mod drawn;
mod faults;
mod final_checks;
mod http;
mod invariants;
mod liveness;
mod machine;
mod mail;
mod net;
mod operator;
mod panics;
mod plan;
mod recovery;
mod runs;
mod shared;
mod trace;
mod webhooks;
mod world;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use mesto_testing::liveness::{Cell, LastingFault};
use mesto_testing::{checker, harness, rng};

use crate::bugs::Bug;
use crate::harness::Harness;
use crate::plan::Fault;

/// Simulates clusters and all that can go wrong with them.
#[derive(Debug, Parser)]
#[command(name = "simulate")]
struct Arguments {
    /// Run this seed.
    #[arg(long, value_name = "SEED")]
    seed: Option<u64>,
    /// Run this many seeds.
    #[arg(long, value_name = "COUNT")]
    seeds: Option<u64>,
    /// The first of them.
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    from: u64,
    /// Run seeds for so long.
    #[arg(long)]
    minutes: Option<u64>,
    /// Only these faults, by name, instead of those that each seed draws. `none` for none.
    #[arg(long, value_delimiter = ',', value_name = "NAMES")]
    faults: Option<Vec<String>>,
    /// No faults, and one client that goes through every rare request once.
    #[arg(long, conflicts_with = "faults")]
    tour: bool,
    /// Two years of the generator's requests, with crashes and power cuts.
    #[arg(long, conflicts_with_all = ["faults", "tour"])]
    drawn: bool,
    /// The liveness test, with these faults or all. Each seed is one cell.
    #[arg(long, num_args = 0.., value_delimiter = ',', value_name = "FAULTS", conflicts_with_all = ["faults", "tour"])]
    liveness: Option<Vec<LastingFault>>,
    /// Seeds at once, each on a thread of its own; 0 for as many as there are cores.
    #[arg(long, default_value_t = 0)]
    jobs: usize,
    /// Run each seed twice and compare the traces.
    #[arg(long)]
    twice: bool,
    /// Write the whole trace of a seed into this file, with the nodes' logs.
    #[arg(long, value_name = "FILE", requires = "seed")]
    trace: Option<PathBuf>,
    /// Plant this bug.
    #[arg(long, value_name = "NAME")]
    bug: Option<String>,
    /// Plant each bug, and go on until it is caught.
    #[arg(long)]
    bugs: bool,
    #[command(flatten)]
    harness: Harness,
}

impl Arguments {
    fn faults(&self) -> Result<Option<Vec<Fault>>, String> {
        let Some(names) = &self.faults else {
            return Ok(None);
        };
        let known = names.iter().filter(|name| *name != "none").map(|name| {
            Fault::named(name).ok_or_else(|| {
                let all: Vec<_> = Fault::ALL.iter().map(|fault| fault.name()).collect();
                format!("there is no fault {name}; there are: {}", all.join(" "))
            })
        });
        known.collect::<Result<_, _>>().map(Some)
    }

    fn bug(&self) -> Result<Option<Bug>, String> {
        let Some(name) = &self.bug else {
            return Ok(None);
        };
        Bug::named(name).map(Some).ok_or_else(|| {
            let all: Vec<_> = Bug::ALL.iter().map(|bug| bug.name()).collect();
            format!("there is no bug {name}; there are: {}", all.join(" "))
        })
    }
}

/// Runs are many small allocations on several threads.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const NEEDS_FLAG: &str = "because a seed cannot be replayed without `--cfg tokio_unstable`. \
    RUSTFLAGS replaces the flags of .cargo/config.toml, so add that one to it.";

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    if arguments.harness.means_others("sim") {
        return ExitCode::SUCCESS;
    }
    if !cfg!(tokio_unstable) {
        // A plain `cargo test` goes on to the other tests. A run that was asked for fails.
        let is_asked_for = arguments.harness.wants_long_tests();
        runs::say(&format!(
            "sim: {}, {NEEDS_FLAG}",
            if is_asked_for { "failed" } else { "ignored" }
        ));
        return if is_asked_for { ExitCode::from(2) } else { ExitCode::SUCCESS };
    }

    match run_chosen(&arguments) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            runs::say(&format!("simulate: {error}"));
            ExitCode::from(2)
        }
    }
}

fn run_chosen(arguments: &Arguments) -> Result<bool, String> {
    let options = runs::Options {
        faults: arguments.faults()?,
        bug: arguments.bug()?,
        jobs: match arguments.jobs {
            0 => std::thread::available_parallelism().map_or(1, usize::from),
            jobs => jobs,
        },
        tour: arguments.tour,
        drawn: arguments.drawn,
        cells: Vec::new(),
        twice: arguments.twice,
        trace: arguments.trace.clone(),
    };
    if arguments.bugs {
        return Ok(runs::all_bugs(&options, Bug::ALL));
    }

    let liveness = |faults: &[LastingFault]| {
        let cells = Cell::table(faults);
        let count = arguments.seeds.unwrap_or(cells.len() as u64);
        let seeds = match arguments.seed {
            Some(seed) => seed..seed + 1,
            None => arguments.from..arguments.from + count,
        };
        runs::liveness(&options, cells, seeds)
    };
    if let Some(faults) = &arguments.liveness {
        return Ok(liveness(faults));
    }

    if let Some(seed) = arguments.seed {
        return Ok(runs::seeds(&options, seed..seed + 1, None));
    }
    match (arguments.seeds, arguments.minutes) {
        (None, None) if arguments.harness.wants_long_tests() => {
            Ok(runs::quick(&options) && liveness(&[]))
        }
        (None, None) => {
            let tour = runs::Options { tour: true, ..options.clone() };
            Ok(runs::seeds(&tour, 1..2, None))
        }
        (count, minutes) => {
            let count = count.unwrap_or(u64::MAX - arguments.from);
            Ok(runs::seeds(&options, arguments.from..arguments.from + count, minutes))
        }
    }
}
