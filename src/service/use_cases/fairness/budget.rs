//! The write budget: a token bucket for each account, which refills in an hour.
//!
//! A write is admitted while one unit is left, and may overdraw the bucket. So no write is too
//! large for a small budget.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::values::{HOUR_MS, UserId};
use parking_lot::Mutex;

/// Time in milliseconds, multiplied by the budget, so that a unit refills in a whole number of
/// ticks.
type Ticks = u128;

const TICKS_PER_UNIT: Ticks = HOUR_MS as Ticks;

#[derive(Debug)]
pub(crate) struct WriteBudget {
    /// 0 means no limit.
    units_per_hour: u32,
    accounts_max: usize,
    buckets: Mutex<Buckets>,
}

/// A bucket is stored as the time at which it is full again. An account without an entry has a full
/// one.
#[derive(Debug, Default)]
struct Buckets {
    full_at: BTreeMap<UserId, Ticks>,
    fullest_first: BTreeSet<(Ticks, UserId)>,
}

impl WriteBudget {
    pub(crate) fn new(units_per_hour: u32, accounts_max: usize) -> Self {
        Self { units_per_hour, accounts_max, buckets: Mutex::default() }
    }

    /// Checks that the account has a unit left. The error is the number of seconds until it has.
    pub(super) fn check(&self, account: UserId, now_ms: u64) -> Result<(), u64> {
        if self.units_per_hour == 0 {
            return Ok(());
        }

        let spent = self.spent(&self.buckets.lock(), account, now_ms);
        let missing = (spent + TICKS_PER_UNIT).saturating_sub(self.ticks(HOUR_MS));
        if missing == 0 {
            return Ok(());
        }

        let wait_s = missing.div_ceil(self.ticks(1_000));
        Err(u64::try_from(wait_s).unwrap_or(u64::MAX))
    }

    pub(super) fn debit(&self, account: UserId, units: usize, now_ms: u64) {
        if self.units_per_hour == 0 || units == 0 {
            return;
        }

        // However large the write, its account waits an hour at most.
        let mut buckets = self.buckets.lock();
        let spent = self.spent(&buckets, account, now_ms) + units as Ticks * TICKS_PER_UNIT;
        let spent_max = self.ticks(2 * HOUR_MS) - TICKS_PER_UNIT;
        let full_at = self.ticks(now_ms) + spent.min(spent_max);

        if let Some(earlier) = buckets.full_at.insert(account, full_at) {
            buckets.fullest_first.remove(&(earlier, account));
        }
        buckets.fullest_first.insert((full_at, account));

        if buckets.full_at.len() > self.accounts_max
            && let Some((_, fullest)) = buckets.fullest_first.pop_first()
        {
            buckets.full_at.remove(&fullest);
        }
    }

    fn spent(&self, buckets: &Buckets, account: UserId, now_ms: u64) -> Ticks {
        let full_at = buckets.full_at.get(&account).copied().unwrap_or(0);
        let spent = full_at.saturating_sub(self.ticks(now_ms));

        // No debit reaches so far ahead, so the clock has been set back. That must not lock the
        // account out.
        if spent > self.ticks(3 * HOUR_MS) { 0 } else { spent }
    }

    fn ticks(&self, time_ms: u64) -> Ticks {
        Ticks::from(time_ms) * Ticks::from(self.units_per_hour)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn account(number: u64) -> UserId {
        UserId::from_number(number)
    }

    #[test]
    fn a_bucket_refills_evenly_and_holds_one_hour() {
        let budget = WriteBudget::new(60, 8);
        budget.debit(account(1), 59, 0);
        assert_eq!(budget.check(account(1), 0), Ok(()));

        budget.debit(account(1), 3, 0);
        assert_eq!(budget.check(account(1), 0), Err(180));
        assert_eq!(budget.check(account(1), 179_999), Err(1));
        assert_eq!(budget.check(account(1), 180_000), Ok(()));

        budget.debit(account(1), 60, 100 * HOUR_MS);
        assert_eq!(budget.check(account(1), 100 * HOUR_MS), Err(60));
    }

    #[test]
    fn neither_a_large_write_nor_a_wrong_clock_locks_an_account_out() {
        let budget = WriteBudget::new(1, 8);
        budget.debit(account(1), 5_000, 24 * HOUR_MS);

        assert_eq!(budget.check(account(1), 24 * HOUR_MS), Err(3_600));
        assert_eq!(budget.check(account(1), 0), Ok(()));
    }

    #[test]
    fn a_full_table_forgets_the_account_that_has_spent_least() {
        let budget = WriteBudget::new(60, 2);
        budget.debit(account(1), 60, 0);
        for number in 2..10 {
            budget.debit(account(number), 1, 0);
            budget.debit(account(number), 1, 0);
        }

        assert!(budget.check(account(1), 0).is_err());
        assert_eq!(budget.buckets.lock().full_at.len(), 2);
        assert_eq!(budget.buckets.lock().fullest_first.len(), 2);
    }
}
