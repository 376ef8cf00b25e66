//! The TLS handshake: picks the certificate, and answers ACME's TLS-ALPN-01 challenge (RFC 8737).

use std::sync::Arc;

use anyhow::Context as _;
use futures_util::{FutureExt as _, future::BoxFuture};
use mesto_api::server::{Stream, Tls};
use mesto_booking::query;
use mesto_service::{Consistency, ReadView, Service};
use rcgen::{CertificateParams, CustomExtension, KeyPair};
use rustls::ServerConfig;
use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpStream;
use tokio_rustls::LazyConfigAcceptor;

use super::Https;
use crate::tls::{HTTP_ALPN, OPERATOR_ALPN};

const ACME_ALPN: &[u8] = b"acme-tls/1";

pub(in crate::node) struct Acceptor {
    https: Arc<Https>,
    /// `None` while no node runs.
    service: Option<Arc<Service>>,
    /// A self-signed certificate for the time before ACME has issued one, so that probes get a
    /// response.
    placeholder: Arc<ServerConfig>,
}

impl Acceptor {
    pub(in crate::node) fn new(
        https: Arc<Https>,
        service: Option<Arc<Service>>,
    ) -> anyhow::Result<Self> {
        let mut params = CertificateParams::new(https.settings.acme_domains.clone())?;
        let subject = &mut params.distinguished_name;
        subject.push(rcgen::DnType::CommonName, "Mesto has no certificate yet");
        let placeholder = self_signed(&params, &KeyPair::generate()?)?;
        Ok(Self { https, service, placeholder })
    }

    /// Returns the stream for HTTP, or `None` after a challenge, which ends with the handshake.
    async fn handshake(&self, stream: TcpStream) -> anyhow::Result<Option<Box<dyn Stream>>> {
        let begun = LazyConfigAcceptor::new(rustls::server::Acceptor::default(), stream).await?;
        let hello = begun.client_hello();
        let offers = |wanted| hello.alpn().into_iter().flatten().any(|protocol| protocol == wanted);
        let is_challenge = offers(ACME_ALPN);
        let is_operator = offers(OPERATOR_ALPN);
        let name = hello.server_name().map(str::to_ascii_lowercase);

        if is_challenge {
            let config = self.challenge(name.unwrap_or_default()).await?;
            begun.into_stream(config).await?.shutdown().await?;
            return Ok(None);
        }

        let for_operators = self.https.for_operators.read().clone();
        let config = match for_operators {
            Some(config) if is_operator => config,
            _ => {
                let served = self.https.served.read();
                Arc::clone(served.as_ref().map_or(&self.placeholder, |served| &served.config))
            }
        };
        Ok(Some(Box::new(begun.into_stream(config).await?)))
    }

    /// The certificate that proves control of `domain`.
    async fn challenge(&self, domain: String) -> anyhow::Result<Arc<ServerConfig>> {
        anyhow::ensure!(self.https.settings.uses_acme(), "a challenge came, but ACME is off");
        let service = self.service.as_ref().context("no node runs")?;

        // The authority may be quicker than replication, so a linearizable read comes first.
        let read = |view: &ReadView<'_>| query::acme_challenges(view.store);
        let challenges = service
            .read(None, Consistency::Linearizable, read)
            .await
            .or_else(|_| service.read_local(read));
        let challenge = challenges
            .into_iter()
            .flat_map(|indexed| indexed.value)
            .find(|challenge| challenge.domain == domain)
            .context("no challenge is pending for the name")?;

        let mut params = CertificateParams::new([domain])?;
        params.custom_extensions = vec![CustomExtension::new_acme_identifier(&challenge.digest)];
        let mut config = Arc::unwrap_or_clone(self_signed(&params, &KeyPair::generate()?)?);
        config.alpn_protocols = vec![ACME_ALPN.to_vec()];
        tracing::debug!(domain = challenge.domain, "answering an ACME challenge");
        Ok(Arc::new(config))
    }
}

impl Tls for Acceptor {
    fn accept(&self, stream: TcpStream) -> BoxFuture<'_, Option<Box<dyn Stream>>> {
        // Scanners fail handshakes all day, so this is no warning.
        let log = |error| tracing::debug!(%error, "a TLS handshake failed");
        self.handshake(stream).map(move |result| result.map_err(log).ok()?).boxed()
    }
}

pub(super) fn server_config(key: Arc<CertifiedKey>) -> anyhow::Result<Arc<ServerConfig>> {
    let mut config = ServerConfig::builder_with_provider(mesto_raft::tls_provider())
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_cert_resolver(Arc::new(SingleCertAndKey::from(key)));
    config.alpn_protocols = vec![HTTP_ALPN.to_vec()];
    Ok(Arc::new(config))
}

pub(super) fn self_signed(
    params: &CertificateParams,
    key: &KeyPair,
) -> anyhow::Result<Arc<ServerConfig>> {
    let chain = vec![params.self_signed(key)?.der().clone()];
    let der = PrivatePkcs8KeyDer::from(key.serialize_der());
    let key = mesto_raft::tls_provider().key_provider.load_private_key(der.into())?;
    // Not `from_der`: it refuses the critical extension of a challenge.
    server_config(Arc::new(CertifiedKey::new(chain, key)))
}
