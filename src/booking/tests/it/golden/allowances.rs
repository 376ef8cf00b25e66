//! Golden bytes of allowances, passes and teams.

use mesto_booking::model::{
    AccountEvent, Allowance, AllowanceKey, AllowanceSource, Charge, Cover, DeskKind, EventKinds,
    Grant, Left, MembershipChange, MembershipCommand, NextPlan, Pass, PlanChange, Quota, Team,
    TeamChange, TeamInvitation, TeamMembership, Terms, Unit,
};
use mesto_booking::values::{
    Added, AddedChange, Change, ClockChange, Email, LocalStart, MembershipPlanId, Month, Name,
    PassId, Since, TeamId, TeamInvitationId, UserId, ZoneId,
};
use mesto_booking::{Instant, Refusal};

use super::Golden;

#[test]
fn allowances_keep_their_bytes() {
    let mut golden = Golden::open("allowances");
    let since = Since;
    let user = UserId::from_number(1);
    let team = TeamId::from_number(2);
    let pass = PassId::from_number(3);
    let invitation = TeamInvitationId::from_number(4);
    let plan = Some(MembershipPlanId::from_number(5));
    let (name, email): (Name, Email) = ("A".parse().unwrap(), "a@b.cd".parse().unwrap());
    let date = "2026-10-25".parse().unwrap();
    let month = Month::from_number(6);
    let at = Instant::from_ms(7);
    let allowance = Allowance {
        unit: Unit::Days,
        amount: Some(8),
        kinds: [DeskKind::Room].into_iter().collect(),
        overage: true,
    };
    let allowances = vec![allowance];
    let zones = [ZoneId::from_number(9)];
    let expires_on = Some(date);
    let change = TeamChange {
        billing: Added(None),
        name: Some(name.clone()),
        allowances: Some(allowances.clone()),
        zones: Some(zones.into()),
        codes: Added(None),
        customer_ref: AddedChange(Change::Keep),
        pays_for_members: Added(None),
        billing_email: AddedChange(Change::Keep),
        from: AddedChange(Change::Keep),
        until: AddedChange(Change::Keep),
    };
    golden.pin(
        "commands",
        vec![
            MembershipCommand::SaveTeam {
                since,
                team: Some(team),
                change,
                expected_version: Some(1),
            },
            MembershipCommand::DeleteTeam { since, team },
            MembershipCommand::InviteToTeam { since, email: email.clone() },
            MembershipCommand::AcceptTeamInvitation { since, invitation },
            MembershipCommand::DeleteTeamInvitation { since, invitation },
            MembershipCommand::RemoveFromTeam { since, user },
            MembershipCommand::GivePass {
                details: Default::default(),
                since,
                user,
                allowance,
                expires_on,
            },
            MembershipCommand::RemovePass { since, user, pass, is_mistake: Added(None) },
        ],
    );
    golden.pin(
        "plan_change",
        PlanChange {
            allowances: Added(Some(allowances.clone())),
            charges_guests: Added(Some(true)),
            ..PlanChange::default()
        },
    );
    let next_plan = Change::Set(NextPlan { plan, from: month, starts_at: at });
    golden.pin(
        "membership_change",
        MembershipChange {
            next_team: Default::default(),
            team: Change::Set(team),
            manages_team: Some(true),
            next_plan,
            dated: Added(None),
        },
    );
    golden.pin(
        "team",
        Team {
            id: team,
            name: name.clone(),
            allowances: allowances.clone(),
            zones: zones.into(),
            members: 3,
            version: 4,
            codes: Added(None),
            customer_ref: Added(None),
            pays_for_members: Added(None),
            billing_email: Added(None),
            dates: Added(None),
        },
    );
    golden.pin(
        "team_membership",
        TeamMembership { joined_index: Default::default(), team, is_manager: true, joined_at: at },
    );
    golden.pin(
        "invitation",
        TeamInvitation { id: invitation, team, email, invited_by: user, expires_at: at },
    );
    golden.pin(
        "pass",
        Pass {
            name: Default::default(),
            id: pass,
            user,
            allowance,
            expires_on,
            used: 2,
            created_at: at,
            code: Added(None),
            covers_from: Added(None),
        },
    );
    golden.pin(
        "grant",
        Grant {
            access: Default::default(),
            name,
            allowances: allowances.clone(),
            charges_guests: true,
        },
    );
    golden.pin(
        "terms",
        Terms {
            plans_by_day: Added(None),
            paying_teams: Added(None),
            plan,
            plan_allowances: allowances,
            charges_guests: true,
            team: Some(team),
            team_allowances: Vec::new(),
            teams_by_day: Added(None),
        },
    );
    let charges = [
        (AllowanceSource::Plan, Cover::Excess),
        (AllowanceSource::Team(team), Cover::Overage),
        (AllowanceSource::Pass(pass), Cover::Included),
    ];
    let kind = DeskKind::Room;
    golden.pin(
        "charges",
        charges.map(|(source, cover)| Charge {
            allowance: AllowanceKey::of(source, &allowance),
            cover,
            kind,
            minutes: 90,
        }),
    );
    let clock_change = Added(Some(ClockChange { day: 0, minutes: -60 }));
    golden.pin("clock_change", LocalStart { date, minute: 1, clock_change });
    let quota = Quota::Allowance {
        kind,
        month,
        unit: Unit::Hours,
        max: 1,
        left: Left { days: 2, minutes: 3 },
    };
    golden.pin(
        "refusals",
        vec![
            Refusal::QuotaExceeded(quota),
            Refusal::TeamsOnly,
            Refusal::TeamNameTaken,
            Refusal::TeamInUse { members: 1 },
            Refusal::AlreadyInTeam,
            Refusal::PlanIsDefault,
        ],
    );
    golden.pin(
        "events",
        vec![
            AccountEvent::TeamSaved { team, dates: Added(None) },
            AccountEvent::TeamDeleted { team },
            AccountEvent::TeamSet { user, team: Some(team), is_manager: true },
            AccountEvent::TeamInvitationMade { team, invitation },
            AccountEvent::TeamInvitationRemoved { team, invitation },
            AccountEvent::NextPlanSet { user, plan, from: Some(month) },
            AccountEvent::PassGiven { user, pass },
            AccountEvent::PassRemoved { user, pass },
        ],
    );
    golden.pin("webhook_kinds", EventKinds::named(["pass_given"]).unwrap());
}
