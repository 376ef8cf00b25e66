//! IP networks in the configuration: `10.1.0.0/16`, `fd00::/8`, or a single address.

use std::{net::IpAddr, str::FromStr};

use ipnet::IpNet;
use serde::{Deserialize, Serialize};

/// An [`IpNet`] that may be written as a bare address, has no host bits, and also contains its
/// IPv4-mapped addresses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct IpNetwork(IpNet);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a network such as 10.1.0.0/16 or fd00::/8")]
pub struct NetworkError;

impl IpNetwork {
    pub fn contains(&self, address: IpAddr) -> bool {
        self.0.contains(&address.to_canonical())
    }
}

impl FromStr for IpNetwork {
    type Err = NetworkError;

    fn from_str(text: &str) -> Result<Self, NetworkError> {
        // Not `IpNet::from_str`: it reads `010.0.0.0` as decimal, where other programs read octal.
        let parse = || match text.split_once('/') {
            Some((address, bits)) => IpNet::new(address.parse().ok()?, bits.parse().ok()?).ok(),
            None => text.parse::<IpAddr>().ok().map(IpNet::from),
        };
        // An IPv4-mapped network would match nothing, because `contains` unmaps addresses.
        let is_valid = |net: &IpNet| *net == net.trunc() && net.addr().to_canonical() == net.addr();
        parse().filter(is_valid).map(Self).ok_or(NetworkError)
    }
}

impl From<IpNetwork> for String {
    fn from(network: IpNetwork) -> Self {
        network.0.to_string()
    }
}

impl TryFrom<String> for IpNetwork {
    type Error = NetworkError;

    fn try_from(text: String) -> Result<Self, NetworkError> {
        text.parse()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_network_contains_the_addresses_with_its_prefix() {
        let network = |text: &str| text.parse::<IpNetwork>();
        let holds = |text: &str, address: &str| {
            network(text).expect("a network").contains(address.parse().expect("an address"))
        };
        assert!(holds("10.1.0.0/16", "10.1.255.255"));
        assert!(!holds("10.1.0.0/16", "10.2.0.0"));
        assert!(holds("127.0.0.1", "::ffff:127.0.0.1"));
        assert!(!holds("127.0.0.1", "127.0.0.2"));
        assert!(holds("fd00::/8", "fdff::1"));
        assert!(!holds("::/0", "127.0.0.1"));
        assert!(holds("0.0.0.0/0", "255.255.255.255"));
        for bad in [
            "",
            "10.0.0.0/33",
            "10.0.0.1/8",
            "10.0.0.0/",
            "10.0.0.0/8/8",
            "example.com",
            "::/129",
            "::ffff:127.0.0.1",
            "10.0.0.0/-1",
            "010.0.0.0/8",
        ] {
            assert_eq!(network(bad), Err(NetworkError), "{bad}");
        }
    }
}
