//! The entry point for libFuzzer.
//!
//! One binary serves all targets, because each instrumented binary is slow to link.
//!
//! `MESTO_FUZZ_TARGET` names the target. With `MESTO_FUZZ_EXAMPLES`, the binary writes each
//! target's examples into a folder below that one, and exits.

#![no_main]

mod bodies;
mod files;
mod targets;

use std::path::Path;
use std::sync::LazyLock;
use std::{env, fs, process};

use targets::Target;

static TARGET: LazyLock<Target> = LazyLock::new(|| {
    let wanted = env::var("MESTO_FUZZ_TARGET").expect("MESTO_FUZZ_TARGET names a target");
    let mut all = targets::all().into_iter().chain([("planted", planted as Target)]);
    all.find(|(name, _)| *name == wanted).expect("the target exists").1
});

libfuzzer_sys::fuzz_target!(
    init: if let Some(folder) = env::var_os("MESTO_FUZZ_EXAMPLES") {
        write_examples(folder.as_ref()).expect("the examples can be written");
        process::exit(0);
    },
    |bytes: &[u8]| {
        if let Err(broken) = TARGET(bytes) {
            panic!("{broken}");
        }
    }
);

fn write_examples(root: &Path) -> anyhow::Result<()> {
    for (name, _) in targets::all() {
        let folder = root.join(name);
        fs::create_dir_all(&folder)?;
        for (number, example) in targets::examples(name)?.iter().enumerate() {
            fs::write(folder.join(format!("example-{number}")), example)?;
        }
    }
    Ok(())
}

/// A bug behind four branches. Blind mutation would need billions of inputs, so finding it shows
/// that coverage guides the fuzzer.
fn planted(bytes: &[u8]) -> Result<(), String> {
    match bytes {
        [b'd', b'e', b's', b'k', ..] => Err("the planted bug".to_owned()),
        _ => Ok(()),
    }
}
