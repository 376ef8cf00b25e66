//! A rolling series while its user is paused or has left.
//!
//! The absence is an [obstacle](crate::model::bookings::series::obstacles) like any other, but is
//! known in advance.

use std::ops::RangeInclusive;

use crate::apply::Applier;
use crate::model::{
    Booking, Cancellation, Intent, Interruption, PartNews, Refusal, Series, SkipReason, StopReason,
};
use crate::store::keys;
use crate::values::{Added, Instant, LocalDate, Since};

/// A pause with more dates than this interrupts the series, which keeps room for other gaps.
const MAX_PAUSED_DATES: usize = 70;

impl Applier<'_> {
    /// Cancels the bookings that start within `starts`, and refuses all dates among `days`. It
    /// writes even if it refuses, so it must run atomically.
    pub(in crate::apply) fn cancel_for_absence(
        &mut self,
        mut series: Series,
        starts: &RangeInclusive<Instant>,
        days: (LocalDate, LocalDate),
    ) -> Result<(), Refusal> {
        let is_wanted = |booking: &Booking| starts.contains(&booking.interval.starts());
        self.save_dates_for_undo(&series, is_wanted);

        let old = self.intent_of(&series);
        let mut intent = old.clone();
        self.forget_past_absences(&series, &mut intent);
        refuse_undecided(&mut intent, days);
        if intent != old {
            // A later last day gives dates back, and an earlier one takes some away.
            self.tell_rolling_parts(&series, &old, PartNews::Updated);
            self.tell_rolling_parts(&series, &intent, PartNews::Updated);
        }

        // A booking that has begun does not keep the later dates from being refused.
        let bookings = match self.cancel_parts(series.user, series.bookings(), is_wanted) {
            Err(refusal) if intent == old => return Err(refusal),
            result => result.unwrap_or_default(),
        };
        for booking in bookings.iter().filter(|booking| booking.index == self.stamp.index) {
            let own = intent.date_of(booking.id).filter(|own| own.part.is_some());
            if let Some(date) = own.map(|own| own.date) {
                intent.await_restore(date, SkipReason::NOT_IN_PLAN);
            }
        }
        if intent == old {
            return Ok(());
        }

        for gap in &mut intent.gaps {
            gap.is_restorable = false;
        }
        intent.last_cancellation = Some(Cancellation {
            index: self.stamp.index,
            actor: self.actor,
            former_until: intent.until,
            is_open_ended: Added(None),
        });
        self.save_changed_intent(&mut series, intent)
    }

    /// Gives back the undecided dates on which the series' user is no longer away. Returns their
    /// first days.
    pub(super) fn forget_past_absences(
        &self,
        series: &Series,
        intent: &mut Intent,
    ) -> Vec<LocalDate> {
        let Some(user) = keys::USER.get(self.store, series.user) else {
            return Vec::new();
        };

        let mut returned = Vec::new();
        intent.gaps.retain(|gap| {
            let is_of_absence = gap.reason == Some(SkipReason::NOT_IN_PLAN) && !gap.awaits_restore;
            let returns =
                is_of_absence && gap.date > intent.booked_until && !user.is_away_on(gap.date);
            returned.extend(returns.then_some(gap.date));
            !returns
        });

        if let Some(Interruption { from, reason: StopReason::Away(_) }) = intent.interruption.get()
            && !user.is_away_on(from)
        {
            intent.interruption = Added(None);
            returned.push(from);
        }
        returned
    }
}

/// Refuses the undecided dates from the first day to the last.
fn refuse_undecided(intent: &mut Intent, (first, last): (LocalDate, LocalDate)) {
    let Some(undecided) = intent.booked_until.plus_days(1) else {
        return;
    };
    let within = intent.dates_from(first.max(undecided)).take_while(|date| *date <= last);
    let open = within.filter(|date| !intent.is_decided(*date));
    let dates: Vec<_> = open.take(MAX_PAUSED_DATES + 1).collect();

    if last != LocalDate::LAST && dates.len() <= MAX_PAUSED_DATES {
        for date in dates {
            intent.set_gap(date, Some(SkipReason::NOT_IN_PLAN));
        }
    } else if !dates.is_empty() && !intent.is_interrupted_on(first) {
        let reason = StopReason::Away(Since);
        intent.interruption = Added(Some(Interruption { from: first, reason }));
    }
}
