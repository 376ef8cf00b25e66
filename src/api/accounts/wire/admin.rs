//! Request bodies and filters of the administrators' user list.

use mesto_booking::accounts::account::{RoleKind, UserStatus};
use mesto_service::{Failure, accounts::user_list::UserChange};
use serde::Deserialize;
use utoipa::ToSchema;

use super::account::RoleBody;
use crate::{spaces::wire::given, wire::Fields};

/// Changes to an account.
#[derive(Debug, Deserialize, ToSchema)]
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
    /// The membership plan from now on, by id or name; `null` for none.
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = Option<String>, example = "Flex 40")]
    pub plan: Option<Option<String>>,
}

impl UserChangeRequest {
    pub fn parse(&self, expected_version: Option<u32>) -> Result<UserChange, Failure> {
        let mut fields = Fields::new();
        if self.role.is_none() && self.status.is_none() && self.plan.is_none() {
            fields.refuse("", "empty", "name a role, a status or a plan");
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
        fields.finish(disabled.zip(role).map(|(disabled, role)| UserChange {
            role,
            disabled,
            plan: self.plan.clone(),
            expected_version,
        }))
    }
}

#[must_use]
pub fn parse_role(text: &str) -> Option<RoleKind> {
    match serde_json::from_value(text.into()).ok()? {
        RoleBody::Member => Some(RoleKind::Member),
        RoleBody::FrontDesk => Some(RoleKind::FrontDesk),
        RoleBody::Admin => Some(RoleKind::Admin),
    }
}

#[must_use]
pub fn parse_user_status(text: &str) -> Option<UserStatus> {
    match text {
        "active" => Some(UserStatus::Active),
        "disabled" => Some(UserStatus::Disabled),
        "erased" => Some(UserStatus::Erased),
        _ => None,
    }
}
