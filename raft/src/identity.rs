//! A node's identity as its disk records it: node id, cluster id and format.
//!
//! The format of a disk only rises, and it spreads as a Raft term does. Every frame names its
//! sender's format, and a receiver writes a higher one to its own disk before it handles the frame,
//! or refuses the frame if its build cannot run that format. So no entry or snapshot reaches a
//! build that cannot read it, and no build starts on a disk that may hold one.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use mesto_storage::{Log, State};
use parking_lot::RwLock;
use thiserror::Error;

use crate::gate;
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::types::{ClusterId, NodeId, Party, StorageId};

const CLUSTER_META: &str = "cluster";
const BOOTSTRAP_META: &str = "founded";
const NODE_META: &str = "node";
const FORMAT_META: &str = "format";
/// The format of a disk that belongs to a node and records no format.
const UNNUMBERED_FORMAT: u32 = 1;

/// The cluster that a node belongs to, once it does.
pub(crate) type OwnCluster = Arc<RwLock<Option<ClusterId>>>;

/// A callback that gets the disk's format at the start and at each raise, before anything else can
/// see it.
pub(crate) type OnFormat = Box<dyn Fn(u32) + Send + Sync>;

/// This node's identity: its id, the incarnation of its disk, and its cluster, once it belongs to
/// one.
pub(crate) struct Identity {
    pub(crate) node: NodeId,
    pub(crate) storage: StorageId,
    pub(crate) formats: RangeInclusive<u32>,
    format: AtomicU32,
    on_format: OnFormat,
    cluster: OwnCluster,
    /// Held while the format or the cluster id is written.
    writing: tokio::sync::Mutex<()>,
    log: Log,
}

/// Enables the features of the state's store that `format` allows.
pub(crate) fn set_state_format(state: &State, format: u32) {
    if gate::COMPRESSES_TABLES.is_enabled(format) {
        state.enable_compression();
    }
}

/// Why a node may not run on this disk under this id.
#[derive(Debug, Error)]
pub(crate) enum IdentityError {
    #[error("this disk belongs to node {stored}, not to node {given}")]
    OtherNode { stored: NodeId, given: NodeId },
    #[error("this disk belongs to another cluster")]
    OtherCluster,
    #[error(
        "this disk has format {stored}, and this build runs {}: start it with a build that runs format {stored}",
        describe_formats(.ours)
    )]
    OtherFormat { stored: u32, ours: RangeInclusive<u32> },
    #[error(transparent)]
    Meta(#[from] MetaError),
}

/// The formats of a build in words, such as "formats 6 to 7".
pub fn describe_formats(formats: &RangeInclusive<u32>) -> String {
    match (formats.start(), formats.end()) {
        (lowest, highest) if lowest == highest => format!("format {lowest} only"),
        (lowest, highest) => format!("formats {lowest} to {highest}"),
    }
}

impl Identity {
    /// Reads the identity that this disk records. A fresh disk is claimed for `node` in the lowest
    /// format, so that it can join any cluster.
    pub(crate) async fn open(
        log: Log,
        node: NodeId,
        storage: StorageId,
        formats: RangeInclusive<u32>,
        on_format: OnFormat,
    ) -> Result<Self, IdentityError> {
        // The format is checked before anything is written, so that the disk of another build stays
        // as that build left it.
        let format = stored_format(&log, &formats)?;

        let (owner, cluster) = stored(&log)?;
        match owner {
            Some(stored) if stored != node => {
                return Err(IdentityError::OtherNode { stored, given: node });
            }
            Some(_) => {}
            None => {
                // The format is written first, because a disk with a node id and without a format
                // counts as `UNNUMBERED_FORMAT`.
                put_meta(&log, FORMAT_META, &format).await?;
                put_meta(&log, NODE_META, &node).await?;
            }
        }

        on_format(format);
        Ok(Self {
            node,
            storage,
            formats,
            format: AtomicU32::new(format),
            on_format,
            cluster: Arc::new(RwLock::new(cluster)),
            writing: tokio::sync::Mutex::default(),
            log,
        })
    }

    pub(crate) fn format(&self) -> u32 {
        self.format.load(Ordering::Acquire)
    }

    /// Raises the format of this disk for good, unless it is that high already. It is durable when
    /// this returns.
    pub(crate) async fn raise_format(&self, format: u32) -> Result<(), MetaError> {
        if format <= self.format() {
            return Ok(());
        }

        // Another task may have raised it while this one waited for the lock.
        let _one_at_a_time = self.writing.lock().await;
        if format > self.format() {
            put_meta(&self.log, FORMAT_META, &format).await?;
            (self.on_format)(format);
            self.format.store(format, Ordering::Release);
            tracing::info!(format, "the format of this node was raised");
        }
        Ok(())
    }

    pub(crate) fn party(&self) -> Party {
        Party { node: self.node, storage: self.storage, format: self.format() }
    }

    pub(crate) fn cluster(&self) -> Option<ClusterId> {
        *self.cluster.read()
    }

    /// Returns a shared handle to the cluster id, for callers that read it repeatedly.
    pub(crate) fn own_cluster(&self) -> OwnCluster {
        Arc::clone(&self.cluster)
    }

    /// Makes this disk a part of `cluster`, for good. Fails if it belongs to another cluster.
    pub(crate) async fn join(&self, cluster: ClusterId) -> Result<(), IdentityError> {
        let _one_at_a_time = self.writing.lock().await;
        match self.cluster() {
            Some(ours) if ours == cluster => Ok(()),
            Some(_) => Err(IdentityError::OtherCluster),
            None => {
                put_meta(&self.log, CLUSTER_META, &cluster).await?;
                *self.cluster.write() = Some(cluster);
                Ok(())
            }
        }
    }

    /// The cluster whose bootstrap was begun here.
    pub(crate) fn begun_bootstrap(&self) -> Result<Option<ClusterId>, MetaError> {
        get_meta(&self.log, BOOTSTRAP_META)
    }

    /// Begins the bootstrap of `cluster`, or goes on with one that was begun, and returns its id.
    /// The disk first records that the bootstrap began here: a disk that another node admitted must
    /// never be taken for one that may bootstrap.
    pub(crate) async fn begin_bootstrap(
        &self,
        cluster: ClusterId,
    ) -> Result<ClusterId, IdentityError> {
        let cluster = self.begun_bootstrap()?.unwrap_or(cluster);
        put_meta(&self.log, BOOTSTRAP_META, &cluster).await?;
        self.join(cluster).await?;
        Ok(cluster)
    }
}

/// The format of a disk, which must be one of `ours`. A fresh disk has the lowest.
pub(crate) fn stored_format(log: &Log, ours: &RangeInclusive<u32>) -> Result<u32, IdentityError> {
    if get_meta::<NodeId>(log, NODE_META)?.is_none() {
        return Ok(*ours.start());
    }

    let stored = get_meta::<u32>(log, FORMAT_META)?.unwrap_or(UNNUMBERED_FORMAT);
    if ours.contains(&stored) {
        return Ok(stored);
    }
    Err(IdentityError::OtherFormat { stored, ours: ours.clone() })
}

/// Returns the node id and cluster id stored on the disk.
pub(crate) fn stored(log: &Log) -> Result<(Option<NodeId>, Option<ClusterId>), MetaError> {
    Ok((get_meta(log, NODE_META)?, get_meta(log, CLUSTER_META)?))
}
