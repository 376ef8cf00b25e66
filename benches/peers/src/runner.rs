//! Runs every cell against one peer.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Context as _;

use crate::drive::{Spans, drive};
use crate::peers::{Peer, SharedFixture};
use crate::plan::{Booking, Cell};
use crate::results::{CellResult, Check, PeerResult, check};

/// The pause between two cells, so that a cell does not pay for the previous cell's pending writes.
const REST: Duration = Duration::from_millis(500);

/// How long a peer may take until it can be connected to again.
const RECOVERY: Duration = Duration::from_secs(20);

/// Measures every cell that has a meaning for `peer`, and checks what it has stored.
///
/// Measures one peer on the given cells. A cell's failure is reported in the result, and the
/// earlier cells are kept.
pub(crate) async fn measure<P: Peer>(
    mut peer: P,
    fixture: &SharedFixture,
    cells: &[Cell],
    spans: Spans,
) -> PeerResult {
    let about = peer.about();
    let mut results = Vec::new();
    let mut acknowledged = Vec::new();
    let mut unknown = 0;
    let mut faults = Vec::new();
    for &cell in cells {
        if !peer.takes(cell) {
            continue;
        }
        match one(&mut peer, fixture, cell, spans, &mut acknowledged).await {
            Ok(result) => {
                say(&about.name, &result);
                unknown += result.unknown;
                results.push(result);
            }
            Err(error) => {
                // The failed cell's acknowledged bookings are unknown, so no later count can be
                // right.
                faults.push(format!("{}: {error:#}", describe(cell)));
                break;
            }
        }
    }
    let check = if faults.is_empty() {
        match peer.audit().await {
            Ok(audit) => check(acknowledged.into_iter(), unknown, audit),
            Err(error) => Check {
                faults: vec![format!("what is stored could not be counted: {error:#}")],
                ..Check::default()
            },
        }
    } else {
        Check { faults, ..Check::default() }
    };
    for fault in &check.faults {
        eprintln!("{}: FAULT: {fault}", about.name);
    }
    PeerResult { about, cells: results, check }
}

async fn one<P: Peer>(
    peer: &mut P,
    fixture: &SharedFixture,
    cell: Cell,
    spans: Spans,
    acknowledged: &mut Vec<Booking>,
) -> anyhow::Result<CellResult> {
    let began = Instant::now();
    let before = peer.syncs().await.context("counting syncs")?;
    let clients = connect(peer, cell).await?;
    let mut driven = drive(clients, cell, &Arc::clone(fixture), spans, || peer.cpu()).await?;
    peer.settle().await?;
    let syncs = peer.syncs().await.context("counting syncs")?;
    acknowledged.append(&mut driven.acknowledged);
    let result = CellResult::of(cell, &driven, syncs.saturating_sub(before));
    // Pause in proportion to the pending writes that the cell may have left.
    tokio::time::sleep(REST.min(began.elapsed() / 4)).await;
    Ok(result)
}

/// A cell that was too much for a peer may have cost it its leader; it is given time to find
/// another.
async fn connect<P: Peer>(peer: &mut P, cell: Cell) -> anyhow::Result<Vec<P::Client>> {
    let began = Instant::now();
    loop {
        match peer.clients(cell).await {
            Err(error) if began.elapsed() > RECOVERY => return Err(error.context("connecting")),
            Err(_) => tokio::time::sleep(REST).await,
            connected => return connected,
        }
    }
}

fn describe(cell: Cell) -> String {
    let Cell { clients, pattern, way } = cell;
    format!("{clients} clients, {pattern:?}, {way:?}")
}

fn say(name: &str, result: &CellResult) {
    eprintln!(
        "{name}: {}: {:.0}/s booked, {:.0}/s refused, p50 {} us, p99 {} us, {:.3} CPU-s/1000 (clients {:.3}), \
         {:.3} syncs each{}",
        describe(result.cell),
        result.booked_per_s,
        result.refused_per_s,
        result.p50_us.unwrap_or_default(),
        result.p99_us.unwrap_or_default(),
        result.server_cpu_s_per_1000.unwrap_or_default(),
        result.client_cpu_s_per_1000.unwrap_or_default(),
        result.syncs_each.unwrap_or_default(),
        if result.failures.is_empty() {
            String::new()
        } else {
            format!("; FAILURES: {}", result.failures.join("; "))
        }
    );
}
