//! A copy of the workspace in which all mutants of a package are compiled at once.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, bail, ensure};

use crate::compiler::{Compiler, printed};
use crate::list::Mutant;
use crate::weave::weave;

/// So often at most the compiler is asked which mutants it refuses.
const ROUNDS: usize = 60;

pub(crate) struct Copy {
    /// Builds what is in it.
    pub(crate) compiler: Compiler,
    /// The mutants that were compiled into the program.
    pub(crate) compiled: BTreeSet<u32>,
    /// The mutants that have no switch; see [`crate::weave::Woven::left_out`].
    pub(crate) left_out: BTreeSet<u32>,
}

impl Copy {
    /// Copies the workspace in `root` to `tree`, and writes in all mutants that compile. Those that
    /// don't are dropped, as many at a time as the compiler complains of.
    pub(crate) fn make(
        root: &Path,
        tree: &Path,
        package: &str,
        mutants: &[Mutant],
    ) -> anyhow::Result<Copy> {
        copy_sources(root, tree)?;
        let compiler = Compiler::new(tree, root, package)?;
        let mut refused = BTreeSet::new();
        for _ in 0..ROUNDS {
            let left_out = write(root, tree, compiler.library()?, mutants, &refused)?;
            let more = compiler.refused()?;
            if more.is_empty() {
                let is_in = |it: &u32| !refused.contains(it) && !left_out.contains(it);
                let compiled = mutants.iter().map(|it| it.number).filter(is_in);
                return Ok(Copy { compiler, compiled: compiled.collect(), left_out });
            }
            ensure!(
                !more.is_subset(&refused),
                "the compiler refuses {more:?} though they are gone"
            );
            refused.extend(more);
        }
        bail!("after {ROUNDS} rounds there are still mutants that do not compile")
    }
}

fn copy_sources(root: &Path, tree: &Path) -> anyhow::Result<()> {
    let mut list = Command::new("git");
    list.args(["ls-files", "-z", "--cached", "--others"])
        .arg("--exclude-standard")
        .current_dir(root);
    let names = String::from_utf8(printed(&mut list)?)?;
    if tree.exists() {
        fs::remove_dir_all(tree)?;
    }
    for name in names.split_terminator('\0') {
        let from = root.join(name);
        let to = tree.join(name);
        if from.is_file() {
            fs::create_dir_all(to.parent().context("a file without a folder")?)?;
            fs::copy(from, to)?;
        }
    }
    Ok(())
}

/// Rewrites the files with all mutants except the refused ones, and adds the switch to the library.
/// Returns the mutants that have no switch.
fn write(
    root: &Path,
    tree: &Path,
    library: &Path,
    mutants: &[Mutant],
    refused: &BTreeSet<u32>,
) -> anyhow::Result<BTreeSet<u32>> {
    let mut files: BTreeMap<&Path, Vec<&Mutant>> = BTreeMap::from([(library, Vec::new())]);
    for mutant in mutants {
        let of_file = files.entry(Path::new(&mutant.file)).or_default();
        if !refused.contains(&mutant.number) {
            of_file.push(mutant);
        }
    }
    let mut left_out = BTreeSet::new();
    for (name, of_file) in files {
        let source = fs::read_to_string(root.join(name))?;
        let woven = weave(&source, &of_file).with_context(|| name.display().to_string())?;
        left_out.extend(woven.left_out);
        let mut text = woven.text;
        if name == library {
            // A check does not see these, and the build would refuse them. They panic when their
            // turn comes.
            text.insert_str(0, "#![allow(arithmetic_overflow, unconditional_panic)]");
            let count = mutants.len().to_string();
            text += &include_str!("switch.rs").replace("HOW_MANY", &count);
        }
        fs::write(tree.join(name), text)?;
    }
    Ok(left_out)
}
