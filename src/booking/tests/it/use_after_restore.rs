//! Whether people have used a state, which makes a restored cluster the successor of the old one.

use mesto_booking::model::{Command, HOLD_MS};
use mesto_booking::{Actor, query};

use crate::{
    commands,
    world::{World, hour},
};

#[test]
fn a_booking_that_the_waitlist_makes_by_itself_is_no_use() {
    let mut world = World::new();
    let (_, hall, desk) = world.make_one_desk();
    let holder = world.register("holder");
    let waiting = ["first", "second"].map(|name| world.register(name));

    let booking = world.book(holder, desk, hour(2, 9));
    for user in waiting {
        let join = commands::join_waitlist(hall, Some(desk), world.place(desk, hour(2, 9)), true);
        world.must(Actor::Member(user), join);
    }
    world.must(Actor::Member(holder), commands::cancel(booking));
    let backup_index = world.index;
    assert!(query::is_used_after(&world.store, backup_index - 1));

    // The first hold expires, and the desk is held for the next person.
    world.now = world.now.plus_ms(HOLD_MS);
    world.must(Actor::System, Command::Noop);
    let held = query::bookings_of_user(&world.store, waiting[1], None, None, 10, world.now);
    assert_eq!(held.items.len(), 1);
    assert!(!query::is_used_after(&world.store, backup_index));

    world.book(holder, desk, hour(2, 11));
    assert!(query::is_used_after(&world.store, backup_index));
}
