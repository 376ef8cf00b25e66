//! Golden bytes of a day's cap and a percentage off, and of the records that they price.

use mesto_booking::model::{Flat, Priced, Tariff};
use mesto_booking::values::{Added, Amount};

use super::Golden;
use crate::room_prices::{discounted, hours};

#[test]
fn room_prices_keep_their_bytes() {
    let (mut world, anna, desk) = discounted();
    for day in [2, 3] {
        world.book(anna, desk, hours(day, 9, 17));
    }
    let mut golden = Golden::open("room_prices");

    for (index, _, command) in &world.log {
        golden.pin_bytes(&format!("entry.{index}"), command);
    }
    golden.pin_records(&world.store, |byte| matches!(byte, 0x55..=0x5c | 0xb9 | 0xba));

    let tariff = Added(Some(Tariff { flat: Some(Flat::Day), percent_off: 20 }));
    let amount = Amount(144_000);
    golden.pin("capped_day", Priced { unit_amount: amount, quantity: 1, amount, tariff });
}
