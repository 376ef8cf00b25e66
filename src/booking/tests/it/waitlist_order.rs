//! Waitlist order: first come, first served, even when promotion takes several entries.

use mesto_booking::model::{BulkCancel, Command};
use mesto_booking::values::{DeskId, UserId};
use mesto_booking::{Actor, Interval, Outcome, query};

use crate::{
    commands,
    world::{World, moment},
};
use std::collections::BTreeSet;

const DESKS: usize = 60;
/// This many entries that examine every desk without success defer the rest of the list to later
/// log entries.
const IN_VAIN: usize = 20;

fn hours(from: u64, to: u64) -> Interval {
    Interval::new(moment(2, from * 60), moment(2, to * 60)).unwrap()
}

/// Returns the desk of the user's newest booking that is not cancelled.
fn seat(world: &World, user: UserId) -> Option<DeskId> {
    let all = query::bookings_of_user(&world.store, user, None, None, 10, world.now);
    let held = all.items.iter().find(|it| it.cancelled_at.is_none());
    held.map(|booking| booking.desk)
}

#[test]
fn waitlist_order_holds_across_several_entries() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let labels: Vec<String> = (0..DESKS).map(|n| format!("A-{n}")).collect();
    let desks = world.make_desks(hall, &labels);
    let elsewhere = world.make_hall(space, "attic");
    let elsewhere = world.make_desks(elsewhere, &["B-1"])[0];
    let sitting: Vec<UserId> = (0..DESKS).map(|n| world.register(&format!("sits{n}"))).collect();
    let in_vain: Vec<UserId> = (0..IN_VAIN).map(|n| world.register(&format!("vain{n}"))).collect();
    let [first, second, other] = ["first", "second", "other"].map(|name| world.register(name));
    let wait = |world: &mut World, user, desk, interval| {
        let join = commands::join_waitlist(hall, desk, world.place(desks[0], interval), false);
        world.must(Actor::Member(user), join);
    };

    // Every desk is taken for two hours, by one person.
    let mut fifth = None;
    for (desk, user) in desks.iter().zip(&sitting) {
        let booking = world.book(*user, *desk, hours(9, 10));
        world.book(*user, *desk, hours(10, 11));
        fifth = fifth.or((*desk == desks[5]).then_some((*user, booking)));
    }
    for user in in_vain {
        wait(&mut world, user, None, hours(9, 11));
    }
    wait(&mut world, first, Some(desks[0]), hours(9, 10));
    wait(&mut world, second, None, hours(9, 10));
    // The second user is skipped because of a booking elsewhere, and another user gets the free
    // desk.
    world.book(second, elsewhere, hours(9, 10));
    let (user, booking) = fifth.unwrap();
    world.must(Actor::Member(user), commands::cancel(booking));
    assert_eq!(seat(&world, second), Some(elsewhere));
    world.book(other, desks[5], hours(9, 10));

    // The whole first hour is freed at once, including the second user's booking elsewhere.
    let bulk_cancel = BulkCancel {
        interval: hours(9, 10),
        hall: None,
        zone: None,
        desks: BTreeSet::new(),
        notice: None,
    };
    let clear = Command::BulkCancel { space, bulk_cancel };
    let Outcome::BulkCancelled { resume_at: None, .. } = world.must(Actor::Operator, clear) else {
        panic!("not cleared at once")
    };
    assert_eq!(seat(&world, first), None, "one entry was enough");
    for _ in 0..5 {
        world.must(Actor::System, Command::Noop);
    }
    assert_eq!(seat(&world, first), Some(desks[0]), "who was first");
    assert!(seat(&world, second).is_some_and(|desk| desk != desks[0]));
}
