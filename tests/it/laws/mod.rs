//! The laws that hold between features, as seeded properties. docs/internals/laws.md states them.
//!
//! A scenario switches features on at random and makes random calls to the API of one node. Each
//! law's file has the calls that it judges. A scenario that breaks a law is shrunk to the few calls
//! and features that it needs.
//!
//! `MESTO_LAWS_STEPS` sets the length of the run, and `MESTO_LAWS_SEED` its first seed.

mod actions;
mod administration;
mod bookings;
mod changes;
mod charges;
mod copies;
mod coverage;
mod customers;
mod dates;
mod devices;
mod drawn;
mod emails;
mod entry;
mod exceptions;
mod features;
mod files;
mod forms;
mod front_desk;
mod invitations;
mod invoices;
mod issuing;
mod managers;
mod meetings;
mod memberships;
mod months;
mod offers;
mod page_offers;
mod passwords;
mod prices;
mod private_text;
mod rights;
mod terms;
mod time_zone_rules;
mod totals;
mod undo;
mod uses;
mod webhooks;
mod world;

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use self::{
    actions::{ACTIONS, LAST_ACTIONS},
    coverage::Coverage,
    features::Feature,
    world::World,
};
use crate::rng::Rng;

const QUICK_STEPS: u64 = 1_000;
/// A run of at least this length must reach everything.
const FULL_STEPS: u64 = 6_000;
/// Such a run goes on up to this length while it has not reached everything, because each new
/// action changes what the seeds reach.
const COVERAGE_STEPS: u64 = 20_000;
const STEPS_PER_SCENARIO: u64 = 100;

#[derive(Debug, Clone, Copy)]
enum Law {
    GivingBack,
    Offers,
    Emails,
    Files,
    Totals,
    Rights,
    Webhooks,
    Copies,
    Audits,
    /// No call ends in a server error.
    NoServerError,
}

#[derive(Debug)]
struct Violation {
    law: Law,
    /// The kind of fault, without ids or times. Shrinking preserves it.
    kind: String,
    detail: String,
}

type Checked<T = ()> = Result<T, Violation>;

impl Law {
    fn require(
        self,
        holds: bool,
        kind: impl Into<String>,
        detail: impl std::fmt::Debug,
    ) -> Checked {
        if holds {
            return Ok(());
        }
        Err(Violation { law: self, kind: kind.into(), detail: format!("{detail:?}") })
    }
}

async fn audit(world: &World) -> Checked {
    let violation = drawn::audit(&world.app).await.err();
    Law::Audits.require(violation.is_none(), "an audit fails", violation)
}

#[derive(Debug, Clone)]
struct Scenario {
    features: BTreeSet<Feature>,
    /// Each step draws its action and arguments from its own seed, so it means the same when other
    /// steps are removed.
    steps: Vec<u64>,
}

struct Failure {
    violation: Violation,
    calls: Vec<String>,
}

impl Scenario {
    fn new(seed: u64) -> Self {
        let mut rng = Rng::new(seed, "laws");
        // Few features let most calls succeed, and many make them meet.
        let density = *rng.pick(&[0.15, 0.35, 0.6]);
        let features = Feature::ALL.iter().copied();
        Self {
            features: features.filter(|_| rng.chance(density)).collect(),
            steps: (0..STEPS_PER_SCENARIO).map(|_| rng.next()).collect(),
        }
    }

    /// The first violation of each kind. The run goes on after one, so that a common fault hides no
    /// rare one.
    async fn run(&self, coverage: &Coverage, stop_at: Option<&str>) -> BTreeMap<String, Failure> {
        let mut world = World::new(self.features.clone(), coverage).await;
        let mut failures = BTreeMap::new();
        let random = self.steps.iter().map(|seed| (*seed, None));
        for (seed, action) in random.chain(LAST_ACTIONS.iter().map(|(_, it)| (0, Some(*it)))) {
            world.begin_step(seed);
            let action = action.unwrap_or_else(|| *world.rng.weighted(ACTIONS));
            let results = [
                action(&mut world).await,
                charges::recount(&mut world),
                meetings::check_approvals(&mut world),
                copies::follow(&mut world).await,
                audit(&world).await,
            ];
            for violation in results.into_iter().filter_map(Result::err) {
                let kind = violation.kind.clone();
                let calls = world.log.clone();
                failures.entry(kind).or_insert(Failure { violation, calls });
            }
            if stop_at.is_some_and(|kind| failures.contains_key(kind)) {
                break;
            }
        }
        failures
    }

    /// Removes steps and features for as long as the same kind of violation remains.
    async fn shrink(mut self, mut failure: Failure) -> (Self, Failure) {
        let mut size = self.steps.len().div_ceil(2);
        loop {
            let before = self.steps.len() + self.features.len();
            let mut at = 0;
            while at < self.steps.len() {
                let mut smaller = self.clone();
                smaller.steps.drain(at..(at + size).min(self.steps.len()));
                if !self.replace_by(smaller, &mut failure).await {
                    at += size;
                }
            }
            if size > 1 {
                size = size.div_ceil(2);
                continue;
            }
            for feature in self.features.clone() {
                let mut smaller = self.clone();
                smaller.features.remove(&feature);
                self.replace_by(smaller, &mut failure).await;
            }
            if self.steps.len() + self.features.len() == before {
                return (self, failure);
            }
        }
    }

    async fn replace_by(&mut self, smaller: Self, failure: &mut Failure) -> bool {
        let kind = failure.violation.kind.as_str();
        let same = smaller.run(&Coverage::default(), Some(kind)).await.remove(kind);
        same.map(|same| (*self, *failure) = (smaller, same)).is_some()
    }
}

fn setting(name: &str) -> Option<u64> {
    let text = std::env::var(name).ok()?;
    Some(text.parse().expect("the variable holds a number"))
}

#[tokio::test(start_paused = true)]
async fn the_laws_hold_with_random_features_and_calls() {
    let first = setting("MESTO_LAWS_SEED").unwrap_or(1);
    let steps = setting("MESTO_LAWS_STEPS").unwrap_or(QUICK_STEPS);
    check_laws(first, steps).await;
}

#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn a_full_run_keeps_the_laws_and_reaches_everything() {
    check_laws(1, FULL_STEPS).await;
}

/// In this scenario, the emails about a change and about its cancellation both wait for their turn.
#[tokio::test(start_paused = true)]
async fn no_change_is_emailed_after_its_cancellation() {
    check_laws(186, STEPS_PER_SCENARIO).await;
}

/// In these scenarios, a date with its own event ends early, a door opens on a half day, a manager attends a teammate's meeting, a display
/// shows a suspended member's booking, and a pause ends with two bookings to restore.
#[tokio::test(start_paused = true)]
#[ignore = "long; scripts/verify runs it"]
async fn rare_scenarios_keep_the_laws() {
    for seed in [173, 240, 279, 313, 361] {
        check_laws(seed, STEPS_PER_SCENARIO).await;
    }
}

async fn check_laws(first: u64, steps: u64) {
    let coverage = Coverage::default();
    let mut found = BTreeMap::new();
    for seed in first..first + steps.max(COVERAGE_STEPS).div_ceil(STEPS_PER_SCENARIO) {
        if (seed - first) * STEPS_PER_SCENARIO >= steps
            && (steps < FULL_STEPS || coverage.missing().is_empty())
        {
            break;
        }
        let scenario = Scenario::new(seed);
        for (kind, failure) in scenario.run(&coverage, None).await {
            if let Entry::Vacant(entry) = found.entry(kind) {
                entry.insert(seed);
                let (small, Failure { violation, calls }) = scenario.clone().shrink(failure).await;
                let Violation { law, kind, detail } = violation;
                let features = small.features;
                let calls = calls.join("\n  ");
                eprintln!(
                    "{law:?}: {kind}\n  seed {seed}, with {features:?}\n  {calls}\n  {detail}\n"
                );
            }
        }
    }
    let missing = coverage.missing();
    assert!(found.is_empty(), "broken laws and their seeds: {found:#?}\nnot reached: {missing:?}");
    if steps >= FULL_STEPS {
        assert_eq!(missing, Vec::<String>::new(), "never reached");
    }
}
