//! Lists, copies and removes folders that a test owns. A failure panics.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Returns the files at any depth below a folder, sorted. A missing folder has none.
pub fn files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() {
            found.extend(files(&path));
        } else {
            found.push(path);
        }
    }
    found.sort();
    found
}

/// Replaces the folder `to` with a copy of `from`.
pub fn copy(from: &Path, to: &Path) {
    remove(to);
    let status = Command::new("cp").arg("-a").args([from, to]).status();
    assert!(status.expect("cp runs").success(), "cannot copy {from:?}");
}

/// Removes a folder, if it exists.
pub fn remove(folder: &Path) {
    if folder.exists() {
        fs::remove_dir_all(folder).expect("our own folder");
    }
}
