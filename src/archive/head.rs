//! The head of an archive: which of a family's clusters has the highest generation.
//!
//! Unrelated clusters may share a place, so each family has its own file. Only a takeover or a new
//! folder replaces it, so a cluster that merely ships cannot undo a restore's write. Where the log
//! ends is told by the names in the folder. The file is not encrypted, because nodes cannot decrypt.

use std::io::Write as _;
use std::time::Duration;

use anyhow::Context as _;
use mesto_raft::{BREAK_TIME, Family, Generation};
use serde::{Deserialize, Serialize};

use super::{Archive, Location};

const FOLDER: &str = "heads";

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Head {
    pub(crate) generation: Generation,
    /// The folder that its cluster ships to.
    pub(crate) folder: String,
    /// The folder of the generation before. It has the newest data until this one has shipped.
    pub(crate) previous_folder: Option<String>,
}

impl Head {
    /// How often a running cluster reads it. In a bucket each request costs money.
    pub(crate) fn read_interval(location: &Location) -> Duration {
        match location {
            Location::Directory(_) => Duration::from_secs(1),
            Location::S3 { .. } => Duration::from_secs(5),
        }
    }

    /// How long after it is replaced a running cluster has read it, stopped, and shipped the rest.
    pub(crate) fn takeover_time(location: &Location) -> Duration {
        const SHIPPING_TIME: Duration = Duration::from_secs(2);
        Self::read_interval(location) + BREAK_TIME + SHIPPING_TIME
    }
}

/// These are for the place that holds the clusters' folders.
impl Archive {
    pub(crate) fn head(&self, family: Family) -> anyhow::Result<Option<Head>> {
        self.read_head(&file_name(family))
    }

    /// The head of the one family that has shipped here; `None` if there are none or several.
    pub(crate) fn only_head(&self) -> anyhow::Result<Option<Head>> {
        match &self.store.list(FOLDER, "")?[..] {
            [file] => self.read_head(&file.name),
            _ => Ok(None),
        }
    }

    pub(crate) fn write_head(&self, family: Family, head: &Head) -> anyhow::Result<()> {
        let mut file = self.store.create(&file_name(family))?;
        file.write_all(&serde_json::to_vec(head)?)?;
        file.finish()
    }

    fn read_head(&self, name: &str) -> anyhow::Result<Option<Head>> {
        let bytes = self.store.get(name)?;
        let head = bytes.map(|bytes| serde_json::from_slice(&bytes)).transpose();
        head.with_context(|| format!("{} is damaged: remove it", self.location.join(name)))
    }
}

fn file_name(family: Family) -> String {
    format!("{FOLDER}/{}.json", family.name())
}
