//! The rules of memberships: the user's plan and its monthly hours (rule 5), and assigned desks (rule 6).

use super::{Case, Verdict, kept};
use crate::{
    accounts::account::User,
    format,
    instant::{HOUR_MS, Interval},
    keys,
    memberships::{
        allowance::{booked_ms, part_in},
        plan::MembershipPlan,
    },
    reply::{Quota, Refusal},
    statistics::Month,
};

impl Case<'_> {
    /// Saves reading the candidate's user again, who most often has no plan.
    pub(crate) fn with_account(mut self, account: &User) -> Self {
        if account.id == self.candidate.user && account.plan.0.is_none() {
            self.plan = None.into();
        }
        self
    }

    fn membership_plan(&self) -> Option<&MembershipPlan> {
        // Promotion counts the keys that it reads, so format 6 must read no more than it did.
        let read = || {
            let user = format::has_membership_plans(self.format).then_some(self.candidate.user)?;
            let plan = keys::USER.get(self.store, user)?.plan.0?;
            keys::MEMBERSHIP_PLAN.get(self.store, plan).map(Box::new)
        };
        self.plan.get_or_init(read).as_deref()
    }

    /// A plan that came after a booking does not prevent shortening it.
    pub(super) fn in_plan(&self) -> Verdict {
        let is_allowed = |plan: &MembershipPlan| {
            plan.allows(Some(self.candidate.user), &self.desk) || self.only_shrinks()
        };
        kept(self.membership_plan().is_none_or(is_allowed), || {
            Refusal::NotInPlan
        })
    }

    /// A change that adds no time to a month passes, even if the user is over a limit that was lowered.
    pub(super) fn hours_per_month(&self) -> Verdict {
        let Some(max) = self.membership_plan().and_then(|plan| plan.hours_per_month) else {
            return Verdict::Satisfied;
        };
        let local = self.candidate.placement.local;
        let fits = |month: Month| {
            let ms =
                |interval, local| part_in(month, interval, local).map_or(0, Interval::length_ms);
            let old = self.candidate.moving.map(|moving| moving.booking);
            let old_ms = old.map_or(0, |old| ms(old.interval, old.local));
            // After a change of desks, the slots that have passed remain as a booking of their own.
            let used_ms = old
                .zip(self.used())
                .map_or(0, |(old, used)| ms(used, old.local));
            let added_ms = (used_ms + ms(self.interval(), local)).saturating_sub(old_ms);
            added_ms == 0
                || booked_ms(self.store, self.candidate.user, month) + added_ms
                    <= u64::from(max) * HOUR_MS
        };
        let month = Month::of(local.date);
        kept(fits(month) && fits(month.next()), || {
            Refusal::QuotaExceeded(Quota::HoursPerMonth { max })
        })
    }

    /// Time that has passed is nobody's to keep, so past bookings can be imported.
    pub(super) fn not_assigned(&self) -> Verdict {
        let ahead = |part: Interval| Interval::new(part.starts().max(self.now), part.ends()).ok();
        let user = Some(self.host().unwrap_or(self.candidate.user));
        let mut added = self.added_time().filter_map(ahead);
        let is_reserved = added.any(|part| self.desk.is_reserved(user, part));
        kept(!is_reserved || self.only_shrinks(), || {
            Refusal::DeskAssigned
        })
    }
}
