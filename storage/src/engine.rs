//! The [`Engine`] trait: an ordered key-value store under the log and the state.
//!
//! There are two engines: the real one (`disk_engine.rs`), and an in-memory one that can lose, tear
//! and fail writes (`memory.rs`). The log, the state and snapshots see only this trait.
//!
//! # Invariants that an engine keeps
//!
//! - **Two orders.** Writes of `Log` and `Meta` become durable in the order in which they were
//!   made, and so do those of `State`: after a power cut the engine holds what was flushed plus
//!   *some prefix* of the rest of each. Only a flush orders one against the other.
//! - **One write is atomic**, also across a power cut. Nothing ties several together.
//! - **A failed write or flush is final.** The engine latches it and refuses every later call.

use crate::StorageError;

/// The largest value of an engine, in bytes. With larger ones, sled would sooner or later put a page
/// into a file of its own, which is never synced. The log and the state split what is larger.
pub const MAX_VALUE_BYTES: usize = 7 * 1024;

/// The largest key, in bytes.
pub const MAX_KEY_BYTES: usize = 1024;

/// The three ordered maps of the store.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Tree {
    /// Packed chunks of log records.
    Log,
    /// Metadata: vote, purge mark, storage id.
    Meta,
    /// The state's head and tables.
    State,
}

impl Tree {
    /// Every tree, in the order of their numbers.
    pub const ALL: [Tree; 3] = [Tree::Log, Tree::Meta, Tree::State];

    pub fn name(self) -> &'static str {
        match self {
            Tree::Log => "log",
            Tree::Meta => "meta",
            Tree::State => "state",
        }
    }

    pub(crate) fn number(self) -> usize {
        match self {
            Tree::Log => 0,
            Tree::Meta => 1,
            Tree::State => 2,
        }
    }
}

/// Bytes that are known to be at most [`MAX_VALUE_BYTES`] long.
#[derive(Clone, PartialEq, Eq)]
pub struct Value(Vec<u8>);

impl Value {
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    pub fn into_bytes(self) -> Vec<u8> {
        self.0
    }
}

impl TryFrom<Vec<u8>> for Value {
    type Error = StorageError;

    fn try_from(bytes: Vec<u8>) -> Result<Value, StorageError> {
        StorageError::check_length("value", &bytes, MAX_VALUE_BYTES)?;
        Ok(Value(bytes))
    }
}

/// Values may hold secrets, so only their length is shown.
impl std::fmt::Debug for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Value({} bytes)", self.0.len())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Order {
    Ascending,
    Descending,
}

/// A key and its value.
pub type KeyValue = (Vec<u8>, Vec<u8>);

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct EngineStats {
    /// Calls of [`Engine::flush`] and [`Engine::flush_log`] that succeeded.
    pub flushes: u64,
    /// Syncs that reached the disk (Linux: calls of `fdatasync` in this process).
    pub syncs: u64,
    /// Inserts plus removals.
    pub writes: u64,
    /// Bytes of the database's files.
    pub bytes_on_disk: u64,
}

/// An ordered key-value engine with three trees. Calls block; none may be made from an async
/// task that must not block.
pub trait Engine: Send + Sync + 'static {
    /// Returns the value of `key`, if it has one.
    fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError>;

    /// Returns at most `limit` entries whose keys lie in `[from, to)`, in `order`. An empty `to`
    /// means no upper bound.
    fn scan(
        &self,
        tree: Tree,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError>;

    /// Sets one key. Fast when keys come in order.
    ///
    /// # Errors
    /// `Io`, `Corruption` or `Poisoned`; any of them is final.
    fn insert(&self, tree: Tree, key: &[u8], value: Value) -> Result<(), StorageError>;

    /// Removes one key, if it is there.
    ///
    /// # Errors
    /// `Io`, `Corruption` or `Poisoned`; any of them is final.
    fn remove(&self, tree: Tree, key: &[u8]) -> Result<(), StorageError>;

    /// Everything written before the call is durable when this returns `Ok`.
    ///
    /// # Errors
    /// `Io` or `Poisoned`; final, since after a failed sync nobody knows what is on the disk.
    fn flush(&self) -> Result<(), StorageError>;

    /// Like [`Engine::flush`], but only for the trees `Log` and `Meta`, and cheaper.
    fn flush_log(&self) -> Result<(), StorageError> {
        self.flush()
    }

    /// Returns whether any caller's write or flush has failed. The failure is permanent.
    fn is_failed(&self) -> bool;

    /// Returns whether a file was found gone from its path, so that a restart would not find what
    /// is written. The engine keeps working on its open files. Ask after a flush, which looks for
    /// the file that it syncs. It never blocks, and is permanent.
    fn is_lost(&self) -> bool {
        false
    }

    fn stats(&self) -> EngineStats;
}

/// A wrapper around an engine, for tests that inject faults. It overrides the calls that it
/// changes, and all others reach the engine below.
pub trait EngineLayer: Send + Sync + 'static {
    fn below(&self) -> &dyn Engine;

    fn is_lost(&self) -> bool {
        self.below().is_lost()
    }

    fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        self.below().get(tree, key)
    }

    fn scan(
        &self,
        tree: Tree,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        self.below().scan(tree, from, to, order, limit)
    }

    fn insert(&self, tree: Tree, key: &[u8], value: Value) -> Result<(), StorageError> {
        self.below().insert(tree, key, value)
    }

    fn remove(&self, tree: Tree, key: &[u8]) -> Result<(), StorageError> {
        self.below().remove(tree, key)
    }

    fn flush_log(&self) -> Result<(), StorageError> {
        self.below().flush_log()
    }
}

impl<L: EngineLayer> Engine for L {
    fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        EngineLayer::get(self, tree, key)
    }

    fn scan(
        &self,
        tree: Tree,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        EngineLayer::scan(self, tree, from, to, order, limit)
    }

    fn insert(&self, tree: Tree, key: &[u8], value: Value) -> Result<(), StorageError> {
        EngineLayer::insert(self, tree, key, value)
    }

    fn remove(&self, tree: Tree, key: &[u8]) -> Result<(), StorageError> {
        EngineLayer::remove(self, tree, key)
    }

    fn flush(&self) -> Result<(), StorageError> {
        self.below().flush()
    }

    fn flush_log(&self) -> Result<(), StorageError> {
        EngineLayer::flush_log(self)
    }

    fn is_failed(&self) -> bool {
        self.below().is_failed()
    }

    fn is_lost(&self) -> bool {
        EngineLayer::is_lost(self)
    }

    fn stats(&self) -> EngineStats {
        self.below().stats()
    }
}

pub(crate) fn check_key(key: &[u8]) -> Result<(), StorageError> {
    StorageError::check_length("key", key, MAX_KEY_BYTES)
}
