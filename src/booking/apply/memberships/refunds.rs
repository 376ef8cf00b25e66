//! Passing the time that a team gets back on to its members' overage and to their waitlist entries.

use super::charging::CHECKS_PER_MONTH;
use crate::apply::Applier;
use crate::model::{AllowanceKey, AllowanceSource, Cover, Pricing, SavedDay};
use crate::query;
use crate::rules::memberships::settlement::SettlementCause;
use crate::rules::memberships::terms::team_grant;
use crate::rules::memberships::{balance, settlement};
use crate::store::keys;
use crate::store::keys::pending_work::{AffectedUsers, PendingWork, Refund};
use crate::values::{BookingId, LocalDate, Month, Since, TeamId, UserId, gate};

impl Applier<'_> {
    /// Settles a member's month, and notes what teams get back.
    pub(super) fn settle_and_refund(
        &mut self,
        (user, month): (UserId, Month),
        cause: SettlementCause,
        saved: &[SavedDay],
    ) {
        let is_by_date = self.is_enabled(gate::CHARGES_BY_DATE);
        let settlement = self.settle_month((user, month), cause, saved);

        for (allowance, cover, difference) in settlement.changes() {
            if let AllowanceSource::Team(team) = allowance.source
                && cover == Cover::Included
                && difference < 0
            {
                let is_saved = is_by_date && self.saved_by_this_entry(user, month).is_some();
                self.refunded.push(Refund {
                    team,
                    month,
                    was_spent: is_by_date
                        && self.has_at_most_left(team, month, allowance, -difference),
                    change: is_saved.then_some((user, self.stamp.index)),
                });
            }
        }
    }

    /// Whether no more than this is left of a team's allowance.
    fn has_at_most_left(
        &self,
        team: TeamId,
        month: Month,
        key: AllowanceKey,
        quantity: i64,
    ) -> bool {
        let allowances =
            team_grant(self.store, team, month).map_or_default(|grant| grant.allowances);
        let mut all = balance::of_team(self.store, team, &allowances, month).into_iter();
        all.any(|balance| {
            balance.key() == key && balance.left().is_some_and(|left| i64::from(left) <= quantity)
        })
    }

    /// As [`Self::charge_marked`], and lets the members of a team use what it has got back.
    pub(in crate::apply) fn settle_marked(&mut self) {
        self.follow_new_entries();
        self.charge_marked();

        let mut refunds = std::mem::take(&mut self.refunded);
        refunds.sort_unstable();
        refunds.dedup();

        // What the team got back covers overage first. A colleague may be waiting for the rest.
        for refund @ Refund { team, month, .. } in refunds {
            let sum = keys::TEAM_MONTH.get(self.store, (month, team)).unwrap_or_default();
            let has_overage = sum.keys().any(|(_, cover)| *cover != Cover::Included);
            if Pricing::of_month(self.store, month).is_some() {
                self.cover_oldest_overage(refund, None);
            } else if has_overage && !self.is_enabled(gate::CHARGES_BY_DATE) {
                self.resettle(AffectedUsers::Team(team), month, None);
            } else if has_overage || refund.was_spent {
                self.pass_on(refund, None);
            }
            self.retry_waits_later(Some(team));
        }
    }

    /// Settles the present, former and future members who have overage, as many as one entry may.
    pub(in crate::apply) fn pass_on(&mut self, refund: Refund, mut after: Option<UserId>) {
        let Refund { team, month, .. } = refund;
        let mut users = query::members_at_any_time(self.store, team);
        users.retain(|user| Some(*user) > after);

        for user in users {
            if self.promotion.is_exhausted() {
                return self.defer(&PendingWork::Refund { refund, after });
            }
            after = Some(user);
            self.promotion.spend_checks(1, 0);

            let days = balance::charged_days(self.store, user, month);
            if days
                .iter()
                .flat_map(|day| &day.charges)
                .all(|charge| charge.cover == Cover::Included)
            {
                continue;
            }

            self.promotion.spend_checks(CHECKS_PER_MONTH, 0);
            self.settle_colleague(refund, user, SettlementCause::Refund);
        }
    }

    /// Covers the overage of a team's members, oldest booking first, as far as one entry may.
    pub(in crate::apply) fn cover_oldest_overage(
        &mut self,
        refund: Refund,
        mut after: Option<BookingId>,
    ) {
        let Refund { team, month, .. } = refund;
        loop {
            let last_key = after.map(|booking| (booking, (LocalDate::LAST, u16::MAX)));
            let Some((user, record)) =
                keys::TEAM_OVERAGE.list_of(self.store, (month, team), last_key, 1).pop()
            else {
                return;
            };

            let allowances = team_grant(self.store, team, month).map(|grant| grant.allowances);
            let mut free =
                balance::of_team(self.store, team, &allowances.unwrap_or_default(), month);
            free.retain(|balance| balance.left() != Some(0));
            if free.is_empty() {
                return;
            }
            if self.promotion.is_exhausted() {
                return self.defer(&PendingWork::RefundByBooking { since: Since, refund, after });
            }

            let booking = record.booking.as_ref().expect("only a booking's record is listed").id;
            after = Some(booking);
            self.promotion.spend_checks(1, 0);

            let kind = record.overage().expect("only a record with overage is listed").kind;
            if free.iter().any(|balance| balance.allowance.kinds.includes(kind)) {
                self.promotion.spend_checks(CHECKS_PER_MONTH, 0);
                self.settle_colleague(refund, user, SettlementCause::TeamRefund(booking));
            }
        }
    }

    /// Lets a member take time that their team has got back.
    fn settle_colleague(&mut self, refund: Refund, user: UserId, cause: SettlementCause) {
        // The Undo of the change that freed the time also restores the days of the colleagues who
        // take it over.
        let month = refund.month;
        let to_save = refund
            .change
            .filter(|(changed, _)| *changed != user)
            .map(|change| (change, settlement::days_to_save(self.store, user, month, self.stamp)));

        let settlement = self.settle_month((user, month), cause, &[]);
        if let Some(((changed, index), days)) = to_save
            && settlement.changes().next().is_some()
        {
            self.save_days(changed, month, index, &days);
        }
    }
}
