//! Prometheus metrics of the certificate that a node serves.

use std::fmt;
use std::sync::Arc;

use prometheus_client::collector::Collector;
use prometheus_client::encoding::DescriptorEncoder;
use prometheus_client::metrics::MetricType;

use super::Https;

pub(in crate::node) struct CertificateMetrics(pub(in crate::node) Arc<Https>);

impl fmt::Debug for CertificateMetrics {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CertificateMetrics")
    }
}

impl Collector for CertificateMetrics {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let (start, end) = self
            .0
            .fields()
            .map_or((0, 0), |fields| (fields.not_before.as_second(), fields.not_after.as_second()));

        for (name, help, value) in [
            (
                "mesto_tls_certificate_start_timestamp_seconds",
                "When the certificate for HTTPS became valid; 0 while there is none",
                start,
            ),
            (
                "mesto_tls_certificate_expiry_timestamp_seconds",
                "When the certificate for HTTPS expires; 0 while there is none",
                end,
            ),
        ] {
            let mut gauge = encoder.encode_descriptor(name, help, None, MetricType::Gauge)?;
            gauge.encode_gauge(&value)?;
        }
        Ok(())
    }
}
