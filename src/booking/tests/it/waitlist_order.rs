//! Waitlist order: first come, first served, even when promotion takes several entries.

use mesto_booking::{
    Actor, Interval, Outcome,
    bookings::{
        bulk_cancel::BulkCancel,
        waitlist::{Wanted, ZonePlacements},
    },
    command::Command,
    ids::{BookingId, DeskId, HallId, SpaceId, UserId},
    query,
};

use crate::world::{World, moment};
use std::collections::BTreeSet;

const DESKS: usize = 60;
/// This many entries that examine every desk without success defer the rest of the list to later log entries.
const IN_VAIN: usize = 20;

fn hours(from: u64, to: u64) -> Interval {
    Interval::new(moment(2, from * 60), moment(2, to * 60)).unwrap()
}

struct Space {
    world: World,
    space: SpaceId,
    hall: HallId,
    desks: Vec<DeskId>,
}

impl Space {
    fn book(&mut self, user: UserId, desk: DeskId, interval: Interval) -> BookingId {
        let placement = self.world.place(desk, interval);
        let create = Command::CreateBooking {
            for_user: None,
            desk,
            placement,
        };
        match self.world.must(Actor::Member(user), create) {
            Outcome::Booking(booking) => booking.id,
            other => panic!("{other:?}"),
        }
    }

    fn wait(&mut self, user: UserId, desk: Option<DeskId>, interval: Interval) {
        let join = Command::JoinWaitlist {
            for_user: None,
            wanted: Wanted {
                hall: self.hall,
                zone: None,
                desk,
                kind: Default::default(),
                features: BTreeSet::new(),
            },
            placements: ZonePlacements {
                space: self.world.place(self.desks[0], interval),
                zones: Vec::new(),
            },
            hold: false,
        };
        self.world.must(Actor::Member(user), join);
    }

    fn seat(&self, user: UserId) -> Option<DeskId> {
        let all = query::bookings_of_user(&self.world.store, user, None, None, 10, self.world.now);
        let mut held = all
            .items
            .into_iter()
            .filter(|booking| booking.cancelled_at.is_none());
        held.next().map(|booking| booking.desk)
    }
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
    let sitting: Vec<UserId> = (0..DESKS)
        .map(|n| world.register(&format!("sits{n}")))
        .collect();
    let in_vain: Vec<UserId> = (0..IN_VAIN)
        .map(|n| world.register(&format!("vain{n}")))
        .collect();
    let [first, second, other] = ["first", "second", "other"].map(|name| world.register(name));
    let mut all = Space {
        world,
        space,
        hall,
        desks: desks.clone(),
    };

    // Every desk is taken for two hours, by one person.
    let mut fifth = None;
    for (desk, user) in desks.iter().zip(&sitting) {
        let booking = all.book(*user, *desk, hours(9, 10));
        all.book(*user, *desk, hours(10, 11));
        fifth = fifth.or((*desk == desks[5]).then_some((*user, booking)));
    }
    for user in in_vain {
        all.wait(user, None, hours(9, 11));
    }
    all.wait(first, Some(desks[0]), hours(9, 10));
    all.wait(second, None, hours(9, 10));
    // The second user is skipped because of a booking elsewhere, and another user gets the free desk.
    all.book(second, elsewhere, hours(9, 10));
    let (user, booking) = fifth.unwrap();
    let cancel = Command::CancelBooking {
        booking,
        expected_version: None,
    };
    all.world.must(Actor::Member(user), cancel);
    assert_eq!(all.seat(second), Some(elsewhere));
    all.book(other, desks[5], hours(9, 10));

    // The whole first hour is freed at once, including the second user's booking elsewhere.
    let bulk_cancel = BulkCancel {
        interval: hours(9, 10),
        hall: None,
        zone: None,
        desks: BTreeSet::new(),
        notice: None,
    };
    let clear = Command::BulkCancel {
        space: all.space,
        bulk_cancel,
    };
    let Outcome::BulkCancelled {
        resume_at: None, ..
    } = all.world.must(Actor::Operator, clear)
    else {
        panic!("not cleared at once")
    };
    assert_eq!(all.seat(first), None, "one entry was enough");
    for _ in 0..5 {
        all.world.must(Actor::System, Command::Noop);
    }
    assert_eq!(all.seat(first), Some(desks[0]), "who was first");
    assert!(all.seat(second).is_some_and(|desk| desk != desks[0]));
}
