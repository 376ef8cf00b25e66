//! Three machines set up by `init` and `join`, their processes and clocks, and the steps so far.

use std::assert_matches;
use std::collections::BTreeSet;
use std::fmt::Display;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, Instant};

use jiff::{SignedDuration, Timestamp};
use mesto_testing::faketime::{self, Faketime};
use mesto_testing::folders::{copy, remove};
use parking_lot::Mutex;
use tokio::task::JoinSet;

use super::archive::ArchiveRecord;
use super::judge::Judge;
use super::load::Client;
use crate::cluster::processes::Cluster;
use crate::rng::Rng;

pub(super) const MACHINES: [u64; 3] = [1, 2, 3];
/// Not a machine, but a copy of the first one's folder from before its first start.
pub(super) const SAFE: u64 = 0;
/// The machine of a clone. No client uses it.
pub(super) const CLONE: u64 = 4;
/// How long anything may take that must happen.
pub(super) const PATIENCE: Duration = Duration::from_secs(60);

/// It ends in the table `[backup]`. Raft's timers are slow enough for debug builds on a busy
/// machine.
const SETTINGS: &str = "
[storage]
low_disk_mb = 0
[raft]
heartbeat_ms = 150
election_min_ms = 800
election_max_ms = 1600
quorum_loss_probe_ms = 3200
[mail]
transport = 'off'
[log]
level = 'info,mesto::http=error'
[backup]
full_every_s = 10
";

pub(super) struct Site {
    load: JoinSet<()>,
    /// Only its processes, ports and folder are used: each machine has its own configuration.
    nodes: Cluster,
    binary: PathBuf,
    faketime: Faketime,
    clients: Vec<Client>,
    paused: BTreeSet<u64>,
    began: Instant,
    steps: Vec<String>,
    seed: u64,
    replay: String,
    pub(super) rng: Rng,
    pub(super) auto_join: bool,
    pub(super) judge: Arc<Mutex<Judge>>,
    pub(super) archive: ArchiveRecord,
    /// The cluster that was whole at the start of this round.
    pub(super) production: String,
    /// The machines that were stopped or paused in this round.
    pub(super) touched: BTreeSet<u64>,
    /// The cluster whose folders were copied when all its nodes had stopped, and the time of that.
    pub(super) old_disks: Option<(String, Instant)>,
    /// Earlier contents of each machine's `cluster.toml`.
    pub(super) old_configs: Vec<(u64, String)>,
}

impl Site {
    pub(super) async fn set_up(seed: u64, replay: String) -> Self {
        let binary = std::env::var_os("MESTO_BIN");
        let mut site = Self {
            load: JoinSet::new(),
            nodes: Cluster::prepare(CLONE, ""),
            binary: binary.map_or_else(|| env!("CARGO_BIN_EXE_mesto").into(), PathBuf::from),
            faketime: Faketime::find().expect("faketime is installed"),
            clients: Vec::new(),
            paused: BTreeSet::new(),
            began: Instant::now(),
            steps: Vec::new(),
            seed,
            replay,
            rng: Rng::new(seed, "details"),
            auto_join: false,
            judge: Arc::default(),
            archive: ArchiveRecord::default(),
            production: String::new(),
            touched: BTreeSet::new(),
            old_disks: None,
            old_configs: Vec::new(),
        };
        site.note(format!("seed {seed}"));
        fs::create_dir(site.path("archive")).expect("our own folder");
        let hour = Timestamp::from_second(Timestamp::now().as_second() / 3_600 * 3_600);
        let first_hour = hour.expect("a time") + SignedDuration::from_hours(24);
        for machine in MACHINES {
            site.set_clock(machine, 0);
            let client = Client {
                machine,
                http: site.nodes.http.clone(),
                url: site.nodes.url(machine, ""),
                token_file: site.file(machine, "operator.token"),
                process: Arc::default(),
                is_idle: Arc::default(),
            };
            site.clients.push(client.clone());
            site.load.spawn(client.keep_booking(Arc::clone(&site.judge), site.began, first_hour));
        }
        site.set_clock(CLONE, 0);
        site.init(1);
        copy(&site.file(1, ""), &site.file(SAFE, ""));
        site.start(1).await;
        let booking = site.until("the first booking", async |site| {
            site.judge.lock().booking_since(site.began).pop_first()
        });
        site.production = booking.await;
        for machine in [2, 3] {
            site.join(machine, 1);
            site.start(machine).await;
        }
        site.await_whole().await;
        site.check_shipping().await;
        site
    }

    pub(super) fn note(&mut self, step: impl Display) {
        let line = format!("{:6.1} s  {step}", self.began.elapsed().as_secs_f32());
        eprintln!("{line}");
        self.steps.push(line);
    }

    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.nodes.folder().join(name)
    }

    /// A file in a machine's folder.
    pub(super) fn file(&self, machine: u64, name: &str) -> PathBuf {
        self.path(&format!("machine-{machine}/{name}")).components().collect()
    }

    pub(super) fn client(&self, machine: u64) -> &Client {
        let client = self.clients.iter().find(|it| it.machine == machine);
        client.expect("one of the machines")
    }

    pub(super) fn address(&self, machine: u64) -> String {
        self.nodes.address(machine)
    }

    /// Those for clients and for peers.
    pub(super) fn addresses(&self, machine: u64) -> (String, String) {
        self.nodes.addresses(machine)
    }

    fn command(&self, machine: u64, line: &str) -> Command {
        let mut command = Command::new(&self.binary);
        command.args(line.split(' ')).current_dir(self.path("")).env_clear();
        command.env("MESTO_CONFIG", self.file(machine, "cluster.toml"));
        command
    }

    /// Runs a command on a machine. Both results hold all its output.
    pub(super) fn ask(&self, machine: u64, line: &str) -> Result<String, String> {
        let output = self.command(machine, line).output().expect("mesto runs");
        let said = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert_matches!(output.status.code(), Some(0..=2), "`mesto {line}` crashed: {said}");
        if output.status.success() { Ok(said) } else { Err(said) }
    }

    /// The same, recorded as a step.
    pub(super) fn mesto(&mut self, machine: u64, line: &str) -> Result<String, String> {
        let result = self.ask(machine, line);
        let shown: Vec<_> =
            line.split(' ').map(|it| if it.len() > 60 { "TOKEN" } else { it }).collect();
        self.note(format!("    {machine}$ mesto {}", shown.join(" ")));
        if let Err(said) = &result {
            let (_, cause) = said.split_once("error: ").unwrap_or(("", said));
            self.note(format!("       {}", cause.lines().next().unwrap_or_default()));
        }
        result
    }

    #[track_caller]
    pub(super) fn must(&mut self, machine: u64, line: &str) -> String {
        let result = self.mesto(machine, line);
        result.unwrap_or_else(|said| panic!("a command failed on machine {machine}: {said}"))
    }

    /// Runs `init` or `join` in a new folder.
    fn install(&mut self, machine: u64, verb: &str) -> String {
        remove(&self.file(machine, ""));
        let (http, peer) = self.nodes.addresses(machine);
        self.must(machine, &format!("{verb} --dir machine-{machine} --http {http} --peer {peer}"));
        let config =
            fs::read_to_string(self.file(machine, "cluster.toml")).expect("it was written");
        self.old_configs.push((machine, config.clone()));
        config
    }

    /// Runs `init`, and turns continuous backup on.
    pub(super) fn init(&mut self, machine: u64) {
        let config = self.install(machine, "init");
        let settings = format!("{SETTINGS}to = {:?}\n", self.path("archive"));
        fs::write(self.file(machine, "cluster.toml"), config + &settings).expect("our own file");
    }

    pub(super) fn token(&mut self, member: u64) -> String {
        let printed = self.must(member, "cluster token --timeout-s 60");
        printed.lines().next().expect("a token").to_owned()
    }

    pub(super) fn join(&mut self, machine: u64, member: u64) {
        let token = self.token(member);
        self.install(machine, &format!("join {token} --timeout-s 60"));
    }

    fn clock_file(&self, machine: u64) -> PathBuf {
        self.path(&format!("clock-{machine}"))
    }

    pub(super) fn set_clock(&self, machine: u64, days: i32) {
        faketime::set_clock(&self.clock_file(machine), &format!("{days:+}d"));
    }

    /// Whether the machine has a process, which may be paused.
    pub(super) fn is_running(&self, machine: u64) -> bool {
        let stat = || fs::read_to_string(format!("/proc/{}/stat", self.nodes.pid(machine)));
        self.nodes.runs(machine) && !stat().expect("our own child").contains(") Z ")
    }

    /// Whether its node responds, which it does even while it waits to join.
    pub(super) async fn is_alive(&self, machine: u64) -> bool {
        self.nodes.answers(machine, "/livez").await
    }

    /// Starts the machine's node, unless it runs.
    pub(super) async fn start(&mut self, machine: u64) {
        if self.is_running(machine) {
            return;
        }
        self.stop(machine);
        let process = Arc::clone(&self.client(machine).process);
        let _process = process.lock().await;
        self.spawn(machine);
        self.judge.lock().set_silenced(machine, false);
    }

    pub(super) fn spawn(&mut self, machine: u64) {
        self.note(format!("    {machine}$ mesto serve"));
        let mut command = self.command(machine, "serve");
        self.add_auto_join(machine, &mut command);
        self.faketime.preload(&mut command, &self.clock_file(machine));
        self.nodes.spawn_as(machine, command);
    }

    /// Kills the machine's node, if it has one.
    pub(super) fn stop(&mut self, machine: u64) {
        if self.nodes.runs(machine) {
            self.judge.lock().set_silenced(machine, true);
            self.nodes.kill(machine);
            self.paused.remove(&machine);
            self.touched.insert(machine);
            self.note(format!("    {machine}$ kill -KILL"));
        }
    }

    /// Pauses the machine's node, and returns whether it was running.
    pub(super) fn pause(&mut self, machine: u64) -> bool {
        let is_new = self.is_running(machine) && self.paused.insert(machine);
        if is_new {
            self.judge.lock().set_silenced(machine, true);
            self.nodes.pause(machine, true);
            self.touched.insert(machine);
            self.note(format!("    {machine}$ kill -STOP"));
        }
        is_new
    }

    pub(super) fn resume_all(&mut self) {
        for machine in std::mem::take(&mut self.paused) {
            self.judge.lock().meet();
            self.judge.lock().set_silenced(machine, false);
            self.nodes.pause(machine, false);
            self.note(format!("    {machine}$ kill -CONT"));
        }
    }

    /// The machines whose nodes run and are not paused.
    pub(super) fn awake(&self) -> Vec<u64> {
        let is_awake = |machine: &u64| self.is_running(*machine) && !self.paused.contains(machine);
        MACHINES.into_iter().filter(is_awake).collect()
    }

    /// Polls until `probe` has a result or the time is up. Every wait fails at once if two clusters
    /// book.
    pub(super) async fn within<T>(
        &self,
        time: Duration,
        probe: impl AsyncFn(&Self) -> Option<T>,
    ) -> Option<T> {
        let deadline = Instant::now() + time;
        loop {
            let found = probe(self).await;
            let violation = self.judge.lock().violation.clone();
            assert!(violation.is_none(), "{}", violation.unwrap_or_default());
            if found.is_some() || Instant::now() > deadline {
                return found;
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    }

    pub(super) async fn until<T>(&self, what: &str, probe: impl AsyncFn(&Self) -> Option<T>) -> T {
        let found = self.within(PATIENCE, probe).await;
        found.unwrap_or_else(|| {
            let (Ok(status) | Err(status)) =
                self.ask(self.awake().pop().unwrap_or(1), "cluster status");
            panic!("waited in vain for {what}\n{status}")
        })
    }

    /// Lets the load run.
    pub(super) async fn wait(&self, time: Duration) {
        self.within(time, async |_| None::<()>).await;
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            return;
        }
        let logs = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("slips-{}", self.seed));
        let _ = fs::create_dir_all(&logs);
        let _ = fs::write(logs.join("steps"), self.steps.join("\n"));
        for name in MACHINES.map(|machine| format!("node-{machine}.log")) {
            let _ = fs::copy(self.path(&name), logs.join(&name));
        }
        eprintln!(
            "seed {} failed after the steps above. The steps and the nodes' logs are in {}. Replay it with: {}",
            self.seed,
            logs.display(),
            self.replay
        );
    }
}
