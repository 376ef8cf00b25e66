//! Golden bytes of standard rates, and of the records of a month that is priced by booking.

use super::Golden;

#[test]
fn rates_and_amounts_keep_their_bytes() {
    let world = crate::released::rates::world(12);
    let mut golden = Golden::open("rates");

    for (index, _, command) in &world.log {
        golden.pin_bytes(&format!("entry.{index}"), command);
    }
    golden.pin_records(&world.store, |byte| (0x55..=0x5c).contains(&byte));
}
