//! The mailer's reads of the outbox, and its proposals.

use crate::shared::{Context, Failure};
use crate::use_cases::write::outcome;
use crate::use_cases::{SendError, Service};
use mesto_booking::model::{
    FailedEmail, MailCommand, MailOutbox, Outage, OutageReason, SendAttempt, mail,
};
use mesto_booking::values::{Added, EmailId, Since, gate};
use mesto_booking::{Instant, query};

impl Service {
    pub(crate) fn mail_outbox(&self) -> Result<MailOutbox, Failure> {
        Ok(self.read_local(|view| query::mail_outbox(view.store))?.value)
    }

    pub(crate) fn failed_email(&self, id: EmailId) -> Result<Option<FailedEmail>, Failure> {
        Ok(self.read_local(|view| query::failed_email(view.store, id))?.value)
    }

    /// Advances the mail cursor and returns its position, which differs if another proposal moved
    /// it first.
    pub(crate) async fn advance_mail(
        &self,
        context: &Context,
        from: u64,
        to: u64,
        failed: Vec<SendAttempt>,
    ) -> Result<u64, Failure> {
        let has_mail_server = self.is_enabled(gate::KNOWS_CUSTOMERS) && self.has_mail_server();
        let has_mail_server = Added(has_mail_server.then_some(()));
        let command = MailCommand::AdvanceMail { from, to, failed, has_mail_server };
        let proposed = self.propose_mail(context, command).await?;
        Ok(outcome!(proposed, Cursor)?.value)
    }

    /// Records the results of retries, if there are any.
    pub(crate) async fn settle_emails(
        &self,
        context: &Context,
        emails: Vec<SendAttempt>,
    ) -> Result<(), Failure> {
        if !emails.is_empty() {
            self.propose_mail(context, MailCommand::SettleEmails { emails }).await?;
        }
        Ok(())
    }

    /// Tells the other nodes of an outage, or of its end. Format 6 cannot store that.
    pub(crate) async fn report_mail_outage(
        &self,
        context: &Context,
        reason: Option<OutageReason>,
    ) -> Result<(), Failure> {
        if self.is_enabled(gate::HAS_LARGE_OUTBOX) {
            self.propose_mail(context, MailCommand::ReportOutage { reason, since: Since }).await?;
        }
        Ok(())
    }

    /// Sets or clears the outage that this node's mailer sees. One that lasts keeps its start.
    pub(crate) fn set_local_mail_outage(&self, reason: Option<OutageReason>) {
        let mut outage = self.mail_outage.lock();
        let since = outage.map_or_else(|| Instant::from_ms(self.now_ms()), |current| current.since);
        *outage = reason.map(|reason| Outage { since, reason });
    }
}

/// After how long to try again, with up to a quarter more by chance, so that emails that failed
/// together are not retried together.
pub(crate) fn retry_in_ms(error: SendError, attempts: u16, chance: u8) -> u64 {
    let attempts = u32::from(attempts.min(10));
    let wait_ms = match error {
        SendError::Rejected(_) | SendError::Unconfirmed => 60_000 * 2_u64.pow(attempts),
        // The first waits are short, because throttling passes in seconds.
        SendError::Inconclusive { .. } => 5_000 * 3_u64.pow(attempts),
        // The mailer's probes set the pace.
        SendError::Unavailable(_) => 0,
    };

    let wait_ms = wait_ms + wait_ms / 4 * u64::from(chance) / 255;
    wait_ms.min(mail::MAX_RETRY_MS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::model::{MailFailure, mail::MAX_RETRY_MS};

    #[test]
    fn retry_delays_grow_and_are_bounded() {
        let later = SendError::Rejected(MailFailure::Postponed { code: 452 });
        let waits: Vec<u64> = (0..20).map(|attempts| retry_in_ms(later, attempts, 0)).collect();
        assert!(waits.is_sorted(), "{waits:?}");
        assert_eq!((waits[0], waits[1], waits[19]), (60_000, 120_000, MAX_RETRY_MS));
        assert_eq!(retry_in_ms(later, 0, 255), 75_000);
    }
}
