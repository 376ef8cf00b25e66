//! Audit log events about accounts, memberships, settings and invitations.
//!
//! They name people by id, never by a name or an address.

use super::{account::Role, standing::AdmittedBy};
use crate::model::{Payer, Period};
use crate::values::named::named;
use crate::values::{
    Added, Amount, ApiTokenId, Code, Currency, CustomerId, DeskId, ExtraId, Interval, InviteId,
    InvoiceId, KeyId, LocalDate, MembershipPlanId, Month, PassId, ProviderId, SessionId, Since,
    TeamId, TeamInvitationId, UserId,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountEvent {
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
    /// The user proved that the address is theirs.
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
        /// Its first and last day, if they have changed.
        dates: Added<11, Period>,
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
    /// A user has another plan or team on this date or later ones.
    MembershipDatesChanged {
        since: Since<10>,
        user: UserId,
        from: LocalDate,
        /// The user's plan, team or desk from that date on. Each period that changes has an event of its own.
        term: Added<11, NewTerm>,
    },
    /// A membership was given its last day.
    MembershipEnded {
        since: Since<10>,
        user: UserId,
        until: LocalDate,
    },
    /// A user gains or loses a desk on this date or later ones.
    AssignmentDatesChanged {
        since: Since<10>,
        user: UserId,
        desk: DeskId,
        from: LocalDate,
        /// The assignment's new dates, or `Some(None)` if it was withdrawn.
        dates: Added<11, Option<Period>>,
    },
    CustomerRefChanged {
        since: Since<10>,
        user: UserId,
    },
    MembershipPaused {
        since: Since<11>,
        user: UserId,
        from: LocalDate,
        until: LocalDate,
    },
    /// A membership goes on from a day that was paused, or that lay after its end.
    MembershipResumed {
        since: Since<11>,
        user: UserId,
        from: LocalDate,
    },
    /// A price was set from a month on. Without an amount, it was removed.
    PriceChanged {
        since: Since<11>,
        from: Month,
        amount: Option<(Amount, Currency)>,
        code: Added<12, Code>,
    },
    InvoicingChanged {
        since: Since<11>,
        from: Month,
    },
    /// An extra was recorded, or has another last day.
    ExtraSaved {
        since: Since<11>,
        extra: ExtraId,
        payer: Payer,
    },
    ExtraRemoved {
        since: Since<11>,
        extra: ExtraId,
        payer: Payer,
    },
    BillingChanged {
        since: Since<12>,
        payer: Payer,
    },
    /// An outside customer has another name or address.
    CustomerChanged {
        since: Since<12>,
        customer: CustomerId,
    },
    CustomersMerged {
        since: Since<12>,
        customer: CustomerId,
        into: CustomerId,
    },
    CustomerErased {
        since: Since<12>,
        customer: CustomerId,
    },
    /// A membership has changed with a date that came, or with its team, and no other event says so.
    MembershipUpdated {
        since: Since<12>,
        user: UserId,
    },
    /// An invoice was issued before its month was closed.
    InvoiceIssued {
        since: Since<13>,
        invoice: InvoiceId,
        payer: Payer,
    },
    /// A team gains or loses a place on this date or later ones.
    OfficeChanged {
        since: Since<13>,
        desk: DeskId,
        from: LocalDate,
    },
    /// An administrator is to be told that a member has ended their own contract.
    NoticeEmailDue {
        since: Since<13>,
        user: UserId,
        admin: UserId,
    },
    /// A stranger was admitted. Without `by`, an admission was taken back.
    AdmissionChanged {
        since: Since<13>,
        user: UserId,
        by: Option<AdmittedBy>,
    },
    /// An administrator is to be told that a person has registered, or has joined by a link.
    NewcomerEmailDue {
        since: Since<13>,
        user: UserId,
        admin: UserId,
    },
    /// An API token expires within a week.
    TokenExpiring {
        since: Since<13>,
        user: UserId,
        token: ApiTokenId,
    },
}

/// A member's plan or team, or the lack of one, with its last day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NewTerm {
    Plan { plan: Option<MembershipPlanId>, until: Option<LocalDate> },
    Team { team: Option<TeamId>, until: Option<LocalDate> },
}

named! { AccountEvent:
    AccountEvent::Registered { .. } => "registered",
    AccountEvent::Invited { .. } => "invited",
    AccountEvent::InvitationCopied { .. } => "invitation_copied",
    AccountEvent::Renamed { .. } => "renamed",
    AccountEvent::PhoneChanged { .. } => "phone_changed",
    AccountEvent::NoteChanged { .. } => "note_changed",
    AccountEvent::PrivacyChanged { .. } => "privacy_changed",
    AccountEvent::RoleSet { .. } => "role_set",
    AccountEvent::PlanSaved { .. } => "plan_saved",
    AccountEvent::PlanDeleted { .. } => "plan_deleted",
    AccountEvent::PlanSet { .. } => "plan_set",
    AccountEvent::NextPlanSet { .. } => "next_plan_set",
    AccountEvent::NextTeamSet { .. } => "next_team_set",
    AccountEvent::MonthClosed { .. } => "month_closed",
    AccountEvent::PriceChanged { .. } => "price_changed",
    AccountEvent::InvoicingChanged { .. } => "invoicing_changed",
    AccountEvent::BillingChanged { .. } => "billing_changed",
    AccountEvent::InvoiceIssued { .. } => "invoice_issued",
    AccountEvent::OfficeChanged { .. } => "office_changed",
    AccountEvent::NoticeEmailDue { .. } => "notice_email_due",
    AccountEvent::AdmissionChanged { .. } => "admission_changed",
    AccountEvent::NewcomerEmailDue { .. } => "newcomer_email_due",
    AccountEvent::TokenExpiring { .. } => "api_token_expiring",
    AccountEvent::CustomerChanged { .. } => "customer_changed",
    AccountEvent::CustomersMerged { .. } => "customers_merged",
    AccountEvent::CustomerErased { .. } => "customer_erased",
    AccountEvent::ExtraSaved { .. } => "extra_saved",
    AccountEvent::ExtraRemoved { .. } => "extra_removed",
    AccountEvent::MembershipDatesChanged { .. } => "membership_dates_changed",
    AccountEvent::MembershipPaused { .. } => "membership_paused",
    AccountEvent::MembershipResumed { .. } => "membership_resumed",
    AccountEvent::MembershipUpdated { .. } => "membership_updated",
    AccountEvent::MembershipEnded { .. } => "membership_ended",
    AccountEvent::AssignmentDatesChanged { .. } => "assignment_dates_changed",
    AccountEvent::CustomerRefChanged { .. } => "customer_ref_changed",
    AccountEvent::TeamSaved { .. } => "team_saved",
    AccountEvent::TeamDeleted { .. } => "team_deleted",
    AccountEvent::TeamSet { .. } => "team_set",
    AccountEvent::TeamInvitationMade { .. } => "team_invitation_made",
    AccountEvent::TeamInvitationRemoved { .. } => "team_invitation_removed",
    AccountEvent::PassGiven { .. } => "pass_given",
    AccountEvent::PassRemoved { .. } => "pass_removed",
    AccountEvent::DeskAssigned { .. } => "desk_assigned",
    AccountEvent::DeskUnassigned { .. } => "desk_unassigned",
    AccountEvent::DeskReleased { .. } => "desk_released",
    AccountEvent::DeskTakenBack { .. } => "desk_taken_back",
    AccountEvent::Suspended { .. } => "barred",
    AccountEvent::Admitted { .. } => "admitted",
    AccountEvent::PasswordChanged { .. } => "password_changed",
    AccountEvent::PasswordReset { .. } => "password_reset",
    AccountEvent::SessionOpened { .. } => "session_opened",
    AccountEvent::SessionClosed { .. } => "session_closed",
    AccountEvent::TokenMade { .. } => "api_token_made",
    AccountEvent::TokenRevoked { .. } => "api_token_revoked",
    AccountEvent::SecondFactorOn { .. } => "second_factor_on",
    AccountEvent::SecondFactorOff { .. } => "second_factor_off",
    AccountEvent::EmailVerified { .. } => "email_verified",
    AccountEvent::Erased { .. } => "erased",
    AccountEvent::SettingsChanged { .. } => "settings_changed",
    AccountEvent::BrandingChanged => "branding_changed",
    AccountEvent::InviteMade { .. } => "invite_made",
    AccountEvent::InviteRemoved { .. } => "invite_removed",
    AccountEvent::SigningKeyInstalled { .. } => "signing_key_installed",
    AccountEvent::AccessTokensRevoked => "access_tokens_revoked",
    AccountEvent::DeskCodesRotated => "desk_codes_rotated",
    AccountEvent::WebhookKeyRotated => "webhook_key_rotated",
    AccountEvent::DataKeyInstalled => "data_key_installed",
    AccountEvent::ProviderSaved { .. } => "provider_saved",
    AccountEvent::ProviderDeleted { .. } => "provider_deleted",
    AccountEvent::PasswordsOn => "passwords_on",
    AccountEvent::PasswordsOff => "passwords_off",
    AccountEvent::Linked { .. } => "identity_linked",
    AccountEvent::Unlinked { .. } => "identities_unlinked",
    AccountEvent::EmailChanged { .. } => "email_changed",
    AccountEvent::PasswordRemoved { .. } => "password_removed",
    AccountEvent::ConfigChanged { .. } => "config_changed",
}

impl AccountEvent {
    /// Returns the user whose account the event concerns.
    pub const fn user(&self) -> Option<UserId> {
        match *self {
            AccountEvent::Registered { user, .. }
            | AccountEvent::Invited { user }
            | AccountEvent::InvitationCopied { user }
            | AccountEvent::Renamed { user }
            | AccountEvent::PhoneChanged { user }
            | AccountEvent::NoteChanged { user }
            | AccountEvent::PrivacyChanged { user }
            | AccountEvent::RoleSet { user, .. }
            | AccountEvent::PlanSet { user, .. }
            | AccountEvent::NextPlanSet { user, .. }
            | AccountEvent::TeamSet { user, .. }
            | AccountEvent::NextTeamSet { user, .. }
            | AccountEvent::MembershipDatesChanged { user, .. }
            | AccountEvent::MembershipEnded { user, .. }
            | AccountEvent::MembershipPaused { user, .. }
            | AccountEvent::MembershipResumed { user, .. }
            | AccountEvent::MembershipUpdated { user, .. }
            | AccountEvent::AssignmentDatesChanged { user, .. }
            | AccountEvent::CustomerRefChanged { user, .. }
            | AccountEvent::PassGiven { user, .. }
            | AccountEvent::PassRemoved { user, .. }
            | AccountEvent::BillingChanged { payer: Payer::Member(user), .. }
            | AccountEvent::InvoiceIssued { payer: Payer::Member(user), .. }
            | AccountEvent::NoticeEmailDue { user, .. }
            | AccountEvent::AdmissionChanged { user, .. }
            | AccountEvent::NewcomerEmailDue { user, .. }
            | AccountEvent::TokenExpiring { user, .. }
            | AccountEvent::ExtraSaved { payer: Payer::Member(user), .. }
            | AccountEvent::ExtraRemoved { payer: Payer::Member(user), .. }
            | AccountEvent::DeskAssigned { user, .. }
            | AccountEvent::DeskUnassigned { user, .. }
            | AccountEvent::DeskReleased { user, .. }
            | AccountEvent::DeskTakenBack { user, .. }
            | AccountEvent::Suspended { user }
            | AccountEvent::Admitted { user }
            | AccountEvent::Linked { user, .. }
            | AccountEvent::Unlinked { user }
            | AccountEvent::EmailChanged { user }
            | AccountEvent::PasswordRemoved { user }
            | AccountEvent::PasswordChanged { user }
            | AccountEvent::PasswordReset { user }
            | AccountEvent::SessionOpened { user, .. }
            | AccountEvent::SessionClosed { user, .. }
            | AccountEvent::TokenMade { user, .. }
            | AccountEvent::TokenRevoked { user, .. }
            | AccountEvent::SecondFactorOn { user }
            | AccountEvent::SecondFactorOff { user }
            | AccountEvent::EmailVerified { user }
            | AccountEvent::Erased { user } => Some(user),
            AccountEvent::SettingsChanged { .. }
            | AccountEvent::ConfigChanged { .. }
            | AccountEvent::MonthClosed { .. }
            | AccountEvent::PriceChanged { .. }
            | AccountEvent::InvoicingChanged { .. }
            | AccountEvent::BillingChanged { .. }
            | AccountEvent::InvoiceIssued { .. }
            | AccountEvent::OfficeChanged { .. }
            | AccountEvent::CustomerChanged { .. }
            | AccountEvent::CustomersMerged { .. }
            | AccountEvent::CustomerErased { .. }
            | AccountEvent::ExtraSaved { .. }
            | AccountEvent::ExtraRemoved { .. }
            | AccountEvent::InviteMade { .. }
            | AccountEvent::PlanSaved { .. }
            | AccountEvent::PlanDeleted { .. }
            | AccountEvent::TeamSaved { .. }
            | AccountEvent::TeamDeleted { .. }
            | AccountEvent::TeamInvitationMade { .. }
            | AccountEvent::TeamInvitationRemoved { .. }
            | AccountEvent::ProviderSaved { .. }
            | AccountEvent::ProviderDeleted { .. }
            | AccountEvent::PasswordsOn
            | AccountEvent::PasswordsOff
            | AccountEvent::InviteRemoved { .. }
            | AccountEvent::AccessTokensRevoked
            | AccountEvent::BrandingChanged
            | AccountEvent::DeskCodesRotated
            | AccountEvent::WebhookKeyRotated
            | AccountEvent::DataKeyInstalled
            | AccountEvent::SigningKeyInstalled { .. } => None,
        }
    }
}
