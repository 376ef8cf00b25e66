//! A bulk cancel over several entries: each is bounded, and every booking is cancelled once.

use mesto_booking::model::{BulkCancel, Command, MAX_BULK_CANCEL_BOOKINGS};
use mesto_booking::query::{BookingFilter, bookings_by_start};
use mesto_booking::values::format::NEWEST;
use mesto_booking::{Actor, Instant, Interval, Outcome, query};

use crate::world::{World, all_pages, import_row, moment};
use std::collections::BTreeSet;

const DAYS: u64 = 14;
const DESKS: usize = 45;
const USERS: usize = 45;

#[test]
fn large_bulk_cancel_resumes_where_it_stopped() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let users: Vec<_> = (0..USERS).map(|number| world.register(&format!("user{number}"))).collect();
    let hall = world.make_hall(space, "main");
    let labels: Vec<String> = (0..DESKS).map(|number| format!("A-{number}")).collect();
    let desks = world.make_desks(hall, &labels);
    // Each day an hour in the morning, and an hour across the midnight after it.
    for day in 1..=DAYS {
        for minutes in [600, 1_410] {
            let interval = Interval::new(moment(day, minutes), moment(day, minutes + 60)).unwrap();
            let row = |(desk, user): (&_, &_)| import_row(*user, *desk, interval, 1);
            world.import(space, desks.iter().zip(&users).map(row));
        }
    }
    // From the middle of the first morning to the end of the last day but one: the first morning's
    // have started.
    world.now = moment(1, 620);
    let ends = moment(DAYS, 0);
    let mut starts = Some(moment(1, 0));
    let mut pieces: Vec<u32> = Vec::new();
    while let Some(from) = starts {
        let bulk_cancel = BulkCancel {
            interval: Interval::new(from, ends).unwrap(),
            hall: None,
            zone: None,
            desks: BTreeSet::new(),
            notice: None,
        };
        let clear = Command::BulkCancel { space, bulk_cancel };
        let Outcome::BulkCancelled { cancelled, resume_at } = world.must(Actor::Operator, clear)
        else {
            panic!("not cleared")
        };
        assert!(resume_at.is_none_or(|at| at >= from));
        pieces.push(cancelled);
        starts = resume_at;
    }
    let most = u32::try_from(MAX_BULK_CANCEL_BOOKINGS.at(NEWEST)).unwrap();
    let expected = DESKS * (2 * usize::try_from(DAYS).unwrap() - 3);
    assert_eq!(pieces.iter().sum::<u32>(), u32::try_from(expected).unwrap(), "{pieces:?}");
    assert!(pieces.len() > 2 && pieces.iter().all(|piece| *piece <= most));
    let filter = BookingFilter { from: Some(Instant::EPOCH), ..BookingFilter::default() };
    let left =
        all_pages(|after| bookings_by_start(&world.store, space, &filter, after, 50, world.now));
    assert_eq!(left.len(), 3 * DESKS);
    assert_eq!(query::totals(&world.store).bookings, u64::try_from(3 * DESKS).unwrap());
}
