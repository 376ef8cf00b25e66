//! Says which settings of a restored cluster will reach the outside, and which are off.

use mesto_booking::{Store, query};

use crate::config::{Config, MailTransport, Values};

#[derive(Clone, Default)]
pub(super) struct RestoredSettings {
    values: Values,
    webhooks: usize,
}

impl RestoredSettings {
    pub(super) fn read(store: &dyn Store) -> Self {
        let values = query::cluster_config(store)
            .values
            .into_iter()
            .filter_map(|(key, stored)| Some((key, serde_json::from_str(&stored.json).ok()?)))
            .collect();
        Self { values, webhooks: query::webhooks(store).len() }
    }

    /// Lines for the summary of a successor with the file `config`.
    pub(super) fn describe(&self, config: &Config) -> Vec<String> {
        let file = config.file_values();
        let source = |key| {
            if file.contains_key(key) { "from the file" } else { "restored" }
        };

        // The file's values come last, so they override the restored ones.
        let values = self.values.clone().into_iter().chain(file.clone()).collect();
        let (Config { mail, backup, webhooks, .. }, _) = config.with_values(&values);

        let mail = match mail.transport {
            MailTransport::Smtp => {
                format!(
                    "goes out through {}:{} ({})",
                    mail.smtp_host,
                    mail.smtp_port,
                    source("mail.transport")
                )
            }
            _ => "OFF: nobody gets an email until you set up a mail server".to_owned(),
        };
        let backup = match backup.to {
            Some(to) => {
                format!("ships to a new folder in {} ({})", to.display(), source("backup.to"))
            }
            None => "OFF: turn it on with `mesto config set backup.to=…`".to_owned(),
        };
        let webhooks = match self.webhooks {
            0 => "there are none".to_owned(),
            count if webhooks.enabled => format!("{count} will be called"),
            _ => "OFF".to_owned(),
        };

        vec![
            format!("mail         {mail}"),
            format!("backup       {backup}"),
            format!("webhooks     {webhooks}"),
        ]
    }
}
