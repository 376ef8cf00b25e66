//! The allowance while a change waits for approval.
//!
//! By `docs/api/meetings.md`, a change to another kind of desk is charged in full, and so is the
//! approved time.

use mesto_booking::Refusal;
use mesto_booking::model::{Allowance, DeskKind, Left, PlanChange, Quota, Rules, Unit, ZoneRules};
use mesto_booking::values::{Added, BookingId, Month};

use super::office::{Office, at, hours};

/// Anna has three hours for desks and rooms together, and has booked a desk for two of them. The
/// zone needs approval.
fn with_one_hour_left() -> (Office, BookingId) {
    let zone_rules = ZoneRules { approval: Added(Some(Some(true))), ..ZoneRules::default() };
    let mut office = Office::with_zone(Rules::default(), zone_rules);

    let allowance = Allowance {
        unit: Unit::Hours,
        amount: Some(3),
        kinds: [DeskKind::Desk, DeskKind::Room].into_iter().collect(),
        overage: false,
    };
    let terms = PlanChange { allowances: Added(Some(vec![allowance])), ..PlanChange::default() };
    office.give_plan(office.anna, terms);

    let booking = office.book(office.anna, office.desks[0], hours(9, 11)).unwrap();
    (office, booking)
}

/// The refusal of a room to Anna, who has so many minutes left.
fn over_allowance(minutes: u32) -> Refusal {
    Refusal::QuotaExceeded(Quota::Allowance {
        kind: DeskKind::Room,
        month: Month::in_utc_at(at(9, 0)),
        unit: Unit::Hours,
        max: 3,
        left: Left { days: 0, minutes },
    })
}

#[test]
fn a_change_that_needs_approval_must_fit_beside_the_approved_time() {
    let (mut office, booking) = with_one_hour_left();
    let Office { anna, zone_room, .. } = office;

    assert_eq!(office.move_to(anna, booking, zone_room, hours(14, 16)), Err(over_allowance(60)));

    assert_eq!(office.move_to(anna, booking, zone_room, hours(14, 15)), Ok(()));
    assert!(office.booking(booking).is_pending());
}

#[test]
fn a_change_that_needs_no_approval_gives_the_old_time_back() {
    let (mut office, booking) = with_one_hour_left();
    let Office { anna, room, .. } = office;

    assert_eq!(office.move_to(anna, booking, room, hours(14, 18)), Err(over_allowance(60)));
    assert_eq!(office.move_to(anna, booking, room, hours(14, 17)), Ok(()));
}

#[test]
fn a_pending_change_that_changes_again_must_still_fit_beside_the_approved_time() {
    let (mut office, booking) = with_one_hour_left();
    let Office { anna, zone_room, .. } = office;
    office.move_to(anna, booking, zone_room, hours(14, 15)).unwrap();

    assert_eq!(office.move_to(anna, booking, zone_room, hours(16, 18)), Err(over_allowance(0)));
    assert_eq!(office.move_to(anna, booking, zone_room, hours(16, 17)), Ok(()));
}

#[test]
fn a_pending_change_that_moves_where_no_approval_is_needed_gives_the_approved_time_back() {
    let (mut office, booking) = with_one_hour_left();
    let Office { anna, room, zone_room, .. } = office;
    office.move_to(anna, booking, zone_room, hours(14, 15)).unwrap();

    assert_eq!(office.move_to(anna, booking, room, hours(14, 18)), Err(over_allowance(0)));

    assert_eq!(office.move_to(anna, booking, room, hours(14, 17)), Ok(()));
    assert!(!office.booking(booking).is_pending());
}
