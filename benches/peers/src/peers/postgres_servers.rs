//! PostgreSQL's servers: a primary and two standbys, either of which must have synced a commit.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::Context as _;
use rustix::process::Signal;
use tokio_postgres::NoTls;

use super::{Place, READY_LIMIT};
use crate::counter::SyncCounter;
use crate::plan::Fixture;
use crate::procs::{Account, Server, cpu_of, run, stop_all, until};
use crate::relay::Relay;

/// The database owner. It has no password, because the server listens on loopback and lives only as
/// long as the run.
const OWNER: &str = "peers";
/// How long connections that were closed may take to be gone.
const GONE_LIMIT: Duration = Duration::from_secs(10);

/// The settings that the PostgreSQL manual advises for a server with spare memory and a disk
/// without seeks.
pub(super) const SETTINGS: &[(&str, &str)] = &[
    // "a reasonable starting value for shared_buffers is 25 % of the memory"; three share this
    // machine, and the data is smaller than this by far.
    ("shared_buffers", "512MB"),
    ("wal_buffers", "16MB"),
    // Checkpoints far apart: each makes the pages after it be written whole.
    ("max_wal_size", "8GB"),
    ("checkpoint_timeout", "30min"),
    ("checkpoint_completion_target", "0.9"),
    ("random_page_cost", "1.1"),
    ("jit", "off"),
    ("max_connections", "300"),
    // A commit is acknowledged once it is synced here and on one standby: the same quorum as for
    // the other peers.
    ("fsync", "on"),
    ("synchronous_commit", "on"),
    ("wal_sync_method", "fdatasync"),
];
const STANDBYS: [&str; 2] = ["s1", "s2"];

/// Without foreign keys, which would cost it two more locks a booking: the transaction finds the
/// desk itself.
const SCHEMA: &str = "
CREATE TABLE desks (id integer PRIMARY KEY, label text NOT NULL);
CREATE TABLE users (id integer PRIMARY KEY, email text NOT NULL);
CREATE TABLE bookings (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    desk integer NOT NULL,
    slot integer NOT NULL,
    usr integer NOT NULL,
    status text NOT NULL DEFAULT 'active',
    created_at timestamptz NOT NULL DEFAULT now(),
    UNIQUE (desk, slot),
    UNIQUE (usr, slot));
CREATE FUNCTION book(wanted integer, cell integer, who integer) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    PERFORM 1 FROM desks WHERE id = wanted FOR UPDATE;
    IF NOT FOUND
        OR EXISTS (SELECT 1 FROM bookings WHERE desk = wanted AND slot = cell)
        OR EXISTS (SELECT 1 FROM bookings WHERE usr = who AND slot = cell) THEN
        RETURN false;
    END IF;
    INSERT INTO bookings (desk, slot, usr) VALUES (wanted, cell, who) ON CONFLICT DO NOTHING;
    RETURN FOUND;
END $$;";

/// A primary, two standbys.
#[derive(Debug)]
pub(super) struct Servers {
    servers: Vec<Server>,
    counter: SyncCounter,
    ports: Vec<u16>,
    /// Between the standbys and the primary.
    relay: Option<Relay>,
    pub(super) version: String,
}

impl Servers {
    /// Starts all three on fresh data, with the tables, the desks and the users of `fixture`.
    pub(super) async fn start(
        place: &Place,
        name: &str,
        bin: PathBuf,
        fixture: &Fixture,
    ) -> anyhow::Result<Self> {
        let folder = place.folder(name);
        let account = Account::unless_unprivileged("postgres")?;
        Account::make_dir(account, &folder)?;
        let house = House { bin, account, folder };
        let ports: Vec<u16> = (1..=3).map(|node| place.ports + node).collect();
        let mut all = Self {
            servers: Vec::new(),
            counter: SyncCounter::new(&place.folder(&format!("{name}-syncs")))?,
            ports,
            relay: None,
            version: String::new(),
        };
        house.make_primary(all.ports[0]).await?;
        all.servers.push(house.start("primary", &all.counter)?);
        all.wait_for("PostgreSQL answers", "SELECT true").await?;

        let mut origin = all.primary();
        if !place.round_trip.is_zero() {
            origin = place.ports + 11;
            all.relay = Some(Relay::start(origin, all.primary(), place.round_trip)?);
        }
        for (at, standby) in STANDBYS.iter().enumerate() {
            let port = all.ports[at + 1];
            house.make_standby(standby, origin, port).await?;
            all.servers.push(house.start(standby, &all.counter)?);
        }
        all.prepare(fixture).await?;
        Ok(all)
    }

    async fn prepare(&mut self, fixture: &Fixture) -> anyhow::Result<()> {
        let client = connect(self.ports[0]).await?;
        let desks = fixture.desks();
        let users = fixture.users();
        client.batch_execute(SCHEMA).await?;
        let rows = format!(
            "INSERT INTO desks SELECT n, 'D-' || n FROM generate_series(0, {desks} - 1) n;
             INSERT INTO users SELECT n, 'user-' || n || '@example.com' FROM generate_series(0, {users} - 1) n;
             ANALYZE"
        );
        client.batch_execute(&rows).await?;
        // Only now must a commit wait for them; before, there was none.
        let names = STANDBYS.join(", ");
        let quorum = format!("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 ({names})'");
        client.batch_execute(&quorum).await?;
        client.batch_execute("SELECT pg_reload_conf()").await?;
        let version = client.query_one("SHOW server_version", &[]).await?;
        // "15.7 (Debian …)"
        let version: String = version.try_get(0)?;
        self.version = version.split(' ').take(1).collect();
        let both = "SELECT count(*) = 2 FROM pg_stat_replication WHERE sync_state = 'quorum'";
        self.wait_for("both standbys are in the quorum", both).await?;
        client.batch_execute("CHECKPOINT").await?;
        Ok(())
    }

    pub(super) fn primary(&self) -> u16 {
        self.ports[0]
    }

    /// Processor time of all three, with their backends.
    pub(super) fn cpu(&self) -> anyhow::Result<Duration> {
        cpu_of(&self.servers.iter().map(Server::pid).collect::<Vec<_>>())
    }

    async fn wait_for(&mut self, what: &str, question: &str) -> anyhow::Result<()> {
        let port = self.ports[0];
        until(what, READY_LIMIT, async || {
            for server in &mut self.servers {
                server.check()?;
            }
            // It may be starting still.
            let Ok(client) = connect(port).await else {
                return Ok(false);
            };
            Ok(client.query_one(question, &[]).await?.try_get(0)?)
        })
        .await
    }

    /// Waits until the connections of a cell are gone, so that the next one has the server to
    /// itself.
    pub(super) async fn wait_alone(&self) -> anyhow::Result<()> {
        let client = connect(self.primary()).await?;
        let question =
            "SELECT count(*) = 1 FROM pg_stat_activity WHERE backend_type = 'client backend'";
        until("the clients' connections are closed", GONE_LIMIT, async || {
            Ok(client.query_one(question, &[]).await?.try_get(0)?)
        })
        .await
    }

    /// Syncs so far, of all three.
    pub(super) fn syncs(&self) -> anyhow::Result<u64> {
        self.counter.read()
    }
}

impl Drop for Servers {
    fn drop(&mut self) {
        // The primary was started first; all are asked at once, and none waits for another.
        stop_all(&mut self.servers);
    }
}

/// One connection, with nobody else's statements on it.
pub(super) async fn connect(port: u16) -> anyhow::Result<tokio_postgres::Client> {
    let (client, connection) = config(port)
        .connect(NoTls)
        .await
        .with_context(|| format!("cannot connect to PostgreSQL on port {port}"))?;
    tokio::spawn(connection);
    Ok(client)
}

pub(super) fn config(port: u16) -> tokio_postgres::Config {
    let mut config = tokio_postgres::Config::new();
    config.host("127.0.0.1").port(port).user(OWNER).dbname("postgres").connect_timeout(GONE_LIMIT);
    config
}

/// The locations of the programs and the data, and the account that runs them.
struct House {
    bin: PathBuf,
    account: Option<Account>,
    folder: PathBuf,
}

impl House {
    fn command(&self, program: &str) -> Command {
        let mut command = Command::new(self.bin.join(program));
        if let Some(account) = self.account {
            account.apply(&mut command);
        }
        // Variables of a database that somebody else runs here would come on top.
        for (name, _) in std::env::vars_os() {
            if name.to_string_lossy().starts_with("PG") {
                command.env_remove(name);
            }
        }
        command.current_dir(&self.folder).env("LC_ALL", "C.UTF-8");
        command
    }

    async fn make_primary(&self, port: u16) -> anyhow::Result<()> {
        let data = self.folder.join("primary");
        let mut command = self.command("initdb");
        command
            .args(["--auth=trust", "--encoding=UTF8", "--no-instructions"])
            .arg(format!("--username={OWNER}"))
            .arg("-D")
            .arg(&data);
        run(command).await?;
        let mut text =
            String::from("listen_addresses = '127.0.0.1'\nunix_socket_directories = ''\n");
        for (name, value) in SETTINGS {
            text.push_str(&format!("{name} = '{value}'\n"));
        }
        append(&data.join("postgresql.conf"), &text)?;
        append(&data.join("postgresql.conf"), &format!("port = {port}\n"))
    }

    async fn make_standby(&self, name: &str, primary: u16, port: u16) -> anyhow::Result<()> {
        let data = self.folder.join(name);
        let origin = format!("host=127.0.0.1 port={primary} user={OWNER} application_name={name}");
        let mut command = self.command("pg_basebackup");
        command
            .args(["--wal-method=stream", "--checkpoint=fast"])
            .args(["-d", &origin, "-D"])
            .arg(&data);
        run(command).await?;
        let text = format!("port = {port}\nprimary_conninfo = '{origin}'\n");
        append(&data.join("postgresql.conf"), &text)?;
        fs::write(data.join("standby.signal"), "")?;
        Ok(())
    }

    fn start(&self, name: &str, counter: &SyncCounter) -> anyhow::Result<Server> {
        let mut command = self.command("postgres");
        counter.apply(&mut command);
        command.arg("-D").arg(self.folder.join(name));
        let log = self.folder.join(format!("{name}.log"));
        // SIGINT: "fast shutdown", which ends connections instead of waiting for them.
        Server::start("PostgreSQL", command, &log, Signal::INT)
    }
}

fn append(path: &Path, text: &str) -> anyhow::Result<()> {
    use std::io::Write as _;
    let mut file = fs::OpenOptions::new()
        .append(true)
        .open(path)
        .with_context(|| format!("cannot open {}", path.display()))?;
    Ok(file.write_all(text.as_bytes())?)
}

/// Finds the directory of Debian's newest PostgreSQL or, on other systems, the directory of
/// `postgres`.
pub(super) fn bin_dir() -> anyhow::Result<PathBuf> {
    let mut found: Vec<(u32, PathBuf)> = Vec::new();
    for entry in fs::read_dir("/usr/lib/postgresql").into_iter().flatten() {
        let entry = entry?;
        let bin = entry.path().join("bin");
        if let (Ok(version), true) =
            (entry.file_name().to_string_lossy().parse(), bin.join("initdb").exists())
        {
            found.push((version, bin));
        }
    }
    if let Some((_, bin)) = found.into_iter().max() {
        return Ok(bin);
    }
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path)
        .find(|folder| folder.join("initdb").exists() && folder.join("postgres").exists())
        .context("PostgreSQL is not installed")
}
