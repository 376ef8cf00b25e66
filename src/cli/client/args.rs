//! The flags with which a client command finds the cluster.

use std::io::ErrorKind;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;

use super::{Client, Server, TlsArgs, Transport};
use crate::cli::DEFAULT_TIMEOUT_S;
use crate::config::{Address, Config, ConfigError, OPERATOR_TOKEN_VARIABLE, Secret};

/// How a client command finds the cluster.
#[derive(Clone, Debug, Args)]
pub struct ClusterArgs {
    /// The configuration that names the nodes and the operator token
    #[arg(long, value_name = "FILE", env = "MESTO_CONFIG", default_value = "cluster.toml")]
    pub config: PathBuf,
    /// Ask this node instead of those in the configuration; may be given several times
    ///
    /// HOST:PORT, or a URL such as `https://desks.example.com`. Without a scheme, HTTPS is used if the configuration has a `tls` table.
    /// A scheme is required if the configuration exists and cannot be loaded.
    #[arg(long, value_name = "HOST:PORT")]
    pub server: Vec<Server>,
    #[command(flatten)]
    pub tls: TlsArgs,
    /// How long to try before giving up
    #[arg(
        long,
        value_name = "SECONDS",
        default_value_t = DEFAULT_TIMEOUT_S,
        value_parser = clap::value_parser!(u64).range(1..=3_600)
    )]
    pub timeout_s: u64,
}

impl ClusterArgs {
    pub fn load_config(&self) -> anyhow::Result<Config> {
        Ok(Config::load(&self.config)?)
    }

    /// Returns the nodes' addresses: those from the command line, or else those from the
    /// configuration.
    pub fn addresses(&self) -> anyhow::Result<Vec<Address>> {
        if self.server.is_empty() {
            let known = self.load_config()?.known_nodes();
            Ok(known.into_iter().map(|(_, http)| http).collect())
        } else {
            Ok(self.server.iter().map(|server| server.address.clone()).collect())
        }
    }

    /// Plain HTTP or HTTPS, as the flags or the configuration say.
    pub fn transport(&self) -> anyhow::Result<Transport> {
        // With --server no configuration is needed. But one that exists may have `[tls]`, and then
        // the token must not go in clear.
        let needs_scheme = self.server.iter().any(|server| server.is_https.is_none());
        let config = match Config::load(&self.config) {
            Err(ConfigError::Read { source, .. }) if source.kind() == ErrorKind::NotFound => None,
            Err(error) if needs_scheme => {
                return Err(error).context(
                    "cannot tell whether the nodes speak HTTPS; write --server https://HOST:PORT or http://HOST:PORT",
                );
            }
            config => config.ok(),
        };
        self.tls.transport(&self.server, config.as_ref())
    }

    /// The operator token: from the environment, so that no configuration is needed on a machine
    /// that is none of the nodes, or from the file that the configuration names.
    pub fn operator_token(&self) -> anyhow::Result<Secret> {
        let token = match Secret::from_environment(OPERATOR_TOKEN_VARIABLE)? {
            Some(token) => token,
            None => self
                .load_config()?
                .operator_token()
                .context("operators' commands need the operator token")?,
        };
        Ok(token)
    }

    /// A client that presents the operator token.
    pub fn client(&self) -> anyhow::Result<Client> {
        let timeout = Duration::from_secs(self.timeout_s);
        let client = Client::over(self.transport()?, self.addresses()?, timeout)?;
        Ok(client.with_token(self.operator_token()?.expose()))
    }
}
