//! Damage to the files of a stopped node, and how the node handles it.
//!
//! Each trial damages one file: bits are flipped, a block is zeroed or filled with noise or with
//! another block of the file, the end is cut off, something is appended, the file is gone. Then the
//! node is started. It may
//!
//! - refuse, with a message and an exit code, and without a word of a panic;
//! - serve, because the damage does no harm: then it catches up to the very digest of the others,
//!   answers everything that was acknowledged from its own state, does so under new load too, and
//!   its directory is found sound afterwards;
//! - stop later with a message, when it comes upon the damage, or its scrub does.
//!
//! The node must not respond wrongly, panic, hang, or keep serving from data that `mesto verify`
//! reports as damaged. A node with a bad disk is replaced by a new node with a new id, as
//! docs/operating/nodes.md describes, and the cluster is then complete again.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use mesto_testing::api::WrongAnswer;
use mesto_testing::folders::{copy, files};
use mesto_testing::processes::Cluster;

use crate::load::People;
use crate::nodes::{empty_cluster, verify};
use crate::rng::Rng;

const PEOPLE: usize = 6;
/// A cluster remembers every node that it ever had, so after some replacements another one is made.
const TRIALS_PER_CLUSTER: usize = 12;
/// How often a node is killed and not stopped, so that it has not sealed its data last of all.
const KILLED_SHARE: f64 = 0.3;
/// How long a node may take to refuse or to serve.
const PATIENCE: Duration = Duration::from_secs(20);
const BLOCK_BYTES: usize = 4096;

/// The damage done to a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Damage {
    FlipBits(u64),
    ZeroBlock,
    NoiseBlock,
    /// A block is where another should be: a write went astray.
    WrongBlock,
    Truncate,
    Append,
    Delete,
}

const DAMAGES: [Damage; 8] = [
    Damage::FlipBits(1),
    Damage::FlipBits(16),
    Damage::ZeroBlock,
    Damage::NoiseBlock,
    Damage::WrongBlock,
    Damage::Truncate,
    Damage::Append,
    Damage::Delete,
];

/// The behaviour of a damaged node.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Outcome {
    Refused(String),
    Harmless,
    StoppedLater(String),
    /// The node never becomes ready. docs/operating/troubleshooting.md names this limit: a killed
    /// node has not sealed its last writes, so a damaged end looks like one that was never written.
    StaysBehind,
}

#[derive(Debug, Default)]
struct Coverage {
    refused: usize,
    harmless: usize,
    stopped_later: usize,
    stays_behind: usize,
    replaced: usize,
}

/// Damages files `count` times, or the `only` one of a data directory, on as many clusters as that
/// takes.
///
/// # Errors
/// The first thing that did not hold.
pub(crate) async fn run(
    folder: &Path,
    count: usize,
    only: Option<&str>,
    rng: &mut Rng,
) -> anyhow::Result<()> {
    let mut coverage = Coverage::default();
    let mut done = 0;
    while done < count {
        let cluster = folder.join(format!("cluster-{done}"));
        fs::create_dir_all(&cluster)?;
        let trials = TRIALS_PER_CLUSTER.min(count - done);
        let mut fixture = Fixture::prepare(&cluster, rng).await?;
        for number in done..done + trials {
            fixture.trial(number, only, &mut coverage).await?;
        }
        fixture.replace(&mut coverage).await?;
        done += trials;
    }
    println!(
        "{count} damages: {} refused, {} harmless, {} noticed later, {} left behind; {} nodes replaced",
        coverage.refused,
        coverage.harmless,
        coverage.stopped_later,
        coverage.stays_behind,
        coverage.replaced
    );
    ensure!(
        count < 8 || (coverage.refused > 0 && coverage.harmless > 0),
        "every damage came to the same: this run proves nothing"
    );
    Ok(())
}

struct Fixture<'a> {
    nodes: Cluster,
    people: People,
    /// The node whose files are damaged. It is stopped between two trials.
    victim: u64,
    /// Whether it was killed, and not stopped.
    killed: bool,
    /// Whether it has run on damaged files of sled.
    is_sled_damaged: bool,
    rng: &'a mut Rng,
}

impl<'a> Fixture<'a> {
    /// A cluster with some history, one node of which is stopped.
    async fn prepare(folder: &Path, rng: &'a mut Rng) -> anyhow::Result<Fixture<'a>> {
        let mut nodes = empty_cluster(folder);
        for _ in 0..3 {
            nodes.extend();
        }
        let nodes = nodes.try_begin().await?;
        let people = People::prepare(&nodes, PEOPLE, rng).await?;
        let mut fixture =
            Fixture { nodes, people, victim: 3, killed: false, is_sled_damaged: false, rng };
        fixture.load(1_500).await?;
        fixture.nodes.try_converge().await?;
        fixture.leave()?;
        Ok(fixture)
    }

    async fn load(&mut self, for_ms: u64) -> anyhow::Result<()> {
        let load = self.people.begin(&self.nodes);
        tokio::time::sleep(Duration::from_millis(for_ms)).await;
        self.people.end(load).await?;
        self.people.check(&self.nodes).await
    }

    async fn trial(
        &mut self,
        number: usize,
        only: Option<&str>,
        coverage: &mut Coverage,
    ) -> anyhow::Result<()> {
        let data = self.nodes.data(self.victim);
        let pristine = self.nodes.folder().join("pristine");
        copy(&data, &pristine);
        let file = match only {
            Some(name) => data.join(name),
            None => self.any_file(&data),
        };
        let (damage, size) = self.damage(&file)?;
        let name = file.strip_prefix(&data)?.display().to_string();
        let ended = if self.killed { "killed" } else { "stopped" };
        let what = format!("damage {number}: {damage:?} of {name} ({size} bytes), {ended}");
        let (sound, verified) = verify(&self.nodes, self.victim)?;
        no_panic(&verified).with_context(|| format!("{what}: mesto verify"))?;
        let began = Instant::now();
        let mut outcome = self.start_damaged().await.with_context(|| what.clone())?;
        if outcome == Outcome::Harmless {
            self.is_sled_damaged |= file.starts_with(data.join("db/state"));
            outcome = self.look_again().await.with_context(|| what.clone())?;
        }
        println!(
            "{what}: {}, {}  {:.1} s",
            if sound { "verified sound" } else { "found by verify" },
            match &outcome {
                Outcome::Refused(why) => format!("refused: {why}"),
                Outcome::Harmless => "harmless".to_owned(),
                Outcome::StoppedLater(why) => format!("noticed later: {why}"),
                Outcome::StaysBehind => "left behind, not ready".to_owned(),
            },
            began.elapsed().as_secs_f64()
        );
        match outcome {
            Outcome::Refused(_) => {
                coverage.refused += 1;
                // The node has sent nothing to its peers, so its old disk may be restored.
                fs::remove_dir_all(&data)?;
                fs::rename(&pristine, &data)?;
                return Ok(());
            }
            Outcome::Harmless => coverage.harmless += 1,
            Outcome::StoppedLater(_) => coverage.stopped_later += 1,
            Outcome::StaysBehind => coverage.stays_behind += 1,
        }
        fs::remove_dir_all(&pristine)?;
        if outcome != Outcome::Harmless {
            return self.replace(coverage).await.context(what);
        }
        Ok(())
    }

    fn any_file(&mut self, data: &Path) -> PathBuf {
        let files = files(data);
        // State and log are nearly all there is; the other files get their share.
        let part = match self.rng.below(10) {
            0..4 => Some("state"),
            4..8 => Some("journal"),
            _ => None,
        };
        let inside =
            |path: &&PathBuf| part.is_none_or(|part| path.starts_with(data.join("db").join(part)));
        let candidates: Vec<&PathBuf> = files.iter().filter(inside).collect();
        (*self.rng.pick(&candidates)).clone()
    }

    /// Damages a file. Returns the kind of damage and the file's earlier length.
    fn damage(&mut self, file: &Path) -> anyhow::Result<(Damage, u64)> {
        let damage = *self.rng.pick(&DAMAGES);
        let mut bytes = fs::read(file).with_context(|| format!("read {}", file.display()))?;
        let size = bytes.len();
        apply(damage, &mut bytes, self.rng);
        if damage == Damage::Delete {
            fs::remove_file(file)?;
        } else {
            fs::write(file, &bytes)?;
        }
        Ok((damage, u64::try_from(size)?))
    }

    async fn start_damaged(&mut self) -> anyhow::Result<Outcome> {
        let id = self.victim;
        let logged = self.nodes.logged(id).len();
        self.nodes.spawn(id);
        let deadline = Instant::now() + PATIENCE;
        while !self.nodes.answers(id, "/readyz").await {
            if let Some(why) = self.how_it_ended(logged)? {
                // A node that got this far may have voted, or acknowledged entries.
                let has_spoken = self.nodes.logged(id)[logged..].contains(" INFO mesto_raft");
                return Ok(if has_spoken {
                    Outcome::StoppedLater(why)
                } else {
                    Outcome::Refused(why)
                });
            }
            if Instant::now() > deadline {
                self.nodes.kill(id);
                if self.killed {
                    return Ok(Outcome::StaysBehind);
                }
                bail!("it neither serves nor refuses:\n{}", self.nodes.log_tail(id));
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        match self.serve_and_stop().await {
            Ok(()) => {
                no_panic(&self.nodes.logged(id)[logged..])?;
                Ok(Outcome::Harmless)
            }
            // If the node did not respond, it must have stopped and logged the reason.
            Err(error) if !error.is::<WrongAnswer>() && self.nodes.runs(id) => {
                let stopped = self.await_end(logged).await?;
                stopped.ok_or_else(|| error.context(self.nodes.log_tail(id)))
            }
            Err(error) => Err(error.context(self.nodes.log_tail(id))),
        }
    }

    /// The node has served correctly for a second, which may be less than its scrub takes. If its
    /// directory is damaged, it must detect that by itself, without any request.
    async fn look_again(&mut self) -> anyhow::Result<Outcome> {
        let (sound, said) = verify(&self.nodes, self.victim)?;
        no_panic(&said)?;
        if sound {
            return Ok(Outcome::Harmless);
        }
        // Only sled takes in damage without a word, and may show it some starts later. All else is
        // checked whole at each start.
        ensure!(self.is_sled_damaged, "it served, and is damaged afterwards:\n{said}");
        let logged = self.nodes.logged(self.victim).len();
        self.nodes.spawn(self.victim);
        let stopped = self.await_end(logged).await?;
        stopped.with_context(|| format!("it serves on, though it is damaged:\n{said}"))
    }

    async fn await_end(&mut self, logged: usize) -> anyhow::Result<Option<Outcome>> {
        let deadline = Instant::now() + PATIENCE;
        while Instant::now() < deadline {
            if let Some(why) = self.how_it_ended(logged)? {
                return Ok(Some(Outcome::StoppedLater(why)));
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        Ok(None)
    }

    /// All that a sound node can do.
    async fn serve_and_stop(&mut self) -> anyhow::Result<()> {
        let id = self.victim;
        self.nodes.try_converge().await?;
        self.people.check_locally(&self.nodes, id).await?;
        self.people.check(&self.nodes).await?;
        self.load(300).await?;
        self.nodes.try_converge().await?;
        self.people.check_locally(&self.nodes, id).await?;
        self.leave()
    }

    /// Ends the patient, in one way or the other.
    fn leave(&mut self) -> anyhow::Result<()> {
        self.killed = self.rng.chance(KILLED_SHARE);
        if self.killed {
            self.nodes.kill(self.victim);
            Ok(())
        } else {
            self.nodes.try_terminate(self.victim)
        }
    }

    /// The last words of the patient, if it has ended; they must be understandable.
    fn how_it_ended(&mut self, logged: usize) -> anyhow::Result<Option<String>> {
        if self.nodes.exit_status(self.victim).is_none() {
            return Ok(None);
        }
        let status = self.nodes.reap(self.victim);
        let said = self.nodes.logged(self.victim).split_off(logged);
        no_panic(&said)?;
        ensure!(status.code() == Some(1), "it ended with {status}:\n{said}");
        let mut lines = said.lines().rev();
        let why = lines.find_map(|line| line.strip_prefix("error: "));
        let why = why.with_context(|| format!("it ended without a reason:\n{said}"))?;
        Ok(Some(why.to_owned()))
    }

    /// Replaces the victim with a new node under a new id, as docs/operating/nodes.md tells
    /// operators to do for a dead machine.
    async fn replace(&mut self, coverage: &mut Coverage) -> anyhow::Result<()> {
        let old = self.victim;
        if self.nodes.runs(old) {
            self.nodes.kill(old);
        }
        let new = self.nodes.extend();
        self.nodes.spawn(new);
        self.nodes.try_answering(new, "/livez").await?;
        self.nodes.try_add(new, &[])?;
        self.nodes.try_done(&["cluster", "remove-node", "--id", &old.to_string()])?;
        self.nodes.forget(old);
        (self.victim, self.is_sled_damaged) = (new, false);
        self.nodes.try_ready().await?;
        self.nodes.try_converge().await?;
        self.people.check_locally(&self.nodes, new).await?;
        self.load(300).await?;
        self.nodes.try_converge().await?;
        coverage.replaced += 1;
        self.leave()?;
        let (sound, said) = verify(&self.nodes, new)?;
        ensure!(sound, "the new node is damaged:\n{said}");
        Ok(())
    }
}

fn no_panic(said: &str) -> anyhow::Result<()> {
    for word in ["panicked", "RUST_BACKTRACE"] {
        ensure!(!said.contains(word), "an operator is shown a panic:\n{said}");
    }
    Ok(())
}

/// Damages a file. A harm that changes nothing, like a block of zeros that is zeroed, is none, so
/// it is done again elsewhere; where it never can be, as in a file of one block, a bit is flipped.
fn apply(damage: Damage, bytes: &mut Vec<u8>, rng: &mut Rng) {
    if damage == Damage::Delete {
        return;
    }
    let whole = bytes.clone();
    for _ in 0..100 {
        apply_once(damage, bytes, rng);
        if *bytes != whole {
            return;
        }
    }
    apply_once(Damage::FlipBits(1), bytes, rng);
    assert_ne!(*bytes, whole, "one bit is another");
}

fn apply_once(damage: Damage, bytes: &mut Vec<u8>, rng: &mut Rng) {
    let length = bytes.len();
    if length == 0 {
        // Nothing but growing can happen to an empty file.
        bytes.push(0x5a);
        return;
    }
    match damage {
        Damage::FlipBits(count) => {
            for _ in 0..count {
                let block = block(bytes, rng);
                block[rng.index(block.len())] ^= 1 << rng.below(8);
            }
        }
        Damage::ZeroBlock => block(bytes, rng).fill(0),
        Damage::NoiseBlock => {
            let mut noise = rng.fork();
            for byte in block(bytes, rng) {
                *byte = u8::try_from(noise.below(256)).expect("it is below 256");
            }
        }
        Damage::WrongBlock => {
            let other = block(bytes, rng).to_vec();
            for (byte, other) in block(bytes, rng).iter_mut().zip(other) {
                *byte = other;
            }
        }
        Damage::Truncate => bytes.truncate(rng.index(length)),
        Damage::Append => {
            let count = 1 + rng.index(10_000);
            bytes.resize(length + count, 0xa5);
        }
        Damage::Delete => {}
    }
}

/// One block of a file that is not empty; mostly one that holds something, since files are filled
/// with zeros ahead.
fn block<'b>(bytes: &'b mut [u8], rng: &mut Rng) -> &'b mut [u8] {
    let used = |(_, block): &(usize, &[u8])| block.iter().any(|byte| *byte != 0);
    let mut blocks: Vec<usize> = (0..bytes.len().div_ceil(BLOCK_BYTES)).collect();
    let filled: Vec<usize> =
        bytes.chunks(BLOCK_BYTES).enumerate().filter(used).map(|(at, _)| at).collect();
    if !filled.is_empty() && rng.chance(0.9) {
        blocks = filled;
    }
    let from = *rng.pick(&blocks) * BLOCK_BYTES;
    let to = (from + BLOCK_BYTES).min(bytes.len());
    &mut bytes[from..to]
}
