//! The email outbox: which booking emails the ledger makes due, and which have failed.
//!
//! These are the reads and proposals of the [`Mailer`](super::mailer::Mailer), and the administrators' actions on failed emails.

use mesto_booking::{
    Actor, Command, Interval, Outcome,
    ids::{BookingId, EmailId, SpaceId, UserId, WaitId},
    ledger::{EndOfWait, Event, EventKind},
    mail::{
        FailedEmail, MailCommand, MailOutbox, Notification, Preferences, SendAttempt, Subject,
        Topic, notification, notification_of_any_age,
    },
    query::{self, Page},
    webhooks::Webhook,
};

use super::BookingEmail;
use crate::{
    Admin, Caller, Consistency, Context, Failure, Indexed, ReadView, Service, Write,
    bookings::{feeds::event_of, ical},
    failure::unexpected,
};

/// The mailer's next work.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Batch {
    /// The current cursor.
    pub from: u64,
    /// The cursor after the emails are sent.
    pub to: u64,
    /// Whether the ledger has records after `to`.
    pub more: bool,
    /// In the order of the ledger.
    pub new: Vec<DueEmail>,
    pub retries: Vec<Retry>,
}

/// An email that a ledger record calls for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DueEmail {
    pub id: EmailId,
    pub user: UserId,
    /// Whether the user's address is verified.
    pub is_verified: bool,
    pub content: BookingEmail,
}

/// A failed email whose retry is due.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Retry {
    pub id: EmailId,
    pub attempts: u16,
    /// `None` if it is no longer needed.
    pub email: Option<DueEmail>,
}

/// The outbox as administrators see it.
#[derive(Debug, Clone)]
pub struct MailState {
    pub outbox: MailOutbox,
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
    /// At most `emails` new emails and as many retries. Reads at most `records` records after the cursor, or after `looked`,
    /// up to which an earlier batch found nothing to send.
    pub(crate) fn mail_batch(
        &self,
        sender: &str,
        looked: u64,
        (records, emails): (usize, usize),
    ) -> Result<Batch, Failure> {
        let cluster = self.cluster_name();
        let look = |view: &ReadView<'_>| {
            let from = query::mail_outbox(view.store).cursor;
            let begin = EmailId::from_number(from.max(looked)).origin();
            let found = query::ledger(view.store, begin, records);
            let (mut to, mut new) = (from.max(looked), Vec::new());
            let mut more = found.len() == records;
            for record in found {
                let event = record.event;
                if let Some(notification) = notification(view.store, &event, view.now) {
                    if new.len() == emails {
                        more = true;
                        break;
                    }
                    new.extend(due_email(view, &event, notification, sender, &cluster));
                }
                to = EmailId::assigned(event.index, event.ordinal).number() + 1;
            }
            let retries = due(view, emails, sender, &cluster);
            Batch {
                from,
                to,
                more,
                new,
                retries,
            }
        };
        Ok(self.read_local(look)?.value)
    }

    /// Rate-limits emails to an unverified address: it may be a stranger's, who must not be flooded.
    pub(crate) fn may_send(&self, email: &DueEmail) -> bool {
        if email.is_verified {
            return true;
        }
        let (to, now_ms) = (&email.content.to, self.now_ms());
        let may = self.emails_unverified.check(to, now_ms).is_ok();
        self.emails_unverified.failed(to, now_ms);
        may
    }

    /// Moves the mail's cursor on; answers where it is then, which is elsewhere if somebody else moved it.
    pub(crate) async fn advance_mail(
        &self,
        context: &Context,
        from: u64,
        to: u64,
        failed: Vec<SendAttempt>,
    ) -> Result<Indexed<u64>, Failure> {
        let command = MailCommand::AdvanceMail { from, to, failed };
        let proposed = self
            .propose(Actor::System, &Write::unkeyed(context), command.into())
            .await?;
        let Outcome::Cursor(value) = proposed.outcome else {
            return Err(unexpected());
        };
        let index = proposed.index;
        Ok(Indexed { value, index })
    }

    /// Records the results of retries.
    pub(crate) async fn settle_emails(
        &self,
        context: &Context,
        emails: Vec<SendAttempt>,
    ) -> Result<u64, Failure> {
        let command = MailCommand::SettleEmails { emails };
        let proposed = self
            .propose(Actor::System, &Write::unkeyed(context), command.into())
            .await?;
        Ok(proposed.index)
    }

    /// The state of the outbox, with a page of failed emails.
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
                outbox: query::mail_outbox(view.store),
                failed: Page {
                    items: page.items.into_iter().map(show).collect(),
                    next: page.next,
                },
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
    /// Where there is none of that name, or it could not be decided.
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
        let command: Command = command.into();
        let proposed = self.propose(admin.actor(), write, command).await?;
        Ok(proposed.index)
    }

    /// The caller's notification preferences.
    pub async fn preferences(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Preferences>, Failure> {
        self.read(Some(caller), consistency, |view| {
            query::preferences(view.store, caller.user)
        })
        .await
    }

    /// Sets the caller's notification preferences.
    pub async fn set_preferences(
        &self,
        caller: &Caller,
        write: &Write,
        preferences: Preferences,
    ) -> Result<u64, Failure> {
        let user = caller.user;
        let command = MailCommand::SetPreferences { user, preferences };
        let proposed = self
            .propose(Actor::Member(user), write, command.into())
            .await?;
        Ok(proposed.index)
    }
}

/// Failed emails whose retry is due.
fn due(view: &ReadView<'_>, limit: usize, sender: &str, cluster: &str) -> Vec<Retry> {
    let mut found = Vec::new();
    let mut after = None;
    loop {
        let page = query::failed_emails(view.store, after, query::MAX_PAGE_ITEMS);
        let is_due = |failed: &FailedEmail| failed.retry_at.is_some_and(|at| at <= view.now);
        for failed in page.items.into_iter().filter(is_due) {
            if found.len() == limit {
                return found;
            }
            let event = query::event_of_email(view.store, failed.email);
            let demanded = event.and_then(|event| {
                let notification = notification_of_any_age(view.store, &event, view.now)?;
                due_email(view, &event, notification, sender, cluster)
            });
            found.push(Retry {
                id: failed.email,
                attempts: failed.attempts,
                email: demanded,
            });
        }
        match page.next {
            Some(next) => after = Some(next),
            None => return found,
        }
    }
}

/// The email that an event calls for.
fn due_email(
    view: &ReadView<'_>,
    event: &Event,
    notification: Notification,
    sender: &str,
    cluster: &str,
) -> Option<DueEmail> {
    let user = query::user(view.store, notification.user)?;
    let about = match notification.subject {
        Subject::Booking(booking) => about_booking(view, event, booking, notification.topic)?,
        Subject::Wait(wait) => about_wait(view, wait)?,
    };
    let space = query::space(view.store, about.space)?;
    let preferences = query::preferences(view.store, notification.user);
    let is_verified = user.email_verified_at.is_some();
    Some(DueEmail {
        id: notification.email,
        user: notification.user,
        is_verified,
        content: BookingEmail {
            id: format!(
                "{}.{}@{cluster}.mesto",
                notification.email, notification.user
            ),
            to: user.email?.to_string(),
            // Whoever registers somebody else's address does not get to write to them.
            name: user
                .display_name
                .filter(|_| is_verified)
                .map(|name| name.to_string()),
            language: preferences
                .language
                .unwrap_or_else(|| query::settings(view.store).language),
            topic: notification.topic,
            by_another: event.actor != Actor::Member(notification.user),
            at: event.at,
            desk: about.place,
            space: space.details.name.to_string(),
            time_zone: space.details.time_zone,
            interval: about.interval,
            until: match &event.kind {
                EventKind::HeldFor { until, .. } => Some(*until),
                _ => None,
            },
            displaced: matches!(
                event.kind,
                EventKind::WaitEnded {
                    why: EndOfWait::NoPlace,
                    ..
                }
            ),
            notice: about.notice,
            others: notification.others,
            event: about.event,
            from: sender.to_owned(),
        },
    })
}

/// The booking or waitlist entry that an email is about.
struct About {
    space: SpaceId,
    /// The label of a desk, or what else was waited for.
    place: String,
    interval: Interval,
    /// What an administrator said who cancelled it.
    notice: Option<String>,
    /// The booking as an event of a calendar, where it is about one.
    event: Option<ical::Event>,
}

fn about_booking(
    view: &ReadView<'_>,
    event: &Event,
    booking: BookingId,
    topic: Topic,
) -> Option<About> {
    let booking = query::booking(view.store, booking)?;
    let (desk, interval) = match &event.kind {
        EventKind::Moved { to_desk, to, .. } => (*to_desk, *to),
        EventKind::Booked { desk, interval, .. }
        | EventKind::Cancelled { desk, interval, .. }
        | EventKind::NoShow { desk, interval, .. } => (*desk, *interval),
        _ => (booking.desk, booking.interval),
    };
    let desk = query::desk(view.store, desk)?;
    // One email covers all dates of a series that are cancelled, and takes one event back. So reminders put in none.
    let is_put_in = booking.series.is_none() || topic != Topic::Reminder;
    let shown = is_put_in.then(|| event_of(view, &booking));
    let details = query::booking_details(view.store, booking);
    Some(About {
        space: desk.space,
        place: desk.label.to_string(),
        interval,
        notice: details.notice.map(|notice| notice.to_string()),
        event: shown,
    })
}

/// The subject of an ended waitlist entry: a desk, a zone or a hall.
fn about_wait(view: &ReadView<'_>, wait: WaitId) -> Option<About> {
    let joined = query::event_of_wait(view.store, wait)?;
    let EventKind::WaitJoined {
        interval, wanted, ..
    } = joined.kind
    else {
        return None;
    };
    let hall = query::hall(view.store, wanted.hall)?;
    let zone = wanted.zone.and_then(|id| {
        let zone = hall.zones.iter().find(|zone| zone.id == id)?;
        Some(zone.name.to_string())
    });
    let desk = wanted.desk.and_then(|id| query::desk(view.store, id));
    let desk = desk.map(|desk| desk.label.to_string());
    Some(About {
        space: hall.space,
        place: desk.or(zone).unwrap_or_else(|| hall.name.to_string()),
        interval,
        notice: None,
        event: None,
    })
}

/// After how long to try again: a minute, then twice as long each time, with up to a quarter more by chance, so that emails
/// that failed together are not retried together.
pub(crate) fn retry_in_ms(attempts: u16, chance: u8) -> u64 {
    let wait_ms = 60_000_u64 << attempts.min(10);
    let wait_ms = wait_ms + wait_ms / 4 * u64::from(chance) / 255;
    wait_ms.min(mesto_booking::mail::MAX_RETRY_MS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::mail::MAX_RETRY_MS;

    #[test]
    fn each_try_waits_longer_than_the_one_before_and_none_for_ever() {
        let waits: Vec<u64> = (0..20).map(|attempts| retry_in_ms(attempts, 0)).collect();
        assert!(waits.is_sorted(), "{waits:?}");
        assert_eq!(
            (waits[0], waits[1], waits[19]),
            (60_000, 120_000, MAX_RETRY_MS)
        );
        assert_eq!(retry_in_ms(0, 255), 75_000);
    }
}
