//! TCP listeners with a large accept backlog.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use anyhow::Context as _;
use mesto_raft::dns;
use tokio::net::{TcpListener, TcpSocket};
use tokio::time::timeout;

use crate::config::Address;

/// How many connections may wait to be accepted; Linux allows as many unless `net.core.somaxconn`
/// says otherwise. When a node dies, all its clients connect to the other nodes at once. With the
/// usual backlog of 128, the excess clients would wait a second or more for TCP to retry.
const BACKLOG: u32 = 4_096;
/// How long a node waits for the resolver before it tries the address that its name had at the last
/// start.
const LOOKUP_TIME: Duration = Duration::from_secs(10);

/// Listens where the name leads now. The address from the last start is used only if the resolver
/// fails or hangs.
pub(super) async fn listen(address: &Address) -> anyhow::Result<TcpListener> {
    let address = address.to_string();

    if timeout(LOOKUP_TIME, dns::await_lookup(&address)).await.is_err() {
        if let Ok(listener) = bind_name(&address).await {
            return Ok(listener);
        }
        dns::await_lookup(&address).await;
    }

    bind_name(&address).await.with_context(|| format!("cannot listen on {address}"))
}

/// Binds the first address of that name that it can.
async fn bind_name(address: &str) -> io::Result<TcpListener> {
    let mut bound = Err(io::ErrorKind::AddrNotAvailable.into());
    for next in dns::resolve(address).await? {
        bound = bound.or_else(|_| bind(next));
    }
    bound
}

fn bind(address: SocketAddr) -> io::Result<TcpListener> {
    let socket = match address {
        SocketAddr::V4(_) => TcpSocket::new_v4(),
        SocketAddr::V6(_) => TcpSocket::new_v6(),
    }?;
    // A node that restarts need not wait for the connections of its last life to time out.
    socket.set_reuseaddr(true)?;
    socket.bind(address)?;
    socket.listen(BACKLOG)
}

#[cfg(test)]
mod tests {
    use std::net::TcpStream;
    use std::time::Duration;

    use super::*;

    #[tokio::test]
    async fn hundreds_may_connect_before_the_first_is_accepted() {
        let listener = bind(([127, 0, 0, 1], 0).into()).expect("a free port");
        let address = listener.local_addr().expect("it is bound");
        for number in 0..500 {
            let connected = TcpStream::connect_timeout(&address, Duration::from_secs(5));
            assert!(connected.is_ok(), "client {number}: {connected:?}");
        }
    }
}
