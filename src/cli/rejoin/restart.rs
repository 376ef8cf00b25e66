//! Replacing a node's process with a new one, under the same process id.
//!
//! So no thread of the old node can still write to the data directory, and no supervisor is needed.

use std::os::unix::process::CommandExt as _;
use std::process::Command;

/// Carries the failure of a store to the new process.
pub(super) const FAILURE_VARIABLE: &str = "MESTO_INTERNAL_FAILURE";
/// Tells the new process why it must join a cluster, as JSON.
pub(super) const JOIN_VARIABLE: &str = "MESTO_INTERNAL_JOIN";

/// Restarts this process with one of the variables above set. Returns only if the restart fails.
pub(super) fn restart_with(variable: &str, value: &str) {
    let mut words = std::env::args_os();
    let name = words.next().unwrap_or_default();
    let program = std::env::current_exe().unwrap_or_else(|_| name.clone().into());

    crate::console::flush();
    let refusal = Command::new(program)
        .arg0(name)
        .args(words)
        .env_remove(FAILURE_VARIABLE)
        .env_remove(JOIN_VARIABLE)
        .env(variable, value.replace('\0', ""))
        .exec();
    tracing::error!(%refusal, "cannot restart this process");
}
