//! Booking the running slot, and changing a running booking.

use mesto_booking::model::{CheckIn, Rules, ZoneRules};
use mesto_booking::values::{Added, format};
use mesto_booking::{Interval, Refusal};

use super::office::{Office, at, hours};

fn without_running_slot() -> ZoneRules {
    ZoneRules { book_running_slot: Added(Some(Some(false))), ..ZoneRules::default() }
}

fn with_own_notice(minutes: u32) -> ZoneRules {
    ZoneRules { minimum_notice_minutes: Some(minutes), ..ZoneRules::default() }
}

#[test]
fn a_running_booking_cannot_end_before_its_running_slot_does() {
    let mut office = Office::new(Rules::default());
    let Office { anna, desks, .. } = office;
    let booking = office.book(anna, desks[0], hours(9, 17)).unwrap();
    office.world.now = at(11, 0);

    assert_eq!(office.move_to(anna, booking, desks[0], hours(9, 11)), Err(Refusal::InThePast));
    assert_eq!(office.move_to(anna, booking, desks[0], hours(9, 12)), Ok(()));
}

#[test]
fn a_running_booking_moves_only_to_a_desk_of_its_kind() {
    let mut office = Office::new(Rules::default());
    let Office { anna, desks, room, .. } = office;
    let booking = office.book(anna, desks[0], hours(9, 17)).unwrap();
    office.world.now = at(11, 20);

    assert_eq!(office.move_to(anna, booking, room, hours(11, 17)), Err(Refusal::AlreadyStarted));
    assert_eq!(office.move_to(anna, booking, desks[1], hours(11, 17)), Ok(()));
}

#[test]
fn a_longer_slot_cannot_take_over_a_slot_that_was_used_at_the_old_desk() {
    let move_to_longer_slots = |moment| {
        let zone_rules = ZoneRules { slot_minutes: Added(Some(Some(240))), ..ZoneRules::default() };
        let mut office = Office::with_zone(Rules::default(), zone_rules);
        let booking = office.book(office.anna, office.desks[0], hours(8, 16)).unwrap();
        office.world.now = moment;
        office.move_to(office.anna, booking, office.zone_desks[0], hours(8, 16))
    };

    assert_eq!(move_to_longer_slots(at(8, 59)), Ok(()));
    assert_eq!(move_to_longer_slots(at(9, 0)), Err(Refusal::AlreadyStarted));
}

#[test]
fn only_staff_move_a_running_booking_into_a_zone_that_turns_the_running_slot_off() {
    let mut office = Office::with_zone(Rules::default(), without_running_slot());
    let Office { anna, admin, desks, zone_desks, .. } = office;
    let booking = office.book(anna, desks[0], hours(9, 17)).unwrap();
    office.world.now = at(11, 20);

    let by_member = office.move_to(anna, booking, zone_desks[0], hours(11, 17));
    assert_eq!(by_member, Err(Refusal::InThePast));

    assert_eq!(office.move_to(admin, booking, zone_desks[0], hours(11, 17)), Ok(()));
}

#[test]
fn a_zone_that_turns_the_running_slot_off_lets_those_who_are_there_change_desks() {
    let mut office = Office::with_zone(Rules::default(), without_running_slot());
    let Office { anna, boris, zone_desks, .. } = office;
    let booking = office.book(anna, zone_desks[0], hours(9, 17)).unwrap();
    office.world.now = at(11, 20);

    assert_eq!(office.book(boris, zone_desks[1], hours(11, 17)), Err(Refusal::InThePast));
    assert_eq!(office.move_to(anna, booking, zone_desks[1], hours(11, 17)), Ok(()));
}

#[test]
fn a_zones_own_notice_refuses_only_a_running_booking_from_outside() {
    // From format 8 on, a move that keeps its limit is excused as well, so both ways are tried.
    for format in [7, format::NEWEST] {
        let mut office = Office::in_format(format, Rules::default(), with_own_notice(30));
        let Office { anna, boris, desks, zone_desks, .. } = office;
        let inside = office.book(anna, zone_desks[0], hours(9, 17)).unwrap();
        let outside = office.book(boris, desks[0], hours(9, 17)).unwrap();
        office.world.now = at(11, 20);

        let from_outside = office.move_to(boris, outside, zone_desks[1], hours(11, 17));
        assert_eq!(from_outside, Err(Refusal::TooShortNotice), "in format {format}");

        let from_inside = office.move_to(anna, inside, zone_desks[1], hours(11, 17));
        assert_eq!(from_inside, Ok(()), "in format {format}");
    }
}

#[test]
fn the_spaces_notice_refuses_a_new_booking_but_not_a_running_one_that_moves() {
    let rules = Rules { minimum_notice_minutes: 60, ..Rules::default() };
    let mut office = Office::with_zone(rules, with_own_notice(0));
    let Office { anna, boris, desks, .. } = office;
    let booking = office.book(anna, desks[1], hours(9, 17)).unwrap();
    office.world.now = at(11, 20);

    assert_eq!(office.book(boris, desks[0], hours(12, 17)), Err(Refusal::TooShortNotice));
    assert_eq!(office.move_to(anna, booking, desks[0], hours(11, 17)), Ok(()));
}

#[test]
fn a_running_booking_cannot_leave_its_zone_for_a_place_with_a_longer_notice() {
    let rules = Rules { minimum_notice_minutes: 60, ..Rules::default() };
    let mut office = Office::with_zone(rules, with_own_notice(0));
    let Office { anna, desks, zone_desks, .. } = office;
    let booking = office.book(anna, zone_desks[0], hours(9, 17)).unwrap();
    office.world.now = at(11, 20);

    let moved = office.move_to(anna, booking, desks[0], hours(11, 17));
    assert_eq!(moved, Err(Refusal::TooShortNotice));
}

#[test]
fn despite_a_notice_staff_book_the_running_slot_from_its_first_moment() {
    let mut office = Office::new(Rules {
        minimum_notice_minutes: 60,
        book_running_slot: Added(Some(true)),
        ..Rules::default()
    });
    let Office { anna, admin, desks, .. } = office;
    office.world.now = at(9, 0);

    assert_eq!(office.book(anna, desks[0], hours(9, 10)), Err(Refusal::TooShortNotice));

    office.book(admin, desks[0], hours(9, 10)).unwrap();
}

#[test]
fn a_booking_of_the_running_slot_needs_no_check_in_if_less_than_five_minutes_are_left() {
    let deadline_if_booked = |moment| {
        let mut office = Office::new(Rules {
            check_in: Some(CheckIn { opens_minutes_before: 15, release_minutes_after: 15 }),
            book_running_slot: Added(Some(true)),
            ..Rules::default()
        });
        office.world.now = moment;
        let booking = office.book(office.anna, office.desks[0], hours(9, 10)).unwrap();
        office.booking(booking).check_in.map(Interval::ends)
    };

    assert_eq!(deadline_if_booked(at(9, 55)), Some(at(10, 0)));
    assert_eq!(deadline_if_booked(at(9, 55).plus_ms(1)), None);
}
