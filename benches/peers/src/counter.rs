//! Reads the number of syncs from the file in which the preloaded library (`syncs.rs`) counts them.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, ensure};

/// As `syncs.rs` names it.
const COUNT_FILE: &str = "MESTO_PEERS_SYNCS";
const LIBRARY: &str = "libmesto_peers_syncs.so";

/// A description of the counted calls, for the report.
pub(crate) const WHAT: &str = "calls of `fsync`, `fdatasync` and `msync(MS_SYNC)` in all its server processes, counted by a library that they load";

#[derive(Debug)]
pub(crate) struct SyncCounter {
    library: PathBuf,
    file: PathBuf,
}

impl SyncCounter {
    /// A count of 0 in `folder`, with the library beside it, where servers of another account can
    /// reach both.
    pub(crate) fn new(folder: &Path) -> anyhow::Result<Self> {
        fs::create_dir_all(folder)?;
        let counter = Self { library: folder.join(LIBRARY), file: folder.join("count") };
        let program = std::env::current_exe()?;
        let built = program.with_file_name(LIBRARY);
        fs::copy(&built, &counter.library)
            .with_context(|| format!("cannot copy {}", built.display()))?;
        fs::write(&counter.file, 0_u64.to_ne_bytes())?;
        fs::set_permissions(&counter.file, fs::Permissions::from_mode(0o666))?;
        Ok(counter)
    }

    /// Makes `command`, and all that it starts, count here.
    pub(crate) fn apply(&self, command: &mut Command) {
        command.env("LD_PRELOAD", &self.library).env(COUNT_FILE, &self.file);
    }

    /// The count so far. No server serves without having synced once, so 0 means that nothing is
    /// counted.
    pub(crate) fn read(&self) -> anyhow::Result<u64> {
        let bytes = fs::read(&self.file)?;
        let bytes = bytes.first_chunk().context("a count of eight bytes")?;
        let count = u64::from_ne_bytes(*bytes);
        ensure!(count > 0, "the servers did not load {}", self.library.display());
        Ok(count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_count_that_never_began_is_an_error() {
        let folder = std::env::temp_dir().join(format!("peers-count-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a folder");
        let counter = SyncCounter { library: folder.join(LIBRARY), file: folder.join("count") };
        for (bytes, expected) in
            [(&0_u64.to_ne_bytes()[..], None), (&7_u64.to_ne_bytes(), Some(7)), (&[1, 2, 3], None)]
        {
            fs::write(&counter.file, bytes).expect("it is written");
            assert_eq!(counter.read().ok(), expected, "{bytes:?}");
        }
        fs::remove_dir_all(folder).expect("it is ours");
    }
}
