//! Golden bytes of fees in advance, credits, billing details and numbers of invoices.

use super::Golden;

/// Closed lines and names, the settings of invoices, and extras.
const GROWN_KINDS: [u8; 4] = [0xec, 0xef, 0x1d, 0x1e];
const NEW_KINDS: [u8; 9] = [0x5d, 0x5e, 0x5f, 0x68, 0x69, 0x6a, 0x6c, 0x6d, 0x6e];

#[test]
fn invoices_keep_their_bytes() {
    let world = crate::released::invoices::world(12);
    let mut golden = Golden::open("invoices");

    for (index, _, command) in &world.log {
        golden.pin_bytes(&format!("entry.{index}"), command);
    }
    golden
        .pin_records(&world.store, |byte| GROWN_KINDS.contains(&byte) || NEW_KINDS.contains(&byte));
}
