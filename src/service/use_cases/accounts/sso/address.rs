//! The email address that a provider vouches for, or the claim that keeps it from counting.

use mesto_booking::values::Email;
use serde_json::Value;

use super::claims::{IdentityClaims, is_true};
use crate::shared::text;

const GOOGLE: &str = "https://accounts.google.com";
const EMAIL: &str = "email";
const VERIFIED: &str = "email_verified";
/// Microsoft Entra's claim that the owner of the address's domain is verified.
const DOMAIN_VERIFIED: &str = "xms_edov";

/// Why a provider's claims give no address, for administrators. It holds no value of a claim.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum NoAddress {
    #[error("it sent no claim {0}")]
    Missing(&'static str),
    #[error("its claim {0} is not true")]
    Denied(&'static str),
    #[error("its claim email is not an address")]
    Malformed,
}

impl NoAddress {
    /// Whether trusting the provider's unverified addresses would help.
    pub fn yields_to_trust(self) -> bool {
        matches!(self, Self::Missing(VERIFIED) | Self::Denied(VERIFIED))
    }
}

impl IdentityClaims {
    /// Returns the claim that the ID token lacks for a decision about the address.
    pub(super) fn lacks_for_address(&self, is_trusted: bool) -> Option<&'static str> {
        if !self.id_token[EMAIL].is_string() {
            return Some(EMAIL);
        }
        (!is_trusted && verification(&self.id_token).is_none()).then_some(VERIFIED)
    }

    /// The address, if the set of claims that holds it calls it verified, or the provider is
    /// trusted without that.
    pub(super) fn address(&self, issuer: &str, is_trusted: bool) -> Result<Email, NoAddress> {
        // The ID token comes first, unless only the userinfo says whether its address is verified.
        let (typed, flag) = [&self.id_token, &self.userinfo]
            .into_iter()
            .filter_map(|claims| Some((claims[EMAIL].as_str()?, verification(claims))))
            .min_by_key(|(_, flag)| flag.is_none())
            .ok_or(NoAddress::Missing(EMAIL))?;
        let email = parse(typed).ok_or(NoAddress::Malformed)?;

        // Trust overrides neither of the next two checks, since there the address is known to be
        // outside the provider's control. Google has verified other addresses only once, and they
        // may have changed hands since.
        if issuer == GOOGLE && self.claim("hd").is_none() && !email.as_str().ends_with("@gmail.com")
        {
            return Err(NoAddress::Missing("hd"));
        }

        let is_verified = flag.is_some_and(|(_, is_verified)| is_verified);
        if !is_verified && self.claim(DOMAIN_VERIFIED).is_some_and(|flag| !is_true(flag)) {
            return Err(NoAddress::Denied(DOMAIN_VERIFIED));
        }

        if is_verified || is_trusted {
            return Ok(email);
        }
        Err(flag.map_or(NoAddress::Missing(VERIFIED), |(name, _)| NoAddress::Denied(name)))
    }
}

/// Returns the name and value of the claim that says whether the address is verified.
fn verification(claims: &Value) -> Option<(&'static str, bool)> {
    let mut names = [VERIFIED, DOMAIN_VERIFIED].into_iter();
    let name = names.find(|name| !claims[name].is_null())?;
    Some((name, is_true(&claims[name])))
}

/// Parses an address strictly. The leniency of `text::parse` could turn the verified address into
/// another person's.
fn parse(typed: &str) -> Option<Email> {
    let (local, domain) = typed.split_once('@')?;
    format!("{local}@{}", text::ascii_host(domain)?).parse().ok()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn claims(id_token: Value, userinfo: Value) -> IdentityClaims {
        IdentityClaims { subject: "1".to_owned(), id_token, userinfo }
    }

    #[test]
    fn an_address_counts_only_with_its_own_verification() {
        let other = "https://id.example";
        for (issuer, id_token, counts) in [
            (other, json!({"email": "A@x.example", "email_verified": "true"}), true),
            (other, json!({"email": "a@x.example", "xms_edov": true}), true),
            (other, json!({"email": "a@x.example", "email_verified": false}), false),
            (other, json!({"email": "a@x.example"}), false),
            (other, json!({"email": "\u{ff41}@x.example", "email_verified": true}), false),
            (GOOGLE, json!({"email": "a@x.example", "email_verified": true}), false),
            (
                GOOGLE,
                json!({"email": "a@x.example", "email_verified": true, "hd": "x.example"}),
                true,
            ),
        ] {
            let email = claims(id_token.clone(), json!({"email_verified": true}))
                .address(issuer, false)
                .ok();
            assert_eq!(
                email.as_ref().map(Email::as_str),
                counts.then_some("a@x.example"),
                "{id_token}"
            );
        }
    }

    #[test]
    fn trust_does_not_cover_addresses_outside_the_providers_control() {
        let personal = json!({"email": "a@x.example", "email_verified": true});
        assert_eq!(
            claims(personal, Value::Null).address(GOOGLE, true),
            Err(NoAddress::Missing("hd"))
        );
        let guest = claims(json!({"xms_edov": false}), json!({"email": "a@x.example"}));
        assert_eq!(guest.address("https://id.example", true), Err(NoAddress::Denied("xms_edov")));
    }
}
