//! The directory of `mesto dev`: its lock, its configuration and its ports.

use std::fs::{self, File, TryLockError};
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail, ensure};
use mesto_storage::FileLock;

use super::{DEFAULT_NODES, DEFAULT_PORT, DevArgs};
use crate::config::{Config, create_secret_file};

/// How the configuration begins. Other directories are refused, because the example's passwords are
/// public.
const MARKER: &str = "# Written by `mesto dev`";

/// The offset from the client ports to the peer ports, if those are free.
const PEER_PORT_OFFSET: u16 = 100;

/// A directory with a configuration and secrets, whose ports were free a moment ago.
pub(super) struct DevDirectory {
    pub(super) path: PathBuf,
    pub(super) config: Config,
    _lock: FileLock,
}

impl DevDirectory {
    /// Opens the directory of an earlier run, or prepares a new one.
    pub(super) fn open(args: &DevArgs) -> anyhow::Result<Self> {
        let path = &args.dir;
        let lock = lock(path)?;

        let file = config_file(path);
        let is_new = !file.exists();
        if is_new {
            write_config(args)?;
        }

        let (config, text) = Config::load_with_text(&file)?;
        ensure!(
            text.starts_with(MARKER),
            "{} was not written by `mesto dev`; choose another --dir",
            file.display()
        );
        check_arguments(args, &config)?;

        // Try every port here, so that the error names the directory.
        for node in &config.nodes {
            for address in [node.http_listen(), node.peer_listen()] {
                TcpListener::bind((address.host(), address.port())).with_context(|| {
                    format!(
                        "cannot listen on {address}, which belongs to the cluster in {}",
                        path.display()
                    )
                })?;
            }
        }

        create_secret_file(&config.security.secret_file)?;
        create_secret_file(&config.security.operator_token_file)?;
        // A cluster that began without a data key gets one by `mesto cluster rotate data-key`.
        if is_new {
            create_secret_file(&config.data_key_file())?;
        }
        Ok(Self { path: path.clone(), config, _lock: lock })
    }

    pub(super) fn config_file(&self) -> PathBuf {
        config_file(&self.path)
    }

    pub(super) fn log_file(&self, id: u64) -> PathBuf {
        self.path.join(format!("node-{id}.log"))
    }
}

fn config_file(directory: &Path) -> PathBuf {
    directory.join("cluster.toml")
}

fn lock(path: &Path) -> anyhow::Result<FileLock> {
    let unusable = || format!("cannot use {} as a directory", path.display());
    fs::create_dir_all(path).with_context(unusable)?;
    let directory = File::open(path).with_context(unusable)?;
    match FileLock::exclusive(directory) {
        Ok(lock) => Ok(lock),
        Err(TryLockError::WouldBlock) => {
            bail!("another `mesto dev` is running in {}", path.display())
        }
        Err(TryLockError::Error(error)) => Err(error).with_context(unusable),
    }
}

/// Refuses `--nodes` or `--port` if they differ from the first run. The members and their addresses
/// are part of the data, so a later run cannot choose others.
fn check_arguments(args: &DevArgs, config: &Config) -> anyhow::Result<()> {
    let nodes = config.nodes.len();
    let port = config.nodes.first().map_or(0, |node| node.http.port());
    ensure!(
        args.nodes.is_none_or(|wanted| usize::from(wanted) == nodes)
            && args.port.is_none_or(|wanted| wanted == port),
        "{} holds a cluster that was made with --nodes {nodes} --port {port}; use those, or choose another --dir",
        args.dir.display()
    );
    Ok(())
}

fn write_config(args: &DevArgs) -> anyhow::Result<()> {
    let nodes = args.nodes.unwrap_or(DEFAULT_NODES);
    let first = args.port.unwrap_or(DEFAULT_PORT);
    let last = first.checked_add(nodes - 1).with_context(|| {
        format!("{nodes} nodes from port {first} do not fit below 65536; choose a lower --port")
    })?;
    for port in first..=last {
        try_bind(port)
            .with_context(|| format!("cannot listen on 127.0.0.1:{port}; choose another --port"))?;
    }

    // Peer ports are the first free ones from the offset upwards, and then those below the client
    // ports.
    let above = first.saturating_add(PEER_PORT_OFFSET)..u16::MAX;
    let mut peer_ports = above.chain((1_024..first).rev()).filter(|port| try_bind(*port).is_ok());

    let mut text = format!(
        "{MARKER}, which needs this line. You may add settings.\n\n\
         [security]\nsecret_file = \"cluster.secret\"\noperator_token_file = \"operator.token\"\n"
    );
    for (id, http) in (1..).zip(first..=last) {
        let data = format!("node-{id}");
        ensure!(
            !args.dir.join(&data).exists(),
            "{} has {data}, which was not made by `mesto dev`; choose another --dir",
            args.dir.display()
        );
        let peer = peer_ports.next().context("no port is free for peers")?;
        text += &format!(
            "\n[[nodes]]\nid = {id}\nhttp = \"127.0.0.1:{http}\"\npeer = \"127.0.0.1:{peer}\"\ndata = \"{data}\"\n"
        );
    }

    // The file appears whole or not at all, because `open` takes its presence for an earlier run.
    let file = config_file(&args.dir);
    let partial = file.with_extension("toml.new");
    fs::write(&partial, text)
        .and_then(|()| fs::rename(&partial, &file))
        .with_context(|| format!("cannot write {}", file.display()))
}

fn try_bind(port: u16) -> io::Result<()> {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map(drop)
}
