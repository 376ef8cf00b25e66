//! The rows of the liveness test in which machines stall.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use anyhow::{Context as _, Result, ensure};
use mesto_raft::NodeId;
use mesto_testing::liveness::stalling::{ADAPT_MS, STEADY_MS, check_diagnosis, check_service};
use mesto_testing::liveness::{Cell, NODES};
use mesto_testing::rng::Rng;
use mesto_testing::stalls::Pattern;

use super::WARM_UP_MS;
use super::load::Load;
use crate::world::World;

struct Schedule {
    pattern: Pattern,
    rng: Rng,
    /// When each node is next stopped or resumed.
    due_ms: BTreeMap<NodeId, u64>,
}

impl World {
    /// Returns the longest wait of a request once the cluster has adapted.
    pub(super) fn serve_through_stalls(&mut self, cell: Cell, pattern: Pattern) -> Result<u64> {
        let stalling = cell.faulty_nodes(self.leader().context("nobody leads")?);
        let load = Arc::new(Load::new(&self.clients));
        self.client_runtime.spawn(Arc::clone(&load).run(NODES.to_vec()));
        self.run_until(WARM_UP_MS, |_| false);

        let mut rng = Rng::new(self.plan.seed, "stalls");
        let now_ms = self.shared.now_ms();
        let due_ms = stalling.iter().map(|id| (*id, now_ms + pattern.running_ms(&mut rng)));
        let mut schedule = Schedule { pattern, due_ms: due_ms.collect(), rng };
        self.stall_for(ADAPT_MS, &mut schedule);

        let adapted_ms = self.shared.now_ms();
        let term = self.term_of(&NODES);
        self.stall_for(STEADY_MS, &mut schedule);
        ensure!(self.term_of(&NODES) == term, "the leader has not stayed");

        let leader = self.leader_of(&NODES).context("nobody leads")?;
        ensure!(stalling != [leader], "the only node that stalls still leads");
        let pause_ms = check_service(&load.waits.lock(), adapted_ms, self.shared.now_ms())?;
        for id in NODES {
            check_diagnosis(&stalling, &load.diagnosis(id))?;
        }

        self.clients.closing.store(true, Ordering::Relaxed);
        Ok(pause_ms)
    }

    fn stall_for(&mut self, time_ms: u64, schedule: &mut Schedule) {
        let end_ms = self.shared.now_ms() + time_ms;

        while self.goes_on() && self.shared.now_ms() < end_ms {
            let now_ms = self.shared.now_ms();
            for (id, due_ms) in schedule.due_ms.iter_mut().filter(|(_, due)| **due <= now_ms) {
                // The invariants skip a paused node, so they must see what it has just done.
                self.invariants.look(&self.machines);

                let machine = self.machines.get_mut(id).expect("one of the three");
                machine.paused = !machine.paused;
                *due_ms += if machine.paused {
                    schedule.pattern.stall_ms
                } else {
                    schedule.pattern.running_ms(&mut schedule.rng)
                };
            }
            self.run_until(1, |_| false);
        }
    }
}
