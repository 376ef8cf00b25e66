//! Rolling a series on: booking its dates as the booking window reaches them.
//!
//! A date is judged by its user's present rights. One that is refused is skipped, and everybody is
//! told once. A date that is booked causes no email, since calendars have it already.

use super::dates::{Booker, add_date, has_to_wait};
use crate::apply::Applier;
use crate::model::accounts::account::User;
use crate::model::actor::Actor;
use crate::model::bookings::booking::Booking;
use crate::model::bookings::series::record::{MAX_OCCURRENCES, MAX_SERIES_BOOKINGS, Series};
use crate::model::bookings::series::{
    Intent, MAX_GAPS, NewDate, NextRoll, PartNews, RollStep, SkipReason, StopReason,
};
use crate::model::memberships::charges::{Cover, quantities};
use crate::model::refusal::{RecordKind, Refusal};
use crate::model::reply::Outcome;
use crate::rules::authorization::{Authority, account_booked_for};
use crate::rules::memberships::balance;
use crate::store::keys::{self, series_details};
use crate::values::instant::{DAY_MS, HOUR_MS};
use crate::values::month::Month;

/// After this many no-shows in a row, a series stops.
const NO_SHOWS_TO_STOP: usize = 3;
/// How long a date waits before it is tried again, if a limit holds it back for now.
const RETRY_MS: u64 = 6 * HOUR_MS;

/// Why a date was not booked.
enum Setback {
    Skip(SkipReason),
    Wait,
    Stop(StopReason),
    /// The step must be proposed anew.
    Refuse(Refusal),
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
        match self.roll_dates(&series, &mut intent, &step.dates) {
            Ok(()) if step.next.is_some() => {}
            Ok(()) if intent.undecided_dates().next().is_none() => {
                intent.booked_until = intent.until;
            }
            // The proposer could not place the next date.
            Ok(()) => self.stop_rolling(&series, &mut intent, StopReason::DeskRemoved),
            Err(Setback::Stop(reason)) => self.stop_rolling(&series, &mut intent, reason),
            Err(Setback::Refuse(refusal)) => return Err(refusal),
            Err(Setback::Wait | Setback::Skip(_)) => {
                intent.next_roll = step.dates.first().map(|new| NextRoll {
                    space: new.placement.space,
                    revision: new.placement.schedule_revision,
                    at: self.now().plus_ms(RETRY_MS),
                });
            }
        }

        if !step.dates.is_empty() {
            intent.version = intent.version.wrapping_add(1);
        }
        self.save_intent(&mut series, intent);
        Ok(Outcome::Done)
    }

    fn roll_dates(
        &mut self,
        series: &Series,
        intent: &mut Intent,
        dates: &[NewDate],
    ) -> Result<(), Setback> {
        if dates.is_empty() {
            return Ok(());
        }

        let user = keys::USER.get(self.store, series.user).filter(User::is_active);
        let user = user.ok_or(Setback::Stop(StopReason::Suspended))?;
        if self.has_no_shows_in_a_row(intent) {
            return Err(Setback::Stop(StopReason::NoShows));
        }

        // An account that has verified an attendee's address by now is stored with them.
        let attendees = series_details::attendees(self.store, series.id);
        for listed in attendees.iter().filter(|listed| listed.attendee.user.is_some()) {
            series_details::put_attendee(self.store, series.id, listed);
        }

        let booker =
            Booker { series, authority: Authority::of(&user), attendees: &attendees, before: None };
        for new in dates {
            if !self.has_room_for_date(intent) {
                return Err(Setback::Wait);
            }

            match self.atomically(|applier| applier.roll_date(booker, intent, new)) {
                Ok(booking) => add_date(series, intent, new, booking.id),
                Err(Setback::Skip(reason)) => {
                    let part = intent.part_on(new.date).number;
                    self.tell_part(series, intent, part, PartNews::Skipped);
                    intent.set_gap(new.date, Some(reason));
                }
                Err(setback) => return Err(setback),
            }
            intent.booked_until = new.date;
        }
        Ok(())
    }

    /// Whether one more date fits, once the oldest are forgotten.
    fn has_room_for_date(&self, intent: &mut Intent) -> bool {
        let today = self.now().day().number();
        let ahead = intent.dates.iter().filter(|date| date.date.days_since_epoch() >= today);
        ahead.count() < MAX_OCCURRENCES
            && intent.prune_to(self.stamp, MAX_SERIES_BOOKINGS - 1).is_ok()
            && intent.gaps.len() < MAX_GAPS
    }

    /// Books one date with its attendees. It writes even if it fails, so it must run atomically.
    fn roll_date(
        &mut self,
        booker: Booker<'_>,
        intent: &Intent,
        new: &NewDate,
    ) -> Result<Booking, Setback> {
        let user = booker.series.user;
        let desk = intent.part_on(new.date).template.desk;
        if keys::DESK.get(self.store, desk).is_none_or(|desk| desk.is_archived()) {
            return Err(Setback::Stop(StopReason::DeskRemoved));
        }

        let is_near = new.placement.interval.starts() <= self.now().plus_ms(DAY_MS);
        let is_paused = keys::USER.get(self.store, user).is_some_and(|account| {
            let mut days = new.placement.local.days(new.placement.interval);
            days.any(|(date, _)| account.is_paused_on(date))
        });
        let setback = |refusal: Refusal| match refusal {
            _ if refusal.is_transient() || refusal == Refusal::BadCommand => {
                Setback::Refuse(refusal)
            }
            Refusal::NotInPlan if is_paused => Setback::Skip(SkipReason::of(&refusal)),
            Refusal::NotInPlan | Refusal::TeamsOnly => Setback::Stop(StopReason::NotInPlan),
            _ if has_to_wait(&refusal) && !is_near => Setback::Wait,
            _ => Setback::Skip(SkipReason::of(&refusal)),
        };
        account_booked_for(self.store, Actor::Member(user), None, desk).map_err(setback)?;

        let overage_before = self.overage_around(booker.series, new);
        let booking = self.without_series_emails(|applier| {
            let booking = applier.book_date(booker, intent, new)?;
            applier.invite_from_series(&booking, new.date, booker.attendees);
            Ok(booking)
        });
        let booking = booking.map_err(setback)?;

        if !intent.allows_overage && self.overage_around(booker.series, new) > overage_before {
            return Err(Setback::Skip(SkipReason::OVERAGE));
        }
        Ok(booking)
    }

    /// The overage of a series' user in the months that a date can touch, in days and minutes.
    fn overage_around(&self, series: &Series, new: &NewDate) -> u64 {
        let days = new.placement.local.days(new.placement.interval);
        let mut months = Vec::from_iter(days.map(|(date, _)| Month::of(date)));
        months.dedup();

        let mut sum = 0;
        for month in months {
            let charged = quantities(&balance::charged_days(self.store, series.user, month));
            let beyond = charged.iter().filter(|((_, cover), _)| *cover != Cover::Included);
            sum += beyond.map(|(_, quantity)| u64::from(*quantity)).sum::<u64>();
        }
        sum
    }

    fn has_no_shows_in_a_row(&self, intent: &Intent) -> bool {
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
