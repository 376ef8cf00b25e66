//! Raft replication for Mesto, built on openraft.
//!
//! A [`Node`] replicates commands, which are bytes to it, through Raft, and applies them to an
//! [`App`], a deterministic function over a store of keys and values. It guarantees that:
//!
//! - every acknowledged command is synced to the disks of a quorum;
//! - all nodes apply the commands in one order;
//! - any node answers linearizable reads;
//! - a command is forwarded over one hop at most;
//! - a new leader is found within a second of losing the old one.
//!
//! ```text
//! propose ─► group_commit ─────► openraft ─► log_store ─► mesto_storage::Log ─► fsync
//!               │ forward            │ replicate
//!               ▼                    ▼
//!     peer::client ─► wire (MAC) ─► transport ─► receiver on the other node
//!                                    │ committed
//!                                    ▼
//!                              state_machine ─► App::apply ─► mesto_storage::State, one commit a batch
//! ```
//!
//! Clock, randomness, transport, store and application are injected ([`NodeParts`]), so whole nodes
//! run in one process on simulated time; see [`seed_this_thread`].
//!
//! A call that reaches consensus gives a boxed future. The code of an `async fn` is compiled again
//! in every package that awaits it, and here it would bring all of openraft along.
//!
//! This package knows nothing of bookings, client routes or configuration files. It does not
//! deduplicate commands; the application does. It never lets a wiped disk rejoin under its old id.

mod admissions;
mod app;
mod backup;
mod blocking;
mod codec;
#[doc(hidden)]
pub mod fuzzing;
pub mod gate;
mod generation;
mod group_commit;
mod health;
mod history;
mod hold_record;
mod identity;
mod log_compaction;
mod log_store;
mod log_throttle;
mod network;
mod node;
mod patience;
mod peer;
mod read_barrier;
mod replacements;
mod restore;
mod runtime;
mod segment;
mod state_machine;
mod types;
mod window;
mod writers;

#[cfg(test)]
mod tests;

pub use app::{App, Clock, Stamp};
pub use backup::{Backup, BackupInfo};
pub use blocking::Blocking;

pub use generation::{Family, Generation};
pub use health::{HealthProblem, MemberFault, ProblemKind, Severity, describe_ms};
pub use history::{Ancestor, INDEX_LEAP, MemberList};
pub use identity::describe_formats;
pub use node::{
    BREAK_TIME, Decided, EntryMark, MAX_COMMAND_BYTES, MemberStatus, Node, NodeParts,
    ObservedStatus, ProposeError, ReadError, SNAPSHOT_TIMEOUT, StartError, Status, Tuning, Vitals,
};
pub use peer::announcement::serving_cluster;
pub use peer::dns;
pub use peer::join::{JoinError, JoinToken, Newcomer, Rejoin, Welcome};
pub use peer::listener::serve_peers;
pub use peer::messages::ControlError;
pub use peer::report::Build;
pub use peer::tls::{SetupError, tls_provider};
pub use peer::transport::{
    HttpTransport, Lane, MAX_FRAME_BYTES, Receive, Transport, TransportError, http_client_builder,
};
pub use peer::wire::{ClusterKey, PeerRefusal};
pub use restore::compact::compact;
pub use restore::{
    OldCluster, Place, RestoreError, RestoreOptions, RestoreSource, RestoreTarget, Restored,
    SurvivingDisk, SurvivingDiskInfo, restore,
};
pub use runtime::{random_u64, random_u128, seed_this_thread};
pub use segment::LogSegment;
pub use types::{Address, ClusterId, Member, NodeId, StorageId};
