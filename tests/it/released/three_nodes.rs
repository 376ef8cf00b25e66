//! The recorded disks of three nodes are started on the ports that they name.

use std::net::TcpListener;
use std::time::Duration;

use mesto_testing::waits::Deadline;

use super::Release;
use crate::cluster::processes::Cluster;

/// The HTTP port and the peer port that the disks name for each node. They are below those that
/// other tests and the system choose from.
const PORTS: [(u16, u16); 3] = [(9611, 9621), (9612, 9622), (9613, 9623)];

/// A listener on this port is the lock on [`PORTS`]. Unlike a mutex, it holds between processes.
const LOCK_PORT: u16 = 9610;

/// The recorded nodes. The fields are dropped in order, so the nodes end before the lock does.
pub(super) struct Nodes {
    pub(super) cluster: Cluster,
    _lock: TcpListener,
}

impl Nodes {
    pub(super) async fn unpack(release: Release, name: &str) -> Self {
        let lock = lock_ports().await;
        let mut cluster = Cluster::prepare(0, "[mail]\ntransport = \"off\"");
        for (http, peer) in PORTS {
            cluster.extend_at(http, peer);
        }
        release.unpack(name, cluster.folder());
        Self { cluster, _lock: lock }
    }

    /// Starts these nodes, and waits until each answers a linearizable read.
    pub(super) async fn start(&mut self, ids: &[u64]) {
        for id in ids {
            self.cluster.spawn(*id);
        }
        for id in ids {
            self.cluster.try_answering(*id, "/api/v1/spaces").await.expect("the node serves");
        }
    }
}

/// A cluster that is restored from these nodes needs the lock too: it tells whoever answers at
/// their addresses that it has replaced them.
pub(super) async fn lock_ports() -> TcpListener {
    let mut deadline = Deadline::of(Duration::from_secs(600));
    loop {
        match TcpListener::bind(("127.0.0.1", LOCK_PORT)) {
            Ok(lock) => return lock,
            Err(error) => assert!(!deadline.is_over(), "port {LOCK_PORT}: {error}"),
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
