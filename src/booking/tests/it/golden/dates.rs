//! Golden bytes of membership dates, codes, itemised rows and corrections.

use super::Golden;

#[test]
fn the_records_keep_their_bytes() {
    let world = crate::released::dates::world(10);

    // Accounts, desks, the tables of dates, and those of statements.
    let is_wanted = |byte| matches!(byte, 0x01 | 0x14 | 0x42..=0x49 | 0xd8..=0xf0);
    Golden::open("dates_stored").pin_records(&world.store, is_wanted);
}
