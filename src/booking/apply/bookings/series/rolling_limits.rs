//! The limits on an account's rolling series, and the indexes of those.
//!
//! An undecided date holds no desk, so the booking rules do not limit these series. Yet each makes
//! work for ever.

use crate::apply::Applier;
use crate::model::{Intent, Limited, Refusal, Series};
use crate::rules::bookings::series::rivals::{COMPARED_DAYS, MAX_RIVALS, wants};
use crate::store::keys;
use crate::values::{LocalDate, gate};

const MAX_ROLLING_SERIES: usize = 100;
/// The most that want one desk at one time. A second one may fill a break of the first, or meet it
/// only now and then.
const MAX_STACKED_SERIES: usize = 2;

impl Applier<'_> {
    /// Checks what `new` adds to a stored series, so that one over a limit can still be shortened.
    pub(super) fn check_rolling_limits(
        &self,
        series: &Series,
        new: &Intent,
    ) -> Result<(), Refusal> {
        if !self.is_enabled(gate::LIMITS_ROLLING_SERIES) || !new.has_undecided_days() {
            return Ok(());
        }

        self.check_room_at_desks(series, new)?;

        let old = series.intent.as_deref().filter(|old| old.has_undecided_days());
        let ids =
            keys::ROLLING_OF_USER.newest_of(self.store, series.user, None, MAX_ROLLING_SERIES);
        if old.is_none() && ids.len() == MAX_ROLLING_SERIES {
            return Err(self.full(Limited::RollingSeries, MAX_ROLLING_SERIES));
        }

        let adds_nothing = old.is_some_and(|old| old.parts == new.parts && old.until >= new.until);
        if adds_nothing || ids.len() < MAX_STACKED_SERIES {
            return Ok(());
        }

        let others: Vec<_> = ids
            .into_iter()
            .filter(|id| *id != series.id)
            .filter_map(|id| self.stored_series(id).intent.into_inner())
            .collect();
        let last = new.booked_until.plus_days(COMPARED_DAYS).unwrap_or(LocalDate::LAST);
        for date in new.dates_from(new.booked_until).take_while(|date| *date <= last) {
            let place = &new.part_on(date).template;
            let had_place = old.is_some_and(|old| {
                date <= old.until && old.part_on(date).template.has_places_of(place)
            });
            let rivals = others.iter().filter(|other| wants(other, date, place));
            if !had_place && rivals.count() >= MAX_STACKED_SERIES {
                return Err(self.full(Limited::StackedSeries, MAX_STACKED_SERIES));
            }
        }
        Ok(())
    }

    /// Refuses a series that comes to a desk which has all the rolling series that it can have.
    fn check_room_at_desks(&self, series: &Series, new: &Intent) -> Result<(), Refusal> {
        let is_full = |desk| {
            !keys::ROLLING_AT_DESK.contains(self.store, (desk, series.id))
                && keys::ROLLING_AT_DESK.newest_of(self.store, desk, None, MAX_RIVALS).len()
                    == MAX_RIVALS
        };
        if self.is_enabled(gate::FINISHES_LONG_WORK)
            && new.parts.iter().any(|part| is_full(part.template.desk))
        {
            return Err(self.full(Limited::SeriesOfDesk, MAX_RIVALS));
        }
        Ok(())
    }

    /// Lists a series under its desks while it rolls.
    pub(super) fn index_rivals(&mut self, series: &Series, intent: &Intent) {
        if !self.is_enabled(gate::RANKS_RIVAL_SERIES) {
            return;
        }

        let old_parts = series.intent.iter().flat_map(|old| &old.parts);
        for desk in old_parts.chain(&intent.parts).map(|part| part.template.desk) {
            let is_wanted = intent.has_undecided_days()
                && intent.parts.iter().any(|part| part.template.desk == desk);
            match (keys::ROLLING_AT_DESK.contains(self.store, (desk, series.id)), is_wanted) {
                (false, true) => keys::ROLLING_AT_DESK.insert(self.store, (desk, series.id)),
                (true, false) => keys::ROLLING_AT_DESK.remove(self.store, (desk, series.id)),
                _ => {}
            }
        }
    }

    /// Lists a series under its user while it rolls.
    pub(super) fn index_rolling(&mut self, series: &Series, intent: &Intent) {
        if !self.is_enabled(gate::LIMITS_ROLLING_SERIES) {
            return;
        }

        let key = (series.user, series.id);
        match (keys::ROLLING_OF_USER.contains(self.store, key), intent.has_undecided_days()) {
            (false, true) => keys::ROLLING_OF_USER.insert(self.store, key),
            (true, false) => keys::ROLLING_OF_USER.remove(self.store, key),
            _ => {}
        }
    }
}
