//! Runs many seeds on all cores, and prints their totals and failures.

use std::collections::BTreeSet;
use std::io::Write;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread::Scope;
use std::time::{Duration, Instant};

use mesto_testing::liveness::Cell;

use crate::bugs::Bug;
use crate::coverage::{Coverage, Event};
use crate::plan::{Fault, Plan};
use crate::world::{self, Report};

/// The number of seeds from which every possible event must have happened.
const SEEDS_FOR_COVERAGE: u64 = 100;
/// One in this many seeds is run twice, to check that a seed determines its run.
const TWICE_EVERY: u64 = 25;
const QUICK_SEEDS: u64 = 5;
/// The one that it runs twice.
const QUICK_TWICE: u64 = 40 * TWICE_EVERY;
/// Bugs of the quick set: those that are caught within a seed or two.
const QUICK_BUGS: &[Bug] = &[
    Bug::FlushSkipped,
    Bug::DedupForgotten,
    Bug::OwnClock,
    Bug::ConflictCheckOff,
    Bug::FormatUnchecked,
];
/// Most failures that are shown in full.
const SHOWN_FAILURES: usize = 3;
const STACK_BYTES: usize = 32 << 20;
/// Seeds that once failed, one a line, with the reason after it.
const REGRESSIONS: &str = include_str!("regressions.txt");

/// How runs are made.
#[derive(Debug, Clone)]
pub(crate) struct Options {
    pub(crate) faults: Option<Vec<Fault>>,
    pub(crate) bug: Option<Bug>,
    pub(crate) jobs: usize,
    /// Whether each seed is a [tour](Plan::tour).
    pub(crate) tour: bool,
    /// Whether each seed has [drawn requests](Plan::drawn).
    pub(crate) drawn: bool,
    /// The cells of the liveness test, which consecutive seeds take in turn. Empty in other runs.
    pub(crate) cells: Vec<Cell>,
    pub(crate) twice: bool,
    pub(crate) trace: Option<PathBuf>,
}

pub(crate) fn say(line: &str) {
    // A closed standard output is no reason to stop.
    let _ = writeln!(std::io::stdout(), "{line}");
}

/// The combined results of many runs.
#[derive(Default)]
struct Summary {
    coverage: Coverage,
    seeds: u64,
    failures: Vec<Report>,
    requests: usize,
    entries: u64,
    simulated_ms: u64,
}

impl Options {
    fn cell(&self, seed: u64) -> Option<Cell> {
        let place = seed.checked_rem(self.cells.len() as u64)?;
        Some(self.cells[usize::try_from(place).ok()?])
    }

    fn plan(&self, seed: u64) -> Plan {
        if let Some(cell) = self.cell(seed) {
            return Plan::liveness(seed, cell);
        }
        if self.tour {
            return Plan::tour(seed);
        }
        if self.drawn {
            return Plan::drawn(seed);
        }
        let chosen = match (&self.faults, self.bug) {
            (Some(faults), _) => Some(faults.as_slice()),
            (None, Some(bug)) => Some(bug.faults()),
            (None, None) => None,
        };
        Plan::new(seed, chosen)
    }

    /// The same runs with a sound product.
    fn without_bug(&self, bug: Bug) -> Self {
        Self {
            faults: Some(self.faults.clone().unwrap_or_else(|| bug.faults().to_vec())),
            bug: None,
            ..self.clone()
        }
    }

    /// One seed, twice where that is due.
    fn run(&self, seed: u64) -> Report {
        let report = self.run_once(seed);
        let is_ordinary = self.bug.is_none() && self.cells.is_empty();
        let again = self.twice || (is_ordinary && seed.is_multiple_of(TWICE_EVERY));
        if !again || report.failure.is_some() {
            return report;
        }
        let second = self.run_once(seed);
        if second.trace == report.trace {
            return report;
        }
        let detail = format!("one seed gave two traces: {} and {}", report.trace, second.trace);
        let failure = Some(crate::shared::Failure { check: "same seed, same bytes", detail });
        Report { failure, ..second }
    }

    fn run_once(&self, seed: u64) -> Report {
        let ran = world::run(self.plan(seed), self.bug, self.trace.as_deref());
        ran.expect("the file of the trace can be written")
    }

    fn replay(&self, seed: u64) -> String {
        let mut line = format!("scripts/simulate --seed {seed}");
        if let Some(faults) = &self.faults {
            let names: Vec<_> = faults.iter().map(|fault| fault.name()).collect();
            line = format!("{line} --faults {}", names.join(","));
        }
        if let Some(cell) = self.cell(seed) {
            line = format!("{line} --liveness {}", cell.fault);
        }
        if self.tour {
            line.push_str(" --tour");
        }
        if self.drawn {
            line.push_str(" --drawn");
        }
        match self.bug {
            Some(bug) => format!("{line} --bug {}", bug.name()),
            None => line,
        }
    }

    /// Runs seeds on several threads until they are through, time is up, or `stop` says so.
    fn run_all(
        &self,
        seeds: impl Iterator<Item = u64> + Send,
        until: Option<Instant>,
        mut each: impl FnMut(Report) -> bool,
    ) {
        let seeds = std::sync::Mutex::new(seeds);
        let stop = AtomicBool::new(false);
        let (sender, reports) = mpsc::channel();
        std::thread::scope(|scope| {
            for _ in 0..self.jobs.max(1) {
                let sender = sender.clone();
                let seeds = &seeds;
                let stop = &stop;
                let work = move || {
                    while !stop.load(Ordering::Relaxed)
                        && until.is_none_or(|until| Instant::now() < until)
                    {
                        let next = seeds.lock().expect("no thread panics with it").next();
                        let Some(seed) = next else { return };
                        if sender.send(self.run(seed)).is_err() {
                            return;
                        }
                    }
                };
                start(scope, work);
            }
            drop(sender);
            for report in reports {
                if !each(report) {
                    stop.store(true, Ordering::Relaxed);
                }
            }
        });
    }
}

/// Starts a thread that runs may be made on.
fn start<'scope>(scope: &'scope Scope<'scope, '_>, work: impl FnOnce() + Send + 'scope) {
    std::thread::Builder::new()
        .stack_size(STACK_BYTES)
        .spawn_scoped(scope, work)
        .expect("a thread can be started");
}

/// Runs these seeds; whether all was well. Many seeds begin with those that once failed.
pub(crate) fn seeds(options: &Options, seeds: Range<u64>, minutes: Option<u64>) -> bool {
    let began = Instant::now();
    let until = minutes.map(|minutes| began + Duration::from_secs(60 * minutes));
    let count = seeds.end - seeds.start;
    let mut summary = Summary::default();
    let told = AtomicU64::new(0);
    let mut once_failed = regressions();
    once_failed.retain(|seed| count >= SEEDS_FOR_COVERAGE && !seeds.contains(seed));
    options.run_all(once_failed.into_iter().chain(seeds), until, |report| {
        summary.add(options, report);
        let minutes = began.elapsed().as_secs() / 60;
        if told.swap(minutes, Ordering::Relaxed) != minutes {
            say(&format!("{} seeds so far, {} failed", summary.seeds, summary.failures.len()));
        }
        true
    });
    let is_plain = options.faults.is_none() && options.bug.is_none() && !options.tour;
    let mut missing = Vec::new();
    if is_plain && summary.seeds >= SEEDS_FOR_COVERAGE {
        missing = summary.coverage.missing(summary.seeds);
    }
    summary.finish(began, count > 1, &missing)
}

/// Goes through the cells of the liveness test with these seeds.
pub(crate) fn liveness(options: &Options, cells: Vec<Cell>, seeds: Range<u64>) -> bool {
    let began = Instant::now();
    let options = Options { cells, ..options.clone() };

    let mut summary = Summary::default();
    options.run_all(seeds, None, |report| {
        summary.add(&options, report);
        true
    });
    summary.finish(began, false, &[])
}

/// The run of CI: some seeds, one of them twice, a tour, and some planted bugs. Every kind of
/// command must be applied.
pub(crate) fn quick(options: &Options) -> bool {
    let began = Instant::now();
    let mut summary = Summary::default();
    let all = std::iter::once(QUICK_TWICE).chain(1..=QUICK_SEEDS);
    options.run_all(all, None, |report| {
        summary.add(options, report);
        true
    });
    let refusals = Options { faults: Some(vec![Fault::Refusals]), ..options.clone() };
    let tour = Options { tour: true, ..options.clone() };
    let drawn = Options { drawn: true, ..options.clone() };
    for options in [refusals, tour, drawn] {
        options.run_all(1..=1, None, |report| {
            summary.add(&options, report);
            true
        });
    }
    let missing = summary.coverage.missing_commands();
    let sound = summary.finish(began, false, &missing);
    all_bugs(options, QUICK_BUGS) && sound
}

/// Plants each bug and runs seeds until one is caught; whether all were. Each bug has a thread to
/// itself, as most are caught by their first seed.
pub(crate) fn all_bugs(options: &Options, bugs: &[Bug]) -> bool {
    say("planted bug                  caught by                     seed  what is wrong");
    let next = AtomicUsize::new(0);
    let missed = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        for _ in 0..options.jobs.clamp(1, bugs.len().max(1)) {
            let work = || {
                while let Some(bug) = bugs.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let (caught, verdict) = catch_bug(options, *bug);
                    if !caught {
                        missed.fetch_add(1, Ordering::Relaxed);
                    }
                    say(&format!("{:<28} {verdict}  {}", bug.name(), bug.what()));
                }
            };
            start(scope, work);
        }
    });
    missed.into_inner() == 0
}

/// Runs seeds with this bug until its check finds it, then runs that seed without the bug to
/// confirm that the bug caused the failure. Returns whether the bug was caught, and the check and
/// seed that caught it.
fn catch_bug(options: &Options, bug: Bug) -> (bool, String) {
    let planted = Options { bug: Some(bug), twice: false, ..options.clone() };
    let caught = (1..=bug.seeds()).find_map(|seed| {
        let failure = planted.run_once(seed).failure?;
        (failure.check == bug.check()).then_some((seed, failure.check))
    });
    let Some((seed, check)) = caught else {
        return (false, format!("{:<29} {:>4}", "NOT CAUGHT BY ITS CHECK", "-"));
    };
    let sound = options.without_bug(bug).run_once(seed).failure.is_none();
    let check = if sound { check } else { "FAILS WITHOUT IT, TOO" };
    (sound, format!("{check:<29} {seed:>4}"))
}

fn regressions() -> BTreeSet<u64> {
    let lines = REGRESSIONS.lines().map(str::trim);
    let seeds = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    seeds
        .map(|line| {
            let number = line.split_whitespace().next().unwrap_or_default();
            number.parse().expect("each line begins with a seed")
        })
        .collect()
}

impl Summary {
    fn add(&mut self, options: &Options, report: Report) {
        self.seeds += 1;
        self.requests += report.requests;
        self.entries += report.entries;
        self.simulated_ms += report.simulated_ms;
        self.coverage.merge(&report.coverage);
        let Some(failure) = &report.failure else {
            if options.trace.is_some() || options.twice {
                say(&format!("seed {}: {}", report.seed, report.trace));
            }
            return;
        };
        if self.failures.len() < SHOWN_FAILURES {
            say(&format!("\n{}", report.tail));
            say(&format!("seed {} failed: {failure}", report.seed));
        } else {
            say(&format!("seed {} failed: {}", report.seed, failure.check));
        }
        say(&format!("replay: {}", options.replay(report.seed)));
        self.failures.push(report);
    }

    fn finish(self, began: Instant, table: bool, missing: &[Event]) -> bool {
        let seconds = began.elapsed().as_secs_f64();
        if table {
            for event in Event::all() {
                say(&format!("{:>10}  {}", self.coverage.of(event), event.text()));
            }
        }
        let rate = f64::from(u32::try_from(self.seeds).unwrap_or(u32::MAX)) / seconds.max(0.001);
        say(&format!(
            "{} seeds, {} failed; {} requests, {} log entries, {} simulated seconds in {seconds:.1} s ({rate:.2} seeds/s)",
            self.seeds,
            self.failures.len(),
            self.requests,
            self.entries,
            self.simulated_ms / 1_000,
        ));
        if !missing.is_empty() {
            let names: Vec<_> = missing.iter().map(|event| event.text()).collect();
            say(&format!("what never happened: {}", names.join("; ")));
        }
        self.failures.is_empty() && missing.is_empty()
    }
}
