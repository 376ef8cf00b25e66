//! The verbs, flags and environment variables of `scripts/cluster`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::assert_compatible_with_all;
use crate::released::{FORMAT_6, Release};

fn script() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("scripts/cluster")
}

/// Whether the script understands these arguments. With no binary and no data it starts and stops
/// nothing.
fn understands(release: Release, script: &Path, arguments: &str) -> bool {
    let data = tempfile::tempdir().expect("a temporary directory");
    let config = release.read("cluster.toml");
    fs::write(data.path().join("cluster.toml"), config).expect("a file");
    let output = Command::new("bash")
        .arg(script)
        .args(arguments.split(' '))
        .env("MESTO_DATA", data.path())
        .env("MESTO_BIN", data.path().join("no-binary"))
        .output()
        .expect("bash runs");
    let is_usage_error = output.status.code() == Some(2);
    !is_usage_error && !String::from_utf8_lossy(&output.stderr).contains("does not know")
}

fn breaks(release: Release, script: &Path) -> Vec<String> {
    let help = release.read_text("cluster-script.txt");
    let mut calls = Vec::new();
    for usage in help.split("scripts/cluster ").skip(1) {
        let usage = usage.lines().next().expect("a line");
        let verb = usage.split(' ').next().expect("a verb");
        calls.push(verb.to_owned());
        let flags = usage.split(['[', ']']).filter(|it| it.starts_with("--"));
        calls.extend(flags.map(|flag| format!("{verb} {}", flag.replace(" N", " 1"))));
    }
    calls.retain(|call| !understands(release, script, call));

    let source = fs::read_to_string(script).expect("the script");
    let variables = help.split_whitespace();
    let unread = variables
        .filter(|name| name.starts_with("MESTO_") && !source.contains(&format!("${{{name}")));
    let gone = calls.iter().map(String::as_str).chain(unread);
    gone.map(|what| format!("gone: {what}")).collect()
}

#[test]
fn the_verbs_of_the_releases_remain() {
    assert_compatible_with_all(|release| breaks(release, &script()));
}

#[test]
fn breaking_changes_are_reported() {
    let source = fs::read_to_string(script())
        .expect("the script")
        .replace("--no-demo)", "--empty)")
        .replace("  pause)", "  freeze)")
        .replace("MESTO_PEER_BASE", "MESTO_RAFT_BASE");
    let folder = tempfile::tempdir().expect("a temporary directory");
    let changed = folder.path().join("cluster");
    fs::write(&changed, source).expect("a file");
    assert_eq!(
        breaks(FORMAT_6, &changed),
        ["gone: up --no-demo", "gone: pause", "gone: MESTO_PEER_BASE"]
    );
}
