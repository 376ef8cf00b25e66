//! hiqlite: SQLite behind Raft, inside three processes that each serve the endpoint.
//!
//! It is a library, meant to live in an application, so the application is here: this program,
//! started as `serve-hiqlite`, with the same endpoint that stands in front of PostgreSQL. Its
//! durable mode is `wal_sync = Immediate`: the log is synced before Raft is told that it was
//! appended. (By default it is synced every 200 ms, and an acknowledged write can be lost when the
//! power goes.)

use std::borrow::Cow;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use ::hiqlite::{LogSync, Node, NodeConfig, Param, start_node};
use anyhow::{Context as _, ensure};
use rustix::process::Signal;

use super::{BOTH_PATTERNS, BOTH_WAYS, Peer, Place, READY_LIMIT, SharedFixture, in_turn};
use crate::counter::{SyncCounter, WHAT};
use crate::endpoint::{Audit, Backend, EndpointClient, Facts, serve, tokens};
use crate::http::Http;
use crate::plan::{Booking, Cell, Way};
use crate::procs::{Server, cpu_of, own_cpu, stop_all, until};
use crate::results::About;

const NODES: u16 = 3;
/// hiqlite wants secrets; these listen on loopback and end with the run.
const SECRET: &str = "a secret for measuring only";
/// How long a cluster of hiqlite takes to become healthy at most: its own first delays are seconds.
const HEALTHY_LIMIT: Duration = Duration::from_secs(60);
const TABLE: &str = "CREATE TABLE IF NOT EXISTS bookings (
    id INTEGER PRIMARY KEY, desk INTEGER NOT NULL, slot INTEGER NOT NULL, usr INTEGER NOT NULL,
    status TEXT NOT NULL, UNIQUE (desk, slot), UNIQUE (usr, slot)) STRICT";
/// Writes where neither key is there; otherwise no row is affected.
const BOOK: &str = "INSERT INTO bookings (desk, slot, usr, status) VALUES ($1, $2, $3, 'active')
    ON CONFLICT DO NOTHING";
const AUDIT: &str =
    "SELECT count(*) AS stored, count(DISTINCT desk * 1000000 + slot) AS desk_slots,
    count(DISTINCT usr * 1000000 + slot) AS user_slots FROM bookings";

/// One node, with the endpoint in front of it.
pub(crate) struct HiqliteBackend(::hiqlite::Client);

/// Runs node `node` of three until the process ends.
pub(crate) async fn serve_node(node: u16, ports: u16, data: &Path) -> anyhow::Result<()> {
    let nodes = (1..=NODES).map(|node| Node {
        id: u64::from(node),
        addr_raft: format!("127.0.0.1:{}", ports + 10 + node),
        addr_api: format!("127.0.0.1:{}", ports + 20 + node),
    });
    let config = NodeConfig {
        node_id: u64::from(node),
        nodes: nodes.collect(),
        listen_addr_api: Cow::Borrowed("127.0.0.1"),
        listen_addr_raft: Cow::Borrowed("127.0.0.1"),
        data_dir: data.to_string_lossy().into_owned().into(),
        wal_sync: LogSync::Immediate,
        secret_raft: SECRET.to_owned(),
        secret_api: SECRET.to_owned(),
        ..NodeConfig::default()
    };
    let client = start_node(config).await?;
    client.wait_until_healthy_db_timeout(HEALTHY_LIMIT).await?;
    client.execute(TABLE, Vec::new()).await?;
    serve(ports + node, HiqliteBackend(client)).await
}

impl Backend for HiqliteBackend {
    async fn book(&self, booking: Booking) -> anyhow::Result<bool> {
        let Booking { desk, slot, user } = booking;
        let row = [desk, slot, user].map(|number| Param::from(i64::from(number)));
        Ok(self.0.execute(BOOK, row.to_vec()).await? == 1)
    }

    async fn leader(&self) -> Option<u64> {
        self.0.metrics_db().await.ok()?.current_leader
    }

    async fn audit(&self) -> anyhow::Result<Audit> {
        let mut rows = self.0.query_consistent(AUDIT, Vec::new()).await?;
        ensure!(rows.len() == 1, "a count has one row");
        let mut count = |name: &str| -> anyhow::Result<u64> {
            Ok(u64::try_from(rows[0].try_get::<i64>(name)?)?)
        };
        Ok(Audit {
            stored: count("stored")?,
            desk_slots: count("desk_slots")?,
            user_slots: count("user_slots")?,
        })
    }
}

#[derive(Debug)]
pub(crate) struct Hiqlite {
    servers: Vec<Server>,
    counter: SyncCounter,
    addresses: Vec<String>,
    tokens: Arc<Vec<String>>,
}

impl Hiqlite {
    pub(crate) async fn start(place: &Place, fixture: &SharedFixture) -> anyhow::Result<Self> {
        let folder = place.folder("hiqlite");
        let mut hiqlite = Self {
            servers: Vec::new(),
            counter: SyncCounter::new(&place.folder("hiqlite-syncs"))?,
            addresses: (1..=NODES)
                .map(|node| format!("127.0.0.1:{}", place.ports + node))
                .collect(),
            tokens: tokens(fixture.users())?,
        };
        for node in 1..=NODES {
            let data = folder.join(format!("n{node}"));
            std::fs::create_dir_all(&data)?;
            let mut command = Command::new(std::env::current_exe()?);
            command
                .args(["serve-hiqlite", "--node", &node.to_string()])
                .args(["--ports", &place.ports.to_string(), "--data"])
                .arg(&data)
                // It reads variables and files of this name, if there are any.
                .current_dir(&data);
            hiqlite.counter.apply(&mut command);
            let log = folder.join(format!("n{node}.log"));
            // Its own way of stopping waits ten seconds for a load balancer; the data is thrown
            // away.
            let server = Server::start("hiqlite", command, &log, Signal::KILL)?;
            hiqlite.servers.push(server);
        }
        until("hiqlite serves and has a leader", READY_LIMIT, async || {
            for server in &mut hiqlite.servers {
                server.check()?;
            }
            let known = facts(&hiqlite.addresses).await;
            Ok(known.is_ok_and(|known| known.iter().all(|facts| facts.leader.is_some())))
        })
        .await?;
        Ok(hiqlite)
    }

    async fn leader(&self) -> anyhow::Result<String> {
        let facts = facts(&self.addresses).await?;
        let leader = facts[0].leader.context("hiqlite has no leader")?;
        let agreed = facts.iter().all(|facts| facts.leader == Some(leader));
        ensure!(agreed, "the nodes name different leaders");
        let at = usize::try_from(leader)?.checked_sub(1);
        let address = at.and_then(|at| self.addresses.get(at));
        address.cloned().context("a leader that is no node")
    }
}

async fn facts(addresses: &[String]) -> anyhow::Result<Vec<Facts>> {
    let mut all = Vec::new();
    for address in addresses {
        let text = Http::new(address).get("/facts", None).await?;
        all.push(serde_json::from_slice(&text)?);
    }
    Ok(all)
}

impl Peer for Hiqlite {
    type Client = EndpointClient;

    fn about(&self) -> About {
        About {
            name: "hiqlite".to_owned(),
            title: "hiqlite 0.15 (SQLite on Raft), three nodes, behind axum with JSON and a token".to_owned(),
            transaction: "one INSERT … ON CONFLICT DO NOTHING under two unique indexes, through Raft".to_owned(),
            leaves_out: "idempotency, rules".to_owned(),
            syncs_counted: WHAT.to_owned(),
            settings: vec![
                "`wal_sync = Immediate`: an fsync before the append is acknowledged".to_owned(),
                "the rest are its defaults; SQLite itself runs with `synchronous = OFF`, its state being rebuilt \
                 from the log"
                    .to_owned(),
            ],
            ways: BOTH_WAYS.to_vec(),
            patterns: BOTH_PATTERNS.to_vec(),
        }
    }

    async fn clients(&mut self, cell: Cell) -> anyhow::Result<Vec<EndpointClient>> {
        let targets = match cell.way {
            Way::Leader => vec![self.leader().await?],
            Way::All => self.addresses.clone(),
        };
        let clients = in_turn(&targets, cell.clients);
        Ok(clients.map(|address| EndpointClient::new(address, &self.tokens)).collect())
    }

    fn cpu(&self) -> anyhow::Result<(Duration, Duration)> {
        let pids: Vec<u32> = self.servers.iter().map(Server::pid).collect();
        Ok((cpu_of(&pids)?, own_cpu()?))
    }

    async fn syncs(&mut self) -> anyhow::Result<u64> {
        self.counter.read()
    }

    async fn audit(&mut self) -> anyhow::Result<Audit> {
        let leader = self.leader().await?;
        let text = Http::new(&leader).get("/audit", None).await?;
        Ok(serde_json::from_slice(&text)?)
    }
}

impl Drop for Hiqlite {
    fn drop(&mut self) {
        stop_all(&mut self.servers);
    }
}
