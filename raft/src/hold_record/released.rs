//! Reads what versions up to 0.7 have stored about restores, which had no generations.

use mesto_storage::Log;
use serde::Deserialize;

use super::Record;
use crate::generation::Generation;
use crate::history::History;
use crate::log_store::{MetaError, get_meta};
use crate::types::ClusterId;

/// Versions since 0.5 add this to the time of an operator's decision, and store it alone for a
/// successor.
const PRECEDENCE: u64 = 1 << 62;

/// A restored cluster's record of whether it has taken over.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Takeover {
    at_ms: Option<u64>,
    decision: Option<String>,
}

/// A rival that the operator has overruled: its id, whether it could book then, and the time.
type Overruled = (ClusterId, bool, u64);
/// The relative to which the cluster has given way for good, and the time of its claim.
type Superseded = (ClusterId, u64);

/// A takeover or an operator's decision becomes a generation, and a cluster that gave way holds.
pub(super) fn record(log: &Log, history: &History) -> Result<Record, MetaError> {
    let takeover: Option<String> = get_meta(log, "takeover")?;
    let takeover: Takeover =
        takeover.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default();
    let overruled: Vec<Overruled> = get_meta(log, "overruled")?.unwrap_or_default();
    let superseded: Option<Superseded> = get_meta(log, "superseded")?;

    let mut record = match &history.ancestor {
        Some(ancestor) if ancestor.is_copy => return Ok(Record::default()),
        Some(ancestor)
            if takeover.at_ms.is_none() && takeover.decision.as_deref() == Some("copy") =>
        {
            Record::beside(ancestor.cluster.clone())
        }
        Some(ancestor) => Record::of_successor(takeover.at_ms.unwrap_or(ancestor.restored_at_ms)),
        None => Record::default(),
    };
    for (_, _, at_ms) in &overruled {
        record.generation = record.generation.max(at_ms % PRECEDENCE);
    }

    if let Some((by, claimed_ms)) = superseded {
        let is_overruled = overruled
            .iter()
            .any(|(rival, _, at_ms)| *rival == by && at_ms % PRECEDENCE >= claimed_ms % PRECEDENCE);
        if !is_overruled {
            let number = Generation::next_number(record.generation, claimed_ms % PRECEDENCE);
            record.newest = Some(Generation { number, cluster: by.to_string() });
        }
    }
    Ok(record)
}
