//! Renewal information (RFC 9773): the authority says when to renew a certificate.
//!
//! That is at once if it has revoked the certificate.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use instant_acme::CertificateIdentifier;
use jiff::Timestamp;
use serde_json::Value;
use tokio::time::Instant;

use super::acme_http::AcmeHttp;
use crate::tls::Fields;

/// The time between two requests if the authority names none, or fails. The limits apply to a time
/// that it names.
const INTERVAL: Duration = Duration::from_secs(6 * 3_600);
const MIN_INTERVAL: Duration = Duration::from_secs(60);
const MAX_INTERVAL: Duration = Duration::from_secs(24 * 3_600);

/// The authority's latest response about one certificate. It is not shared, so a new leader asks
/// again.
pub(super) struct RenewalInfo {
    pub(super) certificate: CertificateIdentifier<'static>,
    /// `None` if the authority has never suggested a time.
    pub(super) renew_at: Option<Timestamp>,
    pub(super) ask_at: Instant,
}

impl RenewalInfo {
    /// The information before the authority has been asked. `None` for a certificate that does not
    /// name its issuer's key.
    pub(super) fn unknown(fields: &Fields) -> Option<Self> {
        let key = fields.authority_key_id.as_deref()?;
        Some(Self {
            certificate: CertificateIdentifier::new(key.into(), fields.serial.as_slice().into()),
            renew_at: None,
            ask_at: Instant::now(),
        })
    }

    /// Asks the authority, if it is time to. A failure keeps the earlier suggestion.
    pub(super) async fn refresh(&mut self, http: &AcmeHttp, directory: &str) {
        if Instant::now() < self.ask_at {
            return;
        }

        let http = http.for_one_exchange();
        match self.ask(&http, directory).await {
            Ok(renew_at) => {
                if let Some(renew_at) = renew_at
                    && self.renew_at != Some(renew_at)
                {
                    tracing::info!(
                        %renew_at,
                        "the authority suggests when to renew the certificate"
                    );
                }
                self.renew_at = renew_at;
            }
            Err(error) => {
                let error = super::acme::one_line(&error);
                tracing::warn!(error, "cannot get the certificate's renewal information");
            }
        }

        let wait = http.retry_after().unwrap_or(INTERVAL);
        self.ask_at = Instant::now() + wait.clamp(MIN_INTERVAL, MAX_INTERVAL);
    }

    /// `None` if the authority offers no renewal information.
    async fn ask(&self, http: &AcmeHttp, directory: &str) -> anyhow::Result<Option<Timestamp>> {
        let directory = http.get_json(directory).await?;
        let Some(url) = directory["renewalInfo"].as_str() else {
            return Ok(None);
        };
        let url = format!("{}/{}", url.trim_end_matches('/'), self.certificate);
        let info = http.get_json(&url).await?;
        self.time_in(&info["suggestedWindow"]).map(Some)
    }

    /// A time in the window. It depends on the certificate alone, so it differs between clusters
    /// but not between leaders.
    fn time_in(&self, window: &Value) -> anyhow::Result<Timestamp> {
        let time = |name: &str| window[name].as_str()?.parse::<Timestamp>().ok();
        let times = time("start").zip(time("end"));
        let (start, end) = times.context("the suggested window is malformed")?;
        ensure!(start < end, "the suggested window is empty");

        let hash = blake3::hash(self.certificate.to_string().as_bytes());
        Ok(start + end.duration_since(start) / 256 * i32::from(hash.as_bytes()[0]))
    }
}

#[cfg(test)]
mod tests {
    use rcgen::{CertificateParams, Issuer, KeyIdMethod, KeyPair};
    use serde_json::json;

    use super::*;

    /// A certificate with the key identifier and the serial number of the example in RFC 9773,
    /// section 4.1.
    fn example() -> RenewalInfo {
        let key = || KeyPair::generate().expect("a key");
        let id =
            b"\x69\x88\x5b\x6b\x87\x46\x40\x41\xe1\xb3\x7b\x84\x7b\xa0\xae\x2c\xde\x01\xc8\xd4";
        let mut issuer = CertificateParams::default();
        issuer.key_identifier_method = KeyIdMethod::PreSpecified(id.to_vec());
        let mut site = CertificateParams::default();
        site.serial_number = Some(0x8765_4321_u64.into());
        site.use_authority_key_identifier_extension = true;
        let signed = site.signed_by(&key(), &Issuer::new(issuer, key()));
        let fields = Fields::of(signed.expect("a certificate").der()).expect("it is X.509");
        RenewalInfo::unknown(&fields).expect("it names the key")
    }

    #[test]
    fn a_certificate_is_identified_as_in_the_rfc() {
        let id = example().certificate.to_string();
        assert_eq!(id, "aYhba4dGQEHhs3uEe6CuLN4ByNQ.AIdlQyE");
    }

    #[test]
    fn the_time_lies_in_the_window_and_a_bad_window_is_refused() {
        let start = "2025-01-02T04:00:00Z";
        let end = "2025-01-03T04:00:00+01:00";
        let time = |start, end| example().time_in(&json!({ "start": start, "end": end }));
        let parse = |text: &str| text.parse::<Timestamp>().expect("a time");
        let chosen = time(start, end).expect("a sound window");
        assert!((parse(start)..parse(end)).contains(&chosen), "{chosen}");
        assert!(time("0001-01-01T00:00:00Z", "9999-01-01T00:00:00Z").is_ok());
        for (start, end) in [(end, start), (start, start), (start, "soon")] {
            assert!(time(start, end).is_err(), "{start} to {end}");
        }
    }
}
