//! Certificates and their verification, for a node's client port and the commands that call it.

mod certificate;
mod operator_key;
mod trust;

pub(crate) use certificate::{Certificate, Fields, read_chain};
pub(crate) use operator_key::{OPERATOR_ALPN, operator_key};
pub(crate) use trust::Trust;

/// The ALPN name of the one protocol that the client port speaks.
pub(crate) const HTTP_ALPN: &[u8] = b"http/1.1";
