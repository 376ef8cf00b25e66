//! Signs of life from a process whose node does not serve yet.
//!
//! They are given during a long start, and while it waits to join or to repair itself.

use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

use futures_util::future::{FutureExt as _, LocalBoxFuture};
use mesto_api::cluster::health::waiting_router;
use mesto_api::server::serve_with_limits;
use tokio::sync::{oneshot, watch};

use super::https::{Acceptor, Https};
use super::{listen::listen, presence, systemd};
use crate::config::{Config, NodeSettings};

/// How long a start may be silent.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);

/// Logs what a start is doing, for as long as it takes. It has a thread of its own, because the
/// steps block. Dropping it ends that.
pub(super) struct StartProgress(mpsc::Sender<&'static str>);

impl StartProgress {
    pub(super) fn begin(mut step: &'static str) -> Self {
        let (sender, steps) = mpsc::channel();
        let began = Instant::now();
        let mut due = began + REPORT_INTERVAL;

        let report = move || {
            loop {
                match steps.recv_timeout(due.saturating_duration_since(Instant::now())) {
                    Ok(next) => step = next,
                    Err(RecvTimeoutError::Timeout) => {
                        tracing::info!(
                            seconds = began.elapsed().as_secs(),
                            "still starting: {step}"
                        );
                        systemd::status(&format!("starting: {step}"));
                        due = Instant::now() + REPORT_INTERVAL;
                    }
                    Err(RecvTimeoutError::Disconnected) => return,
                }
            }
        };

        // Without the thread, the start is only silent.
        let _ = thread::Builder::new().name("start".to_owned()).spawn(report);
        Self(sender)
    }

    pub(super) fn step(&self, step: &'static str) {
        let _ = self.0.send(step);
    }
}

/// Runs `work`. Meanwhile `/livez` succeeds, so that no supervisor kills the process, and other
/// requests get 503 with the latest `cause`. `mesto doctor` shows that as a finding of this `kind`.
pub async fn answer_probes<T>(
    config: &Config,
    node: &NodeSettings,
    kind: &'static str,
    cause: watch::Receiver<String>,
    work: LocalBoxFuture<'_, T>,
) -> T {
    let (done, stop) = oneshot::channel::<()>();

    let serve = async {
        let acceptor = Https::new(config)?.map(|https| Acceptor::new(https, None));
        let tls = acceptor.transpose()?.map(|acceptor| Arc::new(acceptor) as _);
        let listener = listen(node.http_listen()).await?;

        systemd::ready();
        systemd::status(&cause.borrow());
        let router = waiting_router(kind, cause);
        let stop = presence::show_until(node.clone(), stop.map(drop)).boxed();
        serve_with_limits(listener, tls, router, &config.limits(), stop, Duration::from_secs(1))
            .await;
        anyhow::Ok(())
    };

    let serve = serve.map(|served| {
        if let Err(error) = served {
            tracing::warn!(error = format!("{error:#}"), "probes get no response");
        }
    });

    // Dropping `done` stops the server when the work ends.
    tokio::join!(work.inspect(|_| drop(done)), serve).0
}
