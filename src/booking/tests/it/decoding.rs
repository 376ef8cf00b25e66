//! Decoding any bytes: valid values round-trip, invalid ones are refused, and apply never panics.

use mesto_booking::model::{Booking, Command, Draw, Grid, GridRefusal, Hold, MAX_COMMAND_BYTES};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    Added, AddedChange, BookingId, DAY_MS, DecodeError, DeskId, Email, GroupId, HallId, KeyId,
    LocalDate, LocalStart, Seed, SeriesId, SpaceId, UserId, WaitId, ZoneId, codec,
};
use mesto_booking::{
    Actor, DedupKey, Envelope, Fingerprint, Instant, Interval, Outcome, Placement, Reply, Stamp,
    apply, decode_reply,
};

use crate::{
    golden::{commands, envelopes},
    world::{World, local_of},
};
use proptest::prelude::*;

#[test]
fn decoding_takes_all_bytes_of_a_known_version_or_nothing() {
    let reply = Reply { index: 1, replayed: false, result: Ok(Outcome::Done), draw: None };
    let bytes = reply.encode();
    assert_eq!(decode_reply(&bytes), Ok(reply));
    assert_eq!(decode_reply(&[]), Err(DecodeError::Empty));
    assert_eq!(decode_reply(&bytes[..bytes.len() - 1]), Err(DecodeError::Malformed));
    assert_eq!(decode_reply(&[&bytes[..], &[0, 0]].concat()), Err(DecodeError::LeftOver(2)));
    let other = [&[4], &bytes[1..]].concat();
    assert_eq!(decode_reply(&other), Err(DecodeError::UnknownVersion(4)));
    // The second version has a `Draw` after the reply, and these bytes have none.
    let other = [&[2], &bytes[1..]].concat();
    assert_eq!(decode_reply(&other), Err(DecodeError::Malformed));
    let long = vec![1; MAX_COMMAND_BYTES + 1];
    assert_eq!(Envelope::decode(&long), Err(DecodeError::TooLong(long.len())));
}

#[test]
fn false_length_prefix_allocates_no_memory() {
    // A vector of four thousand million elements, in nine bytes.
    let lie = [&[1u8, 253][..], &u64::MAX.to_le_bytes()].concat();
    assert_eq!(codec::decode::<Vec<u64>>(&lie), Err(DecodeError::Malformed));
    assert_eq!(codec::decode::<String>(&lie), Err(DecodeError::Malformed));
}

#[test]
fn decoding_validates_values() {
    let refused = |bytes: Vec<u8>| codec::decode::<Interval>(&bytes) == Err(DecodeError::Malformed);
    assert!(refused(codec::encode(&(5u64, 5u64))));
    assert!(!refused(codec::encode(&(5u64, 6u64))));
    let email = codec::encode(&"Anna@example.com\n");
    assert_eq!(codec::decode::<Email>(&email).unwrap().as_str(), "anna@example.com");
    let email = codec::encode(&"anna");
    assert!(codec::decode::<Email>(&email).is_err());
    assert!(codec::decode::<LocalDate>(&codec::encode(&(2023u16, 2u8, 29u8))).is_err());
    assert_eq!(codec::decode::<Instant>(&codec::encode(&u64::MAX)), Ok(Instant::MAX));
}

fn a_grid() -> impl Strategy<Value = Result<Grid, GridRefusal>> {
    prop_oneof![
        any::<u16>().prop_map(|slots| Ok(Grid { slots })),
        Just(Err(GridRefusal::OffGrid)),
        Just(Err(GridRefusal::OutsideOpeningHours)),
        Just(Err(GridRefusal::Closed)),
    ]
}

fn an_instant() -> impl Strategy<Value = Instant> {
    any::<u64>().prop_map(Instant::from_ms)
}

fn an_interval() -> impl Strategy<Value = Interval> {
    (0u64..1 << 47, 1u64..1 << 46).prop_map(|(starts, length)| {
        Interval::new(Instant::from_ms(starts), Instant::from_ms(starts + length)).unwrap()
    })
}

fn a_local_start(number: u64) -> LocalStart {
    local_of(Instant::from_ms(number % (8_000 * 365 * DAY_MS)))
}

fn a_placement() -> impl Strategy<Value = Placement> {
    (any::<u64>(), any::<u32>(), an_interval(), a_grid(), an_instant(), an_interval()).prop_map(
        |(space, schedule_revision, interval, grid, bookable_from, week)| Placement {
            space: SpaceId::from_number(space),
            schedule_revision,
            interval,
            grid,
            bookable_from,
            overrides_rules: Added(None),
            agreed_amount: AddedChange::default(),
            week,
            local: a_local_start(u64::from(schedule_revision)),
        },
    )
}

fn a_booking() -> impl Strategy<Value = Booking> {
    (
        any::<[u64; 5]>(),
        an_interval(),
        any::<u16>(),
        an_instant(),
        prop::option::of(an_instant()),
        any::<u32>(),
        any::<u64>(),
    )
        .prop_map(|(ids, interval, slots, created_at, cancelled_at, version, index)| Booking {
            guest: Default::default(),
            info: Default::default(),
            accepted: Default::default(),
            unavailable: Default::default(),
            waived_minutes: Default::default(),
            id: BookingId::from_number(ids[0]),
            user: UserId::from_number(ids[1]),
            space: SpaceId::from_number(ids[2]),
            hall: HallId::from_number(ids[3]),
            desk: DeskId::from_number(ids[4]),
            interval,
            slots,
            created_at,
            cancelled_at,
            version,
            index,
            zone: (index % 3 == 0).then(|| ZoneId::from_number(ids[0] ^ ids[1])),
            kind: Default::default(),
            local: a_local_start(index),
            group: (index % 5 == 0).then(|| GroupId::from_number(ids[1])),
            series: (index % 7 == 0).then(|| SeriesId::from_number(ids[2])),
            checked_in_at: (index % 2 == 0).then_some(created_at),
            released_at: cancelled_at.filter(|_| index % 2 == 0),
            check_in: (index % 11 == 0).then_some(interval),
            hold: (index % 13 == 0)
                .then_some(Hold { wait: WaitId::from_number(index), until: created_at }),
            approval: Default::default(),
            approved_as: Default::default(),
            is_recurring: Default::default(),
            whole_slots: Default::default(),
            is_closed_by_staff: Default::default(),
            is_void: Default::default(),
            charge_percent: Added(None),
            charged_until: Added(None),
            overrides: Added(None),
            earlier_price_index: Added(None),
            agreed_amount: Added(None),
            is_shut_out: Added(None),
            has_one_price: Added(None),
            same_guest_as: Added(None),
            charged_desk: Added(None),
            is_at_own_desk: Added(None),
        })
}

/// A world in which the golden commands have been carried out but for the last, the erasure.
fn a_world() -> World {
    let mut world = World::new();
    for (_, actor, command) in commands().into_iter().take(11) {
        world.must(actor, command);
    }
    world
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 600, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn bookings_and_placements_round_trip(
        booking in a_booking(), placement in a_placement(), desk: u64, key: [u8; 16], index: u64, drawn: bool,
    ) {
        let draw = drawn.then_some(Draw { seed: Seed::new(key), key: KeyId::from_number(desk) });
        let reply = Reply { index, replayed: index % 2 == 0, result: Ok(Outcome::Booking(booking)), draw };
        prop_assert_eq!(decode_reply(&reply.encode()), Ok(reply));
        let command = Command::CreateBooking { for_user: None, desk: DeskId::from_number(desk), placement };
        let fingerprint = Fingerprint::from_bytes(key);
        let envelope =
            Envelope { step: Default::default(), max_amount: Default::default(), dedup: DedupKey::Client(key), fingerprint, actor: Actor::System, command, draw,
month: Default::default(), timing: Default::default(),
};
        prop_assert_eq!(Envelope::decode(&envelope.encode()), Ok(envelope));
    }

    /// Any bytes produce a reply that is the same on every replica, and never a panic.
    #[test]
    fn arbitrary_bytes_get_a_reply(bytes in prop::collection::vec(any::<u8>(), 0..300), version: bool) {
        let mut world = a_world();
        let bytes = if version { [&[1], &bytes[..]].concat() } else { bytes };
        let mut replica = world.store.clone();
        world.submit_bytes(&bytes);
        let stamp = Stamp { format: NEWEST, index: world.index, now: world.now };
        apply(&mut replica, stamp, &bytes);
        prop_assert_eq!(world.store, replica);
    }

    /// The same with commands that were damaged on the way: these often decode.
    #[test]
    fn damaged_commands_get_a_reply(
        number in 0usize..20, damage in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 1..4),
    ) {
        let mut world = a_world();
        let envelopes = envelopes();
        let mut bytes = envelopes[number % envelopes.len()].1.encode();
        for (at, byte) in damage {
            let at = at.index(bytes.len());
            bytes[at] = byte;
        }
        let mut replica = world.store.clone();
        world.submit_bytes(&bytes);
        apply(&mut replica, Stamp { format: NEWEST, index: world.index, now: world.now }, &bytes);
        prop_assert_eq!(&world.store, &replica);
        let _ = decode_reply(&bytes);
    }
}
