//! Build script: records the commit and the optimisation level.
//!
//! `MESTO_COMMIT` names the commit where there is no git checkout.

use std::path::Path;
use std::process::Command;

fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}

fn checked_out_commit() -> Option<String> {
    // Sources that were unpacked inside another repository are not at its commit.
    if !Path::new(".git").exists() {
        return None;
    }

    // The reflog grows with every commit and checkout. Cargo would take a missing file for a
    // change, each time.
    let reflog = git(&["rev-parse", "--git-path", "logs/HEAD"])?;
    if Path::new(&reflog).exists() {
        println!("cargo::rerun-if-changed={reflog}");
    }
    git(&["rev-parse", "--short", "HEAD"])
}

fn main() {
    println!("cargo::rerun-if-env-changed=MESTO_COMMIT");
    let commit = std::env::var("MESTO_COMMIT").ok().or_else(checked_out_commit);
    let commit = commit.as_deref().unwrap_or("unknown");
    println!("cargo::rustc-env=MESTO_BUILT_FROM={commit}");
    let level = std::env::var("OPT_LEVEL").expect("cargo sets it for build scripts");
    println!("cargo::rustc-env=MESTO_OPT_LEVEL={level}");
}
