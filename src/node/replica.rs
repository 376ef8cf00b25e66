//! [`Replica`] and [`Control`] over consensus.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::{FutureExt, StreamExt, stream};
use mesto_booking::Store;
use mesto_booking::model::DataKeyId;
use mesto_booking::values::gate;
use mesto_raft::{Address, MemberFault, MemberStatus, Node, Severity};
use mesto_service::shared::{
    BackupStream, ClusterView, Control, ControlError, Decided, FORMATS, NewNode, NodeProblem,
    NodeReport, NodeView, ProposeError, ReadError, ReadSnapshot, Replica, SNAPSHOT_S, VERSION,
    ViewPosition,
};
use mesto_storage::StorageError;
use tokio::sync::watch;

use super::adapter::{FallibleSnapshot, FallibleView};
use super::https::Https;
use super::rotation::data_key::{self, DataKeyFile};
use super::rotation::{Secrets, Which, rotate, unfinished::UnfinishedRotations};
use super::settings::LiveSettings;
use crate::config::Secret;

// A snapshot request has the same timeout as the consensus layer.
const _: () = assert!(SNAPSHOT_S == mesto_raft::SNAPSHOT_TIMEOUT.as_secs());
const _: () = assert!(gate::HAS_ADMISSIONS.format() == mesto_raft::gate::HAS_ADMISSIONS.format());

/// The service's interface to one node of a Raft cluster.
#[derive(Clone)]
pub struct ClusterReplica {
    node: Node,
    /// The nodes that a new cluster begins with.
    initial_members: BTreeMap<u64, Address>,
    https: Option<Arc<Https>>,
    data_keys: Option<Arc<DataKeyFile>>,
    rotations: Option<Arc<UnfinishedRotations>>,
    /// They read the state through this replica, so they come later, and own it.
    settings: OnceLock<Weak<LiveSettings>>,
}

impl ClusterReplica {
    /// The replica of `node`; `initial_members` are the nodes that [`Control::initialize`] begins a
    /// cluster with.
    pub fn new(node: Node, initial_members: BTreeMap<u64, Address>) -> Self {
        Self {
            node,
            initial_members,
            https: None,
            data_keys: None,
            rotations: None,
            settings: OnceLock::new(),
        }
    }

    /// Tells the replica where it finds the archive, which it checks before a copy takes over.
    pub(super) fn set_settings(&self, settings: &Arc<LiveSettings>) {
        self.settings.get_or_init(|| Arc::downgrade(settings));
    }

    /// The same replica, which also reports a problem with the certificate.
    pub(super) fn with_https(self, https: Option<Arc<Https>>) -> Self {
        Self { https, ..self }
    }

    /// The same replica, which also reports a missing data key.
    pub(super) fn with_data_keys(self, file: Arc<DataKeyFile>) -> Self {
        let data_keys = Some(file);
        Self { data_keys, ..self }
    }

    /// The same replica, which also reports an unfinished rotation.
    pub(super) fn with_secrets(self, secrets: &Arc<Secrets>) -> Self {
        let rotations = Some(Arc::new(UnfinishedRotations::new(secrets)));
        Self { rotations, ..self }
    }
}

impl ReadSnapshot for FallibleSnapshot {
    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        let applied = self.0.applied();
        catch_failed_read(|| f(self, ViewPosition { index: applied.index, now_ms: applied.now_ms }))
    }
}

/// Turns the unwinding of a failed read back into an error.
fn catch_failed_read(read: impl FnOnce()) -> Result<(), ReadError> {
    let outcome = catch_unwind(AssertUnwindSafe(read));
    outcome.or_else(|unwound| match unwound.downcast::<StorageError>() {
        // A failed read of the live state ends this node: see `Node::failed`.
        Ok(error) => {
            tracing::error!(%error, "the state could not be read");
            Err(ReadError::Unavailable)
        }
        Err(panic) => resume_unwind(panic),
    })
}

impl Replica for ClusterReplica {
    fn propose<'a>(
        &'a self,
        command: Bytes,
        deadline: Duration,
        request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>> {
        async move {
            let decided =
                self.node.propose(command, deadline, request_id).await.map_err(propose_error)?;
            Ok(Decided { index: decided.index, reply: decided.reply })
        }
        .boxed()
    }

    fn read_barrier(&self, deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        async move {
            self.node.read_barrier(deadline).await.map_err(|error| match read_error(error) {
                ReadError::NoLeader if self.node.is_removed() => ReadError::Removed,
                error => error,
            })
        }
        .boxed()
    }

    fn wait_applied(&self, index: u64, deadline: Duration) -> BoxFuture<'_, Result<(), ReadError>> {
        async move { self.node.wait_applied(index, deadline).await.map_err(read_error) }.boxed()
    }

    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        // A removed node never hears of a sign-out, and would accept a revoked token for good.
        if self.node.is_removed() {
            return Err(ReadError::Removed);
        }

        self.node.state().read(|view| {
            let applied = view.applied();
            let viewed = ViewPosition { index: applied.index, now_ms: applied.now_ms };
            catch_failed_read(|| f(&FallibleView(view), viewed))
        })
    }

    fn read_snapshot(&self) -> Result<Arc<dyn ReadSnapshot>, ReadError> {
        Ok(Arc::new(FallibleSnapshot(self.node.state().read_snapshot())))
    }

    fn applied(&self) -> watch::Receiver<u64> {
        self.node.applied()
    }

    fn staleness(&self) -> Option<Duration> {
        self.node.staleness()
    }

    fn corrected_ms(&self, clock_ms: u64) -> u64 {
        self.node.corrected_ms(clock_ms)
    }

    fn leads(&self) -> bool {
        // A node that refuses clients or writes must not run leader tasks, such as sending email.
        self.node.vitals().leads && self.refuses_clients().is_none() && self.node.may_write()
    }

    fn has_lost_directory(&self) -> bool {
        self.node.has_lost_directory()
    }

    fn format(&self) -> u32 {
        self.node.format()
    }

    fn refuses_clients(&self) -> Option<&'static str> {
        let problem = self.node.problem(Severity::Refusing)?;
        Some(problem.kind.name())
    }

    fn is_held(&self) -> bool {
        self.node.is_held()
    }

    fn member_reports(&self) -> BTreeMap<u64, NodeReport> {
        let status = self.node.status();
        let others = status.members.into_iter().filter(|member| member.id != status.node);
        let reports = others.filter_map(|member| {
            Some((member.id, serde_json::from_str(&member.seen?.notes).ok()?))
        });
        reports.collect()
    }

    fn cluster(&self) -> ClusterView {
        let status = self.node.status();
        let nodes = status.members.into_iter().map(|member| node_view(member, status.commit));

        let problems = self.node.problems().into_iter().map(|problem| NodeProblem {
            kind: problem.kind.name(),
            blocking: problem.severity >= Severity::NotReady,
            message: problem.message,
        });
        let problems = problems
            .chain(self.data_keys.as_deref().and_then(DataKeyFile::problem))
            .chain(self.https.as_deref().and_then(Https::problem))
            .chain(self.rotations.as_ref().and_then(|rotations| rotations.problem(self)));

        ClusterView {
            format: status.format,
            version: VERSION,
            formats: FORMATS,
            problems: problems.collect(),
            nodes: nodes.collect(),
            cluster: status.cluster,
            former_cluster: self.node.former_cluster().map(|id| id.to_string()),
            node: status.node,
            state: status.state.to_owned(),
            leader: status.leader,
            term: status.term,
            last_log: status.last_log,
            commit: status.commit,
            applied: status.applied,
            snapshot: status.snapshot,
            purged: status.purged,
            digest: status.digest,
            staleness_ms: self
                .staleness()
                .map(|age| u64::try_from(age.as_millis()).unwrap_or(u64::MAX)),
        }
    }
}

impl Control for ClusterReplica {
    fn initialize(&self) -> BoxFuture<'_, Result<String, ControlError>> {
        async move {
            self.node
                .initialize(self.initial_members.clone())
                .await
                .map_err(control_error)
        }
        .boxed()
    }

    fn transfer_leader(&self, to: Option<u64>) -> BoxFuture<'_, Result<(), ControlError>> {
        async move { self.node.transfer_leader(to).await.map_err(control_error) }.boxed()
    }

    fn snapshot(&self) -> BoxFuture<'_, Result<u64, ControlError>> {
        async move { self.node.snapshot().await.map_err(control_error) }.boxed()
    }

    fn backup(&self) -> BoxFuture<'_, Result<BackupStream, ControlError>> {
        async move {
            if self.node.has_lost_directory() {
                let pieces = self.node.stream_backup();
                return pieces.map_err(|error| ControlError::Refused(error.to_string()));
            }

            let backup = self.node.backup().await.map_err(control_error)?;
            let pieces = stream::try_unfold(backup, |mut backup| async move {
                let piece = backup.next().await?;
                Ok(piece.map(|piece| (piece, backup)))
            });
            Ok(pieces.boxed())
        }
        .boxed()
    }

    fn add_node(&self, node: NewNode) -> BoxFuture<'_, Result<(), ControlError>> {
        let address = Address { peer: node.peer, http: node.http };
        let added = if node.read_only {
            self.node.add_read_only_node(node.id, address)
        } else {
            self.node.add_node(node.id, address)
        };
        async move { added.await.map_err(control_error) }.boxed()
    }

    fn join_token(
        &self,
        read_only: bool,
        ttl: Duration,
    ) -> BoxFuture<'_, Result<String, ControlError>> {
        let made = self.node.join_token(read_only, ttl);
        async move { Ok(made.await.map_err(control_error)?.expose()) }.boxed()
    }

    fn remove_node(&self, id: u64) -> BoxFuture<'_, Result<(), ControlError>> {
        async move { self.node.remove_node(id).await.map_err(control_error) }.boxed()
    }

    fn update_node(
        &self,
        id: u64,
        http: Option<String>,
        peer: Option<String>,
    ) -> BoxFuture<'_, Result<(), ControlError>> {
        let updated = self.node.update_node(id, peer, http);
        async move { updated.await.map_err(control_error) }.boxed()
    }

    fn confirm(&self) -> BoxFuture<'_, Result<(), ControlError>> {
        async move { self.node.confirm().await.map_err(control_error) }.boxed()
    }

    fn backup_recipient(&self) -> Option<String> {
        self.settings.get()?.upgrade()?.current().config.backup.recipient.clone()
    }

    fn new_data_key(&self) -> BoxFuture<'_, Result<DataKeyId, ControlError>> {
        async move { data_key::distribute_new(&self.node).await.map_err(control_error) }.boxed()
    }

    fn upgrade(&self) -> BoxFuture<'_, Result<(), ControlError>> {
        async move { self.node.upgrade().await.map_err(control_error) }.boxed()
    }

    fn rotate_secret(&self) -> BoxFuture<'_, Result<(), ControlError>> {
        async move {
            let new = Secret::random();
            rotate(&self.node, Which::ClusterSecret, new.expose()).await.map_err(control_error)
        }
        .boxed()
    }

    fn rotate_operator_token(&self, token: String) -> BoxFuture<'_, Result<(), ControlError>> {
        async move { rotate(&self.node, Which::OperatorToken, &token).await.map_err(control_error) }
            .boxed()
    }
}

/// Describes a member. Its lag is counted from `commit`, this node's commit index.
fn node_view(member: MemberStatus, commit: u64) -> NodeView {
    let seen = member.seen;
    let build = seen.as_ref().map(|seen| &seen.build);
    NodeView {
        id: member.id,
        http: member.member.http,
        peer: member.member.peer,
        state: seen.as_ref().map_or_else(|| "unknown".to_owned(), |seen| seen.state.clone()),
        voter: member.voter,
        read_only: member.read_only,
        up: seen.is_some(),
        applied: seen.as_ref().map(|seen| seen.applied),
        lag: seen.as_ref().map(|seen| commit.saturating_sub(seen.applied)),
        version: build.map(|build| build.version.clone()),
        formats: build.map(|build| [*build.formats.start(), *build.formats.end()]),
        problem: seen.as_ref().and_then(|seen| seen.problem.clone()),
        stall_ms: seen.as_ref().map_or(0, |seen| seen.stall_ms),
        digest: seen.map(|seen| seen.digest),
        fault: member.fault.map(|fault| match fault {
            MemberFault::Problem(problem) => (problem.kind.name(), problem.message),
            MemberFault::Restarting(message) => ("restarting", message),
            MemberFault::Down(cause) => ("member_down", cause),
        }),
    }
}

fn propose_error(error: mesto_raft::ProposeError) -> ProposeError {
    match error {
        mesto_raft::ProposeError::NoLeader => ProposeError::NoLeader,
        mesto_raft::ProposeError::NoCluster => ProposeError::NotInitialized,
        mesto_raft::ProposeError::Overloaded => ProposeError::Overloaded,
        mesto_raft::ProposeError::TooLarge => ProposeError::TooLarge,
        mesto_raft::ProposeError::DirectoryLost => ProposeError::DirectoryLost,
        mesto_raft::ProposeError::Held => ProposeError::Held,
        mesto_raft::ProposeError::Unknown => ProposeError::Unknown,
    }
}

fn read_error(error: mesto_raft::ReadError) -> ReadError {
    match error {
        mesto_raft::ReadError::NoLeader => ReadError::NoLeader,
        mesto_raft::ReadError::NoCluster => ReadError::NotInitialized,
        mesto_raft::ReadError::NotApplied => ReadError::Timeout,
        mesto_raft::ReadError::Overloaded => ReadError::Unavailable,
    }
}

fn control_error(error: mesto_raft::ControlError) -> ControlError {
    match error {
        mesto_raft::ControlError::AlreadyInitialized => ControlError::AlreadyInitialized,
        mesto_raft::ControlError::NotInitialized => ControlError::NotInitialized,
        mesto_raft::ControlError::NoLeader => ControlError::NoLeader,
        mesto_raft::ControlError::Refused(why) => ControlError::Refused(why),
        mesto_raft::ControlError::Unknown => ControlError::Unknown,
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};

    use mesto_raft::{
        Blocking, ClusterKey, Lane, NodeParts, StorageId, Transport, TransportError, Tuning,
    };
    use mesto_storage::{
        Digest, Engine, EngineLayer, LogOptions, MemoryDisk, StateOptions, StorageError, Tree,
    };

    use super::*;
    use crate::node::BookingApp;

    const SOON: Duration = Duration::from_secs(5);

    /// A disk that can no longer read the state, from some moment on.
    #[derive(Clone)]
    struct DamagedDisk {
        engine: Arc<dyn Engine>,
        unreadable: Arc<AtomicBool>,
    }

    impl EngineLayer for DamagedDisk {
        fn below(&self) -> &dyn Engine {
            self.engine.as_ref()
        }

        fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
            if tree == Tree::State && self.unreadable.load(Ordering::Relaxed) {
                let what = Arc::from("a place of the state");
                return Err(StorageError::Corruption { what });
            }
            self.engine.get(tree, key)
        }
    }

    struct Alone;

    impl Transport for Alone {
        fn call<'a>(
            &'a self,
            _: Lane,
            address: &'a str,
            _: Bytes,
            _: Duration,
        ) -> BoxFuture<'a, Result<Bytes, TransportError>> {
            async move { Err(TransportError::Unreachable(address.to_owned())) }.boxed()
        }
    }

    struct Clock;

    impl mesto_raft::Clock for Clock {
        fn now_ms(&self) -> u64 {
            1_800_000_000_000
        }
    }

    async fn alone() -> (ClusterReplica, Arc<AtomicBool>) {
        let disk = MemoryDisk::new();
        let unreadable = Arc::new(AtomicBool::new(false));
        let engine = DamagedDisk { engine: disk.engine(), unreadable: Arc::clone(&unreadable) };
        let node = Node::start(NodeParts {
            id: 1,
            storage_id: StorageId(1),
            engine: Arc::new(engine),
            snapshots: disk.snapshots(),
            blocking: Blocking::Inline,
            log_options: LogOptions::default(),
            state_options: StateOptions {
                mark: Some(mesto_booking::mark),
                ..StateOptions::default()
            },
            transport: Arc::new(Alone),
            key: ClusterKey::from_secret(b"secret"),
            configured: BTreeMap::new(),
            clock: Arc::new(Clock),
            app: Arc::new(BookingApp),
            tuning: Tuning::default(),
        });
        let address = Address { peer: "node-1".to_owned(), http: "node-1".to_owned() };
        let node = node.await.expect("a node on an empty disk");
        let replica = ClusterReplica::new(node, BTreeMap::from([(1, address)]));
        replica.initialize().await.expect("a cluster of one");
        replica.read_barrier(SOON).await.expect("it leads");
        (replica, unreadable)
    }

    #[tokio::test(start_paused = true)]
    async fn reader_that_hits_damage_stops_and_ends_the_node() {
        let (replica, unreadable) = alone().await;
        let state = replica.node.state();
        let mut import = state.import().expect("it begins");
        let mut digest = Digest::EMPTY;
        for key in [&b"a key"[..], b"some other key"] {
            digest.add(key, &[]);
            import.put_page(vec![(key.to_vec(), vec![])]).expect("it is written");
        }
        import.finish(state.applied(), digest).expect("both are on the disk");
        let read = |key: &[u8]| {
            let mut went_on = false;
            let outcome = replica.view(&mut |store, _| {
                store.get(key);
                went_on = true;
            });
            (outcome, went_on)
        };
        assert_eq!(read(b"a key"), (Ok(()), true));
        unreadable.store(true, Ordering::Relaxed);
        // A key that was read before is cached, so the read does not hit the damage.
        assert_eq!(read(b"a key"), (Ok(()), true));
        assert_eq!(read(b"some other key"), (Err(ReadError::Unavailable), false));
        let ended = tokio::time::timeout(SOON, replica.node.failed()).await;
        assert!(ended.is_ok_and(|why| why.contains("a place of the state")));
    }

    #[tokio::test(start_paused = true)]
    async fn decision_stops_after_its_transaction_fails() {
        let (replica, _) = alone().await;
        let mut transaction = replica.node.state().transaction();
        transaction.put(&[0; mesto_storage::MAX_KEY_BYTES + 1], Vec::new());
        let stamp = mesto_raft::Stamp { index: 9, now_ms: 0, format: 6 };
        let apply = || mesto_raft::App::apply(&BookingApp, &mut transaction, stamp, &[]);
        let unwound = catch_unwind(AssertUnwindSafe(apply));
        assert!(unwound.is_err_and(|why| why.is::<StorageError>()));
    }

    #[tokio::test(start_paused = true)]
    async fn reader_panic_on_a_sound_disk_is_not_treated_as_damage() {
        let (replica, _) = alone().await;
        let view = || replica.view(&mut |_, _| panic!("of the reader's"));
        assert!(catch_unwind(AssertUnwindSafe(view)).is_err());
        assert!(replica.read_barrier(SOON).await.is_ok());
    }
}
