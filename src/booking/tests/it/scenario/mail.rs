//! Scenario commands for the mail outbox: pending and failed emails.

use mesto_booking::{
    Actor, Command,
    ids::EmailId,
    ledger::EventKind,
    mail::{Demand, MessagesCommand, Preferences, Subject, Topic, Tried, Trouble, demand},
    query,
};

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
                let tried = self
                    .demanded()
                    .into_iter()
                    .map(|demand| self::tried(demand.letter, trouble));
                let stuck = tried.filter(|tried| tried.trouble.is_some()).collect();
                let ahead = line.number("ahead").unwrap_or(0);
                let to = EmailId::assigned(self.world.index + 1 + ahead, 0).number();
                (system, MessagesCommand::AdvanceMail { from, to, stuck })
            }
            ["try", "again"] => {
                let due = self
                    .stuck()
                    .into_iter()
                    .filter(|letter| letter.retry_at.is_some_and(|at| at <= self.world.now));
                let letters = due
                    .map(|letter| self::tried(letter.letter, trouble(line)))
                    .collect();
                (system, MessagesCommand::SettleEmails { letters })
            }
            [who, "retries", number] => {
                let letter = self.nth(number);
                (self.actor(who), MessagesCommand::RetryEmail { letter })
            }
            [who, "drops", number] => {
                let letter = self.nth(number);
                (self.actor(who), MessagesCommand::DropEmail { letter })
            }
            [who, "silences", topics, "of", user] => {
                let wanted = |topic: &Topic| topics.split(',').any(|name| name == topic.name());
                let preferences = Preferences {
                    language: None,
                    silent: Topic::ALL.into_iter().filter(wanted).collect(),
                    reminder_minutes: line.small("reminder"),
                };
                let user = self.user(user);
                let command = MessagesCommand::SetPreferences { user, preferences };
                (self.actor(who), command)
            }
            _ => return None,
        };
        Some((actor, command.into()))
    }

    fn cursor(&self) -> u64 {
        query::mail_outbox(&self.world.store).cursor
    }

    fn demanded(&self) -> Vec<Demand> {
        let from = EmailId::from_number(self.cursor()).origin();
        let records = query::ledger(&self.world.store, from, 1_000).into_iter();
        records
            .filter_map(|record| demand(&self.world.store, &record.event, self.world.now))
            .collect()
    }

    fn stuck(&self) -> Vec<mesto_booking::mail::FailedEmail> {
        query::failed_emails(&self.world.store, None, 100).items
    }

    fn nth(&self, number: &str) -> EmailId {
        let number: usize = number.parse().unwrap();
        let letter = self.stuck().get(number - 1).copied();
        letter.map_or(EmailId::from_number(0), |letter| letter.letter)
    }

    /// The pending and the failed emails, as text.
    pub(crate) fn letters(&self) -> String {
        let mut text = String::new();
        for demand in self.demanded() {
            let others = match demand.others {
                0 => String::new(),
                others => format!(" and {others} more"),
            };
            writeln!(text, "{}{others}", self.about(demand.letter)).unwrap();
        }
        for stuck in self.stuck() {
            let (about, tries) = (self.about(stuck.letter), stuck.attempts);
            let next = stuck.retry_at.map_or("given up".to_owned(), |at| {
                format!("next at {}", show_time(at))
            });
            writeln!(text, "failed: {about}, {tries} tries, {next}").unwrap();
        }
        let outbox = query::mail_outbox(&self.world.store);
        let waiting = self
            .stuck()
            .iter()
            .filter(|it| it.retry_at.is_some())
            .count();
        let counted = (usize::from(outbox.waiting), usize::from(outbox.dead));
        assert_eq!(counted, (waiting, self.stuck().len() - waiting));
        text
    }

    fn about(&self, letter: EmailId) -> String {
        let event = query::event_of_email(&self.world.store, letter).unwrap();
        let (topic, subject) = mesto_booking::mail::subject(&event.kind).unwrap();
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

fn trouble(line: &Line<'_>) -> Option<Trouble> {
    let code = line.small::<u16>("trouble")?;
    Some(match code {
        400..500 => Trouble::Postponed { code },
        500..600 => Trouble::Refused { code },
        _ => Trouble::Malformed,
    })
}

fn tried(letter: EmailId, trouble: Option<Trouble>) -> Tried {
    Tried {
        letter,
        trouble,
        retry_in_ms: 60_000,
    }
}
