//! A room's capacity, as `docs/api/meetings.md` describes it.

use mesto_booking::Refusal;
use mesto_booking::model::{NewInfo, Person, Rules, ZoneRules};
use mesto_booking::values::Added;

use super::office::{Office, hours};

fn inviting(names: &[&str]) -> NewInfo {
    let person = |name| Person {
        email: format!("{name}@example.com").parse().ok(),
        name: None,
        is_picked: Added(None),
    };
    NewInfo { attendees: Added(Some(names.iter().map(person).collect())), ..NewInfo::default() }
}

#[test]
fn a_meeting_moves_only_to_a_room_that_holds_its_people() {
    let mut office = Office::new(Rules::default());
    let Office { anna, room, zone_room, .. } = office;
    let of_two = office.book_with(anna, zone_room, hours(9, 10), inviting(&["boris"])).unwrap();
    let of_three =
        office.book_with(anna, zone_room, hours(10, 11), inviting(&["boris", "vera"])).unwrap();

    assert_eq!(office.move_to(anna, of_two, room, hours(9, 10)), Ok(()));

    let crowded = office.move_to(anna, of_three, room, hours(10, 11));
    assert_eq!(crowded, Err(Refusal::OverCapacity { capacity: 2 }));
}

#[test]
fn an_organiser_who_is_also_an_attendee_takes_one_seat() {
    let mut office = Office::new(Rules::default());
    let Office { anna, room, .. } = office;

    let crowded = office.book_with(anna, room, hours(9, 10), inviting(&["anna", "boris", "vera"]));
    assert_eq!(crowded, Err(Refusal::OverCapacity { capacity: 2 }));

    office.book_with(anna, room, hours(9, 10), inviting(&["anna", "boris"])).unwrap();
}

#[test]
fn an_organiser_who_is_also_an_attendee_takes_two_seats_in_format_8() {
    let mut office = Office::in_format(8, Rules::default(), ZoneRules::default());
    let Office { anna, room, zone_room, .. } = office;

    let crowded = office.book_with(anna, room, hours(9, 10), inviting(&["anna", "boris"]));
    assert_eq!(crowded, Err(Refusal::OverCapacity { capacity: 2 }));

    office.book_with(anna, zone_room, hours(9, 10), inviting(&["anna", "boris"])).unwrap();
}
