//! Gives a real node a fault that never heals.

use std::process::Command;

use anyhow::{Result, ensure};
use mesto_testing::liveness::{DELAY_MS, Delivery, LARGE_BYTES, LastingFault, Message};

use crate::nodes::Cluster;
use crate::proxy::{Flow, Rule};

pub(super) async fn begin(
    cluster: &mut Cluster,
    fault: LastingFault,
    id: u64,
    others: &[u64],
) -> Result<()> {
    for other in others {
        cluster.net.rule((*other, id), rule(fault, true));
        cluster.net.rule((id, *other), rule(fault, false));
    }

    match fault {
        LastingFault::DiskSlow => {
            cluster.trace(id, &format!("delay_enter={DELAY_MS}ms")).await?;
        }
        LastingFault::DiskHung => cluster.trace(id, "delay_enter=600s").await?,
        LastingFault::DiskFull => cluster.trace(id, "error=ENOSPC").await?,
        LastingFault::DiskReadOnly => cluster.trace(id, "error=EROFS").await?,
        LastingFault::DiskGone => std::fs::remove_dir_all(cluster.data(id))?,
        LastingFault::ClockWrong => cluster.set_clock(id, 3_600),
        LastingFault::NoDescriptors => {
            let pid = format!("--pid={}", cluster.pid(id));
            let status = Command::new("prlimit").args([&pid, "--nofile=3"]).status()?;
            ensure!(status.success(), "prlimit has failed");
        }
        LastingFault::Paused => cluster.pause(id, true),
        LastingFault::Restarting => cluster.kill(id),
        // The network alone has the others.
        _ => {}
    }
    Ok(())
}

/// Does what the fault needs again and again.
pub(super) async fn keep_up(cluster: &mut Cluster, fault: LastingFault, id: u64) -> Result<()> {
    if fault != LastingFault::Restarting {
        // This closes the proxy's port if the node has ended.
        cluster.exited(id);
        return Ok(());
    }

    if cluster.runs(id) {
        cluster.kill(id);
    }
    cluster.spawn(id).await?;
    cluster.try_answering(id, "/livez").await
}

/// The rule for calls to the faulty node, or for calls from it.
fn rule(fault: LastingFault, is_inbound: bool) -> Rule {
    let call = Message { is_inbound, is_answer: false, is_large: true };
    let answer = Message { is_inbound: !is_inbound, is_answer: true, is_large: true };
    let leads_nowhere = is_inbound && fault == LastingFault::NameWrong;

    Rule {
        asks: flow(fault, call),
        answers: flow(fault, answer),
        connect_ms: if leads_nowhere { 60_000 } else { 0 },
        cut: is_inbound && fault == LastingFault::AddressWrong,
        ..Rule::default()
    }
}

fn flow(fault: LastingFault, large: Message) -> Flow {
    let mut flow = Flow::default();
    match fault.delivery(large) {
        Delivery::Normal => return flow,
        Delivery::Slow => flow.delay_ms = (DELAY_MS, DELAY_MS),
        Delivery::Lost => flow.blocked = true,
    }

    let small = Message { is_large: false, ..large };
    if fault.delivery(small) == Delivery::Normal {
        flow.spared_bytes = LARGE_BYTES;
    }
    flow
}
