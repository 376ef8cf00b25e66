//! Booking quotas (rule 5): a user's open bookings, and hours in the local week. Each kind of desk is counted separately.

use super::{Case, Verdict, WEEK_MS, kept};
use crate::{
    bookings::booking::Booking,
    gate,
    ids::{BookingId, ZoneId},
    instant::{HOUR_MS, Interval, UtcDay},
    keys::{self, user_timetable::Stay},
    reply::{Quota, Refusal},
    spaces::layout::{MAX_DAYS_AHEAD, ZoneRules},
};

/// The most timetables read to count a user's open bookings.
const MAX_OPEN_TIMETABLES: usize = MAX_DAYS_AHEAD as usize + 31;

impl Case<'_> {
    fn stays(&self, first: UtcDay, timetables: usize) -> Vec<Stay> {
        let user = self.candidate.user;
        let kind = self.desk.kind();
        keys::user_timetable::of_kind_from_day(self.store, user, kind, first, timetables)
    }

    /// Returns the stays that count towards the user's quota here. The booking that is being moved does not count.
    ///
    /// A zone that sets the quota (`sets`) has an account of its own; all other zones, and desks without one, share the
    /// space's. Each other zone among the stays is one key more to read.
    fn counted<'s>(
        &self,
        stays: &'s [Stay],
        sets: fn(&ZoneRules) -> bool,
    ) -> impl Iterator<Item = &'s Stay> {
        let mut zones: Vec<ZoneId> = stays.iter().filter_map(|stay| stay.zone).collect();
        zones.sort_unstable();
        zones.dedup();
        let has_own = |zone: &ZoneId| {
            keys::zone_rules::get(self.store, self.context.space.id, *zone)
                .is_some_and(|own| sets(&own))
        };
        let own = if sets(&self.context.zone) { self.desk.zone } else { None };
        if own.is_some() {
            zones.retain(|zone| Some(*zone) == own);
        } else {
            zones.retain(|zone| Some(*zone) != self.desk.zone && has_own(zone));
        }
        let space = self.context.space.id;
        let moving = self.candidate.moving.map(|moving| moving.booking.id);
        let is_listed =
            move |stay: &Stay| stay.zone.is_some_and(|zone| zones.binary_search(&zone).is_ok());
        stays.iter().filter(move |stay| {
            stay.space == space && Some(stay.booking) != moving && is_listed(stay) == own.is_some()
        })
    }

    /// The booking that moves, if it counts towards this quota already.
    fn counted_before(&self, sets: fn(&ZoneRules) -> bool) -> Option<&Booking> {
        let space = self.desk.space;
        let account = |zone: Option<ZoneId>| {
            zone.filter(|zone| {
                keys::zone_rules::get(self.store, space, *zone).is_some_and(|it| sets(&it))
            })
        };
        self.changed().filter(|old| {
            (old.space, old.kind()) == (space, self.desk.kind())
                && account(old.zone) == account(self.desk.zone)
        })
    }

    pub(super) fn open_bookings(&self) -> Verdict {
        let Some(max) = self.rules.open_bookings_per_user else {
            return Verdict::Satisfied;
        };
        let today = self.now.day();
        let stays = self.stays(today, MAX_OPEN_TIMETABLES);
        let sets = |zone: &ZoneRules| zone.open_bookings_per_user.is_some();
        let counted = self.counted(&stays, sets);
        let open = counted.filter(|stay| stay.interval.ends() > self.now);
        // A booking whose change waits has several stays.
        let mut open = Vec::from_iter(open.map(|stay| stay.booking));
        open.sort_unstable();
        open.dedup();
        kept(open.len() < usize::from(max) || self.counted_before(sets).is_some(), || {
            Refusal::QuotaExceeded(Quota::OpenBookings { max })
        })
    }

    pub(super) fn hours_per_week(&self) -> Verdict {
        let Some(max) = self.rules.hours_per_week else {
            return Verdict::Satisfied;
        };
        let week = self.candidate.placement.week;
        // A placement has only the week of its start, so a clock change within the next week is not known here.
        let next = Interval::new(week.ends(), week.ends().plus_ms(WEEK_MS)).ok();
        let next = next.filter(|next| {
            gate::FOLLOWS_LOCAL_WEEKS.is_enabled(self.format) && next.overlaps(self.interval())
        });
        let mut weeks = std::iter::once(week).chain(next);
        kept(
            weeks.all(|week| {
                self.booked_ms(week) <= u64::from(max) * HOUR_MS || !self.adds_time_to(week)
            }),
            || Refusal::QuotaExceeded(Quota::HoursPerWeek { max }),
        )
    }

    fn adds_time_to(&self, week: Interval) -> bool {
        let ms = |interval: Interval| interval.intersection(week).map_or(0, Interval::length_ms);
        self.counted_before(|zone| zone.hours_per_week.is_some())
            .is_none_or(|old| ms(self.interval()) + self.used().map_or(0, ms) > ms(old.interval))
    }

    /// The user's time in a week, with the candidate. In format 6, a booking counts whole in the week in which it starts.
    fn booked_ms(&self, week: Interval) -> u64 {
        let in_week = |interval: Interval| {
            if gate::FOLLOWS_LOCAL_WEEKS.is_enabled(self.format) {
                interval.intersection(week)
            } else {
                week.contains(interval.starts()).then_some(interval)
            }
        };
        let first = week.starts().day();
        let timetables = week.days().count();
        let mut stays = self.stays(first, timetables);
        if let Some(used) = self.used() {
            // The used part at the old desk becomes a separate booking.
            for stay in stays.iter_mut().filter(|stay| !self.is_other(stay.booking)) {
                (stay.booking, stay.interval) = (BookingId::from_number(0), used);
            }
        }
        self.counted(&stays, |zone| zone.hours_per_week.is_some())
            .map(|stay| stay.interval)
            .chain([self.interval()])
            .filter_map(in_week)
            .map(Interval::length_ms)
            .sum()
    }
}
