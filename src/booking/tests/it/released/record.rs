//! Records the trace of a new release.
//!
//! Run it on the released commit:
//!
//! ```sh
//! cargo test -p mesto-booking --test it released::record -- --nocapture
//! ```
//!
//! It records only the newest format of the build, and writes below `target/`, so it cannot replace
//! a pinned trace. It runs with the other tests, so that a new command cannot lack a history until
//! the release.

use super::coverage::Variants;
use super::trace::{self, History};
use super::{edge_cases, features};
use crate::properties::Pair;
use crate::properties::steps::a_step;
use crate::scenario::is_command;
use crate::scenario::story::Story;
use crate::world::World;
use mesto_booking::values::format::NEWEST;
use proptest::strategy::{Strategy as _, ValueTree as _};
use proptest::test_runner::TestRunner;
use std::fs;
use std::path::Path;

const RANDOM_HISTORIES: usize = 30;
const STEPS_PER_HISTORY: usize = 80;

#[test]
fn record_the_trace_of_this_build() {
    let worlds = scenarios()
        .into_iter()
        .chain(golden_commands())
        .chain(edge_cases::worlds())
        .chain(features::worlds())
        .chain(random_histories());
    let histories: Vec<History> =
        worlds.map(|(name, world)| History::decide(NEWEST, &name, world.log)).collect();
    let variants = Variants::of_this_build();
    let missing = variants.missing_from(&histories);
    assert!(missing.is_empty(), "add to features.rs: {missing:?}");
    let file = trace::write(&histories);
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("format-{NEWEST}.trace.gz"));
    fs::write(&path, &file).unwrap();
    eprintln!("{}: BLAKE3 {}", path.display(), blake3::hash(&file));
    eprintln!("{variants:?}");
}

fn scenarios() -> Vec<(String, World)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scripts");
    let files = fs::read_dir(folder).unwrap();
    let mut files: Vec<_> = files.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let run = |file: &Path| {
        let mut story = Story::new();
        let script = fs::read_to_string(file).unwrap();
        for line in script.lines().filter(|line| is_command(line)) {
            story.run_line(line);
        }
        let name = format!("scenario {}", file.file_stem().unwrap().display());
        (name, story.world)
    };
    files.iter().map(|file| run(file)).collect()
}

/// One command of every kind. The later ones need the account that the earlier ones end by erasing,
/// hence two histories.
fn golden_commands() -> [(String, World); 2] {
    let envelopes = crate::golden::envelopes();
    let early = crate::golden::commands().len();
    let erasure = envelopes.iter().position(|(name, _)| *name == "close_session");
    let run = |skipped: std::ops::Range<usize>| {
        let mut world = World::new();
        for (at, (_, envelope)) in envelopes.iter().enumerate() {
            if skipped.contains(&at) {
                world.index += 1;
            } else {
                world.submit_bytes(&envelope.encode());
            }
        }
        world
    };
    [
        ("golden commands, account erased".to_owned(), run(0..0)),
        ("golden commands".to_owned(), run(erasure.unwrap()..early)),
    ]
}

fn random_histories() -> impl Iterator<Item = (String, World)> {
    let mut runner = TestRunner::deterministic();
    (1..=RANDOM_HISTORIES).map(move |number| {
        let steps = proptest::collection::vec(a_step(), STEPS_PER_HISTORY);
        let mut pair = Pair::new();
        for step in &steps.new_tree(&mut runner).unwrap().current() {
            pair.step(step);
        }
        (format!("random {number}"), pair.world)
    })
}
