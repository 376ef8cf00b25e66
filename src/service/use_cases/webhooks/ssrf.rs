//! SSRF protection: which addresses a webhook may call.
//!
//! A user who can create a webhook must not be able to use it to reach hosts that only the node can
//! reach: the machine itself, its local network, or a cloud's metadata service. By default only
//! public Internet addresses are called, and an operator lists any other allowed networks. Some
//! addresses embed another address (mapped, translated, tunnelled). A mapped address is judged by
//! the embedded address, and the other forms never count as public.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use ipnet::{Ipv4Net, Ipv6Net};
use url::{Host, Url};

use crate::shared::IpNetwork;

/// IPv4 networks that are not the public Internet (the IANA registry of special-purpose addresses,
/// multicast, and reserved ranges).
const SPECIAL_4: [Ipv4Net; 15] = [
    Ipv4Net::new_assert(Ipv4Addr::new(0, 0, 0, 0), 8),
    Ipv4Net::new_assert(Ipv4Addr::new(10, 0, 0, 0), 8),
    Ipv4Net::new_assert(Ipv4Addr::new(100, 64, 0, 0), 10),
    Ipv4Net::new_assert(Ipv4Addr::new(127, 0, 0, 0), 8),
    // Link-local, and with it the metadata services of most clouds.
    Ipv4Net::new_assert(Ipv4Addr::new(169, 254, 0, 0), 16),
    Ipv4Net::new_assert(Ipv4Addr::new(172, 16, 0, 0), 12),
    Ipv4Net::new_assert(Ipv4Addr::new(192, 0, 0, 0), 24),
    Ipv4Net::new_assert(Ipv4Addr::new(192, 0, 2, 0), 24),
    Ipv4Net::new_assert(Ipv4Addr::new(192, 88, 99, 0), 24),
    Ipv4Net::new_assert(Ipv4Addr::new(192, 168, 0, 0), 16),
    Ipv4Net::new_assert(Ipv4Addr::new(198, 18, 0, 0), 15),
    Ipv4Net::new_assert(Ipv4Addr::new(198, 51, 100, 0), 24),
    Ipv4Net::new_assert(Ipv4Addr::new(203, 0, 113, 0), 24),
    // Multicast, reserved, broadcast.
    Ipv4Net::new_assert(Ipv4Addr::new(224, 0, 0, 0), 4),
    Ipv4Net::new_assert(Ipv4Addr::new(240, 0, 0, 0), 4),
];

/// The parts of `2000::/3` that are not the public Internet: the protocols' own (Teredo among
/// them), documentation, and 6to4.
const SPECIAL_6: [Ipv6Net; 4] = [
    Ipv6Net::new_assert(Ipv6Addr::new(0x2001, 0, 0, 0, 0, 0, 0, 0), 23),
    Ipv6Net::new_assert(Ipv6Addr::new(0x2001, 0xdb8, 0, 0, 0, 0, 0, 0), 32),
    Ipv6Net::new_assert(Ipv6Addr::new(0x2002, 0, 0, 0, 0, 0, 0, 0), 16),
    Ipv6Net::new_assert(Ipv6Addr::new(0x3fff, 0, 0, 0, 0, 0, 0, 0), 20),
];

/// Global unicast: every public IPv6 address is in here.
const GLOBAL_6: Ipv6Net = Ipv6Net::new_assert(Ipv6Addr::new(0x2000, 0, 0, 0, 0, 0, 0, 0), 3);

/// Whether a webhook may call an address: any public address over TLS, or any address in a network
/// that the operator allows.
pub fn may_call(allowed: &[IpNetwork], scheme: &str, address: IpAddr) -> bool {
    let is_named = allowed.iter().any(|network| network.contains(address));
    is_named || (scheme == "https" && is_public(address))
}

/// Whether a webhook's URL could ever be called. A host name is resolved at each delivery, so it is
/// accepted if some address would be.
pub fn could_ever_call(allowed: &[IpNetwork], url: &Url) -> bool {
    let may = |address: IpAddr| may_call(allowed, url.scheme(), address);
    match url.host() {
        None => false,
        Some(Host::Ipv4(address)) => may(address.into()),
        Some(Host::Ipv6(address)) => may(address.into()),
        Some(Host::Domain(name)) if is_this_machine(name) => {
            may(Ipv4Addr::LOCALHOST.into()) || may(Ipv6Addr::LOCALHOST.into())
        }
        Some(Host::Domain(_)) => url.scheme() == "https" || !allowed.is_empty(),
    }
}

/// Whether a name leads to the machine itself wherever it is asked for (RFC 6761, section 6.3).
fn is_this_machine(name: &str) -> bool {
    let name = name.trim_suffix('.');
    name == "localhost" || name.ends_with(".localhost")
}

/// Whether an address is one of the public Internet.
pub fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => !SPECIAL_4.iter().any(|net| net.contains(&address)),
        IpAddr::V6(address) => {
            GLOBAL_6.contains(&address) && !SPECIAL_6.iter().any(|net| net.contains(&address))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_public_internet_is_called() {
        for public in [
            "1.1.1.1",
            "9.255.255.255",
            "11.0.0.0",
            "100.63.255.255",
            "100.128.0.0",
            "172.15.255.255",
            "172.32.0.0",
            "192.167.255.255",
            "192.169.0.0",
            "223.255.255.255",
            "2606:4700:4700::1111",
            "2a00:1450:4001::1",
            "2001:4860:4860::8888",
            "::ffff:1.1.1.1",
        ] {
            assert!(is_public(public.parse().expect("an address")), "{public}");
        }
        for other in [
            "0.0.0.0",
            "0.1.2.3",
            "10.0.0.1",
            "10.255.255.255",
            "100.64.0.1",
            "100.100.100.200",
            "100.127.255.255",
            "127.0.0.1",
            "127.255.255.254",
            "169.254.169.254",
            "169.254.170.2",
            "172.16.0.1",
            "172.31.255.255",
            "192.0.0.192",
            "192.0.2.1",
            "192.88.99.1",
            "192.168.1.1",
            "198.18.0.1",
            "198.19.255.255",
            "198.51.100.1",
            "203.0.113.1",
            "224.0.0.1",
            "239.255.255.250",
            "240.0.0.1",
            "255.255.255.255",
            "::",
            "::1",
            "::127.0.0.1",
            "::ffff:127.0.0.1",
            "::ffff:10.0.0.1",
            "::ffff:169.254.169.254",
            "::ffff:0:127.0.0.1",
            "64:ff9b::a00:1",
            "64:ff9b:1::1",
            "100::1",
            "2001::1",
            "2001:2::1",
            "2001:db8::1",
            "2002:7f00:1::",
            "3fff::1",
            "4000::1",
            "fc00::1",
            "fd00:ec2::254",
            "fe80::1",
            "fec0::1",
            "ff02::1",
        ] {
            assert!(!is_public(other.parse().expect("an address")), "{other}");
        }
    }

    #[test]
    fn uncallable_url_is_detected_in_advance() {
        let could = |allowed: &[&str], url: &str| {
            let networks = allowed.iter().map(|text| text.parse().expect("a network"));
            let networks: Vec<IpNetwork> = networks.collect();
            could_ever_call(&networks, &Url::parse(url).expect("a URL"))
        };
        for never in [
            "https://127.0.0.1/",
            "https://0x7f.1/",
            "https://10.0.0.1:8443/in",
            "https://169.254.169.254/latest",
            "https://[::1]/",
            "https://[::ffff:10.0.0.1]/",
            "https://localhost/",
            "https://LOCALHOST./",
            "https://hooks.localhost/",
            "http://1.1.1.1/",
            "http://example.com/",
            "data:,x",
        ] {
            assert!(!could(&[], never), "{never}");
        }
        for some_day in ["https://1.1.1.1/", "https://example.com/", "https://local/"] {
            assert!(could(&[], some_day), "{some_day}");
        }
        for named in ["http://127.0.0.1/", "https://localhost/", "http://example.com/"] {
            assert!(could(&["127.0.0.0/8"], named), "{named}");
        }
        assert!(!could(&["127.0.0.0/8"], "https://10.0.0.1/"));
        assert!(!could(&["10.0.0.0/8"], "https://localhost/"));
    }
}
