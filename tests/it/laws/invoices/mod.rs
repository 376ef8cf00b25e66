//! The laws of invoices, over a seeded year at two clubs of which one invoices fees in advance.
//!
//! docs/internals/laws.md states them. `MESTO_INVOICES_SEED` chooses the first year, and
//! `MESTO_INVOICES_YEARS` how many there are.

mod checks;
mod steps;
mod twins;

use jiff::ToSpan;

use self::twins::{FIRST_DAY, Twins};

async fn check_year(seed: u64) {
    let mut twins = Twins::begin(seed).await;
    for day in FIRST_DAY.series(3.days()).skip(1).take(122) {
        twins.go_to(day).await;
        for _ in 0..3 {
            twins.step().await;
        }

        // A month stays open for a while, so that changes fall on both sides of its closing.
        if twins.first_open < day.first_of_month() && twins.rng.one_in(2) {
            twins.close_month().await;
        }
    }

    let missing: Vec<_> = steps::NAMES.iter().filter(|name| !twins.done.contains(*name)).collect();
    assert!(missing.is_empty(), "seed {seed} never did {missing:?}");
}

#[tokio::test]
async fn the_laws_of_invoices_hold_for_a_year() {
    let first = super::setting("MESTO_INVOICES_SEED").unwrap_or(1);
    let years = super::setting("MESTO_INVOICES_YEARS").unwrap_or(1);
    for seed in first..first + years {
        check_year(seed).await;
    }
}
