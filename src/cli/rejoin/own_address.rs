//! The check that a node's peer address leads to this machine.
//!
//! A machine that listens on all interfaces can start under any node's number. It must not replace
//! a member that lives elsewhere, and is only down for a moment.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use futures_util::{StreamExt as _, stream::FuturesUnordered};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::timeout;

use crate::config::NodeSettings;

const TIMEOUT: Duration = Duration::from_secs(3);

/// Listens where the node would, sends a random number to its peer address, and waits for that to
/// arrive.
pub(super) async fn check_own_address(node: &NodeSettings) -> anyhow::Result<()> {
    let listen = node.peer_listen();
    let listener = TcpListener::bind((listen.host(), listen.port()))
        .await
        .with_context(|| format!("cannot listen on {listen}"))?;

    let nonce = mesto_raft::random_u128();
    let exchange = async {
        let mut sender = TcpStream::connect((node.peer.host(), node.peer.port())).await?;
        sender.write_u128(nonce).await?;

        // Members call this address too.
        let mut callers = FuturesUnordered::new();
        loop {
            tokio::select! {
                accepted = listener.accept() => {
                    let (mut caller, _) = accepted?;
                    callers.push(async move { caller.read_u128().await.ok() });
                }
                Some(received) = callers.next() => {
                    if received == Some(nonce) {
                        return std::io::Result::Ok(());
                    }
                }
            }
        }
    };

    ensure!(
        matches!(timeout(TIMEOUT, exchange).await, Ok(Ok(()))),
        "{} does not lead to this machine, so it replaces nobody. Check that it is node {}. If it \
         is, but cannot reach its own address, run `mesto rejoin`",
        node.peer,
        node.id
    );
    Ok(())
}
