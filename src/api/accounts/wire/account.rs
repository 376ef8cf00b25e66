//! Request and response bodies of accounts and sign-in.

use mesto_booking::model::{Billing, ProfileChange, Role, User, UserStatus};
use mesto_booking::values::{Change, ClientLabel, Email};
use mesto_service::Failure;
use mesto_service::use_cases::{
    AccountExport, NewAccount, Password, PasswordShape, RequestedRole, SignInRequest, SignedIn,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    admin::{NextPlanBody, NextTeamBody},
    credentials::{ApiTokenBody, EmailTokenBody, OpenSessionBody, TotpBody},
    settings::InviteBody,
};
use crate::memberships::wire::review::DatesBody;
use crate::statements::wire::billing::BillingBody;
use crate::statements::wire::extra::SaleBody;
use crate::{
    bookings::wire::{
        booking::{BookingBody, optional},
        waitlist::WaitBody,
    },
    mail::wire::NotificationsBody,
    meetings::wire::visitor::VisitorBody,
    memberships::wire::dates::text_of,
    memberships::wire::{
        assignment::AssignedDeskBody, pass::PassBody, plan::PlanTermsBody, team::TeamInvitationBody,
    },
    wire::{Fields, show_utc},
};

/// An account to be made.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewUser {
    /// An email address; letter case does not count. An international domain is stored in its ASCII form.
    #[schema(example = "member@example.com", max_length = 254)]
    pub email: String,
    /// 8 to 128 characters.
    #[schema(
        example = "correct horse battery",
        min_length = 8,
        max_length = 128,
        format = Password
    )]
    pub password: String,
    /// The user's display name.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 100)]
    pub display_name: Option<String>,
    /// The invitation token, if one is required or available.
    #[serde(default)]
    #[schema(max_length = 43)]
    pub invite: Option<String>,
}

/// The credentials for signing in.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Credentials {
    /// The account's email address.
    #[schema(example = "member@example.com")]
    pub email: String,
    /// Its password.
    #[schema(example = "correct horse battery", format = Password)]
    pub password: String,
    /// A code of the second factor: six digits of the authenticator app, or a recovery code.
    #[serde(default)]
    #[schema(max_length = 40)]
    pub code: Option<String>,
}

/// A session to be continued.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Refresh {
    /// The refresh token that the session gave last.
    pub refresh_token: String,
}

/// Changes to the caller's own profile.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    /// The user's display name; `null` for nothing.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 100)]
    pub display_name: Change<String>,
    /// Whether other members see the user's name at the desks that the user books. It takes a display name.
    #[serde(default)]
    pub show_on_plan: Option<bool>,
    /// Whether other members may book for the user. If not, the address is unknown to them; staff still may.
    #[serde(default)]
    pub bookable_by_others: Option<bool>,
}

/// A new address for the caller's account.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewEmail {
    /// The address that gets the link.
    #[schema(example = "new@example.com", max_length = 254)]
    pub email: String,
}

impl NewEmail {
    pub fn parse(&self) -> Result<Email, Failure> {
        let mut fields = Fields::new();
        let email = fields.text("/email", &self.email);
        fields.finish(email)
    }
}

/// A change of password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PasswordChange {
    /// The current password.
    #[schema(format = Password)]
    pub current_password: String,
    /// The new one, 8 to 128 characters.
    #[schema(min_length = 8, max_length = 128, format = Password)]
    pub new_password: String,
}

/// A role to be given.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RoleChange {
    /// The role from now on.
    pub role: RoleBody,
    /// With `front_desk`, and refused with others: the space, by id or slug.
    #[serde(default)]
    #[schema(example = "nevsky")]
    pub space: Option<String>,
}

/// A user's role.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RoleBody {
    /// Books for themselves.
    Member,
    /// Manages spaces and everyone's bookings.
    Admin,
    /// Manages bookings and blocks of one space.
    FrontDesk,
}

/// An account.
#[derive(Debug, Serialize, ToSchema)]
pub struct UserBody {
    /// Its id.
    #[schema(example = "usr_0000000002000")]
    pub id: String,
    /// Its email address, in lower case.
    pub email: Option<String>,
    /// The user's display name.
    pub display_name: Option<String>,
    /// The user's phone number; absent without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The staff note; absent without one, and outside `/admin`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// The user's role.
    pub role: RoleBody,
    /// The id of the space whose front desk it is, with the role `front_desk`.
    pub space: Option<String>,
    /// The id of the user's membership plan; `null` without one.
    pub plan: Option<String>,
    /// The first day of the plan, or without one of the next; left out unless the user has had a dated change.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub plan_from: Option<String>,
    /// Its last day; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub plan_until: Option<String>,
    /// The change of plan that is entered for a later date; `null` without one.
    pub next_plan: Option<NextPlanBody>,
    /// A change of team that is entered ahead; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_team: Option<NextTeamBody>,
    /// The id of the user's team; `null` without one.
    pub team: Option<String>,
    /// As `plan_from`, for the team.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub team_from: Option<String>,
    /// The last day in the team; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub team_until: Option<String>,
    /// The last day of the membership, if it has ended or is going to; else left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub membership_until: Option<String>,
    /// The pauses of the membership, in order.
    pub pauses: Vec<DatesBody>,
    /// The user's customer number; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer_ref: Option<String>,
    /// The details on invoices. Left out without any, and in responses to other people than administrators.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub billing: Option<BillingBody>,
    /// Whether the user manages that team.
    pub manages_team: bool,
    /// Whether the address is verified.
    pub email_verified: bool,
    /// Whether the person is no stranger. A stranger books only what is free of charge without approval, opens no door, reads no
    /// arrival instructions and sees no member's name.
    pub admitted: bool,
    /// When the person was admitted; left out for a stranger.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admitted_at: Option<String>,
    /// Whether other members see the user's name on the plan; `false` at first.
    pub show_on_plan: bool,
    /// Whether other members may book for the user; `true` at first.
    pub bookable_by_others: bool,
    /// `active`, `disabled` or `erased`.
    pub status: String,
    /// When it was made.
    pub created_at: String,
    /// Counts its changes; also the `ETag`.
    pub version: u32,
}

/// An open session. The tokens are shown only once.
#[derive(Serialize, ToSchema)]
pub struct SessionBody {
    /// For `Authorization: Bearer`.
    pub access_token: String,
    /// Always `Bearer`.
    #[schema(example = "Bearer")]
    pub token_type: String,
    /// For how many seconds the access token is valid.
    pub expires_in: u64,
    /// For `POST /sessions/refresh`, once.
    pub refresh_token: String,
    /// The user who owns the session.
    pub user: UserBody,
}

/// Everything that is stored about a user.
#[derive(Debug, Serialize, ToSchema)]
pub struct ExportBody {
    /// The account.
    pub user: UserBody,
    /// A new address that is not confirmed yet; absent without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requested_email: Option<String>,
    /// When the address was verified.
    pub email_verified_at: Option<String>,
    /// Open sessions.
    pub sessions: Vec<OpenSessionBody>,
    /// API tokens, without their secrets.
    pub api_tokens: Vec<ApiTokenBody>,
    /// The second factor, without its secret.
    pub second_factor: TotpBody,
    /// The user's identities at identity providers.
    pub identities: Vec<super::sso::IdentityBody>,
    /// Emails with a token that was not used.
    pub letters: Vec<EmailTokenBody>,
    /// Invitations that the user made, used or was sent.
    pub invites: Vec<InviteBody>,
    /// The user's email preferences.
    pub notifications: NotificationsBody,
    /// Since when the calendar feed is open; `null` where it is not.
    pub calendar_since: Option<String>,
    /// The user's waitlist entries.
    pub waitlist: Vec<WaitBody>,
    /// The user's membership plan; `null` without one.
    pub plan: Option<PlanTermsBody>,
    /// The user's passes.
    pub passes: Vec<PassBody>,
    /// The extras, charges and credits that were recorded for the user.
    pub sales: Vec<SaleBody>,
    /// The name of the user's team; `null` without one.
    pub team: Option<String>,
    /// The invitations of teams to the user's address.
    pub team_invitations: Vec<TeamInvitationBody>,
    /// The newest meetings that the user is invited to.
    pub attending: Vec<BookingBody>,
    /// The newest meetings that the user has declined.
    pub declined: Vec<BookingBody>,
    /// The visitors whom the user hosts.
    pub visitors: Vec<VisitorBody>,
    /// The desks that are assigned to the user.
    pub desks: Vec<AssignedDeskBody>,
    /// Bookings, newest first.
    pub bookings: Vec<BookingBody>,
    /// There are more bookings than an export holds; the list of bookings has them all.
    pub truncated: bool,
}

impl NewUser {
    pub fn parse(self) -> Result<NewAccount, Failure> {
        let mut fields = Fields::new();
        let email = fields.text("/email", &self.email);
        let display_name =
            optional(self.display_name.as_deref(), |text| fields.text("/display_name", text));
        let password = chosen(&mut fields, "/password", self.password);

        fields.finish_with(|| {
            Some(NewAccount {
                email: email?,
                display_name: display_name?,
                password: password?,
                invite: self.invite,
            })
        })
    }
}

impl Credentials {
    pub fn parse(self, label: Option<ClientLabel>) -> Result<SignInRequest, Failure> {
        let mut fields = Fields::new();
        let email = fields.text("/email", &self.email);
        let password = claimed(&mut fields, "/password", self.password);

        fields.finish_with(|| {
            Some(SignInRequest { email: email?, password: password?, code: self.code, label })
        })
    }
}

impl Profile {
    pub fn parse(self) -> Result<ProfileChange, Failure> {
        let mut fields = Fields::new();

        let display_name = fields.text_change("/display_name", self.display_name.as_ref());

        fields.finish(Some(ProfileChange {
            display_name,
            show_on_plan: self.show_on_plan,
            bookable_by_others: self.bookable_by_others,
        }))
    }
}

impl PasswordChange {
    /// Returns the current password and the new one.
    pub fn parse(self) -> Result<(Password, Password), Failure> {
        let mut fields = Fields::new();
        let current = claimed(&mut fields, "/current_password", self.current_password);
        let new = chosen(&mut fields, "/new_password", self.new_password);
        fields.finish(current.zip(new))
    }
}

/// A password that the operator sets.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPassword {
    /// 8 to 128 characters.
    #[schema(min_length = 8, max_length = 128, format = Password)]
    pub password: String,
    /// Whether to revoke the account's API tokens, calendar feed and second factor too.
    #[serde(default)]
    pub take_over: bool,
}

impl NewPassword {
    pub fn parse(self) -> Result<Password, Failure> {
        let mut fields = Fields::new();
        let password = chosen(&mut fields, "/password", self.password);
        fields.finish(password)
    }
}

impl RoleChange {
    pub fn parse(&self) -> Result<RequestedRole, Failure> {
        let mut fields = Fields::new();
        let role = fields.role(Some(self.role), self.space.as_ref());
        fields.finish(role.flatten())
    }
}

impl Fields {
    /// Parses `/role` together with `/space`, which a front desk needs and no other role takes.
    ///
    /// Returns `Some(None)` if both are left out, and `None` if they do not go together.
    pub(crate) fn role(
        &mut self,
        role: Option<RoleBody>,
        space: Option<&String>,
    ) -> Option<Option<RequestedRole>> {
        match (role, space) {
            (None, None) => Some(None),
            (Some(RoleBody::Member), None) => Some(Some(RequestedRole::Member)),
            (Some(RoleBody::Admin), None) => Some(Some(RequestedRole::Admin)),
            (Some(RoleBody::FrontDesk), Some(space)) => {
                Some(Some(RequestedRole::FrontDesk(space.clone())))
            }
            (Some(RoleBody::FrontDesk), None) => {
                self.refuse("/space", "missing_field", "the role front_desk needs a space");
                None
            }
            (_, Some(_)) => {
                let why = "only the role front_desk takes a space";
                self.refuse("/space", "not_taken", why);
                None
            }
        }
    }
}

/// A role as it is shown, and the id of its space.
pub(crate) fn show_role(role: Role) -> (RoleBody, Option<String>) {
    match role {
        Role::Member => (RoleBody::Member, None),
        Role::Admin => (RoleBody::Admin, None),
        Role::FrontDesk(space) => (RoleBody::FrontDesk, Some(space.to_string())),
    }
}

impl UserBody {
    /// The account with its staff note.
    pub fn for_staff(user: &User) -> Self {
        Self { note: user.note.as_ref().map(ToString::to_string), ..Self::show(user) }
    }

    #[must_use]
    pub fn with_billing(self, billing: Option<Billing>) -> Self {
        Self { billing: billing.map(BillingBody::show), ..self }
    }

    pub fn show(user: &User) -> Self {
        let status = match user.status {
            UserStatus::Active => "active",
            UserStatus::Disabled => "disabled",
            UserStatus::Erased => "erased",
        };
        let (role, space) = show_role(user.role);
        let plan_dates = user.plan_period().map_or_default(|(_, dates)| dates);
        let team_dates = user.team_period().map_or_default(|(_, dates)| dates);

        Self {
            id: user.id.to_string(),
            email: user.email.as_ref().map(ToString::to_string),
            display_name: user.display_name.as_ref().map(ToString::to_string),
            phone: user.phone.as_ref().map(ToString::to_string),
            note: None,
            role,
            space,
            plan: user.plan.map(|plan| plan.to_string()),
            plan_from: text_of(plan_dates.from),
            plan_until: text_of(plan_dates.until),
            next_plan: user
                .upcoming_plan()
                .map(|next| NextPlanBody { plan: text_of(next.id), from: next.from.to_string() }),
            next_team: user.upcoming_team().map(|next| NextTeamBody {
                team: text_of(next.id),
                manages_team: user.will_manage_next_team(),
                from: next.from.to_string(),
            }),
            team_from: text_of(team_dates.from),
            team_until: text_of(team_dates.until),
            pauses: user.pauses().into_iter().map(DatesBody::show).collect(),
            membership_until: text_of(user.membership_until()),
            billing: None,
            customer_ref: text_of(user.customer_ref.as_ref()),
            team: user.team().map(|team| team.to_string()),
            manages_team: user.team.is_some_and(|membership| membership.is_manager),
            email_verified: user.email_verified_at.is_some(),
            admitted: user.is_admitted(),
            admitted_at: user.admitted_at().map(show_utc),
            show_on_plan: user.privacy().show_on_plan,
            bookable_by_others: user.privacy().bookable_by_others,
            status: status.to_owned(),
            created_at: show_utc(user.created_at),
            version: user.version,
        }
    }
}

impl SessionBody {
    pub fn show(session: &SignedIn) -> Self {
        Self {
            access_token: session.access_token.reveal().to_owned(),
            token_type: "Bearer".to_owned(),
            expires_in: session.expires_in_s,
            refresh_token: session.refresh_token.reveal(),
            user: UserBody::show(&session.user),
        }
    }
}

impl ExportBody {
    pub fn show(export: &AccountExport) -> Self {
        Self {
            user: UserBody::show(&export.user).with_billing(export.billing.clone()),
            requested_email: export.requested_email.as_ref().map(ToString::to_string),
            email_verified_at: export.user.email_verified_at.map(show_utc),
            sessions: export
                .sessions
                .iter()
                .map(|session| OpenSessionBody::show(session, None))
                .collect(),
            api_tokens: export.api_tokens.iter().map(ApiTokenBody::show).collect(),
            second_factor: TotpBody::show(export.second_factor.as_ref()),
            identities: export.identities.iter().map(super::sso::IdentityBody::show).collect(),
            letters: export.email_tokens.iter().map(EmailTokenBody::show).collect(),
            invites: export.invites.iter().map(InviteBody::show).collect(),
            notifications: NotificationsBody::show(&export.preferences),
            calendar_since: export.feed_since.map(show_utc),
            waitlist: export.waits.iter().map(WaitBody::show).collect(),
            plan: export.plan.as_ref().map(PlanTermsBody::show),
            passes: export.passes.iter().map(PassBody::show).collect(),
            sales: export.sales.iter().map(SaleBody::show).collect(),
            team: export.team.as_ref().map(ToString::to_string),
            declined: export.declined.iter().map(BookingBody::show).collect(),
            attending: export.attending.iter().map(BookingBody::show).collect(),
            visitors: export.visitors.iter().map(VisitorBody::show).collect(),
            team_invitations: export
                .team_invitations
                .iter()
                .map(|invitation| TeamInvitationBody::show(invitation, None))
                .collect(),
            desks: export.desks.iter().map(AssignedDeskBody::show).collect(),
            bookings: export.bookings.iter().map(BookingBody::show).collect(),
            truncated: export.truncated,
        }
    }
}

/// Parses a password that is to be set, which must be neither too short nor too long.
pub(crate) fn chosen(fields: &mut Fields, pointer: &str, text: String) -> Option<Password> {
    Password::chosen(text).map_err(|shape| refuse(fields, pointer, shape)).ok()
}

/// Parses a password that is only to be checked, which must not be too long.
fn claimed(fields: &mut Fields, pointer: &str, text: String) -> Option<Password> {
    Password::claimed(text).map_err(|shape| refuse(fields, pointer, shape)).ok()
}

fn refuse(fields: &mut Fields, pointer: &str, shape: PasswordShape) {
    let code = match shape {
        PasswordShape::TooShort => "too_short",
        PasswordShape::TooLong => "too_long",
    };
    fields.refuse(pointer, code, shape);
}
