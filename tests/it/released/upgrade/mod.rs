//! Upgrades of real nodes from a released binary.
//!
//! `scripts/upgrade` provides the binaries, and runs these tests for each release.

mod digests;
mod killed_cluster;
mod load;
mod rolling;

use std::path::PathBuf;

use mesto_booking::values::format::NEWEST;

fn path_from(variable: &str) -> PathBuf {
    let value = std::env::var_os(variable);
    PathBuf::from(value.unwrap_or_else(|| panic!("{variable} is not set: run scripts/upgrade")))
}

fn released_binary() -> PathBuf {
    path_from("MESTO_RELEASED_BIN")
}

/// The highest format of the released binary.
fn released_format() -> u32 {
    let format = std::env::var("MESTO_RELEASED_FORMAT").unwrap_or_default();
    format.parse().expect("a format: run scripts/upgrade")
}

fn new_binary() -> PathBuf {
    path_from("MESTO_BIN")
}

/// Asserts that the output of `cluster status --json` shows this active format.
#[track_caller]
fn assert_format(status: &str, format: u32) {
    let status: serde_json::Value = serde_json::from_str(status).expect("a status as JSON");
    assert_eq!(status["format"], format, "{status}");
}
