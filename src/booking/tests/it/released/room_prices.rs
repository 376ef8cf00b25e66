//! A history with a day's cap, a percentage off and an agreed amount.

use mesto_booking::values::{AddedChange, Amount, Change};
use mesto_booking::{Actor, Command, Placement};

use crate::room_prices::{discounted, hours};
use crate::world::World;

pub(super) fn world() -> World {
    let (mut world, anna, desk) = discounted();
    let booking = world.book(anna, desk, hours(2, 9, 17));
    let move_to = |placement| Command::MoveBooking {
        booking,
        desk: None,
        placement,
        expected_version: None,
        placed_from: None,
    };

    let agreed_amount = AddedChange(Change::Set(Amount(100_000)));
    let agreed = Placement { agreed_amount, ..world.place(desk, hours(3, 9, 17)) };
    world.must(Actor::Operator, move_to(agreed));

    let refused = world.submit(Actor::Member(anna), move_to(world.place(desk, hours(4, 9, 17))));
    assert_eq!(refused.result.unwrap_err().code(), "has_agreed_amount");
    world
}
