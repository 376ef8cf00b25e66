//! Teams: the people of one company, who share allowances and may have zones to themselves.

use super::{
    allowance::{self, Allowance},
    paying::{MAX_PAYING_CHANGES, PayingChange, PayingMonths},
    timeline::Period,
};
use crate::model::{BillingChange, Codes, CodesChange, Invalid, User};
use crate::values::{
    Added, AddedChange, Code, DAY_MS, Email, Instant, Limit, LocalDate, Name, TeamId,
    TeamInvitationId, UserId, ZoneId,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The most teams of a cluster. One that has ended stays, for its invoices.
pub const MAX_TEAMS: Limit = Limit::raised(2_000, 50_000);
/// The most zones that are kept for one team.
pub const MAX_TEAM_ZONES: usize = 50;
/// The most open invitations of one team, and the most for one address.
pub const MAX_TEAM_INVITATIONS: Limit = Limit::raised(50, 500);
/// How long an invitation to a team is open.
pub const TEAM_INVITATION_TTL_MS: u64 = 14 * DAY_MS;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Team {
    pub id: TeamId,
    /// Unique among teams.
    pub name: Name,
    /// Shared by all its members, each month.
    pub allowances: Vec<Allowance>,
    /// A zone that any team lists can be booked only by the teams that list it.
    pub zones: BTreeSet<ZoneId>,
    /// How many users are in it.
    pub members: u32,
    /// Counts changes of everything but `members`, from 1.
    pub version: u32,
    /// The dates on which it pays and is invoiced, as far as staff have entered any.
    pub dates: Added<10, Period>,
    pub codes: Added<10, Codes>,
    /// Its number in the owner's accounting program.
    pub customer_ref: Added<10, Code>,
    /// When its members' lines go on its invoice; `None` for never.
    pub pays_for_members: Added<11, PayingMonths>,
    pub billing_email: Added<11, Email>,
}

impl Team {
    pub fn paying_months(&self) -> PayingMonths {
        self.pays_for_members.cloned().unwrap_or_default()
    }
}

/// Changes to a team. A field that is `None` or `Keep` stays as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamChange {
    pub name: Option<Name>,
    pub allowances: Option<Vec<Allowance>>,
    pub zones: Option<BTreeSet<ZoneId>>,
    pub from: AddedChange<10, LocalDate>,
    pub until: AddedChange<10, LocalDate>,
    pub codes: Added<10, CodesChange>,
    pub customer_ref: AddedChange<10, Code>,
    pub pays_for_members: Added<11, PayingChange>,
    pub billing_email: AddedChange<11, Email>,
    /// They are stored apart from the team.
    pub billing: Added<12, BillingChange>,
}

impl TeamChange {
    /// The team after the change, with its old version.
    pub(crate) fn applied_to(self, team: Team) -> Result<Team, Invalid> {
        let old_dates = team.dates.unwrap_or_default();
        let dates = Period {
            from: self.from.applied_to(old_dates.from),
            until: self.until.applied_to(old_dates.until),
        };
        let codes = self.codes.into_inner().unwrap_or_default();

        let mut paying = team.paying_months();
        if let Some(change) = self.pays_for_members.get() {
            paying = paying.changed(change);
        }
        if paying.0.len() > MAX_PAYING_CHANGES {
            return Err(Invalid::DateOutOfRange);
        }

        let team = Team {
            pays_for_members: Added((!paying.0.is_empty()).then_some(paying)),
            billing_email: Added(self.billing_email.0.applied_to(team.billing_email.into_inner())),
            dates: Added((dates != Period::default()).then_some(dates)),
            codes: Added(codes.applied_to(team.codes.into_inner())),
            customer_ref: Added(self.customer_ref.0.applied_to(team.customer_ref.into_inner())),
            name: self.name.unwrap_or(team.name),
            allowances: self.allowances.unwrap_or(team.allowances),
            zones: self.zones.unwrap_or(team.zones),
            ..team
        };

        if team.zones.len() > MAX_TEAM_ZONES {
            return Err(Invalid::TeamZones);
        }
        allowance::validate(&team.allowances)?;
        Ok(team)
    }
}

/// A user's place in a team.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamMembership {
    pub team: TeamId,
    pub is_manager: bool,
    /// Managers see no booking that ended before this.
    pub joined_at: Instant,
    /// The log index of joining.
    pub joined_index: Added<9, u64>,
}

/// A user who has left a team, which may still pay for some of their bookings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerMember {
    pub user: UserId,
    /// The last membership and its end, unless that was before format 9.
    pub ended: Option<(TeamMembership, Instant)>,
}

/// A manager's invitation. It admits nobody to the cluster: only an account with this address can
/// accept it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamInvitation {
    pub id: TeamInvitationId,
    pub team: TeamId,
    pub email: Email,
    pub invited_by: UserId,
    pub expires_at: Instant,
}

impl User {
    pub fn team(&self) -> Option<TeamId> {
        self.team.map(|membership| membership.team)
    }

    /// The team that the user manages, unless the account is suspended.
    pub fn managed_team(&self) -> Option<TeamId> {
        let managed = self.team.filter(|membership| membership.is_manager && self.is_active());
        managed.map(|membership| membership.team)
    }
}
