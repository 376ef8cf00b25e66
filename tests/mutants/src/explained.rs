//! Mutants that may live.

use std::fs;
use std::path::Path;

use anyhow::Context as _;

pub(crate) struct Explained(Vec<(String, String)>);

/// Reads a file of paragraphs: the name of a source file on a line of its own, then a line for each
/// mutant, `CHANGE -- REASON`.
pub(crate) fn read(path: &Path) -> anyhow::Result<Explained> {
    let text = fs::read_to_string(path).with_context(|| path.display().to_string())?;
    let mut file = "";
    let mut all = Vec::new();
    for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        match line.split_once(" -- ") {
            Some((change, _)) => all.push((file.to_owned(), change.trim().to_owned())),
            None => file = line,
        }
    }
    Ok(Explained(all))
}

impl Explained {
    /// Whether one more mutant like this is explained.
    pub(crate) fn take(&mut self, file: &str, change: &str) -> bool {
        let mut all = self.0.iter();
        let found = all.position(|(of, it)| of == file && it == change);
        found.map(|at| self.0.swap_remove(at)).is_some()
    }
}
