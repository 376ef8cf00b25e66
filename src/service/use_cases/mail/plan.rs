//! The plan for emails: who is told of which ledger records, and with which kind of content.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Event, Language, Role};
use mesto_booking::rules::mail::notification::{
    Notification, Thread, invitee, notification_of_any_age,
};
use mesto_booking::values::{EmailId, UserId, text};
use mesto_booking::{Actor, query};

use super::booking_sections;
use super::link_email::LinkEmail;
use super::section::Section;
use super::{BookingEmail, Email, EmailKind, TokenEmail};
use crate::shared::{Context, Failure, ReadView};
use crate::use_cases::{Secret, Service};

/// The origin that emails state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatedOrigin {
    /// The sender's address.
    pub sender: String,
    /// The base of links.
    pub public_url: String,
}

/// The email that the records of one action call for, to one person.
#[derive(Debug, Clone)]
pub(crate) struct Delivery {
    pub(crate) id: EmailId,
    /// The record that has its id.
    pub(crate) event: Event,
    pub(crate) to: Recipient,
    /// The account that caused it, unless that is the recipient's own.
    pub(super) from: Option<Initiator>,
    /// The records that are news, in order. There is at least one.
    news: Vec<(Event, Content)>,
    /// The indices of the log entries of its records, also of those that others stand for.
    entries: BTreeSet<u64>,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Initiator {
    pub(super) user: UserId,
    pub(super) is_verified: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct Recipient {
    /// Their account, or else that of the member who named the address.
    pub(crate) user: UserId,
    pub(crate) address: text::Email,
    pub(super) has_account: bool,
    /// If not, the address may be a stranger's.
    pub(super) is_verified: bool,
}

#[derive(Debug, Clone)]
enum Content {
    /// It is written when it is sent, from the state at that time.
    Booking,
    /// Its token is issued when it is sent, because the ledger holds no secret.
    Invitation,
    Link(Box<LinkEmail>),
}

/// The email that some records for one address call for in this state. It has the id of `event`.
pub(crate) fn plan(view: &ReadView<'_>, event: &Event, records: &[Event]) -> Option<Delivery> {
    let mut recipient = None;
    let mut news = Vec::new();
    for record in records {
        let Some((to, content)) = content_of(view, record) else {
            continue;
        };
        // The records may have been grouped before one of their bookings was handed over.
        if recipient.get_or_insert_with(|| to.clone()).address != to.address {
            continue;
        }
        news.push((record.clone(), content));
    }
    keep_one_of_each_thread(view, &mut news);

    let to = recipient?;
    let from = cause_of(event)
        .and_then(|user| query::user(view.store, user))
        .filter(|account| account.email.as_ref() != Some(&to.address))
        .map(|account| Initiator {
            user: account.id,
            is_verified: account.email_verified_at.is_some() || account.role != Role::Member,
        });

    Some(Delivery {
        from,
        id: EmailId::assigned(event.index, event.ordinal),
        event: event.clone(),
        to,
        news,
        entries: records.iter().map(|record| record.index).collect(),
    })
}

/// Several blocks of a closing may each cancel dates of one series. The record of its earliest date
/// stands for all. Of records about the same date, the last does.
fn keep_one_of_each_thread(view: &ReadView<'_>, news: &mut Vec<(Event, Content)>) {
    let mut best = BTreeMap::new();
    for (record, _) in news.iter() {
        if let Some(thread) = Thread::of(&record.kind) {
            let booking = record.kind.booking().and_then(|id| query::booking(view.store, id));
            let position = (record.index, record.ordinal);
            let rank = (booking.map(|booking| booking.interval), Reverse(position));
            best.entry(thread).and_modify(|known| *known = rank.min(*known)).or_insert(rank);
        }
    }

    news.retain(|(record, _)| {
        Thread::of(&record.kind)
            .is_none_or(|thread| best[&thread].1 == Reverse((record.index, record.ordinal)))
    });
}

/// Who is told of a record in this state, and what.
fn content_of(view: &ReadView<'_>, event: &Event) -> Option<(Recipient, Content)> {
    if let Some(notification) = notification_of_any_age(view.store, event, view.now) {
        return Some((Recipient::of(view, &notification), Content::Booking));
    }
    if let Some((to, email)) = LinkEmail::of(view, event) {
        return Some((to, Content::Link(Box::new(email))));
    }

    let user = invitee(view.store, event)?;
    let to =
        Recipient { user: user.id, address: user.email?, has_account: true, is_verified: false };
    Some((to, Content::Invitation))
}

impl Recipient {
    pub(super) fn of(view: &ReadView<'_>, notification: &Notification) -> Self {
        let account = if notification.has_account {
            query::user(view.store, notification.user)
        } else {
            None
        };
        Self {
            user: notification.user,
            address: notification.address.clone(),
            has_account: notification.has_account,
            is_verified: account.is_some_and(|account| account.email_verified_at.is_some()),
        }
    }
}

/// The language of an account's emails, or else the cluster's.
pub(crate) fn language_of(view: &ReadView<'_>, user: Option<UserId>) -> Language {
    let own = user.and_then(|user| query::preferences(view.store, user).language);
    own.unwrap_or_else(|| query::settings(view.store).language)
}

impl Delivery {
    pub(crate) fn records(&self) -> impl Iterator<Item = &Event> {
        self.news.iter().map(|(record, _)| record)
    }

    /// The threads of its records, if each has one. A later email with the same makes it needless.
    pub(crate) fn threads(&self) -> Option<Vec<Thread>> {
        self.records().map(|record| Thread::of(&record.kind)).collect()
    }

    pub(crate) fn is_only_about_bookings(&self) -> bool {
        self.news.iter().all(|(_, content)| matches!(content, Content::Booking))
    }

    pub(crate) fn has_token(&self) -> bool {
        self.news.iter().any(|(_, content)| matches!(content, Content::Invitation))
    }

    /// Renders the email; `None` if the email is no longer needed.
    pub(crate) async fn render(
        self,
        service: &Service,
        origin: &StatedOrigin,
    ) -> Result<Option<Email>, Failure> {
        let cluster = service.cluster_name();
        let read = service.read_local(|view| {
            let account = query::user_by_email(view.store, &self.to.address);
            let language = language_of(view, account.map(|account| account.id));
            (language, self.booking_emails(view, origin))
        });
        let (language, bookings) = read?.value;

        // Only an invitation fills in the frame's name and token.
        let mut frame = TokenEmail {
            to: self.to.address.clone(),
            language,
            message_id: format!("{}-{cluster}", self.id),
            at_ms: self.event.at.as_ms(),
            about: None,
            name: None,
            purpose: EmailKind::Invitation,
            token: Secret::new(String::new()),
            brand: service.brand(),
        };

        // The news of an account come first, since they may be the cause of the rest.
        let mut sections = Vec::new();
        for (_, content) in &self.news {
            match content {
                Content::Booking => {}
                Content::Link(email) => sections.push(email.section(&frame, &origin.public_url)),
                Content::Invitation => {
                    sections.push(self.invitation(service, &mut frame, origin).await?);
                }
            }
        }
        sections.extend(booking_sections::sections(&bookings, &frame.brand));

        let id = format!("{}.{}@{cluster}.mesto", self.id, self.to.user);
        let envelope = booking_sections::envelope(id, &bookings, &frame.brand);
        let envelope = envelope.unwrap_or_else(|| frame.envelope());
        Ok((!sections.is_empty()).then(|| envelope.around(sections, &frame.brand)))
    }

    fn booking_emails(&self, view: &ReadView<'_>, origin: &StatedOrigin) -> Vec<BookingEmail> {
        let records = self.news.iter().filter(|(_, content)| matches!(content, Content::Booking));
        let mut emails: Vec<_> = records
            .filter_map(|(record, _)| BookingEmail::of(view, record, &self.entries, origin))
            .collect();

        // A booking may have got another person since the email was planned.
        if let Some(address) = emails.first().map(|first| first.to.clone()) {
            let has_others = !self.is_only_about_bookings();
            let address = if has_others { self.to.address.to_string() } else { address };
            emails.retain(|email| email.to == address);
        }
        emails
    }

    /// Issues the token of an invitation, and addresses `frame` to its member.
    async fn invitation(
        &self,
        service: &Service,
        frame: &mut TokenEmail,
        origin: &StatedOrigin,
    ) -> Result<Section, Failure> {
        let invitee = || service.read_local(|view| query::user(view.store, self.to.user));
        frame.name = invitee()?.value.and_then(|user| user.display_name);
        if !service.read_local(|view| query::allows_passwords(view.store))?.value {
            // Without passwords, it links to the sign-in page.
            return Ok(frame.link_section("invitation-sso", &origin.public_url, "/sign-in", &[]));
        }

        let context = Context::new("mailer");
        frame.token = service.invitation_token(Actor::System, &context, self.to.user).await?;

        // A mistyped address may have been corrected just before the token was stored.
        if let Some(present) = invitee()?.value.and_then(|user| user.email) {
            frame.to = present;
        }
        Ok(frame.section(&origin.public_url))
    }
}

/// The account whose action made the event; `None` for the operator and the system.
pub(crate) fn cause_of(event: &Event) -> Option<UserId> {
    match event.actor {
        Actor::Member(user) => Some(user),
        Actor::Operator | Actor::System => None,
    }
}
