//! Golden bytes of the price that a waiting change keeps for its approved place.

use mesto_booking::model::{ApprovedAs, Booking};
use mesto_booking::query;
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{Added, Amount};

use super::Golden;
use crate::world::{World, hour};

#[test]
fn an_approved_place_with_a_price_keeps_its_bytes() {
    let mut world = World { format: NEWEST, ..World::new() };
    let anna = world.register("anna");
    let (_, _, desk) = world.make_one_desk();
    let id = world.book(anna, desk, hour(2, 12));

    let stored = query::booking(&world.store, id).unwrap();
    let booking = Booking { agreed_amount: Added(Some(Amount(20_000))), ..stored };
    Golden::open("approved_place").pin("priced", ApprovedAs::from(&booking));
}
