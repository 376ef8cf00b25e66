//! The key by which commands recognise a node that uses ACME, even before it has a certificate.
//!
//! Both sides derive it from the operator token, so a server that signs a handshake with it knows
//! the token already. A command asks for it by offering [`OPERATOR_ALPN`]; other clients never get
//! it.

use rcgen::{KeyPair, PKCS_ED25519};
use rustls::pki_types::PrivatePkcs8KeyDer;

pub(crate) const OPERATOR_ALPN: &[u8] = b"mesto-operator/1";

/// An Ed25519 key in PKCS #8, up to its 32 bytes (RFC 8410, section 7).
const PKCS8_PREFIX: &[u8] = b"\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20";

pub(crate) fn operator_key(token: &str) -> Result<KeyPair, rcgen::Error> {
    let seed = blake3::derive_key("mesto 2026 TLS key for operators", token.as_bytes());
    let der = PrivatePkcs8KeyDer::from([PKCS8_PREFIX, &seed].concat());
    KeyPair::from_pkcs8_der_and_sign_algo(&der, &PKCS_ED25519)
}
