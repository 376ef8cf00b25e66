//! Replays the fuzz corpus without libFuzzer. `scripts/fuzz` searches for new inputs.
//!
//! A target takes any bytes. It must not panic or allocate without bound, and what it decodes must
//! round-trip. `corpus/TARGET/` keeps every input that once failed.

mod bodies;
mod files;
mod targets;

use std::fs;
use std::panic::catch_unwind;
use std::path::Path;

/// Each example is damaged in at most this many places.
const PLACES: usize = 32;

fn passes(target: targets::Target, input: &[u8]) -> Result<(), String> {
    catch_unwind(|| target(input)).unwrap_or_else(|_| Err("it panics".to_owned()))
}

#[test]
fn the_fuzz_corpus_passes() -> anyhow::Result<()> {
    let all = targets::all();
    for folder in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fuzz/corpus"))? {
        let folder = folder?.path();
        let found = all.iter().find(|(name, _)| folder.ends_with(name));
        let (name, target) = found.expect("each folder of the corpus is named after a target");
        for file in fs::read_dir(&folder)? {
            let path = file?.path();
            let result = passes(*target, &fs::read(&path)?);
            assert_eq!(result, Ok(()), "scripts/fuzz --target {name} --input {}", path.display());
        }
    }
    Ok(())
}

#[test]
fn fuzz_examples_pass_whole_truncated_and_overwritten() -> anyhow::Result<()> {
    for (name, target) in targets::all() {
        let examples = targets::examples(name)?;
        assert!(!examples.is_empty(), "{name} has no examples");
        for example in examples {
            let check =
                |input: &[u8]| assert_eq!(passes(target, input), Ok(()), "{name}: {input:02x?}");
            check(&example);
            for at in (0..example.len()).step_by(example.len() / PLACES + 1) {
                check(&example[..at]);
                for byte in [0, b'9', 0xff] {
                    check(&[&example[..at], &[byte], &example[at + 1..]].concat());
                }
            }
        }
    }
    Ok(())
}
