//! Resolves the host of a mail server or a token endpoint, with SSRF protection.
//!
//! The protection applies if an administrator chose the host.
//!
//! The caller connects to the returned addresses and resolves nothing again, so DNS rebinding has
//! no effect.

use std::net::{IpAddr, SocketAddr};

use super::SmtpProblem;
use crate::shared::IpNetwork;
use crate::use_cases::webhooks::ssrf::{is_public, may_call};

/// The addresses of `host` that may be connected to; never none. `allowed` is `None` for a host
/// that the operator chose.
pub(super) async fn resolve(
    host: &str,
    port: u16,
    allowed: Option<&[IpNetwork]>,
    sends_secret_in_clear: bool,
) -> Result<Vec<SocketAddr>, SmtpProblem> {
    let mut found: Vec<_> =
        tokio::net::lookup_host((host, port)).await.map_err(|_| SmtpProblem::Unresolved)?.collect();

    // If no address is left, the last refusal is the one to report.
    let mut problem = SmtpProblem::Unresolved;
    if let Some(allowed) = allowed {
        let mut permitted = Vec::new();
        for address in found {
            match check_address(allowed, address.ip(), sends_secret_in_clear) {
                Ok(()) => permitted.push(address),
                Err(refusal) => problem = refusal,
            }
        }
        found = permitted;
    }

    if found.is_empty() {
        return Err(problem);
    }
    Ok(found)
}

fn check_address(
    allowed: &[IpNetwork],
    address: IpAddr,
    sends_secret_in_clear: bool,
) -> Result<(), SmtpProblem> {
    if !may_call(allowed, "https", address) {
        Err(SmtpProblem::Forbidden)
    } else if sends_secret_in_clear && is_public(address) {
        Err(SmtpProblem::Unencrypted)
    } else {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn private_addresses_must_be_named_and_public_ones_get_no_secret_in_clear() {
        let forbidden = Err(SmtpProblem::Forbidden);
        let unencrypted = Err(SmtpProblem::Unencrypted);
        for (network, address, in_clear, expected) in [
            ("10.1.0.0/16", "1.1.1.1", false, Ok(())),
            ("10.1.0.0/16", "1.1.1.1", true, unencrypted),
            ("0.0.0.0/0", "1.1.1.1", true, unencrypted),
            ("10.1.0.0/16", "10.1.2.3", true, Ok(())),
            ("10.1.0.0/16", "10.2.2.3", false, forbidden),
            ("10.1.0.0/16", "::ffff:127.0.0.1", false, forbidden),
        ] {
            let allowed = [network.parse().expect("a network")];
            let verdict = check_address(&allowed, address.parse().expect("an address"), in_clear);
            assert_eq!(verdict, expected, "{network}, {address}");
        }
    }
}
