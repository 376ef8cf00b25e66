//! The flags of `mesto init` that write the `[tls]` table.

use std::path::{self, PathBuf};

use anyhow::Context as _;
use clap::Args;
use toml::{Table, Value};

use crate::config::expand_home;
use crate::tls::Certificate;

#[derive(Debug, Args)]
#[command(next_help_heading = "HTTPS for clients, on this machine and on those that join")]
pub(super) struct TlsFlags {
    /// Get a certificate for this name by ACME, which accepts the authority's terms; may be given several times
    #[arg(long, value_name = "NAME", conflicts_with = "cert_file")]
    acme_domain: Vec<String>,
    /// The contact of the ACME account
    #[arg(long, value_name = "EMAIL", requires = "acme_domain")]
    acme_email: Option<String>,
    /// Another authority than Let's Encrypt
    #[arg(long, value_name = "URL", requires = "acme_domain")]
    acme_directory: Option<String>,
    /// The authority of that directory's own certificate, if the system does not know it
    #[arg(long, value_name = "FILE", requires = "acme_directory")]
    acme_ca_file: Option<PathBuf>,
    /// Use this certificate chain instead of ACME; every machine needs the file
    #[arg(long, value_name = "FILE", requires = "key_file")]
    cert_file: Option<PathBuf>,
    /// Its private key
    #[arg(long, value_name = "FILE", requires = "cert_file")]
    key_file: Option<PathBuf>,
}

impl TlsFlags {
    /// The table as text to append to a configuration; empty without a flag.
    pub(super) fn table(&self) -> anyhow::Result<String> {
        let mut tls = Table::new();
        if !self.acme_domain.is_empty() {
            tls.insert("acme_domains".into(), self.acme_domain.clone().into());
        }
        let texts = [("acme_email", &self.acme_email), ("acme_directory", &self.acme_directory)];
        for (key, text) in texts {
            if let Some(text) = text {
                tls.insert(key.into(), text.clone().into());
            }
        }

        let files = [&self.acme_ca_file, &self.cert_file, &self.key_file]
            .map(|file| file.clone().map(expand_home));
        if let [_, Some(cert_file), Some(key_file)] = &files {
            Certificate::load(cert_file, key_file)?;
        }
        for (key, file) in ["acme_ca_file", "cert_file", "key_file"].iter().zip(files) {
            let Some(file) = file else { continue };
            // A relative path in the configuration would start from its folder.
            let file = path::absolute(file)?;
            let file = file.to_str().context("a path must be valid Unicode")?;
            tls.insert((*key).into(), Value::from(file));
        }

        Ok(if tls.is_empty() { String::new() } else { format!("\n[tls]\n{tls}") })
    }
}
