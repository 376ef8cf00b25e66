//! The settings that all outgoing HTTP clients of the service share.

use std::sync::Arc;

use reqwest::{Client, ClientBuilder, redirect};
use rustls::{ClientConfig, RootCertStore, crypto::ring};

/// TLS that trusts the system's certificates.
pub(crate) fn tls() -> ClientConfig {
    // reqwest's own verifier fails without certificates. A node must start then, and only TLS
    // connections fail.
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);

    #[expect(deprecated, reason = "Cargo.toml says why the provider is ring")]
    let provider = ring::default_provider();
    ClientConfig::builder_with_provider(Arc::new(provider))
        .with_safe_default_protocol_versions()
        .expect("ring supports the default versions")
        .with_root_certificates(roots)
        .with_no_client_auth()
}

/// A client without redirects and without proxies from the environment, which would lead to
/// unchecked addresses.
#[expect(clippy::disallowed_methods, reason = "it replaces the defaults")]
pub(crate) fn builder(tls: ClientConfig) -> ClientBuilder {
    Client::builder()
        .tls_backend_preconfigured(tls)
        .no_proxy()
        .redirect(redirect::Policy::none())
        .user_agent(concat!("mesto/", env!("CARGO_PKG_VERSION")))
}
