//! Read costs of the rules, which do not grow with history, and the size limits of blocks.

use mesto_booking::{
    Actor, DedupKey, Envelope, Fingerprint, Interval, MemoryStore, Order, Outcome, Pair, Refusal,
    Stamp, Store, StoreMut, apply,
    bookings::waitlist::{Wanted, ZonePlacements},
    command::{Command, ImportRow},
    decode_reply,
    ids::{BookingId, DeskId, SpaceId, UserId},
    query,
    reply::Invalid,
    spaces::{
        block::{BlockDraft, MAX_BLOCKS_PER_DESK, MAX_IN_THE_WAY},
        layout::{MAX_ZONES, Point, ZoneDraft, ZoneRules},
    },
};

use crate::world::{World, desk_draft, hall_draft, import_row, moment};
use std::cell::Cell;
use std::collections::BTreeSet;

/// The longest value that the store takes, in bytes.
const MAX_VALUE_BYTES: usize = 7 * 1024;

/// A store that counts the keys that are read.
struct Counted {
    store: MemoryStore,
    keys: Cell<usize>,
}

impl Store for Counted {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.keys.set(self.keys.get() + 1);
        self.store.get(key)
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        let pairs = self.store.scan(from, to, order, limit);
        self.keys.set(self.keys.get() + 1 + pairs.len());
        pairs
    }
}

impl StoreMut for Counted {
    fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.store.put(key, value);
    }

    fn delete(&mut self, key: &[u8]) {
        self.store.delete(key);
    }
}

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

fn hour(day: u64, hour: u64) -> Interval {
    Interval::new(moment(day, hour * 60), moment(day, (hour + 1) * 60)).unwrap()
}

/// Counts the keys read to create a booking and to move it.
fn keys_read(mut world: World, user: UserId, desk: DeskId) -> (usize, usize) {
    let placement = world.place(desk, hour(1_002, 12));
    let create = Command::CreateBooking {
        for_user: None,
        desk,
        placement,
    };
    let Outcome::Booking(booked) = world.must(Actor::Member(user), create.clone()) else {
        panic!("no booking")
    };
    let cancel = Command::CancelBooking {
        booking: booked.id,
        expected_version: None,
    };
    let moving = Command::MoveBooking {
        booking: booked.id,
        desk: None,
        placement: world.place(desk, hour(1_002, 15)),
        expected_version: None,
        placed_from: None,
    };
    let mut counted = Counted {
        store: world.store,
        keys: Cell::new(0),
    };
    let mut index = world.index;
    let mut keys = |command: Command| {
        index += 1;
        let envelope = Envelope {
            dedup: DedupKey::Node([u8::try_from(index % 251).unwrap(); 16]),
            fingerprint: Fingerprint::of(&[]),
            actor: Actor::Member(user),
            command,
            draw: None,
        };
        let before = counted.keys.get();
        // No multiple of eight, so that no housekeeping is counted.
        let stamp = Stamp {
            format: mesto_booking::format::NEWEST,
            index: index * 8 + 1,
            now: world.now,
        };
        let reply = decode_reply(&apply(&mut counted, stamp, &envelope.encode())).unwrap();
        assert!(reply.result.is_ok(), "{reply:?}");
        counted.keys.get() - before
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
    let rows: Vec<ImportRow> = (2..1_000).map(row).collect();
    for page in rows.chunks(500) {
        let command = Command::ImportBookings {
            space,
            schedule_revision: 1,
            rows: page.to_vec(),
        };
        old.must(Actor::Operator, command);
    }
    for day in 0..40 {
        old.now = moment(1 + day, 12 * 60);
        block(&mut old, space, [desk].into(), hour(2 + day, 14)).unwrap();
    }
    old.now = moment(1_001, 12 * 60);
    assert_eq!(keys_read(old, user, desk), few);
    assert!(few.0 <= 32 && few.1 <= 32, "{few:?}");
}

/// Builds a hall of a hundred desks, all blocked for the second day, a user who waits for any of them in each of that day's
/// first twenty hours, and a desk elsewhere.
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
        let wanted = Wanted {
            hall,
            zone: None,
            desk: None,
            kind: Default::default(),
            features: BTreeSet::new(),
        };
        let placements = ZonePlacements {
            space: world.place(desk, hour(2, n)),
            zones: Vec::new(),
        };
        let join = Command::JoinWaitlist {
            for_user: None,
            wanted,
            placements,
            hold: false,
        };
        world.must(Actor::Member(user), join);
    }
    (world, user, space, desk)
}

/// How many keys it reads to cancel a booking, in that entry and in the next one.
fn keys_read_to_cancel(world: World, user: UserId, booking: BookingId) -> (usize, World) {
    let (store, index, now) = (world.store, world.index, world.now);
    let mut counted = Counted {
        store,
        keys: Cell::new(0),
    };
    let cancel = Command::CancelBooking {
        booking,
        expected_version: None,
    };
    let mut last = index;
    for command in [cancel, Command::Noop] {
        last += 1;
        let envelope = Envelope {
            dedup: DedupKey::Node([u8::try_from(last % 251).unwrap(); 16]),
            fingerprint: Fingerprint::of(&[]),
            actor: Actor::Member(user),
            command,
            draw: None,
        };
        let index = last * 8 + 1;
        let stamp = Stamp {
            format: mesto_booking::format::NEWEST,
            index,
            now,
        };
        let reply = decode_reply(&apply(&mut counted, stamp, &envelope.encode())).unwrap();
        assert!(reply.result.is_ok(), "{reply:?}");
    }
    let (keys, store) = (counted.keys.get(), counted.store);
    let index = last * 8 + 1;
    (
        keys,
        World {
            store,
            index,
            ..world
        },
    )
}

fn book(world: &mut World, user: UserId, desk: DeskId, interval: Interval) -> BookingId {
    let placement = world.place(desk, interval);
    let create = Command::CreateBooking {
        for_user: None,
        desk,
        placement,
    };
    match world.must(Actor::Member(user), create) {
        Outcome::Booking(booking) => booking.id,
        other => panic!("{other:?}"),
    }
}

#[test]
fn cancel_cost_does_not_grow_with_the_users_waits() {
    // Book outside all waited-for intervals, and then within one of them. No entry was skipped.
    for (day, at) in [(4, 12), (2, 12)] {
        let (mut world, user, _, desk) = waiting_twenty_times();
        let booking = book(&mut world, user, desk, hour(day, at));
        let (keys, world) = keys_read_to_cancel(world, user, booking);
        assert!(keys <= 100, "{keys} keys were read");
        assert_eq!(query::waits_of_user(&world.store, user).len(), 20);
    }
}

#[test]
fn skipped_wait_is_rechecked_when_its_conflict_is_cancelled() {
    let (mut world, user, space, desk) = waiting_twenty_times();
    let booking = book(&mut world, user, desk, hour(2, 12));
    let blocks = query::blocks(&world.store, space, None, 1).items;
    let unblock = Command::DeleteBlock {
        space,
        block: blocks[0].id,
    };
    // They get the nineteen other hours.
    world.must(Actor::Operator, unblock);
    let left = query::waits_of_user(&world.store, user);
    assert_eq!(left.len(), 1);
    assert_eq!(left[0].wait.placements.interval(), hour(2, 12));
    let (keys, world) = keys_read_to_cancel(world, user, booking);
    assert!(keys <= 500, "{keys} keys were read");
    assert!(query::waits_of_user(&world.store, user).is_empty());
}

/// Builds a hall with twenty zones, each with its own quota and one desk that another user has booked for the same hour. One
/// user waits for any of those desks, has booked another desk on every day of the next half year, and was skipped.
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
    let put_hall = Command::PutHall {
        space,
        hall: None,
        draft,
        expected_version: None,
        names_seen: Default::default(),
    };
    let Outcome::Hall {
        id: hall, zones, ..
    } = world.must(Actor::Operator, put_hall)
    else {
        panic!("no hall")
    };
    let desks = zones.iter().zip(0_u16..);
    let desks =
        desks.map(|(zone, n)| desk_draft(&format!("Z-{n}"), Some(*zone), Point { x: n, y: 0 }));
    let put_desks = Command::PutDesks {
        hall,
        desks: desks.collect(),
        names_seen: Default::default(),
    };
    let Outcome::Desks(desks) = world.must(Actor::Operator, put_desks) else {
        panic!("no desks")
    };
    let others: Vec<UserId> = (0..=desks.len())
        .map(|n| world.register(&format!("u{n}")))
        .collect();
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
    let join = Command::JoinWaitlist {
        for_user: None,
        wanted: Wanted {
            hall,
            zone: None,
            desk: None,
            kind: Default::default(),
            features: BTreeSet::new(),
        },
        placements: ZonePlacements {
            space: world.place(desk, hour(2, 12)),
            zones: Vec::new(),
        },
        hold: false,
    };
    world.must(Actor::Member(user), join);
    let elsewhere = book(&mut world, user, desk, hour(2, 12));
    // A desk is briefly free. The waiting user is not eligible, and another user takes it.
    let first = query::bookings_of_user(&world.store, others[0], None, None, 1, world.now);
    let cancel = Command::CancelBooking {
        booking: first.items[0].id,
        expected_version: None,
    };
    world.must(Actor::Operator, cancel);
    book(&mut world, others[desks.len()], desks[0], hour(2, 12));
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
    let draft = BlockDraft {
        desks,
        interval,
        reason: Some("Ж".repeat(40).parse().unwrap()),
    };
    let command = Command::CreateBlock {
        space,
        block: draft,
        cancel_bookings: true,
    };
    world.submit(Actor::Operator, command).result
}

fn largest_value(world: &World) -> usize {
    let sizes = world.store.iter().map(|(_, value)| value.len());
    sizes.max().unwrap()
}

#[test]
fn largest_blocks_fit_the_store_and_their_number_is_bounded() {
    let (mut world, _, space, _) = ruled();
    let hall = world.make_hall(space, "attic");
    let labels: Vec<String> = (0..65).map(|n| format!("D-{n}")).collect();
    let mut desks = world.make_desks(hall, &labels[..64]);
    desks.extend(world.make_desks(hall, &labels[64..]));
    let all: BTreeSet<DeskId> = desks[..64].iter().copied().collect();
    for number in 0..MAX_BLOCKS_PER_DESK as u64 {
        block(&mut world, space, all.clone(), hour(2 + number, 10)).unwrap();
    }
    assert!(
        largest_value(&world) <= MAX_VALUE_BYTES,
        "{}",
        largest_value(&world)
    );
    let full = block(&mut world, space, [desks[0]].into(), hour(2, 12));
    assert_eq!(full, Err(Refusal::Full { max: 32 }));
    let invalid = |world: &mut World, desks, interval| match block(world, space, desks, interval) {
        Err(Refusal::Invalid(invalid)) => invalid,
        other => panic!("{other:?}"),
    };
    let too_many: BTreeSet<DeskId> = desks.iter().copied().collect();
    assert_eq!(
        invalid(&mut world, too_many, hour(2, 12)),
        Invalid::BlockDesks
    );
    let none = BTreeSet::new();
    assert_eq!(invalid(&mut world, none, hour(2, 12)), Invalid::BlockDesks);
    let month = Interval::new(moment(2, 0), moment(34, 0)).unwrap();
    assert_eq!(invalid(&mut world, all, month), Invalid::BlockLength);

    // A block that has ended makes room.
    world.now = moment(2, 11 * 60);
    block(&mut world, space, [desks[0]].into(), hour(3, 12)).unwrap();
    assert_eq!(
        query::blocks(&world.store, space, None, 100).items.len(),
        33
    );
}

#[test]
fn block_cancels_at_most_the_bookings_it_can_list() {
    let (mut world, user, space, desk) = ruled();
    let row = |n: u64| import_row(user, desk, hour(2 + n / 20, n % 20), 1);
    let rows: Vec<ImportRow> = (0..=MAX_IN_THE_WAY as u64).map(row).collect();
    let command = Command::ImportBookings {
        space,
        schedule_revision: 1,
        rows,
    };
    world.must(Actor::Operator, command);
    let week = |last| Interval::new(moment(2, 0), moment(last, 0)).unwrap();
    let Err(Refusal::BookingsInTheWay { bookings, more }) =
        block(&mut world, space, [desk].into(), week(9))
    else {
        panic!("blocked")
    };
    assert_eq!((bookings.len(), more), (MAX_IN_THE_WAY, true));
    assert!(
        bookings
            .windows(2)
            .all(|pair| pair[0].interval < pair[1].interval)
    );
    assert_eq!(query::totals(&world.store).bookings_cancelled, 0);
    assert!(largest_value(&world) <= MAX_VALUE_BYTES);
    let blocked = block(&mut world, space, [desk].into(), week(7));
    let Ok(Outcome::Blocked {
        bookings_cancelled, ..
    }) = blocked
    else {
        panic!("{blocked:?}")
    };
    assert_eq!(bookings_cancelled, 100);
    assert_eq!(query::totals(&world.store).bookings, 1);
}
