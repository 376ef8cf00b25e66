//! The notes that voters pass each other about the archive: that it exists, and how far it reaches.
//!
//! A note travels with a node's status, outside the log. So it works in every format, and an idle
//! cluster stays idle. A record in the log would be an entry to ship, and so a reason for the next
//! record.

use std::collections::BTreeMap;

use mesto_raft::{Node, NodeId};
use serde::{Deserialize, Serialize};

use super::branch::Branch;
use super::{Location, S3Options};

/// The newest format of the one release that ships an archive but sends no notes.
const SILENT_FORMAT: u32 = 7;

/// A note is JSON, so that builds with more or fewer fields read each other's.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Note {
    /// See [`place`].
    pub(super) place: String,
    /// Whether the node knows that the marker in this place has been created.
    pub(super) has_marker: bool,
    pub(super) is_foreign: bool,
    /// `None` if the node finds no archive.
    pub(super) end: Option<End>,
    pub(super) branch: Option<Branch>,
}

#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct End {
    /// The last index in any file.
    pub(super) index: u64,
    /// The index after which the next segment begins.
    pub(super) shipped: u64,
    pub(super) base_written_ms: u64,
}

/// A short name for the folder of a cluster, which is equal on the nodes that reach it by the same
/// address.
pub(super) fn place(location: &Location, s3: &S3Options) -> String {
    let address = match location {
        Location::Directory(path) => {
            let path = std::path::absolute(path).unwrap_or_else(|_| path.clone());
            path.display().to_string()
        }
        Location::S3 { .. } => {
            let server = s3.endpoint_in_effect(|name| std::env::var(name).ok());
            format!("{} {location}", server.unwrap_or_default())
        }
    };
    blake3::hash(address.as_bytes()).to_hex()[..16].to_owned()
}

/// The other voters that have responded recently.
pub(super) struct ResponsiveVoters {
    pub(super) notes: Vec<(NodeId, Note)>,
    leader: Option<NodeId>,
    /// Whether this node is the only voter.
    pub(super) is_alone: bool,
    /// Whether a majority has responded, this node included.
    pub(super) has_majority: bool,
    /// Whether one of them, or the leader, runs a build that may have made the marker without
    /// saying so.
    pub(super) has_silent_build: bool,
    pub(super) leader_is_silent: bool,
}

impl ResponsiveVoters {
    pub(super) fn new(node: &Node, heard: &BTreeMap<NodeId, String>) -> Self {
        let status = node.status();
        let voters = || status.members.iter().filter(|member| member.voter);
        let mut peers = Self {
            notes: Vec::new(),
            leader: status.leader,
            is_alone: voters().count() == 1,
            has_majority: 2 * voters().filter(|member| member.seen.is_some()).count()
                > voters().count(),
            has_silent_build: false,
            leader_is_silent: false,
        };

        for member in voters().filter(|member| member.id != status.node) {
            let newest_format = member.seen.as_ref().map(|seen| *seen.build.formats.end());
            if newest_format == Some(SILENT_FORMAT) {
                peers.has_silent_build = true;
                peers.leader_is_silent |= status.leader == Some(member.id);
            }

            let note = heard.get(&member.id).and_then(|json| serde_json::from_str(json).ok());
            if let Some(note) = note {
                peers.notes.push((member.id, note));
            }
        }
        peers
    }

    /// The leader's note, if another voter leads and has sent one.
    pub(super) fn leader(&self) -> Option<&Note> {
        let found = self.notes.iter().find(|(id, _)| Some(*id) == self.leader);
        found.map(|(_, note)| note)
    }
}
