//! Room prices in the domain: amounts by hand, and what a new booking reads of its month.

use mesto_booking::model::{
    AccountDetailsChange, Allowance, CodesChange, DeskKinds, MembershipChange, MembershipCommand,
    Price, Rate, StatementCommand, TeamChange, Unit,
};
use mesto_booking::rules::statements::amounts::cost_of;
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{Added, AddedChange, Amount, Change, DeskId, Month, Since, UserId};
use mesto_booking::{
    Actor, Command, DedupKey, Envelope, Fingerprint, Interval, Outcome, Stamp, apply, decode_reply,
};

use crate::commands;
use crate::counted::Counted;
use crate::world::{World, hour, local_of, moment};

/// From now on a place costs 30 an hour, and at most 180 a day.
pub(crate) fn set_capped_rate(world: &mut World) {
    let from = Month::of(local_of(moment(1, 0)).date);
    let kinds = DeskKinds::default();

    let price = Price {
        since: Since,
        code: "HOUR".parse().unwrap(),
        from,
        amount: Amount(30_000),
        per: None,
        description: None,
        account: None,
        tax: None,
        pass: Added(None),
        day_amount: Added(Some(Amount(180_000))),
    };
    let rates = vec![Rate { kinds, unit: Unit::Hours, code: price.code.clone() }];
    world.must(Actor::Operator, StatementCommand::SetPrice { price }.into());
    world.must(Actor::Operator, StatementCommand::SetRates { since: Since, from, rates }.into());
}

/// Puts a user into a new team with some included hours, and a percentage off the rest.
pub(crate) fn join_team(world: &mut World, user: UserId, hours: u32, percent_off: u8) {
    let kinds = DeskKinds::default();
    let codes =
        CodesChange { percents_off: Added(Some(vec![(kinds, percent_off)])), ..Default::default() };
    let change = TeamChange {
        name: "Acme".parse().ok(),
        allowances: Some(vec![Allowance {
            unit: Unit::Hours,
            amount: Some(hours),
            kinds,
            overage: true,
        }]),
        codes: Added(Some(codes)),
        ..TeamChange::default()
    };
    let command =
        MembershipCommand::SaveTeam { since: Since, team: None, change, expected_version: None };
    let Outcome::Team(team) =
        world.must(Actor::Operator, Command::Membership { since: Since, command })
    else {
        panic!("a team is saved");
    };

    let membership = MembershipChange { team: Change::Set(team.id), ..MembershipChange::default() };
    let joining = Command::ChangeUser {
        user,
        role: None,
        disabled: None,
        plan: AddedChange(Change::Keep),
        details: Added(Some(AccountDetailsChange { membership, ..Default::default() })),
        expected_version: None,
    };
    world.must(Actor::Operator, joining);
}

/// A place has the capped rate, and the member's team 20 % off.
pub(crate) fn discounted() -> (World, UserId, DeskId) {
    let mut world = World::new();
    let (_, _, desk) = world.make_one_desk();
    let anna = world.register("anna");
    set_capped_rate(&mut world);
    join_team(&mut world, anna, 0, 20);
    (world, anna, desk)
}

pub(crate) fn hours(day: u64, from: u64, to: u64) -> Interval {
    Interval::new(moment(day, from * 60), moment(day, to * 60)).unwrap()
}

#[test]
fn a_day_is_capped_before_the_percentage_is_taken_off() {
    let (mut world, anna, desk) = discounted();

    for (day, length, expected) in [(2, 3, 72), (3, 8, 144), (4, 6, 144), (5, 5, 120)] {
        let command = commands::book(desk, world.place(desk, hours(day, 9, 9 + length)));
        let Outcome::Booking(booking) = world.must(Actor::Member(anna), command) else {
            panic!("it is booked");
        };

        let cost = cost_of(world.view(), &[booking]).unwrap();
        assert_eq!(cost.amount, Amount(expected * 1_000), "{length} hours");
    }
}

/// The keys that one more booking reads, with its `max_amount`, after this many others.
fn keys_read_after(earlier: u64) -> usize {
    let (mut world, anna, desk) = discounted();
    for number in 0..earlier {
        world.book(anna, desk, hour(2 + number / 20, number % 20));
    }

    let envelope = Envelope {
        step: Default::default(),
        dedup: DedupKey::Node([9; 16]),
        fingerprint: Fingerprint::of(&[]),
        actor: Actor::Member(anna),
        month: Default::default(),
        timing: Default::default(),
        max_amount: Added(Some(Amount(24_000))),
        command: commands::book(desk, world.place(desk, hour(2, 22))),
        draw: None,
    };
    // No multiple of eight, so that no housekeeping is counted.
    let stamp = Stamp { format: NEWEST, index: world.index * 8 + 1, now: world.now };
    let mut counted = Counted::new(world.store);
    let reply = decode_reply(&apply(&mut counted, stamp, &envelope.encode())).unwrap();

    assert!(reply.result.is_ok(), "{reply:?}");
    counted.keys.get()
}

#[test]
fn a_priced_booking_reads_no_more_in_a_full_month() {
    assert_eq!(keys_read_after(400), keys_read_after(60));
}
