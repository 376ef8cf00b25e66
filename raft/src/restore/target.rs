//! Writes the store of one node of a restored cluster.

use std::io;
use std::sync::Arc;

use mesto_storage::snapshot::SnapshotRestore;
use mesto_storage::{
    Import, Log, LogOptions, ReadSnapshot, SnapshotReader, State, StateOptions, StorageError,
};
use openraft::storage::RaftLogStorage;
use tokio::task::JoinHandle;

use super::{PIECE_BYTES, Place, RestoreError, RestoreTarget};
use crate::app::App;
use crate::blocking::Blocking;
use crate::history::History;
use crate::hold_record::Record;
use crate::identity::{Identity, IdentityError, set_state_format};
use crate::log_store::{LogStore, completed};
use crate::node::hold::store_has_head;
use crate::state_machine::StateMachine;
use crate::types::{ClusterId, StoredLogId, Vote};
use crate::writers::run_writer;

/// A target whose log and state are open, with their writers running.
pub(super) struct OpenTarget {
    target: RestoreTarget,
    pub(super) identity: Identity,
    log: Log,
    pub(super) state: State,
    blocking: Blocking,
    /// The writers' tasks in a simulation. Otherwise they are threads, and this is empty.
    writers: Vec<JoinHandle<()>>,
}

impl OpenTarget {
    /// Opens a target, which must be empty, and records its node id, `format` and `cluster` on its
    /// disk.
    pub(super) async fn open(
        target: RestoreTarget,
        cluster: ClusterId,
        format: u32,
        blocking: Blocking,
    ) -> Result<Self, RestoreError> {
        let (log, writer) = Log::open(Arc::clone(&target.engine), LogOptions::default())?;
        let log_writer = run_writer(writer, blocking, || 0..=0);
        let (state, writer) =
            State::open(Arc::clone(&target.engine), &log, StateOptions::default())?;
        let state_writer = run_writer(writer, blocking, || 1..=1);

        // A fresh disk gets the lowest of the formats that it is opened with, so there is only one
        // here.
        let unfit = |error: IdentityError| RestoreError::Unfit(error.to_string());
        let identity = Identity::open(
            log.clone(),
            target.id,
            target.storage_id,
            format..=format,
            Box::new(drop),
        )
        .await
        .map_err(unfit)?;
        set_state_format(&state, format);

        if state.applied().index > 0 || log.last().is_some() || identity.cluster().is_some() {
            return Err(RestoreError::Unfit(format!(
                "the store of node {} is not empty",
                target.id
            )));
        }
        identity.join(cluster).await.map_err(unfit)?;

        let writers = [log_writer, state_writer].into_iter().flatten().collect();
        Ok(Self { target, identity, log, state, blocking, writers })
    }

    /// Opens a state machine on the state as it is now.
    pub(super) fn state_machine(&self, app: &Arc<dyn App>) -> io::Result<StateMachine> {
        let (machine, _) = StateMachine::open(
            self.state.clone(),
            &self.log,
            Arc::clone(app),
            Arc::clone(&self.target.snapshots),
            self.blocking,
            self.identity.own_cluster(),
        )?;
        Ok(machine)
    }

    /// Replaces the state with that of a snapshot file.
    pub(super) async fn import_snapshot(
        &self,
        reader: Arc<dyn SnapshotReader>,
    ) -> Result<(), RestoreError> {
        let job = SnapshotRestore::new(reader, &self.state)?;
        self.blocking.run(job, SnapshotRestore::step).await??;
        Ok(())
    }

    /// Replaces the state with a copy of `source`.
    pub(super) async fn copy_state(&self, source: &State) -> Result<(), RestoreError> {
        let snapshot = source.read_snapshot();
        let copy = StateCopy { import: Some(self.state.import()?), snapshot };
        self.blocking.run(copy, StateCopy::step).await??;
        Ok(())
    }

    /// Stores `history` and the restore's decision, lets the log begin after `begin`, and makes
    /// everything durable.
    pub(super) async fn finish(
        self,
        begin: StoredLogId,
        history: &History,
        place: Place,
    ) -> Result<(), RestoreError> {
        history.store(&self.log).await.map_err(io::Error::from)?;

        let record = match (place, &history.ancestor) {
            (Place::Successor { generation, must_check }, _) => {
                store_has_head(&self.log, must_check).await.map_err(io::Error::from)?;
                Record::of_successor(generation)
            }
            (Place::Beside, Some(ancestor)) => Record::beside(ancestor.cluster.clone()),
            (Place::Beside | Place::Copy, _) => Record::default(),
        };
        record.store(&self.log).await.map_err(io::Error::from)?;

        // The vote tells the node its term. A purge beyond the end of a log makes it go on from
        // there.
        let mut store =
            LogStore::new(self.log.clone(), self.state.clone(), PIECE_BYTES, self.target.id);
        store.save_vote(&Vote::new(begin.term, self.target.id)).await?;
        store.purge(begin.into()).await?;

        completed(|done| self.state.persist(done)).await.map_err(io::Error::from)?;
        self.state.flush()?;

        for writer in self.writers {
            writer.abort();
        }
        Ok(())
    }
}

/// A page-by-page copy of one state into another.
struct StateCopy {
    snapshot: ReadSnapshot,
    /// `None` once the copy is finished.
    import: Option<Import>,
}

impl StateCopy {
    /// Copies one page, or finishes the import after the last. Returns whether the copy is done.
    fn step(&mut self) -> Result<bool, StorageError> {
        let Some(import) = self.import.as_mut() else {
            return Ok(true);
        };

        if let Some(page) = self.snapshot.next_page(PIECE_BYTES)? {
            import.put_page(page)?;
            return Ok(false);
        }

        let import = self.import.take().expect("it was there a moment ago");
        import.finish(self.snapshot.applied().clone(), self.snapshot.digest())?;
        Ok(true)
    }
}
