//! Scenario commands for the mail outbox: pending and failed emails.

use mesto_booking::model::{
    EventKind, FailedEmail, MailCommand, MailFailure, OutageCause, OutageReason, Preferences,
    SendAttempt, Topic,
};
use mesto_booking::rules::mail::notification::{Notification, Subject, notification, subject};
use mesto_booking::values::{EmailId, Since};
use mesto_booking::{Actor, Command, query};

use crate::{
    scenario::output::show_time,
    scenario::story::{Line, Story},
};
use std::fmt::Write as _;

impl Story {
    /// The command that these words mean, and who asks.
    pub(crate) fn mail_command(&self, words: &[&str], line: &Line<'_>) -> Option<(Actor, Command)> {
        let system = self.actor_option(line, Actor::System);
        let (actor, command) = match *words {
            ["work", "off"] => {
                let from = line.number("from").unwrap_or_else(|| self.cursor());
                let trouble = trouble(line);
                let attempt = self
                    .pending_emails()
                    .into_iter()
                    .map(|notification| self::attempt(notification.email, trouble));
                let failed = attempt.filter(|attempt| attempt.trouble.is_some()).collect();
                let ahead = line.number("ahead").unwrap_or(0);
                let to = EmailId::assigned(self.world.index + 1 + ahead, 0).number();
                (
                    system,
                    MailCommand::AdvanceMail {
                        from,
                        to,
                        failed,
                        has_mail_server: Default::default(),
                    },
                )
            }
            ["try", "again"] => {
                let due = self
                    .failed()
                    .into_iter()
                    .filter(|email| email.retry_at.is_some_and(|at| at <= self.world.now));
                let emails = due.map(|email| self::attempt(email.email, trouble(line))).collect();
                (system, MailCommand::SettleEmails { emails })
            }
            ["report", "outage"] => {
                let cause = OutageCause::Login;
                let reason = line.small("code").map(|code| OutageReason { cause, code });
                let since = Since;
                (system, MailCommand::ReportOutage { reason, since })
            }
            [who, "retries", number] => {
                let email = self.nth(number);
                (self.actor(who), MailCommand::RetryEmail { email })
            }
            [who, "drops", number] => {
                let email = self.nth(number);
                (self.actor(who), MailCommand::DropEmail { email })
            }
            [who, "silences", topics, "of", user] => {
                let wanted = |topic: &Topic| topics.split(',').any(|name| name == topic.name());
                let preferences = Preferences {
                    language: None,
                    silent: Topic::ALL.into_iter().filter(wanted).collect(),
                    reminder_minutes: line.small("reminder"),
                };
                let user = self.user(user);
                let command = MailCommand::SetPreferences { user, preferences };
                (self.actor(who), command)
            }
            _ => return None,
        };
        Some((actor, command.into()))
    }

    fn cursor(&self) -> u64 {
        query::mail_outbox(&self.world.store).cursor
    }

    fn pending_emails(&self) -> Vec<Notification> {
        let from = EmailId::from_number(self.cursor()).origin();
        let records = query::ledger(&self.world.store, from, 1_000).into_iter();
        records
            .filter_map(|record| notification(&self.world.store, &record.event, self.world.now))
            .collect()
    }

    fn failed(&self) -> Vec<FailedEmail> {
        query::failed_emails(&self.world.store, None, 100).items
    }

    fn nth(&self, number: &str) -> EmailId {
        let number: usize = number.parse().unwrap();
        let email = self.failed().get(number - 1).copied();
        email.map_or(EmailId::from_number(0), |email| email.email)
    }

    /// The pending and the failed emails, as text.
    pub(crate) fn emails(&self) -> String {
        let mut text = String::new();
        for notification in self.pending_emails() {
            writeln!(text, "{}", self.about(notification.email)).unwrap();
        }
        for failed in self.failed() {
            let about = self.about(failed.email);
            let tries = failed.attempts;
            let next = failed
                .retry_at
                .map_or("given up".to_owned(), |at| format!("next at {}", show_time(at)));
            writeln!(text, "failed: {about}, {tries} tries, {next}").unwrap();
        }
        let outbox = query::mail_outbox(&self.world.store);
        if let Some(outage) = outbox.outage.get() {
            let since = show_time(outage.since);
            let code = outage.reason.code;
            writeln!(text, "outage since {since}: {code}").unwrap();
        }
        let waiting = self.failed().iter().filter(|it| it.retry_at.is_some()).count();
        let counted = (usize::from(outbox.waiting), usize::from(outbox.dead));
        assert_eq!(counted, (waiting, self.failed().len() - waiting));
        text
    }

    fn about(&self, email: EmailId) -> String {
        let event = query::event_of_email(&self.world.store, email).unwrap();
        let (topic, subject) = subject(&event.kind).unwrap();
        let (user, about) = match subject {
            Subject::Booking(booking) => {
                let user = query::booking(&self.world.store, booking).unwrap().user;
                (user, self.name_of(booking))
            }
            Subject::Wait(wait) => {
                let joined = query::event_of_wait(&self.world.store, wait).unwrap();
                let EventKind::WaitJoined { user, .. } = joined.kind else {
                    panic!("{joined:?}");
                };
                (user, self.name_of_wait(wait))
            }
        };
        format!("{} {} {about}", self.name_of_user(user), topic.name())
    }
}

fn trouble(line: &Line<'_>) -> Option<MailFailure> {
    let code = line.small::<u16>("trouble")?;
    Some(match code {
        400..500 => MailFailure::Postponed { code },
        500..600 => MailFailure::Refused { code },
        _ => MailFailure::Malformed,
    })
}

fn attempt(email: EmailId, trouble: Option<MailFailure>) -> SendAttempt {
    SendAttempt { email, trouble, retry_in_ms: 60_000 }
}
