//! Checks that the random histories reach every refusal.

use super::*;

/// A history in which the interesting things certainly happen, so that the property above can't
/// pass by never getting anywhere.
#[test]
#[ignore = "long; scripts/verify runs it"]
fn random_histories_reach_every_refusal_about_bookings() {
    use proptest::strategy::ValueTree;
    let mut runner = proptest::test_runner::TestRunner::deterministic();
    let mut seen: BTreeMap<&str, usize> = BTreeMap::new();
    let mut among: BTreeMap<&str, usize> = BTreeMap::new();
    for _ in 0..900 {
        let steps =
            prop::collection::vec(a_step(), 60..90).new_tree(&mut runner).unwrap().current();
        let mut pair = Pair::new();
        steps.iter().for_each(|step| pair.step(step));
        for Submitted { answer, .. } in &pair.submitted {
            let code = match answer {
                Ok(bookings) if bookings.len() > 1 => "done together",
                Ok(_) => "done",
                Err(refusal) => refusal.code(),
            };
            *seen.entry(code).or_default() += 1;
            if let Err(Refusal::Conflicts(conflicts)) = answer {
                for conflict in conflicts {
                    *among.entry(conflict.refusal.code()).or_default() += 1;
                }
            }
        }
    }
    for code in [
        "done",
        "forbidden",
        "not_found",
        "version_mismatch",
        "booking_cancelled",
        "already_started",
        "space_closed",
        "desk_inactive",
        "stale_schedule",
        "off_grid",
        "outside_opening_hours",
        "closed",
        "in_the_past",
        "too_short_notice",
        "too_far_ahead",
        "too_long",
        "too_short",
        "too_late_to_cancel",
        "buffer_required",
        "desk_blocked",
        "quota_exceeded",
        "slot_taken",
        "user_already_booked",
        "bad_command",
        "check_in_off",
        "check_in_too_early",
        "check_in_too_late",
        "done together",
        "conflicts",
    ] {
        assert!(seen.get(code).is_some_and(|times| *times >= 10), "{code} is rare: {seen:?}");
    }
    for code in [
        "already_in_request",
        "other_space",
        "not_found",
        "space_closed",
        "desk_inactive",
        "off_grid",
        "in_the_past",
        "too_far_ahead",
        "quota_exceeded",
        "desk_blocked",
        "slot_taken",
        "buffer_required",
        "user_already_booked",
    ] {
        assert!(
            among.get(code).is_some_and(|times| *times >= 10),
            "{code} is rare among conflicts: {among:?}"
        );
    }
}
