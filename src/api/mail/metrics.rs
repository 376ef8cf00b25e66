//! Prometheus metrics of outgoing email.

use mesto_service::use_cases::MailStatus;
use prometheus_client::{
    metrics::{family::Family, gauge::Gauge},
    registry::Registry,
};

/// Gauges with the one label `state`.
type GaugesByState = Family<[(&'static str, &'static str); 1], Gauge>;

#[derive(Debug, Default)]
pub(crate) struct MailMetrics {
    outage: Gauge,
    booking_emails: GaugesByState,
    token_emails: GaugesByState,
}

impl MailMetrics {
    pub(crate) fn register(registry: &mut Registry) -> Self {
        let metrics = Self::default();
        registry.register(
            "mesto_mail_outage",
            "1 while no email can be sent",
            metrics.outage.clone(),
        );
        registry.register(
            "mesto_mail_booking_emails",
            "Unsent booking emails of the cluster, by state",
            metrics.booking_emails.clone(),
        );
        registry.register(
            "mesto_mail_token_emails",
            "Unsent password reset and verification emails of this node, by state",
            metrics.token_emails.clone(),
        );
        metrics
    }

    pub(crate) fn set(&self, status: &MailStatus) {
        let MailStatus { outbox, queue, outage } = status;
        self.outage.set(outage.is_some().into());

        for (family, state, count) in [
            (&self.booking_emails, "waiting", outbox.waiting.into()),
            (&self.booking_emails, "failed", outbox.dead.into()),
            (&self.booking_emails, "pushed_out", outbox.pushed_out.unwrap_or(0)),
            (&self.token_emails, "waiting", queue.waiting as u64),
            (&self.token_emails, "failed", queue.failed),
        ] {
            let gauge = family.get_or_create(&[("state", state)]);
            gauge.set(i64::try_from(count).unwrap_or(i64::MAX));
        }
    }
}
