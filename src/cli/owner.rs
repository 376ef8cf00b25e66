//! Keeps root from writing among another user's files.
//!
//! The service runs as that user, and could not open what root has made.
//!
//! Any other wrong user is stopped by the files' permissions.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use anyhow::bail;
use rustix::process::geteuid;

use crate::config::Config;

/// Checks the user of a command that opens the store in `data`, if there is one.
pub(super) fn check_store(data: &Path) -> anyhow::Result<()> {
    // Whoever ran the node last has written this file.
    check(&data.join("mesto.marker"))
}

/// Checks the user of a command that fills `data`, which may be empty or absent.
pub(super) fn check_node(config: &Config, data: &Path) -> anyhow::Result<()> {
    if mesto_storage::DataDir::exists(data) {
        return check_store(data);
    }
    check_new(data)?;
    // Only its owner can read a secret, so that is the node's user.
    check(&config.security.secret_file)
}

/// Checks the user of a command that sets a node up in `folder`. A folder that others can read may
/// be a volume of anybody's.
pub(super) fn check_new(folder: &Path) -> anyhow::Result<()> {
    match fs::metadata(folder) {
        Ok(found) if found.mode() & 0o007 == 0 => check(folder),
        _ => Ok(()),
    }
}

/// Fails if this process is root and `path` belongs to another user.
fn check(path: &Path) -> anyhow::Result<()> {
    let owner = fs::metadata(path).map_or(0, |found| found.uid());
    // On a volume that maps owners, as NFS may, root's own files have another owner too.
    let owner_of_new = || {
        let folder = if path.is_dir() { path } else { path.parent()? };
        Some(tempfile::tempfile_in(folder).ok()?.metadata().ok()?.uid())
    };

    if owner != 0 && geteuid().is_root() && owner_of_new() != Some(owner) {
        bail!(
            "{} belongs to the user with id {owner}, who could not use files that root makes, so \
             nothing was changed. Run this command as that user: with `sudo -u '#{owner}'`, or \
             with `mesto-as-service` from the Debian package",
            path.display()
        );
    }
    Ok(())
}
