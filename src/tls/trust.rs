//! Which servers a command or the ACME client accepts. Nothing here turns verification off.

use std::sync::Arc;

use anyhow::Context as _;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme,
};

use super::{Fields, HTTP_ALPN, OPERATOR_ALPN, operator_key};

/// The certificates and names that are trusted in addition to the system's authorities and the name
/// that was connected to.
#[derive(Default)]
pub(crate) struct Trust {
    /// Private authorities, or self-signed certificates of servers.
    pub(crate) authorities: Vec<CertificateDer<'static>>,
    /// Other names that a certificate may have. Nodes are often reached by IP address, while it
    /// names the site.
    pub(crate) names: Vec<String>,
    /// The certificate that the configuration gives to the nodes. It needs no authority.
    pub(crate) own: Option<CertificateDer<'static>>,
    /// Asks for the [`operator_key`] of this token, and accepts it.
    pub(crate) operator_token: Option<String>,
}

impl Trust {
    pub(crate) fn client_config(self) -> anyhow::Result<ClientConfig> {
        let provider = mesto_raft::tls_provider();
        let mut authorities = self.authorities;
        // A system without a store is no error: the other grounds may suffice, and if not, the
        // handshake says so.
        authorities.extend(rustls_native_certs::load_native_certs().certs);
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(authorities.iter().cloned());

        // Any label can replace a wildcard.
        let names = self.names.iter().map(|name| name.replacen('*', "node", 1));
        let key = self
            .operator_token
            .as_deref()
            .map(operator_key)
            .transpose()
            .context("cannot derive a TLS key")?;
        let alpn = key.is_some().then_some(OPERATOR_ALPN);
        let verifier = Verifier {
            roots,
            authorities,
            names: names.filter_map(|name| name.try_into().ok()).collect(),
            own: self.own,
            operator_key: key.map(|key| rcgen::PublicKeyData::subject_public_key_info(&key)),
            algorithms: provider.signature_verification_algorithms,
        };

        let mut config = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(verifier))
            .with_no_client_auth();
        config.alpn_protocols = alpn.into_iter().chain([HTTP_ALPN]).map(Vec::from).collect();
        Ok(config)
    }
}

#[derive(Debug)]
struct Verifier {
    roots: RootCertStore,
    authorities: Vec<CertificateDer<'static>>,
    names: Vec<ServerName<'static>>,
    own: Option<CertificateDer<'static>>,
    /// The public key.
    operator_key: Option<Vec<u8>>,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        presented: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        connected_to: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let parsed = ParsedCertificate::try_from(presented)?;

        // The nodes' own certificate and the operator key need no authority, date or name.
        let is_presented = |known: &CertificateDer<'_>| known[..] == presented[..];
        if self.own.as_ref().is_some_and(is_presented)
            || self.operator_key.as_deref() == Some(&parsed.subject_public_key_info()[..])
        {
            return Ok(ServerCertVerified::assertion());
        }

        if self.authorities.iter().any(is_presented) {
            // `openssl req -x509` marks a self-signed certificate as an authority, which the check
            // below refuses for a server.
            check_dates(presented, now)?;
        } else {
            verify_server_cert_signed_by_trust_anchor(
                &parsed,
                &self.roots,
                intermediates,
                now,
                self.algorithms.all,
            )?;
        }

        let is_named = |name| verify_server_name(&parsed, name).is_ok();
        if !self.names.iter().any(is_named) {
            verify_server_name(&parsed, connected_to)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

fn check_dates(certificate: &[u8], now: UnixTime) -> Result<(), CertificateError> {
    let fields = Fields::of(certificate).map_err(|_| CertificateError::BadEncoding)?;
    match i64::try_from(now.as_secs()).unwrap_or(i64::MAX) {
        now if now < fields.not_before.as_second() => Err(CertificateError::NotValidYet),
        now if now > fields.not_after.as_second() => Err(CertificateError::Expired),
        _ => Ok(()),
    }
}
