//! Booking quotas (rule 5): a user's open bookings, and their hours in the local week.
//!
//! Each kind of desk is counted separately. So is each zone that sets the quota itself. All other
//! desks of the space share the space's quota.

use super::{Case, Rule, Verdict, require, time::WEEK_MS};
use crate::model::{Booking, MAX_DAYS_AHEAD, Quota, Refusal, ZoneRules};
use crate::store::keys;
use crate::store::keys::user_timetable::Stay;
use crate::values::{BookingId, HOUR_MS, Interval, UtcDay, ZoneId, gate};

/// The most timetables read to count a user's open bookings.
const MAX_OPEN_TIMETABLES: usize = MAX_DAYS_AHEAD as usize + 31;

/// Tells whether a zone sets the quota that is being judged.
type SetsQuota = fn(&ZoneRules) -> bool;

fn sets_open_bookings(zone: &ZoneRules) -> bool {
    zone.open_bookings_per_user.is_some()
}

fn sets_hours_per_week(zone: &ZoneRules) -> bool {
    zone.hours_per_week.is_some()
}

impl Case<'_> {
    pub(super) fn open_bookings(&self) -> Verdict {
        let Some(max) = self.limits.open_bookings_per_user else {
            return Verdict::Satisfied;
        };

        // A move within one quota adds no booking to it, so it passes even if the quota is full.
        let fits = self.open_count() < usize::from(max)
            || self.counted_already(sets_open_bookings).is_some();
        require(fits, || Refusal::QuotaExceeded(Quota::OpenBookings { max }))
    }

    /// The quota that the candidate would fill, if it takes the user's last open booking.
    pub(crate) fn fills_open_bookings(&self) -> Option<Quota> {
        if !self.candidate.policy.rules.contains(&Rule::OpenBookings) {
            return None;
        }

        let max = self.limits.open_bookings_per_user?;
        (self.open_count() + 1 == usize::from(max)).then_some(Quota::OpenBookings { max })
    }

    fn open_count(&self) -> usize {
        *self.open_count.get_or_init(|| self.count_open_bookings())
    }

    fn count_open_bookings(&self) -> usize {
        let stays = self.stays_from(self.now.day(), MAX_OPEN_TIMETABLES);
        let mut open: Vec<BookingId> = self
            .counted_stays(&stays, sets_open_bookings)
            .filter(|stay| stay.interval.ends() > self.now)
            .map(|stay| stay.booking)
            .collect();

        // A booking whose change waits has several stays, and counts once.
        open.sort_unstable();
        open.dedup();
        open.len()
    }

    pub(super) fn hours_per_week(&self) -> Verdict {
        let Some(max) = self.limits.hours_per_week else {
            return Verdict::Satisfied;
        };

        // A change that adds no time to a week passes, even if the user is over the limit there.
        let fits = |week: Interval| {
            self.booked_ms(week) <= u64::from(max) * HOUR_MS || !self.adds_time_to(week)
        };
        let fits_all = fits(self.candidate.placement.week) && self.second_week().is_none_or(fits);
        require(fits_all, || Refusal::QuotaExceeded(Quota::HoursPerWeek { max }))
    }

    /// The week after the one in which the candidate starts, if the candidate counts in it too.
    fn second_week(&self) -> Option<Interval> {
        if !gate::FOLLOWS_LOCAL_WEEKS.is_enabled(self.format) {
            return None;
        }

        // A placement has only the week of its start, so a clock change within the next week is
        // not known here.
        let starts = self.candidate.placement.week.ends();
        let week = Interval::new(starts, starts.plus_ms(WEEK_MS)).ok()?;
        week.overlaps(self.interval()).then_some(week)
    }

    /// Whether the user has more time in this week with the candidate than without it.
    fn adds_time_to(&self, week: Interval) -> bool {
        let Some(old) = self.counted_already(sets_hours_per_week) else {
            return true;
        };

        let ms_in_week =
            |interval: Interval| interval.intersection(week).map_or(0, Interval::length_ms);
        let new_ms = ms_in_week(self.interval()) + self.used_time().map_or(0, ms_in_week);
        new_ms > ms_in_week(old.interval)
    }

    /// The user's time in a week, including the candidate.
    fn booked_ms(&self, week: Interval) -> u64 {
        let mut stays = self.stays_from(week.starts().day(), week.days().count());

        // The used time of a running booking remains as a booking of its own. A placeholder id
        // keeps it from being left out with the booking that moves.
        if let Some(used) = self.used_time() {
            for stay in stays.iter_mut().filter(|stay| self.is_moving(stay.booking)) {
                stay.booking = BookingId::from_number(0);
                stay.interval = used;
            }
        }

        // In format 6, a booking counts whole in the week in which it starts.
        let part_in_week = |interval: Interval| {
            if gate::FOLLOWS_LOCAL_WEEKS.is_enabled(self.format) {
                interval.intersection(week)
            } else {
                week.contains(interval.starts()).then_some(interval)
            }
        };
        self.counted_stays(&stays, sets_hours_per_week)
            .map(|stay| stay.interval)
            .chain([self.occupied()])
            .filter_map(part_in_week)
            .map(Interval::length_ms)
            .sum()
    }

    /// Reads the user's stays of the desk's kind, in all spaces, from the day `first` on.
    pub(super) fn stays_from(&self, first: UtcDay, max_timetables: usize) -> Vec<Stay> {
        let user = self.candidate.user;
        let kind = self.desk.kind();
        keys::user_timetable::of_kind_from_day(self.store, user, kind, first, max_timetables)
    }

    /// The stays that share a quota with the candidate, without the booking that moves.
    fn counted_stays<'s>(
        &self,
        stays: &'s [Stay],
        sets_quota: SetsQuota,
    ) -> impl Iterator<Item = &'s Stay> {
        let space = self.context.space.id;
        let own_zone = if sets_quota(&self.context.zone) { self.desk.zone } else { None };

        // The space's quota leaves out the zones that have their own. Finding them costs one read
        // for each zone among the stays, except the desk's, whose rules are known.
        let mut separate_zones: Vec<ZoneId> = Vec::new();
        if own_zone.is_none() {
            separate_zones.extend(stays.iter().filter_map(|stay| stay.zone));
            separate_zones.sort_unstable();
            separate_zones.dedup();
            separate_zones.retain(|zone| {
                Some(*zone) != self.desk.zone && self.has_own_quota(*zone, sets_quota)
            });
        }

        let shares_quota = move |stay: &Stay| match own_zone {
            Some(zone) => stay.zone == Some(zone),
            None => stay.zone.is_none_or(|zone| separate_zones.binary_search(&zone).is_err()),
        };
        let moving = self.moving_booking().map(|booking| booking.id);
        stays.iter().filter(move |stay| {
            stay.space == space && Some(stay.booking) != moving && shares_quota(stay)
        })
    }

    /// The changed booking, if it counts towards the same quota as the candidate already.
    fn counted_already(&self, sets_quota: SetsQuota) -> Option<&Booking> {
        let old = self.changed_booking()?;
        if old.space != self.desk.space || old.kind() != self.desk.kind() {
            return None;
        }

        // `None` stands for the space's quota.
        let quota_of =
            |zone: Option<ZoneId>| zone.filter(|zone| self.has_own_quota(*zone, sets_quota));
        (quota_of(old.zone) == quota_of(self.desk.zone)).then_some(old)
    }

    /// Reads whether a zone of the candidate's space sets the quota itself.
    fn has_own_quota(&self, zone: ZoneId, sets_quota: SetsQuota) -> bool {
        keys::zone_rules::get(self.store, self.desk.space, zone)
            .is_some_and(|rules| sets_quota(&rules))
    }
}
