//! Invitations to register: what lets somebody in where not everybody is, and with which role.

use super::account::Role;
use crate::{
    ids::{InviteId, UserId},
    instant::{DAY_MS, Instant},
    secret::TokenHash,
    text::Email,
};
use serde::{Deserialize, Serialize};

/// The longest that an invitation is good for, in milliseconds (90 days).
pub const MAX_INVITE_TTL_MS: u64 = 90 * DAY_MS;
/// The most invitations that are kept at once, those included that were used or have expired not long ago.
pub const MAX_INVITES: usize = 500;

/// An invitation. It lets one person register, once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invite {
    /// Assigned when it was made.
    pub id: InviteId,
    /// The hash of what the invited person shows.
    pub token_hash: TokenHash,
    /// Who may use it; `None` for whoever has it.
    pub email: Option<Email>,
    /// What the new account may do.
    pub role: Role,
    /// Which administrator made it; `None` for the operator.
    pub created_by: Option<UserId>,
    /// When it was made.
    pub created_at: Instant,
    /// Until when it can be used.
    pub expires_at: Instant,
    /// By whom and when it was used.
    pub used: Option<Use>,
}

/// How an invitation was used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Use {
    /// The account that was made with it.
    pub by: UserId,
    /// When.
    pub at: Instant,
}

impl Invite {
    /// Whether this address may register with it now.
    #[must_use]
    pub fn admits(&self, email: &Email, now: Instant) -> bool {
        let is_for = self.email.as_ref().is_none_or(|own| own == email);
        is_for && self.is_open(now)
    }

    /// Whether it can still be used.
    #[must_use]
    pub fn is_open(&self, now: Instant) -> bool {
        self.used.is_none() && self.expires_at > now
    }
}
