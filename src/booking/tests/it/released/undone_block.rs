//! A history in which a block cancels a booking, and is undone.

use mesto_booking::model::{BlockDraft, MoveTo};
use mesto_booking::values::{Added, Since};
use mesto_booking::{Actor, Command, Outcome, query};

use crate::world::{World, hour};

pub(crate) fn world() -> World {
    let mut world = World::new();
    let (space, _, desk) = world.make_one_desk();
    let anna = world.register("anna");
    let interval = hour(2, 9);
    let booking = world.book(anna, desk, interval);

    let create = Command::CreateBlock {
        space,
        block: BlockDraft { desks: [desk].into(), interval, reason: None },
        cancel_bookings: true,
        notice: Added(None),
        spares_started: Added(None),
        closes: Added(None),
    };
    let Outcome::Blocked { block, .. } = world.must(Actor::Operator, create) else {
        panic!("a block is made");
    };

    let placed_from = query::booking(&world.store, booking).unwrap().version;
    let to = MoveTo { desk: None, placement: world.place(desk, interval), placed_from };
    let cancelled = vec![(booking, to)];
    let undo = Command::UndoBlocks { since: Since, space, blocks: vec![block.id], cancelled };
    world.must(Actor::Operator, undo);
    assert!(query::booking(&world.store, booking).unwrap().is_active());
    world
}
