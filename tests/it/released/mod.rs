//! Compatibility with releases: data opens, interfaces remain, and nodes upgrade while serving.
//!
//! The files in `tests/released/` were recorded from the released binaries and are never updated.
//! If a test here fails, change the code.

mod closing;
mod data;
mod interfaces;
mod json;
mod stuck;
mod three_nodes;
mod unequal_logs;
mod upgrade;
mod webhooks;

use std::fs;
use std::io::Read as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The files of one release, which is named by its highest format.
#[derive(Clone, Copy)]
pub(crate) struct Release {
    pub(crate) format: u32,
}

/// 0.1.0, commit 8b4ba58.
pub(crate) const FORMAT_6: Release = Release { format: 6 };
/// 0.2.0, commit abe0843.
pub(crate) const FORMAT_7: Release = Release { format: 7 };
/// 0.3.0, commit 119c3c0.
pub(crate) const FORMAT_8: Release = Release { format: 8 };
/// 0.4.0, commit 031a635.
pub(crate) const FORMAT_9: Release = Release { format: 9 };
/// 0.5.0, commit 6bd8d64.
pub(crate) const FORMAT_10: Release = Release { format: 10 };
/// 0.6.0, commit 7161a77.
pub(crate) const FORMAT_11: Release = Release { format: 11 };
/// 0.7.0, commit ee7131c.
pub(crate) const FORMAT_12: Release = Release { format: 12 };

/// Every release. Each is printed when its turn comes, so that the output of a failed test names
/// it.
fn releases() -> impl Iterator<Item = Release> {
    let announce = |release: &Release| eprintln!("the release of format {}", release.format);
    [FORMAT_6, FORMAT_7, FORMAT_8, FORMAT_9, FORMAT_10, FORMAT_11, FORMAT_12]
        .into_iter()
        .inspect(announce)
}

/// A file of the first release.
pub(crate) fn read(name: &str) -> Vec<u8> {
    FORMAT_6.read(name)
}

impl Release {
    fn path(self, name: &str) -> PathBuf {
        let path = format!("tests/released/format-{}/{name}", self.format);
        Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
    }

    /// The content of a recorded file, decompressed if its name ends in `.gz`.
    pub(crate) fn read(self, name: &str) -> Vec<u8> {
        let stored = fs::read(self.path(name)).unwrap_or_else(|error| panic!("{name}: {error}"));
        if !name.ends_with(".gz") {
            return stored;
        }
        let mut content = Vec::new();
        let decoded = flate2::read::GzDecoder::new(&stored[..]).read_to_end(&mut content);
        decoded.unwrap_or_else(|error| panic!("{name}: {error}"));
        content
    }

    fn read_text(self, name: &str) -> String {
        String::from_utf8(self.read(name)).expect("a text file")
    }

    /// Unpacks `NAME.tar.gz` in `folder`. A data directory is called `node-1`, and an archive
    /// `NAME`.
    fn unpack(self, name: &str, folder: &Path) {
        let status = Command::new("tar")
            .arg("-xzf")
            .arg(self.path(&format!("{name}.tar.gz")))
            .current_dir(folder)
            .status();
        assert!(status.expect("tar runs").success());
    }

    /// Puts the release's data key, if it has one, where a configuration in `folder` expects it.
    pub(crate) fn install_data_key(self, folder: &Path) {
        if self.format >= FORMAT_7.format {
            let file = folder.join("data/data.key");
            fs::create_dir_all(folder.join("data")).expect("the folder is writable");
            fs::write(&file, self.read("data.key")).expect("the folder is writable");
            fs::set_permissions(file, fs::Permissions::from_mode(0o600)).expect("our own file");
        }
    }
}
