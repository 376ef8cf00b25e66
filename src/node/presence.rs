//! The sign by which a command learns that a node listens for clients on this very machine.
//!
//! A configuration cannot tell that: it may be a copy on another machine, and while the node is
//! down, another program may have its port. So the node holds an abstract Unix socket for as long
//! as it holds the port. Such a socket needs no disk, ends with its process, and is visible exactly
//! where the node's loopback addresses are. Only Linux has them; elsewhere no node is ever present.

use std::os::unix::fs::MetadataExt as _;
use std::time::Duration;

use rustix::process::geteuid;
use tokio::net::{UnixListener, UnixStream};

use crate::config::{Config, NodeSettings};

/// Shows the sign until `stop` completes. The caller must have bound the node's client port.
pub(super) async fn show_until(node: NodeSettings, stop: impl Future<Output = ()>) {
    let show = async {
        // Without the sign, commands use the node's address for clients.
        if let Ok(listener) = UnixListener::bind(socket_name(&node)) {
            loop {
                // A connection has told its caller everything. An error is a lack of descriptors.
                if listener.accept().await.is_err() {
                    tokio::time::sleep(Duration::from_secs(1)).await;
                }
            }
        }
        std::future::pending::<()>().await;
    };

    tokio::select! {
        () = stop => {}
        () = show => {}
    }
}

/// Whether `node` holds its client port on this machine now.
pub(crate) async fn is_present(config: &Config, node: &NodeSettings) -> bool {
    let connected = UnixStream::connect(socket_name(node)).await;
    let Ok(holder) = connected.and_then(|stream| stream.peer_cred()) else {
        return false;
    };

    // Any user can take the name, so only those count who have the operator token anyway.
    let token_file = config.security.operator_token_file.metadata();
    [0, geteuid().as_raw()].contains(&holder.uid())
        || token_file.is_ok_and(|file| file.uid() == holder.uid())
}

/// The leading zero byte makes the name abstract, and the hash keeps it short enough.
fn socket_name(node: &NodeSettings) -> String {
    let addresses = format!("{} {}", node.http, node.http_listen());
    format!("\0mesto-{}", blake3::hash(addresses.as_bytes()).to_hex())
}
