//! The liveness test: one node gets a fault that never heals, and the other two must serve.
//!
//! See [`mesto_testing::liveness`].

mod load;
mod stalling;

use std::sync::Arc;
use std::sync::atomic::Ordering;

use anyhow::{Context as _, Result, ensure};
use mesto_raft::NodeId;
use mesto_testing::liveness::{Cell, SETTLE_MS};

use self::load::Load;
use crate::coverage::Event;
use crate::runs::say;
use crate::world::World;

/// How long the cluster runs before the fault, so that its probes have slowed down.
const WARM_UP_MS: u64 = 3_500;
/// How long the leader must then stay. That is more than a cycle of any election timer.
const STEADY_MS: u64 = 3_000;

impl World {
    pub(crate) fn run_cell(&mut self, cell: Cell) {
        match self.serve_through(cell) {
            Ok(pause_ms) if self.goes_on() => say(&format!("{cell:<26} pause {pause_ms:>5} ms")),
            Ok(_) => {}
            Err(error) => self.shared.fail("liveness", format!("{cell}: {error}")),
        }
    }

    /// Returns the longest wait of a request.
    fn serve_through(&mut self, cell: Cell) -> Result<u64> {
        self.shared.mail_server.calm.store(true, Ordering::Relaxed);
        self.shared.receiver.calm.store(true, Ordering::Relaxed);
        if let Some(pattern) = cell.fault.stalls() {
            return self.serve_through_stalls(cell, pattern);
        }

        let leader = self.leader().context("nobody leads")?;
        let faulty = cell.faulty_nodes(leader)[0];
        let healthy: Vec<NodeId> = (1..=3).filter(|id| *id != faulty).collect();

        let load = Arc::new(Load::new(&self.clients));
        self.client_runtime.spawn(Arc::clone(&load).run(healthy.clone()));
        self.run_until(WARM_UP_MS + self.plan.seed * 37 % 500, |_| false);

        let first_term = self.term_of(&healthy);
        let fault_ms = self.shared.now_ms();
        self.begin_lasting_fault(cell.fault, faulty);

        let check_settled = |world: &Self| {
            let pause_ms = load.waits.lock().longest_ms(fault_ms, world.shared.now_ms());
            cell.check_pause(pause_ms)?;
            ensure!(world.leader_of(&healthy).is_some(), "no healthy node leads");
            for id in &healthy {
                cell.fault.check_diagnosis(faulty, &load.diagnosis(*id))?;
            }
            Ok(pause_ms)
        };
        while let Err(error) = check_settled(self) {
            ensure!(self.goes_on() && self.shared.now_ms() < fault_ms + SETTLE_MS, error);
            self.run_until(100, |_| false);
        }

        let settled_ms = self.shared.now_ms();
        let term = if cell.hits_leader { self.term_of(&healthy) } else { first_term };
        self.run_until(STEADY_MS, |_| false);
        ensure!(self.term_of(&healthy) == term, "the leader has not stayed");
        load.waits.lock().check_speed(settled_ms, self.shared.now_ms())?;
        let pause_ms = check_settled(self)?;

        self.clients.closing.store(true, Ordering::Relaxed);
        self.expect_mail();
        self.expect_webhooks();
        ensure!(self.shared.coverage.lock().of(Event::Email) > 0, "no email was due");
        Ok(pause_ms)
    }

    fn term_of(&self, nodes: &[NodeId]) -> Option<u64> {
        let running = nodes.iter().filter_map(|id| self.machines[id].running());
        running.map(|running| running.node.vitals().term).max()
    }
}
