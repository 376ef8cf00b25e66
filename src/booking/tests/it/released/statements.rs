//! A history with every command and record of statements.

use mesto_booking::model::{
    AccountDetailsChange, Allowance, Buyer, ExtraDates, Guest, InvoicingChange, MembershipChange,
    MembershipCommand, NewExtra, NewInfo, NextTeam, PassDetails, PlanChange, Price,
    StatementCommand, TeamChange, Unit,
};
use mesto_booking::rules::memberships::month;
use mesto_booking::values::{
    Added, AddedChange, Amount, Change, Code, DAY_MS, Month, Since, UserId,
};
use mesto_booking::{Actor, Command, Outcome};

use crate::{
    retention::{keep_for, pass_until},
    world::{World, hour, local_of, moment},
};

fn change_membership(world: &mut World, command: MembershipCommand) -> Outcome {
    world.must(Actor::Operator, Command::Membership { since: Since, command })
}

pub(crate) fn world(format: u32) -> World {
    let mut world = World::new();
    world.format = format;
    let (_, _, desk) = world.make_one_desk();
    let [anna, boris] = ["anna", "boris"].map(|name| world.register(name));
    let since = Since;
    let staff = Actor::Operator;
    let today = local_of(moment(0, 0)).date;
    let month = Month::of(today);
    let allowance =
        Allowance { unit: Unit::Hours, amount: Some(1), kinds: Default::default(), overage: false };
    let change = PlanChange { name: "Flex".parse().ok(), ..PlanChange::default() };
    let Outcome::MembershipPlan(plan) = change_membership(
        &mut world,
        MembershipCommand::SavePlan { plan: None, change, expected_version: None },
    ) else {
        panic!("a plan is saved");
    };
    let change = TeamChange {
        billing: Added(None),
        name: "Acme".parse().ok(),
        allowances: Some(vec![allowance]),
        zones: None,
        codes: Added(None),
        customer_ref: AddedChange(Change::Keep),
        pays_for_members: Added(None),
        billing_email: AddedChange(Change::Keep),
        from: AddedChange(Change::Keep),
        until: AddedChange(Change::Keep),
    };
    let Outcome::Team(team) = change_membership(
        &mut world,
        MembershipCommand::SaveTeam { since, team: None, change, expected_version: None },
    ) else {
        panic!("a team is saved");
    };
    let set_terms = |user, plan, team, next_team| {
        let membership = MembershipChange {
            team: Change::to(team),
            next_team: AddedChange(next_team),
            ..MembershipChange::default()
        };
        let details =
            Added(Some(AccountDetailsChange { membership, ..AccountDetailsChange::default() }));
        Command::ChangeUser {
            user,
            role: None,
            disabled: None,
            plan: AddedChange(Change::to(plan)),
            details,
            expected_version: None,
        }
    };
    world.must(staff, set_terms(anna, Some(plan.id), Some(team.id), Change::Keep));
    let details = Added(Some(PassDetails {
        name: "Trial".parse().ok(),
        given_on: today,
        code: Added(None),
        covers_from: Added(None),
    }));
    change_membership(
        &mut world,
        MembershipCommand::GivePass { since, user: boris, allowance, expires_on: None, details },
    );
    let book = |world: &mut World, user, interval, is_visit, info| {
        let for_user = Some(user);
        let placement = world.place(desk, interval);
        match world.must(
            staff,
            StatementCommand::Book {
                is_visit,
                for_user,
                desk,
                placement,
                info,
                occupied: Added(None),
            }
            .into(),
        ) {
            Outcome::Booking(booking) => booking.id,
            other => panic!("{other:?}"),
        }
    };
    let guest = Some(Guest { name: "Gil".parse().unwrap(), email: None });
    book(
        &mut world,
        UserId::NOBODY,
        hour(2, 9),
        false,
        Some(NewInfo { guest, ..NewInfo::default() }),
    );
    book(&mut world, boris, hour(2, 10), false, None);
    let [_, booking] = [11, 12].map(|at| book(&mut world, anna, hour(2, at), false, None));

    let early = StatementCommand::Close { month };
    let reason = "Late".parse().unwrap();
    assert!(world.submit(staff, early.clone().into()).result.is_err());
    pass_until(&mut world, moment(40, 0));
    world.must(staff, early.into());
    world.must(Actor::System, StatementCommand::ContinueClosing.into());
    let waive = StatementCommand::Waive { booking, reason };
    world.must(staff, waive.into());
    world.must(staff, StatementCommand::RemoveWaiver { booking }.into());
    book(&mut world, anna, hour(3, 9), true, None);
    let after = UserId::NOBODY;
    let passes = Vec::new();
    world.must(Actor::System, StatementCommand::RecordSales { after, passes }.into());

    keep_for(&mut world, Some(365), Some(32));
    pass_until(&mut world, moment(70, 0));
    world.must(staff, StatementCommand::Close { month: month.next() }.into());
    world.must(Actor::System, StatementCommand::ContinueClosing.into());
    let assign = MembershipCommand::AssignDesk { desk, owner: Some(anna), active: None };
    change_membership(&mut world, assign);
    book(&mut world, anna, hour(71, 9), false, None);
    book(&mut world, anna, hour(4, 9), true, None);
    let from = Month::in_utc_at(moment(70, 0).plus_ms(62 * DAY_MS));
    let starts_at = month::in_utc(from).unwrap().starts();
    let next = NextTeam { team: Some(team.id), is_manager: true, from, starts_at };
    world.must(staff, set_terms(anna, None, None, Change::Set(next)));
    world
}

/// Every command of prices and extras.
pub(crate) fn world_with_prices() -> World {
    let mut world = World::new();
    let anna = world.register("anna");
    let today = local_of(moment(0, 0)).date;
    let from = Month::of(today);
    let code: Code = "LOCKER".parse().unwrap();

    let price = Price {
        pass: Default::default(),
        day_amount: Default::default(),
        since: Since,
        code: code.clone(),
        from,
        amount: Amount(10_000),
        per: None,
        description: "Locker".parse().ok(),
        account: None,
        tax: None,
    };
    let set_price = StatementCommand::SetPrice { price: price.clone() };
    world.submit(Actor::Member(anna), set_price.clone().into()).result.unwrap_err();

    let later = Price { from: from.next(), ..price };
    let change = InvoicingChange { prorate: Some(true), ..InvoicingChange::default() };
    for command in [
        set_price,
        StatementCommand::SetPrice { price: later },
        StatementCommand::RemovePrice { since: Since, code: code.clone(), from: from.next() },
        StatementCommand::ChangeInvoicing { since: Since, from, change },
    ] {
        world.must(Actor::Operator, command.into());
    }

    let dates = ExtraDates::Monthly { from: today, until: None };
    let extra = NewExtra { buyer: Buyer::User(anna), code, quantity: 100, dates, own: Added(None) };
    let record = StatementCommand::RecordExtra { since: Since, extra };
    let Outcome::Extra(sold) = world.must(Actor::Operator, record.into()) else {
        panic!("an extra is recorded");
    };
    for command in [
        StatementCommand::EndExtra { since: Since, extra: sold.id, until: Some(today) },
        StatementCommand::RemoveExtra { since: Since, extra: sold.id },
    ] {
        world.must(Actor::Operator, command.into());
    }
    world
}
