//! A late check-in splits a charged no-show, and its parts cost what the whole did.

use mesto_booking::model::{CheckIn, DeskKinds, Price, Rate, StatementCommand, Unit};
use mesto_booking::rules::statements::amounts::cost_of;
use mesto_booking::values::{Added, Amount, DeskId, Month, Since};
use mesto_booking::{Actor, Command, query};

use crate::retention::pass_until;
use crate::room_prices::hours;
use crate::world::{World, local_of, moment};

/// A desk costs 30 an hour and at most 180 a day, also for a no-show.
fn capped() -> (World, DeskId) {
    let mut world = World::new();
    let space = world.make_space("nevsky", |space| {
        space.rules.charge_no_shows = Added(Some(()));
        space.rules.check_in =
            Some(CheckIn { opens_minutes_before: 15, release_minutes_after: 15 });
    });
    let hall = world.make_hall(space, "main");
    let desk = world.make_desks(hall, &["A-1"])[0];

    let from = Month::of(local_of(moment(1, 0)).date);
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
    let rate = Rate { kinds: DeskKinds::default(), unit: Unit::Hours, code: price.code.clone() };
    world.must(Actor::Operator, StatementCommand::SetPrice { price }.into());
    let rates = StatementCommand::SetRates { since: Since, from, rates: vec![rate] };
    world.must(Actor::Operator, rates.into());
    (world, desk)
}

#[test]
fn a_late_check_in_keeps_the_cap_of_the_day() {
    // The rest is below the cap in the first two cases, and reaches it in the last.
    for (ends, expected) in [(13, 120), (16, 180), (18, 180)] {
        let (mut world, desk) = capped();
        let anna = world.register("anna");
        let booking = world.book(anna, desk, hours(2, 9, ends));
        pass_until(&mut world, moment(2, 11 * 60 + 5));

        let placed_from = query::booking(&world.store, booking).unwrap().version;
        let placement = world.place(desk, hours(2, 11, ends));
        let late = Command::CheckInLate { since: Since, booking, placement, placed_from };
        world.must(Actor::Member(anna), late);

        let parts = query::bookings_of_user(&world.store, anna, None, None, 10, world.now).items;
        assert_eq!(parts.len(), 2);
        assert_eq!(
            cost_of(world.view(), &parts).unwrap().amount,
            Amount(expected * 1_000),
            "{ends}"
        );
    }
}
