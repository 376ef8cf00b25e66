//! The stored part of a hold: this cluster's generation, and what only an operator can end.
//!
//! It is log metadata that members pass on in their reports, so it needs neither a majority nor a
//! format.

mod released;

use mesto_storage::Log;
use serde::{Deserialize, Serialize};

use crate::generation::Generation;
use crate::history::History;
use crate::log_store::{MetaError, get_meta, put_meta};

const RECORD_META: &str = "hold";

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Record {
    /// The number of this cluster's generation.
    pub(crate) generation: u64,
    /// The highest generation of any relative that this cluster has heard of.
    pub(crate) newest: Option<Generation>,
    pub(crate) missing: Option<MissingWrites>,
}

/// Writes that are in the archive, and not in the cluster's log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct MissingWrites {
    /// The generation that lacks them. A later generation gives them up.
    pub(crate) generation: u64,
    pub(crate) folder: String,
    pub(crate) message: String,
}

impl Record {
    /// The record of a restore that takes the old cluster's place.
    pub(crate) fn of_successor(generation: u64) -> Self {
        Self { generation, ..Self::default() }
    }

    /// The record of a restore that holds, because the old `cluster` runs.
    pub(crate) fn beside(cluster: String) -> Self {
        Self { newest: Some(Generation { number: 1, cluster }), ..Self::default() }
    }

    pub(crate) fn load(log: &Log, history: &History) -> Result<Self, MetaError> {
        let text: Option<String> = get_meta(log, RECORD_META)?;
        match text.and_then(|text| serde_json::from_str(&text).ok()) {
            Some(record) => Ok(record),
            None => released::record(log, history),
        }
    }

    /// Stores it as JSON, so that builds with more or fewer fields read it.
    pub(crate) async fn store(&self, log: &Log) -> Result<(), MetaError> {
        let json = serde_json::to_string(self).expect("a record is plain data");
        put_meta(log, RECORD_META, &json).await
    }

    /// Every field only grows, so members agree in whatever order they hear each other.
    pub(crate) fn merge(&mut self, other: &Self) {
        self.generation = self.generation.max(other.generation);
        self.newest = self.newest.take().max(other.newest.clone());
        self.missing = self.missing.take().max(other.missing.clone());
    }

    /// The message about writes that are missing, and that no operator has given up.
    pub(crate) fn missing_writes(&self) -> Option<&str> {
        let missing = self.missing.as_ref()?;
        (missing.generation >= self.generation).then_some(&missing.message)
    }
}
