//! Request and response bodies of membership plans.

use mesto_booking::model::{MAX_HOURS_PER_MONTH, MAX_PLAN_PLACES, MembershipPlan, PlanChange};
use mesto_booking::values::{Added, Change, MINUTE_MS};
use mesto_service::Failure;
use mesto_service::use_cases::{MemberMonth, PlanRequest};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    allowance::{AllowanceTermsBody, BalanceBody},
    dates::text_of,
};
use crate::wire::Fields;

/// A membership plan to create.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewMembershipPlan {
    /// Unique among plans; letter case does not count.
    #[schema(min_length = 1, max_length = 60, example = "Flex 40")]
    pub name: String,
    /// The spaces that members may book, by id or slug; all if empty or left out.
    #[serde(default)]
    #[schema(max_items = 200)]
    pub spaces: Option<Vec<String>>,
    /// The zones that members may book, by id, name or kind; all desks if empty or left out.
    #[serde(default)]
    #[schema(max_items = 200)]
    pub zones: Option<Vec<String>>,
    /// Any of `desk`, `room` and `parking`; all if empty or left out.
    #[serde(default)]
    pub kinds: Option<Vec<String>>,
    /// The hours that a member may book in a local month; unlimited if left out.
    #[serde(default)]
    #[schema(maximum = 9999)]
    pub hours_per_month: Option<u16>,
    /// The allowances of each month; at most one for each kind. `hours_per_month` is a cap on top of them.
    #[serde(default)]
    #[schema(max_items = 3)]
    pub allowances: Option<Vec<AllowanceTermsBody>>,
    /// Whether the bookings of a member's guests are charged to the member's allowances; `false` if left out.
    #[serde(default)]
    pub charge_guests: Option<bool>,
    /// The code of its line on the statement.
    #[serde(default)]
    #[schema(max_length = 40)]
    pub code: Option<String>,
}

/// Changes to a membership plan. A field that is left out stays as it is.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MembershipPlanChange {
    /// Unique among plans; letter case does not count.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 60)]
    pub name: Option<String>,
    /// The spaces that members may book, by id or slug; all if empty or `null`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<String>>, max_items = 200)]
    pub spaces: Change<Vec<String>>,
    /// The zones that members may book, by id, name or kind; all desks if empty or `null`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<String>>, max_items = 200)]
    pub zones: Change<Vec<String>>,
    /// Any of `desk`, `room` and `parking`; all if empty or `null`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<String>>)]
    pub kinds: Change<Vec<String>>,
    /// The hours that a member may book in a local month; `null` is unlimited.
    #[serde(default)]
    #[schema(value_type = Option<u16>, maximum = 9999)]
    pub hours_per_month: Change<u16>,
    /// Replaces the allowances, from the start of the current month; none if empty or `null`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<AllowanceTermsBody>>, max_items = 3)]
    pub allowances: Change<Vec<AllowanceTermsBody>>,
    /// Whether the bookings of a member's guests are charged to the member's allowances.
    #[serde(default)]
    pub charge_guests: Option<bool>,
    /// The code of its line on the statement; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub code: Change<String>,
}

/// The terms of a membership plan. An empty list allows everything.
#[derive(Debug, Serialize, ToSchema)]
pub struct PlanTermsBody {
    /// Its name.
    pub name: String,
    /// The ids of its spaces.
    pub spaces: Vec<String>,
    /// The ids of its zones.
    pub zones: Vec<String>,
    /// Its kinds of desks.
    pub kinds: Vec<String>,
    /// The hours in a local month; `null` is unlimited.
    pub hours_per_month: Option<u16>,
    /// The allowances of each month.
    pub allowances: Vec<AllowanceTermsBody>,
    /// Whether the bookings of a member's guests are charged to the member's allowances.
    pub charge_guests: bool,
    /// Its code on the statement; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
}

/// A membership plan.
#[derive(Debug, Serialize, ToSchema)]
pub struct MembershipPlanBody {
    /// Its id.
    #[schema(example = "pln_0000000002000")]
    pub id: String,
    /// The plan's terms.
    #[serde(flatten)]
    pub terms: PlanTermsBody,
    /// How many users have it.
    pub members: u32,
    /// Counts its changes; also the `ETag`.
    pub version: u32,
}

/// A member's plan and the remaining allowance for a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct AllowanceBody {
    /// The plan of that month, which may be the default plan; `null` for a member without one.
    pub plan: Option<PlanTermsBody>,
    /// The local month.
    #[schema(example = "2026-03")]
    pub month: String,
    /// The minutes of the member's own bookings in the month, past and upcoming.
    pub booked_minutes: u64,
    /// The minutes that can still be booked under `hours_per_month`; `null` if there is no such cap.
    pub left_minutes: Option<u64>,
    /// The allowances of the plan, the team and the passes, in the order in which they are charged.
    pub allowances: Vec<BalanceBody>,
}

impl From<NewMembershipPlan> for MembershipPlanChange {
    fn from(new: NewMembershipPlan) -> Self {
        Self {
            name: Some(new.name),
            spaces: Change::to(new.spaces),
            zones: Change::to(new.zones),
            kinds: Change::to(new.kinds),
            hours_per_month: Change::to(new.hours_per_month),
            allowances: Change::set_or_keep(
                new.allowances.filter(|allowances| !allowances.is_empty()),
            ),
            charge_guests: new.charge_guests.filter(|on| *on),
            code: Change::set_or_keep(new.code),
        }
    }
}

impl MembershipPlanChange {
    pub fn parse(self) -> Result<PlanRequest, Failure> {
        let mut fields = Fields::new();
        if self.is_empty() {
            fields.refuse("", "empty", "name something to change");
        }

        // `null` means the same as an empty list.
        let spaces = self.spaces.new_value().map(Option::unwrap_or_default);
        let zones = self.zones.new_value().map(Option::unwrap_or_default);
        let kinds = self.kinds.new_value().map(Option::unwrap_or_default);
        let allowances = self.allowances.new_value().map(Option::unwrap_or_default);

        for (pointer, list) in [("/spaces", &spaces), ("/zones", &zones), ("/kinds", &kinds)] {
            if let Some(list) = list {
                let why = format!("list at most {MAX_PLAN_PLACES}");
                fields.check_length(pointer, list.len(), 0..=MAX_PLAN_PLACES, why);
            }
        }
        if self.hours_per_month.value() > Some(MAX_HOURS_PER_MONTH) {
            let why = format!("it is 0 to {MAX_HOURS_PER_MONTH}, or null for no limit");
            fields.refuse("/hours_per_month", "out_of_range", why);
        }

        let name = self.name.and_then(|name| fields.text("/name", &name));
        let kinds = kinds.map(|kinds| {
            kinds
                .iter()
                .enumerate()
                .filter_map(|(number, kind)| fields.parse(&format!("/kinds/{number}"), kind))
                .collect()
        });
        let codes =
            AllowanceTermsBody::codes(self.code.as_ref(), allowances.as_deref(), &mut fields);
        let allowances = allowances.map(|all| AllowanceTermsBody::parse_all(&all, &mut fields));

        let change = PlanChange {
            allowances: Added(allowances),
            charges_guests: Added(self.charge_guests),
            codes: Added(Some(codes)),
            name,
            kinds,
            hours_per_month: self.hours_per_month,
            ..PlanChange::default()
        };
        fields.finish(Some(PlanRequest { change, spaces, zones }))
    }

    fn is_empty(&self) -> bool {
        self.spaces.is_keep()
            && self.zones.is_keep()
            && self.kinds.is_keep()
            && self.name.is_none()
            && self.hours_per_month.is_keep()
            && self.allowances.is_keep()
            && self.charge_guests.is_none()
            && self.code.is_keep()
    }
}

impl PlanTermsBody {
    pub fn show(plan: &MembershipPlan) -> Self {
        Self {
            name: plan.name.to_string(),
            spaces: plan.spaces.iter().map(ToString::to_string).collect(),
            zones: plan.zones.iter().map(ToString::to_string).collect(),
            kinds: plan.kinds.iter().map(|kind| kind.name().to_owned()).collect(),
            hours_per_month: plan.hours_per_month,
            allowances: AllowanceTermsBody::show_all(plan.allowances(), plan.codes.as_ref()),
            code: text_of(plan.codes.as_ref().and_then(|codes| codes.own.as_ref())),
            charge_guests: plan.charges_guests.is_some(),
        }
    }
}

impl MembershipPlanBody {
    pub fn show(plan: &MembershipPlan) -> Self {
        Self {
            id: plan.id.to_string(),
            terms: PlanTermsBody::show(plan),
            members: plan.members,
            version: plan.version,
        }
    }
}

impl AllowanceBody {
    pub fn show(allowance: &MemberMonth) -> Self {
        Self {
            plan: allowance.plan.as_ref().map(PlanTermsBody::show),
            month: allowance.month.to_string(),
            booked_minutes: allowance.booked_ms / MINUTE_MS,
            left_minutes: allowance.left_ms().map(|ms| ms / MINUTE_MS),
            allowances: allowance.balances.iter().map(BalanceBody::show).collect(),
        }
    }
}
