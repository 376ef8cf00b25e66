//! The timers of the waitlist: a hold that is not confirmed, and an entry whose time has begun.
//!
//! The passing of time frees desks without any event: a booking ends, or a block does. So an entry
//! whose time has begun is tried again with each new slot, and at least once an hour.

use super::search::PromotionCache;
use crate::apply::Applier;
use crate::model::{EndOfWait, EventKind, HOLD_MS, Held, Hold, Rules, Wait};
use crate::query::fallback::has_wanted_desk;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{Added, BookingId, HOUR_MS, Instant, Interval, WaitId, gate};

impl Applier<'_> {
    /// When a hold that begins now expires.
    pub(in crate::apply) fn hold_until(&self, interval: Interval) -> Instant {
        let may_run = self.is_enabled(gate::WAITS_FOR_THE_REST);
        let latest = if may_run { interval.ends() } else { interval.starts() };
        self.now().plus_ms(HOLD_MS).min(latest)
    }

    /// Handles the timer of a hold that nobody has confirmed.
    pub(in crate::apply) fn expire_hold(&mut self, timer: Timer) {
        let wait = keys::WAIT
            .get(self.store, WaitId::from_number(timer.id))
            .expect("a timer names an entry that exists");
        let held = wait.held.expect("a timer names an entry that something is held for");
        if self.was_down_at(timer.due) && self.extend_hold_after_outage(&wait, held.booking) {
            return;
        }

        self.forget_wait(&wait);
        self.record(
            wait.space,
            EventKind::HoldExpired { wait: wait.id, booking: held.booking, user: wait.user },
        );
        self.cancel_held_booking(&wait);
    }

    /// The user could not confirm during an outage, so the hold begins anew. Returns `false` if its
    /// time is over.
    fn extend_hold_after_outage(&mut self, wait: &Wait, booking: BookingId) -> bool {
        let mut held = self.held_booking(booking);
        let may_run = self.is_enabled(gate::WAITS_FOR_THE_REST);

        // Older formats have no hold of begun time, so they confirm it.
        if !may_run && held.interval.starts() <= self.now() {
            self.take_hold(wait, held);
            return true;
        }
        if held.interval.ends() <= self.now() {
            return false;
        }

        let until = self.hold_until(held.interval);
        held.hold = Some(Hold { wait: wait.id, until });
        if may_run {
            let rules = self.rules_of(&held);
            held.check_in = check_in_after_hold(&rules, held.check_in, held.interval, until);
        }
        self.commit(&mut held);
        self.hold_for(wait.clone(), Held { booking, until });
        true
    }

    /// Handles the timer of an entry whose time has begun: it is tried again, or it ends.
    pub(in crate::apply) fn retry_or_end_wait(&mut self, id: u64) {
        let mut wait = keys::WAIT
            .get(self.store, WaitId::from_number(id))
            .expect("a timer names an entry that exists");
        if !self.is_enabled(gate::WAITS_FOR_THE_REST) {
            return self.end_wait_because(&wait, EndOfWait::Started);
        }

        // The hold's own timer ends the entry.
        if wait.held.is_some() {
            return;
        }
        if has_wanted_desk(self.view(), &wait) {
            return self.leave(&wait);
        }

        let is_at_start = wait.retry_at.is_none();
        let retry_at = self.next_retry(&wait);
        let may_go_on = retry_at.is_some() && (!is_at_start || self.may_get_begun_time(&wait));
        if !may_go_on {
            return self.end_wait_because(&wait, EndOfWait::Started);
        }

        // Nothing becomes free at the entry's own start.
        if !is_at_start || self.was_down_at(wait.placements.interval().starts()) {
            self.promotion.resolved.push(wait.id);
        }
        wait.retry_at = Added(retry_at);
        self.save_wait(&wait);
        self.arm(ends(&wait));
    }

    /// When the timer of an entry whose time has begun is next due. `None` if it can wait no more.
    pub(in crate::apply) fn next_retry(&self, wait: &Wait) -> Option<Instant> {
        let now = self.now();
        let last_chance = wait.placements.last_chance();
        if now >= last_chance {
            return None;
        }

        let next_slot = wait.placements.next_slot_starts(now).unwrap_or(last_chance);
        Some(next_slot.min(now.plus_ms(HOUR_MS)).min(last_chance))
    }

    /// Whether any of an entry's desks can be given once its time has begun.
    fn may_get_begun_time(&mut self, wait: &Wait) -> bool {
        let Ok(hall) = self.hall_of(&wait.wanted) else {
            return false;
        };

        let mut layout = PromotionCache::default();
        let mut desks_read = 0;
        let may_get = self
            .desks(&hall)
            .inspect(|_| desks_read += 1)
            .filter(|desk| wait.wanted.takes(desk))
            .any(|desk| gives_begun_time(&layout.limits(self.view(), &desk), wait));
        self.promotion.spend_checks(1, desks_read);
        may_get
    }
}

/// Whether a desk with these limits can be given for time that has begun. It cannot if that needs
/// notice, or a decision of staff.
pub(in crate::apply) fn gives_begun_time(limits: &Rules, wait: &Wait) -> bool {
    limits.minimum_notice_minutes == 0 && (limits.approval.is_none() || wait.by_staff.is_some())
}

/// The check-in window of a held booking. Its user has the usual time to come after the hold's end.
pub(in crate::apply) fn check_in_after_hold(
    rules: &Rules,
    window: Option<Interval>,
    booking: Interval,
    held_until: Instant,
) -> Option<Interval> {
    let window = window?;
    let closes = match (rules.check_in, Interval::new(held_until, booking.ends())) {
        (Some(rule), Ok(after_hold)) => rule.window(after_hold).ends(),
        _ => booking.ends(),
    };
    Interval::new(window.starts(), closes.max(window.ends())).ok()
}

/// The timer of an entry's start, and then of each retry.
pub(in crate::apply) fn ends(wait: &Wait) -> Timer {
    let due = wait.retry_at.unwrap_or(wait.placements.interval().starts());
    Timer { due, kind: TimerKind::WaitEnds, id: wait.id.number() }
}

/// The timer that ends a hold which nobody has confirmed.
pub(in crate::apply) fn expires(wait: WaitId, held: Held) -> Timer {
    Timer { due: held.until, kind: TimerKind::HoldExpires, id: wait.number() }
}
