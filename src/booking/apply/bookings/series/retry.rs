//! Bringing back the dates of a rolling series whose obstacle has gone.
//!
//! A step that brings back nothing is refused. The leader tries each step on a scratch store first,
//! so that a lasting obstacle causes no log entry.

use std::collections::BTreeSet;

use super::attempt::Obstacle;
use super::dates::add_date;
use crate::apply::Applier;
use crate::model::{
    Booking, Intent, NewDate, Outcome, PartNews, RecordKind, Refusal, RetryStep, Series,
    SeriesAttendee, SkipReason, StopReason,
};
use crate::store::keys;
use crate::values::{Added, LocalDate};

impl Applier<'_> {
    /// It writes even if it refuses, so it must run atomically.
    pub(super) fn retry_series(&mut self, step: &RetryStep) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let series = keys::SERIES.get(self.store, step.series);
        let mut series = series.ok_or(Refusal::NotFound(RecordKind::Series))?;
        let mut intent = series.intent.as_deref().cloned().ok_or(Refusal::BadCommand)?;
        if intent.version != step.version {
            return Err(self.stale_schedule(series.space));
        }

        let attendees = self.attendees_for_new_dates(&series);
        let people = (&series, &attendees[..]);
        let interruption = intent.interruption;
        let mut returned = self.retry_gaps(people, &mut intent, &step.gaps)?;
        let goes_on = self.retry_undecided(people, &mut intent, &step.undecided)?;
        returned.extend(self.forget_past_absences(&series, &mut intent));
        if returned.is_empty() && !goes_on {
            return Err(self.stale_schedule(series.space));
        }

        // Nobody was told of a date that has only waited, so its booking is no news.
        let parts: BTreeSet<_> = returned.iter().map(|date| intent.part_on(*date).number).collect();
        let news = PartNews::RETURNED;
        for part in parts {
            self.tell_of_other_dates(&series, &intent, part, news);
        }
        if let Some(ended) = interruption.get()
            && intent.interruption.is_none()
        {
            self.tell_parts_from(&series, &intent, ended.from, news);
        }

        self.save_changed_intent(&mut series, intent)?;
        Ok(Outcome::Done)
    }

    /// Books those of the refused dates that can be booked now, and returns them.
    fn retry_gaps(
        &mut self,
        people: (&Series, &[SeriesAttendee]),
        intent: &mut Intent,
        dates: &[NewDate],
    ) -> Result<Vec<LocalDate>, Refusal> {
        let mut returned = Vec::new();
        for new in dates {
            if intent.gaps_to_retry().all(|gap| gap.date != new.date) {
                return Err(self.stale_schedule(people.0.space));
            }
            let is_restored = intent.booking_on(new.date).is_some();
            if !is_restored && !self.has_room_for_date(intent) {
                continue;
            }

            match self.attempt_again(people, intent, new) {
                Ok(_) if is_restored => {}
                Ok(booking) => add_date(people.0, intent, new, booking.id),
                Err(Obstacle::Stale(refusal)) => return Err(refusal),
                Err(_) => continue,
            }
            intent.gaps.retain(|gap| gap.date != new.date);
            returned.push(new.date);
        }
        Ok(returned)
    }

    /// Books the first of these dates that can be booked, and skips those before it. The series
    /// then rolls on by itself. Returns whether there was one.
    fn retry_undecided(
        &mut self,
        people: (&Series, &[SeriesAttendee]),
        intent: &mut Intent,
        dates: &[NewDate],
    ) -> Result<bool, Refusal> {
        let mut refused = Vec::new();
        for new in dates {
            if new.date <= intent.booked_until || intent.is_decided(new.date) {
                return Err(self.stale_schedule(people.0.space));
            }
            if !self.has_room_for_date(intent) {
                break;
            }

            let reason = match self.attempt_again(people, intent, new) {
                Ok(booking) => {
                    add_date(people.0, intent, new, booking.id);
                    go_on_from(intent, new.date, &refused);
                    return Ok(true);
                }
                Err(Obstacle::Stale(refusal)) => return Err(refusal),
                Err(Obstacle::OfDate(reason) | Obstacle::Limit(reason)) => reason,
                Err(Obstacle::Lasting(StopReason::NotInPlan)) => SkipReason::NOT_IN_PLAN,
                // It is the same for every date.
                Err(Obstacle::Lasting(_)) => break,
            };
            refused.push((new.date, reason));
        }
        Ok(false)
    }

    /// As [`Self::attempt_date`]. No plan limits staff, so their absence is checked here.
    fn attempt_again(
        &mut self,
        people: (&Series, &[SeriesAttendee]),
        intent: &Intent,
        new: &NewDate,
    ) -> Result<Booking, Obstacle> {
        let user = keys::USER.get(self.store, people.0.user);
        if user.is_some_and(|user| user.is_away_on(new.date)) {
            return Err(Obstacle::OfDate(SkipReason::NOT_IN_PLAN));
        }
        self.attempt_date(people, intent, new)
    }
}

/// Notes that a series has booked a date, after these were refused.
fn go_on_from(intent: &mut Intent, date: LocalDate, refused: &[(LocalDate, SkipReason)]) {
    for &(earlier, reason) in refused {
        intent.set_gap(earlier, Some(reason));
    }

    intent.booked_until = date;
    intent.is_waiting = Added(None);
    if intent.is_interrupted_on(date) {
        intent.interruption = Added(None);
    }
}
