//! Password reset, email verification and emailed invitations.
//!
//! Their tokens are single-use and expire, and a new one replaces the previous one.

use crate::apply::{Applier, check_unknown};
use crate::model::{AccountEvent, Actor, OneTimeToken, Outcome, Purpose, Refusal, User};
use crate::query;
use crate::rules::authorization::Authority;
use crate::rules::imports::needs_invitation;
use crate::store::keys;
use crate::values::{Added, Email, Instant, PasswordHash, TokenHash, UserId, gate};

impl Applier<'_> {
    /// Does nothing if no active account has the address. Only the reply shows that, and it goes no
    /// further than the node that would send the email.
    pub(in crate::apply) fn request_password_reset(
        &mut self,
        email: &Email,
        hash: TokenHash,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        self.require_passwords()?;

        let user = keys::USER_BY_EMAIL
            .get(self.store, email)
            .and_then(|id| keys::USER.get(self.store, id))
            .filter(User::is_active);
        match user {
            Some(user) => self.issue_emailed_token(user.id, Purpose::PasswordReset, hash),
            None => Ok(Outcome::Done),
        }
    }

    pub(in crate::apply) fn request_email_verification(
        &mut self,
        user: UserId,
        hash: TokenHash,
    ) -> Result<Outcome, Refusal> {
        self.require_oneself(user)?;
        if self.account(user)?.email_verified_at.is_some() {
            return Err(Refusal::EmailAlreadyVerified);
        }
        self.issue_emailed_token(user, Purpose::EmailVerification, hash)
    }

    /// Stores the token with which an imported member sets a first password.
    pub(in crate::apply) fn put_invitation_token(
        &mut self,
        user: UserId,
        hash: TokenHash,
        expires_at: Instant,
    ) -> Result<Outcome, Refusal> {
        if self.authority()? != Authority::All {
            return Err(Refusal::Forbidden);
        }
        if !needs_invitation(self.store, &self.account(user)?) {
            return Err(Refusal::InviteInvalid);
        }

        // Only the system's token is the emailed one. Any other is a link that somebody copies.
        if self.actor != Actor::System && self.is_enabled(gate::ENDS_ACCESS_WITH_ITS_MAKER) {
            return self.copy_invitation(user, hash, expires_at);
        }
        self.put_token(user, Purpose::Invitation, hash, expires_at)
    }

    /// Sets a password by the token of a reset or of an invitation. That also proves the address.
    pub(in crate::apply) fn reset_password(
        &mut self,
        token: TokenHash,
        password_hash: PasswordHash,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        self.require_passwords()?;
        let user = self
            .token_owner(token, Purpose::PasswordReset)
            .or_else(|_| self.token_owner(token, Purpose::Invitation))?;

        self.forget_tokens(user, Purpose::PasswordReset);
        self.set_password(user, password_hash);
        self.secure(AccountEvent::PasswordReset { user }, None);
        if self.is_enabled(gate::CHANGES_ADDRESSES) {
            self.unlink_former_addresses(user);
        }
        self.mark_verified(user);
        Ok(Outcome::Done)
    }

    /// Ends the sign-ins through providers that know the user by another address, whose holder may
    /// be somebody else.
    fn unlink_former_addresses(&mut self, user: UserId) {
        let email = keys::USER.get(self.store, user).and_then(|account| account.email);
        for identity in keys::identity_of_user::all(self.store, user) {
            if Some(&identity.email) != email.as_ref() {
                self.forget_identity(user, &identity);
                self.note(AccountEvent::Unlinked { user });
            }
        }
    }

    /// Uses a token that proves an address: a requested new one, or the account's present one.
    pub(in crate::apply) fn verify_email(&mut self, token: TokenHash) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if let Ok(user) = self.token_owner(token, Purpose::EmailChange) {
            return self.confirm_email_change(user);
        }
        let user = self.token_owner(token, Purpose::EmailVerification)?;
        self.mark_verified(user);
        Ok(Outcome::Done)
    }

    /// The user of a token that is still valid.
    fn token_owner(&self, token: TokenHash, purpose: Purpose) -> Result<UserId, Refusal> {
        let known = query::token_owner(self.store, self.now(), token, purpose);
        known.map(|user| user.id).ok_or(Refusal::TokenInvalid)
    }

    /// Stores a token that is about to be emailed, with the lifetime of its purpose.
    pub(super) fn issue_emailed_token(
        &mut self,
        user: UserId,
        purpose: Purpose,
        hash: TokenHash,
    ) -> Result<Outcome, Refusal> {
        self.put_token(user, purpose, hash, self.now().plus_ms(purpose.ttl_ms()))
    }

    /// Stores an emailed token in place of the user's previous one of that purpose.
    fn put_token(
        &mut self,
        user: UserId,
        purpose: Purpose,
        hash: TokenHash,
        expires_at: Instant,
    ) -> Result<Outcome, Refusal> {
        check_unknown(keys::ONE_TIME_TOKEN.get(self.store, hash).is_some())?;
        self.forget_emailed_token(user, purpose);

        let token = OneTimeToken { user, purpose, expires_at, copied_by: Added(None) };
        keys::ONE_TIME_TOKEN.put(self.store, hash, &token);
        keys::ONE_TIME_TOKEN_OF_USER.put(self.store, (user, purpose), &hash);
        Ok(Outcome::OneTimeToken { user, expires_at })
    }

    /// Ends a user's tokens of one purpose, emailed or copied.
    pub(super) fn forget_tokens(&mut self, user: UserId, purpose: Purpose) {
        self.forget_emailed_token(user, purpose);
        if purpose == Purpose::Invitation {
            self.forget_copied_invitations(user);
            if keys::INVITED_AT.get(self.store, user).is_some() {
                keys::INVITED_AT.delete(self.store, user);
            }
            if keys::INVITED_WITHOUT_SERVER.contains(self.store, user) {
                keys::INVITED_WITHOUT_SERVER.remove(self.store, user);
            }
        }
    }

    fn forget_emailed_token(&mut self, user: UserId, purpose: Purpose) {
        if let Some(hash) = keys::ONE_TIME_TOKEN_OF_USER.get(self.store, (user, purpose)) {
            keys::ONE_TIME_TOKEN.delete(self.store, hash);
            keys::ONE_TIME_TOKEN_OF_USER.delete(self.store, (user, purpose));
            if purpose == Purpose::EmailChange {
                keys::REQUESTED_EMAIL.delete(self.store, user);
            }
        }
    }

    /// Forgets all tokens that went out to a user.
    pub(in crate::apply) fn forget_one_time_tokens(&mut self, user: UserId) {
        for purpose in Purpose::ALL {
            self.forget_tokens(user, purpose);
        }
    }

    /// Records that a user's address is verified, if it was not yet.
    pub(super) fn mark_verified(&mut self, user: UserId) {
        self.forget_tokens(user, Purpose::EmailVerification);
        let mut user = keys::USER.get(self.store, user).expect("accounts are never removed");
        if user.email_verified_at.is_none() {
            user.email_verified_at = Some(self.now());
            self.save_user(&mut user);
            self.note(AccountEvent::EmailVerified { user: user.id });
        }
    }

    /// Only the cluster itself, on behalf of an anonymous request that the service layer accepted.
    pub(in crate::apply) fn require_system(&self) -> Result<(), Refusal> {
        if self.actor == Actor::System { Ok(()) } else { Err(Refusal::Forbidden) }
    }
}
