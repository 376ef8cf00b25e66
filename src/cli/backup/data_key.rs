//! The data key in `mesto verify`: which keys a restore needs, and whether this machine has them.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

use anyhow::ensure;
use mesto_booking::model::DataKeyId;
use mesto_booking::query;
use mesto_raft::{App, Stamp};
use mesto_service::shared::DataKeys;
use mesto_storage::Transaction;
use parking_lot::Mutex;

use super::local_config;
use crate::cli::output::{chain, say};
use crate::config::read_data_keys;
use crate::node::BookingApp;

/// The booking application, which also notes the data keys of a restored state.
#[derive(Default)]
pub(super) struct KeyNotingApp(Mutex<BTreeSet<DataKeyId>>);

impl KeyNotingApp {
    pub(super) fn needed(&self) -> BTreeSet<DataKeyId> {
        self.0.lock().clone()
    }
}

impl App for KeyNotingApp {
    fn formats(&self) -> RangeInclusive<u32> {
        BookingApp.formats()
    }

    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8> {
        BookingApp.apply(transaction, stamp, command)
    }

    fn reset_time(&self, transaction: &mut Transaction, now_ms: u64, format: u32) {
        BookingApp.reset_time(transaction, now_ms, format);
    }

    fn finish_restore(&self, transaction: &mut Transaction) {
        let values =
            BookingApp.read(transaction, |store| query::stored_keys(store, None, usize::MAX));
        *self.0.lock() = values.iter().filter_map(|(_, value)| value.data_key()).collect();
    }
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

    /// The last line for a backup without damage. A missing key is no failure: backups are often
    /// checked away from the keys.
    pub(super) fn verdict(&self) -> String {
        if self.missing.is_empty() {
            return "sound".to_owned();
        }
        let ids: Vec<String> = self.missing.iter().map(ToString::to_string).collect();
        format!(
            "undamaged, but `mesto restore` would refuse it here for lack of the data key {}: copy the key file from a node again",
            ids.join(" and ")
        )
    }
}

fn read_key_ids(file: &Path) -> anyhow::Result<BTreeSet<DataKeyId>> {
    let keys = read_data_keys(file)?;
    Ok(keys.iter().map(|key| DataKeys::id_of(key.expose())).collect())
}
