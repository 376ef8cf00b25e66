//! Finds another node's data beside this node's directory.
//!
//! That is the sign of a volume that is bound to the wrong machine.

use mesto_storage::DataDir;

use crate::config::{Config, NodeSettings, read_own_member_list};

/// Returns the listed node whose data lies unused beside the directory of `own`.
pub fn foreign_data_owner(config: &Config, own: &NodeSettings) -> Option<u64> {
    let folder = config.data_dir(own);
    let has_run_here = DataDir::exists(&folder) || own.read_member_list(config).is_some();

    let is_beside = |other: &&NodeSettings| {
        let Some(name) = other.data.file_name() else {
            return false;
        };
        let sibling = folder.with_file_name(name);
        if sibling == folder || !DataDir::exists(&sibling) {
            return false;
        }

        // A store without a member list is freshly restored, or empty. Two empty ones must not wait
        // for each other.
        let counts = !has_run_here || read_own_member_list(&sibling).is_some();
        // A directory is in use when several nodes share one machine.
        counts && !DataDir::is_in_use(&sibling)
    };
    config.nodes.iter().find(is_beside).map(|owner| owner.id)
}
