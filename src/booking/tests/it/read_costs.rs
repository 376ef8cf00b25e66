//! Read costs of the rules, which do not grow with history, and the size limits of blocks.

use mesto_booking::model::{
    BlockDraft, Command, Invalid, Limited, MAX_IN_THE_WAY, MAX_ZONES, Point, ZoneDraft, ZoneRules,
};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{BookingId, DeskId, SpaceId, UserId};
use mesto_booking::{
    Actor, DedupKey, Instant, Interval, Outcome, Refusal, Stamp, apply, decode_reply, query,
};

use crate::{
    commands,
    counted::Counted,
    world::{World, all_pages, desk_draft, hall_draft, hour, import_row, moment},
};
use std::collections::BTreeSet;

/// A space with every rule that counts, one user and one desk.
fn ruled() -> (World, UserId, SpaceId, DeskId) {
    let mut world = World::new();
    let user = world.register("anna");
    let space = world.make_space("nevsky", |details| {
        details.rules.open_bookings_per_user = Some(1_000);
        details.rules.hours_per_week = Some(1_000);
        details.rules.buffer_minutes = 60;
    });
    let hall = world.make_hall(space, "main");
    let desk = world.make_desks(hall, &["A-1"])[0];
    (world, user, space, desk)
}

/// Applies a member's command, which must succeed, and counts the keys that it reads.
fn keys_read_by(
    counted: &mut Counted,
    index: u64,
    now: Instant,
    user: UserId,
    command: Command,
) -> usize {
    let dedup = DedupKey::Node([u8::try_from(index % 251).unwrap(); 16]);
    let bytes = commands::encode(dedup, Actor::Member(user), command);
    // No multiple of eight, so that no housekeeping is counted.
    let stamp = Stamp { format: NEWEST, index: index * 8 + 1, now };
    let before = counted.keys.get();
    let reply = decode_reply(&apply(counted, stamp, &bytes)).unwrap();
    assert!(reply.result.is_ok(), "{reply:?}");
    counted.keys.get() - before
}

/// Counts the keys read to create a booking and to move it.
fn keys_read(mut world: World, user: UserId, desk: DeskId) -> (usize, usize) {
    let placement = world.place(desk, hour(1_002, 12));
    let create = commands::book(desk, placement);
    let Outcome::Booking(booked) = world.must(Actor::Member(user), create.clone()) else {
        panic!("no booking")
    };
    let cancel = commands::cancel(booked.id);
    let moving = Command::MoveBooking {
        booking: booked.id,
        desk: None,
        placement: world.place(desk, hour(1_002, 15)),
        expected_version: None,
        placed_from: None,
    };
    let mut counted = Counted::new(world.store);
    let mut index = world.index;
    let mut keys = |command| {
        index += 1;
        keys_read_by(&mut counted, index, world.now, user, command)
    };
    let moved = keys(moving);
    keys(cancel);
    (keys(create), moved)
}

#[test]
fn keys_read_by_a_decision_do_not_grow_with_history() {
    let (mut young, user, _, desk) = ruled();
    young.now = moment(1_001, 12 * 60);
    let few = keys_read(young, user, desk);

    let (mut old, user, space, desk) = ruled();
    let row = |day| import_row(user, desk, hour(day, 10), 1);
    old.import(space, (2..1_000).map(row));
    for day in 0..40 {
        old.now = moment(1 + day, 12 * 60);
        block(&mut old, space, [desk].into(), hour(2 + day, 14)).unwrap();
    }
    old.now = moment(1_001, 12 * 60);
    assert_eq!(keys_read(old, user, desk), few);
    assert!(few.0 <= 32 && few.1 <= 42, "{few:?}");
}

/// Builds a hall of a hundred desks, all blocked for the second day, a user who waits for any of
/// them in each of that day's first twenty hours, and a desk elsewhere.
fn waiting_twenty_times() -> (World, UserId, SpaceId, DeskId) {
    let (mut world, user, space, desk) = ruled();
    let hall = world.make_hall(space, "attic");
    let labels: Vec<String> = (0..100).map(|n| format!("D-{n}")).collect();
    for some in labels.chunks(50) {
        let desks = world.make_desks(hall, some).into_iter().collect();
        let day = Interval::new(moment(2, 0), moment(3, 0)).unwrap();
        block(&mut world, space, desks, day).unwrap();
    }
    for n in 0..20 {
        let join = commands::join_waitlist(hall, None, world.place(desk, hour(2, n)), false);
        world.must(Actor::Member(user), join);
    }
    (world, user, space, desk)
}

/// How many keys it reads to cancel a booking, in that entry and in the next one.
fn keys_read_to_cancel(mut world: World, user: UserId, booking: BookingId) -> (usize, World) {
    let mut counted = Counted::new(world.store);
    let mut keys = 0;
    let mut index = world.index;
    for command in [commands::cancel(booking), Command::Noop] {
        index += 1;
        keys += keys_read_by(&mut counted, index, world.now, user, command);
    }
    (world.store, world.index) = (counted.store, index * 8 + 1);
    (keys, world)
}

#[test]
fn cancel_cost_does_not_grow_with_the_users_waits() {
    // Book outside all waited-for intervals, and then within one of them. No entry was skipped.
    for (day, at) in [(4, 12), (2, 12)] {
        let (mut world, user, _, desk) = waiting_twenty_times();
        let booking = world.book(user, desk, hour(day, at));
        let (keys, world) = keys_read_to_cancel(world, user, booking);
        assert!(keys <= 100, "{keys} keys were read");
        assert_eq!(query::waits_of_user(&world.store, user).len(), 20);
    }
}

#[test]
fn skipped_wait_is_rechecked_when_its_conflict_is_cancelled() {
    let (mut world, user, space, desk) = waiting_twenty_times();
    let booking = world.book(user, desk, hour(2, 12));
    let blocks = query::blocks(&world.store, space, None, 1).items;
    let unblock = Command::DeleteBlock { space, block: blocks[0].id };
    // They get the nineteen other hours.
    world.must(Actor::Operator, unblock);
    let left = query::waits_of_user(&world.store, user);
    assert_eq!(left.len(), 1);
    assert_eq!(left[0].wait.placements.interval(), hour(2, 12));
    let (keys, world) = keys_read_to_cancel(world, user, booking);
    assert!(keys <= 500, "{keys} keys were read");
    assert!(query::waits_of_user(&world.store, user).is_empty());
}

/// Builds a hall with twenty zones, each with its own quota and one desk that another user has
/// booked for the same hour. One user waits for any of those desks, has booked another desk on
/// every day of the next half year, and was skipped.
fn waiting_in_many_zones() -> (World, UserId, BookingId) {
    let (mut world, user, space, desk) = ruled();
    let mut draft = hall_draft("attic");
    let zone = |number: usize| ZoneDraft {
        id: None,
        name: format!("Zone {number}").parse().unwrap(),
        kind: "team".parse().unwrap(),
        rules: ZoneRules {
            open_bookings_per_user: Some(Some(1_000)),
            hours_per_week: Some(Some(100)),
            ..ZoneRules::default()
        },
    };
    draft.zones = (0..MAX_ZONES).map(zone).collect();
    let (hall, zones) = world.put_hall(space, None, draft);
    let desks = zones.iter().zip(0_u16..);
    let desks =
        desks.map(|(zone, n)| desk_draft(&format!("Z-{n}"), Some(*zone), Point { x: n, y: 0 }));
    let desks = world.put_desks(hall, desks.collect());
    let others: Vec<UserId> = (0..=desks.len()).map(|n| world.register(&format!("u{n}"))).collect();
    let revision = query::space(&world.store, space).unwrap().schedule_revision;
    let theirs = others.iter().zip(&desks);
    let theirs = theirs.map(|(other, desk)| import_row(*other, *desk, hour(2, 12), 1));
    let hers = (3..183).map(|day| import_row(user, desk, hour(day, 10), 1));
    let import = Command::ImportBookings {
        space,
        schedule_revision: revision,
        rows: theirs.chain(hers).collect(),
    };
    world.must(Actor::Operator, import);
    let join = commands::join_waitlist(hall, None, world.place(desk, hour(2, 12)), false);
    world.must(Actor::Member(user), join);
    let elsewhere = world.book(user, desk, hour(2, 12));
    // A desk is briefly free. The waiting user is not eligible, and another user takes it.
    let first = query::bookings_of_user(&world.store, others[0], None, None, 1, world.now);
    world.must(Actor::Operator, commands::cancel(first.items[0].id));
    world.book(others[desks.len()], desks[0], hour(2, 12));
    (world, user, elsewhere)
}

#[test]
fn search_reads_the_users_bookings_once_for_all_zones() {
    let (world, user, booking) = waiting_in_many_zones();
    let (keys, world) = keys_read_to_cancel(world, user, booking);
    // Half of them are the days on which she has booked.
    assert!((200..=500).contains(&keys), "{keys} keys were read");
    assert_eq!(query::waits_of_user(&world.store, user).len(), 1);
}

fn block(
    world: &mut World,
    space: SpaceId,
    desks: BTreeSet<DeskId>,
    interval: Interval,
) -> Result<Outcome, Refusal> {
    let draft = BlockDraft { desks, interval, reason: Some("Ж".repeat(40).parse().unwrap()) };
    let command = Command::CreateBlock {
        spares_started: Default::default(),
        space,
        block: draft,
        cancel_bookings: true,
        notice: Default::default(),
        closes: Default::default(),
    };
    world.submit(Actor::Operator, command).result
}

#[test]
fn largest_blocks_fit_the_store_and_their_number_is_bounded() {
    let (mut world, _, space, _) = ruled();
    let hall = world.make_hall(space, "attic");
    let labels: Vec<String> = (0..65).map(|n| format!("D-{n}")).collect();
    let mut desks = world.make_desks(hall, &labels[..64]);
    desks.extend(world.make_desks(hall, &labels[64..]));
    let all: BTreeSet<DeskId> = desks[..64].iter().copied().collect();
    for number in 0..128 {
        block(&mut world, space, all.clone(), hour(2 + number, 10)).unwrap();
    }
    world.assert_values_fit();
    let full = block(&mut world, space, [desks[0]].into(), hour(2, 12));
    assert_eq!(full, Err(Limited::Blocks.refusal(128, NEWEST)));
    let invalid = |world: &mut World, desks, interval| match block(world, space, desks, interval) {
        Err(Refusal::Invalid(invalid)) => invalid,
        other => panic!("{other:?}"),
    };
    let too_many: BTreeSet<DeskId> = desks.iter().copied().collect();
    assert_eq!(invalid(&mut world, too_many, hour(2, 12)), Invalid::BlockDesks);
    let none = BTreeSet::new();
    assert_eq!(invalid(&mut world, none, hour(2, 12)), Invalid::BlockDesks);
    let month = Interval::new(moment(2, 0), moment(34, 0)).unwrap();
    assert_eq!(invalid(&mut world, all, month), Invalid::BlockLength);

    // A block that has ended makes room.
    world.now = moment(2, 11 * 60);
    block(&mut world, space, [desks[0]].into(), hour(3, 12)).unwrap();
    assert_eq!(all_pages(|after| query::blocks(&world.store, space, after, 100)).len(), 129);
}

#[test]
fn block_cancels_at_most_the_bookings_it_can_list() {
    let (mut world, user, space, desk) = ruled();
    let row = |n: u64| import_row(user, desk, hour(2 + n / 20, n % 20), 1);
    world.import(space, (0..=MAX_IN_THE_WAY as u64).map(row));
    let week = |last| Interval::new(moment(2, 0), moment(last, 0)).unwrap();
    let Err(Refusal::BookingsInTheWay { bookings, more }) =
        block(&mut world, space, [desk].into(), week(9))
    else {
        panic!("blocked")
    };
    assert_eq!((bookings.len(), more), (MAX_IN_THE_WAY, true));
    assert!(bookings.windows(2).all(|pair| pair[0].interval < pair[1].interval));
    assert_eq!(query::totals(&world.store).bookings_cancelled, 0);
    world.assert_values_fit();
    let blocked = block(&mut world, space, [desk].into(), week(7));
    let Ok(Outcome::Blocked { bookings_cancelled, .. }) = blocked else { panic!("{blocked:?}") };
    assert_eq!(bookings_cancelled, 100);
    assert_eq!(query::totals(&world.store).bookings, 1);
}
