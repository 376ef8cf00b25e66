//! A history with the commands and records of membership dates and amendments.

use mesto_booking::model::{
    AccountDetailsChange, Amendment, CodesChange, DatedChange, DayStart, DeskChange,
    MembershipChange, MembershipCommand, PeriodChange, PlanChange, StatementCommand,
};
use mesto_booking::values::{Added, AddedChange, Change, Month, Since, UserId};
use mesto_booking::{Actor, Command, Outcome, Refusal};

use crate::{
    retention::pass_until,
    world::{World, hour, local_of, moment},
};

pub(crate) fn day(number: u64) -> DayStart {
    let at = moment(number, 0);
    DayStart { date: local_of(at).date, at }
}

pub(super) fn membership(command: MembershipCommand) -> Command {
    Command::Membership { since: Since, command }
}

pub(super) fn end(user: UserId, end: DayStart) -> Command {
    let expected_version = None;
    membership(MembershipCommand::EndMembership {
        since: Since,
        user,
        end,
        cancel_bookings: true,
        expected_version,
    })
}

pub(crate) fn world(format: u32) -> World {
    let mut world = World { format, ..World::new() };
    let (_, _, desk) = world.make_one_desk();
    let [anna, boris] = ["anna", "boris"].map(|name| world.register(name));
    let staff = Actor::Operator;
    let today = day(1).date;

    let codes = CodesChange { own: Change::to("FLEX".parse().ok()), ..CodesChange::default() };
    let change = PlanChange {
        name: "Flex".parse().ok(),
        codes: Added(Some(codes)),
        ..PlanChange::default()
    };
    let save = MembershipCommand::SavePlan { plan: None, change, expected_version: None };
    let Outcome::MembershipPlan(plan) = world.must(staff, membership(save)) else {
        panic!("a plan is saved");
    };
    let dated = DatedChange {
        today,
        plan: Some(PeriodChange::from_day(Some(plan.id), day(2))),
        team: None,
    };
    let details = AccountDetailsChange {
        membership: MembershipChange { dated: Added(Some(dated)), ..MembershipChange::default() },
        customer_ref: AddedChange(Change::to("C-1".parse().ok())),
        ..AccountDetailsChange::default()
    };
    let details = Added(Some(details));
    world.must(
        staff,
        Command::ChangeUser {
            user: anna,
            role: None,
            disabled: None,
            plan: AddedChange(Change::Keep),
            details,
            expected_version: None,
        },
    );

    let assignment = Some(PeriodChange::from_day(Some(anna), day(6)));
    let change = DeskChange {
        today,
        assignment,
        active: None,
        code: Change::to("DESK".parse().ok()),
        rental: Default::default(),
    };
    world.must(staff, membership(MembershipCommand::ChangeDesk { since: Since, desk, change }));
    let booking = world.book(anna, desk, hour(2, 9));

    pass_until(&mut world, moment(40, 0));
    world.must(staff, StatementCommand::Close { month: Month::of(today) }.into());
    let amendment = Amendment {
        booking,
        user: Some(boris),
        desk,
        placement: world.place(desk, hour(2, 10)),
        occupied: None,
        placed_from: 1,
        expected_version: None,
    };
    world.must(staff, StatementCommand::Amend { since: Since, amendment }.into());

    let too_early = world.submit(staff, end(anna, day(3))).result;
    assert_eq!(too_early, Err(Refusal::MonthClosed(Since, Month::of(today))));
    world.must(staff, end(anna, day(45)));
    let undo = MembershipCommand::UndoMembershipChange {
        since: Since,
        user: anna,
        expected_version: None,
    };
    world.must(staff, membership(undo));
    world.must(staff, end(anna, day(50)));
    world
}

/// Goes on with a pause that is shortened, an Undo, and an end that is withdrawn.
pub(crate) fn world_with_pauses(format: u32) -> World {
    let mut world = world(format);
    let user = world.register("clara");
    let staff = Actor::Operator;
    let expected_version = None;

    world.must(staff, membership(pause(user)));
    world.must(
        staff,
        membership(MembershipCommand::Resume {
            since: Since,
            user,
            day: day(55),
            expected_version,
        }),
    );
    let index = world.index;
    world.must(
        staff,
        membership(MembershipCommand::UndoTerms { since: Since, index, last_index: index }),
    );

    world.must(staff, end(user, day(70)));
    world.must(
        staff,
        membership(MembershipCommand::WithdrawEnd { since: Since, user, expected_version }),
    );
    world
}

pub(crate) fn pause(user: UserId) -> MembershipCommand {
    MembershipCommand::Pause {
        since: Since,
        user,
        start: day(50),
        end: day(60),
        cancel_bookings: true,
        expected_version: None,
    }
}
