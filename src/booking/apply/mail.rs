//! Mail outbox changes: advancing the cursor, and retrying or dropping failed emails.

use super::Entry;
use crate::{
    ids::{EmailId, UserId},
    keys,
    mail::{
        FailedEmail, MAX_ATTEMPTS, MAX_DEAD_EMAILS, MAX_REPORTED, MAX_RETRY_MS,
        MAX_RETRYING_EMAILS, MailOutbox, MessagesCommand, Preferences, Tried,
    },
    reply::{Invalid, Kind, Outcome, Refusal},
};

impl Entry<'_> {
    pub(super) fn messages(&mut self, command: MessagesCommand) -> Result<Outcome, Refusal> {
        match command {
            MessagesCommand::AdvanceMail { from, to, stuck } => self.advance_mail(from, to, &stuck),
            MessagesCommand::SettleEmails { letters } => self.settle_emails(&letters),
            MessagesCommand::RetryEmail { letter } => self.retry_email(letter),
            MessagesCommand::DropEmail { letter } => self.drop_email(letter),
            MessagesCommand::SetPreferences { user, preferences } => {
                self.set_preferences(user, &preferences)
            }
        }
    }

    fn advance_mail(&mut self, from: u64, to: u64, stuck: &[Tried]) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let within = |tried: &Tried| (from..to).contains(&tried.letter.number());
        // The cursor may not pass this entry, or later records would be skipped.
        let bound = EmailId::assigned(self.stamp.index, 0).number();
        if to < from || to > bound || stuck.len() > MAX_REPORTED || !stuck.iter().all(within) {
            return Err(Refusal::BadCommand);
        }
        let mut outbox = keys::mail_outbox::get(self.store);
        if outbox.cursor != from {
            return Ok(Outcome::Cursor(outbox.cursor));
        }
        outbox.cursor = to;
        for tried in stuck {
            if keys::failed_email::get(self.store, tried.letter).is_none() {
                self.record_attempt(&mut outbox, tried, 0);
            }
        }
        self.prune_dead_emails(&mut outbox);
        keys::mail_outbox::put(self.store, &outbox);
        Ok(Outcome::Cursor(to))
    }

    fn settle_emails(&mut self, letters: &[Tried]) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if letters.len() > MAX_REPORTED {
            return Err(Refusal::BadCommand);
        }
        let mut outbox = keys::mail_outbox::get(self.store);
        for tried in letters {
            if let Some(letter) = keys::failed_email::get(self.store, tried.letter) {
                self.forget_failed(&mut outbox, &letter);
                self.record_attempt(&mut outbox, tried, letter.attempts);
            }
        }
        self.prune_dead_emails(&mut outbox);
        keys::mail_outbox::put(self.store, &outbox);
        Ok(Outcome::Done)
    }

    fn retry_email(&mut self, letter: EmailId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut stuck = self.failed_email(letter)?;
        let mut outbox = keys::mail_outbox::get(self.store);
        self.forget_failed(&mut outbox, &stuck);
        stuck.attempts = 0;
        stuck.retry_at = Some(self.now());
        outbox.waiting += 1;
        keys::failed_email::put(self.store, &stuck);
        keys::mail_outbox::put(self.store, &outbox);
        Ok(Outcome::Done)
    }

    fn drop_email(&mut self, letter: EmailId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let stuck = self.failed_email(letter)?;
        let mut outbox = keys::mail_outbox::get(self.store);
        self.forget_failed(&mut outbox, &stuck);
        keys::mail_outbox::put(self.store, &outbox);
        Ok(Outcome::Done)
    }

    fn failed_email(&self, letter: EmailId) -> Result<FailedEmail, Refusal> {
        let stuck = keys::failed_email::get(self.store, letter);
        stuck.ok_or(Refusal::NotFound(Kind::Letter))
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
        let before = keys::preferences::get(self.store, user);
        self.reset_reminders(user, before.reminder_minutes, preferences.reminder_minutes);
        keys::preferences::put(self.store, user, preferences);
        Ok(Outcome::Done)
    }

    /// Records a failed attempt that follows `before` earlier ones.
    fn record_attempt(&mut self, outbox: &mut MailOutbox, tried: &Tried, before: u16) {
        let Some(trouble) = tried.trouble else {
            return;
        };
        let attempts = before.saturating_add(1);
        let again =
            !trouble.is_final() && attempts < MAX_ATTEMPTS && outbox.waiting < MAX_RETRYING_EMAILS;
        let retry_in_ms = tried.retry_in_ms.min(MAX_RETRY_MS);
        let letter = FailedEmail {
            letter: tried.letter,
            attempts,
            tried_at: self.now(),
            retry_at: again.then(|| self.now().plus_ms(retry_in_ms)),
            trouble,
        };
        keys::failed_email::put(self.store, &letter);
        *count(outbox, &letter) += 1;
    }

    fn forget_failed(&mut self, outbox: &mut MailOutbox, letter: &FailedEmail) {
        keys::failed_email::delete(self.store, letter.letter);
        *count(outbox, letter) -= 1;
    }

    /// Removes the oldest dead emails beyond the limit.
    fn prune_dead_emails(&mut self, outbox: &mut MailOutbox) {
        if outbox.dead <= MAX_DEAD_EMAILS {
            return;
        }
        let all = keys::failed_email::list(self.store, None, usize::MAX);
        let dead = all.iter().filter(|letter| letter.retry_at.is_none());
        let too_many = usize::from(outbox.dead - MAX_DEAD_EMAILS);
        for letter in dead.take(too_many) {
            self.forget_failed(outbox, letter);
        }
    }
}

fn count<'a>(outbox: &'a mut MailOutbox, letter: &FailedEmail) -> &'a mut u16 {
    match letter.retry_at {
        Some(_) => &mut outbox.waiting,
        None => &mut outbox.dead,
    }
}
