//! Seeded runs of an operator's slips on real nodes under load.
//!
//! `scripts/slips` runs them; docs/internals/slips.md explains them.

mod archive;
mod auto_join;
mod judge;
mod load;
mod outsiders;
mod plan;
mod repair;
mod site;
mod slip;
mod volumes;

use std::collections::BTreeMap;

use self::plan::{Kind, Round};
use self::site::Site;

/// Runs rounds of slips on a new cluster, with a repair after each round. Returns the kinds of the
/// slips that took effect.
async fn run(seed: u64, rounds: &[Round], replay: String) -> Vec<Kind> {
    let mut site = Site::set_up(seed, replay).await;
    let mut reached = Vec::new();
    for round in rounds {
        site.auto_join = round.auto_join;
        site.note(format!("round {}, auto_join: {}", round.number, round.auto_join));
        for slip in &round.slips {
            site.note(format!("  {slip}"));
            if site.make(slip).await {
                reached.push(slip.kind);
            } else {
                site.note("    it had no effect");
            }
            site.watch().await;
            site.check_archive();
        }
        site.note("  repair");
        site.repair().await;
        site.check_bookings().await;
        site.check_shipping().await;
    }
    site.check_all_chains();
    let summary = site.judge.lock().summary();
    site.note(format!("passed: {summary}"));
    reached
}

fn number(variable: &str) -> u64 {
    let number = std::env::var(variable).ok().and_then(|it| it.parse().ok());
    number.unwrap_or_else(|| panic!("{variable} must be a number; use scripts/slips"))
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "scripts/slips runs it"]
async fn short_run() {
    let rounds = plan::short();
    let reached = run(0, &rounds, "scripts/slips".to_owned()).await;
    assert_eq!(
        reached.len(),
        rounds.iter().flat_map(|it| &it.slips).count(),
        "only {reached:?} took effect"
    );
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "scripts/slips --long runs it"]
async fn long_run() {
    let first = number("MESTO_SLIPS_SEED");
    let seeds = number("MESTO_SLIPS_SEEDS");
    let mut counts = BTreeMap::from(Kind::ALL.map(|kind| (kind, 0)));
    for seed in (first..).take(usize::try_from(seeds).expect("a few")) {
        let replay = format!("scripts/slips --seed {seed}");
        let mut rounds = plan::draw(seed);
        if let Ok(numbers) = std::env::var("MESTO_SLIPS_ROUNDS") {
            rounds.retain(|round| numbers.split(',').any(|it| it == round.number.to_string()));
        }
        for kind in run(seed, &rounds, replay).await {
            *counts.entry(kind).or_default() += 1;
        }
    }
    eprintln!("slips that took effect: {counts:?}");
    counts.retain(|_, count| *count == 0);
    // The product may refuse the only slip of a kind that one seed draws.
    assert!(seeds == 1 || counts.is_empty(), "never reached: {:?}", counts.keys());
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "scripts/slips --volumes runs it"]
async fn volumes_run() {
    let first = number("MESTO_SLIPS_SEED");
    for seed in first..first + number("MESTO_SLIPS_SEEDS") {
        let replay = format!("scripts/slips --volumes {seed}");
        run(seed, &plan::draw_volumes(seed), replay).await;
    }
}
