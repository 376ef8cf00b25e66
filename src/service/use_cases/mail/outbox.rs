//! The state of the outbox, actions on failed emails, and users' notification preferences.

use mesto_booking::model::{
    Event, FailedEmail, Language, MailCommand, MailOutbox, Outage, Preferences, Webhook,
};
use mesto_booking::query::Page;
use mesto_booking::values::EmailId;
use mesto_booking::{Actor, query};

use super::QueueStatus;
use crate::shared::{
    Admin, Caller, Consistency, Context, Failure, Indexed, Proposed, ReadView, Write, boxed,
};
use crate::use_cases::Service;

#[derive(Debug, Clone, Copy)]
pub struct MailStatus {
    /// Booking emails, of the whole cluster.
    pub outbox: MailOutbox,
    /// Password reset and verification emails, of this node.
    pub queue: QueueStatus,
    /// Set while either kind cannot be sent.
    pub outage: Option<Outage>,
}

/// The outbox as administrators see it.
#[derive(Debug, Clone)]
pub struct MailState {
    pub status: MailStatus,
    pub failed: Page<ShownEmail, EmailId>,
    /// Webhooks with something that could not be delivered.
    pub failing: Vec<Webhook>,
}

/// A failed email, with its ledger event.
#[derive(Debug, Clone)]
pub struct ShownEmail {
    pub failed: FailedEmail,
    pub event: Option<Event>,
}

impl Service {
    /// Proposes a command of the mailer, and waits until this node has applied it.
    pub(crate) async fn propose_mail(
        &self,
        context: &Context,
        command: MailCommand,
    ) -> Result<Proposed, Failure> {
        let write = Write::unkeyed(context);
        let proposed = self.propose(Actor::System, &write, command.into()).await?;
        self.replica.wait_applied(proposed.index, self.read_deadline()).await?;
        Ok(proposed)
    }

    /// The state of outgoing email, as this node knows it.
    pub fn mail_status(&self, view: &ReadView<'_>) -> MailStatus {
        let outbox = query::mail_outbox(view.store);
        let queue = self.mail_queue.status();
        let of_bookings = outbox.outage.or(*self.mail_outage.lock());

        // An outage of booking emails counts only while some of them wait.
        let outage = if outbox.waiting > 0 { of_bookings.or(queue.outage) } else { queue.outage };
        MailStatus { outbox, queue, outage }
    }

    /// The state of the outbox, with a page of failed emails.
    #[boxed]
    pub async fn mail_state(
        &self,
        admin: &Admin,
        consistency: Consistency,
        after: Option<EmailId>,
        limit: usize,
    ) -> Result<Indexed<MailState>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            let page = query::failed_emails(view.store, after, limit);
            let show = |failed: FailedEmail| ShownEmail {
                event: query::event_of_email(view.store, failed.email),
                failed,
            };
            MailState {
                status: self.mail_status(view),
                failed: Page { items: page.items.into_iter().map(show).collect(), next: page.next },
                failing: query::webhooks(view.store)
                    .into_iter()
                    .filter(|hook| hook.failing.is_some())
                    .collect(),
            }
        })
        .await
    }

    /// Retries a failed email at once, or drops it.
    ///
    /// # Errors
    /// Fails if the email does not exist or the command could not be decided.
    #[boxed]
    pub async fn decide_email(
        &self,
        admin: &Admin,
        write: &Write,
        email: EmailId,
        retry: bool,
    ) -> Result<u64, Failure> {
        let command = if retry {
            MailCommand::RetryEmail { email }
        } else {
            MailCommand::DropEmail { email }
        };
        let proposed = self.propose(admin.actor(), write, command.into()).await?;
        Ok(proposed.index)
    }

    /// The caller's notification preferences.
    #[boxed]
    pub async fn preferences(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Preferences>, Failure> {
        self.read(Some(caller), consistency, |view| query::preferences(view.store, caller.user))
            .await
    }

    /// Sets the caller's notification preferences.
    #[boxed]
    pub async fn set_preferences(
        &self,
        caller: &Caller,
        write: &Write,
        preferences: Preferences,
    ) -> Result<u64, Failure> {
        let user = caller.user;
        let command = MailCommand::SetPreferences { user, preferences };
        let proposed = self.propose(Actor::Member(user), write, command.into()).await?;
        Ok(proposed.index)
    }

    /// Makes this the language of the caller's emails, unless they have chosen one or it is the
    /// cluster's anyway.
    #[boxed]
    pub async fn adopt_language(
        &self,
        caller: &Caller,
        write: &Write,
        language: Language,
    ) -> Result<(), Failure> {
        let read = self.read_local(|view| {
            (query::preferences(view.store, caller.user), query::settings(view.store).language)
        });
        let (mut preferences, usual) = read?.value;

        if preferences.language.is_none() && language != usual {
            preferences.language = Some(language);
            self.set_preferences(caller, write, preferences).await?;
        }
        Ok(())
    }
}
