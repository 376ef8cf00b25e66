//! Golden bytes of outside customers: their series, indexes, corrections and merges.

use super::Golden;

const NEW_KINDS: [u8; 6] = [0x6f, 0x71, 0x72, 0x73, 0x76, 0x7e];

#[test]
fn outside_customers_keep_their_bytes() {
    let world = crate::released::customers::world(12);
    let mut golden = Golden::open("customers");

    for (index, _, command) in &world.log {
        golden.pin_bytes(&format!("entry.{index}"), command);
    }
    golden.pin_records(&world.store, |byte| NEW_KINDS.contains(&byte));
}
