//! Tries a package's mutants, as cargo-mutants lists them, with one build for all.
//!
//! All changes are written into a copy of the sources, each behind a switch (R. Untch, J. Offutt
//! and M. J. Harrold, *Mutation analysis using mutant schemata*, 1993). One run of each test finds
//! out which switches it asks, so a mutant is tried with those tests only that reach it. Mutants in
//! constants have no switch, and are left to cargo-mutants.
//!
//! Mutants that survive the package's own tests are tried with the tests of the packages that
//! depend on it. A mutant that survives all of them must be listed in `explained.txt`, with the
//! reason why that is acceptable.

mod compiler;
mod copy;
mod explained;
mod list;
mod trial;
mod weave;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::ExitCode;
use std::thread::available_parallelism;

use anyhow::{Context as _, bail};

use compiler::Binary;
use copy::Copy;
use list::Mutant;
use trial::{Tests, Verdict};

struct Options {
    package: String,
    /// Parts of names of files; without any, all files.
    files: Vec<String>,
    /// Parts of names of tests.
    skipped: Vec<String>,
    jobs: usize,
    /// Only what was left the last time.
    again: bool,
    /// Only the package's own tests.
    alone: bool,
}

fn options() -> anyhow::Result<Options> {
    let mut words = std::env::args().skip(1);
    let mut options = Options {
        package: words.next().context("which package?")?,
        files: Vec::new(),
        skipped: Vec::new(),
        jobs: available_parallelism()?.get(),
        again: false,
        alone: false,
    };
    while let Some(word) = words.next() {
        let mut value = || words.next().with_context(|| format!("{word} needs a value"));
        match word.as_str() {
            "--file" => options.files.push(value()?),
            "--skip" => options.skipped.push(value()?),
            "--jobs" => options.jobs = value()?.parse().context("--jobs is a number")?,
            "--again" => options.again = true,
            "--alone" => options.alone = true,
            _ => bail!("there is no option {word}"),
        }
    }
    Ok(options)
}

fn main() -> ExitCode {
    match options().and_then(|options| run(&options)) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

/// Whether every mutant was noticed, or may be what it is.
fn run(options: &Options) -> anyhow::Result<bool> {
    let own = Path::new(env!("CARGO_MANIFEST_DIR"));
    let root = own.ancestors().nth(2).context("the workspace")?;
    let beside = root.join("target/mutants").join(&options.package);
    let all = list::of_package(root, &options.package, &options.files)?;
    let copy = Copy::make(root, &beside.join("tree"), &options.package, &all)?;

    let left_file = beside.join("left.txt");
    let last = match options.again {
        true => Some(fs::read_to_string(&left_file).context("nothing was tried before")?),
        false => None,
    };
    let is_chosen = |mutant: &&Mutant| {
        last.as_ref().is_none_or(|last| last.lines().any(|name| name == mutant.name))
    };
    let chosen: Vec<&Mutant> = all.iter().filter(is_chosen).collect();
    let numbers = chosen.iter().map(|it| it.number);
    let mut left: Vec<u32> = numbers.filter(|it| copy.compiled.contains(it)).collect();
    let without = chosen.iter().filter(|it| copy.left_out.contains(&it.number));
    let without = without.count();
    println!(
        "{} mutants: {} do not compile, {without} have no switch",
        chosen.len(),
        chosen.len() - left.len() - without
    );

    let try_with = |binaries: Vec<Binary>, left: &mut Vec<u32>| -> anyhow::Result<()> {
        let tests = Tests::look(&binaries, &options.skipped, &beside.join("reached"))?;
        let verdicts = tests.try_all(left, options.jobs)?;
        let mut counts: BTreeMap<Verdict, usize> = BTreeMap::new();
        for verdict in verdicts.values() {
            *counts.entry(*verdict).or_default() += 1;
        }
        println!("{counts:?}");
        left.retain(|it| verdicts[it] >= Verdict::Survived);
        Ok(())
    };
    println!("its own tests");
    try_with(copy.compiler.own_tests()?, &mut left)?;
    if !options.alone && !left.is_empty() {
        println!("those of the packages above");
        try_with(copy.compiler.tests_above()?, &mut left)?;
    }

    let left = chosen.into_iter().filter(|it| left.contains(&it.number));
    let left: Vec<&Mutant> = left.collect();
    let names: Vec<&str> = left.iter().map(|it| it.name.as_str()).collect();
    fs::write(&left_file, names.join("\n"))?;
    let mut explained = explained::read(&own.join("explained.txt"))?;
    let mut is_good = true;
    for mutant in left {
        if !explained.take(&mutant.file, mutant.change()) {
            is_good = false;
            println!("not noticed: {}", mutant.name);
        }
    }
    Ok(is_good)
}
