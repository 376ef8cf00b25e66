//! A member ends their own contract: by giving notice, or by deleting their account.
//!
//! Either way the administrators are told. Deleting ends access at once, but a notice stands, and a
//! member who has given none owes the running month.

use crate::apply::Applier;
use crate::model::statements::sales::AssignmentPeriod;
use crate::model::{AccountEvent, Actor, DayStart, Pricing, Refusal, User};
use crate::query::leaving::{earliest_last_day, entered_last_day};
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{LocalDate, Month, Since, UserId, gate};

/// A last day that is more months ahead than this is the end of a contract, and no notice. Nobody can
/// change the dates of an erased account, so its fees must not run on for years.
const MAX_NOTICE_MONTHS: u32 = 3;
/// The time in which the index of staff is filled, if no rule has needed it before.
const INDEXING_MS: u64 = 10_000;

impl Applier<'_> {
    /// Checks that a member may end their membership before the day `end`, and tells the owner.
    pub(super) fn take_notice(&mut self, id: UserId, end: DayStart) -> Result<(), Refusal> {
        let user = self.caller()?;
        if user.membership_until().is_some() {
            return Err(Refusal::AlreadyLeaving(Since));
        }

        let earliest = earliest_last_day(&user, self.month());
        if end.date <= earliest {
            return Err(Refusal::NoticeTooEarly(Since, earliest));
        }
        self.announce_notice(id);
        Ok(())
    }

    /// A member cannot delete their account while it would end a term that they pay for.
    pub(in crate::apply) fn check_own_erasure(&self, user: &User) -> Result<(), Refusal> {
        let is_own = self.actor == Actor::Member(user.id) && !user.is_admin();
        if !is_own || !self.is_enabled(gate::TAKES_NOTICE) {
            return Ok(());
        }

        let has_prices = Pricing::get(self.store).is_some_and(|pricing| pricing.has_prices);
        match entered_last_day(user).filter(|last| has_prices && !self.is_notice(*last)) {
            Some(last_day) => Err(Refusal::FixedTerm(Since, last_day)),
            None => Ok(()),
        }
    }

    /// Sets the timer that tells the administrators.
    pub(in crate::apply) fn announce_notice(&mut self, user: UserId) {
        if self.is_enabled(gate::TAKES_NOTICE) {
            let wait_ms = if self.index_all_staff() { 0 } else { INDEXING_MS };
            let due = self.now().plus_ms(wait_ms);
            self.arm(Timer { due, kind: TimerKind::NoticeGiven, id: user.number() });
        }
    }

    pub(in crate::apply) fn tell_of_notice(&mut self, user: UserId) {
        for admin in self.staff_of(None) {
            self.note(AccountEvent::NoticeEmailDue { since: Since, user, admin });
        }
    }

    fn is_notice(&self, last_day: LocalDate) -> bool {
        Month::of(last_day).number() <= self.month().number() + MAX_NOTICE_MONTHS
    }

    /// The last day that is invoiced to an account that is erased now, if that is after today.
    pub(in crate::apply) fn last_day_to_invoice(&self, user: &User) -> Option<LocalDate> {
        let month = self.month();
        Pricing::of_month(self.store, month)?;

        let last_day = match entered_last_day(user).filter(|last| self.is_notice(*last)) {
            None if self.actor == Actor::Member(user.id) => month.dates().last(),
            notice => notice,
        };
        last_day.filter(|date| *date > self.today())
    }

    /// Gives the desks that were assigned until today their former last days again, up to
    /// `last_day`. `before` are the records from before the erasure.
    pub(super) fn keep_fees_of_desks(
        &mut self,
        user: UserId,
        before: Vec<AssignmentPeriod>,
        last_day: LocalDate,
    ) {
        let today = self.today();
        for old in before.into_iter().filter(|old| old.period.dates().contains(today)) {
            let key = (user, (old.desk, old.recorded_on));
            let mut record = keys::ASSIGNED_DESK.get(self.store, key).unwrap_or(old.clone());
            record.period.until = Some(old.period.until.unwrap_or(last_day).min(last_day));
            self.save_assigned_desk(user, &record);
        }
    }
}
