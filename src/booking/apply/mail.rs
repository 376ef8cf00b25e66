//! Mail outbox changes: advancing the cursor, and retrying or dropping failed emails.

use super::Applier;
use crate::model::mail::{MAX_ATTEMPTS, MAX_RETRY_MS, max_failed_emails};
use crate::model::{
    FailedEmail, Invalid, MAX_REPORTED, MailCommand, MailOutbox, Outage, OutageReason, Outcome,
    Preferences, RecordKind, Refusal, SendAttempt,
};
use crate::store::keys;
use crate::values::{Added, EmailId, UserId, gate};

impl Applier<'_> {
    pub(super) fn decide_mail(&mut self, command: MailCommand) -> Result<Outcome, Refusal> {
        match command {
            MailCommand::AdvanceMail { from, to, failed, has_mail_server } => {
                self.advance_mail(from, to, &failed, has_mail_server.is_some())
            }
            MailCommand::SettleEmails { emails } => self.settle_emails(&emails),
            MailCommand::RetryEmail { email } => self.retry_email(email),
            MailCommand::DropEmail { email } => self.drop_email(email),
            MailCommand::SetPreferences { user, preferences } => {
                self.set_preferences(user, &preferences)
            }
            MailCommand::ReportOutage { reason, .. } => self.report_outage(reason),
        }
    }

    /// Moves the cursor past the emails that the leader has tried to send, and stores those that
    /// failed.
    fn advance_mail(
        &mut self,
        from: u64,
        to: u64,
        failed: &[SendAttempt],
        has_mail_server: bool,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;

        let within = |attempt: &SendAttempt| (from..to).contains(&attempt.email.number());
        // The cursor may not pass this entry, or later records would be skipped.
        let bound = EmailId::assigned(self.stamp.index, 0).number();
        if to < from || to > bound || failed.len() > MAX_REPORTED || !failed.iter().all(within) {
            return Err(Refusal::BadCommand);
        }

        // A report that does not start at the cursor is out of date.
        let mut outbox = keys::MAIL_OUTBOX.get_or_default(self.store);
        if outbox.cursor != from {
            return Ok(Outcome::Cursor(outbox.cursor));
        }

        outbox.cursor = to;
        outbox.sent_from = Added(outbox.sent_from.or(Some(from)).filter(|_| has_mail_server));
        for attempt in failed {
            if keys::FAILED_EMAIL.get(self.store, attempt.email).is_none() {
                self.record_attempt(&mut outbox, attempt, 0);
            }
        }

        self.prune_dead_emails(&mut outbox);
        keys::MAIL_OUTBOX.put(self.store, &outbox);
        Ok(Outcome::Cursor(to))
    }

    /// Records the results of further attempts at failed emails.
    fn settle_emails(&mut self, emails: &[SendAttempt]) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if emails.len() > MAX_REPORTED {
            return Err(Refusal::BadCommand);
        }

        let mut outbox = keys::MAIL_OUTBOX.get_or_default(self.store);
        for attempt in emails {
            if let Some(email) = keys::FAILED_EMAIL.get(self.store, attempt.email) {
                self.forget_failed(&mut outbox, &email);
                self.record_attempt(&mut outbox, attempt, email.attempts);
            }
        }

        self.prune_dead_emails(&mut outbox);
        keys::MAIL_OUTBOX.put(self.store, &outbox);
        Ok(Outcome::Done)
    }

    /// Records that the mail server is down, or with `None` that it works again.
    fn report_outage(&mut self, reason: Option<OutageReason>) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let mut outbox = keys::MAIL_OUTBOX.get_or_default(self.store);
        let since = outbox.outage.map_or(self.now(), |outage| outage.since);
        outbox.outage = Added(reason.map(|reason| Outage { since, reason }));
        keys::MAIL_OUTBOX.put(self.store, &outbox);
        Ok(Outcome::Done)
    }

    /// Makes a failed email due now, with all its attempts again.
    fn retry_email(&mut self, email: EmailId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut failed = self.failed_email(email)?;
        let mut outbox = keys::MAIL_OUTBOX.get_or_default(self.store);

        // A retry may pass the limit of waiting emails, but not that of their counter.
        if outbox.waiting == u16::MAX && failed.retry_at.is_none() {
            return Err(Refusal::Full { max: u16::MAX.into(), of: Added(None) });
        }

        self.forget_failed(&mut outbox, &failed);
        failed.attempts = 0;
        failed.retry_at = Some(self.now());
        outbox.waiting += 1;

        keys::FAILED_EMAIL.save(self.store, &failed);
        keys::MAIL_OUTBOX.put(self.store, &outbox);
        Ok(Outcome::Done)
    }

    fn drop_email(&mut self, email: EmailId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let failed = self.failed_email(email)?;
        let mut outbox = keys::MAIL_OUTBOX.get_or_default(self.store);
        self.give_up(&mut outbox, &failed);
        keys::MAIL_OUTBOX.put(self.store, &outbox);
        Ok(Outcome::Done)
    }

    fn failed_email(&self, email: EmailId) -> Result<FailedEmail, Refusal> {
        let failed = keys::FAILED_EMAIL.get(self.store, email);
        failed.ok_or(Refusal::NotFound(RecordKind::Email))
    }

    fn set_preferences(
        &mut self,
        user: UserId,
        preferences: &Preferences,
    ) -> Result<Outcome, Refusal> {
        self.account(user)?;
        if !preferences.are_valid() {
            return Err(Refusal::Invalid(Invalid::ReminderMinutes));
        }

        let before = keys::PREFERENCES.get(self.store, user).unwrap_or_default();
        self.reset_reminders(user, before.reminder_minutes, preferences.reminder_minutes);
        keys::PREFERENCES.put_unless_default(self.store, user, preferences);
        Ok(Outcome::Done)
    }

    /// Stores an attempt if it has failed. An email that gets no further one is dead.
    fn record_attempt(
        &mut self,
        outbox: &mut MailOutbox,
        attempt: &SendAttempt,
        earlier_attempts: u16,
    ) {
        let Some(trouble) = attempt.trouble else {
            return;
        };

        let attempts = earlier_attempts.saturating_add(1);
        let will_retry = !trouble.is_final()
            && attempts < MAX_ATTEMPTS
            && outbox.waiting < max_failed_emails(self.stamp.format);
        let retry_in_ms = attempt.retry_in_ms.min(MAX_RETRY_MS);

        let email = FailedEmail {
            email: attempt.email,
            attempts,
            tried_at: self.now(),
            retry_at: will_retry.then(|| self.now().plus_ms(retry_in_ms)),
            trouble,
        };
        keys::FAILED_EMAIL.save(self.store, &email);
        *counter_of(outbox, &email) += 1;
    }

    fn forget_failed(&mut self, outbox: &mut MailOutbox, email: &FailedEmail) {
        keys::FAILED_EMAIL.delete(self.store, email.email);
        *counter_of(outbox, email) -= 1;
    }

    /// Forgets an email that was never sent. Only later ones are then known to have been.
    fn give_up(&mut self, outbox: &mut MailOutbox, email: &FailedEmail) {
        self.forget_failed(outbox, email);
        if let Some(sent_from) = outbox.sent_from.as_mut() {
            *sent_from = (*sent_from).max(email.email.number() + 1);
        }
    }

    /// Removes the oldest dead emails beyond the limit.
    fn prune_dead_emails(&mut self, outbox: &mut MailOutbox) {
        let limit = max_failed_emails(self.stamp.format);
        if outbox.dead <= limit {
            return;
        }

        let all = keys::FAILED_EMAIL.list(self.store, None, usize::MAX);
        let dead = all.iter().filter(|email| email.retry_at.is_none());
        let too_many = outbox.dead - limit;
        if self.is_enabled(gate::HAS_LARGE_OUTBOX) {
            *outbox.pushed_out.get_or_insert(0) += u64::from(too_many);
        }

        for email in dead.take(usize::from(too_many)) {
            self.give_up(outbox, email);
        }
    }
}

/// The outbox's counter that an email belongs to: of those that wait for a retry, or of dead ones.
fn counter_of<'a>(outbox: &'a mut MailOutbox, email: &FailedEmail) -> &'a mut u16 {
    match email.retry_at {
        Some(_) => &mut outbox.waiting,
        None => &mut outbox.dead,
    }
}
