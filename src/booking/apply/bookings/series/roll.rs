//! Rolling a series on: booking its dates as the booking window reaches them.
//!
//! A date that is booked causes no email, since calendars have it already. One that is refused
//! meets an [obstacle](crate::model::bookings::series::obstacles), and `retry.rs` brings it back.

use super::attempt::Obstacle;
use super::dates::add_date;
use crate::apply::Applier;
use crate::model::{
    Booking, Intent, Interruption, NewDate, NextRoll, Outcome, PartNews, RecordKind, Refusal,
    RollStep, Series, SkipReason, StopReason,
};
use crate::store::keys;
use crate::values::{Added, DAY_MS, Instant, LocalDate, Since, gate};

/// After this many no-shows in a row, a series stops.
const NO_SHOWS_TO_STOP: usize = 3;
/// For how long nobody is told of an obstacle that refuses every date: a long weekend.
const GRACE_MS: u64 = 3 * DAY_MS;

/// How a step goes on after a date.
enum Progress {
    Decided,
    /// The date stays undecided until then, unless a retry books it.
    Waits(Instant),
    Interrupted(StopReason),
}

impl Applier<'_> {
    /// Takes one step. It writes even if it refuses, so it must run atomically.
    pub(super) fn roll_series(&mut self, step: &RollStep) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let series = keys::SERIES.get(self.store, step.series);
        let mut series = series.ok_or(Refusal::NotFound(RecordKind::Series))?;
        let mut intent = series.intent.as_deref().cloned().ok_or(Refusal::BadCommand)?;

        let undecided = intent.undecided_dates().take(step.dates.len());
        if intent.version != step.version || !undecided.eq(step.dates.iter().map(|new| new.date)) {
            return Err(self.stale_schedule(series.space));
        }

        intent.next_roll = step.next;
        if self.is_enabled(gate::RETRIES_REFUSED_DATES) {
            self.roll_on(&series, &mut intent, &step.dates)?;
        } else {
            self.roll_or_stop(&series, &mut intent, step)?;
        }

        if !step.dates.is_empty() {
            intent.version = intent.version.wrapping_add(1);
        }
        self.save_intent(&mut series, intent);
        Ok(Outcome::Done)
    }

    fn roll_on(
        &mut self,
        series: &Series,
        intent: &mut Intent,
        dates: &[NewDate],
    ) -> Result<(), Refusal> {
        intent.is_waiting = Added(None);
        let attendees =
            if dates.is_empty() { Vec::new() } else { self.attendees_for_new_dates(series) };

        for new in dates {
            let progress = if self.has_no_shows_in_a_row(intent) {
                Progress::Interrupted(StopReason::NoShows)
            } else if self.has_room_for_date(intent) {
                let attempt = self.attempt_date((series, &attendees), intent, new);
                self.note_attempt(series, intent, new, attempt)?
            } else {
                Progress::Waits(self.now().plus_ms(DAY_MS))
            };

            match progress {
                Progress::Decided => intent.booked_until = new.date,
                Progress::Waits(at) => {
                    let space = new.placement.space;
                    let revision = new.placement.schedule_revision;
                    intent.next_roll = Some(NextRoll { space, revision, at });
                    intent.is_waiting = Added(Some(()));
                    return Ok(());
                }
                Progress::Interrupted(reason) => {
                    self.interrupt(series, intent, new.date, reason);
                    return Ok(());
                }
            }
        }

        let next = intent.undecided_dates().next();
        match next {
            _ if intent.next_roll.is_some() => {}
            None => intent.booked_until = intent.until,
            Some(date) if intent.is_interrupted_on(date) => {}
            // The proposer could not place this date.
            Some(date) => self.interrupt(series, intent, date, StopReason::DeskRemoved),
        }
        Ok(())
    }

    /// Lists a date as booked or skipped, unless its obstacle holds up the series.
    fn note_attempt(
        &mut self,
        series: &Series,
        intent: &mut Intent,
        new: &NewDate,
        attempt: Result<Booking, Obstacle>,
    ) -> Result<Progress, Refusal> {
        let starts = new.placement.interval.starts();
        let day_before = starts.minus_ms(DAY_MS);
        let end_of_grace = new.placement.bookable_from.plus_ms(GRACE_MS).min(day_before);

        Ok(match attempt {
            Ok(booking) => {
                add_date(series, intent, new, booking.id);
                Progress::Decided
            }
            Err(Obstacle::Stale(refusal)) => return Err(refusal),
            // It has passed during an interruption or an outage, and is no news to anybody.
            Err(_) if starts <= self.now() => Progress::Decided,
            Err(Obstacle::Limit(_)) if self.now() < day_before => Progress::Waits(day_before),
            Err(Obstacle::Lasting(_)) if self.now() < end_of_grace => Progress::Waits(end_of_grace),
            Err(Obstacle::Lasting(reason)) => Progress::Interrupted(reason),
            Err(Obstacle::OfDate(reason) | Obstacle::Limit(reason)) => {
                self.skip(series, intent, new.date, reason)
            }
        })
    }

    fn skip(
        &mut self,
        series: &Series,
        intent: &mut Intent,
        date: LocalDate,
        reason: SkipReason,
    ) -> Progress {
        // Otherwise everybody would get an email for every date.
        if intent.is_third_refusal(date, reason) {
            return Progress::Interrupted(StopReason::Refused(Since, reason));
        }

        self.tell_of_other_dates(series, intent, intent.part_on(date).number, PartNews::Skipped);
        intent.set_gap(date, Some(reason));
        Progress::Decided
    }

    fn interrupt(
        &mut self,
        series: &Series,
        intent: &mut Intent,
        from: LocalDate,
        reason: StopReason,
    ) {
        // The recipients are those who have undecided dates, so they are noted first.
        self.tell_rolling_parts(series, intent, PartNews::Stopped);
        intent.interruption = Added(Some(Interruption { from, reason }));
        intent.next_roll = None;
    }

    pub(super) fn has_no_shows_in_a_row(&self, intent: &Intent) -> bool {
        let today = self.now().day().number();
        let begun =
            intent.dates.iter().rev().filter(|date| date.date.days_since_epoch() <= today + 1);
        let is_settled = |booking: &Booking| {
            booking.cancelled_at.is_none()
                && Some(booking.interval.starts()) > intent.resumed_at
                && (booking.released_at.is_some() || booking.interval.ends() <= self.now())
        };

        let last = begun.map(|date| self.stored_booking(date.booking)).filter(is_settled);
        let no_shows = last.take_while(|booking| booking.released_at.is_some());
        no_shows.take(NO_SHOWS_TO_STOP).count() == NO_SHOWS_TO_STOP
    }

    /// Ends a series with the dates that it has, and tells everybody.
    pub(super) fn stop_rolling(
        &mut self,
        series: &Series,
        intent: &mut Intent,
        reason: StopReason,
    ) {
        self.tell_rolling_parts(series, intent, PartNews::Stopped);
        intent.end_with_booked_dates();
        intent.stopped = Some(reason);
    }
}
