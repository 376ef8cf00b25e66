//! A history for a trace with the commands and refusals of teams, passes and allowances.

use mesto_booking::model::{
    AccessCommand, AccountDetailsChange, Allowance, DeskKind, MembershipChange, MembershipCommand,
    PlanChange, Point, TeamChange, Unit, ZoneDraft,
};
use mesto_booking::values::{Added, AddedChange, Change, Since};
use mesto_booking::{Actor, Command, Outcome, Refusal};

use crate::{
    commands,
    world::{World, desk_draft, hall_draft, hour},
};

fn submit(world: &mut World, actor: Actor, command: MembershipCommand) -> Result<Outcome, Refusal> {
    let since = Since;
    world.submit(actor, Command::Membership { since, command }).result
}

pub(super) fn world() -> World {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let mut draft = hall_draft("main");
    draft.zones = vec![ZoneDraft {
        id: None,
        name: "Quiet".parse().unwrap(),
        kind: "quiet".parse().unwrap(),
        rules: Default::default(),
    }];
    let (hall, zones) = world.put_hall(space, None, draft);
    let kept =
        world.put_desks(hall, vec![desk_draft("A-1", Some(zones[0]), Point { x: 100, y: 100 })])[0];
    let anna = world.register("anna");
    let boris = world.register("boris");
    let since = Since;
    let staff = Actor::Operator;
    let manager = Actor::Member(anna);
    let member = Actor::Member(boris);
    let one_day = Allowance {
        unit: Unit::Days,
        amount: Some(1),
        kinds: [DeskKind::Desk].into_iter().collect(),
        overage: false,
    };
    let book = |world: &mut World, day| {
        let command = commands::book(kept, world.place(kept, hour(day, 9)));
        world.submit(member, command).result
    };

    let save = || MembershipCommand::SaveTeam {
        since,
        team: None,
        change: TeamChange {
            billing: Added(None),
            name: "Acme".parse().ok(),
            allowances: Some(vec![one_day]),
            zones: Some([zones[0]].into()),
            codes: Added(None),
            customer_ref: AddedChange(Change::Keep),
            pays_for_members: Added(None),
            billing_email: AddedChange(Change::Keep),
            from: AddedChange(Change::Keep),
            until: AddedChange(Change::Keep),
        },
        expected_version: None,
    };
    let Ok(Outcome::Team(team)) = submit(&mut world, staff, save()) else {
        panic!("another outcome")
    };
    submit(&mut world, staff, save()).unwrap_err();
    let set_team = |team: Option<_>| Command::ChangeUser {
        user: anna,
        role: None,
        disabled: None,
        plan: AddedChange(Change::Keep),
        details: Added(Some(AccountDetailsChange {
            membership: MembershipChange {
                next_team: Default::default(),
                team: Change::to(team),
                manages_team: Some(team.is_some()),
                next_plan: Change::Keep,
                dated: Added(None),
            },
            ..AccountDetailsChange::default()
        })),
        expected_version: None,
    };
    world.must(staff, set_team(Some(team.id)));
    book(&mut world, 1).unwrap_err();

    let invite = |world: &mut World| {
        let email = "boris@example.com".parse().unwrap();
        submit(world, manager, MembershipCommand::InviteToTeam { since, email })
    };
    for accepts in [false, true] {
        let Ok(Outcome::TeamInvitation(made)) = invite(&mut world) else {
            panic!("another outcome")
        };
        let invitation = made.id;
        let answer = if accepts {
            MembershipCommand::AcceptTeamInvitation { since, invitation }
        } else {
            MembershipCommand::DeleteTeamInvitation { since, invitation }
        };
        submit(&mut world, member, answer).unwrap();
    }
    invite(&mut world).unwrap_err();

    let give = MembershipCommand::GivePass {
        details: Default::default(),
        since,
        user: boris,
        allowance: one_day,
        expires_on: None,
    };
    let Ok(Outcome::Pass(pass)) = submit(&mut world, staff, give) else {
        panic!("another outcome")
    };
    book(&mut world, 1).unwrap();
    book(&mut world, 2).unwrap();
    book(&mut world, 3).unwrap_err();
    let user = boris;
    let pass = pass.id;
    submit(
        &mut world,
        staff,
        MembershipCommand::RemovePass { since, user, pass, is_mistake: Added(None) },
    )
    .unwrap();

    let delete = || MembershipCommand::DeleteTeam { since, team: team.id };
    submit(&mut world, staff, delete()).unwrap_err();
    submit(&mut world, manager, MembershipCommand::RemoveFromTeam { since, user }).unwrap();
    world.must(staff, set_team(None));
    submit(&mut world, staff, delete()).unwrap();

    let save = MembershipCommand::SavePlan {
        plan: None,
        change: PlanChange {
            name: "Flex".parse().ok(),
            allowances: Added(Some(vec![one_day])),
            ..PlanChange::default()
        },
        expected_version: None,
    };
    let Ok(Outcome::MembershipPlan(plan)) = submit(&mut world, staff, save) else {
        panic!("another outcome")
    };
    let settings = AccessCommand::ChangeSettings {
        front_desk_changes_amounts: Default::default(),
        legal_links: Default::default(),
        allowed_origins: Default::default(),
        registration: None,
        verify_email: None,
        language: None,
        expected_version: None,
        refuse_common_passwords: Added(None),
        retention: Added(None),
        front_desk_sees_members: Added(None),
        default_plan: AddedChange(Change::Set(plan.id)),
    };
    world.must(staff, Command::Access(settings));
    submit(&mut world, staff, MembershipCommand::DeletePlan { plan: plan.id }).unwrap_err();
    world
}
