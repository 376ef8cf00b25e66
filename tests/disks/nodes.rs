//! The cluster of the disk tests, and the operations on its nodes that only these tests need.

use std::fs;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use mesto_testing::processes::{Cluster, chosen_binary};
use mesto_testing::waits::Deadline;

const FREEZE_LIMIT: Duration = Duration::from_secs(20);

/// The settings of every node: snapshots and purges all the time, and tokens that outlive a run.
const SETTINGS: &str = "[raft]\nsnapshot_every_entries = 300\nkeep_log_entries = 40\n\
                        [sign_in]\naccess_token_ttl_s = 86_400\n[log]\nlevel = \"info\"\n";

/// Creates a cluster without nodes. Configuration and logs go to `folder`.
pub(crate) fn empty_cluster(folder: &Path) -> Cluster {
    Cluster::empty(folder, SETTINGS, chosen_binary())
}

/// Runs `mesto verify` on a stopped node. Returns whether it passed, and its output.
pub(crate) fn verify(nodes: &Cluster, id: u64) -> anyhow::Result<(bool, String)> {
    let output = nodes.mesto(&["verify"]).arg(nodes.data(id)).output();
    let output = output.context("cannot run mesto")?;
    let said = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    Ok((output.status.success(), said))
}

/// Sends SIGSTOP, and waits until every thread has stopped. A request that has no response by then
/// will get none.
pub(crate) fn freeze(nodes: &Cluster, id: u64) -> anyhow::Result<()> {
    nodes.pause(id, true);
    let tasks = format!("/proc/{}/task", nodes.pid(id));
    let mut deadline = Deadline::of(FREEZE_LIMIT);
    loop {
        let mut states = Vec::new();
        for task in fs::read_dir(&tasks)? {
            let stat = fs::read_to_string(task?.path().join("stat")).unwrap_or_default();
            // The name of the thread is in parentheses and may hold anything; the state follows it.
            let state = stat.rsplit(") ").next().and_then(|rest| rest.chars().next());
            states.push(state.unwrap_or('?'));
        }
        if states.iter().all(|state| *state == 'T') {
            return Ok(());
        }
        ensure!(!deadline.is_over(), "node {id} does not freeze: {states:?}");
        std::thread::sleep(Duration::from_millis(1));
    }
}
