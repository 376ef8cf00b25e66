//! Following the audit log from a cursor, for a client that keeps a copy of the data.
//!
//! A restored cluster uses the same log indexes for other changes, and may lack changes that the
//! client has read. So a cursor names its history as well as its position, and a cursor of another
//! history is refused.

use mesto_booking::model::{ChainHash, LedgerRecord};
use mesto_booking::query::{self, LedgerPosition, Page};

use super::audit::{filter_of, list, show};
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, boxed};
use crate::use_cases::{AuditQuery, Service, ShownRecord};

/// The position before the first record. No log entry with events has the index 0.
const START: LedgerPosition = (0, 0);

/// The last record that a client has passed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ResumePoint {
    pub position: LedgerPosition,
    /// A hash of the cluster's id, which a restore changes.
    pub cluster: u32,
    /// The start of the record's hash, which reveals a disk that was set back by other means.
    pub chain: u32,
}

/// A page of records, oldest first.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Changes {
    pub records: Vec<ShownRecord>,
    pub has_more: bool,
    pub resume: ResumePoint,
}

impl ResumePoint {
    /// The point after a record, or without one the start.
    fn after(cluster: u32, record: Option<&LedgerRecord>) -> Self {
        let position = record.map_or(START, |record| (record.event.index, record.event.ordinal));
        let chain = record.map_or(ChainHash::START, |record| record.chain);
        Self { position, cluster, chain: start_of(chain.as_bytes()) }
    }

    fn is_in(&self, view: &ReadView<'_>) -> bool {
        let record = query::ledger(view.store, self.position, 1).pop();
        self.position == START || Self::after(self.cluster, record.as_ref()) == *self
    }
}

impl Service {
    /// Returns the records after a point, or from the start. `None` means that the point belongs to
    /// another history, so the client must read everything again.
    #[boxed]
    pub async fn changes(
        &self,
        admin: &Admin,
        consistency: Consistency,
        wanted: &AuditQuery,
        after: Option<ResumePoint>,
    ) -> Result<Indexed<Option<Changes>>, Failure> {
        let cluster = self.cluster_hash();
        let after = after.unwrap_or_else(|| ResumePoint::after(cluster, None));

        let reader = |view: &ReadView<'_>| {
            if after.cluster != cluster {
                return Ok(None);
            }
            // A local read may be on a node that has not come so far yet.
            if consistency != Consistency::Linearizable && view.index < after.position.0 {
                return Ok(Some(Changes { records: Vec::new(), has_more: false, resume: after }));
            }
            if !after.is_in(view) {
                return Ok(None);
            }

            let filter = filter_of(view, wanted)?;
            let (page, passed) =
                query::audit_after(view.store, &filter, after.position, wanted.limit);
            Ok(Some(Changes {
                records: page.items.into_iter().map(|record| show(view, admin, record)).collect(),
                has_more: page.next.is_some(),
                resume: ResumePoint::after(cluster, passed.as_ref()),
            }))
        };
        self.read_as_admin_at(admin, consistency, reader).await?.transpose()
    }

    /// As [`Self::audit`], with the point after the newest record of all.
    #[boxed]
    pub async fn audit_with_end(
        &self,
        admin: &Admin,
        consistency: Consistency,
        wanted: &AuditQuery,
    ) -> Result<Indexed<(Page<ShownRecord, LedgerPosition>, ResumePoint)>, Failure> {
        let cluster = self.cluster_hash();
        let reader = |view: &ReadView<'_>| {
            let newest = query::last_record_upto(view.store, view.index);
            Ok((list(view, admin, wanted)?, ResumePoint::after(cluster, newest.as_ref())))
        };
        self.read_as_admin_at(admin, consistency, reader).await?.transpose()
    }

    fn cluster_hash(&self) -> u32 {
        let id = self.replica.cluster().cluster.unwrap_or_default();
        start_of(blake3::hash(id.as_bytes()).as_bytes())
    }
}

const fn start_of(&[first, second, third, fourth, ..]: &[u8; 32]) -> u32 {
    u32::from_be_bytes([first, second, third, fourth])
}
