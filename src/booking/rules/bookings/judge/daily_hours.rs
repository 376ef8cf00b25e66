//! The limits of a user's hours on one local date (rule 5).
//!
//! As with [the other quotas](super::quotas), each kind of desk is counted separately, and so is
//! each zone that sets the limit itself. So is each room that does. The space's limit for all its
//! rooms together holds beside those.

use std::collections::BTreeMap;

use super::{Case, Verdict, require};
use crate::model::{Booking, Desk, DeskKind, Quota, Refusal};
use crate::store::keys::{self, user_timetable::Stay};
use crate::values::{DAY_MS, DeskId, HOUR_MS, Interval, LocalDate, Since, ZoneId};

/// The longest local day, in milliseconds.
const MAX_DAY_MS: u64 = DAY_MS + 2 * HOUR_MS;

/// The places whose hours are added up.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pool {
    Space,
    Zone(ZoneId),
    Room(DeskId),
    AllRooms,
}

/// Milliseconds on each local date.
#[derive(Default)]
struct Tally(BTreeMap<LocalDate, u64>);

impl Tally {
    /// Adds the parts of `time` that lie on these days.
    fn add(&mut self, days: impl Iterator<Item = (LocalDate, Interval)>, time: Interval) {
        for (date, day) in days {
            *self.0.entry(date).or_default() +=
                day.intersection(time).map_or(0, Interval::length_ms);
        }
    }

    fn on(&self, date: LocalDate) -> u64 {
        self.0.get(&date).copied().unwrap_or_default()
    }
}

impl Case<'_> {
    pub(crate) fn has_daily_limit(&self) -> bool {
        self.limits.hours_per_day.is_some() || self.limit_of_all_rooms().is_some()
    }

    fn limit_of_all_rooms(&self) -> Option<u16> {
        if self.desk.kind() == DeskKind::Room { self.limits.room_hours_per_day.get() } else { None }
    }

    pub(super) fn hours_per_day(&self) -> Verdict {
        let of_place = self.limits.hours_per_day.map_or(Verdict::Satisfied, |max| {
            let pool = self.pool(Some(&self.desk), self.desk.zone);
            self.hours_in(pool, max, Quota::HoursPerDay { since: Since, max })
        });

        match (of_place, self.limit_of_all_rooms()) {
            (Verdict::Satisfied, Some(max)) => {
                self.hours_in(Pool::AllRooms, max, Quota::RoomHoursPerDay { since: Since, max })
            }
            (verdict, _) => verdict,
        }
    }

    /// Requires that the user has at most `max` hours in a pool on each date of the candidate.
    fn hours_in(&self, pool: Pool, max: u16, quota: Quota) -> Verdict {
        // Such a candidate is refused anyway, and its length must not decide the work.
        if self.is_over_a_week() {
            return Verdict::Open;
        }

        let days = || self.candidate.placement.local.days(self.interval());
        let mut before = Tally::default();
        let mut after = Tally::default();
        after.add(days(), self.occupied());

        for (stay, booking) in self.nearby_stays_in(pool) {
            let own_days = || booking.local.days(booking.charged());
            before.add(own_days(), stay.interval);

            // Of a booking that moves, only the time that it has used stays where it is.
            let kept =
                if self.is_moving(booking.id) { self.used_time() } else { Some(stay.interval) };
            if let Some(time) = kept.and_then(|time| time.intersection(stay.interval)) {
                after.add(own_days(), time);
            }
        }

        // A change that adds no time to a date passes, even if the user is over the limit there.
        let fits = |date| after.on(date) <= before.on(date).max(u64::from(max) * HOUR_MS);
        require(days().all(|(date, _)| fits(date)), || Refusal::QuotaExceeded(quota))
    }

    /// The user's stays in a pool that may lie on one of the candidate's dates. Only a
    /// booking knows its desk and its local dates, so each comes with its booking.
    fn nearby_stays_in(&self, pool: Pool) -> Vec<(Stay, Booking)> {
        let starts = self.interval().starts().minus_ms(MAX_DAY_MS);
        let Ok(around) = Interval::new(starts, self.interval().ends().plus_ms(MAX_DAY_MS)) else {
            return Vec::new();
        };

        let with_booking = |stay: Stay| {
            let booking = keys::BOOKING.get(self.store, stay.booking)?;
            let booking = if stay.is_reserved { booking.as_approved()? } else { booking };
            let is_room = booking.kind() == DeskKind::Room;
            let room = is_room.then(|| keys::DESK.get(self.store, booking.desk)).flatten();

            // The stays are all of the candidate's kind.
            let is_in_pool = pool == Pool::AllRooms || self.pool(room.as_ref(), stay.zone) == pool;
            is_in_pool.then_some((stay, booking))
        };
        self.stays_from(starts.day(), around.days().count())
            .into_iter()
            .filter(|stay| stay.space == self.desk.space && stay.interval.overlaps(around))
            .filter_map(with_booking)
            .collect()
    }

    fn pool(&self, desk: Option<&Desk>, zone: Option<ZoneId>) -> Pool {
        if let Some(room) = desk.filter(|desk| !desk.own_limits().hours_per_day.is_keep()) {
            return Pool::Room(room.id);
        }

        let sets_limit = |zone: &ZoneId| {
            let rules = keys::zone_rules::get(self.store, self.desk.space, *zone);
            rules.is_some_and(|rules| !rules.hours_per_day.is_keep())
        };
        zone.filter(sets_limit).map_or(Pool::Space, Pool::Zone)
    }
}
