//! Nothing that a release offered vanishes, and nothing becomes required.
//!
//! Each module checks one interface, and shows with a changed copy that its check can fail.

mod cluster_script;
mod commands;
mod config;
mod metrics;
mod openapi;
mod problems;
mod surface;

use super::{Release, releases};

/// Interfaces that were removed on purpose, each with its upgrade step in the changelog.
const REPLACED: [(&str, &str); 3] = [
    ("gone: schema Unfence", "`POST /cluster/confirm` replaces `POST /cluster/unfence`"),
    ("gone: mesto cluster unfence", "`mesto cluster confirm` replaces `mesto cluster unfence`"),
    (
        "gone: post /api/v1/cluster/unfence",
        "`POST /cluster/confirm` replaces `POST /cluster/unfence`",
    ),
];

/// Asserts that `breaks` finds nothing for any release.
#[track_caller]
fn assert_compatible_with_all(breaks: impl Fn(Release) -> Vec<String>) {
    let changelog = include_str!("../../../../CHANGELOG.md");
    for (_, step) in REPLACED {
        assert!(changelog.contains(step), "the changelog lacks {step}");
    }

    for release in releases() {
        let mut found = breaks(release);
        found.retain(|line| !REPLACED.iter().any(|(gone, _)| line.starts_with(gone)));
        assert_compatible(&found);
    }
}

#[track_caller]
fn assert_compatible(breaks: &[String]) {
    // One change to a shared schema shows in every operation that uses it.
    let first = &breaks[..breaks.len().min(40)];
    assert!(
        breaks.is_empty(),
        "{} changes break users of the release:\n{}",
        breaks.len(),
        first.join("\n")
    );
}

#[track_caller]
fn assert_reported(breaks: &[String], expected: &str) {
    assert!(breaks.iter().any(|line| line == expected), "{expected:?} is not among {breaks:#?}");
}
