//! Power cut and file damage tests on real nodes and real disks. `scripts/power-cuts` runs them.
//!
//! The seed does not control the operating system's scheduling, so a replay has the same plan but
//! not the same timing. A plan that failed once is worth several replays.
//!
//! Without arguments, as `cargo test` calls it, only the checks check themselves: the rest needs a
//! release build, and the cuts need root.

#![expect(clippy::disallowed_methods, reason = "real nodes keep real time")]
#![expect(clippy::print_stdout, reason = "what a run does is shown where it is run")]

mod cuts;
mod damage;
mod disk;
mod load;
mod model;
mod nodes;

use std::process::ExitCode;

use anyhow::bail;
use clap::Parser;
use mesto_testing::harness::Harness;
use mesto_testing::rng;
use tempfile::TempDir;

use disk::Disk;
use rng::Rng;

/// The exit code for a test that cannot run on this machine.
const SKIPPED: u8 = 77;

#[derive(Debug, Parser)]
#[command(name = "disks", about = "Cuts the power of real nodes, and damages their files")]
struct Options {
    /// Make this many power cuts, on file systems of their own (needs root)
    #[arg(long, default_value_t = 0)]
    cuts: usize,
    /// Damage the files of a stopped node this many times
    #[arg(long, default_value_t = 0)]
    damages: usize,
    /// Damage only this file, such as db/state/db
    #[arg(long)]
    file: Option<String>,
    /// Make every sync a lie, and demand that the cuts find it
    #[arg(long)]
    lie: bool,
    /// Decides the plan of the run; random if left out
    #[arg(long)]
    seed: Option<u64>,
    /// Keep the files of a failed run
    #[arg(long)]
    keep: bool,
    #[command(flatten)]
    harness: Harness,
}

fn main() -> ExitCode {
    let options = Options::parse();
    if options.harness.means_others("disks") {
        return ExitCode::SUCCESS;
    }
    model::self_test();
    println!("the model finds each contradiction that was planted in it");
    if options.cuts == 0 && options.damages == 0 {
        println!("scripts/power-cuts makes power cuts and damages files");
        return ExitCode::SUCCESS;
    }
    match run(&options) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(options: &Options) -> anyhow::Result<ExitCode> {
    let folder = TempDir::with_prefix("mesto-power-")?;
    let seed = options.seed.unwrap_or_else(drawn_seed);
    println!("seed {seed}");
    let mut skipped = false;
    let runtime = tokio::runtime::Runtime::new()?;
    let result = runtime.block_on(async {
        if options.cuts > 0 {
            match Disk::available(folder.path()) {
                Ok(()) => cuts(options, seed, &folder).await?,
                Err(why) => {
                    println!("SKIPPED: no power can be cut here: {why}");
                    skipped = true;
                }
            }
        }
        if options.damages > 0 {
            let file = options.file.as_deref();
            damage::run(folder.path(), options.damages, file, &mut Rng::new(seed, "damage"))
                .await?;
        }
        anyhow::Ok(())
    });
    if let Err(error) = result {
        if options.keep {
            println!("the files are kept in {}", folder.keep().display());
        }
        return Err(error.context(format!("replay with: {}", options.replay(seed))));
    }
    Ok(if skipped { ExitCode::from(SKIPPED) } else { ExitCode::SUCCESS })
}

async fn cuts(options: &Options, seed: u64, folder: &TempDir) -> anyhow::Result<()> {
    let mut rng = Rng::new(seed, "cuts");
    if !options.lie {
        return cuts::run(folder.path(), options.cuts, &mut rng, None).await;
    }
    let library = cuts::build_no_sync(folder.path())?;
    match cuts::run(folder.path(), options.cuts, &mut rng, Some(library)).await {
        Ok(()) => bail!("every sync was a lie, and {} cuts did not find it", options.cuts),
        Err(error) if error.downcast_ref::<cuts::Finding>().is_some() => {
            println!("every sync was a lie, and the cuts found it: {error:#}");
            Ok(())
        }
        Err(error) => Err(error.context("the cuts could not look")),
    }
}

fn drawn_seed() -> u64 {
    let since = std::time::UNIX_EPOCH.elapsed().unwrap_or_default();
    u64::from(since.subsec_nanos()) ^ since.as_secs() << 20
}

impl Options {
    fn replay(&self, seed: u64) -> String {
        let mut command = "scripts/power-cuts".to_owned();
        for (name, count) in [("--cuts", self.cuts), ("--damages", self.damages)] {
            if count > 0 {
                command += &format!(" {name} {count}");
            }
        }
        if let Some(file) = &self.file {
            command += &format!(" --file {file}");
        }
        if self.lie {
            command += " --lie";
        }
        format!("{command} --seed {seed}")
    }
}
