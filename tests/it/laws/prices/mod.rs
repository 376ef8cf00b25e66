//! The laws of prices, over seeded years in which staff, members and managers act on any day.
//!
//! docs/internals/laws.md states them. `MESTO_PRICES_SEED` chooses the first year, and
//! `MESTO_PRICES_YEARS` how many there are.

mod checks;
mod steps;
mod taking_back;
mod year;

use jiff::ToSpan;

use self::year::{FIRST_DAY, Year};

async fn check_year(seed: u64) {
    let mut year = Year::begin(seed).await;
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
