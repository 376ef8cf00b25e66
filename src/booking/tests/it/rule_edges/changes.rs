//! Changes of a booking that is older than a rule: only what they add is checked.

use mesto_booking::Refusal;
use mesto_booking::model::Rules;

use super::office::{Office, hours, hours_on};

#[test]
fn a_booking_beyond_the_window_can_change_its_desk_but_not_its_day() {
    let mut office = Office::new(Rules::default());
    let Office { anna, desks, .. } = office;
    let booking = office.book(anna, desks[0], hours_on(10, 9, 11)).unwrap();
    office.change_space(|space| space.rules.days_ahead = 3);

    let another_day = office.move_to(anna, booking, desks[0], hours_on(9, 9, 11));
    assert_eq!(another_day, Err(Refusal::TooFarAhead));

    assert_eq!(office.move_to(anna, booking, desks[1], hours_on(10, 9, 11)), Ok(()));
}

#[test]
fn the_minimum_duration_refuses_shortening_only_if_the_booking_met_it() {
    let mut office = Office::new(Rules::default());
    let Office { anna, desks, .. } = office;
    let below_minimum = office.book(anna, desks[0], hours(9, 11)).unwrap();
    let at_minimum = office.book(anna, desks[0], hours(12, 15)).unwrap();
    office.change_space(|space| space.rules.shortest_slots = Some(3));

    assert_eq!(office.move_to(anna, below_minimum, desks[0], hours(9, 10)), Ok(()));

    let shortened = office.move_to(anna, at_minimum, desks[0], hours(12, 14));
    assert_eq!(shortened, Err(Refusal::TooShort { min: 3 }));
}

#[test]
fn a_booking_within_the_buffer_of_an_earlier_one_can_grow_only_at_its_end() {
    let mut office = Office::new(Rules::default());
    let Office { anna, boris, desks, .. } = office;
    office.book(boris, desks[0], hours(8, 9)).unwrap();
    let booking = office.book(anna, desks[0], hours(10, 12)).unwrap();
    office.change_space(|space| space.rules.buffer_minutes = 120);

    let closer = office.move_to(anna, booking, desks[0], hours(9, 12));
    assert_eq!(closer, Err(Refusal::BufferRequired { taken: hours(8, 9), minutes: 120 }));

    assert_eq!(office.move_to(anna, booking, desks[0], hours(10, 13)), Ok(()));
}

#[test]
fn a_booking_within_the_buffer_of_a_later_one_can_grow_only_at_its_start() {
    let mut office = Office::new(Rules::default());
    let Office { anna, boris, desks, .. } = office;
    office.book(boris, desks[0], hours(13, 14)).unwrap();
    let booking = office.book(anna, desks[0], hours(10, 12)).unwrap();
    office.change_space(|space| space.rules.buffer_minutes = 120);

    let closer = office.move_to(anna, booking, desks[0], hours(10, 13));
    assert_eq!(closer, Err(Refusal::BufferRequired { taken: hours(13, 14), minutes: 120 }));

    assert_eq!(office.move_to(anna, booking, desks[0], hours(9, 12)), Ok(()));
}
