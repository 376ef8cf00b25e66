//! The liveness test on real processes: one node's fault never heals, and the other two must serve.
//!
//! See [`mesto_testing::liveness`].

mod faults;
mod load;
mod stalling;

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use mesto_testing::liveness::{Cell, LastingFault, SETTLE_MS};
use serde_json::Value;
use tokio::task::block_in_place;
use tokio::time::sleep;

use self::load::Load;
use crate::nodes::Cluster;
use crate::tools::Tools;

/// Everything else has its default, above all the timeouts.
const SETTINGS: &str = "[mail]\ntransport = \"file\"\nspool = \"mail\"\n[backup]\nto = \"archive\"\n[log]\nlevel = \"info\"\n";
/// How long the cluster runs before the fault, so that its probes have slowed down.
const WARM_UP: Duration = Duration::from_millis(3_500);
/// How long the leader must stay after it.
const STEADY_MS: u64 = 5_000;
/// How long the emails and the backup of a booking may take.
const OUTBOUND_MS: u64 = 30_000;
const POLL_INTERVAL: Duration = Duration::from_millis(700);

/// Returns whether every cell has passed. A failed one leaves its files in `out`.
pub(crate) fn run(faults: &[LastingFault], out: &Path) -> Result<bool> {
    let tools = Tools::found(out);
    let mut failures = 0;

    for cell in Cell::table(faults) {
        let folder = std::path::absolute(out.join(cell.to_string()))?;
        if folder.exists() {
            fs::remove_dir_all(&folder)?;
        }
        fs::create_dir_all(&folder)?;

        let runtime = tokio::runtime::Runtime::new()?;
        match runtime.block_on(Box::pin(run_cell(cell, &folder, tools.clone()))) {
            Ok(pause_ms) => {
                println!("{cell:<26} pause {pause_ms:>5} ms");
                fs::remove_dir_all(&folder)?;
            }
            Err(error) => {
                println!("{cell:<26} FAILED: {error:#}; see {}", folder.display());
                failures += 1;
            }
        }
    }
    Ok(failures == 0)
}

/// A cluster after the fault has begun.
struct Trial {
    cell: Cell,
    cluster: Cluster,
    load: Load,
    faulty: u64,
    healthy: Vec<u64>,
    fault_ms: u64,
}

/// Returns the longest wait of a request.
async fn run_cell(cell: Cell, folder: &Path, tools: Tools) -> Result<u64> {
    let mut cluster = Cluster::start_with(folder, 3, SETTINGS, None, tools).await?;
    if let Some(pattern) = cell.fault.stalls() {
        return stalling::run(&cluster, cell, pattern).await;
    }

    let leader = cluster.try_leader().await?;
    let faulty = cell.faulty_nodes(leader)[0];
    let healthy: Vec<u64> = (1..=3).filter(|id| *id != faulty).collect();

    let load = Load::start(&cluster, &healthy).await?;
    sleep(WARM_UP).await;
    let before = cluster.view(healthy[0]).await.context("no view")?;
    ensure!(before["leader"] == leader, "the leader has changed without a fault");

    let fault_ms = load.now_ms();
    faults::begin(&mut cluster, cell.fault, faulty, &healthy).await?;
    let mut trial = Trial { cell, cluster, load, faulty, healthy, fault_ms };
    while let Err(error) = trial.check_settled().await {
        ensure!(trial.load.now_ms() < fault_ms + SETTLE_MS, error);
        trial.pass_time().await?;
    }

    let settled_ms = trial.load.now_ms();
    let settled = trial.view().await?;
    trial.await_emails_and_backup().await?;
    while trial.load.now_ms() < settled_ms + STEADY_MS {
        trial.pass_time().await?;
    }

    let wanted = if cell.hits_leader { settled } else { before };
    ensure!(trial.view().await?["term"] == wanted["term"], "the leader has not stayed");
    trial.load.check_speed(settled_ms)?;
    let panics = trial.cluster.panics();
    ensure!(panics.is_empty(), "{panics:?}");
    trial.load.check_bookings(&trial.cluster).await?;
    trial.check_settled().await
}

impl Trial {
    async fn view(&self) -> Result<Value> {
        let view = self.cluster.view(self.healthy[0]).await;
        view.context("a healthy node does not respond")
    }

    async fn pass_time(&mut self) -> Result<()> {
        sleep(POLL_INTERVAL).await;
        faults::keep_up(&mut self.cluster, self.cell.fault, self.faulty).await
    }

    async fn check_settled(&self) -> Result<u64> {
        let pause_ms = self.load.longest_wait_ms(self.fault_ms);
        self.cell.check_pause(pause_ms)?;

        let leader = self.view().await?["leader"].as_u64();
        ensure!(leader.is_some_and(|id| id != self.faulty), "no healthy node leads");

        self.cell.fault.check_diagnosis(self.faulty, &diagnose(&self.cluster)?)?;
        Ok(pause_ms)
    }

    /// Books as a new member, and waits for the email about it and for its entry in the archive.
    async fn await_emails_and_backup(&mut self) -> Result<()> {
        let recipient = self.load.book_as_latecomer().await?;
        let index = self.view().await?["applied"].as_u64();
        let end_ms = self.load.now_ms() + OUTBOUND_MS;

        loop {
            let emails = files(&self.cluster.folder().join("mail"));
            let mut texts = emails.iter().flat_map(fs::read_to_string);
            let is_emailed =
                texts.any(|text| text.contains(&recipient) && text.contains("text/calendar"));

            let archive = files(&self.cluster.folder().join("archive"));
            let is_archived = archive.iter().any(|file| last_index(file) >= index);
            if is_emailed && is_archived {
                return Ok(());
            }

            ensure!(self.load.now_ms() < end_ms, "emailed: {is_emailed}, archived: {is_archived}");
            self.pass_time().await?;
        }
    }
}

fn diagnose(cluster: &Cluster) -> Result<Value> {
    let mut doctor = cluster.mesto(&["doctor", "--json"]);
    let output = block_in_place(|| doctor.output())?;
    Ok(serde_json::from_slice(&output.stdout)?)
}

/// The last log index of an archive's segment.
fn last_index(file: &Path) -> Option<u64> {
    let name = file.file_name()?.to_str()?.strip_suffix(".log")?;
    name.split('-').nth(1)?.parse().ok()
}

fn files(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().flat_map(|entry| files(&entry.path())).collect(),
        Err(_) => vec![path.to_owned()],
    }
}
