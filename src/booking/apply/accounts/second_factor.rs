//! Two-factor authentication changes: set-up, confirmation, use of codes, and removal.

use super::rotation::check_wrapping;
use crate::apply::Applier;
use crate::model::{
    AccountEvent, Actor, FRESH_SIGN_IN_MS, FactorProof, Invalid, MAX_RECOVERY_CODES, Outcome,
    RecordKind, Refusal, SecondFactor, Session, Wrappable,
};
use crate::store::keys;
use crate::values::{Added, SessionId, TokenHash, TotpSecret, UserId};

impl Applier<'_> {
    /// Stores a new secret. It protects nothing until it is confirmed.
    pub(in crate::apply) fn set_up_second_factor(
        &mut self,
        user: UserId,
        secret: Wrappable<TotpSecret>,
    ) -> Result<Outcome, Refusal> {
        self.require_oneself(user)?;
        let old = keys::SECOND_FACTOR.get(self.store, user);
        if old.is_some_and(|old| old.confirmed_at.is_some()) {
            return Err(Refusal::SecondFactorOn);
        }
        check_wrapping(self.store, &secret)?;

        let factor = SecondFactor {
            secret,
            made: self.stamp.index,
            confirmed_at: None,
            last_step: 0,
            recovery: Vec::new(),
            is_owners: Added(None),
        };
        keys::SECOND_FACTOR.put(self.store, user, &factor);
        Ok(Outcome::SecondFactor { made: factor.made })
    }

    /// Turns a second factor on, once its user has shown a code from it.
    pub(in crate::apply) fn confirm_second_factor(
        &mut self,
        user: UserId,
        proof: FactorProof,
        recovery: Vec<TokenHash>,
    ) -> Result<Outcome, Refusal> {
        self.require_oneself(user)?;
        if !(1..=MAX_RECOVERY_CODES).contains(&recovery.len()) {
            return Err(Refusal::Invalid(Invalid::RecoveryCodes));
        }
        let factor = keys::SECOND_FACTOR
            .get(self.store, user)
            .ok_or(Refusal::NotFound(RecordKind::SecondFactor))?;
        if factor.confirmed_at.is_some() {
            return Err(Refusal::SecondFactorOn);
        }

        let made = factor.made;
        let used = factor.after(proof, self.now()).ok_or(Refusal::CodeRejected)?;
        let confirmed = SecondFactor { confirmed_at: Some(self.now()), recovery, ..used };
        keys::SECOND_FACTOR.put(self.store, user, &confirmed);
        self.secure(AccountEvent::SecondFactorOn { user }, None);
        Ok(Outcome::SecondFactor { made })
    }

    pub(in crate::apply) fn remove_second_factor(
        &mut self,
        user: UserId,
        session_id: Option<SessionId>,
    ) -> Result<Outcome, Refusal> {
        self.account(user)?;

        // Users must have signed in recently to remove their own.
        let is_fresh = |session: Session| {
            session.user == user
                && session.expires_at > self.now()
                && self.now().ms_since(session.created_at) <= FRESH_SIGN_IN_MS
        };
        let session = session_id.and_then(|id| keys::SESSION.get(self.store, id));
        if self.actor == Actor::Member(user) && !session.is_some_and(is_fresh) {
            return Err(Refusal::SignInTooOld);
        }

        let factor = keys::SECOND_FACTOR
            .get(self.store, user)
            .ok_or(Refusal::NotFound(RecordKind::SecondFactor))?;
        keys::SECOND_FACTOR.delete(self.store, user);
        if factor.confirmed_at.is_some() {
            self.secure(AccountEvent::SecondFactorOff { user }, session_id);
        }
        Ok(Outcome::Done)
    }

    /// Returns the user's second factor after this proof is used, or `None` if no second factor is
    /// required.
    pub(in crate::apply) fn check_second_factor(
        &self,
        user: UserId,
        proof: Option<FactorProof>,
    ) -> Result<Option<SecondFactor>, Refusal> {
        let factor = keys::SECOND_FACTOR.get(self.store, user);
        let Some(factor) = factor.filter(|factor| factor.confirmed_at.is_some()) else {
            return Ok(None);
        };

        let proof = proof.ok_or(Refusal::SecondFactorRequired)?;
        let used = factor.after(proof, self.now()).ok_or(Refusal::CodeRejected)?;
        Ok(Some(used))
    }

    /// Refuses everybody but the active user themselves, even an administrator.
    pub(in crate::apply) fn require_oneself(&self, user: UserId) -> Result<(), Refusal> {
        let is_oneself = self.actor == Actor::Member(user);
        if is_oneself && self.account(user)?.is_active() { Ok(()) } else { Err(Refusal::Forbidden) }
    }
}
