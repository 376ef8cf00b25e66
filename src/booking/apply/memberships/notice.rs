//! Keeps the fees of an account that is erased, for as long as they were owed.
//!
//! Access ends at once. But a notice stands, and a member who deletes their own account without one
//! owes the running month.

use crate::apply::Applier;
use crate::model::statements::sales::AssignmentPeriod;
use crate::model::{Actor, Pricing, User};
use crate::store::keys;
use crate::values::{LocalDate, Month, UserId};

/// A last day that is more months ahead than this is the end of a contract, and no notice. Nobody can
/// change the dates of an erased account, so its fees must not run on for years.
const MAX_NOTICE_MONTHS: u32 = 3;

impl Applier<'_> {
    /// The last day that is invoiced to an account that is erased now, if that is after today.
    pub(in crate::apply) fn last_day_to_invoice(&self, user: &User) -> Option<LocalDate> {
        let month = self.month();
        Pricing::of_month(self.store, month)?;

        let last_step = user.dates.as_deref().and_then(|dates| dates.plans.steps().last());
        let entered =
            last_step.filter(|step| step.status.is_end()).and_then(|end| end.day.date.previous());
        let is_notice =
            |date: &LocalDate| Month::of(*date).number() <= month.number() + MAX_NOTICE_MONTHS;

        let last_day = match entered.filter(is_notice) {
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
