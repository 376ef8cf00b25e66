//! Golden bytes of a link to join, and of the record of an erased author.

use super::Golden;

#[test]
fn a_link_to_join_keeps_its_bytes() {
    let world = crate::released::join_links::world(12);
    let mut golden = Golden::open("join_links");

    for (index, _, command) in &world.log {
        golden.pin_bytes(&format!("entry.{index}"), command);
    }
    golden.pin_records(&world.store, |byte| [0x0e, 0x6b].contains(&byte));
}
