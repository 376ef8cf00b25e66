//! One clock at a time that is far off, and the check that the cluster's time does not follow it.

use mesto_raft::NodeId;
use mesto_service::shared::Clock;

use super::Later;
use crate::coverage::Event;
use crate::shared::note;
use crate::world::World;

/// A minute, a day and a year.
const OFFSETS_MS: [u64; 3] = [60_000, 86_400_000, 365 * 86_400_000];
/// How long after one wrong clock the next may come: until every node has forgotten its last
/// reading of the first.
const PAUSE_MS: u64 = 6_000;
/// How far the cluster's time may be ahead of every right clock: readings take time to travel, and
/// monotonic clocks drift.
const SLACK_MS: u64 = 1_000;

impl World {
    pub(super) fn set_clock_wrong(&mut self) {
        let leads = self.injector.rng.chance(0.6);
        let victim = if leads { self.leader() } else { self.someone() };
        let is_due = self.injector.wrong_clock.is_none()
            && self.shared.now_ms() >= self.injector.next_wrong_clock_ms;
        let Some(id) = victim.filter(|_| is_due) else {
            return;
        };
        let tolerated_ms = self.plan.tuning.max_clock_skew_ms;
        let offsets: Vec<u64> = OFFSETS_MS.into_iter().filter(|ms| *ms > tolerated_ms).collect();
        let sign = *self.injector.rng.pick(&[1, 1, -1]);
        let by_ms = sign * self.injector.rng.pick(&offsets).cast_signed();
        note!(self.shared, "the clock of node {id} is {by_ms} ms off");
        self.shared.count(if leads { Event::LeaderClockWrong } else { Event::ClockWrong });
        self.machines[&id].clock.jump(by_ms);
        self.injector.wrong_clock = Some((id, by_ms));
        let lasting_ms = self.injector.rng.between(200, 4_000);
        self.later(lasting_ms, Later::SetClockRight);
    }

    pub(super) fn set_clock_right(&mut self) {
        if let Some((id, by_ms)) = self.injector.wrong_clock.take() {
            note!(self.shared, "the clock of node {id} is set right");
            self.machines[&id].clock.jump(-by_ms);
            self.injector.next_wrong_clock_ms = self.shared.now_ms() + PAUSE_MS;
        }
    }

    /// The cluster's time is never later than a clock within the tolerance has shown.
    pub(crate) fn check_time(&mut self) {
        let wrong: Option<NodeId> = self.injector.wrong_clock.map(|(id, _)| id);
        let right = self.machines.values().filter(|machine| Some(machine.id) != wrong);
        let latest_ms = right.map(|machine| machine.clock.now_ms()).max().unwrap_or(0);
        let latest_ms = latest_ms.max(self.injector.latest_right_ms);
        self.injector.latest_right_ms = latest_ms;
        let ahead_ms = self.site.applied_log.time_ms().saturating_sub(latest_ms);
        if ahead_ms > SLACK_MS {
            let what = format!("it is {ahead_ms} ms ahead of every right clock");
            self.shared.fail("replicated time", what);
        }
    }
}
