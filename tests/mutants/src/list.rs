//! The mutants of a package, as cargo-mutants lists them.

use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};
use serde::Deserialize;

/// A place in a file, both counted from 1, columns in characters.
#[derive(Clone, Copy, Deserialize)]
pub(crate) struct Place {
    pub(crate) line: usize,
    pub(crate) column: usize,
}

#[derive(Clone, Copy, Deserialize)]
pub(crate) struct Span {
    pub(crate) start: Place,
}

/// The kind of a mutation, which determines the replacement code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub(crate) enum Genre {
    /// A function answers something else at once.
    FnValue,
    /// Another operator.
    BinaryOperator,
    /// No operator.
    UnaryOperator,
    /// An arm is not there.
    MatchArm,
    /// A guard is always true, or never.
    MatchArmGuard,
    /// A field is taken from the base expression after `..`.
    StructField,
}

/// A change of one place.
#[derive(Clone, Deserialize)]
pub(crate) struct Mutant {
    /// Counted from 1 in the order of the list.
    #[serde(skip)]
    pub(crate) number: u32,
    pub(crate) file: String,
    /// `FILE:LINE:COLUMN: what changes`.
    pub(crate) name: String,
    pub(crate) genre: Genre,
    pub(crate) span: Span,
    pub(crate) replacement: String,
}

impl Mutant {
    /// Returns the description of the change and of its function.
    pub(crate) fn change(&self) -> &str {
        self.name.splitn(4, ':').last().unwrap_or_default().trim()
    }
}

/// The mutants of a package of the workspace in `root`, in the files whose names contain one of
/// `file_parts`, or in all files if there is none.
pub(crate) fn of_package(
    root: &Path,
    package: &str,
    file_parts: &[String],
) -> anyhow::Result<Vec<Mutant>> {
    let listed = Command::new("cargo")
        .args(["mutants", "--list", "--json", "--package", package])
        // These are tests themselves.
        .args(["--exclude", "fuzzing.rs"])
        .current_dir(root)
        .output()?;
    let error = String::from_utf8_lossy(&listed.stderr);
    ensure!(listed.status.success(), "cargo mutants: {error}");
    let mut mutants: Vec<Mutant> =
        serde_json::from_slice(&listed.stdout).context("a list of another shape")?;

    if !file_parts.is_empty() {
        mutants.retain(|mutant| file_parts.iter().any(|part| mutant.file.contains(part)));
    }
    ensure!(!mutants.is_empty(), "{package} has no mutants in these files");

    for (mutant, number) in mutants.iter_mut().zip(1..) {
        mutant.number = number;
    }
    Ok(mutants)
}
