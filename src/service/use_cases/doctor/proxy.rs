//! The advice about a reverse proxy that `http.trusted_proxies` does not list.

use std::net::IpAddr;

use mesto_booking::values::DAY_MS;

use super::Finding;
use crate::use_cases::Service;

/// The last request that an unlisted proxy has forwarded.
#[derive(Clone, Copy)]
pub(in crate::use_cases) struct ForwardedRequest {
    proxy: IpAddr,
    time_ms: u64,
}

impl Service {
    /// Notes a request with a proxy's headers from `sender`, which is not a trusted proxy.
    pub fn note_untrusted_proxy(&self, sender: IpAddr) {
        // Anybody on the Internet can send such headers, and must not be proposed for trust.
        let proxy = sender.to_canonical();
        if is_internal(proxy) {
            *self.last_forwarded.lock() = Some(ForwardedRequest { proxy, time_ms: self.now_ms() });
        }
    }

    /// The unlisted proxy that has forwarded a request within the last day.
    pub(super) fn untrusted_proxy(&self) -> Option<IpAddr> {
        let last = (*self.last_forwarded.lock())?;
        (self.now_ms().saturating_sub(last.time_ms) < DAY_MS).then_some(last.proxy)
    }
}

pub(super) fn finding(node: u64, proxy: IpAddr) -> Finding {
    let detail = format!(
        "{proxy} forwards requests to node {node}, and is not in http.trusted_proxies, so its \
         clients share one limit on failed sign-ins and emails"
    );
    Finding::new("untrusted_proxy", Some(node), detail)
}

/// Whether the address is of this machine or of a private network.
fn is_internal(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => {
            // 100.64.0.0/10, which overlay networks and some clouds use.
            let is_shared = matches!(address.octets(), [100, 64..128, ..]);
            address.is_loopback() || address.is_private() || address.is_link_local() || is_shared
        }
        IpAddr::V6(address) => {
            address.is_loopback() || address.is_unique_local() || address.is_unicast_link_local()
        }
    }
}
