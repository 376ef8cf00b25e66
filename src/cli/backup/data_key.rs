//! The data key in `mesto verify`: which keys a restore needs, and whether this machine has them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::ensure;
use mesto_booking::model::DataKeyId;
use mesto_booking::query;
use mesto_booking::store::Store;
use mesto_service::shared::DataKeys;

use super::local_config;
use crate::cli::output::{chain, say};
use crate::config::read_data_keys;

/// The data keys that a state needs.
pub(super) fn needed_keys(store: &dyn Store) -> BTreeSet<DataKeyId> {
    let values = query::stored_keys(store, None, usize::MAX);
    values.iter().filter_map(|(_, value)| value.data_key()).collect()
}

/// Compares the data keys that backups need with this machine's.
pub(super) struct KeyReport {
    /// The key file and the keys in it, or why they are not known.
    own: Result<(PathBuf, BTreeSet<DataKeyId>), String>,
    missing: BTreeSet<DataKeyId>,
}

impl KeyReport {
    /// Takes the keys from the `named` file, which must have some, or else from this machine's own.
    pub(super) fn new(named: Option<&Path>) -> anyhow::Result<Self> {
        let own = match named {
            Some(file) => {
                let ids = read_key_ids(file)?;
                ensure!(!ids.is_empty(), "{} is missing, unreadable or empty", file.display());
                Ok((file.to_owned(), ids))
            }
            None => Self::read_own_keys(),
        };
        Ok(Self { own, missing: BTreeSet::new() })
    }

    fn read_own_keys() -> Result<(PathBuf, BTreeSet<DataKeyId>), String> {
        // Without a configuration, this may be the folder of the copies from the safe.
        let file = local_config()
            .map(|config| config.data_key_file())
            .or_else(|| Some(PathBuf::from("data.key")).filter(|path| path.exists()))
            .ok_or("name the key file with --data-key")?;

        let ids = read_key_ids(&file).map_err(|error| chain(&error))?;
        Ok((file, ids))
    }

    /// Prints a line for each needed key, and remembers the missing ones for the verdict.
    pub(super) fn print(&mut self, needed: BTreeSet<DataKeyId>) {
        for id in needed {
            let place = match &self.own {
                Ok((file, own)) if own.contains(&id) => format!("is in {}", file.display()),
                Ok((file, _)) => {
                    self.missing.insert(id);
                    format!("is missing: it is not in {}", file.display())
                }
                Err(cause) => format!("was not looked for: {cause}"),
            };
            say(&format!("data key  {id} is needed, and {place}"));
        }
    }

    /// Ends the check of a backup without damage. It fails if a key file was found, and lacks a key.
    pub(super) fn verdict(&self) -> anyhow::Result<ExitCode> {
        let ids: Vec<String> = self.missing.iter().map(ToString::to_string).collect();
        ensure!(
            ids.is_empty(),
            "undamaged, but `mesto restore` would refuse it here for lack of the data key {}: copy the key file from a node again",
            ids.join(" and ")
        );
        say("sound");
        Ok(ExitCode::SUCCESS)
    }
}

fn read_key_ids(file: &Path) -> anyhow::Result<BTreeSet<DataKeyId>> {
    let keys = read_data_keys(file)?;
    Ok(keys.iter().map(|key| DataKeys::id_of(key.expose())).collect())
}
