//! Three nodes of Mesto, as `scripts/cluster` runs them. Dropping it stops them.

use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use serde_json::Value;

use super::Place;
use crate::counter::SyncCounter;
use crate::procs::run;
use crate::relay::Relay;

const NODES: u16 = 3;

/// A cluster managed by `scripts/cluster`.
#[derive(Debug)]
pub(crate) struct MestoCluster {
    script: PathBuf,
    data: PathBuf,
    ports: u16,
    counter: SyncCounter,
    relays: Vec<Relay>,
}

impl MestoCluster {
    pub(crate) async fn start(place: &Place) -> anyhow::Result<Self> {
        let mut cluster = Self {
            script: place.root.join("scripts/cluster"),
            data: place.folder("mesto"),
            ports: place.ports,
            counter: SyncCounter::new(&place.folder("mesto-syncs"))?,
            relays: Vec::new(),
        };
        std::fs::create_dir_all(&cluster.data)?;
        cluster.up(&["--fresh"]).await?;
        if !place.round_trip.is_zero() {
            cluster.delay_links(place.round_trip).await?;
        }
        Ok(cluster)
    }

    /// Puts a relay at each node's peer address, and restarts the nodes behind them.
    async fn delay_links(&mut self, round_trip: Duration) -> anyhow::Result<()> {
        run(self.command(&["down"])).await?;

        let path = self.data.join("cluster.toml");
        let mut text = std::fs::read_to_string(&path).context("the configuration")?;
        for node in 1..=NODES {
            let peer_port = self.ports + 10 + node;
            let listen_port = peer_port + 10;
            let peer = format!("peer = \"127.0.0.1:{peer_port}\"\n");
            ensure!(text.contains(&peer), "the configuration has no {peer}");

            let both = format!("{peer}peer_listen = \"127.0.0.1:{listen_port}\"\n");
            text = text.replace(&peer, &both);
            self.relays.push(Relay::start(peer_port, listen_port, round_trip)?);
        }
        std::fs::write(&path, text)?;

        self.up(&[]).await
    }

    async fn up(&self, more: &[&str]) -> anyhow::Result<()> {
        let mut up = self.command(&[&["up", "--no-demo"], more].concat());
        self.counter.apply(&mut up);
        run(up).await.map(drop)
    }

    /// Sets a number in the configuration and starts the nodes again.
    pub(crate) async fn set(&self, key: &str, value: u32) -> anyhow::Result<()> {
        run(self.command(&["down"])).await?;
        let path = self.data.join("cluster.toml");
        let text = std::fs::read_to_string(&path).context("the configuration")?;
        let mut found = false;
        let mut changed = String::with_capacity(text.len());
        for line in text.lines() {
            let is_it = line.split_once('=').is_some_and(|(name, _)| name.trim() == key);
            found |= is_it;
            changed += &if is_it { format!("{key} = {value}") } else { line.to_owned() };
            changed.push('\n');
        }
        ensure!(found, "the configuration has no {key}");
        std::fs::write(&path, changed)?;
        self.up(&[]).await
    }

    fn command(&self, verb: &[&str]) -> Command {
        let mut command = Command::new(&self.script);
        command
            .args(verb)
            .env("MESTO_DATA", &self.data)
            .env("MESTO_HTTP_BASE", self.ports.to_string())
            .env("MESTO_PEER_BASE", (self.ports + 10).to_string());
        command
    }

    /// Where each node serves clients.
    pub(crate) fn addresses(&self) -> Vec<String> {
        let ports = (1..=NODES).map(|node| self.ports + node);
        ports.map(|port| format!("127.0.0.1:{port}")).collect()
    }

    /// Where the leader serves clients.
    pub(crate) async fn leader(&self) -> anyhow::Result<String> {
        let text = run(self.command(&["status", "--json"])).await?;
        let status: Value = serde_json::from_str(&text)?;
        let leader = status["leader"].as_u64().context("Mesto has no leader")?;
        let at = usize::try_from(leader)?.checked_sub(1);
        let address = at.and_then(|at| self.addresses().into_iter().nth(at));
        address.context("a leader that is no node")
    }

    /// Where a follower serves clients.
    pub(crate) async fn follower(&self) -> anyhow::Result<String> {
        let leader = self.leader().await?;
        let follower = self.addresses().into_iter().find(|address| *address != leader);
        follower.context("Mesto has no follower")
    }

    pub(crate) fn operator(&self) -> anyhow::Result<String> {
        let text = std::fs::read_to_string(self.data.join("operator.token"));
        Ok(text.context("the operator's token")?.trim().to_owned())
    }

    /// The processes of the nodes, as they run now.
    pub(crate) fn pids(&self) -> anyhow::Result<Vec<u32>> {
        (1..=NODES)
            .map(|node| {
                let path = self.data.join(format!("run/node-{node}.pid"));
                let text = std::fs::read_to_string(&path)
                    .with_context(|| format!("cannot read {}", path.display()))?;
                Ok(text.trim().parse()?)
            })
            .collect()
    }

    /// Syncs of all nodes so far.
    pub(crate) fn syncs(&mut self) -> anyhow::Result<u64> {
        self.counter.read()
    }
}

impl Drop for MestoCluster {
    fn drop(&mut self) {
        let stopped = self.command(&["down"]).output();
        if !stopped.is_ok_and(|output| output.status.success()) {
            eprintln!("mesto: the nodes in {} could not be stopped", self.data.display());
        }
    }
}
