//! HTTPS on the client port: the certificate, and its effects on requests, health and metrics.

mod acme;
mod acme_http;
mod acme_order;
mod acme_renewal;
mod handshake;
mod metrics;

use std::sync::Arc;

use anyhow::ensure;
use axum::Router;
use axum::extract::Request;
use axum::http::{HeaderValue, header};
use axum::middleware::Next;
use jiff::Timestamp;
use mesto_service::shared::{Clock as _, NodeProblem, SystemClock};
use parking_lot::{Mutex, RwLock};
use rustls::ServerConfig;
use tokio::sync::Notify;

pub(super) use acme::Acme;
pub(super) use handshake::Acceptor;
pub(super) use metrics::CertificateMetrics;

use crate::config::{Config, Secret, TlsSettings};
use crate::tls::{Certificate, Fields, operator_key};

/// One year, and for this host only: other hosts of the domain are not ours.
const HSTS: &str = "max-age=31536000";

/// The TLS state of a node.
pub(super) struct Https {
    /// As they were when the node started.
    settings: TlsSettings,
    /// `None` until ACME has issued one.
    served: RwLock<Option<Served>>,
    /// With ACME, the TLS configuration for commands: see [`operator_key`].
    for_operators: RwLock<Option<Arc<ServerConfig>>>,
    /// Why ACME has no new certificate.
    acme_error: Mutex<Option<String>>,
    /// SIGHUP asks ACME to end its backoff, and to fetch the renewal information again.
    retry: Notify,
}

struct Served {
    certificate: Certificate,
    config: Arc<ServerConfig>,
}

/// An update that a reload has read and validated but not yet applied.
pub(super) enum Update {
    Files(Certificate, Arc<ServerConfig>),
    Nothing,
}

impl Https {
    /// `None` without `[tls]`.
    pub(super) fn new(config: &Config) -> anyhow::Result<Option<Arc<Self>>> {
        if !config.tls.is_on() {
            return Ok(None);
        }

        let https = Self {
            settings: config.tls.clone(),
            served: RwLock::default(),
            for_operators: RwLock::default(),
            acme_error: Mutex::default(),
            retry: Notify::new(),
        };
        https.apply(https.prepare(config)?);
        https.set_operator_token(&config.operator_token()?)?;
        Ok(Some(Arc::new(https)))
    }

    /// With ACME, derives the key that commands know this node by.
    pub(super) fn set_operator_token(&self, token: &Secret) -> anyhow::Result<()> {
        if self.settings.uses_acme() {
            let key = operator_key(token.expose())?;
            let params = rcgen::CertificateParams::default();
            *self.for_operators.write() = Some(handshake::self_signed(&params, &key)?);
        }
        Ok(())
    }

    /// Reads the part of a configuration that can change without a restart.
    pub(super) fn prepare(&self, config: &Config) -> anyhow::Result<Update> {
        if self.settings.uses_acme() {
            return Ok(Update::Nothing);
        }
        let Some((cert_file, key_file)) = config.tls.files() else {
            return Ok(Update::Nothing);
        };

        let certificate = Certificate::load(cert_file, key_file)?;
        let is_valid = |fields: &Fields| (fields.not_before..fields.not_after).contains(&now());
        // A node starts with an expired certificate, because its vote may be needed, but gives no
        // valid one up for it.
        ensure!(
            is_valid(&certificate.fields) || !self.fields().as_ref().is_some_and(is_valid),
            "tls.cert_file {} is not valid now, only from {} to {}",
            cert_file.display(),
            certificate.fields.not_before,
            certificate.fields.not_after
        );

        let config = handshake::server_config(Arc::clone(&certificate.key))?;
        Ok(Update::Files(certificate, config))
    }

    /// Returns whether the certificate has changed. Open connections keep the old one.
    pub(super) fn apply(&self, update: Update) -> bool {
        match update {
            Update::Files(certificate, config) => self.serve(certificate, config),
            Update::Nothing => false,
        }
    }

    pub(super) fn reads_files(&self) -> bool {
        self.settings.files().is_some()
    }

    /// Ends the backoff of ACME, if there is one.
    pub(super) fn retry_now(&self) {
        self.retry.notify_one();
    }

    /// Uses the certificate for new connections. Returns whether it differs from the one in use.
    fn serve(&self, certificate: Certificate, config: Arc<ServerConfig>) -> bool {
        let mut served = self.served.write();
        let is_same = |old: &Served| old.certificate.key.cert == certificate.key.cert;
        if served.as_ref().is_some_and(is_same) {
            return false;
        }

        let Fields { names, not_after, .. } = &certificate.fields;
        if *not_after < now() {
            tracing::warn!(names = names.join(", "), %not_after, "the certificate has expired");
        } else {
            tracing::info!(names = names.join(", "), %not_after, "using a certificate for HTTPS");
        }
        *served = Some(Served { certificate, config });
        true
    }

    fn fields(&self) -> Option<Fields> {
        let served = self.served.read();
        served.as_ref().map(|served| served.certificate.fields.clone())
    }

    /// Returns the problem of a certificate that is missing, has expired or cannot be renewed.
    ///
    /// It does not make the node unready: a load balancer must keep sending the authority's
    /// challenge here.
    pub(super) fn problem(&self) -> Option<NodeProblem> {
        let error = self.acme_error.lock().clone();
        let state = match self.fields().map(|fields| fields.not_after) {
            None => "there is no certificate for HTTPS yet".to_owned(),
            Some(end) if end < now() => format!("the certificate for HTTPS expired at {end}"),
            Some(end) if error.is_some() => format!("the certificate for HTTPS expires at {end}"),
            Some(_) => return None,
        };
        let cause = match error {
            Some(error) => format!("ordering one failed: {error}"),
            None if self.settings.uses_acme() => "the leader orders one".to_owned(),
            None => "replace tls.cert_file and tls.key_file, and send SIGHUP".to_owned(),
        };

        Some(NodeProblem {
            kind: "certificate",
            blocking: false,
            message: format!("{state}; {cause}"),
        })
    }
}

/// Adds HSTS to every response, and tells the handlers that the request came over TLS in the way
/// that a proxy would.
pub(super) fn secure(router: Router) -> Router {
    async fn mark(mut request: Request, next: Next) -> axum::response::Response {
        let scheme = HeaderValue::from_static("https");
        request.headers_mut().insert("x-forwarded-proto", scheme);
        request.extensions_mut().insert(mesto_api::extract::OwnTls);

        let mut response = next.run(request).await;
        let hsts = HeaderValue::from_static(HSTS);
        response.headers_mut().insert(header::STRICT_TRANSPORT_SECURITY, hsts);
        response
    }
    router.layer(axum::middleware::from_fn(mark))
}

fn now() -> Timestamp {
    let ms = i64::try_from(SystemClock.now_ms()).unwrap_or(i64::MAX);
    Timestamp::from_millisecond(ms).unwrap_or(Timestamp::MAX)
}
