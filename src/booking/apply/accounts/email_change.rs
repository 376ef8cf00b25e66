//! Changing an account's email address.
//!
//! A member's request takes effect when a token that was sent to the new address comes back.

use crate::apply::Applier;
use crate::model::{AccountEvent, Outcome, Purpose, Refusal, Registration, User};
use crate::rules::imports;
use crate::store::keys;
use crate::values::{Email, TokenHash, UserId};

impl Applier<'_> {
    pub(super) fn request_email_change(
        &mut self,
        user: UserId,
        email: &Email,
        hash: TokenHash,
    ) -> Result<Outcome, Refusal> {
        self.require_oneself(user)?;
        if self.account(user)?.email.as_ref() == Some(email) {
            return Err(Refusal::EmailTaken);
        }
        self.check_domain(email)?;

        let outcome = self.issue_emailed_token(user, Purpose::EmailChange, hash)?;
        keys::REQUESTED_EMAIL.put(self.store, user, email);
        Ok(outcome)
    }

    /// Gives a user the address that they asked for. The caller has checked the user's token.
    pub(super) fn confirm_email_change(&mut self, id: UserId) -> Result<Outcome, Refusal> {
        let email = keys::REQUESTED_EMAIL.get(self.store, id).ok_or(Refusal::TokenInvalid)?;
        self.check_domain(&email)?;
        self.check_email_is_free(&email)?;
        let mut user = self.account(id)?;
        self.check_can_return_invitations(&user)?;

        self.replace_email(&mut user, email);
        // A password reset from the new address revokes what was created before this time.
        if user.email_verified_at.replace(self.now()).is_none() {
            self.note(AccountEvent::EmailVerified { user: id });
        }
        self.save_user(&mut user);
        Ok(Outcome::Done)
    }

    /// Where only some domains may register, a member stays within them: the owner of a domain
    /// decides who can reset a password.
    fn check_domain(&self, email: &Email) -> Result<(), Refusal> {
        let registration = keys::SETTINGS.get_or_default(self.store).registration;
        if matches!(registration, Registration::Domains(_)) && registration.admits(email).is_err() {
            return Err(Refusal::EmailDomainRefused);
        }
        Ok(())
    }

    pub(super) fn check_email_is_free(&self, email: &Email) -> Result<(), Refusal> {
        match keys::USER_BY_EMAIL.get(self.store, email) {
            Some(_) => Err(Refusal::EmailTaken),
            None => Ok(()),
        }
    }

    /// Gives the user an address that is free, and ends every link that went to the old one. The
    /// caller saves the user.
    pub(super) fn replace_email(&mut self, user: &mut User, new: Email) {
        self.return_invitations(user);
        keys::USER_BY_EMAIL.put(self.store, &new, &user.id);
        if let Some(old) = user.email.replace(new) {
            keys::USER_BY_EMAIL.delete(self.store, &old);
            self.forget_invitations_of(&old);
        }

        // A member whose address was mistyped can be invited again.
        if keys::INVITED.contains(self.store, user.id)
            && imports::needs_invitation(self.store, user)
        {
            keys::INVITED.remove(self.store, user.id);
        }

        self.secure(AccountEvent::EmailChanged { user: user.id }, None);
    }
}
