//! Runs tests with mutants switched on: for each mutant those that reach it, until one fails.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, ensure};

use crate::compiler::Binary;

/// A test that takes longer by itself is left out.
const LONGEST: Duration = Duration::from_secs(30);
/// With a mutant, a test counts as endless once it takes this long plus `TIMES` times as long as
/// the slowest test did.
const PATIENCE: Duration = Duration::from_secs(10);
const TIMES: u32 = 8;

/// The result of testing a mutant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Verdict {
    /// A test fails.
    Caught,
    /// Tests go round for ever.
    Endless,
    /// All tests that reach it pass.
    Survived,
    /// No test reaches it.
    Unreached,
}

struct Test<'a> {
    binary: &'a Binary,
    name: String,
    takes: Duration,
    reaches: BTreeSet<u32>,
}

/// The tests, and the mutants that each of them reaches.
pub(crate) struct Tests<'a>(Vec<Test<'a>>);

/// How a run of tests ended.
#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Passed,
    Failed,
    TooLate,
}

impl<'a> Tests<'a> {
    /// Runs each test alone, except those whose names contain one of `skipped`. Tests that already
    /// fail (because they inspect the sources, for example) or take too long are excluded and
    /// reported. The mutants that a test reaches are written to `notes`.
    pub(crate) fn look(
        binaries: &'a [Binary],
        skipped: &[String],
        notes: &Path,
    ) -> anyhow::Result<Tests<'a>> {
        let mut all = Vec::new();
        for binary in binaries {
            let mut list = command(binary);
            let listed = list.args(["--list", "--format", "terse"]).output()?;
            let listed = String::from_utf8(listed.stdout)?;
            let names = listed.lines().filter_map(|it| it.strip_suffix(": test"));
            for name in names.filter(|name| !skipped.iter().any(|part| name.contains(part))) {
                all.extend(look_at(binary, name, notes)?);
            }
        }
        ensure!(!all.is_empty(), "there are no tests");
        // Quick tests come first: most mutants are caught by many.
        all.sort_by_key(|test| test.takes);
        Ok(Tests(all))
    }

    /// Tries all these mutants, `jobs` at once.
    pub(crate) fn try_all(
        &self,
        mutants: &[u32],
        jobs: usize,
    ) -> anyhow::Result<BTreeMap<u32, Verdict>> {
        let next = AtomicUsize::new(0);
        let verdicts = Mutex::new(BTreeMap::new());
        let work = || -> anyhow::Result<()> {
            while let Some(mutant) = mutants.get(next.fetch_add(1, Ordering::Relaxed)) {
                let verdict = self.try_one(*mutant)?;
                let mut verdicts = verdicts.lock().unwrap_or_else(PoisonError::into_inner);
                verdicts.insert(*mutant, verdict);
                if verdicts.len() % 100 == 0 {
                    println!("  {} of {}", verdicts.len(), mutants.len());
                }
            }
            Ok(())
        };
        thread::scope(|scope| {
            let workers: Vec<_> = (0..jobs).map(|_| scope.spawn(work)).collect();
            let mut ends = workers.into_iter().map(thread::ScopedJoinHandle::join);
            ends.try_for_each(|end| end.map_err(|_| anyhow!("a worker panicked"))?)
        })?;
        Ok(verdicts.into_inner().unwrap_or_else(PoisonError::into_inner))
    }

    fn try_one(&self, mutant: u32) -> anyhow::Result<Verdict> {
        let reach = self.0.iter().filter(|it| it.reaches.contains(&mutant));
        let reach: Vec<&Test> = reach.collect();
        let is_together = |one: &&Test, next: &&Test| std::ptr::eq(one.binary, next.binary);
        let mut verdict = Verdict::Unreached;
        for together in reach.chunk_by(is_together) {
            let takes = together[together.len() - 1].takes;
            let mut tests = command(together[0].binary);
            tests.args(together.iter().map(|test| &test.name)).env("MUTANT", mutant.to_string());
            verdict = match run(&mut tests, PATIENCE + takes * TIMES)? {
                End::Passed => Verdict::Survived,
                End::Failed => return Ok(Verdict::Caught),
                End::TooLate => return Ok(Verdict::Endless),
            };
        }
        Ok(verdict)
    }
}

fn look_at<'a>(binary: &'a Binary, name: &str, notes: &Path) -> anyhow::Result<Option<Test<'a>>> {
    if notes.exists() {
        fs::remove_file(notes)?;
    }
    let mut test = command(binary);
    test.env("MUTANTS_REACHED", notes).arg(name);
    let begun = Instant::now();
    match run(&mut test, LONGEST)? {
        End::Passed => {}
        End::Failed => {
            println!("  left out, as it fails by itself: {name}");
            return Ok(None);
        }
        End::TooLate => {
            println!("  left out, as it takes so long: {name}");
            return Ok(None);
        }
    }
    let reached = fs::read_to_string(notes).unwrap_or_default();
    let reaches: Result<BTreeSet<u32>, _> = reached.lines().map(str::parse).collect();
    Ok(Some(Test {
        binary,
        name: name.to_owned(),
        takes: begun.elapsed(),
        reaches: reaches.context("what a test reaches")?,
    }))
}

fn command(binary: &Binary) -> Command {
    let mut command = Command::new(&binary.path);
    command
        .args(["--exact", "--test-threads=1"])
        .current_dir(&binary.folder)
        .env("CARGO_MANIFEST_DIR", &binary.folder)
        .env("RUST_BACKTRACE", "0")
        .stderr(Stdio::null());

    // The long tests of the workspace's root package take minutes, or need a script.
    let is_root_package = binary.folder.join("Cargo.lock").exists();
    if !is_root_package {
        command.arg("--include-ignored");
    }
    command
}

/// Runs tests until the first fails, or one takes longer than `patience`.
fn run(command: &mut Command, patience: Duration) -> anyhow::Result<End> {
    let mut child = command.stdout(Stdio::piped()).spawn()?;
    let printed = BufReader::new(child.stdout.take().context("no output")?);
    let (says, heard) = channel();
    let listener = thread::spawn(move || {
        for line in printed.lines().map_while(Result::ok) {
            if line.starts_with("test result: ok") {
                let _ = says.send(Some(End::Passed));
            } else if line.starts_with("test ") && line.ends_with("FAILED") {
                let _ = says.send(Some(End::Failed));
            } else if line.starts_with("test ") {
                let _ = says.send(None);
            }
        }
    });
    let end = loop {
        match heard.recv_timeout(patience) {
            Ok(Some(end)) => break end,
            Ok(None) => {}
            Err(RecvTimeoutError::Timeout) => break End::TooLate,
            // It ended without a word: a panic while panicking, say.
            Err(RecvTimeoutError::Disconnected) => break End::Failed,
        }
    };
    if end != End::Passed {
        // It may have ended by itself.
        let _ = child.kill();
    }
    child.wait()?;
    // The test's child processes may hold its output open, so do not wait for the output to end.
    drop(listener);
    Ok(end)
}
