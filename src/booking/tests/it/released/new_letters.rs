//! A history with names that differ only in letters that Unicode 18 makes a pair of cases.
//!
//! Unicode 17 has no such pairs. A decision that asks the compiler's tables for a letter's case or
//! class would therefore depend on the compiler.

use mesto_booking::model::{
    CodesChange, MembershipCommand, PlanChange, Price, ProfileChange, Role, StatementCommand,
    TeamChange,
};
use mesto_booking::values::{Added, Amount, Change, Month, Since, UserId};
use mesto_booking::{Actor, Command, query};

use super::customers::book_for;
use super::dates::{day, membership};
use crate::retention::pass_until;
use crate::world::{World, hour, moment};

/// Four capitals, each followed by its small letter.
const NAMES: [&str; 8] = [
    "A\u{a7dd}",
    "A\u{277}",
    "B\u{a7e2}",
    "B\u{27c}",
    "C\u{ab6c}",
    "C\u{ab4b}",
    "D\u{1df40}",
    "D\u{1df41}",
];

pub(super) fn world() -> World {
    let mut world = World::new();
    let (_, hall, _) = world.make_one_desk();
    let desks = world.make_desks(hall, &NAMES);
    let clerk = world.register("clerk");
    world.must(Actor::Operator, Command::SetRoleOf { user: clerk, role: Role::Admin });
    let month = Month::of(day(1).date);
    world.must(Actor::System, Command::IndexHistory { since: Since });
    let record = StatementCommand::RecordSales { after: UserId::NOBODY, passes: Vec::new() };
    world.must(Actor::System, record.into());

    for name in NAMES {
        set_price(&mut world, name, month);
        save_plan(&mut world, name);
        save_team(&mut world, name);
        rename(&mut world, clerk, name);
    }

    // The first booking makes each customer, and the second finds them.
    for at in [9, 10] {
        for (name, desk) in NAMES.into_iter().zip(&desks) {
            book_for(&mut world, Actor::Member(clerk), name, *desk, hour(2, at));
        }
    }
    let customers = query::customers::list(&world.store, None, 100, |_, _| true);
    assert_eq!(customers.items.len(), NAMES.len());

    pass_until(&mut world, moment(40, 0));
    world.must(Actor::Operator, StatementCommand::Close { month }.into());
    world
}

fn set_price(world: &mut World, code: &str, from: Month) {
    let price = Price {
        since: Since,
        code: code.parse().unwrap(),
        from,
        amount: Amount(20_000),
        per: None,
        description: None,
        account: None,
        tax: None,
        pass: Added(None),
        day_amount: Added(None),
    };
    world.must(Actor::Operator, StatementCommand::SetPrice { price }.into());
}

fn own_code(code: &str) -> CodesChange {
    CodesChange { own: Change::Set(code.parse().unwrap()), ..CodesChange::default() }
}

fn save_plan(world: &mut World, name: &str) {
    let change = PlanChange {
        name: Some(name.parse().unwrap()),
        codes: Added(Some(own_code(name))),
        ..PlanChange::default()
    };
    let save = MembershipCommand::SavePlan { plan: None, change, expected_version: None };
    world.must(Actor::Operator, membership(save));
}

fn save_team(world: &mut World, name: &str) {
    let change = TeamChange {
        name: Some(name.parse().unwrap()),
        codes: Added(Some(own_code(name))),
        ..TeamChange::default()
    };
    let save =
        MembershipCommand::SaveTeam { since: Since, team: None, change, expected_version: None };
    world.must(Actor::Operator, membership(save));
}

fn rename(world: &mut World, user: UserId, name: &str) {
    let change = ProfileChange {
        display_name: Change::Set(name.parse().unwrap()),
        show_on_plan: None,
        bookable_by_others: None,
    };
    let command = Command::ChangeProfile { since: Since, user, change, expected_version: None };
    world.must(Actor::Member(user), command);
}
