//! Rolling a series on as format 10 does.
//!
//! Each date is judged once, and a lasting obstacle ends the series.

use super::attempt::months_of;
use super::dates::{Booker, add_date, has_to_wait};
use crate::apply::Applier;
use crate::model::memberships::charges::quantities;
use crate::model::{
    Actor, Booking, Cover, Intent, NewDate, NextRoll, PartNews, Refusal, RollStep, Series,
    SkipReason, StopReason, User,
};
use crate::rules::authorization::{Authority, account_booked_for};
use crate::rules::memberships::balance;
use crate::store::keys;
use crate::values::{DAY_MS, HOUR_MS};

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
    pub(super) fn roll_or_stop(
        &mut self,
        series: &Series,
        intent: &mut Intent,
        step: &RollStep,
    ) -> Result<(), Refusal> {
        match self.roll_dates(series, intent, &step.dates) {
            Ok(()) if step.next.is_some() => {}
            Ok(()) if intent.undecided_dates().next().is_none() => {
                intent.booked_until = intent.until;
            }
            // The proposer could not place the next date.
            Ok(()) => self.stop_rolling(series, intent, StopReason::DeskRemoved),
            Err(Setback::Stop(reason)) => self.stop_rolling(series, intent, reason),
            Err(Setback::Refuse(refusal)) => return Err(refusal),
            Err(Setback::Wait | Setback::Skip(_)) => {
                intent.next_roll = step.dates.first().map(|new| NextRoll {
                    space: new.placement.space,
                    revision: new.placement.schedule_revision,
                    at: self.now().plus_ms(RETRY_MS),
                });
            }
        }
        Ok(())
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

        let attendees = self.attendees_for_new_dates(series);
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
        let booking =
            self.without_series_emails(|applier| applier.book_with_attendees(booker, intent, new));
        let booking = booking.map_err(setback)?;

        if !intent.allows_overage && self.overage_around(booker.series, new) > overage_before {
            return Err(Setback::Skip(SkipReason::OVERAGE));
        }
        Ok(booking)
    }

    /// The overage of a series' user in the months that a date can touch, in days and minutes.
    fn overage_around(&self, series: &Series, new: &NewDate) -> u64 {
        let mut sum = 0;
        for month in months_of(new) {
            let charged = quantities(&balance::charged_days(self.store, series.user, month));
            let beyond = charged.iter().filter(|((_, cover), _)| *cover != Cover::Included);
            sum += beyond.map(|(_, quantity)| u64::from(*quantity)).sum::<u64>();
        }
        sum
    }
}
