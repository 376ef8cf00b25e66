//! The plan and the first day that an invitation gives to a new account.

use crate::apply::Applier;
use crate::model::{DatedChange, DayStart, InvitedPlan, PeriodChange, Refusal};
use crate::store::keys;
use crate::values::{Change, UserId};

impl Applier<'_> {
    pub(in crate::apply) fn check_invited_plan(&self, plan: InvitedPlan) -> Result<(), Refusal> {
        self.membership_plan(plan.id)?;
        self.check_days(plan.first_day.into_iter())?;
        plan.first_day.map_or(Ok(()), |day| self.check_open(day.date))
    }

    /// Gives a new account the plan of its invitation. Nothing about it keeps a person from
    /// registering, because they could not put it right.
    pub(in crate::apply) fn give_invited_plan(&mut self, id: UserId, plan: InvitedPlan) {
        let mut user = keys::USER.get(self.store, id).expect("accounts are never removed");
        let start = plan.first_day.and_then(|day| self.first_open_day_from(day));
        let period = PeriodChange { id: Change::Set(plan.id), start, end: Change::Keep };
        let change = DatedChange { today: self.today(), plan: Some(period), team: None };

        if let Ok(dates) = self.changed_dates(&user, &change) {
            self.commit_dates(&mut user, &dates);
            self.save_user(&mut user);
        }
    }

    /// The agreed day, or the first of the next open month if its own has been closed since. `None`
    /// if both are too long ago, so that the plan begins today.
    fn first_open_day_from(&self, agreed: DayStart) -> Option<DayStart> {
        let first_open = self.first_day_of(self.first_open_month());
        let day = if agreed.date < first_open.date { first_open } else { agreed };
        self.check_open(day.date).is_ok().then_some(day)
    }
}
