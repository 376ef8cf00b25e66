//! ACME: every node serves the certificate in its state, and the leader orders and renews it.
//!
//! An attempt is recorded before it begins, with the time of the next. So neither elections nor
//! restarts make the cluster ask the authority more often than the backoff allows, or sooner than
//! it has asked with `Retry-After`.

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use anyhow::anyhow;
use futures_util::FutureExt as _;
use jiff::Timestamp;
use mesto_booking::model::{AcmeRecord, Attempt, PrivateKey, Wrappable, acme};
use mesto_booking::values::gate;
use mesto_booking::{Instant, Store, query};
use mesto_service::{Consistency, Failure, Service};
use rustls::pki_types::PrivatePkcs8KeyDer;

use super::{Https, acme_http::AcmeHttp, acme_renewal::RenewalInfo, handshake::server_config, now};
use crate::tls::{Certificate, Fields};

/// How often a node polls its state.
const POLL: Duration = Duration::from_millis(250);
/// The wait after each failure in a row. Let's Encrypt allows five failed validations of a name in
/// an hour.
const BACKOFF_S: [u64; 10] = [5, 30, 120, 600, 1_800, 3_600, 10_800, 21_600, 43_200, 86_400];
/// The longest `Retry-After` that is obeyed. Let's Encrypt counts its rate limits over a week.
const MAX_WAIT_S: u64 = 7 * 86_400;
const ORDER_TIMEOUT: Duration = Duration::from_secs(300);
const MAX_ERROR_CHARS: usize = 600;
const UPGRADE_FIRST: &str = "ACME needs format 7; run `mesto cluster upgrade`";

pub(in crate::node) struct Acme {
    pub(super) https: Arc<Https>,
    http: AcmeHttp,
    service: Arc<Service>,
    /// A hash of the settings, see [`Attempt::settings`].
    settings: [u8; 32],
}

impl Acme {
    /// Starts the task, if the node uses ACME. A certificate that is in the state is in use when
    /// this returns.
    pub(in crate::node) fn start(
        https: &Arc<Https>,
        service: &Arc<Service>,
    ) -> anyhow::Result<Option<tokio::task::JoinHandle<()>>> {
        let tls = &https.settings;
        if !tls.uses_acme() {
            return Ok(None);
        }

        let settings = (tls.acme_directory(), &tls.acme_email, &tls.acme_domains);
        let acme = Self {
            https: Arc::clone(https),
            http: AcmeHttp::new(tls)?,
            service: Arc::clone(service),
            settings: blake3::hash(&serde_json::to_vec(&settings)?).into(),
        };

        let mut seen = None;
        acme.follow_state(&mut seen);
        Ok(Some(tokio::spawn(async move {
            let following = async {
                loop {
                    tokio::time::sleep(POLL).await;
                    acme.follow_state(&mut seen);
                }
            };
            tokio::join!(following, Box::pin(acme.keep_renewed()));
        })))
    }

    /// Takes a new certificate and the latest error from this node's state. `seen` is the
    /// certificate that was last taken.
    fn follow_state(&self, seen: &mut Option<acme::Certificate>) {
        if let Ok(Some(stored)) = self.read(query::acme_certificate)
            && seen.as_ref() != Some(&stored)
            // A missing data key is reported as a problem of its own, and may still arrive.
            && let Ok(key) = self.open(&stored.key)
        {
            let served = parse(&stored.chain, &key).and_then(|certificate| {
                let config = server_config(Arc::clone(&certificate.key))?;
                Ok(self.https.serve(certificate, config))
            });
            if let Err(error) = served {
                tracing::error!(%error, "cannot use the cluster's certificate");
            }
            *seen = Some(stored);
        }

        let replica = self.service.replica();
        let error = if !gate::HAS_ACME.is_enabled(replica.format()) && replica.staleness().is_some()
        {
            Some(UPGRADE_FIRST.to_owned())
        } else {
            self.attempt().and_then(|attempt| attempt.error)
        };

        let old = std::mem::replace(&mut *self.https.acme_error.lock(), error.clone());
        if let Some(error) = error
            && old.as_ref() != Some(&error)
        {
            tracing::warn!(error, "cannot get a certificate by ACME");
        }
    }

    async fn keep_renewed(&self) {
        let mut renewal: Option<RenewalInfo> = None;
        loop {
            let done = tokio::select! {
                () = self.https.retry.notified() => {
                    if let Some(renewal) = &mut renewal {
                        renewal.ask_at = tokio::time::Instant::now();
                    }
                    self.end_backoff().await
                }
                () = tokio::time::sleep(POLL) => self.renew_if_due(&mut renewal).await,
            };
            if let Err(error) = done {
                // The cluster is unavailable, which the node reports already.
                tracing::debug!(%error, "ACME will be tried again");
            }
        }
    }

    /// Lets the next attempt begin at once, if one has failed.
    async fn end_backoff(&self) -> anyhow::Result<()> {
        let Some(attempt) = self.attempt().filter(|attempt| attempt.count > 0) else {
            return Ok(());
        };
        let retry_at = Instant::from_ms(0);
        let attempt = Attempt { retry_at, ..attempt };
        self.put(AcmeRecord::Attempt(attempt)).await
    }

    async fn renew_if_due(&self, renewal: &mut Option<RenewalInfo>) -> anyhow::Result<()> {
        let replica = self.service.replica();
        if !replica.leads() || !gate::HAS_ACME.is_enabled(replica.format()) {
            return Ok(());
        }

        if self.has_certificate(renewal).await? {
            return self.note_success().await;
        }
        if self.is_backing_off() {
            return Ok(());
        }

        // A new leader may not have applied its predecessor's certificate yet.
        self.service
            .read(None, Consistency::Linearizable, |_| ())
            .await
            .map_err(|failure| unavailable(&failure))?;
        if self.has_certificate(renewal).await? || self.is_backing_off() {
            return Ok(());
        }

        self.attempt_order(renewal.as_ref()).await
    }

    /// Records an attempt, orders a certificate, and records the error if that fails.
    async fn attempt_order(&self, renewal: Option<&RenewalInfo>) -> anyhow::Result<()> {
        let (earlier_count, earlier_error) =
            self.attempt().map_or((0, None), |attempt| (attempt.count, attempt.error));
        let count = earlier_count.saturating_add(1);
        let http = self.http.for_one_exchange();
        let retry_at = || {
            let wait_ms = wait_s(count, http.retry_after()) * 1_000;
            Instant::from_ms(self.service.now_ms() + wait_ms)
        };
        let attempt = |retry_at, error| {
            AcmeRecord::Attempt(Attempt { settings: self.settings, count, retry_at, error })
        };

        self.put(attempt(retry_at(), earlier_error)).await?;
        let domains = self.https.settings.acme_domains.join(", ");
        tracing::info!(domains, attempt = count, "ordering a certificate by ACME");

        // Only the first attempt names the old certificate: an authority refuses that for one which
        // an earlier order has named.
        let replaced = renewal.filter(|info| count == 1 && info.renew_at.is_some());
        let order = self.order(&http, replaced.map(|info| info.certificate.clone()));
        // The ACME client panics on some malformed directories.
        let ordering = AssertUnwindSafe(Box::pin(order)).catch_unwind();
        let ordered = tokio::select! {
            ordered = tokio::time::timeout(ORDER_TIMEOUT, ordering) => match ordered {
                Ok(Ok(ordered)) => ordered,
                Ok(Err(_panic)) => Err(anyhow!("the ACME directory is malformed")),
                Err(_elapsed) => Err(anyhow!("the order took over {} s", ORDER_TIMEOUT.as_secs())),
            },
            () = self.deposed() => return Ok(()),
        };

        let error = match ordered {
            Ok(fields) if self.suffices(&fields) => return Ok(()),
            Ok(_) => "the new certificate lacks a name, or is due for renewal already".to_owned(),
            Err(error) => one_line(&error),
        };
        let retry_at = retry_at();
        let next = Timestamp::from_millisecond(retry_at.as_ms().try_into()?)?;
        let error = format!("{error}; the next attempt is at {next:.0}");
        self.put(attempt(retry_at, Some(error))).await
    }

    /// Clears the records of earlier attempts. This is a separate step, so that the next leader
    /// performs it if this one dies.
    async fn note_success(&self) -> anyhow::Result<()> {
        let Some(attempt) = self.attempt().filter(|attempt| attempt.count > 0) else {
            return Ok(());
        };
        self.put(AcmeRecord::Challenges(Vec::new())).await?;
        self.put(AcmeRecord::Attempt(Attempt {
            count: 0,
            retry_at: Instant::from_ms(self.service.now_ms() + BACKOFF_S[0] * 1_000),
            error: None,
            ..attempt
        }))
        .await
    }

    fn is_backing_off(&self) -> bool {
        let now = Instant::from_ms(self.service.now_ms());
        // A time far beyond the longest wait was set by a wrong clock.
        let latest = now.plus_ms((MAX_WAIT_S + 3_600) * 1_000);
        self.attempt().is_some_and(|attempt| (now..latest).contains(&attempt.retry_at))
    }

    /// Whether the stored certificate fits the settings, and needs no renewal yet.
    ///
    /// A new certificate counts as a success only after this, so the backoff also applies to an
    /// authority that wants each one renewed at once.
    async fn has_certificate(&self, renewal: &mut Option<RenewalInfo>) -> anyhow::Result<bool> {
        let directory = self.https.settings.acme_directory();
        let fields = self
            .read(query::acme_certificate)?
            .filter(|stored| stored.directory == directory)
            .and_then(|stored| Fields::of(stored.chain.first()?).ok());

        // Renewal information is about one certificate, so it begins anew with another.
        let current = fields.as_ref().and_then(RenewalInfo::unknown);
        let known_id = renewal.as_ref().map(|info| &info.certificate);
        let stored_id = current.as_ref().map(|info| &info.certificate);
        if known_id != stored_id {
            *renewal = current;
        }

        if !fields.is_some_and(|fields| self.suffices(&fields)) {
            return Ok(false);
        }
        let Some(renewal) = renewal else {
            return Ok(true);
        };
        renewal.refresh(&self.http, directory).await;
        Ok(renewal.renew_at.is_none_or(|at| now() < at))
    }

    /// Whether a certificate has all configured names, and is not due for renewal by its own
    /// dates.
    fn suffices(&self, fields: &Fields) -> bool {
        let mut domains = self.https.settings.acme_domains.iter();
        now() < fields.renew_at() && domains.all(|domain| fields.names.contains(domain))
    }

    /// The latest attempt, if it used this node's settings.
    fn attempt(&self) -> Option<Attempt> {
        let attempt = self.read(query::acme_attempt).ok()??;
        (attempt.settings == self.settings).then_some(attempt)
    }

    /// Returns when this node no longer leads.
    async fn deposed(&self) {
        while self.service.replica().leads() {
            tokio::time::sleep(POLL).await;
        }
    }

    pub(super) fn read<T>(&self, query: fn(&dyn Store) -> T) -> anyhow::Result<T> {
        let read = self.service.read_local(|view| query(view.store));
        Ok(read.map_err(|failure| unavailable(&failure))?.value)
    }

    pub(super) fn open(&self, key: &Wrappable<PrivateKey>) -> anyhow::Result<PrivateKey> {
        self.service.data_keys().open(key).map_err(|failure| unavailable(&failure))
    }

    pub(super) async fn put(&self, record: AcmeRecord) -> anyhow::Result<()> {
        self.service.put_acme_record(record).await.map_err(|failure| match failure {
            Failure::Refused(_) => anyhow!("what the authority sent is too large for the state"),
            failure => unavailable(&failure),
        })
    }
}

/// Returns the wait after `attempts` consecutive attempts, counted from 1.
fn wait_s(attempts: u32, retry_after: Option<Duration>) -> u64 {
    let backoff_s = BACKOFF_S[(attempts as usize).clamp(1, BACKOFF_S.len()) - 1];
    let asked_s = retry_after.map_or(0, |wait| wait.as_secs().saturating_add(1));
    backoff_s.max(asked_s.min(MAX_WAIT_S))
}

pub(super) fn parse(chain: &[Vec<u8>], key: &PrivateKey) -> anyhow::Result<Certificate> {
    let chain = chain.iter().cloned().map(Into::into).collect();
    let key = PrivatePkcs8KeyDer::from(key.expose().to_vec());
    Certificate::new(chain, key.into())
}

fn unavailable(failure: &Failure) -> anyhow::Error {
    anyhow!("the cluster is unavailable ({failure:?})")
}

/// Makes an error short and free of control characters: the text comes from another server, and
/// goes into the state and onto terminals.
pub(super) fn one_line(error: &anyhow::Error) -> String {
    let text = format!("{error:#}").replace(char::is_control, " ");
    text.chars().take(MAX_ERROR_CHARS).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_wait_grows_to_a_day_and_obeys_the_authority_for_up_to_a_week() {
        let waits = [1, 2, 6, 10, u32::MAX].map(|attempts| wait_s(attempts, None));
        assert_eq!(waits, [5, 30, 3_600, 86_400, 86_400]);
        let asked = |seconds| wait_s(2, Some(Duration::from_secs(seconds)));
        assert_eq!([1, 86_400, u64::MAX].map(asked), [30, 86_401, MAX_WAIT_S]);
    }
}
