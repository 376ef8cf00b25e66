//! Retention: which chains are old enough to be pruned, whatever the clocks have done.
//!
//! A clock that jumps ahead on all nodes makes every chain look old, just when a restore may be
//! needed. So age is also measured along the archive itself, and there the time from one base to
//! the next counts as a day or so at most. A jump of any length then costs that much history, once.
//! The rule needs no memory, so restarts and changes of leader cannot weaken it.

const DAY_MS: u64 = 24 * 3_600_000;

/// The most that the time from one base to the next adds to an age.
pub(super) fn max_step_ms(full_every_ms: u64, keep_ms: u64) -> u64 {
    full_every_ms.max(DAY_MS.min(keep_ms / 4))
}

/// The age of the moment `time_ms`, measured along the bases that were written after it. Their
/// times are in `written_ms`, in ascending order, and may be those of several folders.
pub(super) fn age_ms(time_ms: u64, written_ms: &[u64], now_ms: u64, max_step_ms: u64) -> u64 {
    let later = written_ms.iter().filter(|ms| (time_ms..now_ms).contains(*ms));
    let mut age_ms = 0;
    let mut from_ms = time_ms;
    for to_ms in later.chain([&now_ms]) {
        age_ms += to_ms.saturating_sub(from_ms).min(max_step_ms);
        from_ms = *to_ms;
    }
    age_ms
}

/// How many chains may be removed from the front. `written_ms` has the time of each base, in the
/// order of their indexes.
pub(super) fn expired(written_ms: &[u64], now_ms: u64, full_every_ms: u64, keep_ms: u64) -> usize {
    // The time from each base to the next, or to now, capped so that a jump of the clock counts
    // little.
    let step_max_ms = max_step_ms(full_every_ms, keep_ms);
    let next_ms = written_ms.iter().skip(1).chain([&now_ms]);
    let step = |(from, to): (&u64, &u64)| to.saturating_sub(*from).min(step_max_ms);
    let steps: Vec<u64> = written_ms.iter().zip(next_ms).map(step).collect();

    // Count the old bases from the front. A base is old only if both the clock and the capped
    // steps say so.
    let mut age_ms: u64 = steps.iter().sum();
    let mut old: usize = 0;
    for (written_ms, step_ms) in written_ms.iter().zip(steps) {
        // A time in the future says nothing, and must not stop pruning for as long as it lies
        // there.
        let is_recent = (now_ms.checked_sub(*written_ms)).is_some_and(|ms| ms < keep_ms);
        if is_recent || age_ms < keep_ms {
            break;
        }
        old += 1;
        age_ms -= step_ms;
    }

    // The last of the old bases is needed for the moments after it.
    old.saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// With a base each day, kept for 30 days.
    fn expired_on(days: impl IntoIterator<Item = u64>, today: u64) -> usize {
        let written_ms: Vec<u64> = days.into_iter().map(|day| day * DAY_MS).collect();
        expired(&written_ms, today * DAY_MS, DAY_MS, 30 * DAY_MS)
    }

    #[test]
    fn a_right_clock_keeps_the_chain_that_reaches_the_cutoff() {
        assert_eq!(expired_on([], 130), 0);
        assert_eq!(expired_on([1], 130), 0);
        assert_eq!(expired_on(100..=130, 130), 0);
        assert_eq!(expired_on(95..=130, 130), 5);
    }

    #[test]
    fn clock_jump_prunes_one_day_and_each_later_day_one_more() {
        assert_eq!(expired_on(100..=130, 190), 1);
        for days in 0..20 {
            let count = expired_on((100..=130).chain(190..=190 + days), 190 + days);
            assert_eq!(count as u64, 1 + days);
        }
    }

    #[test]
    fn a_jump_costs_nothing_in_a_young_archive_with_frequent_bases() {
        let now_ms = 160 * DAY_MS;
        let written_ms = [100 * DAY_MS, 100 * DAY_MS + 2_000, now_ms - 2_000, now_ms];
        assert_eq!(expired(&written_ms, now_ms, 2_000, DAY_MS), 0);
    }

    #[test]
    fn a_base_with_a_wrong_time_neither_hastens_nor_stops_pruning() {
        for wrong in [60, 9_000] {
            let with = |at| (95..=130).map(move |day| if day == at { wrong } else { day });
            assert!((4..=5).contains(&expired_on(with(120), 130)), "{wrong}");
            assert_eq!(expired_on(with(97), 130), 5, "{wrong}");
        }
    }
}
