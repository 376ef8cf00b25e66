//! The rate limits that protect a recipient.
//!
//! An email that is over one waits, and then tells the state at that time.

use mesto_booking::values::DAY_MS;

use super::plan::Delivery;
use crate::shared::{Limits, RateLimiter};

/// How many emails about one booking, on one topic, a person gets in a minute.
const THREAD_EMAILS: u32 = 3;
const THREAD_WINDOW_MS: u64 = 60_000;

#[derive(Debug)]
pub(crate) struct Throttle {
    by_thread: RateLimiter,
    /// From all accounts together to an unverified address, which may be a stranger's.
    to_unverified: RateLimiter,
    /// From one account to another person, if either address is unverified. It leaves a share of
    /// `to_unverified` to others.
    between_unverified: RateLimiter,
    /// From one verified account to another.
    between_verified: RateLimiter,
    /// From one account to a person without one, in a day.
    to_outsider: RateLimiter,
}

/// Why an email must wait.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Throttled {
    pub(crate) wait_ms: u64,
    /// Whether it only waits for further changes, and is over none of the limits against a flood.
    pub(crate) only_merges: bool,
}

impl Throttle {
    pub(crate) fn new(limits: &Limits, entries_max: usize) -> Self {
        let limiter =
            |limit| RateLimiter::new(limit, limits.failed_sign_ins_window_ms, entries_max);
        let unverified = limits.emails_unverified;

        Self {
            by_thread: RateLimiter::new(THREAD_EMAILS, THREAD_WINDOW_MS, entries_max),
            to_unverified: limiter(unverified),
            between_unverified: limiter(unverified - unverified / 3),
            between_verified: limiter(unverified.saturating_mul(2).max(60)),
            to_outsider: RateLimiter::new(
                unverified.saturating_mul(4).max(120),
                DAY_MS,
                entries_max,
            ),
        }
    }

    /// `None` if the email may go now.
    pub(crate) fn check(&self, email: &Delivery, now_ms: u64) -> Option<Throttled> {
        let mut throttled = None;
        for (limiter, key) in self.counters(email) {
            if let Err(wait_s) = limiter.check(&key, now_ms) {
                let so_far = throttled.get_or_insert(Throttled { wait_ms: 0, only_merges: true });
                so_far.wait_ms = so_far.wait_ms.max(wait_s * 1_000);
                so_far.only_merges &= std::ptr::eq(limiter, &raw const self.by_thread);
            }
        }
        throttled
    }

    pub(crate) fn count_sent(&self, email: &Delivery, now_ms: u64) {
        for (limiter, key) in self.counters(email) {
            limiter.failed(&key, now_ms);
        }
    }

    /// The limits that apply to an email, each with the key that it counts under.
    fn counters(&self, email: &Delivery) -> impl Iterator<Item = (&RateLimiter, String)> {
        let to = &email.to;
        let mailbox = email.to.address.mailbox();

        let thread = email.threads().map(|threads| (&self.by_thread, format!("{threads:?}")));
        let between = email.from.map(|from| {
            let limiter = if from.is_verified && to.is_verified {
                &self.between_verified
            } else {
                &self.between_unverified
            };
            (limiter, format!("{} {mailbox}", from.user))
        });
        let daily = match &between {
            Some((_, key)) if !to.has_account => Some((&self.to_outsider, key.clone())),
            _ => None,
        };
        let unverified = (!to.is_verified).then_some((&self.to_unverified, mailbox));

        [thread, between, daily, unverified].into_iter().flatten()
    }
}
