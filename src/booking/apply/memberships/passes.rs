//! Giving and removing passes.

use crate::apply::Applier;
use crate::model::memberships::allowance;
use crate::model::{
    AccountEvent, AdmittedBy, Allowance, AllowanceSource, DayStart, Invalid, Limited, MAX_PASSES,
    Outcome, Pass, PassDetails, Payer, RecordKind, Refusal, UNDO_TERMS_WITHIN_MS, UserStatus,
};
use crate::rules::authorization::Authority;
use crate::rules::memberships::settlement::SettlementCause;
use crate::rules::memberships::{month, passes};
use crate::store::keys;
use crate::values::{Added, DAY_MS, LocalDate, Month, PassId, UserId};

impl Applier<'_> {
    pub(in crate::apply) fn require_pass_giver(&self) -> Result<(), Refusal> {
        let sees_members = keys::SETTINGS.get_or_default(self.store).front_desk_sees_members;
        match self.authority()? {
            Authority::Space { .. } if sees_members.is_some() => Ok(()),
            _ => self.require_admin(),
        }
    }

    pub(super) fn give_pass(
        &mut self,
        user: UserId,
        allowance: Allowance,
        expires_on: Option<LocalDate>,
        details: Option<PassDetails>,
    ) -> Result<Outcome, Refusal> {
        self.require_pass_giver()?;
        let account = keys::USER.get(self.store, user);
        let account = account.filter(|account| account.status != UserStatus::Erased);
        let account = account.ok_or(Refusal::NotFound(RecordKind::User))?;

        if allowance.amount == Some(0) || allowance::validate(&[allowance]).is_err() {
            return Err(Refusal::Invalid(Invalid::PassAmount));
        }
        let covers_from = details.as_ref().and_then(|details| details.covers_from.get());
        self.check_pass_dates(covers_from, expires_on)?;
        if covers_from.map_or(account.has_left(), |first| account.is_away_on(first)) {
            return Err(Refusal::Invalid(Invalid::MembershipEnded));
        }
        let max = MAX_PASSES.at(self.stamp.format);
        if passes::count(self.store, user, self.stamp) >= max {
            return Err(self.full(Limited::Passes, max));
        }

        self.admit_account(user, AdmittedBy::Terms);
        let pass = Pass {
            id: PassId::assigned(self.stamp.index, self.ordinal()),
            user,
            allowance,
            expires_on,
            used: 0,
            created_at: self.now(),
            name: Added(details.as_ref().and_then(|details| details.name.clone())),
            covers_from: Added(covers_from),
            code: Added(details.as_ref().and_then(|details| details.code.cloned())),
        };
        self.store_pass(&pass, details.map(|details| details.given_on));
        Ok(Outcome::Pass(keys::PASS.get(self.store, (user, pass.id)).unwrap_or(pass)))
    }

    pub(super) fn store_pass(&mut self, pass: &Pass, given_on: Option<LocalDate>) {
        let user = pass.user;
        keys::PASS.save(self.store, pass);
        passes::list_new(self.store, pass, self.stamp);
        self.record_pass(pass, given_on);
        self.note(AccountEvent::PassGiven { user, pass: pass.id });
        self.retry_waits_of(user);

        // It covers the overage that the member has from its first date on.
        if let Some(first) = pass.covers_from.get() {
            for month in month::booked_months(self.view(), user, Month::of(first)) {
                self.settle_and_refund((user, month), SettlementCause::Refund, &[]);
            }
        }
    }

    fn check_pass_dates(
        &self,
        covers_from: Option<LocalDate>,
        expires_on: Option<LocalDate>,
    ) -> Result<(), Refusal> {
        if let Some(first) = covers_from {
            if expires_on.is_some_and(|last| last < first) {
                return Err(Refusal::Invalid(Invalid::EndBeforeStart));
            }
            self.check_days([DayStart { date: first, at: first.midnight_in_utc() }].into_iter())?;
            return self.check_open(first);
        }

        // The proposer compares with the local date. This date has passed in every time zone.
        let yesterday = self.now().minus_ms(DAY_MS).day().number();
        if expires_on.is_some_and(|last| last.days_since_epoch() < yesterday) {
            return Err(Refusal::Invalid(Invalid::PassExpiry));
        }
        Ok(())
    }

    /// Charges anew the days that a deleted pass has paid for.
    fn recharge_without(&mut self, pass: &Pass) {
        let user = pass.user;
        let source = AllowanceSource::Pass(pass.id);

        for month in month::booked_months(self.view(), user, Month::from_number(0)) {
            let mut days = keys::CHARGED_DAY.all_of(self.store, (month, user));
            days.retain(|day| day.charges.iter().any(|charge| charge.allowance.source == source));
            if days.is_empty() {
                continue;
            }

            for mut day in days {
                day.charges.retain(|charge| charge.allowance.source != source);
                keys::CHARGED_DAY.put(self.store, ((month, user), day.key()), &day);
            }
            self.mark_changed(Payer::Member(user), month);
            self.settle_and_refund((user, month), SettlementCause::Refund, &[]);
        }
    }

    pub(super) fn remove_pass(
        &mut self,
        user: UserId,
        pass: PassId,
        is_mistake: bool,
    ) -> Result<Outcome, Refusal> {
        self.require_pass_giver()?;
        self.delete_pass(user, pass, is_mistake)
    }

    /// As [`Self::remove_pass`], whoever asks.
    pub(super) fn delete_pass(
        &mut self,
        user: UserId,
        pass: PassId,
        is_mistake: bool,
    ) -> Result<Outcome, Refusal> {
        let old =
            keys::PASS.get(self.store, (user, pass)).ok_or(Refusal::NotFound(RecordKind::Pass))?;

        // A pass from before format 9 may have no record of its sale yet.
        self.record_pass(&old, None);

        // The date may not have ended everywhere, and an Undo must work on a pass for today.
        let is_new = self.now().ms_since(old.created_at) <= UNDO_TERMS_WITHIN_MS;
        let is_unused =
            old.used == 0 && (is_new || old.expires_on.is_none_or(|last| self.today() <= last));
        if is_unused || is_mistake {
            self.take_sale_back(&old);
        }

        keys::PASS.delete(self.store, (user, pass));
        if is_mistake {
            self.recharge_without(&old);
        }
        self.note(AccountEvent::PassRemoved { user, pass });
        Ok(Outcome::Done)
    }
}
