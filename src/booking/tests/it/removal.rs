//! Removals over several entries: each is bounded, and nothing of a deleted space stays behind.

use std::assert_matches;
use std::collections::BTreeSet;

use mesto_booking::model::{
    BlockDraft, Removal, RemovalProgress, RemovalState, RemovalTarget, Role,
};
use mesto_booking::values::{DeskId, HallId, Since, SpaceId};
use mesto_booking::{Actor, Command, Interval, Outcome, Refusal, query};

use crate::{
    commands,
    world::{World, import_row, moment},
};

fn removal(target: RemovalTarget, cancel_bookings: bool, progress: RemovalProgress) -> Command {
    let removal = Removal { target, cancel_bookings, notice: None, progress };
    Command::Remove { since: Since, removal }
}

/// Removes a target. Returns the final state, and how many bookings each entry cancelled.
fn remove(world: &mut World, target: RemovalTarget) -> (RemovalState, Vec<u32>) {
    let mut progress = RemovalProgress::default();
    let mut steps = Vec::new();
    loop {
        let outcome = world.must(Actor::Operator, removal(target, true, progress));
        let Outcome::Removed { state, bookings_cancelled } = outcome else { panic!("{outcome:?}") };
        steps.push(bookings_cancelled);
        match state {
            RemovalState::Unfinished(next) => progress = next,
            state => return (state, steps),
        }
    }
}

fn hour(day: u64, minutes: u64) -> Interval {
    Interval::new(moment(day, minutes), moment(day, minutes + 60)).unwrap()
}

fn add_desks(world: &mut World, hall: HallId, numbers: std::ops::Range<usize>) -> Vec<DeskId> {
    let labels: Vec<String> = numbers.map(|number| format!("A-{number}")).collect();
    world.make_desks(hall, &labels)
}

fn block(world: &mut World, space: SpaceId, desks: &[DeskId], interval: Interval) -> Outcome {
    let desks = BTreeSet::from_iter(desks.iter().copied());
    let block = BlockDraft { desks, interval, reason: None };
    world.must(
        Actor::Operator,
        Command::CreateBlock {
            spares_started: Default::default(),
            space,
            block,
            cancel_bookings: false,
            notice: Default::default(),
            closes: Default::default(),
        },
    )
}

#[test]
fn a_large_space_is_deleted_in_steps_and_leaves_no_record() {
    let mut world = World::new();
    let users: Vec<_> = (0..2_100).map(|n| world.register(&format!("user{n}"))).collect();
    // All keys except the ledger, stored replies and the head.
    let keys = |world: &World| -> Vec<Vec<u8>> {
        let all = world.store.iter().map(|(key, _)| key.to_vec());
        all.filter(|key| ![0x30, 0x40, 0x50].contains(&key[0])).collect()
    };
    let before = (keys(&world), query::totals(&world.store));
    let space = world.make_space("nevsky", |_| {});
    for number in 0..20 {
        let hall = world.make_hall(space, &format!("hall {number}"));
        let desks = add_desks(&mut world, hall, 0..64);
        block(&mut world, space, &desks, hour(2, 600));
    }
    let user = users[2_099];
    let role = Role::FrontDesk(space);
    world.must(Actor::Operator, Command::SetRoleOf { user, role });

    let (state, steps) = remove(&mut world, RemovalTarget::Space(space));
    assert_eq!(state, RemovalState::Deleted);
    assert!(steps.len() >= 4, "{steps:?}");
    assert_eq!((keys(&world), query::totals(&world.store)), before);
    assert_eq!(query::user(&world.store, user).unwrap().role, Role::Member);
}

#[test]
fn removing_a_hall_cancels_its_bookings_ahead_and_no_others() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let halls = [world.make_hall(space, "goes"), world.make_hall(space, "stays")];
    // The halls' ids interleave.
    let desks: Vec<DeskId> =
        (0..40).flat_map(|n| add_desks(&mut world, halls[n % 2], n..n + 1)).collect();
    let users: Vec<_> = (0..40).map(|n| world.register(&format!("user{n}"))).collect();
    for interval in (1..=14).flat_map(|day| [hour(day, 600), hour(day, 1_410)]) {
        let rows =
            users.iter().zip(&desks).map(|(user, desk)| import_row(*user, *desk, interval, 1));
        world.import(space, rows);
    }
    world.now = moment(1, 620);
    let target = RemovalTarget::Hall(halls[0]);
    let refused =
        world.submit(Actor::Operator, removal(target, false, RemovalProgress::default())).result;
    assert_matches!(&refused, Err(Refusal::BookingsAhead { bookings, more: true }) if bookings.len() == 100);
    let by_member =
        world.submit(Actor::Member(users[0]), removal(target, true, RemovalProgress::default()));
    assert_eq!(by_member.result, Err(Refusal::Forbidden));

    // The bookings of the first morning have started, and stay.
    assert_eq!(remove(&mut world, target), (RemovalState::Archived, vec![500, 40]));
    let taken =
        query::occupied(&world.store, space, Interval::new(moment(1, 0), moment(16, 0)).unwrap());
    for (number, desk) in desks.iter().enumerate() {
        assert_eq!(taken[desk].len(), [1, 28][number % 2]);
    }
}

#[test]
fn an_ended_block_of_a_deleted_desk_can_be_removed_while_somebody_waits() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let desks = add_desks(&mut world, hall, 0..2);
    let Outcome::Blocked { block: ended, .. } = block(&mut world, space, &desks, hour(1, 600))
    else {
        panic!("not blocked")
    };
    world.now = moment(1, 700);
    block(&mut world, space, &desks, hour(2, 600));
    let user = world.register("anna");
    let placement = world.place(desks[1], hour(2, 600));
    let join = commands::join_waitlist(hall, Some(desks[1]), placement, false);
    world.must(Actor::Member(user), join);

    assert_eq!(remove(&mut world, RemovalTarget::Desk(desks[0])).0, RemovalState::Deleted);
    world.must(Actor::Operator, Command::DeleteBlock { space, block: ended.id });
    assert_eq!(query::blocks(&world.store, space, None, 9).items[0].desks, [desks[1]]);
}
