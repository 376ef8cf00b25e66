//! The file of data keys: one key a line, oldest first.
//!
//! Older keys stay, because older backups need them.

use std::fs;
use std::io::ErrorKind::{NotADirectory, NotFound, PermissionDenied};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};

use super::secret::{folder_of, refuse_exposed};
use super::{Config, Secret, write_private_file};

/// The most keys in the file.
const MAX_DATA_KEYS: usize = 256;

impl Config {
    /// The file of data keys, which need not exist.
    pub fn data_key_file(&self) -> PathBuf {
        let beside_secret = || self.security.secret_file.with_file_name("data.key");
        let configured = self.security.data_key_file.clone();
        configured.unwrap_or_else(beside_secret)
    }
}

/// The keys in the file; none if it does not exist.
pub fn read_data_keys(path: &Path) -> anyhow::Result<Vec<Secret>> {
    let name = path.display();
    let unreadable = || format!("cannot read the data key file {name}");
    let metadata = match fs::metadata(path) {
        // A node whose secrets come from the environment may have no access to their folder.
        Err(error) if matches!(error.kind(), NotFound | NotADirectory | PermissionDenied) => {
            return Ok(Vec::new());
        }
        metadata => metadata.with_context(unreadable)?,
    };

    let text = super::read_text(path).with_context(unreadable)?;
    refuse_exposed(path, &metadata)?;

    let lines = text.lines().map(str::trim).zip(1..);
    let keys = lines.filter(|(line, _)| !line.is_empty());
    keys.map(|(line, number)| Ok(Secret::new(line, &format!("line {number} of {name}"))?)).collect()
}

/// Durably adds the keys that the file lacks. Nodes that share the file add the same keys at the
/// same time, so they lose none.
pub fn add_data_keys(path: &Path, new: &[String]) -> anyhow::Result<()> {
    let mut keys = read_data_keys(path)?;
    let before = keys.len();
    for key in new {
        if keys.iter().all(|known| known.expose() != key) {
            keys.push(Secret::new(key, "a member's message")?);
        }
    }
    if keys.len() == before {
        return Ok(());
    }

    ensure!(
        keys.len() <= MAX_DATA_KEYS,
        "{} is full with {MAX_DATA_KEYS} keys; on every member, remove the first lines that no backup needs",
        path.display()
    );

    let folder = folder_of(path);
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let text: String = keys.iter().flat_map(|key| [key.expose(), "\n"]).collect();
    write_private_file(path, &text)
}
