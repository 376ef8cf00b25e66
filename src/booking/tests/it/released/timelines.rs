//! A history with the fields and decisions that format 11 adds to older commands.

use mesto_booking::model::{
    AccessCommand, Batch, CheckIn, DeskKind, DetailsChange, FurtherPeriod, Guest, ImportedDates,
    InvitedPlan, MeetingCommand, MemberRow, MembershipCommand, NewInfo, PayingChange, PeriodChange,
    PeriodKind, Person, PlanChange, Point, Role, RoomChange, RoomLimits, StatementCommand,
    TeamChange,
};
use mesto_booking::values::{
    Added, AddedChange, Change, DeskId, MembershipPlanId, Month, Since, SpaceId, TeamId, TokenHash,
    UserId,
};
use mesto_booking::{Actor, Command, Outcome, Placement, query};

use super::dates::{day, membership};
use crate::{
    commands,
    golden::password,
    retention::pass_until,
    world::{World, desk_draft, hour, moment},
};

const STAFF: Actor = Actor::Operator;

pub(super) fn world() -> World {
    let mut world = World::new();
    let space = world.make_space("nevsky", |it| it.rules.charge_no_shows = Added(Some(())));
    let anna = world.register("anna");
    let room = room_with_limits(&mut world, space);
    let plan = plan(&mut world);
    let team = paying_team(&mut world);

    let gleb = import_timeline(&mut world, plan);
    invite_with_plan(&mut world, plan);
    book_anyway(&mut world, anna, room);
    book_for_customers(&mut world, room);

    // Day 26 is the first of a month.
    pass_until(&mut world, moment(26, 9 * 60));
    world.must(STAFF, membership(MembershipCommand::DeleteTeam { since: Since, team }));
    world.must(STAFF, suspend(anna));
    expect_visitors_while_away(&mut world, space, gleb);

    let month = Month::of(day(1).date);
    world.must(STAFF, StatementCommand::Close { month }.into());
    world.must(Actor::System, StatementCommand::ContinueClosing.into());
    let code = AddedChange(Change::to("HALL".parse().ok()));
    let change = RoomChange::default();
    world.must(STAFF, Command::ChangeRoom { since: Since, desk: room, change, code });

    pass_until(&mut world, moment(100, 0));
    world.must(STAFF, StatementCommand::Close { month: month.next().next() }.into());
    world.must(Actor::System, StatementCommand::ContinueClosing.into());
    world
}

fn room_with_limits(world: &mut World, space: SpaceId) -> DeskId {
    let limits = RoomLimits {
        minimum_notice_minutes: Some(240),
        check_in: Some(Some(CheckIn { opens_minutes_before: 5, release_minutes_after: 10 })),
        ..RoomLimits::default()
    };
    let room = RoomChange {
        charge_percent: Added(Some(200)),
        limits: Added(Some(limits)),
        ..RoomChange::default()
    };

    let mut draft = desk_draft("R-1", None, Point { x: 100, y: 100 });
    draft.spec.kind = DeskKind::Room.stored();
    draft.spec.room = Added(Some(Box::new(room)));
    draft.spec.code = Added("ROOM".parse().ok());
    let hall = world.make_hall(space, "main");
    world.put_desks(hall, vec![draft])[0]
}

fn plan(world: &mut World) -> MembershipPlanId {
    let change = PlanChange { name: "Flex".parse().ok(), ..PlanChange::default() };
    let save = MembershipCommand::SavePlan { plan: None, change, expected_version: None };
    let Outcome::MembershipPlan(plan) = world.must(STAFF, membership(save)) else {
        panic!("a plan is saved");
    };
    plan.id
}

fn paying_team(world: &mut World) -> TeamId {
    let paying = PayingChange { pays: true, from: Month::of(day(1).date) };
    let change = TeamChange {
        name: "Acme".parse().ok(),
        pays_for_members: Added(Some(paying)),
        ..TeamChange::default()
    };
    let save =
        MembershipCommand::SaveTeam { since: Since, team: None, change, expected_version: None };
    let Outcome::Team(team) = world.must(STAFF, membership(save)) else {
        panic!("a team is saved");
    };
    team.id
}

/// The member is invited without a mail server, and again with one.
fn import_timeline(world: &mut World, plan: MembershipPlanId) -> UserId {
    let period = |kind, start, end| FurtherPeriod { kind, start: day(start), end: Some(day(end)) };
    let further = vec![
        period(PeriodKind::Team("Acme".parse().ok()), 5, 20),
        period(PeriodKind::Pause, 30, 35),
        period(PeriodKind::Plan(None), 40, 45),
        period(PeriodKind::Absence, 60, 70),
    ];
    let dates = ImportedDates {
        today: day(1).date,
        plan: Some(PeriodChange::from_day(Some(plan), day(1))),
        team: None,
        end: None,
        further: Added(Some(further)),
    };
    let row = MemberRow {
        email: "gleb@example.com".parse().unwrap(),
        name: None,
        role: None,
        plan: Some(plan),
        phone: Added(None),
        team: Added(None),
        dates: Added(Some(Box::new(dates))),
        customer_ref: Added(None),
        billing: Default::default(),
    };

    for has_mail_server in [false, true] {
        let has_mail_server = Added(Some(has_mail_server));
        let batch = Batch::Members {
            rows: vec![row.clone()],
            invite: true,
            has_mail_server,
            only_new: Added(None),
        };
        world.must(STAFF, batch.into());
    }
    query::user_by_email(&world.store, &row.email).unwrap().id
}

fn invite_with_plan(world: &mut World, plan: MembershipPlanId) {
    let hash = TokenHash::new([7; 32]);
    let invite = AccessCommand::CreateInvite {
        email: None,
        role: Role::Member,
        hash,
        ttl_ms: 60_000,
        emailed: Added(None),
        plan: Added(Some(InvitedPlan { id: plan, first_day: Some(day(10)) })),
    };
    world.must(STAFF, invite.into());

    let register = Command::RegisterUser {
        email: "dina@example.com".parse().unwrap(),
        display_name: None,
        password_hash: password(),
        invite: Some(hash),
    };
    world.must(Actor::System, register);
}

/// Only staff can book within the room's notice. The agenda is then saved without an email.
fn book_anyway(world: &mut World, user: UserId, desk: DeskId) {
    let too_soon = world.place(desk, hour(1, 9));
    let placement = Placement { overrides_rules: Added(Some(())), ..too_soon };
    for placement in [too_soon, placement] {
        world.submit(Actor::Member(user), commands::book(desk, placement)).result.unwrap_err();
    }
    let book = Command::CreateBooking { for_user: Some(user), desk, placement };
    let Outcome::Booking(booking) = world.must(STAFF, book) else {
        panic!("a booking is made");
    };

    let gleb =
        Person { email: "gleb@example.com".parse().ok(), name: None, is_picked: Added(None) };
    let invite = DetailsChange { attendees: Some(vec![gleb]), ..DetailsChange::default() };
    let agenda = DetailsChange {
        description: AddedChange(Change::to("Agenda".parse().ok())),
        is_silent: Added(Some(())),
        ..DetailsChange::default()
    };
    for change in [invite, agenda] {
        let booking = booking.id;
        let change =
            MeetingCommand::ChangeDetails { booking, change, expected_version: None, to: None };
        world.must(Actor::Member(user), change.into());
    }
}

/// Both names are one customer's, who comes on neither day.
fn book_for_customers(world: &mut World, desk: DeskId) {
    for (name, day) in [("Sea Lines", 2), ("Sea  Lines", 3)] {
        let guest = Some(Guest { name: name.parse().unwrap(), email: None });
        let book = StatementCommand::Book {
            is_visit: false,
            for_user: Some(UserId::NOBODY),
            desk,
            placement: world.place(desk, hour(day, 9)),
            info: Some(NewInfo { guest, ..NewInfo::default() }),
            occupied: Added(None),
        };
        world.must(STAFF, book.into());
    }
}

fn suspend(user: UserId) -> Command {
    Command::ChangeUser {
        user,
        role: None,
        disabled: Some(true),
        plan: AddedChange(Change::Keep),
        details: Added(None),
        expected_version: None,
    }
}

fn expect_visitors_while_away(world: &mut World, space: SpaceId, host: UserId) {
    let expect = |day| MeetingCommand::ExpectVisitor {
        space,
        person: Guest { name: "Courier".parse().unwrap(), email: None },
        host: Some(host),
        expected_at: moment(day, 600),
    };
    world.must(Actor::Member(host), expect(28).into());
    world.submit(Actor::Member(host), expect(31).into()).result.unwrap_err();
}
