//! A late check-in splits a charged no-show, and its parts cost what the whole did.

use mesto_booking::model::CheckIn;
use mesto_booking::rules::statements::amounts::cost_of;
use mesto_booking::values::{Added, Amount, DeskId, Since};
use mesto_booking::{Actor, Command, query};

use crate::retention::pass_until;
use crate::room_prices::{hours, join_team, set_capped_rate};
use crate::world::{World, moment};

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
    set_capped_rate(&mut world);
    (world, desk)
}

/// Anna books from 9:00 until `ends`, and comes at 11:05. Returns what both parts cost.
fn amount_after_late_check_in(included_hours: u32, ends: u64) -> Amount {
    let (mut world, desk) = capped();
    let anna = world.register("anna");
    if included_hours > 0 {
        join_team(&mut world, anna, included_hours, 10);
    }
    let booking = world.book(anna, desk, hours(2, 9, ends));
    pass_until(&mut world, moment(2, 11 * 60 + 5));

    let placed_from = query::booking(&world.store, booking).unwrap().version;
    let placement = world.place(desk, hours(2, 11, ends));
    let late = Command::CheckInLate { since: Since, booking, placement, placed_from };
    world.must(Actor::Member(anna), late);

    let parts = query::bookings_of_user(&world.store, anna, None, None, 10, world.now).items;
    assert_eq!(parts.len(), 2);
    cost_of(world.view(), &parts).unwrap().amount
}

#[test]
fn a_late_check_in_keeps_the_cap_of_the_day() {
    // The rest is below the cap in the first two cases, and reaches it in the last.
    for (ends, expected) in [(13, 120), (16, 180), (18, 180)] {
        assert_eq!(amount_after_late_check_in(0, ends), Amount(expected * 1_000), "{ends}");
    }
}

#[test]
fn a_late_check_in_keeps_the_cap_of_a_booking_that_is_partly_included() {
    // Two hours are included. With 10 % off, another costs 27 and the day 162.
    for (ends, expected) in [(13, 54), (18, 162), (20, 162)] {
        assert_eq!(amount_after_late_check_in(2, ends), Amount(expected * 1_000), "{ends}");
    }
}
