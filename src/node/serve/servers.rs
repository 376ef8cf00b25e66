//! The tasks of a node's two servers, for peers and for clients, and how each is stopped.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use axum::Router;
use mesto_api::server::Tls;
use mesto_raft::serve_peers;
use mesto_service::Service;
use tokio::net::TcpListener;
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio::task::JoinHandle;

use super::STOP_TIMEOUT;
use super::local_node::LocalNode;
use crate::config::NodeSettings;
use crate::node::{listen::listen, presence};

/// The server for the other nodes, on the runtime of consensus. Dropping it also tells it to stop.
pub(super) struct PeerServer {
    task: JoinHandle<()>,
    stop: watch::Sender<bool>,
}

impl PeerServer {
    /// Binds the peer port from a task on `consensus`, because a socket is driven by the runtime
    /// that made it.
    pub(super) async fn listen(
        consensus: &Handle,
        settings: &NodeSettings,
    ) -> anyhow::Result<TcpListener> {
        let address = settings.peer_listen().clone();
        let binding = consensus.spawn(async move { listen(&address).await });
        binding.await.context("the peer server failed")?
    }

    /// `newcomer_setup` returns the settings and secrets for a node that joins through this one.
    pub(super) fn start(
        consensus: &Handle,
        listener: TcpListener,
        local: &LocalNode,
        newcomer_setup: impl Fn() -> Result<String, String> + Send + Sync + 'static,
    ) -> Self {
        let (stop, stop_receiver) = watch::channel(false);
        let task = consensus.spawn(serve_peers(
            listener,
            local.node.receiver(),
            local.node.join_receiver(newcomer_setup),
            local.secrets.transport.clone(),
            Box::pin(stopped(stop_receiver)),
        ));
        Self { task, stop }
    }

    /// Stops the server, and aborts it if that takes longer than [`STOP_TIMEOUT`].
    pub(super) async fn stop(&mut self) {
        self.stop.send_replace(true);
        if tokio::time::timeout(STOP_TIMEOUT, &mut self.task).await.is_err() {
            self.task.abort();
        }
    }
}

/// The server for the API and the pages. Dropping it also tells it to stop.
pub(super) struct ClientServer {
    task: JoinHandle<()>,
    stop: watch::Sender<bool>,
}

impl ClientServer {
    /// `grace` is how long the requests in flight may take once the server is told to stop.
    pub(super) fn start(
        listener: TcpListener,
        settings: &NodeSettings,
        tls: Option<Arc<dyn Tls>>,
        router: Router,
        service: Arc<Service>,
        grace: Duration,
    ) -> Self {
        let (stop, stop_receiver) = watch::channel(false);
        let stopping = presence::show_until(settings.clone(), stopped(stop_receiver));
        let serving = mesto_api::serve(listener, tls, router, service, stopping, grace);
        Self { task: tokio::spawn(serving), stop }
    }

    /// Stops accepting connections, and waits for the requests in flight.
    pub(super) async fn stop(&mut self) -> anyhow::Result<()> {
        self.stop.send_replace(true);
        (&mut self.task).await.context("the HTTP server failed")
    }
}

async fn stopped(mut stop: watch::Receiver<bool>) {
    // A sender that is gone has nothing left to wait for either.
    let _ = stop.wait_for(|stop| *stop).await;
}
