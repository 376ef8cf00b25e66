//! Mesto's storage engine: a write-ahead log, an LSM tree over sled, and snapshot files.
//!
//! ```text
//!   Log       records, durable in order         ┐          ┌──► journal + sled (disk_engine.rs)
//!   State     entries + applied index + digest  ├──► Engine┤
//!   snapshot  the whole state as one file       ┘          └──► MemoryDisk     (memory.rs)
//!   DataDir   lock, marker, seal: is this what was left here?
//! ```
//!
//! # The durability contract
//!
//! 1. **Acknowledged writes are durable.** A [`Done`] of the log comes after the flush that made
//!    its change durable. A failed flush is final: everything after it is refused, nothing is tried
//!    again, because after a failed sync nobody knows what the disk holds.
//! 2. **Unacknowledged writes survive as a prefix.** Writes of the log and its metadata become
//!    durable in the order in which they were made, each whole; so do those of the state, which is
//!    flushed to the disk in the background, after the log records that it contains are durable
//!    ([`Log::when_durable`]), and so can never outrun the log. The log in turn keeps whatever the
//!    state on the disk lacks ([`State::persist_to`]).
//! 3. **Data, applied index and digest are one.** [`State::commit`] changes them in one step in
//!    memory, and a crash leaves the state at some complete commit. Two replicas that applied the
//!    same index have the same digest, or differ.
//! 4. **Damage is noticed, and never taken for an empty store.** Log chunks, metadata, the
//!    state's head and tables, and snapshot pages have checksums; the log must be contiguous;
//!    the entries must have their digest; the database must be whole up to its last seal
//!    ([`DataDir::seal`]). [`verify`] checks all of it on a stopped node.
//! 5. **Memory is bounded**, whatever is stored: recent records, queues, memtables of the state and
//!    caches each by an option. sled evicts late, and may hold some hundred megabytes more than it
//!    is told.
//!
//! The log lies in a journal of its own (`journal/`), one `fdatasync` away from a waiting caller.
//! The state lies in sled 0.34, whose own flush does not reach the disk on Linux. [`sync_repair`]
//! explains the repair, and how each open proves it. sled is named in one file, so that it can be
//! replaced.
//!
//! [`MemoryDisk`] keeps the same contract in memory, and can lose, tear, fail, fill up and lie:
//! whole nodes run on it in simulation, from a seed and without threads.
//!
//! # What it does not do
//!
//! - It knows no Raft and no booking: votes, log ids, memberships and commands are bytes.
//! - It starts no thread for its writers ([`LogWriter::run`], [`StateWriter::run`]), and blocks a
//!   caller for the disk only in the calls that say so.
//! - It does not notice the loss of what was written after the last seal if a process was killed
//!   *and* its files were then damaged; the other replicas have it.
//! - It does not encrypt files, or shrink them while they are open: sled uses its space again.
//!   [`rewrite()`] shrinks a closed store.
//! - It does not defend against someone who writes into the directory on purpose.

mod data_dir;
mod disk_engine;
mod engine;
mod error;
mod file_lock;
mod frame;
#[doc(hidden)]
pub mod fuzzing;
mod guarded_snapshots;
mod journal;
mod log;
mod marker;
mod memory;
mod panics;
mod presence;
mod rewrite;
mod sled_engine;
pub mod snapshot;
mod snapshot_files;
mod state;
pub mod sync_repair;
mod util;
mod verify;

pub use data_dir::{DataDir, DataDirOptions};
pub use engine::{
    Engine, EngineLayer, EngineStats, KeyValue, MAX_KEY_BYTES, MAX_VALUE_BYTES, Order, Tree, Value,
};
pub use error::StorageError;
pub use file_lock::FileLock;
pub use log::{
    Done, Log, LogOptions, LogStats, LogWriter, MAX_RECORD_BYTES, Record, SYNC_BOUNDS_US, SyncTimes,
};
pub use memory::{DiskCounts, MemoryDisk, PowerLoss, TailLoss};
pub use panics::panic_is_caught;
pub use rewrite::{RewritePlan, rewrite};
pub use snapshot_files::{SnapshotFiles, SnapshotReader, SnapshotWriter};
pub use state::{
    Applied, Digest, Import, MAX_APPLIED_RECORD_BYTES, Mark, ReadSnapshot, State, StateOptions,
    StateStats, StateView, StateWriter, Transaction,
};
pub use verify::{VerifyReport, verify, verify_with};
