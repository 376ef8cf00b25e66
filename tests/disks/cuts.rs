//! Power cuts under load, one after the other on the same cluster.
//!
//! Each cut freezes the processes that are to lose power (SIGSTOP, every thread in state T), so
//! that what they have acknowledged is settled, cuts the file systems, kills the processes, mounts
//! again, checks each disk by itself with `mesto verify`, starts the nodes and demands everything
//! that was acknowledged.

use std::fmt;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use mesto_testing::folders::{self, files};
use mesto_testing::processes::{Cluster, OPERATOR};

use crate::disk::Disk;
use crate::load::People;
use crate::nodes::{empty_cluster, freeze, verify};
use crate::rng::Rng;

const NODES: [u64; 3] = [1, 2, 3];
const PEOPLE: usize = 12;
/// Answers that were sent before a node froze may still be on their way to the people.
const ANSWERS_ARRIVE: Duration = Duration::from_millis(50);

/// Which nodes lose power, and which are available afterwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// All three at once.
    All,
    /// One, while the others go on.
    One,
    /// One was down. Of the two that acknowledged everything since, one loses power and the other
    /// is switched off: the disk that lost power holds the only copy.
    Witness,
    /// One was down for so long that it needs a snapshot, and loses power while it catches up.
    CatchingUp,
    /// As `Witness`, but the node with the only copy is killed, and loses power during `mesto
    /// compact`.
    Compacting,
}

/// The victim's activity when the power is cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Moment {
    AnyTime,
    /// A snapshot was just asked for; purging the log follows it.
    Snapshot,
}

/// Marks an error as harm that a cut did to the nodes or their data, as opposed to a failure that
/// prevented the check.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Finding;

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("not everything was there after the cut")
    }
}

/// Counts of the situations that the cuts produced, to show that a run exercised them.
#[derive(Debug, Default)]
struct Coverage {
    kinds: [usize; 5],
    at_snapshot: usize,
    /// Nodes whose files were not the same after the cut: it really took something.
    lost_data: usize,
    /// Snapshots that were cut off half-written.
    half_snapshots: usize,
    /// Compactions that were cut off while both databases existed.
    half_compactions: usize,
    /// Starts that found tables of the state which a cut had left half-written or half-removed.
    leftovers: usize,
    /// Logs that had been purged between two cuts.
    purges: usize,
}

struct Fixture<'a> {
    nodes: Cluster,
    disks: Vec<Disk>,
    people: People,
    coverage: Coverage,
    rng: &'a mut Rng,
}

/// Makes `count` cuts on a new cluster in `folder`. `preload` is loaded into each node.
///
/// # Errors
/// Returns the first check that failed, with its context.
pub(crate) async fn run(
    folder: &Path,
    count: usize,
    rng: &mut Rng,
    preload: Option<PathBuf>,
) -> anyhow::Result<()> {
    let mut nodes = empty_cluster(folder);
    nodes.preload = preload;
    let mut disks = Vec::new();
    for id in NODES {
        disks.push(Disk::create(folder, &format!("disk-{id}"))?);
        nodes.configure(id, format!("disk-{id}/data"), None);
    }
    let nodes = nodes.try_begin().await?;
    let people = People::prepare(&nodes, PEOPLE, rng).await?;
    let mut fixture = Fixture { nodes, disks, people, coverage: Coverage::default(), rng };
    let mut kinds = Vec::new();
    while kinds.len() < count {
        let mut round = [Kind::All, Kind::One, Kind::Witness, Kind::CatchingUp, Kind::Compacting];
        fixture.rng.shuffle(&mut round);
        kinds.extend(round);
    }
    for (number, kind) in kinds.into_iter().take(count).enumerate() {
        let moment = if fixture.rng.chance(0.5) { Moment::Snapshot } else { Moment::AnyTime };
        let began = std::time::Instant::now();
        let cut = fixture.make(kind, moment).await;
        cut.with_context(|| format!("cut {number} ({kind:?}, {moment:?}) failed"))?;
        println!(
            "cut {number:3}  {:<10}  {:<8}  {:6} bookings acknowledged, all there  {:.1} s",
            format!("{kind:?}"),
            format!("{moment:?}"),
            fixture.people.acknowledged(),
            began.elapsed().as_secs_f64()
        );
    }
    fixture.coverage.report(count)
}

impl Fixture<'_> {
    async fn make(&mut self, kind: Kind, moment: Moment) -> anyhow::Result<()> {
        self.coverage.kinds[kind as usize] += 1;
        match kind {
            Kind::All => {
                let load = self.people.begin(&self.nodes);
                self.wait_for(moment, 1).await;
                self.cut(&NODES).await?;
                self.people.end(load).await?;
                self.power_on(&NODES).await.context(Finding)?;
            }
            Kind::One => {
                let victim = *self.rng.pick(&NODES);
                let load = self.people.begin(&self.nodes);
                self.wait_for(moment, victim).await;
                self.cut(&[victim]).await?;
                // The others go on without it, for a while.
                self.pause(100, 500).await;
                self.people.end(load).await?;
                self.power_on(&[victim]).await.context(Finding)?;
            }
            Kind::Witness | Kind::Compacting => {
                let mut roles = NODES;
                self.rng.shuffle(&mut roles);
                let [witness, silent, behind] = roles;
                self.nodes.kill(behind);
                self.nodes.try_ready().await?;
                let load = self.people.begin(&self.nodes);
                self.wait_for(moment, witness).await;
                freeze(&self.nodes, silent)?;
                if kind == Kind::Compacting {
                    self.cut_while_compacting(witness).await?;
                } else {
                    self.cut(&[witness]).await?;
                }
                self.nodes.kill(silent);
                self.people.end(load).await?;
                self.power_on(&[witness]).await.context(Finding)?;
                self.nodes.spawn(behind);
                self.nodes.try_ready().await.context(Finding)?;
                let alone = self.people.check(&self.nodes).await;
                alone
                    .context("with the power-cut node as the only one that knew")
                    .context(Finding)?;
                self.nodes.spawn(silent);
            }
            Kind::CatchingUp => {
                let victim = *self.rng.pick(&NODES);
                self.nodes.kill(victim);
                self.nodes.try_ready().await?;
                let load = self.people.begin(&self.nodes);
                self.pause(700, 1_200).await;
                self.people.end(load).await?;
                self.nodes.spawn(victim);
                // From just started to just done: the installation of the snapshot is in between.
                self.pause(10, 400).await;
                self.cut(&[victim]).await?;
                self.power_on(&[victim]).await.context(Finding)?;
            }
        }
        self.all_is_there().await.context(Finding)?;
        self.note_purges().await
    }

    async fn all_is_there(&mut self) -> anyhow::Result<()> {
        self.nodes.try_ready().await?;
        self.nodes.try_converge().await?;
        self.people.check(&self.nodes).await
    }

    async fn pause(&mut self, least_ms: u64, most_ms: u64) {
        let pause_ms = least_ms + self.rng.below(most_ms - least_ms);
        tokio::time::sleep(Duration::from_millis(pause_ms)).await;
    }

    /// Lets the load run until the moment has come.
    async fn wait_for(&mut self, moment: Moment, victim: u64) {
        self.pause(200, 1_200).await;
        if moment == Moment::Snapshot {
            self.coverage.at_snapshot += 1;
            let url = self.nodes.url(victim, "/api/v1/cluster/snapshot");
            let request = self.nodes.http.post(url).bearer_auth(OPERATOR);
            // Whether it is answered does not matter: the power may be gone by then.
            tokio::spawn(async move { drop(request.send().await) });
            self.pause(1, 60).await;
        }
    }

    /// The power of these nodes goes, at once.
    async fn cut(&mut self, victims: &[u64]) -> anyhow::Result<()> {
        for id in victims {
            freeze(&self.nodes, *id)?;
        }
        tokio::time::sleep(ANSWERS_ARRIVE).await;
        let mut before = Vec::new();
        for id in victims {
            self.coverage.half_snapshots += half_snapshots(&self.nodes.data(*id));
            before.push(contents(&self.nodes.data(*id)));
        }
        for id in victims {
            self.disk(*id).cut()?;
        }
        for id in victims {
            self.nodes.kill(*id);
        }
        for (id, before) in victims.iter().zip(before) {
            self.disk(*id).repower()?;
            if contents(&self.nodes.data(*id)) != before {
                self.coverage.lost_data += 1;
            }
        }
        Ok(())
    }

    /// Times the compaction of a copy of the node's data, and cuts the power at a random point of
    /// the real one.
    async fn cut_while_compacting(&mut self, id: u64) -> anyhow::Result<()> {
        self.nodes.kill(id);
        let compact = || self.nodes.mesto(&["compact", "--node", &id.to_string()]);
        let trial = self.nodes.data(id).with_extension("trial");
        folders::copy(&self.nodes.data(id), &trial);
        let began = std::time::Instant::now();
        let output = compact().env("MESTO_DATA_DIR", &trial).output()?;
        let took_ms = u64::try_from(began.elapsed().as_millis())?;
        ensure!(output.status.success(), "compact failed: {output:?}");
        folders::remove(&trial);

        let mut process = compact().stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
        self.pause(took_ms / 4, took_ms + 10).await;
        let cut = self.disk(id).cut();
        process.kill()?;
        process.wait()?;
        cut?;
        self.disk(id).repower()?;
        self.coverage.half_compactions +=
            usize::from(self.nodes.data(id).join("db.aside").exists());
        Ok(())
    }

    fn disk(&self, id: u64) -> &Disk {
        let at = NODES.iter().position(|node| *node == id);
        &self.disks[at.expect("a node of this cluster")]
    }

    /// Starts nodes whose power had gone, after each disk has been found sound.
    async fn power_on(&mut self, ids: &[u64]) -> anyhow::Result<()> {
        for id in ids {
            // A first start that was cut short before the store was made leaves nothing to verify.
            let (sound, said) = verify(&self.nodes, *id)?;
            ensure!(sound, "node {id} is damaged after the cut:\n{said}");
        }
        for id in ids {
            let logged = self.nodes.logged(*id).len();
            self.nodes.spawn(*id);
            self.nodes.try_answering(*id, "/livez").await?;
            let said = self.nodes.logged(*id).split_off(logged);
            ensure!(!said.contains("panicked"), "node {id} panicked:\n{said}");
            self.coverage.leftovers += said.matches("tables of the state are left over").count();
        }
        Ok(())
    }

    async fn note_purges(&mut self) -> anyhow::Result<()> {
        let view = self.nodes.view(NODES[0]).await;
        let view = view.context("the first node does not answer")?;
        self.coverage.purges += usize::from(view["purged"].as_u64().is_some());
        Ok(())
    }
}

impl Coverage {
    /// Prints what happened, and demands that what must have happened did.
    fn report(&self, count: usize) -> anyhow::Result<()> {
        let [all, one, witness, catching_up, compacting] = self.kinds;
        println!(
            "{count} cuts: {all} of all nodes, {one} of one, {witness} of the only one that knew, {catching_up} while \
             catching up, {compacting} while compacting ({} of them midway); {} at a snapshot",
            self.half_compactions, self.at_snapshot
        );
        println!(
            "{} disks lost something; {} snapshots were cut off half-written; {} starts found tables left over; \
             logs had been purged after {} cuts",
            self.lost_data, self.half_snapshots, self.leftovers, self.purges
        );
        if count >= 8 {
            ensure!(self.lost_data > 0, "no cut ever took anything: this run proves nothing");
            ensure!(self.purges > 0, "no log was ever purged: this run proves less than it says");
            ensure!(self.at_snapshot > 0, "no cut was made at a snapshot");
        }
        Ok(())
    }
}

/// Snapshot files that were begun and not yet put in place.
fn half_snapshots(data: &Path) -> usize {
    let entries = fs::read_dir(data.join("snapshots")).into_iter().flatten();
    let names = entries.flatten().map(|entry| entry.file_name());
    names.filter(|name| name.to_string_lossy().contains("aside")).count()
}

/// A digest of every file under `folder`, with its name.
fn contents(folder: &Path) -> Vec<(PathBuf, blake3::Hash)> {
    let digest = |path| {
        let bytes = fs::read(&path).unwrap_or_default();
        (path, blake3::hash(&bytes))
    };
    files(folder).into_iter().map(digest).collect()
}

/// Builds the library that makes every sync a lie.
pub(crate) fn build_no_sync(folder: &Path) -> anyhow::Result<PathBuf> {
    let source = folder.join("no_sync.c");
    fs::write(&source, include_str!("no_sync.c"))?;
    let library = folder.join("no_sync.so");
    let mut build = Command::new("cc");
    build.args(["-shared", "-fPIC", "-o"]).args([&library, &source]);
    let built = build.status().context("cannot run the C compiler")?;
    ensure!(built.success(), "the planted fault cannot be compiled");
    Ok(library)
}
