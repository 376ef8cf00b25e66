//! Commands about access to accounts.
//!
//! They cover settings, invitations, API tokens, second factors, password resets and email
//! verification.

use super::{
    account::Role,
    invite::InvitedPlan,
    second_factor::FactorProof,
    token::{LastFour, Scopes},
};
use crate::model::{Language, LegalLinksChange, Registration, RetentionChange, Wrappable};
use crate::values::{
    Added, AddedChange, AddedFlag, ApiTokenId, Email, InviteId, MembershipPlanId, Name,
    PasswordHash, SessionId, Since, TokenHash, TotpSecret, UserId, WebAddress,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccessCommand {
    /// Changes the cluster's settings; a `None` or `Keep` leaves its setting unchanged. Operator
    /// and admins.
    ChangeSettings {
        registration: Option<Registration>,
        /// Whether an address must be verified before its user books.
        verify_email: Option<bool>,
        /// The default language of emails.
        language: Option<Language>,
        /// Refused if the settings' version differs.
        expected_version: Option<u32>,
        refuse_common_passwords: Added<7, bool>,
        retention: Added<7, RetentionChange>,
        front_desk_sees_members: Added<8, bool>,
        default_plan: AddedChange<8, MembershipPlanId>,
        legal_links: Added<10, LegalLinksChange>,
        /// The whole list from now on.
        allowed_origins: Added<12, Vec<WebAddress>>,
        front_desk_changes_amounts: Added<13, bool>,
    },
    /// Makes an invitation. Operator and admins.
    CreateInvite {
        /// The only address that may use it; `None` for any holder of the token.
        email: Option<Email>,
        role: Role,
        hash: TokenHash,
        /// The lifetime, at most [`crate::model::MAX_INVITE_TTL_MS`].
        ttl_ms: u64,
        /// Set if the proposer emails the link to the address.
        emailed: AddedFlag<9>,
        plan: Added<11, InvitedPlan>,
    },
    /// Revokes an invitation, or removes a used one from the list. Operator and admins.
    DeleteInvite { invite: InviteId },
    /// Makes an API token. The user or an admin.
    CreateApiToken {
        user: UserId,
        name: Name,
        scopes: Scopes,
        /// The hash of its secret part.
        hash: TokenHash,
        last_four: LastFour,
        /// The lifetime, at most [`crate::model::MAX_API_TOKEN_TTL_MS`].
        ttl_ms: u64,
    },
    /// Revokes an API token. The user or an admin.
    DeleteApiToken { user: UserId, token: ApiTokenId },
    /// Sets a second factor up, which is asked for once it is confirmed. The user.
    SetUpSecondFactor {
        user: UserId,
        /// The secret shared with the authenticator app.
        secret: Wrappable<TotpSecret>,
    },
    /// Turns a second factor on, since a first code showed that the app has the secret. The user.
    ConfirmSecondFactor {
        user: UserId,
        /// The code, as the service layer has checked it.
        proof: FactorProof,
        recovery: Vec<TokenHash>,
    },
    /// Turns a second factor off. Allowed for the user in a recently opened session, for an admin
    /// on another user's account, and for the operator.
    RemoveSecondFactor {
        user: UserId,
        /// The session in which the user asks.
        session: Option<SessionId>,
    },
    /// Records a password reset token. Only the node that sends the email learns from the reply
    /// whether the address has an account. System.
    RequestPasswordReset { email: Email, hash: TokenHash },
    /// Sets a new password, closes all sessions, and marks the address as verified, because the
    /// token came by email. System.
    ResetPassword { token: TokenHash, password_hash: PasswordHash },
    /// Records an email verification token. The user.
    RequestEmailVerification { user: UserId, hash: TokenHash },
    /// Marks the address as verified, or changes it to the requested one, given the token from the
    /// email. System.
    VerifyEmail { token: TokenHash },
    /// Records a new address, and the token that confirms it. Whether the address is taken shows
    /// only then. The user.
    RequestEmailChange { since: Since<8>, user: UserId, email: Email, hash: TokenHash },
    /// As [`Self::CreateInvite`], for so many members with any address.
    CreateJoinLink {
        since: Since<12>,
        hash: TokenHash,
        ttl_ms: u64,
        max_uses: u16,
        plan: Option<InvitedPlan>,
    },
    /// Records that an API token has just been used. System.
    NoteTokenUse { since: Since<13>, token: ApiTokenId },
}
