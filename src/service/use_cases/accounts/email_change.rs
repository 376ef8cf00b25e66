//! A member's change of their own address, and the notice to the address that an account has left.

use mesto_booking::model::{AccessCommand, SecurityEvent, Told, User};
use mesto_booking::query;
use mesto_booking::values::{Email, Since, TokenHash};

use super::{email_links::LABEL, tokens::SecretToken};
use crate::shared::{Caller, Failure, Write, boxed};
use crate::use_cases::{EmailKind, Service};

impl Service {
    /// Sends a link to a new address. The account takes that address when the link is confirmed.
    ///
    /// # Errors
    /// Fails if the sign-in was too long ago, too many emails were asked for, or the registration
    /// policy excludes the domain.
    #[boxed]
    pub async fn request_email_change(
        &self,
        caller: &Caller,
        write: &Write,
        email: &Email,
    ) -> Result<u64, Failure> {
        self.require_fresh_sign_in(caller).await?;
        self.count_verification_email(caller.user, email, EmailKind::EmailChange)?;

        let request = write.secret_request(self, caller.actor());
        let issued = self
            .propose_with_secret(request, LABEL, |drawn| {
                let command = AccessCommand::RequestEmailChange {
                    since: Since,
                    user: caller.user,
                    email: email.clone(),
                    hash: TokenHash::new(SecretToken::from_bytes(*drawn).hash()),
                };
                Ok(command.into())
            })
            .await?;

        self.queue_link(email, issued, EmailKind::EmailChange)
    }

    /// Tells the address that an account had `before`, if it has another one now. The email does
    /// not name the new one, because a mistyped address may be a stranger's.
    pub(crate) fn tell_old_address(&self, before: &User) {
        let read = self.read_local(|view| query::user(view.store, before.id));
        let Some(after) = read.ok().and_then(|read| read.value) else {
            return;
        };

        if let Some(old) = &before.email
            && after.email.is_some_and(|new| new != *old)
            && SecurityEvent::AddressChanged.effects().told == Told::FormerAddress
        {
            let message_id = format!("{}-{}-{}", after.id, after.version, self.cluster_name());
            self.queue_email(
                old,
                Some(after.id),
                EmailKind::AddressChanged,
                (message_id, String::new()),
            );
        }
    }
}
