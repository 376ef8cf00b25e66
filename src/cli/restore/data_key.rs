//! The data key in a restore: which stored keys this machine cannot unwrap, and what is lost.

use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::sync::Arc;

use mesto_booking::model::Lost;
use mesto_raft::{App, Stamp};
use mesto_service::shared::DataKeys;
use mesto_storage::Transaction;
use parking_lot::Mutex;

use super::settings::RestoredSettings;
use super::withdrawals::Access;
use crate::config::{Config, Secret, add_data_keys, read_data_keys};
use crate::node::BookingApp;

/// The booking application, which also removes unreadable keys from the restored state.
pub(super) struct RestoringApp {
    file: PathBuf,
    keys: DataKeys,
    lost: Mutex<Option<Lost>>,
    pub(super) settings: Mutex<RestoredSettings>,
    /// The access that the archive ends with, for a restore to an earlier moment.
    pub(super) later: Option<Arc<Access>>,
    /// Whether what was withdrawn since is only named.
    pub(super) brings_back: bool,
    /// A line about each of those things.
    pub(super) withdrawals: Mutex<Vec<String>>,
}

impl RestoringApp {
    pub(super) fn new(config: &Config) -> anyhow::Result<Self> {
        let file = config.data_key_file();
        let keys = DataKeys::default();
        for key in read_data_keys(&file)? {
            keys.add(key.expose());
        }
        Ok(Self {
            file,
            keys,
            lost: Mutex::default(),
            settings: Mutex::default(),
            later: None,
            brings_back: false,
            withdrawals: Mutex::default(),
        })
    }

    /// The new cluster activates the last key in the file. The keys there were retired, perhaps
    /// after a leak, so it gets a new one.
    pub(super) fn add_fresh_key(&self) -> anyhow::Result<()> {
        if self.file.exists() {
            add_data_keys(&self.file, &[Secret::random().expose().to_owned()])?;
        }
        Ok(())
    }

    /// Describes the missing key and the data lost with it; `None` if the restore lost nothing.
    pub(super) fn loss(&self) -> Option<String> {
        let lost = self.lost.lock().clone()?;
        let place = if self.file.exists() { "is not in" } else { "would be in the missing file" };
        let mut text = format!(
            "the state needs data key {}, which {place} {}. Without it, every booking, account, password, session and desk code stays, \
             and these are lost:\n  \
             access tokens: clients get new ones with their refresh tokens\n  \
             two-factor authentication, which is turned off; users affected: {}\n  \
             the secrets of webhooks, which an administrator must rotate; webhooks affected: {}",
            lost.data_key,
            self.file.display(),
            lost.second_factors,
            lost.webhooks
        );

        if lost.client_secrets > 0 {
            text += &format!(
                "\n  the client secrets of identity providers, which an administrator must enter again, so passwords are turned on; \
                 providers affected: {}",
                lost.client_secrets
            );
        }
        for secret in &lost.config_secrets {
            let key = secret.key();
            text += &format!("\n  {key}: set it again with `mesto config set {key}=-`");
        }
        if lost.acme_keys {
            text += "\n  the ACME account and certificate: the leader orders new ones";
        }
        Some(text)
    }
}

impl App for RestoringApp {
    fn formats(&self) -> RangeInclusive<u32> {
        BookingApp.formats()
    }

    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8> {
        BookingApp.apply(transaction, stamp, command)
    }

    fn reset_time(&self, transaction: &mut Transaction, now_ms: u64, format: u32) {
        BookingApp.reset_time(transaction, now_ms, format);
    }

    fn finish_restore(&self, transaction: &mut Transaction, stamp: Stamp) {
        if let Some(later) = &self.later {
            *self.withdrawals.lock() = later.repeat_in(transaction, stamp, self.brings_back);
        }
        *self.lost.lock() = BookingApp.remove_unreadable_keys(transaction, &self.keys);
        *self.settings.lock() = BookingApp.read(transaction, RestoredSettings::read);
    }
}
