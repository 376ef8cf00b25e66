//! etcd, three nodes: one transaction with two comparisons and three puts.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use rustix::process::Signal;
use tonic::transport::{Channel, Endpoint};

use super::etcd_wire::{
    Compare, CompareTo, Operation, Put, Range, RangeAnswer, Request, Status, StatusAnswer,
    TARGET_CREATE, Txn, TxnAnswer, call,
};
use super::{BOTH_PATTERNS, BOTH_WAYS, Peer, Place, READY_LIMIT, in_turn};
use crate::drive::{Answer, Client};
use crate::endpoint::Audit;
use crate::http::Http;
use crate::plan::{Booking, Cell, Way};
use crate::procs::{Server, cpu_of, own_cpu, stop_all, until};
use crate::results::{About, metric_sum};

const NODES: u16 = 3;
/// Clients of one connection, as etcd's own guide to its performance has it (1,000 clients on 100
/// connections).
const CLIENTS_PER_CONNECTION: u32 = 10;
/// The largest that etcd's guide suggests; the default of 2 GiB would end a long run.
const QUOTA_BYTES: u64 = 8 * 1_024 * 1_024 * 1_024;
const CALL_LIMIT: Duration = Duration::from_secs(10);
/// The metrics that count etcd's syncs: those of its log and those of its database commits.
const SYNC_METRICS: [&str; 2] = [
    "etcd_disk_wal_fsync_duration_seconds_count",
    "etcd_disk_backend_commit_duration_seconds_count",
];

#[derive(Debug)]
pub(crate) struct Etcd {
    servers: Vec<Server>,
    addresses: Vec<String>,
    version: String,
}

impl Etcd {
    pub(crate) async fn start(place: &Place) -> anyhow::Result<Self> {
        let folder = place.folder("etcd");
        std::fs::create_dir_all(&folder)?;
        let port = |base: u16, node: u16| place.ports + base + node;
        let members: Vec<String> = (1..=NODES)
            .map(|node| format!("n{node}=http://127.0.0.1:{}", port(10, node)))
            .collect();
        let mut etcd = Self {
            servers: Vec::new(),
            addresses: (1..=NODES).map(|node| format!("127.0.0.1:{}", port(0, node))).collect(),
            version: String::new(),
        };
        for node in 1..=NODES {
            let command = node_command(&folder, node, port(0, node), port(10, node), &members);
            let log = folder.join(format!("n{node}.log"));
            let server = Server::start("etcd", command, &log, Signal::TERM)?;
            etcd.servers.push(server);
        }
        until("etcd has a leader", READY_LIMIT, async || {
            for server in &mut etcd.servers {
                server.check()?;
            }
            Ok(leader(&etcd.addresses).await.is_ok())
        })
        .await?;
        etcd.version = leader(&etcd.addresses).await?.1;
        Ok(etcd)
    }

    async fn count(&self, prefix: &str) -> anyhow::Result<u64> {
        let channel = connect(&self.addresses[0]).await?;
        let mut end = prefix.as_bytes().to_vec();
        *end.last_mut().context("a prefix")? += 1;
        let range = Range {
            key: prefix.as_bytes().to_vec(),
            range_end: end,
            serializable: false,
            count_only: true,
        };
        let answer: RangeAnswer = call(&channel, "/etcdserverpb.KV/Range", range).await?;
        Ok(u64::try_from(answer.count)?)
    }
}

/// The key that readers request.
const READ_KEY: &[u8] = b"read";

impl Etcd {
    /// Stores a value of `bytes` bytes.
    pub(crate) async fn store(&self, bytes: usize) -> anyhow::Result<()> {
        let put = Put { key: READ_KEY.to_vec(), value: vec![b'x'; bytes] };
        let txn = Txn {
            compare: Vec::new(),
            success: vec![Operation { request: Some(Request::Put(put)) }],
        };
        let channel = connect(&self.addresses[0]).await?;
        let answer: TxnAnswer = call(&channel, "/etcdserverpb.KV/Txn", txn).await?;
        ensure!(answer.succeeded, "the value was not stored");
        Ok(())
    }

    pub(crate) fn pids(&self) -> Vec<u32> {
        self.servers.iter().map(Server::pid).collect()
    }

    /// Clients that read that value, on all nodes.
    pub(crate) async fn readers(
        &self,
        clients: u32,
        serializable: bool,
    ) -> anyhow::Result<Vec<EtcdReader>> {
        let connections = clients.div_ceil(CLIENTS_PER_CONNECTION);
        let connections = connections.max(u32::from(NODES).min(clients));
        let mut channels = Vec::new();
        for address in in_turn(&self.addresses, connections) {
            channels.push(connect(address).await?);
        }
        let clients = in_turn(&channels, clients)
            .map(|channel| EtcdReader { channel: channel.clone(), serializable });
        Ok(clients.collect())
    }
}

#[derive(Debug)]
pub(crate) struct EtcdReader {
    channel: Channel,
    serializable: bool,
}

impl Client for EtcdReader {
    async fn book(&mut self, _booking: Booking) -> anyhow::Result<Answer> {
        let range = Range {
            key: READ_KEY.to_vec(),
            range_end: Vec::new(),
            serializable: self.serializable,
            count_only: false,
        };
        let answer: RangeAnswer = call(&self.channel, "/etcdserverpb.KV/Range", range).await?;
        ensure!(answer.count == 1, "the value is not there");
        Ok(Answer::Booked)
    }
}

fn node_command(
    folder: &Path,
    node: u16,
    client_port: u16,
    peer_port: u16,
    members: &[String],
) -> Command {
    let client = format!("http://127.0.0.1:{client_port}");
    let peer = format!("http://127.0.0.1:{peer_port}");
    let mut command = Command::new("etcd");
    command
        .arg(format!("--name=n{node}"))
        .arg("--data-dir")
        .arg(folder.join(format!("n{node}")))
        .args(["--listen-client-urls", &client])
        .args(["--advertise-client-urls", &client])
        .args(["--listen-peer-urls", &peer])
        .args(["--initial-advertise-peer-urls", &peer])
        .args(["--initial-cluster", &members.join(",")])
        .args(["--initial-cluster-state", "new"])
        .args(["--initial-cluster-token", "mesto-peers"])
        .arg(format!("--quota-backend-bytes={QUOTA_BYTES}"))
        .args(["--logger", "zap", "--log-level", "error"]);
    // Variables of an etcd that somebody else runs here would come on top.
    for (name, _) in std::env::vars_os() {
        if name.to_string_lossy().starts_with("ETCD_") {
            command.env_remove(name);
        }
    }
    command
}

async fn connect(address: &str) -> anyhow::Result<Channel> {
    let channel = Endpoint::from_shared(format!("http://{address}"))?
        .tcp_nodelay(true)
        .timeout(CALL_LIMIT)
        .connect_timeout(CALL_LIMIT)
        .connect()
        .await
        .with_context(|| format!("cannot connect to etcd on {address}"))?;
    Ok(channel)
}

/// The address of the leader, on which all agree, and the version.
async fn leader(addresses: &[String]) -> anyhow::Result<(String, String)> {
    let mut leading = None;
    let mut named = Vec::new();
    for address in addresses {
        let channel = connect(address).await?;
        let status: StatusAnswer =
            call(&channel, "/etcdserverpb.Maintenance/Status", Status {}).await?;
        named.push(status.leader);
        if status.header.is_some_and(|header| header.member == status.leader) {
            leading = Some((address.clone(), status.version));
        }
    }
    named.dedup();
    ensure!(named.len() == 1, "the nodes name different leaders");
    leading.context("etcd has no leader")
}

impl Peer for Etcd {
    type Client = EtcdClient;

    fn about(&self) -> About {
        About {
            name: "etcd".to_owned(),
            title: format!("etcd {}, three nodes", self.version),
            transaction: "one transaction through gRPC: the keys of desk and slot and of user and slot must not \
                          exist; then puts both, and the booking"
                .to_owned(),
            leaves_out: "HTTP/1.1 and JSON (it speaks gRPC), tokens, idempotency, rules".to_owned(),
            syncs_counted: format!("`{}` and `{}` of the three nodes", SYNC_METRICS[0], SYNC_METRICS[1]),
            settings: vec![
                format!("a quota of {} GiB; the rest are its defaults", QUOTA_BYTES >> 30),
                format!("{CLIENTS_PER_CONNECTION} clients share a connection, as in etcd's own guide"),
            ],
            ways: BOTH_WAYS.to_vec(),
            patterns: BOTH_PATTERNS.to_vec(),
        }
    }

    async fn clients(&mut self, cell: Cell) -> anyhow::Result<Vec<EtcdClient>> {
        let targets = match cell.way {
            Way::Leader => vec![leader(&self.addresses).await?.0],
            Way::All => self.addresses.clone(),
        };
        let connections = cell.clients.div_ceil(CLIENTS_PER_CONNECTION);
        let connections = connections.max(u32::try_from(targets.len())?.min(cell.clients));
        let mut channels = Vec::new();
        for address in in_turn(&targets, connections) {
            channels.push(connect(address).await?);
        }
        let clients = in_turn(&channels, cell.clients);
        Ok(clients.map(|channel| EtcdClient { channel: channel.clone() }).collect())
    }

    fn cpu(&self) -> anyhow::Result<(Duration, Duration)> {
        Ok((cpu_of(&self.pids())?, own_cpu()?))
    }

    async fn syncs(&mut self) -> anyhow::Result<u64> {
        let mut sum = 0;
        for address in &self.addresses {
            let text = Http::new(address).get("/metrics", None).await?;
            let text = String::from_utf8_lossy(&text);
            for name in SYNC_METRICS {
                sum += metric_sum(&text, name).with_context(|| format!("no metric {name}"))?;
            }
        }
        Ok(sum)
    }

    async fn audit(&mut self) -> anyhow::Result<Audit> {
        Ok(Audit {
            stored: self.count("b/").await?,
            desk_slots: self.count("d/").await?,
            user_slots: self.count("u/").await?,
        })
    }
}

impl Drop for Etcd {
    fn drop(&mut self) {
        stop_all(&mut self.servers);
    }
}

/// One client; up to ten share a connection.
#[derive(Debug)]
pub(crate) struct EtcdClient {
    channel: Channel,
}

impl Client for EtcdClient {
    async fn book(&mut self, booking: Booking) -> anyhow::Result<Answer> {
        let answer = call(&self.channel, "/etcdserverpb.KV/Txn", transaction(booking)).await;
        match answer {
            Ok(TxnAnswer { succeeded: true }) => Ok(Answer::Booked),
            Ok(TxnAnswer { succeeded: false }) => Ok(Answer::Refused),
            // "etcdserver: too many requests": it was not proposed.
            Err(status) if status.code() == tonic::Code::ResourceExhausted => Ok(Answer::Busy),
            Err(status) => Err(status.into()),
        }
    }
}

fn transaction(booking: Booking) -> Txn {
    let Booking { desk, slot, user } = booking;
    let desk_key = format!("d/{desk:06}/{slot:06}").into_bytes();
    let user_key = format!("u/{user:06}/{slot:06}").into_bytes();
    let id = format!("b/{desk:06}{slot:06}").into_bytes();
    let record = format!(r#"{{"desk":{desk},"slot":{slot},"user":{user},"status":"active"}}"#);
    let absent = |key: &[u8]| Compare {
        target: TARGET_CREATE,
        key: key.to_vec(),
        to: Some(CompareTo::CreateRevision(0)),
    };
    let put = |key: Vec<u8>, value: Vec<u8>| Operation {
        request: Some(Request::Put(Put { key, value })),
    };
    Txn {
        compare: vec![absent(&desk_key), absent(&user_key)],
        success: vec![
            put(desk_key, id.clone()),
            put(user_key, id.clone()),
            put(id, record.into_bytes()),
        ],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_booking_is_two_comparisons_and_three_puts() {
        let txn = transaction(Booking { desk: 3, slot: 40, user: 7 });
        let compared: Vec<&[u8]> = txn.compare.iter().map(|one| &one.key[..]).collect();
        assert_eq!(compared, [&b"d/000003/000040"[..], b"u/000007/000040"]);
        let put: Vec<Vec<u8>> = txn
            .success
            .iter()
            .map(|operation| match &operation.request {
                Some(Request::Put(put)) => put.key.clone(),
                None => panic!("each operation is a put"),
            })
            .collect();
        assert_eq!(&put[..2], &[compared[0].to_vec(), compared[1].to_vec()]);
        assert_eq!(put[2], b"b/000003000040");
    }
}
