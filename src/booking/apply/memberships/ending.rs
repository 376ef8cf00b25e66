//! Ending a membership on a date, and undoing a member's last dated change.

use crate::apply::{Applier, check_version};
use crate::model::{
    AccountEvent, Actor, Booking, CountedBooking, DayStart, Invalid, LastChange, Limited,
    LostAssignment, MembershipDates, Outcome, Pass, Refusal, SavedAction, Status, User,
};
use crate::query;
use crate::store::keys;
use crate::values::{Instant, Limit, LocalDate, Month, Since, UserId, gate};
use std::collections::BTreeSet;

/// How many endings in a row one Undo takes back.
const MAX_ENDINGS: Limit = Limit::removed(8);
/// The most bookings and attendees of those that one ending or pause cancels. Each takes one of the
/// entry's events.
const MAX_CANCELLED: usize = 18_000;

impl Applier<'_> {
    /// Ends a member's plan, team and assignments before the day `end`. It writes even if it
    /// refuses, so it must run atomically.
    pub(super) fn end_membership(
        &mut self,
        id: UserId,
        end: DayStart,
        cancels_bookings: bool,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        let is_notice = self.require_admin().is_err()
            && self.actor == Actor::Member(id)
            && self.is_enabled(gate::TAKES_NOTICE);
        if is_notice {
            self.take_notice(id, end)?;
        } else {
            self.require_admin()?;
        }

        let mut user = self.account(id)?;
        check_version(expected_version, user.version)?;
        if end.date <= first_day_of_membership(&user, &self.dates_of(&user)) {
            return Err(Refusal::Invalid(Invalid::EndBeforeStart));
        }

        self.store_ending(&mut user, end, cancels_bookings)?;
        Ok(Outcome::User(user))
    }

    /// As [`Self::end_membership`], without its checks of the caller and of the first day.
    pub(in crate::apply) fn store_ending(
        &mut self,
        user: &mut User,
        end: DayStart,
        cancels_bookings: bool,
    ) -> Result<(), Refusal> {
        let id = user.id;
        self.check_days([end].into_iter())?;
        let until = end.date.previous().ok_or(Refusal::BadCommand)?;

        // Another date for the same ending starts from what the member had before the first.
        let present = self.dates_of(user);
        let mut last = self.before_ending(user, &present);

        let mut new = last.before.clone();
        if !self.is_enabled(gate::KEEPS_ABSENCES) {
            remove_absence(&mut new, until);
        }
        if let Some(pauses) = new.pauses.as_mut() {
            pauses.days.fill(end, None, Status::Without);
        }
        new.plans.fill(end, None, Status::Left);
        new.teams.fill(end, None, Status::Without);
        self.check_new_dates(&present, &new)?;

        if let Some(changed) = present.first_difference(&new) {
            self.save_undated_charges(user, Month::of(changed));
            self.store_dates(user, new, Month::of(changed));
            self.restore_manager(user, &last);
            self.save_user(user);
            self.note(AccountEvent::MembershipEnded { since: Since, user: id, until });
        }
        last.desks = self.end_assignments(id, end, &last.desks)?;
        if cancels_bookings {
            let bookings = self.bookings_in_absence(id, end, None)?;
            self.cancel_within(id, bookings, end, None);
        }
        self.restore_lost_passes(id, present.final_end());
        self.take_later_passes(id, end.date)?;

        last.endings.push(self.stamp.index);
        if last.endings.len() > MAX_ENDINGS.at(self.stamp.format) {
            last.endings.remove(0);
        }
        keys::LAST_MEMBERSHIP_CHANGE.put(self.store, id, &last);
        self.keep_cut_off(user, &present, end.date, &last);
        Ok(())
    }

    /// A member's dates and desks as they were before their membership got its last day.
    fn before_ending(&self, user: &User, present: &MembershipDates) -> LastChange {
        let last = keys::LAST_MEMBERSHIP_CHANGE.get(self.store, user.id);
        if let Some(last) = last.filter(|last| !last.endings.is_empty()) {
            return last;
        }

        let mut last = self.without_end(user, present);
        self.add_cut_off(user, present, &mut last);
        last
    }

    /// A member's dates and desks without the end of their membership. A team or a desk with the
    /// same last day ends only because of it.
    fn without_end(&self, user: &User, present: &MembershipDates) -> LastChange {
        let mut last = LastChange {
            at: self.now(),
            before: present.clone(),
            was_manager: user.team.is_some_and(|membership| membership.is_manager),
            desks: Vec::new(),
            endings: Vec::new(),
        };
        let Some(end) = present.final_end() else {
            return last;
        };

        last.before.remove_end(end);
        let last_day = end.date.previous().unwrap_or(end.date);
        for (desk, period) in query::leaving::assignments_from(self.store, user.id, last_day) {
            if period.until == Some(last_day) {
                last.desks.push(LostAssignment { desk: desk.id, start: end, end: None });
            }
        }
        last
    }

    /// Takes back the passes that a member could no longer use, and keeps them for an Undo.
    pub(super) fn take_later_passes(
        &mut self,
        user: UserId,
        end: LocalDate,
    ) -> Result<(), Refusal> {
        for pass in query::leaving::passes_from(self.store, user, end) {
            self.delete_pass(user, pass.id, true)?;
            keys::LOST_PASS.put(self.store, (user, pass.id), &Pass { used: 0, ..pass });
        }
        Ok(())
    }

    /// Gives back the passes that the end on this day has taken, and forgets those of earlier ends.
    pub(super) fn restore_lost_passes(&mut self, user: UserId, end: Option<DayStart>) {
        for pass in keys::LOST_PASS.all_of(self.store, user) {
            keys::LOST_PASS.delete(self.store, (user, pass.id));
            let first = pass.covers_from.filter(|first| end.is_some_and(|end| end.date <= *first));
            if first.is_some_and(|first| self.check_open(first).is_ok()) {
                self.store_pass(&pass, None);
            }
        }
    }

    /// A member's bookings from a day on and before the day `end`, as far as they have not started.
    ///
    /// # Errors
    /// There are more than one entry can cancel. The refusal says how many of them it could.
    pub(super) fn bookings_in_absence(
        &self,
        user: UserId,
        day: DayStart,
        end: Option<DayStart>,
    ) -> Result<Vec<Booking>, Refusal> {
        let mut bookings = query::leaving::bookings_from(self.view(), user, day.date);
        bookings.retain(|booking| booking.local.date <= last_day_before(end));

        if self.is_enabled(gate::FINISHES_LONG_WORK) {
            let mut events = 0;
            for (position, booking) in bookings.iter().enumerate() {
                events += 1 + query::attendees(self.store, booking).len();
                if events > MAX_CANCELLED {
                    return Err(self.full(Limited::ChangedBookings, position));
                }
            }
        }
        Ok(bookings)
    }

    /// Cancels the [bookings](Self::bookings_in_absence) of some days, and the dates that the
    /// member's series would book on them.
    pub(super) fn cancel_within(
        &mut self,
        user: UserId,
        leaving: Vec<Booking>,
        day: DayStart,
        end: Option<DayStart>,
    ) {
        let last_day = last_day_before(end);
        for series in query::leaving::series_from(self.view(), user, day.date, &leaving) {
            let own = leaving.iter().filter(|booking| booking.series == Some(series.id));
            let starts = own.map(|booking| booking.interval.starts());
            let first = starts.clone().fold(day.at, Instant::min);
            let last = end.map(|_| starts.fold(first, Instant::max));
            // A series with nothing left to give up stays as it is.
            let days = (day.date, last_day);
            let is_rolling = series.intent.as_ref().is_some_and(|intent| intent.is_rolling);
            if is_rolling && self.is_enabled(gate::RETRIES_REFUSED_DATES) {
                let starts = first..=last.unwrap_or(Instant::MAX);
                self.atomically(|applier| applier.cancel_for_absence(series, &starts, days)).ok();
            } else {
                self.cancel_series(series.id, Some(first), last, Some(days)).ok();
            }
        }

        let mut saved_months = BTreeSet::new();
        for booking in leaving {
            let booking = self.stored_booking(booking.id);
            if !booking.is_active() {
                continue;
            }

            // Saving reads a whole month, and only the first booking of each has any effect.
            let months: Vec<Month> = CountedBooking::from(&booking).months().collect();
            if saved_months.insert(months) {
                self.save_for_undo(&booking, SavedAction::Cancellation(booking.id));
            }
            self.cancel(booking);
        }
    }

    /// Gives a member the dates that they had before their last dated change. It writes even if it
    /// refuses, so it must run atomically.
    pub(super) fn undo_membership_change(
        &mut self,
        id: UserId,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let user = self.account(id)?;
        check_version(expected_version, user.version)?;

        let last = keys::LAST_MEMBERSHIP_CHANGE.get(self.store, id);
        let last = last.ok_or(Refusal::Invalid(Invalid::NoMembershipChange))?;
        self.go_back_to(user, last)
    }

    /// Takes a membership's last day away, whatever has changed since it was entered. It writes
    /// even if it refuses, so it must run atomically.
    pub(super) fn withdraw_end(
        &mut self,
        id: UserId,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let user = self.account(id)?;
        check_version(expected_version, user.version)?;

        let present = self.dates_of(&user);
        let end = present.final_end().ok_or(Refusal::Invalid(Invalid::NoMembershipChange))?;
        let last = self.before_ending(&user, &present);
        let outcome = self.go_back_to(user, last)?;
        self.restore_lost_passes(id, Some(end));
        Ok(outcome)
    }

    fn go_back_to(&mut self, mut user: User, last: LastChange) -> Result<Outcome, Refusal> {
        let id = user.id;
        let present = self.dates_of(&user);
        self.check_new_dates(&present, &last.before)?;
        let from = present.first_difference(&last.before).unwrap_or_else(|| self.today());

        self.store_dates(&mut user, last.before.clone(), Month::of(from));
        self.restore_manager(&mut user, &last);
        self.save_user(&mut user);
        self.restore_assignments(id, &last.desks)?;
        if !last.endings.is_empty() {
            self.restore_lost_passes(id, present.final_end());
        }

        // The proposer restores the bookings that these entries have cancelled.
        let mut undone = present.pause_entries().to_vec();
        undone.retain(|index| !last.before.pause_entries().contains(index));
        undone.extend(last.endings);
        if !undone.is_empty() {
            keys::UNDONE_ENDINGS.put(self.store, id, &(self.stamp.index, undone));
        }

        self.note_new_dates(id, &present, &last.before, from);
        Ok(Outcome::User(user))
    }

    /// Makes a member who is back in the team that they managed its manager again.
    fn restore_manager(&mut self, user: &mut User, last: &LastChange) {
        let former_team = last.before.teams.present(last.before.as_of).status.id();
        let has_just_returned = user.team.is_some_and(|membership| !membership.is_manager)
            && user.team() == former_team
            && self.has_joined_in_this_entry(user);
        if last.was_manager && has_just_returned {
            self.set_team(user, former_team, Some(true));
        }
    }

    /// Whether an account that is not saved yet has another team than the stored one.
    fn has_joined_in_this_entry(&self, user: &User) -> bool {
        keys::USER.get(self.store, user.id).is_some_and(|stored| stored.team() != user.team())
    }

    /// Ends the dates of an account that is being erased. Today is still invoiced.
    pub(super) fn end_dates_of_erased(&mut self, user: &mut User, last_day: Option<LocalDate>) {
        let mut dates = self.dates_of(user);
        if let Some(date) = last_day.and_then(|last| last.plus_days(1)) {
            // The dates up to then are only invoiced, so all their steps are taken now.
            let end = DayStart { date, at: self.now() };
            dates.plans.end_after_taking_steps(end, Status::Left);
            dates.teams.end_after_taking_steps(end, Status::Without);
        } else {
            let end = self.after_today();
            dates.plans.end_at_once(end, Status::Left);
            dates.teams.end_at_once(end, Status::Without);
        }
        self.store_dates(user, dates, self.month());

        if self.is_enabled(gate::KEEPS_CUT_OFF_TERMS) {
            keys::CUT_OFF.delete(self.store, user.id);
        }
        for pass in keys::LOST_PASS.all_of(self.store, user.id) {
            keys::LOST_PASS.delete(self.store, (user.id, pass.id));
        }
    }
}

fn last_day_before(end: Option<DayStart>) -> LocalDate {
    end.and_then(|end| end.date.previous()).unwrap_or(LocalDate::LAST)
}

/// Format 10 takes a last day between an end and a return as a correction of that end.
fn remove_absence(dates: &mut MembershipDates, until: LocalDate) {
    let span = dates.plans.spans().find(|span| span.period().contains(until));
    if let Some(start) = span.filter(|span| span.status == Status::Left).and_then(|span| span.start)
    {
        dates.remove_end(start);
    }
}

/// The day before which a membership cannot end: that of the account, or of an earlier plan or
/// team.
fn first_day_of_membership(user: &User, dates: &MembershipDates) -> LocalDate {
    let created = user.joined_on.or(LocalDate::from_days(user.created_at.day().number()));
    let first_plan = dates.plans.steps().first().map(|step| step.day.date);
    let first_team = dates.teams.steps().first().map(|step| step.day.date);
    [created, first_plan, first_team].into_iter().flatten().min().unwrap_or(LocalDate::LAST)
}
