//! Tests of the linearizability checker.
//!
//! It is checked against brute force, planted violations, and histories that are correct by
//! construction.

mod brute;
mod generate;
mod model;

use std::assert_matches;

use crate::checker::history::History;
use crate::checker::object::steps::{BookingStep, HolderStep, Standing};
use crate::checker::search::{Found, Item, Step, search};
use crate::checker::{self, BUDGET, Verdict, text};
use crate::rng::Rng;
use generate::Shape;

fn verdict(history: &str) -> checker::Verdict {
    let history = text::read(history).expect("a history");
    checker::check(&history, BUDGET)
}

/// Demands that a history passes.
fn fine(history: &str) {
    let verdict = verdict(history);
    assert!(verdict.is_linearizable(), "{verdict}\n{history}");
}

/// Demands that a history is refused for a reason that contains `why`.
fn wrong(why: &str, history: &str) {
    let verdict = verdict(history).to_string();
    assert!(
        verdict.starts_with("not linearizable") && verdict.contains(why),
        "{verdict}\n{history}"
    );
}

#[test]
fn possible_histories_pass() {
    fine("");
    fine(
        "1 10..20 create user=a desk=d slots=5 key=k -> booking index=7 b@d:5/1
          2 15..30 create user=c desk=d slots=5 -> slot_taken index=8 5
          2 31..40 availability desks=d,e slots=5,6 -> free index=8 d@6 e@5 e@6
          1 41..50 cancel user=a booking=b -> booking index=9 b@d:5/2!
          2 51..60 create user=c desk=d slots=5 -> booking index=10 b2@d:5/1",
    );
    // Concurrent: the second in time may be the first in order.
    fine(
        "1 10..30 create user=a desk=d slots=5 -> slot_taken 5
          2 20..40 create user=c desk=d slots=5 -> booking b@d:5/1",
    );
    // Unknown ones happen, late, or never.
    fine(
        "1 10.. create user=a desk=d slots=5 -> ?
          2 20..30 availability desks=d slots=5 -> free d@5
          2 40..50 availability desks=d slots=5 -> free",
    );
    fine(
        "1 10.. create user=a desk=d slots=5 -> ?
          2 20..30 create user=c desk=d slots=5 -> booking b@d:5/1",
    );
    fine(
        "1 10.. create user=a desk=d slots=5,6 -> ?
          1 40..50 list user=a -> whole b@d:5,6/1
          1 60..70 cancel user=a booking=b -> booking b@d:5,6/2!",
    );
}

#[test]
fn impossible_histories_are_refused() {
    // Two bookings of one slot, of one desk and by one user.
    wrong(
        "slot 5 of desk d",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         2 15..30 create user=c desk=d slots=5 -> booking b2@d:5/1",
    );
    wrong(
        "slot 5 of user a",
        "1 10..20 create user=a desk=d slots=4,5 -> booking b@d:4,5/1
         2 15..30 create user=a desk=e slots=5 -> booking b2@e:5/1",
    );
    // An acknowledged booking is lost, or a stale state is read.
    wrong(
        "slot 5 of desk d",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         2 30..40 availability desks=d slots=5 -> free d@5",
    );
    wrong(
        "slot 5 of user a",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         1 30..40 list user=a -> whole",
    );
    wrong(
        "booking b",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         1 30..40 get user=a booking=b -> not_found",
    );
    // A cancelled booking still holds its slot, or comes back.
    wrong(
        "slot 5 of desk d",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         1 21..30 cancel user=a booking=b -> booking b@d:5/2!
         2 31..40 create user=c desk=d slots=5 -> slot_taken 5",
    );
    wrong(
        "booking b",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         1 21..30 cancel user=a booking=b -> booking b@d:5/2!
         1 31..40 get user=a booking=b -> booking b@d:5/1",
    );
    // A move leaves its old place taken, or is done twice.
    wrong(
        "slot 5 of desk d",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         1 21..30 move user=a booking=b desk=e slots=5 -> booking b@e:5/2
         2 31..40 availability desks=d,e slots=5 -> free",
    );
    wrong(
        "booking b",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         1 21..30 move user=a booking=b desk=e slots=5 -> booking b@e:5/2
         2 21..30 move user=a booking=b desk=f slots=5 -> booking b@f:5/2",
    );
    // A refusal without a reason.
    wrong("slot 5 of desk d", "1 10..20 create user=a desk=d slots=5 -> slot_taken 5");
    wrong(
        "slot 5 of desk d",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         2 30..40 create user=c desk=d slots=5 -> user_already_booked",
    );
}

#[test]
fn promises_to_careful_clients_are_tested() {
    // One key, two bookings: told or not.
    wrong(
        "two answers",
        "1 10..20 create user=a desk=d slots=5 key=k -> booking b@d:5/1
         1 30..40 create user=a desk=d slots=5 key=k -> slot_taken 5",
    );
    wrong(
        "nobody asked for b2",
        "1 10.. create user=a desk=d slots=5 key=k -> ?
         1 20..30 create user=a desk=d slots=5 key=k -> booking b@d:5/1
         1 40..50 cancel user=a booking=b -> booking b@d:5/2!
         1 60..70 list user=a -> whole b2@d:5/1",
    );
    wrong(
        "nobody asked for b",
        "1 10.. create user=a desk=d slots=5 -> ?
         1 20..30 list user=a -> whole b2@d:5/1
         1 30..40 cancel user=a booking=b2 -> booking b2@d:5/2!
         1 50..60 list user=a -> whole b3@d:5/1",
    );
    // \"Certainly not applied\", and yet it was.
    wrong(
        "nobody asked for b",
        "1 10..20 create user=a desk=d slots=5 -> not_applied
         1 30..40 list user=a -> whole b@d:5/1",
    );
    // Half of an unknown booking.
    wrong(
        "nobody asked for b",
        "1 10.. create user=a desk=d slots=5,6 -> ?
         1 30..40 list user=a -> whole b@d:5/1",
    );
    // An answer to another question.
    wrong("than was asked for", "1 10..20 create user=a desk=d slots=5 -> booking b@e:5/1");
    wrong(
        "one booking",
        "1 10..20 create user=a desk=d slots=5 -> booking b@d:5/1
         2 30..40 create user=c desk=e slots=6 -> booking b@e:6/1",
    );
}

#[test]
fn indexes_are_tested() {
    wrong(
        "index 6 was answered after index 7",
        "1 10..20 create user=a desk=d slots=5 -> booking index=7 b@d:5/1
         2 30..40 availability desks=e slots=5 -> free index=6 e@5",
    );
    wrong(
        "two writes",
        "1 10..20 create user=a desk=d slots=5 -> booking index=7 b@d:5/1
         2 10..20 create user=c desk=e slots=5 -> booking index=7 b2@e:5/1",
    );
    // One client's request of several bookings is one entry. Neither two of its requests are, nor
    // those of two clients; and each of the bookings is one of its own.
    fine(
        "1 10..20 create user=a desk=d slots=5 key=k.0 -> booking index=7 b@d:5/1
         1 10..20 create user=c desk=e slots=5 key=k.1 -> booking index=7 b2@e:5/1
         1 30..40 cancel user=a booking=b key=l.0 -> booking index=8 b@d:5/2!
         1 30..40 cancel user=c booking=b2 key=l.1 -> booking index=8 b2@e:5/2!
         2 50..60 availability desks=d,e slots=5 -> free index=8 d@5 e@5",
    );
    wrong(
        "two writes",
        "1 10..20 create user=a desk=d slots=5 -> booking index=7 b@d:5/1
         1 15..25 create user=c desk=e slots=5 -> booking index=7 b2@e:5/1",
    );
    wrong(
        "two writes",
        "1 10..20 create user=a desk=d slots=5 -> booking index=7 b@d:5/1
         2 10..20 create user=c desk=e slots=5 -> booking index=8 b2@e:5/1
         2 10..20 create user=f desk=g slots=5 -> booking index=7 b3@g:5/1",
    );
    wrong(
        "are one booking",
        "1 1..5 create user=a desk=d slots=5 -> booking index=7 b@d:5/1
         1 10..20 cancel user=a booking=b key=l.0 -> booking index=8 b@d:5/2!
         1 10..20 cancel user=a booking=b key=l.1 -> booking index=8 b@d:5/2!",
    );
    wrong("index 9 was asked for", "2 30..40 list local min=9 user=a -> whole index=8");
    // A local read may be old, but must be some state, as a whole.
    fine(
        "1 10..20 create user=a desk=d slots=5,6 -> booking index=7 b@d:5,6/1
         2 30..40 availability local desks=d slots=5,6 -> free index=6 d@5 d@6",
    );
    wrong(
        "by log index",
        "1 10..20 create user=a desk=d slots=5,6 -> booking index=7 b@d:5,6/1
         2 30..40 availability local desks=d slots=5,6 -> free index=6 d@5",
    );
    wrong(
        "by log index",
        "1 10..20 create user=a desk=d slots=5,6 -> booking index=7 b@d:5,6/1
         2 15..40 availability desks=d slots=5,6 -> free index=7 d@5",
    );
}

#[test]
fn a_history_is_read_back_as_it_was_written() {
    let text_of = "3 120..180 create user=u1 desk=d1 slots=10,20 key=k1 -> booking index=44 b1@d1:10,20/1\n\
        3 190.. cancel user=u1 booking=b1 -> ?\n\
        4 200..210 availability local desks=d1,d2 slots=10,20 -> free index=45 d2@10 d2@20\n\
        4 220..225 list local min=44 user=u1 -> whole index=45 b1@d1:10,20/1 b2@d1:7/3!\n\
        4 220..225 get user=u1 booking=b1 -> not_found\n\
        5 226..228 create user=u2 desk=d1 slots=10 -> slot_taken index=46 10\n\
        5 229..230 move user=u2 booking=b1 desk=d1 slots=10 key=k2 -> version_mismatch 3\n";
    let history: History = text::read(text_of).expect("a history");
    assert_eq!(history.records.len(), 7);
    assert_eq!(text::write(&history), text_of);
    assert!(text::read("1 2..3 dance -> fine").is_err());
}

/// Small enough for brute force.
const SMALL: Shape = Shape {
    operations: 7,
    users: 2,
    desks: 2,
    slots: 2,
    longest: 2,
    at_once: 3,
    unknown: 5,
    indexed: false,
    local: 0,
};

/// How many random histories; more can be had by `MESTO_CHECKER_HISTORIES`.
fn histories(usual: u64) -> u64 {
    std::env::var("MESTO_CHECKER_HISTORIES").map_or(usual, |count| count.parse().expect("a number"))
}

fn compare_searches<S: Step>(seed: u64, step: impl Fn(&mut Rng) -> S) -> bool {
    let mut rng = Rng::new(seed, "history");
    let count = 2 + rng.below(6);
    let items: Vec<Item<S>> = (0..count)
        .map(|number| {
            let call = rng.below(20);
            let answer = (!rng.one_in(4)).then(|| call + rng.below(12));
            Item {
                operation: usize::try_from(number).expect("small"),
                call,
                answer,
                step: step(&mut rng),
            }
        })
        .collect();
    let brute = brute::has_order(&items);
    let found = matches!(search(&items, &mut BUDGET.clone()), Found::Order);
    let shown: Vec<_> = items.iter().map(|item| (item.call, item.answer)).collect();
    assert_eq!(found, brute, "seed {seed}: {shown:?}");
    brute
}

#[test]
fn the_search_agrees_with_brute_force() {
    let mut possible = 0;
    let mut impossible = 0;
    for seed in 0..histories(10_000) {
        let holder = compare_searches(seed, |rng| {
            let booking = u32::try_from(rng.below(3)).expect("small");
            match rng.below(12) {
                0..3 => HolderStep::Take(booking),
                3 => HolderStep::Enter(booking),
                4..7 => HolderStep::Leave(booking),
                7 => HolderStep::Free,
                8 => HolderStep::Held,
                9 => HolderStep::HeldBy(booking),
                10 => HolderStep::HeldByOther(booking),
                _ => HolderStep::FreeBut(booking),
            }
        });
        let booking = compare_searches(seed, |rng| {
            let place = u32::try_from(rng.below(2)).expect("small");
            let version = 1 + rng.below(3);
            match rng.below(10) {
                0..2 => BookingStep::Make(place),
                2..4 => BookingStep::Move(place, None),
                4 => BookingStep::Move(place, Some(version)),
                5 => BookingStep::Cancel(None),
                6 => BookingStep::Cancel(Some((place, version))),
                7 => BookingStep::Inactive,
                8 => BookingStep::HasVersion(version),
                _ => BookingStep::Stands(Standing::Active { place, version }),
            }
        });
        for order in [holder, booking] {
            *(if order { &mut possible } else { &mut impossible }) += 1;
        }
    }
    assert!(
        possible > 3_000 && impossible > 3_000,
        "one-sided: {possible} possible, {impossible} not"
    );
}

#[test]
fn checker_accepts_histories_that_brute_force_explains_and_few_others() {
    let mut explained = 0;
    let mut caught = 0;
    let mut missed = 0;
    for seed in 0..histories(3_000) {
        let mut history = generate::fine(SMALL, seed);
        assert!(
            checker::check(&history, BUDGET).is_linearizable(),
            "seed {seed}\n{}",
            text::write(&history)
        );
        generate::spoil(&mut history, &mut Rng::new(seed, "spoil"));
        if !brute::is_sensible(&history) {
            continue;
        }
        let verdict = checker::check(&history, BUDGET);
        if brute::is_linearizable(&history, false) {
            explained += 1;
            assert!(
                verdict.is_linearizable(),
                "false alarm, seed {seed}: {verdict}\n{}",
                text::write(&history)
            );
        } else if verdict.is_linearizable() {
            missed += 1;
        } else {
            caught += 1;
        }
    }
    // The checker misses only violations in how objects relate, in bookings of several slots
    // without an index. It misses none when responses have an index; see below.
    assert!(explained > 500 && caught > 500, "one-sided: {explained} explained, {caught} caught");
    assert!(missed * 5 < caught, "{missed} missed, {caught} caught");
}

#[test]
fn with_indexes_it_agrees_with_brute_force() {
    let mut explained = 0;
    let mut caught = 0;
    for seed in 0..histories(3_000) {
        let shape = Shape { unknown: 0, indexed: true, local: 3, ..SMALL };
        let mut history = generate::fine(shape, seed);
        assert!(
            checker::check(&history, BUDGET).is_linearizable(),
            "seed {seed}\n{}",
            text::write(&history)
        );
        generate::spoil(&mut history, &mut Rng::new(seed, "spoil"));
        if !brute::is_sensible(&history) {
            continue;
        }
        let verdict = checker::check(&history, BUDGET);
        let brute = brute::is_linearizable(&history, true);
        assert_eq!(
            verdict.is_linearizable(),
            brute,
            "seed {seed}: {verdict}\n{}",
            text::write(&history)
        );
        *(if brute { &mut explained } else { &mut caught }) += 1;
    }
    assert!(explained > 500 && caught > 500, "one-sided: {explained} explained, {caught} caught");
}

#[test]
fn histories_of_a_correct_system_pass() {
    for seed in 0..histories(2_000) {
        let mut rng = Rng::new(seed, "history");
        let shape = Shape {
            operations: 10 + rng.below(60),
            users: 1 + rng.below(4),
            desks: 1 + rng.below(3),
            slots: 1 + rng.below(4),
            longest: 1 + rng.below(3),
            at_once: 1 + rng.below(8),
            unknown: rng.below(8),
            indexed: rng.one_in(2),
            local: 0,
        };
        let local = if shape.indexed { rng.below(4) } else { 0 };
        let history = generate::fine(Shape { local, ..shape }, seed);
        let verdict = checker::check(&history, BUDGET);
        assert!(verdict.is_linearizable(), "seed {seed}: {verdict}\n{}", text::write(&history));
        let again = text::read(&text::write(&history)).expect("it was written just now");
        assert_eq!(again, history, "seed {seed}");
    }
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn long_histories_pass_in_few_steps() {
    let wide = Shape {
        operations: 5_000,
        users: 100,
        desks: 10,
        slots: 20,
        longest: 3,
        at_once: 20,
        unknown: 50,
        indexed: true,
        local: 10,
    };
    let hot = Shape {
        users: 30,
        desks: 1,
        slots: 1,
        longest: 1,
        at_once: 30,
        unknown: 0,
        local: 0,
        ..wide
    };
    let unsure = Shape { unknown: 3, ..hot };
    for (name, shape) in [("wide", wide), ("hot", hot), ("unsure", unsure)] {
        let history = generate::fine(shape, 1);
        let Verdict::Linearizable { steps, .. } = checker::check(&history, BUDGET) else {
            panic!("{name}: {}", checker::check(&history, BUDGET));
        };
        assert!(steps < 50_000_000, "{name}: {steps} steps");
    }
}

#[test]
fn running_out_of_budget_is_a_failure() {
    let history = generate::fine(Shape { operations: 200, unknown: 0, ..SMALL }, 1);
    let verdict = checker::check(&history, 100);
    assert_matches!(verdict, Verdict::OutOfBudget { .. }, "{verdict}");
    assert!(!verdict.is_linearizable());
    assert!(checker::check(&history, BUDGET).is_linearizable());
}
