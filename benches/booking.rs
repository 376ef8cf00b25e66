//! Benchmark of the domain without a log, a network or a disk: apply, codec, queries.
//!
//! The store is a map in memory with a month of a busy space in it: 200 desks, 300 users,
//! some fifty thousand bookings.

use criterion::{BatchSize, Criterion, criterion_group, criterion_main};
use mesto_booking::model::Command;
use mesto_booking::values::{DeskId, SpaceId, UserId};
use mesto_booking::{
    Actor, DedupKey, Envelope, Fingerprint, Interval, Outcome, decode_reply, query,
};
use std::hint::black_box;

mod support;

use support::{Space, create, hour_of};

const BOOKED_DAYS: u64 = 30;

fn applying(criterion: &mut Criterion) {
    let mut space = Space::booked_for(BOOKED_DAYS);
    let mut n = 0;
    criterion.bench_function("apply/create_booking", |bencher| {
        bencher.iter(|| {
            let bytes = space.create(n);
            n += 1;
            black_box(space.submit(&bytes))
        });
    });
    let last = decode_reply(&{
        let bytes = space.create(n);
        space.submit(&bytes)
    })
    .expect("a reply");
    assert!(last.result.is_ok(), "the free hours have run out: {last:?}");

    let taken = space.row(1, 0);
    criterion.bench_function("apply/slot_taken", |bencher| {
        bencher.iter(|| {
            let command = create(space.space, space.desks[0], taken.interval);
            let bytes = space.envelope(Actor::Member(space.users[250]), command);
            black_box(space.submit(&bytes))
        });
    });
    criterion.bench_function("apply/replay", |bencher| {
        let bytes = space.create(n);
        bencher.iter(|| black_box(space.submit(&bytes)));
    });
    criterion.bench_function("apply/create_and_cancel", |bencher| {
        bencher.iter_batched(
            || (),
            |()| {
                n += 1;
                let bytes = space.create(n);
                let reply = decode_reply(&space.submit(&bytes)).expect("a reply");
                let Ok(Outcome::Booking(booking)) = reply.result else {
                    panic!("refused: {reply:?}")
                };
                let command =
                    Command::CancelBooking { booking: booking.id, expected_version: None };
                let bytes = space.envelope(Actor::Member(booking.user), command);
                black_box(space.submit(&bytes))
            },
            BatchSize::SmallInput,
        );
    });
}

fn coding(criterion: &mut Criterion) {
    let desk = DeskId::from_number(5 << 16);
    let user = UserId::from_number(2 << 16);
    let envelope = Envelope {
        step: Default::default(),
        month: Default::default(),
        timing: Default::default(),
        max_amount: Default::default(),
        dedup: DedupKey::Client([7; 16]),
        fingerprint: Fingerprint::from_bytes([8; 16]),
        actor: Actor::Member(user),
        command: create(SpaceId::from_number(1 << 16), desk, hour_of(0)),
        draw: None,
    };
    let bytes = envelope.encode();
    criterion.bench_function("codec/encode_command", |b| {
        b.iter(|| black_box(&envelope).encode());
    });
    criterion.bench_function("codec/decode_command", |b| {
        b.iter(|| Envelope::decode(black_box(&bytes)).expect("a command"));
    });
    let mut space = Space::booked_for(BOOKED_DAYS);
    let reply = {
        let bytes = space.create(0);
        space.submit(&bytes)
    };
    criterion.bench_function("codec/decode_reply", |b| {
        b.iter(|| decode_reply(black_box(&reply)).expect("a reply"));
    });
}

fn querying(criterion: &mut Criterion) {
    let space = Space::booked_for(BOOKED_DAYS);
    let day = Interval::new(hour_of(0).starts(), hour_of(24).starts()).expect("a day");
    criterion.bench_function("query/occupied_day_of_200_desks", |bencher| {
        bencher.iter(|| black_box(query::occupied(&space.store, space.space, day)));
    });
    let desk = query::desk(&space.store, space.desks[0]).expect("a desk");
    criterion.bench_function("query/alternatives", |bencher| {
        let store = &space.store;
        let hall = query::hall(store, desk.hall).expect("its hall");
        let surroundings = query::Surroundings {
            space: &query::space(store, desk.space).expect("its space"),
            zone_rules: &query::zone_rules_of_space(store, desk.space),
            desks: &query::desks_of_hall(store, &hall),
        };
        bencher
            .iter(|| black_box(query::alternatives(store, &desk, surroundings, hour_of(9)).nth(2)));
    });
}

criterion_group!(benches, applying, coding, querying);
criterion_main!(benches);
