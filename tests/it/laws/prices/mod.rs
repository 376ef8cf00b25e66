//! The laws of prices, over seeded years in which staff, members and managers act on any day.
//!
//! docs/internals/laws.md states them. `MESTO_PRICES_SEED` chooses the first year, and
//! `MESTO_PRICES_YEARS` how many there are.

mod checks;
mod evenings;
mod steps;
mod taking_back;
mod year;

use jiff::ToSpan;
use mesto_booking::values::format::NEWEST;

use self::steps::Step;
use self::year::{FIRST_DAY, Year};

const MAX_DAYS_TO_FIND_A_FAULT: usize = 60;

async fn check_year(seed: u64) {
    let mut year = Year::begin(seed, NEWEST).await;
    for day in FIRST_DAY.series(1.day()).skip(1).take(365) {
        year.go_to(day).await;
        for _ in 0..year.rng.between(1, 2) {
            year.step().await;
        }
    }

    let missing: Vec<_> = steps::NAMES.iter().filter(|name| !year.done.contains(*name)).collect();
    assert!(missing.is_empty(), "seed {seed} never did {missing:?}");
}

#[tokio::test]
async fn the_laws_of_prices_hold_for_a_year() {
    let first = super::setting("MESTO_PRICES_SEED").unwrap_or(1);
    let years = super::setting("MESTO_PRICES_YEARS").unwrap_or(1);
    for seed in first..first + years {
        check_year(seed).await;
    }
}

/// Whether one member breaks a law in format 12, with only bookings, new prices and one other step.
async fn is_broken_in_format_12(law: &str, step: Step, member: &'static str) -> bool {
    let mut year = Year::begin(1, 12).await;
    for day in FIRST_DAY.series(1.day()).skip(1).take(MAX_DAYS_TO_FIND_A_FAULT) {
        year.go_to(day).await;
        for step in [Step::Book, Step::Book, Step::ChangePrice, step] {
            year.take(step, member).await;
        }
        if year.broken.as_ref().is_some_and(|broken| broken.borrow().contains(law)) {
            return true;
        }
    }
    false
}

/// Format 12 still decides as it did, so it has the faults that the laws are about.
#[tokio::test]
async fn the_laws_of_prices_find_the_faults_of_format_12() {
    let mut missed = Vec::new();
    for (law, step) in [
        ("a change adds at most what was shown", Step::ChangeRoom),
        ("a change adds at most what was shown", Step::RequestChange),
        ("a cancellation raises no total", Step::CancelFirstOfDay),
        ("an Undo restores every amount", Step::CancelAndRestore),
        ("an Undo restores every amount", Step::PauseAndUndo),
        ("nobody pays behind a shut door", Step::PauseAndUndo),
        ("another member spends nothing", Step::GiveSeat),
        ("a cancellation takes its extras along", Step::CancelWithExtra),
        ("each person pays a day", Step::HostTwoGuests),
        ("each person pays a day", Step::SellTwoDesks),
    ] {
        // A restored booking lost its charges only if its member had no allowances.
        let member = if matches!(step, Step::CancelAndRestore) { "loner" } else { "anna" };
        if !is_broken_in_format_12(law, step, member).await {
            missed.push((law, step));
        }
    }
    assert!(missed.is_empty(), "never broken: {missed:?}");
}
