//! Giving and removing passes.

use crate::{
    accounts::{account::UserStatus, identity::AccountEvent},
    apply::{Applier, full},
    authorization::Authority,
    format::Added,
    ids::{PassId, UserId},
    instant::DAY_MS,
    keys,
    memberships::{
        allowance::{self, Allowance},
        pass::{MAX_PASSES, Pass, PassDetails},
        saved::UNDO_TERMS_WITHIN_MS,
    },
    reply::{Invalid, Outcome, RecordKind, Refusal},
    spaces::calendar::LocalDate,
};

impl Applier<'_> {
    fn require_pass_giver(&self) -> Result<(), Refusal> {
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
        if keys::USER
            .get(self.store, user)
            .is_none_or(|account| account.status == UserStatus::Erased)
        {
            return Err(Refusal::NotFound(RecordKind::User));
        }

        if allowance.amount == Some(0) || allowance::validate(&[allowance]).is_err() {
            return Err(Refusal::Invalid(Invalid::PassAmount));
        }
        // The proposer compares with the local date. This date has passed in every time zone.
        let yesterday = self.now().minus_ms(DAY_MS).day().number();
        if expires_on.is_some_and(|last| last.days_since_epoch() < yesterday) {
            return Err(Refusal::Invalid(Invalid::PassExpiry));
        }
        if keys::PASS.all_of(self.store, user).len() >= MAX_PASSES {
            return Err(full(MAX_PASSES));
        }

        let pass = Pass {
            id: PassId::assigned(self.stamp.index, self.ordinal()),
            user,
            allowance,
            expires_on,
            used: 0,
            created_at: self.now(),
            name: Added(details.as_ref().and_then(|details| details.name.clone())),
        };
        keys::PASS.save(self.store, &pass);
        self.record_pass(&pass, details.map(|details| details.given_on));

        self.note(AccountEvent::PassGiven { user, pass: pass.id });
        self.retry_waits_of(user);
        Ok(Outcome::Pass(pass))
    }

    pub(super) fn remove_pass(&mut self, user: UserId, pass: PassId) -> Result<Outcome, Refusal> {
        self.require_pass_giver()?;
        let old =
            keys::PASS.get(self.store, (user, pass)).ok_or(Refusal::NotFound(RecordKind::Pass))?;

        // A pass from before format 9 may have no record of its sale yet.
        self.record_pass(&old, None);

        // The date may not have ended everywhere, and an Undo must work on a pass for today.
        let is_new = self.now().ms_since(old.created_at) <= UNDO_TERMS_WITHIN_MS;
        if old.used == 0 && (is_new || old.expires_on.is_none_or(|last| self.today() <= last)) {
            self.take_sale_back(&old);
        }

        keys::PASS.delete(self.store, (user, pass));
        self.note(AccountEvent::PassRemoved { user, pass });
        Ok(Outcome::Done)
    }
}
