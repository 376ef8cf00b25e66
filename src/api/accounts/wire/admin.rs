//! Request bodies and filters of the administrators' user list.

use mesto_booking::model::{AccountDetailsChange, RoleKind, UserStatus};
use mesto_booking::values::{Added, AddedChange, Change, Month};
use mesto_service::Failure;
use mesto_service::use_cases::{MembershipRequest, UserChange};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::account::RoleBody;
use crate::statements::wire::billing::BillingPatch;
use crate::wire::Fields;

/// Changes to an account.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UserChangeRequest {
    /// The role from now on.
    #[serde(default)]
    pub role: Option<RoleBody>,
    /// With the role `front_desk`: the space, by id or slug.
    #[serde(default)]
    #[schema(example = "nevsky")]
    pub space: Option<String>,
    /// `active` or `disabled`, which suspends the account.
    #[serde(default)]
    #[schema(pattern = "^(active|disabled)$")]
    pub status: Option<String>,
    /// `true` admits a stranger. `false` takes that back: upcoming bookings stay, but let nobody in and cost nothing. The fees of the
    /// person's own plan and desk go on.
    #[serde(default)]
    pub admitted: Option<bool>,
    /// The membership plan from now on, by id or name; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "Flex 40")]
    pub plan: Change<String>,
    /// The first local day of `plan`, or without `plan` of the user's present or next one. It may be past, in a month that is not closed.
    #[serde(default)]
    #[schema(format = Date)]
    pub plan_from: Option<String>,
    /// Its last day; `null` removes the end.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = Date)]
    pub plan_until: Change<String>,
    /// A change of plan on the first of a later month; `null` withdraws it.
    #[serde(default)]
    #[schema(value_type = Option<NextPlanBody>)]
    pub next_plan: Change<NextPlanBody>,
    /// The team from now on, by id or name; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "Acme")]
    pub team: Change<String>,
    /// As `plan_from`, for the team. The team pays for no earlier day.
    #[serde(default)]
    #[schema(format = Date)]
    pub team_from: Option<String>,
    /// The last day in the team; `null` removes the end.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = Date)]
    pub team_until: Change<String>,
    /// A change of team on the first of a later month; `null` withdraws it.
    #[serde(default)]
    #[schema(value_type = Option<NextTeamBody>)]
    pub next_team: Change<NextTeamBody>,
    /// Whether the user manages their team. A change of team ends that, unless this says otherwise.
    #[serde(default)]
    pub manages_team: Option<bool>,
    /// With the status `disabled`: also cancels the bookings that have not started.
    #[serde(default)]
    pub cancel_bookings: Option<bool>,
    /// The display name; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 100)]
    pub display_name: Change<String>,
    /// A new address, which is not verified.
    #[serde(default)]
    #[schema(max_length = 254)]
    pub email: Option<String>,
    /// With a new `email`, if the old address was somebody else's: ends the account's sessions, password, second factor, API tokens,
    /// calendar feed and links to identity providers.
    #[serde(default)]
    pub revoke_access: Option<bool>,
    /// The phone number; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 60)]
    pub phone: Change<String>,
    /// A note that only staff see; `null` for none. Line breaks become spaces.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 500)]
    pub note: Change<String>,
    /// The member's number in your accounting program; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub customer_ref: Change<String>,
    /// The details on invoices; `null` removes all of them.
    #[serde(default)]
    #[schema(value_type = Option<BillingPatch>)]
    pub billing: Change<BillingPatch>,
}

/// A change of plan that is entered ahead.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NextPlanBody {
    /// The plan's id, or in a request its name; `null` ends the present plan.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true)]
    pub plan: Option<String>,
    /// In a request, the first of a month that has not begun.
    #[schema(format = Date, example = "2027-03-01")]
    pub from: String,
}

/// A change of team that is entered ahead.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NextTeamBody {
    /// The team's id, or in a request its name; `null` leaves the present team.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true)]
    pub team: Option<String>,
    /// Whether the user will manage it.
    #[serde(default)]
    pub manages_team: bool,
    /// In a request, the first of a month that has not begun.
    #[schema(format = Date, example = "2027-03-01")]
    pub from: String,
}

/// Parses a month, written as `2027-03` or `2027-03-01`.
fn first_of_month(fields: &mut Fields, pointer: &str, text: &str) -> Option<Month> {
    let text = text.trim();
    let month = text.parse().or_else(|_| text.trim_suffix("-01").parse());
    if month.is_err() {
        let why = "it must be the first of a month, such as 2027-03-01; allowances are by month";
        fields.refuse(pointer, "malformed", why);
    }
    month.ok()
}

impl NextPlanBody {
    fn parse(&self, fields: &mut Fields) -> Option<(Option<String>, Month)> {
        Some((self.plan.clone(), first_of_month(fields, "/next_plan/from", &self.from)?))
    }
}

impl NextTeamBody {
    fn parse(&self, fields: &mut Fields) -> Option<(Option<String>, bool, Month)> {
        let from = first_of_month(fields, "/next_team/from", &self.from)?;
        Some((self.team.clone(), self.manages_team, from))
    }
}

impl UserChangeRequest {
    /// Whether it changes nothing.
    pub fn is_empty(&self) -> bool {
        let texts = [
            &self.plan,
            &self.team,
            &self.display_name,
            &self.phone,
            &self.note,
            &self.plan_until,
            &self.team_until,
            &self.customer_ref,
        ];
        self.role.is_none()
            && self.status.is_none()
            && self.admitted.is_none()
            && self.plan_from.is_none()
            && self.team_from.is_none()
            && self.billing.is_keep()
            && self.next_plan.is_keep()
            && self.next_team.is_keep()
            && self.manages_team.is_none()
            && self.email.is_none()
            && self.revoke_access != Some(true)
            && texts.iter().all(|text| text.is_keep())
    }

    pub fn parse(&self, expected_version: Option<u32>) -> Result<UserChange, Failure> {
        let mut fields = Fields::new();
        if self.is_empty() {
            fields.refuse("", "empty", "name a role, a status, a plan, a team or a detail");
        }

        let details = AccountDetailsChange {
            display_name: fields.text_change("/display_name", self.display_name.as_ref()),
            email: self.email.as_ref().and_then(|text| fields.text("/email", text)),
            phone: fields.text_change("/phone", self.phone.as_ref()),
            note: fields.text_change("/note", self.note.as_ref()),
            customer_ref: AddedChange(
                fields.optional_text_change("/customer_ref", self.customer_ref.as_ref()),
            ),
            billing: Added(BillingPatch::parse(self.billing.as_ref(), &mut fields)),
            admitted: Added(self.admitted),
            cancel_bookings: self.cancel_bookings == Some(true),
            revoke_access: self.revoke_access == Some(true),
            ..AccountDetailsChange::default()
        };

        let membership = MembershipRequest {
            team: self.team.clone(),
            manages_team: self.manages_team,
            plan_dates: fields.dates("plan_", self.plan_from.as_ref(), self.plan_until.as_ref()),
            team_dates: fields.dates("team_", self.team_from.as_ref(), self.team_until.as_ref()),
            next_team: self.next_team.as_ref().and_then(|next| next.parse(&mut fields)),
            next_plan: self.next_plan.as_ref().and_then(|next| next.parse(&mut fields)),
        };

        // Two options are valid only together with another field.
        if details.revoke_access && self.email.is_none() {
            fields.refuse("/revoke_access", "not_taken", "it goes with a new email");
        }
        if details.cancel_bookings && self.status.as_deref() != Some("disabled") {
            fields.refuse("/cancel_bookings", "not_taken", "it goes with the status disabled");
        }

        let role = fields.role(self.role, self.space.as_ref());
        let disabled = match self.status.as_deref() {
            None => Some(None),
            Some("active") => Some(Some(false)),
            Some("disabled") => Some(Some(true)),
            Some(_) => {
                let why = "a status to set is active or disabled";
                fields.refuse("/status", "unknown_value", why);
                None
            }
        };

        fields.finish_with(|| {
            Some(UserChange {
                role: role?,
                disabled: disabled?,
                plan: self.plan.clone(),
                details,
                membership,
                expected_version,
            })
        })
    }
}

pub fn parse_role(text: &str) -> Option<RoleKind> {
    match serde_json::from_value(text.into()).ok()? {
        RoleBody::Member => Some(RoleKind::Member),
        RoleBody::FrontDesk => Some(RoleKind::FrontDesk),
        RoleBody::Admin => Some(RoleKind::Admin),
    }
}

pub fn parse_user_status(text: &str) -> Option<UserStatus> {
    match text {
        "active" => Some(UserStatus::Active),
        "disabled" => Some(UserStatus::Disabled),
        "erased" => Some(UserStatus::Erased),
        _ => None,
    }
}
