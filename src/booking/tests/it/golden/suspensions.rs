//! Golden bytes of the record that keeps a suspension off earlier months.

use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{Added, AddedChange, Change};
use mesto_booking::{Actor, Command};

use super::Golden;
use crate::world::World;

#[test]
fn a_former_suspension_keeps_its_bytes() {
    let mut world = World { format: NEWEST, ..World::new() };
    let suspend = Command::ChangeUser {
        user: world.register("anna"),
        role: None,
        disabled: Some(true),
        plan: AddedChange(Change::Keep),
        details: Added(None),
        expected_version: None,
    };
    world.must(Actor::Operator, suspend);

    Golden::open("suspensions").pin_records(&world.store, |byte| byte == 0x4e);
}
