//! Networks as an operator names them: `10.1.0.0/16`, `fd00::/8`, or one address.

use std::{
    fmt,
    net::{IpAddr, Ipv4Addr, Ipv6Addr},
    str::FromStr,
};

use serde::Deserialize;

/// An address, and how many of its first bits count.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub struct Network {
    address: IpAddr,
    bits: u8,
}

/// The text is no network.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a network such as 10.1.0.0/16 or fd00::/8")]
pub struct NetworkError;

impl Network {
    /// Whether the address is of this network.
    #[must_use]
    pub fn contains(&self, address: IpAddr) -> bool {
        match (self.address, address.to_canonical()) {
            (IpAddr::V4(own), IpAddr::V4(other)) => is_in_4(other, own, self.bits),
            (IpAddr::V6(own), IpAddr::V6(other)) => is_in_6(other, own, self.bits),
            _ => false,
        }
    }
}

impl FromStr for Network {
    type Err = NetworkError;

    fn from_str(text: &str) -> Result<Self, NetworkError> {
        let (address, bits) = match text.split_once('/') {
            Some((address, bits)) => (address, Some(bits)),
            None => (text, None),
        };
        let address: IpAddr = address.parse().map_err(|_| NetworkError)?;
        let most = if address.is_ipv4() { 32 } else { 128 };
        let bits = match bits {
            Some(bits) => bits.parse().map_err(|_| NetworkError)?,
            None => most,
        };
        let network = Self { address, bits };
        // A mapped address would look like a network of version 6 and match nothing.
        if bits > most || address.to_canonical() != address || !network.is_whole() {
            return Err(NetworkError);
        }
        Ok(network)
    }
}

impl Network {
    /// Whether the bits that do not count are zero.
    fn is_whole(&self) -> bool {
        match self.address {
            IpAddr::V4(own) => u32::from(own) & !mask_4(self.bits) == 0,
            IpAddr::V6(own) => u128::from(own) & !mask_6(self.bits) == 0,
        }
    }
}

impl TryFrom<String> for Network {
    type Error = NetworkError;

    fn try_from(text: String) -> Result<Self, NetworkError> {
        text.parse()
    }
}

impl fmt::Display for Network {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.address, self.bits)
    }
}

/// Whether the first bits of an address are those of a network.
pub(crate) fn is_in_4(address: Ipv4Addr, network: Ipv4Addr, bits: u8) -> bool {
    (u32::from(address) ^ u32::from(network)) & mask_4(bits) == 0
}

/// The same for version 6.
pub(crate) fn is_in_6(address: Ipv6Addr, network: Ipv6Addr, bits: u8) -> bool {
    (u128::from(address) ^ u128::from(network)) & mask_6(bits) == 0
}

fn mask_4(bits: u8) -> u32 {
    u32::MAX.checked_shl(32 - u32::from(bits)).unwrap_or(0)
}

fn mask_6(bits: u8) -> u128 {
    u128::MAX.checked_shl(128 - u32::from(bits)).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_network_holds_what_begins_like_it() {
        let network = |text: &str| text.parse::<Network>();
        let holds = |text: &str, address: &str| {
            network(text)
                .expect("a network")
                .contains(address.parse().expect("an address"))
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
        ] {
            assert_eq!(network(bad), Err(NetworkError), "{bad}");
        }
        assert_eq!(network("fd00::/8").expect("one").to_string(), "fd00::/8");
    }
}
