//! `mesto check-config`: finds what would stop a node's start, and starts or changes nothing.
//!
//! Secrets and certificates are read by the functions that the start uses. Folders and addresses
//! are tried with the rights of the user who runs the command. The content of a store is left to
//! `mesto verify`.

use std::fs;
use std::io::{self, ErrorKind, Write as _};
use std::net::{TcpListener, TcpStream, ToSocketAddrs as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::Args;
use mesto_storage::DataDir;
use rustix::fs::{Access, access};
use rustix::io::Errno;

use super::output::{chain, print_error, say};
use crate::config::{
    Address, Config, MailTransport, NodeSettings, SMTP_CLIENT_SECRET_VARIABLE,
    SMTP_PASSWORD_VARIABLE, SecretError, read_data_keys,
};
use crate::tls::{Certificate, read_chain};

/// Larger than what a file system keeps in a file's inode, so that writing it needs free space.
const TRIAL_BYTES: usize = 8_192;
/// How long a listener on this machine may take to accept a connection.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Debug, Args)]
pub(super) struct CheckConfigArgs {
    /// The configuration of the whole cluster
    #[arg(long, value_name = "FILE", env = "MESTO_CONFIG", default_value = "cluster.toml")]
    config: PathBuf,
    /// The node that is to start on this machine; by default, every node that is set up here
    #[arg(long, value_name = "N", env = "MESTO_NODE")]
    node: Option<u64>,
}

pub(super) fn run(args: &CheckConfigArgs) -> anyhow::Result<ExitCode> {
    let config = Config::load(&args.config)?;
    let name = args.config.display();
    for warning in config.warnings() {
        print_error(&warning);
    }

    let mut errors = if args.node.is_some() || is_set_up(&config) {
        let nodes = local_nodes(&config, args)?;
        warn_of_privileged_ports(&config, &nodes);
        obstacles(&config, &nodes)
    } else {
        print_error(
            "warning: this machine has neither the secrets nor a node's data, so no node can start \
             here and only the file was checked. With --node N, that is an error",
        );
        check_certificates(&config).err().into_iter().collect()
    };
    errors.extend(check_smtp_password(&config).err());

    let errors: String = errors.iter().map(|error| format!("\n  {}", chain(error))).collect();
    ensure!(errors.is_empty(), "a node cannot work with {name}:{errors}");
    ensure!(config.tolerated.is_empty(), "{name} has mistakes, although a node starts with it");
    say(&format!("{name} is valid"));
    Ok(ExitCode::SUCCESS)
}

/// Everything that would stop the start of `nodes` on this machine.
pub(super) fn obstacles(config: &Config, nodes: &[&NodeSettings]) -> Vec<anyhow::Error> {
    let mut checks = vec![check_certificates(config), check_spool(config)];
    checks.extend(check_secrets(config));
    checks.extend(nodes.iter().flat_map(|node| check_node(config, node)));
    checks.into_iter().filter_map(Result::err).collect()
}

/// Whether this machine has the node's data, or is set up for its first start.
pub(super) fn has_files(config: &Config, node: &NodeSettings) -> bool {
    config.data_dir(node).exists() || node.bootstrap_marker().exists()
}

/// Whether this machine has secrets or a node's files. False on a machine that only edits or
/// deploys the file.
fn is_set_up(config: &Config) -> bool {
    let secrets = [config.cluster_secrets(), config.operator_tokens()];
    let is_missing =
        |secret| matches!(secret, Err(SecretError::Missing { .. } | SecretError::Lost { .. }));
    !secrets.into_iter().all(is_missing) || config.nodes.iter().any(|node| has_files(config, node))
}

/// Returns the node that `--node` names, or else those that seem to run on this machine.
fn local_nodes<'a>(
    config: &'a Config,
    args: &CheckConfigArgs,
) -> anyhow::Result<Vec<&'a NodeSettings>> {
    if let Some(id) = args.node {
        let missing = || format!("{} names no node {id}", args.config.display());
        return Ok(vec![config.node(id).with_context(missing)?]);
    }

    let is_here = |node: &&NodeSettings| {
        config.nodes.len() == 1 || node.peer.is_loopback() || node.data.exists()
    };
    let nodes: Vec<_> = config.nodes.iter().filter(is_here).collect();
    if nodes.is_empty() {
        print_error("warning: give --node N to check a node's data directory and addresses too");
    }
    Ok(nodes)
}

fn check_certificates(config: &Config) -> anyhow::Result<()> {
    if let Some((cert_file, key_file)) = config.tls.files() {
        Certificate::load(cert_file, key_file)?;
    }
    if let Some(file) = &config.tls.acme_ca_file {
        read_chain("tls.acme_ca_file", file)?;
    }
    Ok(())
}

fn check_smtp_password(config: &Config) -> anyhow::Result<()> {
    let mail = &config.mail;
    let is_needed = mail.transport == MailTransport::Smtp && mail.smtp_user.is_some();
    let (key, variable) = match mail.smtp_oauth_token_url {
        Some(_) => ("mail.smtp_oauth_client_secret", SMTP_CLIENT_SECRET_VARIABLE),
        None => ("mail.smtp_password", SMTP_PASSWORD_VARIABLE),
    };
    if !is_needed || std::env::var(variable).is_ok_and(|value| !value.is_empty()) {
        return Ok(());
    }

    let advice = format!(
        "mail.smtp_user needs a password or client secret, or the node holds its emails: set \
         {variable}, or store it in the cluster with `mesto config set {key}=-`"
    );
    // This is the check of a reload, which must not fail for a password that the cluster has.
    let is_node_running = |node| DataDir::is_in_use(&config.data_dir(node));
    ensure!(
        config.nodes.iter().any(is_node_running),
        "{advice}. This command cannot see the cluster, so then move mail.smtp_user there too"
    );
    print_error(&format!("warning: {advice}. `mesto doctor` says whether it is stored"));
    Ok(())
}

fn check_secrets(config: &Config) -> [anyhow::Result<()>; 4] {
    [
        config.cluster_secrets().map(drop).map_err(Into::into),
        config.operator_tokens().map(drop).map_err(Into::into),
        config.metrics_token().map(drop).map_err(Into::into),
        read_data_keys(&config.data_key_file()).map(drop),
    ]
}

fn check_spool(config: &Config) -> anyhow::Result<()> {
    match &config.mail.spool {
        Some(spool) if config.mail.transport == MailTransport::File => {
            check_folder(spool).context("mail.spool cannot be used")
        }
        _ => Ok(()),
    }
}

fn check_node(config: &Config, node: &NodeSettings) -> Vec<anyhow::Result<()>> {
    let data = config.data_dir(node);
    let usable = check_folder(&data).and_then(|()| check_content(&data));
    let mut checks = vec![
        usable.with_context(|| format!("the data directory of node {} cannot be used", node.id)),
        super::rejoin::auto_join::check_list(config, node),
    ];

    // A running node holds its own addresses.
    if !DataDir::is_in_use(&data) {
        checks.extend([node.http_listen(), node.peer_listen()].map(check_address));
    }
    checks
}

/// Checks that files can be written in `folder`, or that the folder itself can be created.
fn check_folder(folder: &Path) -> anyhow::Result<()> {
    let existing =
        folder.ancestors().find(|path| path.symlink_metadata().is_ok()).unwrap_or(Path::new("."));
    tempfile::tempfile_in(existing)
        .and_then(|mut file| file.write_all(&[0; TRIAL_BYTES]))
        .with_context(|| format!("cannot write in {}", existing.display()))
}

/// Finds a file that a command of another user has left in `folder`, such as a restore by root.
fn check_content(folder: &Path) -> anyhow::Result<()> {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        match access(&path, Access::READ_OK | Access::WRITE_OK) {
            _ if entry.file_name() == "lost+found" => {}
            // A running node removes files.
            Err(Errno::NOENT) => {}
            Err(error) => return Err(error).context(format!("cannot write {}", path.display())),
            Ok(()) if entry.file_type()?.is_dir() => check_content(&path)?,
            Ok(()) => {}
        }
    }
    Ok(())
}

fn check_address(address: &Address) -> anyhow::Result<()> {
    let checked = match bind(address) {
        // A service manager can grant the node a low port that this user may not have.
        Err(error) if error.kind() == ErrorKind::PermissionDenied => check_without_binding(address),
        bound => bound,
    };
    checked.with_context(|| format!("cannot listen on {address}"))
}

fn bind(address: &Address) -> io::Result<()> {
    TcpListener::bind((address.host(), address.port())).map(drop)
}

/// Checks that this machine has the address, and that nothing accepts connections at its port.
fn check_without_binding(address: &Address) -> io::Result<()> {
    TcpListener::bind((address.host(), 0))?;

    let local = address.for_local_client();
    let mut targets = (local.host(), local.port()).to_socket_addrs()?;
    if targets.any(|target| TcpStream::connect_timeout(&target, CONNECT_TIMEOUT).is_ok()) {
        return Err(Errno::ADDRINUSE.into());
    }
    Ok(())
}

fn warn_of_privileged_ports(config: &Config, nodes: &[&NodeSettings]) {
    let stopped = nodes.iter().filter(|node| !DataDir::is_in_use(&config.data_dir(node)));
    for address in stopped.flat_map(|node| [node.http_listen(), node.peer_listen()]) {
        if bind(address).is_err_and(|error| error.kind() == ErrorKind::PermissionDenied) {
            print_error(&format!(
                "warning: the node needs CAP_NET_BIND_SERVICE to listen on {address}"
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_port_is_found_without_the_right_to_bind_it() {
        let taken = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let address = taken.local_addr().expect("it is bound").to_string();
        let checked = check_without_binding(&address.parse().expect("an address"));
        assert_eq!(checked.map_err(|error| error.kind()), Err(ErrorKind::AddrInUse));
    }
}
