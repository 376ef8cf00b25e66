//! The hours of a week.

use mesto_booking::Refusal;
use mesto_booking::model::{Quota, Rules};

use super::office::{Office, hours_on};

const SUNDAY: u64 = 7;

#[test]
fn the_hours_after_sunday_midnight_count_towards_the_next_week() {
    let mut office = Office::new(Rules { hours_per_week: Some(4), ..Rules::default() });
    let Office { anna, desks, .. } = office;
    office.book(anna, desks[0], hours_on(SUNDAY + 2, 9, 12)).unwrap();

    let two_on_monday = office.book(anna, desks[0], hours_on(SUNDAY, 22, 26));
    assert_eq!(two_on_monday, Err(Refusal::QuotaExceeded(Quota::HoursPerWeek { max: 4 })));

    office.book(anna, desks[0], hours_on(SUNDAY, 22, 25)).unwrap();
}
