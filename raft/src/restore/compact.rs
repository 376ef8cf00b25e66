//! Compaction of a stopped node's whole store.

use std::ops::RangeInclusive;
use std::path::Path;

use mesto_storage::{RewritePlan, VerifyReport};

use crate::codec;
use crate::gate;
use crate::identity::stored_format;
use crate::restore::RestoreError;
use crate::state_machine::AppliedRecord;

/// Rewrites a data directory in one of these formats, and purges the log up to the stored state.
/// The node keeps its identity, its vote and every later entry, so to its cluster it has only taken
/// a snapshot.
///
/// # Errors
/// See [`mesto_storage::rewrite()`].
pub fn compact(path: &Path, formats: &RangeInclusive<u32>) -> Result<VerifyReport, RestoreError> {
    mesto_storage::rewrite(path, |log, state| {
        let format =
            stored_format(log, formats).map_err(|error| RestoreError::Unfit(error.to_string()))?;
        let applied = AppliedRecord::decode(&state.applied())?.log_id;

        Ok(RewritePlan {
            purge_mark: applied.map(|id| codec::encode(&id)),
            compresses: gate::COMPRESSES_TABLES.is_enabled(format),
        })
    })
}
