//! Mutual TLS 1.3 between peers, with a certificate authority derived from the cluster secret.
//!
//! Every node derives the same authority, and issues a certificate for a new key of its own at each
//! start. So there are no files and nothing expires. A certificate proves only that its holder has
//! the secret; frames say which node it is.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair, PKCS_ED25519,
};
use rustls::client::Resumption;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::verify_server_cert_signed_by_trust_anchor;
use rustls::crypto::{CryptoProvider, WebPkiSupportedAlgorithms, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer, ServerName, UnixTime};
use rustls::server::{ParsedCertificate, WebPkiClientVerifier};
use rustls::time_provider::TimeProvider;
use rustls::version::TLS13;
use rustls::{
    AlertDescription, CertificateError, ClientConfig, ConfigBuilder, DigitallySignedStruct,
    PeerIncompatible, RootCertStore, ServerConfig, SignatureScheme, WantsVerifier,
};
use thiserror::Error;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

use crate::peer::dns;
use crate::peer::wire::ClusterKey;

/// The first byte of every TLS connection, with which no HTTP request begins.
pub(crate) const FIRST_BYTE: u8 = 0x16;
/// How long TCP may take to connect.
pub(crate) const TCP_TIMEOUT: Duration = Duration::from_millis(500);

// All builds must agree on these.
const AUTHORITY_CONTEXT: &str = "mesto 2026 peer certificate authority";
const AUTHORITY_NAME: &str = "Mesto cluster";
const NODE_NAME: &str = "node.mesto.invalid";
/// The application protocol (ALPN) of a newcomer, who has no certificate and may only present a
/// join token.
pub(crate) const JOIN_PROTOCOL: &[u8] = b"mesto-join";
/// The application protocol of anybody who asks for the node's announcement.
pub(crate) const ANNOUNCEMENT_PROTOCOL: &[u8] = b"mesto-announcement";
/// The PKCS #8 prefix before the seed of an Ed25519 key (RFC 8410, section 7).
const ED25519_PKCS8_PREFIX: [u8; 16] = [
    0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x04, 0x22, 0x04, 0x20,
];

/// Why TLS or the HTTP client could not be set up.
#[derive(Debug, Error)]
#[error("{0}")]
pub struct SetupError(String);

impl SetupError {
    pub(crate) fn of(error: impl std::error::Error) -> Self {
        Self(error.to_string())
    }
}

/// The hash of an authority's public key.
pub(crate) type KeyFingerprint = [u8; 32];

/// The certificate authority of all nodes with one secret.
pub(crate) struct CertificateAuthority(CertifiedIssuer<'static, KeyPair>);

impl CertificateAuthority {
    /// Derives the authority's key from the cluster's, so that every node has the same.
    pub(crate) fn derive(key: &ClusterKey) -> Result<Self, SetupError> {
        let pkcs8 = [&ED25519_PKCS8_PREFIX[..], &key.derive(AUTHORITY_CONTEXT)].concat();
        let pair = KeyPair::from_pkcs8_der_and_sign_algo(&pkcs8.into(), &PKCS_ED25519)
            .map_err(SetupError::of)?;

        let mut params = CertificateParams::default();
        params.distinguished_name.push(DnType::CommonName, AUTHORITY_NAME);
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        CertifiedIssuer::self_signed(params, pair).map(Self).map_err(SetupError::of)
    }

    pub(crate) fn fingerprint(&self) -> Result<KeyFingerprint, SetupError> {
        let (_, fingerprint) = as_root(self.0.der()).map_err(SetupError::of)?;
        Ok(fingerprint)
    }

    /// A new key, with its certificate chain.
    fn issue(
        &self,
    ) -> Result<(Vec<CertificateDer<'static>>, PrivateKeyDer<'static>), rcgen::Error> {
        let pair = KeyPair::generate_for(&PKCS_ED25519)?;
        let mut params = CertificateParams::new([NODE_NAME.to_owned()])?;
        params.distinguished_name.push(DnType::CommonName, NODE_NAME);
        let own = params.signed_by(&pair, &self.0)?;

        // The chain includes the authority, because a newcomer knows only its fingerprint.
        let chain = vec![own.der().clone(), self.0.der().clone()];
        Ok((chain, PrivatePkcs8KeyDer::from(pair.serialize_der()).into()))
    }
}

/// One node's settings for both ends of a connection.
pub(crate) struct Tls {
    pub(crate) client: Arc<ClientConfig>,
    pub(crate) server: Arc<ServerConfig>,
    /// For [`JOIN_PROTOCOL`] and [`ANNOUNCEMENT_PROTOCOL`].
    pub(crate) join_server: Arc<ServerConfig>,
}

impl Tls {
    /// Presents a certificate of `issuer`, and accepts those of the `trusted` authorities.
    pub(crate) fn new(
        issuer: &CertificateAuthority,
        trusted: &[&CertificateAuthority],
    ) -> Result<Self, SetupError> {
        let mut roots = RootCertStore::empty();
        for authority in trusted {
            roots.add(authority.0.der().clone()).map_err(SetupError::of)?;
        }
        let roots = Arc::new(roots);
        let (chain, key) = issuer.issue().map_err(SetupError::of)?;

        // For calls to peers.
        let mut client = client_builder()
            .with_root_certificates(Arc::clone(&roots))
            .with_client_auth_cert(chain.clone(), key.clone_key())
            .map_err(SetupError::of)?;
        client.resumption = Resumption::disabled();
        client.enable_sni = false;

        // For newcomers and strangers, which have no certificate.
        let mut join_server = server_builder()
            .with_no_client_auth()
            .with_single_cert(chain.clone(), key.clone_key())
            .map_err(SetupError::of)?;
        join_server.alpn_protocols = vec![JOIN_PROTOCOL.to_vec(), ANNOUNCEMENT_PROTOCOL.to_vec()];
        join_server.send_tls13_tickets = 0;

        // For calls from peers, which must show a certificate of a trusted authority.
        let peer_verifier = WebPkiClientVerifier::builder_with_provider(roots, tls_provider())
            .build()
            .map_err(SetupError::of)?;
        let mut server = server_builder()
            .with_client_cert_verifier(peer_verifier)
            .with_single_cert(chain, key)
            .map_err(SetupError::of)?;
        server.send_tls13_tickets = 0;

        Ok(Self {
            client: Arc::new(client),
            server: Arc::new(server),
            join_server: Arc::new(join_server),
        })
    }
}

/// The settings of a newcomer, which knows only the fingerprint of the authority.
pub(crate) fn newcomer_config(authority: KeyFingerprint) -> Arc<ClientConfig> {
    config_without_certificate(Some(authority), JOIN_PROTOCOL)
}

/// The settings for asking a node of any cluster for its announcement.
pub(crate) fn stranger_config() -> Arc<ClientConfig> {
    config_without_certificate(None, ANNOUNCEMENT_PROTOCOL)
}

fn config_without_certificate(
    authority: Option<KeyFingerprint>,
    protocol: &[u8],
) -> Arc<ClientConfig> {
    let verifier =
        PinnedAuthority { authority, algorithms: tls_provider().signature_verification_algorithms };
    let builder = client_builder().dangerous().with_custom_certificate_verifier(Arc::new(verifier));

    let mut config = builder.with_no_client_auth();
    config.alpn_protocols = vec![protocol.to_vec()];
    config.enable_sni = false;
    Arc::new(config)
}

/// A store that trusts only this authority, and the authority's fingerprint.
fn as_root(
    certificate: &CertificateDer<'_>,
) -> Result<(RootCertStore, KeyFingerprint), rustls::Error> {
    let mut store = RootCertStore::empty();
    store.add(certificate.clone())?;
    let fingerprint = blake3::hash(&store.roots[0].subject_public_key_info);
    Ok((store, fingerprint.into()))
}

/// Accepts a server that sends the authority with this fingerprint, and a certificate that this
/// authority has signed.
#[derive(Debug)]
struct PinnedAuthority {
    /// `None` accepts every server.
    authority: Option<KeyFingerprint>,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for PinnedAuthority {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        chain: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let Some(authority) = self.authority else {
            return Ok(ServerCertVerified::assertion());
        };

        // The server sends its authority along, which is trusted only if it is the pinned one.
        let (root, fingerprint) = as_root(chain.first().ok_or(CertificateError::UnknownIssuer)?)?;
        if fingerprint != authority {
            return Err(CertificateError::UnknownIssuer.into());
        }

        // The authority's certificate is public, so the server's own must also be signed by it.
        let parsed = ParsedCertificate::try_from(end_entity)?;
        verify_server_cert_signed_by_trust_anchor(&parsed, &root, &[], now, self.algorithms.all)?;
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        Err(PeerIncompatible::Tls12NotOffered.into())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

/// The cryptography of TLS, between nodes and on the client port.
#[expect(deprecated, reason = "Cargo.toml says why the provider is ring")]
pub fn tls_provider() -> Arc<CryptoProvider> {
    Arc::new(rustls::crypto::ring::default_provider())
}

fn client_builder() -> ConfigBuilder<ClientConfig, WantsVerifier> {
    let builder = ClientConfig::builder_with_details(tls_provider(), Arc::new(FixedTime));
    builder.with_protocol_versions(&[&TLS13]).expect("ring has TLS 1.3")
}

fn server_builder() -> ConfigBuilder<ServerConfig, WantsVerifier> {
    let builder = ServerConfig::builder_with_details(tls_provider(), Arc::new(FixedTime));
    builder.with_protocol_versions(&[&TLS13]).expect("ring has TLS 1.3")
}

/// Certificates are checked as of one moment within their validity. A node with a wrong clock must
/// reach its peers to learn that.
#[derive(Debug)]
struct FixedTime;

impl TimeProvider for FixedTime {
    fn current_time(&self) -> Option<UnixTime> {
        Some(UnixTime::since_unix_epoch(Duration::from_secs(1_800_000_000)))
    }
}

/// Opens a connection to `host:port`.
pub(crate) async fn connect(
    config: &Arc<ClientConfig>,
    address: &str,
) -> io::Result<TlsStream<TcpStream>> {
    handshake(config, connect_tcp(address).await?).await
}

pub(crate) async fn connect_tcp(address: &str) -> io::Result<TcpStream> {
    // All addresses of a name are tried at once, so that a silent one does not use up the time.
    let addresses = dns::resolve(address).await?;
    let attempts = addresses.into_iter().map(|to| Box::pin(TcpStream::connect(to)));
    let first_connected = futures_util::future::select_ok(attempts);
    let (stream, _) = tokio::time::timeout(TCP_TIMEOUT, first_connected).await??;

    stream.set_nodelay(true)?;
    Ok(stream)
}

pub(crate) async fn handshake(
    config: &Arc<ClientConfig>,
    stream: TcpStream,
) -> io::Result<TlsStream<TcpStream>> {
    let name = ServerName::try_from(NODE_NAME).expect("it is a valid name");
    TlsConnector::from(Arc::clone(config)).connect(name, stream).await
}

fn tls_error(error: &io::Error) -> Option<&rustls::Error> {
    error.get_ref()?.downcast_ref()
}

/// Whether a handshake failed because one end does not know the other's authority.
pub(crate) fn is_other_authority(error: &io::Error) -> bool {
    use AlertDescription::{BadCertificate, DecryptError, UnknownCA};
    matches!(
        tls_error(error),
        Some(
            rustls::Error::InvalidCertificate(_)
                | rustls::Error::AlertReceived(BadCertificate | DecryptError | UnknownCA)
        )
    )
}

/// Whether the other end answered a handshake with something else.
pub(crate) fn is_not_tls(error: &io::Error) -> bool {
    matches!(tls_error(error), Some(rustls::Error::InvalidMessage(_)))
}

#[cfg(test)]
mod tests {
    use tokio_rustls::TlsAcceptor;

    use super::*;

    fn authority(secret: &str) -> CertificateAuthority {
        CertificateAuthority::derive(&ClusterKey::from_secret(secret.as_bytes()))
            .expect("it is derived")
    }

    fn tls(own: &str, trusted: &[&str]) -> Tls {
        let trusted: Vec<_> = trusted.iter().map(|secret| authority(secret)).collect();
        Tls::new(&authority(own), &trusted.iter().collect::<Vec<_>>()).expect("it is set up")
    }

    /// How the handshake ends for the server.
    async fn handshake(client: Arc<ClientConfig>, server: &Arc<ServerConfig>) -> io::Result<()> {
        let (near, far) = tokio::io::duplex(1 << 16);
        let name = ServerName::try_from(NODE_NAME).expect("it is a valid name");
        let connect = TlsConnector::from(client).connect(name, near);
        let accept = TlsAcceptor::from(Arc::clone(server)).accept(far);
        tokio::join!(connect, accept).1.map(drop)
    }

    #[tokio::test]
    async fn a_newcomer_accepts_only_a_certificate_of_its_tokens_authority() {
        let ours = authority("a");
        let newcomer = || newcomer_config(ours.fingerprint().expect("a fingerprint"));
        assert!(handshake(newcomer(), &tls("a", &["a"]).join_server).await.is_ok());
        assert!(handshake(newcomer(), &tls("b", &["b"]).join_server).await.is_err());

        // The authority's own certificate is public, so sending it along proves nothing.
        let (mut chain, key) = authority("b").issue().expect("a certificate");
        chain[1] = ours.0.der().clone();
        let server = server_builder().with_no_client_auth().with_single_cert(chain, key);
        assert!(handshake(newcomer(), &Arc::new(server.expect("it is set up"))).await.is_err());
    }

    #[test]
    fn every_build_derives_the_same_authority() {
        let fingerprint = authority("a").fingerprint().expect("a fingerprint");
        assert_eq!(
            blake3::Hash::from(fingerprint).to_hex().as_str(),
            "d696a919f035daf6d10746cf9bcfe3540aafd13fbcea4264298780a0a10ba944"
        );
    }

    #[tokio::test]
    async fn both_ends_need_a_certificate_of_a_trusted_authority() {
        for (client, server, is_accepted) in [
            (tls("a", &["a"]), tls("a", &["a"]), true),
            (tls("a", &["a", "b"]), tls("b", &["a", "b"]), true),
            (tls("b", &["a", "b"]), tls("a", &["a"]), false),
            (tls("a", &["a"]), tls("b", &["a", "b"]), false),
        ] {
            match handshake(client.client, &server.server).await {
                Ok(()) => assert!(is_accepted),
                Err(error) => assert!(!is_accepted && is_other_authority(&error), "{error}"),
            }
        }
        let mut roots = RootCertStore::empty();
        roots.add(authority("a").0.der().clone()).expect("a root");
        let anonymous = client_builder().with_root_certificates(roots).with_no_client_auth();
        assert!(handshake(Arc::new(anonymous), &tls("a", &["a"]).server).await.is_err());
    }
}
