//! Golden bytes of what format 7 adds for running bookings.

use mesto_booking::model::Rules;
use mesto_booking::values::{Added, BookingId, DeskId, Since};
use mesto_booking::{Command, Instant};

use super::{Golden, placement};

#[test]
fn the_commands_and_the_rule_keep_their_bytes() {
    let mut golden = Golden::open("running");
    let end = Command::EndBooking {
        since: Since,
        booking: BookingId::from_number(7),
        ends_at: Instant::from_ms(9),
        expected_version: Some(2),
        at_once: Default::default(),
    };
    let scan = Command::BookAtDesk {
        answers: Default::default(),
        since: Since,
        desk: DeskId::from_number(7),
        code: "0123456789abcdef".parse().unwrap(),
        placement: placement(),
    };
    let rules = Rules { book_running_slot: Added(Some(true)), ..Rules::default() };
    golden.pin("end_booking", end);
    golden.pin("book_at_desk", scan);
    golden.pin("rules", rules);
}
