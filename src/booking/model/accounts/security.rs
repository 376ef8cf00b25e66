//! The table of an account's security: for each event, which credentials end and who is told.

use super::{identity::AccountEvent, token::Purpose};
use crate::model::{Actor, Event, EventKind};
use crate::values::UserId;

/// A change of an account that can end some of its credentials.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SecurityEvent {
    /// By the member, who knew the old one.
    PasswordChanged,
    PasswordSetByStaff,
    /// With an emailed link.
    PasswordReset,
    /// The address's owner has taken over an unverified account, through an identity provider or
    /// staff.
    PasswordRemoved,
    AddressChanged,
    SecondFactorOn,
    SecondFactorOff,
    SecondFactorRemovedByStaff,
    RoleChanged,
    Suspended,
    Readmitted,
}

/// Whether an event revokes a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Revocation {
    Never,
    /// If it was made before the address was verified, because somebody else may have registered
    /// the address.
    IfUnproven,
    Always,
}

/// The recipients of the email about an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Told {
    Nobody,
    Member,
    /// The ledger holds no address, so the node that serves the request sends this email.
    FormerAddress,
}

/// One row of the table: what an event ends, and who is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SecurityEffects {
    /// Whether the sessions end, except the one in which the member makes the change.
    pub ends_sessions: bool,
    pub api_tokens: Revocation,
    pub feed: Revocation,
    pub second_factor: Revocation,
    /// The emailed links that end.
    pub links: &'static [Purpose],
    /// Whether failed sign-ins are counted anew.
    pub ends_lockout: bool,
    pub told: Told,
}

impl SecurityEvent {
    #[rustfmt::skip]
    pub const fn effects(self) -> SecurityEffects {
        use Revocation::{Always, IfUnproven, Never};
        use Told::{FormerAddress, Member, Nobody};
        const NONE: &[Purpose] = &[];
        // The links that change how the member signs in.
        const ENTRY: &[Purpose] = &[Purpose::PasswordReset, Purpose::EmailChange];
        const ALL: &[Purpose] = &Purpose::ALL;

        let (
            ends_sessions, api_tokens, feed, second_factor, links, ends_lockout, told,
        ) = match self {
            //                                   sessions API tokens  feed        factor      links  lockout told
            Self::PasswordChanged            => (true,    Never,      Never,      Never,      ENTRY, true,   Member),
            Self::PasswordSetByStaff         => (true,    Never,      Never,      Never,      ENTRY, true,   Member),
            Self::PasswordReset              => (true,    IfUnproven, IfUnproven, IfUnproven, ENTRY, true,   Member),
            Self::PasswordRemoved            => (true,    IfUnproven, IfUnproven, IfUnproven, ENTRY, true,   Member),
            Self::AddressChanged             => (false,   Never,      Never,      Never,      ALL,   false,  FormerAddress),
            Self::SecondFactorOn             => (false,   Never,      Never,      Never,      NONE,  false,  Member),
            Self::SecondFactorOff            => (false,   Never,      Never,      Never,      NONE,  false,  Member),
            Self::SecondFactorRemovedByStaff => (false,   Never,      Never,      Never,      NONE,  true,   Member),
            Self::RoleChanged                => (false,   Never,      Never,      Never,      NONE,  false,  Nobody),
            Self::Suspended                  => (true,    Always,     Never,      Never,      ENTRY, false,  Member),
            Self::Readmitted                 => (false,   Never,      Never,      Never,      NONE,  true,   Nobody),
        };

        SecurityEffects {
            ends_sessions, api_tokens, feed, second_factor, links, ends_lockout, told,
        }
    }

    /// The security event that a ledger record tells of, and its account.
    pub fn of(event: &Event) -> Option<(Self, UserId)> {
        match &event.kind {
            EventKind::Identity(change) => Self::of_change(change, event.actor),
            _ => None,
        }
    }

    /// The security event that `actor`'s change of an account is, if any, and that account.
    pub(crate) fn of_change(change: &AccountEvent, actor: Actor) -> Option<(Self, UserId)> {
        let user = change.user()?;
        let is_own = actor == Actor::Member(user);

        let event = match change {
            AccountEvent::PasswordChanged { .. } if is_own => Self::PasswordChanged,
            AccountEvent::PasswordChanged { .. } => Self::PasswordSetByStaff,
            AccountEvent::PasswordReset { .. } => Self::PasswordReset,
            AccountEvent::PasswordRemoved { .. } => Self::PasswordRemoved,
            AccountEvent::EmailChanged { .. } => Self::AddressChanged,
            AccountEvent::SecondFactorOn { .. } => Self::SecondFactorOn,
            AccountEvent::SecondFactorOff { .. } if is_own => Self::SecondFactorOff,
            AccountEvent::SecondFactorOff { .. } => Self::SecondFactorRemovedByStaff,
            AccountEvent::RoleSet { .. } => Self::RoleChanged,
            AccountEvent::Suspended { .. } => Self::Suspended,
            AccountEvent::Admitted { .. } => Self::Readmitted,
            _ => return None,
        };
        Some((event, user))
    }
}
