//! API tokens, and the one-time tokens that are sent by email.

use crate::values::{
    Added, ApiTokenId, DAY_MS, HOUR_MS, Instant, Name, TokenHash, UserId, format, gate,
};
use serde::{Deserialize, Serialize};

/// The longest lifetime of an API token (366 days).
pub const MAX_API_TOKEN_TTL_MS: u64 = 366 * DAY_MS;
pub const MAX_API_TOKENS: usize = 50;
/// How long before a token expires its user is told.
const EXPIRY_NOTICE_MS: u64 = 7 * DAY_MS;

/// A permission of an API token. The user's role restricts it further.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Scope {
    /// Read access to everything that the user may read.
    Read,
    /// Making, changing and cancelling bookings.
    Book,
    /// The actions of administrators and the front desk.
    Admin,
    /// The reads of administrators and the front desk, without secrets.
    AdminRead,
}

/// A set of scopes, with one bit for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Scopes(u8);

impl Serialize for Scopes {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.contains(Scope::AdminRead) {
            format::require(gate::HAS_READ_ONLY_ADMIN_TOKENS.format());
        }
        self.0.serialize(serializer)
    }
}

impl Scope {
    pub const ALL: [Scope; 4] = [Scope::Read, Scope::Book, Scope::Admin, Scope::AdminRead];

    pub const fn name(self) -> &'static str {
        match self {
            Scope::Read => "read",
            Scope::Book => "book",
            Scope::Admin => "admin",
            Scope::AdminRead => "admin_read",
        }
    }

    /// Whether only staff have a use for it.
    pub const fn is_for_staff(self) -> bool {
        matches!(self, Scope::Admin | Scope::AdminRead)
    }

    const fn bit(self) -> u8 {
        match self {
            Scope::Read => 1,
            Scope::Book => 2,
            Scope::Admin => 4,
            Scope::AdminRead => 8,
        }
    }
}

impl Scopes {
    pub const fn contains(self, scope: Scope) -> bool {
        self.0 & scope.bit() != 0
    }

    pub fn iter(self) -> impl Iterator<Item = Scope> {
        Scope::ALL.into_iter().filter(move |scope| self.contains(*scope))
    }

    /// Whether there is at least one scope, and all are known to a format.
    pub(crate) fn are_valid(self, format: u32) -> bool {
        let is_too_new =
            self.contains(Scope::AdminRead) && !gate::HAS_READ_ONLY_ADMIN_TOKENS.is_enabled(format);
        self == self.iter().collect() && self.0 != 0 && !is_too_new
    }
}

impl FromIterator<Scope> for Scopes {
    fn from_iter<I: IntoIterator<Item = Scope>>(scopes: I) -> Self {
        Scopes(scopes.into_iter().fold(0, |bits, scope| bits | scope.bit()))
    }
}

/// A personal API token. Only the hash of its secret is stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiToken {
    /// Assigned when it was made; part of the token.
    pub id: ApiTokenId,
    pub user: UserId,
    pub name: Name,
    /// The hash of its secret part.
    pub hash: TokenHash,
    /// Lets the user recognize the token.
    pub last_four: LastFour,
    pub scopes: Scopes,
    pub created_at: Instant,
    pub expires_at: Instant,
    /// A node records a use at most once an hour.
    pub last_used_at: Added<13, Instant>,
}

impl ApiToken {
    /// When its user is told that it expires; `None` for one that was made for a few days only.
    pub fn notice_at(&self) -> Option<Instant> {
        Some(self.expires_at.minus_ms(EXPIRY_NOTICE_MS)).filter(|at| *at > self.created_at)
    }
}

/// The last four characters of a token: ASCII letters, digits, `-` and `_`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "[u8; 4]", into = "[u8; 4]")]
pub struct LastFour([u8; 4]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not the end of a token")]
pub struct LastFourError;

impl LastFour {
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).expect("it was checked to be ASCII")
    }
}

impl TryFrom<[u8; 4]> for LastFour {
    type Error = LastFourError;

    fn try_from(bytes: [u8; 4]) -> Result<Self, LastFourError> {
        let is_allowed = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
        if bytes.iter().all(is_allowed) { Ok(LastFour(bytes)) } else { Err(LastFourError) }
    }
}

impl From<LastFour> for [u8; 4] {
    fn from(last_four: LastFour) -> Self {
        last_four.0
    }
}

/// The purpose of an emailed token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Purpose {
    /// Setting a new password.
    PasswordReset,
    /// Showing that the address is the user's.
    EmailVerification,
    /// Setting the first password of an imported member. From format 7.
    Invitation,
    /// Confirming a new address. From format 8.
    EmailChange,
}

impl Purpose {
    pub const ALL: [Purpose; 4] = [
        Purpose::PasswordReset,
        Purpose::EmailVerification,
        Purpose::Invitation,
        Purpose::EmailChange,
    ];

    /// The lifetime of such a token.
    pub const fn ttl_ms(self) -> u64 {
        match self {
            Purpose::PasswordReset => HOUR_MS,
            Purpose::EmailVerification | Purpose::EmailChange => DAY_MS,
            Purpose::Invitation => 30 * DAY_MS,
        }
    }

    pub(crate) const fn number(self) -> u8 {
        match self {
            Purpose::PasswordReset => 0,
            Purpose::EmailVerification => 1,
            Purpose::Invitation => 2,
            Purpose::EmailChange => 3,
        }
    }
}

/// A single-use token. A newer one for the same purpose replaces it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OneTimeToken {
    pub user: UserId,
    pub purpose: Purpose,
    pub expires_at: Instant,
    /// Set if the token was not emailed, but shown to a person who passes it on.
    pub copied_by: Added<8, Copier>,
}

/// The most copied invitation links of one member. Another one replaces the oldest.
pub const MAX_COPIED_INVITATIONS: usize = 8;

/// The source of a copied invitation link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Copier {
    Operator,
    Admin {
        user: UserId,
        /// Identifies one unbroken time as an administrator, so that a link stays dead when its
        /// maker gets the role back.
        term: u64,
    },
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scopes_are_a_set() {
        let some: Scopes = [Scope::Admin, Scope::Read, Scope::Admin].into_iter().collect();
        assert!(some.contains(Scope::Read) && some.contains(Scope::Admin));
        assert!(!some.contains(Scope::Book));
        assert!(some.iter().eq([Scope::Read, Scope::Admin]));
        assert!(some.are_valid(11));
        assert!(!Scopes::default().are_valid(12));
        assert!(!Scopes(9).are_valid(11));
        assert!(Scopes(9).are_valid(12));
        assert!(!Scopes(17).are_valid(12));
    }

    #[test]
    fn the_end_of_a_token_is_ascii() {
        assert_eq!(
            LastFour::try_from(*b"a_-9").map(|four| four.as_str().to_owned()),
            Ok("a_-9".to_owned())
        );
        assert_eq!(LastFour::try_from(*b"a b9"), Err(LastFourError));
        assert_eq!(LastFour::try_from([200; 4]), Err(LastFourError));
    }
}
