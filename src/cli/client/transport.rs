//! The way to the nodes: HTTP or HTTPS, how a certificate is verified, and where to connect.
//!
//! A node's address for clients may be that of a router, which need not lead back to the machine
//! behind it. So a node on this machine is reached where it listens.

use std::path::PathBuf;
use std::str::FromStr;
use std::sync::Arc;

use anyhow::ensure;
use clap::Args;
use rustls::pki_types::ServerName;
use rustls::{CertificateError, ClientConfig};

use crate::config::{Address, Config};
use crate::node::is_present;
use crate::tls::{Trust, read_chain};

/// Why a node that serves plain HTTP cannot be reached over HTTPS.
pub(crate) const NO_TLS: &str =
    "it does not speak HTTPS; use --server http://HOST:PORT, or restart it with [tls]";

/// A value of `--server`.
#[derive(Clone, Debug)]
pub struct Server {
    pub address: Address,
    /// `None` without a scheme: then the configuration decides.
    pub(crate) is_https: Option<bool>,
}

impl FromStr for Server {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (is_https, address) = match text.split_once("://") {
            None => (None, text.to_owned()),
            Some((scheme, rest)) => {
                let (is_https, default_port) = match &*scheme.to_ascii_lowercase() {
                    "https" => (true, 443),
                    "http" => (false, 80),
                    _ => return Err("the scheme must be https:// or http://".to_owned()),
                };

                let rest = rest.trim_suffix('/');
                if rest.contains(['/', '?', '#', '@']) {
                    return Err("write only the scheme, the host and the port".to_owned());
                }

                // The colons in the brackets of an IPv6 address do not mark a port.
                let has_port = rest.contains(':') && !rest.ends_with(']');
                let port = if has_port { String::new() } else { format!(":{default_port}") };
                (Some(is_https), format!("{rest}{port}"))
            }
        };
        let address = Address::from_str(&address).map_err(|error| error.to_string())?;
        Ok(Self { address, is_https })
    }
}

/// The certificates and names that a command trusts over HTTPS, in addition to the system's authorities. Either flag implies
/// HTTPS.
#[derive(Clone, Debug, Default, Args)]
pub struct TlsArgs {
    /// Trust the certificate authorities in this PEM file too
    #[arg(long, value_name = "FILE", env = "MESTO_CA_FILE")]
    ca_file: Option<PathBuf>,
    /// The name in the nodes' certificate, if they are reached under another or by IP address
    #[arg(long, value_name = "NAME", value_parser = dns_name)]
    tls_name: Option<String>,
}

fn dns_name(text: &str) -> Result<String, &'static str> {
    let checked = ServerName::try_from(text).map(|_| text.to_owned());
    checked.map_err(|_| "write a host name alone, such as desks.example.com")
}

impl TlsArgs {
    /// The transport to `servers`, or to the nodes of `config` if there are none. A server with a
    /// scheme is independent of `config`.
    pub(crate) fn transport(
        &self,
        servers: &[Server],
        config: Option<&Config>,
    ) -> anyhow::Result<Transport> {
        let is_implied = config.is_some_and(|config| config.tls.is_on())
            || self.ca_file.is_some()
            || self.tls_name.is_some();
        let is_https = |server: &Server| server.is_https.unwrap_or(is_implied);
        let all_https = servers.first().map_or(is_implied, is_https);

        ensure!(
            servers.iter().all(|server| is_https(server) == all_https),
            "every --server needs the same scheme: write https:// before each, or http://"
        );

        // `--server` is taken literally. HTTPS that the nodes do not speak ends at a proxy.
        let direct = config.filter(|config| servers.is_empty() && config.tls.is_on() == all_https);
        let direct = direct.cloned().map(Arc::new);
        if !all_https {
            return Ok(Transport { tls: None, direct });
        }

        let follows_config = servers.iter().all(|server| server.is_https.is_none());
        let mut trust = match config {
            Some(config) if follows_config => trust_of(config),
            _ => Trust::default(),
        };
        // The members that a server names by IP address have its certificate.
        let hosts = servers.iter().map(|server| server.address.host().to_owned());
        trust.names.extend(hosts.chain(self.tls_name.clone()));
        // A node has the same certificate where it listens.
        let nodes = direct.iter().flat_map(|config| &config.nodes);
        let translated = nodes.filter(|node| node.http_listen.is_some());
        trust.names.extend(translated.map(|node| node.http.host().to_owned()));

        if let Some(file) = &self.ca_file {
            trust.authorities = read_chain("--ca-file", file)?;
        }
        Ok(Transport { direct, ..Transport::https(trust)? })
    }
}

/// Returns the trust settings that a configuration implies for its nodes' certificate. A machine
/// that is not a node may lack the files.
pub(super) fn trust_of(config: &Config) -> Trust {
    let mut trust = Trust { names: config.tls.names(), ..Trust::default() };
    let site = config.mail.public_url.as_deref().map(url::Url::parse);
    let host = site.and_then(|site| site.ok()?.domain().map(str::to_owned));
    trust.names.extend(host);

    if let Some(file) = &config.tls.cert_file {
        let chain = read_chain("tls.cert_file", file);
        trust.own = chain.unwrap_or_default().into_iter().next();
    }
    if config.tls.uses_acme() {
        let token = config.operator_token().ok();
        trust.operator_token = token.map(|token| token.expose().to_owned());
    }
    trust
}

/// How requests travel to the nodes. The default is plain HTTP.
#[derive(Clone, Debug, Default)]
pub struct Transport {
    tls: Option<Arc<ClientConfig>>,
    /// The configuration whose nodes are reached where they listen, if that is on this machine.
    direct: Option<Arc<Config>>,
}

impl Transport {
    pub(crate) fn https(trust: Trust) -> anyhow::Result<Self> {
        Ok(Self { tls: Some(Arc::new(trust.client_config()?)), direct: None })
    }

    /// A builder of clients that follow no redirect and use no proxy.
    pub(crate) fn client_builder(&self) -> reqwest::ClientBuilder {
        let builder = mesto_raft::http_client_builder().redirect(reqwest::redirect::Policy::none());
        match &self.tls {
            Some(config) => builder.tls_backend_preconfigured(ClientConfig::clone(config)),
            None => builder,
        }
    }

    /// The URL under which others know `node`.
    pub(crate) fn origin(&self, node: &Address) -> String {
        let scheme = if self.tls.is_some() { "https" } else { "http" };
        format!("{scheme}://{node}")
    }

    /// The URL to request now. A node may start or stop between two requests of a command.
    pub(crate) async fn url(&self, node: &Address, path: &str) -> String {
        let local = self.local_address(node).await;
        self.origin(local.as_ref().unwrap_or(node)) + path
    }

    /// Where `node` listens, if that is on this machine and not its address for clients.
    async fn local_address(&self, node: &Address) -> Option<Address> {
        let config = self.direct.as_ref()?;
        let settings = config.nodes.iter().find(|settings| settings.http == *node)?;
        let listen = settings.http_listen.as_ref()?;
        is_present(config, settings).await.then(|| listen.for_local_client())
    }
}

/// Returns the cause and the remedy, if the innermost cause of a failed request is an error of TLS.
pub(super) fn explain(mut cause: &(dyn std::error::Error + 'static)) -> Option<String> {
    // `source` skips the error that an I/O error wraps.
    while let Some(io) = cause.downcast_ref::<std::io::Error>() {
        cause = io.get_ref()?;
    }

    let problem = match cause.downcast_ref()? {
        rustls::Error::InvalidMessage(_) => return Some(NO_TLS.to_owned()),
        rustls::Error::InvalidCertificate(problem) => problem,
        _ => return None,
    };

    let remedy = match problem {
        CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
            "give the site's name with --tls-name"
        }
        CertificateError::Expired | CertificateError::ExpiredContext { .. } => "renew it",
        _ => {
            "give its authority with --ca-file; with ACME, check that the operator token is the node's"
        }
    };
    Some(format!("its certificate is not trusted ({problem}); {remedy}"))
}
