//! Request and response bodies of teams, and of the invitations to them.

use mesto_booking::model::{
    Billing, MAX_TEAM_ZONES, Overage, PayingChange, Team, TeamChange, TeamInvitation, Unit,
};
use mesto_booking::values::{Added, AddedChange, Change, Month, Name};
use mesto_service::Failure;
use mesto_service::use_cases::{MyTeam, TeamMember, TeamRequest};
use serde::{Deserialize, Serialize};
use serde_json::Number;
use utoipa::ToSchema;

use super::{
    allowance::{AllowanceTermsBody, BalanceBody, OverageBody, UnitBody, decimal, kind_names},
    dates::text_of,
};
use crate::statements::wire::billing::{BillingBody, BillingPatch};
use crate::{
    statements::wire::price::first_month,
    statements::wire::usage::{DaysByKindBody, MinutesByKindBody},
    wire::{Fields, show_utc},
};

/// A team to create.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewTeam {
    /// Unique among teams; letter case does not count.
    #[schema(min_length = 1, max_length = 60, example = "Acme")]
    pub name: String,
    /// Shared by its members each month; at most one for each kind.
    #[serde(default)]
    #[schema(max_items = 3)]
    pub allowances: Option<Vec<AllowanceTermsBody>>,
    /// The zones that are kept for it, by id, name or kind. Only the teams that list a zone can book it.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub zones: Option<Vec<String>>,
    /// The first local day on which it pays and is invoiced; today if left out.
    #[serde(default)]
    #[schema(format = Date)]
    pub from: Option<String>,
    /// The last such day.
    #[serde(default)]
    #[schema(format = Date)]
    pub until: Option<String>,
    /// The code of its line on the statement.
    #[serde(default)]
    #[schema(max_length = 40)]
    pub code: Option<String>,
    /// Its number in your accounting program.
    #[serde(default)]
    #[schema(max_length = 40)]
    pub customer_ref: Option<String>,
    /// The details on its invoices.
    #[serde(default)]
    pub billing: Option<BillingPatch>,
    /// Whether its members' lines go on its invoice.
    #[serde(default)]
    pub pays_for_members: Option<bool>,
    /// The first month for which `pays_for_members` holds. Without it, that is all open months.
    #[serde(default)]
    #[schema(example = "2027-03")]
    pub pays_from: Option<String>,
    /// The email address on its invoices.
    #[serde(default)]
    #[schema(max_length = 254)]
    pub billing_email: Option<String>,
}

/// Changes to a team. A field that is left out stays as it is.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TeamPatch {
    /// Unique among teams; letter case does not count.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 60)]
    pub name: Option<String>,
    /// Replaces its allowances, from the start of the current month; none if empty or `null`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<AllowanceTermsBody>>, max_items = 3)]
    pub allowances: Change<Vec<AllowanceTermsBody>>,
    /// Replaces the zones that are kept for it; none if empty or `null`.
    #[serde(default)]
    #[schema(value_type = Option<Vec<String>>, max_items = 50)]
    pub zones: Change<Vec<String>>,
    /// The first local day on which it pays and is invoiced; `null` for the day of its creation.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = Date)]
    pub from: Change<String>,
    /// The last such day; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = Date)]
    pub until: Change<String>,
    /// The code of its line on the statement; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub code: Change<String>,
    /// Its number in your accounting program; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub customer_ref: Change<String>,
    /// The details on invoices; `null` removes all of them.
    #[serde(default)]
    #[schema(value_type = Option<BillingPatch>)]
    pub billing: Change<BillingPatch>,
    /// Whether its members' lines go on its invoice.
    #[serde(default)]
    pub pays_for_members: Option<bool>,
    /// The first month for which `pays_for_members` holds. Without it, that is all open months.
    #[serde(default)]
    #[schema(example = "2027-03")]
    pub pays_from: Option<String>,
    /// The email address on its invoices; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 254)]
    pub billing_email: Change<String>,
}

/// A team.
#[derive(Debug, Serialize, ToSchema)]
pub struct TeamBody {
    /// Its id.
    #[schema(example = "tem_0000000002000")]
    pub id: String,
    /// Its name.
    pub name: String,
    /// Shared by its members each month.
    pub allowances: Vec<AllowanceTermsBody>,
    /// The ids of the zones that are kept for it.
    pub zones: Vec<String>,
    /// Its first day; left out unless one was entered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub from: Option<String>,
    /// Its last day; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub until: Option<String>,
    /// Its code on the statement; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// Its customer number; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer_ref: Option<String>,
    /// The details on its invoices; left out without any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub billing: Option<BillingBody>,
    /// Whether its members' lines go on its invoice.
    pub pays_for_members: bool,
    /// The first month for which that holds; left out if it holds for all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pays_from: Option<String>,
    /// The email address on its invoices; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub billing_email: Option<String>,
    /// How many users are in it.
    pub members: u32,
    /// Counts its changes; also the `ETag`.
    pub version: u32,
}

/// The caller's team in one month.
#[derive(Debug, Serialize, ToSchema)]
pub struct MyTeamBody {
    /// The team's id.
    pub id: String,
    /// The team's name.
    pub name: String,
    /// Whether the caller manages it.
    pub manages_team: bool,
    /// The local month.
    #[schema(example = "2026-03")]
    pub month: String,
    /// Its allowances, with the use of the whole team.
    pub allowances: Vec<BalanceBody>,
    /// Its members; empty unless the caller manages it.
    pub members: Vec<TeamMemberBody>,
    /// Its open invitations; empty unless the caller manages it.
    pub invitations: Vec<TeamInvitationBody>,
}

/// A member of a team, with their use in one month.
#[derive(Debug, Serialize, ToSchema)]
pub struct TeamMemberBody {
    /// The user's id.
    pub user: String,
    /// The email address.
    pub email: Option<String>,
    /// The display name.
    pub name: Option<String>,
    /// Whether the member has left. They are listed for the months in which they were in the team, or that it pays for.
    pub has_left: bool,
    /// Whether the member manages the team.
    pub manages_team: bool,
    /// The member's own bookings while in the team, upcoming ones included.
    pub minutes: MinutesByKindBody,
    /// The dates of those bookings.
    pub days: DaysByKindBody,
    /// The member's share of each of the team's allowances.
    pub charged: Vec<ShareBody>,
    /// The member's share of the team's overage.
    pub overage: OverageBody,
}

/// A member's share of a team's allowance.
#[derive(Debug, Serialize, ToSchema)]
pub struct ShareBody {
    /// The unit of `used`.
    pub unit: UnitBody,
    /// The allowance's kinds of desks; all if empty.
    pub kinds: Vec<String>,
    /// Without overage.
    #[schema(value_type = f64)]
    pub used: Number,
}

/// An invitation to a team to be made.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewTeamInvitation {
    /// The address to invite.
    #[schema(example = "member@example.com", max_length = 254)]
    pub email: String,
}

/// An invitation to a team.
#[derive(Debug, Serialize, ToSchema)]
pub struct TeamInvitationBody {
    /// Its id.
    #[schema(example = "tin_0000000002000")]
    pub id: String,
    /// The team's id.
    pub team: String,
    /// The team's name, in the list of the caller's invitations; absent elsewhere.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub team_name: Option<String>,
    /// The invited address.
    pub email: String,
    /// Until when it can be accepted.
    pub expires_at: String,
}

impl From<NewTeam> for TeamPatch {
    fn from(new: NewTeam) -> Self {
        Self {
            name: Some(new.name),
            allowances: Change::to(new.allowances),
            zones: Change::to(new.zones),
            from: Change::set_or_keep(new.from),
            until: Change::set_or_keep(new.until),
            code: Change::set_or_keep(new.code),
            customer_ref: Change::set_or_keep(new.customer_ref),
            billing: Change::set_or_keep(new.billing),
            pays_for_members: new.pays_for_members,
            pays_from: new.pays_from,
            billing_email: Change::set_or_keep(new.billing_email),
        }
    }
}

impl TeamPatch {
    pub fn parse(self) -> Result<TeamRequest, Failure> {
        let mut fields = Fields::new();
        let texts = [&self.from, &self.until, &self.code, &self.customer_ref, &self.billing_email];
        if self.name.is_none()
            && self.allowances.is_keep()
            && self.zones.is_keep()
            && self.billing.is_keep()
            && self.pays_for_members.is_none()
            && texts.iter().all(|text| text.is_keep())
        {
            fields.refuse("", "empty", "name something to change");
        }

        // `null` means the same as an empty list.
        let zones = self.zones.new_value().map(Option::unwrap_or_default);
        if let Some(zones) = &zones {
            let why = format!("list at most {MAX_TEAM_ZONES}");
            fields.check_length("/zones", zones.len(), 0..=MAX_TEAM_ZONES, why);
        }

        let pays_from = first_month(&mut fields, "/pays_from", self.pays_from.as_deref());
        if self.pays_from.is_some() && self.pays_for_members.is_none() {
            fields.refuse("/pays_for_members", "missing_field", "is needed with `pays_from`");
        }
        let from = pays_from.unwrap_or(Month::FIRST);
        let paying = self.pays_for_members.map(|pays| PayingChange { pays, from });

        let allowances = self.allowances.new_value().map(Option::unwrap_or_default);
        let codes =
            AllowanceTermsBody::codes(self.code.as_ref(), allowances.as_deref(), &mut fields);
        let change = TeamChange {
            from: AddedChange(fields.date_change("/from", self.from.as_ref())),
            until: AddedChange(fields.date_change("/until", self.until.as_ref())),
            codes: Added(Some(codes)),
            customer_ref: AddedChange(
                fields.optional_text_change("/customer_ref", self.customer_ref.as_ref()),
            ),
            billing: Added(BillingPatch::parse(self.billing.as_ref(), &mut fields)),
            pays_for_members: Added(paying),
            billing_email: AddedChange(
                fields.optional_text_change("/billing_email", self.billing_email.as_ref()),
            ),
            name: self.name.and_then(|name| fields.text("/name", &name)),
            allowances: allowances.map(|all| AllowanceTermsBody::parse_all(&all, &mut fields)),
            zones: None,
        };
        fields.finish(Some(TeamRequest { change, zones }))
    }
}

impl TeamBody {
    #[must_use]
    pub fn with_billing(self, billing: Option<Billing>) -> Self {
        Self { billing: billing.map(BillingBody::show), ..self }
    }

    pub fn show(team: &Team) -> Self {
        let paying = team.paying_months().latest();
        Self {
            id: team.id.to_string(),
            name: team.name.to_string(),
            allowances: AllowanceTermsBody::show_all(&team.allowances, team.codes.as_ref()),
            from: text_of(team.dates.and_then(|dates| dates.from)),
            until: text_of(team.dates.and_then(|dates| dates.until)),
            code: text_of(team.codes.as_ref().and_then(|codes| codes.own.as_ref())),
            customer_ref: text_of(team.customer_ref.as_ref()),
            billing: None,
            pays_for_members: paying.pays,
            pays_from: text_of(Some(paying.from).filter(|from| *from != Month::FIRST)),
            billing_email: text_of(team.billing_email.as_ref()),
            zones: team.zones.iter().map(ToString::to_string).collect(),
            members: team.members,
            version: team.version,
        }
    }
}

impl MyTeamBody {
    pub fn show(mine: &MyTeam) -> Self {
        Self {
            id: mine.team.id.to_string(),
            name: mine.team.name.to_string(),
            manages_team: mine.is_manager,
            month: mine.month.to_string(),
            allowances: mine.balances.iter().map(BalanceBody::show).collect(),
            members: mine.members.iter().map(TeamMemberBody::show).collect(),
            invitations: mine
                .invitations
                .iter()
                .map(|invitation| TeamInvitationBody::show(invitation, None))
                .collect(),
        }
    }
}

impl TeamMemberBody {
    fn show(TeamMember { user, has_left, used, charged }: &TeamMember) -> Self {
        let shares = charged.iter().map(|line| ShareBody {
            unit: line.unit.unwrap_or(Unit::Hours).into(),
            kinds: kind_names(line.kinds),
            used: decimal(line.hundredths(line.used)),
        });
        Self {
            user: user.id.to_string(),
            email: user.email.as_ref().map(ToString::to_string),
            name: user.display_name.as_ref().map(ToString::to_string),
            has_left: *has_left,
            manages_team: !has_left && user.team.is_some_and(|team| team.is_manager),
            minutes: MinutesByKindBody::show(|kind| used.booked_minutes(kind, false)),
            days: DaysByKindBody::show(used),
            charged: shares.collect(),
            overage: Overage::of(charged).into(),
        }
    }
}

impl TeamInvitationBody {
    pub fn show(invitation: &TeamInvitation, team: Option<&Name>) -> Self {
        Self {
            id: invitation.id.to_string(),
            team: invitation.team.to_string(),
            team_name: team.map(ToString::to_string),
            email: invitation.email.to_string(),
            expires_at: show_utc(invitation.expires_at),
        }
    }
}
