//! Law 11, from the owner's side: a month stays as it was invoiced.
//!
//! 1. A closed month never changes, but for names that are erased.
//! 2. Each pass and each used hour is on exactly one line of its month, net of corrections. No date
//!    is charged twice.
//! 3. An action that is followed by its Undo changes no statement.
//! 4. The review of a change is the difference that it then makes.
//!
//! The owner keeps a book of what was sold, and reads only the API. Accounts are deleted, bookings
//! become anonymous, members leave teams, history is imported, and the spaces lie 21 hours apart,
//! until one gets another time zone.

mod actions;
mod book;
mod review;

use self::book::Owner;

const STEPS: u64 = 150;
const QUICK_SEEDS: u64 = 2;
/// A run of at least this many scenarios must reach every case.
const FULL_SEEDS: u64 = 12;

#[tokio::test(start_paused = true)]
async fn a_month_stays_as_it_was_invoiced() {
    let first = super::setting("MESTO_LAWS_SEED").unwrap_or(1);
    let seeds = super::setting("MESTO_LAWS_STEPS").map_or(QUICK_SEEDS, |it| it.div_ceil(3 * STEPS));
    check_months(first, seeds).await;
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn a_full_run_keeps_every_month_and_reaches_every_case() {
    check_months(1, FULL_SEEDS).await;
}

/// In this scenario, a former member is given a desk, and its next assignment is undone.
#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn an_undo_keeps_the_desk_of_a_former_member() {
    check_months(502, 1).await;
}

async fn check_months(first: u64, seeds: u64) {
    let mut seen = std::collections::BTreeSet::new();
    for seed in first..first + seeds {
        let mut owner = Owner::new(seed).await;
        for _ in 0..STEPS {
            owner.act().await;
            owner.check().await;
        }
        seen.append(&mut owner.seen);
    }
    let cases = [
        "correction",
        "team_allowance",
        "plan_allowance",
        "pass_used",
        "pass_given",
        "assigned_desk",
        "unlimited",
        "guests",
        "outside_guest",
        "an erased name",
        "a no-show",
        "a reviewed change is undone",
        "an anonymous booking",
    ];
    let missing =
        Vec::from_iter(cases.into_iter().filter(|it| seeds >= FULL_SEEDS && !seen.contains(*it)));
    assert_eq!(missing, [""; 0], "never reached");
}
