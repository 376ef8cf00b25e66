//! Declining a seat of a group, or a desk that the waitlist gave too late to cancel.

use mesto_booking::model::{CheckIn, Rules, Seat};
use mesto_booking::values::{Added, BookingId};
use mesto_booking::{Actor, Command, Instant, Outcome, Refusal, query};

use super::office::{Office, at, hours};
use crate::commands;

const TOO_LATE: Refusal = Refusal::TooLateToCancel { minutes: 120 };

/// Rules by which a booking from 12:00 can be cancelled until 10:00.
fn with_deadline() -> Rules {
    Rules { cancel_notice_minutes: 120, ..Rules::default() }
}

/// Rules by which a booking from 12:00 is released at 13:30 if nobody checks in.
fn with_check_in() -> Rules {
    let check_in = CheckIn { opens_minutes_before: 15, release_minutes_after: 90 };
    Rules { check_in: Some(check_in), ..with_deadline() }
}

struct Seats {
    of_anna: BookingId,
    of_boris: BookingId,
}

/// Boris books a group from 12:00 to 16:00, for himself and Anna.
fn group_by_boris(office: &mut Office) -> Seats {
    let seat =
        |desk, guest| Seat { desk, guest, placement: office.world.place(desk, hours(12, 16)) };
    let seats =
        vec![seat(office.desks[0], "anna@example.com".parse().ok()), seat(office.desks[1], None)];

    let create = Command::CreateGroup { seats, answers: Added(None) };
    match office.world.must(Actor::Member(office.boris), create) {
        Outcome::Group { bookings, .. } => {
            Seats { of_anna: bookings[0].id, of_boris: bookings[1].id }
        }
        other => panic!("booking a group answered {other:?}"),
    }
}

/// Anna waits for a desk from 12:00 to 16:00, and gets it at this moment.
fn promote_anna(office: &mut Office, moment: Instant) -> BookingId {
    let desk = office.desks[0];
    let in_the_way = office.book(office.boris, desk, hours(12, 16)).unwrap();
    let placement = office.world.place(desk, hours(12, 16));
    let join = commands::join_waitlist(office.hall, Some(desk), placement, false);
    office.world.must(Actor::Member(office.anna), join);

    office.world.now = moment;
    office.cancel(office.admin, in_the_way).unwrap();
    query::bookings_of_user(&office.world.store, office.anna, None, None, 1, moment).items[0].id
}

#[test]
fn a_seat_can_be_declined_after_the_deadline_unless_it_is_the_organisers() {
    let mut office = Office::new(with_deadline());
    let seats = group_by_boris(&mut office);
    office.world.now = at(11, 0);

    assert_eq!(office.cancel(office.boris, seats.of_boris), Err(TOO_LATE));
    assert_eq!(office.cancel(office.anna, seats.of_anna), Ok(()));
}

#[test]
fn only_its_user_can_decline_a_seat_that_has_started() {
    let mut office = Office::new(with_deadline());
    let seat = group_by_boris(&mut office).of_anna;
    office.world.now = at(12, 10);

    assert_eq!(office.cancel(office.admin, seat), Err(Refusal::AlreadyStarted));
    assert_eq!(office.cancel(office.anna, seat), Ok(()));
}

#[test]
fn where_check_in_is_required_a_seat_can_be_declined_until_its_user_checks_in() {
    let decline_in_second_slot = |checks_in| {
        let mut office = Office::new(with_check_in());
        let booking = group_by_boris(&mut office).of_anna;
        office.world.now = at(13, 15);
        if checks_in {
            office.world.must(Actor::Member(office.anna), Command::CheckIn { booking });
        }
        office.cancel(office.anna, booking)
    };

    assert_eq!(decline_in_second_slot(false), Ok(()));
    assert_eq!(decline_in_second_slot(true), Err(Refusal::AlreadyStarted));
}

#[test]
fn without_check_in_a_seat_can_be_declined_for_half_an_hour_or_a_shorter_first_slot() {
    let decline = |slot_minutes, moment| {
        let mut office = Office::new(with_deadline());
        office.change_space(|space| space.slot_minutes = slot_minutes);
        let seat = group_by_boris(&mut office).of_anna;
        office.world.now = moment;
        office.cancel(office.anna, seat)
    };

    assert_eq!(decline(60, at(12, 29)), Ok(()));
    assert_eq!(decline(60, at(12, 30)), Err(Refusal::AlreadyStarted));

    assert_eq!(decline(15, at(12, 14)), Ok(()));
    assert_eq!(decline(15, at(12, 15)), Err(Refusal::AlreadyStarted));
}

#[test]
fn a_promotion_can_be_declined_if_it_came_less_than_15_minutes_before_the_deadline() {
    let decline_if_promoted = |moment| {
        let mut office = Office::new(with_deadline());
        let booking = promote_anna(&mut office, moment);
        office.world.now = at(11, 0);
        office.cancel(office.anna, booking)
    };

    assert_eq!(decline_if_promoted(at(9, 45)), Err(TOO_LATE));
    assert_eq!(decline_if_promoted(at(9, 46)), Ok(()));
}

#[test]
fn a_late_promotion_can_be_declined_until_its_user_extends_it() {
    let decline = |extends| {
        let mut office = Office::new(with_deadline());
        let booking = promote_anna(&mut office, at(11, 0));
        if extends {
            office.move_to(office.anna, booking, office.desks[0], hours(12, 17)).unwrap();
        }
        office.cancel(office.anna, booking)
    };

    assert_eq!(decline(false), Ok(()));
    assert_eq!(decline(true), Err(TOO_LATE));
}
