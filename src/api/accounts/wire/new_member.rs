//! The request body with which staff add a member.

use mesto_booking::model::Period;
use mesto_service::Failure;
use mesto_service::use_cases::NewMember;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::wire::Fields;

/// A member to add.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewMemberRequest {
    /// The address, which must have no account yet.
    #[schema(example = "anna@example.com", max_length = 254)]
    pub email: String,
    /// The display name.
    #[serde(default)]
    #[schema(max_length = 100)]
    pub display_name: Option<String>,
    /// The phone number.
    #[serde(default)]
    #[schema(max_length = 60)]
    pub phone: Option<String>,
    /// The member's number in your own system, by which `GET /admin/users` finds them.
    #[serde(default)]
    #[schema(max_length = 40)]
    pub customer_ref: Option<String>,
    /// The membership plan, by id or name.
    #[serde(default)]
    #[schema(example = "Flex")]
    pub plan: Option<String>,
    /// With `plan`: its first local day; today if left out.
    #[serde(default)]
    #[schema(format = Date)]
    pub plan_from: Option<String>,
    /// With `plan`: its last day.
    #[serde(default)]
    #[schema(format = Date)]
    pub plan_until: Option<String>,
    /// The team, by id or name.
    #[serde(default)]
    pub team: Option<String>,
    /// With `team`: the first local day in it; today if left out.
    #[serde(default)]
    #[schema(format = Date)]
    pub team_from: Option<String>,
    /// With `team`: the last day in it.
    #[serde(default)]
    #[schema(format = Date)]
    pub team_until: Option<String>,
    /// Whether the member is emailed a link that sets their first password; `false` if left out.
    #[serde(default)]
    pub invite: bool,
}

impl NewMemberRequest {
    pub fn parse(&self) -> Result<NewMember, Failure> {
        let mut fields = Fields::new();
        let email = fields.text("/email", &self.email);
        let name = given(&self.display_name).and_then(|text| fields.text("/display_name", text));
        let phone = given(&self.phone).and_then(|text| fields.text("/phone", text));
        let customer_ref =
            given(&self.customer_ref).and_then(|text| fields.text("/customer_ref", text));

        let plan_dates =
            period(&mut fields, "plan", [&self.plan, &self.plan_from, &self.plan_until]);
        let team_dates =
            period(&mut fields, "team", [&self.team, &self.team_from, &self.team_until]);

        fields.finish(email.map(|email| NewMember {
            email,
            name,
            phone,
            customer_ref,
            plan: given(&self.plan).map(str::to_owned),
            plan_dates,
            team: given(&self.team).map(str::to_owned),
            team_dates,
            invite: self.invite,
        }))
    }
}

/// Other systems send an empty text for a field that they have no value for.
#[expect(clippy::ref_option, reason = "every caller has a field of this type")]
fn given(field: &Option<String>) -> Option<&str> {
    field.as_deref().map(str::trim).filter(|text| !text.is_empty())
}

/// Parses the dates of the field `name`, which they must not come without.
fn period(fields: &mut Fields, name: &str, [own, from, until]: [&Option<String>; 3]) -> Period {
    let period = Period {
        from: given(from).and_then(|text| fields.parse(&format!("/{name}_from"), text)),
        until: given(until).and_then(|text| fields.parse(&format!("/{name}_until"), text)),
    };
    if period != Period::default() && given(own).is_none() {
        fields.refuse(&format!("/{name}"), "missing_field", "is needed with its dates");
    }
    period
}
