//! Booking on PostgreSQL in three ways.
//!
//! The transaction runs from the client, in one stored function, or behind an HTTP endpoint.

use std::path::PathBuf;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use deadpool_postgres::{Manager, ManagerConfig, Object, Pool, RecyclingMethod};
use rustix::process::Signal;
use tokio_postgres::NoTls;
use tokio_postgres::types::ToSql;

use super::postgres_servers::{SETTINGS, Servers, bin_dir, config, connect};
use super::{BOTH_PATTERNS, Peer, Place, READY_LIMIT, SharedFixture};
use crate::counter::WHAT;
use crate::drive::{Answer, Client};
use crate::endpoint::{Audit, Backend, EndpointClient, serve, tokens};
use crate::http::Http;
use crate::plan::{Booking, Cell, Way};
use crate::procs::{Server, cpu_of, own_cpu, until};
use crate::results::About;

/// Connections of the pool. A commit waits for two disks, so more are of use than there are cores;
/// beyond this, backends only take turns.
const POOL: usize = 64;

const LOCK: &str = "SELECT id FROM desks WHERE id = $1 FOR UPDATE";
/// Under the lock on the desk; the two unique indexes keep the promise in any case.
const INSERT: &str = "INSERT INTO bookings (desk, slot, usr)
    SELECT $1::integer, $2::integer, $3::integer
    WHERE NOT EXISTS (SELECT 1 FROM bookings WHERE desk = $1 AND slot = $2)
      AND NOT EXISTS (SELECT 1 FROM bookings WHERE usr = $3 AND slot = $2)
    ON CONFLICT DO NOTHING";
const FUNCTION: &str = "SELECT book($1::integer, $2::integer, $3::integer)";
const AUDIT: &str =
    "SELECT count(*), count(DISTINCT (desk, slot)), count(DISTINCT (usr, slot)) FROM bookings";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Style {
    /// BEGIN, SELECT … FOR UPDATE, INSERT, COMMIT.
    Transaction,
    /// One call of a stored function.
    Function,
    /// The same on PostgreSQL 18, whichever version the others have.
    Function18,
    /// The transaction, behind HTTP with JSON and a token.
    Endpoint,
}

/// The servers, and the endpoint where there is one.
#[derive(Debug)]
pub(crate) struct Postgres {
    style: Style,
    // Before the servers, so that it is stopped before them.
    endpoint: Option<Server>,
    servers: Servers,
    tokens: Arc<Vec<String>>,
    place: Place,
}

impl Postgres {
    pub(crate) async fn start(
        style: Style,
        place: &Place,
        fixture: &SharedFixture,
    ) -> anyhow::Result<Self> {
        let bin = match style {
            Style::Function18 => version_18().context("MESTO_POSTGRES_18 is not set")?,
            _ => bin_dir()?,
        };
        Ok(Self {
            style,
            endpoint: None,
            servers: Servers::start(place, name(style), bin, fixture).await?,
            tokens: tokens(fixture.users())?,
            place: place.clone(),
        })
    }

    fn endpoint_port(&self) -> u16 {
        self.place.ports + 10
    }

    /// A fresh process for each cell, so that its connections are closed and counted at the end.
    async fn start_endpoint(&mut self) -> anyhow::Result<String> {
        let port = self.endpoint_port();
        let address = format!("127.0.0.1:{port}");
        let mut command = Command::new(std::env::current_exe()?);
        command
            .args(["serve-postgres", "--port", &port.to_string()])
            .args(["--database", &self.servers.primary().to_string()]);
        let log = self.place.folder(name(self.style)).join("endpoint.log");
        let mut server = Server::start("the endpoint", command, &log, Signal::TERM)?;
        until("the endpoint serves", READY_LIMIT, async || {
            server.check()?;
            Ok(Http::new(&address).get("/nothing", None).await.is_ok())
        })
        .await?;
        self.endpoint = Some(server);
        Ok(address)
    }
}

/// The folder with the programs of PostgreSQL 18.
pub(crate) fn version_18() -> Option<PathBuf> {
    std::env::var_os("MESTO_POSTGRES_18").map(PathBuf::from)
}

fn name(style: Style) -> &'static str {
    match style {
        Style::Transaction => "postgresql",
        Style::Function => "postgresql_function",
        Style::Function18 => "postgresql18_function",
        Style::Endpoint => "postgresql_http",
    }
}

impl Peer for Postgres {
    type Client = PostgresClient;

    fn about(&self) -> About {
        let version = &self.servers.version;
        let (title, transaction, leaves_out) = match self.style {
            Style::Transaction => (
                "a transaction from the client",
                "BEGIN and SELECT … FOR UPDATE of the desk in one round trip, INSERT where both are free, COMMIT",
                "HTTP, tokens, JSON, idempotency, rules; clients on all nodes (a standby takes no writes)",
            ),
            Style::Function | Style::Function18 => (
                "one stored function",
                "one call of a function in PL/pgSQL that locks the desk, looks, and inserts",
                "HTTP, tokens, JSON, idempotency, rules; clients on all nodes (a standby takes no writes)",
            ),
            Style::Endpoint => (
                "behind axum with JSON and a token",
                "the transaction, from an HTTP endpoint in a process of its own",
                "idempotency, rules; clients on all nodes (a standby takes no writes)",
            ),
        };
        let given = SETTINGS.iter().map(|(name, value)| format!("`{name} = {value}`"));
        About {
            name: name(self.style).to_owned(),
            title: format!("PostgreSQL {version}, primary and two standbys: {title}"),
            transaction: transaction.to_owned(),
            leaves_out: leaves_out.to_owned(),
            syncs_counted: WHAT.to_owned(),
            settings: vec![
                "`synchronous_standby_names = ANY 1 (s1, s2)`".to_owned(),
                given.collect::<Vec<_>>().join(", "),
                format!("tokio-postgres, prepared statements, a deadpool of {POOL} connections"),
            ],
            ways: vec![Way::Leader],
            patterns: BOTH_PATTERNS.to_vec(),
        }
    }

    async fn clients(&mut self, cell: Cell) -> anyhow::Result<Vec<PostgresClient>> {
        if self.style == Style::Endpoint {
            let address = self.start_endpoint().await?;
            return Ok((0..cell.clients)
                .map(|_| PostgresClient::Http(EndpointClient::new(&address, &self.tokens)))
                .collect());
        }
        let function = matches!(self.style, Style::Function | Style::Function18);
        let backend = PostgresBackend::new(self.servers.primary(), function)?;
        backend.warm_up(usize::try_from(cell.clients)?.min(POOL)).await?;
        Ok((0..cell.clients).map(|_| PostgresClient::Direct(backend.clone())).collect())
    }

    async fn settle(&mut self) -> anyhow::Result<()> {
        self.endpoint = None;
        self.servers.wait_alone().await
    }

    fn cpu(&self) -> anyhow::Result<(Duration, Duration)> {
        let endpoint = match &self.endpoint {
            Some(server) => cpu_of(&[server.pid()])?,
            None => Duration::ZERO,
        };
        Ok((self.servers.cpu()? + endpoint, own_cpu()?))
    }

    async fn syncs(&mut self) -> anyhow::Result<u64> {
        self.servers.syncs()
    }

    async fn audit(&mut self) -> anyhow::Result<Audit> {
        let client = connect(self.servers.primary()).await?;
        let row = client.query_one(AUDIT, &[]).await?;
        let count =
            |at: usize| -> anyhow::Result<u64> { Ok(u64::try_from(row.try_get::<_, i64>(at)?)?) };
        Ok(Audit { stored: count(0)?, desk_slots: count(1)?, user_slots: count(2)? })
    }
}

/// A client of the database, or of the endpoint in front of it.
#[derive(Debug)]
pub(crate) enum PostgresClient {
    /// A client of the pool that all clients share.
    Direct(PostgresBackend),
    /// A client of the HTTP endpoint.
    Http(EndpointClient),
}

impl Client for PostgresClient {
    async fn book(&mut self, booking: Booking) -> anyhow::Result<Answer> {
        match self {
            Self::Direct(backend) if backend.book(booking).await? => Ok(Answer::Booked),
            Self::Direct(_) => Ok(Answer::Refused),
            Self::Http(client) => client.book(booking).await,
        }
    }
}

/// Books through a pool of connections.
#[derive(Clone, Debug)]
pub(crate) struct PostgresBackend {
    pool: Pool,
    function: bool,
}

impl PostgresBackend {
    /// A pool for the server on `port`; it connects when it is used.
    pub(crate) fn new(port: u16, function: bool) -> anyhow::Result<Self> {
        let fast = ManagerConfig { recycling_method: RecyclingMethod::Fast };
        let manager = Manager::from_config(config(port), NoTls, fast);
        let pool = Pool::builder(manager).max_size(POOL).build()?;
        Ok(Self { pool, function })
    }

    /// Opens `connections` connections and prepares the statements on each.
    async fn warm_up(&self, connections: usize) -> anyhow::Result<()> {
        let mut open = Vec::new();
        for _ in 0..connections {
            let client = self.pool.get().await?;
            if self.function {
                client.prepare_cached(FUNCTION).await?;
            } else {
                client.prepare_cached(LOCK).await?;
                client.prepare_cached(INSERT).await?;
            }
            open.push(client);
        }
        Ok(())
    }

    fn numbers(booking: Booking) -> anyhow::Result<(i32, i32, i32)> {
        let Booking { desk, slot, user } = booking;
        Ok((desk.try_into()?, slot.try_into()?, user.try_into()?))
    }

    async fn call_function(&self, booking: Booking) -> anyhow::Result<bool> {
        let (desk, slot, user) = Self::numbers(booking)?;
        let client = self.pool.get().await?;
        let call = client.prepare_cached(FUNCTION).await?;
        let row = client.query_one(&call, &[&desk, &slot, &user]).await?;
        Ok(row.try_get(0)?)
    }

    async fn transact(&self, booking: Booking) -> anyhow::Result<bool> {
        let (desk, slot, user) = Self::numbers(booking)?;
        let lease = Lease(Some(self.pool.get().await?));
        let client = lease.client()?;
        let lock = client.prepare_cached(LOCK).await?;
        let insert = client.prepare_cached(INSERT).await?;
        let wanted: [&(dyn ToSql + Sync); 1] = [&desk];
        // Both are sent at once and answered in order: one round trip.
        let (began, locked) =
            tokio::join!(client.batch_execute("BEGIN"), client.query_one(&lock, &wanted));
        began?;
        locked.context("no such desk")?;
        let rows = client.execute(&insert, &[&desk, &slot, &user]).await?;
        client.batch_execute("COMMIT").await?;
        lease.give_back();
        Ok(rows == 1)
    }
}

/// A connection with a transaction on it. Only a finished one goes back to the pool: one that
/// failed, or that nobody waited for, would leave its transaction, and the lock on its desk, to the
/// connection's next user.
struct Lease(Option<Object>);

impl Lease {
    fn client(&self) -> anyhow::Result<&Object> {
        self.0.as_ref().context("the connection was given back")
    }

    fn give_back(mut self) {
        self.0 = None;
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        if let Some(client) = self.0.take() {
            drop(Object::take(client));
        }
    }
}

impl Backend for PostgresBackend {
    async fn book(&self, booking: Booking) -> anyhow::Result<bool> {
        if self.function { self.call_function(booking).await } else { self.transact(booking).await }
    }
}

/// Serves the endpoint in front of the database on port `database`, until the process ends.
pub(crate) async fn serve_endpoint(port: u16, database: u16) -> anyhow::Result<()> {
    let backend = PostgresBackend::new(database, false)?;
    backend.warm_up(POOL).await?;
    serve(port, backend).await
}
