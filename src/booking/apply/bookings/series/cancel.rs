//! Cancelling several dates of a series, booked or not yet, and the Undo of that.

use crate::apply::Applier;
use crate::apply::bookings::batch::refuse_all;
use crate::model::{
    Actor, Booking, Cancellation, Conflict, Intent, MAX_GAPS, MoveTo, Outcome, PartNews, Refusal,
    SavedAction, Series, SkipReason,
};
use crate::values::{Added, BookingId, Instant, LocalDate, SeriesId, gate};
use std::ops::RangeInclusive;

impl Applier<'_> {
    /// Cancels the bookings that start within `starts`, and leaves out the undecided dates among
    /// `days`. It writes even if it refuses, so it must run atomically.
    pub(in crate::apply) fn cancel_series_with_intent(
        &mut self,
        mut series: Series,
        starts: RangeInclusive<Instant>,
        days: Option<(LocalDate, LocalDate)>,
    ) -> Result<Outcome, Refusal> {
        let is_wanted = |booking: &Booking| starts.contains(&booking.interval.starts());
        self.save_dates_for_undo(&series, is_wanted);

        let old = self.intent_of(&series);
        let mut intent = old.clone();
        let is_open_ended = *starts.end() == Instant::MAX;
        let days = days.or(is_open_ended.then_some((old.booked_until, LocalDate::LAST)));
        if let Some(days) = days
            && self.may_change_part(&series, old.last_part())?
        {
            leave_out(&mut intent, days, self.stamp.format);
            if self.is_enabled(gate::RETRIES_REFUSED_DATES) {
                intent.leave_out_refused(days);
            }
        }
        let has_left_out = intent != old;
        if has_left_out {
            self.tell_rolling_parts(&series, &old, PartNews::Updated);
        }

        // A booking that is past its deadline does not keep the later dates from ending.
        let has_cancelled = match self.cancel_parts(series.user, series.bookings(), is_wanted) {
            Ok(bookings) => bookings.iter().any(|booking| booking.index == self.stamp.index),
            Err(refusal) if !has_left_out => return Err(refusal),
            Err(_) => false,
        };

        if has_cancelled || has_left_out {
            for gap in &mut intent.gaps {
                gap.is_restorable =
                    !old.gaps.iter().any(|own| (own.date, own.reason) == (gap.date, gap.reason));
                gap.is_by_staff |= gap.is_restorable && self.actor != Actor::Member(series.user);
            }
            intent.last_cancellation = Some(Cancellation {
                index: self.stamp.index,
                actor: self.actor,
                former_until: old.until,
                is_open_ended: Added(
                    (is_open_ended && self.is_enabled(gate::RETRIES_REFUSED_DATES)).then_some(()),
                ),
            });
        }
        if intent != old || series.intent.is_none() {
            self.save_changed_intent(&mut series, intent)?;
        }
        Ok(self.series_outcome(series))
    }

    pub(super) fn save_dates_for_undo(
        &mut self,
        series: &Series,
        is_wanted: impl Fn(&Booking) -> bool,
    ) {
        for id in series.bookings() {
            let booking = self.stored_booking(id);
            if booking.is_active() && booking.interval.starts() > self.now() && is_wanted(&booking)
            {
                self.save_for_undo(&booking, SavedAction::series_cancellation(series.id));
            }
        }
    }

    /// Ends a rolling series with the dates that it has, because those were all taken back.
    pub(in crate::apply) fn end_rolling(&mut self, id: SeriesId) {
        let mut series = self.stored_series(id);
        let Some(old) = series.intent.as_deref().cloned() else {
            return;
        };

        let mut intent = old.clone();
        if intent.has_undecided_days() {
            self.tell_rolling_parts(&series, &intent, PartNews::Updated);
            intent.end_with_booked_dates();
        }
        if self.is_enabled(gate::RETRIES_REFUSED_DATES) {
            intent.leave_out_refused((intent.parts[0].from, LocalDate::LAST));
        }
        if intent != old {
            self.save_intent(&mut series, intent);
        }
    }

    /// Undoes the last cancellation; a series without one stays as it is. It writes even if it
    /// refuses, so it must run atomically.
    pub(super) fn restore_series(
        &mut self,
        id: SeriesId,
        dates: &[(BookingId, MoveTo)],
        skips_conflicts: bool,
    ) -> Result<Outcome, Refusal> {
        let mut series = self.own_series(id)?;
        let Some(mut intent) = series.intent.as_deref().cloned() else {
            return Ok(self.series_outcome(series));
        };
        let Some(cancellation) = intent.last_cancellation.take() else {
            return Ok(self.series_outcome(series));
        };
        // A member takes back only their own cancellation, and no decision of staff.
        if cancellation.actor != self.actor {
            self.require_staff_of(series.space)?;
            if !self.may_change_part(&series, intent.last_part())? {
                return Err(Refusal::Forbidden);
            }
        }

        let mut conflicts = Vec::new();
        for ((booking, to), part) in dates.iter().zip(0u16..) {
            let date = intent.date_of(*booking).ok_or(Refusal::BadCommand)?.date;
            if self.stored_booking(*booking).index != cancellation.index
                || intent.is_replaced(*booking)
            {
                return Err(self.stale_schedule(series.space));
            }

            match self.restore_booking(*booking, &to.placement, to.placed_from, None) {
                Ok(_) => self.settle_marked(),
                Err(refusal) if refusal.is_transient() => return Err(refusal),
                Err(refusal) => {
                    if intent.is_rolling && self.is_enabled(gate::RETRIES_REFUSED_DATES) {
                        intent.await_restore(date, SkipReason::of(&refusal));
                    } else {
                        intent.set_gap(date, Some(SkipReason::of(&refusal)));
                    }
                    conflicts.push(Conflict { part, refusal });
                }
            }
        }
        if !conflicts.is_empty() && !skips_conflicts {
            return Err(refuse_all(conflicts, self.stamp.format));
        }

        // The dates that it left out are undecided again, even if the window has passed some.
        if let Some(first) = intent.gaps.iter().find(|gap| gap.is_restorable).map(|gap| gap.date) {
            intent.gaps.retain(|gap| !gap.is_restorable);
            intent.booked_until = intent.booked_until.min(first.previous().unwrap_or(first));
        }
        intent.until = cancellation.former_until;
        if self.is_enabled(gate::RETRIES_REFUSED_DATES) {
            self.forget_past_absences(&series, &mut intent);
        }

        self.tell_rolling_parts(&series, &intent, PartNews::Updated);
        self.save_changed_intent(&mut series, intent)?;
        Ok(self.series_outcome(series))
    }
}

/// Leaves out the undecided dates from the first day to the last. If no date follows them, the
/// series ends before them.
fn leave_out(intent: &mut Intent, (first, last): (LocalDate, LocalDate), format: u32) {
    if last >= intent.until {
        let before = first.previous().unwrap_or(first);
        intent.until = before.max(intent.booked_until).min(intent.until);
        return;
    }

    let Some(undecided) = intent.booked_until.plus_days(1) else {
        return;
    };
    let dates = intent.dates_from(first.max(undecided)).take_while(|date| *date <= last);
    // One more than the limit is enough for a refusal.
    let dates = dates.filter(|date| !intent.is_decided(*date)).take(MAX_GAPS.at(format) + 1);
    for date in Vec::from_iter(dates) {
        intent.set_gap(date, None);
    }
}
