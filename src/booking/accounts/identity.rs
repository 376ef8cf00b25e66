//! Audit log events about accounts, memberships, settings and invitations. They hold only ids, never a name or an address.

use super::account::Role;
use crate::{
    ids::{
        ApiTokenId, DeskId, InviteId, KeyId, MembershipPlanId, PassId, ProviderId, SessionId,
        TeamId, TeamInvitationId, UserId,
    },
    instant::Interval,
    named::named,
    statistics::Month,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Identity {
    Registered {
        user: UserId,
        /// The invitation that was used up by it.
        invite: Option<InviteId>,
    },
    /// The display name changed.
    Renamed {
        user: UserId,
    },
    RoleSet {
        user: UserId,
        /// The role from then on.
        role: Role,
    },
    Suspended {
        user: UserId,
    },
    /// A suspended user was reinstated.
    Admitted {
        user: UserId,
    },
    /// A password was changed by its user, who knew the old one, or by an admin.
    PasswordChanged {
        user: UserId,
    },
    /// A password was reset with an emailed token.
    PasswordReset {
        user: UserId,
    },
    /// A user signed in.
    SessionOpened {
        user: UserId,
        session: SessionId,
    },
    /// A session was closed, or swept away after it had expired.
    SessionClosed {
        user: UserId,
        session: SessionId,
    },
    TokenMade {
        user: UserId,
        token: ApiTokenId,
    },
    /// An API token was revoked, or swept away after it had expired.
    TokenRevoked {
        user: UserId,
        token: ApiTokenId,
    },
    /// A second factor was turned on.
    SecondFactorOn {
        user: UserId,
    },
    /// A second factor was turned off.
    SecondFactorOff {
        user: UserId,
    },
    /// It was shown that the address is the user's.
    EmailVerified {
        user: UserId,
    },
    /// An account was erased.
    Erased {
        user: UserId,
    },
    /// Settings of the cluster were changed.
    SettingsChanged {
        /// Their version from then on.
        version: u32,
    },
    InviteMade {
        invite: InviteId,
        /// The role that it gives.
        role: Role,
    },
    /// An invitation was taken back, or swept away after it had ended.
    InviteRemoved {
        invite: InviteId,
    },
    /// A new key signs access tokens.
    SigningKeyInstalled {
        key: KeyId,
    },
    /// A user changed what other members may learn about them.
    PrivacyChanged {
        user: UserId,
    },
    /// The older signing keys stopped verifying access tokens.
    AccessTokensRevoked,
    DeskCodesRotated,
    WebhookKeyRotated,
    /// A new data key wraps the keys in the state.
    DataKeyInstalled,
    /// A membership plan was created or changed.
    PlanSaved {
        plan: MembershipPlanId,
    },
    PlanDeleted {
        plan: MembershipPlanId,
    },
    /// A user has another membership plan, or none.
    PlanSet {
        user: UserId,
        plan: Option<MembershipPlanId>,
    },
    DeskAssigned {
        user: UserId,
        desk: DeskId,
    },
    DeskUnassigned {
        user: UserId,
        desk: DeskId,
    },
    /// An assigned desk was released; `user` is its owner.
    DeskReleased {
        user: UserId,
        desk: DeskId,
        interval: Interval,
    },
    DeskTakenBack {
        user: UserId,
        desk: DeskId,
        interval: Interval,
    },
    /// An imported member is to be sent an invitation by email.
    Invited {
        user: UserId,
    },
    /// The name, the accent colour or the logo changed.
    BrandingChanged,
    /// An identity provider was created or changed.
    ProviderSaved {
        provider: ProviderId,
    },
    ProviderDeleted {
        provider: ProviderId,
    },
    PasswordsOn,
    PasswordsOff,
    /// A user signed in through a provider for the first time.
    Linked {
        user: UserId,
        provider: ProviderId,
    },
    /// A user's identities at providers were removed.
    Unlinked {
        user: UserId,
    },
    /// An account has a new address.
    EmailChanged {
        user: UserId,
    },
    /// The password of an account was removed, because its address had never been verified.
    PasswordRemoved {
        user: UserId,
    },
    /// The stored configuration of mail, backup or webhooks changed.
    ConfigChanged {
        version: u32,
    },
    /// The link that sets an imported member's first password was shown to the actor.
    InvitationCopied {
        user: UserId,
    },
    PhoneChanged {
        user: UserId,
    },
    /// The staff note about a user changed.
    NoteChanged {
        user: UserId,
    },
    /// A team was created or changed.
    TeamSaved {
        team: TeamId,
    },
    TeamDeleted {
        team: TeamId,
    },
    /// A user has another team or none, or began or ceased to manage it.
    TeamSet {
        user: UserId,
        team: Option<TeamId>,
        is_manager: bool,
    },
    TeamInvitationMade {
        team: TeamId,
        invitation: TeamInvitationId,
    },
    /// An invitation to a team was declined or withdrawn, or has expired.
    TeamInvitationRemoved {
        team: TeamId,
        invitation: TeamInvitationId,
    },
    /// A change of plan was entered for a later month. Without a month, it was withdrawn.
    NextPlanSet {
        user: UserId,
        plan: Option<MembershipPlanId>,
        from: Option<Month>,
    },
    PassGiven {
        user: UserId,
        pass: PassId,
    },
    PassRemoved {
        user: UserId,
        pass: PassId,
    },
    /// A change of team was entered for a later month. Without a month, it was withdrawn.
    NextTeamSet {
        user: UserId,
        team: Option<TeamId>,
        from: Option<Month>,
    },
    /// A month was closed, with all earlier ones.
    MonthClosed {
        month: Month,
    },
}

named! { Identity:
    Identity::Registered { .. } => "registered",
    Identity::Invited { .. } => "invited",
    Identity::InvitationCopied { .. } => "invitation_copied",
    Identity::Renamed { .. } => "renamed",
    Identity::PhoneChanged { .. } => "phone_changed",
    Identity::NoteChanged { .. } => "note_changed",
    Identity::PrivacyChanged { .. } => "privacy_changed",
    Identity::RoleSet { .. } => "role_set",
    Identity::PlanSaved { .. } => "plan_saved",
    Identity::PlanDeleted { .. } => "plan_deleted",
    Identity::PlanSet { .. } => "plan_set",
    Identity::NextPlanSet { .. } => "next_plan_set",
    Identity::NextTeamSet { .. } => "next_team_set",
    Identity::MonthClosed { .. } => "month_closed",
    Identity::TeamSaved { .. } => "team_saved",
    Identity::TeamDeleted { .. } => "team_deleted",
    Identity::TeamSet { .. } => "team_set",
    Identity::TeamInvitationMade { .. } => "team_invitation_made",
    Identity::TeamInvitationRemoved { .. } => "team_invitation_removed",
    Identity::PassGiven { .. } => "pass_given",
    Identity::PassRemoved { .. } => "pass_removed",
    Identity::DeskAssigned { .. } => "desk_assigned",
    Identity::DeskUnassigned { .. } => "desk_unassigned",
    Identity::DeskReleased { .. } => "desk_released",
    Identity::DeskTakenBack { .. } => "desk_taken_back",
    Identity::Suspended { .. } => "barred",
    Identity::Admitted { .. } => "admitted",
    Identity::PasswordChanged { .. } => "password_changed",
    Identity::PasswordReset { .. } => "password_reset",
    Identity::SessionOpened { .. } => "session_opened",
    Identity::SessionClosed { .. } => "session_closed",
    Identity::TokenMade { .. } => "api_token_made",
    Identity::TokenRevoked { .. } => "api_token_revoked",
    Identity::SecondFactorOn { .. } => "second_factor_on",
    Identity::SecondFactorOff { .. } => "second_factor_off",
    Identity::EmailVerified { .. } => "email_verified",
    Identity::Erased { .. } => "erased",
    Identity::SettingsChanged { .. } => "settings_changed",
    Identity::BrandingChanged => "branding_changed",
    Identity::InviteMade { .. } => "invite_made",
    Identity::InviteRemoved { .. } => "invite_removed",
    Identity::SigningKeyInstalled { .. } => "signing_key_installed",
    Identity::AccessTokensRevoked => "access_tokens_revoked",
    Identity::DeskCodesRotated => "desk_codes_rotated",
    Identity::WebhookKeyRotated => "webhook_key_rotated",
    Identity::DataKeyInstalled => "data_key_installed",
    Identity::ProviderSaved { .. } => "provider_saved",
    Identity::ProviderDeleted { .. } => "provider_deleted",
    Identity::PasswordsOn => "passwords_on",
    Identity::PasswordsOff => "passwords_off",
    Identity::Linked { .. } => "identity_linked",
    Identity::Unlinked { .. } => "identities_unlinked",
    Identity::EmailChanged { .. } => "email_changed",
    Identity::PasswordRemoved { .. } => "password_removed",
    Identity::ConfigChanged { .. } => "config_changed",
}

impl Identity {
    /// Returns the user whose account the event concerns.
    #[must_use]
    pub const fn user(&self) -> Option<UserId> {
        match *self {
            Identity::Registered { user, .. }
            | Identity::Invited { user }
            | Identity::InvitationCopied { user }
            | Identity::Renamed { user }
            | Identity::PhoneChanged { user }
            | Identity::NoteChanged { user }
            | Identity::PrivacyChanged { user }
            | Identity::RoleSet { user, .. }
            | Identity::PlanSet { user, .. }
            | Identity::NextPlanSet { user, .. }
            | Identity::TeamSet { user, .. }
            | Identity::NextTeamSet { user, .. }
            | Identity::PassGiven { user, .. }
            | Identity::PassRemoved { user, .. }
            | Identity::DeskAssigned { user, .. }
            | Identity::DeskUnassigned { user, .. }
            | Identity::DeskReleased { user, .. }
            | Identity::DeskTakenBack { user, .. }
            | Identity::Suspended { user }
            | Identity::Admitted { user }
            | Identity::Linked { user, .. }
            | Identity::Unlinked { user }
            | Identity::EmailChanged { user }
            | Identity::PasswordRemoved { user }
            | Identity::PasswordChanged { user }
            | Identity::PasswordReset { user }
            | Identity::SessionOpened { user, .. }
            | Identity::SessionClosed { user, .. }
            | Identity::TokenMade { user, .. }
            | Identity::TokenRevoked { user, .. }
            | Identity::SecondFactorOn { user }
            | Identity::SecondFactorOff { user }
            | Identity::EmailVerified { user }
            | Identity::Erased { user } => Some(user),
            Identity::SettingsChanged { .. }
            | Identity::ConfigChanged { .. }
            | Identity::MonthClosed { .. }
            | Identity::InviteMade { .. }
            | Identity::PlanSaved { .. }
            | Identity::PlanDeleted { .. }
            | Identity::TeamSaved { .. }
            | Identity::TeamDeleted { .. }
            | Identity::TeamInvitationMade { .. }
            | Identity::TeamInvitationRemoved { .. }
            | Identity::ProviderSaved { .. }
            | Identity::ProviderDeleted { .. }
            | Identity::PasswordsOn
            | Identity::PasswordsOff
            | Identity::InviteRemoved { .. }
            | Identity::AccessTokensRevoked
            | Identity::BrandingChanged
            | Identity::DeskCodesRotated
            | Identity::WebhookKeyRotated
            | Identity::DataKeyInstalled
            | Identity::SigningKeyInstalled { .. } => None,
        }
    }
}
