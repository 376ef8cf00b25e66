//! [Pausing](crate::model::memberships::pause) a membership, and resuming it.

use crate::apply::{Applier, check_version};
use crate::model::{AccountEvent, DayStart, Invalid, Outcome, Pauses, Refusal, Status, User};
use crate::values::{Since, UserId};

impl Applier<'_> {
    /// Pauses a membership from the day `start`, and before the day `end`. It writes even if it
    /// refuses, so it must run atomically.
    pub(super) fn pause_membership(
        &mut self,
        id: UserId,
        (start, end): (DayStart, DayStart),
        cancels_bookings: bool,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut user = self.account(id)?;
        check_version(expected_version, user.version)?;

        self.check_days([start, end].into_iter())?;
        let until = end.date.previous().filter(|until| start.date <= *until);
        let until = until.ok_or(Refusal::Invalid(Invalid::EndBeforeStart))?;
        if self.dates_of(&user).plans.on(start.date) == Status::Left {
            return Err(Refusal::Invalid(Invalid::MembershipEnded));
        }

        let stamp = self.stamp;
        self.change_pauses(&mut user, |pauses| pauses.add(start, end, stamp))?;
        self.note(AccountEvent::MembershipPaused {
            since: Since,
            user: id,
            from: start.date,
            until,
        });
        if cancels_bookings {
            let bookings = self.bookings_in_absence(id, start, Some(end))?;
            self.cancel_within(id, bookings, start, Some(end));
        }
        Ok(Outcome::User(user))
    }

    /// Ends the pause that contains a day, before that day.
    pub(super) fn resume_membership(
        &mut self,
        id: UserId,
        day: DayStart,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut user = self.account(id)?;
        check_version(expected_version, user.version)?;

        self.check_days([day].into_iter())?;
        if !user.is_paused_on(day.date) {
            return Err(Refusal::Invalid(Invalid::NotPaused));
        }

        self.change_pauses(&mut user, |pauses| pauses.resume(day))?;
        self.note(AccountEvent::MembershipResumed { since: Since, user: id, from: day.date });
        Ok(Outcome::User(user))
    }

    fn change_pauses(
        &mut self,
        user: &mut User,
        change: impl FnOnce(&mut Pauses),
    ) -> Result<(), Refusal> {
        let old = self.dates_of(user);
        let mut new = old.clone();
        change(new.pauses.get_or_insert_default());
        self.check_new_dates(&old, &new)?;

        // The same pause again changes no date, but may cancel bookings, so its entry is kept.
        let pauses = new.pauses.clone();
        self.replace_dates(user, old, new);
        if let (Some(dates), Some(new)) = (user.dates.as_mut(), pauses.into_inner()) {
            dates.pauses.get_or_insert_default().entries = new.entries;
        }
        self.save_user(user);
        Ok(())
    }
}
