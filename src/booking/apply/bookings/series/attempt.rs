//! One attempt of the system to book a date of a rolling series, by its user's present rights.
//! Rolling on and retrying share this.

use super::dates::{Booker, has_to_wait};
use crate::apply::Applier;
use crate::model::memberships::charges::quantities;
use crate::model::{
    Actor, AllowanceSource, Booking, Cover, Intent, MAX_GAPS, MAX_OCCURRENCES, MAX_SERIES_BOOKINGS,
    NewDate, Refusal, Series, SeriesAttendee, SkipReason, StopReason, User,
};
use crate::rules::authorization::{Authority, account_booked_for};
use crate::rules::bookings::series::rivals::has_earlier_claim;
use crate::rules::memberships::balance;
use crate::rules::statements::quotes;
use crate::store::keys::{self, series_details};
use crate::store::{Store, View};
use crate::values::ids::index_of;
use crate::values::{Amount, DeskId, Month, Since, gate};

/// Why a date was not booked.
pub(super) enum Obstacle {
    /// It is about this date alone.
    OfDate(SkipReason),
    /// It passes by itself as the date comes nearer.
    Limit(SkipReason),
    /// It refuses every date while it lasts.
    Lasting(StopReason),
    /// The step must be proposed anew.
    Stale(Refusal),
}

impl Obstacle {
    fn of(refusal: Refusal, is_paused: bool) -> Self {
        let reason = SkipReason::of(&refusal);
        match refusal {
            _ if refusal.is_transient() || refusal == Refusal::BadCommand => Self::Stale(refusal),
            Refusal::NotInPlan | Refusal::NoMembership(_) if is_paused => Self::OfDate(reason),
            Refusal::NotInPlan
            | Refusal::NoMembership(_)
            | Refusal::RentedByMonth(_)
            | Refusal::TeamsOnly => Self::Lasting(StopReason::NotInPlan),
            Refusal::DeskInactive | Refusal::SpaceClosed | Refusal::EmailUnverified => {
                Self::Lasting(StopReason::Refused(Since, reason))
            }
            _ if has_to_wait(&refusal) => Self::Limit(reason),
            _ => Self::OfDate(reason),
        }
    }
}

impl Applier<'_> {
    /// The attendees of a series. An account that has verified one's address by now is stored with
    /// them.
    pub(super) fn attendees_for_new_dates(&mut self, series: &Series) -> Vec<SeriesAttendee> {
        let attendees = series_details::attendees(self.store, series.id);
        for listed in attendees.iter().filter(|listed| listed.attendee.user.is_some()) {
            series_details::put_attendee(self.store, series.id, listed);
        }
        attendees
    }

    /// Whether one more date fits, once the oldest are forgotten.
    pub(super) fn has_room_for_date(&self, intent: &mut Intent) -> bool {
        let today = self.now().day().number();
        let ahead = intent.dates.iter().filter(|date| date.date.days_since_epoch() >= today);

        // A date that a change has dropped must not keep the present rule's dates waiting.
        let counts_dropped = !self.is_enabled(gate::RAISES_LIMITS);
        ahead.filter(|date| date.part.is_some() || counts_dropped).count() < MAX_OCCURRENCES
            && intent.prune_to(self.stamp, MAX_SERIES_BOOKINGS - 1).is_ok()
            && intent.gaps.len() < MAX_GAPS.at(self.stamp.format)
    }

    /// Books a date with its attendees, or restores the booking that it has. It emails nobody, and
    /// writes nothing if it fails.
    pub(super) fn attempt_date(
        &mut self,
        (series, attendees): (&Series, &[SeriesAttendee]),
        intent: &Intent,
        new: &NewDate,
    ) -> Result<Booking, Obstacle> {
        if self.guest_of(series).is_some() {
            return self.attempt_for_customer((series, attendees), intent, new);
        }

        let user = keys::USER.get(self.store, series.user).filter(User::is_active);
        let user = user.ok_or(Obstacle::Lasting(StopReason::Suspended))?;

        let (desk, cancelled) = self.place_of_date(intent, new)?;

        let mut days = new.placement.local.days(new.placement.interval);
        let is_paused = days.any(|(date, _)| user.is_paused_on(date));
        let obstacle = |refusal| Obstacle::of(refusal, is_paused);
        account_booked_for(self.store, Actor::Member(user.id), None, desk).map_err(obstacle)?;

        let authority = Authority::of(&user);
        let booker = Booker { series, authority, attendees, before: None };
        let attempt = |applier: &mut Applier<'_>, before: &dyn Store, allowed_costs: u64| {
            let booking = applier.book_or_restore(booker, intent, new, cancelled.as_ref());
            let booking = booking.map_err(obstacle)?;

            // These are checked last, because most attempts have failed by now.
            if has_earlier_claim(applier.store, series, intent, new.date) {
                return Err(Obstacle::OfDate(SkipReason::TAKEN));
            }
            applier.settle_marked();
            if booking.agreed_amount.is_some() {
                return Ok(booking);
            }
            if intent.accepts_costs.is_none()
                && (applier.costs_around(series, new) > allowed_costs
                    || applier.may_cost_once_decided(before, &booking))
            {
                return Err(Obstacle::OfDate(SkipReason::OVERAGE));
            }

            let agreed_index = intent.agreed_index.unwrap_or(index_of(series.id.number()));
            if applier.is_enabled(gate::PRICES_BOOKINGS)
                && quotes::costs_more_than_at(applier.view(), &booking, agreed_index)
            {
                return Err(Obstacle::OfDate(SkipReason::HIGHER_PRICE));
            }
            Ok(booking)
        };

        // Few months have any costs, so those from before are read only if there are some.
        let result = self.atomically_beside(|applier, before| attempt(applier, before, 0));
        if let Err(Obstacle::OfDate(SkipReason::OVERAGE)) = result
            && let costs_before @ 1.. = self.costs_around(series, new)
        {
            return self
                .atomically_beside(|applier, before| attempt(applier, before, costs_before));
        }
        result
    }

    /// Whether a new booking makes the decision on one of its user's waiting changes dearer.
    fn may_cost_once_decided(&self, before: &dyn Store, booking: &Booking) -> bool {
        let after = self.view();
        let before = View { store: before, ..after };
        quotes::added_by_decisions(before, after, std::slice::from_ref(booking)) > Amount::ZERO
    }

    /// As [`Self::attempt_date`]. An outside customer has no account, and is booked for as by staff.
    fn attempt_for_customer(
        &mut self,
        (series, attendees): (&Series, &[SeriesAttendee]),
        intent: &Intent,
        new: &NewDate,
    ) -> Result<Booking, Obstacle> {
        let (_, cancelled) = self.place_of_date(intent, new)?;
        let obstacle = |refusal| Obstacle::of(refusal, false);

        // Staff could book a date that has begun, and its guest would count as having walked in.
        if new.placement.interval.starts() <= self.now() {
            return Err(obstacle(Refusal::InThePast));
        }
        if has_earlier_claim(self.store, series, intent, new.date) {
            return Err(Obstacle::OfDate(SkipReason::TAKEN));
        }

        let booker = Booker { series, authority: Authority::All, attendees, before: None };
        self.atomically(|applier| applier.book_or_restore(booker, intent, new, cancelled.as_ref()))
            .map_err(obstacle)
    }

    /// The desk of a date, and its cancelled booking if it has one.
    fn place_of_date(
        &self,
        intent: &Intent,
        new: &NewDate,
    ) -> Result<(DeskId, Option<Booking>), Obstacle> {
        let cancelled = intent.booking_on(new.date).map(|id| self.stored_booking(id));
        let template = &intent.part_on(new.date).template;
        let desk = cancelled.as_ref().map_or(template.desk, |booking| booking.desk);

        if keys::DESK.get(self.store, desk).is_none_or(|desk| desk.is_archived()) {
            return Err(Obstacle::Lasting(StopReason::DeskRemoved));
        }
        Ok((desk, cancelled))
    }

    fn book_or_restore(
        &mut self,
        booker: Booker<'_>,
        intent: &Intent,
        new: &NewDate,
        cancelled: Option<&Booking>,
    ) -> Result<Booking, Refusal> {
        self.without_series_emails(|applier| match cancelled {
            Some(old) => applier.restore_by(booker.authority, old, &new.placement, None),
            None => applier.book_with_attendees(booker, intent, new),
        })
    }

    pub(super) fn book_with_attendees(
        &mut self,
        booker: Booker<'_>,
        intent: &Intent,
        new: &NewDate,
    ) -> Result<Booking, Refusal> {
        let booking = self.book_date(booker, intent, new)?;
        self.invite_from_series(&booking, new.date, booker.attendees);
        Ok(booking)
    }

    /// The days and minutes that a series' user has as overage or from passes, in the months that a
    /// date can touch.
    pub(super) fn costs_around(&self, series: &Series, new: &NewDate) -> u64 {
        let mut sum = 0;
        for month in months_of(new) {
            let charged = quantities(&balance::charged_days(self.store, series.user, month));
            for ((allowance, cover), quantity) in charged {
                let is_from_pass = matches!(allowance.source, AllowanceSource::Pass(_));
                if is_from_pass || cover != Cover::Included {
                    sum += u64::from(quantity);
                }
            }
        }
        sum
    }
}

/// The months that a date touches.
pub(super) fn months_of(new: &NewDate) -> Vec<Month> {
    let days = new.placement.local.days(new.placement.interval);
    let mut months: Vec<_> = days.map(|(date, _)| Month::of(date)).collect();
    months.dedup();
    months
}
