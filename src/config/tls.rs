//! `[tls]`: HTTPS for clients, with a certificate from files or by ACME.

use std::collections::BTreeSet;
use std::net::IpAddr;
use std::path::{Path, PathBuf};

use mesto_booking::values::Email;
use serde::Deserialize;

use super::{Address, Config, ConfigProblem};
use crate::tls::{Fields, read_chain};

const LETS_ENCRYPT: &str = "https://acme-v02.api.letsencrypt.org/directory";
/// This many of the longest names, with their challenges, fit into one value of any format.
const MAX_DOMAINS: usize = 16;
const MAX_DIRECTORY_BYTES: usize = 1_024;

/// `[tls]`. Without it, clients talk plain HTTP.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct TlsSettings {
    /// The certificate chain in PEM, the site's own certificate first.
    pub cert_file: Option<PathBuf>,
    /// Its private key in PEM.
    pub key_file: Option<PathBuf>,
    /// The names to order a certificate for.
    pub acme_domains: Vec<String>,
    /// The contact of the ACME account.
    pub acme_email: Option<String>,
    acme_directory: Option<String>,
    /// The authority of the directory's own certificate, if the system does not know it.
    pub acme_ca_file: Option<PathBuf>,
}

impl TlsSettings {
    pub fn is_on(&self) -> bool {
        self.files().is_some() || self.uses_acme()
    }

    pub fn uses_acme(&self) -> bool {
        !self.acme_domains.is_empty()
    }

    /// The files of the certificate and of the key.
    pub fn files(&self) -> Option<(&Path, &Path)> {
        self.cert_file.as_deref().zip(self.key_file.as_deref())
    }

    pub fn acme_directory(&self) -> &str {
        self.acme_directory.as_deref().unwrap_or(LETS_ENCRYPT)
    }

    /// The DNS names of the site. There are none on a machine that cannot read `cert_file`.
    pub fn names(&self) -> Vec<String> {
        let Some(file) = &self.cert_file else {
            return self.acme_domains.clone();
        };
        let fields = read_chain("tls.cert_file", file).and_then(|chain| Fields::of(&chain[0]));
        fields.map_or_default(|fields| fields.names)
    }

    /// Converts the domains to lower case, and returns every unsound value.
    pub(super) fn check(&mut self) -> Vec<ConfigProblem> {
        let mut problems = Vec::new();
        let mut note = |key: &str, message: &str| {
            let key = format!("tls.{key}");
            let message = message.to_owned();
            problems.push(ConfigProblem { key, message });
        };

        match (&self.cert_file, &self.key_file) {
            (Some(_), None) => note("key_file", "is needed with tls.cert_file"),
            (None, Some(_)) => note("cert_file", "is needed with tls.key_file"),
            (Some(_), Some(_)) if self.uses_acme() => note(
                "acme_domains",
                "cannot be set together with tls.cert_file; choose one source of the certificate",
            ),
            _ => {}
        }

        let has_acme_keys = self.acme_email.is_some()
            || self.acme_directory.is_some()
            || self.acme_ca_file.is_some();
        if has_acme_keys && !self.uses_acme() {
            note("acme_domains", "is needed with the other acme_ keys");
        }
        if self.acme_domains.len() > MAX_DOMAINS {
            note("acme_domains", &format!("has over {MAX_DOMAINS} names"));
        }

        let mut seen = BTreeSet::new();
        for (position, domain) in self.acme_domains.iter_mut().enumerate() {
            domain.make_ascii_lowercase();
            let key = format!("acme_domains[{position}]");
            if domain.starts_with('*') {
                note(&key, "cannot be a wildcard; list each name");
            } else if !is_domain(domain) {
                note(
                    &key,
                    "must be a DNS name such as desks.example.com: no scheme, port or IP address, and other alphabets as xn--…",
                );
            } else if !seen.insert(domain.clone()) {
                note(&key, &format!("{domain} is listed twice"));
            }
        }

        let is_email = |text: &str| text.is_ascii() && text.parse::<Email>().is_ok();
        if !self.acme_email.as_deref().is_none_or(is_email) {
            note("acme_email", "must be one email address in ASCII");
        }
        if !is_directory(self.acme_directory()) {
            note("acme_directory", &format!("must be an https URL such as {LETS_ENCRYPT}"));
        }
        problems
    }
}

fn is_domain(text: &str) -> bool {
    format!("{text}:443").parse::<Address>().is_ok()
        && !text.contains(['_', '['])
        && text.parse::<IpAddr>().is_err()
}

fn is_directory(text: &str) -> bool {
    let is_https = |uri: axum::http::Uri| uri.scheme_str() == Some("https");
    text.len() <= MAX_DIRECTORY_BYTES && !text.contains('@') && text.parse().is_ok_and(is_https)
}

impl Config {
    /// The base of links to the pages: `mail.public_url`, or else the best guess from `[tls]` and a
    /// node's address.
    pub fn public_url(&self, node: &Address) -> String {
        if let Some(url) = &self.mail.public_url {
            return url.clone();
        }
        if let Some(domain) = self.tls.acme_domains.first() {
            // An authority validates at port 443, so the site is there, whatever port a node has.
            return format!("https://{domain}");
        }
        if !self.tls.is_on() {
            return format!("http://{node}");
        }

        let names = self.tls.names();
        let name = names.iter().find(|name| !name.starts_with('*'));
        match (name, node.port()) {
            (Some(name), 443) => format!("https://{name}"),
            (Some(name), port) => format!("https://{name}:{port}"),
            (None, _) => format!("https://{node}"),
        }
    }
}
