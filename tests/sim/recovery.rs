//! Disaster recovery, the last step of a run: a new cluster is restored from the disk of one node.
//!
//! It has been through everything that the run had for it, so its stored state may be far behind
//! its log, or a layer of it half flushed, its log purged, its state a snapshot's. The new state
//! must be what all nodes agreed on, to the byte.

use std::sync::Arc;

use mesto::node::BookingApp;
use mesto_raft::{
    App as _, Blocking, NodeId, RestoreSource, RestoreTarget, StorageId, SurvivingDisk, random_u128,
};
use mesto_storage::{LogOptions, MemoryDisk, Order, State, StateOptions};

use crate::coverage::Event;
use crate::machine::place;
use crate::rng::Rng;
use crate::shared::note;
use crate::world::World;

impl World {
    /// Founds a new cluster on the disk of one of the whole members.
    pub(crate) fn recover_from_one_disk(&mut self) {
        let mut rng = Rng::new(self.plan.seed, "survivor");
        let survivors = self.whole_members();
        if !self.goes_on() || survivors.is_empty() {
            return;
        }
        let id = *rng.pick(&survivors);
        let size = 1 + rng.below(3);
        let Some(running) = self.machines[&id].running() else {
            let what = format!("node {id} converged, and does not run");
            return self.shared.fail("remains are whole", what);
        };
        let agreed = running.node.state().read(|view| {
            let pairs = view.scan(&[], &[], Order::Ascending, usize::MAX);
            (view.applied().index, view.digest(), pairs)
        });
        drop(running);
        if let Some(machine) = self.machines.get_mut(&id) {
            machine.kill();
        }
        let (index, digest, Ok(pairs)) = agreed else {
            let what = format!("what node {id} agreed on cannot be read");
            return self.shared.fail("remains are whole", what);
        };
        let restored = self.restore_from_disk(id, size);
        let verdict = restored.and_then(|(restored, states)| {
            if (restored.old_index, &restored.digest) != (index, &digest.to_string()) {
                return Err(format!(
                    "index {index} with the digest {digest} was agreed on, but {restored:?}"
                ));
            }
            let same = states.iter().all(|state| *state == pairs);
            same.then_some(())
                .ok_or_else(|| "its bytes are not those that were agreed on".to_owned())
        });
        match verdict {
            Ok(()) => {
                note!(self.shared, "a cluster of {size} was restored from node {id}");
                self.shared.count(Event::Restored);
            }
            Err(why) => self.shared.fail(
                "remains are whole",
                format!("the new cluster on the disk of node {id}: {why}"),
            ),
        }
    }

    /// Restores a cluster from node `id`'s disk. Returns the new cluster and the contents of each
    /// of its disks.
    fn restore_from_disk(
        &self,
        id: NodeId,
        size: u64,
    ) -> Result<(mesto_raft::Restored, Vec<Vec<mesto_storage::KeyValue>>), String> {
        let disks: Vec<MemoryDisk> = (0..size).map(|_| MemoryDisk::new()).collect();
        let homes = (1..).zip(&disks).map(|(id, disk)| RestoreTarget {
            id,
            address: place(id),
            storage_id: StorageId(random_u128()),
            engine: disk.engine(),
            snapshots: disk.snapshots(),
        });
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_time()
            .start_paused(true)
            .build()
            .map_err(|error| error.to_string())?;
        let restored = runtime.block_on(async {
            let remains =
                SurvivingDisk::open(self.machines[&id].disk.engine(), &BookingApp.formats())?;
            let origin = RestoreSource::SurvivingDisk(Box::new(remains));
            mesto_raft::restore(
                origin,
                homes.collect(),
                Arc::new(BookingApp),
                Blocking::Inline,
                None,
            )
            .await
        });
        drop(runtime);
        let restored = restored.map_err(|error| error.to_string())?;
        let states = disks.iter().map(stored).collect::<Result<_, _>>();
        Ok((restored, states?))
    }
}

/// All pairs of the state that a disk holds.
fn stored(disk: &MemoryDisk) -> Result<Vec<mesto_storage::KeyValue>, String> {
    let read = || {
        let (log, _) = mesto_storage::Log::open(disk.engine(), LogOptions::default())?;
        let (state, _) = State::open(disk.engine(), &log, StateOptions::default())?;
        state.read(|view| view.scan(&[], &[], Order::Ascending, usize::MAX))
    };
    read().map_err(|error: mesto_storage::StorageError| error.to_string())
}
