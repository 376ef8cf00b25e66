//! The systems under comparison, and the trait that they implement.

pub(crate) mod baseline;
pub(crate) mod etcd;
pub(crate) mod etcd_wire;
pub(crate) mod file;
pub(crate) mod hiqlite;
pub(crate) mod mesto;
pub(crate) mod mesto_cluster;
pub(crate) mod mesto_fixture;
pub(crate) mod postgres;
mod postgres_servers;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use crate::drive::Client;
use crate::endpoint::Audit;
use crate::plan::{Cell, Fixture, Pattern, Way};
use crate::results::About;

/// How long a server may take until it serves.
pub(crate) const READY_LIMIT: Duration = Duration::from_secs(60);

#[derive(Clone, Debug)]
pub(crate) struct Place {
    /// A folder of this run, on the disk that is measured.
    pub(crate) data: PathBuf,
    /// The project's root, for `scripts/cluster`.
    pub(crate) root: PathBuf,
    /// The first of forty ports.
    pub(crate) ports: u16,
    /// The delay that relays add between the nodes of Mesto and of PostgreSQL. With zero there are
    /// no relays.
    pub(crate) round_trip: Duration,
}

impl Place {
    /// The folder of one peer; its name and the port say whose it is.
    pub(crate) fn folder(&self, name: &str) -> PathBuf {
        self.data.join(name)
    }
}

/// A system under test that stores bookings.
pub(crate) trait Peer {
    type Client: Client;

    /// Returns the peer's description for the report.
    fn about(&self) -> About;

    /// Whether a cell has a meaning for it.
    fn takes(&self, cell: Cell) -> bool {
        let about = self.about();
        about.ways.contains(&cell.way) && about.patterns.contains(&cell.pattern)
    }

    /// The clients of a cell, connected or able to connect.
    async fn clients(&mut self, cell: Cell) -> anyhow::Result<Vec<Self::Client>>;

    /// Called after a cell, when its clients are gone.
    async fn settle(&mut self) -> anyhow::Result<()> {
        Ok(())
    }

    /// Processor time so far: of all servers, and of this process as a client.
    fn cpu(&self) -> anyhow::Result<(Duration, Duration)>;

    /// Syncs so far, over all servers.
    async fn syncs(&mut self) -> anyhow::Result<u64>;

    /// Counts the stored bookings.
    async fn audit(&mut self) -> anyhow::Result<Audit>;
}

/// All ways and patterns, for those that take every cell.
pub(crate) const BOTH_WAYS: &[Way] = &[Way::Leader, Way::All];
pub(crate) const BOTH_PATTERNS: &[Pattern] = &[Pattern::Different, Pattern::Hot];

/// The addresses that `clients` connect to, in turn.
pub(crate) fn in_turn<T>(targets: &[T], clients: u32) -> impl Iterator<Item = &T> {
    targets.iter().cycle().take(clients as usize)
}

/// A fixture that the peer and the driver share.
pub(crate) type SharedFixture = Arc<Fixture>;
