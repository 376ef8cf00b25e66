//! Golden bytes of the holidays that cancel their bookings.

use super::Golden;

#[test]
fn the_command_and_its_notices_keep_their_bytes() {
    let world = crate::released::holidays::world();
    let (_, _, command) = world.log.last().unwrap();
    let mut golden = Golden::open("holidays");
    golden.pin_bytes("close", command);
    golden.pin_records(&world.store, |byte| byte == 0x54);
}
