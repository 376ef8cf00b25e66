//! The files in which a node notes its membership.
//!
//! With `members.json` in the data directory, commands on the node's machine reach the whole
//! cluster, also while the node is down. The member list tells `restore`, `rejoin` and a bootstrap
//! where the old members are; a second copy beside the directory outlives it. The node rewrites all
//! three at each start and whenever the membership changes.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use mesto_raft::MemberList;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::{Address, Config, NodeSettings, write_private_file};

const FILE: &str = "members.json";
const LIST_FILE: &str = "cluster.members";
const REPLACEMENT_FILE: &str = "replacement.json";
/// While this file exists, a data directory belongs to a rejoin, and no node has started on it.
pub const UNUSED_STORE_FILE: &str = "mesto.unused";
/// This file is in a data directory from `mesto join` until its node has heard from the cluster.
pub const ADMITTED_FILE: &str = "mesto.admitted";

/// The id that a rejoin has given a node. It is kept in the data directory, because the
/// configuration may be read-only, or shared with other machines.
#[derive(Serialize, Deserialize)]
pub struct Replacement {
    /// The earlier ids of this machine, by which a configuration or `--node` may still name it.
    pub former_ids: Vec<u64>,
    pub id: u64,
    /// The wall clock at the rejoin, if it was a self-repair.
    pub repaired_at_ms: Option<u64>,
    /// The wall clock at the rejoin, if `auto_join` replaced a member.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaced_at_ms: Option<u64>,
}

impl Replacement {
    pub fn read(data: &Path) -> Option<Self> {
        read_json(&data.join(REPLACEMENT_FILE))
    }

    pub fn write(&self, data: &Path) -> anyhow::Result<()> {
        write_private_file(&data.join(REPLACEMENT_FILE), &serde_json::to_string(self)?)
    }
}

fn read_json<T: DeserializeOwned>(path: &Path) -> Option<T> {
    serde_json::from_slice(&fs::read(path).ok()?).ok()
}

/// The member list inside a data directory.
pub fn read_own_member_list(data: &Path) -> Option<MemberList> {
    read_json(&data.join(LIST_FILE))
}

/// Writes the members into a node's data directory.
pub fn write_members(data: &Path, list: &MemberList) -> anyhow::Result<()> {
    write_private_file(&data.join(LIST_FILE), &serde_json::to_string(list)?)?;

    // A cluster of one needs no addresses.
    let members: BTreeMap<_, _> =
        list.members.iter().map(|(id, member)| (id, &member.http)).collect();
    let path = data.join(FILE);
    if members.len() <= 1 && !path.exists() {
        return Ok(());
    }
    let partial = path.with_added_extension("partial");
    fs::write(&partial, serde_json::to_vec(&members)?)?;
    Ok(fs::rename(partial, path)?)
}

impl NodeSettings {
    fn member_list_file(&self) -> PathBuf {
        self.data.with_added_extension("members")
    }

    /// The list that was last written in this node's data directory or beside it, if there is a
    /// sound one.
    pub fn read_member_list(&self, config: &Config) -> Option<MemberList> {
        read_own_member_list(&config.data_dir(self)).or_else(|| read_json(&self.member_list_file()))
    }

    /// Writes the copy beside the data directory.
    pub fn write_member_list(&self, list: &MemberList) -> anyhow::Result<()> {
        write_private_file(&self.member_list_file(), &serde_json::to_string(list)?)
    }
}

impl Config {
    /// The entry of the node that has this id, or had it before a rejoin.
    pub fn node_or_replacement(&self, id: u64) -> Option<&NodeSettings> {
        let has_id = |node: &&NodeSettings| {
            Replacement::read(&self.data_dir(node)).is_some_and(|replacement| {
                let ids = [&replacement.former_ids[..], &[replacement.id]].concat();
                ids.contains(&id) && ids.contains(&node.id)
            })
        };
        self.node(id).or_else(|| self.nodes.iter().find(has_id))
    }

    /// Gives the entry `id` the id that its node has had since a rejoin, and returns the node's id.
    pub fn use_replacement(&mut self, id: u64) -> u64 {
        let replacement = self.node(id).and_then(|node| Replacement::read(&self.data_dir(node)));
        let Some(new) = replacement.filter(|new| new.former_ids.contains(&id) && new.id != id)
        else {
            return id;
        };

        self.nodes.retain(|node| node.id != new.id);
        for node in self.nodes.iter_mut().filter(|node| node.id == id) {
            node.id = new.id;
        }
        new.id
    }

    /// The ids and HTTP addresses of the nodes that commands ask, those of the file first.
    pub fn known_nodes(&self) -> Vec<(u64, Address)> {
        let configured = self.nodes.iter().map(|node| (node.id, node.http.clone()));
        let mut known: Vec<_> = configured.collect();
        if let [own] = &self.nodes[..] {
            let bytes = fs::read(self.data_dir(own).join(FILE)).unwrap_or_default();
            let noted: BTreeMap<u64, Address> = serde_json::from_slice(&bytes).unwrap_or_default();
            known.extend(noted.into_iter().filter(|(id, http)| *id != own.id && *http != own.http));
        }
        known
    }
}
