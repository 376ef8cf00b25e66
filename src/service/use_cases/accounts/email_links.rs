//! Password reset and email verification, by links sent in emails.
//!
//! Only the hash of an email's token is proposed. The token itself goes from the node that served
//! the request straight to its mail queue, and nowhere else. A password reset request gets the same
//! response and makes the same proposal for any address, so that neither the response nor its
//! timing reveals who has an account.

use std::net::IpAddr;

use mesto_booking::model::{AccessCommand, Language, Purpose, User};
use mesto_booking::values::{Email, TokenHash, UserId};
use mesto_booking::{Actor, DedupKey, Fingerprint, Outcome, Refusal, query};

use super::{passwords::Password, sessions::Secret, tokens::SecretToken};
use crate::shared::failure::unexpected;
use crate::shared::rate_limiter::too_many;
use crate::shared::{
    Caller, Consistency, Context, Failure, IdempotencyKey, Proposed, ReadView, Write, boxed, text,
};
use crate::use_cases::mail::language_of;
use crate::use_cases::{EmailKind, SecretRequest, Service, TokenEmail, WithSecret};

/// Separates the tokens of emails from other derived secrets.
pub(super) const LABEL: &str = "letter";

impl Service {
    /// Sends a password reset email, if an account has that address.
    ///
    /// # Errors
    /// Fails if too many were asked for, the mail queue is full, or the cluster sends no email.
    #[boxed]
    pub async fn request_password_reset(
        &self,
        context: &Context,
        address: IpAddr,
        key: Option<&IdempotencyKey>,
        email: &Email,
    ) -> Result<u64, Failure> {
        self.require_passwords().await?;
        self.count_email(&[format!("reset {}", email.mailbox())], Some(address))?;

        let dedup = key.map_or_else(
            || self.node_key(),
            |key| DedupKey::for_anonymous(email.as_str(), key.as_str()),
        );
        let request = SecretRequest {
            context,
            actor: Actor::System,
            dedup,
            fingerprint: Fingerprint::of(&[b"POST /password-resets", email.as_str().as_bytes()]),
            key,
        };

        let issued = self
            .propose_with_secret(request, LABEL, |drawn| {
                let command = AccessCommand::RequestPasswordReset {
                    email: email.clone(),
                    hash: TokenHash::new(SecretToken::from_bytes(*drawn).hash()),
                };
                Ok(command.into())
            })
            .await?;

        self.queue_link(email, issued, EmailKind::PasswordReset)
    }

    /// Sets a new password with the token of a reset email, and closes all sessions.
    ///
    /// # Errors
    /// Fails if the token is invalid or no longer valid, or after too many wrong tokens.
    #[boxed]
    pub async fn reset_password(
        &self,
        context: &Context,
        address: IpAddr,
        key: Option<&IdempotencyKey>,
        token: &str,
        password: Password,
    ) -> Result<u64, Failure> {
        let limit_key = format!("address {address}");
        self.failures_by_address.check(&limit_key, self.now_ms()).map_err(too_many)?;
        self.require_passwords().await?;
        self.check_new_password("/password", &password).await?;

        let token = submitted_hash(token);
        let scope = format!("reset {}", hex(&token));
        let hash = self.hash(key, &scope, password).await?;

        let fingerprint = Fingerprint::of(&[
            b"POST /password-resets/confirm",
            token.expose(),
            hash.expose().as_bytes(),
        ]);
        let dedup = key
            .map_or_else(|| self.node_key(), |key| DedupKey::for_anonymous(&scope, key.as_str()));

        let command = AccessCommand::ResetPassword { token, password_hash: hash };
        let proposed =
            self.propose_as(context, Actor::System, dedup, fingerprint, command.into()).await;
        self.count_invalid_token(&limit_key, proposed.as_ref().err());
        Ok(proposed?.index)
    }

    /// Sends a verification email to the caller's address.
    ///
    /// # Errors
    /// Fails if the address is verified already, or too many emails were asked for.
    #[boxed]
    pub async fn request_email_verification(
        &self,
        caller: &Caller,
        write: &Write,
    ) -> Result<u64, Failure> {
        let me = self.me(caller, Consistency::Linearizable).await?.value;
        self.send_verification(me, write).await
    }

    /// Sends a verification email unasked, if the settings require a verified address and no valid
    /// link exists. After a failure, the member can ask for one.
    #[boxed]
    pub async fn send_needed_verification(&self, context: &Context, user: UserId) {
        let is_required = self.read_local(|view| query::settings(view.store).verify_email);
        if !is_required.is_ok_and(|read| read.value) {
            return;
        }

        let unverified = self
            .read(None, Consistency::Linearizable, |view| {
                // Only an account with a password gets the email.
                query::credential(view.store, user)?;
                query::user(view.store, user).filter(|account| {
                    account.email_verified_at.is_none() && !has_verification_link(view, user)
                })
            })
            .await;

        if let Ok(Some(account)) = unverified.map(|read| read.value)
            && let Err(failure) = self.send_verification(account, &Write::unkeyed(context)).await
        {
            tracing::debug!(%user, ?failure, "no verification email was sent");
        }
    }

    /// The caller's address and whether a valid link to verify it exists, as this node knows.
    pub fn verification_of(&self, caller: &Caller) -> Option<(Email, bool)> {
        let read = self.read_local(|view| {
            let email = query::user(view.store, caller.user)?.email?;
            Some((email, has_verification_link(view, caller.user)))
        });
        read.ok()?.value
    }

    async fn send_verification(&self, user: User, write: &Write) -> Result<u64, Failure> {
        let email = user.email.ok_or(Failure::Unauthenticated)?;
        self.count_verification_email(user.id, &email, EmailKind::EmailVerification)?;

        let actor = Actor::Member(user.id);
        let issued = self
            .propose_with_secret(write.secret_request(self, actor), LABEL, |drawn| {
                let command = AccessCommand::RequestEmailVerification {
                    user: user.id,
                    hash: TokenHash::new(SecretToken::from_bytes(*drawn).hash()),
                };
                Ok(command.into())
            })
            .await?;

        self.queue_link(&email, issued, EmailKind::EmailVerification)
    }

    /// Marks an address as verified, or changes it to the requested one, with the token of an
    /// email.
    ///
    /// # Errors
    /// Fails if the token is invalid or no longer valid, or after too many wrong tokens.
    #[boxed]
    pub async fn verify_email(
        &self,
        address: IpAddr,
        write: &Write,
        token: &str,
    ) -> Result<u64, Failure> {
        let limit_key = format!("address {address}");
        self.failures_by_address.check(&limit_key, self.now_ms()).map_err(too_many)?;

        let token = submitted_hash(token);
        let dedup = write.key.as_ref().map_or_else(
            || self.node_key(),
            |key| DedupKey::for_anonymous(&format!("verify {}", hex(&token)), key.as_str()),
        );

        // If the token changes an address, the old one must be read before it is replaced.
        let before_change = self.token_owner(token, Purpose::EmailChange).await?;

        let command = AccessCommand::VerifyEmail { token };
        let proposed = self
            .propose_as(&write.context, Actor::System, dedup, write.fingerprint, command.into())
            .await;
        self.count_invalid_token(&limit_key, proposed.as_ref().err());

        let index = proposed?.index;
        if let Some(user) = &before_change {
            self.tell_old_address(user);
        }
        Ok(index)
    }

    /// The account of an emailed link that is still valid for this purpose.
    #[boxed]
    pub async fn link_owner(&self, token: &str, purpose: Purpose) -> Result<Option<User>, Failure> {
        self.token_owner(submitted_hash(token), purpose).await
    }

    async fn token_owner(
        &self,
        token: TokenHash,
        purpose: Purpose,
    ) -> Result<Option<User>, Failure> {
        let read = self
            .read(None, Consistency::Linearizable, |view| {
                query::token_owner(view.store, view.now, token, purpose)
            })
            .await?;
        Ok(read.value)
    }

    /// The account whose address a token would change, and the new address.
    #[boxed]
    pub async fn requested_change(&self, token: &str) -> Result<Option<(User, Email)>, Failure> {
        let read = self
            .read(None, Consistency::Linearizable, |view| {
                let hash = submitted_hash(token);
                let user = query::token_owner(view.store, view.now, hash, Purpose::EmailChange)?;
                query::requested_email(view.store, user.id).map(|email| (user, email))
            })
            .await?;
        Ok(read.value)
    }

    /// Counts an email against the limits of the account that asks for it, and of the mailbox that
    /// gets it.
    pub(super) fn count_verification_email(
        &self,
        user: UserId,
        to: &Email,
        kind: EmailKind,
    ) -> Result<(), Failure> {
        let account = format!("verification {user}");
        self.count_email(&[account, format!("{kind:?} {}", to.mailbox())], None)
    }

    /// Counts an email against the rate limits before it is requested, whether or not the address
    /// has an account.
    fn count_email(&self, keys: &[String], address: Option<IpAddr>) -> Result<(), Failure> {
        if self.mail_queue.is_off() {
            return Err(Failure::MailOff);
        }
        if !self.mail_queue.has_room() {
            return Err(Failure::Busy);
        }

        let now_ms = self.now_ms();
        let address = address.map(|address| address.to_string());

        // All limits are checked before any is counted, so that a refused email counts against
        // none. The limiters count every email as a failure.
        for key in keys {
            self.emails_by_account.check(key, now_ms).map_err(too_many)?;
        }
        if let Some(address) = &address {
            self.emails_by_address.check(address, now_ms).map_err(too_many)?;
            self.emails_by_address.failed(address, now_ms);
        }
        for key in keys {
            self.emails_by_account.failed(key, now_ms);
        }
        Ok(())
    }

    /// Queues the email if the state machine names a recipient. Returns the log index of that
    /// decision.
    pub(super) fn queue_link(
        &self,
        to: &Email,
        issued: WithSecret<32>,
        purpose: EmailKind,
    ) -> Result<u64, Failure> {
        let Proposed { index, outcome } = issued.proposed;
        let user = match outcome {
            Outcome::OneTimeToken { user, .. } => user,
            Outcome::Done => return Ok(index),
            _ => return Err(unexpected()),
        };

        // The address may have changed just before the token was stored. A verification token
        // proves the account's present address, so it must not go to a former one.
        let account = self.read_local(|view| query::user(view.store, user))?.value;
        let has_other_address = account.is_some_and(|account| account.email.as_ref() != Some(to));
        if purpose != EmailKind::EmailVerification || !has_other_address {
            self.queue_token(to, Some(user), purpose, &SecretToken::from_bytes(issued.secret));
        }
        Ok(index)
    }

    /// Queues an email that carries a token. Its message id comes from the token's hash, so a
    /// retry repeats it.
    pub(super) fn queue_token(
        &self,
        to: &Email,
        user: Option<UserId>,
        purpose: EmailKind,
        token: &SecretToken,
    ) {
        let message_id = hex(&TokenHash::new(token.hash()))[..32].to_owned();
        self.queue_email(to, user, purpose, (message_id, token.reveal()));
    }

    /// Queues an email in the language of `user`, or else in the cluster's.
    pub(crate) fn queue_email(
        &self,
        to: &Email,
        user: Option<UserId>,
        purpose: EmailKind,
        id_and_token: (String, String),
    ) {
        self.queue(self.token_email(to, user, purpose, id_and_token));
    }

    /// Builds the email that [`Self::queue_email`] queues.
    pub(crate) fn token_email(
        &self,
        to: &Email,
        user: Option<UserId>,
        purpose: EmailKind,
        (message_id, token): (String, String),
    ) -> TokenEmail {
        let language = self.read_local(|view| language_of(view, user));
        TokenEmail {
            to: to.clone(),
            about: None,
            name: None,
            language: language.map_or(Language::English, |read| read.value),
            message_id,
            at_ms: self.now_ms(),
            purpose,
            token: Secret::new(token),
            brand: self.brand(),
        }
    }

    pub(crate) fn queue(&self, email: TokenEmail) {
        if !self.mail_queue.is_off() && self.mail_queue.push(email).is_err() {
            // An error would reveal that the account exists, so the user has to ask again.
            tracing::warn!("dropped an email: the mail queue is full");
        }
    }

    /// Counts a failure against a client's address, if the state machine found its token invalid.
    fn count_invalid_token(&self, limit_key: &str, failure: Option<&Failure>) {
        if let Some(Failure::Refused(refused)) = failure
            && refused.refusal == Refusal::TokenInvalid
        {
            self.failures_by_address.failed(limit_key, self.now_ms());
        }
    }
}

fn has_verification_link(view: &ReadView<'_>, user: UserId) -> bool {
    let mut tokens = query::one_time_tokens_of_user(view.store, user).into_iter();
    tokens.any(|token| token.purpose == Purpose::EmailVerification && token.expires_at > view.now)
}

/// Returns the hash of a submitted token. Malformed input gets a hash that matches no token.
pub(super) fn submitted_hash(text: &str) -> TokenHash {
    let token = SecretToken::parse(&text::token(text));
    TokenHash::new(token.map_or([0; 32], |token| token.hash()))
}

fn hex(hash: &TokenHash) -> String {
    hash.expose().iter().map(|byte| format!("{byte:02x}")).collect()
}
