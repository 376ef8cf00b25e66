//! The rows of the liveness test in which machines stall.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use mesto_testing::liveness::stalling::{ADAPT_MS, STEADY_MS, check_diagnosis};
use mesto_testing::liveness::{Cell, NODES};
use mesto_testing::stalls::{Pattern, Staller};
use tokio::time::sleep;

use super::load::Load;
use super::{WARM_UP, diagnose};
use crate::nodes::Cluster;

/// Returns the longest wait of a request once the cluster has adapted.
pub(super) async fn run(cluster: &Cluster, cell: Cell, pattern: Pattern) -> Result<u64> {
    let stalling = cell.faulty_nodes(cluster.try_leader().await?);
    let load = Load::start(cluster, &NODES).await?;
    sleep(WARM_UP).await;

    let stallers: Vec<Staller> =
        stalling.iter().map(|id| Staller::start(cluster.pid(*id), pattern, *id)).collect();
    sleep(Duration::from_millis(ADAPT_MS)).await;

    let adapted_ms = load.now_ms();
    let before = cluster.view(1).await.context("no view")?;
    sleep(Duration::from_millis(STEADY_MS)).await;
    let after = cluster.view(1).await.context("no view")?;
    ensure!(after["term"] == before["term"], "the leader has not stayed");

    let leader = after["leader"].as_u64().context("nobody leads")?;
    ensure!(stalling != [leader], "the only node that stalls still leads");
    let pause_ms = load.check_service(adapted_ms)?;
    check_diagnosis(&stalling, &diagnose(cluster)?)?;

    drop(stallers);
    let panics = cluster.panics();
    ensure!(panics.is_empty(), "{panics:?}");
    load.check_bookings(cluster).await?;
    Ok(pause_ms)
}
