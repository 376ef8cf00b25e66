//! The cluster of a chaos run: real nodes behind proxies.
//!
//! Their clocks, `strace` and small disks inject faults.

use std::collections::BTreeMap;
use std::fs;
use std::net::SocketAddr;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use anyhow::Context as _;
use mesto_testing::faketime;
use mesto_testing::processes::{self, chosen_binary, free_port};
use mesto_testing::waits::{Deadline, Limits};

use crate::proxy::Net;
use crate::tools::{self, Tools};

/// A disk that can be filled: whose it is at first, and how much it holds.
#[derive(Clone, Copy)]
pub(crate) struct SmallDisk {
    pub(crate) node: u64,
    pub(crate) megabytes: u64,
}

/// How long a cluster that is healed may take until every node serves again.
const RECOVERY_LIMIT: Duration = Duration::from_secs(45);

/// Settings that differ from the defaults: snapshots and purges come within minutes, sessions
/// outlive the run, and reads and writes that find no leader are told so while the fault lasts.
fn settings() -> String {
    format!(
        "[raft]\nsnapshot_every_entries = 1000\nkeep_log_entries = 200\n\
         [sign_in]\naccess_token_ttl_s = 86400\n\
         [http]\nwrite_ms = {WRITE_MS}\nread_ms = {READ_MS}\n\
         [log]\nlevel = \"info\"\n"
    )
}

/// How long a node tries to have a write decided, in milliseconds.
pub(crate) const WRITE_MS: u64 = 1_500;
/// How long it tries to have a read confirmed, in milliseconds.
const READ_MS: u64 = 1_000;

/// A cluster with its fault injectors. It does not implement `DerefMut`, because each start and end
/// of a node must also open or close the node's proxy.
pub(crate) struct Cluster {
    nodes: processes::Cluster,
    pub(crate) net: Net,
    pub(crate) read_only: Vec<u64>,
    tools: Tools,
    /// The `strace` process attached to each traced node.
    tracers: BTreeMap<u64, Child>,
    /// The nodes whose data is on a small file system: one, or two while another takes its place.
    small_disks: Vec<u64>,
    small_disk_mb: u64,
}

impl Deref for Cluster {
    type Target = processes::Cluster;

    fn deref(&self) -> &Self::Target {
        &self.nodes
    }
}

impl Cluster {
    /// `size` nodes, started, made a cluster, serving. Their data and logs are in `folder`; one has
    /// a small file system, where one can be mounted.
    pub(crate) async fn start(
        folder: &Path,
        size: u64,
        small_disk: SmallDisk,
        tools: Tools,
    ) -> anyhow::Result<Self> {
        Self::start_with(folder, size, &settings(), Some(small_disk), tools).await
    }

    /// The same, with a configuration that begins with `settings`.
    pub(crate) async fn start_with(
        folder: &Path,
        size: u64,
        settings: &str,
        small_disk: Option<SmallDisk>,
        tools: Tools,
    ) -> anyhow::Result<Self> {
        let mut nodes = processes::Cluster::empty(folder, settings, chosen_binary());
        nodes.http = mesto_raft::http_client_builder().pool_max_idle_per_host(64).build()?;
        nodes.limits =
            Limits { until: RECOVERY_LIMIT, leader: RECOVERY_LIMIT, converge: RECOVERY_LIMIT };
        let mut cluster = Self {
            nodes,
            net: Net::new(),
            read_only: Vec::new(),
            tools,
            tracers: BTreeMap::new(),
            small_disks: Vec::new(),
            small_disk_mb: small_disk.map_or(0, |disk| disk.megabytes),
        };
        for _ in 0..size {
            cluster.extend()?;
        }
        if let Some(disk) = small_disk {
            cluster.mount_small_disk(disk.node)?;
        }
        for id in cluster.ids() {
            cluster.spawn(id).await?;
        }
        cluster.try_initialize().await?;
        Ok(cluster)
    }

    pub(crate) async fn add_read_only(&mut self) -> anyhow::Result<()> {
        let id = self.extend()?;
        self.spawn(id).await?;
        self.try_answering(id, "/livez").await?;
        self.try_add(id, &["--read-only"])?;
        self.read_only.push(id);
        self.try_ready().await
    }

    pub(crate) fn voters(&self) -> Vec<u64> {
        self.ids().into_iter().filter(|id| !self.read_only.contains(id)).collect()
    }

    /// Adds a node to the configuration, and returns its id.
    pub(crate) fn extend(&mut self) -> anyhow::Result<u64> {
        let id = self.next_id();
        fs::create_dir_all(self.disk(id))?;
        self.set_clock(id, 0);
        let data = format!("node-{id}/data");
        self.nodes.configure(id, data, Some(free_port()));
        Ok(id)
    }

    /// Takes a node that has left for good out of the configuration.
    pub(crate) fn forget(&mut self, id: u64) {
        self.unmount_small_disk(id);
        self.nodes.forget(id);
    }

    /// The folder that holds a node's data directory. A small disk is mounted there.
    pub(crate) fn disk(&self, id: u64) -> PathBuf {
        self.folder().join(format!("node-{id}"))
    }

    /// Returns the file from which libfaketime reads the node's clock.
    fn clock_file(&self, id: u64) -> PathBuf {
        self.folder().join(format!("node-{id}.clock"))
    }

    /// The node whose data is on a small file system, if there is one.
    pub(crate) fn small_disk(&self) -> Option<u64> {
        self.small_disks.last().copied()
    }

    /// Gives node `id`, which has no data yet, a small disk, where one can be mounted.
    pub(crate) fn mount_small_disk(&mut self, id: u64) -> anyhow::Result<()> {
        if self.tools.tmpfs {
            tools::mount(&self.disk(id), self.small_disk_mb)?;
            self.small_disks.push(id);
        }
        Ok(())
    }

    fn unmount_small_disk(&mut self, id: u64) {
        if let Some(number) = self.small_disks.iter().position(|other| *other == id) {
            self.small_disks.remove(number);
            let folder = self.disk(id);
            if !tools::unmount(&folder) {
                eprintln!("chaos: {} is still mounted", folder.display());
            }
        }
    }

    pub(crate) async fn spawn(&mut self, id: u64) -> anyhow::Result<()> {
        let mut command = self.serve(id);
        if let Some(faketime) = &self.tools.faketime {
            faketime.preload(&mut command, &self.clock_file(id));
        }
        self.nodes.spawn_as(id, command);
        self.net.register(id, self.pid(id));
        let (proxy, peer) = self.peer_ports(id);
        let target = SocketAddr::from(([127, 0, 0, 1], peer));
        let opened = self.net.open(id, proxy, target).await;
        opened.with_context(|| format!("port {proxy} of node {id}'s proxy is taken"))
    }

    /// SIGKILL; waits for the end.
    pub(crate) fn kill(&mut self, id: u64) {
        self.untrace(id);
        self.nodes.kill(id);
        self.net.close(id);
    }

    /// SIGTERM; waits for a good end.
    pub(crate) fn try_terminate(&mut self, id: u64) -> anyhow::Result<()> {
        self.nodes.try_terminate(id)?;
        self.net.close(id);
        Ok(())
    }

    /// Waits until node `id` has ended by itself.
    pub(crate) fn ended(&mut self, id: u64, limit: Duration) -> anyhow::Result<ExitStatus> {
        self.try_end(id, limit)?;
        Ok(self.exited(id).expect("it has just ended"))
    }

    /// Waits until node `id` has ended, or has applied something that is newer than this call,
    /// which a node whose log has failed never does. Gives the exit status if it has ended.
    pub(crate) async fn ended_or_goes_on(&mut self, id: u64) -> anyhow::Result<Option<ExitStatus>> {
        let mut patience = Deadline::of(RECOVERY_LIMIT);
        let mut newest = None;
        loop {
            if let Some(status) = self.exited(id) {
                return Ok(Some(status));
            }
            if newest.is_none() {
                let leader = self.try_leader().await?;
                let view = self.view(leader).await;
                newest = view.and_then(|view| view["last_log"].as_u64());
            } else if let Some(view) = self.view(id).await
                && view["applied"].as_u64() > newest
            {
                return Ok(None);
            }
            anyhow::ensure!(!patience.is_over(), "node {id} neither ends nor goes on");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    /// The exit status of node `id`, if its process has just been found to be gone.
    pub(crate) fn exited(&mut self, id: u64) -> Option<ExitStatus> {
        self.exit_status(id)?;
        self.net.close(id);
        self.untrace(id);
        Some(self.nodes.reap(id))
    }

    pub(crate) async fn try_leader(&self) -> anyhow::Result<u64> {
        self.try_leader_but(None).await
    }

    /// Offsets a node's wall clock by `seconds`, which may be negative.
    pub(crate) fn set_clock(&self, id: u64, seconds: i64) {
        faketime::set_clock(&self.clock_file(id), &format!("{seconds:+}"));
    }

    /// Lets `strace` interfere with the system calls of node `id` that make data durable.
    pub(crate) async fn trace(&mut self, id: u64, injection: &str) -> anyhow::Result<()> {
        let calls = "fsync,fdatasync,sync_file_range,msync";
        let pid = self.pid(id);
        let log = fs::File::create(self.strace_log(id))?;
        let mut tracer = Command::new("strace");
        tracer.args(["-f", "-qq", "-p", &pid.to_string()]);
        tracer.args([
            "-e",
            &format!("trace={calls}"),
            "-e",
            &format!("inject={calls}:{injection}"),
        ]);
        let tracer = tracer.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log).spawn()?;
        self.tracers.insert(id, tracer);
        let mut patience = Deadline::of(Duration::from_secs(5));
        while !is_traced(pid) {
            anyhow::ensure!(!patience.is_over(), "strace could not attach to node {id}");
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        Ok(())
    }

    /// Ends what [`Cluster::trace`] began, if it did. Gives how many calls were delayed.
    pub(crate) fn untrace(&mut self, id: u64) -> usize {
        let Some(mut tracer) = self.tracers.remove(&id) else {
            return 0;
        };
        // On this signal it lets go of the process before it ends.
        processes::Cluster::signal_pid(tracer.id(), "INT");
        let _ = tracer.wait();
        let said = fs::read_to_string(self.strace_log(id)).unwrap_or_default();
        said.lines().filter(|line| line.contains("(DELAYED)")).count()
    }

    /// Returns the panics in the nodes' logs. No node may panic, under any fault.
    pub(crate) fn panics(&self) -> Vec<String> {
        let mut found = Vec::new();
        // Nodes that have left count too.
        for id in 1..self.next_id() {
            let log = self.logged(id);
            let panics = log.lines().filter(|line| line.contains("panicked"));
            found.extend(panics.map(|line| format!("node {id}: {line}")));
        }
        found
    }

    /// Returns the path of the `strace` log for a node.
    fn strace_log(&self, id: u64) -> PathBuf {
        self.folder().join(format!("node-{id}.strace"))
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for id in self.ids() {
            if self.runs(id) {
                self.kill(id);
            }
            self.unmount_small_disk(id);
        }
    }
}

fn is_traced(pid: u32) -> bool {
    let Ok(threads) = fs::read_dir(format!("/proc/{pid}/task")) else {
        return false;
    };
    threads.flatten().all(|thread| {
        let status = fs::read_to_string(thread.path().join("status")).unwrap_or_default();
        status.lines().any(|line| line.starts_with("TracerPid:") && !line.ends_with("\t0"))
    })
}
