//! Invitations: single-use tokens that let a person register, with a given role and plan.

use super::{account::Role, standing::AdmittedBy};
use crate::model::DayStart;
use crate::values::{
    Added, AddedFlag, DAY_MS, Email, Instant, InviteId, Limit, MembershipPlanId, TokenHash, UserId,
};
use serde::{Deserialize, Serialize};

/// The longest lifetime of an invitation (90 days).
pub const MAX_INVITE_TTL_MS: u64 = 90 * DAY_MS;
/// The most invitations that are stored. Since it was raised, used and expired ones make room.
pub const MAX_INVITES: Limit = Limit::raised(500, 10_000);

/// The most people who can register with one link.
pub const MAX_INVITE_USES: u16 = 5_000;

/// An invitation. It lets one person register, unless it is a link to join.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invite {
    pub id: InviteId,
    pub token_hash: TokenHash,
    /// The only address that may use it; `None` for any holder of the token.
    pub email: Option<Email>,
    pub role: Role,
    /// The administrator who created it; `None` for the operator.
    pub created_by: Option<UserId>,
    pub created_at: Instant,
    pub expires_at: Instant,
    /// The use that has exhausted it.
    pub used: Option<InviteUse>,
    /// Set if the link was emailed to the address, so that registering with it verifies the
    /// address.
    pub emailed: AddedFlag<9>,
    pub plan: Added<11, InvitedPlan>,
    pub link: Added<12, JoinLink>,
}

/// An invitation for many people. It makes only members, and verifies no address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinLink {
    pub max_uses: u16,
    pub uses: u16,
}

/// The plan that an invitation gives to its new account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvitedPlan {
    pub id: MembershipPlanId,
    /// Without one, the plan begins on the day of registering.
    pub first_day: Option<DayStart>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InviteUse {
    pub by: UserId,
    pub at: Instant,
}

impl Invite {
    /// Whether this address may register with it now.
    pub fn admits(&self, email: &Email, now: Instant) -> bool {
        let is_for_address = self.email.as_ref().is_none_or(|own| own == email);
        is_for_address && self.is_open(now)
    }

    pub(crate) fn admits_by(&self) -> AdmittedBy {
        if self.link.is_some() { AdmittedBy::JoinLink } else { AdmittedBy::Invitation }
    }

    /// How many people have registered with it, and how many may.
    pub fn uses(&self) -> JoinLink {
        self.link.unwrap_or(JoinLink { max_uses: 1, uses: self.used.is_some().into() })
    }

    /// Whether it can still be used.
    pub fn is_open(&self, now: Instant) -> bool {
        self.used.is_none() && self.expires_at > now
    }
}
