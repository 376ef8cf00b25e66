//! Golden bytes of the Undo of a block.

use super::Golden;

#[test]
fn the_undo_of_a_block_keeps_its_bytes() {
    let world = crate::released::undone_block::world();
    let (_, _, command) = world.log.last().unwrap();
    Golden::open("undone_block").pin_bytes("undo", command);
}
