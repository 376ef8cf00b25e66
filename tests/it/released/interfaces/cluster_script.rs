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

    // Each verb must get as far as it can, which a script that dies earlier does not.
    let (code, wanted) = match arguments.split(' ').next() {
        Some("up") => (1, "no-binary cannot be run"),
        Some("status") => (1, "no-binary is not there"),
        Some("down") => (0, "0 nodes stopped"),
        _ => (1, "say which node"),
    };
    let said = [output.stdout, output.stderr].concat();
    output.status.code() == Some(code) && String::from_utf8_lossy(&said).contains(wanted)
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
    assert!(!calls.is_empty(), "the released help names no verb");
    calls.retain(|call| !understands(release, script, call));

    let source = fs::read_to_string(script).expect("the script");
    let variables = help.split(|it: char| !it.is_ascii_alphanumeric() && it != '_');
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

#[test]
fn a_script_that_dies_at_once_understands_nothing() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let dying = folder.path().join("cluster");
    for source in ["exit 0", "exit 1"] {
        fs::write(&dying, source).expect("a file");
        for verb in ["up", "status", "down", "kill"] {
            assert!(!understands(FORMAT_6, &dying, verb), "{verb}: {source}");
        }
    }
}
