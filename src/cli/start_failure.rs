//! Why a node on this machine does not start: `mesto serve` notes it, and `mesto doctor` asks.

use std::path::Path;

use mesto_storage::StorageError;

use super::backup::show_time;
use super::output::chain;
use super::serve::ServeArgs;
use super::{check_config, owner, remedies};
use crate::config::{Config, NodeSettings};
use crate::node::{LastFailure, LastStop};

/// The remedy for a cause that has none of its own. Such errors say what to do.
const START_AGAIN: &str = "Remove that cause, and start the node.";

/// What keeps a node from running, as the parts of a finding.
#[derive(Clone, Debug)]
pub(super) struct Cause {
    pub(super) detail: String,
    pub(super) remedy: String,
}

/// Notes the error with which `mesto serve` ends.
pub(super) fn note(args: &ServeArgs, error: &anyhow::Error) {
    // The doctor meets a broken configuration by itself.
    let Ok(config) = Config::load(&args.config) else {
        return;
    };
    let node = match (args.node, &config.nodes[..]) {
        (Some(id), _) => config.node_or_replacement(id),
        (None, [only]) => Some(only),
        (None, _) => None,
    };
    let Some(data) = node.map(|node| config.data_dir(node)) else {
        return;
    };

    // A second process, or one of the wrong user, is not the node.
    let text = chain(error);
    if !is_locked_out(&text, &data) && owner::check_node(&config, &data).is_ok() {
        LastFailure::write(&data, text);
    }
}

/// It goes by the text, because the error may have passed through the restart for self-repair.
fn is_locked_out(error: &str, data: &Path) -> bool {
    let locked = StorageError::Locked { path: data.display().to_string().into() };
    error.contains(&locked.to_string())
}

/// Finds why `node` does not run. Returns `None` if it is not on this machine, or nothing is known.
pub(super) fn find(config: &Config, node: &NodeSettings) -> Option<Cause> {
    let data = config.data_dir(node);
    let last = LastFailure::read(&data);
    if last.is_none() && !check_config::has_files(config, node) {
        return None;
    }

    // What is wrong now comes first: the note may be older, or name only a consequence.
    let obstacles = check_config::obstacles(config, &[node]);
    let (heading, errors) = if obstacles.is_empty() {
        let Some(last) = last else {
            return LastStop::read(&data).as_ref().map(describe_stop);
        };
        (format!("ended at {} with an error", show_time(last.time_ms)), vec![last.error])
    } else {
        ("cannot start".to_owned(), obstacles.iter().map(chain).collect())
    };

    let mut remedies: Vec<String> = errors.iter().filter_map(|it| remedies::advice(it)).collect();
    remedies.dedup();
    remedies.push(if remedies.is_empty() { START_AGAIN } else { "Then start the node." }.into());
    Some(Cause { detail: format!("{heading}: {}", errors.join("; ")), remedy: remedies.join(" ") })
}

fn describe_stop(stop: &LastStop) -> Cause {
    let (outcome, remedy) = if stop.is_shipped {
        (
            "and all its writes are in the backup archive",
            "Start the node, unless you are moving it to another machine.",
        )
    } else {
        (
            "but its last writes were not shipped to the backup archive, or are not known to be",
            "Start the node, and keep its data: a restore could lack bookings. Before a move, wait \
             until `mesto doctor` says that the backup is up to date, and stop the node again.",
        )
    };
    let detail = format!("was stopped at {}, {outcome}", show_time(stop.time_ms));
    Cause { detail, remedy: remedy.to_owned() }
}
